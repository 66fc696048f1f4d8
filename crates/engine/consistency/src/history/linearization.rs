//! The search for a linearization of one object.
//!
//! This is Wing and Gong's search (1993) with Lowe's memoization (2017). It tries, one by one, the
//! operations that may come next. It remembers each configuration (the set of linearized operations
//! and the resulting state) and never visits one twice.
//!
//! The search consumes returns one at a time, and continues only until every returned operation is
//! linearized (Lowe's just-in-time linearization). It can therefore follow a growing history: a
//! configuration that was a dead end for the shorter history is also a dead end for the longer one.
//! The return at which no choice remains is the end of the shortest violating prefix.
//!
//! An invoked operation is either on the `stack`, which is the linearization so far, or it waits in
//! `open` (it may take effect) or in `todo` (it has returned, so it must). `Search::advance`
//! consumes events while `todo` is empty, and otherwise takes one step of a depth-first search.

mod memory;

use crate::history::model::Model;
use crate::history::verdict::{Budget, Verdict, Witness};
use crate::history::visited::{FingerprintSet, config_fingerprint, op_fingerprint};
use crate::history::{History, NEVER, OpStatus};
use machine::Time;
use machine::{Limit, Progress};

/// The list in which an operation waits while it is not in the linearization.
#[derive(Clone, Copy, PartialEq, Eq)]
enum WaitList {
    /// No list: the operation failed, or it is a read whose result is unknown.
    Nowhere,
    /// The list of operations that may take effect.
    Open,
    /// The list of operations that must take effect, because they have returned.
    Todo,
}

/// The search's bookkeeping for one invoked operation.
#[derive(Clone, Copy)]
struct Slot {
    list: WaitList,
    /// True if the operation is in the linearization.
    is_linearized: bool,
    /// An equal operation that was invoked earlier, if both have an unknown outcome. The earlier
    /// one must be linearized first, because swapping the two gives nothing new.
    duplicate: Option<u32>,
}

/// The number of recent operations with an unknown outcome that are searched for an equal one.
const DUPLICATE_WINDOW: usize = 32;

/// One operation of the current linearization, with the data needed to undo it.
#[derive(Clone)]
struct Frame<S> {
    op: u32,
    /// The state before the operation.
    before: S,
    /// The next candidate to try. It is valid only if no event has been consumed since.
    next_candidate: usize,
    /// The number of consumed events when the frame was pushed.
    consumed: usize,
    /// True if no alternative to this operation needs to be tried.
    forced: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum StopReason {
    Violated,
    Limit(Limit),
}

/// A search for a linearization of one object, whose history may still grow.
///
/// Among pending operations, only a read may get its result later. Any other operation must be the
/// same at its return as at its invocation. This restriction does not apply to a history that is
/// complete when the search begins, because all its results are known from the start.
///
/// ```
/// use consistency::{History, Register, Search};
/// use machine::Progress;
/// use consistency::RegisterOp::{Read, Write};
/// use machine::Time;
/// let mut search = Search::new(Register::default(), History::default());
/// let write = search.invoke(Time(1), 0, 0, Write(7));
/// search.ok(write, Time(2), Write(7));
/// let read = search.invoke(Time(3), 1, 0, Read(0));
/// search.ok(read, Time(4), Read(0)); // the write is lost
/// while search.advance(1_000) == Progress::Working {}
/// assert_eq!(search.violation_time(), Some(Time(4)));
/// ```
#[derive(Clone)]
pub struct Search<M: Model> {
    model: M,
    history: History<M::Op>,
    budget: Budget,
    /// The number of events of the history that the search has consumed.
    consumed: usize,
    slots: Vec<Slot>,
    /// The returned operations that wait to be linearized. They are in descending order, so that
    /// the earliest is last and deep backtracking moves few elements.
    todo: Vec<u32>,
    /// The waiting operations that may take effect, in ascending order.
    open: Vec<u32>,
    stack: Vec<Frame<M::State>>,
    state: M::State,
    /// The fingerprint of the set of operations on the stack.
    linearized_set: u128,
    /// The next candidate to try in this configuration, counted across all [`Model::PASSES`].
    next_candidate: usize,
    /// Scratch space for the values that the candidates expect.
    expected: Vec<u32>,
    /// True if a candidate only rules out a value, and so may observe any update.
    observes_any: bool,
    /// The visited configurations. They are compared only by their 128-bit fingerprints.
    visited: FingerprintSet,
    /// The heap memory of the states on the stack, in bytes.
    heap: usize,
    steps: u64,
    /// The value of `steps` when the last event was consumed.
    steps_at_event: u64,
    stop: Option<StopReason>,
}

impl<M: Model> Search<M> {
    /// Creates a search on `history`. All operations are treated as operations on one key.
    pub fn new(model: M, history: History<M::Op>) -> Self {
        let state = model.init();
        Self {
            model,
            history,
            budget: Budget::default(),
            consumed: 0,
            slots: Vec::new(),
            todo: Vec::new(),
            open: Vec::new(),
            stack: Vec::new(),
            state,
            linearized_set: 0,
            next_candidate: 0,
            expected: Vec::new(),
            observes_any: false,
            visited: FingerprintSet::default(),
            heap: 0,
            steps: 0,
            steps_at_event: 0,
            stop: None,
        }
    }

