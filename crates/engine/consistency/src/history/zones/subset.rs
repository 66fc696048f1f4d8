//! The general search, applied to some of the operations of a history.

use crate::history::checker::{RegisterChecker, Violation};
use crate::history::model::{Register, RegisterOp};
use crate::history::verdict::Budget;
use crate::history::{History, OpStatus};

/// A search over a subset of a history. Its results use the operation ids of the whole history.
pub(super) struct Subset {
    pub(super) checker: RegisterChecker,
    /// The ids of the recorded operations in the whole history, in ascending order.
    ids: Vec<u32>,
}

impl Subset {
    pub(super) fn new(model: Register, budget: Budget) -> Self {
        Self { checker: RegisterChecker::new(model).with_budget(budget), ids: Vec::new() }
    }

    /// Copies the event with the given index. Events must be copied in order.
    pub(super) fn record(&mut self, history: &History<RegisterOp>, index: u32) {
        let event = history.log()[index as usize];
        let (op, at) = (history.op(event.op), history.time(index as usize));
        if !event.end {
            self.ids.push(event.op);
            self.checker.invoke(at, op.process, op.key, op.data);
            return;
        }
        let local = self.ids.partition_point(|&id| id < event.op) as u32;
        match op.end {
            OpStatus::Ok => self.checker.ok(local, at, op.data),
            OpStatus::Failed => self.checker.fail(local, at),
            OpStatus::Unknown | OpStatus::Pending => self.checker.info(local, at),
        }
    }

    /// Returns the linearization of each key, one key after another.
    pub(super) fn order(&self) -> impl Iterator<Item = u32> {
        self.checker.points().into_iter().map(|point| self.ids[point.op as usize])
    }

    pub(super) fn violation(&self) -> Option<Violation> {
        let mut violation = self.checker.violations().into_iter().next()?;
        violation.witness.ops.iter_mut().for_each(|op| *op = self.ids[*op as usize]);
        Some(violation)
    }

    pub(super) fn partial_linearization(&self) -> Vec<u32> {
        self.checker.partial_linearization().into_iter().map(|op| self.ids[op as usize]).collect()
    }
}
