//! Chart axes: their scales, ranges and ticks. Every chart takes its positions from an [`Axis`].
//!
//! A *round* step between ticks is 1, 2 or 5 times a power of ten. The plotters library chooses it:
//! `key_points(BoldPoints(n))` returns at most `n` round positions on an axis. The constructors
//! accept any range, and repair one that is empty, infinite or too narrow.

use crate::number::fixed;
use plotters::coord::ranged1d::{BoldPoints, Ranged};
use plotters::coord::types::RangedCoordf64;
use std::ops::Range;

/// A chart axis, independent of its length on screen.
pub struct Axis {
    /// The name of the quantity, with its unit.
    pub title: String,
    scale: Scale,
    low: f64,
    high: f64,
    ticks: Vec<Tick>,
}

/// A labelled position on an axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Tick {
    /// The value at the tick.
    pub value: f64,
    /// The text of the label.
    pub label: String,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Scale {
    Linear,
    Log,
    /// A categorical scale, with one position for each name.
    Named,
}

/// The smallest step between ticks. Labels have at most three decimals.
const STEP_MIN: f64 = 0.001;
/// The smallest value on a logarithmic axis.
const LOG_MIN: f64 = 1e-9;
/// The largest magnitude on any axis. Beyond it, steps are below floating-point precision.
const VALUE_MAX: f64 = 1e12;
/// The relative floating-point error that is ignored when values are compared with round numbers.
const TOLERANCE: f64 = 1e-9;
/// The smallest width of a range, relative to its lower end.
const RELATIVE_SPAN_MIN: f64 = 1e-6;
/// The padding at each end of a logarithmic axis, as a fraction of its length.
const LOG_PADDING: f64 = 0.03;
/// The largest ratio of the highest value to the median on a fitted linear axis. Beyond it, half of
/// the values would lie within a few pixels of zero.
const SPREAD_MAX: f64 = 50.0;
/// The factor between the outermost values and the ends of a fitted logarithmic axis.
const LOG_MARGIN: f64 = 1.5;

impl Axis {
    /// Creates a linear axis whose range is extended to round numbers.
    #[must_use]
    pub fn linear(title: impl Into<String>, range: (f64, f64), ticks_max: usize) -> Self {
        let (low, high) = normalize_range(range);
        let step = round_step((low, high), ticks_max);
        // Allow for rounding errors: 0.3 / 0.1 is slightly less than 3.
        let (first, last) = ((low / step + TOLERANCE).floor(), (high / step - TOLERANCE).ceil());
        Self::linear_with_ticks(title.into(), (first * step, last * step), ticks(step, first, last))
    }

    /// Creates a linear axis over exactly `range`, such as a moving window.
    #[must_use]
    pub fn window(title: impl Into<String>, range: (f64, f64), ticks_max: usize) -> Self {
        let range = normalize_range(range);
        Self::linear_with_ticks(title.into(), range, ticks_within(range, ticks_max))
    }

    /// Creates a logarithmic axis. All values must be positive.
    #[must_use]
    pub fn log(title: impl Into<String>, (low, high): (f64, f64), ticks_max: usize) -> Self {
        let low = if low.is_finite() { low.clamp(LOG_MIN, VALUE_MAX) } else { 1.0 };
        let high = if high > low && high.is_finite() { high.min(VALUE_MAX) } else { low * 2.0 };
        let high = high.max(low * (1.0 + RELATIVE_SPAN_MIN));
        // Pad the range, so that the outermost values are not on its edges.
        let padding = libm::pow(high / low, LOG_PADDING);
        Self { title: title.into(), ..Self::log_window((low / padding, high * padding), ticks_max) }
    }

    /// Creates an untitled logarithmic axis over exactly this range, which must be positive.
    #[must_use]
    pub fn log_window((low, high): (f64, f64), ticks_max: usize) -> Self {
        let ticks = log_ticks((low, high), ticks_max);
        Self { title: String::new(), scale: Scale::Log, low, high, ticks }
    }

    /// Creates an untitled axis for `values`. It starts at zero, unless a few of them would flatten
    /// the others and none is zero. It is then logarithmic.
    #[must_use]
    pub fn fitting(values: &[f64], ticks_max: usize) -> Self {
        let largest = values.iter().copied().fold(0.0, f64::max);
        let smallest = values.iter().copied().fold(largest, f64::min);
        let flattened = values.iter().filter(|value| **value * SPREAD_MAX < largest).count();
        if smallest <= 0.0 || 2 * flattened <= values.len() {
            return Self::linear("", (0.0, largest), ticks_max);
        }
        Self::log_window((smallest / LOG_MARGIN, largest * LOG_MARGIN), ticks_max)
    }

