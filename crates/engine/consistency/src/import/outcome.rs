//! Interprets the result in the `ok` event of an update.
//!
//! Many clients log every call that returned as `ok`, and put its success in the value. A `cas`, an
//! `acquire` or a `release` is *conditional*: it may be refused, and then has no effect.

use super::ops::mutex_key;
use super::workload::abbreviated;
use super::{Operation, RawOp, Value};
use crate::OpStatus;
use i18n::tr;

const ACKNOWLEDGEMENTS: [&str; 6] = ["", "ok", "true", "done", "success", "written"];

/// The results by which a conditional operation reports that it had no effect.
const REFUSALS: [&str; 3] = ["false", "fail", "failed"];

/// The other results that deny success. They leave open whether the operation took effect.
const ERRORS: [&str; 15] = [
    "error",
    "err",
    "failure",
    "exception",
    "timeout",
    "timed-out",
    "timed_out",
    "timed out",
    "unknown",
    "info",
    "aborted",
    "refused",
    "rejected",
    "denied",
    "conflict",
];

fn is_among(value: Value<'_>, words: &[&str]) -> bool {
    value.as_str().is_some_and(|word| words.iter().any(|known| known.eq_ignore_ascii_case(word)))
}

/// Returns true for a result that only confirms success.
pub(super) fn is_acknowledgement(result: Value<'_>) -> bool {
    is_among(result, &ACKNOWLEDGEMENTS)
}

pub(super) fn is_conditional(f: &str) -> bool {
    matches!(f, "cas" | "acquire" | "release")
}

/// Returns the result of an update, without a repeated key or the repeated `[old new]` of a `cas`.
pub(super) fn result<'a>(invoke: RawOp<'_>, completion: RawOp<'a>) -> Value<'a> {
    let mut result = completion.value;
    if let (None, (Some(key), _), Value::Seq(items)) = (invoke.key, invoke.keyed(), result)
        && let Some([repeated, value]) = items.exactly()
        && repeated.key_name() == key.key_name()
    {
        result = value;
    }
    match result {
        Value::Seq(items)
            if invoke.f == "cas"
                && let Some([_, _, flag]) = items.exactly() =>
        {
            flag
        }
        result => result,
    }
}

/// Returns true if a conditional operation reports that it had no effect.
pub(super) fn is_refused(invoke: RawOp<'_>, completion: RawOp<'_>) -> bool {
    is_among(result(invoke, completion), &REFUSALS)
}

/// Fails if the result of a successful update denies its success. For an unconditional update, even
/// `false` is ambiguous: an add may return it because the element was already present.
pub(super) fn require_success(op: Operation<'_>) -> Result<(), String> {
    let Some(ok) = op.ok() else { return Ok(()) };
    let (result, argument) = (result(op.invoke(), ok), op.invoke().keyed().1);
    // A write may repeat its value, and an append may return the whole string.
    let repeats_argument = result.as_str().zip(argument.as_str()).is_some_and(|(whole, part)| {
        whole == part || (op.f() == "append" && whole.ends_with(part))
    });
    if repeats_argument || !(is_among(result, &REFUSALS) || is_among(result, &ERRORS)) {
        return Ok(());
    }
    Err(tr!(
        "the {f} on line {line} ends in ok, but returns {result}; use the type fail if it had no \
         effect, or info if its outcome is unknown",
        f = op.f(),
        line = op.invoke_event().line
    ))
}

/// The conditional operations whose values the check had to interpret or ignore.
#[derive(Default)]
pub(super) struct Assumptions {
    refusals: Occurrences,
    unknown_results: Occurrences,
    lock_values: Occurrences,
}

#[derive(Default)]
struct Occurrences {
    count: usize,
    /// The line and the value of the first occurrence.
    first: Option<(usize, String)>,
}

impl Occurrences {
    fn add(&mut self, line: usize, value: Value<'_>) {
        self.count += 1;
        self.first.get_or_insert_with(|| (line, abbreviated(value)));
    }
}

impl Assumptions {
    /// Records the assumptions about a conditional operation, whose `ok` event is `completion`.
    pub(super) fn add(&mut self, op: Operation<'_>, completion: RawOp<'_>, line: usize) {
        let invoke = op.invoke();
        let result = result(invoke, completion);
        let is_pair = matches!(result, Value::Seq(items) if items.count() == 2);
        let is_echo = completion.value == invoke.value || (invoke.f == "cas" && is_pair);
        if op.status() == OpStatus::Failed {
            self.refusals.add(line, result);
        } else if !is_echo && result != Value::Nil && !is_acknowledgement(result) {
            self.unknown_results.add(line, result);
        }
        let names_lock = invoke.key.is_none() && mutex_key(invoke).is_some();
        if invoke.f != "cas" && invoke.value != Value::Nil && !names_lock {
            self.lock_values.add(op.invoke_event().line, invoke.value);
        }
    }

    /// Returns the notes for the user.
    pub(super) fn notes(self) -> Vec<String> {
        let mut notes = Vec::new();
        if let Occurrences { count, first: Some((line, value)) } = self.refusals {
            notes.push(tr!(
                "operations that returned a refusal, such as {value} on line {line}, count as \
                 failed ({count} in all); the check does not test whether a refusal was \
                 justified"
            ));
        }
        if let Occurrences { count, first: Some((line, value)) } = self.unknown_results {
            notes.push(tr!(
                "operations that returned an unfamiliar result, such as {value} on line {line}, \
                 count as successful ({count} in all); a refused operation must end in fail or \
                 return false"
            ));
        }
        if let Some((line, value)) = self.lock_values.first {
            notes.push(tr!(
                "the values of acquire and release, such as {value} on line {line}, were ignored; \
                 if they name different locks, put each name in the field key"
            ));
        }
        notes
    }
}
