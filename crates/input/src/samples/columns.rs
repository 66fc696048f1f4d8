//! Finds the column of a table that holds the latencies.

use super::cells::{Cells, lines};
use super::list;
use super::measurements::Measurements;
use super::summaries::{ADVICE, is_statistic};
use super::vocabulary::{DISTRIBUTION, OTHER, TIME, has_word, is_among, names_latency};
use crate::number::{Decimal, Number, Unit, is_missing, is_number};
use crate::table::{Row, Separator, Table, unquote};
use crate::{quote, words};

/// The number of lines from which the layout and the kinds of the columns are decided.
const SAMPLE_LINES: usize = 60;

/// A column of numbers.
struct Column {
    index: usize,
    /// The header, which is empty if the table has none.
    name: String,
    /// The words of the header, in lower case.
    words: Vec<String>,
    /// The first numbers of the column.
    numbers: Vec<String>,
}

impl Column {
    fn has_word(&self, words: &str) -> bool {
        has_word(&self.words, words)
    }

    /// Returns the numbers in thousandths, if there are enough of them to show a trend.
    fn trend(&self) -> Option<Vec<u64>> {
        let value = |cell: &str| {
            let number =
                Number::parse(cell, Decimal::Point).or(Number::parse(cell, Decimal::Comma));
            number
                .filter(|number| number.unit.is_none())?
                .duration(Unit::Second, Unit::Millisecond)
                .or(Some(u64::MAX))
        };
        self.numbers
            .iter()
            .map(|cell| value(cell))
            .collect::<Option<Vec<_>>>()
            .filter(|values| values.len() > 2)
    }

    /// Returns true if the column counts the rows.
    fn is_counter(&self) -> bool {
        let follows = |pair: &[u64]| {
            pair[0].is_multiple_of(1_000) && pair[1].checked_sub(pair[0]) == Some(1_000)
        };
        self.trend().is_some_and(|values| values.windows(2).all(follows))
    }

    /// Returns true if the column holds Unix times.
    fn is_timestamp(&self) -> bool {
        let digits = |cell: &str| cell.bytes().take_while(u8::is_ascii_digit).count();
        self.numbers.iter().all(|cell| digits(cell) >= 10 && cell.starts_with(['1', '2']))
    }

    fn is_statistic(&self) -> bool {
        // `total` also names the sum of a request's phases.
        self.words.iter().any(|word| word != "total" && is_statistic(word))
    }

    fn is_latency(&self) -> bool {
        names_latency(&self.words)
    }

    fn is_time(&self) -> bool {
        self.has_word(TIME)
            || Unit::in_label(&self.name).is_some()
            || self.numbers.iter().all(|cell| cell.ends_with(char::is_alphabetic))
    }

    fn label(&self) -> String {
        if self.name.is_empty() {
            format!("column {}", self.index + 1)
        } else {
            format!("column \"{}\"", quote(&self.name))
        }
    }
}

/// A table with at least two columns, of which at least one holds numbers.
pub(super) struct Columns<'a> {
    text: &'a str,
    table: Table<'a>,
    has_header: bool,
    numeric: Vec<Column>,
    /// True if each row could also be one number with a comma.
    is_one_number: bool,
}

impl<'a> Columns<'a> {
    /// Returns the table in `text`, or `None` if the text is a plain list.
    pub fn find(text: &'a str) -> Option<Self> {
        let window: Vec<_> = lines(text).take(SAMPLE_LINES).collect();
        let end = window.last()?.0;
        let table = Table::find(text, |table| score(table, end))?;
        let has_header = !has_number(table.header());
        let rows = regular_rows(&table, end);
        let has_digit = |line: &str| line.contains(|c: char| c.is_ascii_digit());
        let below =
            window.iter().filter(|(line, text)| *line >= table.header().line || is_number(text));
        // The text is a list if too few of its lines with numbers are regular rows of the table.
        if rows.len() * 2 <= below.filter(|(_, text)| has_digit(text)).count() && !has_header
            || rows.len() * 2 <= window.iter().filter(|(_, text)| is_number(text)).count()
            || rows.len() < 2 && !has_header
        {
            return None;
        }
        // A header can have several rows, such as the names and then the units.
        let header_rows = std::iter::once(table.header().clone()).chain(table.rows().flatten());
        let header_rows: Vec<_> = header_rows.take(3).take_while(|row| !has_number(row)).collect();
        let column = |index: usize| {
            let name = column_name(header_rows.iter().map(|row| unquote(row.cell(index))));
            let cells = rows.iter().filter_map(|row| row.cells.get(index));
            let cells: Vec<_> = cells.filter(|cell| !is_missing(unquote(cell))).collect();
            let numbers = cells.iter().map(|cell| unquote(cell)).filter(|cell| is_number(cell));
            let numbers: Vec<_> = numbers.map(str::to_owned).collect();
            let is_numeric = !numbers.is_empty() && (has_header || numbers.len() * 2 > cells.len());
            is_numeric.then(|| Column { index, words: words(&name), name, numbers })
        };
        let numeric: Vec<_> =
            (0..width(table.header()).min(SAMPLE_LINES)).filter_map(column).collect();
        let is_one_number = !has_header
            && table.separator() == Separator::Comma
            && rows.iter().filter(|row| is_number(row.text)).count() * 2 > rows.len();
        let is_rising = |column: &Column| {
            column
                .trend()
                .is_some_and(|values| values.len() > 3 && values.is_sorted_by(|a, b| a < b))
        };
        let has_index = numeric
            .iter()
            .any(|column| column.is_counter() || column.is_timestamp() || is_rising(column));
        (!numeric.is_empty() && (has_index || !is_one_number)).then_some(Self {
            text,
            table,
            has_header,
            numeric,
            is_one_number,
        })
    }

