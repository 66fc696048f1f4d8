//! The replica, which stores versions, keeps hints for other servers and hands them off.
//!
//! A *hint* is a write that is kept for an unreachable owner of its key. A *dot* identifies a write
//! by its coordinator and a counter. A *floor* is a counter that a coordinator's next dot must
//! exceed. Acknowledgements report it, so that a coordinator whose counter is behind catches up.

use super::StepContext;
use super::state::{Hint, Slot};
use super::version::{ConflictResolution, Versions};
use super::{Note, PeerMessage, Timer};
use crate::store::client::{Key, OpId};
use machine::{NodeId, stable_hash};

impl StepContext<'_> {
    /// Stores a coordinator's write and acknowledges it. If `owner` is set, this server is a
    /// fallback replica and stores the write as a hint for that owner.
    pub(super) fn handle_put(
        &mut self,
        from: NodeId,
        op: OpId,
        put: (Key, &Versions),
        owner: Option<NodeId>,
    ) {
        let (key, versions) = put;
        let floor = match owner {
            None => {
                self.join(key, versions);
                let slot = self.state.disk.replicas.slot(key);
                match self.server.conflict {
                    // The slot's floor applies to this server's own dots, not to the coordinator's.
                    ConflictResolution::Siblings => slot.versions.counter(from),
                    ConflictResolution::LastWriterWins => slot.counter(from),
                }
            }
            Some(owner) => {
                if !self.store_hint(owner, key, versions) {
                    return;
                }
                versions.counter(from)
            }
        };
        self.send(from, PeerMessage::PutAck { op, key, floor });
    }

    /// Returns the join of the local replica of `key` and all local hints for that key.
    pub(super) fn versions_with_hints(&self, key: Key) -> Versions {
        let mut known = self.state.versions(key).cloned().unwrap_or_default();
        for hint in self.state.disk.hints.iter().filter(|hint| hint.key == key) {
            known.join(&hint.versions, self.server.conflict);
        }
        known
    }

    /// Merges `versions` into the local replica of `key`.
    pub(super) fn join(&mut self, key: Key, versions: &Versions) {
        self.recover_own_counter(key, versions.context().get(self.me));
        let slot = self.state.disk.replicas.slot(key);
        let before = slot.versions.siblings().len();
        slot.versions.join(versions, self.server.conflict);
        debug_assert!(slot.versions.context().descends(versions.context()), "versions only grow");
        let after = slot.versions.siblings().len();
        if after > before && after > 1 {
            self.note(Note::SiblingsFound { key, siblings: after as u8 });
        }
    }

    /// Ensures that this server's next dot for `key` exceeds `floor`, a counter that another server
    /// reported.
    pub(super) fn raise_floor(&mut self, key: Key, floor: u32) {
        match self.server.conflict {
            ConflictResolution::Siblings => self.recover_own_counter(key, floor),
            ConflictResolution::LastWriterWins => {
                let slot = self.counter_slot(key);
                slot.floor = slot.floor.max(floor);
            }
        }
    }

    /// Raises this server's counter to `counter`, the number of its writes that other servers know.
    /// If the local counter is lower, this server has lost its disk and may have reused a dot.
    fn recover_own_counter(&mut self, key: Key, counter: u32) {
        let me = self.me;
        // The test for 0 comes first, because `counter_slot` creates a missing slot.
        if counter == 0 || counter <= self.counter_slot(key).counter(me) {
            return;
        }
        let slot = self.counter_slot(key);
        let local_counter = slot.counter(me);
        debug_assert!(counter > local_counter.max(slot.floor), "the counter must not decrease");
        slot.floor = counter;
        self.note(Note::CounterLost { key, local_counter, recovered_counter: counter });
    }

    /// Returns the slot that holds this server's write counter for `key`.
    fn counter_slot(&mut self, key: Key) -> &mut Slot {
        let owns = self.server.owns(self.me, key);
        let disk = &mut self.state.disk;
        if owns { disk.replicas.slot(key) } else { disk.seen.slot(key) }
    }

    /// Stores a write as a hint for `owner`. Returns false if hints are disabled or the limit is
    /// reached.
    pub(super) fn store_hint(&mut self, owner: NodeId, key: Key, versions: &Versions) -> bool {
        if self.server.handoff.is_none() {
            return false;
        }
        let hints = &mut self.state.disk.hints;
        match hints.binary_search_by_key(&(owner, key), |hint| (hint.owner, hint.key)) {
            Ok(index) => {
                hints[index].versions.join(versions, self.server.conflict);
            }
            Err(_) if hints.len() >= usize::from(self.server.hints_max) => {
                self.note(Note::HintRefused { owner, key });
                return false;
            }
            Err(index) => {
                debug_assert!(hints.len() < usize::from(self.server.hints_max), "too many hints");
                hints.insert(index, Hint { owner, key, versions: versions.clone() });
                // The first hint starts the timer, which restarts itself while hints remain.
                if hints.len() == 1 {
                    self.set_handoff_timer();
                }
                self.note(Note::HintStored { owner, key });
            }
        }
        let hints = &self.state.disk.hints;
        debug_assert!(
            hints.is_sorted_by(|a, b| (a.owner, a.key) < (b.owner, b.key)),
            "one hint per owner and key"
        );
        true
    }

    /// Starts to suspect a server.
    pub(super) fn suspect(&mut self, server: NodeId) {
        if self.state.suspected.insert(server) {
            self.note(Note::Suspected { server });
        }
    }

    /// Stops suspecting the sender of a message. If it was suspected, hands off the hints for it.
    pub(super) fn clear_suspicion(&mut self, from: NodeId) {
        if self.state.suspected.contains(from) {
            self.state.suspected.remove(from);
            debug_assert!(!self.state.suspected.contains(from));
            self.note(Note::Unsuspected { server: from });
            self.send_hints(|owner| owner == from);
        }
    }

    /// Retries the handoff of all hints.
    pub(super) fn handle_handoff_timeout(&mut self) {
        self.send_hints(|_| true);
        self.set_handoff_timer();
    }

    /// Restarts the handoff timer if there are hints.
    pub(super) fn set_handoff_timer(&mut self) {
        if let Some(retry) = self.server.handoff.filter(|_| !self.state.disk.hints.is_empty()) {
            self.set_timer(Timer::Handoff, retry..=retry);
        }
    }

    fn send_hints(&mut self, is_recipient: impl Fn(NodeId) -> bool) {
        for index in 0..self.state.disk.hints.len() {
            let hint = &self.state.disk.hints[index];
            debug_assert!(hint.owner.0 < self.server.servers);
            if is_recipient(hint.owner) {
                let (owner, key, versions) = (hint.owner, hint.key, hint.versions.clone());
                self.send(owner, PeerMessage::Handoff { key, versions });
            }
        }
    }

    /// Merges a hint for this server into its replica, and acknowledges the handoff.
    pub(super) fn handle_handoff(&mut self, from: NodeId, key: Key, versions: &Versions) {
        self.join(key, versions);
        self.send(from, PeerMessage::HandoffAck { key, digest: stable_hash(versions) });
    }

    /// Deletes a hint that its owner has acknowledged, unless the hint has changed since it was
    /// sent.
    pub(super) fn handle_handoff_ack(&mut self, owner: NodeId, key: Key, digest: u64) {
        let hints = &mut self.state.disk.hints;
        let found = hints.binary_search_by_key(&(owner, key), |hint| (hint.owner, hint.key));
        if let Ok(index) = found
            && stable_hash(&hints[index].versions) == digest
        {
            hints.remove(index);
            debug_assert!(
                hints.get(index).is_none_or(|next| (next.owner, next.key) > (owner, key))
            );
            self.note(Note::HandedOff { owner, key });
        }
    }
}
