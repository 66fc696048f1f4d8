//! `ObservableStore` for the primary whose failover is decided by agents outside the database.

mod sketch;
mod trace;

use super::isr::{entries_label, log_view};
use super::{
    Design, InvariantInfo, InvariantViolation, LogView, MessageKind, Notice, ObservableStore, Role,
    SHOWN_KEY, ServerData, ServerView, Servers, StoreEvent, Write,
};
use crate::cluster::text;
use figure::CueKind;
use i18n::tr;
use machine::NodeId;
use protocols::store::client::{Op, OpId};
use protocols::store::isr::{self, IsrLog, Offset};
use protocols::store::supervised::{Message, Note, Occasion, State, Supervised};

static INVARIANTS: [InvariantInfo; 1] = [InvariantInfo {
    id: "one-primary",
    name: tr!(const "one primary per epoch"),
    sentence: tr!(const "The agents name at most one primary for each epoch."),
}];

impl ObservableStore for Supervised {
    type Ghost = ();
    /// The length of the longest log.
    type Goal = Offset;

    fn invariants(&self) -> &'static [InvariantInfo] {
        &INVARIANTS
    }

    fn ghost(&self) {}

    fn check_invariants(
        &self,
        (): &mut (),
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<InvariantViolation> {
        let Some(own) = servers(node).map(|it| it.status.record) else { return Vec::new() };
        let mut records = self.members().iter().filter_map(servers).map(|it| it.status.record);
        if !records.any(|it| it.epoch == own.epoch && it.primary != own.primary) {
            return Vec::new();
        }
        let why = tr!("Epoch {epoch} has two primaries", epoch = own.epoch);
        vec![InvariantViolation { id: INVARIANTS[0].id, why }]
    }

    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> Offset {
        self.members().iter().filter_map(servers).fold(0, |goal, it| goal.max(it.status.end))
    }

    /// A failover can lower the goal, because it discards entries.
    fn has_converged(&self, goal: &Offset, servers: &Servers<'_, Self>) -> bool {
        let Some(State { status, .. }) = self.leader(servers).and_then(servers) else {
            return false;
        };
        let mut all = self.members().iter().filter_map(servers);
        all.all(|it| {
            it.status.timeline == status.timeline && it.status.end >= status.end.min(*goal)
        })
    }

    fn holds_write((): &(), data: ServerData<'_, Self>, (id, ..): Write) -> bool {
        let (ServerData::Up(state) | ServerData::Down(state)) = data;
        state.log.contains(id)
    }

    /// Returns the primary in the latest record that a running server has.
    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        let records = self.members().iter().filter_map(servers).map(|it| it.status.record);
        Some(records.max()?.primary)
    }

    fn server_view(state: &State) -> ServerView {
        ServerView {
            role: if state.status.is_primary { Role::Leader } else { Role::Follower },
            version: format!("#{}", state.visible),
            version_help: tr!("the number of entries that reads see"),
            ..ServerView::holding(state.log.value(SHOWN_KEY, state.visible))
        }
    }

    fn design(&self) -> Design {
        Design { has_logs: true, ..Design::default() }
    }

    fn log_view(&self, state: &State) -> Option<LogView> {
        Self::stored_log(state)
    }

    fn stored_log(disk: &State) -> Option<LogView> {
        Some(log_view(&disk.log, disk.status.record.epoch, disk.visible))
    }

    fn event_kind(note: &Note) -> Option<StoreEvent> {
        Some(StoreEvent::Notable(match *note {
            Note::Promoted(epoch) => Notice::new(CueKind::NewMaster, [epoch, 0], |name, _| {
                tr!("{name} is promoted to primary")
            }),
            Note::Demoted => Notice::new(CueKind::StepDown, [0; 2], |name, _| {
                tr!("{name} is no longer the primary")
            }),
            Note::Truncated(count) => return IsrLog::event_kind(&isr::Note::Truncated(count)),
        }))
    }

    fn fact(note: &Note) -> Option<figure::Fact> {
        use figure::{Fact, FactKind};
        Some(match note {
            Note::Promoted(epoch) => Fact::new(FactKind::Leader).with("term", epoch),
            Note::Demoted => Fact::new(FactKind::StepDown),
            Note::Truncated(_) => Fact::new(FactKind::Truncate),
        })
    }

    fn message_kind(message: &Message) -> MessageKind {
        match message {
            Message::Status(Occasion::Heartbeat, _) => MessageKind::Heartbeat,
            Message::Status(Occasion::Ack | Occasion::Acceptance, _) => MessageKind::Ack,
            Message::Status(Occasion::Ballot | Occasion::Decision, _) => MessageKind::Query,
            Message::Status(Occasion::Vote, _) => MessageKind::Vote,
            Message::Ship(_) => MessageKind::Append,
            Message::Forward(_, Op::Read(_)) => MessageKind::Read,
            Message::Forward(..) => MessageKind::Write,
            Message::Relay(..) => MessageKind::Response,
        }
    }

    fn operation(message: &Message) -> Option<OpId> {
        match message {
            Message::Forward(id, _) | Message::Relay(id, _) => Some(*id),
            Message::Ship(it) if it.entries.len() == 1 => Some(it.entries[0].id),
            _ => None,
        }
    }

    fn message_label(message: &Message) -> String {
        match message {
            Message::Status(occasion, _) => match occasion {
                Occasion::Heartbeat => tr!("heartbeat"),
                Occasion::Ack => tr!("ack"),
                Occasion::Ballot => tr!("vote?"),
                Occasion::Vote => tr!("vote"),
                Occasion::Acceptance => tr!("agreed"),
                Occasion::Decision => tr!("new primary"),
            }
            .to_owned(),
            Message::Ship(it) if it.entries.is_empty() => tr!("empty log").to_owned(),
            Message::Ship(shipment) => entries_label(&shipment.entries),
            Message::Forward(_, op) => text::request_label(*op),
            Message::Relay(_, outcome) => text::outcome_label(*outcome),
        }
    }

    fn describe_message(message: &Message) -> String {
        match message {
            Message::Forward(_, op) => text::forwarded(*op),
            Message::Relay(_, outcome) => text::outcome(*outcome),
            _ => Self::message_label(message),
        }
    }
}
