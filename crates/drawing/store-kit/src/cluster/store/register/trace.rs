//! The wording of traces for the register of Attiya, Bar-Noy and Dolev (ABD).
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::Traced;
use diagram_kit::parts::text::{self, register};
use machine::NodeId;
use protocols::store::register::{self as abd, Abd};

impl Traced for Abd {
    fn trace_message(message: &Self::Peer) -> String {
        match message {
            abd::PeerMessage::Query { key, .. } => format!("query {}", text::key(*key)),
            abd::PeerMessage::Answer { copy, .. } => format!("has {}", text::value(copy.value)),
            abd::PeerMessage::Store { key, copy, .. } => {
                format!("store {}", register(*key, copy.value))
            }
            abd::PeerMessage::Stored { .. } => "stored".to_owned(),
        }
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        let action = match note {
            // The server does not know of the forgery, so this is no event of its own.
            abd::Note::ReadForgery(_) => return None,
            abd::Note::Refused(_) => "refuses a write: only one replica accepts writes".to_owned(),
            abd::Note::WritesBack { copy, .. } => {
                format!("writes back {} before it replies", text::value(copy.value))
            }
            abd::Note::Inconclusive(_) => "finds no value that enough replicas confirm".to_owned(),
        };
        Some(format!("{node} {action}"))
    }
}
