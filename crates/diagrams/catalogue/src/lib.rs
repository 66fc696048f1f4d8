//! The catalogue of the fifteen diagrams. Each runs real protocols, draws the run, and checks it.
//!
//! Each diagram has its own crate beside this one, and an entry in [`ENTRIES`]. The gallery, pages,
//! links, controls, custom element, command line and smoke tests are derived from that list.
//! `docs/recipes.md` has all the steps that add a diagram. Diagrams share code through
//! `diagram_kit` and `store_kit`. They never use a browser, a file or a clock.

pub mod bench;
pub mod kit;

pub use bivalence_diagram as bivalence;
pub use cap_diagram as cap;
pub use evidence_cost_diagram as evidence_cost;
pub use evidence_diagram as evidence;
pub use flp_triangle_diagram as flp_triangle;
pub use frontier_diagram as frontier;
pub use guarantees_diagram as guarantees;
pub use guardian_diagram as guardian;
pub use hol_diagram as hol;
pub use latency_diagram as latency;
pub use layers_diagram as layers;
pub use modes_diagram as modes;
pub use pacelc_diagram as pacelc;
pub use partitions_diagram as partitions;
pub use quorums_diagram as quorums;

pub use bivalence::replay as counterexample_link;
use figure::Entry;

/// All diagrams, in the order of their numbers, which is also the order of the gallery.
pub static ENTRIES: &[&Entry] = &[
    &flp_triangle::ENTRY,
    &bivalence::ENTRY,
    &cap::ENTRY,
    &pacelc::ENTRY,
    &evidence::ENTRY,
    &guarantees::ENTRY,
    &modes::ENTRY,
    &latency::ENTRY,
    &guardian::ENTRY,
    &quorums::ENTRY,
    &hol::ENTRY,
    &partitions::ENTRY,
    &evidence_cost::ENTRY,
    &layers::ENTRY,
    &frontier::ENTRY,
];

#[cfg(test)]
mod tests {
    #[test]
    fn every_model_that_a_page_offers_exists() {
        for name in crate::ENTRIES.iter().flat_map(|entry| entry.models) {
            assert!(checked_models::start(name, 1).is_ok(), "{name}");
        }
    }
}
