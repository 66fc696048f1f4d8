//! Finds the calls of `tr` in JavaScript.

use std::str::Chars;

#[derive(PartialEq)]
enum Token {
    Word(String),
    /// A string, or a template literal without substitutions.
    Text(String),
    Mark(char),
}

use Token::{Mark, Text, Word};

/// Returns the key of each call of `tr` whose first argument is a literal or a pair of literals.
#[must_use]
pub fn script(source: &str) -> Vec<String> {
    let mut lexer = Lexer { chars: source.chars(), tokens: Vec::new() };
    while !lexer.chars.as_str().is_empty() {
        lexer.read_block();
    }
    let tokens = lexer.tokens;
    let call = |index: usize| {
        let (before, rest) = tokens.split_at(index);
        let [Word(name), Mark('('), arguments @ ..] = rest else { return None };
        let is_method =
            before.ends_with(&[Mark('.')]) && !before.ends_with(&[Mark('.'), Mark('.')]);
        if name != "tr" || is_method {
            return None;
        }
        key(arguments)
    };
    (0..tokens.len()).filter_map(call).collect()
}

/// Returns the key of the call whose arguments begin `tokens`.
fn key(tokens: &[Token]) -> Option<String> {
    let text = match tokens {
        [Text(text), Mark(',' | ')'), ..] => text.clone(),
        [Mark('['), Text(one), Mark(','), Text(many), ..] => format!("{one}\0{many}"),
        _ => return None,
    };
    let (mut depth, mut commas) = (0, 0);
    for (index, token) in tokens.iter().enumerate() {
        match token {
            Mark('(' | '[' | '{') => depth += 1,
            Mark(')' | ']' | '}') if depth == 0 => break,
            Mark(')' | ']' | '}') => depth -= 1,
            Mark(',') if depth == 0 => commas += 1,
            Text(context) if depth == 0 && commas == 2 && tokens[index - 1] == Mark(',') => {
                return Some(format!("{context}\u{4}{text}"));
            }
            _ => {}
        }
    }
    Some(text)
}

struct Lexer<'a> {
    chars: Chars<'a>,
    tokens: Vec<Token>,
}

impl Lexer<'_> {
    fn next_if(&mut self, test: impl Fn(char) -> bool) -> Option<char> {
        if self.chars.as_str().starts_with(test) { self.chars.next() } else { None }
    }

    fn skip(&mut self, char: char) -> bool {
        self.next_if(|next| next == char).is_some()
    }

    /// Reads code up to and including the first unmatched closing brace.
    fn read_block(&mut self) {
        let is_letter = |char: char| char.is_alphanumeric() || char == '_' || char == '$';
        while let Some(char) = self.chars.next() {
            match char {
                '/' if self.skip('/') => while self.next_if(|char| char != '\n').is_some() {},
                '/' if self.skip('*') => {
                    while self.chars.next().is_some_and(|char| !(char == '*' && self.skip('/'))) {}
                }
                '/' if self.expects_value() => self.skip_pattern(),
                '"' | '\'' | '`' => self.read_string(char),
                '{' => {
                    self.tokens.push(Mark('{'));
                    self.read_block();
                }
                '}' => return self.tokens.push(Mark('}')),
                _ if is_letter(char) => {
                    let rest = std::iter::from_fn(|| self.next_if(is_letter));
                    let word = [char].into_iter().chain(rest).collect();
                    self.tokens.push(Word(word));
                }
                _ if char.is_whitespace() => {}
                _ => self.tokens.push(Mark(char)),
            }
        }
    }

    /// Returns true if a slash would begin a regular expression here, and not a division.
    fn expects_value(&self) -> bool {
        match self.tokens.last() {
            Some(Word(word)) => ["return", "case", "of", "in"].contains(&word.as_str()),
            Some(Text(_) | Mark(')' | ']' | '}')) => false,
            Some(Mark(_)) | None => true,
        }
    }

    fn skip_pattern(&mut self) {
        let mut is_in_class = false;
        while let Some(char) = self.next_if(|char| char != '\n') {
            match char {
                '\\' => _ = self.chars.next(),
                '[' | ']' => is_in_class = char == '[',
                '/' if !is_in_class => break,
                _ => {}
            }
        }
        self.tokens.push(Word(String::new()));
    }

    fn read_string(&mut self, quote: char) {
        let (mut text, mut is_literal) = (String::new(), true);
        while let Some(char) = self.chars.next().filter(|char| *char != quote) {
            match char {
                '\\' => text.extend(self.read_escape()),
                '$' if quote == '`' && self.skip('{') => {
                    is_literal = false;
                    self.tokens.push(Mark('{'));
                    self.read_block();
                }
                _ => text.push(char),
            }
        }
        self.tokens.push(if is_literal { Text(text) } else { Word(String::new()) });
    }

    fn read_escape(&mut self) -> Option<char> {
        let digits: String = match self.chars.next()? {
            'n' => return Some('\n'),
            't' => return Some('\t'),
            '\n' => return None,
            'u' if self.skip('{') => {
                std::iter::from_fn(|| self.chars.next()).take_while(|char| *char != '}').collect()
            }
            'u' => self.chars.by_ref().take(4).collect(),
            'x' => self.chars.by_ref().take(2).collect(),
            char => return Some(char),
        };
        char::from_u32(u32::from_str_radix(&digits, 16).ok()?)
    }
}
