//! The sketch of the primary whose failover is decided by agents outside the database.

use crate::cluster::sketch::nodes::{LEADER, NodeState};
use crate::cluster::sketch::payload::{Kind, Payload, Payloads};
use crate::cluster::sketch::stores::{SketchedStore, replica};
use crate::cluster::store::ObservableStore;
use i18n::tr;
use machine::NodeId;
use protocols::store::supervised::{Message, Occasion, State, Supervised};

impl Payloads for Supervised {
    fn payload(&self, _from: NodeId, _to: NodeId, message: &Message) -> Payload {
        match message {
            Message::Status(occasion, _) => match occasion {
                Occasion::Heartbeat => Kind::Heartbeat,
                Occasion::Ack => Kind::Ack,
                Occasion::Ballot => Kind::Ballot,
                Occasion::Vote => Kind::Control(tr!(const "vote")),
                Occasion::Acceptance => Kind::Control(tr!(const "agreed")),
                Occasion::Decision => Kind::Control(tr!(const "new primary")),
            }
            .routine(),
            Message::Ship(shipment) => match shipment.entries.last() {
                Some(entry) if shipment.is_catch_up => Kind::Repair(entry.value).routine(),
                Some(entry) => Kind::Copy(entry.value).essential(),
                None => Kind::Control(tr!(const "empty log")).routine(),
            },
            Message::Forward(_, op) => Kind::from(*op).essential(),
            Message::Relay(_, outcome) => Kind::Response(*outcome).essential(),
        }
    }
}

impl SketchedStore for Supervised {
    fn node_state(&self, _node: NodeId, state: &State) -> NodeState {
        NodeState {
            role: state.status.is_primary.then_some(LEADER),
            log: self.log_view(state),
            ..replica(&|key| state.log.value(key, state.visible))
        }
    }

    fn has_warm_up(&self) -> bool {
        true
    }
}
