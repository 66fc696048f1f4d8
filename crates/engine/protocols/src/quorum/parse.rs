//! Parses quorum systems from expressions with this grammar:
//!
//! ```text
//! sum     = product { "+" product }                 any of them
//! product = factor { "*" factor }                   all of them
//! factor  = name | "(" sum ")" | number "of" votes | "majority" votes
//!         | "choose" "(" number "," list ")"
//! votes   = "(" list ")"
//! list    = voters | "[" voters [","] "]"
//! voters  = [number] sum { "," [number] sum }
//! ```

use super::{Gate, QuorumSystem, all, any, gate, total_votes};
use machine::NodeId;
use std::fmt;

/// An error in a quorum expression, with its position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExpressionError {
    /// The column in characters, counted from 1.
    pub column: usize,
    /// The kind of error.
    pub problem: Problem,
}

/// A kind of error in a quorum expression. An empty token is the end of the expression.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// A closing parenthesis has no opening one.
    Unopened,
    /// An operator is missing before this token.
    MissingOperator(String),
    /// The first token was expected, but the second one was found.
    Expected(&'static str, String),
    /// A node or an opening parenthesis was expected, but this token was found.
    ExpectedNode(String),
    /// `choose` has no threshold.
    MissingThreshold,
    /// The caller rejected a name, with this message.
    Name(String),
    /// A threshold exceeds the total number of votes, which is the second value.
    TooFewVotes(u32, u32),
    /// A number of votes is 0, or above [`VOTES_MAX`].
    VotesOutOfRange,
    /// This word starts with a digit, but is not a number.
    LeadingDigit(String),
    /// Parentheses are nested more than [`DEPTH_MAX`] deep.
    TooDeep,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fn describe(token: &str) -> &str {
            if token.is_empty() { "the end of the expression" } else { token }
        }
        match self {
            Self::Unopened => f.write_str("this closing parenthesis has no opening parenthesis"),
            Self::MissingOperator(token) => write!(f, "expected + or * before \"{token}\""),
            Self::Expected(token, found) => {
                write!(f, "expected {token}, found {}", describe(found))
            }
            Self::ExpectedNode(found) => {
                write!(f, "expected a node or (, found {}", describe(found))
            }
            Self::MissingThreshold => {
                f.write_str("expected a threshold, as in choose(2, [a, b, c])")
            }
            Self::Name(message) => f.write_str(message),
            Self::TooFewVotes(threshold, total) => {
                write!(f, "the threshold {threshold} exceeds the total number of votes, {total}")
            }
            Self::VotesOutOfRange => write!(f, "a number of votes must be from 1 to {VOTES_MAX}"),
            Self::LeadingDigit(word) => {
                write!(
                    f,
                    "\"{word}\" is not a node name: put a name that begins with a digit in quotes"
                )
            }
            Self::TooDeep => write!(f, "parentheses are nested more than {DEPTH_MAX} deep"),
        }
    }
}

impl fmt::Display for ExpressionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "column {}: {}", self.column, self.problem)
    }
}

impl std::error::Error for ExpressionError {}

/// The maximum nesting depth of parentheses.
pub const DEPTH_MAX: u32 = 24;
/// The maximum value of a threshold or a weight.
pub const VOTES_MAX: u32 = 1_000;

/// The characters that can enclose a name.
const QUOTES: [char; 2] = ['"', '\''];

/// A function that returns the node with a given name, or an error message.
type NameResolver<'a> = &'a mut dyn FnMut(&str) -> Result<NodeId, String>;

