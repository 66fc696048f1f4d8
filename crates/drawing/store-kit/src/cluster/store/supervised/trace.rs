//! The wording of traces for the primary whose failover is decided by agents outside the database.
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::{Traced, outcome, request};
use machine::NodeId;
use protocols::store::isr;
use protocols::store::supervised::{Message, Note, Occasion, Record, Status, Supervised};

impl Traced for Supervised {
    fn trace_message(message: &Message) -> String {
        match message {
            Message::Status(occasion, Status { record, vote: (ballot, _), end, .. }) => {
                let Record { epoch, primary, standby, .. } = record;
                let standby = standby.map(|it| format!(", synchronous standby {it}"));
                let record =
                    format!("primary {primary} in epoch {epoch}{}", standby.unwrap_or_default());
                match occasion {
                    Occasion::Heartbeat => format!("heartbeat: {record}, log up to entry {end}"),
                    Occasion::Ack => format!("received up to entry {end}"),
                    Occasion::Ballot => format!("request for a vote in epoch {ballot}"),
                    Occasion::Vote => format!("vote in epoch {ballot}"),
                    Occasion::Acceptance => format!("accepted: {record}"),
                    Occasion::Decision => format!("decision: {record}"),
                }
            }
            Message::Ship(it) => {
                format!("log up to entry {}", it.after as usize + it.entries.len())
            }
            Message::Forward(_, op) => format!("{} for a client", request(*op)),
            Message::Relay(_, result) => outcome(*result),
        }
    }

    fn trace_note(node: NodeId, note: &Note) -> Option<String> {
        Some(match *note {
            Note::Promoted(epoch) => format!("{node} becomes the primary of epoch {epoch}"),
            Note::Demoted => format!("{node} steps down"),
            Note::Truncated(count) => format!("{node} {}", isr::Note::Truncated(count)),
        })
    }
}
