//! Computes the exact probability that a run is still undecided, over a complete graph.

use crate::{Edge, Graph};

/// The policy that picks the next action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scheduler {
    /// All enabled actions are equally likely.
    Random,
    /// An adversary that sees the whole state, including past coin flips, and tries to prevent a
    /// decision.
    Adversary,
}

/// The tolerance below which two successive values count as converged.
const TOLERANCE: f64 = 1e-9;

/// For each state, the probability that a run from it is undecided after N actions. N starts at 0.
/// The outcomes of a random choice are equally likely under either scheduler.
pub struct UndecidedProbability<'a> {
    graph: &'a Graph,
    scheduler: Scheduler,
    probabilities: Vec<f64>,
}

impl UndecidedProbability<'_> {
    /// Increases the number of actions by one.
    pub fn advance(&mut self) {
        let (graph, probabilities) = (self.graph, &self.probabilities);
        let next = |state| {
            graph.undecided_before(state, self.scheduler, |edge| probabilities[edge.to as usize])
        };
        self.probabilities = (0..graph.states()).map(next).collect();
        debug_assert!(
            self.probabilities
                .iter()
                .all(|probability| (0.0..=1.0 + TOLERANCE).contains(probability))
        );
    }

    /// Returns the probabilities, indexed by state number.
    #[must_use]
    pub fn probabilities(&self) -> &[f64] {
        &self.probabilities
    }
}

impl Graph {
    /// Returns the probabilities of being undecided after 0 actions. Returns `None` if the graph is
    /// incomplete, because the probabilities depend on all futures.
    #[must_use]
    pub fn undecided(&self, scheduler: Scheduler) -> Option<UndecidedProbability<'_>> {
        let is_undecided = |state| f64::from(u8::from(self.decided(state) == 0));
        let probabilities = (0..self.states()).map(is_undecided).collect();
        self.is_complete().then_some(UndecidedProbability { graph: self, scheduler, probabilities })
    }

    /// Returns, for each N from 0 to `rounds`, the probability that a run from `state` is undecided
    /// when N rounds have ended. A run in which a round never ends counts as undecided. Returns
    /// `None` if the graph is incomplete.
    ///
    /// States store only relative round numbers, and [`crate::Actor::rounds`] gives the number of
    /// rounds that an edge subtracts. `ended` gives the number of rounds that have ended in a state
    /// but have not been subtracted yet.
    #[must_use]
    pub fn undecided_after_rounds(
        &self,
        (state, rounds): (u32, u32),
        scheduler: Scheduler,
        ended: impl Fn(u32) -> u32,
    ) -> Option<Vec<f64>> {
        // Value iteration, with one table of all states for each number of remaining rounds.
        let mut by_rounds_left = vec![self.undecided(scheduler)?.probabilities];
        for rounds_left in 1..=rounds {
            // Iterate down from the previous result, which is an upper bound: more rounds can only
            // lower the probability.
            let mut probabilities = by_rounds_left[rounds_left as usize - 1].clone();
            let mut change = 1.0;
            while change > TOLERANCE {
                change = 0.0;
                for state in (0..self.states()).rev().filter(|state| ended(*state) < rounds_left) {
                    let updated = self.undecided_before(state, scheduler, |edge| {
                        let table = match edge.by.rounds() {
                            0 => &probabilities,
                            passed => &by_rounds_left[rounds_left.saturating_sub(passed) as usize],
                        };
                        table[edge.to as usize]
                    });
                    change = f64::max(change, probabilities[state as usize] - updated);
                    probabilities[state as usize] = updated;
                }
            }
            by_rounds_left.push(probabilities);
        }
        Some(by_rounds_left.iter().map(|probabilities| probabilities[state as usize]).collect())
    }

    /// Returns the probability of staying undecided from `state`, given the probability `after`
    /// each of its edges.
    fn undecided_before(
        &self,
        state: u32,
        scheduler: Scheduler,
        after: impl Fn(&Edge) -> f64,
    ) -> f64 {
        if self.decided(state) != 0 {
            return 0.0;
        }
        let (mut highest, mut sum, mut actions) = (0.0f64, 0.0, 0u32);
        let mut edges = self.actions(state).peekable();
        // The scheduler picks an action. Its equally likely outcomes are consecutive edges.
        while let Some(first) = edges.next() {
            let (mut total, mut outcomes) = (after(&first), 1u32);
            while let Some(other) = edges.next_if(|edge| edge.by.is_outcome()) {
                total += after(&other);
                outcomes += 1;
            }
            let mean = total / f64::from(outcomes);
            highest = highest.max(mean);
            sum += mean;
            actions += 1;
        }
        match (actions, scheduler) {
            (0, _) => 1.0, // A state without actions stays undecided.
            (_, Scheduler::Random) => sum / f64::from(actions),
            (_, Scheduler::Adversary) => highest,
        }
    }
}
