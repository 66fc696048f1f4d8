//! Shrinks a linearizability violation to a minimal set of operations, and explains it as text.
//!
//! That set is the *witness*. The [`Shrinker`] repeatedly proposes a smaller one (a *trial*),
//! searches it for a linearization, and adopts it if there is still none.

use crate::history::linearization::Search;
use crate::history::model::Model;
use crate::history::verdict::{Budget, Verdict};
use crate::history::{History, NEVER, Op, OpStatus, real_time};
use i18n::tr;
use machine::Progress;
use machine::Time;

/// The maximum number of steps in one trial. If a trial reaches it, the operations under test are
/// kept.
pub const TRIAL_STEPS_MAX: u64 = 500_000;

/// The number of recent operations in the first trial.
const TAIL_MIN: usize = 8;

/// The maximum number of recent operations to try when no contradiction is known yet.
const TAIL_MAX: usize = 128;

/// An incremental reduction of a violating prefix to a minimal contradiction.
///
/// An unnecessary operation is relaxed rather than deleted. A relaxed read is dropped, and any
/// other relaxed operation may take effect at any time, or never. Removing a write therefore never
/// turns the reads of its value into a new contradiction.
///
/// The result is minimal: relaxing any one more operation makes it linearizable. Further relaxation
/// never brings a contradiction back, so one pass that tries each operation once is enough. Trying
/// large blocks first (Zeller and Hildebrandt's ddmin, 2002) shortens that pass.
///
/// Two techniques keep the witness of a long history short. If operations concern independent
/// elements ([`Model::element`]), whole elements are removed first. If the model has few states
/// ([`Model::possible_starts`]), operations that ended before the first kept operation are
/// discarded, and the rest must be contradictory from every initial state.
#[derive(Clone)]
pub struct Shrinker<M: Model> {
    model: M,
    /// The operations that may still matter. `ids` holds their ids in the history.
    ops: Vec<Op<M::Op>>,
    ids: Vec<u32>,
    /// The operations of the current witness, as ascending indices into `ops`.
    kept: Vec<u32>,
    phase: Phase,
    trial: Option<Trial<M>>,
    /// True if earlier operations were discarded from the front of `ops`.
    is_truncated: bool,
    /// True if the witness has shrunk since the last pass over single operations.
    has_shrunk: bool,
    proven: bool,
    /// False once operations were kept only because their trial ran out of budget.
    minimal: bool,
    steps: u64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// Keep only the last N operations, because most contradictions involve recent operations.
    Tail(usize),
    /// Relax blocks of `len` units, from index `start` on. Each pass halves `len`.
    Block {
        unit: Unit,
        len: usize,
        start: usize,
    },
    Done,
}

/// The things that a block consists of.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Unit {
    Elements,
    Operations,
}

#[derive(Clone)]
struct Trial<M: Model> {
    kept: Vec<u32>,
    is_truncated: bool,
    /// One search from each possible initial state. The trial is contradictory if all of them find
    /// a violation.
    searches: Vec<Search<M>>,
}

impl<M: Model> Shrinker<M> {
    /// Creates a shrinker from a search that has found a violation or is making no progress.
    ///
    /// In the second case the shrinker may find the violation first: if a relaxed history is not
    /// linearizable, neither is the original.
    pub fn new(search: &Search<M>) -> Self {
        let mut ops = search.history().ops()[..search.invocations_consumed()].to_vec();
        // An operation that ended after the consumed prefix has an unknown outcome within that
        // prefix.
        for event in
            search.history().log()[search.events_consumed()..].iter().filter(|event| event.end)
        {
            if let Some(op) = ops.get_mut(event.op as usize) {
                (op.end, op.ret) = (OpStatus::Unknown, NEVER);
            }
        }
        Self::of(search.model().clone(), ops, search.violation_time().is_some())
    }

    /// Creates a shrinker that looks for a contradiction only among the operations from index
    /// `first` on. It finishes without a proof if they have none.
    #[cfg(feature = "import")]
    pub(crate) fn starting_at(model: M, ops: Vec<Op<M::Op>>, first: u32) -> Self {
        let mut shrinker = Self::of(model, ops, false);
        let recent = shrinker.kept.iter().copied().filter(|&op| op >= first).collect();
        // No other tail is tried after one of the maximum length.
        shrinker.trial = Some(shrinker.trial(recent));
        shrinker.phase = Phase::Tail(TAIL_MAX);
        shrinker
    }

