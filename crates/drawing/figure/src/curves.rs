//! The curve of one of a figure's sliders: a diagram's measure across that slider's whole range.
//!
//! Each point of a curve is a sample of [`RUNS`] runs with the seeds 1, 2, 3 and so on. A sampled
//! run depends only on its link and its seed, so any thread or worker can compute it. Results are
//! stored by link. A result that arrives late is therefore never wrong, and a slider's own curve
//! stays valid while that slider moves.
//!
//! A curve is computed in two passes. The *coarse* pass has a few runs at every second point, which
//! is enough to draw a first outline. The second pass adds all remaining runs.

mod chart;
mod faults;
pub mod grid;
mod measure;
mod plot;
pub mod sampling;
mod summary;
mod text;

pub(crate) use chart::{ChartTarget, draw_chart};
pub(crate) use faults::HiddenFaults;
pub use measure::{Estimate, Measure, Sample, Series, Unit, occurred, percent};
pub use plot::{Plot, Remark};
pub use summary::{ChartView, Label, Layer};

use params::Spec;
use serde::Serialize;
use std::collections::{BTreeMap, VecDeque};

/// The number of runs at each point of a finished curve.
pub const RUNS: usize = 16;
/// The number of runs at every second point of a coarse curve.
const COARSE_RUNS: usize = 4;
/// The number of settings whose results are kept although no curve uses them.
const SPARE_SETTINGS: usize = 1_000;

/// One sampled run: the link of its settings, its seed and, once it is computed, its values.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SampledRun {
    /// The link of the settings, without the seed.
    pub link: String,
    /// The seed, from 1 to [`RUNS`].
    pub seed: u32,
    /// The measured values.
    pub values: Vec<Option<f64>>,
}

/// The progress of a curve.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Progress {
    /// Too few runs are computed to draw the curve.
    Pending,
    /// Every second point has a few runs.
    Coarse,
    /// Every point has all its runs.
    Final,
}

/// A value of a slider, and the link of the runs that are sampled there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CurvePoint {
    /// The raw value of the parameter.
    pub value: u64,
    /// The link of the settings, without the seed.
    pub link: String,
}

/// The points of one slider's curve.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SliderCurve {
    /// The slider's parameter.
    pub spec: &'static Spec,
    /// The present value of the parameter.
    pub present: u64,
    /// The points in ascending order. They include the present value if it lies on the track.
    pub points: Vec<CurvePoint>,
}

/// The settings at which a figure's curve is sampled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CurvePlan {
    /// The measured quantities.
    pub measure: Measure,
    /// The link of the sample at the present settings.
    pub present: String,
    /// The curve, unless no slider has one.
    pub curve: Option<SliderCurve>,
    /// The faults in the sampled runs that no slider shows, as message keys.
    pub hidden_faults: Vec<&'static str>,
}

/// A plan, the results so far, and the runs that remain.
pub struct Curves {
    plan: CurvePlan,
    /// The result of each seed, by link.
    results: BTreeMap<String, [Option<Sample>; RUNS]>,
    /// The link and the run index (the seed minus 1) of each run that has not been handed out yet.
    queue: VecDeque<(String, usize)>,
}

impl Curves {
    /// Creates curves that have no results yet.
    #[must_use]
    pub fn new(plan: CurvePlan) -> Self {
        let mut curves = Self { plan, results: BTreeMap::new(), queue: VecDeque::new() };
        curves.fill_queue();
        curves
    }

    /// Replaces the plan. Results that the new plan also needs are kept.
    pub fn replan(&mut self, plan: CurvePlan) {
        self.plan = plan;
        let needed: Vec<&String> = self.plan.links().collect();
        if self.results.len() > needed.len() + SPARE_SETTINGS {
            self.results.retain(|link, _| needed.contains(&link));
        }
        self.fill_queue();
    }

    /// Returns the plan.
    #[must_use]
    pub fn plan(&self) -> &CurvePlan {
        &self.plan
    }

    /// Queues the coarse curve, and then the remaining runs. Each pass starts with the present
    /// settings.
    fn fill_queue(&mut self) {
        let CurvePlan { present, curve, .. } = &self.plan;
        let mut queue = VecDeque::new();
        for is_coarse_pass in [true, false] {
            let present_runs = if is_coarse_pass { 0..COARSE_RUNS } else { COARSE_RUNS..RUNS };
            queue.extend(present_runs.map(|run| (present.clone(), run)));
            if let Some(curve) = curve {
                for (point, is_coarse) in curve.with_coarseness() {
                    let coarse_runs = if is_coarse { COARSE_RUNS } else { 0 };
                    let runs = if is_coarse_pass { 0..coarse_runs } else { coarse_runs..RUNS };
                    if point.link != *present {
                        queue.extend(runs.map(|run| (point.link.clone(), run)));
                    }
                }
            }
        }
        self.queue = queue;
    }

