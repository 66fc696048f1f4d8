//! Read-only transactions: each shard is read as of one timestamp, without locks.
//!
//! A leader *closes* a timestamp by logging that it will assign only later ones. A *fresh* snapshot
//! is read at the leader. A stale one is read at any replica that has closed its timestamp.

use super::message::{Call, Snapshot};
use super::server::Server;
use super::{Record, Timer, Timestamp, Transactions, TxnEffects};
use crate::store::client::OpId;
use crate::store::raft::Index;
use machine::Time;

/// A snapshot read that a server will answer as soon as it can.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct PendingSnapshot {
    pub(super) snapshot: Snapshot,
    /// The log index that must be committed first. For a fresh snapshot, it is the index of the
    /// record that closes its timestamp. A stale snapshot has 0.
    close_index: Index,
}

impl Transactions {
    /// Queues a snapshot read. A leader closes the snapshot's timestamp, and responds when that
    /// record commits. The commit proves that it was still the leader, and so had every earlier
    /// commit.
    pub(super) fn on_read(&self, server: &mut Server, snapshot: Snapshot, out: &mut TxnEffects) {
        let is_later = |pending: &PendingSnapshot| {
            pending.snapshot.id == snapshot.id && pending.snapshot.at > snapshot.at
        };
        if server.snapshots.iter().any(is_later) {
            return; // The snapshot has restarted since this request was sent.
        }
        server.snapshots.retain(|waiting| waiting.snapshot.id != snapshot.id);
        let mut close_index = 0;
        if snapshot.fresh {
            self.close_up_to(server, (snapshot.id, snapshot.at), out);
            close_index = server.raft.last_index();
        }
        server.snapshots.push(PendingSnapshot { snapshot, close_index });
    }

    fn close_up_to(&self, server: &mut Server, (by, at): (OpId, Timestamp), out: &mut TxnEffects) {
        server.leader_state.last_timestamp = server.leader_state.last_timestamp.max(at);
        self.log(server, Record::Close { by, at }, out);
        debug_assert!(
            server.leader_state.last_timestamp >= at,
            "later timestamps must exceed the closed one"
        );
    }

    /// Closes the current timestamp, so that followers can serve snapshots up to it.
    pub(super) fn close_current_timestamp(&self, server: &mut Server, out: &mut TxnEffects) {
        out.set_timer(Timer::Close, self.close..=self.close);
        let at = Timestamp::at(out.clock().earliest());
        if at > server.store().closed() {
            // No client operation causes this record, so it gets a placeholder id.
            let placeholder = OpId { client: server.me, number: 0 };
            self.close_up_to(server, (placeholder, at), out);
        }
    }

    /// Answers the snapshots that can be read now. Lowers `wait` to the shortest commit wait that
    /// holds back one of the others.
    pub(super) fn serve_snapshots(
        &self,
        server: &mut Server,
        wait: &mut Time,
        out: &mut TxnEffects,
    ) {
        let mut index = 0;
        while let Some(waiting) = server.snapshots.get(index).copied() {
            match self.try_answer(server, waiting, wait, out) {
                Some(call) => {
                    server.snapshots.remove(index);
                    self.send_call(server, (server.me, waiting.snapshot.id.client), call, out);
                }
                None => index += 1,
            }
        }
    }

    /// Returns the reply to a snapshot read, or `None` if it must wait. It waits until no version
    /// up to its timestamp can change, and until the commit wait of the versions that it reads has
    /// ended.
    fn try_answer(
        &self,
        server: &Server,
        pending: PendingSnapshot,
        wait: &mut Time,
        out: &TxnEffects,
    ) -> Option<Call> {
        let store = server.store();
        let Snapshot { id, ops, at, uncertain, .. } = pending.snapshot;
        let is_closed = server.raft.commit_index() >= pending.close_index && store.closed() >= at;
        // A prepared write may still commit by `uncertain`, the end of the uncertainty interval.
        let mut prepared = store.prepared().iter();
        if !is_closed
            || prepared.any(|(part, stamp)| *stamp <= uncertain && part.ops.conflict(&ops))
        {
            return None;
        }
        let latest = store.latest(&ops, uncertain);
        if latest > at {
            // Clocks differ, so this version may have been written before the snapshot began.
            return Some(Call::Restart(id, latest));
        }
        let remaining = self.clocks.commit_wait(latest, out.clock());
        if remaining > Time::ZERO {
            *wait = remaining.min(*wait);
            return None;
        }
        Some(Call::Values(id, at, store.read(&ops, at, self.lists)))
    }
}
