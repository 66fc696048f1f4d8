//! Closed-form results for proof of work. The attacker has the fraction `q` of all mining power,
//! and messages arrive instantly.

/// Returns the exact probability of a double spend after `depth` confirmations.
///
/// The attacker's progress by then has a negative binomial distribution (M. Rosenfeld, "Analysis of
/// hashrate-based double-spending", 2012, equation 1).
#[must_use]
pub fn double_spend_rosenfeld(q: f64, depth: u32) -> f64 {
    catch_up_probability(q, depth, power(1.0 - q, depth), &|found| q * f64::from(depth + found))
}

/// Returns the approximate probability of a double spend after `depth` confirmations.
///
/// The approximation assumes that the confirmations take exactly their mean time, so that the
/// attacker's progress has a Poisson distribution (S. Nakamoto, "Bitcoin", 2008, section 11).
#[must_use]
pub fn double_spend_nakamoto(q: f64, depth: u32) -> f64 {
    let mean = f64::from(depth) * q / (1.0 - q);
    catch_up_probability(q, depth, libm::exp(-mean), &|_| mean)
}

/// Returns the probability that at least `depth` blocks are found in a period in which `mean`
/// blocks are expected.
#[must_use]
pub fn confirmation_probability(mean: f64, depth: u32) -> f64 {
    // A miner with no share never catches up, which leaves the tail of the Poisson distribution.
    catch_up_probability(0.0, depth, libm::exp(-mean), &|_| mean)
}

/// Returns the fraction of the chain that a selfish miner gets if honest miners never take its side
/// in a tie (I. Eyal and E. G. Sirer, "Majority is not enough", FC 2014, equation 8 with gamma =
/// 0).
#[must_use]
pub fn selfish_mining_share(q: f64) -> f64 {
    let (q, p) = (q.min(0.5), 1.0 - q.min(0.5));
    (4.0 * q * q * p * p - q * q * q) / (1.0 - q * (1.0 + (2.0 - q) * q))
}

/// Returns the probability that a miner has `depth` blocks or catches up later (the gambler's
/// ruin). The miner has no block with probability `p_zero`, and the probabilities of more blocks
/// follow from `P(k + 1) = P(k) * factor(k) / (k + 1)`.
fn catch_up_probability(q: f64, depth: u32, p_zero: f64, factor: &dyn Fn(u32) -> f64) -> f64 {
    debug_assert!((0.0..1.0).contains(&q));
    let (mut probability, mut p_never) = (p_zero, 0.0);
    for found in 0..depth {
        let p_catch_up = power((q / (1.0 - q)).min(1.0), depth - found);
        p_never += probability * (1.0 - p_catch_up);
        probability *= factor(found) / f64::from(found + 1);
    }
    1.0 - p_never
}

fn power(base: f64, exponent: u32) -> f64 {
    (0..exponent).fold(1.0, |product, _| product * base)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_match_the_published_figures() {
        for (q, depth, published) in
            [(0.1, 1, 0.204_587_3), (0.1, 5, 0.000_913_7), (0.3, 10, 0.041_660_5)]
        {
            assert!((double_spend_nakamoto(q, depth) - published).abs() < 1e-7, "{q}, {depth}");
        }
        for (q, depth, published) in
            [(0.1, 1, 0.2), (0.1, 6, 0.000_59), (0.3, 6, 0.156_45), (0.5, 6, 1.0), (0.0, 6, 0.0)]
        {
            assert!((double_spend_rosenfeld(q, depth) - published).abs() < 1e-5, "{q}, {depth}");
        }
        assert!(
            (selfish_mining_share(1.0 / 3.0) - 1.0 / 3.0).abs() < 1e-12,
            "selfish mining breaks even at one third"
        );
        assert!((confirmation_probability(2.0, 2) - (1.0 - 3.0 * libm::exp(-2.0))).abs() < 1e-12);
    }
}
