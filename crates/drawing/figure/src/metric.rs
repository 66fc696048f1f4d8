//! Metrics: measured numbers with units. A value is rounded only when it is formatted.

use machine::Time;
use scene::number;
use serde::{Serialize, Serializer};
use std::cmp::Ordering;
use std::fmt::{Display, Formatter, Result};

/// A finite number. It is never NaN or negative zero, so amounts have a total order.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Amount(f64);

impl Amount {
    /// Creates an amount, or returns `None` if `value` is not finite.
    #[must_use]
    pub fn new(value: f64) -> Option<Self> {
        // Adding zero turns negative zero into positive zero.
        value.is_finite().then_some(Self(value + 0.0))
    }

    /// Returns the number.
    #[must_use]
    pub fn get(self) -> f64 {
        self.0
    }
}

impl Eq for Amount {}

impl PartialOrd for Amount {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Amount {
    fn cmp(&self, other: &Self) -> Ordering {
        self.0.total_cmp(&other.0)
    }
}

/// Writes a whole number as an integer, so that a count appears as `7`.
impl Serialize for Amount {
    fn serialize<S: Serializer>(&self, serializer: S) -> std::result::Result<S::Ok, S::Error> {
        /// The largest safe integer, 2^53 - 1. Above it, an `f64` cannot represent every integer.
        const SAFE_INTEGER_MAX: f64 = 9_007_199_254_740_991.0;
        if self.0.fract() == 0.0 && self.0.abs() <= SAFE_INTEGER_MAX {
            serializer.serialize_i64(self.0 as i64)
        } else {
            serializer.serialize_f64(self.0)
        }
    }
}

/// Writes the shortest decimal that parses back to the same number, without an exponent.
impl Display for Amount {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        self.0.fmt(f)
    }
}

/// A measured quantity of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Metric {
    /// Stable id.
    pub id: &'static str,
    /// The name of the quantity.
    pub label: &'static str,
    /// The unrounded value in `unit`, or `None` if there was nothing to measure.
    pub amount: Option<Amount>,
    /// The value to display in place of `amount`, if the caller has rounded it more coarsely.
    pub rounded: Option<Amount>,
    /// The unit. It is empty for counts.
    pub unit: &'static str,
    /// The form of the unit after the number 1, if it differs. JSON always has `unit`.
    pub singular_unit: Option<&'static str>,
    /// A qualifier, such as a total ("of 52") or a method ("exact"). It may be empty.
    pub note: String,
    /// The number of decimal places to display, at most 6.
    pub decimals: u32,
    /// True if the value was measured in auxiliary runs instead of the displayed run.
    pub is_auxiliary: bool,
}

impl Metric {
    /// Creates a metric without a unit, displayed without decimals.
    #[must_use]
    pub fn new(id: &'static str, label: &'static str, value: Option<f64>) -> Self {
        Self { id, label, amount: value.and_then(Amount::new), ..Self::default() }
    }

    /// Creates a metric for a count.
    #[must_use]
    pub fn count(id: &'static str, label: &'static str, count: u64) -> Self {
        Self::new(id, label, Some(count as f64))
    }

    /// Creates a metric for `part` as a percentage of `whole`. It has no value if `whole` is 0.
    #[must_use]
    pub fn percent(id: &'static str, label: &'static str, (part, whole): (u64, u64)) -> Self {
        // Multiply before dividing, so that 29 of 100 is exactly 29 %.
        let percent = part as f64 * 100.0 / whole as f64;
        // A division by zero is not finite, so `Amount::new` rejects it.
        Self::new(id, label, Some(percent)).unit("%")
    }

    /// Creates a metric in milliseconds from a duration in microseconds.
    #[must_use]
    pub fn ms(id: &'static str, label: &'static str, us: Option<f64>) -> Self {
        Self::new(id, label, us.map(|us| us / 1e3)).unit("ms")
    }

    /// Creates a metric in seconds from a duration or a point in time.
    #[must_use]
    pub fn s(id: &'static str, label: &'static str, time: Option<Time>) -> Self {
        Self::new(id, label, time.map(Time::as_s_f64)).unit("s")
    }

    /// Sets the unit.
    #[must_use]
    pub fn unit(self, unit: &'static str) -> Self {
        Self { unit, ..self }
    }

