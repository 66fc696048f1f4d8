//! Computes single runs outside a figure, for a sample or for a comparison.

use super::measure::Sample;
use crate::diagram::{Diagram, RunAt, RunPlan};
use crate::link_inputs::valid_inputs;
use crate::run::Run;
use params::{Link, Parameters};

/// The largest number of events in a sampled run.
pub const EVENTS_MAX: u64 = 400_000;

/// A run that is computed and checked to its end.
pub struct CompletedRun<'a, D: Diagram> {
    params: &'a D::Params,
    /// The run.
    pub run: D::Run,
    /// The diagram's state, with the results of its checks.
    pub diagram: D,
}

impl<'a, D: Diagram> CompletedRun<'a, D> {
    /// Computes and checks a run, without auxiliary runs. Returns `None` if the run hits a limit.
    #[must_use]
    pub fn of(plan: RunPlan<'a, D>) -> Option<Self> {
        let params = plan.params;
        let (mut run, mut diagram) = (D::build_run(plan), D::new(params));
        while run.work(u32::MAX) {}
        while diagram.check_run(RunAt { params, run: &run, now: run.now() }, true) {}
        let is_complete = !run.hit_limit() && run.overflow() == crate::run::Overflow::default();
        is_complete.then_some(Self { params, run, diagram })
    }

    /// Returns the run as of its end. The playhead stays where it is.
    pub fn at_end(&self) -> RunAt<'_, D> {
        let now = self.run.known_end().unwrap_or_else(|| self.run.computed_until());
        RunAt { params: self.params, run: &self.run, now }
    }
}

/// Computes the sampled run that has the settings of `link` and the given seed.
#[must_use]
pub fn sample<D: Diagram>(link: &Link, seed: u64) -> Sample {
    let (mut params, _) = D::Params::from_pairs(&link.pairs);
    set_seed(&mut params, seed);
    D::normalize(&mut params);
    let inputs = valid_inputs::<D>(&params, &link.ev, &mut Vec::new());
    let plan = RunPlan { params: &params, inputs, events: EVENTS_MAX };
    let values = D::SAMPLING.map_or_else(Sample::new, |sampling| (sampling.sample)(plan));
    // Three decimals keep the files of precomputed samples small.
    let rounded = |value: f64| (value * 1e3).round() / 1e3;
    values.into_iter().map(|value| value.filter(|it| it.is_finite()).map(rounded)).collect()
}

/// Sets the seed parameter, if the diagram has one.
pub fn set_seed<P: Parameters>(params: &mut P, seed: u64) {
    if let Some(index) = P::SPECS.iter().position(|spec| spec.kind == params::Kind::Seed) {
        params.set(index, seed);
    }
}
