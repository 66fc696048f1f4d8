//! A replicated log with an in-sync replica set (ISR), as in one partition of a Kafka topic.
//!
//! One server is the controller, and the others are replicas. The controller records the leader and
//! the in-sync set, and elects a new leader when the old one stops sending heartbeats. Followers
//! fetch entries from the leader. An entry is committed once every member of the set has it, and
//! the *high watermark* is the number of committed entries. The leader asks the controller to
//! remove a follower that lags, and to add it again when it has caught up.
//!
//! With [`Acks::All`], a minimum set size of 2 and no unclean election, no acknowledged write is
//! lost while at most one disk is. That guarantee needs three later additions to Kafka's protocol:
//! - A follower finds the point at which its log diverges by comparing leader epochs (KIP-101).
//! - A replica that has lost its disk cannot enter the set on its earlier progress (KIP-903).
//! - The high watermark stops while the set is below its minimum size, so replicas that leave such
//!   a set stay eligible for election (KIP-966).
//!
//! Deviations from Kafka:
//! - The controller is one process that stands for a ZooKeeper or KRaft quorum. If it loses its
//!   disk, the leader and the set never change again.
//! - The log holds writes to registers, and a read returns the last committed value.
//! - Without [`Kraft`], the leader serves reads only under a lease from the controller, and only
//!   the leader removes followers from the set.
//! - A client's home server forwards its requests. Kafka's clients contact the leader directly.
//! - Every entry reaches the disk at once, and the log is never compacted.

mod controller;
mod display;
mod follower;
mod leader;
mod log;
mod message;

pub use log::{Entry, Epoch, Log, Offset, Position};
pub use message::{Fetch, Heartbeat, Message, Metadata, Note};

use crate::store::client::admission::{Admission, AdmissionRecord, admit};
use crate::store::client::{Op, OpId, Outcome, Server, ServerEffects, ServerEvent, StepContext};
use crate::store::reason::{Obstacle, Reason};
use leader::Leadership;
use machine::{NodeId, NodeSet, Time};

type Step<'a> = StepContext<'a, IsrLog>;

/// The number of heartbeat intervals after which the controller considers a silent replica dead.
pub const SESSION_BEATS: u64 = 8;

/// The number of heartbeat intervals for which a leader may serve reads after it sent a heartbeat
/// that the controller answered. The lease ends before the session, which allows for clock drift.
const LEASE_BEATS: u64 = 6;

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IsrLog {
    /// The number of servers, including the controller.
    pub servers: u8,
    /// The server that is the controller. It stores no entries.
    pub controller: NodeId,
    /// The replica that leads the first epoch.
    pub first_leader: NodeId,
    /// The replicas that must store a write before it is acknowledged.
    pub acks: Acks,
    /// The smallest in-sync set that can commit entries (`min.insync.replicas`).
    pub min_in_sync: u8,
    /// True if the controller may elect a replica that can lack committed entries, when no other
    /// replica is alive (`unclean.leader.election.enable`).
    pub unclean_election: bool,
    /// The time for which a follower may be behind before it leaves the in-sync set
    /// (`replica.lag.time.max.ms`).
    pub max_lag: Time,
    /// The interval between a replica's heartbeats, and between a follower's repeated fetches.
    pub heartbeat: Time,
    /// The rules of Kafka's own controller, if they apply.
    pub kraft: Option<Kraft>,
}

/// The timers of a cluster that follows Kafka's rules in KRaft mode:
/// - The controller removes every silent replica from the in-sync set, announces each change at
///   once, and serves no clients.
/// - Reads need no lease, so a replaced leader serves its outdated log.
/// - A leader that learns of its replacement ends its waiting writes with an error.
/// - The minimum size of the in-sync set is capped at the number of replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Kraft {
    /// The interval between heartbeats (`broker.heartbeat.interval.ms`). Fetches keep the interval
    /// [`IsrLog::heartbeat`].
    pub heartbeat: Time,
    /// The silence after which a replica counts as dead (`broker.session.timeout.ms`).
    pub session: Time,
}

/// The condition for acknowledging a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Acks {
    /// The leader has stored the write (`acks=1`).
    Leader,
    /// The write is committed (`acks=all`).
    All,
}

