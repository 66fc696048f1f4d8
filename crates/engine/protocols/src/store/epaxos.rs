//! Egalitarian Paxos: a leaderless replicated store (Moraru, Andersen and Kaminsky, SOSP 2013).
//!
//! A client's home replica coordinates its command, and asks the other servers which conflicting
//! commands they know. If a fast quorum reports the same dependencies, the command commits after
//! one round trip. Otherwise a majority accepts the union of the dependencies, which takes a second
//! round trip. Every server executes a committed command after its dependencies. Commands that
//! depend on each other execute in the order of their ids.
//!
//! Recovery follows EPaxos* (Ryabinin, Gotsman and Sutra, "Making Democracy Work: Fixing and
//! Simplifying Egalitarian Paxos", OPODIS 2025), which this module calls *the paper* and which
//! proves it correct. The original recovery could contradict a fast-path decision that it had not
//! seen. As in the paper, there are no sequence numbers, and a command that could be recovered
//! either way becomes a no-op. Its coordinator then proposes it again.
//!
//! Deviations from the paper:
//! - A client gets its response when the command is executed, not when it is committed. "EPaxos
//!   Revisited" (Tollman, Park and Ousterhout, NSDI 2021) discusses this difference.
//! - Commands are numbered per key and coordinator. A dependency on a command includes all earlier
//!   commands of its coordinator. This is a safe superset of the paper's dependencies.
//! - A server stores its log on disk, so a crash is equivalent to a pause. A restarted coordinator
//!   completes its commands through recovery.
//! - There is no garbage collection: a command permanently takes 116 bytes on every server. A model
//!   has only a few commands. One minute of five clients at ten operations per second produces
//!   3,000 commands, or 350 KB. A store that runs for hours would have to discard the commands that
//!   all servers have executed.

pub mod invariants;

mod commit;
mod log;
mod recovery;

mod display;
mod execution;

pub use log::{Command, CommandId, Deps, Disk, Phase, Proposal, SERVERS_MAX};

use crate::latency::{self, Latency};
use crate::store::client::{self, Key, OpId, Server, ServerEffects, ServerEvent};
use log::Session;
use machine::{NodeId, NodeSet, Time};
use recovery::{Report, Validation};
use std::ops::RangeInclusive;

/// A ballot number for one command. Ballot 0 belongs to the coordinator. A higher ballot `b`
/// belongs to server `b - 1` modulo the number of servers.
pub type Ballot = u32;

/// The ballot in which a command's coordinator proposes it. Higher ballots are recoveries.
const INITIAL_BALLOT: Ballot = 0;

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EPaxos {
    /// The number of servers, at most [`SERVERS_MAX`].
    pub servers: u8,
    /// The recovery timeout. A server recovers the unfinished commands of a key if it executes none
    /// of them for this long. It should be well above the longest round trip.
    pub recovery_timeout: RangeInclusive<Time>,
    /// The maximum number of recovery timeouts on a server between restarts. The model checker
    /// needs this bound to terminate.
    pub recoveries_max: u32,
    /// True if a command that became a no-op is proposed again. Otherwise it is refused.
    pub retries: bool,
    /// True if clients move to the next replica after each operation.
    pub clients_move: bool,
}

impl EPaxos {
    /// Creates a configuration whose timeouts suit servers anywhere on Earth.
    #[must_use]
    pub fn new(servers: u8) -> Self {
        debug_assert!((1..=SERVERS_MAX).contains(&servers.into()), "1 to 9 servers");
        let recovery_timeout = Time::ms(800)..=Time::ms(1_600);
        Self {
            servers,
            recovery_timeout,
            recoveries_max: u32::MAX,
            retries: true,
            clients_move: false,
        }
    }

    /// Creates a configuration for a network whose longest round trip between servers is
    /// `diameter`. The recovery timeout is four to eight such round trips, and at least 40 ms.
    #[must_use]
    pub fn for_network(servers: u8, diameter: Time) -> Self {
        let unit = diameter.max(Time::ms(10));
        Self { recovery_timeout: unit * 4..=unit * 8, ..Self::new(servers) }
    }

    /// Returns the size of a slow-path quorum.
    #[must_use]
    pub fn majority(&self) -> usize {
        usize::from(self.servers) / 2 + 1
    }

