//! Turns the interpreter's errors into plain sentences, with advice for habits from other
//! languages.

use super::sizes;
use crate::limits;
use i18n::{tr, translate};
use rhai::{Dynamic, EvalAltResult, ParseError, ParseErrorType, Position};
use serde::Serialize;

/// Text that JavaScript or Python would accept, and the advice for a failing line that contains it.
const FOREIGN_SYNTAX: [(&str, &str); 16] = [
    ("function ", tr!(const "Define a function with fn, not function.")),
    ("def ", tr!(const "Define a function with fn, and put its body in braces.")),
    ("var ", tr!(const "Declare a variable with let, not var.")),
    ("===", tr!(const "Compare with ==, not ===.")),
    ("!==", tr!(const "Compare with !=, not !==.")),
    ("++", tr!(const "Write += 1 in place of ++.")),
    ("=>", tr!(const "Write a function as |x| x + 1. Only switch uses =>.")),
    ("null", tr!(const "Write () for a missing value.")),
    ("undefined", tr!(const "Write () for a missing value.")),
    ("None", tr!(const "Write () for a missing value.")),
    ("True", tr!(const "Write true and false in lower case.")),
    ("False", tr!(const "Write true and false in lower case.")),
    ("self.", tr!(const "A node's state is called this, not self.")),
    ("elif", tr!(const "Write else if, not elif.")),
    (" and ", tr!(const "Write && in place of and.")),
    (" or ", tr!(const "Write || in place of or.")),
];

/// A mistake in a script, or a limit that it has exceeded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, thiserror::Error)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[error("line {line}: {message}")]
pub struct ScriptError {
    /// The line, counted from 1.
    pub line: u32,
    /// The reason, and any advice.
    pub message: String,
    #[serde(skip)]
    pub(crate) kind: ErrorKind,
}

/// The kind of an error. It decides whether the length of a run can be to blame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ErrorKind {
    /// A mistake, which does not depend on the length of the run.
    Mistake,
    /// A number, a timer's duration or a state has grown beyond its limit.
    Growth,
    /// Too many messages are in flight.
    Flood,
}

/// The number of items from which a state is large enough to exhaust a handler's operations.
const LARGE_STATE: usize = 100;

impl ErrorKind {
    /// Classifies the error of a handler whose state has `state_size` items.
    pub(super) fn of(error: &EvalAltResult, state_size: usize) -> Self {
        let is_growth = match error.unwrap_inner() {
            EvalAltResult::ErrorTooManyOperations(_) | EvalAltResult::ErrorTerminated(..) => {
                state_size >= LARGE_STATE
            }
            EvalAltResult::ErrorDataTooLarge(..) => true,
            // The interpreter has no separate error for an overflow.
            EvalAltResult::ErrorArithmetic(text, _) => text.contains("overflow"),
            EvalAltResult::ErrorRuntime(value, _) => {
                InvalidDuration::thrown(value).is_some_and(|duration| duration.0 > 0)
            }
            _ => false,
        };
        if is_growth { Self::Growth } else { Self::Mistake }
    }
}

/// The error of `set_timer`, with the milliseconds that it has refused.
#[derive(Clone, Copy)]
pub struct InvalidDuration(pub i64);

impl InvalidDuration {
    fn thrown(value: &Dynamic) -> Option<Self> {
        value.clone().try_cast()
    }
}

impl From<InvalidDuration> for Box<EvalAltResult> {
    fn from(duration: InvalidDuration) -> Self {
        EvalAltResult::ErrorRuntime(Dynamic::from(duration), Position::NONE).into()
    }
}

impl ScriptError {
    pub(crate) fn new(line: u32, message: impl Into<String>) -> Self {
        Self { line, message: message.into(), kind: ErrorKind::Mistake }
    }

    pub(crate) fn of(self, kind: ErrorKind) -> Self {
        Self { kind, ..self }
    }

    /// Prefixes the message with advice if the failing line uses the syntax of another language.
    fn with_advice(mut self, source: &str) -> Self {
        let line = source.lines().nth(self.line as usize - 1).unwrap_or_default();
        let code = line.split("//").next().unwrap_or_default().trim();
        // A bare map is `{ name: ...` without the `#` that Rhai requires before the brace.
        let is_bare_map = code.match_indices('{').any(|(offset, _)| {
            let field = code[offset + 1..].split_once(':').map(|(name, _)| name.trim());
            let is_name = |name: &str| name.chars().all(|c| c.is_alphanumeric() || c == '_');
            !code[..offset].ends_with('#') && field.is_some_and(is_name)
        });
        let advice = match FOREIGN_SYNTAX.iter().find(|(text, _)| code.contains(text)) {
            Some((_, advice)) => translate(advice).to_owned(),
            None if code.contains("for (") => {
                let (range, array) = ("for i in 0..3 { }", "for item in array { }");
                tr!("Write a loop as {range}, or {array}.")
            }
            None if code.contains(" ? ") => {
                let (valid, invalid) = ("if test { a } else { b }", "test ? a : b");
                tr!("Write {valid} in place of {invalid}.")
            }
            None if code.contains("Math.") => {
                tr!("Call max(a, b) and min(a, b) without Math.").to_owned()
            }
            None if is_bare_map => {
                tr!("Write a map as {map}, with a # before the brace.", map = "#{ name: value }")
            }
            None if code.starts_with("# ") => tr!("Start a comment with //.").to_owned(),
            None if code.contains('\'') => tr!("Put a text in double quotes.").to_owned(),
            None => return self,
        };
        // The interpreter has its own advice about JavaScript, which would only repeat ours.
        let reason = self.message.split(" This is not JavaScript").next().unwrap_or_default();
        self.message = format!("{advice} {reason}");
        self
    }
}

