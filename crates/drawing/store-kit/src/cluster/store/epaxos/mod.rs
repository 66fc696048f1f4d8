//! `ObservableStore` for Egalitarian Paxos (EPaxos).
//!
//! The protocol's two invariants compare whole logs, which is too slow to repeat after every step.
//! The model checker tests them, and a diagram checks the client history instead.

mod trace;

use super::{
    MessageKind, Notice, ObservableStore, SHOWN_KEY, ServerData, ServerView, Servers, StoreEvent,
    Write,
};
use crate::cluster::sketch::payload::Payloads;
use crate::cluster::text;
use figure::CueKind;
use i18n::tr;
use machine::NodeSet;
use protocols::store::client::OpId;
use protocols::store::epaxos::{Command, CommandId, EPaxos, Note, PeerMessage, Phase, State};

impl Payloads for EPaxos {}

impl ObservableStore for EPaxos {
    type Ghost = ();
    /// The last executed write of each server, key and coordinator. A write depends on the earlier
    /// commands of its coordinator, so it represents them too.
    type Goal = Vec<CommandId>;

    fn ghost(&self) {}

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
        ServerView::holding(value)
    }

    fn event_kind(note: &Note) -> Option<StoreEvent> {
        let routine = |kind, wording| StoreEvent::Routine(Notice::new(kind, [0; 2], wording));
        Some(match note {
            Note::Committed { fast: true, .. } => routine(CueKind::FastPath, |name, _| {
                tr!("{name} commits a command on the fast path")
            }),
            Note::Committed { fast: false, .. } => routine(CueKind::SlowPath, |name, _| {
                tr!("{name} commits a command on the slow path")
            }),
            Note::StartedRecovery(_) => routine(CueKind::Recovery, |name, _| {
                tr!("{name} starts to recover an unfinished command")
            }),
            Note::Reproposed(_) => {
                StoreEvent::Notable(Notice::new(CueKind::Reproposal, [0; 2], |name, _| {
                    tr!("{name} proposes a command again after recovery aborted it")
                }))
            }
        })
    }

    fn fact(note: &Note) -> Option<figure::Fact> {
        let Note::Committed { fast, .. } = note else { return None };
        Some(
            figure::Fact::new(figure::FactKind::Commit)
                .with("path", if *fast { "fast" } else { "slow" }),
        )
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
                tr!("propose {value}", value = text::assignment(key, *value))
            }
            PeerMessage::PreAccept(..) => tr!("propose to read {key}", key = text::key(key)),
            PeerMessage::PreAcceptOk(..) => tr!("dependencies").to_owned(),
            PeerMessage::Accept(..) => tr!("accept this order").to_owned(),
            PeerMessage::AcceptOk(..) => tr!("accepted").to_owned(),
            PeerMessage::Commit(..) => tr!("commit").to_owned(),
            PeerMessage::Recover(..) => tr!("recover a command").to_owned(),
            PeerMessage::RecoverOk(..) => tr!("its status").to_owned(),
            PeerMessage::Validate(..) => tr!("Any conflicts?").to_owned(),
            PeerMessage::ValidateOk(..) => tr!("known conflicts").to_owned(),
            PeerMessage::Waiting(..) => tr!("waiting").to_owned(),
        }
    }

    fn describe_message(message: &PeerMessage) -> String {
        let name = match message {
            PeerMessage::PreAccept(..) => tr!("PreAccept"),
            PeerMessage::PreAcceptOk(..) => tr!("PreAcceptOK"),
            PeerMessage::Accept(..) => tr!("Accept"),
            PeerMessage::AcceptOk(..) => tr!("AcceptOK"),
            PeerMessage::Commit(..) => tr!("Commit"),
            PeerMessage::Recover(..) => tr!("Recover"),
            PeerMessage::RecoverOk(..) => tr!("RecoverOK"),
            PeerMessage::Validate(..) => tr!("Validate"),
            PeerMessage::ValidateOk(..) => tr!("ValidateOK"),
            PeerMessage::Waiting(..) => tr!("Waiting"),
        };
        let CommandId { key, number, server } = message.id();
        let (command, key) = (format!("{server}{number}"), text::key(key));
        tr!("{name} for command {command} on {key}")
    }
}
