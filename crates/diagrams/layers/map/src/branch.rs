//! Selects the part of the map that the main picture shows.
//!
//! A *branch* leads from a limit through a design pattern to one protocol. The main picture has a
//! column for each branch. A *neighbour* is one branch of another limit.

use crate::focus::Settings;
use crate::latency_choice::worded;
use crate::map::{Edge, Layer, MapNode, map_node};
use crate::overview::switched_limit;
use crate::path::{Path, reaches};
use crate::route::applies;

/// A limit, one of its patterns, and a protocol of that pattern.
pub type Branch = [&'static MapNode; 3];

/// The usual successor of a node, where that is not its first.
const USUAL: [(&str, &str); 6] = [
    ("flp", "coins"),
    ("light", "leases"),
    ("weaker", "register"),
    ("outvote", "pbft"),
    ("majorities", "paxos"),
    ("merge", "data"),
];

/// The limits that are the usual neighbours, starting with the most important.
const NEIGHBOURS: [&str; 3] = ["cap", "light", "silence"];

/// Returns the position of a limit's columns from left to right.
pub fn rank(limit: &MapNode) -> usize {
    match limit.id {
        "silence" => 0,
        "cap" => 1,
        "light" => 3,
        _ => 2,
    }
}

/// Returns the successors of a node, starting with the usual one.
fn successors(node: &'static MapNode) -> Vec<&'static MapNode> {
    let mut nodes: Vec<_> = node.edges().map(Edge::to).collect();
    let usual = nodes.iter().position(|it| USUAL.contains(&(node.id, it.id)));
    nodes[..=usual.unwrap_or(0)].rotate_right(1);
    nodes
}

/// Returns true if a branch passes through a node.
pub fn contains(branch: &Branch, node: &MapNode) -> bool {
    branch[node.layer as usize].id == node.id
}

/// Returns the protocol that shares the box of a branch's protocol.
pub fn companion(branch: &Branch) -> Option<&'static MapNode> {
    map_node("paxos").filter(|_| (branch[1].id, branch[2].id) == ("refuse", "raft"))
}

/// Returns a branch for each pattern of the chosen limit, or two for its only pattern. A limit that
/// an unusual assumption switches on adds one, if there is room.
pub fn branches(params: &Settings) -> Vec<Branch> {
    let limit = Path::new(params).limit;
    let mut pairs: Vec<_> = limit.edges().map(|edge| (limit, worded(params, edge.to()))).collect();
    if let [only] = pairs[..] {
        pairs.push(only);
    }
    if let Some((other, _)) = switched_limit(params, limit) {
        let pattern = successors(other)[0];
        if pairs.len() == 2 && applies(params, other) && !reaches(limit, pattern) {
            pairs.push((other, pattern));
        }
    }
    let mut branches: Vec<Branch> = Vec::new();
    for (limit, pattern) in pairs {
        let mut protocols = successors(pattern);
        protocols.retain(|it| !branches.iter().any(|branch| contains(branch, it)));
        let working = protocols.iter().find(|it| applies(params, pattern) && applies(params, it));
        branches.extend(working.or(protocols.first()).map(|it| [limit, pattern, *it]));
    }
    if let Some(selected) = params.texts.node().filter(|it| it.layer == Layer::Implementation)
        && !branches.iter().any(|it| contains(it, selected))
        && let Some(branch) = branches.iter_mut().find(|it| reaches(it[1], selected))
    {
        branch[2] = selected;
    }
    branches
}

/// Returns the neighbours of the chosen limit's `branches`, starting with a limit that an unusual
/// assumption affects. No node appears twice.
pub fn neighbours(params: &Settings, branches: &[Branch]) -> Vec<Branch> {
    let switched = switched_limit(params, branches[0][0]).map(|(limit, _)| limit);
    let mut shown = branches.concat();
    shown.extend(branches.iter().filter_map(companion));
    let mut neighbours = Vec::new();
    for limit in switched.into_iter().chain(NEIGHBOURS.into_iter().filter_map(map_node)) {
        let below = |pattern| successors(pattern).into_iter().map(move |it| [limit, pattern, it]);
        let is_new = |it: &Branch| !shown.iter().any(|node| contains(it, node));
        let offered = successors(limit).into_iter().flat_map(below).filter(is_new);
        let best = offered.min_by_key(|it| [it[1], it[2]].map(|node| !applies(params, node)));
        shown.extend(best.into_iter().flatten());
        neighbours.extend(best);
    }
    neighbours
}
