//! Converts the cells that hold latencies into samples, and accounts for the skipped lines.

use super::skipped::{SkipReason, Skipped};
use crate::number::{
    Decimal, Notation, NumberError, Unit, ambiguity_message, is_missing, is_number,
};
use crate::quote;
use crate::table::Separator;
use i18n::tr;
use std::borrow::Cow;

/// The largest number of samples.
pub const SAMPLES_MAX: usize = 1_000_000;
/// The longest sample, in microseconds.
pub const LONGEST_US: u64 = 60_000_000;

/// One or more latency samples.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Samples {
    sorted: Vec<u64>,
    /// The origin of the samples, such as `the list` or `column "rtt"`.
    pub source: String,
    /// True if the samples are known to be round trips, and not the delays of single messages.
    pub are_round_trips: bool,
    /// The number of skipped lines. Blank lines and a table's header do not count.
    pub skipped: usize,
    /// Sentences that report the skipped lines and any assumptions.
    pub notes: Vec<String>,
}

impl Samples {
    /// Returns the samples in microseconds, in ascending order.
    pub fn micros(&self) -> &[u64] {
        &self.sorted
    }

    /// Returns a percentile in microseconds, by the nearest rank. 0 gives the minimum.
    pub fn percentile(&self, percent: usize) -> u64 {
        let rank = (self.sorted.len() * percent.min(100)).div_ceil(100).max(1);
        self.sorted[rank - 1]
    }

    /// Returns a percentile of the delay of one message, which is half of a round trip.
    pub fn message_delay(&self, percent: usize) -> u64 {
        self.percentile(percent).div_ceil(if self.are_round_trips { 2 } else { 1 })
    }
}

/// The cells that hold the latencies of a pasted text, before they are read as numbers.
#[derive(Default)]
pub(super) struct Cells<'a> {
    pub source: String,
    pub are_round_trips: bool,
    /// Each cell with its line number, in the order of the lines.
    pub values: Vec<(usize, Cow<'a, str>)>,
    /// The unit that a header or a title states.
    pub unit: Option<Unit>,
    pub separator: Option<Separator>,
    pub notes: Vec<String>,
    skipped: Vec<Skipped>,
}

