//! Refuses a completion that contradicts its invocation, because either event could be the true one.

use super::interner::NameTable;
use super::loader::Loader;
use super::ops::{is_query, mutex_key};
use super::pairing::at;
use super::workload::{key_and_value, shown};
use super::{EventType, Items, LoadError, ModelName, Operation, RawOp, Value};

/// Compares each completion with its invocation.
pub(super) fn check(loader: &mut Loader<'_, '_>, model: ModelName) -> Result<(), LoadError> {
    let events = loader.operations.events();
    let is_transactional = model.has_levels() || model == ModelName::MultiRegister;
    let mut scopes = Scopes::default();
    for op in loader.operations.iter() {
        loader.watch.tick(2 + op.result_size() / 16)?;
        if is_transactional {
            scopes.add(op).map_err(|message| at(op.invoke_event(), message))?;
        }
        let Some(end) = op.end_event() else { continue };
        let (invoke, mut done) = (op.invoke(), events.op(end));
        if end.kind != EventType::Ok {
            // The value of such an event often describes an error.
            done.value = Value::Nil;
        }
        // This compares the packed bytes of collections.
        if invoke.key == done.key && invoke.value == done.value {
            continue;
        }
        let difference = match (invoke.value, done.value) {
            (Value::Seq(invoked), Value::Seq(steps)) if is_transactional => {
                missing_write(invoked, steps).map(|step| ("lacks a step".to_owned(), shown(step)))
            }
            _ if is_transactional => None,
            _ => difference(op, done, model),
        };
        if let Some((found, invoked)) = difference {
            let line = op.invoke_event().line;
            let message =
                format!("this completion {found}, but its invocation on line {line} has {invoked}");
            return Err(at(end, message).into());
        }
    }
    Ok(())
}

/// Returns descriptions of the completion and of the invocation, if their keys or values differ.
fn difference(op: Operation<'_>, done: RawOp<'_>, model: ModelName) -> Option<(String, String)> {
    use ModelName::{Broadcast, CasRegister, FifoQueue, GSet, Kv, Mutex, Register, Set};
    let invoke = op.invoke();
    let has_scalars = matches!(model, Register | CasRegister | Kv | FifoQueue);
    let key = match model {
        _ if has_scalars => invoke.keyed().0,
        Mutex => mutex_key(invoke),
        _ => key_and_value(op).0,
    };
    // Otherwise, two items are a result, such as the elements of a set.
    let may_be_pair = key.is_some() && invoke.key.is_none() || has_scalars && is_query(invoke.f);
    let (other, result) = if may_be_pair { done.keyed() } else { (done.key, done.value) };
    if let Some(other) = other
        && !key.is_some_and(|key| is_same_key(key, other))
    {
        let invoked = key.map_or("no key".to_owned(), |key| format!("the key {}", shown(key)));
        return Some((format!("has the key {}", shown(other)), invoked));
    }
    // An add to a counter may return the new sum, and an append may return the whole string.
    let is_write = !is_query(invoke.f) && (has_scalars || matches!(model, Set | GSet | Broadcast));
    let argument = invoke.keyed().1;
    let is_whole = |(whole, part): (&str, &str)| invoke.f == "append" && whole.ends_with(part);
    (is_write && contradicts(argument, result))
        .then(|| (format!("has the value {}", shown(result)), shown(argument)))
        .filter(|_| !result.as_str().zip(argument.as_str()).is_some_and(is_whole))
}

fn is_same_key(key: Value<'_>, other: Value<'_>) -> bool {
    key == other || key.key_name() == other.key_name()
}

/// Returns true if `result` is another value of the same kind as `argument`. Anything else only
/// acknowledges the write.
fn contradicts(argument: Value<'_>, result: Value<'_>) -> bool {
    const ACKNOWLEDGEMENTS: [&str; 6] = ["", "ok", "true", "done", "success", "written"];
    let is_acknowledgement =
        |word: &str| ACKNOWLEDGEMENTS.iter().any(|known| known.eq_ignore_ascii_case(word));
    match (argument, result) {
        _ if argument == result || result.as_str().is_some_and(is_acknowledgement) => false,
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
                || written(other).is_some_and(|(other_key, other)| {
                    is_same_key(key, other_key)
                        && (value == Value::Nil || value.canonical() == other.canonical())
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
/// with different fields share no object.
#[derive(Default)]
struct Scopes {
    keys: NameTable,
    objects: NameTable,
    /// For each object, the key and the line of the first transaction that uses it.
    first: Vec<(u32, usize)>,
}

impl Scopes {
    fn add(&mut self, op: Operation<'_>) -> Result<(), String> {
        let last = op.ok().unwrap_or(op.invoke());
        let (Some(key), Value::Seq(steps)) = (op.invoke().key.or(last.key), last.value) else {
            return Ok(());
        };
        let key = self.keys.key(key);
        for step in steps {
            let Value::Seq(mut parts) = step else { continue };
            let Some(object) = parts.nth(1) else { continue };
            match self.first.get(self.objects.key(object) as usize) {
                None => self.first.push((key, op.invoke_event().line)),
                Some(&(other, line)) if other != key => {
                    return Err(format!(
                        "this transaction and the one on line {line} both use {}, but their \
                         \"key\" fields differ; remove the field, or check each key in its own file",
                        shown(object)
                    ));
                }
                Some(_) => {}
            }
        }
        Ok(())
    }
}
