//! The plotted quantity, and its estimate from the runs of one setting.

use crate::sweep::{Column, Error, Plan, Row};
use consistency::analysis::statistics::{SampleStatistics, wilson_interval};
use i18n::{tr, translate};
use scene::chart::format_short;

/// The metric or verdict that a curve shows.
pub(super) struct Quantity<'a> {
    column: &'a Column,
    pub(super) is_verdict: bool,
}

/// The estimate of a quantity in one setting, with its 95% confidence interval.
pub(super) struct Estimate {
    pub(super) value: f64,
    pub(super) band: Option<(f64, f64)>,
    runs: usize,
}

impl<'a> Quantity<'a> {
    pub(super) fn of(plan: &'a Plan, id: &str) -> Result<Self, Error> {
        let (metrics, verdicts) = (plan.columns(), plan.verdicts());
        let find = |all: &[&'a Column]| all.iter().copied().find(|column| column.id == id);
        if let Some(column) = find(&verdicts) {
            return Ok(Self { column, is_verdict: true });
        }
        let Some(column) = find(&metrics) else {
            let ids = metrics.iter().chain(&verdicts).map(|column| column.id.clone());
            return Err(Error::UnknownQuantity { id: id.to_owned(), available: ids.collect() });
        };
        Ok(Self { column, is_verdict: false })
    }

    /// Returns an axis title with the unit. `label` replaces the quantity's own label.
    pub(super) fn title(&self, label: Option<&'static str>) -> String {
        let Column { label: default_label, unit, .. } = self.column;
        let label = match label {
            Some(key) => translate(key),
            None => default_label,
        };
        if unit.is_empty() { label.to_owned() } else { format!("{label}, {unit}") }
    }

    /// Returns a metric's mean in a setting, or the percentage of runs in which a verdict holds.
    /// Returns `None` if nothing was measured.
    pub(super) fn estimate(&self, row: &Row<'_>) -> Option<Estimate> {
        if self.is_verdict {
            let mut verdicts = row.verdicts.iter();
            let (_, [holds, ..]) = verdicts.find(|(column, _)| column.id == self.column.id)?;
            let runs = row.n;
            return (runs > 0).then(|| {
                let value = 100.0 * *holds as f64 / runs as f64;
                let (low, high) = wilson_interval(*holds, runs);
                Estimate { value, band: Some((100.0 * low, 100.0 * high)), runs }
            });
        }
        let (runs, statistics) = self.statistics(row)?;
        let value = statistics.mean;
        let band = statistics.ci95.map(|half| (value - half, value + half));
        Some(Estimate { value, band, runs })
    }

    /// Returns the number of a setting's runs that measured the metric, and their statistics.
    pub(super) fn statistics(&self, row: &Row<'_>) -> Option<(usize, SampleStatistics)> {
        let (_, summary) = row.metrics.iter().find(|(column, _)| column.id == self.column.id)?;
        Some((summary.n, summary.statistics?))
    }

    /// Returns the tooltip of a setting's point.
    pub(super) fn describe(&self, row: &Row<'_>, setting: &str) -> String {
        let Some(Estimate { value, band, runs }) = self.estimate(row) else {
            return tr!("{setting}: nothing was measured");
        };
        let Column { label, unit, .. } = self.column;
        let unit = if unit.is_empty() { "" } else { &format!(" {unit}") };
        let mut parts = vec![format!("{setting}: {label} {}{unit}", format_short(value))];
        parts.extend(band.map(|(low, high)| {
            let [low, high] = [low, high].map(format_short);
            tr!("95 % confidence interval {low} to {high}")
        }));
        parts.push(tr!("{count} run" | "{count} runs" % runs));
        let text = parts.join(", ");
        let Some(worst) = &row.worst else { return text };
        text + "; " + &tr!("opens the worst run, {result}", result = worst.description)
    }
}
