//! Parses a history in a table: a header that names the columns, then one row per event.
//!
//! Title lines may precede the header, and footnotes may follow the last event. A table is
//! *aligned* if spaces separate its cells, so that an empty cell shows only in the positions of the
//! others.

mod thousands;
mod times;
mod timestamp;

use super::builder::{Builder, Fields};
use super::keys::is_candidate;
use super::log::NIL_POSITION;
use super::packed::{self, tag};
use super::reader::Reader;
use super::{EventType, LoadError, ParseError, Value};
use i18n::tr;
use input::number::is_number;
use input::quote;
use input::table::{Row, Table, unquote};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use thousands::Thousands;
use times::TimeColumn;

/// The columns other than the time. The first two are required, and `f` is required unless the
/// values are transactions.
const COLUMNS: [&str; 5] = ["process", "type", "f", "key", "value"];

/// The maximum length of a header, in bytes.
const HEADER_BYTES: usize = 1 << 20;

/// Returns true if one of the first lines is the header of a history.
pub(super) fn has_header(text: &str) -> bool {
    let Some(table) = find(text) else { return false };
    let [Some(process), Some(kind), f, _, value] = positions(table.header()) else { return false };
    if !table.separator().is_aligned() {
        return f.or(value).is_some();
    }
    // The words of a header can also occur in a log, or name the columns of a log.
    let is_log_header = (kind, f, value) == (process + 1, Some(process + 2), Some(process + 3));
    let is_event = |row: Row<'_>| {
        let is_log_line = is_log_header && row.cell(kind).starts_with(':');
        event_type(row.cell(kind)).is_some() && !is_log_line
    };
    f.or(value).is_some() && table.rows().flatten().next().is_none_or(is_event)
}

/// Finds the table whose header names the most [`COLUMNS`].
fn find(text: &str) -> Option<Table<'_>> {
    Table::find(text, |table| {
        let header = table.header();
        if header.text.len() > HEADER_BYTES {
            0
        } else {
            positions(header).iter().flatten().count()
        }
    })
}

fn positions(header: &Row<'_>) -> [Option<usize>; 5] {
    COLUMNS.map(|name| header.cells.iter().position(|cell| is_word(cell, name)))
}

/// Returns true if the cell is `word`, in any letter case, or its keyword.
fn is_word(cell: &str, word: &str) -> bool {
    unquote(cell).trim_start_matches(':').eq_ignore_ascii_case(word)
}

fn event_type(cell: &str) -> Option<&'static str> {
    ["invoke", "ok", "fail", "info"].into_iter().find(|word| is_word(cell, word))
}

fn error(line: usize, message: String) -> LoadError {
    ParseError { line, column: 1, message }.into()
}

/// Adds the event of each row, and stops at the first error.
pub(super) fn parse(text: &str, builder: &mut Builder<'_, '_>) -> Result<(), LoadError> {
    let Some(table) = find(text) else {
        return if text.trim().is_empty() { Ok(()) } else { Err(error(1, no_column("process"))) };
    };
    let header = table.header();
    let mut parser =
        RowParser::new(&table, builder.key_field).map_err(|message| error(header.line, message))?;
    for &(line, title) in table.titles() {
        let mut words = title.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
        let starts_with_number = words.clone().next().is_some_and(is_number);
        if starts_with_number && words.any(|word| EventType::of(word).is_some()) {
            return Err(error(
                line,
                tr!("this event is above the header on line {header}", header = header.line),
            ));
        }
    }
    builder.log.skipped.lines += table.titles().len();
    let ignored = parser.ignored_columns(header);
    builder.log.notes.extend(ignored_note(&ignored));
    parser.key_candidates = ignored.into_iter().filter(|(_, name)| is_candidate(name)).collect();
    // The first line that looks like a footnote. It is an error if an event follows it.
    let mut footnote = None;
    for row in table.rows() {
        let row = row.map_err(|open| error(open.line, open.to_string()))?;
        builder.reached(text.substr_range(row.text).map_or(0, |range| range.start))?;
        // If the first column is not the process, its cell in an event may start with `#`.
        let is_comment =
            row.text.starts_with('#') && (parser.process == 0 || !parser.is_event(&row));
        if is_comment || row.cells == header.cells {
            builder.log.skipped.lines += 1;
        } else if parser.is_footnote(&row) {
            builder.log.skipped.lines += 1;
            footnote.get_or_insert((row.line, row.text));
        } else if let Some((line, text)) = footnote {
            return Err(error(
                line,
                tr!("expected an event, found \"{text}\"", text = quote(text)),
            ));
        } else {
            let line = row.line;
            parser.add(row, builder).map_err(|message| error(line, message))?;
        }
    }
    if let Some((key, line)) = parser.unconfirmed_key() {
        let message = tr!(
            "\"{cell}\" could be the key or the value; write nil in the empty cell",
            cell = quote(key)
        );
        return Err(error(line, message));
    }
    parser.time.map_or(Ok(()), |time| time.apply(&table, builder))
}

