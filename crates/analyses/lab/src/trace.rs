//! Exports the complete trace of a run as plain text, JSON lines or a ShiViz log.
//!
//! ShiViz (Beschastnikh, Wang, Brun and Ernst, CACM 2016) draws logs that carry vector clocks
//! (Fidge 1988, Mattern 1989). Each event increments its process's own entry. A message carries the
//! clock of its send event, and the receiver takes the element-wise maximum.
//!
//! ShiViz orders events by causality alone. Its log therefore omits events that belong to no
//! process, namely message losses and network changes. A message for a paused process counts from
//! its arrival, although the process handles it later.

use crate::{json, shown};
use figure::Figure;
use figure::{TraceEvent, TraceKind};
use machine::Time;
use serde::Serialize;
use std::collections::BTreeMap;

/// A file format for a trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TraceFormat {
    /// One line per event, with its time in seconds and its description.
    Text,
    /// One JSON object per line.
    Json,
    /// The ShiViz parser expression and an empty line, followed by two lines per event. The first
    /// has the host and its clock, and the second describes the event.
    Shiviz,
}

/// The formats, by the names that users type.
pub const FORMATS: [(&str, TraceFormat); 3] =
    [("text", TraceFormat::Text), ("json", TraceFormat::Json), ("shiviz", TraceFormat::Shiviz)];

/// The regular expression that parses the log. ShiViz reads it from the first line of the file.
pub const SHIVIZ_PARSER: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

/// Formats the trace of the shown run, and calls `line` for each output line.
pub fn write(figure: &Figure, file_format: TraceFormat, line: &mut dyn FnMut(&str)) {
    match file_format {
        TraceFormat::Text => {
            shown::trace(figure, &mut |event| line(&format!("{} {}", event.at, event.text)));
        }
        TraceFormat::Json => shown::trace(figure, &mut |event| line(&json(&EventJson::of(event)))),
        TraceFormat::Shiviz => {
            line(SHIVIZ_PARSER);
            line("");
            let mut clocks = Clocks::default();
            shown::trace(figure, &mut |event| {
                if let Some(host) = &event.process {
                    let clock = clocks.tick(host, event);
                    line(&format!("{host} {clock}"));
                    line(&format!("{} {}", event.at, event.text));
                }
            });
        }
    }
}

/// An event as a JSON object.
#[derive(Serialize)]
pub(crate) struct EventJson {
    at: Time,
    kind: TraceKind,
    #[serde(skip_serializing_if = "Option::is_none")]
    process: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    to: Option<String>,
    text: String,
}

impl EventJson {
    pub(crate) fn of(event: &TraceEvent) -> Self {
        let message = event.message.as_ref();
        Self {
            at: event.at,
            kind: event.kind,
            process: event.process.clone(),
            message: message.map(|message| message.id),
            from: message.map(|message| message.from.clone()),
            to: message.map(|message| message.to.clone()),
            text: event.text.clone(),
        }
    }
}

/// A vector clock: the number of known events of each process.
type Clock = BTreeMap<String, u64>;

/// The vector clocks of all processes and of the messages in flight.
#[derive(Default)]
struct Clocks {
    by_process: BTreeMap<String, Clock>,
    by_message: BTreeMap<u64, Clock>,
}

impl Clocks {
    /// Advances the clock of `host` for an event, and returns the new clock as JSON.
    fn tick(&mut self, host: &str, event: &TraceEvent) -> String {
        let clock = self.by_process.entry(host.to_owned()).or_default();
        let message = event.message.as_ref().map(|message| message.id);
        if let (TraceKind::Arrived, Some(id)) = (event.kind, message) {
            for (other, count) in self.by_message.remove(&id).unwrap_or_default() {
                let entry = clock.entry(other).or_default();
                *entry = count.max(*entry);
            }
        }
        *clock.entry(host.to_owned()).or_default() += 1;
        if let (TraceKind::Sent, Some(id)) = (event.kind, message) {
            self.by_message.insert(id, clock.clone());
        }
        json(clock)
    }
}
