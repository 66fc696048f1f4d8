//! Conversion between the key-value pairs of a link and parameter values, for any list of specs.

use crate::text::{normalize, quote};
use crate::{Spec, Warning};
use i18n::tr;

/// The number of characters of an unknown key that its warning keeps.
const REPORTED_KEY_MAX: usize = 40;
/// The length in bytes above which a key is not taken for a misspelled id.
const MISSPELLED_KEY_MAX: usize = 20;

/// Parses `pairs` into one value for each spec, and returns warnings for invalid pairs. A missing
/// key gets its default. If a key is repeated, its last value is used.
#[must_use]
pub fn from_pairs(specs: &[Spec], pairs: &[(String, String)]) -> (Vec<u64>, Vec<Warning>) {
    let mut values: Vec<u64> = specs.iter().map(|spec| spec.default).collect();
    let mut seen = vec![false; specs.len()];
    let mut warnings = Vec::new();
    for (key, text) in pairs {
        let index = match find(specs, key) {
            Ok(index) => index,
            Err(warning) => {
                warnings.push(warning);
                continue;
            }
        };
        let spec = &specs[index];
        if seen[index] {
            warnings.push(Warning::twice(spec.id));
        }
        seen[index] = true;
        let (value, warning) = spec.parse(text, spec.default);
        values[index] = value;
        warnings.extend(warning);
    }
    (values, warnings)
}

/// Returns the link pairs of the values that differ from their defaults, in declaration order.
#[must_use]
pub fn to_pairs(specs: &[Spec], value: &dyn Fn(usize) -> u64) -> Vec<(String, String)> {
    let mut pairs = Vec::new();
    for (index, spec) in specs.iter().enumerate() {
        let value = value(index);
        if value != spec.default {
            pairs.push((spec.id.to_string(), spec.text(value)));
        }
    }
    pairs
}

/// Returns the index of the parameter whose id is `key`, ignoring case and spaces.
///
/// # Errors
/// Fails if there is no such parameter. The warning suggests a similar id if there is one.
pub fn find(specs: &[Spec], key: &str) -> Result<usize, Warning> {
    let normalized = normalize(key);
    specs.iter().position(|spec| spec.id == normalized).ok_or_else(|| {
        let name = quote(key);
        let message = match suggest_id(specs, &normalized) {
            Some(id) => tr!("There is no parameter {name}, so it was ignored; did you mean {id}?"),
            None => tr!("There is no parameter {name}, so it was ignored."),
        };
        Warning::adjustment(&key.trim().chars().take(REPORTED_KEY_MAX).collect::<String>(), message)
    })
}

/// Suggests an id for an unknown key: the id of the parameter with that label, or else the nearest
/// id within two edits (one for a short key). The edits must leave at least one letter unchanged.
fn suggest_id(specs: &[Spec], key: &str) -> Option<&'static str> {
    if let Some(spec) = specs.iter().find(|spec| normalize(spec.label) == key) {
        return Some(spec.id);
    }
    if key.len() > MISSPELLED_KEY_MAX {
        return None;
    }
    let near = specs.iter().map(|spec| (edits(spec.id, key), spec.id));
    let edits_max = if key.len() > 4 { 2 } else { 1 };
    let near = near.filter(|&(edits, id)| edits <= edits_max && edits < id.len().max(key.len()));
    near.min_by_key(|&(edits, _)| edits).map(|(_, id)| id)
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
    use super::edits;

    #[test]
    fn edits_are_counted() {
        assert_eq!(edits("kitten", "sitting"), 3);
        assert_eq!(edits("", "abc"), 3);
        assert_eq!(edits("loss", "los"), 1);
        assert_eq!(edits("n", "n"), 0);
    }
}
