//! Evaluates a model's properties on the graph that a search has built.

use crate::graph::Graph;
use crate::model::{Model, Property, PropertyKind};
use crate::path::{Schedule, StateSet};
use crate::search::{Search, Violations};
use machine::Limit;

/// The result of checking one property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The property.
    pub property: Property,
    /// The verdict.
    pub outcome: Outcome,
    /// The number of violating states found. Depending on the kind of property, these are the
    /// states where it is false, where it can no longer become true, or where it may never become
    /// true.
    pub states: u32,
}

/// The verdict on a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The property holds in every run.
    Holds,
    /// Some run violates the property.
    Violated {
        /// A shortest counterexample. For [`PropertyKind::Eventually`], it leads to a cycle or a
        /// dead end.
        witness: Schedule,
    },
    /// The search is incomplete and has found no violation.
    Unknown {
        /// The limit that stopped the search.
        limit: Limit,
    },
}

impl<M: Model> Search<M> {
    /// Returns the result for each property of the model.
    #[must_use]
    pub fn findings(&self) -> Vec<Finding> {
        let properties = self.model().properties().to_vec();
        let numbered = properties.into_iter().enumerate();
        numbered.map(|(index, property)| self.finding(index, property)).collect()
    }

    fn finding(&self, index: usize, property: Property) -> Finding {
        let graph = self.graph();
        let holds = |state: u32| graph.holds(state) >> index & 1 == 1;
        let (witness, states) = match property.kind {
            PropertyKind::Always => {
                let Violations { first, count } = self.violations[index];
                (first.map(|state| graph.path_to(state)), count)
            }
            PropertyKind::Possible => check_possible(graph, holds),
            PropertyKind::Eventually => check_eventually(graph, self.model().processes(), holds),
        };
        let outcome = match (witness, self.limit()) {
            (Some(witness), _) => Outcome::Violated { witness },
            (None, Some(limit)) => Outcome::Unknown { limit },
            (None, None) => Outcome::Holds,
        };
        Finding { property, outcome, states }
    }
}

/// Finds the states that cannot reach a state where the property `holds`. Returns a path to the
/// nearest one, and their number. An unexpanded state is assumed to be able to reach any state.
fn check_possible(graph: &Graph, holds: impl Fn(u32) -> bool) -> (Option<Schedule>, u32) {
    let may_hold = |state| holds(state) || state >= graph.expanded();
    let can_reach = graph.backward(may_hold);
    let mut violating = (0..graph.states()).filter(|state| !can_reach.contains(*state));
    let first = violating.next();
    let count = violating.count() as u32 + u32::from(first.is_some());
    (first.map(|state| graph.path_to(state)), count)
}

/// Finds the states from which a fair run can loop forever, or end, without reaching a state where
/// the property `holds`. Returns such a run from an initial state, and the number of those states.
fn check_eventually(
    graph: &Graph,
    processes: u8,
    holds: impl Fn(u32) -> bool,
) -> (Option<Schedule>, u32) {
    let is_dead_end =
        |state: u32| state < graph.expanded() && graph.actions(state).next().is_none();
    let cycles = crate::fairness::FairCycles::new(graph, processes, |state| !holds(state));
    let is_stuck = |state: u32| !holds(state) && (is_dead_end(state) || cycles.is_fair(state));
    let Some(nearest) = shortest_path_avoiding(graph, &holds, &is_stuck) else { return (None, 0) };
    let doomed = graph.backward_through(is_stuck, |state| !holds(state));
    let count = (0..graph.states()).filter(|state| doomed.contains(*state)).count() as u32;
    let end = nearest.end();
    (Some(if is_dead_end(end) { nearest } else { cycles.lasso(nearest) }), count)
}

/// Returns a shortest path from an initial state to a stuck state that avoids all states where the
/// property `holds`.
fn shortest_path_avoiding(
    graph: &Graph,
    holds: &impl Fn(u32) -> bool,
    is_stuck: &impl Fn(u32) -> bool,
) -> Option<Schedule> {
    let starts = (0..graph.initial()).filter(|state| !holds(*state));
    let paths =
        starts.filter_map(|start| graph.shortest_path(start, |state| !holds(state), is_stuck));
    paths.min_by_key(|path| path.steps.len())
}

impl Graph {
    /// Returns all states from which a `goal` state is reachable, including the goals.
    pub(crate) fn backward(&self, goal: impl Fn(u32) -> bool) -> StateSet {
        self.backward_through(goal, |_| true)
    }

    /// Returns all states from which a `goal` state is reachable through allowed states only.
    pub(crate) fn backward_through(
        &self,
        goal: impl Fn(u32) -> bool,
        is_allowed: impl Fn(u32) -> bool,
    ) -> StateSet {
        let mut reached = StateSet::new(self.states());
        for state in (0..self.states()).filter(|state| goal(*state)) {
            reached.insert(state);
        }
        // Most edges lead to a state that was found later, so sweeping from the last state to the
        // first converges in few passes and needs no reversed edges.
        let mut changed = true;
        while changed {
            changed = false;
            for state in (0..self.expanded()).rev() {
                if !reached.contains(state)
                    && is_allowed(state)
                    && self.actions(state).any(|edge| reached.contains(edge.to))
                {
                    reached.insert(state);
                    changed = true;
                }
            }
        }
        reached
    }
}
