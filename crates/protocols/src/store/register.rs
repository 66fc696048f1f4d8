//! An atomic register over quorums: Attiya, Bar-Noy and Dolev (JACM 42(1), 1995), for each key.
//!
//! No leader, no consensus, no clock, no timer. Whichever server a client is at home at coordinates
//! its operations. A read asks all servers for their copies and, once a read quorum has answered,
//! takes the newest; before it answers, it stores that copy at a write quorum, so that no later
//! read can miss it. A write is given a version above all that a read quorum holds, and stored at a
//! write quorum. A register with a single writer needs no question first.
//!
//! Any read quorum must meet any write quorum. Who hears none waits: the client gives up, or asks
//! again, and then those who were silent are asked again.
//!
//! Deviations from the paper:
//! - Its processes read and write for themselves; here they do so for clients. What a client was
//!   promised is kept on disk, so that asking twice does not write twice.
//! - Several writers, after Lynch and Shvartsman (FTCS 1997): versions are ordered by a counter,
//!   then by the coordinator's name.
//! - Servers may lie about their copies. Where [`Abd::tolerates`] is f, a copy counts only if more
//!   than f servers gave it alike and no more than f gave a newer one: masking quorums (Malkhi and
//!   Reiter, Distributed Computing 11, 1998), which meet in 2f + 1 servers. During a write there may
//!   be no such copy; then the read waits until its client asks again.

pub mod invariants;

mod coordinate;
mod display;

use crate::latency;
use crate::quorum::Quorums;
use crate::store::client::{self, Key, OpId, Out, Outcome, Server, ServerEvent, Value};
use machine::{NodeId, NodeSet, Time};
use std::convert::Infallible;

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Abd {
    /// How many servers there are.
    pub servers: u8,
    /// Whose copies are enough to know the newest.
    pub reads: Quorums,
    /// Where a copy must be so that nobody misses it.
    pub writes: Quorums,
    /// The only server through which clients may write, if there is one: it knows the last version
    /// without asking.
    pub writer: Option<NodeId>,
    /// When a read stores what it has read.
    pub write_back: WriteBack,
    /// Who lies about its copy to others. They all tell the same lie.
    pub liars: NodeSet,
    /// How many liars reads and writes put up with.
    pub tolerates: u8,
    /// Whether writers sign their copies: liars can then hide a copy, and not forge one.
    pub signed: bool,
}

/// When a read stores what it has read, before it answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WriteBack {
    /// Never. The register is only regular: of two reads during one write, the first may return the
    /// new value and the second the old one.
    Never,
    /// Unless a whole write quorum has answered with that copy: a read is then one round trip. With
    /// majorities that is a read quorum that is unanimous; where read quorums are smaller than write
    /// quorums, being unanimous is not enough.
    Unstored,
    /// Always, as in the paper.
    Always,
}

impl Abd {
    /// Majorities; several writers; reads of one round trip where that is safe.
    #[must_use]
    pub fn new(servers: u8) -> Self {
        Self {
            servers,
            reads: Quorums::majority(servers),
            writes: Quorums::majority(servers),
            writer: None,
            write_back: WriteBack::Unstored,
            liars: NodeSet::default(),
            tolerates: 0,
            signed: false,
        }
    }

    /// How long a coordinator takes for a read, by its round trips to the servers: one quorum, and
    /// another where the copy must be stored first. `agree` says that all servers hold the same copy;
    /// where they do not, this is the longest that it takes.
    #[must_use]
    pub fn read_latency(&self, round_trips: &[Time], agree: bool) -> Option<Time> {
        let is_quorum = |answered| self.reads.is_quorum(answered);
        let (asked, answered) = latency::answers(round_trips, is_quorum)?;
        let holders = if agree { answered } else { NodeSet::default() };
        if !self.writes_back(holders) {
            return Some(asked);
        }
        self.store_latency(round_trips).map(|stored| asked + stored)
    }

    /// How long a coordinator takes for a write: two quorums, or one for a single writer.
    #[must_use]
    pub fn write_latency(&self, round_trips: &[Time]) -> Option<Time> {
        let stored = self.store_latency(round_trips)?;
        if self.writer.is_some() {
            return Some(stored);
        }
        let asked = latency::wait(round_trips, |answered| self.reads.is_quorum(answered))?;
        Some(asked + stored)
    }

    fn store_latency(&self, round_trips: &[Time]) -> Option<Time> {
        latency::wait(round_trips, |answered| self.writes.is_quorum(answered))
    }
}

/// The name of a write of a key. Later writes have higher ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// Above all that the writer has met; 0 before the first write.
    pub counter: u32,
    /// The coordinator, so that no two writes have the same version.
    pub writer: NodeId,
}

/// A value and its version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Copy {
    /// Which write it is of.
    pub version: Version,
    /// What was written.
    pub value: Value,
}

/// The copy that liars say they hold: newer than any, of a value that nobody wrote.
pub const FORGED: Copy =
    Copy { version: Version { counter: 999_999, writer: NodeId(0) }, value: 999_999 };

/// What servers say to each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Peer {
    /// Which copy do you hold?
    Query {
        /// The operation it is for.
        op: OpId,
        /// Of which key.
        key: Key,
    },
    /// This one.
    Answer {
        /// The operation it is for.
        op: OpId,
        /// It.
        copy: Copy,
    },
    /// Hold this copy, unless yours is newer.
    Store {
        /// The operation it is for.
        op: OpId,
        /// Of which key.
        key: Key,
        /// It.
        copy: Copy,
    },
    /// I hold that, or a newer one.
    Stored {
        /// The operation it is for.
        op: OpId,
        /// Which copy.
        version: Version,
    },
}

