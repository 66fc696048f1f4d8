//! Export of the client history for external checkers. Each read has the value that the built-in
//! checker used.

use super::analysis::ClientOperation;
use super::report::ClusterReport;
use super::store::NEVER_WRITTEN;
use super::text;
use figure::{Access, HistoryEvent, HistoryEventKind};
use machine::Time;
use protocols::store::client::{ClientNote, Op, Outcome};
use std::collections::BTreeMap;

/// Returns the invocations and returns in time order. Clients are numbered from 0, by subtracting
/// the number of servers from their process ids.
pub fn history(report: &ClusterReport<'_>) -> Vec<HistoryEvent> {
    // In reverse order, the first operation with an id overwrites any later one in the map.
    let by_id: BTreeMap<_, _> = report.operations().iter().rev().map(|op| (op.id, op)).collect();
    let event = |(at, note): &(Time, ClientNote)| {
        let (ClientNote::Invoked(id, _) | ClientNote::Returned(id, _)) = note;
        let operation = by_id.get(id)?;
        let returned =
            matches!(note, ClientNote::Returned(..)).then_some(operation.outcome).flatten();
        Some(history_event(*at, operation, returned, report.names.servers.into()))
    };
    report.record.history.iter().filter_map(event).collect()
}

/// Returns the event for an operation's return, or for its invocation if `outcome` is `None`.
fn history_event(
    at: Time,
    operation: &ClientOperation,
    outcome: Option<Outcome>,
    servers: u32,
) -> HistoryEvent {
    let (access, key, written) = match operation.op {
        Op::Read(key) => (Access::Read, key, None),
        Op::Write(key, value) => (Access::Write, key, Some(value)),
    };
    let (kind, value) = match outcome {
        None => (HistoryEventKind::Invoke, written),
        Some(Outcome::Written) => (HistoryEventKind::Ok, written),
        Some(Outcome::Read(value, _)) => {
            (HistoryEventKind::Ok, Some(value).filter(|value| *value != NEVER_WRITTEN))
        }
        Some(Outcome::Refused) => (HistoryEventKind::Fail, written),
        Some(Outcome::Unknown) => (HistoryEventKind::Info, written),
    };
    let process = u32::from(operation.id.client.0) - servers;
    HistoryEvent { at, process, kind, f: access, key: text::key(key), value }
}
