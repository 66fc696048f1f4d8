//! The map of the atlas: truths, the designs that live with them, and what runs here because of both.

mod edges;
mod mentions;
mod places;

pub use edges::{EDGES, Edge, Relation};
pub use mentions::{MENTIONS, Mention};
pub use places::PLACES;

/// What may be assumed of processes and their network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assumption {
    /// Messages and steps may take any time.
    Asynchrony,
    /// Processes may crash.
    Crashes,
    /// Some processes may lie.
    Liars,
    /// What is signed cannot be forged.
    Signatures,
    /// Nobody tosses a coin.
    Determinism,
    /// Messages may be lost, so that the network can be cut.
    Losses,
    /// Clocks run at a pace that is known within a bound.
    Clocks,
    /// More than half of all processes are right.
    Majority,
}

/// A layer of the map.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    /// What is true whatever is built.
    Truth,
    /// A way to live with it.
    Design,
    /// What runs.
    Running,
}

/// A place on the map.
pub struct Place {
    /// Stable id.
    pub id: &'static str,
    /// Its name.
    pub name: &'static str,
    /// Its layer.
    pub layer: Layer,
    /// What it is: a theorem, physics, a definition, a design, a protocol.
    pub kind: &'static str,
    /// What it says, in a sentence.
    pub words: &'static str,
    /// Where that is said.
    pub source: &'static str,
    /// Under which assumptions it applies, or is possible: all of one line.
    pub needs: &'static [&'static [(Assumption, bool)]],
    /// A run that shows it.
    pub run: &'static str,
}

impl Place {
    /// The edges that lead on from it.
    pub fn edges(&self) -> impl Iterator<Item = &'static Edge> {
        EDGES.iter().filter(|edge| edge.from().id == self.id)
    }

    /// The rows of the chapter's tables that mention it.
    pub fn mentions(&self) -> impl Iterator<Item = &'static Mention> {
        MENTIONS.iter().filter(|row| row.places.contains(&self.id))
    }
}

/// `==` of strings, at compile time.
const fn same(one: &str, other: &str) -> bool {
    one.eq_ignore_ascii_case(other)
}

/// A place by its id.
#[must_use]
pub fn place(id: &str) -> Option<&'static Place> {
    PLACES.iter().find(|place| place.id == id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_way_leads_one_layer_on_and_every_place_can_be_reached() {
        for edge in EDGES {
            assert_eq!(edge.to().layer as u8, edge.from().layer as u8 + 1, "{}", edge.words());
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
    fn every_row_of_the_tables_of_results_belongs_to_a_place() {
        for table in [1, 7, 8, 9].map(|number| crate::reference::TABLES[number - 1]) {
            for row in table.rows {
                assert!(MENTIONS.iter().any(|it| it.ids == (table.id, row.id)), "{}", row.id);
            }
        }
        for id in MENTIONS.iter().flat_map(|row| row.places) {
            assert!(place(id).is_some(), "{id}");
        }
    }
}