fn line(position: Position, fallback: u32) -> u32 {
    position.line().map_or(fallback, |line| line as u32)
}

/// Ends a text of the interpreter or of the script with a full stop.
fn sentence(text: &str) -> String {
    format!("{}.", text.trim_end_matches(['.', '?']))
}

fn unknown_variable(name: &str) -> String {
    tr!("The variable {name} is not defined here. A function sees only its own variables, so keep \
         lasting values in the state, as this.{name}.")
}

/// Describes a syntax error.
pub fn from_parse_error(error: &ParseError, source: &str) -> ScriptError {
    let message = match error.err_type() {
        ParseErrorType::VariableUndefined(name) => unknown_variable(name),
        ParseErrorType::ExprTooDeep => {
            tr!(
                "The code is nested beyond the limit of {limit} levels. A pair of parentheses or \
                 a block takes two or three levels. Move a part into a variable or a function.",
                limit = limits::EXPRESSION_DEPTH
            )
        }
        other => sentence(&other.to_string()),
    };
    let last = source.lines().count().max(1) as u32;
    ScriptError::new(line(error.position(), last).min(last), message).with_advice(source)
}

/// Describes an error in a call of the function that starts at the line `function_line`.
pub fn from_call_error(error: &EvalAltResult, function_line: u32, source: &str) -> ScriptError {
    let error_line = line(error.position(), function_line);
    let message = match error {
        EvalAltResult::ErrorInFunctionCall(_, _, inner, _) => {
            return from_call_error(inner, error_line, source);
        }
        EvalAltResult::ErrorTooManyOperations(_) | EvalAltResult::ErrorTerminated(..) => tr!(
            "One handler exceeds the limit of {limit} operations. Does a loop never end?",
            limit = limits::OPERATIONS
        ),
        EvalAltResult::ErrorStackOverflow(_) => {
            tr!("Calls are nested beyond the limit of {limit} levels.", limit = limits::CALL_DEPTH)
        }
        EvalAltResult::ErrorDataTooLarge(subject, _) if subject == sizes::TEXT => tr!(
            "A text has grown beyond the limit of {limit} bytes. All texts inside one array or \
             map, such as the node's state, count together.",
            limit = limits::ITEMS
        ),
        EvalAltResult::ErrorDataTooLarge(subject, _) if subject == sizes::NESTING => tr!(
            "Arrays and maps are nested beyond the limit of {limit} levels.",
            limit = limits::VARIABLE_DEPTH
        ),
        EvalAltResult::ErrorDataTooLarge(..) => {
            tr!(
                "An array or map has grown beyond the limit of {limit} items.",
                limit = limits::ITEMS
            )
        }
        EvalAltResult::ErrorRuntime(value, _) => match InvalidDuration::thrown(value) {
            Some(InvalidDuration(ms)) => {
                tr!("A timer lasts from 1 to {limit} ms, not {ms}.", limit = limits::TIMER_MS)
            }
            None => sentence(&value.to_string()),
        },
        EvalAltResult::ErrorVariableNotFound(name, _) => unknown_variable(name),
        EvalAltResult::ErrorUnboundThis(_) => {
            tr!("This function has no this. Call it as this.name(), which passes the node's state.")
                .to_owned()
        }
        EvalAltResult::ErrorFunctionNotFound(call, _) => {
            let mut message = tr!("No function or operator matches {call}.");
            if call.contains("()") {
                message = format!("{message} {}", tr!("A missing field gives ()."));
            }
            return ScriptError::new(error_line, message).with_advice(source);
        }
        EvalAltResult::ErrorMismatchDataType(expected, found, _) if expected == "string" => {
            tr!("A map's key must be a text, but its type is {found}. Use key.to_string().")
        }
        EvalAltResult::ErrorDotExpr(text, _) if text.contains("length") => {
            tr!("Write len() in place of length.").to_owned()
        }
        EvalAltResult::ErrorDotExpr(text, _) if text.contains("'()'") => {
            tr!("This line reads a field of (), which is the value of a missing field.").to_owned()
        }
        // The interpreter's text ends with the position, which `ScriptError` reports separately.
        other => sentence(other.to_string().split(" (line ").next().unwrap_or_default()),
    };
    ScriptError::new(error_line, message)
}
