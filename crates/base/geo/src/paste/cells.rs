//! Collects the cells of a table, and reads them as times with one decimal sign and known units.
//!
//! The table is a user's matrix of round-trip times, or a list of pairs of regions. A number's unit
//! comes from its own cell, or else its column, or else the header or a title. The default is
//! milliseconds. An invalid cell is skipped with a note, but an ambiguous cell is an error.

use super::one_way;
use crate::Rtt;
use crate::partial::{InvalidTime, RTT_MAX_MS};
use i18n::tr;
use input::number::{
    Decimal, Notation, Number, NumberError, Unit, ambiguity_message, is_missing, is_number,
};
use input::quote;
use input::table::{Row, Separator, Table, unquote};
use std::collections::BTreeMap;

/// The time and the line number for each ordered pair of regions.
pub(super) type Times = BTreeMap<(usize, usize), (Rtt, usize)>;

/// The number of bytes below a possible header that decide whether it is the header.
const SAMPLE_BYTES: usize = 32 << 10;
/// The number of rows that are sampled even if they exceed [`SAMPLE_BYTES`].
const SAMPLE_ROWS_MIN: usize = 3;

/// A cell that should hold the time from one region to another.
pub(super) struct Cell {
    pub from: usize,
    pub to: usize,
    pub line: usize,
    pub text: String,
    /// The unit that the cell's column names.
    pub unit: Option<Unit>,
}

/// The regions and cells of a table, and the lines around them.
pub(super) struct Cells {
    pub names: Vec<String>,
    pub cells: Vec<Cell>,
    pub notes: Vec<String>,
    /// The titles and notes that were skipped, with their line numbers.
    pub skipped: Vec<(usize, String)>,
    /// The unit that the header names for all columns.
    pub unit: Option<Unit>,
    /// The top left cell of a matrix, or the header of a list's column of times.
    pub heading: String,
    /// True for a list of pairs, and false for a matrix.
    pub is_list: bool,
    separator: Separator,
    /// The index in `names` of each region, by its [`name_key`].
    indices: BTreeMap<String, usize>,
}

impl Cells {
    pub fn new(table: &Table<'_>) -> Self {
        Self {
            names: Vec::new(),
            cells: Vec::new(),
            notes: Vec::new(),
            skipped: table
                .titles()
                .iter()
                .map(|(line, text)| (*line, (*text).to_owned()))
                .collect(),
            unit: None,
            heading: String::new(),
            is_list: false,
            separator: table.separator(),
            indices: BTreeMap::new(),
        }
    }

    /// Returns the index of a region, and adds the region if it is new.
    pub fn region(&mut self, name: &str) -> usize {
        *self.indices.entry(name_key(name)).or_insert_with(|| {
            self.names.push(label(name).to_owned());
            self.names.len() - 1
        })
    }

    /// Returns true if a region of this name has been added.
    pub fn has_region(&self, name: &str) -> bool {
        self.indices.contains_key(&name_key(name))
    }

