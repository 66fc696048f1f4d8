//! Raft: a replicated log under one leader a term.
//!
//! After D. Ongaro, "Consensus: Bridging Theory and Practice" (2014), called *the thesis* here:
//! elections (3.4), replication (3.5), the commit rule (3.6.2; 5.4.2 of the paper), compaction and
//! InstallSnapshot (5), sessions (6.3), ReadIndex (6.4), a leader that steps down when it hears no
//! majority (6.2), and pre-vote (9.6) as an option. It replicates registers, or what else is
//! [`Replicated`]. Membership is fixed. Entries may be committed by fewer than a majority, if
//! elections then need more (Howard, Malkhi and Spiegelman, "Flexible Paxos", OPODIS 2016).
//!
//! Two things differ from the thesis, both because clients here talk to one home replica each:
//! a server that does not lead passes a request on to the leader it knows and relays the outcome,
//! and a home replica remembers on its disk which write it has refused, so that a copy which the
//! network made of the request cannot be executed after all (a TCP connection would see to that).

pub mod invariants;

mod display;
mod elect;
mod follow;
mod lead;
mod lease;
mod log;
mod message;
mod part;
mod serve;
mod store;

pub use lease::LeaseNote;
pub use log::{Command, Entries, Entry, Log, Logged};
pub use message::{Append, Ballot, Index, Message, Snapshot, Term};
pub use store::{Replicated, Store};

use crate::store::client::gate::Gate;
use crate::store::client::{self, Key, OpId, Server, ServerEvent, Value};
use lead::{PendingRead, Progress, Waiting};
use machine::{NodeId, NodeSet, Time};
use std::hash::{Hash, Hasher};
use std::marker::PhantomData;
use std::ops::RangeInclusive;

/// What Raft servers write their effects into.
pub(crate) type Out<'a, S> = dyn client::Out<Raft<S>> + 'a;

/// The configuration, the same at every server of those that replicate an `S`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Raft<S = Store> {
    /// How many servers there are.
    pub servers: u8,
    /// By how many servers fewer than a majority an entry is committed; none in the thesis.
    pub fewer: u8,
    /// The election timeout, drawn anew each time it is set (thesis 3.4: 150 to 300 ms).
    pub election: RangeInclusive<Time>,
    /// The time between a leader's heartbeats, well below the election timeout.
    pub heartbeat: Time,
    /// Whether a server asks if it could win before it raises its term (thesis 9.6).
    pub pre_vote: bool,
    /// The most applied entries that a log keeps (thesis 5); at least 2.
    pub log_kept: u32,
    /// The most entries in one message.
    pub batch: u32,
    /// What is left out, to see what it is for.
    pub without: Option<Mechanism>,
    /// What is replicated; an empty one is the same everywhere.
    pub replicates: PhantomData<S>,
}

/// What a promise of Raft's stands on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mechanism {
    /// It takes a majority to elect a leader, and to commit (thesis 3.4, 3.5). Without it one server fewer does.
    Majority,
    /// A vote is on disk before it is given (thesis 3.8).
    StoredVote,
    /// An entry is on disk before it is acknowledged (thesis 3.8). Without it, only once it is applied.
    StoredEntry,
    /// Entries of earlier terms are committed by one of the leader's own (thesis 3.6.2).
    OwnTerm,
    /// A leader hears a majority before it answers a read (thesis 6.4).
    ReadIndex,
    /// What was done for a client is not done again (thesis 6.3).
    Session,
    /// The record of that is stored with its effect, in snapshots too (thesis 6.3). Without it a crash leaves
    /// the data of a snapshot, and not its sessions.
    StoredSession,
}

impl<S> Raft<S> {
    /// The thesis' timing for so many servers.
    #[must_use]
    pub fn new(servers: u8) -> Self {
        Self {
            servers,
            fewer: 0,
            election: Time::ms(150)..=Time::ms(300),
            heartbeat: Time::ms(50),
            pre_vote: false,
            log_kept: 64,
            batch: 64,
            without: None,
            replicates: PhantomData,
        }
    }

    /// How many servers, itself among them, a leader needs to commit, or to know that it still leads.
    #[must_use]
    pub fn quorum(&self) -> usize {
        usize::from(self.servers / 2 + 1 - self.fewer - u8::from(self.lacks(Mechanism::Majority)))
    }

    /// How many votes elect a leader: a majority, so that a term has one at most, and so many that
    /// they meet every [`quorum`](Self::quorum).
    #[must_use]
    pub fn votes(&self) -> usize {
        let servers = usize::from(self.servers);
        if self.lacks(Mechanism::Majority) {
            return self.quorum();
        }
        (servers / 2 + 1).max(servers + 1 - self.quorum())
    }

    fn lacks(&self, mechanism: Mechanism) -> bool {
        self.without == Some(mechanism)
    }

    /// All servers but `me`.
    fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<S> {
        (0..self.servers).map(NodeId).filter(move |&server| server != me)
    }
}

