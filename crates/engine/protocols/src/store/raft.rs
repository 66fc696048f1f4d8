//! Raft: a replicated log with at most one leader per term.
//!
//! The implementation follows D. Ongaro, "Consensus: Bridging Theory and Practice" (2014), called
//! *the thesis* here. It covers elections (3.4), replication (3.5), the commit rule (3.6.2; 5.4.2
//! of the paper), compaction and InstallSnapshot (5), sessions (6.3), ReadIndex (6.4), a leader
//! that steps down when it cannot reach a majority (6.2), and optional pre-vote (9.6). It
//! replicates registers or any other [`StateMachine`]. [`Raft::with_administration`] adds
//! membership changes (4) and leadership transfer (3.10). With fixed membership, the commit quorum
//! can be smaller than a majority, in which case the election quorum grows (Howard, Malkhi and
//! Spiegelman, "Flexible Paxos", OPODIS 2016).
//!
//! There are two deviations from the thesis, both because each client talks to one home replica:
//! - A follower forwards a request to the leader that it knows, and relays the outcome.
//! - A home replica records a refused write on disk, so that a duplicate of the request cannot be
//!   executed later. In practice a TCP connection would prevent such duplicates.

pub mod invariants;

mod administration;
mod batching;
mod display;
mod election;
mod embedding;
mod follower;
mod leader;
mod lease;
mod log;
mod mechanism;
mod members;
mod message;
mod note;
mod requests;
mod store;

pub use administration::Administration;
pub use lease::LeaseNote;
pub use log::{Command, Entries, Entry, Log, LogCommand};
pub use mechanism::Mechanism;
pub use members::{ADMINISTERED_MAX, AdminAction, AdminRequest, Members, Membership};
pub use message::{Append, Ballot, Index, Message, Snapshot, Term};
pub use note::{AdminNote, AdminRefusal, GroupStatus, Note};
pub use store::{StateMachine, Store};

use crate::store::client::admission::AdmissionRecord;
use crate::store::client::{self, Key, OpId, Server, ServerEvent, Value};
use crate::store::evidence::Evidence;
use crate::store::reason::{Obstacle, Reason};
use leader::{PendingRead, PendingWrite, Progress};
use machine::{ElectionTimer, NodeId, NodeSet, Time};
use std::hash::{Hash, Hasher};
use std::marker::PhantomData;
use std::ops::RangeInclusive;

/// The destination of a Raft server's effects.
pub(crate) type RaftEffects<'a, S> = dyn client::ServerEffects<Raft<S>> + 'a;

/// The configuration, the same at every server. `S` is the replicated state machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Raft<S: StateMachine = Store> {
    /// The number of servers.
    pub servers: u8,
    /// The number of servers by which the commit quorum is smaller than a majority. It is 0 in the
    /// thesis.
    pub quorum_reduction: u8,
    /// The range of the election timeout, which is drawn each time the timer is set (thesis 3.4:
    /// 150 to 300 ms).
    pub election: RangeInclusive<Time>,
    /// The time between a leader's heartbeats, well below the election timeout.
    pub heartbeat: Time,
    /// True if a server checks that it could win an election before it increments its term (thesis
    /// 9.6).
    pub pre_vote: bool,
    /// True if a leader steps down when it has not heard from a quorum for an election timeout
    /// (thesis 6.2). etcd calls this CheckQuorum.
    pub check_quorum: bool,
    /// Support for membership changes and leadership transfer, if it is enabled.
    pub administration: Option<Administration<S>>,
    /// The maximum number of applied entries that a log keeps (thesis 5), at least 2.
    pub log_kept: u32,
    /// The maximum number of entries in one message.
    pub batch: u32,
    /// The time for which a leader collects writes in a batch. With `None`, it sends each at once.
    pub flush: Option<Time>,
    /// A mechanism to disable, in order to show why it is needed.
    pub disabled: Option<Mechanism>,
    /// True if the servers report their [`Evidence`].
    pub reports_evidence: bool,
    /// A marker for the state machine type. Every server starts from its default value.
    pub replicates: PhantomData<S>,
}

