//! The five safety properties of Raft (thesis figure 3.2), as functions that check a run in
//! progress.
//!
//! A [`Ghost`] observes each server after each of its steps. It records the history that the
//! properties need, such as the leader of each term and the committed entries. The properties
//! assume durable disks. If a server loses its disk, the ghost remembers the contents and mentions
//! the loss when it explains a violation.
//!
//! Logs are compared by *digests*. The digest at an index is a checksum of all entries up to it, so
//! one comparison covers a whole prefix. A digest that is no longer known counts as a match.

mod ghost;
mod witness;

pub use ghost::{Ghost, Servers};
pub use witness::{Finding, Witness};

use super::{Command, Index, Role, State, Term};
use machine::NodeId;

/// One of the five properties. Its function explains why the given server violates it.
pub type Invariant =
    crate::invariant::Invariant<fn(&Ghost, &dyn Servers, NodeId) -> Option<Witness>>;

/// Election Safety: a term has at most one leader.
pub const ELECTION_SAFETY: Invariant =
    Invariant { id: "election-safety", name: "Election Safety", check: election_safety };

/// Leader Append-Only: a leader never overwrites or deletes its entries.
pub const LEADER_APPEND_ONLY: Invariant =
    Invariant { id: "leader-append-only", name: "Leader Append-Only", check: leader_append_only };

/// Log Matching: logs with the same term at an index are identical up to that index.
pub const LOG_MATCHING: Invariant =
    Invariant { id: "log-matching", name: "Log Matching", check: log_matching };

/// Leader Completeness: the leader of every later term has every committed entry.
pub const LEADER_COMPLETENESS: Invariant = Invariant {
    id: "leader-completeness",
    name: "Leader Completeness",
    check: leader_completeness,
};

/// State Machine Safety: all servers apply the same entry at each index.
pub const STATE_MACHINE_SAFETY: Invariant = Invariant {
    id: "state-machine-safety",
    name: "State Machine Safety",
    check: state_machine_safety,
};

/// All five properties, in the order of the thesis.
pub const ALL: [&Invariant; 5] = [
    &ELECTION_SAFETY,
    &LEADER_APPEND_ONLY,
    &LOG_MATCHING,
    &LEADER_COMPLETENESS,
    &STATE_MACHINE_SAFETY,
];

/// A violation of one of the properties.
#[derive(Clone, Debug)]
pub struct Violation {
    /// The violated property.
    pub invariant: &'static Invariant,
    /// The facts that explain the violation.
    pub explanation: Witness,
}

/// Checks [`ELECTION_SAFETY`]. Returns an explanation if another server has led the term that
/// `node` leads.
pub fn election_safety(ghost: &Ghost, servers: &dyn Servers, node: NodeId) -> Option<Witness> {
    let state = leader_state(servers, node)?;
    let term = state.term();
    let first_leader = ghost.leader_of(term).filter(|&first_leader| first_leader != node)?;
    let double_voter = ghost.lost_disks().find(|(voter, _)| {
        ghost.voted(*voter, term, first_leader) && ghost.voted(*voter, term, node)
    });
    let lost_disks = double_voter.map(|(voter, lost)| (voter, lost.term)).into_iter().collect();
    Some(Witness { node, finding: Finding::SecondLeader(first_leader, term), lost_disks })
}

/// Checks [`LEADER_APPEND_ONLY`]. Returns an explanation if the leader `node` has changed or
/// deleted an entry since its previous step.
pub fn leader_append_only(ghost: &Ghost, servers: &dyn Servers, node: NodeId) -> Option<Witness> {
    let state = leader_state(servers, node)?;
    let (last, digest) = ghost.leader_log_end(node, state.term())?;
    let truncated = state.last_index() < last;
    let changed = state.log().digest_at(last).is_some_and(|now| now != digest);
    let finding = Finding::ChangedLog(state.term(), last);
    (truncated || changed).then(|| Witness { node, finding, lost_disks: Vec::new() })
}

