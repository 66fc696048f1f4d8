//! Applies a reader's change of settings, so that the scene stays and its outcome is on screen.

use super::any_params::Params;
use super::experiment::resting_time;
use super::pending_seek::EAGER_SLICES;
use super::script::{Script, without_faults};
use super::stretch::Stretched;
use super::{Figure, SLICE};
use crate::Adjustment;
use crate::diagram::Preserved;
use crate::link_inputs::removal_warning;
use i18n::tr;
use machine::Time;
use params::{Link, Warning};
use std::rc::Rc;

/// The scenario before the first of several consecutive moves of one control. Each move starts from
/// it, so that the positions in between leave no trace in other settings.
pub struct Origin {
    /// The ids of the parameters that the control sets.
    ids: Vec<String>,
    params: Params,
    ev: String,
}

/// The position of the playhead in a script.
#[derive(Clone, Copy)]
pub struct Playhead {
    /// The time that the reader chose to look at, before the script was stretched.
    chosen: Time,
    /// The time that is shown in its place.
    shown: Time,
}

/// The way in which a reader has changed the settings.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ChangeSource {
    /// A control, an author's phrase or the keys of a typed link.
    Control,
    /// A menu item or a gesture.
    Action,
}

impl Figure {
    /// Applies a reader's change of settings. See [`Figure::adjust`].
    pub(super) fn adjust_settings(
        &mut self,
        pairs: &[(String, String)],
        source: ChangeSource,
    ) -> Adjustment {
        if self.keeps_times || !self.timing.allows_stretching() {
            self.forget_script();
            let warning = self.change(pairs, None).err();
            self.is_adjusted |= self.timing.pair.is_none();
            let moment = self.timing.scenario.as_ref().map(|_| self.requested_time());
            return Adjustment { warning, moment };
        }
        (self.is_adjusted, self.is_sampled) = (true, false);
        let before = self.requested_time();
        let ids: Vec<_> = pairs.iter().map(|(id, _)| id.clone()).collect();
        let comparison = self.comparison_before(&ids);
        let origin = self.timing.origin.take().filter(|it| it.ids == ids).unwrap_or_else(|| {
            let (params, ev) = self.reader_scenario();
            Origin { ids, params: params.clone(), ev }
        });
        let (mut params, warning) =
            Self::params_after_further_change(&origin.params, self.reader_scenario().0, pairs);
        if source == ChangeSource::Control {
            params.follow_control(&*origin.params);
        }
        let count = self.instance.input_count();
        self.timing.script = self.adjust_script(&params, source);
        if self.timing.script.is_none() {
            self.forget_script();
            self.adjust_unscripted(params, &origin);
        }
        self.timing.origin = Some(origin);
        self.show_comparison(comparison);
        let removal = removal_warning(count.saturating_sub(self.instance.input_count()));
        let after = self.requested_time();
        Adjustment { warning: warning.or(removal), moment: (after != before).then_some(after) }
    }

    /// Shows the run's script under new settings, and returns that script and the new playhead.
    /// Returns `None`, and leaves the run as it is, unless the run has a script that can stay.
    fn adjust_script(
        &mut self,
        params: &Params,
        source: ChangeSource,
    ) -> Option<(Box<Script>, Playhead)> {
        let (mut script, playhead) = match self.timing.script.take() {
            Some((script, playhead)) => (script, Some(playhead)),
            None => {
                (Box::new(Script::of(&self.params, self.instance.ev(), self.entry.specs)?), None)
            }
        };
        if !params.is_scripted() || params.preserved_since(&*script.params) == Preserved::Nothing {
            return None;
        }
        script.params = params.clone();
        if source == ChangeSource::Control {
            script.follow_control();
        }
        let now = self.requested_time();
        // The earlier choice holds, unless the reader has since moved the playhead.
        let chosen = match (playhead, &self.plan) {
            (Some(playhead), _) if playhead.shown == now => playhead.chosen,
            (_, Some(plan)) => plan.script.original_time(now),
            (_, None) => now,
        };
        let (plan, mut run) = script.plan(chosen)?;
        let original = |at| self.plan.as_ref().map_or(at, |it| it.script.original_time(at));
        script.since = script.since.or(self.since.map(original));
        self.since = script.since.map(|since| plan.script.before_next_step(since));
        self.rerun(plan.params.clone(), Some(plan.script.ev.clone()));
        // The script keeps its opened run, and a figure with a limit of its own needs its own run.
        if let Some(run) = Rc::get_mut(&mut run)
            && self.events == sim::Limits::default().events
        {
            self.instance.take_run(run);
        }
        self.request_seek(if script.is_as_opened() { chosen } else { plan.outcome_at });
        self.plan = Some(plan);
        Some((script, Playhead { chosen, shown: self.requested_time() }))
    }

    /// Changes the settings of a run whose interventions keep their times. The playhead moves to the
    /// finding, unless the run is too long to be computed at once.
    fn adjust_unscripted(&mut self, params: Params, origin: &Origin) {
        if *params == *self.params {
            return;
        }
        // An earlier position of the control may have removed interventions that this one allows.
        let restores_inputs = self.instance.ev() != origin.ev
            && params.preserved_since(&*origin.params) != Preserved::Nothing;
        let now = self.requested_time();
        self.rerun(params, restores_inputs.then(|| origin.ev.clone()));
        let is_computed = (0..EAGER_SLICES).any(|_| !self.work(SLICE));
        let moment = is_computed.then(|| resting_time(&*self.instance, self.computed_until()));
        if let Some(time) = moment.flatten().or(restores_inputs.then_some(now)) {
            self.request_seek(time);
        }
    }

    /// Compares a checked run that has a script and random faults with its run without those
    /// faults, so that a link has the same result as the controls that led to it.
    pub(super) fn judge_linked_script(&mut self) {
        let calm: Params = without_faults(&self.params, self.entry.specs);
        if self.plan.is_some() || *calm == *self.params {
            return;
        }
        let (run, params) = (&*self.instance, self.params.clone());
        self.plan = Script::of(&calm, run.ev(), self.entry.specs).and_then(|mut script| {
            script.judge((params, Stretched::unchanged(run)), run, run.now())
        });
    }

    /// Shows the run of a dot in the view "Many runs". `code` has the slider's value and then the
    /// seed: `loss=4%&seed=3`.
    pub(super) fn show_chosen_run(&mut self, code: &str) -> Result<(), Warning> {
        let (Link { mut pairs, .. }, _warnings) = Link::parse(code);
        let Some(seed) = pairs.pop().and_then(|(_, seed)| seed.parse().ok()) else {
            let message = tr!("The sample has no such run.").to_owned();
            return Err(Warning::adjustment("seed", message));
        };
        let (params, ev) = self.reader_scenario();
        let (params, _) = Self::params_after(params, &pairs);
        self.forget_scenario();
        self.show_sampled_run((&params, &ev), seed);
        (self.is_adjusted, self.is_sampled) = (true, true);
        Ok(())
    }

    /// Makes the shown run the reader's own, so that its times are the original ones from now on.
    pub(super) fn forget_script(&mut self) {
        self.timing.stop_stretching();
        (self.plan, self.is_sampled) = (None, false);
        self.sliders.invalidate();
    }

    /// Like [`Figure::forget_script`], and also ends the run's scenario.
    pub(super) fn forget_scenario(&mut self) {
        self.timing.scenario = None;
        self.forget_script();
    }
}