impl<S: StateMachine> Raft<S> {
    /// Creates a configuration with the timing of the thesis.
    #[must_use]
    pub fn new(servers: u8) -> Self {
        Self {
            servers,
            quorum_reduction: 0,
            election: Time::ms(150)..=Time::ms(300),
            heartbeat: Time::ms(50),
            pre_vote: false,
            check_quorum: true,
            administration: None,
            log_kept: 64,
            batch: 64,
            flush: None,
            disabled: None,
            reports_evidence: false,
            replicates: PhantomData,
        }
    }

    /// Returns the number of servers, including the leader, that are needed to commit an entry or
    /// to confirm leadership while all servers vote.
    #[must_use]
    pub fn quorum(&self) -> usize {
        self.quorum_in(Members::default())
    }

    fn quorum_in(&self, members: Members) -> usize {
        let majority = members.voters(self.servers) / 2 + 1;
        let quorum = majority - self.quorum_reduction;
        usize::from(if self.is_disabled(Mechanism::Majority) { quorum - 1 } else { quorum })
    }

    /// Returns true if `servers` include a commit quorum of the state's latest configuration.
    fn is_quorum(&self, state: &State<S>, servers: NodeSet) -> bool {
        let members = state.members();
        members.votes_in(servers) >= self.quorum_in(members)
    }

    /// Returns the number of votes that elect a leader. It is at least a majority, so that a term
    /// has at most one leader, and it is large enough to intersect every [`quorum`](Self::quorum).
    #[must_use]
    pub fn election_quorum(&self) -> usize {
        self.election_quorum_in(Members::default())
    }

    /// Returns the number of servers that support a candidate, or that are known to store a
    /// leader's uncommitted last entry, and the number that is needed. Returns `None` if the server
    /// waits for neither.
    #[must_use]
    pub fn awaited_quorum(&self, state: &State<S>) -> Option<(usize, usize)> {
        let (members, last) = (state.members(), state.last_index());
        match state.role {
            Role::PreCandidate | Role::Candidate => {
                Some((members.votes_in(state.responders), self.election_quorum_in(members)))
            }
            Role::Leader if last > state.commit => {
                let followers = state.progress().filter(|(_, matched, _)| *matched >= last);
                let holders = followers.map(|(node, ..)| node).chain([state.me]).collect();
                Some((members.votes_in(holders), self.quorum_in(members)))
            }
            Role::Leader | Role::Follower => None,
        }
    }

    fn election_quorum_in(&self, members: Members) -> usize {
        let voters = usize::from(members.voters(self.servers));
        let quorum = self.quorum_in(members);
        if self.is_disabled(Mechanism::Majority) {
            return quorum;
        }
        let majority = voters / 2 + 1;
        let smallest_intersecting = voters + 1 - quorum;
        majority.max(smallest_intersecting)
    }

    fn is_disabled(&self, mechanism: Mechanism) -> bool {
        self.disabled == Some(mechanism)
    }

    fn report(&self, evidence: Evidence, out: &mut RaftEffects<S>) {
        if self.reports_evidence {
            out.explain(Reason::Evidence(evidence));
        }
    }

    /// Returns the servers to which a leader replicates its log: the other members, including one
    /// whose removal is not committed yet.
    fn followers(&self, state: &State<S>) -> impl Iterator<Item = NodeId> + use<S> {
        let (me, latest, committed) = (state.me, state.members(), state.committed_members());
        let is_follower = move |&to: &NodeId| latest.is_member(to) || committed.is_member(to);
        (0..self.servers).map(NodeId).filter(move |&to| to != me).filter(is_follower)
    }
}

/// The role of a server in its current term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Role {
    /// The server responds to leaders and candidates.
    Follower,
    /// The server is checking whether it could win an election (thesis 9.6).
    PreCandidate,
    /// The server is requesting votes.
    Candidate,
    /// The server replicates its log to the others.
    Leader,
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The election timeout. A follower or candidate starts an election, and a leader checks that
    /// it has heard from a quorum.
    Election,
    /// The leader's next heartbeat is due.
    Heartbeat,
    /// The minimum election timeout has passed since the last message from the leader. This timer
    /// is used only with pre-vote, or if some servers are not voters.
    Lease,
    /// The leader's open batch is due.
    Flush,
}

