//! The curves in words: the measure at the present settings, and the gist of each curve.

use super::{Curves, RUNS, SliderCurve};
use crate::TextAlternative;

/// A change that is smaller than this share of the larger value is not worth reporting.
const NEGLIGIBLE: f64 = 0.05;

impl Curves {
    /// Returns the start of the sentence about the present settings.
    pub(super) fn lead(&self) -> String {
        if self.is_too_long() {
            return "These runs are too long to sample. Shorten the run to see curves.".to_owned();
        }
        format!("{} ({RUNS}\u{a0}runs):", self.plan.measure.conditions)
    }

    /// Returns one clause for each quantity, or none until the present sample is complete.
    pub(super) fn clauses(&self) -> Vec<String> {
        let (link, series) = (&self.plan.present, self.plan.measure.series.iter().enumerate());
        let known = series.filter(|_| self.is_complete(link) && !self.is_too_long());
        known.map(|(index, series)| series.describe(self.estimate(link, index))).collect()
    }

    /// Returns the sentence that gives the measure at the present settings.
    #[must_use]
    pub fn sentence(&self) -> String {
        match self.clauses() {
            clauses if clauses.is_empty() => self.lead(),
            clauses => format!("{} {}.", self.lead(), clauses.join(", and ")),
        }
    }

    /// Summarizes a curve in one sentence.
    #[must_use]
    pub fn gist(&self, curve: &SliderCurve) -> String {
        let points = self.known_points(curve);
        let [Some(first), Some(last)] = [points.first(), points.last()] else {
            return String::new();
        };
        let trends = (0..self.plan.measure.series.len()).map(|series| self.trend(curve, series));
        let (from, to) = (curve.spec.display(first.value), curve.spec.display(last.value));
        format!("From {from} to {to}: {}.", trends.collect::<Vec<_>>().join("; "))
    }

    /// Describes how one quantity changes along a curve.
    fn trend(&self, curve: &SliderCurve, index: usize) -> String {
        let series = &self.plan.measure.series[index];
        let points = self.known_points(curve).into_iter();
        let means: Vec<(u64, f64)> = points
            .filter_map(|it| Some((it.value, self.estimate(&it.link, index)?.mean)))
            .collect();
        let [Some(first), Some(last)] = [means.first(), means.last()] else {
            return series.describe(None);
        };
        let (label, format) = (series.label, |value| series.unit.format(value));
        let by_mean = |a: &&(u64, f64), b: &&(u64, f64)| a.1.total_cmp(&b.1);
        let least = means.iter().min_by(by_mean).unwrap_or(first);
        let most = means.iter().max_by(by_mean).unwrap_or(first);
        let negligible = NEGLIGIBLE * if series.unit.is_percent() { 40.0 } else { most.1 };
        if most.1 - least.1 <= negligible {
            return format!("{label} near {} throughout", format(first.1));
        }
        let at = |point: &(u64, f64)| curve.spec.display(point.0);
        let step = |pair: &&[(u64, f64)]| (pair[1].1 - pair[0].1).abs();
        let steepest = means.windows(2).max_by(|a, b| step(a).total_cmp(&step(b)));
        let detail = if most.1 > first.1.max(last.1) + negligible {
            format!(", with a peak of {} at {}", format(most.1), at(most))
        } else if least.1 < first.1.min(last.1) - negligible {
            format!(", with a low of {} at {}", format(least.1), at(least))
        } else {
            let change = |pair: &[_]| {
                format!(", changing most between {} and {}", at(&pair[0]), at(&pair[1]))
            };
            steepest.filter(|_| means.len() > 2).map(change).unwrap_or_default()
        };
        format!("{label} from {} to {}{detail}", format(first.1), format(last.1))
    }

    /// Returns a curve as a table, with one row for each point.
    #[must_use]
    pub fn table(&self, curve: &SliderCurve) -> TextAlternative {
        let series = &self.plan.measure.series;
        let labels = series.iter().map(|it| it.label);
        let row = |point: &super::CurvePoint| {
            let cell = |(index, series): (usize, &super::Series)| {
                let format = |value| series.unit.format(value);
                self.estimate(&point.link, index).map_or("no value".to_owned(), |it| {
                    format!("{} ({} to {})", format(it.mean), format(it.low), format(it.high))
                })
            };
            let cells = series.iter().enumerate().map(cell);
            [curve.spec.display(point.value)].into_iter().chain(cells).collect()
        };
        TextAlternative {
            caption: self.gist(curve),
            head: [curve.spec.label].into_iter().chain(labels).map(str::to_owned).collect(),
            rows: self.known_points(curve).into_iter().map(row).collect(),
        }
    }
}
