//! Reads the time column of a table.

use super::timestamp::timestamp_us;
use crate::import::builder::Builder;
use crate::import::{LoadError, ParseError};
use i18n::tr;
use input::number::{Decimal, Notation, Number, NumberError, Unit, is_missing};
use input::table::{Row, Separator, Table, unquote};
use input::{quote, words};
use std::borrow::Cow;

/// The number of leading cells that are examined to guess the decimal sign and the unit.
const SAMPLE: usize = 10_000;

/// The time column, and its cell for each event.
pub(super) struct TimeColumn<'a> {
    pub(super) column: usize,
    pub(super) cells: Vec<Cow<'a, str>>,
    unit: Option<Unit>,
    /// True for `time_us`, the column that Bivalent writes. A bad cell is then an error. In any
    /// other column, it only causes a note.
    is_strict: bool,
}

impl TimeColumn<'_> {
    /// Finds a column such as `time_us`, `Time (ms)` or `timestamp`.
    pub(super) fn find(header: &Row<'_>) -> Option<Self> {
        let is_time = |cell: &Cow<'_, str>| {
            let mut words = words(cell).into_iter();
            words.next().is_some_and(|word| word == "time" || word == "timestamp")
                && words.all(|word| word == "in" || word == "stamp" || Unit::parse(&word).is_some())
        };
        let strict = header.position("time_us");
        let column = strict.or_else(|| header.cells.iter().position(is_time))?;
        let unit = words(header.cell(column)).iter().find_map(|word| Unit::parse(word));
        Some(Self { column, cells: Vec::new(), unit, is_strict: strict.is_some() })
    }

    /// Sets the time of each event. Timestamps count from the earliest one.
    pub(super) fn apply(
        self,
        table: &Table<'_>,
        builder: &mut Builder<'_, '_>,
    ) -> Result<(), LoadError> {
        let stamps = self.cells.iter().map(|cell| timestamp_us(unquote(cell)));
        if let Some(stamps) = stamps.collect::<Option<Vec<u64>>>() {
            let first = stamps.iter().copied().min().unwrap_or(0);
            for (event, stamp) in builder.log.events.iter_mut().zip(stamps) {
                event.time_us = Some(stamp - first);
            }
            return Ok(());
        }
        let notation = self.notation(table, builder)?;
        let (unit, note) = self.unit.map_or_else(|| self.guess_unit(notation), |unit| (unit, None));
        for (index, cell) in self.cells.iter().map(|cell| unquote(cell)).enumerate() {
            builder.tick()?;
            let number = match notation.read(cell) {
                Err(NumberError::Invalid) if is_missing(cell) => continue,
                number => number,
            };
            let event = &mut builder.log.events[index];
            event.time_us = number.ok().and_then(|number| number.duration(unit, Unit::Microsecond));
            if event.time_us.is_some_and(|time| i64::try_from(time).is_ok()) {
                continue;
            }
            // One bad cell is an error in a strict column, and otherwise discards all times.
            let (line, cell) = (event.line, quote(cell));
            let note = match number {
                Err(NumberError::Ambiguous) => {
                    tr!("the times were ignored, because \"{cell}\" on line {line} could have a \
                         decimal sign or a thousands separator; remove the separator, or add a 0 \
                         after the decimals")
                }
                _ if self.is_strict => {
                    let message = tr!("\"time_us\" is not a number of microseconds: {cell}");
                    return Err(ParseError { line, column: 1, message }.into());
                }
                _ => tr!(
                    "the times were ignored, because \"{cell}\" on line {line} is not a duration"
                ),
            };
            builder.log.events.iter_mut().for_each(|event| event.time_us = None);
            builder.log.notes.push(note);
            return Ok(());
        }
        builder.log.notes.extend(note);
        Ok(())
    }

    /// Decides the decimal sign. If no cell proves it, the reading with ascending times wins.
    fn notation(
        &self,
        table: &Table<'_>,
        builder: &mut Builder<'_, '_>,
    ) -> Result<Notation, LoadError> {
        let mut stop = Ok(());
        let cells = self.cells.iter().map(|cell| unquote(cell)).take_while(|_| {
            stop = builder.tick();
            stop.is_ok()
        });
        let mut notation = Notation::of(cells, Some(table.separator()));
        stop?;
        let lacks_evidence = notation.decimal.is_none() && !notation.is_mixed;
        if notation.is_assumed || lacks_evidence {
            let is_ascending = |decimal| {
                let numbers = self
                    .cells
                    .iter()
                    .take(SAMPLE)
                    .filter_map(|cell| Number::parse(unquote(cell), decimal));
                numbers
                    .filter_map(|number| number.duration(Unit::Microsecond, Unit::Nanosecond))
                    .is_sorted()
            };
            let is_small_unit = matches!(self.unit, Some(Unit::Microsecond | Unit::Nanosecond));
            let may_separate_thousands = match table.separator() {
                Separator::Semicolon => true,
                separator => is_small_unit && separator != Separator::Comma,
            };
            match (is_ascending(Decimal::Point), is_ascending(Decimal::Comma)) {
                (true, false) => notation.decimal = Some(Decimal::Point),
                (false, true) => notation.decimal = Some(Decimal::Comma),
                // `12.500` may mean 12500 in a semicolon-separated table, or in a small unit.
                _ if may_separate_thousands && notation.decimal == Some(Decimal::Point) => {
                    notation.decimal = None;
                }
                _ => {}
            }
        }
        Ok(notation)
    }

    /// Chooses the unit of bare numbers under a header that names none. Returns it with a note.
    fn guess_unit(&self, notation: Notation) -> (Unit, Option<String>) {
        let cells = self.cells.iter().take(SAMPLE).chain(self.cells.last());
        let bare = cells
            .filter_map(|cell| notation.read(unquote(cell)).ok())
            .filter(|number| number.unit.is_none());
        let whole = |number: Number| number.duration(Unit::Second, Unit::Second);
        let Some(latest) = bare.clone().filter_map(whole).max() else {
            return (Unit::Microsecond, None);
        };
        let has_fraction = |number: Number| {
            number.duration(Unit::Second, Unit::Microsecond).is_some_and(|us| us % 1_000_000 > 0)
        };
        // A date since 1970 has 19 digits in nanoseconds. In milliseconds it has 13, and begins
        // with 1.
        let unit = match latest / 1_000_000_000 {
            1_000_000_000.. => Unit::Nanosecond,
            1_000..2_000 => Unit::Millisecond,
            _ if bare.clone().any(has_fraction) => Unit::Second,
            _ => Unit::Microsecond,
        };
        let note = tr!(
            "the time column names no unit, so the times were read as {unit}; name it time_ns, \
             time_us, time_ms or time_s",
            unit = unit.symbol()
        );
        (unit, Some(note))
    }
}
