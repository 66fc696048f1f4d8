//! Reports random faults that did not touch the episode, so that their slider does not seem broken.
//!
//! The *control run* has the same settings and interventions, but no random faults. The faults up
//! to the result are *harmless* if they destroyed no key message and left no mark in the main
//! picture, and if the control run has the same events, the same answers to all drawn clients and the
//! same result at about the same times. They are [decisive](super::decisive_faults) if the control
//! run lacks the result.

use super::Figure;
use super::any_params::Params;
use super::experiment::resting_time;
use super::instance::Instance;
use super::script::without_faults;
use crate::run::FaultEvent;
use crate::{Cue, CueKind, Cure, Frame, MilestoneId, MilestoneResult, RunTarget, Tone};
use i18n::tr;
use machine::Time;
use scene::{PlacedPane, Playback, Rect, Scene};

/// The share by which a measured result may differ from that of the control run.
const MAGNITUDE_TOLERANCE: f64 = 0.1;

/// The main picture of a wide page, which has room for every mark.
const WIDE: Frame = Frame { width: 902.0, height: 460.0, view: crate::MAIN_VIEW, zoom: 1.0 };

/// The legend symbol of a lost message.
const LOST: &str = "lost";

/// Returns the cues up to the time `at`, in order, except those that only announce a fault.
fn episode(run: &dyn Instance, at: Time) -> Vec<Cue> {
    let mut cues = run.account(run.computed_until()).narrate();
    cues.retain(|cue| cue.at <= at && !matches!(cue.kind, CueKind::Crash | CueKind::Restart));
    machine::sort_by_key(&mut cues, |cue| cue.at);
    cues
}

/// Returns the faults of a run up to the time `at`.
fn faults(run: &dyn Instance, at: Time) -> impl Iterator<Item = FaultEvent> {
    let all = run.faults().unwrap_or_default().iter();
    all.take_while(move |(time, _)| *time <= at).map(|(_, fault)| *fault)
}

/// Returns true if two runs, each up to its own time, give their clients the same answers. This
/// includes the other runs that their pictures draw.
fn has_same_answers(runs: [(&dyn Instance, Time); 2]) -> bool {
    let [own, control] = runs.map(|(run, at)| {
        let mut answers: Vec<(MilestoneId, MilestoneResult)> = Vec::new();
        for it in run.milestones(at) {
            answers
                .extend(matches!(it.id, MilestoneId::Response(..)).then_some((it.id, it.result)));
        }
        (answers, run.account(at).other_answers())
    });
    // The answers to different clients may change their order.
    own.1 == control.1
        && own.0.len() == control.0.len()
        && own.0.iter().all(|answer| control.0.contains(answer))
}

/// Returns the places at which the main picture marks lost messages at the time `at`.
fn loss_marks(run: &mut dyn Instance, at: Time, panes: &[PlacedPane]) -> Vec<Rect> {
    let mut scene = Scene::default();
    scene.clear(WIDE.width, WIDE.height);
    scene.panes = panes.to_vec();
    run.seek(at);
    run.sync_to_playhead();
    run.draw(WIDE, Playback::PAUSED, &mut scene);
    scene.hits.iter().filter(|hit| hit.symbol == LOST).map(|hit| hit.rect).collect()
}

/// The effect of a run's random faults on its result.
#[derive(Clone)]
pub(super) enum FaultEffect {
    /// The faults are harmless, as this sentence says.
    Harmless(String),
    /// The faults are decisive, as this sentence says. The cure removes them.
    Decisive(&'static str, Cure),
}

/// Returns the sentence about harmless faults.
fn sentence(losses: usize, crashes: usize) -> String {
    match (losses, crashes) {
        (0, 0) => tr!("By chance, no random fault has occurred so far.").to_owned(),
        (_, 0) => tr!("{count} message was lost at random, but it did not matter."
            | "{count} messages were lost at random, but none mattered." % losses),
        (0, _) => tr!("{count} crash occurred, but it did not matter."
            | "{count} crashes occurred, but none mattered." % crashes),
        _ => tr!("Message loss and {count} crash occurred, but neither mattered."
            | "Message loss and {count} crashes occurred, but none mattered." % crashes),
    }
}

impl Figure {
    /// Returns the effect of the random faults, if it is clear. The playhead must be at the moment
    /// of a finding.
    pub(super) fn fault_effect(&self) -> Option<FaultEffect> {
        // The test costs two more runs, so a drag postpones it like any auxiliary work.
        if self.is_dragged && !self.status.is_checked {
            return None;
        }
        let (now, mut cached) = (self.now(), self.status.fault_note.borrow_mut());
        cached.take_if(|(at, _)| *at != now);
        cached.get_or_insert_with(|| (now, self.compare_with_control(now))).1.clone()
    }

