//! Plans the curves of a figure's sliders, and shows the runs that are sampled for them.

use super::LiveFigure;
use crate::curves::sampling::set_seed;
use crate::curves::{ChartTarget, CurvePlan, CurvePoint, Curves, RUNS, SliderCurve, grid};
use crate::diagram::{Diagram, RunAt};
use crate::link_inputs::valid_inputs;
use crate::run::{InputOf, Notation, Run};
use crate::{Action, Figure, MenuItem, VerdictStatus};
use machine::Time;
use params::{Link, Parameters, Spec};
use scene::Target;

/// The state of a figure's curves.
#[derive(Default)]
pub struct Sliders {
    /// The curves, once a caller has asked for them.
    curves: Option<Curves>,
    /// True if the plan of `curves` belongs to the present settings.
    is_current: bool,
    /// The sliders that a caller has chosen. By default, they are the visible ones.
    chosen: Option<Vec<String>>,
    /// The slider whose curve the view "Many runs" enlarges.
    pub enlarged: Option<String>,
}

impl Sliders {
    /// Notes that the settings or the interventions have changed.
    pub fn invalidate(&mut self) {
        self.is_current = false;
    }

    /// Chooses the sliders that have curves.
    pub fn choose(&mut self, ids: Vec<String>) {
        if self.chosen.as_ref() != Some(&ids) {
            self.chosen = Some(ids);
            self.invalidate();
        }
    }

    /// Returns the curve that the view "Many runs" shows.
    pub fn enlarged_curve(&self) -> Option<(&Curves, &SliderCurve)> {
        let curves = self.curves.as_ref()?;
        let all = &curves.plan().curves;
        let named = all.iter().find(|curve| Some(curve.spec.id) == self.enlarged.as_deref());
        Some((curves, named.or(all.first())?))
    }

    /// Returns the action for a dot in the view "Many runs", or `None` for another target.
    pub fn menu(&self, target: &Target) -> Option<MenuItem> {
        let ChartTarget::Run(number) = target.decode()?;
        let (_, curve) = self.enlarged_curve()?;
        let value = curve.spec.text(curve.points.get(number / RUNS)?.value);
        let code = format!("{}={value}&seed={}", curve.spec.id, number % RUNS + 1);
        Some(MenuItem::direct(Action::Sample(code), "Show this run"))
    }
}

/// The settings and interventions of a run.
pub type Scenario<D> = (<D as Diagram>::Params, Vec<InputOf<<D as Diagram>::Run>>);

/// Returns the scenario that is sampled for these settings and interventions.
fn steady_scenario<D: Diagram>(params: &D::Params, ev: &str) -> Scenario<D> {
    let (mut params, mut inputs) = (params.clone(), valid_inputs::<D>(params, ev, &mut Vec::new()));
    D::make_steady(&mut params, &mut inputs);
    D::normalize(&mut params);
    (params, inputs)
}

/// Returns the link of the sample for these settings and interventions.
fn sample_link<D: Diagram>(params: &D::Params, ev: &str) -> String {
    let (params, inputs) = steady_scenario::<D>(params, ev);
    let mut pairs = params.to_pairs();
    pairs.retain(|(id, _)| D::ENTRY.seed().is_none_or(|seed| seed.id != id));
    let ev = D::notation(&params).write_all(&inputs);
    Link { diagram: D::ENTRY.id.to_owned(), pairs, ev, ..Link::default() }.to_string()
}

/// Plans the curve of the parameter at `index`. The curve leaves out the values that the other
/// settings rule out, such as a quorum that is larger than the cluster.
fn plan_curve<D: Diagram>(params: &D::Params, ev: &str, index: usize) -> SliderCurve {
    let (spec, present) = (&D::Params::SPECS[index], params.get(index));
    let mut values = grid::values(spec);
    if let (Err(position), true) = (values.binary_search(&present), present <= spec.max) {
        values.insert(position, present);
    }
    let point = |value| {
        let mut changed = params.clone();
        changed.set(index, value);
        D::propagate_change(params, &mut changed);
        D::normalize(&mut changed);
        let is_possible = changed.get(index) == value;
        is_possible.then(|| CurvePoint { value, link: sample_link::<D>(&changed, ev) })
    };
    SliderCurve { spec, present, points: values.into_iter().filter_map(point).collect() }
}

