//! The guarantees of lazy replication, checked after every step. They all hold if every mechanism
//! is enabled.

use super::{LazyReplication, Stamp, State};
use crate::store::client::{Key, OpId};
use machine::NodeId;

/// An invariant whose function explains why the given server violates it.
pub type Invariant =
    crate::invariant::Invariant<fn(&Ghost, &LazyReplication, (NodeId, &State)) -> Option<String>>;

/// Causal order: a server that exposes a value also has its dependencies.
pub const CAUSAL_ORDER: Invariant =
    Invariant { id: "causes-first", name: "causal order", check: causes_first };

/// Timestamp order: a write that starts after another was acknowledged has a later timestamp.
pub const TIMESTAMP_ORDER: Invariant =
    Invariant { id: "later-wins", name: "order of timestamps", check: later_wins };

/// Lasting deletions: a replaced or deleted value never reappears on a server.
pub const LASTING_DELETIONS: Invariant =
    Invariant { id: "never-back", name: "lasting deletions", check: never_back };

/// All three invariants.
pub const ALL: [&Invariant; 3] = [&CAUSAL_ORDER, &TIMESTAMP_ORDER, &LASTING_DELETIONS];

/// Ghost state: the history of a run that the invariants need.
#[derive(Clone, Debug, Default)]
pub struct Ghost {
    /// The last write of each client at each server.
    started: Vec<(NodeId, OpId)>,
    /// The latest timestamp that was acknowledged, by key.
    acknowledged: Vec<(Key, Stamp)>,
    exposed: Vec<Exposed>,
}

/// The last entry that a server held for a key.
#[derive(Clone, Debug)]
struct Exposed {
    node: NodeId,
    key: Key,
    stamp: Stamp,
    /// True if the server has since removed the entry without leaving a tombstone.
    deleted: bool,
}

impl Ghost {
    /// Checks a server's state after a step, and records it. Returns the id of each violated
    /// invariant with an explanation.
    pub fn observe(
        &mut self,
        lazy: &LazyReplication,
        server: (NodeId, &State),
    ) -> Vec<(&'static str, String)> {
        let check =
            |invariant: &Invariant| Some((invariant.id, (invariant.check)(self, lazy, server)?));
        let violations = ALL.into_iter().filter_map(check).collect();
        self.remember(server);
        violations
    }

    fn remember(&mut self, (node, state): (NodeId, &State)) {
        for write in &state.writes {
            self.started.retain(|&(server, op)| (server, op.client) != (node, write.op.client));
            self.started.push((node, write.op));
            if write.acknowledged
                && self.latest_acknowledged(write.key).is_none_or(|last| last < write.stamp)
            {
                self.acknowledged.retain(|(key, _)| *key != write.key);
                self.acknowledged.push((write.key, write.stamp));
            }
        }
        for exposed in self.exposed.iter_mut().filter(|exposed| exposed.node == node) {
            exposed.deleted = state.entry(exposed.key).is_none();
        }
        for entry in &state.entries {
            self.exposed.retain(|exposed| (exposed.node, exposed.key) != (node, entry.key));
            self.exposed.push(Exposed { node, key: entry.key, stamp: entry.stamp, deleted: false });
        }
    }

    fn latest_acknowledged(&self, key: Key) -> Option<Stamp> {
        self.acknowledged.iter().find(|(other, _)| *other == key).map(|(_, stamp)| *stamp)
    }
}

/// Checks [`CAUSAL_ORDER`]. Returns an explanation if the server exposes a value without its
/// dependencies.
pub fn causes_first(
    _: &Ghost,
    lazy: &LazyReplication,
    (node, state): (NodeId, &State),
) -> Option<String> {
    let early = state.entries.iter().find(|entry| !lazy.has_dependencies(state, entry))?;
    Some(format!("{node} shows {} without its cause", early.value))
}

/// Checks [`TIMESTAMP_ORDER`]. Returns an explanation if a new write has an earlier timestamp than
/// an acknowledged write to the same key.
pub fn later_wins(
    ghost: &Ghost,
    _: &LazyReplication,
    (node, state): (NodeId, &State),
) -> Option<String> {
    let new = state.writes.iter().filter(|write| ghost.started.iter().all(|it| it.1 != write.op));
    let is_too_early = |write: &&super::Write| {
        ghost.latest_acknowledged(write.key).is_some_and(|last| write.stamp < last)
    };
    let write = new.into_iter().find(is_too_early)?;
    Some(format!(
        "{node} writes at {}, and something later was acknowledged before",
        write.stamp.time
    ))
}

/// Checks [`LASTING_DELETIONS`]. Returns an explanation if the server exposes a value that it had
/// deleted or replaced.
pub fn never_back(
    ghost: &Ghost,
    _: &LazyReplication,
    (node, state): (NodeId, &State),
) -> Option<String> {
    let is_regression = |key, stamp| {
        let mut exposed =
            ghost.exposed.iter().filter(|exposed| (exposed.node, exposed.key) == (node, key));
        exposed.any(|last| stamp < last.stamp || (last.deleted && stamp == last.stamp))
    };
    let entry = state.entries.iter().find(|entry| is_regression(entry.key, entry.stamp))?;
    Some(format!("{node} shows {} again", entry.value))
}
