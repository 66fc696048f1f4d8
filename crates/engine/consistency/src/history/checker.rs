//! An incremental linearizability checker for histories with several keys.
//!
//! Each key has its own [`Search`] for a linearization, and the keys take turns. When a search
//! fails, a [`Shrinker`] reduces the key's history to a *witness*: a few operations that contradict
//! each other. A shrinker also runs when a search is merely stuck. If it finds no contradiction,
//! the search resumes.

use crate::history::linearization::Search;
use crate::history::model::{Model, Register};
use crate::history::verdict::{Budget, LinearizationPoint, Verdict, Witness};
use crate::history::witness::Shrinker;
use crate::history::{History, Op, OpStatus};
use machine::Time;
use machine::{Limit, Progress};

/// The linearizability checker for registers, as used in a live run.
pub type RegisterChecker = LinearizabilityChecker<Register>;

/// A linearizability checker that follows a growing history. It checks each object separately
/// (Herlihy and Wing 1990, Theorem 1).
///
/// Recording an event does not check it. [`LinearizabilityChecker::advance`] does that work, a
/// bounded number of steps at a time.
///
/// ```
/// use consistency::{RegisterChecker, Status};
/// use machine::Progress;
/// use consistency::RegisterOp::{Read, Write};
/// use machine::Time;
/// let mut check = RegisterChecker::default();
/// let (x, y) = (0, 1);
/// let write = check.invoke(Time(1), 0, x, Write(7));
/// check.ok(write, Time(2), Write(7));
/// let read = check.invoke(Time(3), 1, x, Read(0));
/// let other = check.invoke(Time(3), 2, y, Write(8));
/// check.ok(read, Time(4), Read(0));
/// while check.advance(100) == Progress::Working {}
/// assert_eq!(check.status(), Status::Violated);
/// assert_eq!(check.violations()[0].witness.ops, [write, read]);
/// ```
#[derive(Clone)]
pub struct LinearizabilityChecker<M: Model> {
    model: M,
    budget: Budget,
    /// The checker of each key, in ascending order of key.
    keys: Vec<KeyChecker<M>>,
    /// For each operation, its key and its id within that key's history.
    ops: Vec<(u32, u32)>,
    last_event_time: Time,
    /// The index of the key whose turn is next. A turn has `turn_steps` steps.
    turn: usize,
    turn_steps: u64,
    /// The total memory of the searches of all keys, in bytes.
    bytes: usize,
}

#[derive(Clone)]
struct KeyChecker<M: Model> {
    key: u32,
    search: Search<M>,
    /// The ids of this key's operations in the whole history.
    ids: Vec<u32>,
    shrinker: Option<Shrinker<M>>,
    /// The steps spent on shrinking attempts that found no contradiction.
    wasted_steps: u64,
    /// The number of events that the search had consumed when shrinking last found no
    /// contradiction.
    events_at_failed_shrink: usize,
}

/// The number of steps that a search may spend on one event before the checker looks for a
/// contradiction directly. A failing search must try all orders from the beginning, but most
/// contradictions involve only recent operations.
const STEPS_ON_EVENT_MAX: u64 = 4_000;

/// The number of steps in a key's first turn.
const TURN_STEPS_MIN: u64 = 1_000;
/// The number of steps in the longest turn, which is far more than an easy key needs in total.
const TURN_STEPS_MAX: u64 = 1 << 20;

/// The current result of checking a history against a consistency model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// All recorded events were checked, and the history satisfies the model.
    Holds,
    /// The history violates the model.
    Violated,
    /// The check has not finished, because of the given limit.
    Unknown(Limit),
}

/// A key whose history is not linearizable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The key.
    pub key: u32,
    /// The proof of the violation. Its operation ids refer to the whole history.
    pub witness: Witness,
}

impl Default for RegisterChecker {
    fn default() -> Self {
        Self::new(Register::default())
    }
}

impl<M: Model> LinearizabilityChecker<M> {
    /// Creates a checker with an empty history.
    pub fn new(model: M) -> Self {
        let budget = Budget::default();
        Self {
            model,
            budget,
            keys: Vec::new(),
            ops: Vec::new(),
            last_event_time: Time::ZERO,
            turn: 0,
            turn_steps: TURN_STEPS_MIN,
            bytes: 0,
        }
    }

    /// Creates a checker for a complete history. Pending operations get an unknown outcome.
    pub fn from_history(model: M, mut history: History<M::Op>) -> Self {
        history.close();
        let mut checker = Self::new(model);
        for (index, event) in history.log().iter().enumerate() {
            let (op, at) = (history.op(event.op), history.time(index));
            if !event.end {
                checker.invoke(at, op.process, op.key, op.data.clone());
                continue;
            }
            match op.end {
                OpStatus::Ok => checker.ok(event.op, at, op.data.clone()),
                OpStatus::Failed => checker.fail(event.op, at),
                OpStatus::Unknown | OpStatus::Pending => checker.info(event.op, at),
            }
        }
        checker
    }

