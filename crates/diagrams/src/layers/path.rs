//! The chosen limit and the implementations to which it leads, on which the result reports.

use super::focus::Settings;
use super::map::{Edge, MapNode, NODES};

/// One limit and the nodes below it.
pub struct Path {
    /// The limit.
    pub limit: &'static MapNode,
    /// The implementations of its design patterns.
    pub implementations: Vec<&'static MapNode>,
}

/// Returns true if `node` is `limit` or lies below it.
pub fn reaches(limit: &MapNode, node: &MapNode) -> bool {
    limit.id == node.id || limit.edges().any(|edge| reaches(edge.to(), node))
}

impl Path {
    /// Returns the path of the chosen limit. If the selected node is not on that path, it returns
    /// the first path through the selected node instead.
    pub fn new(params: &Settings) -> Self {
        let selected = params.texts.node();
        let chosen = NODES.iter().filter(|node| node.id == params.values.from.id());
        let limit = chosen
            .chain(NODES)
            .find(|limit| selected.is_none_or(|node| reaches(limit, node)))
            .unwrap_or(&NODES[0]);
        let mut implementations: Vec<&MapNode> = Vec::new();
        for pattern in limit.edges().map(Edge::to) {
            for node in pattern.edges().map(Edge::to) {
                if implementations.iter().all(|other| other.id != node.id) {
                    implementations.push(node);
                }
            }
        }
        Self { limit, implementations }
    }
}
