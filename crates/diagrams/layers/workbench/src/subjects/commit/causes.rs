//! The recorded causes of the outcome of two-phase commit.
//!
//! The notes record every vote. A process aborts only after a no vote, after another's decision to
//! abort, or on a timeout, so the votes also show which aborts a timeout has caused. With a manual
//! start, the notes also record every timeout, and a restart can cause an abort too.

use super::atomic_commit::{COMMIT, COORDINATOR, NO};
use super::nodes_of;
use super::phases::{Obstacle, Period};
use crate::{Workbench, ids, list};
use diagram_kit::agreement::EventKind;
use figure::names::node::marked;
use figure::{Cause, Fact, FactKind};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::{Bit, Note};

/// The event that makes a process abort without having received the decision.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Trigger {
    /// A participant has voted no.
    NoVote,
    /// The process has timed out.
    Timeout,
    /// The coordinator has restarted without a stored decision.
    Restart,
}

impl Workbench<'_> {
    /// Returns the trigger of an abort at the time `at`, which is the first or the coordinator's.
    pub(super) fn abort_trigger(self, at: Time, node: NodeId) -> Trigger {
        let events = self.record().state_changes(at);
        let own = events.filter(|event| event.node == node && event.at == at);
        let before = own.take_while(|it| !matches!(it.kind, EventKind::Noted(Note::Decided(_))));
        match before.last().map(|event| &event.kind).filter(|_| self.params.is_manual()) {
            Some(EventKind::Restarted(_)) => Trigger::Restart,
            Some(EventKind::Noted(Note::Suspects(_))) => Trigger::Timeout,
            _ if self.voters(NO, at).is_empty() => Trigger::Timeout,
            _ => Trigger::NoVote,
        }
    }
}

/// Returns the obstacle that blocks participants in these periods.
pub fn obstacle_cause(blocked: &[Period]) -> Option<Cause> {
    let (obstacle, sentence) = match blocked.iter().filter_map(|period| period.obstacle).min()? {
        Obstacle::Crash => ("crash", tr!("The coordinator has crashed.")),
        Obstacle::Pause => ("pause", tr!("The coordinator is paused.")),
        Obstacle::Partition => ("partition", tr!("The link to the coordinator is cut.")),
    };
    let fact = Fact::new(FactKind::CoordinatorUnreachable).with("nodes", ids(nodes_of(blocked)));
    Some(Cause::new(fact.with("fault", obstacle), sentence).rests_on(blocked[0].start))
}

/// Returns the cause of the first decision of the run, or of the coordinator's decision.
pub fn decision_cause(bench: Workbench<'_>, (at, node, value): (Time, NodeId, Bit)) -> Cause {
    let (name, no_voters) = (marked(node), bench.voters(NO, at));
    if value == COMMIT {
        let sentence = tr!("Every participant has voted yes.");
        return Cause::new(Fact::new(FactKind::AllVotedYes), sentence).rests_on(at);
    }
    let trigger = bench.abort_trigger(at, node);
    if trigger == Trigger::Restart {
        let sentence = tr!("The coordinator crashed before it had stored a decision.");
        return Cause::new(Fact::new(FactKind::CoordinatorRestarted), sentence).rests_on(at);
    }
    if let Some(&(voted, _)) = bench.votes(NO).first().filter(|_| trigger == Trigger::NoVote) {
        let sentence = tr!(
            "{names} has voted no, so the transaction cannot commit."
                | "{names} have voted no, so the transaction cannot commit." % no_voters.len(),
            names = list(no_voters)
        );
        let fact = Fact::new(FactKind::VotedNo).with("nodes", ids(no_voters));
        return Cause::new(fact, sentence).rests_on(voted);
    }
    let sentence = if node == COORDINATOR {
        tr!("The timeout of the coordinator expired before all votes had arrived.").to_owned()
    } else {
        tr!("{name} timed out while it waited for the request to prepare.")
    };
    Cause::new(Fact::new(FactKind::TimedOut).with("node", node), sentence).rests_on(at)
}