    /// Creates a categorical axis. The names have the values 0, 1, 2 and so on.
    #[must_use]
    pub fn named(title: impl Into<String>, names: impl IntoIterator<Item = String>) -> Self {
        let names = names.into_iter().enumerate();
        let ticks: Vec<_> =
            names.map(|(index, label)| Tick { value: index as f64, label }).collect();
        let (low, high) = (-0.5, ticks.len().max(1) as f64 - 0.5);
        Self { title: title.into(), scale: Scale::Named, low, high, ticks }
    }

    fn linear_with_ticks(title: String, (low, high): (f64, f64), ticks: Vec<Tick>) -> Self {
        Self { title, scale: Scale::Linear, low, high, ticks }
    }

    /// Moves the ticks to `values`, such as the measured points, if there is room for all of them.
    #[must_use]
    pub fn with_ticks_at(mut self, values: &[f64], ticks_max: usize) -> Self {
        // Only relative distances matter, so any length will do.
        const LENGTH: i32 = 1000;
        let mut values = values.to_vec();
        values.sort_by(f64::total_cmp);
        let position = |value: &f64| self.map(*value, (0, LENGTH));
        let is_spaced =
            |pair: &[f64]| position(&pair[1]) - position(&pair[0]) >= LENGTH / ticks_max as i32;
        if ticks_max > 0 && values.windows(2).all(is_spaced) {
            let tick = |value: &f64| Tick { value: *value, label: format_short(*value) };
            self.ticks = values.iter().map(tick).collect();
        }
        self
    }

    /// Returns true for a categorical axis.
    #[must_use]
    pub fn is_named(&self) -> bool {
        self.scale == Scale::Named
    }

    /// Returns true for a logarithmic axis.
    #[must_use]
    pub fn is_logarithmic(&self) -> bool {
        self.scale == Scale::Log
    }

    /// Returns the ticks in order.
    #[must_use]
    pub fn ticks(&self) -> &[Tick] {
        &self.ticks
    }

    /// Returns the range of values.
    #[must_use]
    pub fn range(&self) -> Range<f64> {
        self.low..self.high
    }

    /// Returns the position of a value, from 0 to 1. A value outside the axis is at its nearer end.
    #[must_use]
    pub fn share(&self, value: f64) -> f64 {
        let (low, high, value) = (self.low, self.high, value.max(self.low).min(self.high));
        match self.scale {
            Scale::Linear | Scale::Named => (value - low) / (high - low),
            Scale::Log => libm::log(value / low) / libm::log(high / low),
        }
    }

    /// Maps a value to a plotters coordinate within `limits`.
    pub(super) fn map(&self, value: f64, limits: (i32, i32)) -> i32 {
        RangedCoordf64::from(0.0..1.0).map(&self.share(value), limits)
    }
}

/// Returns the minimum and the maximum. Without values, the minimum exceeds the maximum.
#[must_use]
pub fn min_max(values: impl Iterator<Item = f64>) -> (f64, f64) {
    values.fold((f64::INFINITY, f64::NEG_INFINITY), |(low, high), value| {
        (low.min(value), high.max(value))
    })
}

/// Formats a number with about three digits and no trailing zeros after the decimal point.
#[must_use]
pub fn format_short(value: f64) -> String {
    // The limits are the values that round up to 100.0 and 10.00.
    let decimals = match value.abs() {
        99.95.. => 0,
        9.995.. => 1,
        _ => 2,
    };
    let text = fixed(thousandths(value), decimals);
    match text.contains('.') {
        true => text.trim_end_matches('0').trim_end_matches('.').to_owned(),
        false => text,
    }
}

/// Returns a finite range that is wide enough for at least one step.
fn normalize_range((low, high): (f64, f64)) -> (f64, f64) {
    let low = if low.is_finite() { low.clamp(-VALUE_MAX, VALUE_MAX) } else { 0.0 };
    let high = if high > low && high.is_finite() { high.min(VALUE_MAX) } else { low + 1.0 };
    (low, high.max(low + STEP_MIN).max(low + RELATIVE_SPAN_MIN * low.abs()))
}

/// Returns the smallest round step, as chosen by plotters, that covers the range in at most
/// `ticks_max` steps.
fn round_step((low, high): (f64, f64), ticks_max: usize) -> f64 {
    let span = high - low;
    let steps_max = ((span / STEP_MIN) as usize).min(ticks_max).max(1);
    // Ten times the span with ten times the ticks has the same step, and always more than one tick.
    // The tolerance keeps a rounding error at a round end from requiring another step.
    let axis = RangedCoordf64::from(0.0..10.0 * span * (1.0 - TOLERANCE));
    // The first tick is at 0, so the second one equals the step.
    axis.key_points(BoldPoints(10 * steps_max)).get(1).copied().unwrap_or(span)
}

