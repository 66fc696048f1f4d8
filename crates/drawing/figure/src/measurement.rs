//! A measurement as pictures, summaries and results show it: a value, a failure or unfinished.
//!
//! The number is private. A picture gets a [position](Measurement::position), which only a value
//! has, or a [text](Measurement::describe), which always has the value's qualifiers.

use i18n::tr;
use machine::Time;
use scene::number;
use std::fmt::{self, Display, Formatter};

/// The result of measuring one quantity.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Measurement {
    /// The quantity has a value.
    Value(MeasuredValue),
    /// The measured requests failed, so the quantity has no value.
    Failed,
    /// The quantity has no value yet.
    Unfinished,
}

/// A number with the qualifiers without which it would mislead.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MeasuredValue {
    quantity: Quantity,
    precision: Precision,
    retries: usize,
    is_noisy: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Quantity {
    Duration(Time),
    Share(f64),
    Count { part: usize, whole: usize },
    Number(f64),
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Precision {
    Measured,
    Predicted,
    LowerBound,
}

impl Measurement {
    fn of(quantity: Quantity) -> Self {
        let precision = Precision::Measured;
        Self::Value(MeasuredValue { quantity, precision, retries: 0, is_noisy: false })
    }

    /// Returns a duration, such as `38 ms`. Its position is computed from milliseconds.
    #[must_use]
    pub fn duration(time: Time) -> Self {
        Self::of(Quantity::Duration(time))
    }

    /// Returns a share between 0 and 1, such as `28 %`.
    #[must_use]
    pub fn share(share: f64) -> Self {
        Self::of(Quantity::Share(share))
    }

    /// Returns a counted share, such as `1 of 3`. An empty sample is unfinished.
    #[must_use]
    pub fn count(part: usize, whole: usize) -> Self {
        if whole == 0 { Self::Unfinished } else { Self::of(Quantity::Count { part, whole }) }
    }

    /// Returns a number with one decimal place, whose unit the caller names.
    #[must_use]
    pub fn number(number: f64) -> Self {
        Self::of(Quantity::Number(number))
    }

    fn qualified(mut self, qualify: impl FnOnce(&mut MeasuredValue)) -> Self {
        if let Self::Value(value) = &mut self {
            qualify(value);
        }
        self
    }

    /// Marks a value as the result of a formula: `~38 ms`.
    #[must_use]
    pub fn predicted(self) -> Self {
        self.qualified(|value| value.precision = Precision::Predicted)
    }

    /// Marks a value as a lower bound: `≥ 38 ms`.
    #[must_use]
    pub fn at_least(self) -> Self {
        self.qualified(|value| value.precision = Precision::LowerBound)
    }

    /// Adds the number of times that the measured request was sent again: `1.2 s, 2 retries`.
    #[must_use]
    pub fn with_retries(self, retries: usize) -> Self {
        self.qualified(|value| value.retries = retries)
    }

    /// Marks a value as too noisy to rank, if `is_noisy`: `38 ms in these runs`.
    #[must_use]
    pub fn noisy_if(self, is_noisy: bool) -> Self {
        self.qualified(|value| value.is_noisy = is_noisy)
    }

    /// Returns the position of a value. `axis` maps milliseconds, a share between 0 and 1 or a plain
    /// number to a coordinate or a length.
    #[must_use]
    pub fn position(self, axis: impl FnOnce(f64) -> f32) -> Option<f32> {
        let Self::Value(value) = self else { return None };
        Some(axis(match value.quantity {
            Quantity::Duration(time) => time.as_ms_f64(),
            Quantity::Share(number) | Quantity::Number(number) => number,
            Quantity::Count { part, whole } => part as f64 / whole as f64,
        }))
    }

    /// Returns the measurement as text. `phrase` puts a value into words, which its qualifiers
    /// follow: `38 ms per read in these runs`.
    #[must_use]
    pub fn describe(self, phrase: impl FnOnce(String) -> String) -> String {
        match self {
            Self::Value(value) => value.with_qualifiers(phrase(value.number())),
            Self::Failed => tr!("failed").to_owned(),
            Self::Unfinished => "\u{2013}".to_owned(),
        }
    }
}

impl Display for Measurement {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(&self.describe(|number| number))
    }
}

impl MeasuredValue {
    fn number(self) -> String {
        let number = match self.quantity {
            Quantity::Duration(time) => number::duration(time.as_us()),
            Quantity::Share(share) if share > 0.0 && share < 0.01 => "< 1 %".to_owned(),
            Quantity::Share(share) => format!("{} %", number::decimal(share * 100.0, 0)),
            Quantity::Count { part, whole } => tr!("{part} of {whole}"),
            Quantity::Number(number) => number::decimal(number, 1),
        };
        match self.precision {
            Precision::Measured => number,
            Precision::Predicted => format!("~{number}"),
            Precision::LowerBound => format!("≥ {number}"),
        }
    }

    fn with_qualifiers(self, mut value: String) -> String {
        if self.retries > 0 {
            value = tr!("{value}, {count} retry" | "{value}, {count} retries" % self.retries);
        }
        if self.is_noisy { tr!("{value} in these runs") } else { value }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_value_has_a_position() {
        let position = |it: Measurement| it.with_retries(2).position(|amount| amount as f32);
        assert_eq!(position(Measurement::duration(Time::ms(38))), Some(38.0));
        assert_eq!(position(Measurement::count(1, 4)), Some(0.25));
        for other in [Measurement::Failed, Measurement::Unfinished, Measurement::count(0, 0)] {
            assert_eq!(position(other), None);
        }
    }

    #[test]
    fn a_value_is_printed_with_its_qualifiers() {
        let time = Measurement::duration(Time::ms(1_200));
        assert_eq!(time.with_retries(2).to_string(), "1.2 s, 2 retries");
        assert_eq!(time.predicted().to_string(), "~1.2 s");
        assert_eq!(time.at_least().noisy_if(true).to_string(), "≥ 1.2 s in these runs");
        let share = Measurement::share(0.284).noisy_if(true);
        assert_eq!(share.describe(|it| format!("{it} fail")), "28 % fail in these runs");
        assert_eq!(Measurement::share(0.004).to_string(), "< 1 %");
        assert_eq!(Measurement::Failed.predicted().to_string(), "failed");
    }
}
