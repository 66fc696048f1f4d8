//! Finds the cells of a matrix, whose first row and first column name the regions.
//!
//! ```text
//! From \ To   Oslo   Rome     <- the header: the corner, and then the columns of times
//! Oslo               40
//! Rome        41
//! ```
//!
//! 1. [`Header::of`] scores each line that could be the header, mainly by the number of its cells
//!    that also name a row.
//! 2. [`Header::matrix_rows`] separates the rows of times from notes and totals.
//! 3. [`Header::align`] restores the empty cells that copying has lost, as in a triangular matrix.
//! 4. [`Header::cells`] assigns each time to its two regions.
//!
//! A table is *aligned* if spaces separate its cells. A row is *placed* if the column of each of
//! its cells is known.

use super::cells::{Cell, Cells, is_text, label, name_key, rows, sample};
use i18n::tr;
use input::number::{Decimal, Number, Unit, is_missing, is_number};
use input::table::{Row, Table, unquote};
use input::{quote, words};
use std::collections::{BTreeMap, BTreeSet};

/// The number of leading columns in which the rows' names are searched for.
const NAME_COLUMNS: usize = 3;

const FROM: [&str; 3] = ["from", "source", "src"];
const TO: [&str; 4] = ["to", "destination", "dest", "dst"];

/// Other words of a corner such as `RTT in ms`.
const CORNER: [&str; 11] =
    ["rtt", "latency", "ping", "time", "delay", "region", "round", "trip", "one", "way", "in"];

/// The names of rows and columns that summarize the others.
pub(super) const TOTALS: [&str; 10] =
    ["total", "grand total", "sum", "average", "avg", "mean", "median", "min", "max", "subtotal"];

/// Returns `None` if the text has no header that names rows.
pub(super) fn read(text: &str) -> Option<Result<Cells, String>> {
    let table = Table::find(text, |table| Header::of(table).map_or(0, |header| header.score))?;
    Some(Header::of(&table)?.cells(&table))
}

/// The meaning of a matrix's first row.
struct Header {
    /// The column that holds the rows' names.
    name_column: usize,
    /// The text before the first column of times, such as `From \ To`.
    corner: String,
    /// The name and unit of each column of times.
    columns: Vec<(String, Option<Unit>)>,
    /// The number of cells between a row's name and its first time, which lie under the further
    /// words of the corner. It is `None` if the rows do not line up with the header.
    gap: Option<usize>,
    /// The plausibility of this header. The number of columns that name a row counts most.
    score: usize,
}

/// A row of the matrix.
struct MatrixRow {
    /// The line number in the text.
    line: usize,
    name: String,
    /// The column that has the same name.
    diagonal: Option<usize>,
    /// The cells after the name, without empty cells at the end.
    values: Vec<String>,
    /// True if the column of each value is known.
    is_placed: bool,
    /// True if the row has a cell, which may be empty, for every column.
    is_full: bool,
}

impl Header {
    /// Interprets the table's first row, with the most plausible column for the rows' names.
    fn of(table: &Table<'_>) -> Option<Self> {
        let cells = &table.header().cells;
        let column_names =
            || cells.iter().skip(1).map(|cell| unquote(cell)).filter(|cell| !cell.is_empty());
        // Numbers are names only if they count the regions. Otherwise, this row holds times.
        let counts_from = |first| {
            column_names().zip(first..).all(|(cell, index): (_, u32)| cell.parse() == Ok(index))
        };
        let has_numbered_columns =
            !is_number(&cells.first()?[..]) && (counts_from(0) || counts_from(1));
        if cells.len() < 2 || (column_names().any(is_number) && !has_numbered_columns) {
            return None;
        }
        let rows = sample(table);
        // `max_by_key` returns the last maximum, so the leftmost column wins a tie.
        let name_columns = (0..NAME_COLUMNS.min(cells.len())).rev();
        name_columns
            .filter_map(|index| Self::with_names_in(index, table, &rows))
            .max_by_key(|header| header.score)
    }