/// What a server tells whoever watches. Nothing is told of a plain read or write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// Only another server may write.
    Refused(OpId),
    /// A read stores what it has read before it answers.
    WritesBack {
        /// Which.
        op: OpId,
        /// What.
        copy: Copy,
    },
    /// No copy can be believed, though all servers have answered.
    Doubts(OpId),
}

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// By key.
    copies: Vec<(Key, Copy)>,
    /// The last operation of each client, by client.
    sessions: Vec<Session>,
}

/// What a client was promised.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Session {
    op: OpId,
    key: Key,
    /// What it writes or has read, once that is known.
    copy: Option<Copy>,
    outcome: Option<Outcome>,
}

/// A server while it is up.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    disk: Disk,
    /// What it coordinates, by client: at most one operation of each.
    pending: Vec<Pending>,
}

/// An operation under way.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Pending {
    op: OpId,
    key: Key,
    /// What is to be written, if it is a write.
    write: Option<Value>,
    phase: Phase,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Phase {
    /// Servers are asked for their copies; who has answered, in order.
    Query(Vec<(NodeId, Copy)>),
    /// They are told to hold this one; these do.
    Store(Copy, NodeSet),
}

impl Phase {
    /// Who has answered.
    fn heard(&self) -> NodeSet {
        match self {
            Self::Query(answers) => answers.iter().map(|(from, _)| *from).collect(),
            Self::Store(_, stored) => *stored,
        }
    }
}

impl Disk {
    /// What it holds of `key`; version 0 if nothing was ever written.
    #[must_use]
    pub fn copy(&self, key: Key) -> Copy {
        let found = self.copies.binary_search_by_key(&key, |(key, _)| *key);
        found.map_or(Copy::default(), |at| self.copies[at].1)
    }

    /// Holds `copy` from now on, unless it holds a newer one.
    fn store(&mut self, key: Key, copy: Copy) {
        match self.copies.binary_search_by_key(&key, |(key, _)| *key) {
            Ok(at) => self.copies[at].1 = self.copies[at].1.max(copy),
            Err(at) => self.copies.insert(at, (key, copy)),
        }
        debug_assert!(self.copy(key) >= copy, "copies only get newer");
    }
}

impl State {
    /// What this server holds of `key`; version 0 if nothing was ever written.
    #[must_use]
    pub fn copy(&self, key: Key) -> Copy {
        self.disk.copy(key)
    }

    /// The keys it holds something of.
    pub fn keys(&self) -> impl Iterator<Item = Key> {
        self.disk.copies.iter().map(|(key, _)| *key)
    }

    /// Whether a message changes nothing here, now or later: an answer to an operation that needs
    /// none.
    #[must_use]
    pub fn ignores(&self, peer: &Peer) -> bool {
        let asks = |op: &OpId, is: fn(&Phase) -> bool| {
            self.pending.iter().any(|pending| pending.op == *op && is(&pending.phase))
        };
        match peer {
            Peer::Answer { op, .. } => !asks(op, |phase| matches!(phase, Phase::Query(_))),
            Peer::Stored { op, .. } => !asks(op, |_| true),
            Peer::Query { .. } | Peer::Store { .. } => false,
        }
    }

    /// How many operations it coordinates.
    #[must_use]
    pub fn in_progress(&self) -> usize {
        self.pending.len()
    }
}

impl Server for Abd {
    type State = State;
    type Disk = Disk;
    type Peer = Peer;
    type Timer = Infallible;
    type Note = Note;
    type Session = ();

    fn boot(&self, me: NodeId, disk: Disk, _out: &mut dyn Out<Self>) -> State {
        debug_assert!(me.0 < self.servers, "{me} is no server");
        State { disk, pending: Vec::new() }
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut State,
        event: ServerEvent<Self>,
        out: &mut dyn Out<Self>,
    ) {
        let mut turn = Turn { server: self, me, state, out };
        match event {
            ServerEvent::Request(op, what, ()) => turn.request(op, what),
            ServerEvent::Peer(from, peer) => turn.peer(from, peer),
            ServerEvent::Timeout(never) => match never {},
            ServerEvent::Chosen(_) => {}
        }
    }

    fn crash(&self, state: State) -> Disk {
        state.disk
    }
}

type Turn<'a> = client::Turn<'a, Abd>;

impl Turn<'_> {
    fn peer(&mut self, from: NodeId, peer: Peer) {
        match peer {
            Peer::Query { op, key } => {
                let lies = self.server.liars.contains(self.me);
                let copy = match (lies, self.server.signed) {
                    (false, _) => self.state.copy(key),
                    (true, false) => FORGED,
                    (true, true) => Copy::default(),
                };
                self.out.send(from, Peer::Answer { op, copy });
            }
            Peer::Store { op, key, copy } => {
                self.state.disk.store(key, copy);
                self.out.send(from, Peer::Stored { op, version: copy.version });
            }
            Peer::Answer { op, copy } => self.answered(from, op, copy),
            Peer::Stored { op, version } => self.stored(from, op, version),
        }
    }
}
