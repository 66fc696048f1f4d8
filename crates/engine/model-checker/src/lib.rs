//! An explicit-state model checker. It searches every reachable configuration of a model, breadth
//! first, and computes valencies. It knows no specific protocol and starts no threads itself.
//!
//! - [`Model`] defines the initial configurations and the actions of each configuration, which is
//!   encoded as a few 32-bit words. Any specification based on rounds or on sets of messages can be
//!   a model.
//! - [`System`] turns any [`machine::Machine`] into a model whose actions are deliveries, timeouts,
//!   random choices, crashes and losses. A [`View`] supplies the properties and the reductions.
//! - [`ByzantinePool`] models honest machines among Byzantine processes, which send any message
//!   that they can sign.
//! - [`SymmetryReduced`] wraps a [`Symmetric`] model and merges configurations that differ only in
//!   process names.
//! - [`Search`] runs the search in slices, within a budget of states. It keeps a fingerprint and
//!   the edges of each state, and keeps whole configurations only while it needs them. A
//!   [`SharedModel`] can be searched on the caller's [`Threads`].
//! - [`Schedule`] is a path through the state graph, such as a shortest counterexample.
//!
//! ```
//! use model_checker::{Actor, Limits, StateInfo, Model, Search, Successors};
//!
//! /// Two processes that each count to two.
//! struct Counters;
//! impl Model for Counters {
//!     fn initial(&mut self, out: &mut Successors) {
//!         out.push(&[0, 0], Actor::ENVIRONMENT);
//!     }
//!     fn expand(&mut self, state: &[u32], out: &mut Successors) {
//!         for process in 0..2 {
//!             let mut next = [state[0], state[1]];
//!             next[process] += 1;
//!             if next[process] <= 2 {
//!                 out.push(&next, Actor::process(process as u8));
//!             }
//!         }
//!     }
//!     fn inspect(&mut self, state: &[u32]) -> StateInfo {
//!         StateInfo { end: state == [2, 2], ..StateInfo::default() }
//!     }
//!     fn processes(&self) -> u8 {
//!         2
//!     }
//!     fn describe(&mut self, _state: &[u32], action: u32) -> String {
//!         format!("{action} counts")
//!     }
//! }
//!
//! let mut search = Search::new(Counters, Limits::default());
//! while search.work(1_000) == machine::Progress::Working {}
//! assert_eq!((search.graph().states(), search.graph().edges()), (9, 12));
//! assert_eq!((search.graph().depth(), search.deadlocks()), (4, 0));
//! ```

pub mod valency;

mod event;
mod model;
mod search;

mod fairness;
mod findings;
mod graph;
mod path;

mod pool;
mod process;
mod symmetry;
mod system;
mod view;

mod intern;
mod queue;
mod table;

pub use event::{Event, EventKind, MessageInfo, ProcessResult, TimeoutKind};
pub(crate) use fairness::FairCycles;
pub use findings::{Finding, Outcome};
pub use graph::{Edge, Graph};
pub use intern::Interner;
pub use model::{
    ActionStatus, Actor, Model, Property, PropertyKind, SharedModel, StateInfo, Successors,
};
pub use path::{Schedule, Step};
pub use pool::{ByzantinePool, PoolRules};
pub use process::Process;
pub use search::parallel::{Job, Threads};
pub use search::{Limits, Search};
pub use symmetry::{Symmetric, SymmetryReduced};
pub use system::{Action, Faults, System};
pub use view::{Disposition, View};