    /// Interprets the first row on the assumption that `name_column` holds the rows' names. Returns
    /// `None` if the table then looks like a list of pairs, or the row like a title.
    fn with_names_in(name_column: usize, table: &Table<'_>, rows: &[Row<'_>]) -> Option<Self> {
        let cells = &table.header().cells;
        let is_aligned = table.separator().is_aligned();
        let row_names: BTreeSet<_> =
            rows.iter().map(|row| name_key(row.cell(name_column))).collect();
        // A bar or a comma between spaces is a separator, and not a name.
        let names_a_row = |name: &str| {
            name.contains(char::is_alphanumeric) && row_names.contains(&name_key(name))
        };
        let (first_name, _unit) = parse_column_header(&cells[0]);
        let has_corner = name_column > 0 || !names_a_row(&first_name);
        let gap_start = name_column + usize::from(has_corner);
        // Spaces split a corner such as `RTT in ms` into several cells.
        let continues_corner = |cell: &str| is_aligned && !names_a_row(cell) && is_corner(cell);
        let gap = cells[gap_start..].iter().take_while(|cell| continues_corner(cell)).count();
        let mut columns: Vec<_> =
            cells[gap_start + gap..].iter().map(|cell| parse_column_header(cell)).collect();
        while columns.last().is_some_and(|(name, _)| name.is_empty()) {
            columns.pop();
        }
        let shared_names = columns.iter().filter(|(name, _)| names_a_row(name)).count();
        let rows: Vec<_> = rows.iter().filter(|row| row.cells.len() > name_column + 1).collect();
        // In a list of pairs, another name follows the first name of most rows.
        let rows_with_times =
            || rows.iter().filter(|row| row.cells.iter().any(|cell| is_number(unquote(cell))));
        let rows_with_two_names =
            rows_with_times().filter(|row| is_text(row.cell(name_column + 1))).count();
        // A matrix may have a column of text there too, if its header is convincing otherwise.
        let may_be_text_column =
            |name: &str| !names_a_row(name) && !is_aligned && shared_names >= 2;
        let is_list = 2 * rows_with_two_names > rows_with_times().count()
            && columns.first().is_some_and(|(name, _)| !may_be_text_column(name));
        // A title may name regions too, but the real header then follows it.
        let is_title = rows.first().is_some_and(|next| {
            let rest = || next.cells[name_column + 1..].iter();
            !rest().any(|cell| is_number(unquote(cell))) && rest().any(|cell| names_a_row(cell))
        });
        // Clients in rows and servers in columns share no name, but the corner says what they are.
        let is_client_server = name_column == 0
            && words(&cells[0]).iter().any(|word| FROM.contains(&&**word) || word == "client")
            && !columns.iter().any(|(name, _)| is_corner(name) || !is_text(name))
            && rows_with_times().next().is_some()
            && rows_with_times()
                .all(|row| !row.cells.iter().skip(1 + gap).any(|cell| is_text(cell)));
        let names_regions = shared_names > 0 || is_client_server;
        if !names_regions || is_list || is_title {
            return None;
        }
        // A clean row has only times and placeholders, each in a named column.
        let is_clean = |row: &&Row<'_>| {
            let mut values = row.cells.iter().skip(name_column + 1 + gap).enumerate();
            values.all(|(index, cell)| {
                let is_named = columns.get(index).is_some_and(|(name, _)| !name.is_empty());
                cell.is_empty() || (is_named && !is_text(cell))
            })
        };
        let has_matching_column = |row: &&&Row<'_>| {
            columns.iter().any(|(name, _)| name.eq_ignore_ascii_case(label(row.cell(name_column))))
        };
        let all_clean = rows.iter().filter(has_matching_column).all(is_clean);
        let all_placed = rows.iter().filter(has_matching_column).all(|row| row.is_placed);
        Some(Self {
            name_column,
            corner: cells[..gap_start + gap].join(" "),
            columns,
            gap: (has_corner || !is_aligned).then_some(gap),
            // Each weight exceeds the sum of the later ones, which therefore only break ties.
            score: 4 * shared_names + 2 * usize::from(all_clean) + usize::from(all_placed),
        })
    }

    /// Assigns each value of the table to its source and destination regions.
    fn cells(&self, table: &Table<'_>) -> Result<Cells, String> {
        let mut cells = Cells::new(table);
        cells.unit = Unit::in_label(unquote(self.corner.trim()));
        cells.heading.clone_from(&self.corner);
        let mut rows = self.matrix_rows(table, &mut cells)?;
        self.align(&mut rows)?;
        let row_names: BTreeSet<_> = rows.iter().map(|row| name_key(&row.name)).collect();
        let row_regions: Vec<_> = rows.iter().map(|row| cells.region(&row.name)).collect();
        // The region of each column, or `None` for a column that is skipped.
        let mut column_regions = Vec::new();
        for (index, (name, _)) in self.columns.iter().enumerate() {
            let has_times =
                || rows.iter().any(|row| row.values.get(index).is_some_and(|cell| is_number(cell)));
            let key = name_key(name);
            let is_region =
                row_names.contains(&key) || (!TOTALS.contains(&key.as_str()) && has_times());
            if !is_region && !name.is_empty() {
                cells.notes.push(tr!(
                    "Column {name} has no round-trip times and is skipped.",
                    name = quote(name)
                ));
            }
            column_regions.push((is_region && !name.is_empty()).then(|| cells.region(name)));
        }
        let is_transposed = starts_with_destination(&self.corner);
        for (row, from) in rows.into_iter().zip(row_regions) {
            let line = row.line;
            for (index, text) in row.values.into_iter().enumerate() {
                let column = self.columns.get(index).filter(|(name, _)| !name.is_empty());
                if let (Some((_, unit)), Some(&Some(to))) = (column, column_regions.get(index)) {
                    let (from, to) = if is_transposed { (to, from) } else { (from, to) };
                    cells.cells.push(Cell { from, to, line, text, unit: *unit });
                } else if column.is_none() && is_number(&text) {
                    let text = quote(&text);
                    return Err(tr!("Line {line}: \"{text}\" is in a column that has no name."));
                } else if column.is_none() && is_text(&text) {
                    let text = quote(&text);
                    cells.notes.push(tr!("Line {line}: the remark \"{text}\" is skipped."));
                }
            }
        }
        Ok(cells)
    }

    /// Returns the rows that hold times, and records the other lines in `cells`.
    fn matrix_rows(&self, table: &Table<'_>, cells: &mut Cells) -> Result<Vec<MatrixRow>, String> {
        let columns: BTreeMap<_, _> =
            self.columns.iter().map(|(name, _)| name_key(name)).zip(0..).collect();
        let mut matrix_rows = Vec::<MatrixRow>::new();
        let mut row_names = BTreeSet::new();
        let mut second_header_line = None;
        for row in rows(table)? {
            let (name, line) = (label(row.cell(self.name_column)), row.line);
            let diagonal = columns.get(&name_key(name)).copied().filter(|_| !name.is_empty());
            let gap = self.gap.filter(|_| row.is_placed);
            let values = row.cells.iter().skip(self.name_column + 1 + gap.unwrap_or(0));
            let mut values: Vec<_> = values.map(|cell| unquote(cell).to_owned()).collect();
            let is_full = values.len() >= self.columns.len() && !table.separator().is_aligned();
            while values.last().is_some_and(String::is_empty) {
                values.pop();
            }
            let has_times = values.iter().any(|value| is_number(value));
            let text_cells = values.iter().filter(|value| is_text(value)).count();
            let is_prose = text_cells > 0
                && (table.separator().is_aligned() || 2 * text_cells >= values.len());
            let is_lone_value = diagonal.is_none() && !is_text(row.text.trim());
            if is_lone_value && let Some(last) = matrix_rows.last_mut() {
                // A browser may copy a table with one cell per line.
                last.values.push(row.text.trim().to_owned());
                last.is_placed = false;
            } else if diagonal.is_none() && (!has_times || is_prose) {
                // The line is a note, or another header if it lists regions. Such a header is an
                // error only if rows of times follow it.
                let mut regions = values.iter().filter(|cell| {
                    row_names.contains(&name_key(cell)) || columns.contains_key(&name_key(cell))
                });
                if regions.any(|cell| !cell.is_empty()) && !has_times && gap.is_some() {
                    second_header_line = Some(line);
                }
                cells.skipped.push((line, row.text.to_owned()));
            } else if let Some(header) = second_header_line {
                return Err(tr!(
                    "Line {header} starts a second table. Join the tables, or use one of them."
                ));
            } else if diagonal.is_none() && TOTALS.contains(&&*name_key(name)) {
                cells
                    .notes
                    .push(tr!("Row {name} is not a region and is skipped.", name = quote(name)));
            } else if name.is_empty() {
                return Err(tr!("Line {line} has times, but it names no region."));
            } else {
                row_names.insert(name_key(name));
                let is_placed = gap.is_some();
                matrix_rows.push(MatrixRow {
                    line,
                    name: name.to_owned(),
                    diagonal,
                    values,
                    is_placed,
                    is_full,
                });
            }
        }
        Ok(matrix_rows)
    }

    /// Restores the empty cells that the rows have lost, if their lengths show which ones they are.
    fn align(&self, rows: &mut [MatrixRow]) -> Result<(), String> {
        let width = self.columns.len();
        let filled = |row: &MatrixRow| row.values.iter().filter(|cell| !cell.is_empty()).count();
        let unplaced = rows.iter().find(|row| !row.is_placed && filled(row) > 0);
        let has_no_empty_cell = |row: &MatrixRow| filled(row) == row.values.len();
        // Rows that are short and have no empty cell may have been shifted to the left.
        let is_ragged = rows.iter().all(has_no_empty_cell) && !rows.iter().all(|row| row.is_full);
        if unplaced.is_none() && !is_ragged {
            return Ok(());
        }
        let fits =
            |shape: &Shape| rows.iter().all(|row| shape.columns(row, width).count() == filled(row));
        let shape = Shape::ALL.into_iter().find(fits);
        let unclear = |row: &MatrixRow| {
            tr!(
                "Line {line}: row {name} has {filled} of {width} cells, and their columns are \
                 unclear. Put a dash into each empty cell.",
                line = row.line,
                name = quote(&row.name),
                filled = filled(row)
            )
        };
        // If `unplaced` is `None` here, all rows are placed but some are short.
        let shape = match (shape, unplaced) {
            (None, Some(first)) => {
                let incomplete = rows.iter().find(|row| !row.is_placed && filled(row) != width);
                return Err(unclear(incomplete.unwrap_or(first)));
            }
            (Some(shape), Some(_)) | (Some(shape @ Shape::UpperWithDiagonal), None) => shape,
            // Short rows lack either their diagonal or their last cells. The values that would
            // lie on the diagonal decide: large ones cannot be times within a region.
            (Some(shape @ (Shape::NoDiagonal | Shape::Upper)), None) => {
                match diagonal_as_placed(rows) {
                    Diagonal::Empty if shape == Shape::NoDiagonal => return Ok(()),
                    Diagonal::Small if shape == Shape::NoDiagonal => {
                        return Err(unclear(&rows[0]));
                    }
                    _ => shape,
                }
            }
            // The other shapes start in the first column, and rows without a shape stay as given.
            _ => return Ok(()),
        };
        for row in rows {
            let mut values = vec![String::new(); width];
            let given = std::mem::take(&mut row.values).into_iter().filter(|cell| !cell.is_empty());
            for (index, value) in shape.columns(row, width).zip(given) {
                values[index] = value;
            }
            row.values = values;
        }
        Ok(())
    }
}