    /// Returns the size of a fast-path quorum, including the coordinator: F + ⌊(F + 1) / 2⌋ of
    /// 2F + 1 servers.
    #[must_use]
    pub fn fast_quorum(&self) -> usize {
        usize::from(self.servers) - self.fast_path_failures()
    }

    /// Returns the number of failed servers that the fast path tolerates: the paper's e.
    fn fast_path_failures(&self) -> usize {
        let n = usize::from(self.servers);
        let f = n.saturating_sub(1) / 2; // The failures that the slow path tolerates.
        f.min((n - f).div_ceil(2))
    }

    /// Returns the commit latency of a coordinator with the given round trips to the servers. With
    /// a `conflict` that only part of the fast quorum knows, the slow path adds a round trip to a
    /// majority. Execution may wait longer for dependencies.
    #[must_use]
    pub fn commit_latency(&self, round_trips: &[Time], conflict: bool) -> Option<Time> {
        let fast =
            latency::quorum_latency(round_trips, |answered| answered.len() >= self.fast_quorum())?;
        if !conflict {
            return Some(fast);
        }
        let slow =
            latency::quorum_latency(round_trips, |answered| answered.len() >= self.majority())?;
        Some(fast + slow)
    }

    /// Returns the latencies of a client whose home replica is `home`, without conflicts, faults
    /// or jitter. Reads and writes both take the fast path. `round_trip` gives the round trip
    /// between two servers. For a server and itself, it gives the round trip between a client and
    /// its home replica.
    #[must_use]
    pub fn latency(&self, home: NodeId, round_trip: &dyn Fn(NodeId, NodeId) -> Time) -> Latency {
        let to = |server| if server == home { Time::ZERO } else { round_trip(home, server) };
        let round_trips: Vec<Time> = (0..self.servers).map(NodeId).map(to).collect();
        let commit = self.commit_latency(&round_trips, false).unwrap_or_default();
        let total = round_trip(home, home) + commit;
        Latency { read: total, write: total }
    }
}

/// A message between servers. All names except [`PeerMessage::Waiting`] are those of the paper.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PeerMessage {
    /// A new command with the conflicts that its coordinator knows.
    PreAccept(CommandId, Command, Deps),
    /// The reply to `PreAccept`, which adds the conflicts that the sender knows.
    PreAcceptOk(CommandId, Deps),
    /// A request to vote for a proposal in a ballot.
    Accept(CommandId, Ballot, Proposal),
    /// A vote in reply to `Accept`.
    AcceptOk(CommandId, Ballot),
    /// The announcement of a committed proposal.
    Commit(CommandId, Proposal),
    /// The start of a recovery: a request for a promise to ignore lower ballots.
    Recover(CommandId, Ballot),
    /// The promise in reply to `Recover`, with the sender's state of the command.
    RecoverOk(CommandId, Ballot, Report),
    /// A request to check whether the command could have committed on the fast path with these
    /// dependencies.
    Validate(CommandId, Ballot, Command, Deps),
    /// The reply to `Validate`. It lists the conflicting commands that may rule out the fast path.
    /// The flag is true if one of them is committed.
    ValidateOk(CommandId, Ballot, Vec<CommandId>, bool),
    /// A notice that the command's recovery waits for other commands. The count is the number of
    /// servers that pre-accepted the command with its initial dependencies.
    Waiting(CommandId, u8),
}

impl PeerMessage {
    /// Returns the id of the command that the message concerns.
    #[must_use]
    pub fn id(&self) -> CommandId {
        match self {
            Self::PreAccept(id, ..)
            | Self::PreAcceptOk(id, ..)
            | Self::Accept(id, ..)
            | Self::AcceptOk(id, ..)
            | Self::Commit(id, ..)
            | Self::Recover(id, ..)
            | Self::RecoverOk(id, ..)
            | Self::Validate(id, ..)
            | Self::ValidateOk(id, ..)
            | Self::Waiting(id, ..) => *id,
        }
    }
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The key has unfinished commands, and none was executed within the recovery timeout.
    Recovery(Key),
}

