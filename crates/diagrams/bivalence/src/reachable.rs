//! The states that a run can reach from its initial state.

use super::state_graph::StateGraph;
use model_checker::valency::Valency;

/// The states that are reachable from one state.
pub struct Reachable {
    /// The states, in the order of a breadth-first search.
    pub states: Vec<u32>,
    /// True if one of them allows no decision.
    pub has_blocked_state: bool,
}

impl Reachable {
    /// Finds the states that are reachable from `start`.
    #[must_use]
    pub fn of(state_graph: &StateGraph, start: u32) -> Self {
        let graph = state_graph.search().graph();
        let mut is_reached = vec![false; graph.states() as usize];
        is_reached[start as usize] = true;
        let (mut states, mut expanded) = (vec![start], 0);
        while let Some(&state) = states.get(expanded) {
            expanded += 1;
            for edge in graph.actions(state) {
                if !std::mem::replace(&mut is_reached[edge.to as usize], true) {
                    states.push(edge.to);
                }
            }
        }
        let has_blocked_state =
            states.iter().any(|state| state_graph.valency(*state) == Valency::Undecidable);
        Self { states, has_blocked_state }
    }
}
