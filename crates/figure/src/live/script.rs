//! Keeps the picture meaningful while a reader changes the settings of a scripted scenario.
//!
//! A *script* is a few timed requests. Its *intended outcome* is the one that it has under the
//! network conditions of the opened link. Other conditions can *derail* it, which means that it
//! ends with another outcome: one lost message is enough. After each change, the figure shows:
//!
//! - the script, unless it is derailed. If the outcome merely comes later, the playhead follows it.
//! - otherwise a typical *sampled run*: one of the runs with steady traffic from which the sliders'
//!   curves are computed. The script is kept, and returns once it is no longer derailed.

use super::LiveFigure;
use super::any_params::Params;
use super::instance::Instance;
use crate::{Adjustment, Figure, VerdictStatus};
use machine::Time;
use params::{Link, Spec, Warning};

/// The number of steps from the reader's chosen time to the end, in the search for a late outcome.
const SEARCH_STEPS: u64 = 32;
/// The seed of the sampled run that is shown until the complete sample identifies a typical run.
const FIRST_SEED: u32 = 1;

/// The scripted scenario of the opened link, with the reader's changes to its settings.
pub struct Script {
    /// The settings.
    pub params: Params,
    /// The requests and faults, in the syntax of the link key `ev`.
    pub ev: String,
    /// The settings of the opened link.
    opened: Params,
    /// The playhead after the last change of settings, if there was one.
    playhead: Option<Playhead>,
    /// The most recently computed intended outcomes, as a cache.
    intended: Option<IntendedOutcomes>,
}

/// The position of the playhead in a script.
#[derive(Clone, Copy)]
struct Playhead {
    /// The time that the reader chose to look at.
    chosen: Time,
    /// The time that is shown in its place. It is later if the settings delay the outcome.
    shown: Time,
}

/// The outcomes of the script under `params`, at the time `moment` and at the end.
struct IntendedOutcomes {
    params: Params,
    moment: Time,
    at_moment: Outcome,
    at_end: Outcome,
}

/// The results of a script up to some time.
#[derive(PartialEq)]
struct Outcome {
    request_results: Vec<u64>,
    /// The ids of the violated properties.
    violated: Vec<&'static str>,
}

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

fn outcome(run: &dyn Instance, now: Time) -> Outcome {
    let verdicts = run.verdicts(now).into_iter();
    let violated = verdicts.filter(|it| it.status == VerdictStatus::Violated).map(|it| it.id);
    Outcome { request_results: run.request_results(now), violated: violated.collect() }
}

fn end_of(run: &dyn Instance) -> Time {
    run.known_end().unwrap_or_else(|| run.computed_until())
}

impl Script {
    /// Returns the script of a run. Returns `None` if the run's requests are not scripted, or if
    /// the diagram has no sampled runs that could replace them.
    pub fn of(params: &Params, ev: String) -> Option<Self> {
        (params.measure().is_some() && params.is_scripted() && !ev.is_empty()).then(|| Self {
            params: params.clone(),
            ev,
            opened: params.clone(),
            playhead: None,
            intended: None,
        })
    }

    /// Returns the present settings with the network conditions of the opened link. A fault rate
    /// that the reader has lowered stays low.
    fn intended_params(&self, specs: &[Spec]) -> Params {
        let mut params = self.params.clone();
        for (index, spec) in specs.iter().enumerate() {
            let (opened, present) = (self.opened.get(index), self.params.get(index));
            if self.params.conditions().contains(&spec.id) {
                params.set(index, if spec.fault { opened.min(present) } else { opened });
            }
        }
        params
    }

    /// Returns the first time from `moment` on at which the script has the outcome that was
    /// intended for `moment`, or `moment` itself if the search finds none. Returns `None` if the
    /// settings derail the script.
    fn time_of_intended_outcome(&mut self, specs: &[Spec], moment: Time) -> Option<Time> {
        let params = self.intended_params(specs);
        if *params == *self.params {
            return Some(moment);
        }
        let is_cached =
            self.intended.as_ref().is_some_and(|it| *it.params == *params && it.moment == moment);
        if !is_cached {
            // Keep the script if its run is too long to compare.
            let Some(run) = params.complete(&self.ev) else { return Some(moment) };
            let [at_moment, at_end] = [moment, end_of(&*run)].map(|now| outcome(&*run, now));
            self.intended = Some(IntendedOutcomes { params, moment, at_moment, at_end });
        }
        let intended = self.intended.as_ref()?;
        let Some(run) = self.params.complete(&self.ev) else { return Some(moment) };
        let end = end_of(&*run);
        if outcome(&*run, end) != intended.at_end {
            return None;
        }
        let step = end.saturating_sub(moment).as_us() / SEARCH_STEPS;
        let mut times = (0..=SEARCH_STEPS).map(|index| moment + Time::us(step * index));
        Some(times.find(|now| outcome(&*run, *now) == intended.at_moment).unwrap_or(moment))
    }
}