    /// Takes up to `count` runs that have no result yet, the most urgent first.
    pub fn take_pending(&mut self, count: usize) -> Vec<SampledRun> {
        let mut pending = Vec::new();
        while pending.len() < count && !self.is_too_long() {
            let Some((link, run)) = self.queue.pop_front() else { break };
            if self.results.get(&link).is_none_or(|runs| runs[run].is_none()) {
                pending.push(SampledRun { link, seed: run as u32 + 1, values: Vec::new() });
            }
        }
        pending
    }

    /// Stores computed runs. A run with a seed outside the sample is ignored.
    pub fn add_results(&mut self, runs: Vec<SampledRun>) {
        for SampledRun { link, seed, values } in runs {
            if (1..=RUNS).contains(&(seed as usize)) {
                self.results.entry(link).or_default()[seed as usize - 1] = Some(values);
            }
        }
    }

    /// Returns the number of runs that have not been handed out.
    #[must_use]
    pub fn queued(&self) -> usize {
        self.queue.len()
    }

    /// Computes the most urgent pending run on this thread. Returns false if there is none.
    pub fn compute_next(&mut self, entry: &crate::Entry) -> bool {
        let mut runs = self.take_pending(1);
        let Some(run) = runs.first_mut() else { return false };
        entry.sample(run);
        self.add_results(runs);
        true
    }

    /// Computes all pending runs on this thread.
    pub fn complete(&mut self, entry: &crate::Entry) {
        while self.compute_next(entry) {}
    }

    /// Returns true if a run at the present settings has exceeded the event limit of a sample.
    #[must_use]
    pub fn is_too_long(&self) -> bool {
        // Such a run has no values at all.
        self.runs(&self.plan.present).any(|(_, values)| values.is_empty())
    }

    /// Returns the seed and the values of each computed run of a link.
    pub fn runs(&self, link: &str) -> impl Iterator<Item = (u32, &Sample)> + Clone {
        let runs = self.results.get(link).into_iter().flatten();
        (1..).zip(runs).filter_map(|(seed, values)| Some((seed, values.as_ref()?)))
    }

    /// Returns the value of one quantity in each computed run of a link.
    #[must_use]
    pub fn values(&self, link: &str, series: usize) -> Vec<Option<f64>> {
        self.runs(link).map(|(_, values)| values.get(series).copied().flatten()).collect()
    }

    /// Estimates one quantity from the computed runs of a link.
    #[must_use]
    pub fn estimate(&self, link: &str, series: usize) -> Option<Estimate> {
        Estimate::of(self.plan.measure.series.get(series)?.unit, &self.values(link, series))
    }

    /// Returns true if every run of a link is computed.
    #[must_use]
    pub fn is_complete(&self, link: &str) -> bool {
        self.runs(link).count() == RUNS
    }

    /// Returns the progress of a curve.
    #[must_use]
    pub fn progress(&self, curve: &SliderCurve) -> Progress {
        let mut coarse_points = curve.with_coarseness().filter(|(_, is_coarse)| *is_coarse);
        if curve.points.iter().all(|point| self.is_complete(&point.link)) {
            Progress::Final
        } else if coarse_points.all(|(point, _)| self.has_enough_runs(point)) {
            Progress::Coarse
        } else {
            Progress::Pending
        }
    }

    fn has_enough_runs(&self, point: &CurvePoint) -> bool {
        self.runs(&point.link).count() >= COARSE_RUNS
    }

    /// Returns the points of a curve that have enough runs to be drawn.
    fn known_points<'a>(&self, curve: &'a SliderCurve) -> Vec<&'a CurvePoint> {
        curve.points.iter().filter(|point| self.has_enough_runs(point)).collect()
    }
}

impl CurvePlan {
    fn links(&self) -> impl Iterator<Item = &String> {
        let points = self.curve.iter().flat_map(|curve| &curve.points);
        points.map(|point| &point.link).chain([&self.present])
    }
}

impl SliderCurve {
    /// Returns the smallest and the largest value that the other settings allow.
    fn ends(&self) -> [u64; 2] {
        [self.points.first(), self.points.last()].map(|it| it.map_or(self.present, |it| it.value))
    }

    /// Returns the position of a value between the curve's ends, from 0 to 1.
    fn position(&self, value: u64) -> f32 {
        let [from, to] = self.ends().map(|end| grid::position(self.spec, end));
        ((grid::position(self.spec, value) - from) / (to - from).max(f32::EPSILON)).clamp(0.0, 1.0)
    }

    /// Returns each point, with true if it belongs to the coarse curve. The coarse curve has both
    /// ends and every second point of the grid.
    fn with_coarseness(&self) -> impl Iterator<Item = (&CurvePoint, bool)> {
        let grid = grid::values(self.spec);
        let last = self.points.last().map(|point| point.value);
        self.points.iter().map(move |point| {
            let is_even = grid.iter().step_by(2).any(|value| *value == point.value);
            (point, is_even || Some(point.value) == last)
        })
    }
}
