//! The sketch of lazy replication.

use crate::cluster::sketch::nodes::NodeState;
use crate::cluster::sketch::payload::{Kind, Payload, Payloads, Tag};
use crate::cluster::sketch::stores::{SketchedStore, replica};
use crate::cluster::store::SHOWN_KEY;
use machine::NodeId;
use protocols::store::lazy::LazyReplication;

impl Payloads for LazyReplication {
    fn payload(&self, _from: NodeId, _to: NodeId, message: &Self::Peer) -> Payload {
        match &message.entries[..] {
            [only] if message.wants_reply => {
                Kind::Repair(only.value).routine().tagged(Tag::Timestamp(only.stamp.time))
            }
            [only] => Kind::Copy(only.value).essential().tagged(Tag::Timestamp(only.stamp.time)),
            _ => Kind::Gossip.routine(),
        }
    }
}

impl SketchedStore for LazyReplication {
    fn node_state(&self, _node: NodeId, state: &Self::State) -> NodeState {
        let tag = state.entry(SHOWN_KEY).map(|entry| Tag::Timestamp(entry.stamp.time));
        NodeState { tag, ..replica(&|key| state.value(key)) }
    }
}
