//! Turns the interpreter's errors into plain sentences.

use super::errors::{InvalidDuration, ScriptError};
use super::names::{unknown_function, unknown_variable};
use super::outline::Outline;
use super::{habits, sizes};
use crate::limits;
use i18n::tr;
use rhai::{EvalAltResult, LexError, ParseError, ParseErrorType, Position};

fn line(position: Position, fallback: u32) -> u32 {
    position.line().map_or(fallback, |line| line as u32)
}

/// Ends a text of the interpreter or of the script with a full stop.
fn sentence(text: &str) -> String {
    format!("{}.", text.trim_end_matches(['.', '?']))
}

/// Returns the index of the token at a position, or of the last token.
fn token(outline: &Outline<'_>, position: Position) -> usize {
    outline.token_at(line(position, u32::MAX), position.position().unwrap_or(1))
}

/// Describes a syntax error.
pub fn from_parse_error(error: &ParseError, source: &str) -> ScriptError {
    let outline = Outline::of(source);
    let stop = token(&outline, error.position());
    let last = source.lines().count().max(1) as u32;
    let mut error_line = line(error.position(), last).min(last);
    let habit = habits::for_syntax(&outline, stop);
    let message = match (error.err_type(), habit) {
        (ParseErrorType::ExprTooDeep, _) => tr!(
            "The code is nested beyond the limit of {limit} levels. A pair of parentheses or a \
             block takes two or three levels. Move a part into a variable or a function.",
            limit = limits::EXPRESSION_DEPTH
        ),
        // The interpreter's own text describes the habit as some other mistake.
        (_, Some(advice)) => advice,
        (ParseErrorType::VariableUndefined(name), _) => unknown_variable(&outline, name, stop),
        (ParseErrorType::Reserved(name), _) if outline.matches(stop, "_") => {
            let reserved = || tr!("The word {name} is reserved, and cannot be used here.");
            habits::for_variable(name).unwrap_or_else(reserved)
        }
        (ParseErrorType::BadInput(LexError::UnexpectedInput(text)), _)
            if !text.starts_with(|it: char| it.is_ascii_graphic()) =>
        {
            let character = text.chars().next().unwrap_or_default();
            tr!(
                "The character {character} ({code}) can appear only in a text or a comment.",
                character = character.escape_debug(),
                code = format!("U+{:04X}", u32::from(character))
            )
        }
        (ParseErrorType::MissingToken(expected, _), _)
            if expected == ";" && stop > 0 && outline.tokens[stop - 1].line < error_line =>
        {
            error_line = outline.tokens[stop - 1].line;
            tr!("End this statement with a semicolon.").to_owned()
        }
        (other, _) => sentence(&other.to_string()),
    };
    ScriptError::new(error_line, message)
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
        EvalAltResult::ErrorDataTooLarge(subject, _) if subject == sizes::KEYS => tr!(
            "The keys inside one array or map have grown beyond the limit of {limit} bytes.",
            limit = limits::KEY_BYTES
        ),
        EvalAltResult::ErrorDataTooLarge(subject, _) if subject == sizes::MEMORY => tr!(
            "The variables of one handler exceed the limit of {limit} items. Each variable and \
             each argument is a copy of its value.",
            limit = limits::MEMORY_ITEMS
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
        other => describe_mistake(other, source),
    };
    ScriptError::new(error_line, message)
}

fn describe_mistake(error: &EvalAltResult, source: &str) -> String {
    let outline = Outline::of(source);
    let index = token(&outline, error.position());
    let message = match error {
        EvalAltResult::ErrorVariableNotFound(name, _) => {
            return unknown_variable(&outline, name, index);
        }
        EvalAltResult::ErrorFunctionNotFound(call, _) => return unknown_function(&outline, call),
        EvalAltResult::ErrorUnboundThis(_) if outline.is_in_closure(index) => {
            tr!("A closure has no this, and sees only its own parameters. Use a for loop instead.")
        }
        EvalAltResult::ErrorUnboundThis(_) => {
            tr!("This function has no this. Call it as this.name(), which passes the node's state.")
        }
        EvalAltResult::ErrorMismatchDataType(expected, found, _) if expected == "string" => {
            return tr!(
                "A map's key must be a text, but its type is {found}. Use key.to_string()."
            );
        }
        EvalAltResult::ErrorMismatchDataType(expected, found, _) if expected == "bool" => {
            return tr!(
                "A condition must be true or false, but its type is {found}. Write a comparison, \
                 such as x != () or x > 0."
            );
        }
        EvalAltResult::ErrorDotExpr(text, _) if text.contains("'()'") => {
            tr!("This line uses a field of (), which is the value of a missing field.")
        }
        EvalAltResult::ErrorDotExpr(text, _) if text.contains("'length'") => {
            tr!("Write len() in place of length.")
        }
        EvalAltResult::ErrorIndexingType(kind, _) if kind.starts_with("()") => {
            tr!("This line uses an item of (), which is the value of a missing field.")
        }
        EvalAltResult::ErrorFor(_) => tr!(
            "A for loop needs an array or a range such as 0..nodes(). For a map, use map.keys()."
        ),
        // The interpreter's text ends with the position, which `ScriptError` reports separately.
        other => return sentence(other.to_string().split(" (line ").next().unwrap_or_default()),
    };
    message.to_owned()
}
