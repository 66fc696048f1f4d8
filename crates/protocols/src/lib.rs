//! The protocols, each a pure machine, written from the papers.
//!
//! Nothing here knows who drives it: no clock, no randomness, no simulator, no checker.

pub mod store;

pub mod byzantine;
pub mod consensus;
pub mod crdt;
pub mod detector;
pub mod invariant;
pub mod latency;
pub mod quorum;
pub mod transport;
