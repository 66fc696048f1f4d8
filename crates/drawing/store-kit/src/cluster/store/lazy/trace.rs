//! The wording of traces for lazy replication.
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::Traced;
use diagram_kit::parts::text::{self, register};
use machine::NodeId;
use protocols::store::lazy::LazyReplication;

impl Traced for LazyReplication {
    fn trace_message(message: &Self::Peer) -> String {
        let describe = |entry: &protocols::store::lazy::Entry| register(entry.key, entry.value);
        let values = message.entries.iter().map(describe).collect::<Vec<_>>().join(", ");
        if message.wants_reply { values + "; requests a comparison" } else { values }
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        Some(format!("{node} deletes {}, which has expired", text::key(*note)))
    }
}
