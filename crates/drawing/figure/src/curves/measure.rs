//! The quantities that a diagram measures in sampled runs, and their estimates over a sample.
//!
//! A slider's *curve* charts these quantities across the slider's range. At each of its points, the
//! same settings are run with several seeds, and an [`Estimate`] summarizes those runs.

use super::{Plot, Remark};
use consistency::analysis::statistics::{Summary, wilson_interval};
use i18n::{tr, translate};
use scene::chart::format_short;
use scene::{Color, number};
use serde::Serialize;

/// The quantities that the curves of a diagram's sliders chart. All its texts are message keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Measure {
    /// The conditions of the sampled runs, as a title: "With steady traffic".
    pub conditions: &'static str,
    /// The start of the small chart's title, which sets the sampled runs apart from the shown run.
    /// If the runs have faults that no slider shows, the title names those instead.
    pub workload: &'static str,
    /// The quantities. A [`Sample`] has one value for each of them. They are columns of the CSV
    /// output, so new ones go last.
    pub series: Vec<Series>,
    /// The charts of the quantities. There is at least one.
    pub plots: Vec<Plot>,
    /// The explanations of curves that run against intuition.
    pub remarks: Vec<Remark>,
    /// False if every seed gives the same values, so that the number of runs means nothing.
    pub is_random: bool,
    /// The name of a fault that sampling injects, although the sample's link does not have it.
    pub injected_fault: Option<&'static str>,
    /// The link keys, possibly `ev`, whose faults the chart does not name. They have no effect on
    /// the sample, or are details of another fault.
    pub unnamed_faults: &'static [&'static str],
}

impl Measure {
    /// Creates a measure of random runs, without remarks.
    #[must_use]
    pub fn new(conditions: &'static str, series: Vec<Series>, plots: Vec<Plot>) -> Self {
        let workload = tr!(const "Other runs with these settings");
        Self {
            conditions,
            workload,
            series,
            plots,
            remarks: Vec::new(),
            is_random: true,
            injected_fault: None,
            unnamed_faults: &[],
        }
    }
}

/// One measured quantity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Series {
    /// The stable id, which names the quantity in JSON.
    pub id: &'static str,
    /// The name in a legend, such as "failed requests" or "runs that disagree".
    pub label: &'static str,
    /// The unit of the values.
    pub unit: Unit,
    /// The colour.
    pub colour: Color,
}

impl Series {
    /// Gives the label with an estimate, or reports that the sample has no value.
    #[must_use]
    pub fn describe(&self, estimate: Option<Estimate>) -> String {
        match estimate {
            Some(estimate) => self.with_value(estimate.mean),
            None => tr!("too few data to measure {label}", label = translate(self.label)),
        }
    }

    /// Describes the value of a single run.
    #[must_use]
    pub fn describe_run(&self, value: f64) -> String {
        let label = translate(self.label);
        match self.unit {
            Unit::PercentOfRuns if value > 0.0 => tr!("counts among the {label}"),
            Unit::PercentOfRuns => tr!("does not count among the {label}"),
            _ => self.with_value(value),
        }
    }

    fn with_value(&self, value: f64) -> String {
        let (label, value) = (translate(self.label), self.unit.format(value));
        tr!("measurement" => "{label}, {value}")
    }
}

/// The unit of a measured quantity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// A share within each run, from 0 to 100.
    Percent,
    /// A share of the runs. The value of one run is 0 or 100.
    PercentOfRuns,
    /// A duration in milliseconds.
    Milliseconds,
    /// An amount of money.
    Dollars,
    /// Any other unit, such as "requests/s".
    Named(&'static str),
}

