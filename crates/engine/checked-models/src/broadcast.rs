//! A model of reliable broadcast with an equivocating sender. It covers every delivery order of the
//! sender's messages and of the messages that they cause.

use crate::keys::{BroadcastParams, QuorumSize};
use crate::model::{BOTH_VALUES, Inputs, Model};
use i18n::tr;
use machine::{NodeId, NodeSet};
use model_checker::{Disposition, Process, Property, PropertyKind, System, View};
use protocols::byzantine::reliable_broadcast::{Message, ReliableBroadcast, State};
use protocols::byzantine::{ByzantineStrategy, ByzantineSystem};
use protocols::consensus::Consensus;

/// The properties, in the order of their bits.
static PROPERTIES: [Property; 2] = [
    Property { name: tr!(const "agreement"), kind: PropertyKind::Always },
    // If this is reachable from every state, it holds in every final state.
    Property { name: tr!(const "all deliver, or nobody"), kind: PropertyKind::Possible },
];

/// The view that checks the properties on the honest processes only.
#[derive(Clone)]
struct BroadcastView {
    byzantine: NodeSet,
}

impl View<ByzantineSystem<ReliableBroadcast>> for BroadcastView {
    fn disposition(&self, _: NodeId, state: &State, _: NodeId, msg: &Message) -> Disposition {
        if state.should_deliver(*msg) { Disposition::Now } else { Disposition::Never }
    }

    fn canonical(&self, state: &mut State, _: u32) {
        state.prune();
    }

    fn decided(&self, me: NodeId, state: &State) -> Option<u8> {
        ReliableBroadcast::decision(state).filter(|_| !self.byzantine.contains(me))
    }

    /// Allows a run to end in any state, because a Byzantine sender can prevent all delivery.
    fn may_end(&self, _: NodeId, _: &State) -> bool {
        true
    }

    fn properties(&self) -> &[Property] {
        &PROPERTIES
    }

    fn holds(
        &self,
        decided: u8,
        _: bool,
        all: &[&Process<ByzantineSystem<ReliableBroadcast>>],
    ) -> u8 {
        let honest = NodeSet::first(all.len()).minus(self.byzantine);
        let delivered = |node: &NodeId| {
            let state = all[node.index()].state();
            state.is_some_and(|state| ReliableBroadcast::decision(state).is_some())
        };
        let count = honest.iter().filter(delivered).count();
        let is_total = count == 0 || count == honest.len();
        let has_agreement = decided != BOTH_VALUES;
        u8::from(has_agreement) | u8::from(is_total) << 1
    }

    fn describe_message(&self, msg: &Message) -> String {
        msg.to_string()
    }
}

/// Builds the model. The first process is the sender. The sender is Byzantine if `f` is at least 1,
/// and the last process is also Byzantine if `f` is 2.
pub fn model(params: &BroadcastParams) -> Model {
    let nodes = params.processes as usize;
    // Only the sender's input is broadcast. The validity check allows any value in `inputs`, so a
    // second input of 0 makes both values valid if the sender is Byzantine.
    let mut inputs = vec![1; nodes];
    inputs[1] = if params.byzantine > 0 { 0 } else { 1 };
    let honest = ReliableBroadcast::new(inputs.clone());
    let quorum = honest.quorum - usize::from(params.votes == QuorumSize::Small);
    let last = NodeId(nodes as u8 - 1);
    let byzantine = [NodeId(0), last].into_iter().take(params.byzantine as usize).collect();
    let machine = ReliableBroadcast { quorum, ..honest };
    let system = ByzantineSystem { machine, byzantine, strategy: ByzantineStrategy::Equivocation };
    Model {
        search: Box::new(System::new(vec![system], nodes, BroadcastView { byzantine })),
        inputs: Inputs::of(&[inputs]),
        valency: true,
        omissions: tr!(
            "Byzantine processes send 1 to the first half of the processes and 0 to the others, \
             and vote for both values. The search covers no other Byzantine behaviour."
        )
        .to_owned(),
    }
}
