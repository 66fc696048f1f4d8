//! The record of a cluster's run, which grows while the run is simulated.
//!
//! The record may reach beyond the playhead, so views read it up to a time `now`. When the run's
//! inputs change, it is *rewound*: cut back to an earlier checkpoint, and written again from there.

mod requests;
mod writer;

use consistency::analysis::evidence::{Event, Ledger};
use figure::CueKind;
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::Bit;
use protocols::store::client::{ClientNote, Key, OpId, Value};
use protocols::store::lock::Epoch;
use protocols::store::modes::Mode;
use protocols::store::modes::breaker::CallOutcome;
use protocols::store::raft::AdminNote;
use protocols::store::reason::Reason;
use protocols::store::register::Forgery;

pub use requests::{Circumstance, Failure, Hop, Origin, Silence};
pub(super) use writer::CHECK_INTERVAL;
pub use writer::{HISTORY_MAX, RecordWriter};

/// A logged message of a store.
pub type LoggedMessage = diagram_kit::message_log::LoggedMessage<super::Purpose>;

/// The data that checks and views need from a cluster's run, in time order.
#[derive(Clone, Debug, Default)]
pub struct Record {
    /// The values of each read that returned several siblings (concurrent values).
    pub siblings: Vec<(OpId, [Value; 4])>,
    /// The time of each read whose replies included a forgery, and the threat that it posed.
    pub forgeries: Vec<(Time, Forgery)>,
    /// The clients' invocations and returns.
    pub history: Vec<(Time, ClientNote)>,
    /// The messages of a script. Those of steady traffic are logged only if the diagram asks for it.
    pub messages: diagram_kit::message_log::MessageLog<super::Purpose>,
    /// The time at which a replica first shows the value of each write.
    pub first_stores: Vec<(Time, OpId)>,
    /// The time of the write that stores the value with which the episode starts, if there is one.
    pub initial_write: Option<Time>,
    /// All other events, such as crashes and elections.
    pub events: Vec<RecordedEvent>,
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
    /// The end and the circumstance of each failed attempt that has a recorded one.
    failures: Vec<(Time, OpId, Failure)>,
    /// The end and the origin of each read whose server has reported one.
    origins: Vec<(Time, OpId, Origin)>,
    /// The time and the server of each attempt of a request.
    receivers: Vec<(Time, OpId, NodeId)>,
    /// The servers' reasons about writes and elections. The first execution of a write represents
    /// those of the other replicas at the same log index.
    pub reasons: Vec<(Time, NodeId, Reason)>,
    /// The time of each acknowledged write, and the number of appends that had carried writes by
    /// then. It is empty for a store that does not report its appends.
    pub appends: Vec<(Time, u32)>,
    /// The time of the first lost or held message, crash or pause. Until then, silence means slowness.
    pub first_fault: Option<Time>,
    /// The first violation of each invariant, with the server whose step has caused it.
    pub violations: Vec<(Time, NodeId, InvariantViolation)>,
    /// The number of times that the record was rewound. An incremental analysis starts again when
    /// this changes.
    pub rewinds: u32,
}

impl Record {
    /// Returns the circumstance of the request `id`, which failed at the time `ended`.
    pub fn failure(&self, id: OpId, ended: Time) -> Option<Failure> {
        requests::find(&self.failures, id, ended)
    }

    /// Returns the circumstance of the latest failed attempt of the request `id`.
    pub fn failed_attempt(&self, id: OpId) -> Option<Failure> {
        self.failures.iter().rfind(|(_, failed, _)| *failed == id).map(|&(.., failure)| failure)
    }

    /// Returns the origin of the value that the read `id` returned at the time `ended`.
    pub fn origin(&self, id: OpId, ended: Time) -> Option<Origin> {
        requests::find(&self.origins, id, ended)
    }

    /// Returns the server of the request `id`, which began at the time `invoked`.
    pub fn receiver(&self, id: OpId, invoked: Time) -> Option<NodeId> {
        requests::find(&self.receivers, id, invoked)
    }

