//! Dynamo: a leaderless replicated store (DeCandia et al. 2007, SOSP).
//!
//! Every key has N owners, which are consecutive servers on a ring. A client's home replica
//! coordinates its requests. The coordinator contacts all owners, and responds after R replies for
//! a read or W replies for a write. Read repair, hinted handoff and anti-entropy reconcile replicas
//! that differ.
//!
//! A *dot* identifies a write by its coordinator and a counter. A write's *context* is the set of
//! writes that it replaces, and *siblings* are concurrent values that no write has replaced.
//!
//! Without sloppy quorums, R + W > N ensures that a read sees the latest completed write. The
//! register is still not linearizable: of two reads during one write, the first may return the new
//! value and the second the old one.
//!
//! Deviations from the paper:
//! - A client carries no context. A write replaces the versions that its *coordinator* has seen, in
//!   its own replica and in the reads that it answered. Concurrent writes through different
//!   coordinators become siblings. Through one coordinator, the later write replaces the earlier.
//! - Any server can coordinate, as in Cassandra. The paper forwards requests to an owner.
//! - A coordinator that suspects too many servers refuses a request at once and stores nothing, as
//!   Cassandra does. A write that was sent but got fewer than W acknowledgements may survive, so
//!   its outcome is unknown.
//! - Failure detection is local, as in the paper (sec. 4.8.3). A request goes to both a suspected
//!   owner and its fallback replica, whereas the paper retries the owner periodically.
//! - If an owner misses a write and no fallback replica stores it, the coordinator keeps a hint.
//!   Such a hint does not count towards W.
//! - A retried write keeps its dot, so it is not a second write.
//! - The paper picks the last writer by wall clock (sec. 6.1), as [`Timestamps::WallClock`] does.
//!   The default is [`Timestamps::Lamport`], under which a write may lose to an earlier one if its
//!   coordinator has seen few other writes.
//!
//! A server that loses its disk numbers its writes from 1 again, and nothing in the paper prevents
//! this. Other servers mistake the new write for one that they have seen, so an acknowledged write
//! is lost. When the server detects this, it reports [`Note::CounterLost`] and raises its counter,
//! which protects only later writes. Later systems give such a server a new identity (Riak's actor
//! epochs).
//!
//! The options from [`Dynamo::heartbeats`] onwards replace some of these rules with those of later
//! systems. By default, the servers follow the paper.

pub mod merkle;

mod version;

mod anti_entropy;
mod client_context;
mod coordinator;
mod extensions;
mod replica;
mod state;

mod display;
mod small_list;

pub use client_context::ClientContext;
pub use extensions::{FallbackVnodes, Heartbeats};
pub use state::{Disk, Hint, State};
pub use version::{ConflictResolution, Dot, Sibling, VersionVector, Versions};

use crate::store::client::{self, Key, OpId, Server, ServerEffects, ServerEvent, Value};
use crate::store::reason::Obstacle;
use machine::{NodeId, NodeSet, Time};
use merkle::Branch;
use std::ops::RangeInclusive;

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dynamo {
    /// The number of servers on the ring, at least 1.
    pub servers: u8,
    /// N, the number of owners of a key. A value above `servers` means all servers.
    pub n: u8,
    /// R, the number of replies that a read needs. If it is unattainable, all reads are refused.
    pub r: u8,
    /// W, the number of acknowledgements that a write needs.
    pub w: u8,
    /// The policy for concurrent writes.
    pub conflict: ConflictResolution,
    /// The source of the timestamps under [`ConflictResolution::LastWriterWins`].
    pub timestamps: Timestamps,
    /// True if a read repairs the stale replicas that it finds.
    pub read_repair: bool,
    /// The rule for when a coordinator has enough replies.
    pub completion: Completion,
    /// True if fallback replicas for suspected owners count towards R and W. Requires `handoff`.
    pub sloppy: bool,
    /// The retry interval of hinted handoff. `None` disables hints.
    pub handoff: Option<Time>,
    /// The maximum number of hints on a server. A further hint is refused and does not count
    /// towards W.
    pub hints_max: u16,
    /// The mean time between the anti-entropy rounds that a server starts. `None` disables
    /// anti-entropy.
    pub anti_entropy: Option<Time>,
    /// The timeout after which a coordinator suspects a server that has not replied. It should be
    /// well above a round trip. With [`Heartbeats::Detecting`], a server that has been silent for
    /// this long is suspected.
    pub suspect_after: Time,
    /// The timeout after which a coordinator abandons a request. It should be shorter than the
    /// client's timeout.
    pub request_timeout: Time,
    /// The periodic messages between servers.
    pub heartbeats: Heartbeats,
    /// The time after which a coordinator repeats an unanswered message, as TCP would. With `None`,
    /// the coordinator suspects the receiver after `suspect_after` instead.
    pub retransmission: Option<Time>,
    /// The timeout after which a coordinator abandons a read, if it differs from `request_timeout`.
    pub read_timeout: Option<Time>,
    /// True if a coordinator reports a read's timeout as such, and not as a refusal.
    pub reports_read_timeouts: bool,
    /// True if a read with R = 1 asks no other server. Every server must then own every key.
    pub reads_locally: bool,
    /// True if a read awaits late replies, and then repairs their senders.
    pub repairs_in_background: bool,
    /// True if clients carry a causal context, and a write replaces only the siblings in it.
    pub has_client_context: bool,
    /// The quorums of primary vnodes, if a coordinator runs fallback vnodes for suspected owners.
    /// Every server must then own every key.
    pub fallback_vnodes: Option<FallbackVnodes>,
    /// The time for which a server's reads miss the writes that it coordinates. The server then
    /// represents a whole region, in which a zone's lagging replica answers reads.
    pub zone_lag: Option<Time>,
}