    fn of(model: M, ops: Vec<Op<M::Op>>, proven: bool) -> Self {
        let constrains = |op: &Op<M::Op>| match op.end {
            OpStatus::Ok => true,
            OpStatus::Pending | OpStatus::Unknown => !model.is_read(&op.data),
            OpStatus::Failed => false,
        };
        let ids: Vec<u32> = (0..ops.len() as u32).collect();
        let kept = ids.iter().copied().filter(|&op| constrains(&ops[op as usize])).collect();
        Self {
            model,
            ops,
            ids,
            kept,
            phase: Phase::Tail(TAIL_MIN),
            trial: None,
            is_truncated: false,
            has_shrunk: false,
            proven,
            minimal: true,
            steps: 0,
        }
    }

    /// Returns the operations of the contradiction, in order of invocation. The set is minimal once
    /// shrinking has finished.
    #[must_use]
    pub fn kept(&self) -> Vec<u32> {
        self.kept.iter().map(|&op| self.ids[op as usize]).collect()
    }

    /// Returns true if a contradiction is known to exist.
    #[must_use]
    pub fn is_proven(&self) -> bool {
        self.proven
    }

    /// Returns true if every kept operation is known to be necessary.
    #[must_use]
    pub fn is_minimal(&self) -> bool {
        self.proven && self.minimal && self.phase == Phase::Done
    }

    /// Returns the number of steps taken so far.
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// Returns an order of the kept operations, except the last to return, along with any others
    /// that they need. That last operation fits nowhere in the order and is appended at the end.
    /// The result is empty unless the witness is minimal and an order respects real time.
    pub(crate) fn partial_linearization(&self) -> Vec<u32> {
        let returned = self.kept.iter().copied().filter(|&op| self.ops[op as usize].ret != NEVER);
        let last = returned.clone().max_by_key(|&op| self.ops[op as usize].ret);
        let Some(last) = last.filter(|_| self.is_minimal()) else { return Vec::new() };
        let kept: Vec<u32> = self.kept.iter().copied().filter(|&op| op != last).collect();
        let mut candidates = relevant(&self.model, &self.ops, &kept);
        let relaxed = candidates.iter().filter(|op| kept.binary_search(op).is_err());
        // This order matches the operation ids that `relax` assigns.
        let ops: Vec<u32> = relaxed.chain(&kept).copied().collect();
        candidates.retain(|&op| op != last);
        let required: Vec<u32> = returned.filter(|&op| op != last).collect();
        let order = self.trial(kept).searches.into_iter().find_map(|mut search| {
            while search.advance(u64::MAX) == Progress::Working {}
            let Verdict::Linearizable { points } = search.verdict() else { return None };
            let order: Vec<u32> = points.iter().map(|point| ops[point.op as usize]).collect();
            if real_time::is_respected(&self.ops, &order) && !order.contains(&last) {
                return Some(order);
            }
            real_time::order(search.model(), &self.ops, &candidates, &required)
        });
        let Some(order) = order else { return Vec::new() };
        order.into_iter().chain([last]).map(|op| self.ids[op as usize]).collect()
    }

    /// Continues shrinking for about `steps` steps.
    pub fn advance(&mut self, steps: u64) -> Progress {
        let until = self.steps.saturating_add(steps);
        while self.phase != Phase::Done {
            if self.steps >= until {
                return Progress::Working;
            }
            let Some(mut trial) = self.trial.take() else {
                self.trial = self.propose();
                continue;
            };
            let Some(mut search) = trial.searches.pop() else {
                // A search is dropped when it finds a violation, so all of them have found one.
                self.accept(&trial);
                continue;
            };
            let before = search.steps();
            let progress = search.advance(until - self.steps);
            self.steps += search.steps() - before;
            debug_assert!(trial.kept.len() <= self.kept.len(), "a trial adds nothing");
            if progress == Progress::Working {
                trial.searches.push(search);
            } else if search.violation_time().is_none() {
                // A tail that runs out of budget does no harm: the blocks cover its operations.
                self.minimal &= search.limit().is_none() || matches!(self.phase, Phase::Tail(_));
                self.reject();
                continue;
            }
            self.trial = Some(trial);
        }
        Progress::Done
    }

