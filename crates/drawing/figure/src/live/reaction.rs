//! Decides the playhead and the playback after a reader's change.
//!
//! A page passes each [`Change`] to [`Figure::react`], together with the state of its playback, and
//! carries out the [`Reaction`]. The page itself knows nothing about timing.
//!
//! A *cycle* is the part of the run that a bare, paired or repeating figure plays
//! ([`Figure::cycle`]). The page moves such a figure to its outcome once the run is computed.
//!
//! Other figures can *replay* a change of settings, from [`Figure::replay_start`] to the new result.
//! A choice replays by itself. A slider stays on the result, so that dragging compares outcomes.

use super::Figure;
use super::any_params::Params;
use super::experiment::resting_time;
use super::settings::replaces_inputs;
use crate::diagram::Preserved;
use crate::{Action, Adjustment, Clock};
use machine::Time;
use params::{Kind, Link, Warning};
use serde::Serialize;

/// A reader's change to a figure. Ids and values are in link syntax.
#[derive(Clone, Copy, Debug)]
pub enum Change<'a> {
    /// A parameter's id and its new value. The interventions keep their times, unless the run has a
    /// scenario.
    Setting(&'a str, &'a str),
    /// A parameter's id and the value to which its control has moved. See [`Figure::adjust`].
    Control(&'a str, &'a str),
    /// The query of a phrase in an author's prose. See [`Figure::apply_phrase`].
    Phrase(&'a str),
    /// The action of a menu item or of a gesture.
    Action(&'a Action),
}

/// The party that directs the playhead. If several apply, the last of this list directs it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename_all = "kebab-case"))]
pub enum Director {
    /// The reader, whose changes of a control lead to replays.
    #[default]
    Reader,
    /// An author, for example with a story or a shared clock.
    Author,
    /// A task, which is about the times of its own run.
    Task,
    /// The cycle of a bare, paired or repeating figure.
    Cycle,
}

/// The state of a page's playback just before a change.
#[derive(Clone, Copy, Debug, Default)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PlaybackState {
    /// The time that the page shows or is seeking.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub moment: Time,
    /// Like `moment`, but a run that ends too early does not lower it.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub intended_moment: Time,
    /// True while the figure plays.
    pub is_playing: bool,
    /// True if the moment is a preview, such as an example's opening.
    pub is_preview: bool,
    /// True if the picture does not depend on the playhead.
    pub is_timeless: bool,
    /// The party that directs the playhead.
    pub director: Director,
    /// True if the reader prefers reduced motion.
    pub reduces_motion: bool,
    /// True if the change belongs to the same gesture as the previous one, such as a slider's drag.
    pub continues_gesture: bool,
}

impl PlaybackState {
    fn has_cycle(self) -> bool {
        self.director == Director::Cycle
    }
}

/// The playhead and the playback after a change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Reaction {
    /// The problem with the change, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub warning: Option<Warning>,
    /// True if an action was not possible. Only the warning then applies.
    pub is_refused: bool,
    /// The time at which the page continues in the changed run.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub moment: Time,
    /// True if the picture glides from the earlier settings to the new ones.
    pub glides: bool,
    /// True if the page shows that moment and its caption at once, before it obeys the command.
    pub shows_at_once: bool,
    /// The playback that follows.
    pub command: PlaybackCommand,
}

