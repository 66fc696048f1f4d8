//! Loads and reports the workloads that promise less than linearizability: sets, counters, banks and
//! unique IDs.
//!
//! Each submodule converts the operations of one workload and explains its findings. This file has
//! their shared adapter and helpers, and [`detect_adds`], which tells sets from counters.

mod bank;
mod counter;
mod set;
mod unique_ids;

pub(super) use bank::load as bank;
pub(super) use counter::load as counter;
pub(super) use set::load as set;
pub(super) use unique_ids::load as unique_ids;

use super::interner::Interner;
use super::loader::Loader;
use super::ops::{describe_parts, is_add};
use super::{CheckResult, HistoryChecker, Interface, LoadError, ModelName, OpDescription};
use super::{Operation, Operations, Value};
use crate::history::workload::{Workload, WorkloadChecker};
use crate::{History, Status};
use i18n::{tr, translate};
use machine::{Limit, Progress};
use std::fmt::{self, Write};
use std::rc::Rc;

/// The result of a model's loader.
type Started = Result<Box<dyn HistoryChecker>, LoadError>;

/// The number of characters of a value that a description shows.
const VALUE_CHARS_MAX: usize = 100;

/// The findings of a workload as text.
#[derive(Default)]
struct Findings {
    /// The operations that prove a violation.
    witness: Vec<u32>,
    /// The reason for a violation or for an unknown verdict.
    explanation: String,
    notes: Vec<String>,
}

/// The operations and the names that the ids in a workload's findings refer to.
struct Context {
    operations: Rc<Operations>,
    names: Interner,
    interface: Interface,
}

impl Context {
    fn new(loader: &Loader<'_, '_>, names: Interner) -> Self {
        Self {
            operations: Rc::clone(loader.operations),
            names,
            interface: loader.options.interface,
        }
    }

    /// Names an operation in a sentence, such as "the read of process 2 (line 7)".
    fn mention(&self, id: u32) -> String {
        let op = self.operations.get(id as usize);
        let event = op.invoke_event();
        tr!(
            "the {operation} of process {process} (line {line})",
            operation = op.f(),
            process = event.process,
            line = event.line
        )
    }
}

struct WorkloadCheck<W: Workload> {
    checker: WorkloadChecker<W>,
    context: Context,
    criterion: &'static str,
    explain: fn(&W, &Context) -> Findings,
}

impl<W: Workload + 'static> WorkloadCheck<W> {
    fn start(
        (workload, history): (W, History<W::Op>),
        context: Context,
        criterion: &'static str,
        explain: fn(&W, &Context) -> Findings,
    ) -> Box<dyn HistoryChecker> {
        let checker = WorkloadChecker::new(workload, history);
        Box::new(Self { checker, context, criterion, explain })
    }
}

impl<W: Workload> HistoryChecker for WorkloadCheck<W> {
    fn advance(&mut self, steps: u64) -> Progress {
        self.checker.advance(steps)
    }

    fn steps(&self) -> u64 {
        self.checker.steps()
    }

    fn status(&self) -> Status {
        self.checker.finished().map_or(Status::Unknown(Limit::Slice), W::status)
    }

    fn criterion(&self) -> &'static str {
        self.criterion
    }

    fn report(&self) -> CheckResult {
        let result = |status| CheckResult::new(status, self.context.operations.len(), self.steps());
        let Some(workload) = self.checker.finished() else {
            return result(Status::Unknown(Limit::Slice));
        };
        let Findings { mut witness, explanation, notes } = (self.explain)(workload, &self.context);
        machine::sort(&mut witness);
        CheckResult {
            minimal: !witness.is_empty(),
            witness: witness.into_iter().map(|id| self.operation(id as usize)).collect(),
            explanation,
            notes,
            ..result(workload.status())
        }
    }

    fn operation(&self, index: usize) -> OpDescription {
        let op = self.context.operations.get(index);
        let (key, value) = key_and_value(op);
        let f = if is_final(op) { tr!("final read") } else { op.f() };
        op.describe(describe_parts(f, key, &value.map_or_else(|| "?".to_owned(), abbreviated)))
    }
}

/// Returns the text of a value, cut to [`VALUE_CHARS_MAX`] characters.
pub(super) fn abbreviated(value: impl fmt::Display) -> String {
    /// A string that fails further writes once it is well beyond the limit.
    struct Bounded(String);

    impl Write for Bounded {
        fn write_str(&mut self, text: &str) -> fmt::Result {
            self.0.extend(text.chars().take(VALUE_CHARS_MAX + 1));
            // A character has at most four bytes.
            if self.0.len() > 4 * VALUE_CHARS_MAX { Err(fmt::Error) } else { Ok(()) }
        }
    }

    let mut text = Bounded(String::new());
    // An error only ends the text early.
    _ = write!(text, "{value}");
    let Bounded(mut text) = text;
    if let Some((end, _)) = text.char_indices().nth(VALUE_CHARS_MAX) {
        let cut = text[..end].rfind(' ').map_or(end, |space| space + 1);
        text.replace_range(cut.., "…");
    }
    text
}

/// Returns true for a read that the test marked with `:final? true`.
pub(super) fn is_final(op: Operation<'_>) -> bool {
    op.f() == "read" && (op.invoke_event().is_final || op.end_event().is_some_and(|e| e.is_final))
}

