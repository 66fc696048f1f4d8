//! Checks the linearizability of an imported history.
//!
//! Each model has a function that converts the operations and returns a [`LinearizabilityCheck`].
//! That type runs the checker, and describes its *witness*: the operations that prove a violation.

use super::initial::{InitialValues, Preloaded};
use super::interner::{Interner, NameTable};
use super::linearizer::{Linearizer, Registers};
use super::loader::{ConvertedOp, Loader, invalid_init};
use super::{CheckResult, HistoryChecker, LoadError, OpDescription, Operation, Operations};
use super::{Value, ops};
use crate::history::model::{KeyValue, Model, MultiRegister, Mutex, PrefixSet, Set};
use crate::history::witness::{EXPLAINED_MAX, explain};
use crate::history::{NEVER, OpStatus};
use crate::{LinearizabilityChecker, Op, Register, RegisterOp, Status};
use i18n::tr;
use machine::{Limit, Progress};
use std::cell::Cell;
use std::rc::Rc;

/// The result of a model's loader.
type Started = Result<Box<dyn HistoryChecker>, LoadError>;

/// The maximum number of prefixes of results to store, at about 40 bytes each. Above this limit,
/// the search runs without them.
const PREFIXES_MAX: usize = 4_000_000;

/// The number of operations up to which registers use the general search instead of [`Registers`].
/// The search of so few operations is fast whatever their order.
const SEARCHED_MAX: usize = 16;

pub(super) fn register(loader: &mut Loader<'_, '_>, allows_cas: bool) -> Started {
    let mut names = Interner::default();
    let initial = initial_values(loader, |value| names.intern_value(value))?;
    let init = names.intern_value(initial.common).map_err(|message| invalid_init(&message))?;
    let convert = |op: Operation<'_>, names: &mut Interner| {
        let (key, data) = ops::register_op(op, allows_cas, names)?;
        if initial.by_key.is_empty() {
            return Ok((key, data));
        }
        // All keys share the model's initial id. Ids are only compared within a key, so the key's
        // own initial value can swap its id with that one.
        let own = names.intern_value(initial.of(op.invoke().keyed().0))?;
        let swap = |id| match id {
            _ if id == own => init,
            _ if id == init => own,
            _ => id,
        };
        let data = match data {
            RegisterOp::Read(value) => RegisterOp::Read(swap(value)),
            RegisterOp::Write(value) => RegisterOp::Write(swap(value)),
            RegisterOp::Cas(old, new) => RegisterOp::Cas(swap(old), swap(new)),
            RegisterOp::RefusedCas(old) => RegisterOp::RefusedCas(swap(old)),
        };
        Ok((key, data))
    };
    let model = Register { init };
    let text = ops::keyed_text;
    if loader.operations.len() <= SEARCHED_MAX {
        return Ok(Box::new(start(loader, model, names, convert, text)?));
    }
    let history = loader.history(|op| convert(op, &mut names))?;
    let checker = Box::new(Registers::new(model, history, loader.options.budget));
    Ok(complete(loader, model, checker, names.keys, text))
}

/// Returns the initial value of each key. Fails if `convert` rejects a value, or if a map names none
/// of the history's keys.
fn initial_values<'a, T>(
    loader: &Loader<'a, '_>,
    mut convert: impl FnMut(Value<'_>) -> Result<T, String>,
) -> Result<InitialValues<'a>, LoadError> {
    let initial = InitialValues::new(loader.init);
    for &value in initial.by_key.values() {
        convert(value).map_err(|message| invalid_init(&message))?;
    }
    let is_named = |op: Operation<'_>| {
        op.invoke().keyed().0.is_some_and(|key| initial.by_key.contains_key(&*key.key_name()))
    };
    let operations = loader.operations;
    if initial.by_key.is_empty() || operations.is_empty() || operations.iter().any(is_named) {
        return Ok(initial);
    }
    Err(invalid_init(tr!("the map names no key of the history")))
}

/// Completes a checker that already has its history. `text` describes an operation.
pub(super) fn complete<M: Model + 'static>(
    loader: &Loader<'_, '_>,
    model: M,
    checker: Box<dyn Linearizer<M::Op>>,
    keys: NameTable,
    text: fn(Operation<'_>) -> String,
) -> Box<dyn HistoryChecker> {
    Box::new(LinearizabilityCheck::new(loader, model, checker, keys, text))
}

pub(super) fn multi_register(loader: &mut Loader<'_, '_>) -> Started {
    let mut names = Interner::default();
    let init = names.values(loader.init).map_err(|message| invalid_init(&message))?;
    let nil_reads = Cell::new(0);
    let mode = loader.options.nil_reads;
    let convert = |op: Operation<'_>, names: &mut Interner| ops::txn(op, names, mode, &nil_reads);
    let mut check = start(loader, MultiRegister { init }, names, convert, ops::txn_text)?;
    check.nil_reads = nil_reads.get();
    // All registers form one object, which has no name. For transactions over several objects,
    // linearizability is strict serializability (Herlihy and Wing 1990, sec. 3.3).
    check.keys = NameTable::default();
    check.keys.id("");
    check.criterion = "strictly serializable";
    Ok(Box::new(check))
}

