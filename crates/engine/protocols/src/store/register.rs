//! The ABD atomic register, one for each key (Attiya, Bar-Noy and Dolev, JACM 42(1), 1995).
//!
//! The protocol needs no leader, consensus, clock or timer. A client's home replica coordinates its
//! operations. A read queries all servers and picks the newest value from a read quorum. Before it
//! responds, it writes that value back to a write quorum, so that no later read can miss it. A
//! write picks a version above all those in a read quorum, and stores its value at a write quorum.
//! A register with a single writer skips the query before a write.
//!
//! Every read quorum must intersect every write quorum. An operation that reaches no quorum blocks.
//! The client then gives up or retries, and a retry resends the request to the servers that have
//! not replied.
//!
//! Deviations from the paper:
//! - The paper's processes read and write for themselves. Here they serve clients, and store each
//!   client's last operation on disk so that a retry does not write twice.
//! - There can be several writers, as in Lynch and Shvartsman (FTCS 1997). Versions are ordered by
//!   a counter, then by the coordinator's id.
//! - Byzantine servers may report false values. If [`Abd::tolerates`] is f, a read accepts a value
//!   only if more than f servers reported it and at most f reported a newer one. This uses masking
//!   quorums, which intersect in 2f + 1 servers (Malkhi and Reiter, Distributed Computing 11,
//!   1998). During a write there may be no such value. The read then waits until its client
//!   retries.

pub mod invariants;

mod coordinator;
mod display;

use crate::latency;
use crate::quorum::QuorumSystem;
use crate::store::client::{self, Key, OpId, Outcome, Server, ServerEffects, ServerEvent, Value};
use crate::store::reason::Obstacle;
use machine::{NodeId, NodeSet, Time};

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the options are independent")]
pub struct Abd {
    /// The number of servers.
    pub servers: u8,
    /// The read quorums.
    pub reads: QuorumSystem,
    /// The write quorums.
    pub writes: QuorumSystem,
    /// The only server through which clients may write, if there is a single writer. It knows the
    /// latest version without a query.
    pub writer: Option<NodeId>,
    /// The write-back policy of reads.
    pub write_back: WriteBack,
    /// The Byzantine servers. They all report the same false value to other servers.
    pub byzantine: NodeSet,
    /// The number of Byzantine servers that reads and writes tolerate.
    pub tolerates: u8,
    /// True if writers sign their values. A Byzantine server can then hide a value but not forge
    /// one.
    pub signed: bool,
    /// True if a Byzantine server raises its forged version above the version that it stores.
    /// Otherwise, a single write can outrank the forgery forever: see [`FORGED`].
    pub adaptive_forgery: bool,
    /// True if each phase contacts only one quorum: the servers whose ids are nearest to the
    /// coordinator's. A retry still contacts all servers.
    pub thrifty: bool,
    /// A write that goes to all servers even if the register is thrifty.
    pub write_to_all: Option<OpId>,
    /// True if the servers report their [`Evidence`](super::evidence::Evidence).
    pub reports_evidence: bool,
}

/// The policy for when a read writes its value back before it responds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WriteBack {
    /// Never write back. The register is then only regular: of two reads during one write, the
    /// first may return the new value and the second the old one.
    Never,
    /// Write back unless a whole write quorum replied with the value, in which case the read takes
    /// one round trip. With majorities, a unanimous read quorum is enough. It is not enough if read
    /// quorums are smaller than write quorums.
    UnlessStored,
    /// Always write back, as in the paper.
    Always,
}

impl Abd {
    /// Creates a multi-writer register with majority quorums, whose reads skip the write-back when
    /// that is safe.
    #[must_use]
    pub fn new(servers: u8) -> Self {
        Self {
            servers,
            reads: QuorumSystem::majority(servers),
            writes: QuorumSystem::majority(servers),
            writer: None,
            write_back: WriteBack::UnlessStored,
            byzantine: NodeSet::default(),
            tolerates: 0,
            signed: false,
            adaptive_forgery: false,
            thrifty: false,
            write_to_all: None,
            reports_evidence: false,
        }
    }

    /// Returns true if some server reports forged values.
    #[must_use]
    pub fn has_forger(&self) -> bool {
        !self.byzantine.is_empty() && !self.signed
    }

    /// Returns the value that a Byzantine server reports instead of the value that it stores.
    fn forgery(&self, stored: VersionedValue) -> VersionedValue {
        if self.signed {
            // It cannot forge a signature, so it claims that the key was never written.
            return VersionedValue::default();
        }
        let mut forged = FORGED;
        if self.adaptive_forgery {
            forged.version.counter = forged.version.counter.max(stored.version.counter + 1);
        }
        forged
    }

