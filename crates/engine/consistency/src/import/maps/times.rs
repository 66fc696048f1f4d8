//! Converts the times of EDN and JSON events to microseconds.
//!
//! A *unit field*, such as `time_ms`, names its unit, whereas the unit of `time` must be guessed.
//! A file may use such a name for other data, such as a latency. Unit fields therefore count only
//! if no client's event has `time`, and a bad value causes a note instead of an error.

use crate::import::{EventLog, Value};
use i18n::tr;
use input::number::{Decimal, Number, Unit};

/// The unit fields. If an event has several, the first in this list counts.
pub(super) const UNIT_FIELDS: [(&str, Unit); 4] = [
    ("time_us", Unit::Microsecond),
    ("time_ns", Unit::Nanosecond),
    ("time_ms", Unit::Millisecond),
    ("time_s", Unit::Second),
];

/// The source of the times of the events that have been parsed so far.
pub(super) enum TimeSource {
    UnitFields,
    TimeField,
    /// A unit field had a bad value, which this note reports. The events have no times.
    Discarded(String),
}

impl TimeSource {
    /// Sets the time of the log's last event. `unit_field` holds an index into [`UNIT_FIELDS`] and
    /// the value of that field.
    #[inline]
    pub(super) fn record(&mut self, log: &mut EventLog, unit_field: Option<(usize, Value<'_>)>) {
        let Some((event, earlier)) = log.events.split_last_mut() else { return };
        *self = match (&*self, unit_field) {
            (Self::TimeField, _) => return,
            _ if event.time_us.is_some() => Self::TimeField,
            (Self::UnitFields, Some((index, value))) => {
                let (name, unit) = UNIT_FIELDS[index];
                event.time_us = microseconds(value, unit);
                if event.time_us.is_some() {
                    return;
                }
                Self::Discarded(tr!(
                    "the times were ignored, because \"{name}\" on line {line} is not a duration: \
                     {value}",
                    line = event.line,
                    value = input::quote(&value.to_string())
                ))
            }
            _ => return,
        };
        // The earlier times came from unit fields, which no longer count.
        earlier.iter_mut().for_each(|event| event.time_us = None);
    }

    /// Completes the times after the last event.
    pub(super) fn finish(self, log: &mut EventLog, is_json: bool, has_index: bool) {
        match self {
            // `time` in EDN is always in nanoseconds.
            Self::TimeField if !is_json || has_nanoseconds(log, has_index) => {
                for event in &mut log.events {
                    event.time_us = event.time_us.map(|time| time / 1_000);
                }
            }
            Self::Discarded(note) => log.notes.push(note),
            Self::TimeField | Self::UnitFields => {}
        }
    }
}

/// Converts a number, which may be in a string because JavaScript cannot hold 64-bit integers.
fn microseconds(value: Value<'_>, unit: Unit) -> Option<u64> {
    // A comma could be a decimal sign or a thousands separator.
    let digits = value.word().filter(|digits| !digits.contains(','))?;
    let time = Number::parse(&digits, Decimal::Point)?.duration(unit, Unit::Microsecond)?;
    i64::try_from(time).is_ok().then_some(time)
}

/// Decides whether the times of a JSON history are nanoseconds, as Jepsen writes them, or
/// microseconds. Adds a note unless the times are plainly microseconds.
fn has_nanoseconds(log: &mut EventLog, has_index: bool) -> bool {
    const BILLION: u64 = 1_000_000_000;
    let latest = log.iter().filter_map(|event| event.time_us).max().unwrap_or(0);
    let is_jepsen = has_index || log.skipped.nemesis_events > 0;
    // As microseconds, these are the years 2001 to 2286.
    let is_microsecond_date = (1_000_000 * BILLION..10_000_000 * BILLION).contains(&latest);
    // As nanoseconds, these are the years from 1973 on.
    let is_nanosecond_date = latest >= 100_000_000 * BILLION;
    let (is_nanoseconds, note) = if is_nanosecond_date {
        (true, tr!("the times were read as nanoseconds since 1970"))
    } else if is_microsecond_date {
        return false;
    } else if is_jepsen && latest >= 1_000_000 {
        (
            true,
            tr!("the times were read as nanoseconds, because the events look like Jepsen's; to \
                 state the unit, rename \"time\" to time_ns, time_us, time_ms or time_s"),
        )
    } else if latest >= BILLION {
        (
            false,
            tr!("the times were read as microseconds; to state the unit, \
                 rename \"time\" to time_ns, time_us, time_ms or time_s"),
        )
    } else {
        return false;
    };
    log.notes.push(note.to_owned());
    is_nanoseconds
}
