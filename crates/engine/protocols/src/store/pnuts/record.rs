//! A record and its timeline of versions.

use crate::store::client::{Key, OpId, Value};
use machine::NodeId;

/// A position in a record's timeline. It is 0 before the first write.
pub type Version = u32;

/// One replica's copy of a record.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Record {
    /// The position in the timeline.
    pub version: Version,
    /// The value at this version.
    pub value: Value,
    /// The server that orders the next writes.
    pub master: NodeId,
    /// The home replica of the last write, and the number of consecutive writes through it.
    origin: (NodeId, u8),
    /// The last write of each client, kept so that a retry does not write twice.
    executed: Vec<OpId>,
}

impl Record {
    /// Creates a record that was never written. Its master is server `key` modulo `servers`.
    pub(super) fn new(key: Key, servers: u8) -> Self {
        let master = NodeId(key % servers.max(1));
        Self { version: 0, value: 0, master, origin: (master, 0), executed: Vec::new() }
    }

    /// Returns true if this version includes the write or a later write of the same client.
    #[must_use]
    pub fn has_executed(&self, id: OpId) -> bool {
        self.executed.iter().any(|done| done.client == id.client && done.number >= id.number)
    }

    /// Adopts another copy if it is newer.
    pub(super) fn merge(&mut self, copy: Self) {
        if copy.version > self.version {
            *self = copy;
        }
    }

    /// Applies a write at the master. Returns false if this write, or a later write of the same
    /// client, was already applied.
    pub(super) fn write(&mut self, id: OpId, value: Value, home: NodeId) -> bool {
        match self.executed.binary_search_by_key(&id.client, |done| done.client) {
            Ok(index) if id.number <= self.executed[index].number => return false,
            Ok(index) => self.executed[index] = id,
            Err(index) => self.executed.insert(index, id),
        }
        debug_assert!(
            self.executed.is_sorted_by(|a, b| a.client < b.client),
            "one entry per client"
        );
        self.version += 1;
        self.value = value;
        let (origin, writes) = self.origin;
        self.origin = (home, if origin == home { writes.saturating_add(1) } else { 1 });
        true
    }

    /// Returns the new master, if the last `moves_after` writes all came through one other replica.
    pub(super) fn next_master(&self, moves_after: u8) -> Option<NodeId> {
        let (origin, writes) = self.origin;
        (moves_after > 0 && writes >= moves_after && origin != self.master).then_some(origin)
    }
}
