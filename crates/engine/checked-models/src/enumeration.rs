//! The interface for counting the executions of a synchronous protocol.

use crate::witness::{NodeNamer, Witness};
use protocols::consensus::SafetyViolation;

/// An enumeration of a synchronous protocol's executions that is advanced in slices.
pub trait ExecutionCounter: Send {
    /// Checks at most `limit` further executions. Returns true if none remain.
    fn advance(&mut self, limit: u64) -> bool;
    /// Returns the counts so far.
    fn counts(&self) -> ExecutionCounts;
    /// Returns the first execution that violates the given property, if one was found.
    fn first_violation(&self, violation: SafetyViolation, name: NodeNamer) -> Option<Witness>;
}

/// The numbers of executions that were checked and that violate a property.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ExecutionCounts {
    /// All executions checked.
    pub executions: u64,
    /// Executions in which correct processes violate agreement.
    pub disagreements: u64,
    /// Executions that violate validity: a value was decided that was not proposed.
    pub invalid: u64,
    /// Executions that violate agreement, validity or both.
    pub violating: u64,
}
