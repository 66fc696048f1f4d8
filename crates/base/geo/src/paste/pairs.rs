//! Finds the cells of a list in which each line has two regions and the time between them.
//!
//! An example is `Oslo,Rome,40`. The list may have a header, such as `from,to,rtt`, and further
//! columns. [`score`] picks the separator and the first line. [`cells`] then finds the columns of
//! the regions and of the time, by their headers or else by their content.

use super::cells::{Cell, Cells, is_text, join_limited, label, name_key, rows, sample};
use super::grid::TOTALS;
use super::one_way::names_one_way;
use i18n::tr;
use input::number::{Unit, is_number};
use input::quote;
use input::table::{Row, Table, unquote};

const FROM: [&str; 6] = ["from", "source", "src", "origin", "client", "sender"];
const TO: [&str; 7] = ["to", "destination", "dest", "dst", "target", "server", "receiver"];

/// The words that name the column of times, best first.
const TIMES: [&[&str]; 3] = [
    &["median", "p50", "med"],
    &["avg", "average", "mean"],
    &["rtt", "latency", "ping", "time", "delay", "trip", "ms"],
];

/// The words of columns that do not hold a typical time. They are used only as the sole column.
const EXTREMES: [&str; 9] = ["min", "max", "best", "worst", "last", "p90", "p95", "p99", "p999"];

/// The words of columns that hold no round-trip time at all.
const NON_TIMES: [&str; 22] = [
    "loss",
    "lost",
    "count",
    "sent",
    "received",
    "packets",
    "bytes",
    "ttl",
    "hops",
    "km",
    "distance",
    "id",
    "index",
    "seq",
    "timestamp",
    "mbps",
    "gbps",
    "bandwidth",
    "jitter",
    "mdev",
    "stddev",
    "stdev",
];

/// The number of lines that count towards a table's score.
const SCORED_LINES: usize = 100;
/// The number of lines below a header within which the first pair must appear.
const FIRST_PAIR_LINES: usize = 3;
/// The score of one pair. It exceeds the score of any header, which therefore only breaks ties.
const PAIR_SCORE: usize = 4;

/// Returns `None` if no line has two names and a number.
pub(super) fn read(text: &str) -> Option<Result<Cells, String>> {
    Table::find(text, score).map(|table| cells(&table))
}

/// Scores a table by its lines that look like pairs, then by having a header, and then by a header
/// that names the source and the destination. A score of 0 rejects the table.
fn score(table: &Table<'_>) -> usize {
    let first = table.header();
    let names_endpoints = endpoint_columns(first).is_some();
    let is_pair = |row: &&Row<'_>| {
        let has_time = row.cells.iter().any(|cell| is_number(unquote(cell)));
        has_time
            && row.cells.len() == first.cells.len()
            && (names_endpoints || name_columns(row).len() >= 2)
    };
    if first.cells.len() < 3 {
        return 0;
    }
    let rows = sample(table);
    let pairs_within = |limit| rows.iter().take(limit).filter(is_pair).count();
    if !is_header(first) {
        return if is_pair(&first) { PAIR_SCORE * (1 + pairs_within(SCORED_LINES - 1)) } else { 0 };
    }
    // The first line is only a title if the real header follows it.
    let is_title = rows.first().is_some_and(|next| endpoint_columns(next).is_some());
    if pairs_within(FIRST_PAIR_LINES) == 0 || is_title {
        return 0;
    }
    let header_score = if names_endpoints { 2 } else { 1 };
    PAIR_SCORE * pairs_within(SCORED_LINES) + header_score
}

fn is_header(row: &Row<'_>) -> bool {
    row.cells.iter().skip(1).all(|cell| cell.is_empty() || is_text(cell))
}

fn has_word(cell: &str, words: &[&str]) -> bool {
    input::words(cell).iter().any(|word| words.contains(&word.as_str()))
}

/// Returns the columns that the header calls the source and the destination.
fn endpoint_columns(header: &Row<'_>) -> Option<[usize; 2]> {
    let position = |words: &[&str]| header.cells.iter().position(|cell| has_word(cell, words));
    Some([position(&FROM)?, position(&TO)?]).filter(|[from, to]| from != to && is_header(header))
}

/// Returns the columns in which a row has names. Arrows, units and dates are not names.
fn name_columns(row: &Row<'_>) -> Vec<usize> {
    let is_name = |&index: &usize| {
        let is_unit =
            index > 0 && is_number(row.cell(index - 1)) && Unit::parse(row.cell(index)).is_some();
        is_text(row.cell(index)) && row.cell(index).contains(char::is_alphanumeric) && !is_unit
    };
    let mut columns: Vec<_> = (0..row.cells.len()).filter(is_name).collect();
    if columns.len() > 2 {
        // There are too many names, so those that start with a digit are taken as dates.
        columns
            .retain(|&index| !unquote(row.cell(index)).starts_with(|c: char| c.is_ascii_digit()));
    }
    columns
}

