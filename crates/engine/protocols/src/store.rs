//! Replicated stores, their clients, and the services in front of them.
//!
//! A store implements [`client::Server`]. [`client::System`] combines its servers with clients that
//! read and write registers, and the result is a state machine that any driver can run. The
//! exception is [`txn`], which is a state machine with clients of its own. No store performs I/O,
//! or reads a clock or a random number that its driver did not provide.
//!
//! A server reports the [`reason`] for each refusal and for other decisions that a reader may ask
//! about.
//!
//! The stores:
//! - [`raft`]: a replicated log with an elected leader.
//! - [`levels`]: reads at a configurable consistency level, on top of Raft.
//! - [`elected`]: the routing, leases and timeouts of real databases, on top of Raft.
//! - [`epaxos`]: leaderless consensus that orders only conflicting commands.
//! - [`register`]: the ABD atomic register over read and write quorums.
//! - [`dynamo`]: leaderless replication with sloppy quorums and version vectors.
//! - [`pnuts`]: asynchronous replication with one master per record.
//! - [`isr`]: a log with an in-sync replica set and a controller, as in Kafka.
//! - [`write_region`]: one write region that ships its log, as in Cosmos DB.
//! - [`supervised`]: a primary whose failover is decided outside it, as by Patroni or Sentinel.
//! - [`lazy`]: lazy replication with causal dependencies and last-writer-wins timestamps.
//! - [`lock`]: a store guarded by a lease, with optional fencing tokens.
//! - [`txn`]: Spanner-style transactions over shards.
//!
//! The adapters:
//! - [`modes`] adds a failure detector and circuit breakers to any store.
//! - [`services`] puts caches, gateways and routers in front of stores.
//! - [`one_of!`](crate::one_of!) selects one of several stores at run time.
//! - [`consensus_server`] runs a consensus protocol through the server interface.

pub mod client;
pub mod consensus_server;
pub mod dynamo;
pub mod elected;
pub mod epaxos;
pub mod evidence;
pub mod isr;
pub mod lazy;
pub mod levels;
pub mod lock;
pub mod modes;
pub mod pnuts;
pub mod raft;
pub mod reason;
pub mod register;
pub mod services;
pub mod supervised;
pub mod txn;
pub mod write_region;