/// Checks [`LOG_MATCHING`]. Returns an explanation if the log of `node` has changed and does not
/// match another server's log.
pub fn log_matching(ghost: &Ghost, servers: &dyn Servers, node: NodeId) -> Option<Witness> {
    let mine = servers.get(node).filter(|state| !ghost.is_log_unchanged(node, state))?;
    for other in (0..servers.count()).map(NodeId).filter(|&other| other != node) {
        let Some(theirs) = servers.get(other) else { continue };
        let Some((index, term)) = last_common_entry(mine, theirs) else { continue };
        if mine.log().digest_at(index) != theirs.log().digest_at(index) {
            let lost_disks = ghost.lost_disks().filter(|(_, lost)| lost.term >= term);
            let lost_disks = lost_disks.map(|(server, lost)| (server, lost.term)).collect();
            let finding = Finding::DifferentLogs(other, index, term);
            return Some(Witness { node, finding, lost_disks });
        }
    }
    None
}

/// Checks [`LEADER_COMPLETENESS`]. Returns an explanation if the leader `node` lacks an entry that
/// was committed in an earlier term.
pub fn leader_completeness(ghost: &Ghost, servers: &dyn Servers, node: NodeId) -> Option<Witness> {
    let state = leader_state(servers, node)?;
    let term = state.term();
    let lacks = |index: Index| {
        index > state.last_index()
            || ghost.committed_digest(index).is_some_and(|digest| {
                state.log().digest_at(index).is_some_and(|mine| mine != digest)
            })
    };
    // The last committed index decides. The search for the first only serves the explanation.
    let (last, _) = ghost.committed_before(term).filter(|&(last, _)| lacks(last))?;
    let first_missing = (ghost.window_start()..=last).find(|&index| lacks(index)).unwrap_or(last);
    let commit_term = ghost.commit_term(first_missing).unwrap_or_default();
    let command = committed_command(ghost, servers, first_missing);
    let finding = Finding::MissingEntry { term, index: first_missing, commit_term, command };
    let voter_with_lost_disk = ghost.lost_disks().find(|(voter, lost)| {
        lost.last >= first_missing && (*voter == node || ghost.voted(*voter, term, node))
    });
    let lost_disks = voter_with_lost_disk.map(|(voter, lost)| (voter, lost.term));
    Some(Witness { node, finding, lost_disks: lost_disks.into_iter().collect() })
}

/// Checks [`STATE_MACHINE_SAFETY`]. Returns an explanation if `node` has applied a different entry
/// than the one applied earlier at the same index.
pub fn state_machine_safety(ghost: &Ghost, servers: &dyn Servers, node: NodeId) -> Option<Witness> {
    let state = servers.get(node)?;
    let agrees = |index: Index| match (ghost.committed_digest(index), state.log().digest_at(index))
    {
        (Some(theirs), Some(mine)) => theirs == mine,
        _ => true,
    };
    let commit = state.commit_index().min(ghost.last_committed_index());
    if agrees(commit) {
        return None;
    }
    let index = (ghost.window_start()..=commit).find(|&index| !agrees(index)).unwrap_or(commit);
    let finding = Finding::OtherEntry(index, committed_command(ghost, servers, index));
    let lost_disks = ghost.lost_disks().filter(|(_, lost)| lost.last >= index);
    let lost_disks = lost_disks.map(|(server, lost)| (server, lost.term)).collect();
    Some(Witness { node, finding, lost_disks })
}

fn leader_state(servers: &dyn Servers, node: NodeId) -> Option<&State> {
    servers.get(node).filter(|state| state.role() == Role::Leader)
}

/// Returns the last index at which both logs have an entry of the same term, and that term.
fn last_common_entry(a: &State, b: &State) -> Option<(Index, Term)> {
    let mut index = a.last_index().min(b.last_index());
    while index > 0 {
        let (term_a, term_b) = (a.log().term_at(index)?, b.log().term_at(index)?);
        if term_a == term_b {
            return Some((index, term_a));
        }
        index -= 1;
    }
    None
}

/// Returns the command of a committed entry, if a server still holds it.
fn committed_command(ghost: &Ghost, servers: &dyn Servers, index: Index) -> Option<Command> {
    let digest = ghost.committed_digest(index);
    (0..servers.count())
        .filter_map(|node| servers.get(NodeId(node)))
        .filter(|state| state.log().digest_at(index) == digest)
        .find_map(|state| state.log().entry(index)?.command)
}

#[cfg(test)]
mod tests;
