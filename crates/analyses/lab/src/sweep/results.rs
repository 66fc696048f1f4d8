//! The result of a sweep, with one row per setting, and its JSON form.
//!
//! A sweep runs each *setting* (a combination of parameter values) under many seeds. A [`Row`] has
//! the statistics of those runs, and [`SweepRow`] is its JSON form. The JSON field names are a
//! public interface: `readout` holds the metrics, and `says` a summary sentence.

use super::{Column, Error, Outcomes, Plan, WorstCriterion, WorstRun};
use crate::open;
use consistency::analysis::statistics::{SampleStatistics, Summary};
use figure::VerdictStatus;
use figure::metric::Amount;
use params::Link;
use serde::{Serialize, Serializer};

/// The options for presenting a sweep's result.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResultOptions {
    /// The ids of the metrics to include, or `None` for all.
    pub metrics: Option<Vec<String>>,
    /// The criterion for the worst run. The default is the setting's first verdict.
    pub worst: Option<WorstCriterion>,
}

/// The verdict statuses, in the order of their counts in a row.
pub const STATUSES: [VerdictStatus; 3] =
    [VerdictStatus::Holds, VerdictStatus::Violated, VerdictStatus::Unknown];

/// The result of one setting.
pub struct Row<'a> {
    /// The value of each varied parameter.
    pub values: &'a [String],
    /// The setting's link, without a seed.
    pub link: &'a str,
    /// The number of runs.
    pub n: usize,
    /// The statistics of each metric.
    pub metrics: Vec<(&'a Column, Summary)>,
    /// For each verdict, the number of runs with each status of [`STATUSES`].
    pub verdicts: Vec<(&'a Column, [usize; 3])>,
    /// The worst run, if anything was measured.
    pub worst: Option<WorstRun>,
}

impl ResultOptions {
    /// Checks that the plan has the metrics and verdicts that these options name.
    ///
    /// # Errors
    /// Fails if an id is unknown, or if the options ask for the minimum of a verdict.
    pub fn check(&self, plan: &Plan) -> Result<(), Error> {
        let ids = |all: Vec<&Column>| all.into_iter().map(|column| column.id.clone()).collect();
        let metrics: Vec<String> = ids(plan.columns());
        let absent = self.metrics.iter().flatten().find(|id| !metrics.contains(id));
        if let Some(id) = absent {
            return Err(Error::UnknownMetric { id: id.clone(), available: metrics });
        }
        let Some(WorstCriterion { id, is_minimum }) = &self.worst else { return Ok(()) };
        let verdicts: Vec<String> = ids(plan.verdicts());
        let is_verdict = verdicts.contains(id);
        if *is_minimum && is_verdict {
            let example = metrics.first().or(verdicts.first()).cloned().unwrap_or_default();
            return Err(Error::MinimumOfVerdict { id: id.clone(), example });
        }
        let available = [verdicts, metrics].concat();
        if available.contains(id) {
            Ok(())
        } else {
            Err(Error::UnknownQuantity { id: id.clone(), available })
        }
    }

    /// Summarizes the outcomes, with one row per setting.
    ///
    /// # Errors
    /// Fails if a link in the plan names no known diagram, or a diagram without a seed.
    pub fn rows<'a>(&self, plan: &'a Plan, outcomes: &Outcomes) -> Result<Vec<Row<'a>>, Error> {
        (0..plan.settings.len())
            .map(|setting_index| self.row(plan, setting_index, outcomes))
            .collect()
    }

    /// Returns the criterion for a setting's worst run: the requested one, or else its first
    /// verdict.
    #[must_use]
    pub fn worst_criterion(&self, plan: &Plan, setting_index: usize) -> WorstCriterion {
        let first =
            || plan.settings[setting_index].verdicts.first().map(|column| column.id.clone());
        self.worst.clone().unwrap_or_else(|| WorstCriterion {
            id: first().unwrap_or_default(),
            is_minimum: false,
        })
    }

    fn row<'a>(
        &self,
        plan: &'a Plan,
        setting_index: usize,
        outcomes: &Outcomes,
    ) -> Result<Row<'a>, Error> {
        let setting = &plan.settings[setting_index];
        let seed_count = plan.seed_count();
        // The runs of a setting are consecutive. A run that has not been computed is `None`.
        let by_seed = &outcomes[setting_index * seed_count..][..seed_count];
        let runs: Vec<_> = by_seed.iter().flatten().collect();
        let columns = setting.metrics.iter().enumerate();
        let columns = columns.filter(|(_, column)| self.includes_metric(&column.id));
        let metrics = columns.map(|(index, column)| {
            let values: Vec<_> =
                runs.iter().map(|run| run.values[index].map(Amount::get)).collect();
            (column, Summary::of(&values))
        });
        let verdicts = setting.verdicts.iter().enumerate().map(|(index, column)| {
            let count = |status| runs.iter().filter(|run| run.verdicts[index] == status).count();
            (column, STATUSES.map(count))
        });
        Ok(Row {
            values: &setting.values,
            link: &setting.link,
            n: runs.len(),
            metrics: metrics.collect(),
            verdicts: verdicts.collect(),
            worst: self.worst_criterion(plan, setting_index).find(plan, setting_index, by_seed)?,
        })
    }

    pub(super) fn includes_metric(&self, id: &String) -> bool {
        self.metrics.as_ref().is_none_or(|ids| ids.contains(id))
    }

    /// Returns the result in the documented JSON format.
    #[must_use]
    pub fn result<'a>(&self, plan: &'a Plan, rows: &'a [Row<'a>]) -> SweepResult<'a> {
        SweepResult {
            link: &plan.link,
            seeds: [plan.seeds.start, plan.seeds.end],
            worst: self.worst_criterion(plan, 0).id,
            rows: rows.iter().map(|row| SweepRow::of(plan, row)).collect(),
        }
    }
}

