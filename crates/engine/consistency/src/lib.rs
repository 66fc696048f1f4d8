//! Consistency checkers for histories, and measurements of runs.
//!
//! A history is a list of operations with their invocation and return times.
//!
//! - [`history`] checks a history for linearizability, session guarantees and transaction
//!   isolation. For each violation it reports the operations that prove it.
//! - `import` reads histories from Jepsen, JSON and CSV files. It needs the `import` feature.
//! - [`analysis`] measures the staleness of reads, the quality of a failure detector, the
//!   resilience and load of a quorum system, and the use of a lease after its expiry. It also has
//!   statistics and closed-form results.
//!
//! This crate never depends on a protocol, reads a clock or generates random numbers.

pub mod analysis;

pub mod history;

#[cfg(feature = "import")]
pub mod import;

pub use history::checker::{
    LinearizabilityChecker, RegisterChecker, Status, Violation, check_linearizability,
};
pub use history::linearization::Search;
pub use history::model::{Model, Register, RegisterOp};
pub use history::verdict::{Budget, LinearizationPoint, Verdict, Witness};
pub use history::{History, Op, OpStatus};