    /// Returns the next trial. If the current phase has none left, moves to the next phase and
    /// returns `None`.
    fn propose(&mut self) -> Option<Trial<M>> {
        let elements = self.elements(&self.kept);
        let kept = match self.phase {
            Phase::Done => return None,
            Phase::Tail(len) if !self.proven && len > TAIL_MAX => {
                self.phase = Phase::Done;
                return None;
            }
            Phase::Tail(len) if len < self.kept.len() => self.tail(len),
            Phase::Tail(_) if !self.proven => {
                self.phase = Phase::Done;
                return None;
            }
            Phase::Tail(_) => {
                self.phase = self.first_block(Unit::Elements);
                return None;
            }
            Phase::Block { unit: Unit::Elements, len, start } if start < elements.len() => {
                let left_out = &elements[start..elements.len().min(start + len)];
                self.without(left_out)
            }
            Phase::Block { unit: Unit::Operations, len, start } if start < self.kept.len() => {
                let end = self.kept.len().min(start + len);
                [&self.kept[..start], &self.kept[end..]].concat()
            }
            // Repeat the pass. An operation that was discarded later can no longer follow the kept
            // ones, so an operation that was necessary may have become unnecessary.
            Phase::Block { unit: Unit::Operations, len: 1, .. }
                if self.has_shrunk && !self.model.possible_starts().is_empty() =>
            {
                self.phase = Phase::Block { unit: Unit::Operations, len: 1, start: 0 };
                self.has_shrunk = false;
                return None;
            }
            Phase::Block { unit, len: 0 | 1, .. } => {
                self.phase = match unit {
                    Unit::Elements => self.first_block(Unit::Operations),
                    Unit::Operations => Phase::Done,
                };
                return None;
            }
            Phase::Block { unit, len, .. } => {
                self.phase = Phase::Block { unit, len: len.div_ceil(2), start: 0 };
                return None;
            }
        };
        self.steps += self.ops.len() as u64;
        debug_assert!(kept.is_sorted_by(|a, b| a < b), "operations stay in order");
        Some(self.trial(kept))
    }

    fn first_block(&self, unit: Unit) -> Phase {
        let total = match unit {
            Unit::Elements => self.elements(&self.kept).len(),
            Unit::Operations => self.kept.len(),
        };
        Phase::Block { unit, len: total.div_ceil(2), start: 0 }
    }

    /// Creates a trial in which every operation except those in `kept` is relaxed.
    fn trial(&self, kept: Vec<u32>) -> Trial<M> {
        let budget = Budget { steps: TRIAL_STEPS_MAX, ..Budget::default() };
        let cutoff = cutoff(&self.model, &self.ops, &kept);
        let is_truncated = self.is_truncated || self.ops.iter().any(|op| op.ret < cutoff);
        let starts =
            if is_truncated { self.model.possible_starts() } else { vec![self.model.clone()] };
        let relaxed = relax(&self.model, &self.ops, &kept);
        let search = |model: M| {
            let model = model.restricted_to(kept.iter().map(|&op| &self.ops[op as usize].data));
            Search::new(model, relaxed.clone()).with_budget(budget)
        };
        let searches = starts.into_iter().map(search).collect();
        Trial { kept, is_truncated, searches }
    }

    /// Returns the distinct elements that these operations concern, in ascending order.
    fn elements(&self, ops: &[u32]) -> Vec<u32> {
        let concerned =
            ops.iter().filter_map(|&op| self.model.element(&self.ops[op as usize].data));
        let mut elements: Vec<u32> = concerned.collect();
        machine::sort(&mut elements);
        elements.dedup();
        elements
    }

    /// Returns the kept operations that concern none of these elements.
    fn without(&self, elements: &[u32]) -> Vec<u32> {
        let concerns = |op: &u32| self.concerns(*op, elements);
        self.kept.iter().copied().filter(|op| !concerns(op)).collect()
    }

