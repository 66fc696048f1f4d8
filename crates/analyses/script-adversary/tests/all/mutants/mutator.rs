//! Makes one small change to a script. It knows the syntax of Rhai, and no protocol.

use super::tokens::{Token, tokens};
use sim::Rng;
use std::collections::BTreeSet;
use std::ops::Range;

/// The words that start a statement which is never dropped. Without a `let`, a script merely fails
/// on an unknown variable.
const KEPT: [&str; 9] = ["let", "const", "fn", "if", "else", "for", "while", "loop", "switch"];

/// A constant of this size or more is divided, because a change by 1 seldom matters.
const LARGE_CONSTANT: u64 = 10;

/// A replacement of some bytes of a script.
pub struct Edit {
    range: Range<usize>,
    text: String,
}

impl Edit {
    /// Replaces the tokens from the first to the last one of `span`.
    fn new(span: &[Token<'_>], text: impl Into<String>) -> Self {
        Self { range: span[0].start..span[span.len() - 1].end(), text: text.into() }
    }

    pub fn apply(&self, source: &str) -> String {
        [&source[..self.range.start], &self.text, &source[self.range.end..]].concat()
    }

    pub fn line(&self, source: &str) -> usize {
        source[..self.range.start].matches('\n').count() + 1
    }

    /// Returns one line of text, such as ``column 7: `<` -> `<=` ``.
    pub fn describe(&self, source: &str) -> String {
        let column = source[..self.range.start].chars().rev().take_while(|it| *it != '\n').count();
        let [old, new] = [&source[self.range.clone()], &self.text]
            .map(|text| text.split_whitespace().collect::<Vec<_>>().join(" "));
        format!("column {}: `{old}` -> `{new}`", column + 1)
    }
}

/// A mutation operator. It returns the edits that start at the token with an index.
type Operator<'a> = fn(&Mutator<'a>, usize) -> Vec<Edit>;

/// A script and its tokens.
pub struct Mutator<'a> {
    source: &'a str,
    tokens: Vec<Token<'a>>,
    /// False if a timer can expire at any time, so that its duration is not worth changing.
    has_clocks: bool,
}

impl<'a> Mutator<'a> {
    const OPERATORS: [Operator<'a>; 9] = [
        Self::drop_statement,
        Self::change_comparison,
        Self::change_constant,
        Self::swap_connective,
        Self::negate_condition,
        Self::drop_condition,
        Self::swap_extreme,
        Self::replace_field,
        Self::replace_majority,
    ];

    pub fn new(source: &'a str, has_clocks: bool) -> Self {
        Self { source, tokens: tokens(source), has_clocks }
    }

    /// Returns all edits that give distinct scripts, in a random order. The operators take turns,
    /// so the first few edits are of different kinds.
    pub fn edits(&self, rng: &mut Rng) -> Vec<Edit> {
        let mut turns = Vec::new();
        for operator in shuffled(Self::OPERATORS.to_vec(), rng) {
            let edits = (0..self.tokens.len()).flat_map(|at| operator(self, at)).collect();
            turns.extend(shuffled(edits, rng).into_iter().enumerate());
        }
        turns.sort_by_key(|(turn, _)| *turn);
        let mut seen = BTreeSet::from([self.source.to_owned()]);
        let edits = turns.into_iter().map(|(_, edit)| edit);
        edits.filter(|edit| seen.insert(edit.apply(self.source))).collect()
    }

