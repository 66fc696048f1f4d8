//! `ObservableStore` for the register of Attiya, Bar-Noy and Dolev (ABD).

mod sketch;
mod trace;

use super::{
    Design, InvariantInfo, InvariantViolation, MessageKind, Notice, ObservableStore, SHOWN_KEY,
    ServerData, ServerView, Servers, StoreEvent, Write,
};
use crate::cluster::text;
use figure::CueKind;
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::store::client::{Key, Op, OpId};
use protocols::store::register::invariants::{ANSWERS_ARE_STORED, Invariant, NOTHING_FORGED};
use protocols::store::register::{Abd, Note, PeerMessage, State, VersionedValue};

const CHECKED: [&Invariant; 2] = [&ANSWERS_ARE_STORED, &NOTHING_FORGED];

static INVARIANTS: [InvariantInfo; 2] = [
    InvariantInfo::of(
        CHECKED[0],
        tr!(const "Answers are stored"),
        tr!(const "A write quorum holds every acknowledged or returned value, or a newer one."),
    ),
    InvariantInfo::of(
        CHECKED[1],
        tr!(const "Nothing forged"),
        tr!(const "No operation returns or stores a value that nobody wrote."),
    ),
];

fn describe_violation(invariant: &Invariant) -> &'static str {
    if invariant.id == NOTHING_FORGED.id {
        tr!("A replica accepted a value forged by Byzantine nodes")
    } else {
        tr!("Too few replicas hold a value that was acknowledged or returned")
    }
}

/// The number of versions that are remembered. An older write is never reported as lost.
const VERSIONS_MAX: usize = 256;

/// Returns the state of each server, or `None` if it is down, in the form that the invariants take.
fn server_states<'a>(abd: &Abd, servers: &Servers<'a, Abd>) -> Vec<Option<&'a State>> {
    NodeSet::first(abd.servers.into()).iter().map(servers).collect()
}

/// Returns the newest value of each key among the running servers.
fn newest(abd: &Abd, servers: &Servers<'_, Abd>) -> Vec<(Key, VersionedValue)> {
    let mut newest: Vec<(Key, VersionedValue)> = Vec::new();
    for state in server_states(abd, servers).into_iter().flatten() {
        for (key, stored) in state.keys().map(|key| (key, state.versioned_value(key))) {
            match newest.iter_mut().find(|(other, _)| *other == key) {
                Some((_, seen)) => *seen = stored.max(*seen),
                None => newest.push((key, stored)),
            }
        }
    }
    newest
}

impl ObservableStore for Abd {
    /// The version of each recently written value.
    type Ghost = Vec<(Key, VersionedValue)>;
    type Goal = Vec<(Key, VersionedValue)>;

    fn invariants(&self) -> &'static [InvariantInfo] {
        &INVARIANTS
    }

    fn design(&self) -> Design {
        Design { has_forger: self.has_forger(), ..Design::default() }
    }

    fn ghost(&self) -> Vec<(Key, VersionedValue)> {
        Vec::new()
    }

    fn check_invariants(
        &self,
        ghost: &mut Vec<(Key, VersionedValue)>,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<InvariantViolation> {
        let Some(state) = servers(node) else { return Vec::new() };
        // Remember the version of each value, so that `holds_write` can look it up.
        for stored in state.keys().map(|key| (key, state.versioned_value(key))) {
            if !ghost.iter().rev().any(|seen| *seen == stored) {
                if ghost.len() == VERSIONS_MAX {
                    ghost.remove(0);
                }
                ghost.push(stored);
            }
        }
        let servers = server_states(self, servers);
        let violated =
            CHECKED.into_iter().filter(|invariant| (invariant.check)(self, &servers).is_some());
        let violation = |invariant: &Invariant| InvariantViolation {
            id: invariant.id,
            why: describe_violation(invariant).to_owned(),
        };
        violated.map(violation).collect()
    }

    /// Returns true if the server has the write's version or a higher one, or if the ghost does not
    /// remember the write.
    fn holds_write(
        ghost: &Vec<(Key, VersionedValue)>,
        data: ServerData<'_, Self>,
        (_, key, value): Write,
    ) -> bool {
        let written = ghost.iter().find(|(other, stored)| (*other, stored.value) == (key, value));
        let Some((_, written)) = written else { return true };
        let stored = match data {
            ServerData::Up(state) => state.versioned_value(key),
            ServerData::Down(disk) => disk.versioned_value(key),
        };
        stored.version >= written.version
    }

    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> Vec<(Key, VersionedValue)> {
        newest(self, servers)
    }

    fn has_converged(
        &self,
        goal: &Vec<(Key, VersionedValue)>,
        servers: &Servers<'_, Self>,
    ) -> bool {
        let has_reached_goal =
            |state: &State| goal.iter().all(|(key, stored)| state.versioned_value(*key) >= *stored);
        server_states(self, servers).into_iter().flatten().all(has_reached_goal)
    }

    fn server_view(state: &State) -> ServerView {
        let stored = state.versioned_value(SHOWN_KEY);
        let version = if stored == VersionedValue::default() {
            String::new()
        } else {
            stored.version.to_string()
        };
        let version_help = tr!("the sequence number and the writer; the higher version is newer");
        ServerView { version, version_help, ..ServerView::holding(stored.value) }
    }

    fn event_kind(note: &Note) -> Option<StoreEvent> {
        Some(StoreEvent::Notable(match note {
            Note::ReadForgery(forgery) => return Some(StoreEvent::ReadForgery(*forgery)),
            Note::Refused(_) => Notice::new(CueKind::SingleWriter, [0; 2], |name, _| {
                tr!("{name} refuses a write: only one replica accepts writes")
            }),
            Note::WritesBack { copy, .. } => {
                Notice::new(CueKind::WriteBack, [copy.value, 0], |name, [value, _]| {
                    tr!("{name} writes back {value} before it replies", value = text::value(value))
                })
            }
            Note::Inconclusive(_) => Notice::new(CueKind::Inconclusive, [0; 2], |name, _| {
                tr!("{name} finds no value that enough replicas confirm")
            }),
        }))
    }

    fn message_kind(message: &PeerMessage) -> MessageKind {
        match message {
            PeerMessage::Query { .. } => MessageKind::Query,
            PeerMessage::Answer { .. } => MessageKind::Vote,
            PeerMessage::Store { .. } => MessageKind::Append,
            PeerMessage::Stored { .. } => MessageKind::Ack,
        }
    }

    fn operation(message: &PeerMessage) -> Option<OpId> {
        match message {
            PeerMessage::Query { op, .. }
            | PeerMessage::Answer { op, .. }
            | PeerMessage::Store { op, .. }
            | PeerMessage::Stored { op, .. } => Some(*op),
        }
    }

    fn message_label(message: &PeerMessage) -> String {
        match message {
            PeerMessage::Query { key, .. } => text::request_label(Op::Read(*key)),
            PeerMessage::Answer { copy, .. } => text::value_label(copy.value),
            PeerMessage::Store { key, copy, .. } => text::store_label(*key, copy.value),
            PeerMessage::Stored { .. } => tr!("stored").to_owned(),
        }
    }

    fn describe_message(message: &PeerMessage) -> String {
        match message {
            PeerMessage::Query { key, .. } => tr!("query {key}", key = text::key(*key)),
            PeerMessage::Answer { copy, .. } => tr!("has {value}", value = text::value(copy.value)),
            PeerMessage::Store { key, copy, .. } => {
                tr!("store {value}", value = text::register(*key, copy.value))
            }
            PeerMessage::Stored { .. } => tr!("stored").to_owned(),
        }
    }
}
