//! The content of the map: limits, the design patterns that cope with them, and the protocols that
//! implement those patterns.

mod edges;
mod mentions;
mod nodes;

use i18n::{tr, translate};

pub use edges::{EDGES, Edge, Relation};
pub use layers_shared::params::Assumption;
pub use mentions::{MENTIONS, Mention};
pub use nodes::NODES;

/// A layer of the map.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    /// Theorems and other limits that hold for every design.
    Limit,
    /// Design patterns that cope with those limits.
    Pattern,
    /// Protocols that run in this atlas.
    Implementation,
}

/// A node of the map. Its texts are message keys.
pub struct MapNode {
    /// Stable id.
    pub id: &'static str,
    /// The display name.
    pub name: &'static str,
    /// The layer that contains the node.
    pub layer: Layer,
    /// The kind of node, such as a theorem, physics, a definition, a design or a protocol.
    pub kind: &'static str,
    /// A one-sentence statement of the node.
    pub statement: &'static str,
    /// The source of the statement.
    pub source: &'static str,
    /// The assumptions under which the node applies or is possible. All conditions of at least one
    /// inner list must hold. A condition with `false` requires the opposite of its assumption.
    pub needs: &'static [&'static [(Assumption, bool)]],
    /// The link of a run that demonstrates the node.
    pub run: &'static str,
}

impl MapNode {
    /// Returns the name in the reader's language.
    #[must_use]
    pub fn label(&self) -> &'static str {
        translate(self.name)
    }

    /// Returns true if the node needs bounded delays only eventually, and only to make progress.
    #[must_use]
    pub fn is_partially_synchronous(&self) -> bool {
        matches!(self.id, "timeouts" | "pbft" | "hotstuff" | "raft" | "paxos")
    }

    /// Returns the name followed by the statement.
    pub(super) fn labelled_statement(&self) -> String {
        tr!("{name}: {statement}", name = self.label(), statement = translate(self.statement))
    }

    /// Returns the statement followed by its source.
    pub(super) fn cited_statement(&self) -> String {
        let (statement, source) = (translate(self.statement), translate(self.source));
        tr!("{statement} ({source})")
    }

    /// Iterates over the edges from this node to the next layer.
    pub fn edges(&self) -> impl Iterator<Item = &'static Edge> {
        EDGES.iter().filter(|edge| edge.from().id == self.id)
    }

    /// Returns true if the node forces one of exactly two patterns.
    pub(super) fn forces_either_or(&self) -> bool {
        self.edges().map(|edge| edge.relation).eq([Relation::Forces; 2])
    }

    /// Iterates over the rows of the reference tables that mention this node.
    pub fn mentions(&self) -> impl Iterator<Item = &'static Mention> {
        MENTIONS.iter().filter(|row| row.nodes.contains(&self.id))
    }
}

/// Returns the node with this id.
#[must_use]
pub fn map_node(id: &str) -> Option<&'static MapNode> {
    NODES.iter().find(|node| node.id == id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_edge_leads_to_the_next_layer_and_every_node_is_reachable() {
        for edge in EDGES {
            assert_eq!(edge.to().layer as u8, edge.from().layer as u8 + 1, "{}", edge.sentence());
        }
        for node in NODES {
            assert_eq!(
                node.edges().next().is_none(),
                node.layer == Layer::Implementation,
                "{}",
                node.id
            );
            let reached = EDGES.iter().any(|edge| edge.to().id == node.id);
            assert_eq!(reached, node.layer != Layer::Limit, "{}", node.id);
            assert!(!node.source.is_empty() && node.statement.ends_with(['.', '?']), "{}", node.id);
        }
        assert!(NODES.is_sorted_by_key(|node| node.layer as u8));
    }

    #[test]
    fn no_design_escapes_physics() {
        for edge in EDGES.iter().filter(|edge| edge.from().id == "light") {
            assert_ne!(edge.relation, Relation::Escapes, "{}", edge.sentence());
        }
    }

    #[test]
    fn every_mentioned_node_exists() {
        for id in MENTIONS.iter().flat_map(|row| row.nodes) {
            assert!(map_node(id).is_some(), "{id}");
        }
    }
}
