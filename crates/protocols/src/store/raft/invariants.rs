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

pub use ghost::{Ghost, Servers};

use super::{Index, Role, State, Term};
use machine::NodeId;

/// One of the five properties. Its function explains why the given server violates it.
pub type Invariant =
    crate::invariant::Invariant<fn(&Ghost, &dyn Servers, NodeId) -> Option<String>>;

/// Election Safety: a term has at most one leader.
pub const ELECTION_SAFETY: Invariant = Invariant {
    id: "election-safety",
    name: "Election Safety",
    statement: "At most one leader can be elected in a given term.",
    check: election_safety,
};

/// Leader Append-Only: a leader never overwrites or deletes its entries.
pub const LEADER_APPEND_ONLY: Invariant = Invariant {
    id: "leader-append-only",
    name: "Leader Append-Only",
    statement: "A leader never overwrites or deletes entries in its log; it only appends new ones.",
    check: leader_append_only,
};

/// Log Matching: logs with the same term at an index are identical up to that index.
pub const LOG_MATCHING: Invariant = Invariant {
    id: "log-matching",
    name: "Log Matching",
    statement: "If two logs hold an entry with the same index and term, they are identical in all \
               entries up to that index.",
    check: log_matching,
};

/// Leader Completeness: the leader of every later term has every committed entry.
pub const LEADER_COMPLETENESS: Invariant = Invariant {
    id: "leader-completeness",
    name: "Leader Completeness",
    statement: "An entry committed in a term is in the log of the leader of every later term.",
    check: leader_completeness,
};

/// State Machine Safety: all servers apply the same entry at each index.
pub const STATE_MACHINE_SAFETY: Invariant = Invariant {
    id: "state-machine-safety",
    name: "State Machine Safety",
    statement: "If a server has applied an entry at an index, no other server ever applies a \
               different entry at that index.",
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
    /// An explanation for readers.
    pub explanation: String,
}

/// Checks [`ELECTION_SAFETY`]. Returns an explanation if another server has led the term that
/// `node` leads.
pub fn election_safety(ghost: &Ghost, servers: &dyn Servers, node: NodeId) -> Option<String> {
    let state = leader_state(servers, node)?;
    let term = state.term();
    let first_leader = ghost.leader_of(term).filter(|&first_leader| first_leader != node)?;
    let mut explanation = format!("{first_leader} and {node} were both elected in term {term}");
    let double_voter = ghost.lost_disks().find(|(voter, _)| {
        ghost.voted(*voter, term, first_leader) && ghost.voted(*voter, term, node)
    });
    if let Some((voter, _)) = double_voter {
        let first_choice =
            if voter == first_leader { "itself".into() } else { first_leader.to_string() };
        explanation += &format!(
            ": {voter} had voted for {first_choice} in term {term}, forgot it and voted for {node}"
        );
    }
    Some(explanation)
}

/// Checks [`LEADER_APPEND_ONLY`]. Returns an explanation if the leader `node` has changed or
/// deleted an entry since its previous step.
pub fn leader_append_only(ghost: &Ghost, servers: &dyn Servers, node: NodeId) -> Option<String> {
    let state = leader_state(servers, node)?;
    let (last, digest) = ghost.leader_log_end(node, state.term())?;
    let truncated = state.last_index() < last;
    let changed = state.log().digest_at(last).is_some_and(|now| now != digest);
    (truncated || changed).then(|| {
        let term = state.term();
        format!("{node} leads term {term} and no longer holds the log up to {last} that it held")
    })
}

/// Checks [`LOG_MATCHING`]. Returns an explanation if the log of `node` has changed and does not
/// match another server's log.
pub fn log_matching(ghost: &Ghost, servers: &dyn Servers, node: NodeId) -> Option<String> {
    let mine = servers.get(node).filter(|state| !ghost.is_log_unchanged(node, state))?;
    for other in (0..servers.count()).map(NodeId).filter(|&other| other != node) {
        let Some(theirs) = servers.get(other) else { continue };
        let Some((index, term)) = last_common_entry(mine, theirs) else { continue };
        if mine.log().digest_at(index) != theirs.log().digest_at(index) {
            let mut explanation = format!(
                "{node} and {other} both hold an entry {index} of term {term}, but their logs \
                 differ there or before"
            );
            for (server, lost) in ghost.lost_disks().filter(|(_, lost)| lost.term >= term) {
                explanation += &format!("; {server} has lost its disk in term {}", lost.term);
            }
            return Some(explanation);
        }
    }
    None
}

/// Checks [`LEADER_COMPLETENESS`]. Returns an explanation if the leader `node` lacks an entry that
/// was committed in an earlier term.
pub fn leader_completeness(ghost: &Ghost, servers: &dyn Servers, node: NodeId) -> Option<String> {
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
    let entry = describe_entry(ghost, servers, first_missing);
    let mut explanation = format!(
        "{node} leads term {term} without entry {first_missing}{entry}, \
         committed in term {commit_term}"
    );
    let voter_with_lost_disk = ghost.lost_disks().find(|(voter, lost)| {
        lost.last >= first_missing && (*voter == node || ghost.voted(*voter, term, node))
    });
    if let Some((voter, _)) = voter_with_lost_disk {
        explanation += &format!(": {voter} had stored it and lost its disk");
        if voter != node {
            explanation += &format!(", then voted for {node}");
        }
    }
    Some(explanation)
}

/// Checks [`STATE_MACHINE_SAFETY`]. Returns an explanation if `node` has applied a different entry
/// than the one applied earlier at the same index.
pub fn state_machine_safety(ghost: &Ghost, servers: &dyn Servers, node: NodeId) -> Option<String> {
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
    let entry = describe_entry(ghost, servers, index);
    let mut explanation =
        format!("{node} applies an entry {index} other than the one{entry} applied before");
    for (server, lost) in ghost.lost_disks().filter(|(_, lost)| lost.last >= index) {
        explanation +=
            &format!("; {server} had stored that one in term {} and lost its disk", lost.term);
    }
    Some(explanation)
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

/// Formats the command of a committed entry, such as ` (F#3 k0=5)`. Returns an empty string if no
/// server still holds that command.
fn describe_entry(ghost: &Ghost, servers: &dyn Servers, index: Index) -> String {
    let digest = ghost.committed_digest(index);
    (0..servers.count())
        .filter_map(|node| servers.get(NodeId(node)))
        .filter(|state| state.log().digest_at(index) == digest)
        .find_map(|state| state.log().entry(index)?.command)
        .map_or_else(String::new, |command| {
            format!(" ({} k{}={})", command.id, command.key, command.value)
        })
}

#[cfg(test)]
mod tests;
