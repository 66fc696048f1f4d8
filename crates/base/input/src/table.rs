//! Splits text into rows of cells.
//!
//! Only the caller knows what a header of its table looks like. [`Table::find`] therefore offers it
//! each [`Separator`] with each of the first lines as the header, and keeps the best. Rows are
//! split on demand, so a long table needs no memory of its own. The text must be
//! [normalized](crate::normalize).
//!
//! ```
//! use input::table::Table;
//!
//! let text = "Results\n\nName;Time\na;1,5\n";
//! let score = |table: &Table| usize::from(table.header().position("time").is_some());
//! let table = Table::find(text, score).unwrap();
//! let row = table.rows().next().unwrap().unwrap();
//! assert_eq!((row.line, row.cell(1)), (4, "1,5"));
//! ```

mod aligned;
mod delimited;

pub use crate::separator::Separator;
use aligned::Layout;
use i18n::tr;
use std::borrow::Cow;
use std::fmt;

/// The number of non-blank lines in which the header is searched for.
pub const HEADER_LINES: usize = 20;

/// One line of a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row<'a> {
    /// The line number, counted from 1.
    pub line: usize,
    /// The whole line.
    pub text: &'a str,
    /// The cells, without the blanks around them. CSV's quotes and Markdown's bold and code marks
    /// are removed. Other quotes stay, because they can tell `"25"` from `25`; see [`unquote`].
    pub cells: Vec<Cow<'a, str>>,
    /// False if the row is space-separated, has more or fewer cells than the header, and does not
    /// line up with it. The cells are then in order, but their columns are unknown.
    pub is_placed: bool,
}

impl Row<'_> {
    /// Returns the cell in `column`, which is empty if the row is shorter.
    pub fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", |cell| cell)
    }

    /// Returns the column of the first cell that equals `name`, in any letter case.
    pub fn position(&self, name: &str) -> Option<usize> {
        self.cells.iter().position(|cell| unquote(cell).eq_ignore_ascii_case(name))
    }
}

/// Removes the double quotes around a cell, if it has them.
pub fn unquote(cell: &str) -> &str {
    cell.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).map_or(cell, str::trim)
}

/// A line with a quoted cell that is not closed. It would swallow the following rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpenQuote {
    /// The line number, counted from 1.
    pub line: usize,
}

impl fmt::Display for OpenQuote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(tr!("a quoted cell has no closing quote on its line"))
    }
}

impl std::error::Error for OpenQuote {}

/// The lines that have content, with their numbers. Blank lines and rules are left out.
#[derive(Clone, Debug)]
struct Lines<'a> {
    rest: &'a str,
    number: usize,
}

impl<'a> Iterator for Lines<'a> {
    type Item = (usize, &'a str);

    fn next(&mut self) -> Option<Self::Item> {
        while !self.rest.is_empty() {
            let (line, rest) = self.rest.split_once('\n').unwrap_or((self.rest, ""));
            (self.rest, self.number) = (rest, self.number + 1);
            if has_content(line) {
                return Some((self.number, line.trim_end_matches('\r')));
            }
        }
        None
    }
}

/// Returns false for a blank line, a spreadsheet's empty row and a rule such as `|---|---|`.
fn has_content(line: &str) -> bool {
    let is_blank = |c: char| c.is_whitespace() || matches!(c, ',' | ';' | '"' | '|');
    // The range holds Unicode's box-drawing characters.
    let is_rule = |c: char| matches!(c, '-' | '=' | '+' | ':' | '\u{2500}'..='\u{257f}');
    if !line.chars().all(|c| is_blank(c) || is_rule(c)) {
        return true;
    }
    // One or two dashes are a placeholder for a value.
    matches!(line.trim(), "-" | "--")
}

/// A table: its titles, its first row, and the rows below.
#[derive(Clone, Debug)]
pub struct Table<'a> {
    separator: Separator,
    titles: Vec<(usize, &'a str)>,
    header: Row<'a>,
    body: Lines<'a>,
    /// The positions of the columns. Only a space-separated table uses them.
    layout: Layout,
    /// True if each row also has a bar before its first cell.
    has_border: bool,
}

impl<'a> Table<'a> {
    /// Returns the table with the highest score, or `None` if every score is 0. Among equal scores,
    /// the earliest header wins, and then the order of [`Separator::ALL`]. A first line such as
    /// `sep=;` fixes the separator.
    ///
    /// For a table without a header, the "header" is its first row of data.
    pub fn find(text: &'a str, mut score: impl FnMut(&Self) -> usize) -> Option<Self> {
        let mut lines = Lines { rest: text, number: 0 };
        let declared = lines.clone().next().and_then(|(_, line)| declared_separator(line));
        if declared.is_some() {
            lines.next();
        }
        let mut titles = Vec::new();
        let (mut best_score, mut best) = (0, None);
        while titles.len() < HEADER_LINES
            && let Some(header) = lines.next()
        {
            for separator in Separator::ALL {
                if declared.is_none_or(|declared| declared == separator)
                    && let Some(table) = Self::new(separator, &titles, header, lines.clone())
                {
                    let score = score(&table);
                    if score > best_score {
                        (best_score, best) = (score, Some(table));
                    }
                }
            }
            // For the later candidates, this line is a title above the header.
            titles.push(header);
        }
        best
    }

