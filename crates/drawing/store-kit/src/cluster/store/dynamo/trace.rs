//! The wording of traces for Dynamo.
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::Traced;
use diagram_kit::parts::text::{self, register};
use machine::NodeId;
use protocols::store::client::Key;
use protocols::store::dynamo::{self, Dynamo, Versions};

impl Traced for Dynamo {
    fn trace_message(message: &Self::Peer) -> String {
        let value = |key: &Key, versions: &Versions| register(*key, versions.read().0);
        match message {
            dynamo::PeerMessage::Put { key, versions, owner: None, .. } => {
                format!("put {}", value(key, versions))
            }
            dynamo::PeerMessage::Put { key, versions, owner: Some(owner), .. } => {
                format!("put {} as a hint for {owner}", value(key, versions))
            }
            dynamo::PeerMessage::PutAck { key, .. } => format!("stored {}", text::key(*key)),
            dynamo::PeerMessage::Get { key, .. } => format!("get {}", text::key(*key)),
            dynamo::PeerMessage::Got { versions, .. } => format!("has {}", versions.read().0),
            dynamo::PeerMessage::Repair { key, versions } => {
                format!("repair {}", value(key, versions))
            }
            dynamo::PeerMessage::Handoff { key, versions } => {
                format!("hand off {}", value(key, versions))
            }
            dynamo::PeerMessage::HandoffAck { key, .. } => {
                format!("handoff of {} stored", text::key(*key))
            }
            dynamo::PeerMessage::Heartbeat => "heartbeat".to_owned(),
            dynamo::PeerMessage::Compare(hashes) => format!("compare {} hashes", hashes.len()),
            dynamo::PeerMessage::Exchange { entries, .. } => {
                format!("exchange {} keys", entries.len())
            }
        }
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        use dynamo::Note;
        let action = match *note {
            Note::Suspected { server } => format!("suspects {server}"),
            Note::SiblingsFound { key, siblings } => {
                format!("holds {siblings} conflicting values of {}", text::key(key))
            }
            Note::Merged { key, siblings } => {
                format!("replaces {siblings} values of {}", text::key(key))
            }
            Note::ReadRepaired { key, replica } => {
                format!("repairs {} at {replica}", text::key(key))
            }
            Note::HintStored { owner, key } => {
                format!("stores a hint of {} for {owner}", text::key(key))
            }
            Note::HintRefused { owner, .. } => format!("has no room for a hint for {owner}"),
            Note::HandedOff { owner, key } => format!("hands off {} to {owner}", text::key(key)),
            Note::AntiEntropySynced { partner, keys } => {
                let plural = if keys == 1 { "" } else { "s" };
                format!("synchronizes {keys} key{plural} with {partner}, using Merkle trees")
            }
            Note::CounterLost { key, .. } => {
                format!("has lost its disk and reused version numbers of {}", text::key(key))
            }
            Note::SiblingsRead { .. } => "answers with several values".to_owned(),
            Note::Unsuspected { .. } | Note::Refused { .. } => return None,
        };
        Some(format!("{node} {action}"))
    }
}
