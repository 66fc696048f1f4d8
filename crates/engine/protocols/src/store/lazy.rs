//! Lazy replication: a replica responds without a quorum and propagates writes asynchronously.
//!
//! The design follows Ladin, Liskov, Shrira and Ghemawat, "Providing high availability using lazy
//! replication" (TOCS 10(4), 1992). A write gets a timestamp from its replica's clock, and the
//! later of two writes to a key wins on every replica. Periodic anti-entropy delivers the writes
//! that a replica missed (Demers et al., PODC 1987).
//!
//! Reads may be stale. The store still gives three guarantees, and each relies on a [`Mechanism`]
//! that can be disabled:
//! - A replica applies an update only when it has everything that the writer had seen. Until then,
//!   anti-entropy keeps resending the update (Lloyd et al., "Don't settle for eventual", SOSP
//!   2011).
//! - A write is acknowledged only when its timestamp is certainly in the past (Corbett et al.,
//!   OSDI 2012, section 4.1.2).
//! - A deletion is stored as a tombstone (the death certificates of Demers et al.).
//!
//! Alternatively, the store offers one consistency [`Level`], with only the mechanisms that the
//! level needs.
//!
//! Deviation: clients only read and write. Deletions occur because values can have a time to live,
//! after which the replica that wrote a value deletes it.

mod evidence;
pub mod invariants;
mod session;

pub use session::{Level, Token};

use crate::store::client::{self, Key, Op, OpId, Outcome, Server, ServerEvent, Value};
use crate::store::evidence::Evidence;
use crate::store::reason::{Obstacle, Reason, Source};
use machine::{ClockReading, NodeId, NodeSet, Time};

/// The result of reading a key that has no entry.
const NEVER_WRITTEN: Value = 0;
/// The value of a tombstone. Clients never write it, and read it as "never written".
const DELETED: Value = NEVER_WRITTEN;

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LazyReplication {
    /// The number of servers.
    pub servers: u8,
    /// The interval between a server's anti-entropy exchanges with the next server.
    pub exchange: Time,
    /// The time to live of a value. With `None`, values never expire.
    pub ttl: Option<Time>,
    /// The mechanism that is disabled, if any.
    pub disabled: Option<Mechanism>,
    /// The mechanism whose [`Evidence`] the servers report, if any.
    pub reported: Option<Mechanism>,
    /// The consistency level that the store offers instead of its three guarantees, if any.
    pub level: Option<Level>,
    /// True if a client switches to the next server after each operation.
    pub clients_move: bool,
    /// True if the entries of one message may satisfy each other's dependencies. They always may
    /// at [`Level::Causal`].
    pub joint_merge: bool,
}

/// A mechanism that enforces one of the guarantees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mechanism {
    /// Causal dependencies: an update is applied only after the updates that its writer had seen.
    Dependencies,
    /// Commit wait: a write is acknowledged only when its timestamp has definitely passed.
    CommitWait,
    /// Tombstones: a deletion is stored with its timestamp.
    Tombstones,
}

/// The timestamp of a write, taken from the clock of its replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp {
    /// An upper bound on the true time of the write.
    pub time: Time,
    /// The replica that accepted the write.
    pub writer: NodeId,
}

/// The latest known write to a key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry {
    /// The key that was written.
    pub key: Key,
    /// The timestamp of the write.
    pub stamp: Stamp,
    /// The value; 0 if it was deleted.
    pub value: Value,
    /// The causal dependencies: the writer's timestamps of all other keys at the time of the write.
    pub after: Vec<(Key, Stamp)>,
}

/// A message that carries entries from one server to another.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PeerMessage {
    /// All of the sender's entries, or only the new ones.
    pub entries: Vec<Entry>,
    /// True if the receiver should reply with the entries that the sender lacks.
    pub wants_reply: bool,
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The next anti-entropy exchange is due.
    Exchange,
    /// The timestamp of this write has passed.
    CommitWait(OpId),
}

/// The only event that a server reports: it deleted this key because the value expired.
pub type Note = Key;

/// The last write of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Write {
    op: OpId,
    key: Key,
    stamp: Stamp,
    acknowledged: bool,
    value: Value,
    /// The value that the key had at this server before the write.
    replaced: Value,
}

/// The state of a server. All of it survives a crash, except for the waiting requests.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// One entry per key, in the order in which they were applied.
    entries: Vec<Entry>,
    /// The last write of each client.
    writes: Vec<Write>,
    /// The requests that wait for a write in their token, at most one for each client.
    waiting: Vec<(OpId, Op, Token)>,
}

impl State {
    /// Returns the entry for a key.
    #[must_use]
    pub fn entry(&self, key: Key) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.key == key)
    }

    /// Returns all entries.
    #[must_use]
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Returns each client's last write at this server, oldest first, with its value and the value
    /// that it replaced.
    pub fn last_writes(&self) -> impl Iterator<Item = (OpId, Value, Value)> {
        self.writes.iter().map(|write| (write.op, write.value, write.replaced))
    }

    /// Returns the value that a read of a key finds.
    #[must_use]
    pub fn value(&self, key: Key) -> Value {
        self.entry(key).map_or(NEVER_WRITTEN, |entry| entry.value)
    }
}