    /// Describes each column of numbers. If the table has only numbers, a last option reads it as
    /// a list.
    pub fn options(&self) -> Vec<String> {
        let describe = |column: &Column| {
            let first: Vec<_> = column.numbers.iter().take(2).map(|cell| quote(cell)).collect();
            format!("{}: {} …", column.label().replacen('c', "C", 1), first.join("; "))
        };
        let mut options: Vec<_> = self.numeric.iter().map(describe).collect();
        if self.is_one_number {
            options.push("Whole lines, with a comma inside each number".to_owned());
        } else if self.numeric.len() == width(self.table.header()) {
            options.push("All columns".to_owned());
        }
        options
    }

    /// Returns the option that holds the latencies, unless several could.
    pub fn likely_option(&self) -> Option<usize> {
        let mut candidates: Vec<_> = self.numeric.iter().enumerate().collect();
        candidates.retain(|(_, column)| {
            !column.has_word(OTHER) && !column.is_statistic() && !column.is_timestamp()
        });
        // Each preference narrows the candidates, unless it would leave none.
        let preferences: [fn(&Column) -> bool; 4] = [
            |column| !column.is_counter(),
            |column| column.is_latency(),
            // A rising `time` beside other numbers is probably the time of the measurement.
            |column| {
                !column.has_word(TIME) || !column.trend().is_some_and(|values| values.is_sorted())
            },
            |column| column.is_time(),
        ];
        for is_preferred in preferences {
            if candidates.iter().any(|(_, column)| is_preferred(column)) {
                candidates.retain(|(_, column)| is_preferred(column));
            }
        }
        // In `a 12,4`, the comma could be a decimal sign.
        let has_comma = |word: &str| word.contains(',') && is_number(word);
        let is_ambiguous = self.table.separator() == Separator::Comma
            && self.table.header().text.split_whitespace().any(has_comma)
            && !self.numeric[0].is_timestamp();
        match candidates[..] {
            [(index, _)]
                if !is_ambiguous && (!self.is_one_number || self.numeric[0].is_timestamp()) =>
            {
                Some(index)
            }
            _ => None,
        }
    }

    /// Returns the option that holds the values and the rows' measurements, if the rows are of
    /// several measurements.
    pub fn measurements(&self) -> Option<(usize, Measurements)> {
        let named = self.numeric.iter().position(|column| column.has_word("value"));
        let option = self.likely_option().or(named).filter(|_| self.has_header)?;
        let values = &self.numeric[option];
        let found = Measurements::find(&self.table, values.index, values.is_latency())?;
        Some((option, found))
    }

