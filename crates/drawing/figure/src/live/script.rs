//! Plans the run of a script under the settings that a reader has chosen.
//!
//! A *script* is a few timed requests and faults. Other settings never replace it, but they can
//! [stretch](super::stretch) its times. Its *intended* outcome is the one that it has without
//! random faults, at the latency of the opened link. The *conditions* of the network can *derail*
//! it, which means that its outcome differs: one lost message is enough.

use super::any_params::Params;
use super::experiment::{Experiment, TestResult, resting_time};
use super::instance::Instance;
use super::stretch::{Factor, LENGTH, ReferenceTimes, Stretched, end_of, with_length};
use crate::curves::grid;
use crate::{Cure, Explanation, Headline, Outcome, Tone};
use i18n::tr;
use machine::Time;
use params::{Kind, Spec};
use std::rc::Rc;

/// The link key of the latency in the diagrams that set it as a duration.
const LATENCY: &str = "lat";

/// The link key of a scene that starts with a stored value. Its steps do not scale with the latency,
/// because such a scene exists to show that the latency changes the outcome.
const STORED: &str = "stored";

/// The number of message delays within which a step can race with the messages of the step before.
const RACE_DELAYS: u64 = 8;

/// The script of the opened link, with the reader's changes to its settings.
pub struct Script {
    /// The settings, with the length of the run before it is stretched.
    pub params: Params,
    /// The steps at their original times, in the syntax of the link key `ev`.
    pub ev: String,
    /// The original start of the picture, which moves with the steps.
    pub since: Option<Time>,
    specs: &'static [Spec],
    opened: Params,
    opened_ev: String,
    opened_run: Rc<dyn Instance>,
    /// The timing of the last reference run, with that run's settings, as a cache.
    timing: Option<(Params, ReferenceTimes)>,
    /// The experiment for the last chosen time, as a cache.
    experiment: Option<(Time, Experiment)>,
    /// The last intended outcome, as a cache.
    intended: Option<Intended>,
}

/// The outcome of a script without the reader's changes to the conditions.
struct Intended {
    params: Params,
    chosen: Time,
    outcome: TestResult,
}

