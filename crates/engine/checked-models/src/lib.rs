//! The named models that the model checker explores, and their catalogue.
//!
//! A model combines a protocol with its initial states, its faults and the properties to check.
//! [`start`] takes a model's name and keys as a user types them (`ben-or coin=parity crash=yes`)
//! and returns an [`Exploration`]. The caller advances the exploration in slices and can read its
//! progress at any time.
//!
//! This crate never reads a clock or a file, and never depends on a diagram. The command line, a
//! page and a Web Worker therefore all run the same exploration.
//!
//! ```
//! use machine::Progress;
//! use model_checker::valency::Valency;
//! let mut exploration = checked_models::start("ben-or coin=zero", 1_000_000).unwrap();
//! while exploration.work(10_000) == Progress::Working {}
//! let report = exploration.report();
//! assert_eq!((report.states, report.edges, report.depth), (980, 2_514, 12));
//! assert_eq!(report.valency.unwrap().bivalent, 216);
//! assert!(report.initial.contains(&("110".to_owned(), Valency::Bivalent)));
//! ```

mod catalogue;
mod enumeration;
mod exploration;
mod keys;
mod model;
mod report;
mod witness;

pub mod ben_or;
mod broadcast;
mod byzantine;
pub mod byzantine_rules;
pub mod chandra_toueg;
pub mod consensus;
mod crdt;
mod data_type;
mod pnuts;
pub mod store_system;
mod stores;
mod synchronous;
mod transactions;
pub mod two_phase_commit;

pub use catalogue::{
    Entry, ListedKey, ListedModel, MODELS, PATHS_MAX, SpecError, allowed_values, catalogue, start,
};
pub use data_type::CrdtType;
pub use enumeration::ExecutionCounts;
pub use exploration::{Exploration, ExplorationStats, WorkStatus, valency_name};
pub use model::{Inputs, Model};
pub use report::{Report, ReportJson, Violation};
pub use witness::{NodeNamer, Witness};

use protocols::consensus::Bit;

/// Returns every vector of `n` input bits, in ascending order as binary numbers.
#[must_use]
pub fn input_vectors(n: u8) -> Vec<Vec<Bit>> {
    let digits =
        |number: u32| (0..n).rev().map(move |digit| (number >> digit & 1) as Bit).collect();
    (0..1 << n).map(digits).collect()
}
