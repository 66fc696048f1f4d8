//! Finds the column of a table that holds the latencies.
//!
//! 1. [`Columns::find`] picks the separator and the header that give the most *regular rows*: rows
//!    that have a number and fit the columns of the first row. It inspects only the first lines.
//! 2. [`Columns::options`] lists the *options* that the user can choose from. Option `i` is the
//!    `i`th column of numbers, and one more option may read the whole text as a plain list.
//! 3. [`Columns::likely_option`] guesses the option from the columns' names and values.
//! 4. [`Columns::cells`] collects the cells of one option.
//!
//! Commas need care throughout, because `12,4` is either two columns or one decimal number.

use super::cells::{Cells, lines};
use super::column::{Column, preferred};
use super::list;
use super::measurements::Measurements;
use super::skipped::SkipReason;
use super::summaries::{is_statistic, with_advice};
use super::vocabulary::{DISTRIBUTION, OTHER_QUANTITIES, TIME, has_word, is_among, names_latency};
use crate::number::{Unit, is_missing, is_number};
use crate::table::{Row, Separator, Table, unquote};
use crate::{quote, words};
use i18n::tr;

/// The number of lines from which the layout and the kinds of the columns are decided.
const INSPECTED_LINES: usize = 60;
/// The number of leading columns that are searched for numbers.
const COLUMNS_MAX: usize = 60;
/// The largest number of rows in a header, which may have names in one row and units in the next.
const HEADER_ROWS_MAX: usize = 3;

/// A table with at least two columns, of which at least one holds numbers.
pub(super) struct Columns<'a> {
    text: &'a str,
    table: Table<'a>,
    /// False if `table.header()` is already the first row of data.
    has_header: bool,
    numeric: Vec<Column>,
    /// True if most rows could also be one number with a comma, such as `12,4`.
    rows_may_be_numbers: bool,
}

impl<'a> Columns<'a> {
    /// Returns the table in `text`, or `None` if the text is a plain list.
    pub fn find(text: &'a str) -> Option<Self> {
        let inspected: Vec<_> = lines(text).take(INSPECTED_LINES).collect();
        let &(last_line, _) = inspected.last()?;
        let table = Table::find(text, |table| score(table, last_line))?;
        let has_header = !has_number(table.header());
        let rows = regular_rows(&table, last_line);
        if is_plain_list(&table, rows.len(), &inspected) {
            return None;
        }
        let numeric = numeric_columns(&table, &rows, has_header);
        let rows_may_be_numbers = !has_header
            && table.separator() == Separator::Comma
            && rows.iter().filter(|row| is_number(row.text)).count() * 2 > rows.len();
        // Such rows are taken as decimal numbers, unless an index column suggests a table.
        let is_decimal_list = rows_may_be_numbers && !numeric.iter().any(Column::is_index);
        if numeric.is_empty() || is_decimal_list {
            return None;
        }
        Some(Self { text, table, has_header, numeric, rows_may_be_numbers })
    }

    /// Describes each column of numbers. If the table has only numbers, a last option reads it as
    /// a list.
    pub fn options(&self) -> Vec<String> {
        let mut options: Vec<_> = self.numeric.iter().map(Column::option).collect();
        if self.rows_may_be_numbers {
            options.push(tr!("Whole lines, with a comma inside each number").to_owned());
        } else if self.numeric.len() == width(self.table.header()) {
            options.push(tr!("All columns").to_owned());
        }
        options
    }

    /// Returns the option that holds the latencies, unless several could.
    pub fn likely_option(&self) -> Option<usize> {
        let mut candidates: Vec<_> = self.numeric.iter().enumerate().collect();
        candidates.retain(|(_, column)| column.may_be_latency());
        // In an access log, a bare number beside the status is often the size of the response.
        let has_text = self.numeric.len() < width(self.table.header());
        if has_text && self.numeric.iter().any(Column::may_be_status) {
            candidates.retain(|(_, column)| {
                !column.may_be_status() && (self.has_header || column.is_time())
            });
        }
        let preferences: [fn(&Column) -> bool; 4] = [
            |column| !column.is_counter(),
            |column| column.is_latency(),
            // A rising `time` beside other numbers is probably the time of the measurement.
            |column| !(column.has_word(TIME) && column.is_sorted()),
            |column| column.is_time(),
        ];
        preferred(candidates, &preferences).filter(|_| !self.comma_may_be_decimal())
    }