/// Collects the time of each pair. A line that resembles a pair but does not fit the columns is an
/// error. Any other line is skipped as a note.
fn cells(table: &Table<'_>) -> Result<Cells, String> {
    let mut cells = Cells::new(table);
    let mut rows = rows(table)?;
    let header = Some(table.header()).filter(|row| is_header(row));
    if header.is_none() {
        rows.insert(0, table.header().clone());
    }
    let width = table.header().cells.len();
    let is_pair = |row: &&Row<'_>| {
        row.cells.len() == width && row.cells.iter().any(|cell| is_number(unquote(cell)))
    };
    let first_pair = rows.iter().find(is_pair).unwrap_or(table.header());
    let endpoints =
        header.and_then(endpoint_columns).or_else(|| name_columns(first_pair).try_into().ok());
    let Some([from, to]) = endpoints else {
        return Err(tr!(
            "Line {line}: it is unclear which two cells are the regions. Add a header with the \
             columns from and to.",
            line = first_pair.line
        ));
    };
    let has_numbers =
        |index: &usize| rows.iter().filter(is_pair).any(|row| is_number(unquote(row.cell(*index))));
    let numeric: Vec<_> =
        (0..width).filter(|index| ![from, to].contains(index)).filter(has_numbers).collect();
    let time_column = choose_time_column(header, &numeric, first_pair)?;
    let title = header.map_or_default(|header| label(header.cell(time_column)));
    cells.unit = Unit::in_label(title).or_else(|| Unit::parse(title));
    title.clone_into(&mut cells.heading);
    cells.is_list = true;
    let last_name_column = from.max(to);
    repeat_sources(&mut rows, [from, to], time_column);
    for row in &rows {
        let text = unquote(row.cell(time_column));
        let is_named = [from, to].iter().all(|&index| !name_key(row.cell(index)).is_empty());
        let is_regular = row.is_placed && row.cells.iter().skip(width).all(|cell| cell.is_empty());
        let is_known = |index| cells.has_region(row.cell(index));
        let has_time = row.cells.iter().any(|cell| is_number(unquote(cell)));
        let resembles_pair = || {
            let is_total = TOTALS.contains(&&*name_key(row.cell(0)));
            has_time && !is_total && (is_number(text) || (is_known(from) && is_known(to)))
        };
        if is_named && is_regular && (is_number(text) || is_known(from) || is_known(to)) {
            let (from, to) = (cells.region(row.cell(from)), cells.region(row.cell(to)));
            // The next cell may hold the unit, unless it could be a region's name.
            let unit =
                Unit::parse(row.cell(time_column + 1)).filter(|_| time_column > last_name_column);
            cells.cells.push(Cell { from, to, line: row.line, text: text.to_owned(), unit });
        } else if resembles_pair() {
            return Err(tr!(
                "Line {line}: expected two regions and a time in {width} cells, found \"{text}\".",
                line = row.line,
                text = quote(row.text)
            ));
        } else {
            cells.skipped.push((row.line, row.text.to_owned()));
        }
    }
    Ok(cells)
}

/// Fills each empty source from the row above, as merged cells and pandas's groups imply.
fn repeat_sources(rows: &mut [Row<'_>], [from, to]: [usize; 2], time_column: usize) {
    for index in 1..rows.len() {
        let (above, row) = (&rows[index - 1], &rows[index]);
        let is_continued = row.is_placed && row.cell(from).is_empty() && is_text(row.cell(to));
        if from < to && is_continued && is_number(unquote(row.cell(time_column))) {
            rows[index].cells[from] = above.cells.get(from).cloned().unwrap_or_default();
        }
    }
}

/// Chooses the column of times among the `numeric` columns. If several could hold times, it tries
/// each group of [`TIMES`], and then a unit in the first pair. The first of these tests that
/// matches any column must match exactly one.
fn choose_time_column(
    header: Option<&Row<'_>>,
    numeric: &[usize],
    first_pair: &Row<'_>,
) -> Result<usize, String> {
    let title = |index: usize| header.map_or("", |header| header.cell(index));
    let mut columns = numeric.to_vec();
    columns.retain(|&index| !has_word(title(index), &NON_TIMES));
    if columns.iter().any(|&index| has_word(title(index), &["rtt", "trip", "roundtrip"])) {
        columns.retain(|&index| !names_one_way(title(index)));
    }
    if let [only] = columns[..] {
        return Ok(only);
    }
    columns.retain(|&index| !has_word(title(index), &EXTREMES));
    // The symbol of every unit of time ends with `s`.
    let has_unit = |index: &usize| unquote(first_pair.cell(*index)).ends_with('s');
    let by_header = TIMES.iter().map(|words| {
        columns.iter().copied().filter(|&index| has_word(title(index), words)).collect()
    });
    let mut choices =
        by_header.chain([columns.iter().copied().filter(has_unit).collect::<Vec<_>>()]);
    if let Some([only]) = choices.find(|found| !found.is_empty()).as_deref() {
        return Ok(*only);
    }
    let found = numeric
        .iter()
        .map(|&index| format!("\"{}\"", quote(header.unwrap_or(first_pair).cell(index))));
    Err(tr!(
        "Line {line}: it is unclear which column holds the round-trip time ({columns}). Name that \
         column rtt in a header, or remove the others.",
        line = header.unwrap_or(first_pair).line,
        columns = join_limited(found, 6)
    ))
}
