//! The sketch of the register of Attiya, Bar-Noy and Dolev (ABD).

use crate::cluster::sketch::nodes::NodeState;
use crate::cluster::sketch::payload::{Kind, Payload, Payloads};
use crate::cluster::sketch::stores::{SketchedStore, replica};
use machine::NodeId;
use protocols::store::register::{self, Abd};

impl Payloads for Abd {
    fn payload(&self, _from: NodeId, _to: NodeId, message: &Self::Peer) -> Payload {
        use register::PeerMessage::{Answer, Query, Store, Stored};
        Kind::essential(match message {
            Query { .. } => Kind::Query,
            Answer { copy, .. } => Kind::Found(copy.value),
            Store { copy, .. } => Kind::Copy(copy.value),
            Stored { .. } => Kind::Ack,
        })
    }
}

impl SketchedStore for Abd {
    fn node_state(&self, node: NodeId, state: &Self::State) -> NodeState {
        let is_byzantine = self.byzantine.contains(node);
        NodeState { is_byzantine, ..replica(&|key| state.versioned_value(key).value) }
    }

    fn program(&self, observer: NodeId) -> Self {
        let byzantine = self.byzantine.iter().filter(|node| *node == observer).collect();
        let adaptive_forgery = self.adaptive_forgery && self.byzantine.contains(observer);
        Self { byzantine, adaptive_forgery, ..self.clone() }
    }
}
