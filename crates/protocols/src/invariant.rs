//! What an invariant is, whatever it is judged by.

use machine::{Machine, NodeId};
use std::fmt::Display;

/// Something that holds at every moment, or a mechanism is missing.
#[derive(Clone, Copy, Debug)]
pub struct Invariant<F> {
    /// Stable id.
    pub id: &'static str,
    /// Its name in the protocol's paper, or in the literature.
    pub name: &'static str,
    /// What it says.
    pub sentence: &'static str,
    /// Why it does not hold now, if so.
    pub falls: F,
}

/// The honest processes of a run, with their states.
pub type Honest<'a, S> = &'a [(NodeId, &'a S)];

/// An invariant that needs no history: the states of the honest processes decide it.
pub type OfStates<M> = Invariant<fn(&M, Honest<'_, <M as Machine>::State>) -> Option<String>>;

/// A machine that names the invariants on which its safety rests.
pub trait Invariants: Machine + Sized + 'static {
    /// They hold after every step, with no more faults than the machine tolerates.
    const INVARIANTS: &[OfStates<Self>];

    /// The name of the first one that does not hold, and why.
    fn fallen(&self, honest: Honest<'_, Self::State>) -> Option<String> {
        Self::INVARIANTS
            .iter()
            .find_map(|it| Some(format!("{}: {}", it.name, (it.falls)(self, honest)?)))
    }
}

/// Tells of the first two processes whose states conflict. A state is also compared with itself.
pub(crate) fn conflict<S: Display>(
    honest: Honest<'_, S>,
    is: impl Fn(&S, &S) -> bool,
) -> Option<String> {
    honest.iter().find_map(|(a, one)| {
        let (b, other) = honest.iter().find(|(_, other)| is(one, other))?;
        Some(format!("{a} ({one}) against {b} ({other})"))
    })
}

/// Whether both have a value under the same key, and not the same one.
pub(crate) fn differ<K: Eq, V: Eq>(one: Option<(K, V)>, other: Option<(K, V)>) -> bool {
    one.zip(other).is_some_and(|(one, other)| one.0 == other.0 && one.1 != other.1)
}
