//! The sketch of the log with an in-sync replica set.

use crate::cluster::sketch::nodes::{LEADER, NodeState};
use crate::cluster::sketch::payload::{Kind, Payload, Payloads, Tag};
use crate::cluster::sketch::stores::{LOG_DIFFERS, SketchedStore, replica};
use crate::cluster::store::ObservableStore;
use i18n::tr;
use machine::NodeId;
use protocols::store::isr::{self, IsrLog};

impl Payloads for IsrLog {
    fn payload(&self, _from: NodeId, _to: NodeId, message: &isr::Message) -> Payload {
        use isr::Message::{Diverged, Entries, Fetch, Forward, Heartbeat, Metadata, Relay};
        match message {
            Heartbeat(isr::Heartbeat { proposal: Some(_), .. }) => {
                Kind::Control(tr!(const "in-sync set")).routine()
            }
            Heartbeat(_) => Kind::Gossip.routine(),
            Metadata { metadata, .. } => {
                Kind::Control(tr!(const "metadata")).routine().tagged(Tag::Epoch(metadata.epoch))
            }
            Fetch(_) => Kind::Fetch.essential(),
            Entries { entries, .. } => match entries.last() {
                Some(entry) => Kind::Copy(entry.value).essential(),
                None => Kind::Heartbeat.routine(),
            },
            Diverged { .. } => LOG_DIFFERS.routine(),
            Forward(_, op) => Kind::from(*op).essential(),
            Relay(_, outcome) => Kind::Response(*outcome).essential(),
        }
    }
}

impl SketchedStore for IsrLog {
    fn node_state(&self, _node: NodeId, state: &Self::State) -> NodeState {
        let disk = &state.disk;
        let tag = Some(Tag::Epoch(disk.metadata.epoch));
        if state.is_controller {
            return NodeState { tag, ..NodeState::default() };
        }
        let tag = tag.filter(|_| state.is_leader());
        let (role, log) = (state.is_leader().then_some(LEADER), self.log_view(state));
        NodeState { role, tag, log, ..replica(&|key| disk.log.value(key, disk.high_watermark)) }
    }

    fn service_name(&self, node: NodeId) -> Option<&'static str> {
        (node == self.controller).then(|| tr!("Controller"))
    }

    fn has_warm_up(&self) -> bool {
        true
    }
}
