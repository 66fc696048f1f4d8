//! Clients, which submit whole transactions and read snapshots.

use super::message::{
    Call, Decision, Message, OPS_MAX, Ops, Reads, Snapshot, Transaction, is_write,
};
use super::{Clocks, Note, Outcome, Timer, Timestamp, Transactions, TxnEffects};
use crate::store::client::{Key, Op, OpId, Pace, QUEUE_MAX, Value};
use machine::{Event, NodeId, Ratio, Time};

/// The number and the behavior of the clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Workload {
    /// The number of clients.
    pub clients: u8,
    /// The number of keys, at most 64.
    pub keys: u8,
    /// The maximum number of operations in a transaction, at most [`OPS_MAX`].
    pub ops: u8,
    /// The fraction of transactions that are read-only snapshots.
    pub snapshots: Ratio,
    /// The staleness of snapshots, which replicas in the client's region then serve. With `None`,
    /// snapshots are fresh and leaders serve them.
    pub stale: Option<Time>,
    /// The rule for starting the next transaction.
    pub pace: Pace,
    /// The initial delay of a client, which gives the servers time to start.
    pub begin: Time,
    /// The timeout after which a client tries the next server.
    pub timeout: Time,
    /// The maximum number of attempts at a transaction, counting both timeouts and aborts.
    pub attempts: u8,
}

impl Workload {
    /// Creates a workload of four clients that run transactions in a closed loop.
    #[must_use]
    pub fn new() -> Self {
        Self {
            clients: 4,
            keys: 8,
            ops: 4,
            snapshots: Ratio::percent(40),
            stale: None,
            pace: Pace::Closed { think: Time::ms(10)..=Time::ms(50) },
            begin: Time::ms(600),
            timeout: Time::s(2),
            attempts: 5,
        }
    }
}

impl Default for Workload {
    fn default() -> Self {
        Self::new()
    }
}

/// The state of a client. A client runs one transaction at a time.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    number: u32,
    leaders: Vec<NodeId>,
    heard: Timestamp,
    pending: Option<PendingTransaction>,
    queue: Vec<u32>,
}

/// The transaction that a client waits for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct PendingTransaction {
    all: Transaction,
    code: u32,
    tries: u8,
    /// For a snapshot, its timestamp and the end of its uncertainty interval.
    at: Option<(Timestamp, Timestamp)>,
    /// The results that the shards of a snapshot have returned.
    parts: Vec<(u8, Reads)>,
}

impl Client {
    /// Returns the transaction in progress.
    #[must_use]
    pub fn pending(&self) -> Option<&Transaction> {
        Some(&self.pending.as_ref()?.all)
    }

    /// Returns the number of transactions that the client has started.
    #[must_use]
    pub fn transaction_count(&self) -> u32 {
        self.number
    }
}

impl Transactions {
    pub(super) fn boot_client(&self, number: u32, out: &mut TxnEffects) -> Client {
        self.await_next(self.workload.begin, out);
        let leaders = (0..self.shards).map(|shard| self.first_leader(shard)).collect();
        Client { number, leaders, heard: Timestamp::ZERO, pending: None, queue: Vec::new() }
    }

    /// Sets the timer for the next transaction, not before `from` has passed.
    fn await_next(&self, from: Time, out: &mut TxnEffects) {
        let (least, most) = match &self.workload.pace {
            Pace::Closed { think } => (*think.start(), *think.end()),
            Pace::Rate { interval } => (*interval / 2, *interval + *interval / 2),
            Pace::Manual => return,
        };
        out.set_timer(Timer::Next, from + least..=from + most);
    }

    pub(super) fn step_client(
        &self,
        me: NodeId,
        client: &mut Client,
        event: Event<Self>,
        out: &mut TxnEffects,
    ) {
        match event {
            Event::Timeout(Timer::Next) => {
                if matches!(self.workload.pace, Pace::Rate { .. }) {
                    self.await_next(Time::ZERO, out);
                }
                if client.pending.is_none() {
                    out.choose(u32::MAX);
                }
            }
            Event::Chosen(pick) => self.ask(me, client, self.draw(pick), out),
            Event::Command(code) => self.ask(me, client, code, out),
            Event::Timeout(Timer::Patience) => self.unanswered(me, client, out),
            Event::Message { msg: Message::Call { by, now, call }, .. } => {
                client.heard = client.heard.max(now);
                self.answered(me, client, (by, call), out);
            }
            Event::Message { .. } | Event::Timeout(_) => {}
        }
    }

