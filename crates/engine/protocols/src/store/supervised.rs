//! A primary that streams its log to standbys, and whose failover is decided outside the database.
//!
//! Each server is a machine with a database and an *agent*. The database only replicates. The
//! agents exchange their [`Status`] once in each [`TICK`], and agree on a [`Record`] that names the
//! primary. The record is a register under Paxos: an agent needs the votes of a majority to begin
//! an *epoch*, and a record takes effect once a majority has accepted it. The log is no part of
//! that agreement, so a failover loses the writes that the new primary lacks.
//!
//! With [`Synchronous::Managed`] and [`Confirmation::Standby`], no confirmed write is lost, because
//! every server that the record names has all of them.
//!
//! - `agent` detects failures, and changes the record and the server's role.
//! - `database` serves requests and replicates the log.
//!
//! Deviations from the products:
//! - The agents stand for a lock store too, and one agent chooses the successor for all.
//! - A client's home server forwards its requests, as a proxy on that machine would.
//! - A standby applies an entry on arrival, and copies the whole log of a new primary.

mod agent;
mod database;

use crate::store::client::admission::AdmissionRecord;
use crate::store::client::{Op, OpId, Outcome, Server, ServerEffects, ServerEvent, StepContext};
use crate::store::isr::{Entry, Epoch, Log, Offset};
use crate::store::reason::Obstacle;
use machine::{NodeId, NodeSet, Time};

type Step<'a> = StepContext<'a, Supervised>;

/// The interval between an agent's heartbeats. Agents measure time by counting these intervals, so
/// a paused server does not notice its pause.
pub const TICK: Time = Time::s(1);

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Supervised {
    /// The number of servers.
    pub servers: u8,
    /// The primary of the first epoch.
    pub first_primary: NodeId,
    /// The silence after which the agents replace the primary or its synchronous standby.
    pub down_after: Time,
    /// The time without a majority of the agents after which a primary demotes itself. With such a
    /// limit, a restarted server also waits for a majority, and resumes as a standby. Without it,
    /// a primary keeps its role until it learns of a successor.
    pub demote_after: Option<Time>,
    /// The choice of the synchronous standby.
    pub synchronous: Synchronous,
    /// The condition for confirming a write.
    pub confirmation: Confirmation,
    /// The primary refuses writes if no standby has reported within this time.
    pub max_lag: Option<Time>,
    /// The time at which an entry reaches the disk.
    pub storage: Storage,
    /// True if standbys serve the reads.
    pub reads_at_standby: bool,
}

/// The choice of the standby for which [`Confirmation::Standby`] waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Synchronous {
    /// There is no such standby.
    Nobody,
    /// Every primary waits for [`Supervised::first_standby`], and the agents ignore that choice.
    Fixed,
    /// The primary's agent chooses a standby and records it. No other standby may be promoted.
    Managed {
        /// True if writes wait while no standby is available.
        is_strict: bool,
    },
}

/// The condition for confirming a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Confirmation {
    /// The synchronous standby has the write, if there is one. The primary hides the write until
    /// then, but only as long as it keeps its role.
    Standby,
    /// This number of standbys have the write. Reads see it at once.
    Copies(u8),
}

/// The time at which an entry reaches the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Storage {
    /// Every server stores an entry before it acts on it.
    Immediate,
    /// The primary stores its log at most once in this time, and ships only stored entries.
    BeforeShipping(Time),
    /// Every server stores its log at most once in this time, and nothing waits for that.
    Background(Time),
    /// The log is only in memory.
    Never,
}

/// The agents' decision. A greater record is a later one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Record {
    /// The epoch, which increases with each promotion.
    pub epoch: Epoch,
    /// The number of changes of `standby` in this epoch.
    version: u32,
    /// The primary.
    pub primary: NodeId,
    /// The synchronous standby, under [`Synchronous::Managed`].
    pub standby: Option<NodeId>,
}

/// The epoch of a primary and the time at which it began to serve. Its log only grows in that
/// period, so of two logs with the same timeline, one is a prefix of the other.
pub type Timeline = (Epoch, Time);

/// A server's report on its agent and its database.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Status {
    /// The latest record that the agent knows.
    pub record: Record,
    /// The latest epoch for which the agent has voted, and the agent that asked for the vote.
    pub vote: (Epoch, NodeId),
    /// True if the agent considers the primary to be down.
    suspects: bool,
    /// True if the database accepts writes. It may have been replaced without knowing.
    pub is_primary: bool,
    /// The origin of the log.
    pub timeline: Timeline,
    /// The length of the log.
    pub end: Offset,
}

/// The occasion on which a server sends its status.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Occasion {
    /// A tick has passed.
    Heartbeat,
    /// The sender has received entries.
    Ack,
    /// The sender asks for votes.
    Ballot,
    /// The sender grants its vote.
    Vote,
    /// The sender has won the votes, and has chosen a primary.
    Decision,
    /// The sender has learned of a later record.
    Acceptance,
}

/// A part of the primary's log, up to its end.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Shipment {
    timeline: Timeline,
    /// The number of entries that precede `entries`.
    pub after: Offset,
    /// The entries that the receiver has not acknowledged.
    pub entries: Vec<Entry>,
    /// True if a heartbeat has prompted the shipment, and not a write.
    pub is_catch_up: bool,
}

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The sender's status.
    Status(Occasion, Status),
    /// Entries from the primary.
    Ship(Shipment),
    /// A client's request, from its home server.
    Forward(OpId, Op),
    /// The outcome of a forwarded request.
    Relay(OpId, Outcome),
}

