//! The events that a store's servers report.

use figure::CueKind;
use machine::{NodeId, NodeSet};
use protocols::consensus::Bit;
use protocols::store::client::{Key, OpId};
use protocols::store::lock::Epoch;
use protocols::store::modes::Mode;
use protocols::store::modes::breaker::CallOutcome;
use protocols::store::raft::AdminNote;
use protocols::store::register::Forgery;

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

/// The events of a server that are reported to the reader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StoreEvent {
    /// The server became a candidate in this term.
    StartedElection(u32),
    /// The server won the election of this term.
    BecameLeader(u32),
    /// The leader stepped down.
    SteppedDown,
    /// The leader stepped down, because this server has this higher term.
    Deposed(NodeId, u32),
    /// The server chose a read's value from replies that include a forgery.
    ReadForgery(Forgery),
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

impl StoreEvent {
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
            _ => matches!(self, Self::Called(_) | Self::Routine(_)),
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
