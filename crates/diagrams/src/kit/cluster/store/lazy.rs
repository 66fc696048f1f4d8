//! `ObservableStore` for lazy replication.

use super::{Broken, Face, Kept, Kind, Role, Rule, Servers, Watched, What, Write};
use crate::kit::cluster::words;
use machine::{NodeId, NodeSet};
use protocols::store::client::Key;
use protocols::store::lazy::invariants::{CAUSES_FIRST, Ghost, LATER_WINS, NEVER_BACK};
use protocols::store::lazy::{Lazy, Note, Peer, Stamp, State};
use scene::number;

static RULES: [Rule; 3] = [Rule::of(&CAUSES_FIRST), Rule::of(&LATER_WINS), Rule::of(&NEVER_BACK)];

impl Watched for Lazy {
    type Ghost = Ghost;
    /// The latest timestamps, by key.
    type Goal = Vec<(Key, Stamp)>;

    fn rules(&self) -> &'static [Rule] {
        &RULES
    }

    fn ghost(&self) -> Ghost {
        Ghost::default()
    }

    fn observe(&self, ghost: &mut Ghost, servers: &Servers<'_, Self>, node: NodeId) -> Vec<Broken> {
        let Some(state) = servers(node) else { return Vec::new() };
        let fallen = ghost.observe(self, (node, state)).into_iter();
        fallen.map(|(id, why)| Broken { id, why }).collect()
    }

    fn goal(&self, servers: &Servers<'_, Self>) -> Vec<(Key, Stamp)> {
        let all = NodeSet::first(self.servers.into()).iter().filter_map(servers);
        all.flat_map(State::entries).map(|entry| (entry.key, entry.stamp)).collect()
    }

    fn reached(&self, goal: &Vec<(Key, Stamp)>, servers: &Servers<'_, Self>) -> bool {
        let has = |state: &State, (key, stamp): &(Key, Stamp)| {
            state.entry(*key).is_some_and(|entry| entry.stamp >= *stamp)
        };
        let mut all = NodeSet::first(self.servers.into()).iter().filter_map(servers);
        all.all(|state| goal.iter().all(|one| has(state, one)))
    }

    /// Always returns true. A later timestamp replaces a write by design, and the invariants check
    /// the timestamps.
    fn holds(_: &Ghost, _: Kept<'_, Self>, _: Write) -> bool {
        true
    }

    fn face(state: &State) -> Face {
        let Some(entry) = state.entry(0) else { return Face { holds: true, ..Face::default() } };
        let version =
            format!("{} s, {}", number::seconds(entry.stamp.time.as_us(), 2), entry.stamp.writer);
        let about = "its timestamp: of two values the later wins";
        let value = entry.value;
        Face { role: Role::Peer, holds: true, value, siblings: 1, version, about, apart: "" }
    }

    fn tell(note: &Note) -> Option<What> {
        Some(What::Said(format!("deletes {}, whose time is over", words::key(*note))))
    }

    fn kind(peer: &Peer) -> Kind {
        if peer.compares { Kind::Gossip } else { Kind::Append }
    }

    fn describe(peer: &Peer) -> String {
        let one = |entry: &protocols::store::lazy::Entry| words::register(entry.key, entry.value);
        let all = peer.entries.iter().map(one).collect::<Vec<_>>().join(", ");
        if peer.compares { all + "; and you?" } else { all }
    }
}
