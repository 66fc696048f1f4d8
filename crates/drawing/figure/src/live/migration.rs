//! Reads and writes the settings of a permalink. This is the only code that knows the defaults and
//! the ranges of `v=1`.

use super::any_params::Params;
use crate::Entry;
use params::{Link, Spec, Version, Warning};

/// The way in which a parameter differs in `v=1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Former {
    /// Its default was this value, in link form, whatever the other settings were.
    Default(&'static str),
    /// It took every value from this one upwards, and no smaller value.
    Minimum(u64),
}

/// Each difference between `v=1` and today's parameters, after the ids of its diagram and its
/// parameter.
pub const FIRST_VERSION: [(&str, &str, Former); 16] = [
    ("cap", "copies", Former::Default("3")),
    ("cap", "n", Former::Minimum(3)),
    ("cap", "sync", Former::Minimum(0)),
    ("evidence", "buffer", Former::Minimum(0)),
    ("flp-triangle", "same", Former::Default("off")),
    ("guardian", "adaptive", Former::Default("off")),
    ("guardian", "joint", Former::Default("off")),
    ("modes", "backoff", Former::Minimum(0)),
    ("modes", "catch-up", Former::Default("off")),
    ("modes", "local", Former::Default("off")),
    ("pacelc", "fixed-crashes", Former::Default("off")),
    ("pacelc", "fork", Former::Default("off")),
    ("pacelc", "mysql-model", Former::Default("simple")),
    ("partitions", "n", Former::Minimum(3)),
    ("quorums", "adaptive", Former::Default("off")),
    ("quorums", "filled", Former::Default("off")),
];

/// Returns the index and the spec in `v=1` of each of a diagram's parameters that has changed since.
fn former_specs(entry: &Entry) -> impl Iterator<Item = (usize, Spec, Former)> {
    FIRST_VERSION.into_iter().filter(|row| row.0 == entry.id).filter_map(|(_, id, former)| {
        let index = entry.specs.iter().position(|spec| spec.id == id)?;
        let today = entry.specs[index];
        let spec = match former {
            Former::Default(text) => Spec { default: today.parse_strict(text).ok()?, ..today },
            Former::Minimum(link_min) => Spec { link_min, interval_min: 0, ..today },
        };
        Some((index, spec, former))
    })
}

/// Returns the settings of a link without an example.
pub fn read(entry: &Entry, defaults: &Params, link: &Link) -> (Params, Vec<Warning>) {
    if link.version != Version::First {
        return defaults.read_pairs(&link.pairs);
    }
    let (mut pairs, mut warnings, mut values) = (link.pairs.clone(), Vec::new(), Vec::new());
    for (index, spec, _) in former_specs(entry) {
        let today = &entry.specs[index];
        let mut written = None;
        for (_, text) in pairs.iter_mut().filter(|(key, _)| params::is_key_of(key, spec.id)) {
            let (value, warning) = spec.parse(text, spec.default);
            (*text, written) = (today.text(today.clamp(value)), Some(value));
            warnings.extend(warning);
        }
        if written.is_none() {
            pairs.push((spec.id.to_owned(), spec.text(spec.default)));
        }
        values.extend(written.map(|value| (index, value)));
    }
    let (mut params, other_warnings) = defaults.read_pairs(&pairs);
    for (index, value) in values {
        params.set_unclamped(index, value);
    }
    warnings.extend(other_warnings);
    (params, warnings)
}

/// Returns the link that has these settings. It is `v=1` if only that version allows them.
pub fn write(entry: &Entry, params: &Params) -> Link {
    let link = Link { diagram: entry.id.to_owned(), pairs: params.to_pairs(), ..Link::default() };
    let is_allowed =
        |index: usize| entry.specs[index].clamp(params.get(index)) == params.get(index);
    if former_specs(entry).all(|(index, ..)| is_allowed(index)) {
        link
    } else {
        as_first_version(entry, params, link)
    }
}

/// Rewrites a link that has these settings as `v=1`.
pub fn as_first_version(entry: &Entry, params: &Params, mut link: Link) -> Link {
    link.version = Version::First;
    for (index, spec, former) in former_specs(entry) {
        let value = params.get(index);
        let id = match former {
            Former::Default(_) => spec.id,
            // Only `n` has gained values, which were those of `nodes`.
            Former::Minimum(min) if value < min => "nodes",
            Former::Minimum(_) => continue,
        };
        link.pairs.retain(|(key, _)| key != spec.id);
        if value != spec.default && params::value_in(&link.pairs, id).is_none() {
            link.pairs.push((id.to_owned(), spec.text(value)));
        }
    }
    link
}