    /// Sets the budget. The step limit applies to each key.
    #[must_use]
    pub fn with_budget(mut self, budget: Budget) -> Self {
        self.budget = budget;
        for checker in &mut self.keys {
            checker.search.set_budget(budget);
        }
        self
    }

    /// Records an invocation, like [`History::invoke`].
    pub fn invoke(&mut self, at: Time, process: u32, key: u32, data: M::Op) -> u32 {
        let at = self.advance_clock(at);
        let id = self.ops.len() as u32;
        let index = match self.keys.binary_search_by_key(&key, |checker| checker.key) {
            Ok(index) => index,
            Err(index) => {
                let search = Search::new(self.model.clone(), History::default());
                let search = search.with_budget(self.budget);
                self.keys.insert(index, KeyChecker::new(key, search));
                index
            }
        };
        let checker = &mut self.keys[index];
        debug_assert_eq!(checker.key, key);
        let local = checker.search.invoke(at, process, key, data);
        checker.ids.push(id);
        debug_assert_eq!(local as usize + 1, checker.ids.len(), "one id per operation");
        self.ops.push((key, local));
        id
    }

    /// Records a return, like [`History::ok`].
    pub fn ok(&mut self, op: u32, at: Time, data: M::Op) {
        let at = self.advance_clock(at);
        let (search, op) = self.search_of(op);
        search.ok(op, at, data);
    }

    /// Records a failure, like [`History::fail`].
    pub fn fail(&mut self, op: u32, at: Time) {
        let at = self.advance_clock(at);
        let (search, op) = self.search_of(op);
        search.fail(op, at);
    }

    /// Records an unknown outcome, like [`History::info`].
    pub fn info(&mut self, op: u32, at: Time) {
        let at = self.advance_clock(at);
        let (search, op) = self.search_of(op);
        search.info(op, at);
    }

    /// Continues the check for about `steps` steps.
    ///
    /// The keys take turns, and the turns grow longer in each round. A key that is hard to check
    /// therefore cannot hide a violation that is easy to find in another key.
    pub fn advance(&mut self, steps: u64) -> Progress {
        self.take_turns(steps, false)
    }

    /// Continues the check like [`LinearizabilityChecker::advance`], but stops at the first key
    /// with a violation, once its witness is fully shrunk.
    pub fn advance_until_violation(&mut self, steps: u64) -> Progress {
        let refuted = |checker: &&mut KeyChecker<M>| checker.search.violation_time().is_some();
        if let Some(checker) = self.keys.iter_mut().find(refuted) {
            return checker.advance(steps);
        }
        self.take_turns(steps, true)
    }

    /// Runs the keys in turn for about `steps` steps. With `until_refuted`, stops at the first
    /// violation.
    fn take_turns(&mut self, steps: u64, until_refuted: bool) -> Progress {
        let (mut left, mut consecutive_done) = (steps, 0);
        while consecutive_done < self.keys.len() {
            if self.turn >= self.keys.len() {
                self.turn = 0;
                self.turn_steps = (self.turn_steps * 2).min(TURN_STEPS_MAX);
            }
            let checker = &mut self.keys[self.turn];
            let (steps_before, bytes_before) = (checker.steps(), checker.search.bytes());
            let progress = checker.advance(left.min(self.turn_steps));
            debug_assert!(checker.steps() >= steps_before, "work is never undone");
            let spent = checker.steps() - steps_before;
            self.bytes = self.bytes + checker.search.bytes() - bytes_before;
            if until_refuted && checker.search.violation_time().is_some() {
                return progress;
            }
            self.free_memory();
            if progress == Progress::Done {
                consecutive_done += 1;
            } else {
                consecutive_done = 0;
                if spent >= left {
                    return Progress::Working;
                }
            }
            left = left.saturating_sub(spent);
            self.turn += 1;
        }
        Progress::Done
    }

    /// Frees the search with the most reclaimable memory if all searches together exceed half of
    /// the memory budget.
    fn free_memory(&mut self) {
        if self.bytes <= self.budget.bytes / 2 {
            return;
        }
        if let Some(checker) =
            self.keys.iter_mut().max_by_key(|checker| checker.search.reclaimable_bytes())
        {
            self.bytes -= checker.search.bytes();
            checker.search.free_memory();
            self.bytes += checker.search.bytes();
        }
    }

