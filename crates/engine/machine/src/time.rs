//! Virtual time and probabilities. Both are integers, because floating-point results differ between
//! platforms.

use serde::Serialize;
use std::fmt;
use std::ops::{Add, AddAssign, Div, Mul, Sub};

/// An instant or a duration of virtual time, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct Time(pub u64);

impl Time {
    /// The start of a run, or a duration of zero.
    pub const ZERO: Self = Self(0);
    /// A time later than the end of any run.
    pub const MAX: Self = Self(u64::MAX);

    /// Creates a time from microseconds.
    #[must_use]
    pub const fn us(us: u64) -> Self {
        Self(us)
    }

    /// Creates a time from milliseconds.
    #[must_use]
    pub const fn ms(ms: u64) -> Self {
        Self(ms * 1_000)
    }

    /// Creates a time from seconds.
    #[must_use]
    pub const fn s(s: u64) -> Self {
        Self(s * 1_000_000)
    }

    /// Returns the time in microseconds.
    #[must_use]
    pub const fn as_us(self) -> u64 {
        self.0
    }

    /// Returns the time in milliseconds, for drawing and statistics only.
    #[must_use]
    pub fn as_ms_f64(self) -> f64 {
        self.0 as f64 / 1e3
    }

    /// Returns the time in seconds, for drawing and statistics only.
    #[must_use]
    pub fn as_s_f64(self) -> f64 {
        self.0 as f64 / 1e6
    }

    /// Returns `self - other`, or zero if `other` is larger.
    #[must_use]
    pub const fn saturating_sub(self, other: Self) -> Self {
        Self(self.0.saturating_sub(other.0))
    }
}

impl Add for Time {
    type Output = Self;
    fn add(self, other: Self) -> Self {
        Self(self.0.saturating_add(other.0))
    }
}

impl AddAssign for Time {
    fn add_assign(&mut self, other: Self) {
        *self = *self + other;
    }
}

impl Sub for Time {
    type Output = Self;
    fn sub(self, other: Self) -> Self {
        debug_assert!(self.0 >= other.0, "time ran backwards: {self} - {other}");
        Self(self.0.wrapping_sub(other.0))
    }
}

impl Mul<u64> for Time {
    type Output = Self;
    fn mul(self, times: u64) -> Self {
        Self(self.0.saturating_mul(times))
    }
}

impl Div<u64> for Time {
    type Output = Self;
    fn div(self, parts: u64) -> Self {
        Self(self.0 / parts)
    }
}

/// Converts from microseconds.
impl From<u64> for Time {
    fn from(us: u64) -> Self {
        Self(us)
    }
}

/// Converts to microseconds.
impl From<Time> for u64 {
    fn from(time: Time) -> Self {
        time.0
    }
}

/// Formats the time in seconds with up to six decimals and no trailing zeros: `12.48`.
impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (whole, mut fraction) = (self.0 / 1_000_000, self.0 % 1_000_000);
        let mut digits = 6;
        if fraction == 0 {
            return write!(f, "{whole}");
        }
        while fraction % 10 == 0 {
            fraction /= 10;
            digits -= 1;
        }
        write!(f, "{whole}.{fraction:0digits$}")
    }
}

/// A reading of a process's local clock. A process never sees true time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ClockReading {
    /// The time on the clock.
    pub time: Time,
    /// The error bound that is reported to the process.
    pub uncertainty: Time,
}

/// The interval of TrueTime's `TT.now()` (Corbett et al., OSDI 2012, section 3).
impl ClockReading {
    /// Returns a lower bound on true time, provided that the error bound is correct.
    #[must_use]
    pub const fn earliest(self) -> Time {
        self.time.saturating_sub(self.uncertainty)
    }

    /// Returns an upper bound on true time, provided that the error bound is correct.
    #[must_use]
    pub fn latest(self) -> Time {
        self.time + self.uncertainty
    }
}

/// A probability or a fraction, in parts per million.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ratio(u32);

impl Ratio {
    /// The probability 0.
    pub const ZERO: Self = Self(0);
    /// The probability 1.
    pub const ONE: Self = Self(1_000_000);

    /// Creates a ratio from parts per million, capped at [`Ratio::ONE`].
    #[must_use]
    pub const fn ppm(ppm: u32) -> Self {
        if ppm > 1_000_000 { Self::ONE } else { Self(ppm) }
    }

    /// Creates a ratio from a percentage, capped at 100.
    #[must_use]
    pub const fn percent(percent: u32) -> Self {
        Self::ppm(percent.saturating_mul(10_000))
    }

    /// Returns the ratio in parts per million.
    #[must_use]
    pub const fn as_ppm(self) -> u32 {
        self.0
    }

    /// Returns the ratio as a number from 0 to 1, for drawing and statistics only.
    #[must_use]
    pub fn as_f64(self) -> f64 {
        f64::from(self.0) / 1e6
    }

    /// Returns this fraction of a duration, rounded down to microseconds.
    #[must_use]
    pub const fn of(self, time: Time) -> Time {
        const MILLION: u64 = 1_000_000;
        let ppm = self.0 as u64;
        // Computes `time * ppm / MILLION` in two parts, so that the product cannot overflow.
        Time(time.0 / MILLION * ppm + time.0 % MILLION * ppm / MILLION)
    }
}

/// Converts from parts per million, capped at [`Ratio::ONE`].
impl From<u64> for Ratio {
    fn from(ppm: u64) -> Self {
        u32::try_from(ppm).map_or(Self::ONE, Self::ppm)
    }
}

/// Converts to parts per million.
impl From<Ratio> for u64 {
    fn from(ratio: Ratio) -> Self {
        Self::from(ratio.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_is_written_in_seconds() {
        let written = [0, 1, 12_480_000, 2_500_000, 3_000_000].map(|us| Time(us).to_string());
        assert_eq!(written, ["0", "0.000001", "12.48", "2.5", "3"]);
    }

    #[test]
    fn a_fraction_of_a_duration_is_rounded_down() {
        assert_eq!(Ratio::percent(25).of(Time::ms(20)), Time::ms(5));
        assert_eq!(Ratio::ppm(333_333).of(Time::us(10)), Time::us(3));
        assert_eq!(Ratio::ONE.of(Time::MAX), Time::MAX);
    }
}
