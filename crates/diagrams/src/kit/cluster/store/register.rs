//! `ObservableStore` for the register of Attiya, Bar-Noy and Dolev (ABD).

use super::{Broken, Face, Kept, Kind, Role, Rule, Servers, Watched, What, Write};
use crate::kit::cluster::words;
use machine::{NodeId, NodeSet};
use protocols::store::client::{Key, OpId};
use protocols::store::register::invariants::{ANSWERS_ARE_STORED, Invariant, NOTHING_FORGED};
use protocols::store::register::{Abd, Copy, Note, Peer, State};

const CHECKED: [&Invariant; 2] = [&ANSWERS_ARE_STORED, &NOTHING_FORGED];

static RULES: [Rule; 2] = [Rule::of(CHECKED[0]), Rule::of(CHECKED[1])];

/// What has happened where an invariant fell.
fn why(fallen: &Invariant) -> &'static str {
    if fallen.id == NOTHING_FORGED.id {
        "A replica believed liars"
    } else {
        "A value was returned that fewer replicas hold"
    }
}

/// Copies remembered; an older write is not called lost.
const COPIES_MAX: usize = 256;

/// The servers, as the invariants want to see them.
fn all<'a>(abd: &Abd, servers: &Servers<'a, Abd>) -> Vec<Option<&'a State>> {
    NodeSet::first(abd.servers.into()).iter().map(servers).collect()
}

/// The newest copies of a moment, by key.
fn newest(abd: &Abd, servers: &Servers<'_, Abd>) -> Vec<(Key, Copy)> {
    let mut newest: Vec<(Key, Copy)> = Vec::new();
    for state in all(abd, servers).into_iter().flatten() {
        for (key, copy) in state.keys().map(|key| (key, state.copy(key))) {
            match newest.iter_mut().find(|(of, _)| *of == key) {
                Some((_, known)) => *known = copy.max(*known),
                None => newest.push((key, copy)),
            }
        }
    }
    newest
}

impl Watched for Abd {
    /// The version of each recently written value.
    type Ghost = Vec<(Key, Copy)>;
    type Goal = Vec<(Key, Copy)>;

    fn rules(&self) -> &'static [Rule] {
        &RULES
    }

    fn ghost(&self) -> Vec<(Key, Copy)> {
        Vec::new()
    }

    fn observe(
        &self,
        ghost: &mut Vec<(Key, Copy)>,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<Broken> {
        let Some(state) = servers(node) else { return Vec::new() };
        for copy in state.keys().map(|key| (key, state.copy(key))) {
            if !ghost.iter().rev().any(|known| *known == copy) {
                if ghost.len() == COPIES_MAX {
                    ghost.remove(0);
                }
                ghost.push(copy);
            }
        }
        let servers = all(self, servers);
        let broken = |it: &&&Invariant| (it.falls)(self, &servers).is_some();
        let said = |it: &&Invariant| Broken { id: it.id, why: why(it).to_owned() };
        CHECKED.iter().filter(broken).map(said).collect()
    }

    fn holds(ghost: &Vec<(Key, Copy)>, kept: Kept<'_, Self>, (_, key, value): Write) -> bool {
        let written = ghost.iter().find(|(of, copy)| (*of, copy.value) == (key, value));
        let Some((_, written)) = written else { return true };
        let copy = match kept {
            Kept::Up(state) => state.copy(key),
            Kept::Down(disk) => disk.copy(key),
        };
        copy.version >= written.version
    }

    fn goal(&self, servers: &Servers<'_, Self>) -> Vec<(Key, Copy)> {
        newest(self, servers)
    }

    fn reached(&self, goal: &Vec<(Key, Copy)>, servers: &Servers<'_, Self>) -> bool {
        let has = |state: &State| goal.iter().all(|(key, copy)| state.copy(*key) >= *copy);
        all(self, servers).into_iter().flatten().all(has)
    }

    fn face(state: &State) -> Face {
        let copy = state.copy(0);
        let version =
            if copy == Copy::default() { String::new() } else { copy.version.to_string() };
        let (value, about) =
            (copy.value, "its number and writer: of two values the higher is newer");
        Face { role: Role::Peer, holds: true, value, siblings: 1, version, about, apart: "" }
    }

    fn tell(note: &Note) -> Option<What> {
        Some(What::Said(match note {
            Note::Refused(_) => "refuses a write: only one replica takes them".to_owned(),
            Note::WritesBack { copy, .. } => format!("stores {} before it answers", copy.value),
            Note::Doubts(_) => "can believe no answer".to_owned(),
        }))
    }

    fn kind(peer: &Peer) -> Kind {
        match peer {
            Peer::Query { .. } => Kind::Ask,
            Peer::Answer { .. } => Kind::Vote,
            Peer::Store { .. } => Kind::Append,
            Peer::Stored { .. } => Kind::Ack,
        }
    }

    fn operation(peer: &Peer) -> Option<OpId> {
        match peer {
            Peer::Query { op, .. }
            | Peer::Answer { op, .. }
            | Peer::Store { op, .. }
            | Peer::Stored { op, .. } => Some(*op),
        }
    }

    fn describe(peer: &Peer) -> String {
        match peer {
            Peer::Query { key, .. } => format!("which {} do you hold?", words::key(*key)),
            Peer::Answer { copy, .. } => format!("has {}", copy.value),
            Peer::Store { key, copy, .. } => format!("store {}", words::register(*key, copy.value)),
            Peer::Stored { .. } => "stored".to_owned(),
        }
    }
}
