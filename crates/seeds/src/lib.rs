//! Chooses the seeds of a test that must pass for every seed. Only tests depend on this crate.
//!
//! By default, a test runs a fixed sample of its seeds. `cargo xtask test --all-seeds` runs all of
//! them, by setting the environment variable [`VARIABLE`].

use std::iter::StepBy;
use std::ops::Range;

/// The environment variable that selects all seeds.
pub const VARIABLE: &str = "BIVALENT_ALL_SEEDS";

/// The distance between two seeds of the sample. Tests derive their settings from a seed's size and
/// from its remainders, such as `seed % 7`. A prime distance keeps the mix of both.
const SAMPLE_STEP: u32 = 19;

/// Returns true if the tests run all their seeds.
#[must_use]
pub fn all_seeds() -> bool {
    std::env::var_os(VARIABLE).is_some()
}

fn step() -> u32 {
    if all_seeds() { 1 } else { SAMPLE_STEP }
}

/// Returns the seeds `0..count`, or their sample.
pub fn seeds(count: u64) -> StepBy<Range<u64>> {
    (0..count).step_by(step() as usize)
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