impl Row<'_> {
    /// Returns a sentence that summarizes the row, if the diagram provides one.
    #[must_use]
    pub fn summary(&self) -> Option<String> {
        let (link, _) = Link::parse(self.link);
        let summarize = open::entry(&link.diagram).ok()?.summarize_sweep?;
        summarize(&|id| {
            let found = self.metrics.iter().find(|(column, _)| column.id == id);
            found.map(|(_, summary)| *summary)
        })
    }
}

/// A sweep's result, for the page and `bivalent sweep --json`.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Swept"))]
pub struct SweepResult<'a> {
    link: &'a str,
    /// The first seed, and the seed after the last.
    seeds: [u64; 2],
    /// The id of the verdict or metric that determines the worst run.
    worst: String,
    rows: Vec<SweepRow<'a>>,
}

/// The result of one setting.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "SweptRow"))]
pub struct SweepRow<'a> {
    #[serde(serialize_with = "as_object")]
    #[cfg_attr(feature = "types", ts(type = "Record<string, string>"))]
    setting: Vec<(&'a str, &'a str)>,
    link: &'a str,
    n: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    says: Option<String>,
    readout: Vec<MetricSummary<'a>>,
    verdicts: Vec<VerdictCounts<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    worst: Option<&'a WorstRun>,
}

/// The statistics of a metric over the runs of a setting.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "SweptReading"))]
pub struct MetricSummary<'a> {
    id: &'a str,
    label: &'a str,
    unit: &'a str,
    n: usize,
    skipped: usize,
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    mean: Option<Amount>,
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    ci95: Option<Amount>,
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    p50: Option<Amount>,
    #[cfg_attr(feature = "types", ts(type = "number | null"))]
    p99: Option<Amount>,
}

/// The number of a setting's runs with each status of a verdict.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "SweptVerdict"))]
pub struct VerdictCounts<'a> {
    id: &'a str,
    holds: usize,
    violated: usize,
    unknown: usize,
}

impl<'a> SweepRow<'a> {
    fn of(plan: &'a Plan, row: &'a Row<'a>) -> Self {
        let keys = plan.vary.iter().map(|(key, _)| &**key);
        let verdict = |&(column, [holds, violated, unknown]): &(&'a Column, [usize; 3])| {
            VerdictCounts { id: &column.id, holds, violated, unknown }
        };
        Self {
            setting: keys.zip(row.values.iter().map(|value| &**value)).collect(),
            link: row.link,
            n: row.n,
            says: row.summary(),
            readout: row.metrics.iter().map(MetricSummary::of).collect(),
            verdicts: row.verdicts.iter().map(verdict).collect(),
            worst: row.worst.as_ref(),
        }
    }
}

impl<'a> MetricSummary<'a> {
    fn of((column, summary): &(&'a Column, Summary)) -> Self {
        let Column { id, label, unit } = column;
        let Summary { n, skipped, statistics } = *summary;
        let amount = |select: fn(&SampleStatistics) -> f64| {
            statistics.as_ref().map(select).and_then(Amount::new)
        };
        let mean = amount(|sample| sample.mean);
        let p50 = amount(|sample| sample.p50);
        let p99 = amount(|sample| sample.p99);
        let ci95 = statistics.and_then(|sample| sample.ci95).and_then(Amount::new);
        Self { id, label, unit, n, skipped, mean, ci95, p50, p99 }
    }
}

fn as_object<S: Serializer>(pairs: &[(&str, &str)], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(pairs.iter().copied())
}
