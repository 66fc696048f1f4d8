//! Splits a line into words.

use crate::forms::CONNECTIVES;
use std::fmt;

/// A word of a line.
#[derive(Clone, Copy)]
pub enum Token<'a> {
    /// A keyword or a name, depending on its position.
    Word(&'a str),
    /// A text in quotation marks, which is never a keyword.
    Quoted(&'a str),
    /// A word or a sign that is never a name.
    Keyword(&'a str),
}

impl<'a> Token<'a> {
    /// Returns the text, if the token can be a keyword.
    pub fn keyword(self) -> Option<&'a str> {
        match self {
            Self::Word(text) | Self::Keyword(text) => Some(text),
            Self::Quoted(_) => None,
        }
    }

    /// Returns true if the token is this keyword, in any letter case.
    pub fn is(self, keyword: &str) -> bool {
        self.keyword().is_some_and(|text| text.eq_ignore_ascii_case(keyword))
    }

    /// Returns the text, if the token can be a name.
    pub fn name(self) -> Option<&'a str> {
        match self {
            Self::Word(text) | Self::Quoted(text) => Some(text).filter(|it| !it.is_empty()),
            Self::Keyword(_) => None,
        }
    }
}

impl fmt::Display for Token<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Word(text) | Self::Keyword(text) => f.write_str(text),
            Self::Quoted(text) => write!(f, "\"{text}\""),
        }
    }
}

/// Returns the tokens of a line, or `None` if a quotation does not end.
pub fn split(line: &str) -> Option<Vec<Token<'_>>> {
    let (mut tokens, mut rest) = (Vec::<Token<'_>>::new(), line.trim());
    while !rest.is_empty() {
        // In other statements, a bar can be a part of a name.
        let has_bars = tokens.first().is_some_and(|it| it.is("partition"));
        let (token, after) = if let Some(quoted) = rest.strip_prefix(['"', '“']) {
            let (text, after) = quoted.split_once(['"', '”'])?;
            (Token::Quoted(text.trim()), after)
        } else if let Some(after) = rest.strip_prefix('|').filter(|_| has_bars) {
            (Token::Keyword("|"), after)
        } else {
            let end = rest.find(|it: char| it.is_whitespace() || (has_bars && it == '|'));
            let (word, after) = rest.split_at(end.unwrap_or(rest.len()));
            let is_connective = CONNECTIVES.iter().any(|it| it.eq_ignore_ascii_case(word));
            (if is_connective { Token::Keyword(word) } else { Token::Word(word) }, after)
        };
        tokens.push(token);
        rest = after.trim_start();
    }
    Some(tokens)
}

/// Returns the line that consists of these tokens.
pub fn join(tokens: &[Token<'_>]) -> String {
    tokens.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
}
