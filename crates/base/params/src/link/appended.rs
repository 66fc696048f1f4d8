//! Removes what mail and chat programs append to a link: tracking keys, and the rest of the sentence
//! around it. `web/js/pages/appended.js` applies the same rules to a page's address, and
//! `tests/links.json` has the cases that both must pass.

use super::{IN_VALUE, decode, encode, key_in};

/// Tracking keys, and the prefixes of whole families of them.
const TRACKING: &str = "fbclid gclid dclid gbraid wbraid msclkid twclid ttclid yclid igshid igsh \
    srsltid mc_cid mc_eid mkt_tok _ga _gl _hsenc _hsmi _kx ck_subscriber_id li_fat_id ref ref_src \
    ref_url source spm trk";
const TRACKING_PREFIXES: [&str; 6] = ["utm_", "mtm_", "pk_", "gad_", "hsa_", "__hs"];

/// The link's own keys whose valid values never contain a `#` or a full-width mark.
const PLAIN_KEYS: [&str; 16] = [
    "v", "t", "play", "view", "panes", "curve", "metric", "detail", "since", "fp", "why", "zoom",
    "tab", "task", "guide", "caption",
];

/// The beginnings of the fragments that have keys of their own.
const KEYED_FRAGMENTS: [&str; 2] = ["story=", "sweep?"];

/// The full-width marks that an author may also type within a list or a number, and all others.
const SEPARATORS: &str = "，、；：．。～—";
const OTHER_MARKS: &str = "！？（）【】「」『』《》〈〉“”‘’…";

/// The punctuation and spaces that may follow a link, also as a browser encodes them.
const ENDINGS: &str = ". , ; : ! * _ ~ ' \" > ` … ” ’ 。 \
    %20 %22 %27 %3E %60 %0A %C2%A0 %E2%80%A6 %E2%80%9D %E2%80%99 %E3%80%82";

pub(super) fn is_tracking_key(key: &str) -> bool {
    TRACKING.split(' ').any(|known| known == key)
        || TRACKING_PREFIXES.iter().any(|prefix| key.starts_with(prefix))
}

/// Returns the query and the fragment as the sender wrote them, as far as that is certain without
/// knowing the diagram. [`Link::repaired`](super::Link::repaired) restores the other values.
pub(super) fn restored(query: &str, fragment: &str) -> (String, String) {
    let mut query = removed(query);
    if !query.contains('=') && query.contains("%3D") {
        // The whole query was encoded again, with its separators.
        for (escape, plain) in [("%3D", "="), ("%26", "&"), ("%2B", "+"), ("%25", "%")] {
            query = query.replace(escape, plain);
        }
    }
    let mut start = 0;
    for pair in query.split('&').filter(|_| fragment.is_empty()) {
        if let Some((before, after)) = pair.split_once("%23")
            && (before == "z"
                || PLAIN_KEYS.contains(&key_in(before).as_str())
                || KEYED_FRAGMENTS.iter().any(|it| after.starts_with(it)))
        {
            let (query, fragment) = query.split_at(start + before.len());
            return (query.to_owned(), fragment["%23".len()..].to_owned());
        }
        start += pair.len() + 1;
    }
    (query, fragment.to_owned())
}

/// Returns true for a bare key, and for a pair with one of the [`PLAIN_KEYS`].
fn is_plain(pair: &str) -> bool {
    !pair.contains('=') || PLAIN_KEYS.contains(&key_in(pair).as_str())
}

/// Returns the part of a decoded text before its first full-width mark. Chinese and Japanese have
/// no spaces, so an automatic link takes in the mark and the rest of the sentence.
///
/// Returns `None` if the mark may be a mistyped part of the value, as in `xA@1，xB@2`.
pub(super) fn before_mark(text: &str) -> Option<&str> {
    let offset = text.find(|it| SEPARATORS.contains(it) || OTHER_MARKS.contains(it))?;
    let (before, rest) = text.split_at(offset);
    let continues = |next: char| next.is_alphanumeric() && (next.is_ascii() || !before.is_ascii());
    let after_separator = rest.strip_prefix(|it| SEPARATORS.contains(it));
    let is_inside = after_separator.is_some_and(|it| it.trim_start().starts_with(continues));
    let before = without_punctuation(before);
    (!is_inside && !before.is_empty() && !before.ends_with('=')).then_some(before)
}

/// Returns a query without its tracking keys and its final punctuation.
fn removed(text: &str) -> String {
    let is_tracking = |pair: &str| {
        super::strip_ampersands(pair).split_once('=').is_some_and(|(key, _)| is_tracking_key(key))
    };
    let mut shortened = String::new();
    // Some programs append `?fbclid=…` even to a link that has a query.
    let pairs = text.split('&').filter(|pair| !is_tracking(pair)).map(|pair| {
        let mut question_marks = pair.match_indices('?').map(|(offset, _)| offset);
        let tracking_start = question_marks.find(|offset| is_tracking(&pair[offset + 1..]));
        &pair[..tracking_start.unwrap_or(pair.len())]
    });
    let mut pairs: Vec<&str> = pairs.collect();
    // A name or a note may end in any character, and compressed data in an underscore.
    let keeps_ending =
        |pair: &str| ["names=", "notes=", "z="].iter().any(|key| pair.starts_with(key));
    if let Some(last) = pairs.last_mut().filter(|last| !keeps_ending(super::strip_ampersands(last)))
    {
        *last = without_punctuation(last);
        // The mark may have been encoded twice.
        if let Some(before) = before_mark(&decode(&decode(last))).filter(|it| is_plain(it)) {
            encode(before, IN_VALUE, &mut shortened);
            *last = &shortened;
        }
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
