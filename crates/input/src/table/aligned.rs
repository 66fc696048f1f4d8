//! Splits a line at spaces, and finds each cell's column from its position under the header.

use crate::number::{Unit, is_number};
use std::borrow::Cow;

/// The distance between tab stops.
const TAB_WIDTH: usize = 8;

/// The number of rows that decide whether the header has an empty corner.
const CORNER_ROWS: usize = 3;

/// One or more words of a line.
#[derive(Clone, Copy, Debug)]
struct Span {
    /// The byte offsets of the start and the end.
    bytes: (usize, usize),
    /// The screen column of the first character.
    left: usize,
    /// The screen column after the last character.
    right: usize,
    /// True if a single space separates this span from the previous span.
    follows_closely: bool,
}

impl Span {
    fn text(self, line: &str) -> &str {
        &line[self.bytes.0..self.bytes.1]
    }

    fn extend(&mut self, to: Self) {
        (self.bytes.1, self.right) = (to.bytes.1, to.right);
    }

    /// Returns true if the spans share their left edge, their right edge or their centre.
    fn lines_up(self, other: Self) -> bool {
        self.left == other.left
            || self.right == other.right
            || (self.left + self.right).abs_diff(other.left + other.right) <= 1
    }
}

/// The positions of the header's cells.
#[derive(Clone, Debug, Default)]
pub(super) struct Layout {
    columns: Vec<Span>,
    /// True if a cell of the header may have several words.
    by_gaps: bool,
}

impl Layout {
    /// Returns the layout and the cells of a header.
    pub fn new<'a>(
        header: &'a str,
        below: impl Iterator<Item = &'a str>,
        by_gaps: bool,
    ) -> (Self, Vec<Cow<'a, str>>) {
        let spans = |line| if by_gaps { phrases(&words(line)) } else { words(line) };
        let mut columns = spans(header);
        let indent = columns.first().map_or(0, |first| first.left);
        if indent > 0 {
            let firsts = below.take(CORNER_ROWS).filter_map(|line| spans(line).first().copied());
            if firsts.map(|first| first.right).min().is_some_and(|right| right <= indent) {
                let corner = Span { bytes: (0, 0), left: 0, right: 1, follows_closely: false };
                columns.insert(0, corner);
            }
        }
        let cells = texts(&columns, header);
        (Self { columns, by_gaps }, cells)
    }

    /// Returns the cells of a line, and true if each cell is in its column.
    pub fn split<'a>(&self, line: &'a str) -> (Vec<Cow<'a, str>>, bool) {
        let words = words(line);
        let phrases = phrases(&words);
        let width = self.columns.len();
        if phrases.len() == width {
            return (texts(&phrases, line), true);
        }
        // With one word for each column, only an exact alignment can show an empty cell.
        let is_full = words.len() == width;
        let placed = match phrases.len() {
            1 if words.len() > 1 && words[0].left == 0 => None,
            _ if is_full => self.assign_columns(&phrases, true),
            _ => self.assign_columns(&phrases, false).or_else(|| self.assign_columns(&words, true)),
        };
        match placed {
            Some(cells) => {
                let text = |cell: &Option<Span>| cell.map_or("", |span| span.text(line)).into();
                (cells.iter().map(text).collect(), true)
            }
            None if self.by_gaps && !is_full && phrases.len() > 1 => (texts(&phrases, line), false),
            None => (texts(&words, line), is_full),
        }
    }

    /// Puts each span into the one column that it overlaps. Returns `None` if a span overlaps no
    /// column or several, or if two spans share a column.
    fn assign_columns(&self, spans: &[Span], must_line_up: bool) -> Option<Vec<Option<Span>>> {
        let mut cells = vec![None; self.columns.len()];
        for &span in spans {
            let first = self.columns.partition_point(|column| column.right <= span.left);
            let end = self.columns.partition_point(|column| column.left < span.right);
            // Under an empty corner, a row's name may be anywhere before the second column.
            let is_name = end <= 1 && self.columns.first()?.bytes.1 == 0;
            let column = if is_name { 0 } else { first };
            let fits = is_name
                || end == first + 1 && (!must_line_up || span.lines_up(self.columns[first]));
            if !fits || cells[column].replace(span).is_some() {
                return None;
            }
        }
        Some(cells)
    }
}

fn texts<'a>(spans: &[Span], line: &'a str) -> Vec<Cow<'a, str>> {
    spans.iter().map(|span| span.text(line).into()).collect()
}

/// Joins the words that are one space apart.
fn phrases(words: &[Span]) -> Vec<Span> {
    let mut phrases: Vec<Span> = Vec::with_capacity(words.len());
    for &word in words {
        match phrases.last_mut() {
            Some(last) if word.follows_closely => last.extend(word),
            _ => phrases.push(word),
        }
    }
    phrases
}

/// Splits a line into words. Quotes and brackets hold a word together, and a unit stays with its
/// number or its label: `40 ms`, `time (ms)`.
fn words(line: &str) -> Vec<Span> {
    let mut words: Vec<Span> = Vec::new();
    let (mut offset, mut column) = (0, 0);
    while let Some(c) = line[offset..].chars().next() {
        if c.is_whitespace() {
            column += if c == '\t' { TAB_WIDTH - column % TAB_WIDTH } else { 1 };
            offset += c.len_utf8();
            continue;
        }
        let text = &line[offset..offset + word_length(&line[offset..])];
        let gap = words.last().map(|last| &line[last.bytes.1..offset]);
        let word = Span {
            bytes: (offset, offset + text.len()),
            left: column,
            right: column + text.chars().count(),
            follows_closely: gap.is_some_and(|gap| gap != "\t" && gap.chars().nth(1).is_none()),
        };
        match words.last_mut() {
            Some(last) if word.follows_closely && is_unit_of(text, last.text(line)) => {
                last.extend(word);
            }
            _ => words.push(word),
        }
        (offset, column) = (word.bytes.1, word.right);
    }
    words
}

fn is_unit_of(word: &str, previous: &str) -> bool {
    match word.strip_prefix('(').and_then(|rest| rest.strip_suffix(')')) {
        Some(unit) => Unit::parse(unit).is_some(),
        None => {
            previous.ends_with(|c: char| c.is_ascii_digit())
                && Unit::parse(word).is_some()
                && is_number(previous)
        }
    }
}

/// Returns the length in bytes of the first word of `text`.
fn word_length(text: &str) -> usize {
    let is_grouped = text.starts_with(['"', '[', '(', '{']) || text.starts_with("#{");
    let (mut depth, mut in_quotes, mut previous) = (0_usize, false, ' ');
    for (offset, c) in text.char_indices() {
        match c {
            '"' if is_grouped && previous != '\\' => in_quotes = !in_quotes,
            _ if in_quotes => {}
            '[' | '(' | '{' if is_grouped => depth += 1,
            ']' | ')' | '}' => depth = depth.saturating_sub(1),
            // A no-break space between digits separates thousands.
            '\u{a0}' | '\u{202f}' | '\u{2009}'
                if previous.is_ascii_digit()
                    && text[offset + c.len_utf8()..].starts_with(|c: char| c.is_ascii_digit()) => {}
            _ if c.is_whitespace() && depth == 0 => return offset,
            _ => {}
        }
        previous = c;
    }
    text.trim_end().len()
}
