//! Defines a protocol as a pure state machine: `(state, event) -> (state, effects)`.
//!
//! This crate holds the [`Machine`] trait and the basic types that protocols and their drivers
//! share. It never reads a clock, draws a random number, opens a file or sends a message. The
//! driver of a machine does all of these.

pub mod command;
mod contract;
mod hash;
mod node;
mod operation;
mod search;
mod sort;
mod time;
mod timestamp;

pub use contract::{Effect, Effects, ElectionTimer, Event, Machine};
pub use hash::{StableHasher, hash_words, stable_hash};
pub use node::{NODES_MAX, NodeId, NodeSet};
pub use operation::OpId;
pub use search::{Limit, Progress};
pub use sort::{sort, sort_by_key};
pub use time::{ClockReading, Ratio, Time};
pub use timestamp::Timestamp;
