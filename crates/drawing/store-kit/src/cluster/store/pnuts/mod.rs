//! `ObservableStore` for PNUTS, which provides per-record timeline consistency.

mod sketch;
mod trace;

use super::{
    MessageKind, Notice, ObservableStore, SHOWN_KEY, ServerData, ServerView, Servers, StoreEvent,
    Write,
};
use crate::cluster::text;
use figure::CueKind;
use i18n::tr;
use machine::NodeSet;
use protocols::store::client::{Key, Op, OpId};
use protocols::store::pnuts::{Disk, Note, PeerMessage, Pnuts, State, Version};

/// The version of each record that all replicas must reach.
type Versions = Vec<(Key, Version)>;

/// The number of keys that the convergence check covers.
const KEYS: Key = 64;

/// Returns the version of a record on a disk, or 0 if the disk lacks the record.
fn version(disk: &Disk, key: Key) -> Version {
    disk.record(key).map_or(0, |record| record.version)
}

impl ObservableStore for Pnuts {
    type Ghost = ();
    type Goal = Versions;

    fn ghost(&self) {}

    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> Versions {
        let running = || NodeSet::first(self.servers.into()).iter().filter_map(servers);
        let newest = |key| running().map(|state| version(state.disk(), key)).max().unwrap_or(0);
        (0..KEYS).map(|key| (key, newest(key))).filter(|(_, version)| *version > 0).collect()
    }

    fn has_converged(&self, goal: &Versions, servers: &Servers<'_, Self>) -> bool {
        let mut running = NodeSet::first(self.servers.into()).iter().filter_map(servers);
        running.all(|state| goal.iter().all(|(key, target)| version(state.disk(), *key) >= *target))
    }

    /// Returns true if the record includes the write. The record's master orders all writes, so
    /// every later version was written with knowledge of it.
    fn holds_write((): &(), data: ServerData<'_, Self>, (id, key, _): Write) -> bool {
        let disk = match data {
            ServerData::Up(state) => state.disk(),
            ServerData::Down(disk) => disk,
        };
        disk.record(key).is_some_and(|record| record.has_executed(id))
    }

    fn server_view(state: &State) -> ServerView {
        let Some(record) = state.disk().record(SHOWN_KEY) else { return ServerView::default() };
        let version = tr!(
            "version {version} of {master}",
            version = record.version,
            master = text::server(record.master.0)
        );
        let version_help = tr!("the version number, which the record's master assigns");
        ServerView { version, version_help, ..ServerView::holding(record.value) }
    }

    fn event_kind(note: &Note) -> Option<StoreEvent> {
        let Note::HandedOver { key, to } = *note else { return None };
        Some(StoreEvent::Notable(Notice::new(
            CueKind::NewMaster,
            [key.into(), to.0.into()],
            |name, [key, to]| {
                let (key, master) = (text::key(key as Key), text::server(to));
                tr!("{name} transfers {key} to its new master, {master}")
            },
        )))
    }

    fn message_kind(message: &PeerMessage) -> MessageKind {
        match message {
            PeerMessage::Update(..) => MessageKind::Append,
            PeerMessage::Versions(_) => MessageKind::Gossip,
            PeerMessage::Forward { op: Op::Read(_), .. } => MessageKind::Read,
            PeerMessage::Forward { .. } => MessageKind::Write,
            PeerMessage::Outcome(..) => MessageKind::Response,
        }
    }

    fn operation(message: &PeerMessage) -> Option<OpId> {
        match message {
            PeerMessage::Forward { id, .. } | PeerMessage::Outcome(id, ..) => Some(*id),
            _ => None,
        }
    }

    fn message_label(message: &PeerMessage) -> String {
        match message {
            PeerMessage::Update(key, record) => text::store_label(*key, record.value),
            PeerMessage::Versions(_) => tr!("compare versions").to_owned(),
            PeerMessage::Forward { op, .. } => text::request_label(*op),
            PeerMessage::Outcome(_, outcome, _) => text::outcome_label(*outcome),
        }
    }

    fn describe_message(message: &PeerMessage) -> String {
        match message {
            PeerMessage::Update(key, record) => {
                let value = text::register(*key, record.value);
                tr!("update {value}, version {version}", version = record.version)
            }
            PeerMessage::Versions(_) => tr!("compare versions").to_owned(),
            PeerMessage::Forward { op, .. } => text::forwarded(*op),
            PeerMessage::Outcome(_, outcome, _) => text::outcome(*outcome),
        }
    }
}
