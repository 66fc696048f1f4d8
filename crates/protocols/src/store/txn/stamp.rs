//! Timestamps of transactions, and the clocks that they come from.

pub use machine::Stamp;
use machine::{Reading, Time};

/// Where timestamps come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clocks {
    /// From clocks whose error is bounded: a timestamp is no earlier than true time, and nobody is told
    /// of it before it is past (Corbett et al., OSDI 2012, section 4.1.2).
    TrueTime {
        /// Whether that wait is kept; without it, timestamps may contradict the order of time.
        commit_wait: bool,
    },
    /// From hybrid logical clocks: nobody waits, and a snapshot that meets a value which may be older than
    /// itself starts again at the value's timestamp (Taft et al., SIGMOD 2020, section 3.3).
    Hybrid,
}

impl Clocks {
    /// The time that a new timestamp is taken from.
    #[must_use]
    pub fn time(self, clock: Reading) -> Time {
        match self {
            Self::TrueTime { .. } => clock.latest(),
            Self::Hybrid => clock.time,
        }
    }

    /// How long the clock must run until all may know of a timestamp; zero if they may.
    #[must_use]
    pub fn wait(self, stamp: Stamp, clock: Reading) -> Time {
        if self != (Self::TrueTime { commit_wait: true }) || clock.earliest() > stamp.time {
            return Time::ZERO;
        }
        stamp.time - clock.earliest() + Time::us(1)
    }

    /// Up to where a value may have been there when a snapshot at `at` began, though its timestamp is
    /// later: two clocks differ by the errors of both.
    #[must_use]
    pub fn uncertain(self, at: Stamp, clock: Reading) -> Stamp {
        match self {
            Self::TrueTime { .. } => at,
            Self::Hybrid => Stamp { time: at.time + clock.uncertainty * 2, count: u32::MAX },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commit_wait_ends_when_the_timestamp_is_past_by_every_clock() {
        let clock = |ms| Reading { time: Time::ms(ms), uncertainty: Time::ms(4) };
        let clocks = Clocks::TrueTime { commit_wait: true };
        let stamp = Stamp::ZERO.next(clocks.time(clock(100)));
        assert_eq!(stamp, Stamp::at(Time::ms(104)));
        assert_eq!(clocks.wait(stamp, clock(100)), Time::us(8_001), "twice the uncertainty");
        assert_eq!(clocks.wait(stamp, clock(109)), Time::ZERO);
        assert_eq!(Clocks::Hybrid.wait(stamp, clock(100)), Time::ZERO);
    }
}