    /// Returns the current status of the whole history.
    #[must_use]
    pub fn status(&self) -> Status {
        if self.keys.iter().any(|checker| checker.search.violation_time().is_some()) {
            return Status::Violated;
        }
        match self.limit() {
            Some(limit) => Status::Unknown(limit),
            None if self.checked_until() == Time::MAX => Status::Holds,
            // No budget is exhausted: the check only needs another call to `advance`.
            None => Status::Unknown(Limit::Slice),
        }
    }

    /// Returns the status of each key, in ascending order of key.
    pub fn key_statuses(&self) -> impl Iterator<Item = (u32, Status)> {
        self.keys.iter().map(|checker| (checker.key, checker.status()))
    }

    /// Returns the limit that stopped the search of some key, if any, regardless of the status of
    /// the other keys.
    #[must_use]
    pub fn limit(&self) -> Option<Limit> {
        self.keys.iter().find_map(|checker| checker.search.limit())
    }

    /// Returns the time up to which every key has been checked, or [`Time::MAX`] if nothing is left
    /// to check.
    ///
    /// A key with a violation is not checked further.
    #[must_use]
    pub fn checked_until(&self) -> Time {
        let open = self.keys.iter().filter(|checker| !checker.search.is_finished());
        open.map(|checker| checker.search.checked_until()).min().unwrap_or(Time::MAX)
    }

    /// Returns the keys that are not linearizable, ordered by the time of the violation.
    ///
    /// A witness is the whole violating prefix until shrinking starts. [`Witness::minimal`] is set
    /// once it is minimal.
    #[must_use]
    pub fn violations(&self) -> Vec<Violation> {
        let mut found: Vec<Violation> =
            self.keys.iter().filter_map(KeyChecker::violation).collect();
        machine::sort_by_key(&mut found, |violation| violation.witness.violated_at);
        found
    }

    /// Returns a partial linearization for the key with the earliest violation.
    ///
    /// The result orders the operations of the witness, except the last to return, along with any
    /// others that they need. That last operation fits nowhere in the order and is appended at the
    /// end. The result is empty unless the witness is minimal.
    #[must_use]
    pub fn partial_linearization(&self) -> Vec<u32> {
        let refuted = self.keys.iter().filter(|checker| checker.search.violation_time().is_some());
        let first = refuted.min_by_key(|checker| checker.search.violation_time());
        let Some((checker, shrinker)) =
            first.and_then(|checker| Some((checker, checker.shrinker.as_ref()?)))
        else {
            return Vec::new();
        };
        shrinker.partial_linearization().into_iter().map(|op| checker.ids[op as usize]).collect()
    }

    /// Returns the linearization points found so far, grouped by key. They form a linearization of
    /// each key that has no known violation.
    #[must_use]
    pub fn points(&self) -> Vec<LinearizationPoint> {
        let of_key = |checker: &KeyChecker<M>| -> Vec<LinearizationPoint> {
            let global = |point: LinearizationPoint| LinearizationPoint {
                op: checker.ids[point.op as usize],
                ..point
            };
            checker.search.points().into_iter().map(global).collect()
        };
        self.keys.iter().flat_map(of_key).collect()
    }

    /// Returns the verdict so far, with the earliest violation or with the linearization points in
    /// chronological order.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        match self.status() {
            Status::Unknown(limit) => Verdict::Unknown { limit },
            Status::Holds => {
                // Points with equal times keep their order.
                let mut points: Vec<_> = self.points().into_iter().enumerate().collect();
                machine::sort_by_key(&mut points, |(index, point)| (point.at, *index));
                Verdict::Linearizable {
                    points: points.into_iter().map(|(_, point)| point).collect(),
                }
            }
            Status::Violated => {
                let witness = self.violations().swap_remove(0).witness;
                Verdict::NotLinearizable { witness }
            }
        }
    }

    /// Returns the operation with the given id. Its `call` and `ret` count only the events of its
    /// key.
    #[must_use]
    pub fn op(&self, op: u32) -> &Op<M::Op> {
        let (key, local) = self.ops[op as usize];
        self.keys[self.index(key)].search.history().op(local)
    }

    /// Returns all operations in order of invocation. See [`LinearizabilityChecker::op`].
    pub fn ops(&self) -> impl Iterator<Item = &Op<M::Op>> {
        (0..self.ops.len() as u32).map(|op| self.op(op))
    }

    /// Returns the number of operations.
    #[must_use]
    pub fn len(&self) -> usize {
        self.ops.len()
    }

    /// Returns true if there are no operations.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.ops.is_empty()
    }

    /// Returns the number of steps taken so far.
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.keys.iter().map(KeyChecker::steps).sum()
    }

    /// Returns the memory that the searches use, in bytes, excluding the history.
    #[must_use]
    pub fn bytes(&self) -> usize {
        self.bytes
    }

    fn advance_clock(&mut self, at: Time) -> Time {
        self.last_event_time = self.last_event_time.max(at);
        debug_assert!(self.last_event_time >= at);
        self.last_event_time
    }

    fn index(&self, key: u32) -> usize {
        self.keys.partition_point(|checker| checker.key < key)
    }

    /// Returns the search of an operation's key, and the operation's id within that search.
    fn search_of(&mut self, op: u32) -> (&mut Search<M>, u32) {
        let (key, local) = self.ops[op as usize];
        let index = self.index(key);
        debug_assert!(self.keys[index].key == key && (local as usize) < self.keys[index].ids.len());
        (&mut self.keys[index].search, local)
    }
}