impl LiveFigure {
    /// Applies a reader's change of settings. See [`Figure::adjust`].
    pub(super) fn adjust_settings(&mut self, pairs: &[(String, String)]) -> Adjustment {
        self.is_adjusted = true;
        let Some(mut script) = self.script.take() else { return self.adjust_shown_run(pairs) };
        let (params, value_warning) = Self::params_after(&script.params, pairs);
        let sets_seed = pairs.iter().any(|(id, _)| self.entry.seed().is_some_and(|it| it.id == id));
        let reseeds_sampled_run = sets_seed && self.sampled.is_some();
        if reseeds_sampled_run || !params.is_scripted() {
            // The reader has left the script, so it is not put back.
            return self.adjust_shown_run(pairs);
        }
        script.params = params;

        let time_before = self.requested_time();
        // The earlier choice holds, unless the reader has since moved the playhead in the script.
        let chosen = match script.playhead {
            Some(playhead) if playhead.shown == time_before || self.sampled.is_some() => {
                playhead.chosen
            }
            _ => time_before,
        };
        let mut removal_warning = None;
        if let Some(shown) = script.time_of_intended_outcome(self.entry.specs, chosen) {
            removal_warning = self.show_script(&mut script, shown);
            script.playhead = Some(Playhead { chosen, shown });
        } else {
            self.show_typical_run(&script);
            script.playhead = Some(Playhead { chosen, shown: chosen });
        }
        self.script = Some(script);
        self.sliders.invalidate();

        let time_after = self.requested_time();
        Adjustment {
            warning: value_warning.or(removal_warning),
            moment: (time_after != time_before).then_some(time_after),
        }
    }

    /// Applies a change directly to the shown run, which from then on is the reader's own.
    fn adjust_shown_run(&mut self, pairs: &[(String, String)]) -> Adjustment {
        self.sampled = None;
        Adjustment { warning: self.change(pairs, None).err(), moment: None }
    }

    /// Shows the script at `time`, unless it is already shown with its settings. Returns a warning
    /// if those settings have removed interventions.
    fn show_script(&mut self, script: &mut Script, time: Time) -> Option<Warning> {
        let replaces_sampled_run = self.sampled.take().is_some();
        if !replaces_sampled_run && *script.params == *self.params {
            return None;
        }
        let restored_ev = replaces_sampled_run.then(|| script.ev.clone());
        let removal_warning = self.rerun(script.params.clone(), restored_ev);
        self.request_seek(time);
        // The script keeps only the interventions that remain.
        script.ev = self.instance.ev();
        removal_warning
    }

    /// Shows a sampled run in place of a derailed script.
    fn show_typical_run(&mut self, script: &Script) {
        let seed = if let Some(Sampled::Typical(seed)) = self.sampled { seed } else { FIRST_SEED };
        self.show_sampled_run((&script.params, &script.ev), seed);
        self.sampled = Some(Sampled::Typical(seed));
    }

    /// Replaces the sampled run that is shown instead of a script, if the complete sample shows
    /// that the run is not typical. Returns true if it was replaced.
    pub(super) fn replace_untypical_run(&mut self) -> bool {
        let Some(Sampled::Typical(shown_seed)) = self.sampled else { return false };
        let typical = self.current_curves().and_then(|curves| curves.typical_seed(shown_seed));
        let Some(seed) = typical.filter(|seed| *seed != shown_seed) else { return false };
        let (params, ev) = self.reader_scenario();
        self.show_sampled_run((&params.clone(), &ev), seed);
        self.sampled = Some(Sampled::Typical(seed));
        true
    }

    /// Shows the run of a dot in the view "Many runs". `code` has the slider's value and then the
    /// seed: `loss=4%&seed=3`.
    pub(super) fn show_chosen_run(&mut self, code: &str) -> Result<(), Warning> {
        let (Link { mut pairs, .. }, _warnings) = Link::parse(code);
        let Some(seed) = pairs.pop().and_then(|(_, seed)| seed.parse().ok()) else {
            let message = "The sample has no such run.".to_owned();
            return Err(Warning { key: "seed".to_owned(), message });
        };
        let (params, ev) = self.reader_scenario();
        let (params, _) = Self::params_after(params, &pairs);
        let now = self.now();
        self.show_sampled_run((&params, &ev), seed);
        if let Some(script) = &mut self.script {
            script.params = params;
            script.playhead.get_or_insert(Playhead { chosen: now, shown: now });
        }
        self.sampled = Some(Sampled::Chosen);
        self.is_adjusted = true;
        Ok(())
    }

    /// Discards the script, so that no later change of settings replaces the shown run.
    pub(super) fn forget_script(&mut self) {
        (self.script, self.sampled) = (None, None);
        self.sliders.invalidate();
    }
}
