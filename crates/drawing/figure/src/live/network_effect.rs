//! Says what a move of the slider for latency, message loss or crashes has done.
//!
//! The runs before and after the move differ only in that setting, so it has caused every difference
//! between them. One sentence states the cause, and a second one follows if the result has changed.
//! Neither has a count or a duration, because a picture shows only a part of its run.

use super::Figure;
use super::experiment::resting_time;
use crate::run::FaultEvent;
use crate::slider_names::Condition;
use crate::{OutcomeKind, sentences};
use i18n::tr;
use machine::Time;
use params::Spec;

/// The facts about a computed run by which the effect of a network slider is described.
pub struct NetworkRun {
    /// The slider's value.
    value: u64,
    /// The number of random losses or of crashes up to the result, if the run records them.
    faults: Option<usize>,
    /// The kind and the plain title of the result.
    result: (OutcomeKind, String),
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
        let shown_at = resting_time(run, at.min(end)).unwrap_or(end);
        let is_counted = |(time, fault): &&(Time, FaultEvent)| {
            let cause = match fault {
                FaultEvent::RandomLoss(_) => Condition::Loss,
                FaultEvent::Crash => Condition::Crashes,
                FaultEvent::ReceiverDown(_) => return false,
            };
            cause == condition && *time <= shown_at
        };
        Some(NetworkRun {
            value: self.params.get(index),
            faults: run.faults().map(|all| all.iter().filter(is_counted).count()),
            result: (kind, headline.lines().0.to_owned()),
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
    let is_raised = after.value > before.value;
    // A difference against the slider's direction comes from chance.
    let counts = before.faults.zip(after.faults);
    let has_followed = counts.is_some_and(|(old, new)| old != new && is_raised == (new > old));
    let cause = match (condition, has_followed, is_raised) {
        (Condition::Latency, _, true) => tr!("Messages now take longer to arrive.").to_owned(),
        (Condition::Latency, _, false) => tr!("Messages now arrive sooner.").to_owned(),
        (Condition::Loss, true, true) => tr!("The network now loses more messages.").to_owned(),
        (Condition::Loss, true, false) => tr!("The network now loses fewer messages.").to_owned(),
        (Condition::Loss, false, _) => tr!("The message loss is {new} instead of {old}."),
        (Condition::Crashes, true, true) => tr!("The run now has more crashes.").to_owned(),
        (Condition::Crashes, true, false) => tr!("The run now has fewer crashes.").to_owned(),
        (Condition::Crashes, false, _) => tr!("Node crashes are set to {new} instead of {old}."),
    };
    let is_same = before.result == after.result;
    Some(if is_same { cause } else { sentences(&cause, tr!("That changes the result.")) })
}
