//! The curves as text: the measure at the present settings, and the gist of each curve.

use super::{Curves, Estimate, RUNS, SliderCurve};
use crate::TextAlternative;
use i18n::{tr, translate};

/// A step between two points is a cliff if it exceeds this share of the curve's whole range.
const CLIFF: f64 = 0.3;

/// The reason why runs beyond the event limit have no curve.
pub(super) const TOO_LONG: &str =
    tr!(const "These runs are too long to sample. Shorten the run to see a chart.");

/// A slider's value and the estimate there.
struct PointEstimate {
    value: u64,
    estimate: Estimate,
}

/// Returns true if the confidence intervals of two points do not overlap.
fn differ(a: &PointEstimate, b: &PointEstimate) -> bool {
    a.estimate.low > b.estimate.high || b.estimate.low > a.estimate.high
}

impl Curves {
    /// Returns the sentence that gives the `shown` quantities at the present settings.
    #[must_use]
    pub fn sentence(&self, shown: &[usize]) -> String {
        if self.is_too_long() {
            return translate(TOO_LONG).to_owned();
        }
        let (measure, link) = (&self.plan.measure, &self.plan.present);
        let result = |index: &usize| measure.series[*index].describe(self.estimate(link, *index));
        let results = shown.iter().map(result).collect::<Vec<_>>().join("; ");
        let conditions = translate(measure.conditions);
        let results = match measure.is_random {
            true => tr!("{conditions} ({runs}\u{a0}runs): {results}.", runs = RUNS),
            false => tr!("{conditions}: {results}."),
        };
        crate::sentences(&results, &self.fault_sentence())
    }

    /// Summarizes the curves of the `shown` quantities in one sentence.
    #[must_use]
    pub fn gist(&self, curve: &SliderCurve, shown: &[usize]) -> String {
        let points = self.known_points(curve);
        let [Some(first), Some(last)] = [points.first(), points.last()] else {
            return String::new();
        };
        let trends = shown.iter().map(|series| self.describe_trend(curve, *series));
        let (from, to) = (curve.spec.display(first.value), curve.spec.display(last.value));
        tr!("From {from} to {to}: {trends}.", trends = trends.collect::<Vec<_>>().join("; "))
    }

    /// Describes how one quantity changes along a curve. It reports only differences that exceed
    /// the confidence intervals.
    fn describe_trend(&self, curve: &SliderCurve, index: usize) -> String {
        let series = &self.plan.measure.series[index];
        let estimate_at = |point: &super::CurvePoint| {
            Some(PointEstimate { value: point.value, estimate: self.estimate(&point.link, index)? })
        };
        let known: Vec<_> = self.known_points(curve).into_iter().filter_map(estimate_at).collect();
        let [Some(first), Some(last)] = [known.first(), known.last()] else {
            return series.describe(None);
        };
        let label = translate(series.label);
        let setting = |point: &PointEstimate| curve.spec.display(point.value);
        let mean = |point: &PointEstimate| series.unit.format(point.estimate.mean);
        let by_mean =
            |a: &&PointEstimate, b: &&PointEstimate| a.estimate.mean.total_cmp(&b.estimate.mean);
        let lowest = known.iter().min_by(by_mean).unwrap_or(first);
        let highest = known.iter().max_by(by_mean).unwrap_or(first);
        let change = |from: &PointEstimate, to: &PointEstimate| {
            (to.estimate.mean - from.estimate.mean).abs()
        };
        let steepest =
            known.windows(2).max_by(|a, b| change(&a[0], &a[1]).total_cmp(&change(&b[0], &b[1])));
        let cliff = steepest.filter(|pair| {
            known.len() > 3
                && differ(&pair[0], &pair[1])
                && change(&pair[0], &pair[1]) > CLIFF * change(lowest, highest)
        });
        let (from, to) = (mean(first), mean(last));
        if differ(highest, first) && differ(highest, last) {
            let (peak, setting) = (mean(highest), setting(highest));
            tr!("{label} from {from} to {to}, with a peak of {peak} at {setting}")
        } else if differ(lowest, first) && differ(lowest, last) {
            let (low, setting) = (mean(lowest), setting(lowest));
            tr!("{label} from {from} to {to}, with a low of {low} at {setting}")
        } else if !differ(first, last) {
            tr!("{label} near {value}, with no clear trend", value = from)
        } else if let Some([before, after]) = cliff {
            let (before, after) = (setting(before), setting(after));
            tr!("{label} from {from} to {to}, changing most between {before} and {after}")
        } else {
            tr!("{label} from {from} to {to}")
        }
    }

    /// Returns the curves of the `shown` quantities as a table, with one row for each point.
    #[must_use]
    pub fn table(&self, curve: &SliderCurve, shown: &[usize]) -> TextAlternative {
        let series = &self.plan.measure.series;
        let labels = shown.iter().map(|index| series[*index].label);
        let row = |point: &super::CurvePoint| {
            let cell = |&index: &usize| {
                let format = |value| series[index].unit.format(value);
                self.estimate(&point.link, index).map_or(tr!("no value").to_owned(), |it| {
                    let [mean, low, high] = [it.mean, it.low, it.high].map(format);
                    tr!("{mean} ({low} to {high})")
                })
            };
            let cells = shown.iter().map(cell);
            [curve.spec.display(point.value)].into_iter().chain(cells).collect()
        };
        TextAlternative {
            caption: self.gist(curve, shown),
            header: [curve.spec.label]
                .into_iter()
                .chain(labels)
                .map(|key| translate(key).to_owned())
                .collect(),
            rows: self.known_points(curve).into_iter().map(row).collect(),
        }
    }
}
