//! Finds the known name that a user has probably meant by an unknown one.

use crate::text::normalize;

/// The length in bytes above which a text is not taken for a misspelled name.
const MISSPELLED_MAX: usize = 40;
/// The length in bytes from which a text counts as an abbreviation of a name.
const ABBREVIATION_MIN: usize = 3;

/// Returns the name that is nearest to `text`, ignoring case and spaces, unless none is similar.
///
/// An abbreviation, such as `flp` for `flp-triangle`, is nearer than a misspelling. A misspelling has
/// at most two edits (one for a short text), which must leave at least one letter unchanged.
pub fn nearest<'a>(text: &str, names: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let text = normalize(text);
    if text.len() > MISSPELLED_MAX {
        return None;
    }
    let edits_max = if text.len() > 4 { 2 } else { 1 };
    let rank = |name: &str| {
        let name = normalize(name);
        let edits = if is_swap(&name, &text) { 1 } else { edits(&name, &text) };
        let is_abbreviation = text.len() >= ABBREVIATION_MIN
            && (name.starts_with(&text) || name.split('-').any(|word| word == text));
        let is_misspelling = edits <= edits_max && edits < name.len().max(text.len());
        (is_abbreviation || is_misspelling).then_some((edits > 0 && !is_abbreviation, edits))
    };
    let ranked = names.into_iter().filter_map(|name| Some((rank(name)?, name)));
    ranked.min_by_key(|(rank, _)| *rank).map(|(_, name)| name)
}

/// Returns true if two texts differ only in the order of two adjacent bytes, which counts as one edit.
fn is_swap(left: &str, right: &str) -> bool {
    let common = left.bytes().zip(right.bytes()).take_while(|(a, b)| a == b).count();
    match (&left.as_bytes()[common..], &right.as_bytes()[common..]) {
        ([a, b, left @ ..], [c, d, right @ ..]) => (a, b, left) == (d, c, right),
        _ => false,
    }
}

/// Returns the Levenshtein distance in bytes, counting insertions, deletions and replacements.
fn edits(left: &str, right: &str) -> usize {
    // `row[j]` is the distance from the part of `left` read so far to `right[..j]`.
    let mut row: Vec<usize> = (0..=right.len()).collect();
    for (i, left_byte) in left.bytes().enumerate() {
        let mut diagonal = i;
        row[0] = i + 1;
        for (j, right_byte) in right.bytes().enumerate() {
            let replaced = diagonal + usize::from(left_byte != right_byte);
            let deleted = row[j + 1] + 1;
            let inserted = row[j] + 1;
            diagonal = row[j + 1];
            row[j + 1] = replaced.min(deleted).min(inserted);
        }
    }
    row[right.len()]
}

#[cfg(test)]
mod tests {
    use super::{edits, nearest};

    #[test]
    fn edits_are_counted() {
        assert_eq!(edits("kitten", "sitting"), 3);
        assert_eq!(edits("", "abc"), 3);
        assert_eq!(edits("loss", "los"), 1);
        assert_eq!(edits("n", "n"), 0);
    }

    #[test]
    fn abbreviations_and_misspellings_have_a_nearest_name() {
        let names = ["cap", "flip", "flp-triangle", "evidence-cost", "evidence", "n"];
        for (text, expected) in [
            ("CAP", Some("cap")),
            ("cup", Some("cap")),
            ("cpa", Some("cap")),
            ("flp", Some("flp-triangle")),
            ("cost", Some("evidence-cost")),
            ("evid", Some("evidence")),
            ("x", None),
            ("", None),
            ("paxos", None),
        ] {
            assert_eq!(nearest(text, names), expected, "{text}");
        }
    }
}