    fn concerns(&self, op: u32, elements: &[u32]) -> bool {
        let concerned = self.model.element(&self.ops[op as usize].data);
        concerned.is_some_and(|element| elements.binary_search(&element).is_ok())
    }

    /// Selects the kept operations that most likely form the contradiction:
    ///
    /// - the last `len` operations;
    /// - the writes of the value that the last operation to return expected;
    /// - the `len` operations up to each access to that operation's element;
    /// - all operations on the same elements as any of the above.
    fn tail(&self, len: usize) -> Vec<u32> {
        let data = |index: u32| &self.ops[index as usize].data;
        let ret = |index: u32| self.ops[index as usize].ret;
        let returned = self.kept.iter().copied().filter(|&index| ret(index) != NEVER);
        let last = returned.max_by_key(|&index| ret(index)).map(data);
        let expected = last.and_then(|last| self.model.expected_value(last));
        let element: Vec<u32> =
            last.and_then(|last| self.model.element(last)).into_iter().collect();
        let writes_expected = |index: u32| {
            expected.is_some()
                && !self.model.is_read(data(index))
                && self.model.resulting_value(data(index)) == expected
        };
        // The number of further operations to select, counting backward from an access to that
        // element.
        let mut near = 0;
        let mut chosen: Vec<u32> = Vec::new();
        for (from_end, &index) in self.kept.iter().rev().enumerate() {
            near = if self.concerns(index, &element) { len } else { near };
            if near > 0 || from_end < len || writes_expected(index) {
                chosen.push(index);
            }
            near = near.saturating_sub(1);
        }
        chosen.reverse();
        let elements = self.elements(&chosen);
        let is_in =
            |index: &u32| chosen.binary_search(index).is_ok() || self.concerns(*index, &elements);
        self.kept.iter().copied().filter(is_in).collect()
    }

    /// Adopts a trial that is still contradictory. The next block moves into the place of a removed
    /// one, so `start` stays the same.
    fn accept(&mut self, trial: &Trial<M>) {
        debug_assert!(trial.kept.len() <= self.kept.len());
        self.proven = true;
        self.has_shrunk = true;
        self.is_truncated = trial.is_truncated;
        self.keep(&trial.kept);
        if matches!(self.phase, Phase::Tail(_)) {
            self.phase = self.first_block(Unit::Elements);
        }
    }

    /// Moves on after a trial that showed no contradiction.
    fn reject(&mut self) {
        match &mut self.phase {
            Phase::Tail(len) => *len *= 4,
            Phase::Block { len, start, .. } => *start += *len,
            Phase::Done => {}
        }
    }

    /// Makes `kept` the witness, and discards the operations that no longer affect it.
    fn keep(&mut self, kept: &[u32]) {
        let relevant = relevant(&self.model, &self.ops, kept);
        self.kept = kept
            .iter()
            .filter_map(|op| relevant.binary_search(op).ok())
            .map(|index| index as u32)
            .collect();
        self.ids = relevant.iter().map(|&op| self.ids[op as usize]).collect();
        self.ops = relevant.iter().map(|&op| self.ops[op as usize].clone()).collect();
    }
}

/// Returns the event before which completed operations are discarded: the invocation of the first
/// kept operation, or 0 if the model cannot enumerate its initial states.
fn cutoff<M: Model>(model: &M, ops: &[Op<M::Op>], kept: &[u32]) -> u32 {
    match kept.first() {
        Some(&first) if !model.possible_starts().is_empty() => ops[first as usize].call,
        _ => 0,
    }
}

