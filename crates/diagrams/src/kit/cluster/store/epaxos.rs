//! `ObservableStore` for Egalitarian Paxos (EPaxos).
//!
//! The protocol's two invariants compare whole logs, which is too slow to repeat after every step.
//! The model checker tests them, and a diagram checks the client history instead.

use super::{
    EventKind, InvariantViolation, MessageKind, ObservableStore, SHOWN_KEY, ServerData, ServerView,
    Servers, Write,
};
use crate::kit::cluster::text;
use machine::{NodeId, NodeSet};
use protocols::store::client::OpId;
use protocols::store::epaxos::{Command, CommandId, EPaxos, Note, PeerMessage, Phase, State};

impl ObservableStore for EPaxos {
    type Ghost = ();
    /// The last executed write of each server, key and coordinator. A write depends on the earlier
    /// commands of its coordinator, so it represents them too.
    type Goal = Vec<CommandId>;

    fn ghost(&self) {}

    fn check_invariants(
        &self,
        (): &mut (),
        _: &Servers<'_, Self>,
        _: NodeId,
    ) -> Vec<InvariantViolation> {
        Vec::new()
    }

    fn convergence_goal(&self, servers: &Servers<'_, Self>) -> Vec<CommandId> {
        let mut goal = Vec::new();
        for state in NodeSet::first(self.servers.into()).iter().filter_map(servers) {
            goal.extend(state.log().last_writes());
        }
        goal
    }

    fn has_converged(&self, goal: &Vec<CommandId>, servers: &Servers<'_, Self>) -> bool {
        let has_executed = |state: &State| {
            goal.iter().all(|id| state.log().instance(*id).phase == Phase::Executed)
        };
        NodeSet::first(self.servers.into()).iter().filter_map(servers).all(has_executed)
    }

    /// A server never discards a command, so it holds a write exactly if its log contains it.
    fn holds_write((): &(), data: ServerData<'_, Self>, (op, key, value): Write) -> bool {
        let log = match data {
            ServerData::Up(state) => state.log(),
            ServerData::Down(disk) => disk,
        };
        log.contains(key, Command { op, write: Some(value) })
    }

    fn server_view(state: &State) -> ServerView {
        let value = state.log().value(SHOWN_KEY);
        ServerView { has_value: true, value, siblings: 1, ..ServerView::default() }
    }

    fn event_kind(note: &Note) -> Option<EventKind> {
        let notable = |text: &str| EventKind::Notable(text.to_owned());
        let routine = |text: &str| EventKind::Routine(text.to_owned());
        Some(match note {
            Note::Committed { fast: true, .. } => routine("commits a command on the fast path"),
            Note::Committed { fast: false, .. } => routine("commits a command on the slow path"),
            Note::StartedRecovery(_) => routine("starts to recover an unfinished command"),
            Note::Reproposed(_) => notable("proposes a command again, because recovery aborted it"),
        })
    }

    #[cfg(feature = "files")]
    fn fact(note: &Note) -> Option<figure::Fact> {
        let Note::Committed { fast, .. } = note else { return None };
        Some(figure::Fact::new("commit").with("path", if *fast { "fast" } else { "slow" }))
    }

    fn message_kind(message: &PeerMessage) -> MessageKind {
        match message {
            PeerMessage::PreAccept(..) | PeerMessage::Accept(..) | PeerMessage::Commit(..) => {
                MessageKind::Append
            }
            PeerMessage::PreAcceptOk(..) | PeerMessage::AcceptOk(..) => MessageKind::Ack,
            PeerMessage::Recover(..) | PeerMessage::Validate(..) | PeerMessage::Waiting(..) => {
                MessageKind::Query
            }
            PeerMessage::RecoverOk(..) | PeerMessage::ValidateOk(..) => MessageKind::Vote,
        }
    }

    fn operation(message: &PeerMessage) -> Option<OpId> {
        match message {
            PeerMessage::PreAccept(_, command, _) | PeerMessage::Validate(_, _, command, _) => {
                Some(command.op)
            }
            PeerMessage::Accept(_, _, proposal) | PeerMessage::Commit(_, proposal) => {
                proposal.command.map(|command| command.op)
            }
            _ => None,
        }
    }

    fn message_label(message: &PeerMessage) -> String {
        let key = message.id().key;
        match message {
            PeerMessage::PreAccept(_, Command { write: Some(value), .. }, _) => {
                format!("propose {}", text::assignment(key, *value))
            }
            PeerMessage::PreAccept(..) => format!("propose to read {}", text::key(key)),
            PeerMessage::PreAcceptOk(..) => "dependencies".to_owned(),
            PeerMessage::Accept(..) => "accept this order".to_owned(),
            PeerMessage::AcceptOk(..) => "accepted".to_owned(),
            PeerMessage::Commit(..) => "commit".to_owned(),
            PeerMessage::Recover(..) => "recover a command".to_owned(),
            PeerMessage::RecoverOk(..) => "its status".to_owned(),
            PeerMessage::Validate(..) => "Any conflicts?".to_owned(),
            PeerMessage::ValidateOk(..) => "known conflicts".to_owned(),
            PeerMessage::Waiting(..) => "waiting".to_owned(),
        }
    }

    fn describe_message(message: &PeerMessage) -> String {
        let name = match message {
            PeerMessage::PreAccept(..) => "PreAccept",
            PeerMessage::PreAcceptOk(..) => "PreAcceptOK",
            PeerMessage::Accept(..) => "Accept",
            PeerMessage::AcceptOk(..) => "AcceptOK",
            PeerMessage::Commit(..) => "Commit",
            PeerMessage::Recover(..) => "Recover",
            PeerMessage::RecoverOk(..) => "RecoverOK",
            PeerMessage::Validate(..) => "Validate",
            PeerMessage::ValidateOk(..) => "ValidateOK",
            PeerMessage::Waiting(..) => "Waiting",
        };
        let CommandId { key, number, server } = message.id();
        format!("{name} for command {server}{number} on {}", text::key(key))
    }
}
