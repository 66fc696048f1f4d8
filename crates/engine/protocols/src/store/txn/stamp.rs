//! Timestamps of transactions, and the clocks that they come from.

pub use machine::Timestamp;
use machine::{ClockReading, Time};

/// The source of timestamps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clocks {
    /// Clocks with bounded error. A timestamp is no earlier than true time, and is not revealed
    /// until it has passed (Corbett et al., OSDI 2012, section 4.1.2).
    TrueTime {
        /// True if commit wait is enabled. Without it, timestamps may contradict real-time order.
        commit_wait: bool,
    },
    /// Hybrid logical clocks, without commit wait. A snapshot that finds a value in its uncertainty
    /// interval restarts at that value's timestamp (Taft et al., SIGMOD 2020, section 3.3).
    Hybrid,
}

impl Clocks {
    /// Returns the physical time on which a new timestamp is based.
    #[must_use]
    pub fn time(self, clock: ClockReading) -> Time {
        match self {
            Self::TrueTime { .. } => clock.latest(),
            Self::Hybrid => clock.time,
        }
    }

    /// Returns the remaining commit wait for a timestamp, or zero if the timestamp may be revealed.
    #[must_use]
    pub fn commit_wait(self, stamp: Timestamp, clock: ClockReading) -> Time {
        if self != (Self::TrueTime { commit_wait: true }) || clock.earliest() > stamp.time {
            return Time::ZERO;
        }
        stamp.time - clock.earliest() + Time::us(1)
    }

    /// Returns the end of the uncertainty interval of a snapshot at `at`. A value with a timestamp
    /// in that interval may have been written before the snapshot began, because two clocks can
    /// differ by the sum of their errors.
    #[must_use]
    pub fn uncertainty_limit(self, at: Timestamp, clock: ClockReading) -> Timestamp {
        match self {
            Self::TrueTime { .. } => at,
            Self::Hybrid => Timestamp { time: at.time + clock.uncertainty * 2, count: u32::MAX },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commit_wait_ends_when_the_timestamp_is_past_by_every_clock() {
        let clock = |ms| ClockReading { time: Time::ms(ms), uncertainty: Time::ms(4) };
        let clocks = Clocks::TrueTime { commit_wait: true };
        let stamp = Timestamp::ZERO.next(clocks.time(clock(100)));
        assert_eq!(stamp, Timestamp::at(Time::ms(104)));
        assert_eq!(clocks.commit_wait(stamp, clock(100)), Time::us(8_001), "twice the uncertainty");
        assert_eq!(clocks.commit_wait(stamp, clock(109)), Time::ZERO);
        assert_eq!(Clocks::Hybrid.commit_wait(stamp, clock(100)), Time::ZERO);
    }
}