    /// Sets the budget for the whole search.
    #[must_use]
    pub fn with_budget(mut self, budget: Budget) -> Self {
        self.budget = budget;
        self
    }

    /// Changes the budget. A search that has already reached a limit stays stopped.
    pub fn set_budget(&mut self, budget: Budget) {
        self.budget = budget;
    }

    /// Records an invocation, like [`History::invoke`].
    pub fn invoke(&mut self, at: Time, process: u32, key: u32, data: M::Op) -> u32 {
        self.history.invoke(at, process, key, data)
    }

    /// Records a return, like [`History::ok`].
    pub fn ok(&mut self, op: u32, at: Time, data: M::Op) {
        self.history.ok(op, at, data);
    }

    /// Records a failure, like [`History::fail`].
    pub fn fail(&mut self, op: u32, at: Time) {
        self.history.fail(op, at);
    }

    /// Records an unknown outcome, like [`History::info`].
    pub fn info(&mut self, op: u32, at: Time) {
        self.history.info(op, at);
    }

    /// Continues the search for about `steps` steps.
    pub fn advance(&mut self, steps: u64) -> Progress {
        let until = self.steps.saturating_add(steps);
        while self.stop.is_none() {
            if self.is_finished() {
                return Progress::Done;
            }
            if self.steps >= until {
                return Progress::Working;
            }
            self.steps += 1;
            if self.todo.is_empty() {
                self.consume_event();
            } else {
                self.step();
            }
            if self.steps >= self.budget.steps {
                self.stop.get_or_insert(StopReason::Limit(Limit::Steps));
            } else if self.bytes_during_insert() > self.budget.bytes / 2 {
                self.free_memory();
            }
        }
        Progress::Done
    }

