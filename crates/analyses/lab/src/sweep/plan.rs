//! The plan of a sweep: a grid of settings, each of which runs with the same seeds.
//!
//! A *link* is a diagram's id with its parameters, and a *setting* is one combination of the varied
//! parameters' values. Runs are numbered by setting and then by seed, so the runs of one setting
//! have consecutive indices. Each run is that of the sweep's link with its values and its seed.

use super::{Error, Shard};
use crate::open;
use figure::{Chart, Figure, Verdict};
use i18n::{tr, translate};
use machine::Time;
use params::{Kind, Link, Spec, Warning};
use serde::Serialize;
use std::ops::Range;

/// The seeds and parameter values to sweep. All other values come from the link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SweepRequest {
    /// The seeds that every setting runs with.
    pub seeds: Range<u64>,
    /// The varied parameters and their values, as the user typed them.
    pub vary: Vec<(String, Vec<String>)>,
    /// The maximum number of runs. The limit exists because all outcomes stay in memory.
    pub runs_max: u64,
}

impl SweepRequest {
    /// The upper bound on the number of runs in any sweep.
    pub const RUNS_MAX: u64 = 1_000_000;

    /// Parses a parameter and its values, such as `et=100ms,150ms`. Returns `None` if the text has
    /// no `=`.
    #[must_use]
    pub fn parse_vary(text: &str) -> Option<(String, Vec<String>)> {
        let (key, values) = text.split_once('=')?;
        Some((key.to_owned(), values.split(',').map(str::to_owned).collect()))
    }
}

/// The complete list of a sweep's settings and seeds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The permalink of the link's own settings, without a seed.
    pub link: String,
    /// The seeds that every setting runs with.
    pub seeds: Range<u64>,
    /// The parameters that differ between settings, and their values.
    pub vary: Vec<(String, Vec<String>)>,
    /// Every combination of those values. The last parameter varies fastest.
    pub settings: Vec<Setting>,
    /// The warnings from opening the settings' links.
    pub warnings: Vec<Warning>,
}

/// One combination of parameter values, which gives one row of the result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The value of each varied parameter.
    pub values: Vec<String>,
    /// The permalink, without a seed. A single run may have other times: see [`super::Outcome::link`].
    pub link: String,
    /// The sweep's link as it was written, with these values and without a seed.
    pub written: Link,
    /// The metrics.
    pub metrics: Vec<Column>,
    /// The verdicts. Each is measured as the share of runs in which it holds.
    pub verdicts: Vec<Column>,
}

/// A metric or a verdict that every run of a setting has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Column {
    /// The id of the metric or verdict.
    pub id: String,
    /// The name of the metric, or the label that the verdict has when it holds.
    pub label: String,
    /// The unit. It is empty for counts.
    pub unit: String,
}

/// The summary of a plan that a page shows before the sweep starts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Planned"))]
pub struct PlanSummary<'a> {
    /// The number of runs.
    runs: usize,
    charts: Vec<ChartSummary<'a>>,
    readout: Vec<&'a Column>,
    verdicts: Vec<&'a Column>,
    issues: Vec<&'a str>,
}

/// A chart that is available for a sweep.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "PlannedChart"))]
pub struct ChartSummary<'a> {
    id: &'a str,
    label: &'a str,
    unit: &'a str,
    /// The ids of the chart's metrics that the runs have.
    of: Vec<&'a str>,
}

