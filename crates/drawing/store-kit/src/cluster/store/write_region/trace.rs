//! The wording of traces for one write region that ships its log to read regions.

use crate::cluster::trace::{Traced, outcome, request};
use machine::NodeId;
use protocols::store::write_region::{Message, NewQuorum, Progress, Shipment, WriteRegion};

impl Traced for WriteRegion {
    fn trace_message(message: &Message) -> String {
        match message {
            Message::Ship(Shipment { after, entries, committed, .. }) => {
                let end = *after as usize + entries.len();
                format!("log up to entry {end}, committed up to {committed}")
            }
            Message::Ack(Progress { stored, committed, .. }) => {
                format!("stored up to entry {stored}, committed up to {committed}")
            }
            Message::Forward(_, op) => format!("{} for a client", request(*op)),
            Message::Relay(_, result, _) => outcome(*result),
        }
    }

    fn trace_note(node: NodeId, NewQuorum(regions): &NewQuorum) -> Option<String> {
        Some(format!("{node} changes the quorum to {{{regions}}}"))
    }
}