    /// Returns the verdict so far. The witness of a violation is the whole violating prefix, not a
    /// minimal set.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        match self.stop {
            Some(StopReason::Limit(limit)) => Verdict::Unknown { limit },
            Some(StopReason::Violated) => Verdict::NotLinearizable {
                witness: Witness {
                    ops: (0..self.slots.len() as u32).collect(),
                    violated_at: self.checked_until(),
                    minimal: false,
                },
            },
            None if self.is_finished() => Verdict::Linearizable { points: self.points() },
            None => Verdict::Unknown { limit: Limit::Slice },
        }
    }

    /// Returns the time of the return that ends the shortest violating prefix, if the search found
    /// a violation.
    #[must_use]
    pub fn violation_time(&self) -> Option<Time> {
        (self.stop == Some(StopReason::Violated)).then(|| self.checked_until())
    }

    /// Returns the limit that stopped the search, if any.
    #[must_use]
    pub fn limit(&self) -> Option<Limit> {
        if let Some(StopReason::Limit(limit)) = self.stop { Some(limit) } else { None }
    }

    /// Returns true if no work is left.
    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.stop.is_some() || (self.todo.is_empty() && self.consumed == self.history.log().len())
    }

    /// Returns the number of invocations among the consumed events.
    #[must_use]
    pub fn invocations_consumed(&self) -> usize {
        self.slots.len()
    }

    /// Returns the time of the last consumed event.
    #[must_use]
    pub fn checked_until(&self) -> Time {
        self.consumed.checked_sub(1).map_or(Time::ZERO, |last| self.history.time(last))
    }

    /// Returns the number of consumed events.
    #[must_use]
    pub fn events_consumed(&self) -> usize {
        self.consumed
    }

    /// Returns the number of steps taken since the last event was consumed.
    pub(crate) fn steps_on_event(&self) -> u64 {
        self.steps - self.steps_at_event
    }

    /// Stops the search with a violation that the caller has found in the consumed events.
    pub(crate) fn mark_violated(&mut self) {
        debug_assert!(self.violation_time().is_some() || self.stop.is_none(), "a verdict is final");
        self.stop = Some(StopReason::Violated);
    }

    /// Returns the number of steps taken so far.
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// Returns the history being checked.
    #[must_use]
    pub fn history(&self) -> &History<M::Op> {
        &self.history
    }

    /// Returns the model that the history is checked against.
    #[must_use]
    pub fn model(&self) -> &M {
        &self.model
    }

    /// Consumes the next event. Every operation that has returned must already be linearized.
    fn consume_event(&mut self) {
        let event = self.history.log()[self.consumed];
        self.consumed += 1;
        debug_assert!(self.todo.is_empty(), "all returned operations are linearized");
        self.steps_at_event = self.steps;
        self.next_candidate = 0;
        let op = self.history.op(event.op);
        if !event.end {
            // A read guides the search as soon as its result is known. A later failure is ignored
            // here, because the verdict on a prefix must not depend on when it is checked.
            let unanswered = op.end != OpStatus::Ok && self.model.is_read(&op.data);
            let list = if unanswered { WaitList::Nowhere } else { WaitList::Open };
            debug_assert_eq!(
                self.slots.len(),
                event.op as usize,
                "operations are numbered as they begin"
            );
            let duplicate = self.duplicate(event.op);
            self.slots.push(Slot { list, is_linearized: false, duplicate });
            if list == WaitList::Open {
                self.open.push(event.op);
            }
        } else if op.end == OpStatus::Ok {
            self.move_to_list(event.op, WaitList::Todo);
        } else if op.end == OpStatus::Failed && self.slots[event.op as usize].list == WaitList::Open
        {
            // The operation never took effect, so undo it and everything linearized after it.
            while self.slots[event.op as usize].is_linearized {
                self.pop();
            }
            self.move_to_list(event.op, WaitList::Nowhere);
        }
    }

    /// Returns the latest operation before `op` that equals it, if both have an unknown outcome.
    fn duplicate(&self, op: u32) -> Option<u32> {
        let optional = |op: u32| self.history.op(op).end == OpStatus::Unknown;
        let equal = |&other: &u32| self.history.op(other).data == self.history.op(op).data;
        let before =
            self.open.iter().rev().copied().filter(|&other| optional(other)).take(DUPLICATE_WINDOW);
        before.filter(|_| optional(op)).find(equal)
    }

    fn move_to_list(&mut self, op: u32, list: WaitList) {
        let slot = self.slots[op as usize];
        if !slot.is_linearized {
            self.remove_from_list(op);
        }
        debug_assert!(slot.list != list, "operation {op} is there already");
        self.slots[op as usize].list = list;
        if !slot.is_linearized {
            self.add_to_list(op);
        }
    }

    /// Removes `op` from its wait list.
    fn remove_from_list(&mut self, op: u32) {
        match self.slots[op as usize].list {
            WaitList::Nowhere => {}
            WaitList::Open => {
                let index = self.open.partition_point(|&other| other < op);
                let taken = self.open.remove(index);
                debug_assert_eq!(taken, op, "the operation is in the open list");
            }
            WaitList::Todo => {
                let index = self.todo.partition_point(|&other| other > op);
                let taken = self.todo.remove(index);
                debug_assert_eq!(taken, op, "the operation is in the todo list");
            }
        }
    }

    fn add_to_list(&mut self, op: u32) {
        match self.slots[op as usize].list {
            WaitList::Nowhere => {}
            WaitList::Open => {
                let index = self.open.partition_point(|&other| other < op);
                self.open.insert(index, op);
                debug_assert!(
                    self.open.is_sorted_by(|a, b| a < b),
                    "the open list has no duplicates"
                );
            }
            WaitList::Todo => {
                let index = self.todo.partition_point(|&other| other > op);
                self.todo.insert(index, op);
                debug_assert!(
                    self.todo.is_sorted_by(|a, b| a > b),
                    "the todo list has no duplicates"
                );
            }
        }
    }

    /// Enters the next unvisited configuration, or backtracks if there is none.
    fn step(&mut self) {
        let (todo_count, open_count) = self.candidates();
        if self.next_candidate == 0
            && let Some(op) = self.matching_read(todo_count, open_count)
        {
            // Linearizing a read that matches the current state rules out no continuation, so no
            // alternative needs to be tried.
            if !self.enter(op, self.state.clone(), true) {
                self.backtrack();
            }
            return;
        }
        self.collect_expected(todo_count, open_count);
        let count = todo_count + open_count;
        while self.next_candidate < count * M::PASSES {
            let op = self.candidate(self.next_candidate % count, todo_count);
            let is_second_pass = self.next_candidate >= count;
            debug_assert!(!self.slots[op as usize].is_linearized, "not linearized yet");
            self.next_candidate += 1;
            let duplicate = self.slots[op as usize].duplicate;
            if self.is_unobserved(op)
                || duplicate.is_some_and(|duplicate| !self.slots[duplicate as usize].is_linearized)
            {
                continue;
            }
            self.steps += 1;
            // A model with two passes leaves the unobservable states to the second.
            if let Some(state) = self.model.step(&self.state, &self.history.op(op).data)
                && (M::PASSES == 1 || self.model.is_unobservable(&state) == is_second_pass)
                && !self.is_redundant(op, &state)
                && self.enter(op, state, false)
            {
                return;
            }
        }
        self.backtrack();
    }

    /// Returns how many operations of `todo` and of `open` may be linearized next. These are the
    /// operations that were invoked before any other waiting operation returned.
    fn candidates(&self) -> (usize, usize) {
        let mut first_return = NEVER;
        let mut todo_count = 0;
        for &op in self.todo.iter().rev() {
            let op = self.history.op(op);
            if op.call > first_return {
                break;
            }
            first_return = first_return.min(op.ret);
            todo_count += 1;
        }
        (todo_count, self.open.partition_point(|&op| self.history.op(op).call < first_return))
    }

    /// Returns a candidate. Those of `todo` come before those of `open`, each earliest first.
    fn candidate(&self, index: usize, todo_count: usize) -> u32 {
        if index < todo_count {
            self.todo[self.todo.len() - 1 - index]
        } else {
            self.open[index - todo_count]
        }
    }

    fn matching_read(&self, todo_count: usize, open_count: usize) -> Option<u32> {
        (0..todo_count + open_count).map(|index| self.candidate(index, todo_count)).find(|&op| {
            let data = &self.history.op(op).data;
            self.model.is_read(data) && self.model.step(&self.state, data).is_some()
        })
    }

    fn collect_expected(&mut self, todo_count: usize, open_count: usize) {
        let mut expected = std::mem::take(&mut self.expected);
        expected.clear();
        self.observes_any = false;
        for index in 0..todo_count + open_count {
            let data = &self.history.op(self.candidate(index, todo_count)).data;
            expected.extend(self.model.expected_value(data));
            self.observes_any |= self.model.rules_out_value(data);
        }
        self.expected = expected;
    }

    /// Returns true if `op` has an unknown outcome and no candidate would observe its effect.
    fn is_unobserved(&self, op: u32) -> bool {
        let op = self.history.op(op);
        let is_expected = |value| self.observes_any || self.expected.contains(&value);
        op.end == OpStatus::Unknown
            && self.model.resulting_value(&op.data).is_some_and(|value| !is_expected(value))
    }

    /// Returns true if linearizing `op`, which leads to `state`, is no better than omitting
    /// operations with an unknown outcome. The search can omit `op` if it has no observable effect,
    /// the previous operation if `op` hides its effect, or both if `op` undoes it.
    fn is_redundant(&self, op: u32, state: &M::State) -> bool {
        let optional = |op: u32| self.history.op(op).end == OpStatus::Unknown;
        if optional(op) && (*state == self.state || self.model.is_unobservable(state)) {
            return true;
        }
        self.stack.last().is_some_and(|last| {
            let undoes_last = || optional(op) && *state == last.before;
            let hides_last =
                || self.model.step(&last.before, &self.history.op(op).data).as_ref() == Some(state);
            optional(last.op) && (undoes_last() || hides_last())
        })
    }

    /// Linearizes `op` next. Returns false if the resulting configuration was already visited.
    fn enter(&mut self, op: u32, state: M::State, forced: bool) -> bool {
        let linearized_set = self.linearized_set.wrapping_add(op_fingerprint(op));
        if !self.visited.insert(config_fingerprint(&state, linearized_set)) {
            return false;
        }
        self.remove_from_list(op);
        debug_assert!(!self.slots[op as usize].is_linearized, "operation {op} takes effect once");
        self.slots[op as usize].is_linearized = true;
        let before = std::mem::replace(&mut self.state, state);
        self.heap += self.model.heap_bytes(&before);
        self.stack.push(Frame {
            op,
            before,
            next_candidate: self.next_candidate,
            consumed: self.consumed,
            forced,
        });
        self.linearized_set = linearized_set;
        self.next_candidate = 0;
        true
    }

    /// Undoes operations up to and including the last one that was not forced. If there is none, no
    /// choice remains and the history is not linearizable.
    fn backtrack(&mut self) {
        while let Some(was_forced) = self.pop() {
            if !was_forced {
                return;
            }
        }
        self.stop = Some(StopReason::Violated);
    }

    /// Undoes the last linearized operation. Returns whether it was forced, or `None` if the stack
    /// is empty.
    fn pop(&mut self) -> Option<bool> {
        let frame = self.stack.pop()?;
        self.heap -= self.model.heap_bytes(&frame.before);
        self.state = frame.before;
        self.linearized_set = self.linearized_set.wrapping_sub(op_fingerprint(frame.op));
        debug_assert!(
            self.slots[frame.op as usize].is_linearized && frame.consumed <= self.consumed
        );
        self.slots[frame.op as usize].is_linearized = false;
        self.add_to_list(frame.op);
        // Events consumed since then may have changed the candidates, so start again. The visited
        // set skips the candidates that were already tried.
        self.next_candidate =
            if frame.consumed == self.consumed { frame.next_candidate } else { 0 };
        Some(frame.forced)
    }
}
