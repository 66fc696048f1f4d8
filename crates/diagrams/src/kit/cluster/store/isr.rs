//! `ObservableStore` for the log with an in-sync replica set, as in Kafka.
//!
//! A controller elects a leader for each *epoch*. The *high watermark* is the number of committed
//! entries. An *unclean* election chooses a leader that may lack some of them.

use super::{
    EntryContent, EventKind, InvariantViolation, LogEntry, LogView, MessageKind, ObservableStore,
    Role, SHOWN_KEY, ServerData, ServerView, Servers, Write,
};
use crate::kit::cluster::text;
use machine::NodeId;
use protocols::store::client::{Op, OpId};
use protocols::store::isr::{Epoch, Heartbeat, IsrLog, Message, Note, Offset, Position, State};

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

    fn server_view(state: &State) -> ServerView {
        if state.is_controller {
            return ServerView {
                version: "controller".to_owned(),
                version_help: "it records the in-sync set and elects the leader",
                special_role: "controller",
                ..ServerView::default()
            };
        }
        let disk = &state.disk;
        ServerView {
            role: if state.is_leader() { Role::Leader } else { Role::Follower },
            has_value: true,
            value: disk.log.value(SHOWN_KEY, disk.high_watermark),
            siblings: 1,
            version: format!("epoch {}, #{}", disk.metadata.epoch, disk.high_watermark),
            version_help: "the leader epoch, and the number of committed entries (the high watermark)",
            ..ServerView::default()
        }
    }

    fn has_logs(&self) -> bool {
        true
    }

    fn log_view(&self, state: &State) -> Option<LogView> {
        let (disk, last) = (&state.disk, state.disk.log.end().offset);
        let skipped = last.saturating_sub(LogView::ENTRIES_MAX);
        let latest = disk.log.entries()[skipped as usize..].iter().zip(skipped + 1..);
        let entries = latest.map(|(entry, index)| LogEntry {
            index,
            term: entry.epoch,
            content: EntryContent::Write(entry.key, entry.value),
        });
        (!state.is_controller).then(|| LogView {
            term_name: "epoch",
            term: disk.metadata.epoch,
            last,
            commit: disk.high_watermark,
            entries: entries.collect(),
            quorum: None,
        })
    }

    fn describe_state(state: &State) -> String {
        let source = if state.is_controller { "Its" } else { "Its copy of the controller's" };
        format!("{source} record: {}.", state.disk.metadata)
    }

    fn event_kind(note: &Note) -> Option<EventKind> {
        Some(match note {
            Note::Truncated(_) => EventKind::Truncated(note.to_string()),
            _ => EventKind::Notable(note.to_string()),
        })
    }

    #[cfg(feature = "files")]
    fn fact(note: &Note) -> Option<figure::Fact> {
        crate::kit::facts::isr(note)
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
                "change the in-sync set".to_owned()
            }
            Message::Heartbeat(_) => "heartbeat".to_owned(),
            Message::Metadata { metadata, .. } => format!("epoch {}", metadata.epoch),
            Message::Fetch(_) => "fetch".to_owned(),
            Message::Entries { entries, .. } => match entries.as_slice() {
                [] => "nothing new".to_owned(),
                [only] => format!("append {}", text::assignment(only.key, only.value)),
                entries => format!("append {} entries", entries.len()),
            },
            Message::Diverged { .. } => "truncate your log".to_owned(),
            Message::Forward(_, op) => text::request_label(*op),
            Message::Relay(_, outcome) => text::outcome_label(*outcome),
        }
    }

    fn describe_message(message: &Message) -> String {
        match message {
            Message::Forward(_, op) => format!("{} for a client", text::op(*op)),
            Message::Relay(_, outcome) => text::outcome(*outcome),
            _ => message.to_string(),
        }
    }
}
