//! Judges what was done, and searches all that could be.
//!
//! A history is a list of operations with the moments of their invocation and return: this crate
//! decides whether it is linearizable, shows why not, and measures how stale its reads were. Of a
//! machine it searches every schedule ([`explore`]) and tells what each configuration can still
//! decide ([`valency`]). Of a failure detector it measures how good it was ([`quality`]), of a
//! quorum system what it gives ([`quorum`]), of a lease whether it was used after its end ([`evidence`]). It never sees a protocol, reads no clock and draws no numbers.

pub mod analysis;

pub mod history;

#[cfg(feature = "import")]
pub mod import;

pub use history::judge::{Judge, LiveCheck, Standing, Violation, judge};
pub use history::linear::Search;
pub use history::model::{Model, Register, RegisterOp};
pub use history::verdict::{Budget, Point, Verdict, Witness};
pub use history::{End, History, Op};
