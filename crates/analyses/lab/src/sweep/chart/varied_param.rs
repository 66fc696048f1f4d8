//! The axis of a varied parameter: its unit, its scale and the positions of its values.

use super::log_title;
use i18n::translate;
use params::{Kind, Scale, Spec};
use scene::chart::{Axis, min_max};

/// A varied parameter and its raw values.
pub(super) struct VariedParam<'a> {
    pub(super) spec: &'a Spec,
    /// The values as the parameter stores them: durations in microseconds, shares in millionths and
    /// rates in thousandths.
    pub(super) raw: Vec<u64>,
}

impl<'a> VariedParam<'a> {
    pub(super) fn new(spec: &'a Spec, values: &[String]) -> Self {
        let parsed = values.iter().map(|value| spec.parse(value, spec.default));
        Self { spec, raw: parsed.map(|(raw, _warning)| raw).collect() }
    }

    /// Returns the parameter's label in the reader's language.
    pub(super) fn label(&self) -> &'static str {
        translate(self.spec.label)
    }

    /// Formats the value at `index` for display.
    pub(super) fn name(&self, index: usize) -> String {
        self.spec.display(self.raw[index])
    }

    /// Returns the values in a unit that suits the largest, and that unit. Returns `None` if the
    /// parameter is not numeric.
    pub(super) fn numbers(&self) -> Option<(Vec<f64>, &'static str)> {
        let largest = self.raw.iter().copied().fold(0, u64::max);
        let (raw_per_unit, unit) = match self.spec.kind {
            Kind::Count { unit } => (1.0, unit),
            Kind::Rate { .. } if self.spec.factor => (1e5, "×"),
            Kind::Rate { unit } => (1e3, unit),
            Kind::Share => (1e4, "%"),
            Kind::Duration => match largest {
                ..1_000 => (1.0, "\u{b5}s"),
                1_000..10_000_000 => (1e3, "ms"),
                _ => (1e6, "s"),
            },
            Kind::Switch | Kind::Choice(_) | Kind::Seed => return None,
        };
        Some((self.raw.iter().map(|raw| *raw as f64 / raw_per_unit).collect(), unit))
    }

    /// Returns an axis with at most `ticks_max` ticks, and the position of each value on it.
    pub(super) fn axis(&self, ticks_max: usize, log: bool) -> (Axis, Vec<f64>) {
        let Some((numbers, unit)) = self.numbers() else { return self.categorical_axis() };
        let title = if unit.is_empty() || unit == self.spec.label {
            self.label().to_owned()
        } else if let Kind::Count { .. } = self.spec.kind {
            format!("{}, {}", self.label(), self.spec.unit())
        } else {
            format!("{}, {}", self.label(), translate(unit))
        };
        let (low, high) = min_max(numbers.iter().copied());
        let prefers_log = log || self.spec.scale == Scale::Log;
        let axis = if prefers_log && low > 0.0 {
            Axis::log(log_title(&title), (low, high), ticks_max)
        } else {
            Axis::linear(title, (low, high), ticks_max)
        };
        (axis.with_ticks_at(&numbers, ticks_max), numbers)
    }

    /// Returns an axis with one evenly spaced label per value, and the positions of those labels.
    pub(super) fn categorical_axis(&self) -> (Axis, Vec<f64>) {
        let names = (0..self.raw.len()).map(|index| self.name(index));
        let positions = (0..self.raw.len()).map(|index| index as f64);
        (Axis::named(self.label(), names), positions.collect())
    }
}
