//! The sketch of PNUTS.

use crate::cluster::sketch::nodes::{KEYS, LEADER, NodeState};
use crate::cluster::sketch::payload::{Kind, Payload, Payloads};
use crate::cluster::sketch::stores::{SketchedStore, replica};
use crate::cluster::store::{NEVER_WRITTEN, SHOWN_KEY};
use machine::NodeId;
use protocols::store::pnuts::{self, Pnuts};

impl Payloads for Pnuts {
    fn payload(&self, _from: NodeId, _to: NodeId, message: &Self::Peer) -> Payload {
        use pnuts::PeerMessage::{Forward, Outcome, Update, Versions};
        match message {
            Update(_, record) => Kind::Copy(record.value).essential(),
            Versions(_) => Kind::Gossip.routine(),
            Forward { op, .. } => Kind::from(*op).essential(),
            Outcome(_, outcome, _) => Kind::Response(*outcome).essential(),
        }
    }
}

impl SketchedStore for Pnuts {
    fn node_state(&self, node: NodeId, state: &Self::State) -> NodeState {
        let record = |key| state.disk().record(key);
        let is_master = |key| {
            let first_master = self.write_region.unwrap_or(NodeId(key % self.servers));
            record(key).map_or(first_master, |it| it.master) == node
        };
        NodeState {
            role: is_master(SHOWN_KEY).then_some(LEADER),
            led_keys: Some(KEYS.map(is_master)),
            ..replica(&|key| record(key).map_or(NEVER_WRITTEN, |it| it.value))
        }
    }
}
