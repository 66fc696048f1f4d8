//! The recorded causes of the outcome of two-phase commit.
//!
//! The notes record every vote. A process aborts only after a no vote, after another's decision to
//! abort, or on a timeout, so the votes also show which aborts a timeout has caused.

use super::atomic_commit::{COMMIT, COORDINATOR, NO};
use super::nodes_of;
use super::phases::{Obstacle, Period};
use crate::{Workbench, ids, list};
use figure::names::node::marked;
use figure::{Cause, Fact, FactKind};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::Bit;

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
    if let Some(&(voted, _)) = bench.votes(NO).first().filter(|_| !no_voters.is_empty()) {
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
