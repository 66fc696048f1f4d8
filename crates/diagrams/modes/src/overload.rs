//! The diagram's second system: one server with a service time and a bounded queue, and clients
//! that retry. New requests arrive regardless of responses, unless the clients are a fixed
//! population.
//!
//! The default parameters reproduce the metastable failure of Bronson et al. (HotOS 2021, section
//! 2.1), in which retries keep a server overloaded after an outage has ended.
//!
//! - `params` declares the parameters.
//! - `change` converts interventions, and offers them in menus.
//! - `simulation` simulates every request, and takes a `sample` of the state ten times a second.
//! - `event` words the events of the log, and `trace` exports them.
//! - `run` adds the playhead.
//! - `report` derives the verdict, the metrics and the result from the samples.
//! - `narration` narrates the samples and answers "Why?".
//! - `draw` draws the samples, and `waiting` follows one request through the queue.

pub mod change;
pub mod draw;
mod event;
pub mod finding;
pub mod narration;
pub mod params;
pub mod queries;
pub mod report;
pub mod run;
mod sample;
mod simulation;
pub mod trace;
mod waiting;
