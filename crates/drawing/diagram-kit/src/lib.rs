//! The building blocks that any diagram can use. The crate `store_kit` adds those for stores.
//!
//! - [`base_entry!`] and [`views!`] declare a diagram's entry and its views.
//! - [`agreement`] records, describes and draws a run of a consensus protocol.
//! - [`voters`] draws and narrates the rounds of the four voters.
//! - [`sketch`] records a run, and draws the views `sketch` and `sequence`.
//! - [`lanes`] lays out lanes over a time axis, on which [`lanes_view`] draws messages.
//! - [`cast`] paints the nodes, clients, messages and partitions of every picture.
//! - [`network`] draws a whole network at one time, and [`summary`] has the parts of a summary.
//! - [`record`] holds the messages, the faults and the requests of a run.
//! - [`parts`] has common legend symbols, menu entries and text.
//! - [`bars`] draws periods of time as bars, and [`state_diagram`] draws states with moving tokens.
//! - [`plot`] draws the axes and direct labels of a large chart.
//! - [`target`] names the objects that a reader can point at in the shared views.
//! - [`batch`] simulates auxiliary runs, which are measured but not displayed. [`item_results`]
//!   encodes their results for transfer between workers.
//! - [`outcomes`] classifies sampled runs, and [`message_interventions`] finds the inputs that do
//!   not carry over to another run.
//! - [`remarks`] adds the effect of random faults to the sentence about a response.
//! - `stepper` advances a run event by event, for the compiler of scenarios.
//! - `trace` converts simulator events to the events of an exported trace.
//! - `facts` converts the protocols' notes to the facts that authors can expect.

pub mod agreement;
pub mod bars;
pub mod batch;
pub mod cast;
mod entry;
pub mod facts;
pub mod holds;
pub mod item_results;
pub mod lanes;
pub mod lanes_view;
pub mod message_interventions;
pub mod network;
pub mod outcomes;
pub mod parts;
pub mod plot;
pub mod record;
pub mod remarks;
pub mod sketch;
pub mod state_diagram;
pub mod stepper;
pub mod summary;
pub mod target;
pub mod trace;
mod views;
pub mod voters;
