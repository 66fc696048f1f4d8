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

mod memory;

use crate::history::model::Model;
use crate::history::verdict::{Budget, Verdict, Witness};
use crate::history::visited::{FingerprintSet, of_config, of_op};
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

#[derive(Clone, Copy)]
struct Slot {
    home: WaitList,
    /// True if the operation is in the linearization.
    done: bool,
    /// An equal operation that was invoked earlier, if both have an unknown outcome. The earlier
    /// one must be linearized first.
    twin: Option<u32>,
}

/// The number of recent operations with an unknown outcome that are searched for an equal one.
const TWINS: usize = 32;

/// One operation of the current linearization, with the data needed to undo it.
#[derive(Clone)]
struct Frame<S> {
    op: u32,
    /// The state before the operation.
    before: S,
    /// The next candidate to try. It is valid only if no event has been consumed since.
    next: usize,
    fed: usize,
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
/// use check::{History, Register, Search};
/// use machine::Progress;
/// use check::RegisterOp::{Read, Write};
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
    fed: usize,
    slots: Vec<Slot>,
    /// The returned operations that wait to be linearized. They are in descending order, so that
    /// the earliest is last and deep backtracking moves few elements.
    todo: Vec<u32>,
    /// The waiting operations that may take effect, in ascending order.
    open: Vec<u32>,
    stack: Vec<Frame<M::State>>,
    state: M::State,
    /// The fingerprint of the set of operations on the stack.
    set: u128,
    next: usize,
    /// Scratch space for the values that the candidates expect.
    expected: Vec<u32>,
    seen: FingerprintSet,
    /// The heap memory of the states on the stack, in bytes.
    heap: usize,
    steps: u64,
    /// The value of `steps` when the last event was consumed.
    steps_fed: u64,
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
            fed: 0,
            slots: Vec::new(),
            todo: Vec::new(),
            open: Vec::new(),
            stack: Vec::new(),
            state,
            set: 0,
            next: 0,
            expected: Vec::new(),
            seen: FingerprintSet::default(),
            heap: 0,
            steps: 0,
            steps_fed: 0,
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
    pub fn invoke(&mut self, at: Time, process: u32, key: u32, what: M::Op) -> u32 {
        self.history.invoke(at, process, key, what)
    }

    /// Records a return, like [`History::ok`].
    pub fn ok(&mut self, op: u32, at: Time, what: M::Op) {
        self.history.ok(op, at, what);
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
                self.feed();
            } else {
                self.step();
            }
            if self.steps >= self.budget.steps {
                self.stop.get_or_insert(StopReason::Limit(Limit::Steps));
            } else if self.bytes() + self.seen.bytes_next() - self.seen.bytes()
                > self.budget.bytes / 2
            {
                self.make_room();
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
                    turned_at: self.checked_until(),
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
        self.stop.is_some() || self.todo.is_empty() && self.fed == self.history.log().len()
    }

    /// Returns the number of invocations among the consumed events.
    #[must_use]
    pub fn invocations_consumed(&self) -> usize {
        self.slots.len()
    }

    /// Returns the time of the last consumed event.
    #[must_use]
    pub fn checked_until(&self) -> Time {
        self.fed.checked_sub(1).map_or(Time::ZERO, |last| self.history.time(last))
    }

    /// Returns the number of consumed events.
    #[must_use]
    pub fn events_consumed(&self) -> usize {
        self.fed
    }

    /// Returns the number of steps taken since the last event was consumed.
    pub(crate) fn steps_on_event(&self) -> u64 {
        self.steps - self.steps_fed
    }