pub(super) fn key_value(loader: &mut Loader<'_, '_>) -> Started {
    let initial = initial_values(loader, ops::text)?;
    let init = ops::text(initial.common).map_err(|message| invalid_init(&message))?;
    // The results of all gets let the search merge the states that no get can observe.
    let mut results = Vec::new();
    loader.each(|op| {
        results.extend(op.ok().filter(|ok| ok.f == "get").and_then(|ok| ok.keyed().1.word()));
        Ok(())
    })?;
    let mut outcome = Ok(());
    let texts = results.iter().map(|text| &**text).take_while(|text| {
        outcome = loader.progress.tick(1 + text.len() / 4);
        outcome.is_ok()
    });
    let answers = PrefixSet::from_texts(texts, PREFIXES_MAX).map(Rc::new);
    outcome?;
    let model = KeyValue { init, answers };
    if initial.by_key.is_empty() {
        return Ok(Box::new(start(
            loader,
            model,
            Interner::default(),
            ops::kv_op,
            ops::keyed_text,
        )?));
    }
    let convert = |op: Operation<'_>, names: &mut Interner| {
        let (key, data) = ops::kv_op(op, names)?;
        Ok((key, (ops::text(initial.of(op.invoke().keyed().0))?, data)))
    };
    Ok(Box::new(start(loader, Preloaded(model), Interner::default(), convert, ops::keyed_text)?))
}

pub(super) fn mutex(loader: &mut Loader<'_, '_>) -> Started {
    let model = Mutex { held: ops::held(loader.init).map_err(|message| invalid_init(&message))? };
    Ok(Box::new(start(loader, model, Interner::default(), ops::mutex_op, ops::mutex_text)?))
}

pub(super) fn set(loader: &mut Loader<'_, '_>) -> Started {
    loader.refuse_init()?;
    Ok(Box::new(start(loader, Set, Interner::default(), ops::set_op, ops::set_text)?))
}

