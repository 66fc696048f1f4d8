//! The state of a Dynamo server: its replicas, its hints and the requests that it coordinates.
//!
//! The *owners* of a key are the N servers that replicate it. A *dot* identifies a write by its
//! coordinator and a counter.

use super::small_list::SmallList;
use super::version::{Sibling, VersionVector, Versions};
use crate::store::client::{Key, OpId, Outcome};
use machine::{NodeId, NodeSet, Time};

/// The state of a running server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    pub(super) disk: Disk,
    pub(super) suspected: NodeSet,
    /// The requests in progress, sorted by operation.
    pub(super) pending: Vec<PendingRequest>,
    /// The older values that the slowest replica in this server's region still holds.
    pub(super) lagging: Store,
}

impl State {
    /// Returns the versions of `key` that this server holds as an owner.
    #[must_use]
    pub fn versions(&self, key: Key) -> Option<&Versions> {
        self.disk.replicas.get(key).map(|slot| &slot.versions)
    }

    /// Returns the live values of `key`, sorted by dot. The slice is empty if the key was never
    /// written.
    #[must_use]
    pub fn siblings(&self, key: Key) -> &[Sibling] {
        self.versions(key).map_or(&[], Versions::siblings)
    }

    /// Returns the version vector of `key`, such as `B9 C2`. It is empty under last-writer-wins,
    /// where the sibling's dot is the timestamp.
    #[must_use]
    pub fn version_vector(&self, key: Key) -> Option<&VersionVector> {
        self.versions(key).map(Versions::context)
    }

    /// Returns the written keys that this server holds as an owner, in ascending order.
    pub fn keys(&self) -> impl Iterator<Item = Key> {
        let written = self.disk.replicas.0.iter().filter(|slot| !slot.versions.is_empty());
        written.map(|slot| slot.key)
    }

    /// Returns the versions of `key` that this server has seen as an owner or as a coordinator.
    #[must_use]
    pub fn known_versions(&self, key: Key) -> Option<&Versions> {
        self.all_known_versions().find(|(other, _)| *other == key).map(|(_, versions)| versions)
    }

    /// Returns the versions of every key that this server has seen as an owner or as a coordinator.
    pub fn all_known_versions(&self) -> impl Iterator<Item = (Key, &Versions)> {
        let slots = self.disk.replicas.0.iter().chain(&self.disk.seen.0);
        slots.map(|slot| (slot.key, &slot.versions))
    }

    /// Returns the state that would survive a crash.
    #[must_use]
    pub fn disk(&self) -> &Disk {
        &self.disk
    }

    /// Returns the hints, sorted by owner and key.
    #[must_use]
    pub fn hints(&self) -> &[Hint] {
        &self.disk.hints
    }

    /// Returns the servers that failed to reply to a request and have sent nothing since.
    #[must_use]
    pub fn suspected(&self) -> NodeSet {
        self.suspected
    }

    /// Returns the writes that this server is coordinating.
    pub fn writes_in_progress(&self) -> impl Iterator<Item = (Key, &Versions)> {
        self.pending.iter().filter_map(|pending| match &pending.kind {
            RequestKind::Write(versions) => Some((pending.key, versions)),
            _ => None,
        })
    }

    /// Returns the number of requests in progress, including those that only await late replies.
    #[must_use]
    pub fn in_progress(&self) -> usize {
        self.pending.len()
    }
}

/// The state that survives a crash: replicas, hints and each client's latest request.
///
/// Suspicions and requests in progress are lost in a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The replicas of the keys that this server owns.
    pub(super) replicas: Store,
    /// The versions that this server saw as a coordinator. They are the context of its next write.
    pub(super) seen: Store,
    /// The hints, sorted by owner and key.
    pub(super) hints: Vec<Hint>,
    /// The client sessions, sorted by client.
    pub(super) sessions: Vec<Session>,
}

