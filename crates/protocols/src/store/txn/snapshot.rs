//! Read-only transactions: each shard is read as of one timestamp, without locks.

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
    /// On a leader, the index of the record that closes the snapshot's timestamp.
    closes: Index,
}

impl Transactions {
    /// Takes a snapshot in. A leader closes its timestamp for writers, and answers when that is committed:
    /// it still led then, and had all that was committed before it was asked.
    pub(super) fn read(&self, server: &mut Server, snapshot: Snapshot, out: &mut TxnEffects) {
        let is_later =
            |it: &PendingSnapshot| it.snapshot.id == snapshot.id && it.snapshot.at > snapshot.at;
        if server.snapshots.iter().any(is_later) {
            return; // It has started again since this was sent.
        }
        server.snapshots.retain(|waiting| waiting.snapshot.id != snapshot.id);
        let mut closes = 0;
        if snapshot.fresh {
            self.close_up_to(server, (snapshot.id, snapshot.at), out);
            closes = server.raft.last_index();
        }
        server.snapshots.push(PendingSnapshot { snapshot, closes });
    }

    fn close_up_to(&self, server: &mut Server, (by, at): (OpId, Timestamp), out: &mut TxnEffects) {
        server.lead.last = server.lead.last.max(at);
        self.log(server, Record::Close { by, at }, out);
        debug_assert!(server.lead.last >= at, "later timestamps are later");
    }

    /// Lets other replicas answer snapshots of up to now.
    pub(super) fn close_present(&self, server: &mut Server, out: &mut TxnEffects) {
        out.set_timer(Timer::Close, self.close..=self.close);
        let at = Timestamp::at(out.clock().earliest());
        if at > server.store().closed() {
            self.close_up_to(server, (OpId { client: server.me, number: 0 }, at), out);
        }
    }

    /// Answers the snapshots that can be read now.
    pub(super) fn serve_snapshots(
        &self,
        server: &mut Server,
        wait: &mut Time,
        out: &mut TxnEffects,
    ) {
        let mut at = 0;
        while let Some(waiting) = server.snapshots.get(at).copied() {
            match self.answer(server, waiting, wait, out) {
                Some(call) => {
                    server.snapshots.remove(at);
                    self.say(server, (server.me, waiting.snapshot.id.client), call, out);
                }
                None => at += 1,
            }
        }
    }

    /// The answer, if there is one yet: when nothing up to the timestamp can change any more, and what is
    /// read is past by every clock.
    fn answer(
        &self,
        server: &Server,
        of: PendingSnapshot,
        wait: &mut Time,
        out: &TxnEffects,
    ) -> Option<Call> {
        let (store, Snapshot { id, ops, at, uncertain, .. }) = (server.store(), of.snapshot);
        let open = store.prepared().iter();
        let mut open = open.filter(|(part, stamp)| *stamp <= uncertain && part.ops.conflict(&ops));
        let closed = server.raft.commit_index() >= of.closes && store.closed() >= at;
        if !closed || open.next().is_some() {
            return None;
        }
        let latest = store.latest(&ops, uncertain);
        if latest > at {
            return Some(Call::Restart(id, latest));
        }
        let rest = self.clocks.commit_wait(latest, out.clock());
        if rest > Time::ZERO {
            *wait = rest.min(*wait);
            return None;
        }
        Some(Call::Values(id, at, store.read(&ops, at, self.lists)))
    }
}
