//! `ObservableStore` for the log with an in-sync replica set, as in Kafka.
//!
//! A controller elects a leader for each *epoch*. The *high watermark* is the number of committed
//! entries. An *unclean* election chooses a leader that may lack some of them.

mod sketch;
mod trace;

use super::{
    Design, EntryContent, InvariantViolation, LogEntry, LogView, MessageKind, Notice,
    ObservableStore, Role, SHOWN_KEY, ServerData, ServerView, Servers, StoreEvent, Write,
};
use crate::cluster::text;
use figure::CueKind;
use i18n::tr;
use machine::NodeId;
use protocols::store::client::{Op, OpId};
use protocols::store::isr::{
    Entry, Epoch, Heartbeat, IsrLog, Log, Message, Metadata, Note, Offset, Position, State,
};

/// The log with which the newest leader took office. Every other replica truncates its log to match
/// that leader's, so an older entry that the leader lacks is lost, even while a disk still has it.
#[derive(Clone, Default)]
pub struct InheritedLog {
    /// The leader's epoch.
    epoch: Epoch,
    /// The end of each earlier epoch in the leader's log.
    ends: Vec<Position>,
}

impl InheritedLog {
    /// Returns true if the entry at this position survives the leader's election.
    fn keeps(&self, entry: Position) -> bool {
        entry.epoch >= self.epoch
            || self.ends.iter().any(|end| end.epoch == entry.epoch && end.offset >= entry.offset)
    }
}

fn describe_metadata(metadata: &Metadata) -> String {
    let Some(leader) = metadata.leader else { return tr!("no leader").to_owned() };
    let (leader, set) = (text::server(leader.0), text::set(metadata.in_sync));
    tr!("leader {leader} in epoch {epoch}, in-sync set {set}", epoch = metadata.epoch)
}

/// Returns the displayed end of a log, of which `commit` entries are committed.
pub(super) fn log_view(log: &Log, epoch: Epoch, commit: Offset) -> LogView {
    let last = log.end().offset;
    let skipped = last.saturating_sub(LogView::ENTRIES_MAX);
    let latest = log.entries()[skipped as usize..].iter().zip(skipped + 1..);
    let entries = latest.map(|(entry, index)| LogEntry {
        index,
        term: entry.epoch,
        content: EntryContent::Write(entry.key, entry.value),
    });
    LogView {
        term_name: tr!("epoch"),
        term: epoch,
        last,
        commit,
        entries: entries.collect(),
        quorum: None,
        duplicates: Vec::new(),
    }
}

/// Returns the label of a message that carries these entries.
pub(super) fn entries_label(entries: &[Entry]) -> String {
    match entries {
        [] => tr!("nothing new").to_owned(),
        [only] => tr!("append {value}", value = text::assignment(only.key, only.value)),
        entries => tr!("append {count} entry" | "append {count} entries" % entries.len()),
    }
}

impl ObservableStore for IsrLog {
    type Ghost = InheritedLog;
    /// The highest high watermark.
    type Goal = Offset;

    fn ghost(&self) -> InheritedLog {
        InheritedLog::default()
    }

    /// Only records the log of a new leader, because no invariant is checked for this store.
    fn check_invariants(
        &self,
        inherited: &mut InheritedLog,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<InvariantViolation> {
        let leader = servers(node).filter(|state| state.is_leader()).map(|state| &state.disk);
        if let Some(disk) = leader.filter(|disk| disk.metadata.epoch > inherited.epoch) {
            let ends = disk.log.epoch_ends().collect();
            *inherited = InheritedLog { epoch: disk.metadata.epoch, ends };
        }
        Vec::new()
    }

    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> Offset {
        let replicas = self.replicas().iter().filter_map(servers);
        replicas.fold(0, |goal, state| goal.max(state.disk.high_watermark))
    }

    /// Returns true if every replica follows the leader's log and has committed up to the goal. An
    /// unclean election can lower the goal, because it discards committed entries.
    fn has_converged(&self, goal: &Offset, servers: &Servers<'_, Self>) -> bool {
        let Some(leader) = self.leader(servers).and_then(servers) else { return false };
        let log = &leader.disk.log;
        let goal = leader.disk.high_watermark.min(*goal);
        let mut replicas = self.replicas().iter().filter_map(servers);
        replicas.all(|replica| {
            log.has_prefix(replica.disk.log.end()) && replica.disk.high_watermark >= goal
        })
    }

    fn holds_write(inherited: &InheritedLog, data: ServerData<'_, Self>, (id, ..): Write) -> bool {
        let (ServerData::Up(State { disk, .. }) | ServerData::Down(disk)) = data;
        disk.log.find(id).is_some_and(|entry| inherited.keeps(entry))
    }

    /// Returns the leader in the newest metadata that a running server has.
    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        let running = (0..self.servers).map(NodeId).filter_map(servers);
        running.max_by_key(|state| state.disk.metadata.version)?.disk.metadata.leader
    }

    fn design(&self) -> Design {
        Design { has_logs: true, controller: Some(self.controller), ..Design::default() }
    }