impl<M: Model> KeyChecker<M> {
    fn new(key: u32, search: Search<M>) -> Self {
        Self {
            key,
            search,
            ids: Vec::new(),
            shrinker: None,
            wasted_steps: 0,
            events_at_failed_shrink: 0,
        }
    }

    fn steps(&self) -> u64 {
        self.search.steps() + self.wasted_steps + self.shrinker.as_ref().map_or(0, Shrinker::steps)
    }

    /// Runs the shrinker if there is one, and otherwise the search, for about `steps` steps.
    fn advance(&mut self, steps: u64) -> Progress {
        let until = self.steps().saturating_add(steps);
        loop {
            let left = until.saturating_sub(self.steps());
            if let Some(shrinker) = &mut self.shrinker {
                let progress = shrinker.advance(left);
                if shrinker.is_proven() {
                    self.search.mark_violated();
                }
                if shrinker.is_proven() || progress == Progress::Working {
                    return progress;
                }
                // The shrinker found no contradiction. Resume the search, and do not shrink again
                // until it has consumed another event.
                self.wasted_steps += shrinker.steps();
                debug_assert!(
                    self.events_at_failed_shrink < self.search.events_consumed(),
                    "shrinking fails at most once per event"
                );
                self.events_at_failed_shrink = self.search.events_consumed();
                self.shrinker = None;
                continue;
            }
            let progress = self.search.advance(left.min(STEPS_ON_EVENT_MAX));
            let is_stuck = progress == Progress::Working
                && self.search.steps_on_event() >= STEPS_ON_EVENT_MAX
                && self.events_at_failed_shrink < self.search.events_consumed();
            if self.search.violation_time().is_some() || is_stuck {
                self.shrinker = Some(Shrinker::new(&self.search));
            } else if progress == Progress::Done || self.steps() >= until {
                return progress;
            }
        }
    }

    fn status(&self) -> Status {
        match (self.search.violation_time(), self.search.limit()) {
            (Some(_), _) => Status::Violated,
            (None, Some(limit)) => Status::Unknown(limit),
            (None, None) if self.search.is_finished() => Status::Holds,
            (None, None) => Status::Unknown(Limit::Slice),
        }
    }

    fn violation(&self) -> Option<Violation> {
        let violated_at = self.search.violation_time()?;
        let (ops, minimal) = match &self.shrinker {
            Some(shrinker) => {
                let ops = shrinker.kept().into_iter().map(|op| self.ids[op as usize]).collect();
                (ops, shrinker.is_minimal())
            }
            None => (self.ids[..self.search.invocations_consumed()].to_vec(), false),
        };
        Some(Violation { key: self.key, witness: Witness { ops, violated_at, minimal } })
    }
}

/// Checks a complete history for linearizability. It runs until there is a verdict or the budget is
/// exhausted.
///
/// ```
/// use consistency::check_linearizability;
/// use consistency::{Budget, History, Register, Verdict};
/// use consistency::RegisterOp::{Read, Write};
/// use machine::Time;
/// let mut history = History::default();
/// let write = history.invoke(Time(0), 0, 0, Write(7));
/// let read = history.invoke(Time(10), 1, 0, Read(7));
/// history.ok(read, Time(20), Read(7)); // the write took effect before it was acknowledged
/// history.ok(write, Time(30), Write(7));
/// let Verdict::Linearizable { points } = check_linearizability(Register::default(), history, Budget::default())
/// else { panic!() };
/// assert_eq!(points.iter().map(|point| point.op).collect::<Vec<_>>(), [write, read]);
/// ```
pub fn check_linearizability<M: Model>(
    model: M,
    history: History<M::Op>,
    budget: Budget,
) -> Verdict {
    let mut checker = LinearizabilityChecker::from_history(model, history).with_budget(budget);
    while checker.advance(u64::MAX) == Progress::Working {}
    checker.verdict()
}
