//! The report, the trace and the history of the run that a link's picture shows.
//!
//! That is the figure's main run, unless the link's view shows an auxiliary run in its place.

use figure::{Figure, HistoryEvent, Report, TraceEvent};
use i18n::tr;

/// The error for the history of an auxiliary run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", tr!(
    "the run in this picture has no client requests; the view Messages (view=lanes) has a history"
))]
pub struct NoHistory;

/// Returns the report at the playhead, without the verdicts and the metrics of a hidden main run.
#[must_use]
pub fn report(figure: &Figure) -> Report {
    let mut report = figure.report();
    if figure.view_trace().is_some() {
        report.verdicts.clear();
        report.metrics.retain(|metric| metric.is_auxiliary);
    }
    report
}

/// Calls `each` for every event of the trace, in order.
pub fn trace(figure: &Figure, each: &mut dyn FnMut(&TraceEvent)) {
    match figure.view_trace() {
        Some(events) => events.iter().for_each(each),
        None => figure.trace(each),
    }
}

/// Returns the clients' register history in order.
///
/// # Errors
/// Fails if the picture shows an auxiliary run.
pub fn history(figure: &Figure) -> Result<Vec<HistoryEvent>, NoHistory> {
    figure.view_trace().map_or_else(|| Ok(figure.history()), |_| Err(NoHistory))
}
