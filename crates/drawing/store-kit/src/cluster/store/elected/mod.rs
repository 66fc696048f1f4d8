//! `ObservableStore` for the database with an elected leader.

mod sketch;
mod trace;

use super::{
    Design, InvariantInfo, InvariantViolation, LogView, MessageKind, Notice, ObservableStore, Role,
    SHOWN_KEY, ServerData, ServerView, Servers, StoreEvent, Write,
};
use consistency::analysis::evidence::Event;
use figure::CueKind;
use i18n::{tr, translate};
use machine::NodeId;
use protocols::store::client::OpId;
use protocols::store::elected::{Elected, PeerMessage, State};
use protocols::store::raft::{GroupStatus, Index, Message, Note, Raft};

/// Puts a message into words, with the function that does so for Raft's messages.
fn wording(message: &PeerMessage, of_raft: fn(&Message) -> String) -> String {
    match message {
        PeerMessage::Raft(message, _) => of_raft(message),
        PeerMessage::Forward(id, op, _) => of_raft(&Message::Forward(*id, *op)),
        PeerMessage::Outcome(id, outcome, _) => of_raft(&Message::Relay(*id, *outcome)),
        PeerMessage::ReadIndex(_, index) => tr!("committed up to #{index}"),
        PeerMessage::Applied(index) => tr!("applied up to #{index}"),
    }
}

/// Returns the key of the word for a server that is outside its group.
fn outsider(state: &State) -> Option<&'static str> {
    match state.group_status() {
        GroupStatus::Online => None,
        GroupStatus::Starting | GroupStatus::Joining => Some(tr!(const "not rejoined")),
        GroupStatus::Standalone => Some(tr!(const "standalone")),
    }
}

impl ObservableStore for Elected {
    type Ghost = <Raft as ObservableStore>::Ghost;
    type Goal = Index;

    fn invariants(&self) -> &'static [InvariantInfo] {
        self.raft.invariants()
    }

    fn ghost(&self) -> Self::Ghost {
        self.raft.ghost()
    }

    fn check_invariants(
        &self,
        ghost: &mut Self::Ghost,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<InvariantViolation> {
        self.raft.check_invariants(ghost, &|id| servers(id).map(State::raft), node)
    }

    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> Index {
        self.raft.convergence_goal(&|id| servers(id).map(State::raft))
    }

    fn has_converged(&self, goal: &Index, servers: &Servers<'_, Self>) -> bool {
        let is_member = |node| servers(NodeId(node)).is_none_or(|it| outsider(it).is_none());
        (0..self.raft.servers).all(is_member)
            && self.raft.has_converged(goal, &|id| servers(id).map(State::raft))
    }

    /// A write that a standalone server has confirmed is in no log, so the group does not hold it.
    fn holds_write(_: &Self::Ghost, data: ServerData<'_, Self>, (id, ..): Write) -> bool {
        match data {
            ServerData::Up(state) => state.raft().disk().contains_command(id),
            ServerData::Down(disk) => disk.raft().contains_command(id),
        }
    }

    fn design(&self) -> Design {
        self.raft.design()
    }

    /// The winner of an election counts only once it accepts writes.
    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        self.raft.leader(&|node| servers(node).filter(|state| state.is_open()).map(State::raft))
    }

    fn stored_log(disk: &Self::Disk) -> Option<LogView> {
        Raft::stored_log(disk.raft())
    }

    fn log_view(&self, state: &State) -> Option<LogView> {
        self.raft.log_view(state.raft())
    }

    fn server_view(state: &State) -> ServerView {
        let mut view = Raft::server_view(state.raft());
        view.value = state.value(SHOWN_KEY);
        if let Some(word) = outsider(state) {
            (view.role, view.special_role) = (Role::Follower, translate(word));
        }
        view
    }

    fn evidence(node: NodeId, note: &Note) -> Option<Event> {
        Raft::evidence(node, note)
    }

    fn event_kind(note: &Note) -> Option<StoreEvent> {
        let Note::Group(status) = note else { return Raft::event_kind(note) };
        Some(StoreEvent::Notable(match status {
            GroupStatus::Online => {
                Notice::new(CueKind::Recovery, [0; 2], |name, _| tr!("{name} rejoins the group"))
            }
            GroupStatus::Starting | GroupStatus::Joining => {
                Notice::new(CueKind::Offline, [0; 2], |name, _| {
                    tr!("{name} answers reads, although it has not rejoined the group")
                })
            }
            GroupStatus::Standalone => Notice::new(CueKind::Degraded, [0; 2], |name, _| {
                tr!("{name} gives up joining the group, and accepts writes alone")
            }),
        }))
    }

    fn fact(note: &Note) -> Option<figure::Fact> {
        diagram_kit::facts::raft(note)
    }

    fn message_kind(message: &PeerMessage) -> MessageKind {
        match message {
            PeerMessage::Raft(message, _) => Raft::message_kind(message),
            PeerMessage::Forward(id, op, _) => Raft::message_kind(&Message::Forward(*id, *op)),
            PeerMessage::Outcome(..) | PeerMessage::ReadIndex(..) => MessageKind::Response,
            PeerMessage::Applied(_) => MessageKind::Ack,
        }
    }

    fn operation(message: &PeerMessage) -> Option<OpId> {
        match message {
            PeerMessage::Raft(message, _) => Raft::operation(message),
            PeerMessage::Forward(id, ..)
            | PeerMessage::Outcome(id, ..)
            | PeerMessage::ReadIndex(id, _) => Some(*id),
            PeerMessage::Applied(_) => None,
        }
    }

    fn message_label(message: &PeerMessage) -> String {
        wording(message, Raft::message_label)
    }

    fn describe_message(message: &PeerMessage) -> String {
        wording(message, Raft::describe_message)
    }
}
