//! A model of state-based CRDTs. It covers every order of updates and merges, and every choice of
//! gossip partner.

use crate::keys::{CrdtParams, MergeRule};
use crate::model::{Inputs, Model};
use consistency::analysis::convergence::find_divergence;
use i18n::tr;
use machine::{NodeId, Time};
use model_checker::{Process, ProcessResult, Property, PropertyKind, System, TimeoutKind, View};
use protocols::crdt::{Message, State, StateBasedCrdt};

/// Convergence of the values that reads return, and of the whole state with its tags and
/// tombstones.
static PROPERTIES: [Property; 2] = [
    Property { name: tr!(const "convergence"), kind: PropertyKind::Always },
    Property { name: tr!(const "same metadata"), kind: PropertyKind::Always },
];

/// The view that checks convergence: replicas with the same updates must have the same data.
struct ConvergenceView;

impl View<StateBasedCrdt> for ConvergenceView {
    fn may_end(&self, _: NodeId, _: &State) -> bool {
        true
    }

    fn properties(&self) -> &[Property] {
        &PROPERTIES
    }

    fn holds(&self, _: u8, _: bool, all: &[&Process<StateBasedCrdt>]) -> u8 {
        let states = all.iter().filter_map(|process| process.state());
        let replicas: Vec<_> =
            states.map(|state| (&state.replica.seen, &state.replica.data)).collect();
        if find_divergence(&replicas).is_none() {
            // Equal states give equal reads, so both properties hold.
            return 0b11;
        }
        // The metadata differs, so only the first property can hold.
        let read_values: Vec<_> =
            replicas.iter().map(|(seen, data)| (seen, data.to_string())).collect();
        u8::from(find_divergence(&read_values).is_none())
    }

    fn describe_message(&self, msg: &Message) -> String {
        tr!("the state “{msg}”")
    }

    fn timeout_kind(&self, _: NodeId, (): &()) -> TimeoutKind {
        TimeoutKind::Round
    }

    fn result(&self, _: NodeId, state: &State) -> Option<ProcessResult> {
        (state.replica.seen.sum() > 0).then(|| ProcessResult::Holds(state.replica.to_string()))
    }
}

/// Builds the model. In each round, a replica applies an update if it has one left, and sends its
/// state to any one other replica.
pub fn model(params: &CrdtParams) -> Model {
    let nodes = params.replicas as usize;
    let machine = StateBasedCrdt {
        inputs: vec![0; nodes],
        data: params.data.empty(),
        updates: params.updates as u32,
        joins: params.merge == MergeRule::Join,
        round: Time::s(1),
        rounds: params.rounds as u32,
    };
    let omissions =
        tr!("Each replica has a fixed list of updates. A lost message is modelled as a message \
             that has not arrived yet. Rounds after the last update resend the same updates.");
    let search = Box::new(System::new(vec![machine], nodes, ConvergenceView));
    Model { search, inputs: Inputs::default(), valency: false, omissions: omissions.to_owned() }
}