/// The state that survives a crash (thesis figure 3.1, "persistent state", and figure 5.3).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<S: StateMachine = Store> {
    term: Term,
    voted_for: Option<NodeId>,
    log: Log<S::Command>,
    snapshot: Snapshot<S>,
    /// The last write that each client sent to this server, and whether it was refused.
    admissions: Vec<AdmissionRecord>,
    version: Version,
}

/// Creates an empty disk.
impl<S: StateMachine> Default for Disk<S> {
    fn default() -> Self {
        Self {
            term: 0,
            voted_for: None,
            log: Log::default(),
            snapshot: Snapshot::default(),
            admissions: Vec::new(),
            version: Version::default(),
        }
    }
}

/// The state of a running server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State<S: StateMachine = Store> {
    me: NodeId,
    disk: Disk<S>,
    role: Role,
    leader: Option<NodeId>,
    /// True if the leader was heard from within the minimum election timeout. See
    /// [`Timer::Lease`].
    lease: bool,
    commit: Index,
    store: S,
    /// On a candidate, the servers that granted their vote. On a leader, the followers that have
    /// replied since the last quorum check.
    responders: NodeSet,
    /// On a leader, the replication state of each server, indexed by id.
    progress: Vec<Progress>,
    pending_writes: Vec<PendingWrite>,
    reads: Vec<PendingRead>,
    /// On a leader, the current round of heartbeats. Rounds confirm its leadership for reads.
    round: u32,
    /// The servers that have acknowledged `round`.
    round_acks: NodeSet,
    /// On a leader, the index of the first entry of its term.
    term_start: Index,
    /// On a leader, the target of the leadership transfer that is in progress.
    transfer: Option<NodeId>,
    /// The number of entries at the end of a leader's log that it may not send yet.
    open_batch: Index,
}

impl Disk {
    /// Returns the stored term.
    #[must_use]
    pub fn term(&self) -> Term {
        self.term
    }

    /// Returns the stored log.
    #[must_use]
    pub fn log(&self) -> &Log<<Store as StateMachine>::Command> {
        &self.log
    }

    /// Returns true if the log holds the command, or if the snapshot includes it or a later command
    /// of the same client. A command is lost when all disks that contain it are lost.
    #[must_use]
    pub fn contains_command(&self, id: OpId) -> bool {
        self.snapshot.store.executed(id) || self.log.contains_command(id)
    }
}

impl<S: StateMachine> Raft<S> {
    /// Returns true if a server has an uncommitted entry at `index` that its client's session will
    /// keep from being executed.
    #[must_use]
    pub fn is_open_duplicate(&self, state: &State<S>, index: Index) -> bool {
        if index <= state.commit || self.is_disabled(Mechanism::Session) {
            return false;
        }
        let write_at = |index| state.log().entry(index)?.command;
        let mut earlier = (state.commit + 1..index).filter_map(write_at).map(|it| it.id());
        write_at(index).is_some_and(|write| {
            let id = write.id();
            !state.store.is_new_write(&write)
                || earlier.any(|it| it.client == id.client && it.number >= id.number)
        })
    }
}

impl<S: StateMachine> State<S> {
    /// Returns the state that would survive a crash.
    #[must_use]
    pub fn disk(&self) -> &Disk<S> {
        &self.disk
    }

    /// Returns each follower with its matchIndex and nextIndex. The iterator is empty unless this
    /// server is the leader.
    pub fn progress(&self) -> impl Iterator<Item = (NodeId, Index, Index)> {
        let all = (0..).map(NodeId).zip(&self.progress);
        let is_follower = |node| node != self.me && self.members().is_member(node);
        let followers =
            all.filter(move |(node, _)| self.role == Role::Leader && is_follower(*node));
        followers.map(|(node, progress)| (node, progress.matched, progress.next))
    }

    /// Returns the latest configuration in the log, which the server uses even before it is
    /// committed (thesis 4.1).
    #[must_use]
    pub fn members(&self) -> Members {
        self.disk.log.members_at(self.last_index())
    }

    /// Returns the server's own membership in its latest configuration.
    #[must_use]
    pub fn membership(&self) -> Membership {
        self.members().of(self.me)
    }

    /// Returns the configuration as of [`State::commit_index`].
    fn committed_members(&self) -> Members {
        self.disk.log.members_at(self.commit)
    }

