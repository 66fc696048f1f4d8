//! Judges what was done, and searches all that could be.
//!
//! A history is a list of operations with the moments of their invocation and return: this crate
//! decides whether it is linearizable, shows why not, and measures how stale its reads were. Of a
//! machine it searches every schedule ([`explore`]) and tells what each configuration can still
//! decide ([`valency`]). Of a failure detector it measures how good it was ([`quality`]), of a
//! quorum system what it gives ([`quorum`]), of a lease whether it was used after its end ([`evidence`]). It never sees a protocol, reads no clock and draws no numbers.

pub mod explore;
pub mod valency;

pub mod history;
pub mod model;
mod text;

pub mod linear;
mod seen;
pub mod verdict;

pub mod judge;
pub mod witness;

pub mod session;
pub mod transactions;

pub mod clocks;
pub mod convergence;
pub mod evidence;
pub mod measure;
pub mod mining;
pub mod pbs;
pub mod quality;
pub mod quorum;

#[cfg(feature = "outside")]
pub mod outside;

pub use history::{End, History, Op};
pub use judge::{Judge, LiveCheck, Standing, Violation, judge};
pub use linear::Search;
pub use model::{Model, Register, RegisterOp};
pub use verdict::{Budget, Point, Verdict, Witness};
