//! Timestamps of hybrid logical clocks.

use crate::Time;
use std::fmt::{Display, Formatter, Result};

/// A hybrid timestamp: a physical time and a logical counter.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timestamp {
    /// The physical time.
    pub time: Time,
    /// The logical counter, which orders timestamps that have the same physical time.
    pub count: u32,
}

impl Timestamp {
    /// The smallest timestamp.
    pub const ZERO: Self = Self::at(Time::ZERO);
    /// The largest timestamp.
    pub const MAX: Self = Self { time: Time::MAX, count: u32::MAX };

    /// Returns the first timestamp at `time`.
    #[must_use]
    pub const fn at(time: Time) -> Self {
        Self { time, count: 0 }
    }

    /// Returns the next timestamp when the clock reads `time` and `self` is the latest known
    /// timestamp. This is the rule of hybrid logical clocks (Kulkarni et al., OPODIS 2014, figure
    /// 5).
    #[must_use]
    pub fn next(self, time: Time) -> Self {
        if time > self.time { Self::at(time) } else { Self { count: self.count + 1, ..self } }
    }
}

/// Formats the time in milliseconds, followed by the counter unless it is 0: `120.5` or `120.5+2`.
impl Display for Timestamp {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        // `Time` is formatted in seconds, so multiplying by 1,000 prints milliseconds.
        write!(f, "{}", self.time * 1_000)?;
        if self.count > 0 { write!(f, "+{}", self.count) } else { Ok(()) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamps_increase_even_if_the_clock_does_not() {
        let first = Timestamp::ZERO.next(Time::ms(5));
        let second = first.next(Time::ms(4));
        let third = second.next(Time::ms(5));
        assert_eq!([first, second, third].map(|stamp| stamp.to_string()), ["5", "5+1", "5+2"]);
        assert_eq!(third.next(Time::us(5_001)).to_string(), "5.001");
    }
}
