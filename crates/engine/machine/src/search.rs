//! The status of a search that runs in slices. The history checker and the model checker share it.

/// The limit that stopped a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// The current slice of work ended. The search can continue.
    Slice,
    /// The budget of steps ran out.
    Steps,
    /// The budget of memory ran out.
    Memory,
}

/// The result of one slice of work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// More work remains.
    Working,
    /// The search has finished, or has reached a limit.
    Done,
}
