//! Lengthens a run in which a reader has intervened too late to see the consequence.
//!
//! The *trial* is the same run at twice its length, and the *control run* is the trial without the
//! intervention. The *consequence* is the first outcome that only the trial's narration reports, or
//! else the first such event. The new length is an ordinary setting of the link, so opening a link
//! never lengthens its run.

use super::instance::Instance;
use super::stretch::end_of;
use super::{Figure, SLICE};
use crate::Cue;
use machine::Time;
use params::Kind;

/// The number of parts of a run's length, of which one follows an intervention or its consequence.
const MARGIN_PARTS: u64 = 10;

/// Returns the time of the first of the `cues` after `at` that the `control` run lacks. An outcome
/// precedes other cues.
fn consequence(cues: &[Cue], control: &[Cue], at: Time) -> Option<Time> {
    let is_new = |cue: &&Cue| control.iter().all(|it| (it.at, it.kind) != (cue.at, cue.kind));
    let later = cues.iter().filter(|cue| cue.at > at).filter(is_new);
    later.map(|cue| (!cue.is_outcome, cue.at)).min().map(|(_, at)| at)
}

/// Rounds a number up to two significant digits.
fn rounded_up(number: u64) -> u64 {
    number.next_multiple_of(10_u64.pow(number.max(10).ilog10() - 1))
}

impl Figure {
    /// Makes the run last beyond the consequence of a new intervention at the playhead. `earlier` has
    /// the other interventions, in the syntax of the link key `ev`.
    pub(super) fn extend_to_consequence(&mut self, earlier: &str) {
        let is_length = |spec: &params::Spec| {
            self.entry.lengths.contains(&spec.id) && spec.affects_run(|id| self.params.text(id))
        };
        let Some(index) = self.entry.specs.iter().position(is_length) else { return };
        let at = self.requested_time();
        while self.instance.known_end().is_none() && self.instance.work(SLICE) {}
        if let Some(length) = self.needed_length(index, at, earlier) {
            let spec = &self.entry.specs[index];
            // The length is within its range, and a longer run allows every intervention.
            _ = self.change(&[(spec.id.to_owned(), spec.text(length))], None);
        }
    }

    /// Returns a higher value of the length, which is the parameter `index`, if an intervention at
    /// `at` needs one.
    fn needed_length(&self, index: usize, at: Time, earlier: &str) -> Option<u64> {
        let (spec, end) = (&self.entry.specs[index], end_of(&*self.instance));
        if at <= end / 2 {
            return None;
        }
        let is_count = matches!(spec.kind, Kind::Count { .. });
        let length = self.params.get(index).max(if is_count { 0 } else { end.as_us() });
        let (mut params, doubled) = (self.params.clone(), spec.clamp(length * 2));
        params.set(index, doubled);
        // A run that is too large for a trial only gets the margin.
        let trial = params.complete(&self.instance.ev());
        let trial_end = trial.as_deref().map_or(end * 2, end_of);
        let found = trial.and_then(|trial| {
            consequence(&self.cues_of(&*trial), &self.cues_of(&*params.complete(earlier)?), at)
        });
        let (event, margin) = (found.unwrap_or(at), end / MARGIN_PARTS);
        // A run that has ended by itself does not grow with its length.
        if trial_end <= end || event.max(at + margin) < end {
            return None;
        }
        let missing = (event + margin - end).as_us();
        let added = match is_count {
            true => (missing * (doubled - length)).div_ceil((trial_end - end).as_us()),
            false => missing,
        };
        Some(spec.clamp(rounded_up(length + added).next_multiple_of(spec.step)))
    }

    /// Returns the cues of a whole run. A view has its own if the main picture shows another run.
    fn cues_of(&self, run: &dyn Instance) -> Vec<Cue> {
        let account = run.account(end_of(run));
        let own = (0..self.entry.views.len()).find_map(|view| account.narrate_view(view));
        own.unwrap_or_else(|| account.narrate())
    }
}
