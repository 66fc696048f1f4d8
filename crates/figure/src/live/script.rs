//! Keeps the picture meaningful while a reader changes the settings of a scripted scenario.
//!
//! A script is a few timed requests, so one lost message can derail it. After each change, the
//! script is compared with the same script under the network conditions that it was written for.
//! If the outcomes differ, a typical run of the sample replaces the script until they agree again.

use super::LiveFigure;
use crate::curves::sampling::{CompletedRun, EVENTS_MAX};
use crate::diagram::{Diagram, RunAt, RunPlan};
use crate::link_inputs::valid_inputs;
use crate::run::{Notation, Run};
use crate::{Adjustment, Figure, VerdictStatus};
use machine::Time;
use params::{Link, Parameters, Warning};

/// The number of times between the script's moment and the end at which a late outcome is sought.
const LATER_MOMENTS: u64 = 32;

/// The scripted scenario of the opened link, with the reader's changes to its settings.
pub struct Script<D: Diagram> {
    /// The settings.
    pub params: D::Params,
    /// The requests and faults.
    pub ev: String,
    /// The settings of the opened link.
    opened: D::Params,
    /// The time that the reader chose to look at, and the time that is shown in its place.
    moment: Option<(Time, Time)>,
    /// The last settings and time for which the intended outcomes were computed, with the outcomes
    /// at that time and at the end.
    intended: Option<(D::Params, Time, [Outcome; 2])>,
}

/// The results of a script's requests, and the ids of the violated properties.
type Outcome = (Vec<u64>, Vec<&'static str>);

/// The reason why the figure shows a sampled run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sampled {
    /// The settings have derailed the script. The field is the seed of the typical run.
    Typical(u32),
    /// The reader has chosen the run in the view "Many runs".
    Chosen,
}

impl Sampled {
    /// Returns the note that explains the sampled run to the reader.
    pub fn note(self) -> &'static str {
        match self {
            Self::Typical(_) => "These settings disturb the example, so this is a typical run.",
            Self::Chosen => "This is one of the runs that were sampled for the curve.",
        }
    }
}

fn outcome<D: Diagram>(run: &CompletedRun<'_, D>, now: Time) -> Outcome {
    let at = RunAt { now, ..run.at_end() };
    let verdicts = run.diagram.verdicts(at).into_iter();
    let violated = verdicts.filter(|it| it.status == VerdictStatus::Violated).map(|it| it.id);
    (run.diagram.request_results(at), violated.collect())
}

impl<D: Diagram> Script<D> {
    /// Returns the script of a run, or `None` if the run's requests are not scripted.
    pub fn of(params: &D::Params, ev: String) -> Option<Self> {
        (D::MEASURE.is_some() && D::is_scripted(params) && !ev.is_empty()).then(|| Self {
            params: params.clone(),
            ev,
            opened: params.clone(),
            moment: None,
            intended: None,
        })
    }

    fn run<'a>(&self, params: &'a D::Params) -> Option<CompletedRun<'a, D>> {
        let inputs = valid_inputs::<D>(params, &self.ev, &mut Vec::new());
        CompletedRun::of(RunPlan { params, inputs, events: EVENTS_MAX })
    }

    /// Returns the present settings with the network conditions of the opened link. A fault rate
    /// that the reader has lowered stays low.
    fn intended_params(&self) -> D::Params {
        let mut params = self.params.clone();
        for (index, spec) in D::Params::SPECS.iter().enumerate() {
            let (opened, present) = (self.opened.get(index), self.params.get(index));
            if D::CONDITIONS.contains(&spec.id) {
                params.set(index, if spec.fault { opened.min(present) } else { opened });
            }
        }
        params
    }

    /// Returns the first time from `moment` on at which the script has the outcome that was
    /// intended for `moment`. Returns `None` if the settings derail the script.
    fn time_of_intended_outcome(&mut self, moment: Time) -> Option<Time> {
        let params = self.intended_params();
        if params == self.params {
            return Some(moment);
        }
        if self.intended.as_ref().is_none_or(|cached| (&cached.0, cached.1) != (&params, moment)) {
            // Keep the script if its run is too long to compare.
            let Some(run) = self.run(&params) else { return Some(moment) };
            let outcomes = [moment, run.at_end().now].map(|now| outcome(&run, now));
            self.intended = Some((params, moment, outcomes));
        }
        let (_, _, [at_moment, at_end]) = self.intended.as_ref()?;
        let Some(run) = self.run(&self.params) else { return Some(moment) };
        let end = run.at_end().now;
        if outcome(&run, end) != *at_end {
            return None;
        }
        let step = end.saturating_sub(moment).as_us() / LATER_MOMENTS;
        let mut times = (0..=LATER_MOMENTS).map(|index| moment + Time::us(step * index));
        Some(times.find(|now| outcome(&run, *now) == *at_moment).unwrap_or(moment))
    }
}