/// The source of the timestamps that decide which write is the last.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timestamps {
    /// A counter that exceeds every timestamp that the coordinator has seen (Lamport 1978).
    Lamport,
    /// The coordinator's clock in microseconds. A clock that lags behind a
    /// timestamp that the coordinator has seen is treated as if it had just passed that timestamp.
    WallClock,
    /// The coordinator's clock in microseconds, whatever other clocks have stamped. A write through
    /// a slow clock can therefore lose to a value that its coordinator already stores.
    PlainWallClock,
}

/// The rule for when a coordinator has enough replies to answer a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Completion {
    /// A read needs R replies, and a write needs W acknowledgements.
    Replies,
    /// In addition, a read waits until R replicas hold its result. This is Cassandra's blocking
    /// read repair. It requires `read_repair`.
    BlockingRepair,
    /// Like `BlockingRepair`, but R and W shrink to the number of replicas that are not suspected.
    Downgrading,
}

/// The paper's usual settings: (N, R, W) = (3, 2, 2), all mechanisms on, for a local network.
impl Default for Dynamo {
    fn default() -> Self {
        Self {
            servers: 5,
            n: 3,
            r: 2,
            w: 2,
            conflict: ConflictResolution::Siblings,
            timestamps: Timestamps::Lamport,
            read_repair: true,
            completion: Completion::Replies,
            sloppy: true,
            handoff: Some(Time::ms(500)),
            hints_max: 256,
            anti_entropy: Some(Time::s(1)),
            suspect_after: Time::ms(100),
            request_timeout: Time::ms(400),
            heartbeats: Heartbeats::Off,
            retransmission: None,
            read_timeout: None,
            reports_read_timeouts: false,
            reads_locally: false,
            repairs_in_background: true,
            has_client_context: false,
            fallback_vnodes: None,
            zone_lag: None,
        }
    }
}

impl Dynamo {
    /// Returns the preference list of `key`: all servers in ring order, with the owners first (sec.
    /// 4.3). The list of key k starts at server k modulo the number of servers.
    pub fn preference_list(&self, key: Key) -> impl Iterator<Item = NodeId> {
        let servers = u16::from(self.servers.max(1));
        let first = u16::from(key) % servers;
        (0..servers).map(move |step| NodeId(((first + step) % servers) as u8))
    }

    /// Returns the owners of `key`: the first N servers of its preference list.
    pub fn owners(&self, key: Key) -> impl Iterator<Item = NodeId> {
        self.preference_list(key).take(self.replication_factor())
    }

    /// Returns true if `server` is an owner of `key`.
    #[must_use]
    pub fn owns(&self, server: NodeId, key: Key) -> bool {
        let servers = self.servers.max(1);
        let distance = (u16::from(server.0) + u16::from(servers) - u16::from(key % servers))
            % u16::from(servers);
        usize::from(distance) < self.replication_factor()
    }

    /// Returns true if the running owners of every key hold the same live versions and no running
    /// server has a hint left. `None` represents a server that is down.
    #[must_use]
    pub fn converged(&self, states: &[Option<&State>]) -> bool {
        let up = |owner: NodeId| states.get(owner.index()).copied().flatten();
        states.iter().flatten().all(|state| {
            let agreed = |key| {
                let mut others = self.owners(key).filter_map(up);
                others.all(|other| other.siblings(key) == state.siblings(key))
            };
            state.hints().is_empty() && state.keys().all(agreed)
        })
    }

    /// Returns true if [`Timestamps::PlainWallClock`] decides between writes.
    #[must_use]
    pub fn has_plain_clock(&self) -> bool {
        self.conflict == ConflictResolution::LastWriterWins
            && self.timestamps == Timestamps::PlainWallClock
    }

