//! Converts the operations in events into the operations of each model.

use super::interner::{Interner, keyed, spell};
use super::load::{ConvertedOp, EventPair, RawOpPair};
use super::{Datum, RawEvent, RawOp};
use crate::RegisterOp;
use crate::history::model::{
    KeyValueOp, MicroOp, MutexOp, PrefixSet, QueueOp, SetOp, TextFingerprint,
};
use std::rc::Rc;

pub(super) fn unknown(pair: &RawOpPair, known: &str) -> String {
    format!("unknown operation {:?}; this model supports {known}", pair.invoke.f)
}

pub(super) fn words(f: &str, key: Option<&Datum>, value: &str) -> String {
    [f, &key.map_or(String::new(), spell), value]
        .iter()
        .filter(|word| !word.is_empty())
        .copied()
        .collect::<Vec<_>>()
        .join(" ")
}

pub(super) fn register_op(
    pair: &RawOpPair,
    cas: bool,
    names: &mut Interner,
) -> ConvertedOp<RegisterOp> {
    let f = pair.invoke.f.as_str();
    let (key, asked) = keyed(&pair.invoke);
    let value = match (f, pair.ok()) {
        ("read", Some(ok)) => keyed(ok).1,
        _ => asked,
    };
    let what = match (f, value) {
        ("read", value) => RegisterOp::Read(names.value(value)?),
        ("write", Datum::Nil) => return Err("a write needs a value".into()),
        ("write", value) => RegisterOp::Write(names.value(value)?),
        ("cas", Datum::Seq(pair)) if cas && pair.len() == 2 => {
            RegisterOp::Cas(names.value(&pair[0])?, names.value(&pair[1])?)
        }
        ("cas", other) if cas => {
            return Err(format!("a cas needs the value [old new], found {other}"));
        }
        _ if cas => return Err(unknown(pair, "read, write, cas")),
        _ => return Err(unknown(pair, "read, write")),
    };
    let shown = if f == "read" && pair.ok().is_none() { "?".into() } else { value.to_string() };
    Ok((names.key(key), what, words(f, key, &shown)))
}

pub(super) fn txn(pair: &RawOpPair, names: &mut Interner) -> ConvertedOp<Vec<MicroOp>> {
    if !matches!(pair.invoke.f.as_str(), "txn" | "read" | "write") {
        return Err(unknown(pair, "txn"));
    }
    let value = &pair.ok().unwrap_or(&pair.invoke).value;
    let expected = || format!("expected a list of [\"r\" or \"w\", name, value], found {value}");
    let Datum::Seq(steps) = value else { return Err(expected()) };
    let mut what = Vec::new();
    for step in steps {
        let Datum::Seq(parts) = step else { return Err(expected()) };
        let [f, name, value] = parts.as_slice() else { return Err(expected()) };
        let (register, value) = (names.key(Some(name)), names.value(value)?);
        match f.as_str() {
            // What it would have read is not known if it did not return.
            Some("r" | "read") if pair.ok().is_none() => {}
            // Nor if it read nothing where there was something from the start.
            Some("r" | "read") if value == 0 && names.given.contains(&register) => {}
            Some("r" | "read") => what.push(MicroOp::Read(register, value)),
            Some("w" | "write") => what.push(MicroOp::Write(register, value)),
            _ => return Err(expected()),
        }
    }
    Ok((0, what, words(&pair.invoke.f, None, &value.to_string())))
}

pub(super) fn text(value: &Datum) -> Result<TextFingerprint, String> {
    match value {
        Datum::Nil => Ok(TextFingerprint::default()),
        other => match other.as_str() {
            Some(word) => Ok(word.into()),
            None => Err(format!("expected a string, found {other}")),
        },
    }
}

/// The maximum number of prefixes of results to store, at about 40 bytes each. Above this limit,
/// the search runs without them.
const PREFIXES_MAX: usize = 4_000_000;