impl IsrLog {
    /// Creates the safe configuration, in which the last server is the controller.
    #[must_use]
    pub fn new(servers: u8) -> Self {
        Self {
            servers,
            controller: NodeId(servers.saturating_sub(1)),
            first_leader: NodeId(0),
            acks: Acks::All,
            min_in_sync: 2,
            unclean_election: false,
            max_lag: Time::ms(500),
            heartbeat: Time::ms(50),
            kraft: None,
        }
    }

    /// Returns all servers except the controller.
    #[must_use]
    pub fn replicas(&self) -> NodeSet {
        NodeSet::first(self.servers.into()).without(self.controller)
    }

    /// Returns true if an in-sync set is large enough to commit entries.
    fn can_commit(&self, in_sync: NodeSet) -> bool {
        in_sync.len() >= usize::from(self.min_in_sync.max(1))
            || self.kraft.is_some() && in_sync == self.replicas()
    }
}

/// The only timer of a server. It expires once in each heartbeat interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Tick;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The time of the disk's first use. It serves as the server's incarnation number, which
    /// increases whenever the server loses its disk.
    incarnation: Option<Time>,
    /// The controller's record, or a replica's latest copy of it.
    pub metadata: Metadata,
    /// A replica's entries.
    pub log: Log,
    /// The number of entries that the replica knows to be committed.
    pub high_watermark: Offset,
    /// The in-sync set that the leader has requested for this version of the metadata.
    proposal: Option<NodeSet>,
    /// At the controller, the incarnation that each replica has registered, if any.
    incarnations: Vec<Option<Time>>,
    /// The last write that each client sent to this server, and whether it was refused.
    admissions: Vec<AdmissionRecord>,
}

/// The state of a running server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The server's id.
    pub me: NodeId,
    /// True at the controller.
    pub is_controller: bool,
    /// The state that would survive a crash.
    pub disk: Disk,
    leadership: Option<Leadership>,
    /// The end of the replica's lease for serving reads.
    lease_end: Time,
    /// At the controller, the time of each replica's last heartbeat. A replica records its own only
    /// with [`Kraft`].
    last_heartbeat: Vec<Time>,
}

impl State {
    /// Returns true if the server acts as the leader. It may have been replaced without knowing.
    #[must_use]
    pub fn is_leader(&self) -> bool {
        self.leadership.is_some()
    }
}

impl Server for IsrLog {
    type State = State;
    type Disk = Disk;
    type Peer = Message;
    type Timer = Tick;
    type Note = Note;
    type Session = ();

    const READS_CLOCK: bool = true;

    fn serves_clients(&self, node: NodeId) -> bool {
        self.kraft.is_none() || node != self.controller
    }

    fn boot(&self, me: NodeId, mut disk: Disk, out: &mut dyn ServerEffects<Self>) -> State {
        let now = out.clock().time;
        let servers = usize::from(self.servers);
        disk.incarnation.get_or_insert(now);
        disk.incarnations.resize(servers, None);
        let mut state = State {
            me,
            is_controller: me == self.controller,
            disk,
            leadership: None,
            lease_end: Time::ZERO,
            // A restarted controller grants every replica a whole session.
            last_heartbeat: vec![now; servers],
        };
        let mut step = Step { server: self, me, state: &mut state, out };
        step.assume_role();
        if self.kraft.is_some() && me != self.controller {
            step.send_heartbeat();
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
            ServerEvent::Request(id, op, ()) => step.on_request(id, op),
            ServerEvent::Peer(from, message) => step.on_message(from, message),
            ServerEvent::Timeout(Tick) => step.tick(),
            ServerEvent::Chosen(_) => {}
        }
    }

    fn obstacle(&self, state: &State, id: OpId) -> Option<Obstacle> {
        let awaited = state.leadership.as_ref()?.awaited_followers(&state.disk, id)?;
        Some(if self.can_commit(state.disk.metadata.in_sync) {
            Obstacle::TooFewReplies(awaited.without(state.me), 0)
        } else {
            Obstacle::TooFewInSync
        })
    }

    fn crash(&self, state: State) -> Disk {
        state.disk
    }
}

