//! Lazy replication: a replica answers at once, and tells the others later.
//!
//! After Ladin, Liskov, Shrira and Ghemawat, "Providing high availability using lazy replication" (TOCS 10(4), 1992).
//! A write gets a timestamp from its replica's clock; of two writes of a key the later one wins, everywhere. Whoever
//! missed one is told when two replicas compare what they have, in turns (Demers et al., PODC 1987).
//!
//! Nobody waits for a quorum, so that reads may be old. Three things are promised all the same, each by a mechanism
//! that can be left out ([`Mechanism`]):
//! - an update counts only once all is there that its writer had seen; until then it comes again and again (Lloyd et
//!   al., "Don't settle for eventual", SOSP 2011);
//! - a write is acknowledged once its timestamp has passed by every clock (Corbett et al., OSDI 2012, section 4.1.2);
//! - a deletion is kept as a value is (Demers et al., on death certificates).
//!
//! Deviation: values may live for a limited time, after which their replica deletes them; clients only read and write.

pub mod invariants;

use crate::store::client::{self, Key, Op, OpId, Outcome, Server, ServerEvent, Value};
use machine::{NodeId, NodeSet, Reading, Time};

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lazy {
    /// How many servers there are.
    pub servers: u8,
    /// How often a server compares what it has with the next one.
    pub exchange: Time,
    /// For how long a value lives; for ever, if nothing is said.
    pub life: Option<Time>,
    /// What is left out, if anything is.
    pub without: Option<Mechanism>,
}

/// What keeps a promise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mechanism {
    /// An update is not taken before what its writer had seen.
    Dependencies,
    /// A write is acknowledged once its timestamp has surely passed.
    CommitWait,
    /// A deletion stays, with its timestamp.
    Tombstones,
}

/// When something was written, by the clock of its replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp {
    /// The latest time that it can have been.
    pub time: Time,
    /// The replica.
    pub writer: NodeId,
}

/// What is known of a key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry {
    /// Which.
    pub key: Key,
    /// When it was written.
    pub stamp: Stamp,
    /// The value; 0 if it was deleted.
    pub value: Value,
    /// What the replica had of other keys then.
    pub after: Vec<(Key, Stamp)>,
}

/// What servers say to each other: what they have.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Peer {
    /// All of it, or what is new.
    pub entries: Vec<Entry>,
    /// Whether the other one is to say what is missing.
    pub compares: bool,
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// It is time to compare.
    Exchange,
    /// The timestamp of this write has passed.
    Sure(OpId),
}

/// What a server notes: it deletes this key, whose value has lived for its time.
pub type Note = Key;

/// The last write of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Write {
    op: OpId,
    key: Key,
    stamp: Stamp,
    acknowledged: bool,
}

/// What survives a crash: all.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    entries: Vec<Entry>,
    writes: Vec<Write>,
}

impl State {
    /// What it has of a key.
    #[must_use]
    pub fn entry(&self, key: Key) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.key == key)
    }

    /// What it has.
    #[must_use]
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }
}

impl Lazy {
    /// So many servers, with every mechanism, that compare five times a second.
    #[must_use]
    pub fn new(servers: u8) -> Self {
        Self { servers, exchange: Time::ms(200), life: None, without: None }
    }

    fn has(&self, mechanism: Mechanism) -> bool {
        self.without != Some(mechanism)
    }

    /// Whether all is there that an entry was written after, or something newer.
    fn has_causes(&self, state: &State, entry: &Entry) -> bool {
        entry.after.iter().all(|(key, stamp)| match state.entry(*key) {
            Some(cause) => cause.stamp >= *stamp,
            // Where deletions leave nothing, it may have been deleted.
            None => !self.has(Mechanism::Tombstones),
        })
    }

    /// Has an entry from now on, unless it has a newer one.
    fn take(&self, state: &mut State, entry: Entry) {
        let known = state.entries.iter().position(|one| one.key == entry.key);
        if known.is_some_and(|at| state.entries[at].stamp >= entry.stamp) {
            return;
        }
        if let Some(at) = known {
            state.entries.remove(at);
        }
        if entry.value > 0 || self.has(Mechanism::Tombstones) {
            state.entries.push(entry);
        }
        debug_assert!(state.entries.len() <= usize::from(Key::MAX) + 1, "one entry a key");
    }
}

impl Server for Lazy {
    type State = State;
    type Disk = State;
    type Peer = Peer;
    type Timer = Timer;
    type Note = Note;
    type Session = ();

    const READS_CLOCK: bool = true;