impl<D: Diagram> LiveFigure<D> {
    /// Returns the reader's own settings and interventions. They differ from those of the shown
    /// run while a sampled run replaces a script.
    pub(super) fn reader_scenario(&self) -> (&D::Params, String) {
        match &self.script {
            Some(script) => (&script.params, script.ev.clone()),
            None => (&self.params, D::notation(&self.params).write_all(self.run.inputs())),
        }
    }

    fn plan_curves(&self) -> Option<CurvePlan> {
        let (params, ev) = self.reader_scenario();
        let measure = D::MEASURE?(params);
        let applies = |spec: &Spec| spec.applies(|id| params.text(id));
        let index = |id: &str| {
            let specs = D::Params::SPECS;
            specs.iter().position(|spec| spec.id == id && grid::is_slider(spec) && applies(spec))
        };
        let indices: Vec<usize> = match &self.sliders.chosen {
            Some(ids) => ids.iter().filter_map(|id| index(id)).collect(),
            None => D::ENTRY.controls.iter().filter_map(|id| index(id)).collect(),
        };
        let curves = indices.into_iter().map(|index| plan_curve::<D>(params, &ev, index)).collect();
        // Workers receive only links, so the settings must fit in one.
        self.fits_in_link().then(|| CurvePlan {
            measure,
            present: sample_link::<D>(params, &ev),
            curves,
        })
    }

    /// Returns the curves for the present settings, if the diagram has a measure.
    pub(super) fn current_curves(&mut self) -> Option<&mut Curves> {
        if !self.sliders.is_current {
            self.sliders.is_current = true;
            match (self.plan_curves(), &mut self.sliders.curves) {
                (Some(plan), Some(curves)) => curves.replan(plan),
                (plan, curves) => *curves = plan.map(Curves::new),
            }
        }
        self.sliders.curves.as_mut()
    }

    /// Shows the run with the given seed from the sample of these settings and interventions, at
    /// its decisive moment.
    pub(super) fn show_sampled_run(&mut self, (params, ev): (&D::Params, &str), seed: u32) {
        let (mut params, mut inputs) = steady_scenario::<D>(params, ev);
        set_seed(&mut params, seed.into());
        D::prepare_sampled_run(&self.params, &mut params, &mut inputs);
        let notation = D::notation(&params);
        self.rerun(params.clone(), Some(notation.write_all(&inputs)));
        while self.work(u32::MAX) {}
        // Remove ineffective faults, such as one on a crashed process. They would only cause
        // warnings about the link.
        let code = |input: &InputOf<D::Run>| (notation.write(input), notation.time_of(input));
        let ineffective: Vec<_> = self.run.ineffective_inputs().iter().map(code).collect();
        if !ineffective.is_empty() {
            inputs.retain(|input| !ineffective.contains(&code(input)));
            self.rerun(params, Some(notation.write_all(&inputs)));
            while self.work(u32::MAX) {}
        }
        self.request_seek(self.decisive_time());
    }

    /// Returns the time shortly after the violation that the run's final result reports. A result
    /// that goes on counting, such as failed requests, is clearer in the middle of the run.
    /// Without a violation, the end shows the result best.
    fn decisive_time(&self) -> Time {
        let result_at = |now| {
            let at = RunAt { now, ..self.at() };
            let verdicts = self.diagram.verdicts(at);
            (self.diagram.headline(at, &verdicts, &self.diagram.metrics(at)), verdicts)
        };
        let end = self.end();
        let (result, verdicts) = result_at(end);
        let violation = verdicts
            .iter()
            .find(|it| Some(it.id) == result.verdict && it.status == VerdictStatus::Violated);
        let Some(since) = violation.and_then(|verdict| verdict.since) else { return end };
        let hundredth = Time::us(end.as_us() / 100);
        let early = end.min(since + hundredth * 2);
        let middle = early.max(hundredth * 60);
        if result_at(early).0 == result_at(middle).0 { early } else { middle }
    }
}
