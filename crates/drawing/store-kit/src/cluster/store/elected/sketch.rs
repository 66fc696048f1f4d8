//! The sketch of the database with an elected leader.

use crate::cluster::sketch::nodes::NodeState;
use crate::cluster::sketch::payload::{Kind, Payload, Payloads};
use crate::cluster::sketch::stores::{SketchedStore, replica};
use i18n::tr;
use machine::NodeId;
use protocols::store::elected::{Elected, PeerMessage};
use protocols::store::raft::{GroupStatus, Message};
use scene::Color;

impl Payloads for Elected {
    fn payload(&self, from: NodeId, to: NodeId, message: &PeerMessage) -> Payload {
        match message {
            PeerMessage::Raft(message, _) => {
                let mut payload = self.raft.payload(from, to, message);
                // A pre-vote matters only if an election follows.
                payload.is_essential &= !matches!(message, Message::RequestPreVote(_));
                payload
            }
            PeerMessage::Forward(_, op, _) => Kind::from(*op).essential(),
            PeerMessage::Outcome(_, outcome, _) => Kind::Response(*outcome).essential(),
            PeerMessage::ReadIndex(..) => Kind::Control(tr!(const "commit index")).essential(),
            PeerMessage::Applied(_) => Kind::Control(tr!(const "applied")).routine(),
        }
    }
}

impl SketchedStore for Elected {
    /// Shows the applied values, and lists no log entries.
    fn node_state(&self, node: NodeId, state: &Self::State) -> NodeState {
        let values = NodeState { has_raft_log: true, ..replica(&|key| state.value(key)) };
        let NodeState { role, tag, mut log, .. } = self.raft.node_state(node, state.raft());
        // A stored write stays pale until reads can see it.
        if let Some(log) = &mut log {
            log.commit = log.commit.min(state.visible_index());
        }
        let Some(word) = super::outsider(state) else {
            return NodeState { role, tag, log, ..values };
        };
        // A standalone server's writes bypass its log.
        let log = log.filter(|_| state.group_status() != GroupStatus::Standalone);
        NodeState { role: Some((word, Color::Ink)), log, ..values }
    }

    fn has_warm_up(&self) -> bool {
        true
    }
}