    /// Reads all cells. Returns the times and a summary, and adds a note for each invalid cell.
    pub fn times(&mut self) -> Result<(Times, String), String> {
        self.cells.retain(|cell| !is_missing(&cell.text));
        let table_unit = self.stated_unit()?;
        let unit_of = |cell: &Cell| cell.unit.or(table_unit);
        let notation = self.notation(table_unit);
        let numbers: Vec<_> = self.cells.iter().map(|cell| notation.read(&cell.text)).collect();
        let mut used_units = Vec::new();
        for (cell, number) in self.cells.iter().zip(&numbers) {
            let unit = number.ok().and_then(|number| number.unit.or(unit_of(cell)));
            used_units.extend(unit.filter(|unit| !used_units.contains(unit)));
        }
        let remarks = self.skipped.iter().map(|(_, text)| text.as_str());
        let (is_one_way, note) = one_way::decide(&self.heading, remarks);
        // A one-way delay is doubled to give a round trip.
        let legs = if is_one_way { 2 } else { 1 };
        let mut times = Times::new();
        let mut notes = Vec::from_iter(note);
        for (cell, number) in self.cells.iter().zip(numbers) {
            let (location, text) = (|| self.location(cell), || quote(&cell.text));
            let number = match number {
                Err(NumberError::Ambiguous) => {
                    let problem = ambiguity_message(&cell.text);
                    return Err(tr!("{location}: {problem}.", location = location()));
                }
                // Zero is a placeholder, as on the diagonal.
                Ok(number) if number.is_zero() => continue,
                Ok(number) if !number.is_negative => number,
                _ => {
                    notes.push(InvalidTime::NotANumber.warning(&location(), &text()));
                    continue;
                }
            };
            let lacks_unit = number.unit.or(unit_of(cell)).is_none();
            let default_is_doubtful =
                !used_units.is_empty() && !used_units.contains(&Unit::Millisecond);
            if lacks_unit && default_is_doubtful {
                return Err(tr!(
                    "{location}: \"{cell}\" has no unit, but other cells are in {unit}; add its \
                     unit.",
                    location = location(),
                    cell = text(),
                    unit = used_units[0].symbol()
                ));
            }
            let Some(rtt) = rtt(number, unit_of(cell), legs) else {
                notes.push(InvalidTime::TooLong.warning(&location(), &text()));
                continue;
            };
            let (first, line) = *times.entry((cell.from, cell.to)).or_insert((rtt, cell.line));
            if first != rtt {
                return Err(tr!(
                    "{location}: \"{cell}\" differs from the {first} ms in line {line}; keep one \
                     time per pair.",
                    location = location(),
                    cell = text()
                ));
            }
        }
        self.notes.extend(notes);
        if used_units.is_empty() && are_all_below_1_ms(&times) {
            let note =
                tr!("Every time is below 1 ms. If the times are seconds, write (s) in the header.");
            self.notes.push(note.to_owned());
        }
        let mut summary = self.summary(times.len(), &used_units, notation);
        if is_asymmetric(&times) {
            summary.push(
                tr!("Where the two directions differ, a round trip takes their mean.").into(),
            );
        }
        Ok((times, summary.join(" ")))
    }

    /// Returns the unit that the header names, or else the unit on which the titles and notes
    /// agree.
    fn stated_unit(&self) -> Result<Option<Unit>, String> {
        let mut stated = self.unit;
        for (line, text) in &self.skipped {
            let text = text.trim_matches(|c: char| c.is_whitespace() || ",;\"|*".contains(c));
            match (stated, Unit::in_label(text)) {
                (Some(earlier), Some(other)) if earlier != other && self.unit.is_none() => {
                    let [earlier, other] = [earlier, other].map(Unit::symbol);
                    return Err(tr!(
                        "Line {line} names the unit {other}, but an earlier line names {earlier}. \
                         Put the unit into the header."
                    ));
                }
                (_, unit) => stated = stated.or(unit),
            }
        }
        Ok(stated)
    }

    /// Decides the decimal sign. A sign that would give a time above one minute is ruled out.
    fn notation(&self, table_unit: Option<Unit>) -> Notation {
        let mut notation =
            Notation::of(self.cells.iter().map(|cell| &cell.text), Some(self.separator));
        let has_small_unit = |cell: &Cell| {
            let cell_unit =
                Number::parse(&cell.text, Decimal::Point).and_then(|number| number.unit);
            matches!(
                cell_unit.or(cell.unit).or(table_unit),
                Some(Unit::Microsecond | Unit::Nanosecond)
            )
        };
        // A decimal sign that no cell proves is unsafe with small units: 40.000 µs is as likely to
        // be 40 ms as 0.04 ms.
        if notation.is_assumed && self.cells.iter().any(has_small_unit) {
            notation.decimal = None;
        }
        if notation.decimal.is_none() && !notation.is_mixed {
            notation.decimal = self.cells.iter().find_map(|cell| {
                let is_below_limit = |sign| {
                    let number = Number::parse(&cell.text, sign)?;
                    Some(rtt(number, cell.unit.or(table_unit), 1).is_some())
                };
                match (is_below_limit(Decimal::Point)?, is_below_limit(Decimal::Comma)?) {
                    (true, false) => Some(Decimal::Point),
                    (false, true) => Some(Decimal::Comma),
                    _ => None,
                }
            });
        }
        notation
    }

    /// Describes the position of a cell for a message.
    fn location(&self, cell: &Cell) -> String {
        let [from, to] = [cell.from, cell.to].map(|index| quote(&self.names[index]));
        if self.is_list {
            tr!("Line {line}, {from} to {to}", line = cell.line)
        } else {
            tr!("Row {from}, column {to}")
        }
    }