fn no_column(name: &str) -> String {
    tr!(
        "the header has no column {name}: expected {columns},time_us",
        columns = COLUMNS.join(","),
        name = format!("{name:?}")
    )
}

/// Returns a note on the ignored columns, if there are any.
fn ignored_note(columns: &[(usize, String)]) -> Option<String> {
    let names: Vec<_> = columns.iter().map(|(_, name)| name.as_str()).collect();
    (!names.is_empty()).then(|| {
        tr!(
            "this column was ignored: {columns}"
                | "these columns were ignored: {columns}" % names.len(),
            columns = quote(&names.join(", "))
        )
    })
}

/// Turns the rows of one table into events.
struct RowParser<'a> {
    process: usize,
    kind: usize,
    f: Option<usize>,
    key: Option<usize>,
    value: Option<usize>,
    /// The column `final?`.
    is_final: Option<usize>,
    time: Option<TimeColumn<'a>>,
    /// The ignored columns that are named like keys, with their names.
    key_candidates: Vec<(usize, String)>,
    thousands: Thousands<'a>,
    /// The number of cells in the header, without and with the empty cells at its end.
    named_width: usize,
    full_width: usize,
    is_aligned: bool,
    /// The keys of space-separated rows that have every cell.
    keys: BTreeSet<Cow<'a, str>>,
    /// The presumed keys of space-separated rows that lack one cell, each with its first line.
    presumed_keys: BTreeMap<Cow<'a, str>, usize>,
    /// The packed process and name of the current row.
    scratch: Vec<u8>,
}

impl<'a> RowParser<'a> {
    fn new(table: &Table<'a>, key_field: &str) -> Result<Self, String> {
        let cells = &table.header().cells;
        let count = |name: &str| cells.iter().filter(|cell| is_word(cell, name)).count();
        let [process, kind, f, _, value] = positions(table.header());
        let key = cells.iter().position(|cell| is_word(cell, key_field.trim_start_matches(':')));
        let key = key.filter(|_| key != value);
        let process = process.ok_or_else(|| no_column("process"))?;
        let kind = kind.ok_or_else(|| no_column("type"))?;
        f.or(value).ok_or_else(|| no_column("f"))?;
        if let Some(name) = COLUMNS.iter().chain(&["time_us"]).find(|name| count(name) > 1) {
            return Err(tr!(
                "the header names the column {name} twice",
                name = format!("{name:?}")
            ));
        }
        let named = cells.iter().rposition(|cell| !cell.is_empty()).map_or(0, |last| last + 1);
        Ok(Self {
            process,
            kind,
            f,
            key,
            value,
            is_final: cells.iter().position(|cell| is_word(cell, "final?")),
            time: TimeColumn::find(table.header()),
            key_candidates: Vec::new(),
            thousands: Thousands::new(table, [key, value]),
            named_width: named,
            full_width: cells.len(),
            is_aligned: table.separator().is_aligned(),
            keys: BTreeSet::new(),
            presumed_keys: BTreeMap::new(),
            scratch: Vec::new(),
        })
    }

    /// Returns the columns that have a name but no meaning, with their names.
    fn ignored_columns(&self, header: &Row<'_>) -> Vec<(usize, String)> {
        let time = self.time.as_ref().map(|time| time.column);
        let used = [
            Some(self.process),
            Some(self.kind),
            self.f,
            self.key,
            self.value,
            self.is_final,
            time,
        ];
        let ignored = (0..self.named_width)
            .filter(|&column| !used.contains(&Some(column)) && !header.cell(column).is_empty());
        ignored.map(|column| (column, unquote(header.cell(column)).to_owned())).collect()
    }

    fn is_event(&self, row: &Row<'_>) -> bool {
        event_type(row.cell(self.kind)).is_some()
    }