impl QuorumSystem {
    /// Parses an expression such as `a*b + c*d`, `majority(a, b, c)`, `2 of (a, b, c)` or, with
    /// weights, `3 of (2 a, b, c)`. quoracle's `choose(2, [a, b, c])` and `majority([a, b, c])` are
    /// also accepted.
    ///
    /// `names` resolves each name to a node. A name begins with a letter and may contain digits and
    /// `- _ . : /`. It may also be an address such as `192.0.2.1` or `2001:db8::1`, or begin with any
    /// text in quotes, which `names` then gets too.
    ///
    /// # Errors
    /// Returns the column and a description of the first error if the expression is invalid or
    /// `names` rejects a name.
    pub fn parse(text: &str, names: NameResolver<'_>) -> Result<Self, ExpressionError> {
        let mut parser = Parser { text, offset: 0, depth: 0, names };
        let sum = parser.sum()?;
        match parser.peek() {
            "" => Ok(Self(sum)),
            ")" => Err(parser.error(Problem::Unopened)),
            other => Err(parser.error(Problem::MissingOperator(other.to_owned()))),
        }
    }
}

struct Parser<'a, 'b> {
    text: &'a str,
    /// The byte offset of the next character.
    offset: usize,
    depth: u32,
    names: NameResolver<'b>,
}

