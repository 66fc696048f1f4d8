//! Checks which of the diagram's tasks the user has completed in a run.

use super::game::PROCESSES;
use super::params::Protocol;
use super::play::Chooser;
use super::report::ReportInput;
use super::snapshot::BOTH_DECIDED;
use model_checker::valency::Valency;

/// The number of deliveries that the user must choose without causing a decision.
const USER_DELIVERIES: usize = 12;

impl ReportInput<'_> {
    /// Returns each task's id, and true if the task is completed.
    #[must_use]
    pub fn tasks(&self) -> [(&'static str, bool); 5] {
        [
            ("twelve", self.kept_undecided_manually()),
            ("endless", self.has_fair_cycle()),
            ("shortest", self.decided_in_fewest_steps()),
            ("wait", self.delayed_critical_message()),
            ("beat", self.caused_disagreement()),
        ]
    }

    fn bivalent(&self, step: u32) -> bool {
        self.valency(step) == Valency::Bivalent
    }

    fn kept_undecided_manually(&self) -> bool {
        let undecided = self.first_decision().map_or(self.now, |(step, _)| step.saturating_sub(1));
        let turns = self.run.turns.iter().take(undecided as usize);
        turns.filter(|turn| turn.by == Chooser::User).count() >= USER_DELIVERIES
    }

    /// Returns true if the run contains a cycle of bivalent configurations in which every process
    /// takes a step. Such a cycle can repeat forever.
    fn has_fair_cycle(&self) -> bool {
        let all_processes = (1u32 << PROCESSES) - 1;
        (0..=self.now).rev().filter(|end| self.bivalent(*end)).any(|end| {
            let mut stepped_mask = 0u32;
            (0..end).rev().take_while(|start| self.bivalent(*start)).any(|start| {
                stepped_mask |= 1 << self.run.turns[start as usize].delivery.to.0;
                self.run.state(start) == self.run.state(end)
                    && stepped_mask & all_processes == all_processes
            })
        })
    }

    /// Returns true if the user reached a decision manually in the fewest possible deliveries.
    fn decided_in_fewest_steps(&self) -> bool {
        let Some((decision_step @ 1.., _)) = self.first_decision() else { return false };
        let graph = self.state_graph.search().graph();
        let path = graph.shortest_path(self.run.start, |_| true, |state| graph.decided(state) != 0);
        let by_user =
            self.run.turns.iter().take(decision_step as usize).all(|turn| turn.by == Chooser::User);
        by_user && path.is_some_and(|path| path.steps.len() == decision_step as usize)
    }

    /// Returns true if the user delayed a message that would have ended bivalence, and the run was
    /// still bivalent after it had been delivered or become obsolete.
    fn delayed_critical_message(&self) -> bool {
        let (graph, turns) = (self.state_graph, &self.run.turns);
        let is_users =
            |step: &u32| self.bivalent(*step) && turns[*step as usize].by == Chooser::User;
        (0..self.now).filter(is_users).any(|step| {
            // The critical messages are those whose edges lead out of bivalence.
            let edges = graph.deliveries(self.run.state(step));
            edges.filter(|edge| graph.valency(edge.to) != Valency::Bivalent).any(|edge| {
                // Once the receiver takes a step, the message has been processed or is obsolete.
                let mut later = (step..self.now).take_while(|it| self.bivalent(it + 1));
                later.any(|it| Some(turns[it as usize].delivery.to.0) == edge.by.acting_process())
            })
        })
    }

    /// Returns true if the user made two processes disagree under "wait for one".
    fn caused_disagreement(&self) -> bool {
        let has_user_delivery =
            self.run.turns.iter().take(self.now as usize).any(|turn| turn.by == Chooser::User);
        let split = self.state_graph.decided(self.run.state(self.now)) == BOTH_DECIDED;
        self.params.protocol == Protocol::WaitOne && has_user_delivery && split
    }
}
