//! `ObservableStore` for lazy replication.

mod sketch;
mod trace;

use super::{
    Design, InvariantInfo, InvariantViolation, MessageKind, ObservableStore, SHOWN_KEY, ServerData,
    ServerView, Servers, StoreEvent, Write,
};
use crate::cluster::text;
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::store::client::{Key, OpId, Value};
use protocols::store::lazy::invariants::{CAUSAL_ORDER, Ghost, LASTING_DELETIONS, TIMESTAMP_ORDER};
use protocols::store::lazy::{LazyReplication, Note, PeerMessage, Stamp, State};
use scene::number;
use std::collections::{BTreeMap, VecDeque};

static INVARIANTS: [InvariantInfo; 3] = [
    InvariantInfo::of(
        &CAUSAL_ORDER,
        tr!(const "causal order"),
        tr!(const "A server that shows a value has all that its writer had seen."),
    ),
    InvariantInfo::of(
        &TIMESTAMP_ORDER,
        tr!(const "order of timestamps"),
        tr!(const "A write that begins after another was acknowledged has a later timestamp."),
    ),
    InvariantInfo::of(
        &LASTING_DELETIONS,
        tr!(const "lasting deletions"),
        tr!(const "A server never goes back to a value that it has replaced or deleted."),
    ),
];

fn describe_violation(id: &str, node: NodeId) -> String {
    let name = text::server(node.0);
    if id == CAUSAL_ORDER.id {
        tr!("{name} shows a value without its cause")
    } else if id == TIMESTAMP_ORDER.id {
        tr!("{name} gives a write a lower timestamp than an acknowledged write has")
    } else {
        tr!("{name} shows a replaced or deleted value again")
    }
}

/// The number of writes that are remembered. An older write is never reported as lost.
const LINEAGE_MAX: usize = 1024;

/// The history variables that detect lost writes.
#[derive(Clone, Default)]
pub struct Lineage {
    /// The value of each recent write and the value that it replaced, newest first.
    writes: VecDeque<(Value, Value)>,
    /// The last recorded write, by server and client.
    recorded: BTreeMap<(NodeId, NodeId), OpId>,
}

impl Lineage {
    /// Records the writes that a server has accepted in its last step.
    fn observe(&mut self, node: NodeId, state: &State) {
        for (id, value, replaced) in state.last_writes() {
            if self.recorded.insert((node, id.client), id) != Some(id) {
                self.writes.push_front((value, replaced));
            }
        }
        self.writes.truncate(LINEAGE_MAX);
    }

    /// Returns true if `value` is `ancestor` or has replaced it through a chain of writes, or if
    /// `ancestor` is not remembered.
    fn descends(&self, mut value: Value, ancestor: Value) -> bool {
        for &(written, replaced) in &self.writes {
            if written == ancestor {
                return value == ancestor;
            }
            if written == value {
                value = replaced;
            }
        }
        true
    }
}

/// A store with a consistency level is checked for lost writes. Without a level, commit wait orders
/// the writes, and the invariants are checked instead.
impl ObservableStore for LazyReplication {
    type Ghost = (Ghost, Lineage);
    /// The latest timestamps, by key.
    type Goal = Vec<(Key, Stamp)>;

    fn invariants(&self) -> &'static [InvariantInfo] {
        if self.level.is_some() { &[] } else { &INVARIANTS }
    }

    fn ghost(&self) -> Self::Ghost {
        (Ghost::default(), Lineage::default())
    }

    fn check_invariants(
        &self,
        (ghost, lineage): &mut Self::Ghost,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<InvariantViolation> {
        let Some(state) = servers(node) else { return Vec::new() };
        if self.level.is_some() {
            lineage.observe(node, state);
            return Vec::new();
        }
        let violations = ghost.observe(self, (node, state)).into_iter();
        violations
            .map(|(id, _)| InvariantViolation { id, why: describe_violation(id, node) })
            .collect()
    }

    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> Vec<(Key, Stamp)> {
        let running = NodeSet::first(self.servers.into()).iter().filter_map(servers);
        running.flat_map(State::entries).map(|entry| (entry.key, entry.stamp)).collect()
    }

    fn has_converged(&self, goal: &Vec<(Key, Stamp)>, servers: &Servers<'_, Self>) -> bool {
        let has_reached = |state: &State, (key, stamp): &(Key, Stamp)| {
            state.entry(*key).is_some_and(|entry| entry.stamp >= *stamp)
        };
        let mut running = NodeSet::first(self.servers.into()).iter().filter_map(servers);
        running.all(|state| goal.iter().all(|version| has_reached(state, version)))
    }

    fn holds_write(
        (_, lineage): &Self::Ghost,
        data: ServerData<'_, Self>,
        (_, key, value): Write,
    ) -> bool {
        let (ServerData::Up(state) | ServerData::Down(state)) = data;
        lineage.descends(state.value(key), value)
    }

    fn design(&self) -> Design {
        Design { discards_concurrent_writes: self.level.is_some(), ..Design::default() }
    }

    fn server_view(state: &State) -> ServerView {
        let Some(entry) = state.entry(SHOWN_KEY) else {
            return ServerView { has_value: true, ..ServerView::default() };
        };
        let version = format!(
            "{} s, {}",
            number::seconds(entry.stamp.time.as_us(), 2),
            text::server(entry.stamp.writer.0)
        );
        let version_help = tr!("the timestamp of the write; the later write wins");
        ServerView { version, version_help, ..ServerView::holding(entry.value) }
    }

    fn event_kind(expired_key: &Note) -> Option<StoreEvent> {
        Some(StoreEvent::Expired(*expired_key))
    }

    fn fact(expired_key: &Note) -> Option<figure::Fact> {
        Some(figure::Fact::new(figure::FactKind::Delete).with("key", text::key(*expired_key)))
    }

    fn message_kind(message: &PeerMessage) -> MessageKind {
        if message.wants_reply { MessageKind::Gossip } else { MessageKind::Append }
    }

    fn message_label(message: &PeerMessage) -> String {
        match &message.entries[..] {
            _ if message.wants_reply => tr!("compare values").to_owned(),
            [only] => text::store_label(only.key, only.value),
            entries => tr!("store {count} value" | "store {count} values" % entries.len()),
        }
    }

    fn describe_message(message: &PeerMessage) -> String {
        let describe =
            |entry: &protocols::store::lazy::Entry| text::register(entry.key, entry.value);
        let values = message.entries.iter().map(describe).collect::<Vec<_>>().join(", ");
        if message.wants_reply { tr!("{values}; requests a comparison") } else { values }
    }
}
