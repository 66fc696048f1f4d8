//! The number of columns in the view "Logs".

use super::{ViewInput, any_log};
use crate::cluster::record::{EventKind, StoreEvent};
use crate::cluster::store::{LogView, SHOWN_KEY};
use protocols::store::client::Op;

const COLUMNS_MIN: usize = 3;
/// The smallest width of a column for a log's entry, and for a write.
const ENTRY_WIDTH_MIN: f32 = 48.0;
const WRITE_WIDTH_MIN: f32 = 78.0;

/// Returns the last index of the longest log.
pub fn last_index(input: &ViewInput<'_>) -> u32 {
    input.snapshot.nodes.iter().filter_map(|node| Some(any_log(node)?.last)).max().unwrap_or(0)
}

/// Returns the number of columns at a width, and true if earlier ones are left out. Short runs get
/// wide columns. The count anticipates the whole run, so that the cells rarely move.
pub fn count(input: &ViewInput<'_>, width: f32) -> (usize, bool) {
    let has_logs = input.snapshot.has_logs;
    let width_min = if has_logs { ENTRY_WIDTH_MIN } else { WRITE_WIDTH_MIN };
    let limit = ((width / width_min) as usize).clamp(1, LogView::ENTRIES_MAX as usize);
    let writes = input.analysis.operations().iter().filter(|it| match it.op {
        Op::Write(key, _) => has_logs || key == SHOWN_KEY,
        Op::Read(_) => false,
    });
    let writes = writes.take(limit + 1);
    let (expected, present) = if has_logs {
        // Each write adds an entry, and so does each new leader.
        let events = input.record.events.iter();
        let elections =
            events.filter(|it| matches!(it.kind, EventKind::Noted(StoreEvent::BecameLeader(_))));
        (writes.count() + elections.take(limit).count(), last_index(input) as usize)
    } else {
        (writes.clone().count(), writes.filter(|it| it.invoked <= input.snapshot.at).count())
    };
    (expected.max(present).max(COLUMNS_MIN).min(limit), present > limit)
}