    /// Returns true if a name or a unit shows that the likely option holds times.
    pub fn declares_times(&self) -> bool {
        let column = self.likely_option().map(|option| &self.numeric[option]);
        column.is_some_and(|column| column.is_latency() || column.is_time())
    }

    /// Returns true if the separator could be a decimal comma instead, as in `12,4` or `a 12,4`.
    /// A timestamp as the first number rules that out.
    fn comma_may_be_decimal(&self) -> bool {
        let is_decimal = |word: &str| word.contains(',') && is_number(word);
        let first_row_has_decimal = self.table.separator() == Separator::Comma
            && self.table.header().text.split_whitespace().any(is_decimal);
        (first_row_has_decimal || self.rows_may_be_numbers) && !self.numeric[0].is_timestamp()
    }

    /// Detects a table such as `metric,value`, whose rows measure different things. Returns the
    /// option of the column of values, and the measurements.
    pub fn measurements(&self) -> Option<(usize, Measurements)> {
        let named_value = self.numeric.iter().position(|column| column.has_word("value"));
        let option = self.likely_option().or(named_value).filter(|_| self.has_header)?;
        let values = &self.numeric[option];
        let found = Measurements::find(&self.table, values.index, values.is_latency())?;
        Some((option, found))
    }

    /// Returns the cells of one of the options, from the rows that `is_wanted` accepts. Without an
    /// option, the error asks the user to choose one.
    pub fn cells(
        &self,
        option: Option<usize>,
        is_wanted: impl Fn(&Row<'_>) -> bool,
    ) -> Result<Cells<'a>, String> {
        self.reject_distribution()?;
        let Some(option) = option else { return Err(self.ambiguity_message()) };
        let header = self.table.header();
        // The option after the last column reads the text as a list.
        let Some(column) = self.numeric.get(option) else { return list::cells(self.text) };
        let mut cells = Cells::new(column.label());
        cells.are_round_trips = super::vocabulary::names_round_trip(&column.name);
        cells.separator = Some(self.table.separator());
        cells.unit = self.unit(column);
        for (line, title) in self.table.titles() {
            cells.skip(*line, title, SkipReason::AboveTable);
        }
        let first_data_row = (!self.has_header).then(|| Ok(header.clone()));
        for row in first_data_row.into_iter().chain(self.table.rows()) {
            let row = row.map_err(|error| tr!("Line {line}: {error}.", line = error.line))?;
            let cell = unquote(row.cell(column.index));
            let next = row.cell(column.index + 1);
            let mut extra_cells = row.cells.iter().skip(header.cells.len());
            // A row is placed if the column of each of its cells is known.
            if row.is_placed && extra_cells.any(|cell| is_number(cell)) {
                return Err(tr!(
                    "Line {line} has more cells than line {header}, so its columns are unknown: \
                     \"{text}\".",
                    line = row.line,
                    header = header.line,
                    text = quote(row.text)
                ));
            } else if !is_wanted(&row) {
                cells.skip(row.line, row.text, SkipReason::OtherMeasurement);
            } else if row.cells.iter().any(|cell| is_statistic_label(cell)) {
                cells.skip(row.line, row.text, SkipReason::Statistic);
            } else if !row.is_placed || width(&row) > header.cells.len() {
                cells.skip(row.line, row.text, SkipReason::OtherColumns);
            } else if is_missing(cell) {
                cells.skip(row.line, row.text, SkipReason::NoValue);
            } else if Unit::parse(next).is_some() && !cell.ends_with(char::is_alphabetic) {
                // The unit has a column of its own.
                cells.values.push((row.line, format!("{cell} {next}").into()));
            } else {
                cells.values.push((row.line, cell.to_owned().into()));
            }
        }
        Ok(cells)
    }