    /// Returns the read latency of a coordinator with the given round trips to the servers. A read
    /// waits for one quorum, and for a second if it writes back. `agree` means that all servers
    /// hold the same version. Otherwise the result is an upper bound.
    #[must_use]
    pub fn read_latency(&self, round_trips: &[Time], agree: bool) -> Option<Time> {
        let is_quorum = |responders| self.reads.is_quorum(responders);
        let (query_latency, responders) = latency::fastest_quorum(round_trips, is_quorum)?;
        let holders = if agree { responders } else { NodeSet::default() };
        if !self.writes_back(holders) {
            return Some(query_latency);
        }
        self.store_latency(round_trips).map(|stored| query_latency + stored)
    }

    /// Returns the write latency of a coordinator. A write waits for two quorums, or for one if
    /// there is a single writer.
    #[must_use]
    pub fn write_latency(&self, round_trips: &[Time]) -> Option<Time> {
        let stored = self.store_latency(round_trips)?;
        if self.writer.is_some() {
            return Some(stored);
        }
        let query_latency =
            latency::quorum_latency(round_trips, |responders| self.reads.is_quorum(responders))?;
        Some(query_latency + stored)
    }

    fn store_latency(&self, round_trips: &[Time]) -> Option<Time> {
        latency::quorum_latency(round_trips, |responders| self.writes.is_quorum(responders))
    }
}

/// The version of a write to a key. Later writes have higher versions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// A counter above all those that the writer has seen. It is 0 before the first write.
    pub counter: u32,
    /// The coordinator, so that no two writes have the same version.
    pub writer: NodeId,
}

/// A value and its version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct VersionedValue {
    /// The version of the write.
    pub version: Version,
    /// The value that was written.
    pub value: Value,
}

impl VersionedValue {
    /// Returns true if a Byzantine server made up this value.
    #[must_use]
    pub fn is_forged(self) -> bool {
        self.value == FORGED.value && self.version >= FORGED.version
    }
}

/// The value that Byzantine servers report, with its lowest version. No client wrote it. The
/// version is newer than any real one, until a write believes it and picks the next version.
pub const FORGED: VersionedValue =
    VersionedValue { version: Version { counter: 999_999, writer: NodeId(0) }, value: 999_999 };

/// A message between servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PeerMessage {
    /// A request for the receiver's value of a key.
    Query {
        /// The client operation.
        op: OpId,
        /// The key to read.
        key: Key,
    },
    /// The reply to a `Query`.
    Answer {
        /// The client operation.
        op: OpId,
        /// The sender's value and version.
        copy: VersionedValue,
    },
    /// A request to store a value, unless the receiver has a newer one.
    Store {
        /// The client operation.
        op: OpId,
        /// The key to write.
        key: Key,
        /// The value and version to store.
        copy: VersionedValue,
    },
    /// The acknowledgement of a `Store`. The sender holds that version or a newer one.
    Stored {
        /// The client operation.
        op: OpId,
        /// The acknowledged version.
        version: Version,
    },
}

/// An event that a server reports to observers. Ordinary reads and writes are not reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// The server refused a write because another server is the single writer.
    Refused(OpId),
    /// A read writes its value back before it responds.
    WritesBack {
        /// The read operation.
        op: OpId,
        /// The value and version that are written back.
        copy: VersionedValue,
    },
    /// All servers have replied to a read, but no value has enough support to be accepted.
    Inconclusive(OpId),
    /// A read has chosen its value from replies that include a forgery.
    ReadForgery(Forgery),
}

/// The threat that a forged reply posed to a read. Only observers know that a reply is forged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Forgery {
    /// The forged version was the newest, so the read had to outvote it.
    Newest,
    /// A real version was newer. The forged version is fixed, so it can never catch up.
    Outranked,
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The stored values, sorted by key.
    copies: Vec<(Key, VersionedValue)>,
    /// The last operation of each client, sorted by client.
    sessions: Vec<Session>,
}

/// A client's last operation, kept so that a retry has the same result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Session {
    op: OpId,
    key: Key,
    /// The value that the operation writes or has read, once it is known.
    copy: Option<VersionedValue>,
    outcome: Option<Outcome>,
}

/// The state of a running server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    disk: Disk,
    /// The operations that this server coordinates, sorted by client. There is at most one per
    /// client.
    pending: Vec<PendingOp>,
}

/// An operation in progress.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct PendingOp {
    op: OpId,
    key: Key,
    /// The value to write, or `None` for a read.
    write: Option<Value>,
    phase: Phase,
    /// The servers that this phase has contacted, including the coordinator.
    contacted: NodeSet,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Phase {
    /// The query phase, with the replies so far, sorted by server.
    Query(Vec<(NodeId, VersionedValue)>),
    /// The store phase, with the value to store and the servers that have acknowledged it.
    Store(VersionedValue, NodeSet),
}

impl Phase {
    /// Returns the servers that have replied in this phase.
    fn responders(&self) -> NodeSet {
        match self {
            Self::Query(answers) => answers.iter().map(|(from, _)| *from).collect(),
            Self::Store(_, stored) => *stored,
        }
    }
}

