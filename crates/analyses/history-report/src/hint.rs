//! Finds a violation that only the absence of an initial value may have caused, and explains a
//! violation that the test's way of recording results may have caused.

use super::ImportedHistory;
use super::report::violating_operation;
use consistency::OpStatus;
use consistency::import::{CheckResult, ModelName, OpDescription, Operation, Setting, Value};
use i18n::tr;
use std::collections::BTreeSet;

/// A read or a write of one key.
pub(super) struct Access<'a> {
    key: Option<Value<'a>>,
    value: Value<'a>,
    pub(super) is_write: bool,
}

/// Returns the reads and writes of an operation on registers or on a key-value store.
pub(super) fn accesses(op: Operation<'_>) -> Vec<Access<'_>> {
    let (invoke, result) = (op.invoke(), op.ok().unwrap_or_else(|| op.invoke()));
    let step = |step| {
        let Value::Seq(mut parts) = step else { return None };
        let is_write = !matches!(parts.next()?.as_str(), Some("r" | "read"));
        Some(Access { key: Some(parts.next()?), value: parts.next()?, is_write })
    };
    // A transaction is a list of steps `[f key value]`.
    if let Value::Seq(steps) = result.value
        && let Some(steps) = steps.map(step).collect::<Option<Vec<_>>>()
    {
        return steps;
    }
    let (key, argument) = invoke.keyed();
    let access = |value, is_write| Access { key, value, is_write };
    match (invoke.f, argument) {
        _ if op.is_refused() => Vec::new(),
        ("read" | "get", _) => vec![access(result.keyed().1, false)],
        // `[old new]` reads the first value and writes the second.
        ("cas", Value::Seq(pair)) => {
            pair.zip([false, true]).map(|(value, is_write)| access(value, is_write)).collect()
        }
        _ => vec![access(argument, true)],
    }
}

/// Returns the reason to doubt a violation, if the violating operation found a value that nobody had
/// tried to write, and that could be the initial value.
pub(super) fn initial_value(history: &ImportedHistory) -> Option<String> {
    use ModelName::{CasRegister, Kv, MultiRegister, Register};
    let model = history.model();
    if history.init.is_some() || !matches!(model, Register | CasRegister | MultiRegister | Kv) {
        return None;
    }
    let result = history.loaded.checker.report();
    // The checker's only note on these models says that a failed write explains the read.
    let violator = violating_operation(history, &result).filter(|_| result.notes.is_empty())?;
    let reader = history.operations().of_event(violator.event);
    let is_blank = |value| matches!(value, Value::Nil | Value::Text(""));
    let mut reads: Vec<Access<'_>> = accesses(reader);
    // In a transaction, only the first access to a key can find its initial value.
    let mut keys = BTreeSet::new();
    reads.retain(|access| keys.insert(access.key.map(Value::key_name)));
    reads.retain(|read| !read.is_write && !is_blank(read.value));
    reads.truncate(READS_MAX);
    let (start, end) = (reader.start(), reader.end()?);
    let may_have_written =
        |op: &Operation<'_>| op.status() != OpStatus::Failed && op.start() != start;
    let writers =
        || history.operations().iter().take_while(|op| op.start() < end).filter(may_have_written);
    let is_initial = |read: &Access<'_>| {
        let has_same_key =
            |other: &Access<'_>| read.key.map(Value::key_name) == other.key.map(Value::key_name);
        let (mut is_written, mut may_leave_nil) = (false, false);
        for op in writers() {
            let accesses = accesses(op);
            for write in accesses.iter().filter(|it| it.is_write && has_same_key(it)) {
                if op.status() == OpStatus::Ok && op.end() < Some(start) {
                    return false;
                }
                // In a key-value store, an append can be a part of any value.
                is_written |= model == Kv || read.value.canonical() == write.value.canonical();
                // A cas of another value than nil needs an earlier write.
                may_leave_nil |= op.f() != "cas" || accesses[0].value == Value::Nil;
            }
        }
        !(is_written && may_leave_nil)
    };
    let Access { key, value, .. } = reads.into_iter().find(is_initial)?;
    let (value, interface) = (value.to_string(), history.interface);
    let map = key.map(|key| format!("{{{key} {value}}}"));
    let choice = |init: &str| match init.len() {
        ..=SUGGESTION_BYTES_MAX => interface.choice(Setting::Init, init),
        _ => interface.name(Setting::Init),
    };
    let (line, nil) = (violator.end_line.unwrap_or(violator.line), choice("nil"));
    Some(match map {
        Some(map) if model != MultiRegister => tr!(
            "line {line} found {found}, which no operation had written; use {all} if every key \
             starts with that value, a map such as {each} if each key has its own, or {nil} if the \
             keys start empty",
            found = input::quote(&value),
            all = choice(&value),
            each = choice(&map)
        ),
        map => tr!(
            "line {line} found {found}, which no operation had written; use {init} if that is the \
             initial value, or {nil} if there is none",
            found = input::quote(&value),
            init = choice(map.as_ref().unwrap_or(&value))
        ),
    })
}

/// Returns a note if the violating operation only read nil from registers, which Knossos accepts.
/// The note must not suggest skipping reads of nil, because that would hide a real stale read.
pub(super) fn nil_read(history: &ImportedHistory, result: &CheckResult) -> Option<String> {
    use ModelName::{CasRegister, MultiRegister, Register};
    if !matches!(history.model(), Register | CasRegister | MultiRegister) {
        return None;
    }
    let violator = violating_operation(history, result).filter(|_| history.init.is_none())?;
    let reader = history.operations().of_event(violator.event);
    let reads: Vec<_> = accesses(reader).into_iter().filter(|access| !access.is_write).collect();
    let is_nil = !reads.is_empty() && reads.iter().all(|read| read.value == Value::Nil);
    (is_nil && reader.f() != "cas").then(|| {
        tr!(
            "line {line} read nil, which means here that nothing had been written; Jepsen's \
             checker Knossos ignores such a read, and would miss this violation; if your client \
             also records nil for a read that got no answer, give that read the type info",
            line = violator.end_line.unwrap_or(violator.line)
        )
    })
}

/// Returns a note if the witness has a refusal.
pub(super) fn refusal(history: &ImportedHistory, result: &CheckResult) -> Option<String> {
    let is_refused = |op: &&OpDescription| history.operations().of_event(op.event).is_refused();
    let refused = result.witness.iter().rfind(is_refused)?;
    Some(tr!(
        "line {line} reports a refusal, which the state must justify; if your system can refuse \
         for other reasons, such as contention, give that operation the type fail",
        line = refused.end_line.unwrap_or(refused.line)
    ))
}

/// The maximum number of reads of one transaction that are examined.
const READS_MAX: usize = 8;

/// The maximum length of a suggested value, in bytes.
const SUGGESTION_BYTES_MAX: usize = 80;
