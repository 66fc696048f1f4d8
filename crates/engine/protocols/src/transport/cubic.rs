//! CUBIC's window growth between losses (RFC 9438), in integer bytes and milliseconds.
//!
//! After a loss, the window follows a cubic curve that levels off at its previous maximum `W_max`
//! and then rises again. It never grows more slowly than Reno's window would.

use machine::Time;

/// CUBIC's state: the last congestion event and the epoch that followed it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Cubic {
    /// `W_max`, sec. 4.1.2: the window before the last event, or less by fast convergence.
    w_max: u64,
    /// `cwnd_prior`: the window before the last event.
    cwnd_prior: u64,
    epoch: Option<Epoch>,
}

/// A stage of congestion avoidance.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Epoch {
    start: Time,
    /// `K`: the time that the curve takes to reach `W_max`, in milliseconds.
    k: u64,
    /// `W_est`: the window that Reno would have, in thousandths of a byte.
    w_est_milli: u64,
}

/// The largest number of milliseconds that is cubed. It exceeds the length of a run.
const MS_MAX: u64 = 300_000;

/// 1 / C in cubed milliseconds per segment, for the RFC's C = 0.4 segments per cubed second.
const INVERSE_C: u64 = 2_500_000_000;

impl Cubic {
    /// Returns the window after a loss, with `beta_cubic` = 0.7 (sec. 4.6).
    pub fn reduced(window: u64) -> u64 {
        window * 7 / 10
    }

    #[cfg(test)]
    pub fn w_max(&self) -> u64 {
        self.w_max
    }

    /// Records a congestion event. If the window had not regained its previous maximum, `W_max` is
    /// reduced further (fast convergence, sec. 4.7).
    pub fn on_congestion(&mut self, cwnd: u64) {
        // (1 + beta_cubic) / 2 = 17/20.
        self.w_max = if cwnd < self.w_max { cwnd * 17 / 20 } else { cwnd };
        self.cwnd_prior = cwnd;
        debug_assert!(self.w_max <= cwnd, "W_max exceeds the window at the loss");
        self.epoch = None;
    }

    /// Returns the window increase for `acked` newly acknowledged bytes (sec. 4.2 to 4.5).
    pub fn growth(
        &mut self,
        (cwnd, segment): (u64, u64),
        acked: u64,
        (now, rtt): (Time, Time),
    ) -> u64 {
        debug_assert!(cwnd > 0 && segment > 0, "a window is never empty");
        let epoch = self.epoch.get_or_insert_with(|| {
            self.w_max = self.w_max.max(cwnd);
            // Sec. 4.2: K = cbrt((W_max - cwnd_epoch) / C).
            let k = cube_root((self.w_max - cwnd) * INVERSE_C / segment);
            Epoch { start: now, k, w_est_milli: cwnd * 1_000 }
        });
        // Sec. 4.3: alpha_cubic = 3 (1 - beta) / (1 + beta) = 9/17, and 1 beyond cwnd_prior.
        let reno_step_milli = segment * acked * 1_000 / cwnd;
        let is_below_prior = epoch.w_est_milli < self.cwnd_prior * 1_000;
        epoch.w_est_milli +=
            if is_below_prior { reno_step_milli * 9 / 17 } else { reno_step_milli };
        let elapsed = now.saturating_sub(epoch.start);
        let w_cubic = |time: Time| cubic(self.w_max, epoch.k, segment, time);
        let w_est = epoch.w_est_milli / 1_000;
        if w_cubic(elapsed) < w_est {
            return w_est.saturating_sub(cwnd);
        }
        // Sec. 4.2: the target lies within cwnd and 1.5 cwnd.
        let target = w_cubic(elapsed + rtt).max(cwnd).min(cwnd + cwnd / 2);
        (target - cwnd) * acked / cwnd
    }
}

/// Returns `W_cubic(t) = C (t - K)^3 + W_max` in bytes. Sec. 4.2, equation 1.
fn cubic(w_max: u64, k: u64, segment: u64, time: Time) -> u64 {
    let ms = time.as_us() / 1_000;
    let distance_ms = ms.abs_diff(k).min(MS_MAX);
    // Segments are at most 64 KiB, so the product of up to 65536 * (3e5)^3 needs 128 bits.
    let bytes = u128::from(distance_ms.pow(3)) * u128::from(segment) / u128::from(INVERSE_C);
    let bytes = bytes as u64;
    if ms < k { w_max.saturating_sub(bytes) } else { w_max + bytes }
}

/// Returns the cube root, rounded down and at most [`MS_MAX`].
fn cube_root(value: u64) -> u64 {
    let (mut low, mut high) = (0, MS_MAX);
    while low < high {
        let middle = (low + high).div_ceil(2);
        if middle.pow(3) <= value {
            low = middle;
        } else {
            high = middle - 1;
        }
    }
    low
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cube_roots_are_rounded_down() {
        let roots = [0, 1, 7, 8, 26, 27, 1_000_000, 75_000_000_000].map(cube_root);
        assert_eq!(roots, [0, 1, 1, 2, 2, 3, 100, 4_217]);
    }

    #[test]
    fn rfc_9438_section_4_2_equation_1() {
        let w_cubic = |ms| cubic(100_000, 4_217, 1_000, Time::ms(ms));
        assert_eq!((w_cubic(4_217), w_cubic(5_217), w_cubic(3_217)), (100_000, 100_400, 99_600));
        assert_eq!(w_cubic(0), 100_000 - 29_996, "0.7 W_max, as K is rounded down");
    }
}
