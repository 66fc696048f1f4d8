//! The wording of traces for the Raft-based store with selectable consistency levels.
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::{Traced, outcome};
use diagram_kit::parts::text::key;
use machine::NodeId;
use protocols::store::client::Outcome;
use protocols::store::levels::{self, Levels};
use protocols::store::raft::Raft;

impl Traced for Levels {
    fn trace_message(message: &Self::Peer) -> String {
        match message {
            levels::PeerMessage::Raft(message) => <Raft>::trace_message(message),
            levels::PeerMessage::Read(_, key) => format!("read {} for a client", self::key(*key)),
            levels::PeerMessage::Outcome(_, Outcome::Written, _) => "written".to_owned(),
            levels::PeerMessage::Outcome(_, result, _) => outcome(*result),
            levels::PeerMessage::CommitPoll(_) => "request the commit index".to_owned(),
            levels::PeerMessage::CommitPollReply(_, index) => format!("committed up to #{index}"),
        }
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        <Raft>::trace_note(node, note)
    }
}
