//! Finds a short witness for a register whose values are written repeatedly.
//!
//! The ordinary witness of a stale read contains every earlier write of the value that was read,
//! because any write that it leaves out may take effect late and explain the read. This module
//! instead discards everything that ended before the last few operations, and requires a
//! contradiction whatever value the register had at that point. Those last operations are the
//! *window*, which grows until it contains a contradiction.

use crate::history::checker::Violation;
use crate::history::model::{Model, Register, RegisterOp};
use crate::history::verdict::Witness;
use crate::history::witness::Shrinker;
use crate::history::{History, NEVER, Op, OpStatus};
use machine::{Progress, Time};
use std::rc::Rc;

/// The numbers of successful operations that are tried, in this order.
const WINDOWS: [usize; 4] = [8, 32, 128, 512];

/// The maximum number of operations in the searches from all starting values together.
const TOTAL_OPS_MAX: usize = 1_000_000;

/// A value that no operation mentions.
const OTHER_VALUE: u32 = u32::MAX;

/// A register with the values that it may have at the start of a window.
#[derive(Clone)]
struct OpenRegister {
    register: Register,
    starts: Rc<[u32]>,
}

impl Model for OpenRegister {
    type State = u32;
    type Op = RegisterOp;

    fn init(&self) -> u32 {
        self.register.init
    }

    fn step(&self, state: &u32, op: &RegisterOp) -> Option<u32> {
        self.register.step(state, op)
    }

    fn is_read(&self, op: &RegisterOp) -> bool {
        self.register.is_read(op)
    }

    fn resulting_value(&self, op: &RegisterOp) -> Option<u32> {
        self.register.resulting_value(op)
    }

    fn expected_value(&self, op: &RegisterOp) -> Option<u32> {
        self.register.expected_value(op)
    }

    fn rules_out_value(&self, op: &RegisterOp) -> bool {
        self.register.rules_out_value(op)
    }

    fn possible_starts(&self) -> Vec<Self> {
        let start = |&init: &u32| Self { register: Register { init }, ..self.clone() };
        self.starts.iter().map(start).collect()
    }
}

/// An incremental search for a witness among the last operations before a known violation.
pub(crate) struct RecentWitness {
    register: Register,
    /// The operations of the violated key as of the violation, and their ids.
    ops: Vec<Op<RegisterOp>>,
    ids: Vec<u32>,
    violated_at: Time,
    windows: std::array::IntoIter<usize, { WINDOWS.len() }>,
    shrinker: Option<Shrinker<OpenRegister>>,
    /// The steps spent on windows without a contradiction.
    wasted_steps: u64,
}

impl RecentWitness {
    /// Prepares the search. The events of `history` must have distinct times.
    pub(crate) fn new(
        register: Register,
        history: &History<RegisterOp>,
        violation: &Violation,
    ) -> Self {
        let violated_at = violation.witness.violated_at;
        let (mut ops, mut ids) = (Vec::new(), Vec::new());
        let begun = (0..).zip(history.ops()).take_while(|(_, op)| op.invoked <= violated_at);
        for (id, op) in begun.filter(|(_, op)| op.key == violation.key) {
            ids.push(id);
            ops.push(match op.ended {
                Some(ended) if ended <= violated_at => op.clone(),
                // The operation was still running at the violation.
                _ => Op { end: OpStatus::Unknown, ret: NEVER, ..op.clone() },
            });
        }
        let windows = WINDOWS.into_iter();
        Self { register, ops, ids, violated_at, windows, shrinker: None, wasted_steps: 0 }
    }

    /// Continues the search for about `steps` steps.
    pub(crate) fn advance(&mut self, steps: u64) -> Progress {
        if let Some(shrinker) = &mut self.shrinker {
            let progress = shrinker.advance(steps);
            if progress == Progress::Working || shrinker.is_proven() {
                return progress;
            }
            self.wasted_steps += shrinker.steps();
        }
        self.shrinker = self.windows.next().and_then(|len| self.window(len));
        if self.shrinker.is_none() {
            // Discard the larger windows too, so that later calls do not try them.
            self.windows.by_ref().for_each(drop);
            return Progress::Done;
        }
        Progress::Working
    }

    /// Returns a shrinker for the last `len` successful operations, unless it would be too large.
    fn window(&self, len: usize) -> Option<Shrinker<OpenRegister>> {
        let returned = self.ops.iter().enumerate().rev().filter(|(_, op)| op.ret != NEVER);
        let (first, Op { call: window_start, .. }) = returned.take(len).last()?;
        let live =
            self.ops.iter().filter(|op| op.ret >= *window_start && op.end != OpStatus::Failed);
        // Only the values that some operation expects are tried as starts. An order that is valid
        // from any other value begins with a write, so it is also valid from these values.
        let expected = live.clone().filter_map(|op| self.register.expected_value(&op.data));
        let mut starts: Vec<u32> = expected.collect();
        // Such an order may also begin with a refused cas, so one more start represents the rest.
        if live.clone().any(|op| self.register.rules_out_value(&op.data)) {
            starts.push(OTHER_VALUE);
        }
        machine::sort(&mut starts);
        starts.dedup();
        if starts.len().saturating_mul(live.count()) > TOTAL_OPS_MAX {
            return None;
        }
        let model = OpenRegister { register: self.register, starts: starts.into() };
        Some(Shrinker::starting_at(model, self.ops.clone(), first as u32))
    }

    /// Returns the number of steps taken so far.
    pub(crate) fn steps(&self) -> u64 {
        self.wasted_steps + self.shrinker.as_ref().map_or(0, Shrinker::steps)
    }

    /// Returns the smallest witness found so far, if any.
    pub(crate) fn witness(&self) -> Option<Witness> {
        let shrinker = self.shrinker.as_ref().filter(|shrinker| shrinker.is_proven())?;
        let ops = self.history_ids(shrinker.kept());
        Some(Witness { ops, violated_at: self.violated_at, minimal: shrinker.is_minimal() })
    }

    /// Returns an order of the witness, like [`crate::LinearizabilityChecker::partial_linearization`].
    pub(crate) fn partial_linearization(&self) -> Vec<u32> {
        self.history_ids(self.shrinker.as_ref().map_or_default(Shrinker::partial_linearization))
    }

    fn history_ids(&self, ops: Vec<u32>) -> Vec<u32> {
        ops.into_iter().map(|op| self.ids[op as usize]).collect()
    }
}
