//! Fewer seeds for the quick checks.

use std::ops::Range;

/// Returns false if `BIVALENT_FEW_SEEDS` is set, as in `cargo xtask check`. Totals over a sweep can
/// be checked only with all seeds.
pub fn all_seeds() -> bool {
    std::env::var_os("BIVALENT_FEW_SEEDS").is_none()
}

/// Returns the seeds of a test that must pass for every seed: `0..count`, or a hundredth of them in
/// the quick checks.
pub fn seeds(count: u64) -> Range<u64> {
    0..if all_seeds() { count } else { count.div_ceil(100) }
}