/// An event that a server reports to observers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// The server committed a command that it coordinates.
    Committed {
        /// The committed command.
        id: CommandId,
        /// True if the command took the fast path.
        fast: bool,
    },
    /// The server started to recover a command.
    StartedRecovery(CommandId),
    /// One of the server's commands became a no-op, and the server proposed it again under this id.
    Reproposed(CommandId),
}

/// The state of a running server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    disk: Disk,
    /// The commands that the server is trying to commit, sorted by id.
    attempts: Vec<CommitAttempt>,
    /// The keys whose recovery timer is running, in ascending order.
    timer_keys: Vec<Key>,
    /// The number of recovery timeouts since the last restart.
    recoveries: u32,
}

/// A server's attempt to commit a command in one ballot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct CommitAttempt {
    id: CommandId,
    ballot: Ballot,
    phase: AttemptPhase,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum AttemptPhase {
    /// Collecting conflicts: the servers that replied, and the union of their dependencies.
    PreAccept(NodeSet, Deps),
    /// Collecting votes: the servers that voted.
    Accept(NodeSet),
    /// Collecting promises: the report of each server that replied.
    Recover(Vec<(NodeId, Report)>),
    /// Checking whether the command could have taken the fast path.
    Validate(Validation),
}

impl State {
    /// Returns the server's command log.
    #[must_use]
    pub fn log(&self) -> &Disk {
        &self.disk
    }

    /// Returns true if a message can safely be dropped. This is the case if the message is
    /// obsolete, or if this server has already committed the command, which the sender will also
    /// learn.
    #[must_use]
    pub fn ignores(&self, peer: &PeerMessage) -> bool {
        let id = peer.id();
        let instance = self.disk.instance(id);
        let has_attempt = |ballot: Ballot, in_phase: fn(&AttemptPhase) -> bool| {
            self.attempts.iter().any(|attempt| {
                attempt.id == id && attempt.ballot == ballot && in_phase(&attempt.phase)
            })
        };
        instance.is_committed()
            || match peer {
                PeerMessage::PreAccept(..) => {
                    instance.ballot > INITIAL_BALLOT || instance.phase > Phase::PreAccepted
                }
                PeerMessage::PreAcceptOk(..) => !has_attempt(INITIAL_BALLOT, |phase| {
                    matches!(phase, AttemptPhase::PreAccept(..))
                }),
                PeerMessage::AcceptOk(_, ballot) => {
                    !has_attempt(*ballot, |phase| matches!(phase, AttemptPhase::Accept(_)))
                }
                PeerMessage::RecoverOk(_, ballot, _) => !has_attempt(*ballot, |phase| {
                    matches!(phase, AttemptPhase::Recover(_) | AttemptPhase::Validate(_))
                }),
                PeerMessage::ValidateOk(_, ballot, ..) => {
                    !has_attempt(*ballot, |phase| matches!(phase, AttemptPhase::Validate(_)))
                }
                PeerMessage::Recover(_, ballot) => instance.ballot >= *ballot,
                PeerMessage::Accept(_, ballot, _) | PeerMessage::Validate(_, ballot, ..) => {
                    instance.ballot > *ballot
                }
                PeerMessage::Waiting(_, matching) => instance.waiting_count >= *matching,
                PeerMessage::Commit(..) => false,
            }
    }

    /// Returns the number of commands that the server is trying to commit.
    #[must_use]
    pub fn in_progress(&self) -> usize {
        self.attempts.len()
    }
}

impl Server for EPaxos {
    type State = State;
    type Disk = Disk;
    type Peer = PeerMessage;
    type Timer = Timer;
    type Note = Note;
    type Session = ();

    fn route(&self, home: NodeId, id: OpId) -> NodeId {
        if self.clients_move { client::next_home(home, id, self.servers) } else { home }
    }

    fn boot(&self, me: NodeId, disk: Disk, out: &mut dyn ServerEffects<Self>) -> State {
        debug_assert!(me.0 < self.servers, "{me} is no server");
        let mut state = State { disk, attempts: Vec::new(), timer_keys: Vec::new(), recoveries: 0 };
        let keys: Vec<Key> = state.disk.keys().collect();
        let mut context = StepContext { server: self, me, state: &mut state, out };
        keys.into_iter().for_each(|key| context.update_recovery_timer(key, false));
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
            ServerEvent::Request(op, operation, ()) => context.on_request(op, operation),
            ServerEvent::Peer(from, peer) => context.on_message(from, peer),
            ServerEvent::Timeout(Timer::Recovery(key)) => context.on_recovery_timeout(key),
            ServerEvent::Chosen(_) => {}
        }
    }

    fn crash(&self, state: State) -> Disk {
        state.disk
    }
}

