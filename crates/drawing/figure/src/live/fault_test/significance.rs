//! Decides whether a result is clearly rarer in one sample of seeds than in another.

/// The number of seeds in a sample.
pub const SEEDS: u32 = 20;

/// A difference is clear if equal frequencies would produce it at most once in this many tests.
const ODDS: u64 = 40;

/// Compares two counts out of [`SEEDS`] with Fisher's exact test, one-sided.
pub fn is_clearly_lower(lower: u32, higher: u32) -> bool {
    let total = lower + higher;
    let ways = |count| binomial(SEEDS, count) * binomial(SEEDS, total - count);
    (0..=lower).map(ways).sum::<u64>() * ODDS <= binomial(2 * SEEDS, total)
}

fn binomial(n: u32, k: u32) -> u64 {
    (0..k).fold(1, |ways, i| ways * u64::from(n.saturating_sub(i)) / u64::from(i + 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clear_difference_is_larger_at_medium_frequencies() {
        let largest_clear = |higher| (0..=SEEDS).rfind(|lower| is_clearly_lower(*lower, higher));
        assert_eq!([0, 4, 5, 10, 20].map(largest_clear), [None, None, Some(0), Some(3), Some(15)]);
    }
}
