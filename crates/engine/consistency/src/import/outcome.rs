//! Interprets the result in the `ok` event of an update.
//!
//! Many clients log every call that returned as `ok`, and put its success in the value. A `cas`, an
//! `acquire` or a `release` is *conditional*: it may be refused, and then has no effect.

use super::workload::abbreviated;
use super::{CheckOptions, Operation, RawOp, Setting, Value};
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
    if let (None, (Some(key), _), Value::Seq(mut items)) = (invoke.key, invoke.keyed(), result)
        && items.next().is_some_and(|repeated| repeated.key_name() == key.key_name())
    {
        match items.exactly() {
            Some([value]) => result = value,
            None if invoke.flat_cas().is_some() => result = Value::Seq(items),
            None => {}
        }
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

/// Returns true if a conditional operation reports that it had no effect. `refusal` is the result
/// that the user has named for this.
pub(super) fn is_refused(
    invoke: RawOp<'_>,
    completion: RawOp<'_>,
    refusal: Option<Value<'_>>,
) -> bool {
    let result = result(invoke, completion);
    is_among(result, &REFUSALS) || refusal.is_some_and(|it| it.canonical() == result.canonical())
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

/// Returns true if the completion of a conditional operation repeats an argument, and so has no
/// result of its own.
fn is_echo(invoke: RawOp<'_>, completion: RawOp<'_>) -> bool {
    let is_pair = matches!(result(invoke, completion), Value::Seq(items) if items.len() == 2);
    completion.value == invoke.value || (invoke.f == "cas" && is_pair)
}

/// Fails if the result of a conditional operation could mean success or refusal, as 0 can. Once the
/// user has named the result of a refusal, every other result means success.
pub(super) fn require_familiar(
    op: Operation<'_>,
    options: &CheckOptions<'_>,
) -> Result<(), String> {
    let Some(ok) = op.ok().filter(|_| options.refusal.is_none()) else { return Ok(()) };
    let result = result(op.invoke(), ok);
    if result == Value::Nil || is_acknowledgement(result) || is_echo(op.invoke(), ok) {
        return Ok(());
    }
    Err(tr!(
        "this {f} returns {result}, which could mean success or refusal; give the result of a \
         refused {f} with {refusal}, or use {none} if every ok is a success",
        f = op.f(),
        result = abbreviated(result),
        refusal = options.interface.name(Setting::Refusal),
        none = options.interface.choice(Setting::Refusal, "false")
    ))
}
