//! One write region that ships an ordered log to read regions, as in one partition of Cosmos DB.
//!
//! Each server stands for a region. The write region orders all writes, and every read region holds
//! a prefix of its log. Reads return only *committed* entries. Below [`Level::Strong`], an entry is
//! committed as soon as the write region stores it.
//!
//! A strong write takes two round trips. Every region of the *quorum* first stores the entry, and
//! then learns that it is committed. Between the two rounds, a read of that key waits, because
//! another region may have returned the new value already. A silent region leaves the quorum if a
//! majority remains. Its lease has ended by then, so it no longer serves reads.
//!
//! Deviations from Cosmos DB:
//! - Microsoft documents the guarantees, the latency and the shrinking quorum. The two rounds, the
//!   lease and the timers are this model's way to meet them.
//! - A region has one replica instead of four.
//! - There is no failover. A write region stops once it notices that it has lost its disk.
//! - A client's home region forwards the requests that the client library would send to the write
//!   region itself.

mod writer;

use crate::store::client::admission::AdmissionRecord;
use crate::store::client::{
    Key, Op, OpId, Outcome, Server, ServerEffects, ServerEvent, Session, StepContext,
};
use crate::store::isr::{Entry, Log, Offset, Tick};
use crate::store::reason::{Obstacle, Reason, Source};
use machine::{NodeId, NodeSet, Time};

type Step<'a> = StepContext<'a, WriteRegion>;

/// The configuration, the same in every region.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WriteRegion {
    /// The number of regions.
    pub servers: u8,
    /// The write region.
    pub writer: NodeId,
    /// The consistency level of all requests.
    pub level: Level,
    /// The interval at which the write region contacts the others. It must exceed a round trip.
    pub heartbeat: Time,
}

/// A consistency level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    /// Reads are local and linearizable. Writes wait for every region of the quorum.
    Strong,
    /// Reads are local. Writes are refused while a region's lag has reached either bound.
    Bounded {
        /// The number of entries that a region may lack.
        versions: Offset,
        /// The time for which a region may lack an entry.
        age: Time,
    },
    /// A region that is behind the client's token passes the read to the write region.
    Session,
    /// Reads are local. For writes of single keys, this is also the level "consistent prefix".
    Eventual,
}

/// A session token: the length of the longest log that has served the client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Token(Offset);

impl Session for Token {
    fn merge(&mut self, other: Self) {
        self.0 = self.0.max(other.0);
    }
}

/// A read region's report on its log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Progress {
    /// The send time on the read region's clock.
    sent: Time,
    /// The length of its log.
    pub stored: Offset,
    /// The number of entries that it knows to be committed.
    pub committed: Offset,
}

/// The write region's update for one read region. Without entries, it is a heartbeat.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Shipment {
    /// The number of entries that precede `entries`.
    pub after: Offset,
    /// The entries that the receiver has not acknowledged.
    pub entries: Vec<Entry>,
    /// The number of committed entries.
    pub committed: Offset,
    /// The time on the receiver's clock until which it is certain to stay in the quorum.
    lease_end: Time,
}

/// A message between regions.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// An update from the write region.
    Ship(Shipment),
    /// The answer to an update.
    Ack(Progress),
    /// A client's request, from its home region to the write region.
    Forward(OpId, Op),
    /// The outcome of a forwarded request.
    Relay(OpId, Outcome, Token),
}

/// The note that strong writes now wait for these regions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NewQuorum(pub NodeSet);

/// A request that waits for the commit of the first `offset` entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Waiting {
    id: OpId,
    op: Op,
    /// The region that answers the client.
    home: NodeId,
    offset: Offset,
}

/// The state of a region. A crash loses only the waiting requests and the lease.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// True in the write region.
    pub is_writer: bool,
    /// The region's entries.
    pub log: Log,
    /// The number of entries that the region knows to be committed.
    pub committed: Offset,
    /// At most one request of each client.
    waiting: Vec<Waiting>,
    /// In a read region, the end of its lease for strong reads.
    lease_end: Time,
    /// The regions for which a strong write waits. Only the write region uses this field and the
    /// following ones.
    pub quorum: NodeSet,
    /// The latest report of each region.
    progress: Vec<Progress>,
    /// The arrival time of each of those reports.
    heard: Vec<Time>,
    /// The time at which each entry was appended.
    appended: Vec<Time>,
    admissions: Vec<AdmissionRecord>,
    /// True once a read region has reported entries that the write region lacks.
    has_lost_log: bool,
}

impl WriteRegion {
    /// Returns all regions.
    #[must_use]
    pub fn regions(&self) -> NodeSet {
        NodeSet::first(self.servers.into())
    }
}

impl Server for WriteRegion {
    type State = State;
    type Disk = State;
    type Peer = Message;
    type Timer = Tick;
    type Note = NewQuorum;
    type Session = Token;

    const READS_CLOCK: bool = true;

