//! The result and the budget of a linearizability check.

use machine::{Limit, Time};

/// The result of a linearizability check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Some order of the operations explains every result.
    Linearizable {
        /// The operations in such an order, each with a time at which it can have taken effect.
        points: Vec<LinearizationPoint>,
    },
    /// No order explains every result.
    NotLinearizable {
        /// The operations that prove the violation.
        witness: Witness,
    },
    /// The search did not finish.
    Unknown {
        /// The limit that stopped the search.
        limit: Limit,
    },
}

/// A time at which an operation can have taken effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinearizationPoint {
    /// The id of the operation.
    pub op: u32,
    /// A time between the operation's invocation and its return.
    pub at: Time,
}

/// A set of operations that no order explains.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    /// The ids of the operations, in order of invocation.
    pub ops: Vec<u32>,
    /// The time of the return at which the history stopped being linearizable.
    pub violated_at: Time,
    /// True if every operation is known to be necessary for the contradiction. It is false if
    /// shrinking has not finished or ran out of budget.
    pub minimal: bool,
}

/// The limits on the cost of a check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    /// The maximum number of steps in the search of one key. A step tries an operation or consumes
    /// an event.
    pub steps: u64,
    /// The maximum memory for the searches of all keys together, in bytes, excluding the history.
    /// One key gets at most half of it.
    pub bytes: usize,
}

impl Default for Budget {
    /// Returns a budget of a few seconds of search and 250 MB.
    fn default() -> Self {
        Self { steps: 50_000_000, bytes: 250_000_000 }
    }
}
