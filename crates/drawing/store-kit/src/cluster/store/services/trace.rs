//! The wording of traces for a graph of services.
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::Traced;
use machine::NodeId;
use protocols::store::levels::Levels;
use protocols::store::services::{self, Services};

impl Traced for Services {
    fn trace_message(message: &Self::Peer) -> String {
        let suffix_by_store = ["", " (second store)", " (third store)"];
        Levels::trace_message(&message.msg) + suffix_by_store[usize::from(message.store)]
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        Some(match note {
            services::Note::Store(0, note) => return Levels::trace_note(node, note),
            services::Note::Store(..) => return None,
            services::Note::Hit(index) => format!("{node} answers from cache {}", index + 1),
            services::Note::Failed(index) => {
                format!("{node} receives an error from service {}", index + 1)
            }
            services::Note::Degraded(index) => {
                format!("{node} answers from cache {}: degraded, may be stale", index + 1)
            }
        })
    }
}