    /// Returns the server's role.
    #[must_use]
    pub fn role(&self) -> Role {
        self.role
    }

    /// Returns the current term.
    #[must_use]
    pub fn term(&self) -> Term {
        self.disk.term
    }

    /// Returns the candidate that the server voted for in the current term.
    #[must_use]
    pub fn voted_for(&self) -> Option<NodeId> {
        self.disk.voted_for
    }

    /// Returns the highest index known to be committed. All entries up to it are applied.
    #[must_use]
    pub fn commit_index(&self) -> Index {
        self.commit
    }

    /// Returns the index of the last log entry, or 0 if the log is empty.
    #[must_use]
    pub fn last_index(&self) -> Index {
        self.disk.log.last_index()
    }

    /// Returns the log. Compacted entries are in the snapshot instead.
    #[must_use]
    pub fn log(&self) -> &Log<S::Command> {
        &self.disk.log
    }

    /// Returns the state machine as of [`State::commit_index`].
    #[must_use]
    pub fn store(&self) -> &S {
        &self.store
    }

    /// Returns the value of a register as of [`State::commit_index`], or 0 if it was never written.
    #[must_use]
    pub fn value(&self, key: Key) -> Value {
        self.store.get(key)
    }

    /// Returns a counter that changes whenever the term, vote, role, log or commit index changes.
    #[must_use]
    pub fn version(&self) -> u32 {
        self.disk.version.0
    }

    fn bump_version(&mut self) {
        self.disk.version.0 = self.disk.version.0.wrapping_add(1);
    }
}

/// A change counter, which lets the invariant checker skip unchanged servers. It is no part of the
/// protocol, so equality and hashing ignore it.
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

impl<S: StateMachine> Server for Raft<S> {
    type State = State<S>;
    type Disk = Disk<S>;
    type Peer = Message<S>;
    type Timer = Timer;
    type Note = Note;
    type Session = ();

    fn boot(&self, me: NodeId, mut disk: Disk<S>, out: &mut RaftEffects<S>) -> State<S> {
        if let Some(administration) = &self.administration {
            disk.log.set_initial_members(administration.initial);
        }
        if disk.term > 0 {
            out.note(Note::Restarted { term: disk.term });
        }
        self.report(Evidence::Restored(disk.log.last_index()), out);
        let mut state = State {
            me,
            role: Role::Follower,
            leader: None,
            lease: false,
            commit: disk.snapshot.index,
            store: disk.snapshot.store.clone(),
            responders: NodeSet::default(),
            progress: Vec::new(),
            pending_writes: Vec::new(),
            reads: Vec::new(),
            round: 0,
            round_acks: NodeSet::default(),
            term_start: 0,
            transfer: None,
            open_batch: 0,
            disk,
        };
        state.bump_version();
        self.set_election_timer(out);
        state
    }

    fn step(
        &self,
        _me: NodeId,
        state: &mut State<S>,
        event: ServerEvent<Self>,
        out: &mut RaftEffects<S>,
    ) {
        let (term, voted_for, commit) = (state.disk.term, state.disk.voted_for, state.commit);
        match &self.administration {
            Some(administration) => (administration.step)(self, state, event, out),
            None => self.handle(state, event, out),
        }
        debug_assert!(state.disk.term >= term, "the term must not decrease");
        debug_assert!(state.commit >= commit, "the commit index must not decrease");
        let vote_kept = voted_for.is_none() || state.disk.voted_for == voted_for;
        debug_assert!(state.disk.term > term || vote_kept, "a server votes once per term");
    }

    fn accepts_command(&self, _node: NodeId, code: u32) -> bool {
        self.administration.is_some()
            && AdminRequest::from_code(code).is_some_and(|request| request.server.0 < self.servers)
    }

    fn handle_command(&self, state: &mut State<S>, code: u32, out: &mut RaftEffects<S>) {
        if let Some(administration) = &self.administration {
            (administration.command)(self, state, code, out);
        }
    }

    fn election_timer_of(&self, state: &Self::State) -> Option<ElectionTimer<Self::Timer>> {
        (!state.is_leader()).then_some(ElectionTimer { name: Timer::Election, guards_lease: false })
    }

