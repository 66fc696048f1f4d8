//! Evaluates a model's properties on the graph that a search has built.

use crate::graph::Graph;
use crate::model::{Model, Property, PropertyKind};
use crate::path::{Schedule, StateSet};
use crate::search::Search;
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
        numbered.map(|(at, property)| self.finding(at, property)).collect()
    }

    fn finding(&self, at: usize, property: Property) -> Finding {
        let graph = self.graph();
        let holds = |state: u32| graph.holds(state) >> at & 1 == 1;
        let (witness, states) = match property.kind {
            PropertyKind::Always => {
                (self.broken[at].0.map(|state| graph.path_to(state)), self.broken[at].1)
            }
            PropertyKind::Possible => impossible(graph, holds),
            PropertyKind::Eventually => never(graph, self.model().processes(), holds),
        };
        let outcome = match (witness, self.limit()) {
            (Some(witness), _) => Outcome::Violated { witness },
            (None, Some(limit)) => Outcome::Unknown { limit },
            (None, None) => Outcome::Holds,
        };
        Finding { property, outcome, states }
    }
}

/// The states from which none that `holds` can be reached, and the way to the nearest of them. What
/// was not expanded might lead anywhere.
fn impossible(graph: &Graph, holds: impl Fn(u32) -> bool) -> (Option<Schedule>, u32) {
    let hope = |state| holds(state) || state >= graph.expanded();
    let can = graph.backward(hope);
    let mut cannot = (0..graph.states()).filter(|state| !can.contains(*state));
    let first = cannot.next();
    let count = cannot.count() as u32 + u32::from(first.is_some());
    (first.map(|state| graph.path_to(state)), count)
}

/// The states from which a fair run can go on for ever, or end, without coming to one that `holds`,
/// that they can go without passing one; and such a run.
fn never(graph: &Graph, processes: u8, holds: impl Fn(u32) -> bool) -> (Option<Schedule>, u32) {
    let dead = |state: u32| state < graph.expanded() && graph.actions(state).next().is_none();
    let cycles = crate::fairness::FairCycles::new(graph, processes, |state| !holds(state));
    let bad = |state: u32| !holds(state) && (dead(state) || cycles.is_fair(state));
    let Some(nearest) = nearest_unpassed(graph, &holds, &bad) else { return (None, 0) };
    let doomed = graph.backward_through(bad, |state| !holds(state));
    let count = (0..graph.states()).filter(|state| doomed.contains(*state)).count() as u32;
    let end = nearest.end();
    (Some(if dead(end) { nearest } else { cycles.lasso(nearest) }), count)
}

/// A shortest way from an initial state to a `bad` one that passes none that `holds`.
fn nearest_unpassed(
    graph: &Graph,
    holds: &impl Fn(u32) -> bool,
    bad: &impl Fn(u32) -> bool,
) -> Option<Schedule> {
    let starts = (0..graph.initial()).filter(|state| !holds(*state));
    let ways = starts.filter_map(|start| graph.shortest_path(start, |state| !holds(state), bad));
    ways.min_by_key(|way| way.steps.len())
}

impl Graph {
    /// Returns all states from which a `goal` state is reachable, including the goals.
    pub(crate) fn backward(&self, goal: impl Fn(u32) -> bool) -> StateSet {
        self.backward_through(goal, |_| true)
    }

    /// Returns all states from which a `goal` state is reachable through `open` states only.
    pub(crate) fn backward_through(
        &self,
        goal: impl Fn(u32) -> bool,
        open: impl Fn(u32) -> bool,
    ) -> StateSet {
        let mut reached = StateSet::new(self.states());
        // Most edges lead from a state to one found later, so sweeping from the last to the first
        // needs few rounds, and no memory for edges turned round.
        for state in (0..self.states()).filter(|state| goal(*state)) {
            reached.insert(state);
        }
        let mut changed = true;
        while changed {
            changed = false;
            for state in (0..self.expanded()).rev() {
                if !reached.contains(state)
                    && open(state)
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
