//! `ObservableStore` for the wrapper that adds operating modes to another store.
//!
//! Each server chooses its mode from the heartbeats that it receives. The methods forward to the
//! wrapped store, and add only the wrapper's own heartbeats and notes.

mod sketch;
mod trace;

use super::{
    Design, InvariantInfo, InvariantViolation, LogView, MessageKind, ObservableStore, ServerData,
    ServerView, Servers, StoreEvent, Write,
};
use crate::cluster::text;
use consistency::analysis::evidence::Event;
use diagram_kit::parts::text::series;
use figure::sentences;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{OpId, Value};
use protocols::store::modes::{self, CatchUp, Mode, Modes};

impl<S: ObservableStore + CatchUp> ObservableStore for Modes<S> {
    type Ghost = S::Ghost;
    type Goal = S::Goal;

    fn invariants(&self) -> &'static [InvariantInfo] {
        self.store.invariants()
    }

    fn ghost(&self) -> S::Ghost {
        self.store.ghost()
    }

    fn check_invariants(
        &self,
        ghost: &mut S::Ghost,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<InvariantViolation> {
        self.store.check_invariants(ghost, &|id| servers(id).map(modes::State::store), node)
    }

    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> S::Goal {
        self.store.convergence_goal(&|node| servers(node).map(modes::State::store))
    }

    fn has_converged(&self, goal: &S::Goal, servers: &Servers<'_, Self>) -> bool {
        self.store.has_converged(goal, &|node| servers(node).map(modes::State::store))
    }

    fn holds_write(ghost: &S::Ghost, data: ServerData<'_, Self>, write: Write) -> bool {
        match data {
            ServerData::Up(state) => S::holds_write(ghost, ServerData::Up(state.store()), write),
            ServerData::Down(disk) => S::holds_write(ghost, ServerData::Down(disk.store()), write),
        }
    }

    fn design(&self) -> Design {
        self.store.design()
    }

    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        self.store.leader(&|node| servers(node).map(modes::State::store))
    }

    fn election_timer(&self) -> Option<(Self::Timer, Time)> {
        self.store.election_timer().map(|(timer, longest)| (modes::Timer::Store(timer), longest))
    }

    fn stored_log(disk: &Self::Disk) -> Option<LogView> {
        S::stored_log(disk.store())
    }

    fn log_view(&self, state: &Self::State) -> Option<LogView> {
        self.store.log_view(state.store())
    }

    fn sibling_values(state: &Self::State) -> Vec<Value> {
        S::sibling_values(state.store())
    }

    fn server_view(state: &Self::State) -> ServerView {
        S::server_view(state.store())
    }

    fn evidence(node: NodeId, note: &Self::Note) -> Option<Event> {
        match note {
            modes::Note::Store(note) => S::evidence(node, note),
            _ => None,
        }
    }

    fn describe_state(state: &Self::State) -> String {
        let heard = series(state.reachable().iter().map(|node| text::server(node.0)).collect());
        let mode = match state.mode() {
            Mode::Target => tr!("Its mode is target: it hears from {heard}."),
            Mode::Minority => tr!("Its mode is minority: it hears from {heard}."),
            Mode::Recovery => tr!("Its mode is recovery: it hears from {heard}."),
        };
        sentences(&mode, &S::describe_state(state.store()))
    }

    fn siblings(note: &Self::Note) -> Option<(OpId, [Value; 4])> {
        if let modes::Note::Store(note) = note { S::siblings(note) } else { None }
    }

    fn event_kind(note: &Self::Note) -> Option<StoreEvent> {
        match note {
            modes::Note::Store(note) => S::event_kind(note),
            modes::Note::Entered(mode, reachable) => {
                Some(StoreEvent::ModeChanged(*mode, *reachable))
            }
            modes::Note::Gated(outcome) => Some(StoreEvent::Called(*outcome)),
            modes::Note::CallerEntered(service, mode) => {
                Some(StoreEvent::ServiceModeChanged(*service, *mode))
            }
        }
    }

    fn fact(note: &Self::Note) -> Option<figure::Fact> {
        match note {
            modes::Note::Store(note) => S::fact(note),
            modes::Note::Entered(mode, _) => Some(diagram_kit::facts::mode(*mode)),
            modes::Note::CallerEntered(service, mode) => {
                Some(diagram_kit::facts::breaker(*service, *mode))
            }
            modes::Note::Gated(_) => None,
        }
    }

    fn message_kind(message: &Self::Peer) -> MessageKind {
        match message {
            modes::PeerMessage::Heartbeat(_) => MessageKind::Heartbeat,
            modes::PeerMessage::Store(message) => S::message_kind(message),
        }
    }

    fn operation(message: &Self::Peer) -> Option<OpId> {
        match message {
            modes::PeerMessage::Heartbeat(_) => None,
            modes::PeerMessage::Store(message) => S::operation(message),
        }
    }

    fn relayed_operation(message: &Self::Peer) -> Option<OpId> {
        if let modes::PeerMessage::Store(message) = message {
            S::relayed_operation(message)
        } else {
            None
        }
    }

    fn message_label(message: &Self::Peer) -> String {
        match message {
            modes::PeerMessage::Heartbeat(_) => tr!("heartbeat").to_owned(),
            modes::PeerMessage::Store(message) => S::message_label(message),
        }
    }

    fn describe_message(message: &Self::Peer) -> String {
        match message {
            modes::PeerMessage::Heartbeat(_) => tr!("heartbeat").to_owned(),
            modes::PeerMessage::Store(message) => S::describe_message(message),
        }
    }
}
