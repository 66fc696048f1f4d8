//! One replicated store that answers reads at the level of consistency it is asked for.
//!
//! [`Raft`] replicates; this server around it answers. So all levels run over the same log, under the same
//! faults, and differ in what a read waits for alone ([`Level`]). Writes go through the leader at every
//! level.
//!
//! A client carries a position in the log with its requests: what it has seen, as far as the level counts
//! it. A home replica that is not yet there waits until it is.

mod display;
mod latency;
mod lease;
mod noted;
mod read;

use crate::store::client::{self, Key, Op, OpId, Outcome, Server, ServerEvent, Session};
use crate::store::raft::{self, Index, Message, Raft};
use machine::{NodeId, Ratio, Time};
use std::ops::RangeInclusive;

type Out<'a> = dyn client::Out<Levels> + 'a;

/// How long the log gets before it is compacted, where clients read older states: with that these go.
const SNAPSHOTS_KEPT: u32 = 1_024;

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Levels {
    /// What replicates. Leases need its pre-vote.
    pub raft: Raft,
    /// What reads promise.
    pub level: Level,
    /// When a write is acknowledged.
    pub acknowledged: Acknowledged,
    /// Who leads first.
    pub leader: NodeId,
    /// Whether clients go on to the next replica after each operation.
    pub clients_move: bool,
    /// By how much a clock's rate may be wrong, at most. Leases and bounded staleness rest on it.
    pub drift: Ratio,
}

/// What a read promises, from weak to strong; some are not comparable.
///
/// A home replica answers by itself where nothing else is said.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Level {
    /// If writes end, all replicas return the same at last (Terry et al. 1995, SOSP). Waits for nothing,
    /// and returns the end of the replica's log, even if no majority has it yet: such a write may vanish.
    /// MongoDB calls it `local`.
    Eventual,
    /// No read of a client is older than one before (Terry et al. 1994, PDIS). Waits until the replica is
    /// where the client's reads were.
    MonotonicReads,
    /// All that a client reads, of all keys, are ever longer prefixes of one order of writes (Terry 2013,
    /// CACM 56(12)). Waits as [`Level::MonotonicReads`] does: where one log orders all writes, the same
    /// position gives both.
    ConsistentPrefix,
    /// A client's reads show its own writes (Terry et al. 1994, PDIS). Waits until the replica is where the
    /// client's writes are.
    ReadYourWrites,
    /// Whoever sees an effect sees its causes (Ahamad et al. 1995, Distributed Computing 9). Waits until
    /// the replica is where the client was, reading or writing: one log orders all writes, so that this
    /// position holds all causes.
    Causal,
    /// So many operations of a client in a row read one state, whatever is written meanwhile: what reading
    /// transactions do under snapshot isolation (Berenson et al. 1995, SIGMOD). Waits as
    /// [`Level::ConsistentPrefix`] does; a replica that has compacted that state away refuses.
    Snapshot(u8),
    /// A read misses no write that was acknowledged longer ago than this (Azure Cosmos DB; CockroachDB).
    /// Waits until the replica has heard from the leader that it was up to date so lately, and refuses
    /// instead if it is told to.
    Bounded {
        /// The longest age.
        age: Time,
        /// Whether a read that would have to wait is refused.
        refuses: bool,
    },
    /// What the server says that takes itself for the leader. Waits for an answer from there, and promises
    /// nothing but that a majority had what is read: it may have been deposed. MongoDB's `primary`.
    Primary,
    /// Linearizable, as long as no clock drifts more than assumed and nobody is paused (thesis 6.4.1; Gray
    /// and Cheriton 1989, SOSP). Waits for an answer from the leader, which holds a lease.
    Lease,
    /// Linearizable (Herlihy and Wing 1990; thesis 6.4, `ReadIndex`). Waits for the leader, and for a
    /// majority that confirms it.
    ReadIndex,
    /// Linearizable. Waits for the leader, and until an entry for the read is committed. MongoDB calls it
    /// `linearizable`.
    Log,
}

/// When a write is acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Acknowledged {
    /// As soon as a majority has it: it is never lost.
    ByMajority,
    /// As soon as the leader has it, as with MongoDB's `w: 1`. If another server leads before a majority
    /// has it, it is lost. Reads show what is in a log, committed or not, but for [`Level::Log`].
    ByLeader,
}

/// What servers say to each other.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Peer {
    /// What Raft says.
    Raft(Message),
    /// A home replica passes a read on to the leader.
    Read(OpId, Key),
    /// And gets the outcome back, with the position in the log that it is from.
    Outcome(OpId, Outcome, Index),
    /// A replica asks the leader how far the log is; its questions are numbered from 1.
    HowFar(u32),
    /// The leader, which holds a lease, answers that question: committed up to here.
    SoFar(u32, Index),
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// Raft's.
    Raft(raft::Timer),
    /// It is time to ask the leader how far the log is.
    HowFar,
}

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    raft: raft::Disk,
    /// How many questions it has asked, so that an answer to an old one counts for no new one.
    asked: u32,
}

