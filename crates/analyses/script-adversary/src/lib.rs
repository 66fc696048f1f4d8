//! Runs a reader's protocol on a few nodes, and searches for a run that breaks it.
//!
//! - `script` compiles and calls the protocol, which is written in Rhai, and `protocol` caches its
//!   steps.
//! - `world` applies the rules of a [`challenge_format::Challenge`] to one `step`. `execution` records a
//!   run, and decides whether it can go on forever. `ending` finishes a run in a `fair_order`.
//! - [`Attack`] searches. The model checker (`exhaustive`), seeded runs (`random`) and the strategy
//!   of the proof of FLP (`procrastinator`, with its `lookahead`) take turns. For consensus, runs
//!   that are guided by novelty follow. `shrink` shortens a counterexample, and `stall` finds
//!   the repeating part of a run that makes no progress.
//! - A [`Replay`] has the `recording` of a run with its `narration` and `valency`, its
//!   `explanation`, its `picture`, and the next `moves`. [`Report`] states the result, and
//!   [`ScriptLink`] stores both the script and the run.
//!
//! This crate knows no particular protocol, and never reads a clock or a file. A script is
//! untrusted: [`limits`] bounds everything that it can do.

mod attack;
mod costs;
mod ending;
mod execution;
mod exhaustive;
mod explanation;
mod fair_order;
pub mod limits;
mod link;
mod lookahead;
mod moves;
mod narration;
mod nodes;
mod picture;
mod procrastinator;
mod protocol;
mod random;
mod recording;
mod replay;
mod report;
mod script;
mod shrink;
mod stall;
mod step;
mod valency;
mod value;
mod world;

pub use attack::Attack;
pub use costs::{Costs, Network, measure_costs};
pub use link::ScriptLink;
pub use moves::{Move, MoveKind};
pub use picture::Handle;
pub use recording::{Moment, Valency};
pub use replay::Replay;
pub use report::{GoalResult, Report, RunKind, RunReport, Status};
pub use script::{ScriptError, warnings};
