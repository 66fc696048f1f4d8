//! Clients, which submit whole transactions and read snapshots.
//!
//! A transaction that takes locks goes to its coordinator: the leader of its first key's shard. A
//! *snapshot* is a read-only transaction. The client picks its timestamp and asks each shard
//! itself.
//!
//! A transaction is requested as a `u32` *code* with one byte per operation, lowest byte first. The
//! byte's low six bits are the key, and its high two bits are the kind of operation.

use super::message::{
    Call, Decision, Message, OPS_MAX, Ops, Reads, Snapshot, Transaction, is_write,
};
use super::{Clocks, Note, Outcome, Timer, Timestamp, Transactions, TxnEffects};
use crate::store::client::{Key, Op, OpId, Pace, QUEUE_MAX, Value};
use machine::{Event, NodeId, Ratio, Time};

const KEY_BITS: u8 = 6;
const KEYS_MAX: u8 = 1 << KEY_BITS;

// The kinds of operations in a code.
const UNUSED: u8 = 0;
const READ: u8 = 1;
const WRITE: u8 = 2;
const SNAPSHOT_READ: u8 = 3;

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
    /// The sequence number of the latest transaction.
    number: u32,
    /// The presumed leader of each shard.
    leaders: Vec<NodeId>,
    /// The latest hybrid logical clock that a message has carried.
    latest_received: Timestamp,
    pending: Option<PendingTransaction>,
    /// The codes of the transactions that wait for the pending one to end.
    queue: Vec<u32>,
}

/// The transaction that a client waits for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct PendingTransaction {
    txn: Transaction,
    code: u32,
    retries: u8,
    /// `None` for a transaction that takes locks.
    snapshot: Option<SnapshotTime>,
    /// The results that the shards of a snapshot have returned.
    parts: Vec<(u8, Reads)>,
}

/// The timestamp at which a snapshot reads, and the end of its uncertainty interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct SnapshotTime {
    at: Timestamp,
    uncertain: Timestamp,
}

impl Client {
    /// Returns true if the client can neither start nor queue another transaction.
    pub(super) fn is_full(&self) -> bool {
        self.pending.is_some() && self.queue.len() >= QUEUE_MAX
    }

    /// Returns the transaction in progress.
    #[must_use]
    pub fn pending(&self) -> Option<&Transaction> {
        Some(&self.pending.as_ref()?.txn)
    }

    /// Returns the number of transactions that the client has started.
    #[must_use]
    pub fn transaction_count(&self) -> u32 {
        self.number
    }
}

impl Transactions {
    pub(super) fn boot_client(&self, number: u32, out: &mut TxnEffects) -> Client {
        self.schedule_next(self.workload.begin, out);
        let leaders = (0..self.shards).map(|shard| self.first_leader(shard)).collect();
        Client {
            number,
            leaders,
            latest_received: Timestamp::ZERO,
            pending: None,
            queue: Vec::new(),
        }
    }