impl<D: Diagram> LiveFigure<D> {
    /// Applies a reader's change of settings. See [`Figure::adjust`].
    pub(super) fn adjust_settings(&mut self, pairs: &[(String, String)]) -> Adjustment {
        self.is_adjusted = true;
        let Some(mut script) = self.script.take() else {
            self.sampled = None;
            return Adjustment { warning: self.change(pairs, None).err(), moment: None };
        };
        // A change of the seed or the workload applies to the shown run, and discards the script.
        let (params, warning) = Self::changed(&script.params, pairs);
        let sets_seed = pairs.iter().any(|(id, _)| D::ENTRY.seed().is_some_and(|it| it.id == id));
        if !D::is_scripted(&params) || (sets_seed && self.sampled.is_some()) {
            return self.adjust_settings(pairs);
        }
        script.params = params;
        let now = self.pending_seek.unwrap_or_else(|| self.now());
        let moment = match script.moment {
            Some((chosen, shown)) if shown == now || self.sampled.is_some() => chosen,
            _ => now,
        };
        let mut removal = None;
        if let Some(time) = script.time_of_intended_outcome(moment) {
            let ev = self.sampled.take().map(|_| script.ev.clone());
            if ev.is_some() || script.params != self.params {
                removal = self.rerun(script.params.clone(), ev);
                self.request_seek(time);
                // The change may have removed interventions.
                script.ev = D::notation(&self.params).write_all(self.run.inputs());
            }
            script.moment = Some((moment, time));
        } else {
            let seed = if let Some(Sampled::Typical(seed)) = self.sampled { seed } else { 1 };
            self.show_sampled_run((&script.params, &script.ev), seed);
            self.sampled = Some(Sampled::Typical(seed));
            script.moment = Some((moment, moment));
        }
        self.script = Some(script);
        self.sliders.invalidate();
        let shown = self.pending_seek.unwrap_or_else(|| self.now());
        Adjustment { warning: warning.or(removal), moment: (shown != now).then_some(shown) }
    }

    /// Replaces the sampled run that is shown instead of a script, if the complete sample shows
    /// that the run is not typical. Returns true if it was replaced.
    pub(super) fn replace_untypical_run(&mut self) -> bool {
        let Some(Sampled::Typical(shown)) = self.sampled else { return false };
        let typical = self.current_curves().and_then(|curves| curves.typical_seed(shown));
        let Some(seed) = typical.filter(|seed| *seed != shown) else { return false };
        let (params, ev) = self.reader_scenario();
        self.show_sampled_run((&params.clone(), &ev), seed);
        self.sampled = Some(Sampled::Typical(seed));
        true
    }

    /// Shows the run of a dot in the view "Many runs". See [`crate::Action::Sample`].
    pub(super) fn show_chosen_run(&mut self, code: &str) -> Result<(), Warning> {
        let mut pairs = Link::parse(code).0.pairs;
        let Some(seed) = pairs.pop().and_then(|(_, seed)| seed.parse().ok()) else {
            let message = "The sample has no such run.".to_owned();
            return Err(Warning { key: "seed".to_owned(), message });
        };
        let (params, ev) = self.reader_scenario();
        let (params, _) = Self::changed(params, &pairs);
        let now = self.now();
        self.show_sampled_run((&params, &ev), seed);
        if let Some(script) = &mut self.script {
            script.params = params;
            script.moment.get_or_insert((now, now));
        }
        (self.sampled, self.is_adjusted) = (Some(Sampled::Chosen), true);
        Ok(())
    }

    /// Discards the script, so that no later change of settings replaces the shown run.
    pub(super) fn forget_script(&mut self) {
        (self.script, self.sampled) = (None, None);
        self.sliders.invalidate();
    }
}
