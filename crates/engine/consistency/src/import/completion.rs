//! Refuses a completion that contradicts its invocation, because either event could be the true
//! one.
//!
//! A completion must have the key of its invocation, and must not report a different written value.
//! A key is either in its own field or in a value of the form `[key value]`, which `keyed` splits.
//!
//! The same pass refuses transactions that use the same object but have different `key` fields
//! ([`TransactionKeys`]).

use super::interner::NameTable;
use super::loader::Loader;
use super::ops::{is_query, mutex_key};
use super::outcome::{self, is_acknowledgement};
use super::pairing::error_at;
use super::workload::{abbreviated, key_and_value};
use super::{EventType, Items, LoadError, ModelName, Operation, RawOp, Value};
use i18n::tr;

/// For progress reports, an operation counts as a fixed amount of work plus the size of its result.
const WORK_PER_OP: usize = 2;
const BYTES_PER_WORK_UNIT: usize = 16;

/// Compares each completion with its invocation.
pub(super) fn check(loader: &mut Loader<'_, '_>, model: ModelName) -> Result<(), LoadError> {
    let events = loader.operations.events();
    let is_transactional = model.has_levels() || model == ModelName::MultiRegister;
    let mut transaction_keys = TransactionKeys::default();
    for op in loader.operations.iter() {
        loader.progress.tick(WORK_PER_OP + op.result_size() / BYTES_PER_WORK_UNIT)?;
        if is_transactional {
            transaction_keys.add(op).map_err(|message| error_at(op.invoke_event(), message))?;
        }
        let Some(end) = op.end_event() else { continue };
        let (invoke, mut completion) = (op.invoke(), events.op(end));
        if end.kind != EventType::Ok {
            // The value of such an event often describes an error.
            completion.value = Value::Nil;
        } else if outcome::is_conditional(invoke.f) {
            outcome::require_success(op).map_err(|message| error_at(end, message))?;
            // Only a list can repeat the key or the arguments.
            if op.ok().is_none() || !matches!(outcome::result(invoke, completion), Value::Seq(_)) {
                completion.value = Value::Nil;
            }
        }
        // A shortcut for identical events. Values that are only written differently fail this test,
        // and are compared by meaning below.
        if invoke.key == completion.key && invoke.value == completion.value {
            continue;
        }
        let line = || op.invoke_event().line;
        let difference = match (invoke.value, completion.value) {
            (Value::Seq(invoked), Value::Seq(steps)) if is_transactional => missing_write(
                invoked, steps,
            )
            .map(|step| {
                tr!(
                    "this completion lacks a step, but its invocation on line {line} has {step}",
                    line = line(),
                    step = abbreviated(step)
                )
            }),
            _ if is_transactional => None,
            _ => difference(op, completion, model),
        };
        if let Some(message) = difference {
            return Err(error_at(end, message).into());
        }
        if !is_query(invoke.f) {
            outcome::require_success(op).map_err(|message| error_at(end, message))?;
        }
    }
    for op in loader.operations.iter().filter(|op| outcome::is_conditional(op.f())) {
        loader.progress.tick(WORK_PER_OP)?;
        outcome::require_familiar(op, loader.options).map_err(|message| op.error(message))?;
    }
    Ok(())
}

/// Returns an error message if the completion and the invocation differ in their keys or values.
///
/// | Operation           | Invoked with | Completed with | Difference                    |
/// |---------------------|--------------|----------------|-------------------------------|
/// | write of a register | `[x 1]`      | `[y 1]`        | the key `y`, not `x`          |
/// | write of a register | `[x 1]`      | `[x 2]`        | the value 2, not 1            |
/// | read of a register  | `nil`        | `[1 2]`        | the key 1, instead of no key  |
/// | read of a set       | `nil`        | `[1 2]`        | none: these are two elements  |
fn difference(op: Operation<'_>, completion: RawOp<'_>, model: ModelName) -> Option<String> {
    use ModelName::{Broadcast, GSet, Set};
    let invoke = op.invoke();
    let has_scalars = has_scalar_values(model) && invoke.f != "drain";
    let (_, argument) = invoke.keyed();
    let invoked_key = invocation_key(op, model);
    // Two items are `[key value]` only if the invocation had that form, or if the result must be a
    // scalar. Otherwise they are a result, such as the elements of a set.
    let was_invoked_with_pair = invoked_key.is_some() && invoke.key.is_none();
    let may_be_pair = was_invoked_with_pair || (has_scalars && is_query(invoke.f));
    let (completed_key, result) =
        if may_be_pair { completion.keyed() } else { (completion.key, completion.value) };
    if let Some(completed_key) = completed_key
        && !invoked_key.is_some_and(|key| is_same_key(key, completed_key))
    {
        let (line, found) = (op.invoke_event().line, abbreviated(completed_key));
        return Some(match invoked_key.map(abbreviated) {
            Some(key) => tr!(
                "this completion has the key {found}, but its invocation on line {line} has the \
                 key {key}"
            ),
            None => tr!(
                "this completion has the key {found}, but its invocation on line {line} has no key"
            ),
        });
    }
    // Counters are left out, because an add may return the new sum.
    let is_write = !is_query(invoke.f) && (has_scalars || matches!(model, Set | GSet | Broadcast));
    if !is_write || !contradicts(argument, result) {
        return None;
    }
    // An append may return the whole string.
    if invoke.f == "append"
        && let (Some(whole), Some(suffix)) = (result.as_str(), argument.as_str())
        && whole.ends_with(suffix)
    {
        return None;
    }
    let (line, found, value) = (op.invoke_event().line, abbreviated(result), abbreviated(argument));
    Some(tr!(
        "this completion has the value {found}, but its invocation on line {line} has {value}"
    ))
}

