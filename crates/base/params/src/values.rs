//! Conversion between the key-value pairs of a link and parameter values, for any list of specs.

use crate::text::normalize;
use crate::{Spec, Warning, nearest};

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
    let index = specs.iter().position(|spec| spec.id == normalized);
    index.ok_or_else(|| Warning::unknown_key(key, nearest_key(specs, [], key)))
}

/// Suggests a key for an unknown one: the id of the parameter with that label, or else the
/// [`nearest`] among the parameters' ids and `others`.
pub fn nearest_key(
    specs: &[Spec],
    others: impl IntoIterator<Item = &'static str>,
    key: &str,
) -> Option<&'static str> {
    let normalized = normalize(key).replace(['-', '_'], "");
    let has_label = |spec: &&Spec| normalize(spec.label).replace('-', "") == normalized;
    let labelled = specs.iter().find(has_label).map(|spec| spec.id);
    labelled.or_else(|| nearest(key, specs.iter().map(|spec| spec.id).chain(others)))
}

/// Returns the keys that the links of all diagrams can have, as far as they are worth suggesting.
pub fn common_keys() -> impl Iterator<Item = &'static str> {
    // A key of one or two letters is near almost every other short key.
    crate::link::RESERVED.into_iter().filter(|key| key.len() > 2)
}