    /// Returns the server of a client's latest request up to `now`.
    pub fn latest_receiver(&self, client: NodeId, now: Time) -> Option<NodeId> {
        let past = &self.receivers[..self.receivers.partition_point(|it| it.0 <= now)];
        past.iter().rfind(|(_, id, _)| id.client == client).map(|&(.., server)| server)
    }

    /// Returns the start, the sender and the receiver of each hold that applies just before `at`.
    pub fn holds_before(&self, at: Time) -> Vec<(Time, NodeId, NodeId)> {
        let mut holds = Vec::new();
        for event in self.events.iter().take_while(|event| event.at < at) {
            match event.kind {
                EventKind::Held(to) => holds.push((event.at, event.node, to)),
                EventKind::Released(to) => holds.retain(|it| (it.1, it.2) != (event.node, to)),
                _ => {}
            }
        }
        holds
    }

    /// Returns the reasons between two times, including both.
    pub fn reasons_during(&self, from: Time, to: Time) -> &[(Time, NodeId, Reason)] {
        let later = &self.reasons[self.reasons.partition_point(|it| it.0 < from)..];
        &later[..later.partition_point(|it| it.0 <= to)]
    }

    /// Returns the last deletion of an expired key between two times, including both.
    pub fn expiry(&self, key: Key, from: Time, to: Time) -> Option<&RecordedEvent> {
        let past = &self.events[..self.events.partition_point(|event| event.at <= to)];
        let mut period = past.iter().rev().take_while(|event| event.at >= from);
        period.find(|event| event.kind == EventKind::Expired(key))
    }

    /// Returns the ledger of the lease and vote events up to `now`.
    pub fn evidence_at(&self, now: Time) -> Ledger {
        Ledger::from_events(&self.evidence[..self.evidence.partition_point(|(at, _)| *at <= now)])
    }

    /// Returns the connectivity that holds at the time `at`.
    pub fn connectivity_at(&self, at: Time) -> Option<&Connectivity> {
        self.connectivity_changes.iter().rfind(|change| change.at <= at)
    }

    /// Returns the periods in which a process was paused or down, truncated at `now`.
    pub fn outages(&self, now: Time) -> Vec<Outage> {
        let mut outages: Vec<Outage> = Vec::new();
        for event in self.events.iter().take_while(|event| event.at <= now) {
            let stops = matches!(event.kind, EventKind::Crashed | EventKind::Paused);
            let continues = matches!(event.kind, EventKind::Restarted(_) | EventKind::Resumed);
            // An outage lasts until `now`, unless an event ends it. A crash ends a pause.
            let is_open = |outage: &&mut Outage| outage.node == event.node && outage.to == now;
            if (stops || continues)
                && let Some(open) = outages.iter_mut().rfind(is_open)
            {
                open.to = event.at;
            }
            if stops {
                let is_crash = event.kind == EventKind::Crashed;
                outages.push(Outage { node: event.node, from: event.at, to: now, is_crash });
            }
        }
        outages
    }
}

/// A period in which a process was paused or down.
#[derive(Clone, Copy, Debug)]
pub struct Outage {
    /// The process.
    pub node: NodeId,
    /// The start of the period.
    pub from: Time,
    /// The end of the period.
    pub to: Time,
    /// True for a crash, and false for a pause.
    pub is_crash: bool,
}

impl Outage {
    /// Returns true if this outage kept `node` from running at the time `at`.
    pub fn covers(&self, node: NodeId, at: Time) -> bool {
        self.node == node && (self.from..self.to).contains(&at)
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
    /// The blocked links, or `None` before the first change.
    pub blocked: Option<sim::BlockedLinks>,
}

/// The links between servers that are blocked in only one direction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OneWay {
    /// Exactly the messages from the first set to the second are blocked.
    Only(NodeSet, NodeSet),
    /// The blocked links have another shape.
    Mixed,
}

/// An event that only one store has. The store supplies its wording, so a page contains the
/// messages of its own stores only.
#[derive(Clone, Copy, Debug)]
pub struct Notice {
    /// The kind of cue that narrates the event.
    pub kind: CueKind,
    /// The event's numbers, keys and server ids.
    pub values: [u32; 2],
    wording: Wording,
}

