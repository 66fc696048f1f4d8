//! Finds short cycles in a dependency graph.
//!
//! Tarjan's algorithm finds the components that contain cycles, and breadth-first searches then
//! look for the shortest one. Both follow edges backward. A node is a transaction, or else it is
//! *auxiliary* and only bundles edges.
//!
//! A [`Rule`] restricts where anti-dependencies (read-write edges) may occur in a cycle, so a search
//! has to remember one bit about its path. A *state* is a node `n` with that bit: `2n` (even) or
//! `2n + 1` (odd). The meaning of the bit depends on the rule's shape:
//!
//! - `Any` has no restriction, and uses only even states.
//! - `Apart` and `AfterRead` *split* a transaction into its start (even) and its commit (odd).
//! - `Single` requires exactly one anti-dependency, and a state is odd once the search has taken it.
//!   The cycle `A -rw-> B -wr-> A`, followed backward, is the path: even A, even B, odd A.

use super::graph::{Cycle, DependencyKind, Graph, Link, Rule, Shape, both_states, node_of};
use super::meter::Meter;
use super::tables::NONE;
use machine::Limit;
use std::collections::VecDeque;

/// The number of steps after which the search for a shorter cycle of one kind stops.
pub const SHORTEST_STEPS_MAX: u64 = 1_000_000;

/// The strongly connected components of the states of a graph under a [`Rule`].
pub(super) struct Components {
    /// The component of each state, which is identified by its root state.
    component_of: Vec<u32>,
    /// (component size, state) for each state of a transaction that lies on a cycle.
    cyclic: Vec<(u32, u32)>,
}

impl Components {
    /// Computes the components (Tarjan 1972), without recursion.
    ///
    /// The shape must not be `Single`, whose paths never return from an odd state to an even one.
    pub(super) async fn of(graph: &Graph, rule: Rule, meter: &Meter) -> Result<Self, Limit> {
        // A state's index in `stack` serves as its depth-first number. `low` is the lowest index
        // that a state is known to reach, or `NONE` if it is unvisited.
        let mut low = vec![NONE; 2 * graph.nodes()];
        let mut component_of = vec![NONE; 2 * graph.nodes()];
        // The visited states that have no component yet.
        let mut stack = Vec::new();
        // The frames of the recursion: (state, edges done, index in `stack`).
        let mut path = Vec::new();
        let mut cyclic = Vec::new();
        // A rule that is not split has the shape `Any` here, so its odd states are skipped.
        let stride = if rule.is_split() { 1 } else { 2 };
        for root in (0..2 * graph.txns).step_by(stride) {
            if low[root as usize] == NONE {
                path.push((root, 0, 0));
            }
            while let Some(&mut (state, ref mut edges_done, stack_index)) = path.last_mut() {
                if low[state as usize] == NONE {
                    low[state as usize] = stack_index;
                    stack.push(state);
                }
                let first_edge = *edges_done;
                let mut unvisited = None;
                for edge in graph.edges(node_of(state), first_edge) {
                    if let Some(next) = graph.follow(rule, state, edge) {
                        if low[next as usize] == NONE {
                            // The edge is not done: it updates `low` once `next` has been visited.
                            unvisited = Some(next);
                            break;
                        } else if component_of[next as usize] == NONE {
                            low[state as usize] = low[state as usize].min(low[next as usize]);
                        }
                    }
                    *edges_done += 1;
                }
                let steps = 1 + (*edges_done - first_edge) as usize;
                if let Some(next) = unvisited {
                    path.push((next, 0, stack.len() as u32));
                } else {
                    path.pop();
                    let is_component_root = low[state as usize] == stack_index;
                    if is_component_root {
                        let size = stack.len() as u32 - stack_index;
                        for member in stack.drain(stack_index as usize..) {
                            component_of[member as usize] = state;
                            if size > 1 && graph.is_txn_state(member) {
                                cyclic.push((size, member));
                            }
                        }
                    }
                }
                meter.spend(steps).await?;
            }
        }
        // Small components are searched first, because their cycles are short and cheap to find.
        machine::sort(&mut cyclic);
        Ok(Self { component_of, cyclic })
    }

    pub(super) fn is_acyclic(&self) -> bool {
        self.cyclic.is_empty()
    }