    /// The code of a random transaction, as [`Transactions::ops`] reads it.
    fn draw(&self, pick: u32) -> u32 {
        let draw =
            |place: u32, of: u32| (machine::hash_words(&[pick, place]) >> 32) as u32 % of.max(1);
        let Workload { keys, ops, snapshots, .. } = self.workload;
        let snapshot = draw(0, Ratio::ONE.as_ppm()) < snapshots.as_ppm();
        let op = |place: u32| {
            let kind = if snapshot { 3 } else { 1 + draw(2 * place, 2) };
            (kind << 6 | draw(2 * place + 1, u32::from(keys.min(64)))) << (8 * (place - 1))
        };
        (1..=1 + draw(1, u32::from(ops).min(OPS_MAX as u32))).map(op).sum()
    }

    /// The operations of a code, and whether they read a snapshot: a byte for each, with the key below and
    /// in its upper two bits 1 for a read, 2 for a write and 3 for a read of a snapshot.
    fn ops(&self, me: NodeId, number: u32, code: u32) -> (Ops, bool) {
        let client = u32::from(me.0 - self.servers());
        let first = ((number - 1) * u32::from(self.workload.clients) + client) * OPS_MAX as u32 + 1;
        let op = |(value, byte): (Value, u8)| match (byte >> 6, Key::from(byte & 63)) {
            (0, _) => None,
            (2, key) => Some(Op::Write(key, value)),
            (_, key) => Some(Op::Read(key)),
        };
        let ops: Ops = (first..).zip(code.to_le_bytes()).filter_map(op).collect();
        let snapshot = code.to_le_bytes().iter().any(|byte| byte >> 6 == 3);
        (ops, snapshot && !ops.iter().any(|op| is_write(*op)))
    }

    /// Begins the transaction of a code, or keeps it for later.
    fn ask(&self, me: NodeId, client: &mut Client, code: u32, out: &mut TxnEffects) {
        if client.pending.is_none() {
            self.try_code(me, client, (code, out.clock().time, 0), out);
        } else if client.queue.len() < QUEUE_MAX {
            client.queue.push(code);
        }
        debug_assert!(client.queue.len() <= QUEUE_MAX);
    }

    /// Begins a transaction that is so old and was tried so often.
    fn try_code(
        &self,
        me: NodeId,
        client: &mut Client,
        (code, age, tries): (u32, Time, u8),
        out: &mut TxnEffects,
    ) {
        let (ops, snapshot) = self.ops(me, client.number + 1, code);
        let Some(first) = ops.first() else { return };
        client.number += 1;
        let id = OpId { client: me, number: client.number };
        let all = Transaction { age, id, coordinator: self.shard_of(*first), ops };
        out.note(Note::Invoked { id, ops, snapshot });
        let at = snapshot.then(|| self.snapshot_at(client, out));
        client.pending = Some(PendingTransaction { all, code, tries, at, parts: Vec::new() });
        self.send(me, client, out);
    }

    /// The timestamp of a new snapshot, no earlier than what had ended before, and up to where others may
    /// have been earlier.
    fn snapshot_at(&self, client: &Client, out: &TxnEffects) -> (Timestamp, Timestamp) {
        let clock = out.clock();
        if let Some(age) = self.workload.stale {
            let at = Timestamp::at(clock.earliest().saturating_sub(age));
            return (at, at);
        }
        let at = Timestamp::at(self.clocks.time(clock)).max(client.heard);
        (at, self.clocks.uncertainty_limit(at, clock))
    }

