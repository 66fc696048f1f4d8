//! The shared storage server. It has no notion of time, and accepts every request unless fencing is
//! enabled.

use super::{Epoch, HolderAction, Lock, LockEffects, Note, PeerMessage};
use crate::store::client::{Key, OpId, Value};
use crate::store::evidence::Evidence;
use crate::store::reason::{Obstacle, Reason};
use machine::NodeId;
use std::collections::BTreeMap;

/// A stored value and its version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VersionedValue {
    /// The number of the write among all writes to the storage, from 1. It is 0 if the key was
    /// never written.
    pub version: u32,
    /// The value.
    pub value: Value,
}

/// The state of the storage. All of it survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Storage {
    /// The highest token seen.
    highest: Epoch,
    /// The version of the last write to any key.
    version: u32,
    values: BTreeMap<Key, VersionedValue>,
    /// The number and version of each client's last write. They are stored atomically with the
    /// value, so that a retried write is not executed twice.
    last_writes: BTreeMap<u8, (u32, u32)>,
}

impl Storage {
    /// Returns the highest token seen.
    #[must_use]
    pub fn highest_token(&self) -> Epoch {
        self.highest
    }

    /// Returns the value and version of a key.
    #[must_use]
    pub fn versioned_value(&self, key: Key) -> VersionedValue {
        self.values.get(&key).copied().unwrap_or_default()
    }

    /// Returns true if this write, or a later write of the same client, was executed.
    #[must_use]
    pub fn has_executed(&self, id: OpId) -> bool {
        let (last_number, _) = self.last_write(id);
        last_number >= id.number
    }

    /// Returns the number and version of the last write by this operation's client.
    fn last_write(&self, id: OpId) -> (u32, u32) {
        self.last_writes.get(&id.client.0).copied().unwrap_or_default()
    }

    /// Executes a write at most once and returns its version. Returns `None` if the client has
    /// written again since, and so expects no reply.
    fn write(&mut self, id: OpId, key: Key, value: Value) -> Option<u32> {
        if !self.has_executed(id) {
            self.version += 1;
            self.values.insert(key, VersionedValue { version: self.version, value });
            self.last_writes.insert(id.client.0, (id.number, self.version));
        }
        let (last, version) = self.last_write(id);
        (last == id.number).then_some(version)
    }
}

impl Lock {
    pub(super) fn step_storage(
        &self,
        storage: &mut Storage,
        from: NodeId,
        peer: &PeerMessage,
        out: &mut LockEffects,
    ) {
        let (epoch, act) = match *peer {
            PeerMessage::Load(epoch) => (epoch, HolderAction::Load),
            PeerMessage::Act(epoch, id, None) => (epoch, HolderAction::Read(id)),
            PeerMessage::Act(epoch, id, Some(_)) => (epoch, HolderAction::Write(id)),
            _ => return,
        };
        let is_duplicate = matches!(act, HolderAction::Write(id) if storage.has_executed(id));
        // The client does not know of a resent write, and would take a rejection as final.
        let is_fenced = self.fencing && epoch < storage.highest && !(self.resends && is_duplicate);
        if let HolderAction::Read(id) | HolderAction::Write(id) = act {
            self.report(Evidence::Checked(id, from, epoch, !is_fenced), out);
        }
        if is_fenced {
            if let HolderAction::Read(id) | HolderAction::Write(id) = act {
                out.explain(Reason::Failed(id, Obstacle::Fenced(epoch)));
                out.note(Note::Fenced(epoch, id));
                out.send(from, PeerMessage::Fenced(id, storage.highest));
            }
            return;
        }
        if epoch > storage.highest {
            storage.highest = epoch;
            self.report(Evidence::Raised(epoch), out);
        }
        if !is_duplicate {
            out.note(Note::Acted { epoch, act, is_local: false });
        }
        let reply = match *peer {
            PeerMessage::Act(_, id, Some((key, value))) => {
                storage.write(id, key, value).map(|version| PeerMessage::Done(id, version))
            }
            // A read only checks its token, so the version in the reply is unused.
            PeerMessage::Act(_, id, None) => Some(PeerMessage::Done(id, 0)),
            // Only `Load` remains.
            _ => Some(PeerMessage::Loaded(epoch, storage.values.clone().into_iter().collect())),
        };
        reply.into_iter().for_each(|reply| out.send(from, reply));
    }
}