    /// Returns the shortest cycle under `rule` that [`SHORTEST_STEPS_MAX`] steps can find.
    ///
    /// With the rule that the components were computed for, a cycle is found if there is one. With
    /// [`Shape::Single`] on the components of [`Shape::Apart`], a cycle may be missed.
    pub(super) async fn shortest(
        &self,
        graph: &Graph,
        rule: Rule,
        meter: &Meter,
    ) -> Result<Option<Cycle>, Limit> {
        if self.is_acyclic() {
            return Ok(None);
        }
        let unreached = Visit { seed: NONE, parent: NONE, kind: DependencyKind::Ww };
        let reached = vec![unreached; self.component_of.len()];
        let mut walk =
            Walk { graph, rule, components: &self.component_of, reached, queue: VecDeque::new() };
        let mut best: Option<Cycle> = None;
        let step_limit = meter.steps() + SHORTEST_STEPS_MAX;
        for &(_, seed) in &self.cyclic {
            let length_limit = best.as_ref().map_or(usize::MAX, Vec::len);
            // No cycle has fewer than two transactions.
            if length_limit <= 2 || meter.steps() > step_limit {
                break;
            }
            best = walk.shortest_through(seed, length_limit, meter).await?.or(best);
        }
        Ok(best)
    }
}

/// Returns a short cycle that `rule` allows, if there is one.
pub(super) async fn find(graph: &Graph, rule: Rule, meter: &Meter) -> Result<Option<Cycle>, Limit> {
    Components::of(graph, rule, meter).await?.shortest(graph, rule, meter).await
}

/// The arrival of a breadth-first search at a state, from `parent` over an edge of this `kind`.
#[derive(Clone, Copy)]
struct Visit {
    /// The state that the search was started for. A visit with another seed is left over from an
    /// earlier search, so visits never have to be cleared.
    seed: u32,
    parent: u32,
    kind: DependencyKind,
}

/// The buffers that successive breadth-first searches share.
struct Walk<'a> {
    graph: &'a Graph,
    rule: Rule,
    components: &'a [u32],
    /// The last visit to each state.
    reached: Vec<Visit>,
    /// States, each with the number of transactions on its path.
    queue: VecDeque<(u32, u32)>,
}

impl Walk<'_> {
    /// Returns the shortest cycle through `seed`, if it has fewer than `length_limit` transactions.
    async fn shortest_through(
        &mut self,
        seed: u32,
        length_limit: usize,
        meter: &Meter,
    ) -> Result<Option<Cycle>, Limit> {
        // The walk leads from `seed` back to `seed`. Under `Single`, it leads from the even state
        // of the seed's node to the odd one instead, which takes exactly one anti-dependency.
        let [start, end] = if self.rule.shape == Shape::Single {
            both_states(node_of(seed))
        } else {
            [seed, seed]
        };
        let component = self.components[seed as usize];
        self.queue.clear();
        self.queue.push_back((start, 1));
        while let Some((state, length)) = self.queue.pop_front() {
            if length as usize >= length_limit {
                break;
            }
            let edges = self.graph.edges(node_of(state), 0);
            meter.spend(1 + edges.len()).await?;
            for edge in edges {
                let Some(next) = self.graph.follow(self.rule, state, edge) else { continue };
                if next == end {
                    let first = Link { txn: node_of(start), kind: edge.kind(), key: NONE };
                    return Ok(Some(self.path(first, state, start)));
                }
                let is_inside = |state: u32| self.components[state as usize] == component;
                let is_visited = self.reached[next as usize].seed == seed;
                // Either state of the node counts, because `Single` borrows the components of
                // `Apart`, where the bit means something else.
                if is_visited || !both_states(node_of(next)).into_iter().any(is_inside) {
                    continue;
                }
                self.reached[next as usize] = Visit { seed, parent: state, kind: edge.kind() };
                // An auxiliary node adds no length, so it goes to the front (a 0-1 search).
                if self.graph.is_txn_state(next) {
                    self.queue.push_back((next, length + 1));
                } else {
                    self.queue.push_front((next, length));
                }
            }
        }
        Ok(None)
    }

    /// Builds the cycle. The search went backward, so following the parents goes forward.
    fn path(&self, first: Link, mut state: u32, start: u32) -> Cycle {
        let mut cycle = vec![first];
        while state != start {
            let Visit { parent, kind, .. } = self.reached[state as usize];
            if self.graph.is_txn_state(state) {
                cycle.push(Link { txn: node_of(state), kind, key: NONE });
            }
            state = parent;
        }
        cycle
    }
}
