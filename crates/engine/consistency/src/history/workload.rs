//! Checkers for workloads that promise less than linearizability.
//!
//! [`set`] and [`counter`] check Maelstrom's eventually consistent grow-only set and counters.
//! [`bank`] checks Jepsen's bank, and [`unique_ids`] an ID generator. None of them searches for an
//! order of the operations.

pub mod bank;
pub mod counter;
pub mod set;
pub mod unique_ids;

use crate::history::History;
use crate::history::checker::Status;
use machine::Progress;

/// A check that reads the events of a complete history in passes.
pub trait Workload {
    /// An operation together with its result.
    type Op;
    /// The number of passes over the events.
    const PASSES: usize;

    /// Consumes the event with index `event` in the given pass, and returns the cost in steps.
    fn visit(&mut self, history: &History<Self::Op>, pass: usize, event: usize) -> u64;
    /// Does a bounded part of the work that follows the last pass, and returns its cost in steps.
    /// Returns `None` if no work is left.
    fn conclude(&mut self, history: &History<Self::Op>) -> Option<u64>;
    /// Returns the verdict. It is valid once [`Workload::conclude`] has returned `None`.
    fn status(&self) -> Status;
}

/// Runs a [`Workload`] on a history, a bounded number of steps at a time.
pub struct WorkloadChecker<W: Workload> {
    workload: W,
    history: History<W::Op>,
    pass: usize,
    event: usize,
    steps: u64,
    is_done: bool,
}

impl<W: Workload> WorkloadChecker<W> {
    /// Creates a checker. Pending operations count as operations with an unknown outcome.
    pub fn new(workload: W, history: History<W::Op>) -> Self {
        Self { workload, history, pass: 0, event: 0, steps: 0, is_done: false }
    }

    /// Continues the check for about `steps` steps.
    pub fn advance(&mut self, steps: u64) -> Progress {
        let until = self.steps.saturating_add(steps);
        while !self.is_done {
            if self.steps >= until {
                return Progress::Working;
            }
            if self.pass == W::PASSES {
                let cost = self.workload.conclude(&self.history);
                self.steps += cost.unwrap_or(0);
                self.is_done = cost.is_none();
            } else if self.event == self.history.log().len() {
                (self.pass, self.event) = (self.pass + 1, 0);
            } else {
                self.steps += self.workload.visit(&self.history, self.pass, self.event);
                self.event += 1;
            }
        }
        Progress::Done
    }

    /// Returns the workload with its findings, or `None` if the check has not finished.
    pub fn finished(&self) -> Option<&W> {
        self.is_done.then_some(&self.workload)
    }

    /// Returns the number of steps taken so far.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// Returns the history being checked.
    pub fn history(&self) -> &History<W::Op> {
        &self.history
    }
}
