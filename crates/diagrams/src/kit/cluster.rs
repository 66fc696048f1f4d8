//! A replicated store and its clients: what diagrams over one share.
//!
//! [`Design`] makes a run of a store, a network, faults and clients ([`groups`] has their parameters);
//! `record` writes it down, `judge` judges it, `report` measures it, `draw` shows the moment of
//! `snapshot`. [`entry`] makes a diagram of what is particular to it ([`Clustered`]). All of it is the
//! same for every store that can be watched ([`store::Watched`]).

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
