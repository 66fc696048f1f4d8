//! The code shared by all diagrams of a replicated store and its clients.
//!
//! A [`ClusterConfig`] combines a store, a network, faults and clients into a run, and
//! [`param_groups`] declares their parameters. The module `record` records the run, `analysis`
//! checks its history, and `report` derives verdicts and metrics. `snapshot` copies the state at
//! the playhead, and `draw` draws that state. `overview` has the parts of a main picture.
//!
//! A diagram implements [`ClusterDiagram`] and passes the type to [`entry`]. All of this works with
//! any store that implements [`ObservableStore`].

pub mod homes;
pub mod param_groups;
mod store;

mod config;
mod control_run;
mod record;
pub mod sample;
mod snapshot;
mod stepper;
mod trace;
mod trial;

mod analysis;
mod colored_values;
mod detection;
pub mod elections;
mod episode;
pub mod explanation;
mod finding;
mod forgery;
mod history;
mod invariants;
mod latest_write;
mod narration;
mod reason;
mod report;
mod setback;
mod stale_reads;

mod adapter;
pub mod client_box;
mod diagram;
mod draw;
mod fault_note;
mod legend;
mod menu;
mod milestones;
mod monitor;
mod overview;
pub mod raft_admin;
pub mod shared_view;
mod sketch;
pub mod text;
mod text_alternative;

pub use adapter::{ClusterAdapter, entry};
pub use analysis::HistoryAnalysis;
pub use analysis::{ClientOperation, PropertyViolation, newest_value};
pub use config::{ClusterConfig, NetworkModel, Run, process_name};
pub use control_run::ControlRun;
pub use diagram::{ClusterAt, ClusterDiagram, DrawContext};
pub use diagram_kit::parts::text::ids;
pub use episode::{Episode, token as message_token};
pub use fault_note::{draw_fault_note, draw_faults};
pub use finding::{StoreFinding, fits_caption, with_remark};
pub use legend::LEGEND;
pub use narration::Narrator;
pub use record::{Circumstance, LoggedMessage, Outage, Record, RecordWriter};
pub use record::{EventKind, Failure, HISTORY_MAX, Reply, Request, StoreEvent};
pub use report::{CONVERGED, ClusterReport};
pub use sketch::payload::{Kind as Purpose, Phase};
pub use sketch::stores::{StoredValues, stored_values};
pub use sketch::{LeaderTitle, ProductSketch};
pub use snapshot::RecentMessage;

pub use monitor::{ClusterMonitor, VIEWS};
#[doc(hidden)]
pub use store::forwarding;
pub use store::{Cluster, MessageKind, NEVER_WRITTEN, ObservableStore, Role, SHOWN_KEY, server};
pub use text::message;
pub use trial::{HistoryRecorder, Trial};