impl Plan {
    /// Returns the summary that a page shows.
    #[must_use]
    pub fn summary(&self) -> PlanSummary<'_> {
        PlanSummary {
            runs: self.run_count(),
            charts: self.charts().into_iter().map(ChartSummary::of).collect(),
            readout: self.columns(),
            verdicts: self.verdicts(),
            issues: self.warnings.iter().map(|warning| &*warning.message).collect(),
        }
    }

    /// Builds the grid of settings for a link.
    ///
    /// # Errors
    /// Fails if a parameter or value is invalid, the diagram is unknown or has no seed or no metrics,
    /// or the number of runs is out of range.
    pub fn new(link: &Link, request: SweepRequest) -> Result<Self, Error> {
        let figure = &open::entry(&link.diagram)?.open(link);
        let mut vary: Vec<(String, Vec<String>)> = Vec::new();
        for (key, values) in &request.vary {
            let (spec, values) = parse_values(figure, key, values)?;
            if vary.iter().any(|(other, _)| other == spec.id) {
                return Err(Error::DuplicateParameter(spec.id));
            }
            vary.push((spec.id.to_owned(), values));
        }
        let seed_spec = figure.entry().seed().ok_or(Error::NoSeed)?;
        let mut plan = Self {
            link: Link { scenario: link.scenario.clone(), ..seedless_link(figure) }.to_string(),
            seeds: request.seeds,
            vary,
            settings: Vec::new(),
            warnings: Vec::new(),
        };
        plan.check(request.runs_max)?;
        // Without `fp`, another seed is no visible edit, so a scenario keeps its times as in one run.
        let shows_edits = link.fingerprint.is_some() || !plan.vary.is_empty();
        let mut base = if shows_edits { link.clone().before_edit() } else { link.clone() };
        base.moment = None;
        base.pairs.retain(|(key, _)| !params::is_key_of(key, seed_spec.id));
        for values in plan.grid() {
            let setting = plan.setting(&base, values)?;
            plan.settings.push(setting);
        }
        plan.warnings.retain(|it| !figure.warnings().contains(it));
        if plan.settings.iter().all(|setting| setting.metrics.is_empty()) {
            return Err(Error::NoMetrics(base.diagram));
        }
        Ok(plan)
    }

    /// Returns the diagram's charts that apply to this sweep, each with the metrics that the runs
    /// have. A chart applies if the runs have the metric of its first curve.
    #[must_use]
    pub fn charts(&self) -> Vec<(&'static Chart, Vec<&Column>)> {
        let (link, _) = Link::parse(&self.link);
        let charts = open::entry(&link.diagram).map_or(&[][..], |entry| entry.charts);
        let columns = self.columns();
        let with_metrics = |chart: &'static Chart| {
            let find = |id| columns.iter().copied().find(|column| column.id == id);
            let metrics: Vec<_> =
                chart.curves.iter().filter_map(|curve| find(curve.metric)).collect();
            let applies = metrics.first().is_some_and(|first| first.id == chart.curves[0].metric);
            applies.then_some((chart, metrics))
        };
        charts.iter().filter_map(with_metrics).collect()
    }

    /// Checks that the number of runs is within range.
    ///
    /// # Errors
    /// Fails if there are no runs, or more than `max`.
    pub fn check(&self, max: u64) -> Result<(), Error> {
        let value_counts = self.vary.iter().map(|(_, values)| values.len() as u64);
        let seeds = self.seeds.end.saturating_sub(self.seeds.start);
        let runs = value_counts.fold(seeds, u64::saturating_mul);
        if runs == 0 || runs > max { Err(Error::RunCount { runs, max }) } else { Ok(()) }
    }

    /// Returns all combinations of the varied values.
    pub fn grid(&self) -> Vec<Vec<String>> {
        let mut grid = vec![Vec::new()];
        for (_, values) in &self.vary {
            let extended = |row: &Vec<String>, value: &String| {
                [&row[..], std::slice::from_ref(value)].concat()
            };
            let rows = grid.iter();
            grid =
                rows.flat_map(|row| values.iter().map(move |value| extended(row, value))).collect();
        }
        grid
    }

    /// Builds a setting, and records its warnings. Opening its link without running it gives the
    /// ids of its metrics and verdicts.
    fn setting(&mut self, base: &Link, values: Vec<String>) -> Result<Setting, Error> {
        let mut link = base.clone();
        for ((key, _), value) in self.vary.iter().zip(&values) {
            link.pairs.retain(|(other, _)| !params::is_key_of(other, key));
            link.pairs.push((key.clone(), value.clone()));
        }
        let mut figure = open::entry(&link.diagram)?.open(&link);
        self.warnings.extend(figure.take_warnings());
        figure.seek(Time::ZERO);
        let (report, claims) = (figure.report(), figure.entry().claims);
        let main_run_metrics = report.metrics.into_iter().filter(|metric| !metric.is_auxiliary);
        let metrics = main_run_metrics.map(|metric| Column {
            id: metric.id.to_owned(),
            label: metric.label.to_owned(),
            unit: metric.unit.to_owned(),
        });
        // A verdict's label changes with its status. A claim gives its label for when it holds.
        let verdicts = report.verdicts.into_iter().map(|Verdict { id, label, .. }| {
            let claim = claims.iter().find(|(claim_id, _)| *claim_id == id);
            let label = claim.map_or(label, |(_, text)| translate(text).to_owned());
            Column { id: id.to_owned(), label, unit: tr!("% of runs").to_owned() }
        });
        Ok(Setting {
            values,
            link: seedless_link(&figure).to_string(),
            written: link,
            metrics: metrics.collect(),
            verdicts: verdicts.collect(),
        })
    }

    /// Returns the number of seeds, which is the number of runs per setting.
    pub fn seed_count(&self) -> usize {
        (self.seeds.end - self.seeds.start) as usize
    }

    /// Returns the total number of runs.
    pub fn run_count(&self) -> usize {
        self.settings.len() * self.seed_count()
    }

    /// Returns the indices of a shard's runs. Consecutive runs go to different shards, so that all
    /// shards take about the same time.
    pub fn shard_runs(&self, shard: Shard) -> Vec<usize> {
        (shard.index..self.run_count()).step_by(shard.count).collect()
    }

    /// Returns the index of the run at `position` of the execution order. That order covers
    /// the first seed of every setting, then the second, and so on. An interrupted sweep therefore
    /// has about the same number of runs for each setting.
    pub fn interleaved_index(&self, position: usize) -> usize {
        let setting_count = self.settings.len();
        let (seed_index, setting_index) = (position / setting_count, position % setting_count);
        setting_index * self.seed_count() + seed_index
    }

    /// Returns the distinct metrics of all settings. If an id has several units, the first is used.
    pub fn columns(&self) -> Vec<&Column> {
        distinct_by_id(self.settings.iter().flat_map(|setting| &setting.metrics))
    }

    /// Returns the distinct verdicts of all settings.
    pub fn verdicts(&self) -> Vec<&Column> {
        distinct_by_id(self.settings.iter().flat_map(|setting| &setting.verdicts))
    }

    /// Returns the command line that runs this sweep.
    pub fn command(&self) -> String {
        let mut out = format!(
            "bivalent sweep '{}' --seeds {}..{}",
            self.link, self.seeds.start, self.seeds.end
        );
        for (key, values) in &self.vary {
            out.push_str(&format!(" --vary {key}={}", values.join(",")));
        }
        out
    }

    /// Returns the setting and the seed of the run at `index`.
    pub fn setting_and_seed(&self, index: usize) -> (&Setting, u64) {
        let seed_count = self.seed_count();
        (&self.settings[index / seed_count], self.seeds.start + (index % seed_count) as u64)
    }
}