/// Returns ticks at the round numbers within a range.
fn ticks_within((low, high): (f64, f64), ticks_max: usize) -> Vec<Tick> {
    let step = round_step((low, high), ticks_max);
    ticks(step, (low / step - TOLERANCE).ceil(), (high / step + TOLERANCE).floor())
}

/// Returns ticks at the multiples of `step` from `first * step` to `last * step`.
fn ticks(step: f64, first: f64, last: f64) -> Vec<Tick> {
    let decimals = decimals_of(step);
    let count = (last - first).max(0.0) as usize;
    let values = (0..=count).map(|index| (first + index as f64) * step);
    values.map(|value| Tick { value, label: fixed(thousandths(value), decimals) }).collect()
}

/// Returns ticks at 1, 2 and 5 times each power of ten, or only at evenly spaced powers if that
/// gives too many. Falls back to linear ticks if the range holds fewer than two of these values.
fn log_ticks((low, high): (f64, f64), ticks_max: usize) -> Vec<Tick> {
    let with_digits = |digits: &[f64]| {
        let exponents = libm::log10(low).floor() as i32..=libm::log10(high).floor() as i32;
        let powers = exponents.map(|exponent| libm::pow(10.0, f64::from(exponent)));
        let round = powers.flat_map(|power| digits.iter().map(move |digit| digit * power));
        round.filter(|value| (low..=high).contains(value)).collect::<Vec<_>>()
    };
    let values = match with_digits(&[1.0, 2.0, 5.0]) {
        fine if fine.len() < 2 => return ticks_within((low, high), ticks_max),
        fine if fine.len() > ticks_max => with_digits(&[1.0]),
        fine => fine,
    };
    let spaced = values.iter().step_by(values.len().div_ceil(ticks_max + 1).max(1));
    spaced.map(|&value| Tick { value, label: tick_label(value) }).collect()
}

/// Formats a round number without unnecessary decimals.
fn tick_label(value: f64) -> String {
    fixed(thousandths(value), decimals_of(value))
}

/// Returns the number of decimals that a round number needs, at most 3: 0 for 5, and 2 for 0.05.
fn decimals_of(round: f64) -> u32 {
    [1.0, 0.1, 0.01].iter().filter(|unit| round < **unit * (1.0 - TOLERANCE)).count() as u32
}