impl Step<'_> {
    fn now(&self) -> Time {
        self.out.clock().time
    }

    fn tick(&mut self) {
        self.out.set_timer(Tick, self.server.heartbeat..=self.server.heartbeat);
        if self.state.is_controller {
            return self.review_replicas(self.state.disk.metadata.version, self.me);
        }
        self.review_in_sync_set();
        let last = self.state.last_heartbeat[self.me.index()];
        let is_due = self.server.kraft.is_none_or(|kraft| self.now() >= last + kraft.heartbeat);
        if is_due || self.state.disk.proposal.is_some() {
            self.send_heartbeat();
        }
        self.fetch();
    }

    fn on_message(&mut self, from: NodeId, message: Message) {
        match message {
            Message::Heartbeat(heartbeat) => self.on_heartbeat(from, heartbeat),
            Message::Metadata { incarnation, sent, metadata } => {
                self.on_metadata(incarnation, sent, metadata);
            }
            Message::Fetch(fetch) => self.on_fetch(from, fetch),
            Message::Entries { epoch, after, entries, high_watermark } => {
                if self.awaits(epoch, after) {
                    self.on_entries(entries, high_watermark);
                }
            }
            Message::Diverged { epoch, after, shared } => {
                if self.awaits(epoch, after) {
                    self.on_diverged(shared);
                }
            }
            Message::Forward(id, op) => self.execute(id, op, from),
            Message::Relay(id, outcome) => self.out.respond(id, outcome, ()),
        }
    }

    fn send_heartbeat(&mut self) {
        let Disk { incarnation, metadata, proposal, .. } = self.state.disk;
        let (incarnation, sent) = (incarnation.unwrap_or_default(), self.now());
        if self.server.kraft.is_some() {
            self.state.last_heartbeat[self.me.index()] = sent;
        }
        let heartbeat = Heartbeat { incarnation, sent, version: metadata.version, proposal };
        self.out.send(self.server.controller, Message::Heartbeat(heartbeat));
    }

    /// Handles the controller's answer to the heartbeat that was sent at the time `sent`.
    fn on_metadata(&mut self, incarnation: Time, sent: Time, metadata: Metadata) {
        let disk = &mut self.state.disk;
        // An answer to an earlier incarnation describes a log that this server has lost.
        if disk.incarnation != Some(incarnation) {
            return;
        }
        self.state.lease_end = self.state.lease_end.max(sent + self.server.heartbeat * LEASE_BEATS);
        if metadata.version <= disk.metadata.version {
            return;
        }
        let is_new_epoch = metadata.epoch != disk.metadata.epoch;
        (disk.metadata, disk.proposal) = (metadata, None);
        if is_new_epoch {
            self.assume_role();
            self.fetch();
        }
        self.commit();
    }

    /// Passes a client's request to the leader, or refuses it. Only the home server refuses writes,
    /// because only it can rule out that a duplicate of the request is executed.
    fn on_request(&mut self, id: OpId, op: Op) {
        let Metadata { leader, in_sync, .. } = self.state.disk.metadata;
        let is_writable = self.server.acks == Acks::Leader || self.server.can_commit(in_sync);
        if leader.is_none() {
            self.out.explain(Reason::Failed(id, Obstacle::NoLeader(0)));
        } else if !is_writable && matches!(op, Op::Write(..)) {
            self.out.explain(Reason::Failed(id, Obstacle::TooFewInSync));
        }
        let admission = match op {
            Op::Read(_) => Admission::Pass,
            Op::Write(..) => {
                admit(&mut self.state.disk.admissions, id, leader.is_some() && is_writable)
            }
        };
        match (admission, leader) {
            (Admission::Ignore, _) => {}
            (Admission::Pass, Some(leader)) if leader == self.me => self.execute(id, op, leader),
            (Admission::Pass, Some(leader)) => self.out.send(leader, Message::Forward(id, op)),
            // The write was refused, or there is no leader.
            _ => self.out.respond(id, Outcome::Refused, ()),
        }
    }

    /// Answers a client through its home server.
    fn reply(&mut self, id: OpId, outcome: Outcome, home: NodeId) {
        if home == self.me {
            self.out.respond(id, outcome, ());
        } else {
            self.out.send(home, Message::Relay(id, outcome));
        }
    }
}