/// A server while it is up.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    raft: raft::State,
    /// Reads that wait, at most one a client.
    reads: Vec<read::Read>,
    /// A leader: the last round that each server answered in its term, counted from 1.
    answered: Vec<u32>,
    freshness: lease::Freshness,
}

impl Disk {
    /// That of what replicates.
    #[must_use]
    pub fn raft(&self) -> &raft::Disk {
        &self.raft
    }
}

impl State {
    /// What replicates.
    #[must_use]
    pub fn raft(&self) -> &raft::State {
        &self.raft
    }

    /// Whether a message changes nothing here, now or ever.
    #[must_use]
    pub fn ignores(&self, msg: &Peer) -> bool {
        matches!(msg, Peer::Raft(msg) if self.raft.ignores(msg))
    }
}

/// What a client has seen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Seen {
    /// The number of the client's last snapshot; 0 but for [`Level::Snapshot`].
    snapshot: u32,
    /// A position in the log.
    at: Index,
}

impl Seen {
    /// A position in the log, outside any snapshot.
    pub(crate) fn at(at: Index) -> Self {
        Self { snapshot: 0, at }
    }

    pub(crate) fn position(self) -> Index {
        self.at
    }
}

impl Session for Seen {
    fn learn(&mut self, news: Self) {
        *self = news.max(*self);
    }
}

impl Levels {
    /// Servers up to `round_trip` apart, the first of which leads first.
    #[must_use]
    pub fn new(servers: u8, round_trip: Time, level: Level) -> Self {
        let mut raft = Raft::wide_area(servers, round_trip);
        if let Level::Snapshot(_) = level {
            raft.log_kept = SNAPSHOTS_KEPT;
        }
        Self {
            raft,
            level,
            acknowledged: Acknowledged::ByMajority,
            leader: NodeId(0),
            clients_move: false,
            drift: Ratio::ppm(200),
        }
    }
}

impl Server for Levels {
    type State = State;
    type Disk = Disk;
    type Peer = Peer;
    type Timer = Timer;
    type Note = raft::Note;
    type Session = Seen;

    fn route(&self, home: NodeId, id: OpId) -> NodeId {
        if self.clients_move { client::next_home(home, id, self.raft.servers) } else { home }
    }

    fn boot(&self, me: NodeId, disk: Disk, out: &mut Out) -> State {
        let mut part = Part { out, replies: Vec::new() };
        let mut raft = self.raft.boot(me, disk.raft, &mut part);
        if me == self.leader {
            self.raft.stand_at_once(&raft, &mut part);
        }
        if self.leases() {
            debug_assert!(self.raft.pre_vote, "without it nobody remembers whom it promised to");
            self.raft.remember_leader(&mut raft, &mut part);
        }
        self.ask_later(out);
        let freshness = lease::Freshness::new(self.first_question(disk.asked));
        State { raft, reads: Vec::new(), answered: Vec::new(), freshness }
    }

    fn step(&self, _me: NodeId, state: &mut State, event: ServerEvent<Self>, out: &mut Out) {
        let before = self.lease_status(state);
        match event {
            ServerEvent::Request(id, Op::Read(key), seen) => {
                self.request(state, (id, key, seen), out);
            }
            ServerEvent::Request(id, write, _) => {
                let request = ServerEvent::Request(id, write, ());
                self.replicate(state, request, Some((id.client, id)), out);
            }
            ServerEvent::Peer(from, Peer::Raft(msg)) => self.hear(state, from, msg, out),
            ServerEvent::Peer(from, Peer::Read(id, key)) => self.lead(state, (from, id, key), out),
            ServerEvent::Peer(_, Peer::Outcome(id, outcome, at)) => {
                out.answer(id, outcome, self.seen(id, outcome, at));
            }
            ServerEvent::Peer(from, Peer::HowFar(question)) => {
                self.tell(state, from, question, out);
            }
            ServerEvent::Peer(_, Peer::SoFar(question, index)) => {
                state.freshness.hear(question, index);
            }
            ServerEvent::Timeout(Timer::HowFar) => self.ask(state, out),
            ServerEvent::Timeout(Timer::Raft(timer)) => {
                if timer == raft::Timer::Heartbeat && state.raft.leads() && self.leases() {
                    state.raft.next_round();
                }
                self.replicate(state, ServerEvent::Timeout(timer), None, out);
            }
            ServerEvent::Chosen(_) => {}
        }
        self.note_lease(before, state, out);
        self.serve(state, out);
    }

