//! The sketch of PBFT with Byzantine replicas.

use crate::cluster::sketch::nodes::NodeState;
use crate::cluster::sketch::payload::{Kind, Payload, Payloads, Phase, Tag};
use crate::cluster::sketch::stores::SketchedStore;
use i18n::tr;
use machine::NodeId;
use protocols::byzantine::ByzantineSystem;
use protocols::byzantine::pbft::{Message, Pbft, State};
use protocols::consensus::Consensus;
use protocols::store::consensus_server::ConsensusServer;

/// Returns the tag of a view. It matters only after a view change.
fn tag(view: u32) -> Option<Tag> {
    (view > 0).then_some(Tag::View(view))
}

impl Payloads for ConsensusServer<ByzantineSystem<Pbft>> {
    fn payload(&self, _from: NodeId, _to: NodeId, message: &Message) -> Payload {
        let (kind, view) = match *message {
            Message::PrePrepare(value) => (Kind::Agreement(Phase::Propose, value), 0),
            Message::NewView(view, value, _) => (Kind::Agreement(Phase::Propose, value), view),
            Message::Prepare(view, value) => (Kind::Agreement(Phase::Prepare, value), view),
            Message::Commit(view, value) => (Kind::Agreement(Phase::Commit(view), value), view),
            Message::ViewChange(view, _) => (Kind::Control(tr!(const "view change")), view),
            Message::Decided(value) => return Kind::Agreement(Phase::Decided, value).routine(),
        };
        kind.essential().tagged(tag(view))
    }
}

impl SketchedStore for ConsensusServer<ByzantineSystem<Pbft>> {
    fn node_state(&self, node: NodeId, state: &State) -> NodeState {
        let is_byzantine = self.0.byzantine.contains(node);
        let decision = Pbft::decision(state).filter(|_| !is_byzantine);
        NodeState { decision, tag: tag(state.view), is_byzantine, ..NodeState::default() }
    }

    fn program(&self, observer: NodeId) -> Self {
        let byzantine = self.0.byzantine.iter().filter(|node| *node == observer).collect();
        Self(ByzantineSystem { byzantine, ..self.0.clone() })
    }
}
