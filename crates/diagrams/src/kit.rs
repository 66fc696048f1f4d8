//! The building blocks that diagrams share. The kit never imports a diagram.
//!
//! Three parts each support a family of diagrams:
//!
//! - `cluster` simulates, checks and draws a replicated store and its clients. A diagram of a store
//!   implements `cluster::ClusterDiagram` and gets everything else from this module.
//! - `agreement` records, describes and draws a run of a consensus protocol.
//! - `geography` places the replicas of a cluster in regions and draws them on a world map.
//!
//! The other parts are smaller:
//!
//! - `lanes` lays out lanes over a time axis. On such lanes, `sequence` draws messages, and
//!   [`history`] draws client histories.
//! - `parts` has the look of a replica, and common legend symbols, menu entries and text.
//! - `bars` draws periods of time as bars, and `state_diagram` draws states with moving tokens.
//! - `sketch` records and draws the view of that name.
//! - `views` declares a diagram's views.
//! - `target` names the objects that a reader can point at in the shared views.
//! - `batch` simulates auxiliary runs, which are measured but not displayed.
//! - `remarks` adds the effect of random faults to the sentence about a response.
//! - `replica_row` draws replicas in a row, and `row_traffic` draws the messages around them.
//! - `request_cues` narrates the clients' requests.
//! - `trace` converts simulator events to the events of an exported trace.
//! - `facts` converts the protocols' notes to the facts that authors can expect.
//! - `item_results` encodes the results of auxiliary runs for transfer between workers.
//! - `plot` draws the axes and direct labels of a large chart.
//! - `setups` has store configurations that are modelled on real products.
//! - `one_of` combines several consensus protocols into one state machine.

pub mod history;
pub mod lanes;
pub mod sequence;
pub(crate) mod sketch;

pub(crate) mod agreement;
pub(crate) mod bars;
pub(crate) mod batch;
pub(crate) mod client_median;
pub(crate) mod cluster;
pub(crate) mod crash_remarks;
pub(crate) mod entry;
#[cfg(feature = "files")]
pub(crate) mod facts;
pub(crate) mod geography;
pub(crate) mod item_results;
pub(crate) mod message_interventions;
pub(crate) mod one_of;
pub(crate) mod outcomes;
pub(crate) mod parts;
pub(crate) mod plot;
pub(crate) mod remarks;
pub(crate) mod replica_row;
pub(crate) mod request_cues;
pub(crate) mod row_traffic;
pub(crate) mod setups;
pub(crate) mod state_diagram;
pub(crate) mod target;
#[cfg(feature = "files")]
pub(crate) mod trace;
pub(crate) mod views;

pub use cluster::HISTORY_MAX;
pub use geography::SERVERS_MAX;
pub use parts::pill::pill;
