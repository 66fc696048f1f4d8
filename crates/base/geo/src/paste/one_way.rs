//! Decides whether a table holds one-way delays instead of round-trip times.

use i18n::tr;
use input::{quote, words};

/// Returns true if a label mentions one-way delays: `One-way`, `one_way_ms`, `OneWay` or `OWD`.
pub(super) fn names_one_way(label: &str) -> bool {
    mentions(label, &["one way", "oneway", "1 way", "1way", "owd"])
}

/// Returns true if a label mentions round trips, or has a negation as in "not one-way".
fn names_round_trip(label: &str) -> bool {
    mentions(label, &["round trip", "round trips", "roundtrip", "rtt", "rtts", "two way", "not"])
}

fn mentions(label: &str, phrases: &[&str]) -> bool {
    let spaced = format!(" {} ", words(label).join(" "));
    phrases.iter().any(|phrase| spaced.contains(&format!(" {phrase} ")))
}

/// Returns whether the times are one-way delays, and a note if any label mentions such delays. The
/// `heading` of the times decides before the titles and notes do.
pub(super) fn decide<'a>(
    heading: &'a str,
    remarks: impl Iterator<Item = &'a str> + Clone,
) -> (bool, Option<String>) {
    let labels = std::iter::once(heading).chain(remarks);
    let Some(mention) = labels.clone().find(|label| names_one_way(label)) else {
        return (false, None);
    };
    let is_one_way = !names_round_trip(heading)
        && (names_one_way(heading) || !labels.clone().any(names_round_trip));
    let mention = quote(mention.trim());
    let note = if is_one_way {
        tr!("\"{mention}\" names one-way delays, so each time is doubled to give a round trip.")
    } else {
        tr!("\"{mention}\" mentions one-way delays, but the times are read as round trips.")
    };
    (is_one_way, Some(note))
}
