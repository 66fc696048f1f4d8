//! A replicated store that serves reads at a configurable consistency level.
//!
//! [`Raft`] replicates the log, and this server wraps it to serve reads. All levels therefore use
//! the same log under the same faults, and differ only in what a read waits for (see [`Level`]).
//! Writes go through the leader at every level.
//!
//! A client sends a session token with each request. The token is the log position that the client
//! has observed, as far as the level tracks it. A home replica that is behind this position waits
//! until it has caught up. A client's *home replica* is the server that it sends requests to.
//!
//! *The thesis* is D. Ongaro, "Consensus: Bridging Theory and Practice" (2014).

mod commit_wait;
mod display;
mod latency;
mod lease;
mod lease_notes;
mod read;

use crate::store::client::{self, Key, Op, OpId, Outcome, Server, ServerEvent, Session};
use crate::store::raft::{self, Index, Message, Raft};
use crate::store::reason::{Obstacle, Reason};
use machine::{ElectionTimer, NodeId, Ratio, Time};
use std::ops::RangeInclusive;

type LevelsEffects<'a> = dyn client::ServerEffects<Levels> + 'a;

/// The log length before compaction under snapshot reads. Compaction discards older states.
const SNAPSHOTS_KEPT: u32 = 1_024;

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Levels {
    /// The configuration of the underlying Raft cluster. Leases require pre-vote.
    pub raft: Raft,
    /// The consistency level of reads.
    pub level: Level,
    /// The condition for acknowledging a write.
    pub write_concern: WriteConcern,
    /// The initial leader.
    pub leader: NodeId,
    /// True if clients move to the next replica after each operation.
    pub clients_move: bool,
    /// The assumed bound on clock drift. Leases and bounded staleness depend on it.
    pub drift: Ratio,
    /// The bound on clock error that the leader waits out before it reveals a write (commit wait),
    /// or `None` if it does not wait.
    pub clock_uncertainty: Option<Time>,
}

/// The consistency level of reads, roughly from weakest to strongest. Some levels are incomparable.
///
/// The home replica serves a read locally unless the level states otherwise.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Level {
    /// Eventual consistency: if writes stop, all replicas eventually return the same value (Terry
    /// et al. 1995, SOSP). A read never waits. It sees the end of the replica's log, including
    /// uncommitted writes that may be lost. MongoDB calls this `local`.
    Eventual,
    /// Monotonic reads: a client never reads an older state than it read before (Terry et al. 1994,
    /// PDIS). A read waits until the replica reaches the position of the client's earlier reads.
    MonotonicReads,
    /// Consistent prefix: a client's reads of all keys see growing prefixes of one order of writes
    /// (Terry 2013, CACM 56(12)). A read waits as for [`Level::MonotonicReads`]. One log orders all
    /// writes, so the same position gives both guarantees.
    ConsistentPrefix,
    /// Read your writes: a client's reads reflect its own writes (Terry et al. 1994, PDIS). A read
    /// waits until the replica reaches the position of the client's writes.
    ReadYourWrites,
    /// Causal consistency: a client that sees an effect also sees its causes (Ahamad et al. 1995,
    /// Distributed Computing 9). A read waits until the replica reaches the position of the
    /// client's reads and writes. One log orders all writes, so that position includes all causes.
    Causal,
    /// Snapshot reads: each group of this many consecutive operations of a client reads one state,
    /// as a read-only transaction does under snapshot isolation (Berenson et al. 1995, SIGMOD). A
    /// read waits as for [`Level::ConsistentPrefix`]. A replica that has compacted the state
    /// refuses the read.
    Snapshot(u8),
    /// Bounded staleness: a read sees every write that was acknowledged more than `age` ago (Terry
    /// 2013, CACM 56(12)). A read waits until the leader has confirmed that the replica was up
    /// to date within that bound.
    Bounded {
        /// The staleness bound.
        age: Time,
        /// True if a read is refused instead of waiting.
        refuses: bool,
    },
    /// A read is served by the server that believes it is the leader. That server may have been
    /// deposed, so the only guarantee is that a majority stored the value. In MongoDB, this needs
    /// the read concern `majority`. With the default, `local`, a primary returns uncommitted writes.
    Primary,
    /// A read is served by the leader while it holds a lease. Reads are linearizable if clock drift
    /// stays within its bound and no process is paused (thesis 6.4.1; Gray and Cheriton 1989,
    /// SOSP).
    Lease,
    /// A read is served by the leader after a majority confirms its leadership. Reads are
    /// linearizable (Herlihy and Wing 1990; thesis 6.4, `ReadIndex`).
    ReadIndex,
    /// A read is served by the leader after it commits a log entry for the read. Reads are
    /// linearizable. MongoDB calls this `linearizable`.
    Log,
}