    /// Returns the cells of one of the options, from the rows that `is_wanted` accepts.
    pub fn cells(
        &self,
        option: Option<usize>,
        is_wanted: impl Fn(&Row<'_>) -> bool,
    ) -> Result<Cells<'a>, String> {
        self.reject_distribution()?;
        let Some(option) = option else { return Err(self.ambiguity_message()) };
        let header = self.table.header();
        let Some(column) = self.numeric.get(option) else { return list::cells(self.text) };
        let mut cells = Cells::new(column.label());
        cells.separator = Some(self.table.separator());
        cells.unit = self.unit(column);
        for (line, title) in self.table.titles() {
            cells.skip(*line, title, "above the table");
        }
        let first = (!self.has_header).then(|| Ok(header.clone()));
        for row in first.into_iter().chain(self.table.rows()) {
            let row = row.map_err(|error| format!("Line {}: {error}.", error.line))?;
            let (cell, next) = (unquote(row.cell(column.index)), row.cell(column.index + 1));
            if row.is_placed
                && row.cells.iter().skip(header.cells.len()).any(|cell| is_number(cell))
            {
                return Err(format!(
                    "Line {} has more cells than line {}, so its columns are unknown: \"{}\".",
                    row.line,
                    header.line,
                    quote(row.text)
                ));
            } else if !is_wanted(&row) {
                cells.skip(row.line, row.text, "of another measurement");
            } else if row.cells.iter().any(|cell| is_statistic_label(cell)) {
                cells.skip(row.line, row.text, "with a statistic");
            } else if !row.is_placed || width(&row) > header.cells.len() {
                cells.skip(row.line, row.text, "with other columns than the table");
            } else if is_missing(cell) {
                cells.skip(row.line, row.text, "without a value");
            } else if Unit::parse(next).is_some() && !cell.ends_with(char::is_alphabetic) {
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
        let known = is_hey.then_some(Unit::Second);
        let in_title =
            || self.table.titles().iter().rev().find_map(|(_, title)| Unit::in_label(title));
        let last_word = column.words.last().filter(|word| word.len() > 1 && column.words.len() > 1);
        let in_name = Unit::in_label(&column.name).or_else(|| Unit::parse(last_word?));
        in_name.or_else(in_title).or(known)
    }

    fn reject_distribution(&self) -> Result<(), String> {
        let header = self.table.header();
        let weights = self.numeric.iter().find(|column| {
            is_among(&column.name, DISTRIBUTION)
                && !column.is_counter()
                && column.numbers.iter().any(|number| number != "1")
        });
        let ranks = ["percentile", "quantile"].into_iter().find_map(|name| header.position(name));
        match weights.map(|column| column.index).or(ranks) {
            Some(index) => Err(format!(
                "The column \"{}\" shows that this table is a histogram or a list of percentiles. \
                 Its rows are not samples. {ADVICE}",
                quote(header.cell(index))
            )),
            None => Ok(()),
        }
    }

    /// Explains why no column was picked.
    fn ambiguity_message(&self) -> String {
        let first = if self.has_header { self.table.rows().flatten().next() } else { None };
        let Row { line, text, .. } = first.as_ref().unwrap_or(self.table.header());
        let text = quote(text);
        if self.is_one_number {
            format!("Line {line}: \"{text}\" could be one number or two columns. Choose a reading.")
        } else if let Some(column) = self.numeric.iter().find(|column| column.is_statistic()) {
            format!("The {} holds a statistic, and not samples. {ADVICE}", column.label())
        } else {
            format!(
                "Line {line}: it is unclear which number in \"{text}\" is the latency. Choose its column."
            )
        }
    }
}

/// Joins the cells at the top of a column into its name. A cell such as `timeout` is not part of
/// the name: it replaces a missing number in the first row of data.
fn column_name<'a>(cells: impl Iterator<Item = &'a str>) -> String {
    let mut name = String::new();
    for cell in cells {
        let cell_words = words(cell);
        let is_unit = Unit::in_label(cell).or(Unit::parse(cell)).is_some();
        let is_name = (names_latency(&cell_words) || has_word(&cell_words, TIME))
            && !has_word(&cell_words, OTHER)
            && !names_latency(&words(&name));
        if name.is_empty() || is_unit || is_name || cell_words.iter().any(|word| is_statistic(word))
        {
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

/// Returns the rows up to line `end` that have a number and fit the table's first row.
fn regular_rows<'a>(table: &Table<'a>, end: usize) -> Vec<Row<'a>> {
    let header = table.header();
    let rows = std::iter::once(header.clone()).chain(table.rows().take(SAMPLE_LINES).flatten());
    // In aligned columns, a single number also fits under any line of several words.
    let min_cells = if table.separator().is_aligned() { 2 } else { 1 };
    let fits = |row: &Row<'_>| {
        row.is_placed
            && row.cells.len() >= width(header)
            && width(row) <= header.cells.len()
            && row.cells.iter().filter(|cell| !cell.is_empty()).count() >= min_cells
    };
    rows.filter(|row| row.line <= end && fits(row) && has_number(row)).collect()
}

/// Scores a reading by its regular rows, then by having a header, and then by its numbers.
fn score(table: &Table<'_>, end: usize) -> usize {
    let (header, rows) = (table.header(), regular_rows(table, end));
    let Some(first) = rows.first().filter(|_| width(header) > 1) else { return 0 };
    let has_header = !has_number(header);
    // `Latency, ms` above `12,4` is the heading of a list.
    let is_heading = table.separator() == Separator::Comma
        && header.text.contains(", ")
        && rows.iter().all(|row| is_number(row.text));
    if has_header && is_heading {
        return 0;
    }
    // A comma is the weakest sign of a column, because it may belong to a number.
    let is_clear = table.separator() != Separator::Comma
        || !first.text.contains(['\t', ';', '|'])
            && !first
                .cells
                .iter()
                .any(|cell| cell.split(' ').filter(|word| is_number(word)).count() > 1);
    rows.len() * 4 + usize::from(has_header) * 2 + usize::from(is_clear)
}