    /// Sets the timer for the next transaction, adding `delay` to the workload's usual wait.
    fn schedule_next(&self, delay: Time, out: &mut TxnEffects) {
        let (min, max) = match &self.workload.pace {
            Pace::Closed { think } => (*think.start(), *think.end()),
            Pace::Rate { interval } => (*interval / 2, *interval + *interval / 2),
            Pace::Manual => return,
        };
        out.set_timer(Timer::Next, delay + min..=delay + max);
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
                    self.schedule_next(Time::ZERO, out);
                }
                if client.pending.is_none() {
                    out.choose(u32::MAX);
                }
            }
            Event::Chosen(seed) => self.submit(me, client, self.random_code(seed), out),
            Event::Command(code) => self.submit(me, client, code, out),
            Event::Timeout(Timer::ClientTimeout) => self.on_timeout(me, client, out),
            Event::Message { msg: Message::Call { by, now, call }, .. } => {
                client.latest_received = client.latest_received.max(now);
                self.on_reply(me, client, (by, call), out);
            }
            Event::Message { .. } | Event::Timeout(_) => {}
        }
    }

    /// Returns the code of a random transaction.
    fn random_code(&self, seed: u32) -> u32 {
        // Hashing derives numbered draws from the seed. Draws 0 and 1 shape the transaction, and
        // each operation takes the next two.
        let draw = |index: u32, bound: u32| {
            (machine::hash_words(&[seed, index]) >> 32) as u32 % bound.max(1)
        };
        let Workload { keys, ops, snapshots, .. } = self.workload;
        let snapshot = draw(0, Ratio::ONE.as_ppm()) < snapshots.as_ppm();
        let op_count = 1 + draw(1, u32::from(ops).min(OPS_MAX as u32));
        let encode_op = |index: u32| {
            let first_draw = 2 + 2 * index;
            let kind =
                if snapshot { SNAPSHOT_READ } else { [READ, WRITE][draw(first_draw, 2) as usize] };
            let key = draw(first_draw + 1, u32::from(keys.min(KEYS_MAX)));
            let byte = (u32::from(kind) << KEY_BITS) | key;
            byte << (u8::BITS * index)
        };
        (0..op_count).map(encode_op).sum()
    }

    /// Decodes a transaction into its operations and a flag that is true for a snapshot.
    fn decode_ops(&self, me: NodeId, number: u32, code: u32) -> (Ops, bool) {
        let client = u32::from(me.0 - self.servers());
        // Each transaction of each client has its own block of values, so no value is written
        // twice.
        let block = (number - 1) * u32::from(self.workload.clients) + client;
        let first_value = block * OPS_MAX as u32 + 1;
        let decode_op = |(value, byte): (Value, u8)| {
            let key: Key = byte % KEYS_MAX;
            match byte >> KEY_BITS {
                UNUSED => None,
                WRITE => Some(Op::Write(key, value)),
                _ => Some(Op::Read(key)),
            }
        };
        let ops: Ops = (first_value..).zip(code.to_le_bytes()).filter_map(decode_op).collect();
        let snapshot = code.to_le_bytes().iter().any(|byte| byte >> KEY_BITS == SNAPSHOT_READ);
        (ops, snapshot && !ops.iter().any(|op| is_write(*op)))
    }

    /// Starts the transaction with this code, or queues it if another is in progress.
    fn submit(&self, me: NodeId, client: &mut Client, code: u32, out: &mut TxnEffects) {
        if client.pending.is_none() {
            self.start_attempt(me, client, (code, out.clock().time, 0), out);
        } else if client.queue.len() < QUEUE_MAX {
            client.queue.push(code);
        }
        debug_assert!(client.queue.len() <= QUEUE_MAX);
    }

    /// Starts an attempt at a transaction, given the time of its first attempt and its retry count.
    fn start_attempt(
        &self,
        me: NodeId,
        client: &mut Client,
        (code, age, retries): (u32, Time, u8),
        out: &mut TxnEffects,
    ) {
        let (ops, is_snapshot) = self.decode_ops(me, client.number + 1, code);
        let Some(first) = ops.first() else { return };
        client.number += 1;
        let id = OpId { client: me, number: client.number };
        let txn = Transaction { age, id, coordinator: self.shard_of(*first), ops };
        out.note(Note::Invoked { id, ops, snapshot: is_snapshot });
        let snapshot = is_snapshot.then(|| self.snapshot_time(client, out));
        client.pending =
            Some(PendingTransaction { txn, code, retries, snapshot, parts: Vec::new() });
        self.send_pending(me, client, out);
    }

    /// Returns the timestamp of a new snapshot and the end of its uncertainty interval. A
    /// transaction that has already ended has a timestamp no later than that end, unless the
    /// snapshot is stale.
    fn snapshot_time(&self, client: &Client, out: &TxnEffects) -> SnapshotTime {
        let clock = out.clock();
        if let Some(staleness) = self.workload.stale {
            let at = Timestamp::at(clock.earliest().saturating_sub(staleness));
            return SnapshotTime { at, uncertain: at };
        }
        let at = Timestamp::at(self.clocks.time(clock)).max(client.latest_received);
        SnapshotTime { at, uncertain: self.clocks.uncertainty_limit(at, clock) }
    }

    /// Sends the pending transaction to its coordinator. For a snapshot, sends a read to each shard
    /// that has not replied.
    fn send_pending(&self, me: NodeId, client: &Client, out: &mut TxnEffects) {
        let Some(PendingTransaction { txn, snapshot, parts, retries, .. }) = &client.pending else {
            return;
        };
        let timeout = self.workload.timeout;
        out.set_timer(Timer::ClientTimeout, timeout..=timeout);
        let now = match self.clocks {
            Clocks::Hybrid => client.latest_received.max(Timestamp::at(out.clock().time)),
            Clocks::TrueTime { .. } => Timestamp::ZERO,
        };
        let leader = |shard: u8| client.leaders[usize::from(shard)];
        let Some(SnapshotTime { at, uncertain }) = *snapshot else {
            let call = Call::Begin(*txn);
            return out.send(leader(txn.coordinator), Message::Call { by: me, now, call });
        };
        let fresh = self.workload.stale.is_none();
        for shard in self.shards_of(&txn.ops) {
            if parts.iter().all(|(other, _)| *other != shard) {
                // A stale read starts in the client's region, and each retry tries the next region.
                let replica = self.server(shard, (self.region(me) + retries) % self.raft.servers);
                let (id, ops) = (txn.id, self.part(*txn, shard).ops);
                let call = Call::Read(Snapshot { id, ops, at, uncertain, fresh });
                let to = if fresh { leader(shard) } else { replica };
                out.send(to, Message::Call { by: me, now, call });
            }
        }
    }

    fn on_reply(
        &self,
        me: NodeId,
        client: &mut Client,
        (by, call): (NodeId, Call),
        out: &mut TxnEffects,
    ) {
        let (Call::Ended(id, ..) | Call::Values(id, ..) | Call::Restart(id, _)) = call else {
            return;
        };
        let Some(pending) = client.pending.as_mut().filter(|pending| pending.txn.id == id) else {
            return;
        };
        let Some(shard) = self.shard(by) else { return };
        // Only a leader replies, except to a stale snapshot.
        if pending.snapshot.is_none() || self.workload.stale.is_none() {
            client.leaders[usize::from(shard)] = by;
        }
        match call {
            Call::Values(_, at, reads) if pending.snapshot.is_some_and(|time| time.at == at) => {
                pending.parts.retain(|(other, _)| *other != shard);
                pending.parts.push((shard, reads));
                if pending.parts.len() == self.shards_of(&pending.txn.ops).count() {
                    let reads = self.merge_reads(&pending.txn.ops, &pending.parts);
                    self.finish(me, client, Outcome::Committed(at, reads), out);
                }
            }
            Call::Restart(_, at) if pending.snapshot.is_some_and(|time| time.at < at) => {
                // The end of the uncertainty interval stays, which bounds the restarts.
                pending.snapshot = pending.snapshot.map(|time| SnapshotTime { at, ..time });
                pending.parts.clear();
                out.note(Note::Restarted(id, at));
                self.send_pending(me, client, out);
            }
            Call::Ended(_, Decision::Aborted, _) => self.finish(me, client, Outcome::Aborted, out),
            Call::Ended(_, Decision::Committed(at), reads) => {
                // The reads are missing if the coordinator that held them has failed.
                let has_no_reads = pending.txn.ops.iter().all(|op| is_write(*op));
                let reads = reads.or(has_no_reads.then(Reads::new));
                let outcome = reads.map_or(Outcome::Unknown, |reads| Outcome::Committed(at, reads));
                self.finish(me, client, outcome, out);
            }
            // The snapshot has restarted since this reply was requested.
            _ => {}
        }
    }

    fn on_timeout(&self, me: NodeId, client: &mut Client, out: &mut TxnEffects) {
        let Some(pending) = &mut client.pending else { return };
        pending.retries += 1;
        if pending.retries >= self.workload.attempts {
            return self.finish(me, client, Outcome::Unknown, out);
        }
        for leader in &mut client.leaders {
            *leader = self.next_server(*leader);
        }
        self.send_pending(me, client, out);
    }

    fn finish(&self, me: NodeId, client: &mut Client, outcome: Outcome, out: &mut TxnEffects) {
        let Some(PendingTransaction { txn, code, retries, .. }) = client.pending.take() else {
            return;
        };
        let retry = outcome == Outcome::Aborted && retries + 1 < self.workload.attempts;
        out.cancel_timer(Timer::ClientTimeout);
        out.note(Note::Returned(txn.id, outcome));
        if retry {
            // The retry keeps its age, and with it its priority for locks.
            self.start_attempt(me, client, (code, txn.age, retries + 1), out);
        } else if !client.queue.is_empty() {
            let code = client.queue.remove(0);
            self.submit(me, client, code, out);
        } else if matches!(self.workload.pace, Pace::Closed { .. }) {
            self.schedule_next(Time::ZERO, out);
        }
        debug_assert!(client.pending.as_ref().is_none_or(|pending| pending.txn.id > txn.id));
    }
}