    /// Stops the search with a violation that the caller has found in the consumed events.
    pub(crate) fn convict(&mut self) {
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

    /// Takes in one event, when all that has returned before is in the linearization.
    fn feed(&mut self) {
        let event = self.history.log()[self.fed];
        self.fed += 1;
        debug_assert!(self.todo.is_empty(), "all that returned before are in");
        self.steps_fed = self.steps;
        self.next = 0;
        let op = self.history.op(event.op);
        if !event.end {
            // A read helps to choose the order as soon as its result is known. That an operation
            // is going to fail is not used: what a prefix is worth must not hang on how late it is
            // judged.
            let unanswered = op.end != OpStatus::Ok && self.model.is_read(&op.what);
            let home = if unanswered { WaitList::Nowhere } else { WaitList::Open };
            debug_assert_eq!(
                self.slots.len(),
                event.op as usize,
                "operations are numbered as they begin"
            );
            let twin = self.twin(event.op);
            self.slots.push(Slot { home, done: false, twin });
            if home == WaitList::Open {
                self.open.push(event.op);
            }
        } else if op.end == OpStatus::Ok {
            self.rehome(event.op, WaitList::Todo);
        } else if op.end == OpStatus::Failed && self.slots[event.op as usize].home == WaitList::Open
        {
            while self.slots[event.op as usize].done {
                self.pop();
            }
            self.rehome(event.op, WaitList::Nowhere);
        }
    }

    /// The last operation before `op` that is equal to it, if neither need be in.
    fn twin(&self, op: u32) -> Option<u32> {
        let optional = |op: u32| self.history.op(op).end == OpStatus::Unknown;
        let equal = |&other: &u32| self.history.op(other).what == self.history.op(op).what;
        let before = self.open.iter().rev().copied().filter(|&other| optional(other)).take(TWINS);
        before.filter(|_| optional(op)).find(equal)
    }

    fn rehome(&mut self, op: u32, home: WaitList) {
        let slot = self.slots[op as usize];
        if !slot.done {
            self.take(op);
        }
        debug_assert!(slot.home != home, "operation {op} is there already");
        self.slots[op as usize].home = home;
        if !slot.done {
            self.put_back(op);
        }
    }

    /// Removes `op` from where it waits.
    fn take(&mut self, op: u32) {
        match self.slots[op as usize].home {
            WaitList::Nowhere => {}
            WaitList::Open => {
                let at = self.open.partition_point(|&other| other < op);
                let taken = self.open.remove(at);
                debug_assert_eq!(taken, op, "it was open");
            }
            WaitList::Todo => {
                let at = self.todo.partition_point(|&other| other > op);
                let taken = self.todo.remove(at);
                debug_assert_eq!(taken, op, "it was to do");
            }
        }
    }

    fn put_back(&mut self, op: u32) {
        match self.slots[op as usize].home {
            WaitList::Nowhere => {}
            WaitList::Open => {
                let at = self.open.partition_point(|&other| other < op);
                self.open.insert(at, op);
                debug_assert!(self.open.is_sorted_by(|a, b| a < b), "each is open once");
            }
            WaitList::Todo => {
                let at = self.todo.partition_point(|&other| other > op);
                self.todo.insert(at, op);
                debug_assert!(self.todo.is_sorted_by(|a, b| a > b), "each is to do once");
            }
        }
    }

    /// Enters the next configuration that has not been seen, or retreats.
    fn step(&mut self) {
        let (todo, open) = self.candidates();
        if self.next == 0
            && let Some(op) = self.matching_read(todo, open)
        {
            // A read that finds its value may as well take effect now: this leaves all that
            // could follow possible. So nothing else needs to be tried.
            if !self.enter(op, self.state.clone(), true) {
                self.retreat();
            }
            return;
        }
        self.collect_expected(todo, open);
        let count = todo + open;
        while self.next < count * M::PASSES {
            let op = self.candidate(self.next % count, todo);
            let is_last = self.next >= count;
            debug_assert!(!self.slots[op as usize].done, "a candidate is not in yet");
            self.next += 1;
            let twin = self.slots[op as usize].twin;
            if self.is_blind(op) || twin.is_some_and(|twin| !self.slots[twin as usize].done) {
                continue;
            }
            self.steps += 1;
            if let Some(state) = self.model.step(&self.state, &self.history.op(op).what)
                && (M::PASSES == 1 || self.model.is_unobservable(&state) == is_last)
                && !self.idle(op, &state)
                && self.enter(op, state, false)
            {
                return;
            }
        }
        self.retreat();
    }

    /// How many of `todo` and of `open` may come next: those that began before any other waiting
    /// operation had returned.
    fn candidates(&self) -> (usize, usize) {
        let mut first_return = NEVER;
        let mut todo = 0;
        for &op in self.todo.iter().rev() {
            let op = self.history.op(op);
            if op.call > first_return {
                break;
            }
            first_return = first_return.min(op.ret);
            todo += 1;
        }
        (todo, self.open.partition_point(|&op| self.history.op(op).call < first_return))
    }

    fn candidate(&self, index: usize, todo: usize) -> u32 {
        if index < todo { self.todo[self.todo.len() - 1 - index] } else { self.open[index - todo] }
    }

    fn matching_read(&self, todo: usize, open: usize) -> Option<u32> {
        (0..todo + open).map(|index| self.candidate(index, todo)).find(|&op| {
            let what = &self.history.op(op).what;
            self.model.is_read(what) && self.model.step(&self.state, what).is_some()
        })
    }

    fn collect_expected(&mut self, todo: usize, open: usize) {
        let mut expected = std::mem::take(&mut self.expected);
        expected.clear();
        let candidates = (0..todo + open).map(|index| self.candidate(index, todo));
        expected.extend(
            candidates.filter_map(|op| self.model.expected_value(&self.history.op(op).what)),
        );
        self.expected = expected;
    }

    /// Whether `op` need not be in and no candidate would see its effect.
    fn is_blind(&self, op: u32) -> bool {
        let op = self.history.op(op);
        let seen = |value| self.expected.contains(&value);
        op.end == OpStatus::Unknown
            && self.model.resulting_value(&op.what).is_some_and(|value| !seen(value))
    }

    /// Whether putting `op` next, leading to `state`, is no better than leaving out operations that need not
    /// be in: `op` itself if it changes nothing that matters; the one before it if nobody saw its effect; or both
    /// if `op` undoes it.
    fn idle(&self, op: u32, state: &M::State) -> bool {
        let optional = |op: u32| self.history.op(op).end == OpStatus::Unknown;
        if optional(op) && (*state == self.state || self.model.is_unobservable(state)) {
            return true;
        }
        self.stack.last().is_some_and(|last| {
            let unseen = || self.model.step(&last.before, &self.history.op(op).what);
            optional(last.op)
                && (optional(op) && *state == last.before || unseen().as_ref() == Some(state))
        })
    }

    /// Puts `op` next, unless the configuration that this leads to has been seen.
    fn enter(&mut self, op: u32, state: M::State, forced: bool) -> bool {
        let set = self.set.wrapping_add(of_op(op));
        if !self.seen.insert(of_config(&state, set)) {
            return false;
        }
        self.take(op);
        debug_assert!(!self.slots[op as usize].done, "operation {op} takes effect once");
        self.slots[op as usize].done = true;
        let before = std::mem::replace(&mut self.state, state);
        self.heap += self.model.heap_bytes(&before);
        self.stack.push(Frame { op, before, next: self.next, fed: self.fed, forced });
        self.set = set;
        self.next = 0;
        true
    }

    /// Takes back the last choice that had an alternative.
    fn retreat(&mut self) {
        loop {
            match self.pop() {
                None => {
                    self.stop = Some(StopReason::Violated);
                    return;
                }
                Some(true) => {}
                Some(false) => return,
            }
        }
    }

    /// Takes the last operation out again; says whether it was forced.
    fn pop(&mut self) -> Option<bool> {
        let frame = self.stack.pop()?;
        self.heap -= self.model.heap_bytes(&frame.before);
        self.state = frame.before;
        self.set = self.set.wrapping_sub(of_op(frame.op));
        debug_assert!(self.slots[frame.op as usize].done && frame.fed <= self.fed);
        self.slots[frame.op as usize].done = false;
        self.put_back(frame.op);
        // What was taken in since may have changed the candidates: those tried are seen anyway.
        self.next = if frame.fed == self.fed { frame.next } else { 0 };
        Some(frame.forced)
    }
}