/// The cells that a matrix fills. `Lower` and `Upper` are the triangles without the diagonal.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Shape {
    Full,
    Lower,
    NoDiagonal,
    Upper,
    LowerWithDiagonal,
    UpperWithDiagonal,
}

impl Shape {
    const ALL: [Self; 6] = [
        Self::Full,
        Self::Lower,
        Self::NoDiagonal,
        Self::Upper,
        Self::LowerWithDiagonal,
        Self::UpperWithDiagonal,
    ];

    /// Returns the columns that `row` fills. A row without a column of its own fills them all.
    fn columns(self, row: &MatrixRow, width: usize) -> impl Iterator<Item = usize> + use<> {
        let diagonal = row.diagonal;
        (0..width).filter(move |&index| {
            diagonal.is_none_or(|diagonal| match self {
                Self::Full => true,
                Self::Lower => index < diagonal,
                Self::NoDiagonal => index != diagonal,
                Self::Upper => index > diagonal,
                Self::LowerWithDiagonal => index <= diagonal,
                Self::UpperWithDiagonal => index >= diagonal,
            })
        })
    }
}

/// The times within regions, compared with the times between regions.
enum Diagonal {
    /// The diagonal has no time above zero.
    Empty,
    /// Every time on the diagonal is below all other times.
    Small,
    /// Some time on the diagonal is not.
    Large,
}

