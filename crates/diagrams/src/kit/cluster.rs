//! The code shared by all diagrams of a replicated store and its clients.
//!
//! A [`ClusterConfig`] combines a store, a network, faults and clients into a run, and
//! [`param_groups`] declares their parameters. The module `record` records the run, `analysis`
//! checks its history, and `report` derives verdicts and metrics. `snapshot` copies the state at
//! the playhead, and `draw` draws that state.
//!
//! A diagram implements [`ClusterDiagram`] and passes the type to [`entry`]. All of this works with
//! any store that implements [`ObservableStore`].

pub mod groups;
mod store;

mod design;
mod record;
mod search;
mod snapshot;
#[cfg(feature = "files")]
mod trace;
mod trial;

mod belief;
mod elections;
#[cfg(feature = "files")]
mod history;
mod judge;
mod report;

mod draw;
mod legend;
mod menu;
mod over;
mod text_alternative;
mod watch;
pub(crate) mod words;

pub use design::{Design, Run, Travel, process_name};
pub use draw::{cut, look};
pub use judge::{Asked, Contradiction};
pub use legend::LEGEND;
pub use over::{Clustered, Stage, entry};
pub use record::HISTORY_MAX;
pub use report::{CONVERGED, Known};
pub use search::Search;
pub use snapshot::{Crossing, Flight};

pub use store::{Cluster, Kind, Watched, server};
pub use trial::{Heard, Trial};
pub use watch::{Watch, zoom_to};
pub use words::message;
