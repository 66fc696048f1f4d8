//! Round-trip times and one-way delays, as separate types so that they cannot be confused.

use std::fmt;

/// A round-trip time, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Rtt(u32);

/// A one-way delay, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OneWayDelay(u32);

impl Rtt {
    /// Creates a round-trip time of `us` microseconds.
    #[must_use]
    pub const fn us(us: u32) -> Self {
        Self(us)
    }

    /// Returns the time in microseconds.
    #[must_use]
    pub const fn as_us(self) -> u64 {
        self.0 as u64
    }

    /// Returns half of the round-trip time, rounded down to microseconds. The two directions are
    /// assumed equal, because measuring them separately needs synchronized clocks.
    #[must_use]
    pub const fn one_way(self) -> OneWayDelay {
        OneWayDelay(self.0 / 2)
    }
}

impl OneWayDelay {
    /// Creates a one-way delay of `us` microseconds.
    #[must_use]
    pub const fn us(us: u32) -> Self {
        Self(us)
    }

    /// Returns the delay in microseconds.
    #[must_use]
    pub const fn as_us(self) -> u64 {
        self.0 as u64
    }

    /// Returns the round-trip time, which is twice the delay.
    #[must_use]
    pub const fn rtt(self) -> Rtt {
        Rtt(self.0.saturating_mul(2))
    }
}

/// Formats the time in milliseconds, with at most three decimals and no unit: `67`, `0.25`.
impl fmt::Display for Rtt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (whole, fraction) = (self.0 / 1_000, self.0 % 1_000);
        if fraction == 0 {
            return write!(f, "{whole}");
        }
        write!(f, "{whole}.{}", format!("{fraction:03}").trim_end_matches('0'))
    }
}