    /// Sends the transaction, or to each shard that has not answered its part of a snapshot.
    fn send(&self, me: NodeId, client: &Client, out: &mut TxnEffects) {
        let Some(PendingTransaction { all, at, parts, tries, .. }) = &client.pending else {
            return;
        };
        let timeout = self.workload.timeout;
        out.set_timer(Timer::Patience, timeout..=timeout);
        let now = match self.clocks {
            Clocks::Hybrid => client.heard.max(Timestamp::at(out.clock().time)),
            Clocks::TrueTime { .. } => Timestamp::ZERO,
        };
        let leader = |shard: u8| client.leaders[usize::from(shard)];
        let Some((at, uncertain)) = *at else {
            let call = Call::Begin(*all);
            return out.send(leader(all.coordinator), Message::Call { by: me, now, call });
        };
        let fresh = self.workload.stale.is_none();
        for shard in self.shards_of(&all.ops) {
            if parts.iter().all(|(of, _)| *of != shard) {
                let near = self.server(shard, (self.region(me) + tries) % self.raft.servers);
                let (id, ops) = (all.id, self.part(*all, shard).ops);
                let call = Call::Read(Snapshot { id, ops, at, uncertain, fresh });
                let to = if fresh { leader(shard) } else { near };
                out.send(to, Message::Call { by: me, now, call });
            }
        }
    }

    fn answered(
        &self,
        me: NodeId,
        client: &mut Client,
        (by, call): (NodeId, Call),
        out: &mut TxnEffects,
    ) {
        let (Call::Ended(id, ..) | Call::Values(id, ..) | Call::Restart(id, _)) = call else {
            return;
        };
        let Some(pending) = client.pending.as_mut().filter(|pending| pending.all.id == id) else {
            return;
        };
        let Some(shard) = self.shard(by) else { return };
        if pending.at.is_none() || self.workload.stale.is_none() {
            client.leaders[usize::from(shard)] = by;
        }
        match call {
            Call::Values(_, at, reads) if pending.at.is_some_and(|(of, _)| of == at) => {
                pending.parts.retain(|(of, _)| *of != shard);
                pending.parts.push((shard, reads));
                if pending.parts.len() == self.shards_of(&pending.all.ops).count() {
                    let reads = self.gather(&pending.all.ops, &pending.parts);
                    self.end(me, client, Outcome::Committed(at, reads), out);
                }
            }
            Call::Restart(_, at) if pending.at.is_some_and(|(of, _)| of < at) => {
                pending.at = pending.at.map(|(_, uncertain)| (at, uncertain));
                pending.parts.clear();
                out.note(Note::Restarted(id, at));
                self.send(me, client, out);
            }
            Call::Ended(_, Decision::Aborted, _) => self.end(me, client, Outcome::Aborted, out),
            Call::Ended(_, Decision::Committed(at), reads) => {
                // The coordinator that knew the reads is gone.
                let blind = pending.all.ops.iter().all(|op| is_write(*op));
                let reads = reads.or(blind.then(Reads::new));
                let outcome = reads.map_or(Outcome::Unknown, |reads| Outcome::Committed(at, reads));
                self.end(me, client, outcome, out);
            }
            _ => {}
        }
    }

    fn unanswered(&self, me: NodeId, client: &mut Client, out: &mut TxnEffects) {
        let Some(pending) = &mut client.pending else { return };
        pending.tries += 1;
        if pending.tries >= self.workload.attempts {
            return self.end(me, client, Outcome::Unknown, out);
        }
        for leader in &mut client.leaders {
            *leader = self.next_server(*leader);
        }
        self.send(me, client, out);
    }

    fn end(&self, me: NodeId, client: &mut Client, outcome: Outcome, out: &mut TxnEffects) {
        let Some(PendingTransaction { all, code, tries, .. }) = client.pending.take() else {
            return;
        };
        let again = outcome == Outcome::Aborted && tries + 1 < self.workload.attempts;
        out.cancel_timer(Timer::Patience);
        out.note(Note::Returned(all.id, outcome));
        if again {
            self.try_code(me, client, (code, all.age, tries + 1), out);
        } else if !client.queue.is_empty() {
            let code = client.queue.remove(0);
            self.ask(me, client, code, out);
        } else if matches!(self.workload.pace, Pace::Closed { .. }) {
            self.await_next(Time::ZERO, out);
        }
        debug_assert!(client.pending.as_ref().is_none_or(|pending| pending.all.id > all.id));
    }
}
