//! The shared storage server. It has no notion of time, and accepts every request unless fencing is
//! enabled.

use super::{Act, Epoch, Lock, Note, Out, Peer};
use crate::store::client::{Key, OpId, Value};
use machine::NodeId;
use std::collections::BTreeMap;

/// A stored value and its version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Copy {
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
    version: u32,
    copies: BTreeMap<u8, Copy>,
    /// The number and version of each client's last write. They are stored atomically with the
    /// value, so that a retried write is not executed twice.
    done: BTreeMap<u8, (u32, u32)>,
}

impl Storage {
    /// Returns the highest token seen.
    #[must_use]
    pub fn highest(&self) -> Epoch {
        self.highest
    }

    /// Returns the value and version of a key.
    #[must_use]
    pub fn copy(&self, key: Key) -> Copy {
        self.copies.get(&key).copied().unwrap_or_default()
    }

    /// Returns true if this write, or a later write of the same client, was executed.
    #[must_use]
    pub fn has_done(&self, id: OpId) -> bool {
        self.last_write(id).0 >= id.number
    }

    /// The number and the version of the last write by this operation's client.
    fn last_write(&self, id: OpId) -> (u32, u32) {
        self.done.get(&id.client.0).copied().unwrap_or_default()
    }

    /// Writes, unless it has; the version. None if the client has written since: it waits for no answer.
    fn write(&mut self, id: OpId, key: Key, value: Value) -> Option<u32> {
        if !self.has_done(id) {
            self.version += 1;
            self.copies.insert(key, Copy { version: self.version, value });
            self.done.insert(id.client.0, (id.number, self.version));
        }
        let (last, version) = self.last_write(id);
        (last == id.number).then_some(version)
    }
}

impl Lock {
    pub(super) fn store(&self, storage: &mut Storage, from: NodeId, peer: &Peer, out: &mut Out) {
        let (epoch, act) = match *peer {
            Peer::Load(epoch) => (epoch, Act::Load),
            Peer::Act(epoch, id, None) => (epoch, Act::Read(id)),
            Peer::Act(epoch, id, Some(_)) => (epoch, Act::Write(id)),
            _ => return,
        };
        if self.fencing && epoch < storage.highest {
            if let Act::Read(id) | Act::Write(id) = act {
                out.note(Note::Fenced(epoch, id));
                out.send(from, Peer::Fenced(id, storage.highest));
            }
            return;
        }
        storage.highest = epoch.max(storage.highest);
        if !matches!(act, Act::Write(id) if storage.has_done(id)) {
            out.note(Note::Acted { epoch, act, alone: false });
        }
        let answer = match *peer {
            Peer::Act(_, id, Some((key, value))) => {
                storage.write(id, key, value).map(|version| Peer::Done(id, version))
            }
            Peer::Act(_, id, None) => Some(Peer::Done(id, 0)),
            _ => Some(Peer::Loaded(epoch, storage.copies.clone().into_iter().collect())),
        };
        answer.into_iter().for_each(|answer| out.send(from, answer));
    }
}