impl LazyReplication {
    /// Creates a configuration with every mechanism enabled and an anti-entropy interval of 200 ms.
    #[must_use]
    pub fn new(servers: u8) -> Self {
        Self {
            servers,
            exchange: Time::ms(200),
            ttl: None,
            disabled: None,
            reported: None,
            level: None,
            clients_move: false,
            joint_merge: false,
        }
    }

    fn has(&self, mechanism: Mechanism) -> bool {
        let is_needed = |level| match mechanism {
            Mechanism::Dependencies => level == Level::Causal,
            Mechanism::CommitWait => false,
            Mechanism::Tombstones => true,
        };
        self.disabled != Some(mechanism) && self.level.is_none_or(is_needed)
    }

    /// Returns true if the server has every dependency of an entry, or a newer write to its key.
    fn has_dependencies(&self, state: &State, entry: &Entry) -> bool {
        entry.after.iter().all(|(key, stamp)| match state.entry(*key) {
            Some(cause) => cause.stamp >= *stamp,
            // Without tombstones, a missing dependency may have been deleted.
            None => !self.has(Mechanism::Tombstones),
        })
    }

    /// Stores an entry unless the server has the same or a newer one (last writer wins).
    fn merge(&self, state: &mut State, entry: Entry) {
        let known = state.entries.iter().position(|other| other.key == entry.key);
        if known.is_some_and(|index| state.entries[index].stamp >= entry.stamp) {
            return;
        }
        if let Some(index) = known {
            state.entries.remove(index);
        }
        if entry.value != DELETED || self.has(Mechanism::Tombstones) {
            state.entries.push(entry);
        }
        debug_assert!(
            state.entries.len() <= usize::from(Key::MAX) + 1,
            "at most one entry per key"
        );
    }
}

impl Server for LazyReplication {
    type State = State;
    type Disk = State;
    type Peer = PeerMessage;
    type Timer = Timer;
    type Note = Note;
    type Session = Token;

    const READS_CLOCK: bool = true;

    fn route(&self, home: NodeId, id: OpId) -> NodeId {
        if self.clients_move { client::next_home(home, id, self.servers) } else { home }
    }

    fn boot(&self, _: NodeId, disk: State, out: &mut dyn client::ServerEffects<Self>) -> State {
        out.set_timer(Timer::Exchange, self.exchange..=self.exchange);
        disk
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut State,
        event: ServerEvent<Self>,
        out: &mut dyn client::ServerEffects<Self>,
    ) {
        let reported = self.reported.map(|_| match &event {
            ServerEvent::Peer(_, message) => (state.clone(), message.entries.clone()),
            _ => (state.clone(), Vec::new()),
        });
        let mut context = StepContext { server: self, me, state, out };
        match event {
            ServerEvent::Request(id, op, token) => {
                context.state.waiting.retain(|(other, ..)| other.client != id.client);
                context.state.waiting.push((id, op, token));
            }
            ServerEvent::Peer(from, peer) => context.on_message(from, peer),
            ServerEvent::Timeout(Timer::Exchange) => context.exchange(),
            ServerEvent::Timeout(Timer::CommitWait(op)) => context.acknowledge(op),
            ServerEvent::Chosen(_) => {}
        }
        context.serve_requests();
        if let Some((before, offered)) = reported {
            self.report_updates([&before, context.state], &offered, context.out);
        }
    }

    fn obstacle(&self, state: &State, id: OpId) -> Option<Obstacle> {
        state.waiting.iter().any(|(other, ..)| *other == id).then_some(Obstacle::Behind)
    }

    fn crash(&self, state: State) -> State {
        State { waiting: Vec::new(), ..state }
    }
}

type StepContext<'a> = client::StepContext<'a, LazyReplication>;

