//! What a judgement says, and what it may cost.

use machine::{Limit, Time};

/// What a judgement found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// There is an order that explains every result.
    Linearizable {
        /// The operations in such an order, each with a moment at which it can have taken effect.
        points: Vec<Point>,
    },
    /// There is none.
    NotLinearizable {
        /// Why not.
        witness: Witness,
    },
    /// The search was not finished.
    Unknown {
        /// What stopped it.
        limit: Limit,
    },
}

/// When an operation can have taken effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    /// The operation.
    pub op: u32,
    /// A moment between its invocation and its return.
    pub at: Time,
}

/// A set of operations that no order explains.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    /// They, in order of invocation.
    pub ops: Vec<u32>,
    /// The return with which the history stopped being linearizable.
    pub turned_at: Time,
    /// Whether each of them is needed: false only if the budget for trying that ran out.
    pub minimal: bool,
}

/// How much a judgement may cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    /// Steps of the search of one key: operations tried and events taken in.
    pub steps: u64,
    /// Bytes of memory for the searches of all keys together, beside the history itself. One key gets
    /// half of them at most.
    pub bytes: usize,
}

impl Default for Budget {
    /// Some seconds, and 250 MB.
    fn default() -> Self {
        Self { steps: 50_000_000, bytes: 250_000_000 }
    }
}