/// Returns the operations that matter when all except `kept` (ascending) are relaxed. Besides
/// `kept`, these are the updates that produce a value that some operation expects, and that concern
/// an element of a kept operation. Operations that ended before the cutoff are excluded.
fn relevant<M: Model>(model: &M, ops: &[Op<M::Op>], kept: &[u32]) -> Vec<u32> {
    let cutoff = cutoff(model, ops, kept);
    let is_kept = |index: u32| kept.binary_search(&index).is_ok();
    let is_relaxed_update = |index: u32| {
        let op = &ops[index as usize];
        !is_kept(index)
            && op.end != OpStatus::Failed
            && !model.is_read(&op.data)
            && op.ret >= cutoff
    };
    let all = || 0..ops.len() as u32;
    let sorted = |mut values: Vec<u32>| {
        machine::sort(&mut values);
        values
    };
    let remaining = all().filter(|&index| is_kept(index) || is_relaxed_update(index));
    let wanted = sorted(
        remaining.filter_map(|index| model.expected_value(&ops[index as usize].data)).collect(),
    );
    let concerned = kept.iter().filter_map(|&index| model.element(&ops[index as usize].data));
    let elements = sorted(concerned.collect());
    let wants_any = kept.iter().any(|&index| model.rules_out_value(&ops[index as usize].data));
    let is_wanted = |index: u32| {
        let data = &ops[index as usize].data;
        let is_in = |value: Option<u32>, values: &[u32]| {
            value.is_none_or(|value| values.binary_search(&value).is_ok())
        };
        (wants_any || is_in(model.resulting_value(data), &wanted))
            && is_in(model.element(data), &elements)
    };
    all()
        .filter(|&index| is_kept(index) || (is_relaxed_update(index) && is_wanted(index)))
        .collect()
}

/// Builds the history of `ops` in which every operation except those in `kept` is relaxed.
fn relax<M: Model>(model: &M, ops: &[Op<M::Op>], kept: &[u32]) -> History<M::Op> {
    let mut history = History::default();
    // A relaxed operation begins before all others and has an unknown outcome.
    for index in relevant(model, ops, kept) {
        if kept.binary_search(&index).is_err() {
            let op = &ops[index as usize];
            let new = history.invoke(Time::ZERO, op.process, op.key, op.data.clone());
            history.info(new, Time::ZERO);
        }
    }
    replay(kept.iter().map(|&index| &ops[index as usize]), &mut history);
    history
}

/// Appends the events of `ops` to `into` in their original order, and closes that history.
fn replay<'a, I: Clone + 'a>(ops: impl Iterator<Item = &'a Op<I>>, into: &mut History<I>) {
    let mut events: Vec<(u32, &Op<I>)> = Vec::new();
    for op in ops {
        events.push((op.call, op));
        if op.ret != NEVER {
            events.push((op.ret, op));
        }
    }
    machine::sort_by_key(&mut events, |&(event, _)| event);
    let mut begun: Vec<(u32, u32)> = Vec::new();
    for (event, op) in events {
        if event == op.call {
            begun.push((event, into.invoke(op.invoked, op.process, op.key, op.data.clone())));
        } else if let Ok(index) = begun.binary_search_by_key(&op.call, |&(call, _)| call) {
            let (_, new_id) = begun[index];
            into.ok(new_id, op.ended.unwrap_or(op.invoked), op.data.clone());
        }
    }
    into.close();
}

/// The maximum number of operations whose contradiction is explained as text. A longer explanation
/// would be too hard to follow.
pub const EXPLAINED_MAX: usize = 12;

/// Explains a witness by listing the operations that began only after others had returned. Returns
/// an empty string for an empty witness.
///
/// `describe` returns the name of an operation, such as "r x=4".
pub fn explain<I>(witness: &[&Op<I>], describe: &dyn Fn(&Op<I>) -> String) -> String {
    match witness.len() {
        0 => return String::new(),
        count if count > EXPLAINED_MAX => {
            return tr!("the contradiction is in this operation"
                | "the contradiction is among these {count} operations" % count);
        }
        _ => {}
    }
    let mut order: Vec<&Op<I>> = witness.to_vec();
    machine::sort_by_key(&mut order, |op| std::cmp::Reverse(op.call));
    let mut parts = Vec::new();
    for later in &order {
        for earlier in order.iter().filter(|op| op.precedes(later)) {
            // Omit a pair whose order follows by transitivity.
            if !order.iter().any(|between| earlier.precedes(between) && between.precedes(later)) {
                let (later, earlier) = (describe(later), describe(earlier));
                parts.push(tr!("{later} began after {earlier} had returned"));
            }
        }
    }
    if !parts.is_empty() {
        return parts.join("; ");
    }
    order.reverse();
    let names: Vec<String> = order.into_iter().map(describe).collect();
    match names.as_slice() {
        [operation] => tr!("no earlier or concurrent operation explains {operation}"),
        all => tr!("no valid order exists for {operations}", operations = all.join(", ")),
    }
}