    /// Sets the form of the unit after the number 1, such as "packet".
    #[must_use]
    pub fn singular_unit(self, unit: &'static str) -> Self {
        Self { singular_unit: Some(unit), ..self }
    }

    /// Marks the metric as measured in auxiliary runs. Sweeps omit such metrics.
    #[must_use]
    pub fn auxiliary(self) -> Self {
        Self { is_auxiliary: true, ..self }
    }

    /// Sets the number of decimal places to display, at most 6.
    #[must_use]
    pub fn decimals(self, decimals: u32) -> Self {
        Self { decimals, ..self }
    }

    /// Sets the value to display and its number of decimal places. The amount stays exact.
    #[must_use]
    pub fn displayed_as(self, (value, decimals): (f64, u32)) -> Self {
        Self { rounded: Amount::new(value), decimals, ..self }
    }

    /// Sets the qualifier, such as a total or a method.
    #[must_use]
    pub fn note(self, note: impl Into<String>) -> Self {
        Self { note: note.into(), ..self }
    }

    /// Returns the rounded value for display, or a dash if there was nothing to measure.
    #[must_use]
    pub fn text(&self) -> String {
        let text = |amount: Amount| number::decimal(amount.get(), self.decimals);
        self.rounded.or(self.amount).map_or_else(|| "\u{2013}".to_owned(), text)
    }

    /// Returns the unit and the qualifier for display.
    #[must_use]
    pub fn unit_text(&self) -> String {
        let space = if self.unit.is_empty() || self.note.is_empty() { "" } else { " " };
        let shown = self.rounded.or(self.amount).filter(|_| self.decimals == 0);
        let is_one = shown.is_some_and(|amount| (0.5..1.5).contains(&amount.get()));
        let unit = self.singular_unit.filter(|_| is_one).unwrap_or(self.unit);
        [unit, space, &self.note].concat()
    }
}

/// The serialized form of a metric, which has both the exact value and the display text.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Reading"))]
pub struct MetricJson<'a> {
    /// Stable id.
    id: &'a str,
    /// The name of the quantity.
    label: &'a str,
    /// The unrounded value in `unit`, or null if there was nothing to measure.
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    value: Option<Amount>,
    /// The unit. It may be empty.
    unit: &'a str,
    /// A qualifier, such as a total or a method. It may be empty.
    note: &'a str,
    /// The rounded value for display, or a dash.
    text: String,
}

impl Serialize for Metric {
    fn serialize<S: Serializer>(&self, serializer: S) -> std::result::Result<S::Ok, S::Error> {
        let Self { id, label, amount: value, unit, note, .. } = self;
        MetricJson { id, label, value: *value, unit, note, text: self.text() }.serialize(serializer)
    }
}

/// Converts a duration to microseconds, as [`Metric::ms`] expects.
#[must_use]
pub fn us(time: Time) -> f64 {
    time.as_us() as f64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_are_finite_and_negative_zero_is_normalized() {
        assert_eq!([f64::NAN, f64::INFINITY].map(Amount::new), [None, None]);
        let zero = Amount::new(-0.0).expect("finite");
        assert_eq!((zero.to_string().as_str(), Amount::new(0.0)), ("0", Some(zero)));
        assert_eq!(zero.cmp(&Amount(0.0)), Ordering::Equal);
        assert_eq!(Amount(0.1 + 0.2).to_string(), "0.30000000000000004");
    }

    #[test]
    fn a_metric_keeps_its_amount_and_rounds_its_text() {
        let p50 = Metric::ms("p50", "latency", Some(12_450.0)).decimals(1);
        assert_eq!(
            (p50.amount, p50.text(), p50.unit_text()),
            (Amount::new(12.45), "12.5".into(), "ms".into())
        );
        let share = Metric::percent("stalled", "late", (29, 100)).note("exact");
        assert_eq!((share.amount, share.unit_text()), (Amount::new(29.0), "% exact".into()));
        assert_eq!(Metric::count("stale", "stale reads", 3).note("of 52").unit_text(), "of 52");
        let packets = |count| Metric::count("", "", count).unit("packets").singular_unit("packet");
        assert_eq!([1, 2].map(|count| packets(count).unit_text()), ["packet", "packets"]);
        let nothing = Metric::percent("share", "of nothing", (0, 0));
        assert_eq!((nothing.amount, nothing.text()), (None, "\u{2013}".into()));
    }
}
