//! The properties and the default view that the consensus models share.

use crate::model::{BOTH_VALUES, Inputs, Model};
use i18n::tr;
use machine::NodeId;
use model_checker::{Disposition, Faults, Process, Property, PropertyKind, System, View};
use protocols::consensus::{Bit, Consensus};
use std::fmt::Display;

/// The properties of consensus, in the order of their bits: agreement and two forms of termination.
pub static PROPERTIES: [Property; 3] = [
    Property { name: tr!(const "agreement"), kind: PropertyKind::Always },
    Property { name: tr!(const "a decision stays possible"), kind: PropertyKind::Possible },
    Property { name: tr!(const "every fair run decides"), kind: PropertyKind::Eventually },
];

/// The value of [`ConsensusView::property_count`] that leaves out both forms of termination.
pub(super) const AGREEMENT_ONLY: usize = 1;

/// Returns the bit mask of [`PROPERTIES`] that a state satisfies. `decided` is the mask of decided
/// values, and `is_end` is true for a valid final state.
#[must_use]
pub fn holds(decided: u8, is_end: bool) -> u8 {
    const TERMINATION_BITS: u8 = 0b110;
    let has_agreement = decided != BOTH_VALUES;
    u8::from(has_agreement) | if is_end { TERMINATION_BITS } else { 0 }
}

/// The default view of a consensus protocol. Every message can be delivered until its receiver
/// stops reacting to messages.
#[derive(Clone)]
pub struct ConsensusView<M: Consensus> {
    /// A predicate that is true if no message can change the process's state any more.
    pub ignores_messages: fn(&M::State) -> bool,
    /// True if a process reads its input after it has started.
    pub reads_input: bool,
    /// The number of leading [`PROPERTIES`] to check. If only agreement is checked, a run may end
    /// without a decision.
    pub property_count: usize,
}

impl<M: Consensus> View<M> for ConsensusView<M>
where
    M::Msg: Display,
{
    fn steps_read_inputs(&self) -> bool {
        self.reads_input
    }

    fn disposition(
        &self,
        _me: NodeId,
        state: &M::State,
        _from: NodeId,
        _msg: &M::Msg,
    ) -> Disposition {
        if (self.ignores_messages)(state) { Disposition::Never } else { Disposition::Now }
    }

    fn decided(&self, _me: NodeId, state: &M::State) -> Option<u8> {
        M::decision(state)
    }

    fn may_end(&self, _me: NodeId, state: &M::State) -> bool {
        self.property_count == AGREEMENT_ONLY || M::decision(state).is_some()
    }

    fn properties(&self) -> &[Property] {
        &PROPERTIES[..self.property_count]
    }

    fn holds(&self, decided: u8, end: bool, _processes: &[&Process<M>]) -> u8 {
        holds(decided, end)
    }

    fn describe_message(&self, msg: &M::Msg) -> String {
        msg.to_string()
    }
}

/// Builds a model with one initial state for each machine in `starts`.
pub fn model<M: Consensus + 'static>(
    starts: Vec<M>,
    view: ConsensusView<M>,
    faults: Faults,
) -> Model
where
    System<M, ConsensusView<M>>: Send + Sync,
    M::Msg: Display,
{
    let inputs: Vec<Vec<Bit>> = starts.iter().map(|start| start.inputs().to_vec()).collect();
    let nodes = inputs[0].len();
    let system = System::new(starts, nodes, view).with_faults(faults);
    Model {
        search: Box::new(system),
        inputs: Inputs::of(&inputs),
        valency: true,
        omissions: String::new(),
    }
}