    fn boot(&self, _: NodeId, disk: State, out: &mut dyn client::Out<Self>) -> State {
        out.set_timer(Timer::Exchange, self.exchange..=self.exchange);
        disk
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut State,
        event: ServerEvent<Self>,
        out: &mut dyn client::Out<Self>,
    ) {
        let mut turn = Turn { server: self, me, state, out };
        match event {
            ServerEvent::Request(op, Op::Read(key), ()) => {
                let value = turn.state.entry(key).map_or(0, |entry| entry.value);
                turn.out.answer(op, Outcome::Read(value, 1), ());
            }
            ServerEvent::Request(op, Op::Write(key, value), ()) => turn.request(op, (key, value)),
            ServerEvent::Peer(from, peer) => turn.hear(from, peer),
            ServerEvent::Timeout(Timer::Exchange) => turn.exchange(),
            ServerEvent::Timeout(Timer::Sure(op)) => turn.acknowledge(op),
            ServerEvent::Chosen(_) => {}
        }
    }

    fn crash(&self, state: State) -> State {
        state
    }
}

type Turn<'a> = client::Turn<'a, Lazy>;

impl Turn<'_> {
    /// A client writes, or asks again.
    fn request(&mut self, op: OpId, what: (Key, Value)) {
        let last = self.state.writes.iter().find(|write| write.op.client == op.client);
        if last.is_none_or(|last| last.op.number < op.number) {
            let stamp = self.write(what);
            self.state.writes.retain(|write| write.op.client != op.client);
            let write = Write { op, key: what.0, stamp, acknowledged: false };
            self.state.writes.push(write);
        }
        self.acknowledge(op);
    }

    /// Answers a write; if its timestamp may lie ahead of some clock, once it does not.
    fn acknowledge(&mut self, op: OpId) {
        let Some(write) = self.state.writes.iter_mut().find(|write| write.op == op) else { return };
        let Reading { time, uncertainty } = self.out.clock();
        let passed = write.stamp.time + uncertainty;
        if time <= passed && self.server.has(Mechanism::CommitWait) {
            let wait = passed - time + Time::us(1);
            return self.out.set_timer(Timer::Sure(op), wait..=wait);
        }
        write.acknowledged = true;
        self.out.answer(op, Outcome::Written, ());
    }

    /// Writes, and tells all others.
    fn write(&mut self, (key, value): (Key, Value)) -> Stamp {
        let known = self.state.entry(key).map_or(Time::ZERO, |entry| entry.stamp.time);
        let time = self.out.clock().latest().max(known + Time::us(1));
        let stamp = Stamp { time, writer: self.me };
        let others = self.state.entries.iter().filter(|entry| entry.key != key);
        let after = others.map(|entry| (entry.key, entry.stamp)).collect();
        let entry = Entry { key, stamp, value, after };
        self.server.take(self.state, entry.clone());
        for other in NodeSet::first(self.server.servers.into()).without(self.me).iter() {
            self.out.send(other, Peer { entries: vec![entry.clone()], compares: false });
        }
        stamp
    }

    /// Compares with the next one round the ring; first it deletes what of its own has lived for its time.
    fn exchange(&mut self) {
        if let Some(life) = self.server.life {
            let (now, me) = (self.out.clock().time, self.me);
            let is_old = |entry: &&Entry| {
                entry.value > 0 && entry.stamp.writer == me && entry.stamp.time + life < now
            };
            if let Some(key) = self.state.entries.iter().find(is_old).map(|old| old.key) {
                self.out.note(key);
                self.write((key, 0));
            }
        }
        let next = NodeId((self.me.0 + 1) % self.server.servers);
        self.out.send(next, Peer { entries: self.state.entries.clone(), compares: true });
        self.out.set_timer(Timer::Exchange, self.server.exchange..=self.server.exchange);
    }

    /// Takes in what another one has, and says what it lacks if it asks.
    fn hear(&mut self, from: NodeId, Peer { entries, compares }: Peer) {
        if compares {
            let knows = |ours: &&Entry| {
                entries.iter().any(|one| one.key == ours.key && one.stamp >= ours.stamp)
            };
            let lacks = self.state.entries.iter().filter(|ours| !knows(ours));
            let lacks: Vec<Entry> = lacks.cloned().collect();
            if !lacks.is_empty() {
                self.out.send(from, Peer { entries: lacks, compares: false });
            }
        }
        // In the order in which the other one has them: causes come first.
        for entry in entries {
            let lazy = self.server;
            if !lazy.has(Mechanism::Dependencies) || lazy.has_causes(self.state, &entry) {
                lazy.take(self.state, entry);
            }
        }
    }
}
