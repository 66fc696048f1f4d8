//! The chosen limit and the implementations to which it leads, on which the result reports.

use super::focus::Settings;
use super::map::{Edge, MapNode, NODES, Relation, map_node};
use super::route::applies;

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

/// Returns true if `node` lies below `limit` only because the limit would force or enable it, and
/// the limit does not apply. A pattern that escapes the limit is still needed.
pub fn is_unneeded(params: &Settings, limit: &MapNode, node: &MapNode) -> bool {
    let edges = || limit.edges().filter(|edge| reaches(edge.to(), node));
    !applies(params, limit)
        && edges().next().is_some()
        && edges().all(|edge| edge.relation != Relation::Escapes)
}

/// Returns the first limit that leads to the selected node, starting with the `preferred` ones.
pub fn limit_above(selected: Option<&MapNode>, preferred: &[&str]) -> &'static MapNode {
    let mut limits = preferred.iter().copied().filter_map(map_node).chain(NODES);
    limits.find(|limit| selected.is_none_or(|node| reaches(limit, node))).unwrap_or(&NODES[0])
}

impl Path {
    /// Returns the path of the chosen limit. If the selected node is not on that path, it returns
    /// the first path through the selected node instead.
    pub fn new(params: &Settings) -> Self {
        let limit = limit_above(params.texts.node(), &[params.values.from.id()]);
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
