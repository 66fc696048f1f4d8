//! The record of a cluster's run: the shared record of messages, faults and requests, and the results
//! of the store's own checks. It grows while the run is simulated.

mod events;
mod request;
mod tracker;
mod values;
mod writer;

use consistency::analysis::evidence::{Event, Ledger};
use diagram_kit::record::{self, RunRecord};
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{ClientNote, Key, OpId, Value};
use protocols::store::reason::Reason;
use protocols::store::register::Forgery;
use std::ops::Deref;

pub use diagram_kit::record::Outage;
pub use events::{Notice, StoreEvent};
pub use request::{AttemptReport, Circumstance, Failure, Hop, Origin, Reply, Request, Silence};
pub use values::ShownState;
pub(super) use writer::CHECK_INTERVAL;
pub use writer::{HISTORY_MAX, RecordWriter};

/// A logged message of a store.
pub type LoggedMessage = record::LoggedMessage<super::Purpose>;
/// A fault, or an event of a server.
pub type RecordedEvent = record::Event<StoreEvent>;
/// The kind of a recorded event.
pub type EventKind = record::EventKind<StoreEvent>;
type Shared = RunRecord<super::Purpose, StoreEvent, AttemptReport>;

/// The data that checks and views need from a cluster's run, in time order.
#[derive(Clone, Debug, Default)]
pub struct Record {
    /// The messages, the faults and the requests. The messages of steady traffic are logged only if
    /// the diagram asks for it.
    pub(super) shared: Shared,
    /// The values of each read that returned several siblings (concurrent values).
    pub siblings: Vec<(OpId, [Value; 4])>,
    /// The time of each read whose replies included a forgery, and the threat that it posed.
    pub forgeries: Vec<(Time, Forgery)>,
    /// The clients' invocations and returns.
    pub history: Vec<(Time, ClientNote)>,
    /// The time at which a replica first shows the value of each write.
    pub first_stores: Vec<(Time, OpId)>,
    /// The changes of the replicas' values and roles, if the diagram asks for them.
    pub shown_states: Vec<(Time, NodeId, ShownState)>,
    /// The time of the write that stores the value with which the episode starts, if there is one.
    pub initial_write: Option<Time>,
    /// The events about leases and votes, if the store has any.
    pub evidence: Vec<(Time, Event)>,
    /// The initial connectivity and each change to it.
    pub connectivity_changes: Vec<Connectivity>,
    /// The time of each heal, and the time at which all replicas had converged afterwards.
    pub heals: Vec<(Time, Option<Time>)>,
    /// The acknowledged writes that no replica holds any more, with the time of each loss.
    pub lost_writes: Vec<(Time, OpId, Value)>,
    /// The indices in `history` at which a client gave up although no server owed it a response.
    /// The request or its response was lost in the network.
    pub lost_in_network: Vec<u32>,
    /// The servers' reasons about writes and elections. The first execution of a write represents
    /// those of the other replicas at the same log index.
    pub reasons: Vec<(Time, NodeId, Reason)>,
    /// The time of each acknowledged write, and the number of appends that had carried writes by
    /// then. It is empty for a store that does not report its appends.
    pub appends: Vec<(Time, u32)>,
    /// The first violation of each invariant, with the server whose step has caused it.
    pub violations: Vec<(Time, NodeId, InvariantViolation)>,
    /// The number of times that the record was rewound. An incremental analysis starts again when
    /// this changes.
    pub rewinds: u32,
}

impl Deref for Record {
    type Target = Shared;

    fn deref(&self) -> &Shared {
        &self.shared
    }
}

impl Record {
    /// Returns the reasons between two times, including both.
    pub fn reasons_during(&self, from: Time, to: Time) -> &[(Time, NodeId, Reason)] {
        let later = &self.reasons[self.reasons.partition_point(|it| it.0 < from)..];
        &later[..later.partition_point(|it| it.0 <= to)]
    }

    /// Returns the last deletion of an expired key between two times, including both.
    pub fn expiry(&self, key: Key, from: Time, to: Time) -> Option<&RecordedEvent> {
        let mut period = self.events_until(to).iter().rev().take_while(|event| event.at >= from);
        period.find(|event| event.kind == EventKind::Noted(StoreEvent::Expired(key)))
    }

    /// Returns the ledger of the lease and vote events up to `now`.
    pub fn evidence_at(&self, now: Time) -> Ledger {
        Ledger::from_events(&self.evidence[..self.evidence.partition_point(|(at, _)| *at <= now)])
    }

    /// Returns the connectivity that holds at the time `at`.
    pub fn connectivity_at(&self, at: Time) -> &Connectivity {
        let changes = &self.connectivity_changes;
        &changes[changes.partition_point(|change| change.at <= at).saturating_sub(1)]
    }
}

/// A violation of an invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvariantViolation {
    /// The id of the invariant.
    pub id: &'static str,
    /// A description of the witness.
    pub why: String,
}

/// The connectivity of the network from some time on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Connectivity {
    /// The time from which this connectivity applies.
    pub at: Time,
    /// True if any link is cut.
    pub is_partitioned: bool,
    /// The groups of servers that can reach each other, largest first.
    pub components: Vec<NodeSet>,
    /// The links between servers that are blocked in only one direction, if there are any.
    pub one_way: Option<OneWay>,
}

impl Connectivity {
    fn new(at: Time, blocked: &sim::BlockedLinks, servers: NodeSet) -> Self {
        let mut components = blocked.components(servers);
        machine::sort_by_key(&mut components, |component| std::cmp::Reverse(component.len()));
        let one_way = one_way_links(blocked, servers);
        Self { at, is_partitioned: blocked.any(), components, one_way }
    }
}

/// The links between servers that are blocked in only one direction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OneWay {
    /// Exactly the messages from the first set to the second are blocked.
    Only(NodeSet, NodeSet),
    /// The blocked links have another shape.
    Mixed,
}

/// Returns the links between `servers` that are blocked in only one direction, if there are any.
fn one_way_links(blocked: &sim::BlockedLinks, servers: NodeSet) -> Option<OneWay> {
    let (mut senders, mut receivers) = (NodeSet::default(), NodeSet::default());
    let (mut count, mut has_one_way) = (0, false);
    for from in servers.iter() {
        for to in servers.iter().filter(|to| blocked.is_blocked(from, *to)) {
            senders.insert(from);
            receivers.insert(to);
            count += 1;
            has_one_way |= !blocked.is_blocked(to, from);
        }
    }
    let is_uniform = count == senders.len() * receivers.len();
    has_one_way.then_some(if is_uniform { OneWay::Only(senders, receivers) } else { OneWay::Mixed })
}