impl<'a> ChartSummary<'a> {
    fn of((chart, columns): (&'static Chart, Vec<&'a Column>)) -> Self {
        let unit = columns.first().map_or("", |column| &column.unit);
        let of = columns.iter().map(|column| &*column.id).collect();
        Self { id: chart.id, label: translate(chart.label), unit, of }
    }
}

impl Setting {
    /// Opens the setting's run with this seed.
    ///
    /// # Errors
    /// Fails if the link names no known diagram, or a diagram without a seed.
    pub fn open(&self, seed: u64) -> Result<Figure, Error> {
        let mut link = self.written.clone();
        let entry = open::entry(&link.diagram)?;
        link.pairs.push((entry.seed().ok_or(Error::NoSeed)?.id.to_owned(), seed.to_string()));
        Ok(entry.open(&link))
    }
}

/// Returns the full permalink of a figure's run, without its seed.
pub(super) fn seedless_link(figure: &Figure) -> Link {
    let mut link = figure.link(false);
    link.pairs.retain(|(key, _)| figure.entry().seed().is_none_or(|seed| key != seed.id));
    link
}

fn distinct_by_id<'a>(all: impl Iterator<Item = &'a Column>) -> Vec<&'a Column> {
    let mut seen: Vec<&Column> = Vec::new();
    for column in all {
        if !seen.iter().any(|other| other.id == column.id) {
            seen.push(column);
        }
    }
    seen
}

/// Looks up a varied parameter, validates its values and converts them to canonical link syntax.
fn parse_values(
    figure: &Figure,
    key: &str,
    values: &[String],
) -> Result<(&'static Spec, Vec<String>), Error> {
    let entry = figure.entry();
    let Ok(index) = params::find(entry.specs, key) else {
        return Err(Error::NoParameter { diagram: entry.id, key: key.to_owned() });
    };
    let spec = &entry.specs[index];
    if spec.kind == Kind::Seed {
        return Err(Error::VariesSeed);
    }
    let invalid = |problem: String| Error::Value { key: spec.id, problem };
    let mut texts = Vec::new();
    for value in values {
        if value.trim().is_empty() {
            return Err(invalid(tr!("a value is missing").to_owned()));
        }
        let parsed = spec
            .parse_strict(value)
            .map_err(|error| invalid(spec.describe_invalid(value, error)))?;
        let text = spec.text(parsed);
        if texts.contains(&text) {
            return Err(invalid(tr!("{text} is given twice")));
        }
        texts.push(text);
    }
    Ok((spec, texts))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_error_for_an_invalid_value_mentions_no_substitute() {
        let (figure, _) = open::link("cap?v=2").expect("a link");
        for (value, problem) in [
            ("400", "is above the maximum"),
            ("0", "is below the minimum"),
            ("4.5", "is too precise"),
            ("3; it is", "is not a whole number"),
        ] {
            let error = parse_values(&figure, "n", &[value.to_owned()]).expect_err(value);
            assert_eq!(error.to_string(), format!("n: replicas: \"{value}\" {problem}"));
        }
    }
}
