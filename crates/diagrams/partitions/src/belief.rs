//! The probability that a process is up, given the number of its heartbeats that were missed.

/// Returns the probability that a process is up after `missed` consecutive missed heartbeats. By
/// Bayes' theorem, P(crashed) = (1 - q) / ((1 - q) + q p^k), where q is the prior `up`, p is the
/// probability `loss` of losing a heartbeat, and k is `missed`.
pub fn probability_up(up: f64, loss: f64, missed: u32) -> f64 {
    let up_and_silent = (0..missed).fold(up, |probability, _| probability * loss);
    let silent = up_and_silent + 1.0 - up;
    if silent > 0.0 { up_and_silent / silent } else { 0.0 }
}

/// Returns the chapter's rule of thumb, a toy model in which confidence halves every half heartbeat
/// interval, whatever the loss rate.
pub fn half_life(beats: u32) -> f64 {
    (0..2 * beats).fold(1.0, |confidence, _| confidence / 2.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn posterior_matches_a_manual_calculation() {
        // Up with 0.9, loss 0.1: 0.09 / (0.09 + 0.1), then 0.009 / 0.109.
        assert!((probability_up(0.9, 0.1, 1) - 0.473_684).abs() < 1e-6);
        assert!((probability_up(0.9, 0.1, 2) - 0.082_569).abs() < 1e-6);
        assert!(
            (probability_up(0.9, 1.0, 50) - 0.9).abs() < 1e-12,
            "silence on a dead link is no evidence"
        );
        assert!(probability_up(0.9, 0.0, 1) < 1e-12, "without loss one missed beat is proof");
        assert!((probability_up(1.0, 0.5, 3) - 1.0).abs() < 1e-12, "a prior of 1 never changes");
    }

    #[test]
    fn half_life_rule_matches_the_chapter() {
        // With a half-life of half a beat: 6.25 % at two beats, 0.098 % at five.
        assert!((half_life(2) - 0.0625).abs() < 1e-12);
        assert!((half_life(5) - 0.000_976_562_5).abs() < 1e-12);
    }
}
