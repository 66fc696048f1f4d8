//! Removes what mail and chat programs append to a link: tracking keys, and the punctuation of the
//! sentence around it. `web/js/pages/appended.js` applies the same rules to a page's address.

/// Tracking keys, besides those that begin with `utm_`.
const TRACKING: [&str; 5] = ["fbclid", "gclid", "msclkid", "mc_cid", "mc_eid"];

/// The punctuation and spaces that may follow a link, also as a browser encodes them.
const ENDINGS: &str = ". , ; : ! * _ ~ ' \" > ` … ” ’ 。 \
    %20 %22 %27 %3E %60 %0A %C2%A0 %E2%80%A6 %E2%80%9D %E2%80%99 %E3%80%82";

pub(super) fn is_tracking_key(key: &str) -> bool {
    TRACKING.contains(&key) || key.starts_with("utm_")
}

/// Returns a query or a fragment without its tracking keys and its final punctuation.
pub(super) fn removed(text: &str) -> String {
    let is_tracking = |pair: &str| pair.split('=').next().is_some_and(is_tracking_key);
    // Some programs append `?fbclid=…` even to a link that has a query.
    let pairs = text.split('&').filter(|pair| !is_tracking(pair)).map(|pair| {
        let mut question_marks = pair.match_indices('?').map(|(offset, _)| offset);
        let tracking_start = question_marks.find(|offset| is_tracking(&pair[offset + 1..]));
        &pair[..tracking_start.unwrap_or(pair.len())]
    });
    let mut pairs: Vec<&str> = pairs.collect();
    // A name may end in any character, and compressed data in an underscore.
    let keeps_ending = |pair: &str| ["names=", "z="].iter().any(|key| pair.starts_with(key));
    if let Some(last) = pairs.last_mut().filter(|last| !keeps_ending(super::strip_ampersands(last)))
    {
        *last = without_punctuation(last);
    }
    pairs.join("&")
}

/// Removes the final punctuation of a pair, except the brackets that the pair has opened.
fn without_punctuation(mut pair: &str) -> &str {
    // Each closing bracket, with the number of its occurrences that have no opening bracket.
    let mut unopened = [('(', ')'), ('[', ']')].map(|(open, close)| {
        (close, pair.matches(close).count().saturating_sub(pair.matches(open).count()))
    });
    loop {
        let bracket =
            unopened.iter_mut().find(|(close, count)| *count > 0 && pair.ends_with(*close));
        if let Some((_, count)) = bracket {
            *count -= 1;
            pair = &pair[..pair.len() - 1];
        } else if let Some(rest) = ENDINGS.split(' ').find_map(|end| pair.strip_suffix(end)) {
            pair = rest;
        } else {
            return pair;
        }
    }
}

/// Returns true if the end of a query would be taken for punctuation.
pub(super) fn ends_in_punctuation(query: &str) -> bool {
    let last_pair = query.rsplit('&').next().unwrap_or_default();
    !removed(query).ends_with(last_pair)
}
