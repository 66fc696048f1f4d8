//! Splits a script into tokens, as far as the mutator needs them.

/// The symbols of more than one character. A longer symbol comes before its prefix.
const SYMBOLS: [&str; 15] =
    ["..=", "..", "#{", "=>", "==", "!=", "<=", ">=", "&&", "||", "+=", "-=", "<<", ">>", "??"];

/// A word, a number, a symbol or a whole string.
#[derive(Clone, Copy)]
pub struct Token<'a> {
    pub text: &'a str,
    /// The offset of its first byte in the script.
    pub start: usize,
    /// The number of brackets around it. A bracket is not inside itself.
    pub depth: usize,
}

impl Token<'_> {
    pub fn end(self) -> usize {
        self.start + self.text.len()
    }

    pub fn is_word(self) -> bool {
        self.text.starts_with(|first: char| first.is_alphabetic() || first == '_')
    }
}

/// Returns the tokens of a script that compiles, without its comments.
pub fn tokens(source: &str) -> Vec<Token<'_>> {
    let (mut tokens, mut start, mut depth) = (Vec::new(), 0, 0);
    while start < source.len() {
        let text = &source[start..start + token_length(&source[start..])];
        if !(text.trim().is_empty() || text.starts_with("//") || text.starts_with("/*")) {
            depth -= usize::from(matches!(text, ")" | "]" | "}"));
            tokens.push(Token { text, start, depth });
            depth += usize::from(matches!(text, "(" | "[" | "{" | "#{"));
        }
        start += text.len();
    }
    tokens
}

/// Returns the length in bytes of the token, comment or space with which `rest` begins.
fn token_length(rest: &str) -> usize {
    let is_in_word = |it: char| it.is_alphanumeric() || it == '_';
    let first = rest.chars().next().expect("a character");
    match first {
        '/' if rest.starts_with("//") => rest.find('\n').unwrap_or(rest.len()),
        '/' if rest.starts_with("/*") => rest.find("*/").expect("the end of a comment") + 2,
        '"' | '\'' | '`' => {
            let mut is_escaped = false;
            let end = rest[1..].find(|it| {
                let is_end = it == first && !is_escaped;
                is_escaped = it == '\\' && !is_escaped;
                is_end
            });
            end.expect("the end of a string") + 2
        }
        _ if is_in_word(first) => rest.find(|it| !is_in_word(it)).unwrap_or(rest.len()),
        _ => {
            let symbol = SYMBOLS.into_iter().find(|symbol| rest.starts_with(symbol));
            symbol.map_or(first.len_utf8(), str::len)
        }
    }
}
