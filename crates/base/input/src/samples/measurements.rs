//! Separates the rows of a table in which one column names what each row measures, as in the
//! output of k6. Durations, byte counts and request counts then share the column of values.

use super::cells::Cells;
use super::vocabulary::{OTHER_QUANTITIES, has_word, names_latency, names_round_trip};
use crate::number::{Unit, is_missing, is_number};
use crate::table::{Row, Table, unquote};
use crate::{quote, words};
use i18n::tr;

/// Words of a header whose cells name measurements.
const HEADERS: &str = "metric measurement measure field quantity variable";

/// The maximum number of measurements that the user can choose from.
const MEASUREMENTS_MAX: usize = 100;

/// The duration of a whole request in k6, which also reports the durations of other things.
const K6_REQUEST: &str = "http_req_duration";

/// The measurements of a table. There are at least two.
pub(super) struct Measurements {
    name_column: usize,
    /// Each measurement's name and first value, in the order of the rows.
    entries: Vec<(String, String)>,
}

impl Measurements {
    /// Finds the column that names the measurement of each row. A column qualifies if its header
    /// has one of the [`HEADERS`]. It also qualifies if only some of its cells name a latency,
    /// unless the header of `value_column` already names one (`are_latencies`).
    pub fn find(table: &Table<'_>, value_column: usize, are_latencies: bool) -> Option<Self> {
        let header = table.header();
        let first =
            table.rows().flatten().find(|row| is_number(unquote(row.cell(value_column))))?;
        let is_text = |cell: &str| !is_missing(cell) && !is_number(cell);
        let columns = (0..header.cells.len()).filter(|&index| is_text(unquote(first.cell(index))));
        columns.take(MEASUREMENTS_MAX).find_map(|name_column| {
            let is_declared = has_word(&words(header.cell(name_column)), HEADERS);
            let measurements = (is_declared || !are_latencies)
                .then(|| Self::of(table, name_column, value_column))?;
            let count = measurements.entries.len();
            let only_some_are_latencies = (1..count).contains(&measurements.latencies().count());
            (only_some_are_latencies || (is_declared && count > 1)).then_some(measurements)
        })
    }

    fn of(table: &Table<'_>, name_column: usize, value_column: usize) -> Self {
        let mut entries: Vec<(String, String)> = Vec::new();
        for row in table.rows().flatten() {
            let (name, value) = (unquote(row.cell(name_column)), unquote(row.cell(value_column)));
            if entries.len() == MEASUREMENTS_MAX {
                break;
            } else if is_number(value) && entries.iter().all(|(known, _)| known != name) {
                entries.push((name.to_owned(), value.to_owned()));
            }
        }
        Self { name_column, entries }
    }

    fn name(&self, index: usize) -> &str {
        let (name, _first_value) = &self.entries[index];
        name
    }

    /// Returns the indices of the measurements that are named like a latency.
    fn latencies(&self) -> impl Iterator<Item = usize> {
        (0..self.entries.len()).filter(|&index| {
            let name = words(self.name(index));
            names_latency(&name) && !has_word(&name, OTHER_QUANTITIES)
        })
    }

    /// Describes each measurement.
    pub fn options(&self) -> Vec<String> {
        let describe = |(name, value): &(String, String)| {
            tr!("Rows of \"{name}\": {value} …", name = quote(name), value = quote(value))
        };
        self.entries.iter().map(describe).collect()
    }

    /// Returns the measurement that is the latency, unless several could be.
    pub fn likely_option(&self) -> Option<usize> {
        match self.latencies().collect::<Vec<_>>()[..] {
            [only] => Some(only),
            _ => self.entries.iter().position(|(name, _)| name == K6_REQUEST),
        }
    }

    /// Explains why no measurement was picked.
    pub fn ambiguity_message(&self) -> String {
        let [first, second] = [0, 1].map(|index| quote(self.name(index)));
        tr!("The rows hold different measurements, such as \"{first}\" and \"{second}\". Choose \
             the one that is the latency.")
    }

    /// Returns true if a row is of the measurement with this index.
    pub fn has_row(&self, index: usize, row: &Row<'_>) -> bool {
        unquote(row.cell(self.name_column)) == self.name(index)
    }

    /// Gives the cells of a measurement its name, and the unit in that name.
    pub fn label<'a>(&self, index: usize, mut cells: Cells<'a>) -> Cells<'a> {
        let name = self.name(index);
        cells.source = tr!("the rows of \"{name}\"", name = quote(name));
        cells.are_round_trips = names_round_trip(name);
        cells.unit = Unit::in_label(name).or(cells.unit);
        cells
    }
}
