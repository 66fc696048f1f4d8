//! Finds the parameters that several diagrams share, so that the manual describes each only once.

use catalogue::ENTRIES;
use params::Spec;
use std::cmp::Reverse;
use std::sync::LazyLock;

/// The smallest number of diagrams that share a parameter.
const DIAGRAMS_MIN: usize = 3;

/// The shared parameters, in the order of their first appearance. Each has its most common default.
pub static SHARED: LazyLock<Vec<Spec>> = LazyLock::new(|| {
    let all: Vec<&Spec> = ENTRIES.iter().flat_map(|entry| entry.specs).collect();
    let mut shared: Vec<Spec> = Vec::new();
    for id in all.iter().map(|spec| spec.id) {
        if !shared.iter().any(|spec| spec.id == id) {
            let variants: Vec<_> = all.iter().copied().filter(|spec| spec.id == id).collect();
            shared.extend(most_common(&variants));
        }
    }
    shared
});

/// Returns true if the page of the shared parameters describes this parameter.
pub fn is_shared(spec: &Spec) -> bool {
    SHARED.iter().any(|shared| is_alike(shared, spec))
}

/// Returns the variant of a parameter that the most diagrams have, if they are enough.
fn most_common(variants: &[&Spec]) -> Option<Spec> {
    let counted = variants.iter().map(|spec| {
        let defaults = variants.iter().filter(|it| is_alike(it, spec)).map(|it| it.default);
        let defaults: Vec<_> = defaults.collect();
        ((defaults.len(), defaults.iter().filter(|it| **it == spec.default).count()), **spec)
    });
    let ((diagrams, _), spec) = counted.min_by_key(|(counts, _)| Reverse(*counts))?;
    (diagrams >= DIAGRAMS_MIN).then_some(spec)
}

/// Returns true if the manual's texts about two parameters differ at most in the default.
fn is_alike(one: &Spec, other: &Spec) -> bool {
    // The kind has the help of each value of a choice, which the table leaves out.
    one.id == other.id
        && one.kind == other.kind
        && params::reference(&[*one])
            == params::reference(&[Spec { default: one.default, ..*other }])
}
