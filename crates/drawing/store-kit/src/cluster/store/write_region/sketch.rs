//! The sketch of one write region that ships its log to read regions.

use crate::cluster::sketch::nodes::NodeState;
use crate::cluster::sketch::payload::{Kind, Payload, Payloads, Tag};
use crate::cluster::sketch::stores::{SketchedStore, replica};
use crate::cluster::store::ObservableStore;
use i18n::tr;
use machine::NodeId;
use protocols::store::write_region::{Level, Message, State, WriteRegion};
use scene::Color;

impl Payloads for WriteRegion {
    fn payload(&self, _from: NodeId, _to: NodeId, message: &Message) -> Payload {
        match message {
            Message::Ship(shipment) => match shipment.entries.last() {
                Some(entry) => Kind::Copy(entry.value).essential(),
                // A heartbeat has a visible consequence only if it announces a commit.
                None => Kind::Control(tr!(const "commit")).routine(),
            },
            // Only a strong write waits for acknowledgements.
            Message::Ack(_) if self.level == Level::Strong => Kind::Ack.essential(),
            Message::Ack(_) => Kind::Ack.routine(),
            Message::Forward(_, op) => Kind::from(*op).essential(),
            Message::Relay(_, outcome, _) => Kind::Response(*outcome).essential(),
        }
    }
}

impl SketchedStore for WriteRegion {
    fn node_state(&self, _node: NodeId, state: &State) -> NodeState {
        let has_shrunk = state.is_writer && state.quorum != self.regions();
        NodeState {
            role: state.is_writer.then_some((tr!(const "write region"), Color::Ink)),
            tag: has_shrunk.then_some(Tag::InSync(state.quorum)),
            log: self.log_view(state),
            ..replica(&|key| state.log.value(key, state.committed))
        }
    }

    fn has_warm_up(&self) -> bool {
        true
    }
}
