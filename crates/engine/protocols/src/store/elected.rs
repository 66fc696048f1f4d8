//! A database with an elected leader, whose mechanisms can be combined as real products combine them.
//!
//! [`Raft`] elects the leader and replicates the log. This server wraps it, and decides where a
//! request goes, what it waits for and which data it sees. Unlike [`levels`](super::levels), it reads
//! a clock, gives every log entry a timestamp, and lets a request wait for a leader.
//!
//! A request's *home* is the server to which the client sent it. The home also stands for the
//! client's driver or router, so it forwards the request to the server that the driver would choose.
//! A leader is *open* once it has committed an entry of its own term.

mod leadership;
mod options;
mod rejoining;
mod replication;
mod requests;
mod routing;

pub use options::{Acknowledgement, Failover, QuorumCheck, ReadData, Reader, Rejoin};

use crate::store::client::{
    Key, Op, OpId, Outcome, Server, ServerEffects, ServerEvent, Session, StepContext, Value,
};
use crate::store::raft::{self, Command, Index, Message, Raft, Term};
use crate::store::reason::Obstacle;
use machine::{ElectionTimer, NodeId, Time};
use std::ops::RangeInclusive;

type Step<'a> = StepContext<'a, Elected>;

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Elected {
    /// The underlying Raft cluster. Its own compaction must be off, because reads need past values.
    pub raft: Raft,
    /// The initial leader.
    pub leader: NodeId,
    /// The server that answers a read.
    pub reader: Reader,
    /// The data that a read sees.
    pub read_data: ReadData,
    /// The condition for acknowledging a write.
    pub acknowledgement: Acknowledgement,
    /// The handling of a pending write whose leader is gone.
    pub failover: Failover,
    /// True if a server fails the reads that still need a leader when it learns of a leader. That
    /// may be its previous leader, if it knew none in between.
    pub drops_reads: bool,
    /// The rule by which a leader without a quorum steps down.
    pub quorum_check: QuorumCheck,
    /// True if a server ignores candidates for the minimum election timeout after it has heard
    /// from a leader.
    pub refuses_votes: bool,
    /// The duration of the leader's lease, if it has one.
    pub lease: Option<Time>,
    /// The assumed bound on the difference between any two clocks. Leases depend on it.
    pub max_offset: Time,
    /// The time that a server takes to apply a batch of another server's entries.
    pub apply_delay: Time,
    /// True if a new leader holds reads until it has applied the entries of earlier terms.
    pub awaits_backlog: bool,
    /// True if the leader commits an empty entry before it appends a write, which takes a second
    /// round.
    pub synchronizes_writes: bool,
    /// The return of a restarted server. With `None`, it is part of the group at once.
    pub rejoin: Option<Rejoin>,
    /// True if a client never uses a leader of an earlier term than one that has answered it.
    pub avoids_old_leaders: bool,
    /// True if a read waits for the latest timestamp that its client has seen.
    pub is_causal: bool,
    /// The time after which a request fails if it has found no server to handle it.
    pub selection_timeout: Time,
    /// The time after which any request fails.
    pub request_timeout: Time,
}

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PeerMessage {
    /// A Raft message.
    Raft(Message, Box<Header>),
    /// A request that its home forwards.
    Forward(OpId, Op, Token),
    /// The outcome of a forwarded request.
    Outcome(OpId, Outcome, Token),
    /// The leader's answer to a forwarded read: the home must apply the log up to this index.
    ReadIndex(OpId, Index),
    /// A follower has applied the log up to this index.
    Applied(Index),
}

/// The data that travels with a Raft message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Header {
    /// The time at which the leader sent an append, on its own clock. The reply repeats it.
    sent: Time,
    /// The timestamps of an append's entries, or of a snapshot's last entry.
    timestamps: Vec<Time>,
    closed: Time,
    released: Index,
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A Raft timer.
    Raft(raft::Timer),
    /// The leader checks that it still has a quorum.
    QuorumCheck,
    /// A batch of entries has been applied.
    Apply,
    /// The leader writes its new entries to its disk.
    Sync,
    /// A request's deadline or commit wait has passed.
    Request,
    /// A restarted server may join its group, or gives up joining.
    Join,
}

/// A client's session token.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Token {
    /// The latest term whose leader has answered the client.
    term: Term,
    /// The latest timestamp that the client has seen. It does not identify a branch of the log.
    timestamp: Time,
}