fn has_scalar_values(model: ModelName) -> bool {
    use ModelName::{CasRegister, FifoQueue, Kv, Register, UnorderedQueue};
    matches!(model, Register | CasRegister | Kv | FifoQueue | UnorderedQueue)
}

/// Returns the key of the invocation. Models differ in which values they read as `[key value]`.
pub(super) fn invocation_key(op: Operation<'_>, model: ModelName) -> Option<Value<'_>> {
    if model == ModelName::Mutex {
        return mutex_key(op.invoke());
    }
    if has_scalar_values(model) { op.invoke().keyed().0 } else { key_and_value(op).0 }
}

fn is_same_key(key: Value<'_>, other: Value<'_>) -> bool {
    key == other || key.key_name() == other.key_name()
}

/// Returns true if `result` is another value of the same kind as `argument`. Anything else only
/// acknowledges the write.
fn contradicts(argument: Value<'_>, result: Value<'_>) -> bool {
    match (argument, result) {
        _ if argument == result || is_acknowledgement(result) => false,
        (Value::Seq(old), Value::Seq(new)) => old.zip(new).any(|(old, new)| contradicts(old, new)),
        (Value::Integer(_) | Value::Symbol(_), Value::Integer(_) | Value::Symbol(_))
        | (Value::Text(_), Value::Text(_))
        | (Value::Keyword(_), Value::Keyword(_)) => argument.canonical() != result.canonical(),
        _ => false,
    }
}

/// Returns the key and the value of a step that writes or appends.
fn written(step: Value<'_>) -> Option<(Value<'_>, Value<'_>)> {
    let Value::Seq(mut parts) = step else { return None };
    parts.next()?.as_str().filter(|f| matches!(*f, "w" | "write" | "append"))?;
    parts.next().zip(parts.next())
}

/// Returns a write of the invocation that is not among the steps of the completion.
fn missing_write<'a>(mut invoked: Items<'a>, steps: Items<'_>) -> Option<Value<'a>> {
    // The steps usually keep their order, so each search continues from the previous match.
    let mut rest = steps;
    invoked.find(|&step| {
        let Some((key, value)) = written(step) else { return false };
        let is_match = |other: Value<'_>| {
            other == step
                || written(other).is_some_and(|(other_key, other_value)| {
                    is_same_key(key, other_key)
                        && (value == Value::Nil || value.canonical() == other_value.canonical())
                })
        };
        if rest.any(is_match) {
            return false;
        }
        rest = steps;
        !rest.any(is_match)
    })
}

/// The `key` fields of transactions. The check ignores them, which is right only if transactions
/// with different fields share no object. An *object* is what a step accesses: `x` in `[w x 1]`.
#[derive(Default)]
struct TransactionKeys {
    keys: NameTable,
    objects: NameTable,
    /// For each object, the id of the key and the line of the first transaction that uses it.
    first_uses: Vec<(u32, usize)>,
}

impl TransactionKeys {
    fn add(&mut self, op: Operation<'_>) -> Result<(), String> {
        let last = op.ok().unwrap_or(op.invoke());
        let (Some(key), Value::Seq(steps)) = (op.invoke().key.or(last.key), last.value) else {
            return Ok(());
        };
        let key = self.keys.intern_key(key);
        for step in steps {
            let Value::Seq(mut parts) = step else { continue };
            let Some(object) = parts.nth(1) else { continue };
            // Ids count up from 0, so a new object's id is the next index.
            match self.first_uses.get(self.objects.intern_key(object) as usize) {
                None => self.first_uses.push((key, op.invoke_event().line)),
                Some(&(other, line)) if other != key => {
                    return Err(tr!(
                        "this transaction and the one on line {line} both use {object}, but their \
                         \"key\" fields differ; remove the field, or check each key in its own \
                         file",
                        object = abbreviated(object)
                    ));
                }
                Some(_) => {}
            }
        }
        Ok(())
    }
}