impl Disk {
    /// Returns all versions that are stored here as a replica or as a hint.
    pub fn all_stored_versions(&self) -> impl Iterator<Item = (Key, &Versions)> {
        let replicas = self.replicas.0.iter().map(|slot| (slot.key, &slot.versions));
        replicas.chain(self.hints.iter().map(|hint| (hint.key, &hint.versions)))
    }

    /// Returns the versions of `key` that are stored here as a replica or as a hint.
    pub fn stored_versions(&self, key: Key) -> impl Iterator<Item = &Versions> {
        self.all_stored_versions()
            .filter(move |(other, _)| *other == key)
            .map(|(_, versions)| versions)
    }
}

/// A map from keys to their versions, sorted by key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Store(pub(super) Vec<Slot>);

/// The stored state of one key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Slot {
    pub(super) key: Key,
    /// A counter that the next dot must exceed. It comes from other servers, so it can be ahead of
    /// the local versions. Under last-writer-wins it is the key's Lamport clock.
    pub(super) floor: u32,
    pub(super) versions: Versions,
}

impl Slot {
    /// Returns the counter that this server's next write must exceed.
    pub(super) fn counter(&self, me: NodeId) -> u32 {
        self.floor.max(self.versions.counter(me))
    }
}

impl Store {
    pub(super) fn get(&self, key: Key) -> Option<&Slot> {
        let index = self.0.binary_search_by_key(&key, |slot| slot.key).ok()?;
        Some(&self.0[index])
    }

    pub(super) fn remove(&mut self, key: Key) {
        self.0.retain(|slot| slot.key != key);
    }

    /// Returns the slot of `key`, and creates it if it is missing.
    pub(super) fn slot(&mut self, key: Key) -> &mut Slot {
        let index = match self.0.binary_search_by_key(&key, |slot| slot.key) {
            Ok(index) => index,
            Err(index) => {
                self.0.insert(index, Slot { key, floor: 0, versions: Versions::default() });
                debug_assert!(self.0.is_sorted_by(|a, b| a.key < b.key), "one slot per key");
                index
            }
        };
        &mut self.0[index]
    }
}

/// A write kept for an owner that could not be reached (DeCandia et al. 2007, sec. 4.6).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Hint {
    /// The owner that should receive the write.
    pub owner: NodeId,
    /// The key that was written.
    pub key: Key,
    /// The versions to hand off.
    pub versions: Versions,
}

/// The latest request of a client of this coordinator, kept so that a retry does not write twice.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Session {
    pub(super) op: OpId,
    /// The write in progress. A retry after a crash resends it with the same dot.
    pub(super) write: Option<Versions>,
    /// The outcome, once the request has ended.
    pub(super) outcome: Option<Outcome>,
}

/// A request that this server coordinates.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct PendingRequest {
    pub(super) op: OpId,
    /// The number of its timer.
    pub(super) timer_id: u16,
    pub(super) key: Key,
    pub(super) kind: RequestKind,
    pub(super) contacted: NodeSet,
    pub(super) responders: NodeSet,
    pub(super) fallbacks: SmallList<Fallback, 2>,
    /// True if the client has its response. Late replies are still used for read repair and
    /// handoff.
    pub(super) answered: bool,
    /// The part of the request timeout that remains after the current timer.
    pub(super) time_left: Time,
}

/// A replica that receives a request in place of a suspected owner.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Fallback {
    pub(super) owner: NodeId,
    pub(super) replica: NodeId,
}

/// The kind of a request, with the data that is specific to that kind.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum RequestKind {
    Read {
        /// The join of all replies.
        merged: Versions,
        /// The servers whose reply equals `merged`. The others that replied are stale.
        up_to_date: NodeSet,
    },
    Write(Versions),
    /// The second phase of a read with blocking read repair, which writes the result back.
    WriteBack(Versions),
}

impl RequestKind {
    /// Returns true if the client has asked for a write.
    pub(super) fn is_write(&self) -> bool {
        matches!(self, Self::Write(_))
    }
}
