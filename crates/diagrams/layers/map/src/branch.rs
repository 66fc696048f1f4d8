//! Selects the part of the map that the main picture shows.
//!
//! A *branch* leads from a limit through a design pattern to one protocol. The main picture has a
//! column for each branch.

use crate::focus::Settings;
use crate::map::{Edge, Layer, MapNode, map_node};
use crate::overview::switched_limit;
use crate::path::{Path, reaches};
use crate::route::applies;

/// A limit, one of its patterns, and a protocol of that pattern.
pub type Branch = [&'static MapNode; 3];

/// The usual successor of a node, where that is not its first.
const USUAL: [(&str, &str); 5] = [
    ("flp", "coins"),
    ("weaker", "register"),
    ("outvote", "pbft"),
    ("majorities", "paxos"),
    ("merge", "data"),
];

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
    let mut pairs: Vec<_> = limit.edges().map(|edge| (limit, edge.to())).collect();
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
