//! Parsing of a pasted table, with automatic detection of its separator and header line.

/// A table whose columns and rows are named by its first row and first column.
pub(crate) struct Table {
    pub columns: Vec<String>,
    pub rows: Vec<(String, Vec<String>)>,
}

/// Longer names are cut, in letters.
pub const NAME_MAX: usize = 24;
/// Lines in which the head is looked for: titles may stand above it.
pub const HEAD_LINES: usize = 5;
/// Lines that are read at most.
pub const LINES_MAX: usize = 64;

impl Table {
    /// Parses a table. It tries tabs, semicolons, commas and spaces, and picks the separator and
    /// header line that name the most rows. Returns `None` if no header line names any row.
    pub fn read(text: &str) -> Option<Self> {
        let text = text.trim_start_matches('\u{feff}');
        let mut best: Option<(usize, usize, Vec<Vec<String>>, char)> = None;
        for separator in ['\t', ';', ',', ' '] {
            let lines = text.split(['\n', '\r']).map(|line| cells(line, separator));
            let lines = lines.filter(|cells| cells.iter().any(|cell| !cell.is_empty()));
            let lines: Vec<_> = lines.take(LINES_MAX).collect();
            for head in 0..lines.len().min(HEAD_LINES) {
                let named = named(&lines, head);
                if named > best.as_ref().map_or(0, |(named, ..)| *named) {
                    best = Some((named, head, lines.clone(), separator));
                }
            }
        }
        let (_, head, lines, separator) = best?;
        Some(Self::under(head, lines, separator))
    }

    fn under(head: usize, mut lines: Vec<Vec<String>>, separator: char) -> Self {
        let mut body = lines.split_off(head + 1);
        let mut columns = lines.remove(head);
        // Where spaces part the cells, nothing may stand in the corner.
        if !body.iter().any(|row| names(&columns[0], &row[0])) {
            columns.remove(0);
        }
        while columns.last().is_some_and(String::is_empty) {
            columns.pop();
        }
        let length = |row: Option<&Vec<String>>| row.map_or(0, Vec::len);
        if separator == ' ' && length(body.first()) > length(body.last()) {
            // An upper triangle without its empty cells.
            for row in &mut body {
                let missing = (columns.len() + 1).saturating_sub(row.len());
                row.splice(1..1, std::iter::repeat_n(String::new(), missing));
            }
        }
        let rows = body.into_iter().map(|mut row| (name(&row.remove(0)), row)).collect();
        Self { columns: columns.iter().map(|column| name(column)).collect(), rows }
    }
}

/// How many cells of a line are the first cells of lines below it.
fn named(lines: &[Vec<String>], head: usize) -> usize {
    let below: Vec<String> = lines[head + 1..].iter().map(|row| name(&row[0])).collect();
    let cells = lines[head].iter().filter(|cell| !cell.is_empty()).map(|cell| name(cell));
    cells.filter(|cell| below.iter().any(|row| row.eq_ignore_ascii_case(cell))).count()
}

fn names(column: &str, row: &str) -> bool {
    !column.is_empty() && name(column).eq_ignore_ascii_case(&name(row))
}

/// Normalizes a region name: replaces the separators that links use with spaces, and truncates the
/// result.
pub(crate) fn name(text: &str) -> String {
    let parts = text
        .split(|c: char| c.is_whitespace() || c.is_control() || matches!(c, '_' | ',' | ':' | '/'));
    let parts = parts.filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ");
    parts.chars().take(NAME_MAX).collect::<String>().trim_end().to_owned()
}

/// The cells of a line, without quotes and the blanks around them. Several spaces part as one does.
fn cells(line: &str, separator: char) -> Vec<String> {
    let parts = |c: char| c == separator || separator == ' ' && c.is_whitespace();
    let (mut cells, mut cell, mut quoted) = (Vec::new(), String::new(), false);
    for letter in line.chars() {
        if letter == '"' {
            quoted = !quoted;
        } else if parts(letter) && !quoted {
            cells.push(std::mem::take(&mut cell));
        } else {
            cell.push(letter);
        }
    }
    cells.push(cell);
    if separator == ' ' {
        cells.retain(|cell| !cell.is_empty());
    }
    cells.iter().map(|cell| cell.trim().to_owned()).collect()
}