/// Returns the prefixes of the results of all gets, or `None` if there are too many.
pub(super) fn answers(pairs: &[EventPair<'_>]) -> Option<Rc<PrefixSet>> {
    let gets: Vec<RawOp> = pairs.iter().filter_map(EventPair::ok).map(RawEvent::op).collect();
    let texts = gets.iter().filter(|said| said.f == "get").filter_map(|get| keyed(get).1.as_str());
    PrefixSet::from_texts(texts, PREFIXES_MAX).map(Rc::new)
}

pub(super) fn kv_op(pair: &RawOpPair, names: &mut Interner) -> ConvertedOp<KeyValueOp> {
    let f = pair.invoke.f.as_str();
    let (key, asked) = keyed(&pair.invoke);
    let value = match (f, pair.ok()) {
        ("get", Some(ok)) => keyed(ok).1,
        _ => asked,
    };
    let what = match f {
        "get" => KeyValueOp::Get(text(value)?),
        "put" => KeyValueOp::Put(text(value)?),
        "append" => KeyValueOp::Append(text(value)?),
        _ => return Err(unknown(pair, "get, put, append")),
    };
    let shown = if f == "get" && pair.ok().is_none() { "?".into() } else { value.to_string() };
    Ok((names.key(key), what, words(f, key, &shown)))
}

pub(super) fn mutex_op(pair: &RawOpPair, names: &mut Interner) -> ConvertedOp<MutexOp> {
    let f = pair.invoke.f.as_str();
    let what = match f {
        "acquire" => MutexOp::Acquire,
        "release" => MutexOp::Release,
        _ => return Err(unknown(pair, "acquire, release")),
    };
    let key = pair.invoke.key.as_ref();
    Ok((names.key(key), what, words(f, key, "")))
}

pub(super) fn held(init: &Datum) -> Result<bool, String> {
    match init.as_str() {
        None if *init == Datum::Nil => Ok(false),
        Some("free" | "unlocked" | "false") => Ok(false),
        Some("held" | "locked" | "true") => Ok(true),
        _ => Err(format!("expected free or held, found {init}")),
    }
}

pub(super) fn queue_op(pair: &RawOpPair, names: &mut Interner) -> ConvertedOp<QueueOp> {
    let f = pair.invoke.f.as_str();
    let (key, asked) = keyed(&pair.invoke);
    let value = match (f, pair.ok()) {
        ("dequeue", Some(ok)) => keyed(ok).1,
        _ => asked,
    };
    let what = match (f, value) {
        ("enqueue", Datum::Nil) => return Err("an enqueue needs a value".into()),
        ("enqueue", value) => QueueOp::Enqueue(names.value(value)?),
        ("dequeue", value) => QueueOp::Dequeue(names.value(value)?),
        _ => return Err(unknown(pair, "enqueue, dequeue")),
    };
    let shown = if f == "dequeue" && pair.ok().is_none() { "?".into() } else { value.to_string() };
    Ok((names.key(key), what, words(f, key, &shown)))
}

pub(super) fn set_op(pair: &RawOpPair, names: &mut Interner) -> ConvertedOp<SetOp> {
    let f = pair.invoke.f.as_str();
    let (key, asked) = (pair.invoke.key.as_ref(), &pair.invoke.value);
    match (f, pair.ok().map(|ok| &ok.value)) {
        ("add", _) => {
            let what = SetOp::Add(names.value(asked)?);
            Ok((names.key(key), what, words(f, key, &asked.to_string())))
        }
        ("read", None) => Ok((names.key(key), SetOp::Read(Vec::new()), words(f, key, "?"))),
        ("read", Some(found)) => {
            let (Datum::Seq(items) | Datum::Set(items)) = found else {
                return Err(format!("expected the elements that the read returned, found {found}"));
            };
            let mut elements =
                items.iter().map(|item| names.value(item)).collect::<Result<Vec<_>, _>>()?;
            elements.sort_unstable();
            Ok((names.key(key), SetOp::Read(elements), words(f, key, &found.to_string())))
        }
        _ => Err(unknown(pair, "add, read")),
    }
}
