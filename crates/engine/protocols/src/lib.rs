//! Distributed protocols, each implemented from its paper as a pure state machine.
//!
//! The protocols are grouped in families:
//!
//! - [`consensus`]: agreement with crash faults, such as Paxos, Ben-Or and two-phase commit.
//! - [`byzantine`]: agreement and broadcast with Byzantine faults, such as PBFT and HotStuff.
//! - [`store`]: replicated data stores and their clients.
//! - [`transaction`]: transactions at four isolation levels.
//! - [`merkle_proof`]: proofs of inclusion in a Merkle tree.
//! - [`crdt`]: conflict-free replicated data types, and escrow.
//! - [`detector`]: failure detectors.
//! - [`transport`]: TCP and QUIC.
//! - [`quorum`]: quorum systems.
//!
//! [`invariant`] defines named safety invariants, and [`latency`] has closed-form latencies.
//! [`one_of!`] combines several protocols into one, which is selected at run time.
//!
//! A protocol never reads a clock, draws a random number or performs I/O. It requests timers,
//! choices and messages as effects. The crate does not depend on the simulator or on the model
//! checker, so both can run the same code.

pub mod store;

pub mod byzantine;
pub mod consensus;
pub mod crdt;
pub mod detector;
pub mod invariant;
pub mod latency;
pub mod merkle_proof;
mod one_of;
pub mod quorum;
pub mod transaction;
pub mod transport;
