//! Looks up the keys that a link writes, on which a derived default can depend.

use crate::Spec;
use crate::text::normalize;

/// Returns true if a link's key names the parameter `id`.
#[must_use]
pub fn is_key_of(key: &str, id: &str) -> bool {
    normalize(key) == id
}

/// Returns the last value that `pairs` give to the parameter `id`.
#[must_use]
pub fn value_in<'a>(pairs: &'a [(String, String)], id: &str) -> Option<&'a str> {
    pairs.iter().rfind(|(key, _)| is_key_of(key, id)).map(|(_, text)| text.as_str())
}

/// Returns the default of [`Spec::fixed_by`], if `pairs` write the value that it names.
#[must_use]
pub fn fixed_default(specs: &[Spec], spec: &Spec, pairs: &[(String, String)]) -> Option<u64> {
    let (id, value, default) = spec.fixed_by?;
    let other = specs.iter().find(|it| it.id == id)?;
    (other.parse_strict(value_in(pairs, id)?) == other.parse_strict(value)).then_some(default)
}
