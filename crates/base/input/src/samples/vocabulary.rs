//! The words by which the columns and the measurements of a table are recognized.

/// Parts of a header that name a latency.
const LATENCY: &str =
    "laten rtt ping delay duration elapsed response took roundtrip dauer laufzeit";
/// Words that name a round trip, and words that rule it out.
const ROUND_TRIP: &str =
    "rtt rtts rt ping roundtrip round request req response took elapsed duration total";
const ONE_WAY: &str = "one oneway owd half";
/// Words of a header that name a latency or a point in time.
pub(super) const TIME: &str = "time zeit temps tiempo tempo";
/// Words of a header that name another quantity.
pub(super) const OTHER_QUANTITIES: &str = "seq sequence id index n no nr number count ttl hop bytes size length status \
                     code port thread threads timestamp stamp ts epoch date start end offset loss \
                     jitter timeout";
/// Headers that make a table a histogram or a list of percentiles.
pub(super) const DISTRIBUTION: &str = "percentile percentiles quantile bucket le bin count counts frequency \
                            occurrences cumulative cdf anzahl";

/// Returns true if `word` is one of the space-separated `words`, in any letter case.
pub(super) fn is_among(word: &str, words: &str) -> bool {
    words.split(' ').any(|known| known.eq_ignore_ascii_case(word))
}

/// Returns true if one of a name's words is one of the space-separated `words`.
pub(super) fn has_word(name: &[String], words: &str) -> bool {
    name.iter().any(|word| is_among(word, words))
}

/// Returns true if a name's lower-case words name a latency.
pub(super) fn names_latency(name: &[String]) -> bool {
    LATENCY.split(' ').any(|part| name.iter().any(|word| word.starts_with(part)))
}

/// Returns true if a name describes the time from a request to its response.
pub(super) fn names_round_trip(name: &str) -> bool {
    let name = crate::words(name);
    has_word(&name, ROUND_TRIP) && !has_word(&name, ONE_WAY)
}
