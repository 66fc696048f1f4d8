//! Restores the keys whose beginning a program has read as an HTML entity, as in `¬es=` for
//! `&notes=`. `web/js/link.js` applies the same rule, and `tests/links.json` has the cases that both
//! must pass.

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

/// Each such key, as the entity's character, the entity's name and the rest of the key.
const KEYS: [(&str, &str, &str); 6] = [
    ("¬", "not", "es"),
    ("¶", "para", "ms"),
    ("×", "times", "tamp_bound"),
    ("∂", "part", ""),
    ("φ", "phi", ""),
    ("ρ", "rho", ""),
];

/// Returns the query with an ampersand and the entity's name in place of each such character.
pub(super) fn restored(query: &str) -> String {
    let mut query = query.to_owned();
    for (character, name, rest) in KEYS {
        let encoded = utf8_percent_encode(character, NON_ALPHANUMERIC).to_string();
        for spelling in [character, &encoded, &encoded.to_ascii_lowercase(), &format!("&{name};")] {
            let damaged = format!("{spelling}{rest}=");
            let mut repaired = String::new();
            for piece in query.split_inclusive(&damaged) {
                let before = piece.strip_suffix(&damaged);
                repaired.push_str(before.unwrap_or(piece));
                // A name, a note or a vector may contain a formula such as `ρ=1`.
                let pair = repaired.rsplit('&').next().unwrap_or_default();
                let may_be_text = rest.is_empty() && pair.contains([':', '(']);
                match before {
                    Some(_) if may_be_text => repaired.push_str(&damaged),
                    Some(_) => repaired.extend(["&", name, rest, "="]),
                    None => {}
                }
            }
            query = repaired;
        }
    }
    query
}