    fn obstacle(&self, state: &State<S>, id: OpId) -> Option<Obstacle> {
        if state.is_in_open_batch(id) {
            return Some(Obstacle::OpenBatch);
        }
        let silent = self.awaited_followers(state, id)?;
        let spare = self.voters(state).len().saturating_sub(self.quorum_in(state.members()));
        Some(Obstacle::TooFewReplies(silent, spare as u8))
    }

    fn crash(&self, state: State<S>) -> Disk<S> {
        let State { mut disk, commit, .. } = state;
        // A disabled mechanism loses the data that it would have made durable.
        if self.is_disabled(Mechanism::StoredVote) {
            disk.voted_for = None;
        }
        if self.is_disabled(Mechanism::StoredSession) {
            disk.snapshot.store.discard_sessions(None);
        }
        if self.is_disabled(Mechanism::StoredEntry) && disk.log.last_index() > commit {
            disk.log.truncate(commit + 1);
        }
        disk
    }
}

impl<S: StateMachine> Raft<S> {
    /// Handles an event with the basic protocol.
    fn handle(&self, state: &mut State<S>, event: ServerEvent<Self>, out: &mut RaftEffects<S>) {
        match event {
            ServerEvent::Peer(from, msg) => self.handle_message(state, from, msg, out),
            ServerEvent::Request(id, op, ()) => self.handle_request(state, id, op, out),
            ServerEvent::Timeout(Timer::Election) if state.role == Role::Leader => {
                self.check_quorum(state, out);
            }
            ServerEvent::Timeout(Timer::Election) => self.handle_election_timeout(state, out),
            ServerEvent::Timeout(Timer::Heartbeat) => self.handle_heartbeat_timeout(state, out),
            ServerEvent::Timeout(Timer::Lease) => state.lease = false,
            ServerEvent::Timeout(Timer::Flush) => self.send_batch(state, out),
            ServerEvent::Chosen(_) => {}
        }
    }

    fn handle_message(
        &self,
        state: &mut State<S>,
        from: NodeId,
        msg: Message<S>,
        out: &mut RaftEffects<S>,
    ) {
        if let Some(term) = msg.term().filter(|term| *term > state.disk.term) {
            if state.role == Role::Leader {
                out.note(Note::Deposed { by: from, term });
            }
            self.become_follower(state, term, out);
        }
        debug_assert!(
            msg.term().is_none_or(|term| term <= state.disk.term),
            "a newer term is adopted"
        );
        match msg {
            Message::RequestVote(ballot) => self.handle_request_vote(state, from, ballot, out),
            Message::Vote { term, granted } => {
                let is_awaited = state.role == Role::Candidate && term == state.disk.term;
                if is_awaited && granted {
                    self.record_vote(state, from, out);
                } else if is_awaited {
                    self.report(Evidence::Denied(from), out);
                }
            }
            Message::RequestPreVote(ballot) => {
                self.handle_request_pre_vote(state, from, ballot, out);
            }
            Message::PreVote { term, granted } => {
                if granted && state.role == Role::PreCandidate && term == state.disk.term + 1 {
                    self.record_vote(state, from, out);
                }
            }
            Message::Append(append) => self.handle_append_entries(state, from, append, out),
            Message::Appended { term, round, matched } => {
                if state.role == Role::Leader && term == state.disk.term {
                    self.record_reply(state, from, round, out);
                    self.handle_appended(state, from, matched, out);
                }
            }
            Message::Rejected { term, round, prev, hint } => {
                // A `prev` of 0 rejects a message of an earlier term, and says nothing about the
                // log.
                if state.role == Role::Leader && term == state.disk.term && prev > 0 {
                    self.record_reply(state, from, round, out);
                    self.handle_rejected(state, from, (prev, hint), out);
                }
            }
            Message::InstallSnapshot { term, round, snapshot } => {
                self.handle_install_snapshot(state, from, (term, round, *snapshot), out);
            }
            Message::Forward(id, op) => self.handle_forward(state, (from, id, op), out),
            Message::Relay(id, outcome) => out.respond(id, outcome, ()),
            // The module `administration` starts the election.
            Message::TimeoutNow { .. } => {}
        }
    }

    fn set_election_timer(&self, out: &mut RaftEffects<S>) {
        out.set_timer(Timer::Election, self.election.clone());
    }
}