/// The condition for acknowledging a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WriteConcern {
    /// A majority has stored the write, so a change of leader cannot lose it.
    ByMajority,
    /// The leader has stored the write, as with MongoDB's `w: 1`. The write can be lost if the
    /// leader changes before a majority stores it. Reads see uncommitted entries at every level
    /// except [`Level::Log`].
    ByLeader,
}

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PeerMessage {
    /// A Raft message.
    Raft(Message),
    /// A read that a home replica forwards to the leader.
    Read(OpId, Key),
    /// The outcome of a forwarded operation, with the log position that it reflects.
    Outcome(OpId, Outcome, Index),
    /// A replica's poll for the leader's commit index. Polls have increasing numbers.
    CommitPoll(u32),
    /// The reply of a leader that holds a lease: the number of the poll and the commit index.
    CommitPollReply(u32, Index),
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A Raft timer.
    Raft(raft::Timer),
    /// The next poll for the leader's commit index is due.
    CommitPoll,
    /// The commit wait of the log entry with this index has ended.
    CommitWait(Index),
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    raft: raft::Disk,
    /// The number of the last poll, so that a reply to an old poll is not mistaken for a new one.
    last_poll: u32,
}

/// The state of a running server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    raft: raft::State,
    /// The waiting reads, at most one per client.
    reads: Vec<read::Read>,
    /// On a leader, the last heartbeat round that each server acknowledged in this term. Rounds
    /// count from 1 here, and 0 means none.
    acked_rounds: Vec<u32>,
    freshness: lease::Freshness,
    commit_waits: Vec<commit_wait::Wait>,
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

    /// Returns true if a message can have no effect on this server, now or later.
    #[must_use]
    pub fn ignores(&self, msg: &PeerMessage) -> bool {
        matches!(msg, PeerMessage::Raft(msg) if self.raft.ignores(msg))
    }
}

/// A client's session token.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SessionToken {
    /// The number of the client's last snapshot. It is 0 except under [`Level::Snapshot`].
    snapshot: u32,
    /// The log position that the client has observed.
    position: Index,
}

impl SessionToken {
    /// Creates a token for a log position, outside any snapshot.
    pub(crate) fn at(position: Index) -> Self {
        Self { snapshot: 0, position }
    }

    pub(crate) fn position(self) -> Index {
        self.position
    }

    /// Restricts the snapshot to one key. A store needs the token of [`Self::for_key`].
    pub(crate) fn restricted_to(self, key: Key) -> Self {
        Self { snapshot: self.snapshot << Key::BITS | u32::from(key), ..self }
    }

    /// Returns the part of a restricted token that applies to `key`.
    pub(crate) fn for_key(self, key: Key) -> Self {
        let snapshot = if self.snapshot as Key == key { self.snapshot >> Key::BITS } else { 0 };
        Self { snapshot, ..self }
    }
}

impl Session for SessionToken {
    fn merge(&mut self, other: Self) {
        // The derived order compares the snapshot number first, and then the position.
        *self = other.max(*self);
    }
}

impl Levels {
    /// Creates a configuration for servers whose round trips are at most `round_trip`. The first
    /// server is the initial leader.
    #[must_use]
    pub fn new(servers: u8, round_trip: Time, level: Level) -> Self {
        let mut raft = Raft::wide_area(servers, round_trip);
        if let Level::Snapshot(_) = level {
            raft.log_kept = SNAPSHOTS_KEPT;
        }
        Self {
            raft,
            level,
            write_concern: WriteConcern::ByMajority,
            leader: NodeId(0),
            clients_move: false,
            drift: Ratio::ppm(200),
            clock_uncertainty: None,
        }
    }
}

impl Server for Levels {
    type State = State;
    type Disk = Disk;
    type Peer = PeerMessage;
    type Timer = Timer;
    type Note = raft::Note;
    type Session = SessionToken;

    fn route(&self, home: NodeId, id: OpId) -> NodeId {
        if self.clients_move { client::next_home(home, id, self.raft.servers) } else { home }
    }

    fn boot(&self, me: NodeId, disk: Disk, out: &mut LevelsEffects) -> State {
        let mut adapter = EffectsAdapter { out, replies: Vec::new() };
        let mut raft = self.raft.boot(me, disk.raft, &mut adapter);
        if me == self.leader {
            self.raft.campaign_immediately(&raft, &mut adapter);
        }
        if self.uses_leases() {
            debug_assert!(self.raft.pre_vote, "lease promises require pre-vote");
            self.raft.remember_leader(&mut raft, &mut adapter);
        }
        self.schedule_poll(out);
        let freshness = lease::Freshness::new(self.initial_poll(disk.last_poll));
        State {
            raft,
            reads: Vec::new(),
            acked_rounds: Vec::new(),
            freshness,
            commit_waits: Vec::new(),
        }
    }