/// What a server is in its term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Role {
    /// Answers leaders and candidates.
    Follower,
    /// Asks whether it could win an election (thesis 9.6).
    PreCandidate,
    /// Asks for votes.
    Candidate,
    /// Replicates its log.
    Leader,
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A follower or candidate: begin an election. A leader: have I heard a majority?
    Election,
    /// A leader: assert yourself.
    Heartbeat,
    /// With pre-vote: the leader was heard from within the shortest election timeout until now.
    Lease,
}

/// What a server says about itself; nothing about plain heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// It came back with its disk.
    Restarted {
        /// The term on the disk.
        term: Term,
    },
    /// It asks whether it could win an election.
    StartedPreVote {
        /// The term it would start.
        term: Term,
    },
    /// It stands for election.
    StartedElection {
        /// The term it started.
        term: Term,
    },
    /// It gave its vote away.
    Voted {
        /// The term.
        term: Term,
        /// To whom.
        candidate: NodeId,
    },
    /// It won an election.
    BecameLeader {
        /// The term.
        term: Term,
    },
    /// It follows in a newer term, or lost an election.
    BecameFollower {
        /// The term.
        term: Term,
    },
    /// It led, and heard no majority for an election timeout (thesis 6.2).
    SteppedDown {
        /// The term.
        term: Term,
    },
    /// A leader found one more entry on a majority.
    Committed {
        /// The highest committed index.
        index: Index,
    },
    /// A follower threw away entries that conflict with the leader's.
    Truncated {
        /// The first index thrown away.
        from: Index,
    },
    /// A leader no longer has the entries a follower lacks and sends its state instead.
    SentSnapshot {
        /// To whom.
        to: NodeId,
        /// The last index it covers.
        index: Index,
    },
    /// A follower replaced its state by the leader's.
    InstalledSnapshot {
        /// The last index it covers.
        index: Index,
    },
    /// A home replica that knows no leader turned an operation away.
    Refused(OpId),
    /// A store over Raft reads by leader leases, and notes this of one.
    Lease(LeaseNote),
}

/// What survives a crash (thesis figure 3.1, "persistent state", and figure 5.3).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<S: Replicated = Store> {
    term: Term,
    voted_for: Option<NodeId>,
    log: Log<S::Command>,
    snapshot: Snapshot<S>,
    gates: Vec<Gate>,
    version: Version,
}

/// An empty one.
impl<S: Replicated> Default for Disk<S> {
    fn default() -> Self {
        Self {
            term: 0,
            voted_for: None,
            log: Log::default(),
            snapshot: Snapshot::default(),
            gates: Vec::new(),
            version: Version::default(),
        }
    }
}

/// A server while it is up.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State<S: Replicated = Store> {
    me: NodeId,
    disk: Disk<S>,
    role: Role,
    leader: Option<NodeId>,
    /// Whether the leader was heard from within the shortest election timeout; with pre-vote only.
    lease: bool,
    commit: Index,
    store: S,
    /// Candidates: who granted. Leaders: who was heard from since the last look.
    heard: NodeSet,
    progress: Vec<Progress>,
    waiting: Vec<Waiting>,
    reads: Vec<PendingRead>,
    round: u32,
    round_acks: NodeSet,
    term_start: Index,
}

impl Disk {
    /// Whether a client's command, or a later one of it, is in the log or executed: without all
    /// disks that hold it, it is gone.
    #[must_use]
    pub fn holds(&self, id: OpId) -> bool {
        self.snapshot.store.executed(id) || self.log.holds(id)
    }
}

impl<S: Replicated> State<S> {
    /// What would survive a crash.
    #[must_use]
    pub fn disk(&self) -> &Disk<S> {
        &self.disk
    }

    /// What a leader knows of the others: up to which index each holds its log (matchIndex), and which
    /// it sends next (nextIndex).
    pub fn progress(&self) -> impl Iterator<Item = (NodeId, Index, Index)> {
        let all = (0..).map(NodeId).zip(&self.progress);
        let known = all.filter(|(node, _)| self.role == Role::Leader && *node != self.me);
        known.map(|(node, progress)| (node, progress.matched, progress.next))
    }

    /// What it is in its term.
    #[must_use]
    pub fn role(&self) -> Role {
        self.role
    }

    /// Its current term.
    #[must_use]
    pub fn term(&self) -> Term {
        self.disk.term
    }

    /// Whom it voted for in its term.
    #[must_use]
    pub fn voted_for(&self) -> Option<NodeId> {
        self.disk.voted_for
    }

    /// The highest index it knows to be committed; all up to it is applied.
    #[must_use]
    pub fn commit_index(&self) -> Index {
        self.commit
    }

    /// The highest index in its log, 0 in an empty one.
    #[must_use]
    pub fn last_index(&self) -> Index {
        self.disk.log.last_index()
    }

    /// The entries it still holds; older ones are in its snapshot.
    #[must_use]
    pub fn log(&self) -> &Log<S::Command> {
        &self.disk.log
    }

    /// What it replicates, as of [`State::commit_index`].
    #[must_use]
    pub fn store(&self) -> &S {
        &self.store
    }

