//! Explains why a variable or a function is unknown.

use super::habits;
use super::outline::{Outline, nearest};
use i18n::tr;

/// The calls that Bivalent adds to the language.
const CALLS: [&str; 9] = [
    "send(to, message)",
    "broadcast(message)",
    "reply(request, value)",
    "decide(value)",
    "set_timer(name, ms)",
    "cancel_timer(name)",
    "me()",
    "nodes()",
    "majority()",
];

/// Explains the undefined variable `name`, which is the token with this index.
pub fn unknown_variable(outline: &Outline<'_>, name: &str, index: usize) -> String {
    let locals = outline.function_at(index).map_or_default(|it| outline.variables(it));
    let is_global = (0..outline.tokens.len()).any(|it| {
        outline.text(it) == name && outline.is_declaration(it) && outline.function_at(it).is_none()
    });
    let is_elsewhere = outline.functions.iter().any(|it| outline.variables(it).contains(&name));
    if locals.contains(&name) && outline.is_in_closure(index) {
        tr!("A closure sees only its own parameters, and not {name}. Use a for loop instead.")
    } else if locals.contains(&name) {
        tr!("The variable {name} is not defined here. A variable exists only from its let to the \
             end of that block.")
    } else if is_global {
        tr!(
            "A function cannot see {name}, because it is declared outside the function. Write \
             {definition} and call {name}(), or keep the value in the state.",
            definition = format!("fn {name}() {{ … }}")
        )
    } else if outline.function(name).is_some() {
        tr!("{name} is a function. Call it with parentheses, or pass it as Fn(\"{name}\").")
    } else if outline.written_fields().contains(&name) && !outline.is_written_field(index) {
        tr!("The variable {name} is not defined. A field needs its map, as in this.{name}.")
    } else if let Some(advice) = habits::for_variable(name) {
        advice
    } else if let Some(other) = nearest(name, locals) {
        tr!("The variable {name} is not defined. Did you mean {other}?")
    } else if is_elsewhere {
        tr!("The variable {name} is not defined here. A function sees only its own variables, so \
             keep lasting values in the state, as this.{name}.")
    } else {
        tr!("The variable {name} is not defined. Declare it with let.")
    }
}

/// Explains a call that matches no function. `call` has the form `name (type, type)`.
pub fn unknown_function(outline: &Outline<'_>, call: &str) -> String {
    let call = call.replace("&str | ImmutableString | String", "string");
    let (name, types) = call.split_once(" (").unwrap_or((&call, ""));
    let reason = tr!("No function or operator matches {call}.");
    match advice_for_call(outline, name, types) {
        Some(advice) => format!("{reason} {advice}"),
        None => reason,
    }
}

fn advice_for_call(outline: &Outline<'_>, name: &str, types: &str) -> Option<String> {
    let name_of = |call: &'static str| call.split('(').next().unwrap_or(call);
    let own = outline.function(name).map(|it| format!("{name}({})", it.parameters.join(", ")));
    let added = CALLS.into_iter().find(|call| name_of(call) == name).map(str::to_owned);
    if let Some(signature) = own.or(added) {
        return Some(tr!("The function is {signature}."));
    }
    let advice = match name {
        "!" => tr!("Only true and false can be negated. Test for a missing value with x == ()."),
        // On (), a function such as `append` may be the right one.
        _ if types.starts_with("()") => tr!("A missing field gives ()."),
        "<" | "<=" | ">" | ">=" | "max" | "min" if types.starts_with("array, array") => {
            tr!("Arrays have no order. Compare their items, as in a[0] > b[0] || (a[0] == b[0] && \
             a[1] > b[1]).")
        }
        "max" | "min" if types == "array)" => {
            tr!("max and min take two numbers. Use a for loop for an array.")
        }
        "range" if types == "i64)" => tr!("Write 0..n in place of range(n)."),
        "get" | "set" | "contains" | "remove" if types.starts_with("map, i64") => {
            tr!("A map's key must be a text. Use key.to_string().")
        }
        "insert" | "push" if types.starts_with("map") => tr!("Add to a map with map[key] = value."),
        "get" if types.starts_with("map, string, ") => tr!("Write map[key] ?? 0 for a default."),
        _ => {
            let names = outline.functions.iter().map(|it| it.name).chain(CALLS.map(name_of));
            let missing =
                || types.contains("()").then(|| tr!("A missing field gives ().").to_owned());
            let misspelling = || nearest(name, names).map(|other| tr!("Did you mean {other}?"));
            return habits::for_function(name).or_else(missing).or_else(misspelling);
        }
    };
    Some(advice.to_owned())
}
