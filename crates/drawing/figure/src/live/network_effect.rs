//! Says what a move of the slider for latency, message loss or crashes has done.
//!
//! The runs before and after the move differ only in that setting, so it has caused every difference
//! between them. One sentence states the cause, and a second one the effect.

use super::Figure;
use super::experiment::resting_time;
use crate::run::FaultEvent;
use crate::slider_names::Condition;
use crate::{MilestoneResult, OutcomeKind, sentences};
use i18n::tr;
use machine::Time;
use params::Spec;
use scene::number;

/// The result's time must move by more than the later time divided by this number.
const SHIFT_DIVISOR: u64 = 100;

/// The facts about a computed run by which the effect of a network slider is described.
pub struct NetworkRun {
    /// The slider's value.
    value: u64,
    /// The number of random losses or of crashes up to the result, if the run records them.
    faults: Option<usize>,
    /// The number of requests that were refused or timed out up to the result.
    failures: usize,
    /// The kind and the plain title of the result.
    result: (OutcomeKind, String),
    /// The sentence and the caption of the result, which have its numbers.
    details: [String; 2],
    moment: Option<Time>,
}

impl Figure {
    /// Returns the facts about the run whose result is at the time `at`, if `slider` sets a condition
    /// of the network.
    pub(super) fn network_run(&self, slider: &str, at: Time) -> Option<NetworkRun> {
        let index = self.entry.specs.iter().position(|spec| spec.id == slider)?;
        let condition =
            Condition::of(&self.entry.specs[index]).filter(|_| self.status.is_judged)?;
        let (kind, headline) = self.result_from(at)?;
        let (run, end) = (&*self.instance, self.computed_until());
        let moment = resting_time(run, at.min(end));
        let shown_at = moment.unwrap_or(end);
        let is_counted = |(time, fault): &&(Time, FaultEvent)| {
            let cause = match fault {
                FaultEvent::RandomLoss(_) => Condition::Loss,
                FaultEvent::Crash => Condition::Crashes,
                FaultEvent::ReceiverDown(_) => return false,
            };
            cause == condition && *time <= shown_at
        };
        let results = run.milestones(shown_at).into_iter().map(|it| it.result);
        let has_failed = |it: &MilestoneResult| {
            matches!(it, MilestoneResult::Refused | MilestoneResult::TimedOut)
        };
        Some(NetworkRun {
            value: self.params.get(index),
            faults: run.faults().map(|all| all.iter().filter(is_counted).count()),
            failures: results.filter(has_failed).count(),
            result: (kind, headline.lines().0.to_owned()),
            details: [headline.sentence, run.outcome(shown_at).caption()],
            moment,
        })
    }
}

/// Describes the move of the slider `spec` from one run to another, unless it is back at its value.
pub fn describe(spec: &Spec, before: &NetworkRun, after: &NetworkRun) -> Option<String> {
    let condition = Condition::of(spec).filter(|_| before.value != after.value)?;
    let is_spared = condition != Condition::Latency && before.value == 0 && after.faults == Some(0);
    if is_spared && before.result == after.result {
        return Some(tr!("By chance, no random fault has occurred so far.").to_owned());
    }
    let (old, new) = (spec.display(before.value), spec.display(after.value));
    let counts = before.faults.zip(after.faults).filter(|(old, new)| old != new);
    let cause = match (condition, counts) {
        (Condition::Latency, _) => tr!("The latency is {new} instead of {old}."),
        (Condition::Loss, None) => tr!("The message loss is {new} instead of {old}."),
        (Condition::Crashes, None) => tr!("Node crashes are set to {new} instead of {old}."),
        (Condition::Loss, Some((old, count))) => {
            tr!("The network loses {count} message at random instead of {old}."
                | "The network loses {count} messages at random instead of {old}." % count)
        }
        (Condition::Crashes, Some((old, count))) => {
            tr!("The run has {count} crash instead of {old}."
                | "The run has {count} crashes instead of {old}." % count)
        }
    };
    Some(sentences(&cause, &effect(before, after)))
}

/// Returns the sentence about the gravest difference between two runs. A difference against the
/// slider's direction comes from other random delays, so it gets no number.
fn effect(before: &NetworkRun, after: &NetworkRun) -> String {
    let is_raised = after.value > before.value;
    if is_raised && after.failures > before.failures {
        let more = after.failures - before.failures;
        return tr!("That makes {count} more request fail."
            | "That makes {count} more requests fail." % more);
    } else if before.result != after.result {
        return tr!("That changes the result.").to_owned();
    }
    let (old, new) = before.moment.zip(after.moment).unwrap_or_default();
    let shift = old.as_us().abs_diff(new.as_us());
    let duration = number::duration(shift);
    let has_moved = shift > old.max(new).as_us() / SHIFT_DIVISOR && is_raised == (new > old);
    if has_moved && is_raised {
        tr!("The result is the same, but it comes {duration} later.")
    } else if has_moved {
        tr!("The result is the same, but it comes {duration} earlier.")
    } else if before.details == after.details {
        tr!("The result stays the same.").to_owned()
    } else {
        tr!("That changes the details, but not the result.").to_owned()
    }
}
