//! The order of the state graph, with one layer for each distance from the initial state.

use super::state_graph::StateGraph;
use model_checker::valency::Valency;

/// The states that are reachable from one state, grouped by distance.
pub struct GraphLayers {
    /// The states of each layer: first the 0-valent states, then the bivalent and undecidable
    /// states, then the 1-valent states.
    pub layers: Vec<Vec<u32>>,
    /// For each state, the number of states of its valency that precede it in `layers`.
    ranks: Vec<u32>,
    /// The number of states of each valency.
    counts: [u32; 5],
    /// The total number of edges.
    pub edges: u32,
}

impl GraphLayers {
    /// Orders the states reachable from `start`, by breadth-first search.
    #[must_use]
    pub fn of(state_graph: &StateGraph, start: u32) -> Self {
        let graph = state_graph.search().graph();
        let mut is_reached = vec![false; graph.states() as usize];
        is_reached[start as usize] = true;
        let (mut ranks, mut counts) = (vec![0; is_reached.len()], [0; 5]);
        let (mut layers, mut edges) = (vec![vec![start]], 0);
        loop {
            let mut next: Vec<u32> = Vec::new();
            for &state in &layers[layers.len() - 1] {
                let count = &mut counts[state_graph.valency(state) as usize];
                ranks[state as usize] = *count;
                *count += 1;
                for edge in graph.actions(state) {
                    edges += 1;
                    if !std::mem::replace(&mut is_reached[edge.to as usize], true) {
                        next.push(edge.to);
                    }
                }
            }
            if next.is_empty() {
                return Self { layers, ranks, counts, edges };
            }
            // Order the layer by valency.
            let side = |state: &u32| match state_graph.valency(*state) {
                Valency::Zero => 0,
                Valency::One => 2,
                _ => 1,
            };
            machine::sort_by_key(&mut next, side);
            layers.push(next);
        }
    }

    /// Returns the number of reachable states of the same valency that precede a state.
    #[must_use]
    pub fn rank(&self, state: u32) -> u32 {
        self.ranks[state as usize]
    }

    /// Returns the number of reachable states that have a valency.
    #[must_use]
    pub fn count(&self, valency: Valency) -> usize {
        self.counts[valency as usize] as usize
    }

    /// Returns the number of reachable states.
    #[must_use]
    pub fn states(&self) -> usize {
        self.layers.iter().map(Vec::len).sum()
    }
}