    /// Returns the unit in the column's name or in a title. The load tester `hey` writes seconds.
    fn unit(&self, column: &Column) -> Option<Unit> {
        let is_hey = self.table.header().position("DNS+dialup").is_some();
        let tool_default = is_hey.then_some(Unit::Second);
        let in_title =
            || self.table.titles().iter().rev().find_map(|(_, title)| Unit::in_label(title));
        column.unit().or_else(in_title).or(tool_default)
    }

    /// Fails if the table is a histogram or a list of percentiles.
    fn reject_distribution(&self) -> Result<(), String> {
        let header = self.table.header();
        // A column such as `count` weights the rows, unless it numbers them or is always 1.
        let weights = self.numeric.iter().find(|column| {
            is_among(&column.name, DISTRIBUTION)
                && !column.is_counter()
                && column.numbers.iter().any(|number| number != "1")
        });
        let ranks = ["percentile", "quantile"].into_iter().find_map(|name| header.position(name));
        match weights.map(|column| column.index).or(ranks) {
            Some(index) => Err(with_advice(&tr!(
                "The column \"{name}\" shows that this table is a histogram or a list of \
                 percentiles. Its rows are not samples.",
                name = quote(header.cell(index))
            ))),
            None => Ok(()),
        }
    }

    /// Explains why no column was picked.
    fn ambiguity_message(&self) -> String {
        let first = if self.has_header { self.table.rows().flatten().next() } else { None };
        let Row { line, text, .. } = first.as_ref().unwrap_or(self.table.header());
        let text = quote(text);
        if self.rows_may_be_numbers {
            tr!("Line {line}: \"{text}\" could be one number or two columns. Choose a reading.")
        } else if let Some(column) = self.numeric.iter().find(|column| column.is_statistic()) {
            with_advice(&tr!(
                "The column \"{name}\" holds a statistic, and not samples.",
                name = quote(&column.name)
            ))
        } else {
            tr!("Line {line}: it is unclear which number in \"{text}\" is the latency. Choose its \
                 column.")
        }
    }
}

/// Returns true if the table's `regular_rows` account for too few of the `inspected` lines.
fn is_plain_list(table: &Table<'_>, regular_rows: usize, inspected: &[(usize, &str)]) -> bool {
    let lone_numbers = inspected.iter().filter(|(_, text)| is_number(text)).count();
    if regular_rows * 2 <= lone_numbers {
        return true;
    }
    let has_header = !has_number(table.header());
    if has_header {
        return false;
    }
    // Without a header, most lines of data must be regular. Titles above the table are not data.
    let data_lines = inspected
        .iter()
        .filter(|(line, text)| *line >= table.header().line || is_number(text))
        .filter(|(_, text)| text.contains(|c: char| c.is_ascii_digit()));
    regular_rows < 2 || regular_rows * 2 <= data_lines.count()
}

/// Returns the columns that have numbers in `rows`. Without a header, most of a column's cells must
/// be numbers.
fn numeric_columns(table: &Table<'_>, rows: &[Row<'_>], has_header: bool) -> Vec<Column> {
    let all_rows = std::iter::once(table.header().clone()).chain(table.rows().flatten());
    let header_rows: Vec<_> =
        all_rows.take(HEADER_ROWS_MAX).take_while(|row| !has_number(row)).collect();
    let column = |index: usize| {
        let name = column_name(header_rows.iter().map(|row| unquote(row.cell(index))));
        let cells = rows.iter().filter_map(|row| row.cells.get(index));
        let cells: Vec<_> = cells.filter(|cell| !is_missing(unquote(cell))).collect();
        let numbers = cells.iter().map(|cell| unquote(cell)).filter(|cell| is_number(cell));
        let numbers: Vec<_> = numbers.map(str::to_owned).collect();
        let is_numeric = !numbers.is_empty() && (has_header || numbers.len() * 2 > cells.len());
        is_numeric.then(|| Column { index, words: words(&name), name, numbers })
    };
    (0..width(table.header()).min(COLUMNS_MAX)).filter_map(column).collect()
}

