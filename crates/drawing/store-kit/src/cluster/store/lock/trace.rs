//! The wording of traces for replicas that share a lock service and a storage.
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::{Traced, outcome, request};
use diagram_kit::parts::text::register;
use machine::NodeId;
use protocols::store::client::Outcome;
use protocols::store::lock::{self, Lock};

impl Traced for Lock {
    fn trace_message(message: &Self::Peer) -> String {
        match message {
            lock::PeerMessage::Acquire(_) => "request the lock".to_owned(),
            lock::PeerMessage::Grant(epoch, _) => format!("lock granted with token {epoch}"),
            lock::PeerMessage::Deny(holder, _) => format!("denied: {holder} holds the lock"),
            lock::PeerMessage::Recall(_) => "release the lock".to_owned(),
            lock::PeerMessage::Return(epoch) => format!("lock with token {epoch} released"),
            lock::PeerMessage::Load(epoch) => format!("read all, with token {epoch}"),
            lock::PeerMessage::Loaded(..) => "all stored values".to_owned(),
            lock::PeerMessage::Act(epoch, _, Some((key, value))) => {
                format!("write {}, with token {epoch}", register(*key, *value))
            }
            lock::PeerMessage::Act(epoch, ..) => format!("is token {epoch} still the highest?"),
            lock::PeerMessage::Done(..) => "done".to_owned(),
            lock::PeerMessage::Fenced(_, highest) => {
                format!("refused: already saw token {highest}")
            }
            lock::PeerMessage::Forward(_, op) => format!("{} for a client", request(*op)),
            lock::PeerMessage::Outcome(_, Outcome::Written) => "written".to_owned(),
            lock::PeerMessage::Outcome(_, result) => outcome(*result),
        }
    }

    fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
        let action = match note {
            lock::Note::Ended(epoch) => format!("lets the lease with token {epoch} expire"),
            lock::Note::Returned(epoch) => {
                format!("learns that the lock with token {epoch} was released")
            }
            lock::Note::StartedRelying(epoch) => format!("acquires the lock with token {epoch}"),
            lock::Note::StoppedRelying(epoch) => format!("gives up the lock with token {epoch}"),
            lock::Note::Fenced(epoch, _) => {
                format!("refuses token {epoch}: it has seen a higher one")
            }
            lock::Note::Granted(..) | lock::Note::Acted { .. } => return None,
        };
        Some(format!("{node} {action}"))
    }
}