    fn step(
        &self,
        _me: NodeId,
        state: &mut State,
        event: ServerEvent<Self>,
        out: &mut LevelsEffects,
    ) {
        let lease_before = self.lease_status(state);
        match event {
            ServerEvent::Request(id, Op::Read(key), token) => {
                self.on_read(state, (id, key, token), out);
            }
            ServerEvent::Request(id, write, _) => {
                let request = ServerEvent::Request(id, write, ());
                self.step_raft(state, request, Some((id.client, id)), out);
            }
            ServerEvent::Peer(from, PeerMessage::Raft(msg)) => {
                self.on_raft_message(state, from, msg, out);
            }
            ServerEvent::Peer(from, PeerMessage::Read(id, key)) => {
                self.read_at_leader(state, (from, id, key), out);
            }
            ServerEvent::Peer(_, PeerMessage::Outcome(id, outcome, position)) => {
                out.respond(id, outcome, self.session_token(id, outcome, position));
            }
            ServerEvent::Peer(from, PeerMessage::CommitPoll(poll)) => {
                self.on_poll(state, from, poll, out);
            }
            ServerEvent::Peer(_, PeerMessage::CommitPollReply(poll, index)) => {
                state.freshness.record_reply(poll, index);
            }
            ServerEvent::Timeout(Timer::CommitPoll) => self.poll_leader(state, out),
            ServerEvent::Timeout(Timer::CommitWait(index)) => {
                self.end_commit_wait(state, index, out);
            }
            ServerEvent::Timeout(Timer::Raft(timer)) => {
                // Each heartbeat starts a round, because a lease is measured in rounds.
                if timer == raft::Timer::Heartbeat && state.raft.is_leader() && self.uses_leases() {
                    state.raft.next_round();
                }
                self.step_raft(state, ServerEvent::Timeout(timer), None, out);
            }
            ServerEvent::Chosen(_) => {}
        }
        self.note_lease(lease_before, state, out);
        self.serve_reads(state, out);
    }

    fn election_timer_of(&self, state: &Self::State) -> Option<ElectionTimer<Self::Timer>> {
        let timer = self.raft.election_timer_of(&state.raft)?.map(Timer::Raft);
        Some(ElectionTimer { guards_lease: self.uses_leases() && state.raft.is_led(), ..timer })
    }

    fn obstacle(&self, state: &State, id: OpId) -> Option<Obstacle> {
        self.read_obstacle(state, id).or_else(|| self.raft.obstacle(&state.raft, id))
    }

    fn crash(&self, state: State) -> Disk {
        Disk { last_poll: state.freshness.last_poll, raft: self.raft.crash(state.raft) }
    }
}

impl Levels {
    fn on_raft_message(
        &self,
        state: &mut State,
        from: NodeId,
        msg: Message,
        out: &mut LevelsEffects,
    ) {
        // A lease is a promise that no other leader is elected until it ends (thesis 4.2.3, 6.4.1).
        if self.uses_leases() && matches!(msg, Message::RequestVote(_)) && state.raft.is_led() {
            return;
        }
        self.record_ack(state, from, &msg);
        let write = match msg {
            Message::Forward(id, _) => Some((from, id)),
            _ => None,
        };
        self.step_raft(state, ServerEvent::Peer(from, msg), write, out);
    }

    /// Passes an event to Raft and delivers its replies. If the event carries a write, `write`
    /// holds the recipient of the outcome and the operation's id.
    fn step_raft(
        &self,
        state: &mut State,
        event: ServerEvent<Raft>,
        write: Option<(NodeId, OpId)>,
        out: &mut LevelsEffects,
    ) {
        let last = state.raft.last_index();
        let mut adapter = EffectsAdapter { out, replies: Vec::new() };
        self.raft.step(state.raft.me(), &mut state.raft, event, &mut adapter);
        let mut replies = adapter.replies;
        let has_appended = state.raft.is_leader() && state.raft.last_index() > last;
        if has_appended {
            self.start_commit_wait(state, write.map(|(_, id)| id), out);
        }
        if self.write_concern == WriteConcern::ByLeader {
            // A write is acknowledged when the leader appends it, and not again when it commits.
            replies.retain(|(_, _, outcome)| *outcome != Outcome::Written);
            let appended = write.filter(|_| has_appended);
            replies.extend(appended.map(|(reply_to, id)| (reply_to, id, Outcome::Written)));
        }
        for (reply_to, id, outcome) in replies {
            if outcome == Outcome::Written && state.hold_acknowledgement(reply_to, id) {
                continue;
            }
            let position = self.position(state);
            self.reply(state, (reply_to, id), (outcome, position), out);
        }
    }