/// Joins the cells at the top of a column into its name. A cell such as `timeout` is not part of
/// the name: it replaces a missing number in the first row of data.
fn column_name<'a>(cells: impl Iterator<Item = &'a str>) -> String {
    let mut name = String::new();
    for cell in cells {
        let cell_words = words(cell);
        let is_unit = Unit::in_label(cell).or(Unit::parse(cell)).is_some();
        let names_time = (names_latency(&cell_words) || has_word(&cell_words, TIME))
            && !has_word(&cell_words, OTHER_QUANTITIES);
        let completes_name = names_time && !names_latency(&words(&name));
        let names_statistic = cell_words.iter().any(|word| is_statistic(word));
        if name.is_empty() || is_unit || completes_name || names_statistic {
            name = format!("{name} {cell}").trim().to_owned();
        }
    }
    name
}

/// Returns true for the label of a footer, such as `Average` or `p99:`.
fn is_statistic_label(cell: &str) -> bool {
    !cell.ends_with('%') && is_statistic(unquote(cell).trim_end_matches(':'))
}

/// Returns the number of cells, without empty cells at the end.
fn width(row: &Row<'_>) -> usize {
    row.cells.iter().rposition(|cell| !cell.is_empty()).map_or(0, |last| last + 1)
}

fn has_number(row: &Row<'_>) -> bool {
    row.cells.iter().any(|cell| is_number(unquote(cell)))
}

/// Returns the rows up to `last_line` that have a number and fit the table's first row.
fn regular_rows<'a>(table: &Table<'a>, last_line: usize) -> Vec<Row<'a>> {
    let header = table.header();
    let rows = std::iter::once(header.clone()).chain(table.rows().take(INSPECTED_LINES).flatten());
    // With spaces as the separator, a lone number would fit under any line of several words.
    let min_cells = if table.separator().is_aligned() { 2 } else { 1 };
    let fits = |row: &Row<'_>| {
        row.is_placed
            && row.cells.len() >= width(header)
            && width(row) <= header.cells.len()
            && row.cells.iter().filter(|cell| !cell.is_empty()).count() >= min_cells
    };
    rows.filter(|row| row.line <= last_line && fits(row) && has_number(row)).collect()
}

/// Scores one choice of separator and header: by its regular rows, then by having a header, and
/// then by a convincing separator. A score of 0 rejects the choice.
fn score(table: &Table<'_>, last_line: usize) -> usize {
    let (header, rows) = (table.header(), regular_rows(table, last_line));
    let Some(first) = rows.first().filter(|_| width(header) > 1) else { return 0 };
    let has_header = !has_number(header);
    // `Latency, ms` above `12,4` is the heading of a list.
    let is_heading = table.separator() == Separator::Comma
        && header.text.contains(", ")
        && rows.iter().all(|row| is_number(row.text));
    if has_header && is_heading {
        return 0;
    }
    // A comma may belong to a number, so it is doubtful if the row has another separator too.
    let has_spaced_numbers =
        |cell: &str| cell.split(' ').filter(|word| is_number(word)).count() > 1;
    let is_doubtful = table.separator() == Separator::Comma
        && (first.text.contains(['\t', ';', '|'])
            || first.cells.iter().any(|cell| has_spaced_numbers(cell)));
    // Each weight exceeds the sum of the later ones, which therefore only break ties.
    let header_score = if has_header { 2 } else { 0 };
    let separator_score = usize::from(!is_doubtful);
    rows.len() * 4 + header_score + separator_score
}