fn thousandths(value: f64) -> i64 {
    (value * 1000.0).round() as i64
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the position of a value as a fraction of the axis length.
    fn share(axis: &Axis, value: f64) -> f64 {
        f64::from(axis.map(value, (0, 10_000_000))) / 1e7
    }

    fn labels(axis: &Axis) -> Vec<&str> {
        axis.ticks().iter().map(|tick| tick.label.as_str()).collect()
    }

    #[test]
    fn a_linear_axis_goes_from_one_round_number_to_another() {
        assert_eq!(labels(&Axis::linear("", (0.0, 37.0), 4)), ["0", "10", "20", "30", "40"]);
        assert_eq!(
            labels(&Axis::linear("", (0.12, 0.3), 5)),
            ["0.10", "0.15", "0.20", "0.25", "0.30"]
        );
        assert_eq!(labels(&Axis::linear("", (-3.0, 5.0), 4)), ["−4", "−2", "0", "2", "4", "6"]);
        assert_eq!(
            labels(&Axis::linear("", (0.0, 100.0), 5)),
            ["0", "20", "40", "60", "80", "100"]
        );
        let single_value = Axis::linear("", (7.0, 7.0), 3);
        assert_eq!(
            (share(&single_value, 7.0), labels(&single_value)),
            (0.0, vec!["7.0", "7.5", "8.0"])
        );
        assert_eq!(labels(&Axis::linear("", (0.0, 1e-9), 5)), ["0.000", "0.001"]);
    }

    #[test]
    fn a_window_keeps_its_ends_and_has_round_ticks_within() {
        let axis = Axis::window("", (4.3, 9.1), 5);
        assert_eq!(labels(&axis), ["5", "6", "7", "8", "9"]);
        assert_eq!((share(&axis, 4.3), share(&axis, 9.1)), (0.0, 1.0));
    }

    #[test]
    fn a_log_axis_has_equal_ratios() {
        let axis = Axis::log("", (10.0, 5000.0), 9);
        assert_eq!(labels(&axis), ["10", "20", "50", "100", "200", "500", "1000", "2000", "5000"]);
        let (ten, hundred, thousand) =
            (share(&axis, 10.0), share(&axis, 100.0), share(&axis, 1000.0));
        assert!(((hundred - ten) - (thousand - hundred)).abs() < 1e-6);
        assert!(ten > 0.0 && share(&axis, 5000.0) < 1.0, "the range is padded");
        assert_eq!(labels(&Axis::log("", (10.0, 5000.0), 5)), ["10", "100", "1000"]);
        assert_eq!(labels(&Axis::log("", (100.0, 150.0), 4)), ["100", "120", "140"]);
        assert_eq!(labels(&Axis::log("", (0.05, 2.0), 9)), ["0.05", "0.1", "0.2", "0.5", "1", "2"]);
    }

    #[test]
    fn a_fitted_axis_is_logarithmic_only_if_most_values_would_be_flat() {
        assert_eq!(labels(&Axis::fitting(&[1.0, 20.0, 37.0], 4)), ["0", "10", "20", "30", "40"]);
        assert_eq!(labels(&Axis::fitting(&[1.0, 2.0, 900.0], 4)), ["1", "10", "100", "1000"]);
        assert_eq!(labels(&Axis::fitting(&[1.0, 2.0, 900.0], 1)), ["1", "100"]);
        assert!(!Axis::fitting(&[0.0, 2.0, 900.0], 4).is_logarithmic());
    }

    #[test]
    fn categories_have_equal_widths() {
        let axis = Axis::named("", ["CP", "AP"].map(str::to_owned));
        assert!((share(&axis, 0.0) - 0.25).abs() < 1e-6 && (share(&axis, 1.0) - 0.75).abs() < 1e-6);
    }

    #[test]
    fn numbers_have_three_digits() {
        let values = [0.0, 0.006, 4.14159, 2.5, 41.4159, 99.96, 414.159, 41415.9, -2.0, 1e30];
        let written = values.map(format_short);
        assert_eq!(written[..5], ["0", "0.01", "4.14", "2.5", "41.4"]);
        assert_eq!(written[5..9], ["100", "414", "41\u{202f}416", "−2"]);
        assert!(!written[9].is_empty(), "a huge number is still formatted");
    }

    #[test]
    fn a_log_axis_has_its_ticks_at_any_power() {
        let log = |range, steps_max| Axis::log("", range, steps_max);
        assert_eq!(labels(&log((0.5, 8.0), 6)), ["0.5", "1", "2", "5"]);
        assert_eq!(labels(&log((0.5, 8.0), 3)), ["1"]);
        assert_eq!(labels(&log((20.0, 400.0), 6)), ["20", "50", "100", "200"]);
        assert_eq!(labels(&log((1e3, 1e7), 6)).len(), 5, "powers alone");
        assert_eq!(labels(&log((0.001, 1000.0), 7)).first(), Some(&"0.001"));
        for power in -3..9_i32 {
            let low = libm::pow(10.0, f64::from(power));
            for times in [1.0, 2.0, 4.9, 10.0, 1e3] {
                let axis = log((low, low * times), 40);
                assert!(axis.ticks().len() > 1, "{low} to {}", low * times);
                let values: Vec<_> = axis.ticks().iter().map(|tick| tick.value).collect();
                assert!(values.windows(2).all(|pair| pair[0] < pair[1]), "{values:?}");
            }
        }
    }

    #[test]
    fn any_two_numbers_make_an_axis() {
        let extremes = [0.0, -0.0, 1.0, -5.0, 1e-300, 1e300, f64::MAX, f64::NAN, f64::INFINITY];
        for (low, high) in extremes.into_iter().flat_map(|low| extremes.map(|high| (low, high))) {
            for axis in [
                Axis::linear("", (low, high), 5),
                Axis::window("", (low, high), 0),
                Axis::log("", (low, high), 5),
            ] {
                let range = axis.range();
                assert!(range.start < range.end && range.end.is_finite(), "{low} to {high}");
                let ticks = axis.ticks();
                assert!(ticks.len() < 500 && ticks.iter().all(|tick| tick.value.is_finite()));
                assert!((0..=100).contains(&axis.map(low, (0, 100))));
            }
        }
    }

    #[test]
    fn there_are_never_more_steps_than_asked_for() {
        for steps_max in 1..=12 {
            for span in [0.003, 0.7, 1.0, 3.3, 9.99, 10.0, 37.0, 640.0, 1e6] {
                for low in [0.0, 0.1, -3.0, 41.7] {
                    let axis = Axis::window("", (low, low + span), steps_max);
                    let count = axis.ticks().len();
                    assert!(count <= steps_max + 1, "{count} of {steps_max}: {low} + {span}");
                    assert!(steps_max < 6 || count > 1, "{count} of {steps_max}: {low} + {span}");
                }
            }
        }
    }
}
