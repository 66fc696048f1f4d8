//! The state of one process in a configuration.

use machine::Machine;
use std::hash::{Hash, Hasher};

/// A process that is either running or crashed.
pub enum Process<M: Machine> {
    /// A running process, with its state and its sorted running timers.
    Up(M::State, Vec<M::Timer>),
    /// A crashed process, with its disk.
    Down(M::Disk),
}

impl<M: Machine> Process<M> {
    /// Returns the state of the process, or `None` if it is down.
    #[must_use]
    pub fn state(&self) -> Option<&M::State> {
        match self {
            Self::Up(state, _) => Some(state),
            Self::Down(_) => None,
        }
    }
}

// Deriving these traits would require `M` itself to implement them.
impl<M: Machine> Clone for Process<M> {
    fn clone(&self) -> Self {
        match self {
            Self::Up(state, timers) => Self::Up(state.clone(), timers.clone()),
            Self::Down(disk) => Self::Down(disk.clone()),
        }
    }
}

impl<M: Machine> PartialEq for Process<M> {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Up(a, a_timers), Self::Up(b, b_timers)) => a == b && a_timers == b_timers,
            (Self::Down(a), Self::Down(b)) => a == b,
            _ => false,
        }
    }
}

impl<M: Machine> Eq for Process<M> {}

impl<M: Machine> Hash for Process<M> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        match self {
            Self::Up(state, timers) => (0u8, state, timers).hash(hasher),
            Self::Down(disk) => (1u8, disk).hash(hasher),
        }
    }
}
