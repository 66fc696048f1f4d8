//! Exports a run's client history as Jepsen EDN, JSON or CSV.

use crate::{csv, json};
use figure::{Access, HistoryEvent, HistoryEventKind};
use machine::Time;
use serde::Serialize;

/// A file format for a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistoryFormat {
    /// One Jepsen operation map per line, with times in nanoseconds.
    Edn,
    /// One JSON object per line, in the format that `bivalent judge` reads.
    Json,
    /// A table with a header row, for spreadsheets.
    Csv,
}

/// The formats, by the names that users type.
pub const FORMATS: [(&str, HistoryFormat); 3] =
    [("edn", HistoryFormat::Edn), ("json", HistoryFormat::Json), ("csv", HistoryFormat::Csv)];

const CSV_COLUMNS: [&str; 6] = ["time_us", "process", "type", "f", "key", "value"];

/// An event in the JSON format. As in Jepsen, `f` is the operation's function: read or write.
#[derive(Serialize)]
struct Line<'a> {
    process: u32,
    r#type: HistoryEventKind,
    f: Access,
    key: &'a str,
    value: Option<u32>,
    time: Time,
}

/// Formats the events in order, and calls `line` for each output line.
pub fn write(events: &[HistoryEvent], file_format: HistoryFormat, line: &mut dyn FnMut(&str)) {
    if file_format == HistoryFormat::Csv {
        line(&csv(CSV_COLUMNS));
    }
    events.iter().for_each(|event| line(&format_event(event, file_format)));
}

fn format_event(event: &HistoryEvent, file_format: HistoryFormat) -> String {
    let HistoryEvent { at: time, process, f, key, value, .. } = event;
    let value_or = |absent: &str| value.map_or(absent.to_owned(), |value| value.to_string());
    let (kind, us) = (event.kind.as_str(), time.as_us());
    match file_format {
        HistoryFormat::Edn => format!(
            "{{:process {process}, :type :{kind}, :f :{}, :key {key:?}, :value {}, :time {}}}",
            f.as_str(),
            value_or("nil"),
            us * 1000
        ),
        HistoryFormat::Json => {
            let (process, f, value) = (*process, *f, *value);
            json(&Line { process, r#type: event.kind, f, key, value, time: *time })
        }
        HistoryFormat::Csv => {
            let (us, process) = (us.to_string(), process.to_string());
            csv([&us, &process, kind, f.as_str(), key, &value_or("")])
        }
    }
}
