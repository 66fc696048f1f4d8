//! The lines of a cluster's event log.

use super::ClusterMonitor;
use crate::cluster::config::{Run, names};
use crate::cluster::record::{EventKind, Record, RecordedEvent, StoreEvent};
use crate::cluster::store::ObservableStore;
use crate::cluster::text;
use diagram_kit::parts::text::shown_name;
use figure::LogLine;
use i18n::tr;
use machine::Time;
use protocols::store::client::{ClientNote, Pace};
use sim::NodeNames;

/// The largest number of events that are logged for one period. The latest ones are kept.
const LOG_EVENTS_MAX: usize = 1_000;

/// Returns the latest events after `from`, up to and including `to`. `events` is in time order.
fn latest<T>(events: &[T], time_of: impl Fn(&T) -> Time, (from, to): (Time, Time)) -> &[T] {
    let start = events.partition_point(|event| time_of(event) <= from);
    let end = events.partition_point(|event| time_of(event) <= to);
    let count = end.saturating_sub(start).min(LOG_EVENTS_MAX);
    &events[end - count..end]
}

/// Describes an event. For a change of connectivity, the details come from the record.
fn describe_event(names: NodeNames, record: &Record, event: &RecordedEvent) -> String {
    match event.kind {
        EventKind::ConnectivityChanged => {
            text::describe_connectivity(names, record.connectivity_at(event.at))
        }
        _ => text::describe_event(names, event.node, &event.kind),
    }
}

impl ClusterMonitor {
    /// Returns the log lines for the events and responses after `from`, up to and including `to`.
    pub fn log_lines<S: ObservableStore>(
        &self,
        run: &Run<S>,
        (from, to): (Time, Time),
    ) -> Vec<LogLine> {
        let (names, record) = (names(run), &run.record().record);
        let events = latest(&record.events, |event| event.at, (from, to)).iter();
        let mut lines: Vec<LogLine> = events
            .map(|event| LogLine {
                minor: event.kind.note().is_some_and(StoreEvent::is_minor),
                ..LogLine::new(event.at, describe_event(names, record, event))
            })
            .collect();
        // Scripted requests are the subject of the run, so their lines are not minor.
        let is_scripted = matches!(run.setup().machine.workload.pace, Pace::Manual);
        for (at, note) in latest(&record.history, |(at, _)| *at, (from, to)) {
            if let ClientNote::Returned(id, outcome) = note {
                let outcome = self.analysis.checked_outcome(*id, *outcome);
                let text = text::describe_response(&shown_name(names, id.client), outcome);
                lines.push(LogLine { minor: !is_scripted, ..LogLine::new(*at, text) });
            }
        }
        lines
    }

    /// Returns a log line for each message delivered or lost after `from`, up to and including
    /// `to`.
    pub fn detail_log_lines<S: ObservableStore>(
        &self,
        run: &Run<S>,
        (from, to): (Time, Time),
    ) -> Vec<LogLine> {
        let names = names(run);
        let ended =
            run.trail().messages().filter(|message| message.ended > from && message.ended <= to);
        ended
            .map(|message| {
                let (sender, receiver) =
                    (shown_name(names, message.from), shown_name(names, message.to));
                let content = text::message::<S>(&message.msg);
                let text = match message.lost {
                    None => tr!("{receiver} receives {content} from {sender}"),
                    Some(reason) => {
                        let reason = text::loss(reason);
                        tr!("{content} from {sender} to {receiver} is lost: {reason}")
                    }
                };
                LogLine::minor(message.ended, text)
            })
            .collect()
    }
}
