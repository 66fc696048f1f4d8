//! Checks a history that is written as one line of consecutive operations.

use crate::reading::read_with;
use consistency::Status;
use consistency::import::CheckOptions;
use history_report::ImportedHistory;
use machine::Progress;

/// Expands operations such as `ok cas [1 3] -> false`, separated by semicolons, into EDN. Each has
/// its own process. Without an arrow, the completion repeats the value. The type `never` leaves the
/// completion out, and the name `final` stands for a final read.
pub fn edn(ops: &str) -> String {
    let events = |(process, op): (usize, &str)| {
        let [end, f, values] = op.trim().splitn(3, ' ').collect::<Vec<_>>()[..] else {
            panic!("{op}")
        };
        let f = if f == "final" { "read :final? true" } else { f };
        let (argument, result) = values.split_once(" -> ").unwrap_or((values, values));
        let event =
            |kind, value| format!("{{:process {process} :type :{kind} :f :{f} :value {value}}}\n");
        event("invoke", argument) + &if end == "never" { String::new() } else { event(end, result) }
    };
    ops.split(';').enumerate().map(events).collect()
}

pub fn checked_text(model: &str, text: &str) -> Result<ImportedHistory, String> {
    let options = CheckOptions::new(model.parse()?);
    let mut history = read_with(text, &options).map_err(|error| error.to_string())?;
    while history.advance(1_000) == Progress::Working {}
    Ok(history)
}

pub fn checked(model: &str, ops: &str) -> ImportedHistory {
    checked_text(model, &edn(ops)).unwrap_or_else(|error| panic!("{ops}: {error}"))
}

/// Asserts the verdict, and returns the notes.
#[track_caller]
pub fn notes(model: &str, ops: &str, expected: Status) -> String {
    let report = checked(model, ops).result().report;
    assert_eq!(report.status, expected, "{ops}");
    report.notes.join("\n")
}

#[track_caller]
pub fn error(model: &str, ops: &str) -> String {
    checked_text(model, &edn(ops)).err().unwrap_or_else(|| panic!("{ops} was accepted"))
}