impl Session for Token {
    fn merge(&mut self, other: Self) {
        self.term = self.term.max(other.term);
        self.timestamp = self.timestamp.max(other.timestamp);
    }
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    raft: raft::Disk,
    timestamps: Vec<Time>,
    commit: Index,
    promised: Time,
    membership: rejoining::Membership,
}

/// The state of a running server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    raft: raft::State,
    /// The clock's reading in the current step. It increases with every step, so it also orders a
    /// leader's heartbeats and reads if the clock is wrong.
    now: Time,
    /// The increasing timestamps of the log's base and of each later entry.
    timestamps: Vec<Time>,
    /// The end of the latest lease that this server has granted.
    promised: Time,
    /// The closed timestamp: this server has committed every write up to that time.
    closed: Time,
    applied: Index,
    /// The last index of the batch that is being applied.
    applying: Option<Index>,
    /// The index up to which all members of the group have applied the log.
    released: Index,
    /// The index up to which a read of the latest data sees the log.
    visible: Index,
    /// On a leader, the first entry that may be only in memory.
    unsynced: Option<Index>,
    peers: Vec<leadership::Peer>,
    /// The pending requests, at most one per client.
    requests: Vec<requests::Request>,
    membership: rejoining::Membership,
}

impl Disk {
    /// Returns the disk of the underlying Raft server.
    #[must_use]
    pub fn raft(&self) -> &raft::Disk {
        &self.raft
    }
}

impl State {
    /// Returns the state of the underlying Raft server.
    #[must_use]
    pub fn raft(&self) -> &raft::State {
        &self.raft
    }

    /// Returns true if this server is an open leader, and therefore accepts writes.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.raft.is_leader() && self.raft.commit_index() >= self.raft.term_start()
    }

    /// Returns the last log index that this server lets a read see.
    #[must_use]
    pub fn visible_index(&self) -> Index {
        self.visible
    }

    /// Returns the latest value of a register that this server lets a read see.
    #[must_use]
    pub fn value(&self, key: Key) -> Value {
        self.membership.errant_value(key).unwrap_or_else(|| self.value_at(key, self.visible))
    }

    fn value_at(&self, key: Key, position: Index) -> Value {
        if position == self.raft.commit_index() {
            return self.raft.value(key);
        }
        // A leader never appends a duplicate, so every write in the log takes effect.
        let last = self.last_write(position, &|write| write.key == key);
        last.map_or(self.raft.compacted_value(key), |(_, write)| write.value)
    }

    /// Returns the last matching write up to `position`, with its index, unless it is compacted.
    fn last_write(
        &self,
        position: Index,
        matches: &dyn Fn(&Command) -> bool,
    ) -> Option<(Index, Command)> {
        let write = |index| Some((index, self.raft.log().entry(index)?.command.filter(matches)?));
        (self.raft.log().base()..position + 1).rev().find_map(write)
    }

    /// Returns the timestamp of an entry. For a compacted entry, it is an upper bound.
    fn timestamp(&self, index: Index) -> Time {
        let slot = index.saturating_sub(self.raft.log().base());
        self.timestamps.get(slot as usize).copied().unwrap_or_default()
    }
}

impl Elected {
    /// Creates a configuration in which writes wait for a majority, the home reads its committed
    /// data, and no request times out. The first server is the initial leader.
    #[must_use]
    pub fn new(servers: u8, heartbeat: Time, election: RangeInclusive<Time>) -> Self {
        Self {
            quorum_check: QuorumCheck::AfterSilence(*election.start()),
            raft: Raft {
                heartbeat,
                election,
                pre_vote: true,
                check_quorum: false,
                log_kept: u32::MAX,
                ..Raft::new(servers)
            },
            leader: NodeId(0),
            reader: Reader::Home,
            read_data: ReadData::Committed,
            acknowledgement: Acknowledgement::Majority,
            failover: Failover::Fail,
            drops_reads: false,
            refuses_votes: true,
            lease: None,
            max_offset: Time::ZERO,
            apply_delay: Time::ZERO,
            awaits_backlog: false,
            synchronizes_writes: false,
            rejoin: None,
            avoids_old_leaders: false,
            is_causal: false,
            selection_timeout: Time::MAX,
            request_timeout: Time::MAX,
        }
    }
}

impl Server for Elected {
    type State = State;
    type Disk = Disk;
    type Peer = PeerMessage;
    type Timer = Timer;
    type Note = raft::Note;
    type Session = Token;

