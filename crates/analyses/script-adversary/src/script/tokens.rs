//! Splits a script into tokens. Unlike the interpreter, it accepts any text.

/// The symbols of several characters, longest first. Some exist only in other languages.
const LONG_SYMBOLS: &str =
    "=== !== ... ..= == != <= >= => -> := :: ++ -- += -= *= /= %= |= &= && || ?? ?. .. #{";

/// The typographic forms of the double quote.
pub const CURLY_QUOTES: [char; 6] = ['“', '”', '„', '‟', '«', '»'];

/// The kind of a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A name or a keyword.
    Word,
    Number,
    /// A literal with its quotes. The code inside `${ }` splits a literal into several.
    Text,
    Comment,
    Symbol,
}

/// A piece of a script.
#[derive(Clone, Copy, Debug)]
pub struct Token<'a> {
    pub kind: Kind,
    pub text: &'a str,
    /// The offset of its first byte.
    pub start: usize,
    /// The line of its first character, counted from 1.
    pub line: u32,
}

impl<'a> Token<'a> {
    /// Returns the characters of a literal without its delimiters, or `None` for another token.
    pub fn content(&self) -> Option<&'a str> {
        let delimiters = ['"', '\'', '`', '#', '$', '{', '}'];
        (self.kind == Kind::Text).then(|| self.text.trim_matches(delimiters))
    }
}

/// Returns everything in a script except its white space.
pub fn tokenize(source: &str) -> Vec<Token<'_>> {
    let (mut tokens, mut start, mut line) = (Vec::new(), 0, 1);
    // For each open brace, true if it is the `${` of a literal.
    let mut braces: Vec<bool> = Vec::new();
    while let Some(first) = source[start..].chars().next() {
        let rest = &source[start..];
        let resumes_literal = first == '}' && braces.pop() == Some(true);
        let (kind, length) = match resumes_literal || first == '`' {
            true => (Kind::Text, template_length(rest)),
            false => measure(rest, first),
        };
        let text = &rest[..length];
        match kind {
            Kind::Symbol if text.ends_with('{') => braces.push(false),
            Kind::Text if text.ends_with("${") => braces.push(true),
            _ => {}
        }
        if !first.is_whitespace() {
            tokens.push(Token { kind, text, start, line });
        }
        line += text.matches('\n').count() as u32;
        start += length;
    }
    tokens
}

/// Returns the kind and the length of the token at the start of `rest`.
fn measure(rest: &str, first: char) -> (Kind, usize) {
    let is_in_word = |it: char| it.is_ascii_alphanumeric() || it == '_';
    let until = |end: Option<usize>| end.unwrap_or(rest.len());
    let hashes = rest.len() - rest.trim_start_matches('#').len();
    match first {
        '/' if rest.starts_with("//") => (Kind::Comment, until(rest.find(['\n', '\r']))),
        '/' if rest.starts_with("/*") => (Kind::Comment, comment_length(rest)),
        '"' | '\'' => (Kind::Text, quoted_length(rest, &|it| it == first)),
        '#' if rest[hashes..].starts_with('"') => {
            let end = rest[hashes + 1..].find(&format!("\"{}", &rest[..hashes]));
            (Kind::Text, until(end.map(|end| end + 2 * (hashes + 1))))
        }
        _ if CURLY_QUOTES.contains(&first) => {
            (Kind::Text, quoted_length(rest, &|it| it == '"' || CURLY_QUOTES.contains(&it)))
        }
        _ if is_in_word(first) => {
            let kind = if first.is_ascii_digit() { Kind::Number } else { Kind::Word };
            (kind, until(rest.find(|it| !is_in_word(it))))
        }
        _ if first.is_ascii_punctuation() => {
            let symbol = LONG_SYMBOLS.split(' ').find(|symbol| rest.starts_with(symbol));
            (Kind::Symbol, symbol.map_or(1, str::len))
        }
        _ => (Kind::Symbol, first.len_utf8()),
    }
}

/// Measures a literal in quotes. Without its closing quote, it ends with its line.
fn quoted_length(rest: &str, is_quote: &dyn Fn(char) -> bool) -> usize {
    let mut is_escaped = false;
    for (offset, character) in rest.char_indices().skip(1) {
        match character {
            '\r' => {}
            _ if is_escaped => is_escaped = false,
            '\\' => is_escaped = true,
            '\n' => return offset,
            _ if is_quote(character) => return offset + character.len_utf8(),
            _ => {}
        }
    }
    rest.len()
}

/// Measures a part of a literal in backticks, up to and including its backtick or `${`.
fn template_length(rest: &str) -> usize {
    let (bytes, mut offset) = (rest.as_bytes(), 1);
    loop {
        match bytes[offset..] {
            [] => return offset,
            [b'`', b'`', ..] | [b'\\', b'$', ..] => offset += 2,
            [b'`', ..] => return offset + 1,
            [b'$', b'{', ..] => return offset + 2,
            _ => offset += 1,
        }
    }
}

/// Measures a block comment, which can contain others.
fn comment_length(rest: &str) -> usize {
    let (bytes, mut offset, mut depth) = (rest.as_bytes(), 2, 1);
    while depth > 0 && offset < bytes.len() {
        (offset, depth) = match bytes[offset..] {
            [b'/', b'*', ..] => (offset + 2, depth + 1),
            [b'*', b'/', ..] => (offset + 2, depth - 1),
            _ => (offset + 1, depth),
        };
    }
    offset
}
