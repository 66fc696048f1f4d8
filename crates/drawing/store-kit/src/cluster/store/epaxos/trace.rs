//! The wording of traces for Egalitarian Paxos (EPaxos).
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::Traced;
use diagram_kit::parts::text::key;
use machine::NodeId;
use protocols::store::epaxos::{self, CommandId, EPaxos};

impl Traced for EPaxos {
    fn trace_message(message: &Self::Peer) -> String {
        let name = match message {
            epaxos::PeerMessage::PreAccept(..) => "PreAccept",
            epaxos::PeerMessage::PreAcceptOk(..) => "PreAcceptOK",
            epaxos::PeerMessage::Accept(..) => "Accept",
            epaxos::PeerMessage::AcceptOk(..) => "AcceptOK",
            epaxos::PeerMessage::Commit(..) => "Commit",
            epaxos::PeerMessage::Recover(..) => "Recover",
            epaxos::PeerMessage::RecoverOk(..) => "RecoverOK",
            epaxos::PeerMessage::Validate(..) => "Validate",
            epaxos::PeerMessage::ValidateOk(..) => "ValidateOK",
            epaxos::PeerMessage::Waiting(..) => "Waiting",
        };
        let CommandId { key, number, server } = message.id();
        format!("{name} for command {server}{number} on {}", self::key(key))
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        let action = match note {
            epaxos::Note::Committed { fast: true, .. } => "commits a command on the fast path",
            epaxos::Note::Committed { fast: false, .. } => "commits a command on the slow path",
            epaxos::Note::StartedRecovery(_) => "starts to recover an unfinished command",
            epaxos::Note::Reproposed(_) => "proposes a command again, because recovery aborted it",
        };
        Some(format!("{node} {action}"))
    }
}
