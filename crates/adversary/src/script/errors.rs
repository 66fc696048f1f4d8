//! Turns the interpreter's errors into plain sentences, with advice for habits from other
//! languages.

use super::sizes;
use crate::limits;
use rhai::{EvalAltResult, ParseError, ParseErrorType, Position};
use serde::Serialize;

/// Text that JavaScript or Python would accept, and the advice for a failing line that contains it.
const FOREIGN_SYNTAX: [(&str, &str); 19] = [
    ("function ", "Define a function with fn, not function."),
    ("def ", "Define a function with fn, and put its body in braces."),
    ("var ", "Declare a variable with let, not var."),
    ("===", "Compare with ==, not ===."),
    ("!==", "Compare with !=, not !==."),
    ("++", "Write += 1 in place of ++."),
    ("=>", "Write a function as |x| x + 1. Only switch uses =>."),
    ("null", "Write () for a missing value."),
    ("undefined", "Write () for a missing value."),
    ("None", "Write () for a missing value."),
    ("True", "Write true and false in lower case."),
    ("False", "Write true and false in lower case."),
    ("self.", "A node's state is called this, not self."),
    ("elif", "Write else if, not elif."),
    (" and ", "Write && in place of and."),
    (" or ", "Write || in place of or."),
    ("for (", "Write a loop as for i in 0..3 { }, or for item in array { }."),
    (" ? ", "Write if test { a } else { b } in place of test ? a : b."),
    ("Math.", "Call max(a, b) and min(a, b) without Math."),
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
}

impl ScriptError {
    pub(crate) fn new(line: u32, message: impl Into<String>) -> Self {
        Self { line, message: message.into() }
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
        let syntax_advice =
            FOREIGN_SYNTAX.iter().find(|(text, _)| code.contains(text)).map(|(_, advice)| *advice);
        let advice = syntax_advice
            .or(is_bare_map
                .then_some("Write a map as #{ name: value }, with a # before the brace."))
            .or(code.starts_with("# ").then_some("Start a comment with //."))
            .or(code.contains('\'').then_some("Put a text in double quotes."));
        if let Some(advice) = advice {
            // The interpreter has its own advice about JavaScript, which would only repeat ours.
            let reason = self.message.split(" This is not JavaScript").next().unwrap_or_default();
            self.message = format!("{advice} {reason}");
        }
        self
    }
}

fn line(position: Position, fallback: u32) -> u32 {
    position.line().map_or(fallback, |line| line as u32)
}

fn sentence(text: &str) -> String {
    format!("{}.", text.trim_end_matches(['.', '?']))
}

fn unknown_variable(name: &str) -> String {
    format!(
        "The variable {name} is not defined here. A function sees only its own variables, so keep \
         lasting values in the state, as this.{name}."
    )
}

/// Describes a syntax error.
pub fn from_parse_error(error: &ParseError, source: &str) -> ScriptError {
    let message = match error.err_type() {
        ParseErrorType::VariableUndefined(name) => unknown_variable(name),
        ParseErrorType::ExprTooDeep => {
            format!(
                "The code is nested beyond the limit of {} levels. A pair of parentheses or a \
                 block takes two or three levels. Move a part into a variable or a function.",
                limits::EXPRESSION_DEPTH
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
        EvalAltResult::ErrorTooManyOperations(_) | EvalAltResult::ErrorTerminated(..) => format!(
            "One handler exceeds the limit of {} operations. Does a loop never end?",
            limits::OPERATIONS
        ),
        EvalAltResult::ErrorStackOverflow(_) => {
            format!("Calls are nested beyond the limit of {} levels.", limits::CALL_DEPTH)
        }
        EvalAltResult::ErrorDataTooLarge(subject, _) if subject == sizes::TEXT => format!(
            "A text has grown beyond the limit of {} bytes. All texts inside one array or map, \
             such as the node's state, count together.",
            limits::ITEMS
        ),
        EvalAltResult::ErrorDataTooLarge(subject, _) if subject == sizes::NESTING => format!(
            "Arrays and maps are nested beyond the limit of {} levels.",
            limits::VARIABLE_DEPTH
        ),
        EvalAltResult::ErrorDataTooLarge(..) => {
            format!("An array or map has grown beyond the limit of {} items.", limits::ITEMS)
        }
        EvalAltResult::ErrorRuntime(text, _) => sentence(&text.to_string()),
        EvalAltResult::ErrorVariableNotFound(name, _) => unknown_variable(name),
        EvalAltResult::ErrorUnboundThis(_) => {
            "This function has no this. Call it as this.name(), which passes the node's state."
                .to_owned()
        }
        EvalAltResult::ErrorFunctionNotFound(call, _) => {
            let hint = if call.contains("()") { " A missing field gives ()." } else { "" };
            let message = format!("No function or operator matches {call}.{hint}");
            return ScriptError::new(error_line, message).with_advice(source);
        }
        EvalAltResult::ErrorMismatchDataType(expected, found, _) if expected == "string" => {
            format!("A map's key must be a text, but its type is {found}. Use key.to_string().")
        }
        EvalAltResult::ErrorDotExpr(text, _) if text.contains("length") => {
            "Write len() in place of length.".to_owned()
        }
        EvalAltResult::ErrorDotExpr(text, _) if text.contains("'()'") => {
            "This line reads a field of (), which is the value of a missing field.".to_owned()
        }
        // The interpreter's text ends with the position, which `ScriptError` reports separately.
        other => sentence(other.to_string().split(" (line ").next().unwrap_or_default()),
    };
    ScriptError::new(error_line, message)
}
