//! Turns the TOML parser's errors into advice for the author of a story file.
//!
//! In such a file, `[[examples]]` starts a story, and `[[examples.steps]]` starts one of its steps.
//! Each helper recognizes some common mistakes, and returns `None` if it has no advice.

use super::{BYTE_ORDER_MARK, Problem, line_at};
use toml::de::{DeTable, Error};

/// Describes an error. The parser's own message is the last resort.
pub(super) fn explain(text: &str, error: &Error) -> Problem {
    let span = error.span().unwrap_or_default();
    let line_number = line_at(text, span.start);
    let line = text.lines().nth(line_number - 1).unwrap_or_default();
    let message = error.message();
    let advice = misspelled_header(line).or_else(|| match DeTable::parse(text) {
        // The file is valid TOML, so it must have the wrong structure for a story.
        Ok(_) => wrong_type(message, text.get(..span.start)?, text.get(span)?),
        Err(_) => malformed(message, line.trim_matches([' ', '\t'])),
    });
    Problem::new(line_number, advice.unwrap_or_else(|| message.to_owned()))
}

/// Explains the first syntax error of any TOML file, if it is a common one such as a curly quote or
/// a Markdown fence. The advice does not assume that the file is a story.
#[must_use]
pub fn syntax_advice(text: &str) -> Option<Problem> {
    let text = text.trim_start_matches(BYTE_ORDER_MARK);
    // The line of a repeated key is well-formed.
    let error = DeTable::parse(text).err().filter(|error| error.message() != "duplicate key")?;
    let line_number = line_at(text, error.span()?.start);
    let line = text.lines().nth(line_number - 1)?.trim_matches([' ', '\t']);
    Some(Problem::new(line_number, malformed_toml(error.message(), line)?))
}

/// Explains a misspelled heading of a story or a step.
fn misspelled_header(line: &str) -> Option<String> {
    let written: String = line.split('#').next()?.split_ascii_whitespace().collect();
    let (section, correct) = match written.strip_prefix('[')?.trim_matches(['[', ']']) {
        "examples" | "example" => ("story", "[[examples]]"),
        "examples.steps" | "examples.step" | "example.steps" | "steps" | "step" => {
            ("step", "[[examples.steps]]")
        }
        _ => return None,
    };
    (written != correct)
        .then(|| format!("write {correct} instead of {written} to start each {section}"))
}

/// Explains a value of the wrong type, or a story's key in a step. `found` is the text that the
/// error is about, and `before` is the text of the file before it.
fn wrong_type(message: &str, before: &str, found: &str) -> Option<String> {
    if message.starts_with("unknown field") && found == "version" {
        return Some("version belongs to the whole file; move it to the first line".to_owned());
    }
    // The message lists the valid fields, and only a step has the field `highlight`.
    if message.starts_with("unknown field") && message.contains("`highlight`") {
        let belongs_to_story =
            ["title", "names", "verdicts", "controls", "markdown", "language", "messages"]
                .contains(&found);
        return belongs_to_story.then(|| {
            format!(
                "{found} belongs to the whole story; move it above the first [[examples.steps]]"
            )
        });
    }
    let (_, expected) = message.strip_prefix("invalid type")?.rsplit_once(", expected ")?;
    let (up_to_key, _) = before.rsplit_once('=')?;
    let key = up_to_key.trim_end().rsplit(['\n', ' ', '\t', '{', ',']).next()?;
    let is_text = found.starts_with(['"', '\'']);
    Some(match expected {
        "a sequence" if is_text && !key.ends_with("steps") => {
            let items = found.trim_matches(['"', '\'']);
            // An answer may contain spaces, but an id may not.
            let is_separator = |c: char| c == ',' || (c == ' ' && !key.ends_with("answers"));
            let items = items.split(is_separator).map(str::trim).filter(|item| !item.is_empty());
            format!("{key} takes a list; write {key} = {:?}", items.collect::<Vec<_>>())
        }
        "a string" if !found.starts_with(['[', '{']) => {
            format!("{key} takes text; write {found:?} with its double quotes")
        }
        "a boolean" => format!("{key} takes true or false, without quotes"),
        _ if key == "names" => "names takes a table; write names = { A = \"Oslo\" }".to_owned(),
        _ if key.ends_with("feedback") => {
            format!("{key} takes a text for each answer; write {key} = {{ \"Yes\" = \"...\" }}")
        }
        _ if key == "question" => {
            "a question has the keys question.text, question.answers and question.correct"
                .to_owned()
        }
        _ => return None,
    })
}

const BACKSLASH_ADVICE: &str = "in double quotes, a backslash starts an escape; write \\\\ for a \
                         backslash, or put the text in single quotes";