/// An event that a server reports to observers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// The server became the primary of this epoch.
    Promoted(Epoch),
    /// The primary became a standby.
    Demoted,
    /// A standby deleted this number of entries, which the primary lacks.
    Truncated(Offset),
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A [`TICK`] has passed.
    Tick,
    /// The log may be stored again.
    Flush,
}

/// An agent's knowledge of another server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Peer {
    status: Status,
    /// The time since that status arrived.
    silence: Time,
}

/// A write that waits for standbys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Waiting {
    id: OpId,
    /// The server that answers the client.
    home: NodeId,
    /// The length of the log up to the write.
    offset: Offset,
}

/// The state of a server. A crash keeps the record, the vote, the timeline and the stored entries.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// The status that the server reports.
    pub status: Status,
    /// The entries.
    pub log: Log,
    /// The number of entries that reads see.
    pub visible: Offset,
    /// The number of entries on the disk.
    stored: Offset,
    /// True if the log was stored too recently to be stored again.
    is_flush_pending: bool,
    /// False while a restarted database waits for its agent to reach a majority.
    is_open: bool,
    /// One element for each server. The server's own is unused.
    peers: Vec<Peer>,
    /// The time since the agent last saw the recorded primary in its role.
    primary_silence: Time,
    /// The time since a majority last supported the record.
    isolation: Time,
    /// The time until the agent may ask for votes again.
    backoff: Time,
    /// True while the agent collects votes.
    is_candidate: bool,
    /// At the primary, the standby for which writes wait. The record names it only once it has the
    /// first `required` entries, which were confirmed without it.
    awaited: Option<NodeId>,
    required: Offset,
    /// At most one write of each client.
    waiting: Vec<Waiting>,
    admissions: Vec<AdmissionRecord>,
}

impl Supervised {
    /// Returns all servers.
    #[must_use]
    pub fn members(&self) -> NodeSet {
        NodeSet::first(self.servers.into())
    }

    /// Returns the first server other than the first primary.
    #[must_use]
    pub fn first_standby(&self) -> Option<NodeId> {
        self.members().without(self.first_primary).iter().next()
    }

    fn is_managed(&self) -> bool {
        matches!(self.synchronous, Synchronous::Managed { .. })
    }

    fn is_strict(&self) -> bool {
        self.synchronous == Synchronous::Managed { is_strict: true }
    }

    /// Returns the status of every server of a new cluster, apart from its role.
    fn first_status(&self) -> Status {
        let (primary, standby) =
            (self.first_primary, self.first_standby().filter(|_| self.is_managed()));
        let record = Record { epoch: 1, version: 0, primary, standby };
        Status { record, vote: (1, primary), timeline: (1, Time::ZERO), ..Status::default() }
    }
}

impl Server for Supervised {
    type State = State;
    type Disk = State;
    type Peer = Message;
    type Timer = Timer;
    type Note = Note;
    type Session = ();

    const READS_CLOCK: bool = true;

    fn boot(&self, me: NodeId, mut state: State, out: &mut dyn ServerEffects<Self>) -> State {
        let is_new_cluster = out.clock().time == Time::ZERO;
        if state.status.record.epoch == 0 {
            state.status = self.first_status();
        }
        let silence = if is_new_cluster { Time::ZERO } else { agent::RESPONSE_TIME };
        state.peers = vec![Peer { status: self.first_status(), silence }; self.servers.into()];
        state.is_open = is_new_cluster || self.demote_after.is_none();
        let Status { record, timeline, .. } = state.status;
        let mut step = Step { server: self, me, state: &mut state, out };
        if step.state.is_open && record.primary == me && timeline.0 == record.epoch {
            step.begin_timeline();
        }
        step.tick();
        state
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut State,
        event: ServerEvent<Self>,
        out: &mut dyn ServerEffects<Self>,
    ) {
        let mut step = Step { server: self, me, state, out };
        match event {
            ServerEvent::Request(id, op, ()) => step.route(id, op),
            ServerEvent::Peer(from, message) => match message {
                Message::Status(occasion, status) => step.on_status(from, occasion, status),
                Message::Ship(shipment) => step.on_shipment(from, &shipment),
                Message::Forward(id, op) => step.execute(id, op, from),
                Message::Relay(id, outcome) => step.out.respond(id, outcome, ()),
            },
            ServerEvent::Timeout(Timer::Tick) => step.tick(),
            ServerEvent::Timeout(Timer::Flush) => step.on_flush(),
            ServerEvent::Chosen(_) => {}
        }
        step.confirm_writes();
    }

    fn obstacle(&self, state: &State, id: OpId) -> Option<Obstacle> {
        self.obstacle_at(state, state.waiting.iter().find(|write| write.id == id)?.offset)
    }

    fn crash(&self, state: State) -> State {
        let State { status, mut log, stored, admissions, .. } = state;
        log.0.truncate(stored as usize);
        let status = Status { is_primary: false, suspects: false, end: stored, ..status };
        State { status, log, visible: stored, stored, admissions, ..State::default() }
    }
}
