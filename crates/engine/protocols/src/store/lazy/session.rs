//! Session guarantees for clients that move between replicas (Terry et al. 1994).
//!
//! A client carries a *token* with the timestamps that it depends on. A replica that lacks one of
//! those writes delays the request. A client that stays with one replica never waits, unless that
//! replica loses its disk.

use super::{Entry, Stamp, State};
use crate::store::client::{Key, Op, Session};
use std::collections::BTreeMap;

/// A consistency level that needs no coordination between replicas (Bailis et al. 2013).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    /// Replicas converge once writes stop.
    Eventual,
    /// A client never reads an older value than it has read before.
    MonotonicReads,
    /// A client's reads show its own writes.
    ReadYourWrites,
    /// A client that sees a write also sees the writes that it depends on.
    Causal,
}

/// The oldest timestamp of each key that a client may still read.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Token(BTreeMap<Key, Stamp>);

impl Session for Token {
    fn merge(&mut self, other: Self) {
        for (key, stamp) in other.0 {
            self.0.entry(key).and_modify(|own| *own = stamp.max(*own)).or_insert(stamp);
        }
    }
}

impl Level {
    /// Returns the token for a client that has read `entry`, or has written it if `is_write`.
    pub(super) fn token(self, entry: &Entry, is_write: bool) -> Token {
        let mut stamps = BTreeMap::from([(entry.key, entry.stamp)]);
        match (self, is_write) {
            // The next replica may have a newer value of this key, but not this value's causes.
            (Self::Causal, _) => stamps.extend(entry.after.iter().copied()),
            (Self::MonotonicReads, false) | (Self::ReadYourWrites, true) => {}
            _ => stamps.clear(),
        }
        Token(stamps)
    }

    /// Returns true if a replica has the writes on which this operation of a client depends.
    pub(super) fn can_serve(self, state: &State, op: Op, token: &Token) -> bool {
        let is_needed = |key: Key| match op {
            Op::Read(read) => key == read,
            // A write takes its dependencies from the replica's entries.
            Op::Write(..) => self == Self::Causal,
        };
        let mut needed = token.0.iter().filter(|(key, _)| is_needed(**key));
        needed.all(|(key, stamp)| state.entry(*key).is_some_and(|entry| entry.stamp >= *stamp))
    }
}
