//! The causal context that a client receives with a value, and returns with its next write.

use super::version::{Dot, VersionVector, Versions};
use crate::store::client::{Key, Session};

/// The writes that a client has seen: for each key, the latest write of each coordinator. It stays
/// empty without [`Dynamo::has_client_context`](super::Dynamo::has_client_context).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ClientContext(Vec<(Key, Dot)>);

impl ClientContext {
    /// Returns the context of a client that has seen these versions of `key`.
    pub(super) fn of(key: Key, versions: &Versions) -> Self {
        let mut context = Self::default();
        versions.context().dots().iter().for_each(|dot| context.add(key, *dot));
        // Under last-writer-wins, the versions have no context of their own.
        versions.siblings().iter().for_each(|sibling| context.add(key, sibling.dot));
        context
    }

    /// Returns the writes of `key` that the client has seen.
    pub(super) fn seen(&self, key: Key) -> VersionVector {
        let mut seen = VersionVector::default();
        self.0.iter().filter(|(other, _)| *other == key).for_each(|(_, dot)| seen.add(*dot));
        seen
    }

    fn add(&mut self, key: Key, dot: Dot) {
        match self.0.iter_mut().find(|(other, known)| *other == key && known.node == dot.node) {
            Some((_, known)) => known.counter = known.counter.max(dot.counter),
            None => self.0.push((key, dot)),
        }
    }
}

impl Session for ClientContext {
    fn merge(&mut self, other: Self) {
        other.0.iter().for_each(|&(key, dot)| self.add(key, dot));
    }
}
