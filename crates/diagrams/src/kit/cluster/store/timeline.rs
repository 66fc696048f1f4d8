//! `ObservableStore` for PNUTS, which provides per-record timeline consistency.

use super::{Broken, Face, Kept, Kind, Role, Servers, Watched, What, Write};
use crate::kit::cluster::words;
use machine::{NodeId, NodeSet};
use protocols::store::client::{Key, Op, OpId};
use protocols::store::pnuts::{Disk, Note, Peer, State, Timeline, Version};

/// The version of each record that all replicas must reach.
type Versions = Vec<(Key, Version)>;

/// Records that are looked at.
const KEYS: Key = 64;

/// The version that a disk has of a record.
fn version(disk: &Disk, key: Key) -> Version {
    disk.record(key).map_or(0, |record| record.version)
}

impl Watched for Timeline {
    type Ghost = ();
    type Goal = Versions;

    fn ghost(&self) {}

    fn observe(&self, (): &mut (), _: &Servers<'_, Self>, _: NodeId) -> Vec<Broken> {
        Vec::new()
    }

    fn goal(&self, servers: &Servers<'_, Self>) -> Versions {
        let all = || NodeSet::first(self.servers.into()).iter().filter_map(servers);
        let newest = |key| all().map(|state| version(state.disk(), key)).max().unwrap_or(0);
        (0..KEYS).map(|key| (key, newest(key))).filter(|(_, version)| *version > 0).collect()
    }

    fn reached(&self, goal: &Versions, servers: &Servers<'_, Self>) -> bool {
        let mut all = NodeSet::first(self.servers.into()).iter().filter_map(servers);
        all.all(|state| goal.iter().all(|(key, wanted)| version(state.disk(), *key) >= *wanted))
    }

    /// Returns true if the record includes the write. The record's master orders all writes, so
    /// every later version was written with knowledge of it.
    fn holds((): &(), kept: Kept<'_, Self>, (id, key, _): Write) -> bool {
        let disk = match kept {
            Kept::Up(state) => state.disk(),
            Kept::Down(disk) => disk,
        };
        disk.record(key).is_some_and(|record| record.has_executed(id))
    }

    fn face(state: &State) -> Face {
        let Some(record) = state.disk().record(0) else { return Face::default() };
        let version = format!("version {} of {}", record.version, record.master);
        let (value, about) = (record.value, "counted by the record's master");
        Face { role: Role::Peer, holds: true, value, siblings: 1, version, about, apart: "" }
    }

    fn tell(note: &Note) -> Option<What> {
        match note {
            Note::HandedOver { key, to } => {
                Some(What::Said(format!("hands {} over to {to}, its new master", words::key(*key))))
            }
            Note::Refused(_) => None,
        }
    }

    fn kind(peer: &Peer) -> Kind {
        match peer {
            Peer::Update(..) => Kind::Append,
            Peer::Versions(_) => Kind::Gossip,
            Peer::Forward { op: Op::Read(_), .. } => Kind::Read,
            Peer::Forward { .. } => Kind::Write,
            Peer::Outcome(..) => Kind::Answer,
        }
    }

    fn operation(peer: &Peer) -> Option<OpId> {
        match peer {
            Peer::Forward { id, .. } | Peer::Outcome(id, ..) => Some(*id),
            _ => None,
        }
    }

    fn describe(peer: &Peer) -> String {
        match peer {
            Peer::Update(key, record) => {
                format!(
                    "update {}, version {}",
                    words::register(*key, record.value),
                    record.version
                )
            }
            Peer::Versions(_) => "compare versions".to_owned(),
            Peer::Forward { op, .. } => format!("{} for a client", words::op(*op)),
            Peer::Outcome(_, outcome, _) => words::outcome(*outcome),
        }
    }
}