impl Cells<'_> {
    pub fn new(source: impl Into<String>) -> Self {
        Self { source: source.into(), ..Self::default() }
    }

    /// Records a skipped line.
    pub fn skip(&mut self, line: usize, text: &str, reason: SkipReason) {
        match self.skipped.iter_mut().find(|skipped| skipped.reason == reason) {
            Some(known) => known.count += 1,
            None => {
                let quotation = quote(text.trim());
                self.skipped.push(Skipped { reason, count: 1, first_line: line, quotation });
            }
        }
    }

    pub fn lacks_unit(&self) -> bool {
        let is_bare = |cell: &str| !cell.ends_with(char::is_alphabetic) && is_number(cell);
        self.unit.is_none() && self.values.iter().any(|(_, cell)| is_bare(cell))
    }

    /// Reads the cells. `chosen_unit` is the user's unit for numbers whose unit the text does not
    /// state.
    pub fn into_samples(mut self, chosen_unit: Option<Unit>) -> Result<Samples, String> {
        if self.values.len() > SAMPLES_MAX {
            return Err(tr!("The text has more than {limit} samples.", limit = SAMPLES_MAX));
        }
        let unit = self.unit.or(chosen_unit).unwrap_or(Unit::Millisecond);
        let notation = self.notation(unit)?;
        if chosen_unit.is_none() && self.lacks_unit() {
            self.notes.push(tr!("Numbers without a unit are read as milliseconds.").to_owned());
        }
        let values = std::mem::take(&mut self.values);
        let mut samples_us = Vec::new();
        for line in values.chunk_by(|(line, _), (next_line, _)| line == next_line) {
            let count_before_line = samples_us.len();
            for (line_number, cell) in line {
                match micros(cell, notation, unit) {
                    Ok(us) => samples_us.push(us),
                    Err(reason) => {
                        // One invalid cell discards its whole line.
                        samples_us.truncate(count_before_line);
                        self.skip(*line_number, cell, reason);
                        break;
                    }
                }
            }
        }
        self.skipped.sort_by_key(|skipped| skipped.first_line);
        let mut notes: Vec<_> = self.skipped.iter().map(Skipped::sentence).collect();
        let too_long = self.skipped.iter().find(|skipped| skipped.reason == SkipReason::TooLong);
        if let Some(skipped) = too_long.filter(|skipped| skipped.count > samples_us.len()) {
            return Err(tr!(
                "Most values are above 60 s, such as \"{text}\" in line {line}. Check their unit.",
                text = skipped.quotation,
                line = skipped.first_line
            ));
        }
        if samples_us.is_empty() {
            notes.insert(0, tr!("The text has no latency samples.").to_owned());
            return Err(notes.join(" "));
        }
        samples_us.sort_unstable();
        notes.append(&mut self.notes);
        let skipped = self.skipped.iter().map(|skipped| skipped.count).sum();
        let Self { source, are_round_trips, .. } = self;
        Ok(Samples { sorted: samples_us, source, are_round_trips, skipped, notes })
    }

    /// Decides the decimal sign. A cell that stays ambiguous, such as `1,250`, makes the whole text
    /// invalid, because skipping it would bias the percentiles.
    fn notation(&mut self, unit: Unit) -> Result<Notation, String> {
        // `12.400` may well be twelve thousand in a table with semicolons, or in a small unit.
        let point_may_group = match self.separator {
            Some(Separator::Semicolon) => true,
            Some(Separator::Comma) => false,
            _ => matches!(unit, Unit::Microsecond | Unit::Nanosecond),
        };
        let has_points = self.values.iter().any(|(_, cell)| cell.contains('.'));
        // `Notation::of` assumes a decimal point if every number looks like `12.400`. Adding a
        // whole number to its input turns that assumption off.
        let extra_integer = (point_may_group && has_points).then_some("1");
        let cells = self.values.iter().map(|(_, cell)| &**cell).chain(extra_integer);
        let notation = Notation::of(cells, self.separator);
        for (line, cell) in &self.values {
            return Err(match notation.read(cell) {
                Err(NumberError::Ambiguous) => {
                    tr!("Line {line}: {error}.", error = ambiguity_message(cell))
                }
                Ok(_) if notation.is_mixed && cell.contains(',') => tr!(
                    "Line {line}: \"{cell}\" has a comma, but other numbers have a decimal point; \
                     use one decimal sign.",
                    cell = quote(cell)
                ),
                _ => continue,
            });
        }
        if notation.decimal == Some(Decimal::Comma) {
            self.notes.push(tr!("Commas are read as decimal signs.").to_owned());
        }
        Ok(notation)
    }
}

/// Returns a cell in microseconds, or the reason to skip its line.
fn micros(cell: &str, notation: Notation, unit: Unit) -> Result<u64, SkipReason> {
    if is_missing(cell) {
        return Err(SkipReason::NoValue);
    }
    let number = notation.read(cell).map_err(|_| SkipReason::NoNumber)?;
    match number.duration(unit, Unit::Microsecond) {
        _ if number.is_negative => Err(SkipReason::Negative),
        Some(0) => Err(SkipReason::TooShort),
        Some(us) if us <= LONGEST_US => Ok(us),
        _ => Err(SkipReason::TooLong),
    }
}

/// Returns the lines that are not blank, with their numbers.
pub(super) fn lines(text: &str) -> impl Iterator<Item = (usize, &str)> + Clone {
    let is_blank = |c: char| c.is_whitespace() || ",;\"[]".contains(c);
    (1..).zip(text.lines()).filter(move |(_, line)| !line.chars().all(is_blank))
}