    /// Returns sentences on the size and format of the table, its units and the skipped lines.
    fn summary(&self, times: usize, units: &[Unit], notation: Notation) -> Vec<String> {
        let regions = tr!("{count} region" | "{count} regions" % self.names.len());
        let times = tr!("{count} time" | "{count} times" % times);
        let mut sentences = vec![if self.is_list {
            tr!("Read {regions} and {times} from a list of pairs.")
        } else {
            tr!("Read {regions} and {times} from a matrix.")
        }];
        sentences.push(tr!("Format: {format}.", format = self.separator.name()));
        if self.is_list && !self.heading.is_empty() {
            sentences.push(tr!(
                "The times are from the column \"{name}\".",
                name = quote(&self.heading)
            ));
        }
        sentences.push(match units {
            [] => tr!("No unit is given, so the times are in ms.").to_owned(),
            _ => {
                let units = join_limited(units.iter().map(|unit| unit.symbol().to_owned()), 4);
                tr!("The times are in {units}.")
            }
        });
        sentences.extend(notation.decimal.map(|sign| match sign {
            Decimal::Point => tr!("The numbers have a decimal point.").to_owned(),
            Decimal::Comma => tr!("The numbers have a decimal comma.").to_owned(),
        }));
        let lines = join_limited(self.skipped.iter().map(|(line, _)| line.to_string()), 10);
        if !lines.is_empty() {
            sentences.push(tr!("Lines skipped as titles or notes: {lines}."));
        }
        sentences
    }
}

/// Returns true if there are times between different regions, and all of them are below 1 ms.
fn are_all_below_1_ms(times: &Times) -> bool {
    let mut cross_region = times.iter().filter(|((from, to), _)| from != to).peekable();
    cross_region.peek().is_some() && cross_region.all(|(_, (rtt, _line))| rtt.as_us() < 1_000)
}

/// Returns true if the two directions of some pair have different times.
fn is_asymmetric(times: &Times) -> bool {
    times.iter().any(|(&(from, to), (forward, _line))| {
        times.get(&(to, from)).is_some_and(|(reverse, _line)| reverse != forward)
    })
}

/// Returns a round trip of `legs` times the number, or `None` if it is too large.
fn rtt(number: Number, unit: Option<Unit>, legs: u64) -> Option<Rtt> {
    let us = number.duration(unit.unwrap_or(Unit::Millisecond), Unit::Microsecond)?;
    let us = us.checked_mul(legs)?;
    u32::try_from(us.max(1)).ok().filter(|us| *us < RTT_MAX_MS * 1_000).map(Rtt::us)
}

/// Returns a name without its quotes, its Markdown and a colon after it.
pub(super) fn label(cell: &str) -> &str {
    let cell = unquote(cell);
    if cell.parse::<core::net::Ipv6Addr>().is_ok() {
        return cell;
    }
    let markdown_link =
        cell.strip_prefix('[').and_then(|rest| rest.strip_suffix(')')?.split_once("]("));
    let cell = markdown_link.map_or(cell, |(text, _)| text);
    cell.strip_prefix("__")
        .and_then(|rest| rest.strip_suffix("__"))
        .unwrap_or(cell)
        .trim_matches(['*', ':'])
}

/// Returns the form of a name under which a row and a column are the same region.
pub(super) fn name_key(name: &str) -> String {
    let words = label(name).split(|c: char| c.is_whitespace() || "_.-".contains(c));
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ").to_lowercase()
}

/// Returns true if the cell is neither a number nor a placeholder for one.
pub(super) fn is_text(cell: &str) -> bool {
    !is_missing(unquote(cell)) && !is_number(unquote(cell))
}

/// Returns the first rows below a possible header.
pub(super) fn sample<'a>(table: &Table<'a>) -> Vec<Row<'a>> {
    let mut bytes = 0;
    let rows = table.rows().flatten().enumerate().take_while(|(index, row)| {
        bytes += row.text.len();
        *index < SAMPLE_ROWS_MIN || bytes < SAMPLE_BYTES
    });
    rows.map(|(_, row)| row).filter(|row| row.cells != table.header().cells).collect()
}

/// Returns all rows, without repetitions of the header.
pub(super) fn rows<'a>(table: &Table<'a>) -> Result<Vec<Row<'a>>, String> {
    let rows = table
        .rows()
        .map(|row| row.map_err(|error| tr!("Line {line}: {error}.", line = error.line)));
    rows.filter(|row| !row.as_ref().is_ok_and(|row| row.cells == table.header().cells)).collect()
}

/// Joins at most `limit` items with commas, and counts the rest.
pub(super) fn join_limited(items: impl ExactSizeIterator<Item = String>, limit: usize) -> String {
    let more = items.len().saturating_sub(limit);
    let shown = items.take(limit).collect::<Vec<_>>().join(", ");
    if more > 0 { tr!("{shown} and {more} more") } else { shown }
}
