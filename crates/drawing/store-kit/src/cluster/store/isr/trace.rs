//! The wording of traces for the log with an in-sync replica set.
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::{Traced, outcome, request};
use machine::NodeId;
use protocols::store::isr::{self, IsrLog};

impl Traced for IsrLog {
    fn trace_message(message: &isr::Message) -> String {
        match message {
            isr::Message::Forward(_, op) => format!("{} for a client", request(*op)),
            isr::Message::Relay(_, result) => outcome(*result),
            _ => message.to_string(),
        }
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        Some(format!("{node} {note}"))
    }
}