/// Classifies the diagonal that results if no cell is moved to another column.
fn diagonal_as_placed(rows: &[MatrixRow]) -> Diagonal {
    let (mut within_max, mut between_min) = (0, u64::MAX);
    for row in rows {
        for (index, value) in row.values.iter().enumerate().filter(|(_, cell)| !is_missing(cell)) {
            let number = Number::parse(value, Decimal::Point)
                .or_else(|| Number::parse(value, Decimal::Comma));
            let time =
                number.and_then(|number| number.duration(Unit::Millisecond, Unit::Nanosecond));
            if Some(index) == row.diagonal {
                within_max = within_max.max(time.unwrap_or(0));
            } else {
                between_min = between_min.min(time.unwrap_or(u64::MAX));
            }
        }
    }
    match within_max {
        0 => Diagonal::Empty,
        _ if within_max < between_min => Diagonal::Small,
        _ => Diagonal::Large,
    }
}

/// Splits a header cell such as `Oslo (ms)` into its name and its unit.
fn parse_column_header(cell: &str) -> (String, Option<Unit>) {
    let name = label(cell);
    let parts = name.strip_suffix([')', ']']).and_then(|rest| rest.rsplit_once(['(', '[']));
    // In `Ohio (US)`, the brackets hold a country and not microseconds.
    match parts
        .filter(|(_, unit)| *unit != "US")
        .map(|(name, unit)| (name.trim(), Unit::parse(unit)))
    {
        Some((name, Some(unit))) if !name.is_empty() => (name.to_owned(), Some(unit)),
        _ => (name.to_owned(), None),
    }
}

/// Returns true if the cell is a further part of the corner, and not a region.
fn is_corner(cell: &str) -> bool {
    words(cell).into_iter().all(|word| {
        FROM.iter().chain(&TO).chain(&CORNER).any(|known| *known == word)
            || (Unit::parse(&word).is_some() && word != "us")
    })
}

/// Returns true for a corner such as `To \ From`, in which the rows are the destinations.
fn starts_with_destination(corner: &str) -> bool {
    let position =
        |keywords: &[&str]| words(corner).iter().position(|word| keywords.contains(&&**word));
    corner.contains('\\') && position(&TO).zip(position(&FROM)).is_some_and(|(to, from)| to < from)
}
