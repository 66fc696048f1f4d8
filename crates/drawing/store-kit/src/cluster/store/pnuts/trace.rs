//! The wording of traces for PNUTS.
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::{Traced, outcome, request};
use diagram_kit::parts::text::{self, register};
use machine::NodeId;
use protocols::store::pnuts::{self, Pnuts};

impl Traced for Pnuts {
    fn trace_message(message: &Self::Peer) -> String {
        match message {
            pnuts::PeerMessage::Update(key, record) => {
                format!("update {}, version {}", register(*key, record.value), record.version)
            }
            pnuts::PeerMessage::Versions(_) => "compare versions".to_owned(),
            pnuts::PeerMessage::Forward { op, .. } => format!("{} for a client", request(*op)),
            pnuts::PeerMessage::Outcome(_, result, _) => outcome(*result),
        }
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        let pnuts::Note::HandedOver { key, to } = note else { return None };
        Some(format!("{node} transfers {} to its new master, {to}", text::key(*key)))
    }
}
