//! Advice for the syntax and the names of JavaScript, Python, Go and Rust.

use super::outline::Outline;
use super::tokens::Kind;
use i18n::{tr, translate};

/// The advice for one habit.
#[derive(Clone, Copy)]
enum Advice {
    /// The key of a message.
    Say(&'static str),
    /// Valid code, and the code that it replaces.
    Write(&'static str, &'static str),
    /// The advice for a map without its `#`.
    MarkMap,
}

use Advice::{MarkMap, Say, Write};

const NO_TUPLES: Advice =
    Say(tr!(const "There are no tuples. Use an array such as [a, b], and read it as pair[0]."));
const NO_TYPES: Advice = Say(tr!(const "Leave out the type. Variables and functions have none."));
const TEST_UNIT: Advice = Say(tr!(const "Test for a missing value with x == () or x != ()."));
const USE_ARRAY: Advice = Say(
    tr!(const "The only collections are arrays and maps. For a set, use an array with contains \
           and push."),
);
const USE_PRINT: Advice = Say(tr!(const "Write print(value) to show a value at its step."));
const NO_CHANCE: Advice = Say(tr!(
    const "A script has no random numbers. Use me() to make the nodes behave differently."
));
const NO_CLOCK: Advice =
    Say(tr!(const "A script has no clock. Use a counter, or set_timer(name, ms)."));

/// Sequences of tokens that Rhai refuses, as patterns of [`Outline::matches`]. Semicolons between
/// spaces separate alternatives.
const SYNTAX: &[(&str, Advice)] = &[
    ("function _ (", Write("fn name(a, b) { … }", "function name(a, b)")),
    ("def _ (", Write("fn name(a, b) { … }", "def name(a, b):")),
    ("func _ ( ; func (", Write("fn name(a, b) { … }", "func name(a, b)")),
    (
        "pub fn ; async _ ; await _ ; export _",
        Say(tr!(const "Leave out pub, export, async and await.")),
    ),
    (
        "class _ ; struct _ ; impl _ ; enum _",
        Say(tr!(const "A script defines only functions. Keep data in maps and arrays.")),
    ),
    (
        "import _ ; import \" ; use _ ; package _",
        Say(tr!(const "A script cannot import anything.")),
    ),
    ("var _", Say(tr!(const "Declare a variable with let, not var."))),
    (":=", Write("let x = 1", "x := 1")),
    ("let mut _", Write("let", "let mut")),
    (
        "let [ ; let { ; const [ ; const {",
        Say(tr!(const "A let declares one variable. Read each item or field separately.")),
    ),
    (
        "( _ => ; = _ => ; ( ( _ ) => ; = ( _ ) => ; ( _ , _ ) => ; = ( _ , _ ) => ; ( ( ) => ; \
         function ( ; lambda _",
        Say(tr!(const "Write a closure as |x| x + 1.")),
    ),
    ("let ( ; let _ , ; = ( _ , ; = ( 0 , ; . 0", NO_TUPLES),
    ("let _ : ; const _ : ; ) -> ; fn _ ( _ : ; fn _ ( _ _", NO_TYPES),
    (
        "( & self ; ( & mut self ; fn _ ( this",
        Say(tr!(const "Leave out this parameter. A function that is called as this.name() sees \
                   the state as this.")),
    ),
    ("( & _ ; , & _ ; in & _ ; = & _", Say(tr!(const "Leave out the &. There are no references."))),
    ("===", Say(tr!(const "Compare with ==, not ===."))),
    ("!==", Say(tr!(const "Compare with !=, not !==."))),
    ("++", Write("+= 1", "++")),
    ("--", Write("-= 1", "--")),
    ("...", Say(tr!(const "There is no spread operator. Join two arrays or two maps with +."))),
    ("?", Write("if test { a } else { b }", "test ? a : b")),
    (
        "for ( let ; for ( const ; for ( var ; for ( _ = ; for ( _ of ; for ( _ in ; for _ of ; \
         for _ :=",
        Say(tr!(const "Start a loop with for i in 0..3, or with for item in array.")),
    ),
    ("for _ , _", Write("for (item, index) in array { … }", "for index, item")),
    ("elif _ ; elif ( ; elif !", Write("else if", "elif")),
    ("and", Write("&&", "and")),
    ("or", Write("||", "or")),
    ("not in", Write("!in", "not in")),
    ("not _ ; not (", Write("!", "not")),
    ("is None ; is not", TEST_UNIT),
    ("match _", Write("switch", "match")),
    ("case \" ; case 0 ; case _", Write("switch x { 1 => …, _ => … }", "case")),
    ("if let ; while let", TEST_UNIT),
    ("delete _ ; del _", Write("map.remove(key)", "delete")),
    ("typeof _", Write("type_of(x)", "typeof x")),
    ("new _", USE_ARRAY),
    ("vec ! [", Write("[1, 2]", "vec![1, 2]")),
    ("println ! ( ; print ! ( ; dbg ! (", USE_PRINT),
    ("format ! (", Write("`value ${x}`", "format!")),
    ("f \"", Write("`value ${x}`", "f\"value {x}\"")),
    ("_ as _", Say(tr!(const "Leave out the cast. Every number is a 64-bit integer."))),
    ("0 . 0", Say(tr!(const "A script has only integers, and no fractions."))),
    (
        "_ :: _",
        Say(tr!(const "There are no modules. Write [] for an array, and call a function by its \
                   name alone.")),
    ),
];

/// Variables that other languages predefine, separated by spaces.
const VARIABLES: &[(&str, Advice)] = &[
    ("null nil undefined None", Say(tr!(const "Write () for a missing value."))),
    ("True False", Say(tr!(const "Write true and false in lower case."))),
    ("self", Say(tr!(const "A node's state is called this, not self."))),
    ("console fmt System", USE_PRINT),
    ("Math math", Write("max(a, b)", "Math.max(a, b)")),
    ("Object", Write("map.keys()", "Object.keys(map)")),
    ("JSON", Say(tr!(const "Send a map or an array as it is. It needs no encoding."))),
    ("Date", NO_CLOCK),
    ("random rand", NO_CHANCE),
    ("pass", Write("{ }", "pass")),
    (
        "me nodes majority",
        Say(tr!(const "me(), nodes() and majority() are functions, and need their parentheses.")),
    ),
];

/// Functions of other languages, separated by spaces, and the code that does the same in Rhai.
const FUNCTIONS: &[(&str, Advice)] = &[
    ("includes has contains_key containsKey hasOwnProperty", Write("collection.contains(x)", "")),
    ("append add push_back", Write("array.push(item)", "")),
    ("extend concat", Write("array += other", "")),
    ("length size count", Write("collection.len()", "")),
    ("indexOf index findIndex position", Write("array.index_of(x)", "")),
    ("forEach iter into_iter enumerate", Write("for item in array { … }", "")),
    ("items entries", Write("for key in map.keys() { … }", "")),
    ("every", Write("array.all(|x| …)", "")),
    ("any", Write("array.some(|x| …)", "")),
    ("slice", Write("array.extract(start, count)", "")),
    ("unshift", Write("array.insert(0, item)", "")),
    ("sorted", Write("array.sort()", "")),
    ("sum", Write("array.reduce(|sum, x| sum + x, 0)", "")),
    ("delete discard", Write("map.remove(key)", "")),
    ("toString str String", Write("x.to_string()", "")),
    ("int parseInt Number", Write("parse_int(text)", "")),
    ("list set Set dict Map make", USE_ARRAY),
    ("unwrap_or setdefault", Write("x ?? 0", "")),
    ("is_none is_some", TEST_UNIT),
    ("setTimeout setInterval", Write("set_timer(name, ms)", "")),
    ("clearTimeout clearInterval", Write("cancel_timer(name)", "")),
    ("Some unwrap", Say(tr!(const "Use the value itself, and () for a missing value."))),
    ("clone copy", Say(tr!(const "Leave out this call. An assignment already copies a value."))),
    ("log println printf", USE_PRINT),
    ("random rand randint", NO_CHANCE),
    ("now time timestamp", NO_CLOCK),
];

impl Advice {
    /// Returns the sentence. `subject` is the replaced code if the advice names none.
    fn sentence(self, subject: &str) -> String {
        match self {
            Say(key) => translate(key).to_owned(),
            MarkMap => {
                tr!("Write a map as {map}, with a # before the brace.", map = "#{ name: value }")
            }
            Write(valid, invalid) => {
                let invalid = if invalid.is_empty() { subject } else { invalid };
                tr!("Write {valid} in place of {invalid}.")
            }
        }
    }
}

fn look_up(table: &[(&str, Advice)], name: &str) -> Option<String> {
    let entry = table.iter().find(|(names, _)| names.split(' ').any(|it| it == name));
    entry.map(|(_, advice)| advice.sentence(name))
}

/// Returns the advice for an undefined variable that another language would know.
pub fn for_variable(name: &str) -> Option<String> {
    look_up(VARIABLES, name)
}

/// Returns the advice for an undefined function that another language would know.
pub fn for_function(name: &str) -> Option<String> {
    look_up(FUNCTIONS, name)
}

/// Returns the advice for foreign syntax at or near the token at which the parser has stopped.
pub fn for_syntax(outline: &Outline<'_>, stop: usize) -> Option<String> {
    let line = outline.tokens.get(stop)?.line;
    let is_in_line = |index: &usize| outline.tokens.get(*index).is_some_and(|it| it.line == line);
    // The parser stops within a pattern, or at an undefined variable just before it.
    let mut starts = (stop.saturating_sub(4)..stop + 3).filter(is_in_line);
    let listed = starts.find_map(|start| {
        let is_match = |pattern: &str| {
            start + pattern.split(' ').count() > stop && outline.matches(start, pattern)
        };
        let entry = SYNTAX.iter().find(|(patterns, _)| patterns.split(" ; ").any(is_match));
        entry.filter(|_| !is_own_name(outline, start)).map(|(_, advice)| *advice)
    });
    listed.or_else(|| for_punctuation(outline, stop)).map(|advice| advice.sentence(""))
}

/// Returns true if a word such as `and` is a field or a variable of the script.
fn is_own_name(outline: &Outline<'_>, index: usize) -> bool {
    let name = outline.text(index);
    let is_variable = |function| outline.variables(function).contains(&name);
    matches!(name, "and" | "or" | "not" | "is" | "del" | "f")
        && (outline.is_member(index) || outline.function_at(index).is_some_and(is_variable))
}

/// Recognizes the habits that depend on the token at which the parser has stopped.
fn for_punctuation(outline: &Outline<'_>, stop: usize) -> Option<Advice> {
    let token = outline.tokens[stop];
    let ends_line = outline.tokens.get(stop + 1).is_none_or(|next| next.line > token.line);
    let opens_map = |brace: usize| {
        outline.text(brace) == "{"
            && outline.text(brace + 2) == ":"
            && matches!(outline.before(brace), "(" | "," | "=" | ":" | "[" | "{" | ";" | "return")
    };
    let bracket = opening_bracket(outline, stop);
    let opens_tuple = |index: usize| {
        let is_call = index > 0
            && outline.matches(index - 1, "_ (")
            && !matches!(outline.before(index), "return" | "if" | "in");
        outline.text(index) == "(" && !is_call
    };
    let is_at_map = opens_map(stop.saturating_sub(1))
        || (token.text == ":" && opens_map(stop.saturating_sub(2)));
    Some(match token.text {
        _ if is_at_map => MarkMap,
        "#" if outline.text(stop + 1) == "{" => MarkMap,
        "#" => Say(tr!(const "Start a comment with //.")),
        ":" if ends_line => Say(tr!(const "Put a block in braces, with no colon before it.")),
        ":" if bracket.is_some_and(|it| outline.text(it) == "[") => {
            Write("array.extract(start, count)", "array[start:end]")
        }
        "for" if bracket.is_some_and(|it| outline.text(it) == "[") => {
            Write("array.map(|x| …)", "[… for x in array]")
        }
        "," if bracket.is_some_and(opens_tuple) => NO_TUPLES,
        text if token.kind == Kind::Text && text.starts_with('\'') && text.chars().count() != 3 => {
            Say(tr!(const "Put a text in double quotes."))
        }
        _ => return None,
    })
}

/// Returns the index of the innermost bracket that is open at a token.
fn opening_bracket(outline: &Outline<'_>, index: usize) -> Option<usize> {
    let mut depth = 0;
    (0..index).rev().find(|earlier| {
        let text = outline.text(*earlier);
        depth += i32::from(matches!(text, ")" | "]" | "}"));
        depth -= i32::from(matches!(text, "(" | "[" | "{" | "#{"));
        depth < 0
    })
}
