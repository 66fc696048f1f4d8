//! The wording of traces for the database with an elected leader.
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::{Traced, outcome, request};
use machine::NodeId;
use protocols::store::elected::{Elected, PeerMessage};
use protocols::store::raft::Raft;

impl Traced for Elected {
    fn trace_message(message: &PeerMessage) -> String {
        match message {
            PeerMessage::Raft(message, _) => <Raft>::trace_message(message),
            PeerMessage::Forward(_, op, _) => format!("{} for a client", request(*op)),
            PeerMessage::Outcome(_, result, _) => outcome(*result),
            PeerMessage::ReadIndex(_, index) => format!("committed up to #{index}"),
            PeerMessage::Applied(index) => format!("applied up to #{index}"),
        }
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        <Raft>::trace_note(node, note)
    }
}