    /// Returns the number of replicas of each key: N, limited to the number of servers.
    fn replication_factor(&self) -> usize {
        self.n.min(self.servers.max(1)).into()
    }

    /// Returns true if fallback replicas count towards R and W.
    fn uses_sloppy_quorum(&self) -> bool {
        self.sloppy && self.handoff.is_some()
    }

    /// Returns the number of other servers that share a key with any given server. These are its
    /// anti-entropy partners.
    fn partner_count(&self) -> u8 {
        let per_side = self.n.saturating_sub(1);
        self.servers.saturating_sub(1).min(per_side.saturating_mul(2))
    }

    /// Returns the anti-entropy partner of `me` with index `choice`. The partners that follow `me`
    /// on the ring come first.
    fn partner(&self, me: NodeId, choice: u32) -> NodeId {
        let servers = u32::from(self.servers);
        let rank = choice + 1;
        let per_side = u32::from(self.n) - 1;
        // On the ring, `servers - k` steps forward are `k` steps back.
        let step = if rank <= per_side { rank } else { servers - (rank - per_side) };
        NodeId(((u32::from(me.0) + step) % servers) as u8)
    }
}

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PeerMessage {
    /// A request to store a write.
    Put {
        /// The client operation.
        op: OpId,
        /// The key to write.
        key: Key,
        /// The write and the context that it replaces.
        versions: Versions,
        /// The suspected owner, if the receiver should keep the write as a hint.
        owner: Option<NodeId>,
    },
    /// The acknowledgement of a `Put`.
    PutAck {
        /// The client operation.
        op: OpId,
        /// The key that was written.
        key: Key,
        /// The counter that the coordinator's next dot must exceed.
        floor: u32,
    },
    /// A request for the receiver's versions of a key.
    Get {
        /// The client operation.
        op: OpId,
        /// The key to read.
        key: Key,
    },
    /// The reply to a `Get`.
    Got {
        /// The client operation.
        op: OpId,
        /// All versions that the sender holds, including hints.
        versions: Versions,
    },
    /// Read repair: a read found newer versions than the receiver's.
    Repair {
        /// The key to repair.
        key: Key,
        /// The join of all replies to the read.
        versions: Versions,
    },
    /// Hinted handoff: a write that the sender kept for the receiver.
    Handoff {
        /// The key of the hint.
        key: Key,
        /// The versions in the hint.
        versions: Versions,
    },
    /// The acknowledgement of a `Handoff`.
    HandoffAck {
        /// The key of the hint.
        key: Key,
        /// The hash of the versions that were received.
        digest: u64,
    },
    /// Anti-entropy: Merkle tree hashes over the keys that both servers own.
    Compare(Box<[(Branch, u64)]>),
    /// Anti-entropy: the versions of the keys on which the servers differ.
    Exchange {
        /// The versions, sorted by key.
        entries: Box<[(Key, Versions)]>,
        /// True if the sender wants the receiver's versions in return.
        answer: bool,
    },
    /// A sign of life for the failure detector.
    Heartbeat,
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The wait for replies to a request timed out. Each request in progress takes the lowest free
    /// number, so that a driver tracks only as many timers as there are concurrent requests.
    Request(u16),
    /// The next retry of hinted handoff is due.
    Handoff,
    /// The next anti-entropy round is due.
    AntiEntropy,
    /// The next heartbeat is due.
    Heartbeat,
    /// This server has been silent for too long.
    Silence(NodeId),
    /// The slowest replica in a region has caught up with the writes of this key.
    ZoneLag(Key),
}

/// An event that a server reports to observers. Ordinary reads and writes are not reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// The coordinator refused a request because it suspects too many servers to form a quorum.
    Refused {
        /// The refused operation.
        op: OpId,
    },
    /// A server is suspected because it did not reply to a request, or sent no heartbeat.
    Suspected {
        /// The suspected server.
        server: NodeId,
    },
    /// A message arrived from a suspected server.
    Unsuspected {
        /// The server that is no longer suspected.
        server: NodeId,
    },
    /// A read found several concurrent values.
    SiblingsRead {
        /// The read operation.
        op: OpId,
        /// The first four values in the order of their dots, padded with 0. With
        /// [`Dynamo::has_client_context`], these are the four greatest values.
        values: [Value; 4],
    },
    /// The local replica of a key gained a concurrent value.
    SiblingsFound {
        /// The affected key.
        key: Key,
        /// The new number of siblings.
        siblings: u8,
    },
    /// A write through this server replaced several siblings with one value.
    Merged {
        /// The key that was written.
        key: Key,
        /// The number of siblings that were replaced.
        siblings: u8,
    },
    /// A read found a stale replica and sent it the newer versions.
    ReadRepaired {
        /// The repaired key.
        key: Key,
        /// The stale replica.
        replica: NodeId,
    },
    /// The server stored a hint for an unreachable owner.
    HintStored {
        /// The unreachable owner.
        owner: NodeId,
        /// The key of the hint.
        key: Key,
    },
    /// The server refused a hint because it has reached its limit.
    HintRefused {
        /// The unreachable owner.
        owner: NodeId,
        /// The key of the hint.
        key: Key,
    },
    /// An owner acknowledged a hint.
    HandedOff {
        /// The owner that received the hint.
        owner: NodeId,
        /// The key of the hint.
        key: Key,
    },
    /// Anti-entropy found keys that differed and synchronized them.
    AntiEntropySynced {
        /// The other server.
        partner: NodeId,
        /// The number of keys that differed.
        keys: u8,
    },
    /// Other servers know more of this server's writes than it does. The server has lost its disk,
    /// and writes that reused a dot may be lost.
    CounterLost {
        /// The affected key.
        key: Key,
        /// This server's counter before the correction.
        local_counter: u32,
        /// The higher value of this server's counter that other servers have seen.
        recovered_counter: u32,
    },
}

