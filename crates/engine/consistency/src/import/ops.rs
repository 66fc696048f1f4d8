//! Converts the operations of a history into those of each linearizability model, and describes
//! them.
//!
//! A converter returns the id of the operation's key and the model's operation. The [`Interner`]
//! assigns the ids, and nil has the value id 0. As in Jepsen, `f` is the name of an operation.

use super::interner::Interner;
use super::loader::{ConvertedOp, OpError};
use super::{NilReads, Operation, RawOp, Value, workload};
use crate::RegisterOp;
use crate::history::model::{KeyValueOp, MicroOp, MutexOp, SetOp, TextFingerprint};
use i18n::tr;
use std::cell::Cell;

/// Returns the error for an operation that is not among the `known` ones.
pub(super) fn unknown(op: Operation<'_>, known: &str) -> OpError {
    OpError::Unknown(tr!(
        "unknown operation {name}; this model supports {known}",
        name = format!("{:?}", op.f())
    ))
}

/// Joins an operation's name, key and value, and leaves out those that are empty.
pub(super) fn describe_parts(f: &str, key: Option<Value<'_>>, value: &str) -> String {
    let key = key.map_or_default(Value::key_name);
    [f, &key, value].into_iter().filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Returns true for the name of an operation whose value is its result.
pub(super) fn is_query(f: &str) -> bool {
    matches!(f, "read" | "get" | "dequeue" | "drain")
}

/// Returns true for the name of an operation that adds to a set or a counter. Maelstrom checks a
/// broadcast as an add to a set.
pub(super) fn is_add(f: &str) -> bool {
    matches!(f, "add" | "broadcast")
}

/// Returns an operation's key, and its result if it is a query or else its argument.
fn key_and_value(op: Operation<'_>) -> (Option<Value<'_>>, Value<'_>) {
    let invoke = op.invoke();
    let (key, argument) = invoke.keyed();
    let result = is_query(invoke.f).then(|| op.ok()).flatten();
    (key, result.map_or(argument, |ok| ok.keyed().1))
}

/// Describes an operation on a register, a key-value store or a queue, such as `read x 3`.
pub(super) fn keyed_text(op: Operation<'_>) -> String {
    let (key, value) = key_and_value(op);
    let is_unknown = is_query(op.f()) && op.ok().is_none();
    describe_parts(op.f(), key, &if is_unknown { "?".into() } else { value.to_string() })
}

pub(super) fn register_op(
    op: Operation<'_>,
    allows_cas: bool,
    names: &mut Interner,
) -> ConvertedOp<RegisterOp> {
    let (key, value) = key_and_value(op);
    let data = match (op.f(), value) {
        ("read", value) => RegisterOp::Read(names.intern_value(value)?),
        ("write", Value::Nil) => return Err(tr!("a write needs a value").into()),
        ("write", value) => RegisterOp::Write(names.intern_value(value)?),
        ("cas", Value::Seq(pair)) if allows_cas && let Some([old, new]) = pair.exactly() => {
            let (old, new) = (names.intern_value(old)?, names.intern_value(new)?);
            if op.is_refused() { RegisterOp::RefusedCas(old) } else { RegisterOp::Cas(old, new) }
        }
        ("cas", other) if allows_cas => {
            return Err(tr!("a cas needs the value [old new], found {other}").into());
        }
        _ if allows_cas => return Err(unknown(op, "read, write, cas")),
        _ => return Err(unknown(op, "read, write")),
    };
    Ok((names.intern_key(key), data))
}

/// Converts a transaction, and counts in `nil_reads` the reads that it leaves out.
pub(super) fn txn(
    op: Operation<'_>,
    names: &mut Interner,
    mode: NilReads,
    nil_reads: &Cell<usize>,
) -> ConvertedOp<Vec<MicroOp>> {
    if !matches!(op.f(), "txn" | "read" | "write") {
        return Err(unknown(op, "txn"));
    }
    let ok = op.ok();
    let value = ok.unwrap_or_else(|| op.invoke()).value;
    let expected = || tr!("expected a list of [\"r\" or \"w\", name, value], found {value}");
    let Value::Seq(steps) = value else { return Err(expected().into()) };
    let mut data = Vec::new();
    for step in steps {
        let Value::Seq(parts) = step else { return Err(expected().into()) };
        let [f, name, value] = parts.exactly().ok_or_else(expected)?;
        let (register, value) = (names.intern_key(Some(name)), names.intern_value(value)?);
        match f.as_str() {
            // The result of a read is unknown if the transaction did not return.
            Some("r" | "read") if ok.is_none() => {}
            Some("r" | "read") if value == 0 && mode.skips(names.given.contains(&register)) => {
                nil_reads.set(nil_reads.get() + 1);
            }
            Some("r" | "read") => data.push(MicroOp::Read(register, value)),
            Some("w" | "write") => data.push(MicroOp::Write(register, value)),
            _ => return Err(expected().into()),
        }
    }
    // All registers form one object, so every transaction has the same key.
    Ok((0, data))
}

pub(super) fn txn_text(op: Operation<'_>) -> String {
    describe_parts(op.f(), None, &op.ok().unwrap_or_else(|| op.invoke()).value.to_string())
}

/// Returns the fingerprint of a string in a key-value store. Nil is the empty string.
pub(super) fn text(value: Value<'_>) -> Result<TextFingerprint, String> {
    match value.word() {
        Some(word) => Ok((*word).into()),
        None if value == Value::Nil => Ok(TextFingerprint::default()),
        None => Err(tr!("expected a string, found {value}")),
    }
}

pub(super) fn kv_op(op: Operation<'_>, names: &mut Interner) -> ConvertedOp<KeyValueOp> {
    let (key, value) = key_and_value(op);
    let data = match op.f() {
        "get" => KeyValueOp::Get(text(value)?),
        "put" => KeyValueOp::Put(text(value)?),
        "append" => KeyValueOp::Append(text(value)?),
        _ => return Err(unknown(op, "get, put, append")),
    };
    Ok((names.intern_key(key), data))
}

/// Returns the name of the lock, which is in the key or in the value `[key nil]`.
pub(super) fn mutex_key(op: RawOp<'_>) -> Option<Value<'_>> {
    match op.keyed() {
        (key, Value::Nil) => key,
        _ => op.key,
    }
}

pub(super) fn mutex_op(op: Operation<'_>, names: &mut Interner) -> ConvertedOp<MutexOp> {
    let data = match op.f() {
        "acquire" if op.is_refused() => MutexOp::RefusedAcquire,
        "acquire" => MutexOp::Acquire,
        "release" => MutexOp::Release,
        _ => return Err(unknown(op, "acquire, release")),
    };
    Ok((names.intern_key(mutex_key(op.invoke())), data))
}

pub(super) fn mutex_text(op: Operation<'_>) -> String {
    describe_parts(op.f(), mutex_key(op.invoke()), "")
}

/// Parses the initial state of a mutex, and returns true if it is held.
pub(super) fn held(init: Value<'_>) -> Result<bool, String> {
    match init.as_str() {
        None if init == Value::Nil => Ok(false),
        Some("free" | "unlocked" | "false") => Ok(false),
        Some("held" | "locked" | "true") => Ok(true),
        _ => Err(tr!("expected free or held, found {init}")),
    }
}

pub(super) fn set_op(op: Operation<'_>, names: &mut Interner) -> ConvertedOp<SetOp> {
    workload::require_same_key(op)?;
    let (key, value) = workload::key_and_value(op);
    let data = match (op.f(), value) {
        (f, Some(element)) if is_add(f) => SetOp::Add(names.intern_value(element)?),
        ("read", None | Some(Value::Nil)) => SetOp::Read(Vec::new()),
        ("read", Some(Value::Seq(items) | Value::Set(items))) => {
            let mut elements =
                items.map(|item| names.intern_value(item)).collect::<Result<Vec<_>, _>>()?;
            elements.sort_unstable();
            SetOp::Read(elements)
        }
        ("read", Some(found)) => {
            return Err(tr!("expected the elements that the read returned, found {found}").into());
        }
        _ => return Err(unknown(op, "add, read")),
    };
    Ok((names.intern_key(key), data))
}

pub(super) fn set_text(op: Operation<'_>) -> String {
    let (key, value) = workload::key_and_value(op);
    describe_parts(op.f(), key, &value.map_or_else(|| "?".to_owned(), |value| value.to_string()))
}