    /// Returns true if the row cannot be an event, not even a damaged one.
    fn is_footnote(&self, row: &Row<'_>) -> bool {
        if self.is_event(row) {
            return false;
        }
        let has_every_cell = !self.is_aligned && row.cells.len() == self.full_width;
        let has_misspelled_type = has_every_cell && !row.cell(self.kind).is_empty();
        let has_misplaced_type = row.cells.iter().any(|cell| event_type(cell).is_some());
        let has_process = !self.is_aligned && is_number(row.cell(self.process));
        !(has_misspelled_type || has_misplaced_type || has_process || is_number(row.cell(0)))
    }

    /// Checks that every cell of the row has a known column.
    fn check_width(&mut self, row: &Row<'a>) -> Result<(), String> {
        let count = row.cells.len();
        let key = self.key.and_then(|key| row.cells.get(key)).filter(|_| self.is_aligned);
        let has_extra_cells = row.cells.iter().skip(self.full_width).any(|cell| !cell.is_empty());
        if row.is_placed && count >= self.named_width && !has_extra_cells {
            if let Some(key) = key.filter(|key| !self.keys.contains(*key)) {
                self.keys.insert(key.clone());
            }
            return Ok(());
        }
        // Spaces cannot show an empty value at the end, so such a row is one cell short. The empty
        // cell could also be the key, so a complete row must confirm the presumed key.
        let lacks_last_value = count + 1 == self.named_width && self.value == Some(count);
        let may_be_empty = (self.kind + 1..self.named_width)
            .filter(|&column| ![self.f, self.key].contains(&Some(column)));
        if self.is_aligned && lacks_last_value && may_be_empty.count() == 1 {
            if let Some(key) = key {
                self.presumed_keys.entry(key.clone()).or_insert(row.line);
            }
            return Ok(());
        }
        Err(tr!("expected {expected} cells, found {count}", expected = self.full_width))
    }

    /// Returns the first presumed key that no complete row confirms, and its line.
    fn unconfirmed_key(&self) -> Option<(&str, usize)> {
        let unconfirmed = self.presumed_keys.iter().filter(|(key, _)| !self.keys.contains(*key));
        unconfirmed.map(|(key, line)| (&**key, *line)).min_by_key(|(_, line)| *line)
    }

    fn add(&mut self, mut row: Row<'a>, builder: &mut Builder<'_, '_>) -> Result<(), String> {
        self.check_width(&row)?;
        self.thousands.remove(&mut row)?;
        let cell = |column: Option<usize>| column.map_or("", |column| row.cell(column));
        self.scratch.clear();
        // A column of numbers may have been saved with decimals.
        let process = unquote(row.cell(self.process));
        let process = process.strip_suffix(".0").or(process.strip_suffix(",0")).unwrap_or(process);
        let names = [process, cell(self.f)].map(|cell| {
            let has_capitals = cell.bytes().any(|byte| byte.is_ascii_uppercase());
            let cell =
                if has_capitals { cell.to_ascii_lowercase().into() } else { Cow::from(cell) };
            pack(&cell, &mut self.scratch)
        });
        let [process, f] = names.map(|at| Some(Value::at(&self.scratch[at..])));
        let [key, value] = [self.key, self.value].map(|column| match cell(column) {
            "" => NIL_POSITION,
            cell => pack(cell, &mut builder.log.arena) as u32,
        });
        let kind = row.cell(self.kind);
        let kind = Some(Value::Symbol(event_type(kind).unwrap_or(kind)));
        let events = builder.log.len();
        let is_final = is_word(cell(self.is_final), "true");
        builder.add(&Fields { process, kind, f, key, value, time: None, is_final }, row.line)?;
        // A row of the nemesis or of a helper process adds no event.
        if builder.log.len() == events {
            return Ok(());
        }
        for (column, name) in &self.key_candidates {
            builder.key_candidates.record(&mut builder.log, name, row.cell(*column));
        }
        if let Some(time) = &mut self.time {
            time.cells.push(row.cells.get_mut(time.column).map_or_default(std::mem::take));
        }
        Ok(())
    }
}

/// Appends a cell as nil if it is empty, as one EDN value if it is one, or else as text. Returns
/// its position.
pub(super) fn pack(cell: &str, into: &mut Vec<u8>) -> usize {
    let start = into.len();
    let mut reader = Reader::edn(cell);
    if cell.is_empty() {
        into.push(tag::NIL);
    } else if reader.pack(into).is_err() || reader.byte().is_some() {
        into.truncate(start);
        packed::pack_word(tag::TEXT, cell.as_bytes(), into);
    }
    start
}

#[cfg(test)]
mod tests;
