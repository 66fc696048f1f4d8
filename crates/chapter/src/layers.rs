//! The layered map of the atlas: theorems, the designs that respond to them, and the protocols that
//! implement those designs.

mod edges;
mod mentions;
mod nodes;

pub use edges::{EDGES, Edge, Relation};
pub use mentions::{MENTIONS, Mention};
pub use nodes::PLACES;

/// An assumption about the processes and their network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assumption {
    /// Messages and steps may take any time. Otherwise, their delays have a known bound.
    Asynchrony,
    /// Processes may crash.
    Crashes,
    /// Some processes may be Byzantine.
    Liars,
    /// Signatures cannot be forged.
    Signatures,
    /// Processes make no random choices.
    Determinism,
    /// Messages may be lost, so the network can be partitioned. The losses end at an unknown time.
    Losses,
    /// Clock drift has a known bound.
    Clocks,
    /// Fewer than one in k processes is faulty: n > k f.
    FaultyBelow(u8),
}

/// A layer of the map.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    /// Theorems and other limits that hold for every design.
    Truth,
    /// Designs that cope with those limits.
    Design,
    /// Protocols that run in this atlas.
    Running,
}

/// A node of the map.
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
    pub words: &'static str,
    /// The source of the statement.
    pub source: &'static str,
    /// The assumptions under which the node applies or is possible. All conditions of at least one
    /// inner list must hold.
    pub needs: &'static [&'static [(Assumption, bool)]],
    /// The link of a run that demonstrates the node.
    pub run: &'static str,
}

impl MapNode {
    /// Iterates over the edges from this node to the next layer.
    pub fn edges(&self) -> impl Iterator<Item = &'static Edge> {
        EDGES.iter().filter(|edge| edge.from().id == self.id)
    }

    /// Iterates over the rows of the chapter's tables that mention this node.
    pub fn mentions(&self) -> impl Iterator<Item = &'static Mention> {
        MENTIONS.iter().filter(|row| row.places.contains(&self.id))
    }
}

/// Compares two ids at compile time.
const fn same(one: &str, other: &str) -> bool {
    one.eq_ignore_ascii_case(other)
}

/// Returns the node with this id.
#[must_use]
pub fn map_node(id: &str) -> Option<&'static MapNode> {
    PLACES.iter().find(|place| place.id == id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_edge_leads_to_the_next_layer_and_every_node_is_reachable() {
        for edge in EDGES {
            assert_eq!(edge.to().layer as u8, edge.from().layer as u8 + 1, "{}", edge.sentence());
        }
        for one in PLACES {
            assert_eq!(one.edges().next().is_none(), one.layer == Layer::Running, "{}", one.id);
            let reached = EDGES.iter().any(|edge| edge.to().id == one.id);
            assert_eq!(reached, one.layer != Layer::Truth, "{}", one.id);
            assert!(!one.source.is_empty() && one.words.ends_with(['.', '?']), "{}", one.id);
        }
        assert!(PLACES.is_sorted_by_key(|one| one.layer as u8));
    }

    #[test]
    fn no_design_escapes_physics() {
        for edge in EDGES.iter().filter(|edge| edge.from().kind == "physics") {
            assert_ne!(edge.relation, Relation::Escapes, "{}", edge.sentence());
        }
    }

    #[test]
    fn every_row_of_the_tables_of_results_belongs_to_a_node() {
        for table in [1, 7, 8, 9].map(|number| crate::reference::TABLES[number - 1]) {
            for row in table.rows {
                assert!(MENTIONS.iter().any(|it| it.ids == (table.id, row.id)), "{}", row.id);
            }
        }
        for id in MENTIONS.iter().flat_map(|row| row.places) {
            assert!(map_node(id).is_some(), "{id}");
        }
    }
}