    /// Creates the table whose header is the line `text`. Returns `None` if it has an open quote.
    fn new(
        separator: Separator,
        titles: &[(usize, &'a str)],
        (line, text): (usize, &'a str),
        body: Lines<'a>,
    ) -> Option<Self> {
        let next = body.clone().next().map(|(_, next)| next);
        let starts_with_bar = |line: &str| line.trim_start().starts_with(delimited::BARS);
        // A leading bar alone could also follow an empty first cell, so a border needs more proof.
        let has_border = starts_with_bar(text)
            && (text.trim_end().ends_with(delimited::BARS) || next.is_none_or(starts_with_bar));
        // The header gets its cells below, because `split` needs the table.
        let header = Row { line, text, cells: Vec::new(), is_placed: true };
        let (titles, layout) = (titles.to_vec(), Layout::default());
        let mut table = Self { separator, titles, header, body, layout, has_border };
        if separator.is_aligned() {
            let below = table.body.clone().map(|(_, line)| line);
            (table.layout, table.header.cells) =
                Layout::new(text, below, separator == Separator::Gaps);
        } else {
            table.header = table.split(line, text).ok()?;
        }
        Some(table)
    }

    /// Returns the separator of the cells.
    pub const fn separator(&self) -> Separator {
        self.separator
    }

    /// Returns the lines above the header, with their numbers.
    pub fn titles(&self) -> &[(usize, &'a str)] {
        &self.titles
    }

    /// Returns the first row. In a space-separated table, a blank above the rows' names is a cell.
    pub const fn header(&self) -> &Row<'a> {
        &self.header
    }

    /// Returns the rows below the header, including any notes below the table. Blank lines, empty
    /// rows and rules are left out.
    pub fn rows(&self) -> impl Iterator<Item = Result<Row<'a>, OpenQuote>> {
        self.body.clone().map(|(line, text)| self.split(line, text))
    }

    fn split(&self, line: usize, text: &'a str) -> Result<Row<'a>, OpenQuote> {
        let width = self.header.cells.len();
        let split_at =
            |delimiter| delimited::split(text, delimiter, width).ok_or(OpenQuote { line });
        let (cells, is_placed) = match self.separator {
            Separator::Tab => (split_at(b'\t')?, true),
            Separator::Semicolon => (split_at(b';')?, true),
            Separator::Comma => (split_at(b',')?, true),
            Separator::Bar => (delimited::split_at_bars(text, self.has_border), true),
            Separator::Gaps | Separator::Spaces => self.layout.split(text),
        };
        Ok(Row { line, text, cells, is_placed })
    }
}

/// Reads Excel's line `sep=;`.
fn declared_separator(line: &str) -> Option<Separator> {
    let (name, delimiter) = line.trim_start_matches('"').split_at_checked("sep=".len())?;
    match delimiter.bytes().next().filter(|_| name.eq_ignore_ascii_case("sep="))? {
        b'\t' => Some(Separator::Tab),
        b';' => Some(Separator::Semicolon),
        b',' => Some(Separator::Comma),
        b'|' => Some(Separator::Bar),
        _ => None,
    }
}