    /// Returns the text of the token at a distance from another, or "" outside the script.
    fn text(&self, at: usize, distance: isize) -> &'a str {
        let token = at.checked_add_signed(distance).and_then(|index| self.tokens.get(index));
        token.map_or("", |token| token.text)
    }

    /// Returns the index of the next token `text` that is directly inside the same brackets.
    fn next_sibling(&self, at: usize, text: &str) -> Option<usize> {
        let depth = self.tokens[at].depth;
        let mut inside = (at..self.tokens.len()).take_while(|it| self.tokens[*it].depth >= depth);
        inside.find(|it| self.tokens[*it].depth == depth && self.tokens[*it].text == text)
    }

    fn source_of(&self, span: &[Token<'_>]) -> &'a str {
        &self.source[span[0].start..span[span.len() - 1].end()]
    }

    fn replace(&self, at: usize, texts: &[&str]) -> Vec<Edit> {
        texts.iter().map(|text| Edit::new(&self.tokens[at..=at], *text)).collect()
    }

    fn drop_statement(&self, at: usize) -> Vec<Edit> {
        let is_start = matches!(self.text(at, -1), "{" | "}" | ";")
            && self.tokens[at].is_word()
            && !KEPT.contains(&self.text(at, 0));
        let end = self.next_sibling(at, ";").filter(|_| is_start);
        end.map(|end| Edit::new(&self.tokens[at..=end], "")).into_iter().collect()
    }

    fn change_comparison(&self, at: usize) -> Vec<Edit> {
        match self.text(at, 0) {
            "<" => self.replace(at, &["<=", ">", "!="]),
            ">" => self.replace(at, &[">=", "<", "!="]),
            "<=" => self.replace(at, &["<", "=="]),
            ">=" => self.replace(at, &[">", "=="]),
            // Strings and () have no useful order.
            "==" if self.text(at, 1).starts_with(['"', '(']) => self.replace(at, &["!="]),
            "!=" if self.text(at, 1).starts_with(['"', '(']) => self.replace(at, &["=="]),
            "==" => self.replace(at, &["<=", ">="]),
            "!=" => self.replace(at, &["<", ">"]),
            _ => Vec::new(),
        }
    }

    fn change_constant(&self, at: usize) -> Vec<Edit> {
        let Ok(value) = self.text(at, 0).parse::<u64>() else { return Vec::new() };
        let depth = self.tokens[at].depth;
        let bracket = self.tokens[..at].iter().rposition(|token| token.depth < depth);
        let is_duration = bracket.is_some_and(|bracket| self.text(bracket, -1) == "set_timer");
        let values = match value {
            _ if is_duration && !self.has_clocks => Vec::new(),
            0 => vec![1],
            1..LARGE_CONSTANT => vec![value - 1, value + 1],
            _ => vec![value / 2, value / LARGE_CONSTANT],
        };
        values.iter().flat_map(|value| self.replace(at, &[&value.to_string()])).collect()
    }

    fn swap(&self, at: usize, pair: [&str; 2]) -> Vec<Edit> {
        let position = pair.iter().position(|text| *text == self.text(at, 0));
        position.map_or_else(Vec::new, |position| self.replace(at, &[pair[1 - position]]))
    }

    fn swap_connective(&self, at: usize) -> Vec<Edit> {
        self.swap(at, ["&&", "||"])
    }

    fn swap_extreme(&self, at: usize) -> Vec<Edit> {
        self.swap(at, ["max", "min"])
    }

    /// Returns the condition of an `if` that starts at a token.
    fn condition(&self, at: usize) -> Option<&[Token<'a>]> {
        let end = self.next_sibling(at, "{").filter(|_| self.text(at, -1) == "if")?;
        Some(&self.tokens[at..end])
    }

    fn negate_condition(&self, at: usize) -> Vec<Edit> {
        let negate = |span| Edit::new(span, format!("!({})", self.source_of(span)));
        self.condition(at).map(negate).into_iter().collect()
    }

    /// Keeps only one side of a compound condition, and makes any other condition constant.
    fn drop_condition(&self, at: usize) -> Vec<Edit> {
        let Some(span) = self.condition(at) else { return Vec::new() };
        let joins = |it: &Token<'_>| it.depth == span[0].depth && matches!(it.text, "&&" | "||");
        let texts = match span.iter().position(joins) {
            Some(middle) => [&span[..middle], &span[middle + 1..]].map(|it| self.source_of(it)),
            None => ["true", "false"],
        };
        texts.into_iter().map(|text| Edit::new(span, text)).collect()
    }

    /// Returns the word before the dot if a token names a field, and not a method.
    fn owner_of_field(&self, at: usize) -> Option<&'a str> {
        (self.text(at, -1) == "." && self.text(at, 1) != "(").then(|| self.text(at, -2))
    }

    /// Replaces a field by another one that the script uses with the same owner.
    fn replace_field(&self, at: usize) -> Vec<Edit> {
        let Some(owner) = self.owner_of_field(at) else { return Vec::new() };
        let uses = (0..self.tokens.len()).filter(|it| self.owner_of_field(*it) == Some(owner));
        let mut fields: BTreeSet<&str> = uses.map(|it| self.text(it, 0)).collect();
        fields.remove(self.text(at, 0));
        self.replace(at, &Vec::from_iter(fields))
    }

    fn replace_majority(&self, at: usize) -> Vec<Edit> {
        match [0, 1, 2].map(|distance| self.text(at, distance)) {
            ["majority", "(", ")"] => {
                ["1", "nodes()"].map(|text| Edit::new(&self.tokens[at..at + 3], text)).into()
            }
            _ => Vec::new(),
        }
    }
}

fn shuffled<T>(mut items: Vec<T>, rng: &mut Rng) -> Vec<T> {
    for last in (1..items.len()).rev() {
        items.swap(last, rng.below(last as u32 + 1) as usize);
    }
    items
}

fn all_mutants(source: &str, has_clocks: bool) -> BTreeSet<String> {
    let edits = Mutator::new(source, has_clocks).edits(&mut Rng::new(0));
    edits.iter().map(|edit| edit.apply(source)).collect()
}

#[test]
fn each_operator_changes_the_code() {
    let source = "fn f() { if m.a < majority() && m.b { g(max(x, 1)); } }";
    let condition = "m.a < majority() && m.b";
    let mutants = all_mutants(source, false);
    for (old, new) in [
        ("g(max(x, 1));", ""),
        ("<", "<="),
        ("1", "2"),
        ("&&", "||"),
        (condition, "!(m.a < majority() && m.b)"),
        (condition, "m.b"),
        ("max", "min"),
        ("m.a", "m.b"),
        ("majority()", "nodes()"),
    ] {
        assert!(mutants.contains(&source.replace(old, new)), "{old} -> {new}");
    }
}

#[test]
fn comments_strings_and_irrelevant_durations_are_not_changed() {
    let source = "// 1 < 2\nfn f() { /* max(1, 2); */ set_timer(\"\\\" 1 && 2\", 100) }";
    assert_eq!(all_mutants(source, false), BTreeSet::new());
    let shorter = ["50", "10"].map(|ms| source.replace("100", ms));
    assert_eq!(all_mutants(source, true), BTreeSet::from(shorter));
}