type StepContext<'a> = client::StepContext<'a, EPaxos>;

impl StepContext<'_> {
    fn on_message(&mut self, from: NodeId, peer: PeerMessage) {
        let key = peer.id().key;
        match peer {
            PeerMessage::PreAccept(id, command, deps) => {
                self.on_pre_accept(from, id, command, deps);
            }
            PeerMessage::PreAcceptOk(id, deps) => self.on_pre_accept_ok(from, id, deps),
            PeerMessage::Accept(id, ballot, proposal) => self.on_accept(from, id, ballot, proposal),
            PeerMessage::AcceptOk(id, ballot) => self.on_accept_ok(from, id, ballot),
            PeerMessage::Commit(id, proposal) => self.commit(id, proposal),
            PeerMessage::Recover(id, ballot) => self.on_recover(from, id, ballot),
            PeerMessage::RecoverOk(id, ballot, report) => {
                self.on_recover_ok(from, id, ballot, report);
            }
            PeerMessage::Validate(id, ballot, command, deps) => {
                self.on_validate(from, id, ballot, (command, deps));
            }
            PeerMessage::ValidateOk(id, ballot, rivals, refuted) => {
                self.on_validate_ok(from, id, ballot, (rivals, refuted));
            }
            PeerMessage::Waiting(id, matching) => self.on_waiting(id, matching),
        }
        self.update_recovery_timer(key, false);
    }

    /// Keeps the key's recovery timer running while the key has unexecuted commands. The timer
    /// restarts on `progress`, which means that a command was executed.
    fn update_recovery_timer(&mut self, key: Key, progress: bool) {
        let has_unexecuted = self.state.disk.has_unexecuted(key);
        match self.state.timer_keys.binary_search(&key) {
            // In the first two cases, the timer is set below.
            Err(index) if has_unexecuted => self.state.timer_keys.insert(index, key),
            Ok(_) if has_unexecuted && progress => {}
            Ok(index) if !has_unexecuted => {
                self.state.timer_keys.remove(index);
                return self.out.cancel_timer(Timer::Recovery(key));
            }
            // The timer is already running or stopped, as it should be.
            _ => return,
        }
        if self.state.recoveries < self.server.recoveries_max {
            self.out.set_timer(Timer::Recovery(key), self.server.recovery_timeout.clone());
        }
    }

    /// Returns the index of this server's attempt to commit the command in this ballot.
    fn attempt_index(&self, id: CommandId, ballot: Ballot) -> Option<usize> {
        let index = self.state.attempts.binary_search_by_key(&id, |attempt| attempt.id).ok()?;
        (self.state.attempts[index].ballot == ballot).then_some(index)
    }

    /// Records an attempt to commit a command, replacing any earlier attempt for it.
    fn start_attempt(&mut self, id: CommandId, ballot: Ballot, phase: AttemptPhase) {
        let attempt = CommitAttempt { id, ballot, phase };
        match self.state.attempts.binary_search_by_key(&id, |attempt| attempt.id) {
            Ok(index) => self.state.attempts[index] = attempt,
            Err(index) => self.state.attempts.insert(index, attempt),
        }
        debug_assert!(self.state.attempts.is_sorted_by(|a, b| a.id < b.id), "duplicate attempt");
    }

    /// Drops the attempt for a command that is committed or that another server has taken over.
    fn end_attempt(&mut self, id: CommandId) {
        self.state.attempts.retain(|attempt| attempt.id != id);
    }

    fn session(&mut self, op: OpId) -> Option<&mut Session> {
        self.state.disk.sessions.iter_mut().find(|session| session.op == op)
    }

    fn others(&self) -> NodeSet {
        NodeSet::first(self.server.servers.into()).without(self.me)
    }

    fn multicast(&mut self, to: NodeSet, peer: &PeerMessage) {
        to.iter().for_each(|server| self.out.send(server, peer.clone()));
    }
}
