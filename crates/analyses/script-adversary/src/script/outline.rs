//! The functions and variables of a script, found from its tokens. The script need not be valid.

use super::tokens::{Kind, Token, tokenize};
use std::ops::Range;

/// The definition of a function.
pub struct Function<'a> {
    pub name: &'a str,
    pub line: u32,
    pub parameters: Vec<&'a str>,
    /// The indices of its tokens, from `fn` to the closing brace.
    pub tokens: Range<usize>,
}

/// A script's tokens without its comments, and its functions.
pub struct Outline<'a> {
    pub source: &'a str,
    pub tokens: Vec<Token<'a>>,
    pub functions: Vec<Function<'a>>,
}

impl<'a> Outline<'a> {
    pub fn of(source: &'a str) -> Self {
        let mut tokens = tokenize(source);
        tokens.retain(|token| token.kind != Kind::Comment);
        let mut outline = Self { source, tokens, functions: Vec::new() };
        let mut index = 0;
        while index < outline.tokens.len() {
            let function = outline.function_from(index);
            index = function.as_ref().map_or(index + 1, |function| function.tokens.end);
            outline.functions.extend(function);
        }
        outline
    }

    fn function_from(&self, start: usize) -> Option<Function<'a>> {
        if !self.matches(start, "fn _ (") {
            return None;
        }
        let body = (start..self.tokens.len()).find(|index| self.text(*index) == "{")?;
        let mut depth = 0;
        let last = (body..self.tokens.len()).find(|index| {
            let text = self.text(*index);
            depth += i32::from(matches!(text, "{" | "#{")) - i32::from(text == "}");
            depth == 0
        });
        let words = self.tokens[start + 2..body].iter().filter(|token| token.kind == Kind::Word);
        Some(Function {
            name: self.text(start + 1),
            line: self.tokens[start].line,
            parameters: words.map(|token| token.text).collect(),
            tokens: start..last.map_or(self.tokens.len(), |last| last + 1),
        })
    }

    /// Returns the text of a token, or an empty text if there is no such token.
    pub fn text(&self, index: usize) -> &'a str {
        self.tokens.get(index).map_or("", |token| token.text)
    }

    /// Returns the text of the token before this one.
    pub fn before(&self, index: usize) -> &'a str {
        self.text(index.wrapping_sub(1))
    }

    /// Returns true if the tokens from `start` on match a pattern. Spaces separate its tokens, `_`
    /// is any word, `0` is any number, and `"` is any literal.
    pub fn matches(&self, start: usize, pattern: &str) -> bool {
        pattern.split(' ').zip(start..).all(|(expected, index)| {
            self.tokens.get(index).is_some_and(|token| match expected {
                "_" => token.kind == Kind::Word,
                "0" => token.kind == Kind::Number,
                "\"" => token.kind == Kind::Text,
                _ => token.text == expected,
            })
        })
    }

    /// Returns true if a pattern matches anywhere.
    pub fn contains(&self, pattern: &str) -> bool {
        (0..self.tokens.len()).any(|index| self.matches(index, pattern))
    }

    /// Returns the index of the last token that starts at or before a line and a column.
    pub fn token_at(&self, line: u32, column: usize) -> usize {
        let earlier = self.source.split_inclusive('\n').take(line as usize - 1);
        let start: usize = earlier.map(str::len).sum();
        let before = self.source[start..].chars().take(column.saturating_sub(1));
        let offset = start + before.map(char::len_utf8).sum::<usize>();
        self.tokens.partition_point(|token| token.start <= offset).saturating_sub(1)
    }

    pub fn function(&self, name: &str) -> Option<&Function<'a>> {
        self.functions.iter().find(|function| function.name == name)
    }

    /// Returns the function that contains a token.
    pub fn function_at(&self, index: usize) -> Option<&Function<'a>> {
        self.functions.iter().find(|function| function.tokens.contains(&index))
    }

    /// Returns true if a token follows a dot.
    pub fn is_member(&self, index: usize) -> bool {
        matches!(self.before(index), "." | "?.")
    }

    /// Returns true if a token is the name in `let`, `const` or `for`.
    pub fn is_declaration(&self, index: usize) -> bool {
        self.matches(index, "_") && matches!(self.before(index), "let" | "const" | "for")
    }

    /// Returns the parameters and the variables of a function.
    pub fn variables(&self, function: &Function<'a>) -> Vec<&'a str> {
        let declarations = function.tokens.clone().filter(|index| self.is_declaration(*index));
        function.parameters.iter().copied().chain(declarations.map(|it| self.text(it))).collect()
    }

    /// Returns true if a token assigns a field, or is a key in a map.
    pub fn is_written_field(&self, index: usize) -> bool {
        self.matches(index, "_ :") || (self.is_member(index) && self.matches(index, "_ ="))
    }

    /// Returns the names of the fields that the script assigns or lists in a map.
    pub fn written_fields(&self) -> Vec<&'a str> {
        let fields = (0..self.tokens.len()).filter(|index| self.is_written_field(*index));
        fields.map(|index| self.text(index)).collect()
    }

    /// Returns true if other code may call a function, directly or by its name in a text.
    pub fn may_call(&self, function: &Function<'_>) -> bool {
        self.tokens.iter().enumerate().any(|(index, token)| {
            let is_field = self.is_written_field(index)
                || (self.is_member(index) && self.text(index + 1) != "(");
            let is_named = token.content().unwrap_or(token.text) == function.name
                && !is_field
                && self.before(index) != "fn"
                && !function.tokens.contains(&index);
            is_named || (token.text == "Fn" && !self.matches(index, "Fn ( \" )"))
        })
    }

    /// Returns true if a token is in the body of a closure.
    pub fn is_in_closure(&self, index: usize) -> bool {
        // The search runs backwards and outwards, and skips brackets and earlier statements.
        let (mut depth, mut is_earlier_statement) = (0, false);
        (0..index).rev().any(|earlier| {
            let text = self.text(earlier);
            match text {
                ")" | "]" | "}" => depth += 1,
                "(" | "[" | "{" | "#{" if depth > 0 => depth -= 1,
                "(" | "[" | "{" | "#{" => is_earlier_statement = false,
                ";" | "fn" if depth == 0 => is_earlier_statement = true,
                _ => {}
            }
            let opens =
                matches!(text, "|" | "||") && matches!(self.before(earlier), "(" | "," | "=");
            opens && depth == 0 && !is_earlier_statement
        })
    }
}

/// Returns the candidate of which `name` is most probably a misspelling.
pub fn nearest<'a>(name: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let letters = |name: &str| name.to_ascii_lowercase().replace('_', "");
    let (typed, mut best) = (letters(name), None);
    // At most a third of the letters may differ.
    let mut limit = typed.len() / 3 + 1;
    for candidate in candidates.into_iter().filter(|candidate| *candidate != name) {
        let distance = strsim::osa_distance(&typed, &letters(candidate));
        if distance < limit {
            (limit, best) = (distance, Some(candidate));
        }
    }
    best
}