    fn server_view(state: &State) -> ServerView {
        if state.is_controller {
            return ServerView {
                version: tr!("controller").to_owned(),
                version_help: tr!("it records the in-sync set and elects the leader"),
                special_role: tr!("controller"),
                ..ServerView::default()
            };
        }
        let disk = &state.disk;
        ServerView {
            role: if state.is_leader() { Role::Leader } else { Role::Follower },
            version: tr!(
                "epoch {epoch}, #{commit}",
                epoch = disk.metadata.epoch,
                commit = disk.high_watermark
            ),
            version_help: tr!(
                "the leader epoch, and the number of committed entries (the high watermark)"
            ),
            ..ServerView::holding(disk.log.value(SHOWN_KEY, disk.high_watermark))
        }
    }

    fn log_view(&self, state: &State) -> Option<LogView> {
        Self::stored_log(&state.disk).filter(|_| !state.is_controller)
    }

    fn stored_log(disk: &Self::Disk) -> Option<LogView> {
        Some(log_view(&disk.log, disk.metadata.epoch, disk.high_watermark))
    }

    fn describe_state(state: &State) -> String {
        let record = describe_metadata(&state.disk.metadata);
        if state.is_controller {
            tr!("Its record: {record}.")
        } else {
            tr!("Its copy of the controller's record: {record}.")
        }
    }

    fn event_kind(note: &Note) -> Option<StoreEvent> {
        let notable =
            |kind, values, wording| StoreEvent::Notable(Notice::new(kind, values, wording));
        Some(match *note {
            Note::Elected { leader, epoch, unclean: false } => notable(
                CueKind::CleanElection,
                [leader.0.into(), epoch],
                |name, [leader, epoch]| {
                    tr!("{name} elects {leader} for epoch {epoch}", leader = text::server(leader))
                },
            ),
            Note::Elected { leader, epoch, unclean: true } => notable(
                CueKind::UncleanElection,
                [leader.0.into(), epoch],
                |name, [leader, epoch]| {
                    let leader = text::server(leader);
                    tr!("{name} elects {leader} for epoch {epoch}, in an unclean election")
                },
            ),
            Note::Offline => notable(CueKind::Offline, [0; 2], |name, _| {
                tr!("{name} finds no replica that it may elect")
            }),
            Note::InSync(members) => StoreEvent::InSync(members),
            Note::Truncated(count) => StoreEvent::Truncated(Notice::new(
                CueKind::Truncation,
                [count, 0],
                |name, [count, _]| {
                    tr!("{name} truncates its log by {count} entry"
                        | "{name} truncates its log by {count} entries" % count)
                },
            )),
        })
    }

    fn fact(note: &Note) -> Option<figure::Fact> {
        diagram_kit::facts::isr(note)
    }

    fn message_kind(message: &Message) -> MessageKind {
        match message {
            Message::Heartbeat(Heartbeat { proposal: Some(_), .. }) => MessageKind::Query,
            Message::Entries { entries, .. } if !entries.is_empty() => MessageKind::Append,
            Message::Heartbeat(_) | Message::Metadata { .. } | Message::Entries { .. } => {
                MessageKind::Heartbeat
            }
            Message::Fetch(_) => MessageKind::Ack,
            Message::Diverged { .. } => MessageKind::Vote,
            Message::Forward(_, Op::Read(_)) => MessageKind::Read,
            Message::Forward(..) => MessageKind::Write,
            Message::Relay(..) => MessageKind::Response,
        }
    }

    fn operation(message: &Message) -> Option<OpId> {
        match message {
            Message::Forward(id, _) | Message::Relay(id, _) => Some(*id),
            Message::Entries { entries, .. } if entries.len() == 1 => Some(entries[0].id),
            _ => None,
        }
    }

    fn message_label(message: &Message) -> String {
        match message {
            Message::Heartbeat(Heartbeat { proposal: Some(_), .. }) => {
                tr!("change the in-sync set").to_owned()
            }
            Message::Heartbeat(_) => tr!("heartbeat").to_owned(),
            Message::Metadata { metadata, .. } => tr!("epoch {epoch}", epoch = metadata.epoch),
            Message::Fetch(_) => tr!("fetch").to_owned(),
            Message::Entries { entries, .. } => entries_label(entries),
            Message::Diverged { .. } => tr!("truncate your log").to_owned(),
            Message::Forward(_, op) => text::request_label(*op),
            Message::Relay(_, outcome) => text::outcome_label(*outcome),
        }
    }

    fn describe_message(message: &Message) -> String {
        match message {
            Message::Heartbeat(Heartbeat { proposal: None, .. }) => tr!("heartbeat").to_owned(),
            Message::Heartbeat(Heartbeat { proposal: Some(members), .. }) => {
                tr!("request for the in-sync set {set}", set = text::set(*members))
            }
            Message::Metadata { metadata, .. } => describe_metadata(metadata),
            Message::Fetch(fetch) => tr!("fetch from offset {offset}", offset = fetch.after.offset),
            Message::Entries { after, entries, high_watermark, .. } => {
                let end = after.offset + entries.len() as Offset;
                tr!("log up to offset {end}, high watermark {high_watermark}")
            }
            Message::Diverged { shared: Position { epoch, offset }, .. } => {
                tr!("logs differ: epoch {epoch} ends at offset {offset}")
            }
            Message::Forward(_, op) => text::forwarded(*op),
            Message::Relay(_, outcome) => text::outcome(*outcome),
        }
    }
}
