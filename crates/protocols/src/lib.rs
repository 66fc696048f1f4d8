//! The protocols, each a pure machine, written from the papers.
//!
//! Nothing here knows who drives it: no clock, no randomness, no simulator, no checker.

pub mod approximate;
pub mod ben_or;
pub mod byzantine;
pub mod cache;
pub mod chandra_toueg;
pub mod client;
pub mod common_coin;
pub mod consensus;
pub mod crdt;
pub mod detector;
pub mod dolev_strong;
pub mod dynamo;
pub mod epaxos;
pub mod escrow;
pub mod flood_min;
pub mod flood_set;
pub mod gossip;
pub mod hotstuff;
pub mod invariant;
pub mod latency;
pub mod lazy;
pub mod levels;
pub mod local_coin;
pub mod lock;
pub mod longest_chain;
pub mod modes;
pub mod naive;
pub mod oral_messages;
pub mod paxos;
pub mod pbft;
pub mod phase_king;
pub mod quic;
pub mod quorum;
pub mod rabin;
pub mod raft;
pub mod register;
pub mod reliable_broadcast;
pub mod rounds;
pub mod store;
pub mod tcp;
pub mod timeline;
pub mod transport;
pub mod two_phase_commit;
pub mod txn;
