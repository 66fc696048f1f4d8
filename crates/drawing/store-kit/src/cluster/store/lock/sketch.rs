//! The sketch of replicas that share a lock service and a storage. A renewal of the lease changes
//! no look, so it stays hidden.

use crate::cluster::sketch::nodes::NodeState;
use crate::cluster::sketch::payload::{Kind, Payload, Payloads, Tag};
use crate::cluster::sketch::stores::{GRANTED, SketchedStore, replica};
use crate::cluster::store::{NEVER_WRITTEN, SHOWN_KEY};
use i18n::tr;
use machine::NodeId;
use protocols::store::lock::{Lock, PeerMessage, State};
use scene::Color;

/// Returns the tag for a grant's number, which matters only if the storage checks it.
fn token(lock: &Lock, epoch: u32) -> Option<Tag> {
    (lock.fencing && epoch > 0).then_some(Tag::Token(epoch))
}

impl Payloads for Lock {
    fn payload(&self, _from: NodeId, _to: NodeId, message: &PeerMessage) -> Payload {
        let with_token = |payload: Payload, epoch| payload.tagged(token(self, epoch));
        match *message {
            PeerMessage::Acquire(_) => Kind::Control(tr!(const "lock?")).routine(),
            PeerMessage::Grant(epoch, _) => with_token(GRANTED.routine(), epoch),
            PeerMessage::Deny(..) => Kind::Rejection(tr!(const "denied")).routine(),
            PeerMessage::Recall(epoch) => {
                with_token(Kind::Control(tr!(const "revoke")).essential(), epoch)
            }
            PeerMessage::Return(_) => Kind::Control(tr!(const "released")).routine(),
            PeerMessage::Load(epoch) => with_token(Kind::Load.essential(), epoch),
            PeerMessage::Loaded(_, ref values) => {
                let shown = values.iter().find(|(key, _)| *key == SHOWN_KEY);
                Kind::Found(shown.map_or(NEVER_WRITTEN, |(_, it)| it.value)).essential()
            }
            PeerMessage::Act(epoch, _, Some((_, value))) => {
                with_token(Kind::Copy(value).essential(), epoch)
            }
            PeerMessage::Act(epoch, _, None) => {
                with_token(Kind::Control(tr!(const "valid?")).essential(), epoch)
            }
            PeerMessage::Done(..) => Kind::Ack.essential(),
            PeerMessage::Fenced(..) => Kind::Rejection(tr!(const "refused")).essential(),
            PeerMessage::Forward(_, op) => Kind::from(op).essential(),
            PeerMessage::Outcome(_, outcome) => Kind::Response(outcome).essential(),
        }
    }
}

impl SketchedStore for Lock {
    fn node_state(&self, _node: NodeId, state: &State) -> NodeState {
        match state {
            State::Replica(holder) => {
                let Some(lease) = holder.lease() else { return NodeState::default() };
                let mut node =
                    replica(&|key| holder.versioned_value(key).unwrap_or_default().value);
                node.values.retain(|value| *value != NEVER_WRITTEN);
                let role = Some((tr!(const "has the lock"), Color::Ink));
                NodeState { role, tag: token(self, lease.epoch), ..node }
            }
            State::Service(service) => {
                NodeState { tag: service.holder().map(Tag::Holder), ..NodeState::default() }
            }
            State::Storage(storage) => NodeState {
                tag: token(self, storage.highest_token()),
                ..replica(&|key| storage.versioned_value(key).value)
            },
        }
    }

    fn service_name(&self, node: NodeId) -> Option<&'static str> {
        if node == self.service() {
            return Some(tr!("Lock service"));
        }
        (node == self.storage()).then(|| tr!("Storage"))
    }

    fn reads_clock(&self) -> bool {
        self.monotonic_clock
    }
}
