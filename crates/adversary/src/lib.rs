//! Runs a reader's protocol on three nodes, and searches for a run that breaks it.
//!
//! - `script` compiles and calls the protocol, which is written in Rhai, and `protocol` caches its
//!   steps.
//! - `world` applies the rules of a [`Challenge`] to one `step`. `execution` records a run, and
//!   decides whether it can go on forever.
//! - [`Attack`] searches. It alternates between the model checker (`exhaustive`) and seeded runs
//!   (`random`), and shortens what it finds (`shrink`).
//! - [`Replay`] narrates and draws a run, [`Report`] states the result, and [`ScriptLink`] stores
//!   both the script and the run.
//!
//! This crate knows no particular protocol, and never reads a clock or a file. A script is
//! untrusted: [`limits`] bounds everything that it can do.

mod attack;
mod challenge;
mod execution;
mod exhaustive;
mod explanation;
pub mod limits;
mod link;
mod picture;
mod protocol;
mod random;
mod replay;
mod report;
mod script;
mod shrink;
mod step;
mod value;
mod world;

pub use attack::Attack;
pub use challenge::{Challenge, Goal};
pub use link::ScriptLink;
pub use replay::{Moment, Replay};
pub use report::{GoalResult, Report, RunReport, Status};
pub use script::ScriptError;
