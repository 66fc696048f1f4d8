//! Chooses the elections that the picture of a cluster shows. A minority repeats a hopeless election
//! for as long as its partition lasts, and those repetitions would hide the requests.

use super::ViewInput;
use crate::cluster::record::{EventKind, StoreEvent};
use crate::cluster::snapshot::{ProcessStatus, Snapshot};
use crate::cluster::store::Role;
use machine::{NodeId, NodeSet};

/// Returns true if a replica can exchange messages with a majority of the voters.
pub fn can_win(snapshot: &Snapshot, id: NodeId) -> bool {
    let (voters, links) = (snapshot.voters(), &snapshot.blocked_links);
    let is_reachable = |voter: &NodeId| {
        snapshot.nodes[voter.index()].status == ProcessStatus::Running
            && !links.is_blocked(id, *voter)
            && !links.is_blocked(*voter, id)
    };
    2 * voters.iter().filter(is_reachable).count() > voters.len()
}

/// Returns the candidates that can win, and the one that has just started the first election since
/// the network changed. The narration speaks of the same elections.
pub fn candidates(input: &ViewInput<'_>) -> NodeSet {
    let (snapshot, events) = (input.snapshot, &input.record.events);
    let is_first = |id: NodeId| {
        let changed = input.record.connectivity_at(snapshot.at).at;
        let mut since = events[events.partition_point(|event| event.at < changed)..].iter();
        let first = since
            .find(|event| matches!(event.kind, EventKind::Noted(StoreEvent::StartedElection(_))));
        first.is_some_and(|it| it.node == id && snapshot.at < it.at + input.message_window / 5)
    };
    // A replica that asks for pre-votes keeps its term, and is no rival of a leader that it can hear.
    let term = |id: NodeId| snapshot.nodes[id.index()].log.as_ref().map(|log| log.term);
    let has_leader = |id: NodeId| {
        snapshot.all_servers().iter().any(|other| {
            let node = &snapshot.nodes[other.index()];
            (node.status, node.server.role) == (ProcessStatus::Running, Role::Leader)
                && term(id).is_some_and(|own| term(other) >= Some(own))
                && !snapshot.blocked_links.is_blocked(other, id)
        })
    };
    let is_shown = |id: &NodeId| {
        snapshot.nodes[id.index()].server.role.is_campaigning()
            && !has_leader(*id)
            && (can_win(snapshot, *id) || is_first(*id))
    };
    snapshot.all_servers().iter().filter(is_shown).collect()
}
