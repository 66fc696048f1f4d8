//! Selection of a setting's worst run, and formatting of statistics.

use super::{Error, Outcome, Plan};
use consistency::analysis::statistics::SampleStatistics;
use figure::VerdictStatus;
use figure::metric::Amount;
use serde::Serialize;

/// The criterion that selects the worst run of a setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorstCriterion {
    /// The id of a verdict or a metric.
    pub id: String,
    /// True if the smallest value of the metric is the worst, instead of the largest.
    pub is_minimum: bool,
}

impl WorstCriterion {
    /// Parses an id, followed by `:min` if the smallest value is the worst.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        match text.strip_suffix(":min") {
            Some(id) => Self { id: id.to_owned(), is_minimum: true },
            None => Self { id: text.to_owned(), is_minimum: false },
        }
    }

    /// Returns the worst run of a setting. Ties go to the smallest seed. `runs` has one element for
    /// each seed.
    ///
    /// # Errors
    /// Fails if the link names no known diagram, or a diagram without a seed.
    pub fn find(
        &self,
        plan: &Plan,
        setting_index: usize,
        runs: &[Option<Outcome>],
    ) -> Result<Option<WorstRun>, Error> {
        let setting = &plan.settings[setting_index];
        let verdict_index = setting.verdicts.iter().position(|column| column.id == self.id);
        let metric_index = setting.metrics.iter().position(|column| column.id == self.id);
        // The highest score so far, with its seed and its run.
        let mut worst: Option<(f64, u64, &Outcome)> = None;
        for (seed, run) in plan.seeds.clone().zip(runs) {
            let Some(run) = run else { continue };
            let score = match (verdict_index, metric_index) {
                (Some(verdict_index), _) => Some(severity(run.verdicts[verdict_index])),
                (None, Some(metric_index)) => run.values[metric_index].map(Amount::get),
                (None, None) => None,
            };
            let Some(score) = score else { continue };
            let score = if self.is_minimum { -score } else { score };
            if worst.as_ref().is_none_or(|(worst_score, ..)| score > *worst_score) {
                worst = Some((score, seed, run));
            }
        }
        let Some((_, seed, run)) = worst else { return Ok(None) };
        let link = match &run.link {
            Some(link) => link.clone(),
            None => setting.open(seed)?.short_link(false).to_string(),
        };
        let value = metric_index.and_then(|metric_index| run.values[metric_index]);
        let description = match (verdict_index, value) {
            (Some(verdict_index), _) => run.verdicts[verdict_index].as_str().to_owned(),
            (None, value) => value.map_or_default(|amount| format_thousandths(amount.get())),
        };
        Ok(Some(WorstRun { seed, link, description, value }))
    }
}

/// The worst run of a setting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Found"))]
pub struct WorstRun {
    /// The run's seed.
    pub seed: u64,
    /// The link to the run.
    pub link: String,
    /// The status of the verdict, or the value of the metric rounded to three decimals.
    #[serde(rename = "found")]
    pub description: String,
    /// The exact value, if the criterion is a metric.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional, type = "number"))]
    pub value: Option<Amount>,
}

/// Ranks a status. A worse status has a higher number.
fn severity(status: VerdictStatus) -> f64 {
    match status {
        VerdictStatus::Holds => 0.0,
        VerdictStatus::Unknown => 1.0,
        VerdictStatus::Violated => 2.0,
    }
}

/// Formats the mean, confidence interval, median and 99th percentile at full precision. Missing
/// values are empty.
#[must_use]
pub fn format_exact(statistics: Option<SampleStatistics>) -> [String; 4] {
    format_each(statistics, |number| number.to_string())
}

/// Formats the mean, confidence interval, median and 99th percentile, rounded to three decimals.
/// Missing values are empty.
#[must_use]
pub fn format_rounded(statistics: Option<SampleStatistics>) -> [String; 4] {
    format_each(statistics, format_thousandths)
}

fn format_each(statistics: Option<SampleStatistics>, text: impl Fn(f64) -> String) -> [String; 4] {
    let Some(SampleStatistics { mean, ci95, p50, p99 }) = statistics else {
        return Default::default();
    };
    [Some(mean), ci95, Some(p50), Some(p99)].map(|number| number.map_or_default(&text))
}

/// Formats a number with at most three decimals, without trailing zeros.
fn format_thousandths(number: f64) -> String {
    let padded = format!("{number:.3}");
    let short = padded.trim_end_matches('0').trim_end_matches('.');
    if short == "-0" { "0".to_owned() } else { short.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consistency::analysis::statistics::Summary;

    #[test]
    fn statistics_are_formatted_exactly_or_to_three_decimals() {
        let statistics = Summary::of(&[Some(0.1), Some(0.2), Some(0.0002)]).statistics;
        let [mean, _, p50, p99] = format_exact(statistics);
        assert_eq!(mean.parse::<f64>().ok(), statistics.map(|statistics| statistics.mean));
        assert_eq!([p50.as_str(), &p99], ["0.1", "0.2"]);
        assert_eq!(format_rounded(statistics), ["0.1", "0.248", "0.1", "0.2"]);
        assert_eq!(format_exact(None), [""; 4]);
        assert_eq!([-0.0004, 10.0, 1.234_567].map(format_thousandths), ["0", "10", "1.235"]);
    }
}
