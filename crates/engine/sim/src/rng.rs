//! Seeded random numbers. The samplers are implemented here so that a library update cannot change
//! a run.

use machine::{Ratio, Time};
use rand_core::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg32;
use std::ops::RangeInclusive;

/// The seeded random number generator of a run.
#[derive(Clone, Debug)]
pub struct Rng(Pcg32);

impl Rng {
    /// Creates a generator from a seed.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Self(Pcg32::seed_from_u64(seed))
    }

    /// Draws 64 uniformly distributed bits.
    pub fn bits(&mut self) -> u64 {
        u64::from(self.0.next_u32()) << 32 | u64::from(self.0.next_u32())
    }

    /// Draws a uniform integer below `bound`, which must be at least 1. The method (Lemire 2019)
    /// needs no division in the common case.
    pub fn below(&mut self, bound: u32) -> u32 {
        debug_assert!(bound > 0);
        // The high half of the product is the result. Rejecting the products whose low half is
        // below 2^32 mod `bound` makes all results equally likely.
        let mut product = u64::from(self.0.next_u32()) * u64::from(bound);
        if (product as u32) < bound {
            let reject_below = bound.wrapping_neg() % bound;
            while (product as u32) < reject_below {
                product = u64::from(self.0.next_u32()) * u64::from(bound);
            }
        }
        (product >> 32) as u32
    }

    /// Draws a uniform time from an inclusive range. Returns the start if the range is empty.
    pub fn time(&mut self, range: &RangeInclusive<Time>) -> Time {
        let (start, end) = (range.start().as_us(), range.end().as_us());
        // `width + 1` must fit in 32 bits, so a range is cut off after about 71 minutes.
        let width = end.saturating_sub(start).min(u64::from(u32::MAX) - 1) as u32;
        if width == 0 {
            return *range.start();
        }
        let drawn = Time::us(start + u64::from(self.below(width + 1)));
        debug_assert!(range.contains(&drawn), "a draw stays in its range");
        drawn
    }

    /// Returns true with the given probability. Probabilities 0 and 1 do not advance the generator.
    pub fn bernoulli(&mut self, probability: Ratio) -> bool {
        match probability {
            Ratio::ZERO => false,
            Ratio::ONE => true,
            _ => self.below(Ratio::ONE.as_ppm()) < probability.as_ppm(),
        }
    }

    /// Draws a uniform number from (0, 1]. It is never 0, so its logarithm is finite.
    fn unit(&mut self) -> f64 {
        const TWO_TO_THE_32: f64 = 4_294_967_296.0;
        let unit = (f64::from(self.0.next_u32()) + 1.0) / TWO_TO_THE_32;
        debug_assert!(unit > 0.0 && unit <= 1.0);
        unit
    }

    /// Draws an exponentially distributed duration with the given mean.
    pub fn exponential(&mut self, mean: Time) -> Time {
        Time::us((-libm::log(self.unit()) * mean.as_us() as f64) as u64)
    }

    /// Draws a log-normally distributed duration with the given median (Box and Muller 1958).
    /// `sigma_milli` is the standard deviation of the logarithm, in thousandths.
    pub fn log_normal(&mut self, median: Time, sigma_milli: u32) -> Time {
        let radius = (-2.0 * libm::log(self.unit())).sqrt();
        let normal = radius * cos_of_turn(self.unit());
        debug_assert!(normal.is_finite(), "the logarithm of a unit is finite");
        let factor = libm::exp(normal * f64::from(sigma_milli) / 1e3);
        Time::us((median.as_us() as f64 * factor) as u64)
    }
}

/// Returns `cos(2 pi turn)` for `turn` from 0 to 1, by its power series.
///
/// Released runs with log-normal delays depend on this function. `libm::cos` differs in the last bits,
/// which in rare cases changes a delay by a microsecond.
fn cos_of_turn(turn: f64) -> f64 {
    let x = std::f64::consts::TAU * (turn - 0.5);
    // cos x = 1 - x^2/(1*2) * (1 - x^2/(3*4) * (1 - ...)). Shifting x by half a turn negates the
    // cosine.
    -(1..=15).rev().fold(1.0, |sum, k| 1.0 - sum * x * x / f64::from((2 * k - 1) * 2 * k))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cosines_are_exact() {
        for share in 0..=1_000 {
            let turn = f64::from(share) / 1e3;
            let exact = libm::cos(std::f64::consts::TAU * turn);
            assert!((cos_of_turn(turn) - exact).abs() < 4e-15, "{turn}");
        }
    }

    /// A link contains a seed, which must produce the same run in every version.
    #[test]
    fn first_outputs_are_pinned() {
        let mut rng = Rng::new(7);
        let drawn: Vec<u32> = (0..6).map(|_| rng.below(1000)).collect();
        assert_eq!(drawn, [568, 96, 638, 820, 552, 318]);
        assert_eq!(rng.exponential(Time::ms(10)), Time(18_550));
        assert_eq!(rng.log_normal(Time::ms(10), 500), Time(11778));
        assert_eq!(rng.bits(), 14295745767989975148);
    }

    #[test]
    fn sample_means_match_the_distributions() {
        let mut rng = Rng::new(1);
        let mean =
            |draw: &mut dyn FnMut() -> u64| (0..100_000).map(|_| draw()).sum::<u64>() / 100_000;
        let uniform = mean(&mut || rng.time(&(Time::us(1_000)..=Time::us(3_000))).as_us());
        assert!((1_990..2_010).contains(&uniform), "{uniform}");
        let exponential = mean(&mut || rng.exponential(Time::us(2_000)).as_us());
        assert!((1_970..2_030).contains(&exponential), "{exponential}");
        // The mean of a log-normal is its median times exp(sigma^2 / 2) = 1.1331 for sigma 0.5.
        let log_normal = mean(&mut || rng.log_normal(Time::us(2_000), 500).as_us());
        assert!((2_236..2_296).contains(&log_normal), "{log_normal}");
        let hits = (0..100_000).filter(|_| rng.bernoulli(Ratio::percent(2))).count();
        assert!((1_800..2_200).contains(&hits), "{hits}");
    }
}