    /// Sends an outcome and its log position to the client, or to the home replica that forwarded
    /// the request. If the client's next read will wait for this write, the replica also gets the
    /// commit index now instead of with the next heartbeat.
    fn reply(
        &self,
        state: &mut State,
        (reply_to, id): (NodeId, OpId),
        (outcome, position): (Outcome, Index),
        out: &mut LevelsEffects,
    ) {
        let token = self.session_token(id, outcome, position);
        if reply_to == id.client {
            return out.respond(id, outcome, token);
        }
        let next_read_waits = outcome == Outcome::Written && token.position > 0;
        if next_read_waits {
            self.send_commit_index(state, reply_to, out);
        }
        out.send(reply_to, PeerMessage::Outcome(id, outcome, position));
    }

    /// Sends a follower a heartbeat, which carries the commit index.
    fn send_commit_index(&self, state: &mut State, to: NodeId, out: &mut LevelsEffects) {
        self.raft.send_heartbeat(
            &mut state.raft,
            to,
            &mut EffectsAdapter { out, replies: Vec::new() },
        );
    }

    /// Returns the session token for an outcome at this log position.
    fn session_token(&self, id: OpId, outcome: Outcome, position: Index) -> SessionToken {
        match (self.level, outcome) {
            (
                Level::MonotonicReads | Level::ConsistentPrefix | Level::Causal,
                Outcome::Read(..),
            )
            | (Level::ReadYourWrites | Level::Causal, Outcome::Written) => {
                SessionToken { snapshot: 0, position }
            }
            (Level::Snapshot(_), Outcome::Read(..)) => {
                SessionToken { snapshot: self.snapshot_number(id), position }
            }
            // The level does not track this outcome. An empty token changes nothing at the client.
            _ => SessionToken::default(),
        }
    }

    /// Returns the number of the snapshot that an operation reads, from 1. Returns 0 at levels
    /// without snapshots.
    fn snapshot_number(&self, id: OpId) -> u32 {
        let Level::Snapshot(operations) = self.level else { return 0 };
        id.number.div_ceil(u32::from(operations.max(1)))
    }

    /// Returns true if reads see uncommitted log entries.
    fn reads_uncommitted(&self) -> bool {
        let acks_before_commit = self.write_concern == WriteConcern::ByLeader;
        self.level == Level::Eventual || (acks_before_commit && self.level != Level::Log)
    }

    /// Returns the value that the server would read from its own data, which may be uncommitted.
    #[must_use]
    pub fn readable_value(&self, state: &State, key: Key) -> Option<client::Value> {
        state.raft.value_at(key, self.position(state))
    }

    /// Returns the log position that the server's reads reflect.
    pub(crate) fn position(&self, state: &State) -> Index {
        let raft = &state.raft;
        let last = if self.reads_uncommitted() { raft.last_index() } else { raft.commit_index() };
        last.min(state.revealed_position())
    }
}

/// The adapter for Raft's effects. It holds back replies to clients and home replicas until their
/// log position is known.
struct EffectsAdapter<'a, 'b> {
    out: &'a mut LevelsEffects<'b>,
    /// The recipient, operation and outcome of each reply.
    replies: Vec<(NodeId, OpId, Outcome)>,
}

impl client::ServerEffects<Raft> for EffectsAdapter<'_, '_> {
    fn send(&mut self, to: NodeId, msg: Message) {
        match msg {
            Message::Relay(id, outcome) => self.replies.push((to, id, outcome)),
            msg => self.out.send(to, PeerMessage::Raft(msg)),
        }
    }

    fn respond(&mut self, id: OpId, outcome: Outcome, (): ()) {
        self.replies.push((id.client, id, outcome));
    }

    fn set_timer(&mut self, timer: raft::Timer, after: RangeInclusive<Time>) {
        self.out.set_timer(Timer::Raft(timer), after);
    }

    fn cancel_timer(&mut self, timer: raft::Timer) {
        self.out.cancel_timer(Timer::Raft(timer));
    }

    fn choose(&mut self, of: u32) {
        self.out.choose(of);
    }

    fn note(&mut self, note: raft::Note) {
        self.out.note(note);
    }

    fn explain(&mut self, reason: Reason) {
        self.out.explain(reason);
    }
}
