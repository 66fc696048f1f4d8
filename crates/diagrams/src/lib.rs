//! The fifteen diagrams: each a run of real protocols, a scene of it, and a judgement of it.
//!
//! A diagram is one module and one line in [`ENTRIES`]; gallery, pages, links, controls, element,
//! command line and smoke tests follow from it. Nothing here touches a browser, a file or a clock.

pub mod kit;

pub mod bench;
pub mod bivalence;
pub mod cap;
pub mod evidence;
pub mod evidence_cost;
pub mod flp_triangle;
pub mod frontier;
pub mod guarantees;
pub mod guardian;
pub mod hol;
pub mod latency;
pub mod layers;
pub mod modes;
pub mod pacelc;
pub mod partitions;
pub mod quorums;

pub use bivalence::replay as counterexample_link;
use figure::Entry;

/// Every diagram, in the chapter's order.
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
            assert!(models::start(name, 1).is_ok(), "{name}");
        }
    }
}
