//! The layout of the state graph, with one layer for each distance from the initial state.

use super::state_graph::StateGraph;
use explore::valency::Valency;

/// The states that are reachable from one state, grouped by distance.
pub struct GraphLayers {
    /// The states of each layer: first the 0-valent states, then the bivalent and undecidable
    /// states, then the 1-valent states.
    pub layers: Vec<Vec<u32>>,
    /// The layer of each reachable state, and its index in that layer.
    positions: Vec<Option<(u32, u32)>>,
    /// The number of edges that lead to an earlier layer.
    pub back_edges: u32,
    /// The total number of edges.
    pub edges: u32,
}

impl GraphLayers {
    /// Lays out the states reachable from `start`, by breadth-first search.
    #[must_use]
    pub fn of(state_graph: &StateGraph, start: u32) -> Self {
        let graph = state_graph.search().graph();
        let mut positions = vec![None; graph.states() as usize];
        positions[start as usize] = Some((0, 0));
        let (mut layers, mut back_edges, mut edges) = (vec![vec![start]], 0, 0);
        loop {
            let next_layer = layers.len() as u32;
            let mut next: Vec<u32> = Vec::new();
            for state in &layers[layers.len() - 1] {
                for edge in graph.actions(*state) {
                    edges += 1;
                    let target = &mut positions[edge.to as usize];
                    match target {
                        None => {
                            *target = Some((next_layer, next.len() as u32));
                            next.push(edge.to);
                        }
                        // `state` itself is in layer `next_layer - 1`.
                        Some((layer, _)) if *layer + 1 < next_layer => back_edges += 1,
                        Some(_) => {}
                    }
                }
            }
            if next.is_empty() {
                return Self { layers, positions, back_edges, edges };
            }
            // Order the layer from left to right by valency.
            let side = |state: &u32| match state_graph.valency(*state) {
                Valency::Zero => 0,
                Valency::One => 2,
                _ => 1,
            };
            next = (0..3)
                .flat_map(|wanted_side| {
                    next.iter().copied().filter(move |state| side(state) == wanted_side)
                })
                .collect();
            for (index, state) in next.iter().enumerate() {
                positions[*state as usize] = Some((next_layer, index as u32));
            }
            layers.push(next);
        }
    }

    /// Returns the layer of a state and its index in that layer.
    #[must_use]
    pub fn position(&self, state: u32) -> Option<(u32, u32)> {
        self.positions.get(state as usize).copied().flatten()
    }

    /// Returns the number of reachable states.
    #[must_use]
    pub fn states(&self) -> usize {
        self.layers.iter().map(Vec::len).sum()
    }
}
