//! Finds fair cycles: infinite runs that starve no process.
//!
//! An infinite run ends up in one strongly connected component. It can stay there fairly if the
//! component has a cycle, and every process that is enabled in all its states is a *mover*: it has
//! an action that stays inside. A *lasso* is a path followed by a cycle that repeats forever.

use crate::graph::{Edge, Graph};
use crate::path::Schedule;

/// The strongly connected components of a subgraph, marked where a fair run can stay forever.
pub(crate) struct FairCycles<'a> {
    graph: &'a Graph,
    /// The component of each state, or [`OUTSIDE`] for a state that is not in the subgraph.
    component: Vec<u32>,
    /// For each component, the bit set of processes that move in it, or `None` if no fair run can
    /// stay there.
    fair_movers: Vec<Option<u32>>,
}

const OUTSIDE: u32 = u32::MAX;

impl<'a> FairCycles<'a> {
    /// Computes the components of the subgraph of the states that satisfy `inside`.
    pub(crate) fn new(graph: &'a Graph, processes: u8, inside: impl Fn(u32) -> bool) -> Self {
        let (component, count) = strongly_connected_components(graph, &inside);
        // For each component, the processes that move within it and those that are enabled in all
        // its states.
        let mut moves = vec![0u32; count];
        let mut always_enabled = vec![(1u32 << processes) - 1; count];
        let mut has_cycle = vec![false; count];
        for state in (0..graph.expanded()).filter(|state| component[*state as usize] != OUTSIDE) {
            let current = component[state as usize];
            let mut enabled = 0;
            for edge in graph.actions(state) {
                let mover = edge.by.acting_process().map_or(0, |process| 1 << process);
                enabled |= mover;
                if component[edge.to as usize] == current {
                    moves[current as usize] |= mover;
                    has_cycle[current as usize] = true;
                }
            }
            always_enabled[current as usize] &= enabled;
        }
        let is_unfair = |component: usize| {
            let starved = always_enabled[component] & !moves[component];
            starved != 0 || !has_cycle[component]
        };
        let fair_movers = (0..count)
            .map(|component| (!is_unfair(component)).then_some(moves[component]))
            .collect();
        Self { graph, component, fair_movers }
    }

    /// Returns true if a fair run can stay forever in the component of `state`.
    pub(crate) fn is_fair(&self, state: u32) -> bool {
        self.movers(state).is_some()
    }

    /// Returns the bit set of processes that move in the component of `state`, if a fair run can
    /// stay there.
    pub(crate) fn movers(&self, state: u32) -> Option<u32> {
        let component = self.component[state as usize];
        if component == OUTSIDE { None } else { self.fair_movers[component as usize] }
    }

    /// Extends a path that ends in a fair component to a lasso. Every process that moves in the
    /// component also moves in the lasso's cycle.
    pub(crate) fn lasso(&self, mut path: Schedule) -> Schedule {
        let entry = path.end();
        let inside = |state: u32| self.component[state as usize] == self.component[entry as usize];
        let mut yet_to_move = self.movers(entry).unwrap_or(0);
        path.cycle = Some(path.steps.len());
        let mut current = entry;
        while yet_to_move != 0 {
            let is_pending_move = |from: u32, edge: Edge| {
                let mover =
                    edge.by.acting_process().is_some_and(|process| yet_to_move >> process & 1 == 1);
                inside(from) && inside(edge.to) && mover
            };
            let Some(segment) = self.graph.shortest_path_to_edge(current, inside, is_pending_move)
            else {
                break;
            };
            for step in &segment.steps {
                yet_to_move &= !step.by.acting_process().map_or(0, |process| 1 << process);
            }
            current = segment.end();
            path.steps.extend(segment.steps);
        }
        // Close the cycle. If no process has to move, the cycle still needs at least one step.
        let closes_cycle = |from: u32, edge: Edge| inside(from) && edge.to == entry;
        if current != entry || path.cycle == Some(path.steps.len()) {
            let segment = self.graph.shortest_path_to_edge(current, inside, closes_cycle);
            path.steps.extend(segment.into_iter().flat_map(|segment| segment.steps));
        }
        path
    }
}

/// Returns the strongly connected component of each state that is `inside`, and the number of
/// components (Tarjan 1972, with an explicit call stack).
fn strongly_connected_components(
    graph: &Graph,
    inside: &impl Fn(u32) -> bool,
) -> (Vec<u32>, usize) {
    let states = graph.states() as usize;
    let mut component = vec![OUTSIDE; states];
    // `index` is the order of the first visits, counted from 1.
    const UNVISITED: u32 = 0;
    let (mut index, mut low_link) = (vec![UNVISITED; states], vec![0u32; states]);
    let (mut stack, mut count, mut clock) = (Vec::new(), 0, 0);
    for root in (0..graph.states()).filter(|state| inside(*state)) {
        if index[root as usize] != UNVISITED {
            continue;
        }
        // Each frame holds a state and the index of its next action to visit.
        let mut calls = vec![(root, 0u32)];
        while let Some((state, next_action)) = calls.pop() {
            if next_action == 0 {
                clock += 1;
                index[state as usize] = clock;
                low_link[state as usize] = clock;
                stack.push(state);
            }
            let mut edges = graph.actions(state).skip(next_action as usize);
            let unvisited =
                edges.find(|edge| inside(edge.to) && index[edge.to as usize] == UNVISITED);
            // Handle the edges before the next descent. A visited state is on Tarjan's stack until
            // it gets a component.
            let scanned_until = unvisited.map_or(u32::MAX, |edge| edge.action);
            for edge in graph.actions(state).skip(next_action as usize) {
                let is_on_stack =
                    component[edge.to as usize] == OUTSIDE && index[edge.to as usize] != UNVISITED;
                if edge.action < scanned_until && is_on_stack {
                    low_link[state as usize] =
                        low_link[state as usize].min(index[edge.to as usize]);
                }
            }
            if let Some(edge) = unvisited {
                calls.push((state, edge.action + 1));
                calls.push((edge.to, 0));
                continue;
            }
            // All edges are done, so this call returns.
            if let Some((caller, _)) = calls.last() {
                low_link[*caller as usize] =
                    low_link[*caller as usize].min(low_link[state as usize]);
            }
            if low_link[state as usize] == index[state as usize] {
                while let Some(member) = stack.pop() {
                    component[member as usize] = count as u32;
                    if member == state {
                        break;
                    }
                }
                count += 1;
            }
        }
    }
    (component, count)
}
