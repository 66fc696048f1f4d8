//! A common interface to the linearizability checkers: the general search, and the faster checks
//! of registers and queues. A *witness* is a set of operations that proves a violation.

use crate::history::model::QueueOp;
use crate::history::queues::QueueChecker;
use crate::history::recent::RecentWitness;
use crate::history::zones::ZoneChecker;
use crate::{Budget, History, LinearizabilityChecker, Model, Op, Register, RegisterOp};
use crate::{Status, Verdict, Witness};
use machine::Progress;

/// A linearizability check of a complete history whose operations have the type `I`.
pub(super) trait Linearizer<I> {
    /// Continues the check for about `steps` steps, until the first violation.
    fn advance(&mut self, steps: u64) -> Progress;
    fn steps(&self) -> u64;
    fn status(&self) -> Status;
    fn key_statuses(&self) -> Vec<(u32, Status)>;
    fn witness(&self) -> Option<Witness>;
    /// Returns a valid order, or an order of the witness, or nothing if the verdict is unknown.
    fn linearization(&self) -> Vec<u32>;
    /// Returns an operation. Its `call` and `ret` are comparable only within its key.
    fn op(&self, id: u32) -> &Op<I>;
}

// The calls to methods of the same name go to the checker's inherent methods.
impl<M: Model> Linearizer<M::Op> for LinearizabilityChecker<M> {
    fn advance(&mut self, steps: u64) -> Progress {
        self.advance_until_violation(steps)
    }

    fn steps(&self) -> u64 {
        self.steps()
    }

    fn status(&self) -> Status {
        self.status()
    }

    fn key_statuses(&self) -> Vec<(u32, Status)> {
        self.key_statuses().collect()
    }

    fn witness(&self) -> Option<Witness> {
        self.violations().into_iter().next().map(|violation| violation.witness)
    }

    fn linearization(&self) -> Vec<u32> {
        match self.verdict() {
            Verdict::Linearizable { points } => points.iter().map(|point| point.op).collect(),
            Verdict::NotLinearizable { .. } => self.partial_linearization(),
            Verdict::Unknown { .. } => Vec::new(),
        }
    }

    fn op(&self, id: u32) -> &Op<M::Op> {
        self.op(id)
    }
}

impl Linearizer<QueueOp> for QueueChecker {
    fn advance(&mut self, steps: u64) -> Progress {
        self.advance(steps)
    }

    fn steps(&self) -> u64 {
        self.steps()
    }

    fn status(&self) -> Status {
        self.status()
    }

    fn key_statuses(&self) -> Vec<(u32, Status)> {
        self.key_statuses().collect()
    }

    fn witness(&self) -> Option<Witness> {
        self.witness()
    }

    fn linearization(&self) -> Vec<u32> {
        self.linearization()
    }

    fn op(&self, id: u32) -> &Op<QueueOp> {
        self.history().op(id)
    }
}

/// The size of a witness that is short enough to keep, if its minimisation is quick.
const SHORT_WITNESS_MAX: usize = 6;

/// The steps of a quick minimisation: a constant part, and a part for each operation.
const QUICK_STEPS_BASE: u64 = 200_000;
const QUICK_STEPS_PER_OP: u64 = 20;

/// The check of registers. If its witness is long, it looks for a shorter one among the last
/// operations before the violation.
pub(super) struct Registers {
    model: Register,
    checker: ZoneChecker,
    /// The step at which the quick minimisation ends, once there is a violation.
    quick_until: Option<u64>,
    /// The search among the last operations, and the size of the witness that it must beat.
    recent: Option<(RecentWitness, usize)>,
}

impl Registers {
    pub(super) fn new(model: Register, history: History<RegisterOp>, budget: Budget) -> Self {
        let checker = ZoneChecker::new(model, history, budget);
        Self { model, checker, quick_until: None, recent: None }
    }

    /// Returns the search among the last operations, if it has found the shorter witness.
    fn shorter(&self) -> Option<&RecentWitness> {
        let (recent, size) = self.recent.as_ref()?;
        (recent.witness()?.ops.len() < *size).then_some(recent)
    }
}

impl Linearizer<RegisterOp> for Registers {
    /// Checks until there is a violation, and then minimises its witness for a limited time. If the
    /// witness is still long, searches the last operations. If that fails, resumes minimising.
    fn advance(&mut self, steps: u64) -> Progress {
        if let Some((recent, _)) = &mut self.recent {
            let progress = recent.advance(steps);
            let is_given_up = progress == Progress::Done && self.shorter().is_none();
            return if is_given_up { self.checker.advance(steps) } else { progress };
        }
        let steps = if self.quick_until.is_some() { steps.min(QUICK_STEPS_BASE) } else { steps };
        let progress = self.checker.advance(steps);
        if self.checker.status() != Status::Violated {
            return progress;
        }
        let history = self.checker.history();
        let steps_taken = self.checker.steps();
        let allowed = QUICK_STEPS_BASE + QUICK_STEPS_PER_OP * history.ops().len() as u64;
        let quick_until = *self.quick_until.get_or_insert(steps_taken + allowed);
        if steps_taken < quick_until && progress == Progress::Working {
            return progress;
        }
        let violation = self
            .checker
            .violation()
            .filter(|violation| violation.witness.ops.len() > SHORT_WITNESS_MAX);
        let Some(violation) = violation else { return progress };
        self.recent = Some((
            RecentWitness::new(self.model, history, &violation),
            violation.witness.ops.len(),
        ));
        Progress::Working
    }

    fn steps(&self) -> u64 {
        self.checker.steps() + self.recent.as_ref().map_or(0, |(recent, _)| recent.steps())
    }

    fn status(&self) -> Status {
        self.checker.status()
    }

    fn key_statuses(&self) -> Vec<(u32, Status)> {
        self.checker.key_statuses().collect()
    }

    fn witness(&self) -> Option<Witness> {
        match self.shorter() {
            Some(recent) => recent.witness(),
            None => self.checker.violation().map(|violation| violation.witness),
        }
    }

    fn linearization(&self) -> Vec<u32> {
        match (self.status(), self.shorter()) {
            (Status::Holds, _) => self.checker.order().to_vec(),
            (Status::Violated, Some(recent)) => recent.partial_linearization(),
            (Status::Violated, None) => self.checker.partial_linearization(),
            (Status::Unknown(_), _) => Vec::new(),
        }
    }

    fn op(&self, id: u32) -> &Op<RegisterOp> {
        self.checker.history().op(id)
    }
}
