//! Checks which of the diagram's tasks the user has completed in a run.

use super::game::PROCESSES;
use super::params::{Params, Protocol};
use super::play::{Chooser, Run};
use super::snapshot::BOTH_DECIDED;
use super::state_graph::StateGraph;
use model_checker::valency::Valency;

/// The number of deliveries that the user must choose without causing a decision.
const USER_DELIVERIES: usize = 12;

/// Checks the tasks against a run up to the playhead.
pub struct TaskChecker<'a> {
    /// The protocol's state graph.
    pub state_graph: &'a StateGraph,
    /// The parameters.
    pub params: &'a Params,
    /// The run.
    pub run: &'a Run,
    /// The playhead, in deliveries.
    pub now: u32,
}

impl TaskChecker<'_> {
    /// Returns each task's id, and true if the task is completed.
    #[must_use]
    pub fn all(&self) -> [(&'static str, bool); 5] {
        [
            ("twelve", self.kept_undecided_manually()),
            ("endless", self.has_fair_cycle()),
            ("shortest", self.decided_in_fewest_steps()),
            ("wait", self.delayed_critical_message()),
            ("beat", self.caused_disagreement()),
        ]
    }

    fn bivalent(&self, step: u32) -> bool {
        self.state_graph.valency(self.run.state(step)) == Valency::Bivalent
    }

    /// Returns the number of deliveries before the first decision, up to the playhead.
    fn undecided_steps(&self) -> u32 {
        self.run
            .decided_at(self.state_graph)
            .map_or(self.now, |decision_step| self.now.min(decision_step.saturating_sub(1)))
    }

    fn kept_undecided_manually(&self) -> bool {
        let turns = self.run.turns.iter().take(self.undecided_steps() as usize);
        turns.filter(|turn| turn.by == Chooser::User).count() >= USER_DELIVERIES
    }

    /// Returns true if the run contains a cycle of bivalent configurations in which every process
    /// takes a step. Such a cycle can repeat forever.
    fn has_fair_cycle(&self) -> bool {
        let mut stretch_start = self.now;
        // Examine the longest stretch of bivalent configurations that ends at each step.
        for end in (0..=self.now).rev().filter(|end| self.bivalent(*end)) {
            stretch_start = stretch_start.min(end);
            while stretch_start > 0 && self.bivalent(stretch_start - 1) {
                stretch_start -= 1;
            }
            let mut stepped_mask = 0u32;
            for start in (stretch_start..end).rev() {
                stepped_mask |= 1 << self.run.turns[start as usize].delivery.to.0;
                let all_processes = (1u32 << PROCESSES) - 1;
                if self.run.state(start) == self.run.state(end)
                    && stepped_mask & all_processes == all_processes
                {
                    return true;
                }
            }
        }
        false
    }

    /// Returns true if the user reached a decision manually in the fewest possible deliveries.
    fn decided_in_fewest_steps(&self) -> bool {
        let Some(decision_step) = self
            .run
            .decided_at(self.state_graph)
            .filter(|decision_step| *decision_step > 0 && *decision_step <= self.now)
        else {
            return false;
        };
        let graph = self.state_graph.search().graph();
        let path = graph.shortest_path(self.run.start, |_| true, |state| graph.decided(state) != 0);
        let by_user =
            self.run.turns.iter().take(decision_step as usize).all(|turn| turn.by == Chooser::User);
        by_user && path.is_some_and(|path| path.steps.len() == decision_step as usize)
    }

    /// Returns true if the user delayed a message that would have ended bivalence, and the run was
    /// still bivalent after it had been delivered or become obsolete.
    fn delayed_critical_message(&self) -> bool {
        let graph = self.state_graph.search().graph();
        for step in (0..self.now).filter(|step| self.bivalent(*step)) {
            if self.run.turns[step as usize].by != Chooser::User {
                continue;
            }
            let state = self.run.state(step);
            // The critical messages are those whose edges lead out of bivalence.
            let stays_bivalent = |to| {
                self.state_graph.valencies().is_some_and(|valencies| valencies.is_bivalent(to))
            };
            for edge in graph.actions(state).filter(|edge| !stays_bivalent(edge.to)) {
                let Some(receiver) = edge.by.acting_process() else { continue };
                // Once the receiver takes a step, the message has been processed or is obsolete.
                for later in step..self.now {
                    if !self.bivalent(later + 1) {
                        break;
                    }
                    let turn = &self.run.turns[later as usize];
                    if turn.delivery.to.0 == receiver {
                        return true;
                    }
                }
            }
        }
        false
    }

    /// Returns true if the user made two processes disagree under "wait for one".
    fn caused_disagreement(&self) -> bool {
        let has_user_delivery =
            self.run.turns.iter().take(self.now as usize).any(|turn| turn.by == Chooser::User);
        let split = self.state_graph.decided(self.run.state(self.now)) == BOTH_DECIDED;
        self.params.protocol == Protocol::WaitOne && has_user_delivery && split
    }
}
