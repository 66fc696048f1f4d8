//! `ObservableStore` for one write region that ships its log to read regions, as in Cosmos DB.

mod sketch;
mod trace;

use super::isr::{entries_label, log_view};
use super::{
    Design, LogView, MessageKind, Notice, ObservableStore, Role, SHOWN_KEY, ServerData, ServerView,
    Servers, StoreEvent, Write,
};
use crate::cluster::text;
use figure::CueKind;
use i18n::tr;
use machine::NodeId;
use protocols::store::client::{Op, OpId};
use protocols::store::isr::Offset;
use protocols::store::write_region::{Message, NewQuorum, State, WriteRegion};

impl ObservableStore for WriteRegion {
    type Ghost = ();
    /// The largest number of committed entries.
    type Goal = Offset;

    fn ghost(&self) {}

    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> Offset {
        self.regions().iter().filter_map(servers).fold(0, |goal, state| goal.max(state.committed))
    }

    fn has_converged(&self, goal: &Offset, servers: &Servers<'_, Self>) -> bool {
        self.regions().iter().filter_map(servers).all(|state| state.committed >= *goal)
    }

    fn holds_write((): &(), data: ServerData<'_, Self>, (id, ..): Write) -> bool {
        let (ServerData::Up(state) | ServerData::Down(state)) = data;
        state.log.contains(id)
    }

    fn leader(&self, _servers: &Servers<'_, Self>) -> Option<NodeId> {
        Some(self.writer)
    }

    fn server_view(state: &State) -> ServerView {
        ServerView {
            role: if state.is_writer { Role::Leader } else { Role::Follower },
            version: format!("#{}", state.committed),
            version_help: tr!("the number of committed entries"),
            ..ServerView::holding(state.log.value(SHOWN_KEY, state.committed))
        }
    }

    fn design(&self) -> Design {
        Design { has_logs: true, ..Design::default() }
    }

    fn log_view(&self, state: &State) -> Option<LogView> {
        Self::stored_log(state)
    }

    fn stored_log(disk: &State) -> Option<LogView> {
        // Without a failover, the first epoch never ends.
        Some(log_view(&disk.log, 1, disk.committed))
    }

    fn event_kind(NewQuorum(regions): &NewQuorum) -> Option<StoreEvent> {
        let values = [regions.len() as u32, 0];
        Some(StoreEvent::Notable(Notice::new(CueKind::InSyncSet, values, |name, [count, _]| {
            tr!("{name} changes the quorum to {count} region"
                | "{name} changes the quorum to {count} regions" % count)
        })))
    }

    fn fact(NewQuorum(regions): &NewQuorum) -> Option<figure::Fact> {
        diagram_kit::facts::isr(&protocols::store::isr::Note::InSync(*regions))
    }

    fn message_kind(message: &Message) -> MessageKind {
        match message {
            Message::Ship(shipment) if shipment.entries.is_empty() => MessageKind::Heartbeat,
            Message::Ship(_) => MessageKind::Append,
            Message::Ack(_) => MessageKind::Ack,
            Message::Forward(_, Op::Read(_)) => MessageKind::Read,
            Message::Forward(..) => MessageKind::Write,
            Message::Relay(..) => MessageKind::Response,
        }
    }

    fn operation(message: &Message) -> Option<OpId> {
        match message {
            Message::Forward(id, _) | Message::Relay(id, ..) => Some(*id),
            Message::Ship(it) if it.entries.len() == 1 => Some(it.entries[0].id),
            _ => None,
        }
    }

    fn message_label(message: &Message) -> String {
        match message {
            Message::Ship(it) if it.entries.is_empty() => {
                tr!("committed up to #{index}", index = it.committed)
            }
            Message::Ship(shipment) => entries_label(&shipment.entries),
            Message::Ack(_) => tr!("ack").to_owned(),
            Message::Forward(_, op) => text::request_label(*op),
            Message::Relay(_, outcome, _) => text::outcome_label(*outcome),
        }
    }

    fn describe_message(message: &Message) -> String {
        match message {
            Message::Forward(_, op) => text::forwarded(*op),
            Message::Relay(_, outcome, _) => text::outcome(*outcome),
            _ => Self::message_label(message),
        }
    }
}