    fn crash(&self, state: State) -> Disk {
        Disk { asked: state.freshness.asked, raft: self.raft.crash(state.raft) }
    }
}

impl Levels {
    fn hear(&self, state: &mut State, from: NodeId, msg: Message, out: &mut Out) {
        // Who holds a lease was promised that nobody else is elected meanwhile (thesis 4.2.3, 6.4.1).
        if self.leases() && matches!(msg, Message::RequestVote(_)) && state.raft.is_led() {
            return;
        }
        self.count_answer(state, from, &msg);
        let write = match msg {
            Message::Forward(id, _) => Some((from, id)),
            _ => None,
        };
        self.replicate(state, ServerEvent::Peer(from, msg), write, out);
    }

    /// Lets Raft take a step; `write` is the operation in it, and whom its outcome goes to.
    fn replicate(
        &self,
        state: &mut State,
        event: ServerEvent<Raft>,
        write: Option<(NodeId, OpId)>,
        out: &mut Out,
    ) {
        let last = state.raft.last_index();
        let mut part = Part { out, replies: Vec::new() };
        self.raft.step(state.raft.me(), &mut state.raft, event, &mut part);
        let mut replies = part.replies;
        if self.acknowledged == Acknowledged::ByLeader {
            replies.retain(|(_, _, outcome)| *outcome != Outcome::Written);
            let taken = write.filter(|_| state.raft.leads() && state.raft.last_index() > last);
            replies.extend(taken.map(|(via, id)| (via, id, Outcome::Written)));
        }
        for (via, id, outcome) in replies {
            let at = self.position(state);
            self.reply(state, (via, id), (outcome, at), out);
        }
    }

    /// Answers the client, or the home replica that passed its request on, from a position in the log. Where
    /// the client will look for its write there, the replica gets the commit index too, which would come with
    /// the next heartbeat.
    fn reply(
        &self,
        state: &mut State,
        (via, id): (NodeId, OpId),
        (outcome, at): (Outcome, Index),
        out: &mut Out,
    ) {
        let seen = self.seen(id, outcome, at);
        if via == id.client {
            return out.answer(id, outcome, seen);
        }
        if outcome == Outcome::Written && seen.at > 0 {
            self.remind(state, via, out);
        }
        out.send(via, Peer::Outcome(id, outcome, at));
    }

    /// Sends Raft's follower a heartbeat, with the commit index.
    fn remind(&self, state: &mut State, to: NodeId, out: &mut Out) {
        self.raft.send_heartbeat(&mut state.raft, to, &mut Part { out, replies: Vec::new() });
    }

    /// What a client has to remember of an outcome from this position in the log.
    fn seen(&self, id: OpId, outcome: Outcome, at: Index) -> Seen {
        match (self.level, outcome) {
            (
                Level::MonotonicReads | Level::ConsistentPrefix | Level::Causal,
                Outcome::Read(..),
            )
            | (Level::ReadYourWrites | Level::Causal, Outcome::Written) => Seen { snapshot: 0, at },
            (Level::Snapshot(_), Outcome::Read(..)) => Seen { snapshot: self.snapshot(id), at },
            _ => Seen::default(),
        }
    }

    /// The number of the snapshot that an operation reads, from 1; 0 if it reads what there is.
    fn snapshot(&self, id: OpId) -> u32 {
        let Level::Snapshot(operations) = self.level else { return 0 };
        id.number.div_ceil(u32::from(operations.max(1)))
    }

    /// Whether reads show what is in a log and not committed.
    fn reads_uncommitted(&self) -> bool {
        let early = self.acknowledged == Acknowledged::ByLeader;
        self.level == Level::Eventual || early && self.level != Level::Log
    }

    /// How far in the log a server's reads are.
    pub(crate) fn position(&self, state: &State) -> Index {
        if self.reads_uncommitted() { state.raft.last_index() } else { state.raft.commit_index() }
    }
}

/// What Raft writes its effects into. What it says to clients and home replicas is kept for later, when
/// its position in the log is known.
struct Part<'a, 'b> {
    out: &'a mut Out<'b>,
    replies: Vec<(NodeId, OpId, Outcome)>,
}

impl client::Out<Raft> for Part<'_, '_> {
    fn send(&mut self, to: NodeId, msg: Message) {
        match msg {
            Message::Relay(id, outcome) => self.replies.push((to, id, outcome)),
            msg => self.out.send(to, Peer::Raft(msg)),
        }
    }

    fn answer(&mut self, id: OpId, outcome: Outcome, (): ()) {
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
}