impl Unit {
    /// Returns the unit's symbol. Quantities with the same symbol share an axis.
    #[must_use]
    pub const fn symbol(self) -> &'static str {
        match self {
            Self::Percent | Self::PercentOfRuns => "%",
            Self::Milliseconds => "ms",
            Self::Dollars => "$",
            Self::Named(name) => name,
        }
    }

    /// Returns the symbol in the reader's language.
    #[must_use]
    pub fn label(self) -> &'static str {
        if let Self::Named(name) = self { translate(name) } else { self.symbol() }
    }

    /// Returns true for a share, whose largest value is 100.
    #[must_use]
    pub const fn is_percent(self) -> bool {
        matches!(self, Self::Percent | Self::PercentOfRuns)
    }

    /// Formats a value with its unit. A share is never rounded to 0 % or to 100 %.
    #[must_use]
    pub fn format(self, value: f64) -> String {
        match self {
            Self::Percent | Self::PercentOfRuns => match value {
                _ if value > 0.0 && value < 0.5 => tr!("under 1\u{a0}%").to_owned(),
                _ if (99.5..99.999_999).contains(&value) => tr!("over 99\u{a0}%").to_owned(),
                _ => number::decimal(value, 0) + "\u{a0}%",
            },
            Self::Milliseconds => {
                number::duration((value * 1e3).round() as u64).replace(' ', "\u{a0}")
            }
            Self::Dollars => format!("${}", format_short(value)),
            Self::Named(name) => format!("{}\u{a0}{}", format_short(value), translate(name)),
        }
    }
}

/// The values of one sampled run, in the order of [`Measure::series`]. A value is `None` if the run
/// has nothing to measure. A run that exceeds its event limit has no values at all.
pub type Sample = Vec<Option<f64>>;

/// The mean of a quantity over a sample of runs, with its 95 % confidence interval.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Estimate {
    /// The mean over the runs that have a value.
    pub mean: f64,
    /// The lower end of the interval.
    pub low: f64,
    /// The upper end of the interval.
    pub high: f64,
}

impl Estimate {
    /// Estimates a quantity from its value in each run. Returns `None` if fewer than half of the
    /// runs have a value, because so few would not represent the sample. A share of runs
    /// needs only one value, because it leaves out the runs that were not tested.
    #[must_use]
    pub fn of(unit: Unit, values: &[Option<f64>]) -> Option<Self> {
        let summary = Summary::of(values);
        let has_enough_values = summary.n >= summary.skipped || unit == Unit::PercentOfRuns;
        let statistics = summary.statistics.filter(|_| has_enough_values)?;
        let mean = statistics.mean;
        if unit == Unit::PercentOfRuns {
            // The Wilson interval keeps a width even if the event occurs in no run or in all.
            let count = values.iter().flatten().filter(|value| **value > 0.0).count();
            let (low, high) = wilson_interval(count, summary.n);
            return Some(Self { mean, low: low * 100.0, high: high * 100.0 });
        }
        let half_width = statistics.ci95.unwrap_or(0.0);
        let upper_bound = if unit.is_percent() { 100.0 } else { f64::MAX };
        Some(Self {
            mean,
            low: (mean - half_width).max(0.0),
            high: (mean + half_width).min(upper_bound),
        })
    }
}

/// Returns `part` as a percentage of `whole`, or `None` if `whole` is 0.
#[must_use]
pub fn percent(part: u64, whole: u64) -> Option<f64> {
    (whole > 0).then(|| part as f64 * 100.0 / whole as f64)
}

/// Returns the value of one run for a quantity in [`Unit::PercentOfRuns`].
#[must_use]
pub fn occurred(event: bool) -> Option<f64> {
    Some(if event { 100.0 } else { 0.0 })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_value_is_never_taken_as_zero() {
        let mean = |values: &[_]| Estimate::of(Unit::Milliseconds, values).map(|it| it.mean);
        assert_eq!(mean(&[Some(80.0), None]), Some(80.0));
        assert_eq!(mean(&[Some(80.0), None, None]), None);
        assert_eq!(mean(&[]), None);
    }

    #[test]
    fn an_event_that_never_occurred_may_still_be_possible() {
        let never = Estimate::of(Unit::PercentOfRuns, &[occurred(false); 16]).expect("an estimate");
        assert!(never.low < 0.01 && (19.0..20.0).contains(&never.high), "{never:?}");
    }

    #[test]
    fn a_share_is_not_rounded_to_none_or_all() {
        let texts = [0.0, 0.2, 35.4, 99.7, 100.0].map(|it| Unit::Percent.format(it));
        let texts = texts.map(|it| it.replace('\u{a0}', " "));
        assert_eq!(texts, ["0 %", "under 1 %", "35 %", "over 99 %", "100 %"]);
    }
}