impl Disk {
    /// Returns the value and version of `key`. The version is 0 if the key was never written.
    #[must_use]
    pub fn versioned_value(&self, key: Key) -> VersionedValue {
        let found = self.copies.binary_search_by_key(&key, |(key, _)| *key);
        found.map_or(VersionedValue::default(), |index| self.copies[index].1)
    }

    /// Stores `copy`, unless a newer version is already stored.
    fn store(&mut self, key: Key, copy: VersionedValue) {
        match self.copies.binary_search_by_key(&key, |(key, _)| *key) {
            Ok(index) => self.copies[index].1 = self.copies[index].1.max(copy),
            Err(index) => self.copies.insert(index, (key, copy)),
        }
        debug_assert!(self.versioned_value(key) >= copy, "the stored version must not decrease");
    }
}

impl State {
    /// Returns the value and version of `key`. The version is 0 if the key was never written.
    #[must_use]
    pub fn versioned_value(&self, key: Key) -> VersionedValue {
        self.disk.versioned_value(key)
    }

    /// Returns the keys for which this server stores a value.
    pub fn keys(&self) -> impl Iterator<Item = Key> {
        self.disk.copies.iter().map(|(key, _)| *key)
    }

    /// Returns true if a message can have no effect, now or later, because it is a reply that its
    /// operation no longer needs.
    #[must_use]
    pub fn ignores(&self, peer: &PeerMessage) -> bool {
        let is_pending = |op: &OpId, in_phase: fn(&Phase) -> bool| {
            self.pending.iter().any(|pending| pending.op == *op && in_phase(&pending.phase))
        };
        match peer {
            PeerMessage::Answer { op, .. } => {
                !is_pending(op, |phase| matches!(phase, Phase::Query(_)))
            }
            PeerMessage::Stored { op, .. } => !is_pending(op, |_| true),
            PeerMessage::Query { .. } | PeerMessage::Store { .. } => false,
        }
    }

    /// Returns the number of operations that this server is coordinating.
    #[must_use]
    pub fn in_progress(&self) -> usize {
        self.pending.len()
    }
}

impl Server for Abd {
    type State = State;
    type Disk = Disk;
    type Peer = PeerMessage;
    type Timer = !;
    type Note = Note;
    type Session = ();

    fn boot(&self, me: NodeId, disk: Disk, _out: &mut dyn ServerEffects<Self>) -> State {
        debug_assert!(me.0 < self.servers, "{me} is not a server");
        State { disk, pending: Vec::new() }
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut State,
        event: ServerEvent<Self>,
        out: &mut dyn ServerEffects<Self>,
    ) {
        let mut context = StepContext { server: self, me, state, out };
        match event {
            ServerEvent::Request(op, operation, ()) => context.handle_request(op, operation),
            ServerEvent::Peer(from, peer) => context.handle_message(from, peer),
            ServerEvent::Timeout(never) => match never {},
            ServerEvent::Chosen(_) => {}
        }
    }

    fn obstacle(&self, state: &State, id: OpId) -> Option<Obstacle> {
        let PendingOp { phase, contacted, .. } = state.pending.iter().find(|it| it.op == id)?;
        let responders = phase.responders();
        let quorums = match phase {
            Phase::Query(_) if self.reads.is_quorum(responders) => {
                return Some(Obstacle::Inconclusive);
            }
            Phase::Query(_) => &self.reads,
            Phase::Store(..) => &self.writes,
        };
        let all = contacted.union(responders);
        let silent = all.minus(responders);
        // The count is exact if all servers are equal. Otherwise it describes one minimal quorum.
        let needed = silent.iter().fold(all, |set, node| {
            if quorums.is_quorum(set.without(node)) { set.without(node) } else { set }
        });
        Some(Obstacle::TooFewReplies(silent, all.minus(needed).len() as u8))
    }

    fn crash(&self, state: State) -> Disk {
        state.disk
    }
}

type StepContext<'a> = client::StepContext<'a, Abd>;

impl StepContext<'_> {
    fn handle_message(&mut self, from: NodeId, peer: PeerMessage) {
        match peer {
            PeerMessage::Query { op, key } => {
                let mut copy = self.state.versioned_value(key);
                if self.server.byzantine.contains(self.me) {
                    copy = self.server.forgery(copy);
                }
                self.out.send(from, PeerMessage::Answer { op, copy });
            }
            PeerMessage::Store { op, key, copy } => {
                self.state.disk.store(key, copy);
                self.out.send(from, PeerMessage::Stored { op, version: copy.version });
            }
            PeerMessage::Answer { op, copy } => self.handle_answer(from, op, copy),
            PeerMessage::Stored { op, version } => self.handle_stored(from, op, version),
        }
    }
}
