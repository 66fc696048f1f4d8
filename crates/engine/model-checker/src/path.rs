//! Paths through a state graph.

use crate::graph::{Edge, Graph};

/// A sequence of actions from a start state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Schedule {
    /// The start state.
    pub start: u32,
    /// The actions, in order.
    pub steps: Vec<Step>,
    /// For an infinite run, the index of the first step of the cycle that repeats forever.
    pub cycle: Option<usize>,
}

/// One action of a schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The index of the action among the actions of its source state.
    pub action: u32,
    /// The actor that takes the action.
    pub by: crate::Actor,
    /// The target state.
    pub to: u32,
}

impl Schedule {
    /// Returns the last state of the schedule.
    #[must_use]
    pub fn end(&self) -> u32 {
        self.steps.last().map_or(self.start, |step| step.to)
    }

    /// Iterates over the steps, each with its source state.
    pub fn moves(&self) -> impl Iterator<Item = (u32, Step)> + '_ {
        let sources = std::iter::once(self.start).chain(self.steps.iter().map(|step| step.to));
        sources.zip(self.steps.iter().copied())
    }
}

impl From<Edge> for Step {
    fn from(edge: Edge) -> Self {
        Self { action: edge.action, by: edge.by, to: edge.to }
    }
}

impl Graph {
    /// Returns the path by which `state` was found, which is a shortest path.
    #[must_use]
    pub fn path_to(&self, state: u32) -> Schedule {
        let mut schedule = Schedule { start: state, ..Schedule::default() };
        while let Some(parent) = self.parent(schedule.start) {
            let step = self.actions(parent).find(|edge| edge.to == schedule.start);
            schedule.steps.push(step.expect("an edge from the parent").into());
            schedule.start = parent;
        }
        schedule.steps.reverse();
        schedule
    }

    /// Returns a shortest path from `from` to a `goal` state through allowed states.
    ///
    /// The path is empty if `from` is a goal.
    pub fn shortest_path(
        &self,
        from: u32,
        is_allowed: impl Fn(u32) -> bool,
        goal: impl Fn(u32) -> bool,
    ) -> Option<Schedule> {
        if goal(from) {
            return Some(Schedule { start: from, ..Schedule::default() });
        }
        self.shortest_path_to_edge(from, is_allowed, |_, edge| goal(edge.to))
    }

    /// Returns a shortest path from `from` that passes through allowed states and ends with a goal
    /// edge. `is_goal_edge` receives an edge and its source state.
    pub fn shortest_path_to_edge(
        &self,
        from: u32,
        is_allowed: impl Fn(u32) -> bool,
        is_goal_edge: impl Fn(u32, Edge) -> bool,
    ) -> Option<Schedule> {
        // The breadth-first queue. Each entry has a state, the index of its predecessor and the
        // step from that predecessor. Only the first entry has no step.
        let mut reached: Vec<(u32, usize, Option<Step>)> = vec![(from, 0, None)];
        let mut seen = StateSet::new(self.states());
        seen.insert(from);
        let mut head = 0;
        while head < reached.len() {
            let (state, ..) = reached[head];
            for edge in self.actions(state) {
                if is_goal_edge(state, edge) {
                    let mut steps = vec![edge.into()];
                    let mut index = head;
                    while let (_, predecessor, Some(step)) = reached[index] {
                        steps.push(step);
                        index = predecessor;
                    }
                    steps.reverse();
                    return Some(Schedule { start: from, steps, cycle: None });
                }
                if is_allowed(edge.to) && seen.insert(edge.to) {
                    reached.push((edge.to, head, Some(edge.into())));
                }
            }
            head += 1;
        }
        None
    }
}

/// A bit set of states.
#[derive(Clone)]
pub(crate) struct StateSet(Vec<u64>);

impl StateSet {
    pub(crate) fn new(states: u32) -> Self {
        Self(vec![0; states as usize / 64 + 1])
    }

    pub(crate) fn contains(&self, state: u32) -> bool {
        self.0[state as usize / 64] >> (state % 64) & 1 == 1
    }

    /// Adds a state. Returns true if it is new.
    pub(crate) fn insert(&mut self, state: u32) -> bool {
        let new = !self.contains(state);
        self.0[state as usize / 64] |= 1 << (state % 64);
        debug_assert!(self.contains(state));
        new
    }
}