/// A function that describes an event in a whole message, given its server's name and its values.
type Wording = fn(&str, [u32; 2]) -> String;

impl Notice {
    /// Creates an event from its kind, its values and their wording.
    pub fn new(kind: CueKind, values: [u32; 2], wording: Wording) -> Self {
        Self { kind, values, wording }
    }

    /// Describes the event, which happened at the server `name`.
    pub fn describe(self, name: &str) -> String {
        (self.wording)(name, self.values)
    }
}

/// The wording follows from the kind.
impl PartialEq for Notice {
    fn eq(&self, other: &Self) -> bool {
        (self.kind, self.values) == (other.kind, other.values)
    }
}

impl Eq for Notice {}

/// An event at one process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedEvent {
    /// The time of the event.
    pub at: Time,
    /// The process at which the event happened.
    pub node: NodeId,
    /// The kind of event.
    pub kind: EventKind,
}

/// The kinds of event that are reported to the reader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// The process crashed.
    Crashed,
    /// The process restarted. The flag is true if its disk was lost.
    Restarted(bool),
    /// The process was paused.
    Paused,
    /// The process resumed.
    Resumed,
    /// The network began to hold the process's messages to this receiver.
    Held(NodeId),
    /// The network released the process's messages to this receiver.
    Released(NodeId),
    /// The server became a candidate in this term.
    StartedElection(u32),
    /// The server won the election of this term.
    BecameLeader(u32),
    /// The leader stepped down.
    SteppedDown,
    /// The leader stepped down, because this server has this higher term.
    Deposed(NodeId, u32),
    /// The server answered a read with several siblings.
    Siblings(OpId, [Value; 4]),
    /// The server chose a read's value from replies that include a forgery.
    ReadForgery(Forgery),
    /// A link was cut or healed.
    ConnectivityChanged,
    /// The server changed its mode, based on the set of servers that it had recently heard from.
    ModeChanged(Mode, NodeSet),
    /// The service with this index in front of the server changed its mode, based on the outcomes
    /// of its calls.
    ServiceModeChanged(u8, Mode),
    /// A call through the services in front of the server had this outcome.
    Called(CallOutcome),
    /// The server removed entries from the end of its log.
    Truncated(Notice),
    /// The server decided this value in a consensus protocol.
    Decided(Bit),
    /// The storage rejected this fencing token, which came with this request.
    Fenced(Epoch, OpId),
    /// The server deleted this key, because its value had expired.
    Expired(Key),
    /// The controller recorded this in-sync set.
    InSync(NodeSet),
    /// The server took a step of a membership change or a leadership transfer.
    Admin(AdminNote),
    /// Any other event that is worth describing to the reader.
    Notable(Notice),
    /// A routine event, such as a read repair. It is a minor line in the event log.
    Routine(Notice),
}

impl EventKind {
    /// Returns the last index of the snapshot that the server has installed, if that is the event.
    pub fn installed_snapshot(&self) -> Option<u32> {
        let Self::Notable(notice) = self else { return None };
        (notice.kind == CueKind::Snapshot).then_some(notice.values[0])
    }

    /// Returns true if the event is a minor line in the event log.
    pub fn is_minor(&self) -> bool {
        match self {
            // One fault makes each server suspect several others, which would bury the requests.
            Self::Notable(notice) => notice.kind == CueKind::Suspicion,
            _ => matches!(self, Self::Siblings(..) | Self::Called(_) | Self::Routine(_)),
        }
    }

    /// Returns the kind of the event's cue, if the narration may quote its line from the event log.
    pub fn notable_kind(&self) -> Option<CueKind> {
        Some(match self {
            Self::Truncated(notice) | Self::Notable(notice) => notice.kind,
            Self::Decided(_) => CueKind::Decision,
            Self::Fenced(..) => CueKind::TokenRejected,
            Self::Expired(_) => CueKind::Expiry,
            Self::InSync(_) => CueKind::InSyncSet,
            Self::Admin(_) => CueKind::Administration,
            _ => return None,
        })
    }
}
