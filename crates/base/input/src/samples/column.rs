//! Recognizes the kind of a column of numbers from its name and its first values.

use super::summaries::is_statistic;
use super::vocabulary::{OTHER_QUANTITIES, TIME, has_word, is_among, names_latency};
use crate::number::{Decimal, Number, Unit};
use crate::quote;
use i18n::tr;

/// The smallest number of values that can show an order.
const SEQUENCE_MIN: usize = 3;

/// The common status codes of HTTP.
const HTTP_STATUSES: &str = "101 200 201 202 204 206 301 302 303 304 307 308 400 401 403 404 405 406 \
                             408 409 410 412 413 415 416 418 422 429 444 499 500 501 502 503 504";

/// A column of numbers in a table, or a field with numbers in a log.
pub(super) struct Column {
    /// The position among all columns of the table.
    pub index: usize,
    /// The header, which is empty if the table has none.
    pub name: String,
    /// The words of the header, in lower case.
    pub words: Vec<String>,
    /// The first numbers of the column.
    pub numbers: Vec<String>,
}

impl Column {
    pub fn has_word(&self, words: &str) -> bool {
        has_word(&self.words, words)
    }

    /// Returns the numbers in thousandths, for the tests of their order. Returns `None` if there
    /// are too few, or if one has a unit. A negative or huge number becomes `u64::MAX`.
    fn thousandths(&self) -> Option<Vec<u64>> {
        let parse = |cell: &String| {
            let number =
                Number::parse(cell, Decimal::Point).or(Number::parse(cell, Decimal::Comma))?;
            // The conversion from seconds to milliseconds only serves to multiply by 1,000.
            let scaled = number.duration(Unit::Second, Unit::Millisecond).unwrap_or(u64::MAX);
            number.unit.is_none().then_some(scaled)
        };
        let values: Vec<u64> = self.numbers.iter().map(parse).collect::<Option<_>>()?;
        (values.len() >= SEQUENCE_MIN).then_some(values)
    }

    /// Returns true if the column counts the rows with consecutive integers.
    pub fn is_counter(&self) -> bool {
        const ONE: u64 = 1_000;
        let are_consecutive =
            |pair: &[u64]| pair[0].is_multiple_of(ONE) && pair[1].checked_sub(pair[0]) == Some(ONE);
        self.thousandths().is_some_and(|values| values.windows(2).all(are_consecutive))
    }

    pub fn is_sorted(&self) -> bool {
        self.thousandths().is_some_and(|values| values.is_sorted())
    }

    /// Returns true if the column seems to identify the rows, and not to measure them.
    pub fn is_index(&self) -> bool {
        let rises_strictly =
            |values: Vec<u64>| values.len() > SEQUENCE_MIN && values.is_sorted_by(|a, b| a < b);
        self.is_counter() || self.is_timestamp() || self.thousandths().is_some_and(rises_strictly)
    }

    /// Returns true if the column holds Unix times, which have ten or more digits.
    pub fn is_timestamp(&self) -> bool {
        let digits = |cell: &str| cell.bytes().take_while(u8::is_ascii_digit).count();
        self.numbers.iter().all(|cell| digits(cell) >= 10 && cell.starts_with(['1', '2']))
    }

    pub fn is_statistic(&self) -> bool {
        // `total` also names the sum of a request's phases.
        self.words.iter().any(|word| word != "total" && is_statistic(word))
    }

    pub fn is_latency(&self) -> bool {
        names_latency(&self.words)
    }

    /// Returns true if the header names a time or a unit, or if every number has a unit.
    pub fn is_time(&self) -> bool {
        self.has_word(TIME)
            || Unit::in_label(&self.name).is_some()
            || self.numbers.iter().all(|cell| cell.ends_with(char::is_alphabetic))
    }

    /// Returns true if every number is an HTTP status, and the name does not say otherwise.
    pub fn may_be_status(&self) -> bool {
        let names_duration = self.is_time() || (self.is_latency() && !self.has_word("response"));
        !names_duration && self.numbers.iter().all(|cell| is_among(cell, HTTP_STATUSES))
    }

    /// Returns false if the name or the values show that the column holds something else.
    pub fn may_be_latency(&self) -> bool {
        !self.has_word(OTHER_QUANTITIES) && !self.is_statistic() && !self.is_timestamp()
    }

    /// Returns the first two numbers, for the description of an option.
    pub fn preview(&self) -> String {
        let first: Vec<_> = self.numbers.iter().take(2).map(|cell| quote(cell)).collect();
        first.join("; ")
    }

    /// Returns the unit that the name states.
    pub fn unit(&self) -> Option<Unit> {
        let last_word = self.words.last().filter(|word| word.len() > 1 && self.words.len() > 1);
        Unit::in_label(&self.name).or_else(|| Unit::parse(last_word?))
    }

    /// Describes the column as an option, with its first numbers.
    pub fn option(&self) -> String {
        let numbers = self.preview();
        if self.name.is_empty() {
            tr!("Column {number}: {numbers} …", number = self.index + 1)
        } else {
            tr!("Column \"{name}\": {numbers} …", name = quote(&self.name))
        }
    }

    pub fn label(&self) -> String {
        if self.name.is_empty() {
            tr!("column {number}", number = self.index + 1)
        } else {
            tr!("column \"{name}\"", name = quote(&self.name))
        }
    }
}

/// Returns the index of the one candidate that the `preferences` leave. Each preference narrows the
/// candidates, unless it would leave none.
pub(super) fn preferred(
    mut candidates: Vec<(usize, &Column)>,
    preferences: &[fn(&Column) -> bool],
) -> Option<usize> {
    for is_preferred in preferences {
        if candidates.iter().any(|(_, column)| is_preferred(column)) {
            candidates.retain(|(_, column)| is_preferred(column));
        }
    }
    if let [(index, _)] = candidates[..] { Some(index) } else { None }
}
