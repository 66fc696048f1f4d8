//! Withdraws the results that an incomplete run does not support.
//!
//! A run is *incomplete* from the time at which a limit of the simulator drops a request, loses a
//! message or stops the run. From then on, no property is known to hold. A violation remains
//! evidence, unless a lost message may have caused it.

use super::Figure;
use crate::run::Overflow;
use crate::{Headline, Tone, Verdict, VerdictStatus, sentences};
use i18n::tr;
use machine::Time;
use params::Warning;

impl Figure {
    /// Returns true if a limit has dropped a request, lost a message or stopped the run by `at`.
    pub fn is_incomplete_at(&self, at: Time) -> bool {
        self.incompleteness(at).is_some()
    }

    /// Returns the sentence that names the limit, if the run is incomplete at the time `at`.
    fn incompleteness(&self, at: Time) -> Option<String> {
        let end = self.computed_until();
        let has_stopped = self.instance.hit_limit() && at >= end;
        let stop = || tr!("The run is incomplete: a size limit stopped it at {end} s.");
        self.losses(at).next().or_else(|| has_stopped.then(stop))
    }

    /// Returns a sentence for each kind of loss to a queue limit up to the time `until`.
    fn losses(&self, until: Time) -> impl Iterator<Item = String> + use<> {
        let Overflow { request, message } = self.instance.overflow();
        let message = message.filter(|at| *at <= until).map(|at| {
            tr!("The run is incomplete: at {at} s, a full queue of the simulator lost a message.")
        });
        let request = request.filter(|at| *at <= until).map(|at| {
            tr!("The run is incomplete: at {at} s, a client with a full queue dropped a request.")
        });
        message.into_iter().chain(request)
    }

    /// Returns the warnings about the losses to queue limits.
    pub(super) fn overflow_warnings(&self) -> Vec<Warning> {
        self.losses(Time::MAX).map(|sentence| Warning::remark("events", sentence)).collect()
    }

    /// Returns true if a limit may have caused a violation that began at `since`, or else by `at`.
    fn may_be_artefact(&self, since: Option<Time>, at: Time) -> bool {
        self.instance.overflow().message.is_some_and(|loss| loss <= since.unwrap_or(at))
    }

    /// Makes each verdict unknown that the run up to the time `at` does not support.
    pub(super) fn supported_verdicts(&self, mut verdicts: Vec<Verdict>, at: Time) -> Vec<Verdict> {
        let Some(reason) = self.incompleteness(at) else { return verdicts };
        let is_unsupported = |it: &&mut Verdict| match it.status {
            VerdictStatus::Holds => true,
            VerdictStatus::Violated => self.may_be_artefact(it.since, at),
            VerdictStatus::Unknown => false,
        };
        for verdict in verdicts.iter_mut().filter(is_unsupported) {
            (verdict.status, verdict.since) = (VerdictStatus::Unknown, None);
            verdict.explanation = sentences(&reason, &verdict.explanation);
        }
        verdicts
    }

    /// Replaces the result of an incomplete run, unless it reports a violation that remains evidence.
    /// `verdicts` are the supported verdicts at the playhead.
    pub(super) fn supported_result(&self, result: Headline, verdicts: &[Verdict]) -> Headline {
        let Some(reason) = self.incompleteness(self.now()) else { return result };
        let since =
            verdicts.iter().find(|it| Some(it.id) == result.verdict).and_then(|it| it.since);
        if result.tone == Tone::Violated && !self.may_be_artefact(since, self.now()) {
            return result;
        }
        Headline::new(Tone::Measured, tr!("Incomplete run"), reason)
    }
}