/// Records the history in a new checker. `convert` converts an operation, and `text` describes it.
fn start<M: Model + 'static>(
    loader: &mut Loader<'_, '_>,
    model: M,
    mut names: Interner,
    convert: impl Fn(Operation<'_>, &mut Interner) -> ConvertedOp<M::Op>,
    text: fn(Operation<'_>) -> String,
) -> Result<LinearizabilityCheck<M>, LoadError> {
    let mut checker = LinearizabilityChecker::new(model.clone()).with_budget(loader.options.budget);
    let mut last = machine::Time::ZERO;
    loader.replay(|op, time, is_end| {
        let id = op.index as u32;
        last = time;
        match op.checked_status() {
            _ if !is_end => {
                let (key, data) = convert(op, &mut names)?;
                checker.invoke(time, op.invoke_event().process, key, data);
            }
            OpStatus::Ok => checker.ok(id, time, checker.op(id).data.clone()),
            OpStatus::Failed => checker.fail(id, time),
            OpStatus::Unknown | OpStatus::Pending => checker.info(id, time),
        }
        Ok(())
    })?;
    for op in loader.operations.iter().filter(|op| op.status() == OpStatus::Pending) {
        checker.info(op.index as u32, last);
    }
    Ok(LinearizabilityCheck::new(loader, model, Box::new(checker), names.keys, text))
}

/// Returns the number of steps that take a fraction of a second even at their most expensive. A
/// step visits every open operation of its key, and an update that timed out stays open.
fn slice_max(operations: &Operations, key: impl Fn(u32) -> u32) -> u64 {
    const VISITS_MAX: u64 = 100_000_000;
    let (mut open, mut peak_open) = (Vec::<u64>::new(), 1);
    for event in 0..operations.events().len() {
        let op = operations.of_event(event);
        let key = key(op.index as u32) as usize;
        open.resize(open.len().max(key + 1), 0);
        if event == op.start() {
            open[key] += 1;
            peak_open = peak_open.max(open[key]);
        } else if op.status() != OpStatus::Unknown || matches!(op.f(), "read" | "get") {
            open[key] -= 1;
        }
    }
    (VISITS_MAX / peak_open).max(1)
}

struct LinearizabilityCheck<M: Model> {
    model: M,
    checker: Box<dyn Linearizer<M::Op>>,
    operations: Rc<Operations>,
    keys: NameTable,
    /// Describes an operation.
    text: fn(Operation<'_>) -> String,
    criterion: &'static str,
    /// The maximum number of steps in one call of `advance`.
    slice_max: u64,
    /// See [`HistoryChecker::nil_reads`].
    nil_reads: usize,
}

impl<M: Model> LinearizabilityCheck<M> {
    fn new(
        loader: &Loader<'_, '_>,
        model: M,
        checker: Box<dyn Linearizer<M::Op>>,
        keys: NameTable,
        text: fn(Operation<'_>) -> String,
    ) -> Self {
        let slice_max = slice_max(loader.operations, |id| checker.op(id).key);
        let operations = Rc::clone(loader.operations);
        let criterion = "linearizable";
        Self { model, checker, operations, keys, text, criterion, slice_max, nil_reads: 0 }
    }

    /// Returns a note if a read of the witness returned the value of a write that ended in `:fail`.
    fn failed_write_note(&self, witness: &[u32]) -> Option<String> {
        let initial_state = self.model.init();
        let reads_written_value = |id: &u32| {
            let read = self.checker.op(*id);
            self.operations.get(*id as usize).status() == OpStatus::Ok
                && self.model.is_read(&read.data)
                && self.model.step(&initial_state, &read.data).is_none()
        };
        // A long witness has its contradiction at the end.
        let latest = &witness[witness.len().saturating_sub(EXPLAINED_MAX)..];
        let found = latest.iter().copied().filter(reads_written_value).find_map(|id| {
            let read = self.checker.op(id);
            // A write explains the read if applying it to the initial state makes the read valid.
            let explains = |write: &u32| {
                let write = self.checker.op(*write);
                let could_be_seen = write.key == read.key && write.call < read.ret;
                let state =
                    could_be_seen.then(|| self.model.step(&initial_state, &write.data)).flatten();
                state.is_some_and(|state| self.model.step(&state, &read.data).is_some())
            };
            let failed = self.operations.iter().filter(|op| op.status() == OpStatus::Failed);
            Some((id, failed.map(|op| op.index as u32).find(explains)?))
        });
        let (read, write) = found?;
        let [read, write] = [read, write].map(|id: u32| self.operation(id as usize));
        Some(tr!(
            "{read} returned the value of {write}, which ended in :fail and so did not happen; a \
             request that timed out must end in :info"
        ))
    }
}

impl<M: Model> HistoryChecker for LinearizabilityCheck<M> {
    fn advance(&mut self, steps: u64) -> Progress {
        self.checker.advance(steps.min(self.slice_max))
    }

    fn steps(&self) -> u64 {
        self.checker.steps()
    }

    fn status(&self) -> Status {
        self.checker.status()
    }

    fn criterion(&self) -> &'static str {
        self.criterion
    }

    fn report(&self) -> CheckResult {
        let found = self.checker.witness();
        let ids = found.as_ref().map_or(&[][..], |witness| &witness.ops);
        let witness: Vec<_> = ids.iter().map(|id| self.operation(*id as usize)).collect();
        let ops: Vec<_> = ids.iter().map(|id| self.checker.op(*id)).collect();
        let describe = |op: &Op<M::Op>| {
            let index = ops.binary_search_by_key(&op.call, |other| other.call);
            index.map_or_else(|_| String::new(), |index| witness[index].to_string())
        };
        // An operation of the witness may still be running when the history becomes contradictory.
        let violated_at = found.as_ref().map(|witness| witness.violated_at);
        let returned =
            ops.iter().zip(&witness).filter(|(op, _)| op.ret != NEVER && op.ended <= violated_at);
        let keys = self.checker.key_statuses();
        // Ids follow the order of appearance, so the keys that the check has not reached come last.
        let reached = keys.iter().map(|(key, _)| key + 1).max().unwrap_or(0);
        let is_finished = self.checker.status() == Status::Holds;
        let unreached = reached..if is_finished { reached } else { self.keys.len() as u32 };
        let unreached = unreached.map(|key| (key, Status::Unknown(Limit::Slice)));
        let keys = keys.into_iter().chain(unreached);
        CheckResult {
            minimal: found.as_ref().is_some_and(|witness| witness.minimal),
            violation_line: returned.max_by_key(|(op, _)| op.ret).and_then(|(_, op)| op.end_line),
            explanation: explain(&ops, &describe),
            notes: self.failed_write_note(ids).into_iter().collect(),
            keys: keys.map(|(key, status)| (self.keys.name(key).to_owned(), status)).collect(),
            witness,
            ..CheckResult::new(self.checker.status(), self.operations.len(), self.checker.steps())
        }
    }

    fn operation(&self, index: usize) -> OpDescription {
        let op = self.operations.get(index);
        op.describe((self.text)(op))
    }

    fn nil_reads(&self) -> usize {
        self.nil_reads
    }

    fn linearization(&self) -> Vec<u32> {
        self.checker.linearization()
    }
}