impl StepContext<'_> {
    /// Serves every waiting request whose token allows it.
    fn serve_requests(&mut self) {
        while let Some(index) = self.state.waiting.iter().position(|(_, op, token)| {
            self.server.level.is_none_or(|level| level.can_serve(self.state, *op, token))
        }) {
            match self.state.waiting.remove(index) {
                (op, Op::Read(key), _) => self.on_read(op, key),
                (op, Op::Write(key, value), _) => self.on_write(op, (key, value)),
            }
        }
    }

    fn on_read(&mut self, op: OpId, key: Key) {
        let value = self.state.value(key);
        self.out.explain(Reason::Read(op, value, Source::Local));
        // The last writer wins, so a key never has concurrent values.
        let sibling_count = 1;
        self.respond(op, key, Outcome::Read(value, sibling_count));
    }

    /// Answers an operation on `key`, with the token that the level requires.
    fn respond(&mut self, op: OpId, key: Key, outcome: Outcome) {
        let known = self.server.level.zip(self.state.entry(key));
        let token = known.map(|(level, entry)| level.token(entry, outcome == Outcome::Written));
        self.out.respond(op, outcome, token.unwrap_or_default());
    }

    /// Handles a client's write, which may be a retry.
    fn on_write(&mut self, op: OpId, (key, value): (Key, Value)) {
        let last = self.state.writes.iter().find(|write| write.op.client == op.client);
        if last.is_none_or(|last| last.op.number < op.number) {
            let replaced = self.state.value(key);
            let stamp = self.write((key, value));
            self.out.explain(Reason::Stamped(value, (stamp.time.as_us(), stamp.writer)));
            self.state.writes.retain(|write| write.op.client != op.client);
            let write = Write { op, key, stamp, acknowledged: false, value, replaced };
            self.state.writes.push(write);
        }
        self.acknowledge(op);
    }

    /// Acknowledges a write once its timestamp is certainly in the past (commit wait).
    fn acknowledge(&mut self, op: OpId) {
        let Some(write) = self.state.writes.iter_mut().find(|write| write.op == op) else { return };
        let ClockReading { time, uncertainty } = self.out.clock();
        let wait_until = write.stamp.time + uncertainty;
        let is_reported = self.server.reported == Some(Mechanism::CommitWait);
        if is_reported {
            let wait = Evidence::Waits(op, write.stamp.time, wait_until.saturating_sub(time));
            self.out.explain(Reason::Evidence(wait));
        }
        if time <= wait_until && self.server.has(Mechanism::CommitWait) {
            let wait = wait_until - time + Time::us(1);
            return self.out.set_timer(Timer::CommitWait(op), wait..=wait);
        }
        if is_reported {
            self.out.explain(Reason::Evidence(Evidence::Answered(op, Outcome::Written)));
        }
        write.acknowledged = true;
        let key = write.key;
        self.respond(op, key, Outcome::Written);
    }

    /// Applies a write locally and sends it to all other servers.
    fn write(&mut self, (key, value): (Key, Value)) -> Stamp {
        // The write must win against the entry that it replaces, even if this clock is behind.
        let known = self.state.entry(key).map_or(Time::ZERO, |entry| entry.stamp.time);
        let time = self.out.clock().latest().max(known + Time::us(1));
        let stamp = Stamp { time, writer: self.me };
        let others = self.state.entries.iter().filter(|entry| entry.key != key);
        let after = others.map(|entry| (entry.key, entry.stamp)).collect();
        let entry = Entry { key, stamp, value, after };
        self.server.merge(self.state, entry.clone());
        for other in NodeSet::first(self.server.servers.into()).without(self.me).iter() {
            self.out.send(other, PeerMessage { entries: vec![entry.clone()], wants_reply: false });
        }
        stamp
    }

    /// Starts anti-entropy with the next server on the ring. It first deletes one expired value
    /// that this server wrote, if there is one.
    fn exchange(&mut self) {
        if let Some(ttl) = self.server.ttl {
            let (now, me) = (self.out.clock().time, self.me);
            let is_expired = |entry: &&Entry| {
                entry.value != DELETED && entry.stamp.writer == me && entry.stamp.time + ttl < now
            };
            if let Some(key) = self.state.entries.iter().find(is_expired).map(|entry| entry.key) {
                self.out.note(key);
                self.write((key, DELETED));
            }
        }
        let next = NodeId((self.me.0 + 1) % self.server.servers);
        self.out.send(next, PeerMessage { entries: self.state.entries.clone(), wants_reply: true });
        self.out.set_timer(Timer::Exchange, self.server.exchange..=self.server.exchange);
    }

    /// Merges another server's entries. If `wants_reply` is set, replies with the entries that the
    /// sender lacks.
    fn on_message(&mut self, from: NodeId, PeerMessage { entries, wants_reply }: PeerMessage) {
        if wants_reply {
            let knows = |ours: &&Entry| {
                entries.iter().any(|other| other.key == ours.key && other.stamp >= ours.stamp)
            };
            let missing = self.state.entries.iter().filter(|ours| !knows(ours));
            let missing: Vec<Entry> = missing.cloned().collect();
            if !missing.is_empty() {
                self.out.send(from, PeerMessage { entries: missing, wants_reply: false });
            }
        }
        // Overwrites can leave two entries that each depend on the other's key. A server that has
        // missed both can only apply them together.
        let is_joint = self.server.joint_merge || self.server.level == Some(Level::Causal);
        if is_joint && entries.len() > 1 {
            let mut merged = self.state.clone();
            for entry in &entries {
                self.server.merge(&mut merged, entry.clone());
            }
            if entries.iter().all(|entry| self.server.has_dependencies(&merged, entry)) {
                *self.state = merged;
                return;
            }
        }
        // The sender's order usually puts dependencies first. An entry that still lacks one is
        // dropped, and anti-entropy delivers it again.
        for entry in entries {
            let lazy = self.server;
            if !lazy.has(Mechanism::Dependencies) || lazy.has_dependencies(self.state, &entry) {
                lazy.merge(self.state, entry);
            }
        }
    }
}
