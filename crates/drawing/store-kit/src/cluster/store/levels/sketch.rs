//! The sketch of the Raft-based store with selectable consistency levels.

use crate::cluster::sketch::nodes::NodeState;
use crate::cluster::sketch::payload::{Kind, Payload, Payloads};
use crate::cluster::sketch::stores::SketchedStore;
use machine::NodeId;
use protocols::store::levels::{Levels, PeerMessage};

impl Payloads for Levels {
    fn payload(&self, from: NodeId, to: NodeId, message: &PeerMessage) -> Payload {
        match message {
            PeerMessage::Raft(message) => self.raft.payload(from, to, message),
            PeerMessage::Read(..) => Kind::Query.essential(),
            PeerMessage::Outcome(_, outcome, _) => Kind::Response(*outcome).essential(),
            PeerMessage::CommitPoll(_) | PeerMessage::CommitPollReply(..) => Kind::Gossip.routine(),
        }
    }
}

impl SketchedStore for Levels {
    /// Leaves out the log, because the subject of this store is its reads.
    fn node_state(&self, node: NodeId, state: &Self::State) -> NodeState {
        NodeState { shows_log: false, ..self.raft.node_state(node, state.raft()) }
    }

    fn has_warm_up(&self) -> bool {
        true
    }
}
