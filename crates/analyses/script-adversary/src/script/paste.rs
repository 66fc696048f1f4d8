//! Reads code that was copied from a chat, a web page or a word processor. No line moves.

use super::tokens::{CURLY_QUOTES, Kind, tokenize};
use rhai::{AST, Engine, ParseError};

/// Parses a script. Returns the text that was parsed, and the result.
///
/// A script that is valid and defines a function is never repaired, so its literals stay as they
/// are.
pub fn parse(engine: &Engine, source: &str) -> (String, Result<AST, ParseError>) {
    let attempt = |text: String| {
        let result = engine.compile(&text);
        (text, result)
    };
    let original = attempt(rewrite(source, with_line_feeds, str::to_owned));
    if original.1.as_ref().is_ok_and(AST::has_functions) {
        return original;
    }
    let lines = with_line_feeds(source).replace(['\u{85}', '\u{2028}', '\u{2029}'], "\n");
    let repaired = attempt(rewrite(&without_markdown(&lines), plain_code, plain_literal));
    if repaired.1.is_ok() || !repaired.0.contains(CURLY_QUOTES) {
        return repaired;
    }
    // A literal may open with a straight quote, and close with a curly one.
    let straight =
        attempt(rewrite(&repaired.0.replace(CURLY_QUOTES, "\""), plain_code, plain_literal));
    if straight.1.is_ok() { straight } else { repaired }
}

/// Applies one function to each literal, and another to the code and comments between them.
fn rewrite(source: &str, code: fn(&str) -> String, literal: fn(&str) -> String) -> String {
    let (mut result, mut end) = (String::new(), 0);
    for token in tokenize(source).iter().filter(|token| token.kind == Kind::Text) {
        result += &code(&source[end..token.start]);
        result += &literal(token.text);
        end = token.start + token.text.len();
    }
    result + code(&source[end..]).as_str()
}

fn with_line_feeds(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}

/// Returns true for a byte order mark, a soft hyphen, a character of zero width, a mark of
/// direction, a variation selector, and the end-of-file mark of DOS.
fn is_invisible(character: char) -> bool {
    matches!(character, '\u{feff}' | '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{180e}' | '\u{1a}'
        | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}'
        | '\u{fe00}'..='\u{fe0f}')
}

fn plain_code(code: &str) -> String {
    let plain = |character: char| match character {
        '‘' | '’' | '‚' => '\'',
        _ if character.is_whitespace() && character != '\n' => ' ',
        _ => character,
    };
    code.chars().filter(|it| !is_invisible(*it)).map(plain).collect()
}

fn plain_literal(literal: &str) -> String {
    match literal.starts_with(CURLY_QUOTES) {
        true => literal.replace(CURLY_QUOTES, "\""),
        false => literal.to_owned(),
    }
}

/// Empties the Markdown fences, and the prose and other blocks around the code.
fn without_markdown(source: &str) -> String {
    let parts = split_at_fences(source);
    let first_fence = parts[0].len();
    let is_in_comment = tokenize(source).iter().any(|token| {
        token.text.starts_with("/*")
            && (token.start..token.start + token.text.len()).contains(&first_fence)
    });
    if parts.len() == 1 || is_in_comment {
        // Inline code has one backtick at each end.
        let inline = source.trim().strip_prefix('`').and_then(|rest| rest.strip_suffix('`'));
        return match inline.filter(|code| !code.contains('`')) {
            Some(_) => source.replace('`', ""),
            None => source.to_owned(),
        };
    }
    let defines_function = |part: &str| {
        let part = plain_code(part);
        part.lines().any(|line| line.trim_start().starts_with("fn ") && line.contains('('))
    };
    let has_function = parts.iter().any(|part| defines_function(part));
    let keep = |(index, part): (usize, &String)| {
        // The parts alternate between prose and code, unless the first fence was not copied.
        let is_code = if has_function { defines_function(part) } else { index % 2 == 1 };
        if is_code { part.clone() } else { part.matches('\n').collect() }
    };
    parts.iter().enumerate().map(keep).collect()
}

/// Returns the text before, between and after the fences, without their language tags.
fn split_at_fences(source: &str) -> Vec<String> {
    let (mut parts, mut part) = (Vec::new(), String::new());
    for mut line in source.split('\n') {
        let trimmed = line.trim_matches(|it: char| it.is_whitespace() || is_invisible(it));
        if trimmed.starts_with("```") || trimmed.starts_with("~~~") {
            parts.push(std::mem::take(&mut part));
            // In a chat, the code can share a line with either fence.
            let rest = trimmed.trim_start_matches(['`', '~']);
            line = if rest.contains('(') || rest.contains("//") { rest } else { "" };
        }
        match line.trim_end().strip_suffix("```") {
            Some(code) => parts.push(std::mem::take(&mut part) + code),
            None => part += line,
        }
        part.push('\n');
    }
    part.pop();
    parts.push(part);
    parts
}