    const READS_CLOCK: bool = true;

    fn boot(&self, me: NodeId, disk: Disk, out: &mut dyn ServerEffects<Self>) -> State {
        let mut adapter = replication::EffectsAdapter { out, sent: Vec::new() };
        let mut raft = self.raft.boot(me, disk.raft, &mut adapter);
        self.raft.restore_commit(&mut raft, disk.commit, &mut adapter);
        if me == self.leader {
            self.raft.campaign_immediately(&raft, &mut adapter);
        }
        let applied = self.applicable(&raft);
        let mut state = State {
            raft,
            now: Time::ZERO,
            timestamps: if disk.timestamps.is_empty() { vec![Time::ZERO] } else { disk.timestamps },
            promised: disk.promised,
            closed: Time::ZERO,
            applied,
            applying: None,
            released: applied,
            visible: applied,
            unsynced: None,
            peers: vec![leadership::Peer::default(); self.raft.servers.into()],
            requests: Vec::new(),
            membership: disk.membership,
        };
        self.start_offline(&mut state, out);
        state
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut State,
        event: ServerEvent<Self>,
        out: &mut dyn ServerEffects<Self>,
    ) {
        state.now = out.clock().time.max(state.now + Time::us(1));
        let before = (state.raft.commit_index(), state.released);
        // A server's first leader is no change, because real servers accept clients only after it.
        let (leader, has_joined) = (state.raft.leader(), state.raft.commit_index() > 0);
        let mut step = Step { server: self, me, state, out };
        if step.ignores(&event) {
            return;
        }
        step.close_timestamp();
        match event {
            ServerEvent::Request(id, op, token) => step.enqueue(id.client, id, op, token),
            ServerEvent::Peer(from, message) => step.on_message(from, message),
            ServerEvent::Timeout(Timer::Raft(timer)) => step.on_raft_timer(timer),
            ServerEvent::Timeout(Timer::QuorumCheck) => step.check_quorum(),
            ServerEvent::Timeout(Timer::Apply) => step.finish_batch(),
            ServerEvent::Timeout(Timer::Sync) => step.state.unsynced = None,
            ServerEvent::Timeout(Timer::Join) => step.on_join_timer(),
            ServerEvent::Timeout(Timer::Request) | ServerEvent::Chosen(_) => {}
        }
        step.join();
        step.apply();
        // Followers learn of a commit at once, and not with the next periodic heartbeat.
        if before != (step.state.raft.commit_index(), step.state.released) {
            step.send_heartbeats();
        }
        let is_new_leader = step.state.raft.leader().is_some_and(|it| Some(it) != leader);
        step.serve_requests(self.drops_reads && has_joined && is_new_leader);
        step.compact();
        step.watch_silence();
    }

    fn election_timer_of(&self, state: &State) -> Option<ElectionTimer<Timer>> {
        let timer = self.raft.election_timer_of(&state.raft)?.map(Timer::Raft);
        Some(ElectionTimer { guards_lease: self.lease.is_some() && state.raft.is_led(), ..timer })
    }

    fn obstacle(&self, state: &State, id: OpId) -> Option<Obstacle> {
        self.obstacle_of(state, state.requests.iter().find(|request| request.id == id)?)
    }

    fn crash(&self, state: State) -> Disk {
        let State { mut raft, mut timestamps, promised, unsynced, membership, .. } = state;
        if let Some(first) = unsynced {
            raft.lose_unsynced(first);
            timestamps.truncate((raft.last_index() - raft.log().base()) as usize + 1);
        }
        let commit = raft.commit_index();
        Disk { commit, raft: self.raft.crash(raft), timestamps, promised, membership }
    }
}

impl Step<'_> {
    fn on_message(&mut self, from: NodeId, message: PeerMessage) {
        match message {
            PeerMessage::Raft(message, header) => self.on_raft_message(from, message, &header),
            PeerMessage::Forward(id, op, token) => self.enqueue(from, id, op, token),
            PeerMessage::Outcome(id, outcome, token) => self.on_outcome(id, outcome, token),
            PeerMessage::ReadIndex(id, index) => self.on_read_index(id, index),
            PeerMessage::Applied(index) => {
                let peer = &mut self.state.peers[from.index()];
                peer.applied = peer.applied.max(index);
            }
        }
    }

    fn set_timer(&mut self, timer: Timer, after: Time) {
        self.out.set_timer(timer, after..=after);
    }
}