/// An instruction to a page's playback. With reduced motion, no command starts to play.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", content = "time", rename_all = "kebab-case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum PlaybackCommand {
    /// The figure stays paused, or goes on playing.
    #[default]
    Keep,
    /// Moves the playhead to a time, and keeps the caption.
    Show(#[cfg_attr(feature = "types", ts(type = "number"))] Time),
    /// Moves the playhead to a time as a reader would, so that the caption narrates it.
    Seek(#[cfg_attr(feature = "types", ts(type = "number"))] Time),
    /// Plays from the reaction's moment.
    Play,
    /// Moves the playhead to a time, and plays from there.
    Replay(#[cfg_attr(feature = "types", ts(type = "number"))] Time),
    /// Plays until the [consequence](crate::Narration::consequence) of the reaction's moment.
    PlayToConsequence,
    /// Plays until the run's [representative time](Figure::representative_time).
    PlayToRepresentativeTime,
    /// Continues the new cycle from the reaction's moment.
    ContinueCycle,
    /// Plays the new cycle from its start.
    RestartCycle,
    /// Stays on the reaction's moment. Play then starts at [`Figure::replay_start`].
    OfferReplay,
    /// Plays from [`Figure::replay_start`] to the reaction's moment, once the run is computed.
    ReplayToResult,
}

/// The facts from before a change, on which the reaction depends.
struct Before {
    playback: PlaybackState,
    was_at_end: bool,
    had_scenario: bool,
    event_count: u64,
}

/// Returns the time from which the settings of an action replay the run, if they name one.
fn replay_time(action: &Action) -> Option<Time> {
    let Action::Set(query) = action else { return None };
    Link::parse(query).0.moment.map(Time::us)
}

/// Returns the ids of the parameters that a change sets, if it is the change of a control. The
/// control may be a button or a part of the picture.
fn controlled_ids(change: Change<'_>) -> Option<Vec<String>> {
    match change {
        Change::Control(id, _) => Some(vec![id.to_owned()]),
        Change::Action(Action::Set(query)) if !replaces_inputs(query) => {
            let (Link { pairs, moment, .. }, _) = Link::parse(query);
            moment.is_none().then(|| pairs.into_iter().map(|(id, _)| id).collect())
        }
        _ => None,
    }
}

impl Figure {
    /// Applies a reader's change, and decides the playhead and the playback that follow it.
    pub fn react(&mut self, change: Change<'_>, playback: PlaybackState) -> Reaction {
        self.is_dragged = playback.continues_gesture;
        let can_replay = playback.director == Director::Reader && !playback.is_timeless;
        if let Some(ids) = controlled_ids(change).filter(|_| can_replay) {
            return self.react_with_replay(change, &ids, playback);
        }
        if !matches!(change, Change::Action(Action::ChangeView(_) | Action::Seek(_))) {
            self.earlier_outcomes = None;
        }
        self.react_at_playhead(change, playback)
    }

    /// Applies the change of a control that sets the parameters `ids`, and starts or offers its replay.
    fn react_with_replay(
        &mut self,
        change: Change<'_>,
        ids: &[String],
        playback: PlaybackState,
    ) -> Reaction {
        let is_choice = self.entry.specs.iter().any(|spec| {
            matches!(spec.kind, Kind::Choice(_) | Kind::Switch)
                && ids.iter().any(|id| id == spec.id)
        });
        // A drag is compared with the run before it, and not with its previous position.
        if !playback.continues_gesture {
            self.earlier_outcomes = self.outcome_kinds();
        }
        let earlier: Params = self.params.clone();
        let reaction = self.react_at_playhead(change, playback);
        let result = match reaction.command {
            _ if *self.params == *earlier => return reaction,
            PlaybackCommand::Keep if playback.is_playing => self.requested_time(),
            PlaybackCommand::Keep => reaction.moment,
            PlaybackCommand::Show(time) => time,
            // A run that counts steps and has no result already plays.
            _ => return reaction,
        };
        let is_new_run = self.params.preserved_since(&*earlier) != Preserved::Run;
        // A main choice can give the same run another episode, as a failure detector does.
        let is_main = ids.iter().any(|id| self.entry.controls.contains(&id.as_str()));
        if is_choice && (is_new_run || is_main) && !playback.reduces_motion {
            // A playhead in the middle of a playback may not have reached the result yet.
            let finding = playback.is_playing.then(|| resting_time(&*self.instance, result));
            let Some(moment) = finding.unwrap_or(Some(result)) else { return reaction };
            let command = PlaybackCommand::ReplayToResult;
            Reaction { moment, command, shows_at_once: false, ..reaction }
        } else if playback.is_playing {
            reaction
        } else {
            Reaction { moment: result, command: PlaybackCommand::OfferReplay, ..reaction }
        }
    }

    /// Applies a change, and continues at the playhead or at the new result.
    fn react_at_playhead(&mut self, change: Change<'_>, playback: PlaybackState) -> Reaction {
        let before = Before {
            playback,
            was_at_end: playback.moment >= self.end(),
            had_scenario: self.timing.scenario.is_some(),
            event_count: self.event_count(),
        };
        let change = match change {
            // A scenario has no times to keep, because every change performs it again.
            Change::Setting(id, text) if before.had_scenario => Change::Control(id, text),
            other => other,
        };
        let link = matches!(change, Change::Action(_)).then(|| self.link(false));
        let Adjustment { warning, moment: outcome } = self.apply_change(change);
        // A change of settings can take effect and still have a warning.
        if warning.is_some() && link.is_some_and(|link| link == self.link(false)) {
            let moment = playback.moment;
            return Reaction { warning, is_refused: true, moment, ..Reaction::default() };
        }
        let moment = self.moment_after(change, outcome, &before);
        let glides = self.counts_steps()
            && match change {
                Change::Setting(..) | Change::Control(..) => !before.had_scenario,
                Change::Action(Action::Set(_)) => !playback.has_cycle(),
                Change::Action(_) | Change::Phrase(_) => false,
            };
        let shows_at_once =
            glides && !playback.has_cycle() && !matches!(change, Change::Setting(..));
        let explained = shows_at_once.then(|| self.show_explanation(moment, &before)).flatten();
        let command = explained.unwrap_or_else(|| self.command_after(change, moment, &before));
        Reaction { warning, is_refused: false, moment, glides, shows_at_once, command }
    }

    /// Returns true if the run counts steps. So does a scenario of such a diagram, although it has a clock.
    fn counts_steps(&self) -> bool {
        let clock = if self.timing.scenario.is_some() { self.entry.clock } else { self.clock() };
        matches!(clock, Clock::Steps(_))
    }

    /// Changes the run. Only a control's adjustment has a moment, which is that of the new outcome.
    fn apply_change(&mut self, change: Change<'_>) -> Adjustment {
        let result = match change {
            Change::Control(id, text) => return self.adjust(id, text),
            Change::Setting(id, text) => self.set_param(id, text),
            Change::Phrase(query) => self.apply_phrase(query),
            Change::Action(action @ Action::Intervene(_)) => {
                let earlier = self.instance.ev();
                self.apply_action(action).map(|()| self.extend_to_consequence(&earlier))
            }
            Change::Action(action) => self.apply_action(action),
        };
        Adjustment { warning: result.err(), moment: None }
    }

    /// Returns the time at which the page continues. `outcome` is the time to which a control has
    /// moved the playhead.
    fn moment_after(&self, change: Change<'_>, outcome: Option<Time>, before: &Before) -> Time {
        let PlaybackState { moment, intended_moment, is_playing, .. } = before.playback;
        let has_cycle = before.playback.has_cycle();
        // A reader who is watching the run goes on watching.
        let rests = !is_playing && !has_cycle;
        match change {
            Change::Control(..) if self.counts_steps() && !before.had_scenario => {
                outcome.filter(|_| !has_cycle).unwrap_or(moment)
            }
            Change::Control(..) => outcome.filter(|_| rests).unwrap_or(intended_moment),
            // A phrase's own interventions play from their start.
            Change::Phrase(query) if replaces_inputs(query) => {
                if is_playing {
                    Time::ZERO
                } else {
                    moment
                }
            }
            // A scenario or a stretched script has moved the playhead to its outcome.
            Change::Phrase(_) if rests && (before.had_scenario || self.timing.origin.is_some()) => {
                self.requested_time()
            }
            Change::Setting(..) | Change::Phrase(_) => moment,
            Change::Action(action @ Action::Set(_)) => {
                replay_time(action).unwrap_or(if has_cycle { moment } else { self.now() })
            }
            Change::Action(_) => self.now(),
        }
    }

    /// Moves the playhead of a run that counts steps towards `moment`. Returns a command if the
    /// caption there explains the change. The run must then not start to play, because its
    /// narration would replace that caption.
    fn show_explanation(&mut self, moment: Time, before: &Before) -> Option<PlaybackCommand> {
        self.seek(moment.min(self.computed_until()));
        let (caption, explanation) = self.explain_playhead(&*self.instance.outcome(self.now()));
        if caption.is_some_and(|caption| !caption.is_empty()) {
            return Some(PlaybackCommand::Keep);
        }
        let end = PlaybackCommand::Show(self.end());
        explanation.map(|_| if before.was_at_end { end } else { PlaybackCommand::Keep })
    }

    /// Returns the playback that follows a change, from `moment` on.
    fn command_after(&self, change: Change<'_>, moment: Time, before: &Before) -> PlaybackCommand {
        let PlaybackState { is_playing, reduces_motion, .. } = before.playback;
        let has_cycle = before.playback.has_cycle();
        match change {
            Change::Action(action) => self.command_after_action(action, moment, before.playback),
            Change::Phrase(query) if has_cycle && is_playing && replaces_inputs(query) => {
                PlaybackCommand::RestartCycle
            }
            Change::Phrase(_) => PlaybackCommand::Keep,
            // With reduced motion, nothing would play from the start of a replay.
            Change::Control(..) if reduces_motion => PlaybackCommand::Keep,
            Change::Setting(..) | Change::Control(..) => {
                self.restart_of_steps(before).map_or(PlaybackCommand::Keep, PlaybackCommand::Replay)
            }
        }
    }

    /// Returns the time from which a new value of a parameter replays the run, if it does. A reader
    /// who has seen the end of a run that counts steps sees the next run from its beginning.
    fn restart_of_steps(&self, before: &Before) -> Option<Time> {
        let Before { playback, was_at_end, had_scenario, event_count } = *before;
        let saw_end = was_at_end && !playback.is_preview && !playback.has_cycle();
        let is_new_run = self.event_count() != event_count;
        (self.counts_steps() && !had_scenario && saw_end && is_new_run).then_some(Time::ZERO)
    }

    fn command_after_action(
        &self,
        action: &Action,
        moment: Time,
        playback: PlaybackState,
    ) -> PlaybackCommand {
        let (is_intervention, has_own_script) = match action {
            Action::Intervene(_) => (true, false),
            Action::Set(query) => (false, replaces_inputs(query)),
            _ => return PlaybackCommand::Keep,
        };
        let has_consequence = is_intervention || replay_time(action).is_some();
        if playback.has_cycle() && has_consequence {
            return PlaybackCommand::ContinueCycle;
        }
        if playback.has_cycle() || playback.is_timeless {
            return PlaybackCommand::Keep;
        }
        // A run that counts steps plays the steps that the action has added. With reduced motion,
        // it skips to their end, unless a task may need several actions at one step.
        let skips = playback.reduces_motion
            && playback.director != Director::Task
            && moment == playback.moment;
        if self.counts_steps() && is_intervention && skips {
            PlaybackCommand::Seek(self.end())
        } else if moment >= self.end() {
            PlaybackCommand::Keep
        } else if self.counts_steps() {
            PlaybackCommand::Play
        } else if has_consequence {
            PlaybackCommand::PlayToConsequence
        } else if has_own_script && moment == Time::ZERO {
            PlaybackCommand::PlayToRepresentativeTime
        } else {
            PlaybackCommand::Keep
        }
    }
}