/// A run of a script that is ready to be shown.
#[derive(Clone)]
pub struct Plan {
    /// The settings, with the length that the stretched script needs.
    pub params: Params,
    pub script: Stretched,
    /// The time of the outcome.
    pub outcome_at: Time,
    /// The time from which the run is derailed, if it is.
    derailed_at: Option<Time>,
    /// True if the run still has the intended violation.
    keeps_point: bool,
    /// The settings that restore the intended conditions.
    restoring_settings: Vec<(&'static str, String)>,
}

/// Returns `params` without message loss and random crashes.
pub fn without_faults(params: &Params, specs: &[Spec]) -> Params {
    let mut calm = params.clone();
    for (index, spec) in specs.iter().enumerate() {
        if spec.fault && params.conditions().contains(&spec.id) {
            calm.set(index, 0);
        }
    }
    // A diagram on the world map derives its network from these settings.
    if *calm != **params {
        calm.normalize();
    }
    calm
}

/// Returns the cure that gives the network's conditions these values.
pub fn restoring_cure(settings: Vec<(&'static str, String)>) -> Cure {
    let label = match settings[..] {
        [("loss", _)] => tr!("Remove the message loss"),
        [("crash", _)] => tr!("Stop the crashes"),
        _ => tr!("Restore the network"),
    };
    Cure { label, settings }
}

impl Script {
    /// Returns the script of a run. Returns `None` if the run's requests are not scripted, or if
    /// the run is too long to be repeated for each change.
    pub fn of(params: &Params, ev: String, specs: &'static [Spec]) -> Option<Self> {
        let opened_run =
            (params.is_scripted() && !ev.is_empty()).then(|| params.complete(&ev))??.into();
        let (params, opened) = (params.clone(), params.clone());
        Some(Self {
            params,
            opened_ev: ev.clone(),
            ev,
            since: None,
            specs,
            opened,
            opened_run,
            timing: None,
            experiment: None,
            intended: None,
        })
    }

    /// Lets the diagram adapt the steps to the present settings, after a reader has moved a control.
    pub fn follow_control(&mut self) {
        let ev = self.params.follow_script(&*self.opened, &self.opened_ev);
        if ev != self.ev {
            self.ev = ev;
            self.timing = None;
            self.intended = None;
        }
    }

    /// Returns true if the present settings are those of the opened link.
    pub fn is_as_opened(&self) -> bool {
        *self.params == *self.opened
    }

    /// Returns the present settings, with the opened link's value for each selected parameter.
    fn with_opened(&self, is_selected: impl Fn(&Spec) -> bool) -> Params {
        let mut params = self.params.clone();
        for (index, _) in self.specs.iter().enumerate().filter(|(_, spec)| is_selected(spec)) {
            params.set(index, self.opened.get(index));
        }
        params.normalize();
        params
    }

    /// Returns the opened and the present value of a parameter.
    fn values(&self, id: &str) -> Option<(u64, u64)> {
        let index = self.specs.iter().position(|spec| spec.id == id)?;
        Some((self.opened.get(index), self.params.get(index)))
    }

    /// Computes a whole run, unless it is the opened one.
    fn complete(&self, params: &Params, ev: &str) -> Option<Rc<dyn Instance>> {
        if **params == *self.opened && ev == self.opened_ev {
            return Some(self.opened_run.clone());
        }
        params.complete(ev).map(Rc::from)
    }

    /// Stretches the script for `params`, and computes that run.
    fn run(
        &mut self,
        params: &Params,
        factor: Factor,
    ) -> Option<(Params, Stretched, Rc<dyn Instance>)> {
        // Choices and counts change the script's subject, so the reference run has them too.
        let is_count = |spec: &Spec| matches!(spec.kind, Kind::Count { .. });
        let reference = self.with_opened(|spec| grid::is_slider(spec) && !is_count(spec));
        if self.timing.as_ref().is_none_or(|(known, _)| **known != *reference) {
            let timing = ReferenceTimes::of(&*self.complete(&reference, &self.ev)?);
            self.timing = Some((reference, timing));
        }
        let (_, timing) = self.timing.as_ref()?;
        // One run with the original times is cheaper than the trial runs, and often enough.
        let mut original = (factor == (1, 1)).then(|| self.complete(params, &self.ev)).flatten();
        if let Some(run) = original.take_if(|run| timing.fits(&**run)) {
            return Some((params.clone(), Stretched::unchanged(&*run), run));
        }
        let script = timing.stretch(params, self.specs, factor);
        let (opened_length, length) = self.values(LENGTH)?;
        let is_shortened = length < opened_length;
        let end = if is_shortened { Time::us(length) } else { script.end().max(Time::us(length)) };
        let params = with_length(params, self.specs, end);
        // No step moves if the missing milestones never occur.
        let unmoved = original.filter(|run| script.ev == self.ev && end_of(&**run) == end);
        let run = unmoved.or_else(|| self.complete(&params, &script.ev))?;
        Some((params, script, run))
    }

    /// Returns the intended outcome. `known` is a computed run, which may be the intended one.
    fn intended(
        &mut self,
        (experiment, chosen): (&Experiment, Time),
        known: (&Params, &Stretched, &dyn Instance),
    ) -> Option<&Intended> {
        let conditions = self.params.conditions();
        let params = self.with_opened(|spec| conditions.contains(&spec.id));
        let params = without_faults(&params, self.specs);
        if self.intended.as_ref().is_none_or(|it| *it.params != *params || it.chosen != chosen) {
            let (known_params, known_script, known_run) = known;
            let is_known = *with_length(&params, self.specs, end_of(known_run)) == **known_params;
            let computed = if is_known { None } else { Some(self.run(&params, (1, 1))?) };
            let (script, run) = match &computed {
                Some((_, script, run)) => (script, &**run),
                None => (known_script, known_run),
            };
            let outcome = experiment.outcome_in(run, script);
            self.intended = Some(Intended { params, chosen, outcome });
        }
        self.intended.as_ref()
    }

    /// Plans and computes the run for the present settings. `chosen` is the reader's time in the
    /// opened run. Returns `None` if a run is too long.
    pub fn plan(&mut self, chosen: Time) -> Option<(Plan, Rc<dyn Instance>)> {
        let (waiting, run) = self.plan_with(chosen, (1, 1))?;
        if self.values(STORED).is_some_and(|(opened, _)| opened != 0) {
            return Some((waiting, run));
        }
        // Some steps must happen while a message is in flight, so waiting makes them miss it. They
        // keep their order if all distances change with the latency.
        let latencies = self.values(LATENCY).filter(|(opened, present)| opened != present);
        let steps = self.opened_run.inputs();
        let has_race = |latency| {
            steps.windows(2).any(|pair| pair[1].at - pair[0].at < Time::us(latency * RACE_DELAYS))
        };
        let is_derailed = waiting.derailed_at.is_some() && !waiting.keeps_point;
        let factor = latencies.filter(|(opened, _)| is_derailed && has_race(*opened));
        let scaled = factor.and_then(|(opened, present)| self.plan_with(chosen, (present, opened)));
        Some(scaled.filter(|(plan, _)| plan.derailed_at.is_none()).unwrap_or((waiting, run)))
    }

    fn plan_with(&mut self, chosen: Time, factor: Factor) -> Option<(Plan, Rc<dyn Instance>)> {
        let (params, script, run) = self.run(&self.params.clone(), factor)?;
        Some((self.judge((params, script), &*run, chosen)?, run))
    }

    /// Compares a run of the script, which has the settings `params`, with the intended one.
    pub fn judge(
        &mut self,
        (params, script): (Params, Stretched),
        run: &dyn Instance,
        chosen: Time,
    ) -> Option<Plan> {
        self.experiment.take_if(|(known, _)| *known != chosen);
        let define = || (chosen, Experiment::of(&*self.opened_run, chosen));
        let (experiment, specs) =
            (self.experiment.get_or_insert_with(define).1.clone(), self.specs);
        let intended = self.intended((&experiment, chosen), (&params, &script, run))?;
        let mut outcome = experiment.outcome_in(run, &script);
        let derailed_at = outcome.compare(run, &intended.outcome);
        let outcome_at = resting_time(run, outcome.at).unwrap_or(outcome.at);
        let keeps_point = outcome.keeps_point(&intended.outcome);
        let restoring_settings = specs.iter().enumerate().filter_map(|(index, spec)| {
            let value = intended.params.get(index);
            let differs = params.conditions().contains(&spec.id) && params.get(index) != value;
            differs.then(|| (spec.id, spec.text(value)))
        });
        Some(Plan {
            outcome_at,
            keeps_point,
            derailed_at: derailed_at.map(|at| at.min(outcome_at)),
            restoring_settings: restoring_settings.collect(),
            params,
            script,
        })
    }
}

impl Plan {
    /// Returns the result at `now`. It has no tick if the conditions have prevented the experiment.
    pub fn result(&self, headline: Headline, now: Time) -> Headline {
        let is_prevented = self.derailed_at.is_some_and(|derailed_at| match headline.tone {
            Tone::Holds => headline.verdict.is_some() && now >= derailed_at,
            Tone::Waiting => now >= self.outcome_at,
            Tone::Measured | Tone::Violated => false,
        });
        if is_prevented { Headline { tone: Tone::Measured, ..headline } } else { headline }
    }

    /// Returns true if the result at `now` has lost its tick, and these settings would restore it.
    pub fn needs(&self, settings: &[(&'static str, String)], result: Headline, now: Time) -> bool {
        self.restoring_settings == settings
            && result.tone == Tone::Holds
            && self.result(result, now).tone != Tone::Holds
    }

    /// Returns the explanation of a finding. If the conditions have changed the result, and the
    /// finding has no cure of its own, the cure restores them.
    pub fn explanation(&self, outcome: &dyn Outcome) -> Option<Explanation> {
        let own = outcome.explanation();
        if self.derailed_at.is_none() || self.keeps_point {
            return own;
        }
        let restore = restoring_cure(self.restoring_settings.clone());
        let own = own.unwrap_or_else(|| Explanation { cause: outcome.caption(), cure: None });
        Some(Explanation { cure: own.cure.or(Some(restore)), ..own })
    }
}
