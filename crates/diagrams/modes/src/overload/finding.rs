//! Decides the state of the busy server's requests. The result, "Why?" and the narration word it.

use super::params::Load;
use super::run::LoadRun;
use super::sample::{self, Sample, Total};
use super::{narration, report};
use figure::run::Run as _;
use figure::{Headline, Outcome, OutcomeKind, Reason};
use machine::Time;

/// The state of the requests in the last second. An earlier variant takes precedence.
#[derive(Clone, Copy)]
pub enum Finding {
    BreakerOpen,
    Unreachable,
    /// The clients send no new requests.
    Paused,
    /// Requests fail, although the server is reachable.
    Failing,
    /// Requests neither fail nor succeed.
    NoAnswer,
    /// Some requests succeed, while many clients retry.
    Retrying,
    Succeeding,
}

impl Finding {
    /// Returns the finding at the last of `samples`.
    pub fn of(params: &Load, samples: &[Sample]) -> Self {
        match &samples[samples.len() - 1] {
            last if last.breaker_open => Self::BreakerOpen,
            last if !last.conditions.is_reachable() => Self::Unreachable,
            last if last.conditions.load == 0 => Self::Paused,
            last if last.is_failing() => Self::Failing,
            _ if !sample::has_recent(samples, Total::Succeeded) => Self::NoAnswer,
            last if last.has_many_retrying(params) => Self::Retrying,
            _ => Self::Succeeding,
        }
    }
}

/// The finding of a run of the busy server at the time `now`.
pub struct ServerOutcome<'a> {
    run: &'a LoadRun,
    now: Time,
    finding: Finding,
}

impl<'a> ServerOutcome<'a> {
    pub fn of(run: &'a LoadRun, now: Time) -> Self {
        Self { run, now, finding: Finding::of(run.params(), run.samples(now)) }
    }
}

impl Outcome for ServerOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        OutcomeKind::of(&self.finding)
    }

    fn headline(&self) -> Headline {
        report::headline(self.finding, self.run, self.now)
    }

    /// Only the whole chart shows whether the server recovers.
    fn moment(&self) -> Option<Time> {
        self.run.known_end()
    }

    fn reason(&self) -> Option<Reason> {
        Some(narration::reason(self.finding, self.run, self.now))
    }
}
