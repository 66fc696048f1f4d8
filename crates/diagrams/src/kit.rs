//! The code that the diagrams of replicated stores share.
//!
//! - `cluster` simulates, checks and draws a replicated store and its clients. A diagram of a store
//!   implements `cluster::ClusterDiagram` and gets everything else from this module.
//! - `geography` places the replicas of a cluster in regions and draws them on a world map.
//! - `setups` has store configurations that are modelled on real products.
//! - `replica_row` draws replicas in a row, and `row_traffic` draws the messages around them.
//! - `history` annotates client histories, and `client_median` summarises their latencies.
//! - `request_cues` narrates the clients' requests, and `crash_remarks` the random crashes.

pub(crate) mod client_median;
pub(crate) mod cluster;
pub(crate) mod crash_remarks;
pub(crate) mod geography;
pub mod history;
pub(crate) mod replica_row;
pub(crate) mod request_cues;
pub(crate) mod row_traffic;
pub(crate) mod setups;

pub use cluster::HISTORY_MAX;
pub use diagram_kit::parts::pill::pill;
pub use diagram_kit::{lanes, sequence};
pub use geography::SERVERS_MAX;