    fn compare_with_control(&self, at: Time) -> Option<FaultEffect> {
        let calm = without_faults(&self.params, self.entry.specs);
        // The second run of a pair has random faults of its own.
        if *calm == *self.params || self.timing.pair.is_some() {
            return None;
        }
        let harmless = self.harmless_faults(&calm, at).map(FaultEffect::Harmless);
        harmless.or_else(|| self.decisive_faults(&calm, at))
    }

    fn harmless_faults(&self, calm: &Params, at: Time) -> Option<String> {
        let run = Some(&*self.instance).filter(|run| run.faults().is_some())?;
        let cues = episode(run, at);
        let keys = cues.iter().flat_map(|cue| &cue.key_messages);
        let keys: Vec<RunTarget<'_>> = keys.filter_map(|it| it.target.decode()).collect();
        let is_key = |id| keys.contains(&RunTarget::Message(id));
        if cues.iter().any(|cue| cue.has_fault_remark)
            || faults(run, at).any(|it| matches!(it, FaultEvent::RandomLoss(id) if is_key(id)))
        {
            return None;
        }
        let mut control = calm.complete(&run.ev())?;
        let count = |run| faults(run, at).filter(|it| *it == FaultEvent::Crash).count();
        // The control run has the crashes of the script.
        let crashes = count(run).saturating_sub(count(&*control));
        let losses = faults(run, at).filter(|it| matches!(it, FaultEvent::RandomLoss(_))).count();
        let is_touched = crashes > 0
            && faults(run, at).any(|it| matches!(it, FaultEvent::ReceiverDown(id) if is_key(id)));
        let moment = self.matching_moment(&*control, &cues, at).filter(|_| !is_touched)?;
        // Drawing changes an instance, so a copy of the run is drawn.
        let (_, panes) = self.place_panes(WIDE);
        let marks = loss_marks(&mut *self.params.complete(&run.ev())?, at, &panes);
        // A partition leaves marks in both runs.
        let expected = loss_marks(&mut *control, moment, &panes);
        let is_expected = |mark: &Rect| expected.iter().any(|it| it.overlaps(*mark));
        marks.iter().all(is_expected).then(|| sentence(losses, crashes))
    }

    /// Returns the moment of the control run's result, if that run has the episode `cues`, and this
    /// run's answers and result at the time `at`.
    fn matching_moment(&self, control: &dyn Instance, cues: &[Cue], at: Time) -> Option<Time> {
        // A fault changes the random delays of later messages. A retry costs more than one delay.
        let delays = cues.iter().flat_map(|cue| &cue.key_messages).map(|it| it.ended - it.sent);
        let tolerance = delays.max().unwrap_or_default();
        let is_near = |a: Time, b: Time| a.max(b) - a.min(b) <= tolerance;
        let moment = resting_time(control, control.computed_until().min(at + tolerance));
        let moment = moment.filter(|moment| is_near(*moment, at))?;
        let (own, other) = (self.instance.outcome(at), control.outcome(moment));
        let (headline, other_headline) = (own.headline(), other.headline());
        // Under steady traffic, the numbers in the result's sentence are the episode.
        let has_same_result = own.kind() == other.kind()
            && headline.tone != Tone::Waiting
            && headline.lines() == other_headline.lines()
            && (self.params.is_scripted() || headline == other_headline);
        let magnitudes = own.magnitude().zip(other.magnitude());
        let is_same = |(a, b): (&Cue, &Cue)| {
            a.kind == b.kind && is_near(a.at, b.at) && is_near(a.until.min(at), b.until.min(at))
        };
        let is_match = has_same_result
            && magnitudes.is_none_or(|(a, b)| (a - b).abs() <= MAGNITUDE_TOLERANCE * b)
            && has_same_answers([(&*self.instance, at), (control, moment)])
            && {
                let others = episode(control, moment);
                cues.len() == others.len() && cues.iter().zip(&others).all(is_same)
            };
        is_match.then_some(moment)
    }
}
