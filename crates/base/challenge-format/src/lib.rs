//! Defines a challenge, which is a problem that a reader solves with a script.
//!
//! A [`Challenge`] has texts for the reader, and a [`SystemModel`] that the adversary enforces. It
//! is stored as TOML in a file, which the crate `content` reads, and as JSON in a link.

mod challenge;
mod check;
mod model;
mod rules;

pub use challenge::{CAP_PROOF, Challenge, StartingPoint, stored_proof};
pub use check::{CHALLENGE_BYTES, Mistake, SCRIPT_BYTES, TIMER_MS};
pub use model::{
    Faults, Goal, Goals, NODES_MAX, Partitions, SystemModel, Theorem, Timing, Workload,
};
