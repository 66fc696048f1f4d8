//! `ObservableStore` for the Raft-based store with selectable consistency levels.

mod sketch;
mod trace;

use super::{
    Design, InvariantInfo, InvariantViolation, LogView, MessageKind, ObservableStore, ServerData,
    ServerView, Servers, StoreEvent, Write,
};
use crate::cluster::text;
use consistency::analysis::evidence::{self, Action, Event};
use i18n::tr;
use machine::NodeId;
use protocols::store::client::{Op, OpId};
use protocols::store::levels::{Levels, PeerMessage, State};
use protocols::store::raft::LeaseNote;
use protocols::store::raft::{self, Note, Raft};

impl ObservableStore for Levels {
    type Ghost = <Raft as ObservableStore>::Ghost;
    type Goal = <Raft as ObservableStore>::Goal;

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

    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> raft::Index {
        self.raft.convergence_goal(&|id| servers(id).map(State::raft))
    }

    fn has_converged(&self, goal: &raft::Index, servers: &Servers<'_, Self>) -> bool {
        self.raft.has_converged(goal, &|id| servers(id).map(State::raft))
    }

    fn holds_write(ghost: &Self::Ghost, data: ServerData<'_, Self>, write: Write) -> bool {
        match data {
            ServerData::Up(state) => Raft::holds_write(ghost, ServerData::Up(state.raft()), write),
            ServerData::Down(disk) => {
                Raft::holds_write(ghost, ServerData::Down(disk.raft()), write)
            }
        }
    }

    fn design(&self) -> Design {
        self.raft.design()
    }

    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        self.raft.leader(&|id| servers(id).map(State::raft))
    }

    fn stored_log(disk: &Self::Disk) -> Option<LogView> {
        Raft::stored_log(disk.raft())
    }

    fn log_view(&self, state: &Self::State) -> Option<LogView> {
        self.raft.log_view(state.raft())
    }

    fn server_view(state: &State) -> ServerView {
        Raft::server_view(state.raft())
    }

    fn evidence(node: NodeId, note: &Note) -> Option<Event> {
        let Note::Lease(note) = *note else { return Raft::evidence(node, note) };
        Some(match note {
            LeaseNote::Requested(term, needed) => Event::Requested(term, needed),
            LeaseNote::Promised(term) => Event::Promised(term, node),
            LeaseNote::Released => Event::Released(node),
            LeaseNote::StartedRelying(term) => Event::StartedRelying(term),
            LeaseNote::Renewed(term) => Event::Renewed(term),
            LeaseNote::StoppedRelying(term) => Event::StoppedRelying(term),
            LeaseNote::Read(term, id) => {
                let operation = Some((id.client, id.number));
                Event::Acted(
                    term,
                    Action { kind: evidence::ActionKind::Read, operation, shared: false },
                )
            }
        })
    }

    fn event_kind(note: &Note) -> Option<StoreEvent> {
        Raft::event_kind(note)
    }

    fn fact(note: &Note) -> Option<figure::Fact> {
        diagram_kit::facts::raft(note)
    }

    fn message_kind(message: &PeerMessage) -> MessageKind {
        match message {
            PeerMessage::Raft(message) => Raft::message_kind(message),
            PeerMessage::Read(..) | PeerMessage::CommitPoll(_) => MessageKind::Read,
            PeerMessage::Outcome(..) | PeerMessage::CommitPollReply(..) => MessageKind::Response,
        }
    }

    fn operation(message: &PeerMessage) -> Option<OpId> {
        match message {
            PeerMessage::Raft(message) => Raft::operation(message),
            PeerMessage::Read(id, _) | PeerMessage::Outcome(id, ..) => Some(*id),
            PeerMessage::CommitPoll(_) | PeerMessage::CommitPollReply(..) => None,
        }
    }

    fn message_label(message: &PeerMessage) -> String {
        match message {
            PeerMessage::Raft(message) => Raft::message_label(message),
            PeerMessage::Read(_, key) => text::request_label(Op::Read(*key)),
            PeerMessage::Outcome(_, outcome, _) => text::outcome_label(*outcome),
            PeerMessage::CommitPoll(_) => tr!("What is committed?").to_owned(),
            PeerMessage::CommitPollReply(_, index) => tr!("up to entry {index}"),
        }
    }

    fn describe_message(message: &PeerMessage) -> String {
        match message {
            PeerMessage::Raft(message) => Raft::describe_message(message),
            PeerMessage::Read(_, key) => tr!("read {key} for a client", key = text::key(*key)),
            PeerMessage::Outcome(_, outcome, _) => text::outcome(*outcome),
            PeerMessage::CommitPoll(_) => tr!("request the commit index").to_owned(),
            PeerMessage::CommitPollReply(_, index) => tr!("committed up to #{index}"),
        }
    }
}
