//! Refuses a history whose keys are unclear, because operations on different objects would
//! contradict each other if they were checked as one object.
//!
//! A *candidate* is an unused field or column that is named like a key.

use super::completion::invocation_key;
use super::log::NIL_POSITION;
use super::pairing::error_at;
use super::workload::abbreviated;
use super::{
    CheckOptions, EventLog, EventType, ModelName, Operation, Operations, ParseError, Setting, Value,
};
use i18n::tr;
use input::quote;
use std::collections::{BTreeMap, BTreeSet};

/// The names of candidates. Each may also end in `id` or `name`, as in `register_id`.
const NOUNS: &str = "k register reg object obj variable var lock mutex queue set counter item \
                     row record document doc entity resource account path cell slot";

/// The candidates that only number the operations, unless one of their values repeats.
const COUNTERS: [&str; 4] = ["id", "row", "record", "counter"];

/// The number of a candidate's distinct values that are remembered.
const VALUES_MAX: usize = 10_000;

/// Returns true if a field is named like a key.
pub(super) fn is_candidate(name: &str) -> bool {
    // These fields are in most of Jepsen's events, so they must cost little.
    if matches!(name, "node" | "error" | "exception") || name.starts_with("time") {
        return false;
    }
    let name = name.trim_start_matches(':').to_ascii_lowercase();
    let noun = name.strip_suffix("id").or(name.strip_suffix("name")).unwrap_or(&name);
    let noun = noun.trim_end_matches(['_', '-', ' ']);
    name == "id" || noun.ends_with("key") || NOUNS.split(' ').any(|known| known == noun)
}

/// The values of the candidates in the invocations so far.
#[derive(Default)]
pub(super) struct Candidates(BTreeMap<String, Values>);

#[derive(Default)]
struct Values {
    distinct: BTreeSet<String>,
    has_repeat: bool,
}

impl Candidates {
    /// Records the value of a candidate in the log's last event. The first candidate that names
    /// several objects becomes the log's [`EventLog::likely_key`].
    pub(super) fn record(&mut self, log: &mut EventLog, name: &str, value: &str) {
        let is_invocation = log.last().is_some_and(|event| event.kind == EventType::Invoke);
        if !is_invocation || value.is_empty() || log.likely_key.is_some() {
            return;
        }
        let values = self.0.entry(name.to_owned()).or_default();
        values.has_repeat |= values.distinct.contains(value);
        if values.distinct.len() < VALUES_MAX {
            values.distinct.insert(value.to_owned());
        }
        let may_count = COUNTERS.iter().any(|counter| counter.eq_ignore_ascii_case(name));
        if values.distinct.len() > 1 && (values.has_repeat || !may_count) {
            log.likely_key = log.last().map(|event| (name.to_owned(), event.line));
        }
    }
}

/// Makes the value of each `acquire` and `release` its key.
pub(super) fn name_locks_by_value(log: &mut EventLog) {
    // The position of the name of the lock that each process has asked for.
    let mut locks = BTreeMap::new();
    for index in 0..log.len() {
        let mut event = log[index];
        if !matches!(log.f(&event), "acquire" | "release") {
            continue;
        }
        if event.kind == EventType::Invoke {
            locks.insert(event.process, event.value);
        }
        event.key = locks.get(&event.process).copied().unwrap_or(NIL_POSITION);
        if log.value(event.value) == log.value(event.key) {
            event.value = NIL_POSITION;
        }
        log.events[index] = event;
    }
}

/// Fails if the chosen key field is missing, or if the keys may be in a place that the check ignores.
pub(super) fn require_clear(
    operations: &Operations,
    model: ModelName,
    options: &CheckOptions<'_>,
) -> Result<(), ParseError> {
    use ModelName::{Bank, BankOverdraft, CasRegister, MultiRegister, Mutex, UniqueIds};
    let Some(first) = operations.events().first() else { return Ok(()) };
    let choice = |field| options.interface.choice(Setting::Key, field);
    if model == CasRegister {
        require_uniform_cas(operations)?;
    }
    let needs_no_key =
        model.has_levels() || matches!(model, MultiRegister | Bank | BankOverdraft | UniqueIds);
    match options.key {
        Some("none") => Ok(()),
        Some(_) if operations.iter().any(|op| op.invoke().key.is_some()) => Ok(()),
        Some(field) => {
            let message = tr!(
                "no operation has a key where {choice} expects one",
                choice = choice(&quote(field))
            );
            Err(error_at(first, message))
        }
        None if needs_no_key || operations.iter().any(|op| invocation_key(op, model).is_some()) => {
            Ok(())
        }
        None if let Some((field, line)) = &operations.events().likely_key => {
            let message = tr!(
                "the history has no \"key\", but \"{field}\" looks like one; use {chosen} if it \
                 names different objects, or {none} if there is only one object",
                field = quote(field),
                chosen = choice(&quote(field)),
                none = choice("none")
            );
            Err(ParseError { line: *line, column: 1, message })
        }
        None if model == Mutex
            && let Some(op) = second_lock(operations) =>
        {
            let message = tr!(
                "the values of acquire, such as {value}, may name different locks; use {chosen} \
                 if they do, or {none} if there is only one lock",
                value = abbreviated(op.invoke().value),
                chosen = choice("value"),
                none = choice("none")
            );
            Err(error_at(op.invoke_event(), message))
        }
        None => Ok(()),
    }
}

/// Returns the first `acquire` whose value differs from an earlier one. Values that name locks are
/// repeated by the releases, so any other value of a release rules that meaning out.
fn second_lock(operations: &Operations) -> Option<Operation<'_>> {
    let (mut names, mut second) = (BTreeSet::new(), None);
    let valued = || operations.iter().filter(|op| op.invoke().value != Value::Nil);
    for op in valued().filter(|op| op.f() == "acquire") {
        names.insert(op.invoke().value.key_name());
        second = second.or((names.len() > 1).then_some(op));
    }
    second.filter(|_| valued().all(|op| names.contains(&op.invoke().value.key_name())))
}

/// Fails if a `cas` has a key although no read or write has one, or the other way round.
fn require_uniform_cas(operations: &Operations) -> Result<(), ParseError> {
    let has_key = |op: &Operation<'_>| op.invoke().keyed().0.is_some();
    let others = || operations.iter().filter(|op| op.f() != "cas");
    let Some(are_keyed) = others().next().as_ref().map(has_key) else { return Ok(()) };
    let odd = operations.iter().find(|op| op.f() == "cas" && has_key(op) != are_keyed);
    let Some(op) = odd.filter(|_| others().all(|op| has_key(&op) == are_keyed)) else {
        return Ok(());
    };
    let found = abbreviated(op.invoke().value);
    let message = match are_keyed {
        true => {
            tr!("the reads and writes have keys, so a cas needs one too, as in [key [old new]] or \
             [key old new]; found {found}")
        }
        false => {
            tr!("the reads and writes have no key, so a cas needs the value [old new] and no key; \
             found {found}")
        }
    };
    Err(error_at(op.invoke_event(), message))
}