impl<'a> Parser<'a, '_> {
    /// Skips whitespace and returns the next token, which is empty at the end of the text.
    fn peek(&mut self) -> &'a str {
        let rest = self.text[self.offset..].trim_start();
        self.offset = self.text.len() - rest.len();
        let in_word = |c: char| is_letter(c) || c.is_ascii_digit() || "-_.:/".contains(c);
        let quote = rest.chars().next().filter(|c| QUOTES.contains(c));
        let quoted_len = quote.and_then(|quote| rest[1..].find(quote)).map_or(0, |len| len + 2);
        let after = &rest[quoted_len..];
        let word_len = quoted_len + after.find(|c| !in_word(c)).unwrap_or(after.len());
        let symbol_len = rest.chars().next().map_or(0, char::len_utf8);
        // A token is a whole word, or else a single character.
        &rest[..word_len.max(symbol_len)]
    }

    /// Consumes the next token if it equals `expected`, ignoring case. Returns true if it did.
    fn accept(&mut self, expected: &str) -> bool {
        let next = self.peek();
        let matches = next.eq_ignore_ascii_case(expected);
        self.offset += if matches { next.len() } else { 0 };
        matches
    }

    fn expect(&mut self, expected: &'static str) -> Result<(), ExpressionError> {
        if self.accept(expected) {
            return Ok(());
        }
        let found = self.peek().to_owned();
        Err(self.error(Problem::Expected(expected, found)))
    }

    fn error(&mut self, problem: Problem) -> ExpressionError {
        // Skip whitespace, so that the column points at the token.
        self.peek();
        let column = self.text[..self.offset].chars().count() + 1;
        ExpressionError { column, problem }
    }

    fn sum(&mut self) -> Result<Gate, ExpressionError> {
        self.series("+", Self::product, any)
    }

    fn product(&mut self) -> Result<Gate, ExpressionError> {
        self.series("*", Self::factor, all)
    }

    /// Parses operands with `separator` between them, and combines two or more with `join`.
    fn series(
        &mut self,
        separator: &str,
        parse: fn(&mut Self) -> Result<Gate, ExpressionError>,
        join: fn(Vec<Gate>) -> Gate,
    ) -> Result<Gate, ExpressionError> {
        let first = parse(self)?;
        if !self.accept(separator) {
            return Ok(first);
        }
        let mut inputs = vec![first, parse(self)?];
        while self.accept(separator) {
            inputs.push(parse(self)?);
        }
        Ok(join(inputs))
    }

    fn factor(&mut self) -> Result<Gate, ExpressionError> {
        if let Some(threshold) = self.number()? {
            let error_offset = self.offset;
            self.expect("of")?;
            let inputs = self.votes()?;
            return self.threshold(threshold, inputs, error_offset);
        }
        if self.accept("(") {
            let sum = self.nested(Self::sum)?;
            self.expect(")")?;
            return Ok(sum);
        }
        let word = self.peek();
        if !is_name(word) {
            return Err(self.error(Problem::ExpectedNode(word.to_owned())));
        }
        let start = self.offset;
        self.offset += word.len();
        if word.eq_ignore_ascii_case("majority") && self.peek() == "(" {
            let inputs = self.votes()?;
            return Ok(gate(total_votes(&inputs) / 2 + 1, inputs));
        }
        if word.eq_ignore_ascii_case("choose") && self.accept("(") {
            let error_offset = self.offset;
            let Some(threshold) = self.number()? else {
                return Err(self.error(Problem::MissingThreshold));
            };
            self.expect(",")?;
            let inputs = self.list()?;
            return self.threshold(threshold, inputs, error_offset);
        }
        (self.names)(word).map(Gate::Node).map_err(|message| {
            self.offset = start;
            self.error(Problem::Name(message))
        })
    }

    /// Builds a threshold gate. An error points to the byte at `offset`.
    fn threshold(
        &mut self,
        threshold: u32,
        inputs: Vec<(u32, Gate)>,
        offset: usize,
    ) -> Result<Gate, ExpressionError> {
        if threshold > total_votes(&inputs) {
            self.offset = offset;
            return Err(self.error(Problem::TooFewVotes(threshold, total_votes(&inputs))));
        }
        Ok(gate(threshold, inputs))
    }

    /// Parses a number of votes if the next token starts with a digit.
    fn number(&mut self) -> Result<Option<u32>, ExpressionError> {
        let word = self.peek();
        if !word.starts_with(|c: char| c.is_ascii_digit()) || is_name(word) {
            return Ok(None);
        }
        match word.parse() {
            Ok(number @ 1..=VOTES_MAX) => {
                self.offset += word.len();
                Ok(Some(number))
            }
            Ok(_) => Err(self.error(Problem::VotesOutOfRange)),
            Err(_) => Err(self.error(Problem::LeadingDigit(word.to_owned()))),
        }
    }

    fn votes(&mut self) -> Result<Vec<(u32, Gate)>, ExpressionError> {
        self.expect("(")?;
        self.list()
    }

    /// Parses the voters, with or without square brackets, and the closing parenthesis.
    fn list(&mut self) -> Result<Vec<(u32, Gate)>, ExpressionError> {
        let in_brackets = self.accept("[");
        let mut inputs = Vec::new();
        loop {
            let start = self.offset;
            let mut votes = self.number()?.unwrap_or(1);
            if self.peek().eq_ignore_ascii_case("of") {
                // The number is the threshold of a nested system, not a weight, so backtrack.
                (self.offset, votes) = (start, 1);
            }
            inputs.push((votes, self.nested(Self::sum)?));
            let has_comma = self.accept(",");
            let is_trailing_comma = has_comma && in_brackets && self.peek() == "]";
            if !has_comma || is_trailing_comma {
                break;
            }
        }
        if in_brackets {
            self.expect("]")?;
        }
        self.expect(")")?;
        Ok(inputs)
    }

    /// Runs `parse` one level deeper. The limit keeps the recursion from overflowing the stack.
    fn nested(
        &mut self,
        parse: fn(&mut Self) -> Result<Gate, ExpressionError>,
    ) -> Result<Gate, ExpressionError> {
        if self.depth == DEPTH_MAX {
            return Err(self.error(Problem::TooDeep));
        }
        self.depth += 1;
        let result = parse(self);
        self.depth -= 1;
        result
    }
}

/// Returns true if a token is a name. A word such as `2a` is none, because it may mean `2 a`.
fn is_name(token: &str) -> bool {
    let host = token.split(':').next().unwrap_or_default();
    let is_address = host.matches('.').count() >= 2 || token.matches(':').count() >= 2;
    token.starts_with(is_letter) || is_address || (token.len() > 2 && token.starts_with(QUOTES))
}

/// Returns true if the character can start a name: an ASCII letter, or any non-ASCII character
/// except whitespace.
fn is_letter(c: char) -> bool {
    c.is_ascii_alphabetic() || (!c.is_ascii() && !c.is_whitespace())
}
