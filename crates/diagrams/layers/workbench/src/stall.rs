//! Detects a *stall*: a run in which processes still wait, but nothing can happen any more.
//!
//! In a *livelock*, the processes keep exchanging messages instead, but never finish.

use crate::narration::unsafe_setting;
use crate::{Workbench, ids, list};
use diagram_kit::record::EventKind::{ConnectivityChanged, Held, Released};
use figure::run::Run as _;
use figure::{Cause, Fact, FactKind};
use i18n::tr;
use layers_shared::params::QuorumSize;
use machine::{NodeSet, Time};

/// A run that can never finish.
#[derive(Clone, Copy)]
pub struct Stall {
    /// The time from which nothing changes.
    pub since: Time,
    /// The running honest processes that have not finished.
    waiting: NodeSet,
}

impl Stall {
    /// States that the run can never finish.
    pub fn cause(self) -> Cause {
        let sentence = tr!(
            "No message is in flight, so {names} waits forever."
                | "No message is in flight, so {names} wait forever." % self.waiting.len(),
            names = list(self.waiting)
        );
        Cause::new(
            Fact::new(FactKind::NoMessageInFlight).with("nodes", ids(self.waiting)),
            sentence,
        )
    }
}

impl Workbench<'_> {
    /// Returns the time of the run's last message or fault, if that has passed by `self.now`.
    pub(super) fn quiet_since(self) -> Option<Time> {
        // The frontier is the final state once the run is computed.
        self.run.known_end()?;
        let (record, world) = (self.record(), self.run.frontier());
        let is_of_network = |kind: &_| matches!(kind, ConnectivityChanged | Held(_) | Released(_));
        let changes = record.events.iter().filter(|it| !is_of_network(&it.kind)).map(|it| it.at);
        let since = changes.fold(record.silent_since()?, Time::max);
        // A paused process may have messages that it has not sent or handled yet.
        let has_pause = NodeSet::first(world.size()).iter().any(|it| world.paused(it));
        (since <= self.now && !has_pause).then_some(since)
    }

    /// Returns the stall in which a protocol without timers has ended by `self.now`, if it has.
    pub(super) fn stall(self) -> Option<Stall> {
        if !self.subject().can_stall {
            return None;
        }
        let (since, waiting) = (self.quiet_since()?, self.record().undecided(self.now));
        (!waiting.is_empty() && !self.run.hit_limit()).then_some(Stall { since, waiting })
    }

    /// Returns the setting without which the protocol would have finished, unless another fault could
    /// explain its stall.
    pub(super) fn stall_cause(self) -> Option<Cause> {
        let params = self.params;
        // A broadcast need not finish if its sender is Byzantine.
        if self.has_other_faults()
            || params.quorum == QuorumSize::Small
            || self.subject().needs_honest_sender
        {
            return None;
        }
        self.exceeded_tolerance().or_else(|| self.false_votes_cause())
    }

    /// Returns the missing rule that keeps the run from ending, unless another fault could do so.
    pub(super) fn livelock_cause(self) -> Option<Cause> {
        let has_other_cause = self.has_other_faults()
            || self.params.quorum == QuorumSize::Small
            || self.exceeded_tolerance().is_some();
        (self.subject().livelock_cause)(self).filter(|_| !has_other_cause)
    }

    /// Returns the cause that blames unjustified votes, if the run has counted any.
    pub(super) fn false_votes_cause(self) -> Option<Cause> {
        let sentence = tr!(
            "Votes need no justification, so the false votes of {names} were counted.",
            names = list(self.record().byzantine)
        );
        self.counts_false_votes().then(|| unsafe_setting("justify", &sentence))
    }
}
