//! Finds likely mistakes that do not keep a script from running.

use super::errors::ScriptError;
use super::handlers::Handler;
use super::outline::{Function, Outline, nearest};
use super::tokens::Token;
use challenge_format::SystemModel;
use i18n::tr;

/// The largest number of warnings of one kind.
const WARNINGS_MAX: usize = 10;

/// The properties of Rhai's own types, which look like fields.
const PROPERTIES: &str = "len is_empty tag bytes chars bits start end is_inclusive is_exclusive \
    is_odd is_even is_zero name is_anonymous";

/// Returns the warnings for a valid script, in the order of their lines.
pub fn find(outline: &Outline<'_>, model: SystemModel) -> Vec<ScriptError> {
    let unused = outline.functions.iter().filter_map(|it| unused_function(outline, it, model));
    let mut warnings: Vec<ScriptError> = unused.take(WARNINGS_MAX).collect();
    warnings.extend(top_level_code(outline).take(WARNINGS_MAX));
    warnings.extend(unwritten_fields(outline));
    machine::sort_by_key(&mut warnings, |warning| warning.line);
    warnings
}

fn unused_function(
    outline: &Outline<'_>,
    function: &Function<'_>,
    model: SystemModel,
) -> Option<ScriptError> {
    let (name, handler) = (function.name, Handler::of(function, model));
    if handler.is_some_and(|handler| handler.is_called(model)) || outline.may_call(function) {
        return None;
    }
    let message = match Handler::meant_by(name, outline, model) {
        _ if handler.is_some() || name == "on_restart" => {
            tr!("This challenge never calls the handler {name}.")
        }
        Some(meant) => meant.renaming(name),
        None => tr!("Nothing calls the function {name}."),
    };
    Some(ScriptError::new(function.line, message))
}

/// Returns one warning for each stretch of code between functions.
fn top_level_code<'a>(outline: &'a Outline<'_>) -> impl Iterator<Item = ScriptError> + 'a {
    let spans = || outline.functions.iter().map(|function| &function.tokens);
    let starts = [0].into_iter().chain(spans().map(|span| span.end));
    let ends = spans().map(|span| span.start).chain([outline.tokens.len()]);
    starts.zip(ends).filter_map(|(start, end)| {
        let token =
            outline.tokens[start..end].iter().find(|it| !matches!(it.text, ";" | "private"))?;
        let message = tr!("Code outside a function never runs. Move it into start().");
        Some(ScriptError::new(token.line, message))
    })
}

/// Returns a warning at the first read of each field that nothing can have written.
fn unwritten_fields(outline: &Outline<'_>) -> Vec<ScriptError> {
    let written = outline.written_fields();
    let literals = outline.tokens.iter().filter_map(Token::content).filter(|it| !it.is_empty());
    let literals: Vec<String> = literals.map(str::to_ascii_lowercase).collect();
    let computes_keys = ["] =", "set (", "parse_json ("].iter().any(|it| outline.contains(it));
    // A literal can be a key, and a computed key can be assembled from literals.
    let may_be_key = |name: &str| {
        let lower = name.to_ascii_lowercase();
        let overlaps = |it: &String| lower.contains(it) || it.contains(&lower);
        literals.contains(&lower) || (computes_keys && literals.iter().any(overlaps))
    };
    let mut known: Vec<&str> = PROPERTIES.split(' ').chain(written.iter().copied()).collect();
    let mut warnings = Vec::new();
    for (index, Token { text: name, line, .. }) in outline.tokens.iter().copied().enumerate() {
        let is_field = outline.is_member(index)
            && outline.matches(index, "_")
            && outline.text(index + 1) != "(";
        if !is_field || warnings.len() == WARNINGS_MAX || known.contains(&name) {
            continue;
        }
        known.push(name);
        let message = match nearest(name, written.iter().copied()) {
            _ if may_be_key(name) => continue,
            Some(other) => {
                tr!("The field {name} is never written, so it is always (). Did you mean {other}?")
            }
            None if matches!(name, "length" | "size") => {
                tr!("The field {name} is never written. Count the items with len().")
            }
            None => tr!("The field {name} is never written, so it is always ()."),
        };
        warnings.push(ScriptError::new(line, message));
    }
    warnings
}