/// Explains a line of a story file that is not TOML.
fn malformed(message: &str, line: &str) -> Option<String> {
    if message == "duplicate key" {
        return Some(
            "this key is repeated; each step starts with the line [[examples.steps]]".to_owned(),
        );
    }
    if line.starts_with('<') || line == "{" {
        return Some(
            "this is not TOML; a story file starts with the lines version = 2 and [[examples]]"
                .to_owned(),
        );
    }
    malformed_toml(message, line)
}

/// Explains a line of any file that is not TOML.
fn malformed_toml(message: &str, line: &str) -> Option<String> {
    if line.starts_with("```") || line.starts_with("~~~") {
        return Some("this line is a Markdown fence; remove both fences from the file".to_owned());
    }
    if message.contains("escape") || message.contains("unicode") {
        return Some(BACKSLASH_ADVICE.to_owned());
    }
    if line.starts_with("//") {
        return Some("start a comment with #, not with //".to_owned());
    }
    let (skeleton, unclosed) = skeleton_of(line);
    // A string may be unclosed because its author ended it with a curly quote.
    let curly_closing_quote = line.chars().next_back().filter(|c| unclosed && is_curly(*c));
    let lookalike = skeleton.chars().chain(curly_closing_quote).find_map(explain_lookalike);
    lookalike.or_else(|| malformed_pair(line, &skeleton, unclosed))
}

/// Returns a line's skeleton, and true if its last string is not closed. The skeleton drops the
/// comment and reduces each string to its opening quote: `a = "b" c` becomes `a = " c`.
fn skeleton_of(line: &str) -> (String, bool) {
    let (mut skeleton, mut open_quote, mut chars) = (String::new(), None, line.chars());
    while let Some(c) = chars.next() {
        match (open_quote, c) {
            (None, '#') => break,
            (None, _) => {
                skeleton.push(c);
                open_quote = matches!(c, '"' | '\'').then_some(c);
            }
            (Some('"'), '\\') => _ = chars.next(),
            (Some(quote), _) if quote == c => open_quote = None,
            (Some(_), _) => {}
        }
    }
    (skeleton, open_quote.is_some())
}

fn is_curly(c: char) -> bool {
    matches!(c, '\u{2018}'..='\u{201f}' | '«' | '»')
}

/// Names a character that word processors and input methods put in place of TOML's own.
fn explain_lookalike(c: char) -> Option<String> {
    let code = format!("U+{:04X}", u32::from(c));
    Some(match c {
        _ if is_curly(c) => format!("{c} is a curly quote; put the text in straight quotes (\")"),
        '\u{a0}' | '\u{202f}' => {
            format!("this line has a no-break space ({code}); replace it with an ordinary space")
        }
        _ if !c.is_ascii() && c.is_whitespace() => {
            format!("this line has a special space ({code}); replace it with an ordinary space")
        }
        '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}' | '\u{feff}' => {
            format!("this line has an invisible character ({code}); remove it")
        }
        '\u{ff01}'..='\u{ff5e}' => {
            // Unicode's full-width forms mirror ASCII at this offset.
            let plain = char::from_u32(u32::from(c) - 0xfee0)?;
            format!("{c} is a full-width character ({code}); write {plain} instead")
        }
        _ => return None,
    })
}

/// Explains a line that is not `key = value`. The last two arguments come from [`skeleton_of`].
fn malformed_pair(line: &str, skeleton: &str, unclosed: bool) -> Option<String> {
    let (key, value) = skeleton.split_once(['=', ':'])?;
    let separator = skeleton[key.len()..].chars().next()?;
    let (key, value) = (key.trim(), value.trim());
    if key.contains([' ', '"', '\'']) {
        return None;
    }
    if separator == ':' {
        return Some(format!("write {key} = instead of {key}:"));
    }
    let is_one_string = matches!(value, "\"" | "'");
    Some(match value.chars().next()? {
        '"' if is_one_string && unclosed => {
            "the closing quote is missing; put text of several lines in three quotes (\"\"\")"
                .to_owned()
        }
        '"' if !is_one_string && !line.contains("\"\"\"") => {
            "text follows the closing quote; write a quote inside the text as \\\"".to_owned()
        }
        '\'' if !is_one_string => {
            "an apostrophe ends text in single quotes; use double quotes".to_owned()
        }
        '"' | '\'' | '[' | '{' => return None,
        _ if value.eq_ignore_ascii_case("true") || value.eq_ignore_ascii_case("false") => {
            format!("write {key} = {} in lower case", value.to_ascii_lowercase())
        }
        _ => format!("the value needs quotes; write {key} = {:?}", line.split_once('=')?.1.trim()),
    })
}
