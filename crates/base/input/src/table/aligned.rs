//! Splits a line at spaces, and finds each cell's column from its position under the header.
//!
//! ```text
//!            Oslo   New York
//! Oslo              90 ms
//! New York   91 ms
//! ```
//!
//! A cell is a word or a *phrase*: a run of words that are one space apart. A row with one phrase
//! for each column needs no positions. In other rows, the positions show which cells are empty. The
//! header above has an *empty corner*: the column of the rows' names has no heading.

use crate::number::{Unit, is_number};
use std::borrow::Cow;

/// The distance between tab stops.
const TAB_WIDTH: usize = 8;

/// The number of rows that decide whether the header has an empty corner.
const CORNER_ROWS: usize = 3;

/// One or more words of a line.
#[derive(Clone, Copy, Debug)]
struct Span {
    /// The byte offset of the first character.
    start: usize,
    /// The byte offset after the last character.
    end: usize,
    /// The screen column of the first character.
    left: usize,
    /// The screen column after the last character.
    right: usize,
    /// True if a single space separates this span from the previous span.
    follows_closely: bool,
}

impl Span {
    /// The header cell that represents an empty corner. No other span is empty.
    const EMPTY_CORNER: Self = Self { start: 0, end: 0, left: 0, right: 1, follows_closely: false };

    fn is_empty_corner(self) -> bool {
        self.start == self.end
    }

    fn text(self, line: &str) -> &str {
        &line[self.start..self.end]
    }

    fn extend(&mut self, to: Self) {
        (self.end, self.right) = (to.end, to.right);
    }

    /// Returns true if the spans share their left edge, their right edge or their centre.
    fn lines_up(self, other: Self) -> bool {
        self.left == other.left
            || self.right == other.right
            || (self.left + self.right).abs_diff(other.left + other.right) <= 1
    }
}

/// The condition under which a span belongs to a header cell.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fit {
    /// Any overlap is enough.
    Overlaps,
    /// They must also share an edge or their centre.
    LinesUp,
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
            // The corner is empty if some row's first cell ends before the header starts.
            let firsts = below.take(CORNER_ROWS).filter_map(|line| spans(line).first().copied());
            if firsts.map(|first| first.right).min().is_some_and(|right| right <= indent) {
                columns.insert(0, Span::EMPTY_CORNER);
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
        let has_word_per_column = words.len() == width;
        // Single spaces from the left margin on show no sign of alignment.
        let is_unaligned = phrases.len() == 1 && words.len() > 1 && words[0].left == 0;
        let placed = if is_unaligned {
            None
        } else if has_word_per_column {
            // Only an exact alignment can show that such a row has an empty cell.
            self.assign_columns(&phrases, Fit::LinesUp)
        } else {
            self.assign_columns(&phrases, Fit::Overlaps)
                .or_else(|| self.assign_columns(&words, Fit::LinesUp))
        };
        match placed {
            Some(cells) => {
                let text = |cell: &Option<Span>| cell.map_or("", |span| span.text(line)).into();
                (cells.iter().map(text).collect(), true)
            }
            // The positions do not help, so the cells are returned in order.
            None if self.by_gaps && !has_word_per_column && phrases.len() > 1 => {
                (texts(&phrases, line), false)
            }
            None => (texts(&words, line), has_word_per_column),
        }
    }

    /// Puts each span into the one column that it overlaps. Returns `None` if a span overlaps no
    /// column or several, or if two spans share a column.
    fn assign_columns(&self, spans: &[Span], fit: Fit) -> Option<Vec<Option<Span>>> {
        let mut cells = vec![None; self.columns.len()];
        for &span in spans {
            // The span overlaps the columns `first..end`.
            let first = self.columns.partition_point(|column| column.right <= span.left);
            let end = self.columns.partition_point(|column| column.left < span.right);
            // Under an empty corner, a row's name may be anywhere before the second column.
            let is_name = end <= 1 && self.columns.first()?.is_empty_corner();
            let column = if is_name { 0 } else { first };
            let fits_one_column =
                end == first + 1 && (fit == Fit::Overlaps || span.lines_up(self.columns[first]));
            let fits = is_name || fits_one_column;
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
        let gap = words.last().map(|last| &line[last.end..offset]);
        let word = Span {
            start: offset,
            end: offset + text.len(),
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
        (offset, column) = (word.end, word.right);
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
    // Quotes and brackets count only in a word that starts with one. `#{` opens a set in EDN.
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