/// Returns an operation's key, and its argument or the result of a read. A read without a result
/// has no value.
///
/// A read may return two elements, so its result is a pair `[key value]` only if it was invoked with
/// `[key nil]`.
pub(super) fn key_and_value(op: Operation<'_>) -> (Option<Value<'_>>, Option<Value<'_>>) {
    let invoke = op.invoke();
    let (key, argument) = invoke.keyed();
    match invoke.f {
        "read" | "drain" if invoke.key.is_none() && key.is_some() && argument == Value::Nil => {
            (key, op.ok().map(|ok| ok.keyed().1))
        }
        "read" | "drain" | "generate" => (invoke.key, op.ok().map(|ok| ok.value)),
        f if is_add(f) => (key, Some(argument)),
        _ => (invoke.key, Some(invoke.value)),
    }
}

/// Fails if a read was invoked with `[key nil]` but returned a pair with another key. A result that
/// is not a pair keeps the key of its invocation.
pub(super) fn require_same_key(op: Operation<'_>) -> Result<(), String> {
    let is_paired = matches!(op.f(), "read" | "drain") && op.invoke().key.is_none();
    if is_paired
        && let (Some(key), _) = key_and_value(op)
        && let Some(ok) = op.ok()
        && let (Some(returned_key), _) = ok.keyed()
        && returned_key.key_name() != key.key_name()
    {
        let (key, found) = (abbreviated(key), abbreviated(ok.value));
        return Err(tr!(
            "a {f} of [{key} nil] must return [{key} result], found {found}",
            f = op.f()
        ));
    }
    Ok(())
}

/// Returns the integer that `value` is. `role` is the key of the message that names the value
/// in the error.
fn integer(value: Value<'_>, role: &'static str) -> Result<i64, String> {
    value.integer().ok_or_else(|| {
        tr!(
            "expected an integer as {role}, found {found}",
            role = translate(role),
            found = abbreviated(value)
        )
    })
}

/// Returns true if the history has only reads, and the first result is a map.
pub(super) fn reads_balances(loader: &Loader<'_, '_>) -> bool {
    let mut results = loader.operations.iter().filter_map(Operation::ok);
    loader.operations.events().operation_names().all(|f| f == "read")
        && results.next().is_some_and(|ok| matches!(ok.value, Value::Map(_)))
}

/// The limits of the trial search for a linearization of a set, which precedes the choice of its
/// model.
const TRIAL_OPERATIONS_MAX: usize = 10_000;
const TRIAL_STEPS_MAX: u64 = 200_000;

/// Returns true if a short search shows that the history of a set is linearizable. Such a history
/// satisfies either model. A final read shows that the test meant eventual consistency.
fn is_plainly_linearizable(loader: &mut Loader<'_, '_>) -> Result<bool, LoadError> {
    if loader.operations.len() > TRIAL_OPERATIONS_MAX || loader.operations.iter().any(is_final) {
        return Ok(false);
    }
    let mut trial = match super::linearizability::set(loader) {
        Err(LoadError::Stopped) => return Err(LoadError::Stopped),
        Err(_) => return Ok(false),
        Ok(trial) => trial,
    };
    while trial.advance(1_000) == Progress::Working && trial.steps() < TRIAL_STEPS_MAX {
        // A step may compare a read with the set, so its cost grows with the history.
        loader.progress.tick(1_000 + loader.operations.len())?;
    }
    Ok(trial.report().status == Status::Holds)
}

/// Chooses the model of a history of adds and reads, and returns it with the reason.
pub(super) fn detect_adds(loader: &mut Loader<'_, '_>) -> Result<(ModelName, String), LoadError> {
    let (mut has_negative_add, mut first_result) = (false, None);
    loader.each(|op| {
        require_same_key(op)?;
        let (_, value) = key_and_value(op);
        match value {
            // Nil is an empty set, but one such result says little about the other reads.
            Some(value) if op.f() == "read" => {
                first_result = first_result.filter(|first| *first != Value::Nil).or(Some(value));
            }
            Some(value) => has_negative_add |= value.integer().is_some_and(|amount| amount < 0),
            None => {}
        }
        Ok(())
    })?;
    let interface = loader.options.interface;
    Ok(match first_result {
        Some(Value::Seq(_) | Value::Set(_)) if is_plainly_linearizable(loader)? => (
            ModelName::Set,
            tr!(
                "the reads return collections, and the history passes even this strongest check; \
                 use {choice} to require only eventual consistency",
                choice = interface.model("g-set")
            ),
        ),
        Some(Value::Seq(_) | Value::Set(_)) => (
            ModelName::GSet,
            tr!(
                "the reads return collections, and such a set may be only eventually consistent; \
                 use {choice} to require linearizability",
                choice = interface.model("set")
            ),
        ),
        // Only a counter has an initial value.
        Some(Value::Nil) if loader.init == Value::Nil => {
            (ModelName::GSet, tr!("the reads return nil, which counts as an empty set").into())
        }
        Some(_) if has_negative_add => (
            ModelName::PnCounter,
            tr!("the reads return numbers, and some adds are negative").into(),
        ),
        Some(_) => {
            (ModelName::GCounter, tr!("the reads return numbers, and no add is negative").into())
        }
        None => (
            ModelName::GSet,
            tr!(
                "the history has adds but no successful read; use {set} for a linearizable \
                 set, or {counter} for a counter",
                set = interface.model("set"),
                counter = interface.model("pn-counter")
            ),
        ),
    })
}