    /// Its value of a register as of [`State::commit_index`], 0 if never written.
    #[must_use]
    pub fn value(&self, key: Key) -> Value {
        self.store.get(key)
    }

    /// Changes whenever term, vote, role, log or commit index do.
    #[must_use]
    pub fn version(&self) -> u32 {
        self.disk.version.0
    }

    fn touch(&mut self) {
        self.disk.version.0 = self.disk.version.0.wrapping_add(1);
    }
}

/// A count of changes. It is no part of what a state is: states that differ in it alone are equal.
#[derive(Clone, Copy, Debug, Default)]
struct Version(u32);

impl PartialEq for Version {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Version {}

impl Hash for Version {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl<S: Replicated> Server for Raft<S> {
    type State = State<S>;
    type Disk = Disk<S>;
    type Peer = Message<S>;
    type Timer = Timer;
    type Note = Note;
    type Session = ();

    fn boot(&self, me: NodeId, disk: Disk<S>, out: &mut Out<S>) -> State<S> {
        if disk.term > 0 {
            out.note(Note::Restarted { term: disk.term });
        }
        let mut state = State {
            me,
            role: Role::Follower,
            leader: None,
            lease: false,
            commit: disk.snapshot.index,
            store: disk.snapshot.store.clone(),
            heard: NodeSet::default(),
            progress: Vec::new(),
            waiting: Vec::new(),
            reads: Vec::new(),
            round: 0,
            round_acks: NodeSet::default(),
            term_start: 0,
            disk,
        };
        state.touch();
        self.set_election_timer(out);
        state
    }

    fn step(&self, _me: NodeId, state: &mut State<S>, event: ServerEvent<Self>, out: &mut Out<S>) {
        let (term, voted_for, commit) = (state.disk.term, state.disk.voted_for, state.commit);
        match event {
            ServerEvent::Peer(from, msg) => self.receive(state, from, msg, out),
            ServerEvent::Request(id, op, ()) => self.request(state, id, op, out),
            ServerEvent::Timeout(Timer::Election) if state.role == Role::Leader => {
                self.check_quorum(state, out);
            }
            ServerEvent::Timeout(Timer::Election) => self.election_timeout(state, out),
            ServerEvent::Timeout(Timer::Heartbeat) => self.heartbeat(state, out),
            ServerEvent::Timeout(Timer::Lease) => state.lease = false,
            ServerEvent::Chosen(_) => {}
        }
        debug_assert!(state.disk.term >= term, "a term never falls");
        debug_assert!(state.commit >= commit, "a commit index never falls");
        let kept = voted_for.is_none() || state.disk.voted_for == voted_for;
        debug_assert!(state.disk.term > term || kept, "a server votes once a term");
    }

    fn crash(&self, state: State<S>) -> Disk<S> {
        let State { mut disk, commit, .. } = state;
        if self.lacks(Mechanism::StoredVote) {
            disk.voted_for = None;
        }
        if self.lacks(Mechanism::StoredSession) {
            disk.snapshot.store.forget(None);
        }
        if self.lacks(Mechanism::StoredEntry) && disk.log.last_index() > commit {
            disk.log.truncate(commit + 1);
        }
        disk
    }
}

impl<S: Replicated> Raft<S> {
    fn receive(&self, state: &mut State<S>, from: NodeId, msg: Message<S>, out: &mut Out<S>) {
        if msg.term().is_some_and(|term| term > state.disk.term) {
            self.become_follower(state, msg.term().unwrap_or_default(), out);
        }
        debug_assert!(msg.term().is_none_or(|term| term <= state.disk.term), "it is adopted");
        match msg {
            Message::RequestVote(ballot) => self.request_vote(state, from, ballot, out),
            Message::Vote { term, granted } => {
                if granted && state.role == Role::Candidate && term == state.disk.term {
                    self.vote(state, from, out);
                }
            }
            Message::RequestPreVote(ballot) => self.request_pre_vote(state, from, ballot, out),
            Message::PreVote { term, granted } => {
                if granted && state.role == Role::PreCandidate && term == state.disk.term + 1 {
                    self.vote(state, from, out);
                }
            }
            Message::Append(append) => self.append(state, from, append, out),
            Message::Appended { term, round, matched } => {
                if state.role == Role::Leader && term == state.disk.term {
                    self.hear(state, from, round, out);
                    self.appended(state, from, matched, out);
                }
            }
            Message::Rejected { term, round, prev, hint } => {
                if state.role == Role::Leader && term == state.disk.term && prev > 0 {
                    self.hear(state, from, round, out);
                    self.rejected(state, from, (prev, hint), out);
                }
            }
            Message::InstallSnapshot { term, round, snapshot } => {
                self.install(state, from, (term, round, *snapshot), out);
            }
            Message::Forward(id, op) => self.forwarded(state, (from, id, op), out),
            Message::Relay(id, outcome) => out.answer(id, outcome, ()),
        }
    }

    fn set_election_timer(&self, out: &mut Out<S>) {
        out.set_timer(Timer::Election, self.election.clone());
    }
}
