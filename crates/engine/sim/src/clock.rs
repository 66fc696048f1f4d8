//! The local clocks of processes, which can differ from true time.

use machine::{ClockReading, Time};

/// The error of a process's clock relative to true time. The default is a perfect clock.
///
/// Timers follow the clock's rate but ignore its steps, like the monotonic clock of an operating
/// system. The clock keeps running while its process is paused.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Clock {
    /// The offset at the start of the run, in microseconds. A positive offset is ahead of true
    /// time.
    pub offset_us: i64,
    /// The drift in parts per million. A clock with positive drift runs fast.
    pub rate_ppm: i32,
    /// Clock steps in chronological order: the true time, and the jump forward in microseconds.
    pub steps: Vec<(Time, i64)>,
    /// The error bound that is reported to the process. The simulator does not enforce it.
    pub uncertainty: Time,
}

impl Clock {
    /// Returns the reading at true time `now`. Readings are clamped at zero.
    #[must_use]
    pub fn read(&self, now: Time) -> ClockReading {
        let true_us = now.as_us() as i64;
        let rate_ppm = i64::from(self.rate_ppm);
        // Computes `true_us * rate_ppm / MILLION` in two parts, to avoid an overflow.
        let drift_us = true_us / MILLION * rate_ppm + true_us % MILLION * rate_ppm / MILLION;
        let mut time = true_us + (self.offset_us + drift_us);
        for (at, jump_us) in &self.steps {
            time += if *at <= now { *jump_us } else { 0 };
        }
        ClockReading { time: Time::us(time.max(0) as u64), uncertainty: self.uncertainty }
    }

    /// Returns the true duration of a timer that runs for `span` on this clock. The result is
    /// rounded up, so that a process that waits for one microsecond makes progress.
    #[must_use]
    pub fn wait(&self, span: Time) -> Time {
        let speed_ppm = MILLION + i64::from(self.rate_ppm);
        debug_assert!(speed_ppm > 0, "a clock runs forwards");
        Time::us((span * MILLION as u64).as_us().div_ceil(speed_ppm as u64))
    }
}

/// The speed of a process's clock after an intervention. The clock has run at `percent` of its
/// normal speed since true time `since`, when its elapsed time was `elapsed`.
#[derive(Clone, Copy)]
pub(crate) struct ClockSpeed {
    pub percent: u16,
    pub since: Time,
    pub elapsed: Time,
}

impl ClockSpeed {
    /// Returns the clock's elapsed time, which equals true time if its speed was never changed.
    pub fn elapsed(self, now: Time) -> Time {
        self.elapsed + (now - self.since) * u64::from(self.percent) / 100
    }
}

impl Default for ClockSpeed {
    fn default() -> Self {
        Self { percent: 100, since: Time::ZERO, elapsed: Time::ZERO }
    }
}

const MILLION: i64 = 1_000_000;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_drifts_and_is_corrected() {
        let clock = Clock {
            offset_us: -2_000,
            rate_ppm: 200,
            steps: vec![(Time::s(30), -4_000)],
            uncertainty: Time::ms(7),
        };
        let reading_us = |true_ms: u64| clock.read(Time::ms(true_ms)).time.as_us();
        assert_eq!(reading_us(0), 0, "no clock shows a time before zero");
        assert_eq!(reading_us(10_000), 10_000_000);
        assert_eq!(reading_us(29_999), 30_002_999);
        assert_eq!(reading_us(30_000), 30_000_000);
        let reading = clock.read(Time::s(30));
        assert_eq!((reading.earliest(), reading.latest()), (Time::ms(29_993), Time::ms(30_007)));
    }

    #[test]
    fn a_fast_clock_ends_waits_early() {
        let rate = |rate_ppm| Clock { rate_ppm, ..Clock::default() }.wait(Time::s(9));
        assert_eq!(rate(0), Time::s(9));
        assert_eq!(rate(500_000), Time::s(6));
        assert_eq!(rate(-100_000), Time::s(10));
        let fast = Clock { rate_ppm: 1, ..Clock::default() };
        assert_eq!(fast.wait(Time::us(1)), Time::us(1), "a wait is never rounded down to zero");
    }
}
