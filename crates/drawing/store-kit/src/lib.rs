//! The code that the diagrams of replicated stores share.
//!
//! - `cluster` simulates, checks and draws a replicated store and its clients. A diagram of a store
//!   implements `cluster::ClusterDiagram` and gets everything else from this module.
//! - `geography` places the replicas of a cluster in regions and draws them on a world map.
//! - `setups` has a store for each replication mechanism, and `raft_or_dynamo` a choice of two.
//! - `replica_row` draws replicas in a row, and `row_traffic` draws the messages around them.
//! - `cutting` finds the replicas that a drawn loop or line cuts off.
//! - `client_median` summarises the latencies of client histories.
//! - `request_cues` narrates the clients' requests, and `crash_remarks` the random crashes.

pub mod client_median;
pub mod cluster;
pub mod crash_lane;
pub mod crash_remarks;
pub mod cutting;
pub mod geography;
pub mod raft_or_dynamo;
pub mod replica_row;
pub mod request_cues;
pub mod row_traffic;
pub mod setups;