    fn boot(&self, me: NodeId, mut state: State, out: &mut dyn ServerEffects<Self>) -> State {
        state.is_writer = me == self.writer;
        if state.is_writer {
            // Any region may still hold a lease from before the restart.
            state.quorum = self.regions();
            state.heard = vec![out.clock().time; self.servers.into()];
            state.progress.resize(self.servers.into(), Progress::default());
            Step { server: self, me, state: &mut state, out }.tick();
        }
        state
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut State,
        event: ServerEvent<Self>,
        out: &mut dyn ServerEffects<Self>,
    ) {
        if state.has_lost_log {
            return;
        }
        let mut step = Step { server: self, me, state, out };
        match event {
            ServerEvent::Request(id, op, token) => step.on_request(id, op, token),
            ServerEvent::Peer(from, message) => match message {
                Message::Ship(shipment) => step.on_shipment(&shipment),
                Message::Ack(progress) => step.on_ack(from, progress),
                Message::Forward(id, op) => step.execute(id, op, from),
                Message::Relay(id, outcome, token) => step.out.respond(id, outcome, token),
            },
            ServerEvent::Timeout(Tick) => step.tick(),
            ServerEvent::Chosen(_) => {}
        }
        step.answer_waiting();
    }

    fn obstacle(&self, state: &State, id: OpId) -> Option<Obstacle> {
        self.obstacle_of(state, state.waiting.iter().find(|request| request.id == id)?)
    }

    fn crash(&self, state: State) -> State {
        State { waiting: Vec::new(), lease_end: Time::ZERO, ..state }
    }
}

impl WriteRegion {
    /// Returns the condition for which a request must still wait, if any.
    fn obstacle_of(&self, state: &State, request: &Waiting) -> Option<Obstacle> {
        let is_committed = request.offset <= state.committed;
        if self.level != Level::Strong || matches!(request.op, Op::Read(_)) {
            return (!is_committed).then_some(Obstacle::Unconfirmed);
        }
        let mut awaited = state.quorum.without(self.writer);
        for region in awaited.iter() {
            let Progress { stored, committed, .. } = state.progress[region.index()];
            if request.offset <= if is_committed { committed } else { stored } {
                awaited.remove(region);
            }
        }
        (!awaited.is_empty()).then_some(Obstacle::TooFewReplies(awaited, 0))
    }
}

impl Step<'_> {
    fn now(&self) -> Time {
        self.out.clock().time
    }

    fn on_request(&mut self, id: OpId, op: Op, token: Token) {
        let may_read = match self.server.level {
            Level::Strong => self.now() < self.state.lease_end,
            Level::Session => token.0 <= self.state.committed,
            Level::Bounded { .. } | Level::Eventual => true,
        };
        match op {
            _ if self.state.is_writer => self.execute(id, op, self.me),
            Op::Read(key) if may_read => {
                self.enqueue(Waiting { id, op, home: self.me, offset: self.last_write(key) });
            }
            _ => self.out.send(self.server.writer, Message::Forward(id, op)),
        }
    }

    /// Returns the length of the log up to the last write of a key.
    fn last_write(&self, key: Key) -> Offset {
        let index = self.state.log.entries().iter().rposition(|entry| entry.key == key);
        index.map_or(0, |index| index as Offset + 1)
    }

    /// Adds a request, which replaces its client's earlier one. A late duplicate is dropped.
    fn enqueue(&mut self, request: Waiting) {
        match self.state.waiting.iter_mut().find(|it| it.id.client == request.id.client) {
            Some(other) if other.id.number > request.id.number => {}
            Some(other) => *other = request,
            None => self.state.waiting.push(request),
        }
    }

    fn answer_waiting(&mut self) {
        for request in std::mem::take(&mut self.state.waiting) {
            let Waiting { id, op, home, .. } = request;
            if self.server.obstacle_of(self.state, &request).is_some() {
                self.state.waiting.push(request);
            } else if let Op::Read(key) = op {
                let value = self.state.log.value(key, self.state.committed);
                self.out.explain(Reason::Read(id, value, Source::Local));
                self.reply(id, Outcome::Read(value, 1), home);
            } else {
                self.reply(id, Outcome::Written, home);
            }
        }
    }

    /// Answers a client through its home region.
    fn reply(&mut self, id: OpId, outcome: Outcome, home: NodeId) {
        let token = Token(self.state.committed);
        if home == self.me {
            self.out.respond(id, outcome, token);
        } else {
            self.out.send(home, Message::Relay(id, outcome, token));
        }
    }

    /// Appends the entries that continue the log, and reports the progress.
    fn on_shipment(&mut self, shipment: &Shipment) {
        let (sent, state) = (self.now(), &mut *self.state);
        if let Some(known) = state.log.end().offset.checked_sub(shipment.after) {
            for entry in shipment.entries.iter().skip(known as usize) {
                state.log.0.push(*entry);
            }
        }
        let stored = state.log.end().offset;
        state.committed = state.committed.max(shipment.committed).min(stored);
        // A region that returns to the quorum serves reads only after it has caught up.
        if stored >= shipment.committed {
            state.lease_end = state.lease_end.max(shipment.lease_end);
        }
        let progress = Progress { sent, stored, committed: state.committed };
        self.out.send(self.server.writer, Message::Ack(progress));
    }
}
