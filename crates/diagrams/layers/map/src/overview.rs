//! The assumptions that the full map lists, and the nodes into which the full map
//! unfolds the chosen limit.

use super::focus::Settings;
use super::latency_choice::worded;
use super::map::{Assumption, EDGES, Edge, MapNode, map_node};
use super::path::Path;
use layers_shared::params::assumption_key;

/// An assumption that has a visible switch.
pub struct Switch {
    /// The assumption.
    pub assumption: Assumption,
    /// The id of its parameter.
    pub key: &'static str,
}

/// The switches from left to right.
pub const SWITCHES: [Switch; 5] = [
    Switch { assumption: Assumption::Determinism, key: "det" },
    Switch { assumption: Assumption::Asynchrony, key: "async" },
    Switch { assumption: Assumption::Crashes, key: "crash" },
    Switch { assumption: Assumption::Losses, key: "loss" },
    Switch { assumption: Assumption::Byzantine, key: "lie" },
];

/// The usual limits. Any other chosen limit replaces the second.
pub const LIMITS: [&str; 4] = ["flp", "silence", "cap", "liars"];

/// The positions of the switches that differ from a typical system's, each with the limit that it
/// affects most. The most drastic comes first.
const UNUSUAL: [(Assumption, bool, &str); 4] = [
    (Assumption::Byzantine, true, "liars"),
    (Assumption::Determinism, false, "flp"),
    (Assumption::Asynchrony, true, "flp"),
    (Assumption::Crashes, false, "silence"),
];

/// Returns another shown limit that an unusual assumption affects, with that assumption's key.
pub fn switched_limit(
    params: &Settings,
    chosen: &MapNode,
) -> Option<(&'static MapNode, &'static str)> {
    let (assumption, is_on, id) = UNUSUAL.into_iter().find(|(assumption, is_on, id)| {
        params.values.assumes(*assumption) == *is_on
            && *id != chosen.id
            && limit_ids(chosen).contains(id)
    })?;
    Some((map_node(id)?, assumption_key(assumption, is_on)))
}

fn limit_ids(chosen: &MapNode) -> [&'static str; 4] {
    let mut shown = LIMITS;
    if !shown.contains(&chosen.id) {
        shown[1] = chosen.id;
    }
    shown
}

/// The usual protocols of a pattern. Any other pattern is shown with its first protocol.
const SUCCESSORS: [(&str, &[&str]); 4] = [
    ("weaker", &["register"]),
    ("outvote", &["pbft"]),
    ("timeouts", &["raft", "paxos"]),
    ("refuse", &["raft", "paxos"]),
];

/// The number of protocols of a pattern that is selected, or is the chosen limit's only one.
const EXAMPLES_MAX: usize = 3;

/// The nodes and the edges of an unfolded limit.
pub struct Overview {
    /// The limit, the design patterns and the protocols, each from the top down.
    pub columns: [Vec<&'static MapNode>; 3],
    /// The edges between them.
    pub edges: Vec<&'static Edge>,
}

impl Overview {
    /// Selects the patterns of the chosen limit and at most four of their protocols, including
    /// `current`, which must be on its path.
    pub fn new(params: &Settings, current: &MapNode) -> Self {
        let chosen = Path::new(params).limit;
        let limits = vec![chosen];
        let mut edges: Vec<_> = chosen.edges().collect();
        let own_count = edges.len();
        let patterns: Vec<_> =
            successors(&limits, &edges).into_iter().map(|it| worded(params, it)).collect();
        let selected = params.texts.node().map(|node| node.id);
        let examples_max = match own_count {
            _ if patterns.iter().any(|pattern| selected == Some(pattern.id)) => 0,
            ..=2 => 2,
            _ => 1,
        };
        for pattern in &patterns {
            if selected == Some(pattern.id) || own_count == 1 {
                edges.extend(pattern.edges().take(EXAMPLES_MAX));
            } else {
                edges.extend(usual_edges(pattern).into_iter().take(examples_max));
            }
        }
        // A protocol that is selected takes the place of another of its pattern.
        let is_own = |edge: &Edge| chosen.edges().any(|own| own.to().id == edge.from().id);
        let missing = EDGES.iter().find(|edge| edge.to().id == current.id && is_own(edge));
        if let Some(missing) = missing.filter(|_| edges.iter().all(|it| it.to().id != current.id))
            && let Some(edge) = edges.iter_mut().rfind(|edge| edge.ends.0 == missing.ends.0)
        {
            *edge = missing;
        }
        let protocols = successors(&patterns, &edges);
        Self { columns: [limits, patterns, protocols], edges }
    }
}

fn usual_edges(node: &MapNode) -> Vec<&'static Edge> {
    match SUCCESSORS.iter().find(|(id, _)| *id == node.id) {
        Some((_, ids)) => node.edges().filter(|edge| ids.contains(&edge.to().id)).collect(),
        None => node.edges().take(1).collect(),
    }
}

/// Returns the nodes to which `edges` lead from a column, in an order with few crossings.
fn successors(column: &[&MapNode], edges: &[&'static Edge]) -> Vec<&'static MapNode> {
    let row = |edge: &Edge| column.iter().position(|node| node.id == edge.from().id);
    let mut nodes: Vec<&MapNode> = Vec::new();
    for edge in edges.iter().filter(|edge| row(edge).is_some()) {
        if nodes.iter().all(|node| node.id != edge.to().id) {
            nodes.push(edge.to());
        }
    }
    machine::sort_by_key(&mut nodes, |node| {
        let rows = edges.iter().filter(|edge| edge.to().id == node.id).filter_map(|edge| row(edge));
        rows.clone().min().unwrap_or(0) + rows.max().unwrap_or(0)
    });
    nodes
}
