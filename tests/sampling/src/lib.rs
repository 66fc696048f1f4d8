//! Chooses the seeds of a test that must pass for every seed, and the cases of a test that repeats
//! a slow check. Only tests depend on this crate.
//!
//! By default, a test runs a fixed sample of its seeds and cases. `cargo xtask test --all-seeds`
//! runs all of them, by setting the environment variable [`VARIABLE`].
//!
//! Property tests take their seed from `PROPTEST_RNG_SEED`, which `.cargo/config.toml` sets.

use std::iter::StepBy;
use std::ops::Range;

/// The environment variable that selects all seeds.
pub const VARIABLE: &str = "BIVALENT_ALL_SEEDS";

/// The environment variable that limits the tests' loops to some diagrams, as in `DIAGRAM=cap,hol`.
pub const DIAGRAMS_VARIABLE: &str = "DIAGRAM";

/// The distance between two seeds of the sample. Tests derive their settings from a seed's size and
/// from its remainders, such as `seed % 7`. A prime distance keeps the mix of both.
const SAMPLE_STEP: u32 = 19;

/// The distance between two cases of the sample.
const CASE_STEP: usize = 4;

/// Returns true if the tests run all their seeds and cases.
#[must_use]
pub fn all_seeds() -> bool {
    std::env::var_os(VARIABLE).is_some()
}

/// Returns true unless [`DIAGRAMS_VARIABLE`] leaves out the diagram with this id.
#[must_use]
pub fn includes_diagram(id: &str) -> bool {
    std::env::var(DIAGRAMS_VARIABLE).ok().is_none_or(|ids| ids.split(',').any(|it| it == id))
}

fn step() -> u32 {
    if all_seeds() { 1 } else { SAMPLE_STEP }
}

/// Returns the seeds `0..count`, or their sample.
pub fn seeds(count: u64) -> StepBy<Range<u64>> {
    (0..count).step_by(step() as usize)
}

/// Returns all cases, or every fourth case. Tests over the same list pass different offsets, so that
/// their samples together cover it. A sample is never empty.
pub fn cases<T>(all: impl IntoIterator<Item = T>, offset: usize) -> Vec<T> {
    sample(all.into_iter().collect(), if all_seeds() { 1 } else { CASE_STEP }, offset)
}

fn sample<T>(all: Vec<T>, step: usize, offset: usize) -> Vec<T> {
    let first = offset % all.len().clamp(1, step);
    all.into_iter().skip(first).step_by(step).collect()
}

/// Scales a number that refers to all seeds down to the seeds that run. The number can be a bound
/// on a total over the runs, or the number of random cases in a property test.
///
/// # Panics
/// Panics if the result does not fit in `T`.
#[must_use]
pub fn scaled<T: TryFrom<u32>>(for_all_seeds: u32) -> T {
    let scaled = for_all_seeds.div_ceil(step());
    T::try_from(scaled).unwrap_or_else(|_| panic!("{scaled} does not fit in its type"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::test_runner::{Config, RngSeed};

    /// The variable seeds the default configuration, and overrides that of each `proptest!` block.
    #[test]
    fn property_tests_have_a_fixed_seed() {
        let seed = Config::default().rng_seed;
        assert_ne!(seed, RngSeed::Random, "set PROPTEST_RNG_SEED in .cargo/config.toml");
    }

    #[test]
    fn the_samples_of_all_offsets_cover_the_cases_and_none_is_empty() {
        let samples = |count| [0, 1, 2, 3].map(|offset| sample((0..count).collect(), 4, offset));
        assert_eq!(samples(6), [vec![0, 4], vec![1, 5], vec![2], vec![3]]);
        assert_eq!(samples(2), [[0], [1], [0], [1]]);
        assert_eq!(sample(vec![0, 1, 2], 1, 3), [0, 1, 2]);
    }
}
