//! A replica's log, whose entries carry the epoch of the leader that appended them.

use crate::store::client::{Key, OpId, Value};

/// The number of a leader's period in office. The controller increases it with each new leader.
pub type Epoch = u32;
/// A number of entries from the start of the log.
pub type Offset = u32;

/// A client's write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry {
    /// The epoch in which the write was appended.
    pub epoch: Epoch,
    /// The client's operation.
    pub id: OpId,
    /// The register.
    pub key: Key,
    /// The new value.
    pub value: Value,
}

/// The end of a prefix of a log. Two logs that have the same position are equal up to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    /// The length of the prefix.
    pub offset: Offset,
    /// The epoch of its last entry, or 0 if it is empty.
    pub epoch: Epoch,
}

/// A sequence of entries whose epochs never decrease.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log(pub(crate) Vec<Entry>);

impl Log {
    /// Returns the entries, oldest first.
    #[must_use]
    pub fn entries(&self) -> &[Entry] {
        &self.0
    }

    /// Returns the end of the log.
    #[must_use]
    pub fn end(&self) -> Position {
        self.position(self.0.len())
    }

    /// Returns true if the log has the prefix that ends at `position`.
    #[must_use]
    pub fn has_prefix(&self, position: Position) -> bool {
        self.position(self.0.len().min(position.offset as usize)) == position
    }

    /// Returns true if the log contains this write.
    #[must_use]
    pub fn contains(&self, id: OpId) -> bool {
        self.find(id).is_some()
    }

    /// Returns the end of the prefix whose last entry is this write, if the log contains it.
    #[must_use]
    pub fn find(&self, id: OpId) -> Option<Position> {
        // A client's writes are in order, so the backward search can stop at an older write.
        let is_candidate =
            |entry: &Entry| entry.id.client == id.client && entry.id.number <= id.number;
        let index = self.0.iter().rposition(is_candidate)?;
        (self.0[index].id == id).then(|| self.position(index + 1))
    }

    /// Returns the end of each epoch that has entries.
    pub fn epoch_ends(&self) -> impl Iterator<Item = Position> {
        self.0.chunk_by(|a, b| a.epoch == b.epoch).map(|run| self.end_of_epoch(run[0].epoch))
    }

    /// Returns a register's value after the first `offset` entries.
    #[must_use]
    pub fn value(&self, key: Key, offset: Offset) -> Value {
        let mut prefix = self.0.iter().take(offset as usize);
        prefix.rfind(|entry| entry.key == key).map_or(0, |entry| entry.value)
    }

    /// Returns the end of the entries of `epoch` and of all earlier epochs.
    pub(super) fn end_of_epoch(&self, epoch: Epoch) -> Position {
        self.position(self.0.partition_point(|entry| entry.epoch <= epoch))
    }

    fn position(&self, length: usize) -> Position {
        let epoch = self.0[..length].last().map_or(0, |entry| entry.epoch);
        Position { offset: length as Offset, epoch }
    }
}
