//! Named safety invariants of protocols, independent of the tool that checks them.

use machine::{Machine, NodeId};
use std::fmt::Display;

/// A property that holds in every state, unless one of the protocol's mechanisms is missing.
#[derive(Clone, Copy, Debug)]
pub struct Invariant<F> {
    /// Stable id.
    pub id: &'static str,
    /// The invariant's name in the protocol's paper or in the literature.
    pub name: &'static str,
    /// The check, which describes the violation if there is one.
    pub check: F,
}

/// The honest processes of a run, with their states.
pub type HonestStates<'a, S> = &'a [(NodeId, &'a S)];

/// An invariant that depends only on the current states of the honest processes, not on history.
pub type StateInvariant<M> =
    Invariant<fn(&M, HonestStates<'_, <M as Machine>::State>) -> Option<String>>;

/// A state machine that lists the invariants on which its safety rests.
pub trait Invariants: Machine + Sized + 'static {
    /// The invariants. They hold after every step as long as the faults stay within the number that
    /// the protocol tolerates.
    const INVARIANTS: &[StateInvariant<Self>];

    /// Returns the name of the first violated invariant, with a description of the violation.
    fn first_violation(&self, honest: HonestStates<'_, Self::State>) -> Option<String> {
        Self::INVARIANTS.iter().find_map(|invariant| {
            Some(format!("{}: {}", invariant.name, (invariant.check)(self, honest)?))
        })
    }
}

/// Describes the first two processes whose states conflict. Each state is also compared with
/// itself.
pub(crate) fn conflict<S: Display>(
    honest: HonestStates<'_, S>,
    conflicts: impl Fn(&S, &S) -> bool,
) -> Option<String> {
    honest.iter().find_map(|(a, a_state)| {
        let (b, b_state) = honest.iter().find(|(_, b_state)| conflicts(a_state, b_state))?;
        Some(format!("{a} ({a_state}) against {b} ({b_state})"))
    })
}

/// Returns true if both entries exist, have the same key and have different values.
pub(crate) fn differ<K: Eq, V: Eq>(a: Option<(K, V)>, b: Option<(K, V)>) -> bool {
    a.zip(b)
        .is_some_and(|((a_key, a_value), (b_key, b_value))| a_key == b_key && a_value != b_value)
}
