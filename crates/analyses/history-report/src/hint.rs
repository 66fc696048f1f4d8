//! Suggests an initial value if its absence may be the cause of a violation, and explains a
//! disagreement with Knossos, Jepsen's linearizability checker.

use super::ImportedHistory;
use super::report::violating_operation;
use consistency::OpStatus;
use consistency::import::{CheckResult, ModelName, Operation, Value};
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
        ("read" | "get", _) => vec![access(result.keyed().1, false)],
        // `[old new]` reads the first value and writes the second.
        ("cas", Value::Seq(pair)) => {
            pair.zip([false, true]).map(|(value, is_write)| access(value, is_write)).collect()
        }
        _ => vec![access(argument, true)],
    }
}

/// Returns a note if the violating operation found a value that nobody had written, and that could
/// be the initial value.
pub(super) fn initial_value(history: &ImportedHistory, result: &CheckResult) -> Option<String> {
    use ModelName::{CasRegister, Kv, MultiRegister, Register};
    let model = history.model();
    if history.init.is_some() || !matches!(model, Register | CasRegister | MultiRegister | Kv) {
        return None;
    }
    let violator = violating_operation(history, result)?;
    let reader = history.operations().of_event(violator.event);
    let is_blank = |value| matches!(value, Value::Nil | Value::Text(""));
    let mut reads: Vec<Access<'_>> = accesses(reader);
    // In a transaction, only the first access to a key can find its initial value.
    let mut keys = BTreeSet::new();
    reads.retain(|access| keys.insert(access.key.map(Value::key_name)));
    reads.retain(|read| !read.is_write && !is_blank(read.value));
    reads.truncate(READS_MAX);
    let (start, end) = (reader.start(), reader.end()?);
    // If the reader is the whole witness, no cas can have written its value, whatever it tried.
    let is_unexplained = model == CasRegister && result.witness.len() == 1;
    let may_have_written =
        |op: &Operation<'_>| op.status() != OpStatus::Failed && op.start() != start;
    // Discard each read that a write explains, or whose key had already been overwritten.
    for op in history.operations().iter().take_while(|op| op.start() < end).filter(may_have_written)
    {
        if reads.is_empty() {
            break;
        }
        let overwrote = op.status() == OpStatus::Ok && op.end() < Some(start);
        for write in accesses(op).iter().filter(|access| access.is_write) {
            let has_same_key =
                |read: &Access<'_>| read.key.map(Value::key_name) == write.key.map(Value::key_name);
            // In a key-value store, an append can be a part of any value.
            let explains = |read: &Access<'_>| {
                model == Kv || !is_unexplained && read.value.canonical() == write.value.canonical()
            };
            reads.retain(|read| !(has_same_key(read) && (overwrote || explains(read))));
        }
    }
    let Access { key, value, .. } = reads.first()?;
    let init = match key {
        Some(key) if model == MultiRegister => format!("{{{key} {value}}}"),
        _ => value.to_string(),
    };
    let is_plain = init.bytes().all(|byte| byte.is_ascii_alphanumeric());
    let init = if is_plain { init } else { format!("'{init}'") };
    (init.len() <= SUGGESTION_BYTES_MAX).then(|| {
        tr!(
            "line {line} found {value}, which no operation had written; if that is the initial \
             value, set it with --init {init}",
            line = violator.end_line.unwrap_or(violator.line)
        )
    })
}

/// Returns a note if the violating operation only read nil from registers, which Knossos accepts.
/// The note must not suggest an initial value, because the check would then skip a real stale read.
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

/// The maximum number of reads of one transaction that are examined.
const READS_MAX: usize = 8;

/// The maximum length of a suggested value, in bytes.
const SUGGESTION_BYTES_MAX: usize = 80;