impl Server for Dynamo {
    type State = State;
    type Disk = Disk;
    type Peer = PeerMessage;
    type Timer = Timer;
    type Note = Note;
    type Session = ClientContext;

    const READS_CLOCK: bool = true;

    fn boot(&self, me: NodeId, disk: Disk, out: &mut dyn ServerEffects<Self>) -> State {
        let mut state = State {
            disk,
            suspected: NodeSet::default(),
            pending: Vec::new(),
            lagging: state::Store::default(),
        };
        let mut context = StepContext { server: self, me, state: &mut state, out };
        context.set_anti_entropy_timer();
        context.set_handoff_timer();
        context.start_heartbeats();
        state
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
            ServerEvent::Request(op, operation, seen) => {
                context.handle_request(op, operation, &seen);
            }
            ServerEvent::Peer(from, peer) => {
                context.handle_message(from, peer);
                context.clear_suspicion(from);
                context.expect_heartbeat(from);
            }
            ServerEvent::Timeout(Timer::Request(slot)) => context.handle_request_timeout(slot),
            ServerEvent::Timeout(Timer::Handoff) => context.handle_handoff_timeout(),
            ServerEvent::Timeout(Timer::AntiEntropy) => context.handle_anti_entropy_timeout(),
            ServerEvent::Timeout(Timer::Heartbeat) => context.send_heartbeats(),
            ServerEvent::Timeout(Timer::Silence(peer)) => context.suspect(peer),
            ServerEvent::Timeout(Timer::ZoneLag(key)) => context.state.lagging.remove(key),
            ServerEvent::Chosen(choice) => context.start_anti_entropy(choice),
        }
    }

    fn obstacle(&self, state: &State, id: OpId) -> Option<Obstacle> {
        let pending = state.pending.iter().find(|pending| pending.op == id && !pending.answered)?;
        Some(self.missing_replies(pending))
    }

    fn crash(&self, state: State) -> Disk {
        state.disk
    }
}

type StepContext<'a> = client::StepContext<'a, Dynamo>;

impl StepContext<'_> {
    fn handle_message(&mut self, from: NodeId, peer: PeerMessage) {
        match peer {
            PeerMessage::Put { op, key, versions, owner } => {
                self.handle_put(from, op, (key, &versions), owner);
            }
            PeerMessage::PutAck { op, key, floor } => self.handle_put_ack(from, op, key, floor),
            PeerMessage::Get { op, key } => {
                let versions = self.versions_with_hints(key);
                self.send(from, PeerMessage::Got { op, versions });
            }
            PeerMessage::Got { op, versions } => self.handle_get_reply(from, op, &versions),
            PeerMessage::Repair { key, versions } => self.join(key, &versions),
            PeerMessage::Handoff { key, versions } => self.handle_handoff(from, key, &versions),
            PeerMessage::HandoffAck { key, digest } => self.handle_handoff_ack(from, key, digest),
            PeerMessage::Compare(hashes) => self.handle_compare(from, &hashes),
            PeerMessage::Exchange { entries, answer } => {
                self.handle_exchange(from, &entries, answer);
            }
            PeerMessage::Heartbeat => {}
        }
    }

    fn send(&mut self, to: NodeId, peer: PeerMessage) {
        self.out.send(to, peer);
    }

    fn set_timer(&mut self, timer: Timer, after: RangeInclusive<Time>) {
        self.out.set_timer(timer, after);
    }

    fn cancel_timer(&mut self, timer: Timer) {
        self.out.cancel_timer(timer);
    }

    fn note(&mut self, note: Note) {
        self.out.note(note);
    }
}

#[cfg(test)]
mod tests;
