//! The values that the holders read and write, and their colours in the caption.

use consistency::analysis::evidence::{ActionKind, ActionRecord, EvidenceKind, Ledger};
use figure::{ColoredValue, ValueRole};
use machine::{NodeId, Time};
use protocols::store::client::{Op, Outcome};
use store_kit::cluster::text::assignment;
use store_kit::cluster::{ClientOperation, ClusterReport};

/// The number of recent writes whose values the caption may colour.
const RECENT_WRITES: usize = 8;

/// Returns the value that an operation wrote or read, such as `x = 3`.
pub fn value(operation: &ClientOperation) -> String {
    match (operation.op, operation.outcome) {
        (Op::Write(key, value), _) | (Op::Read(key), Some(Outcome::Read(value, _))) => {
            assignment(key, value)
        }
        _ => String::new(),
    }
}

/// Returns the client's operation that an action served.
pub fn operation_of<'a>(
    report: &'a ClusterReport<'_>,
    action: &ActionRecord,
) -> Option<&'a ClientOperation> {
    find_operation(report, action.act.operation?, action.at)
}

/// Returns the operation with this client and number, which began at or before the time `at`.
pub fn find_operation<'a>(
    report: &'a ClusterReport<'_>,
    id: (NodeId, u32),
    at: Time,
) -> Option<&'a ClientOperation> {
    let begun = report.operations().partition_point(|it| it.invoked <= at);
    report.operations()[..begun].iter().rfind(|it| (it.id.client, it.id.number) == id)
}

/// Returns true if the write of `action` replaced a value that a later holder had stored.
pub fn overwrites_later_holder(
    report: &ClusterReport<'_>,
    ledger: &Ledger,
    action: &ActionRecord,
) -> bool {
    let key = |write: &ActionRecord| operation_of(report, write).map(|it| it.op.key());
    let mut earlier = ledger.actions.iter().rev().skip_while(|it| *it != action).skip(1);
    let replaced = earlier.find(|it| it.act.kind == ActionKind::Write && key(it) == key(action));
    replaced.is_some_and(|it| it.evidence > action.evidence)
}

/// Gives the values the colours that they have in the storage's lane: a late write is red, and the
/// newest value is blue only once it is stored. Raft's writes name no operation, and keep theirs.
pub fn recolor(ledger: &Ledger, report: &ClusterReport<'_>, values: &mut Vec<ColoredValue>) {
    let actions = ledger.actions.iter().rev().filter(|it| it.act.kind == ActionKind::Write);
    let is_lock = ledger.evidence.iter().all(|it| it.kind == EvidenceKind::Lock);
    let writes: Vec<(String, bool)> = actions
        .take(RECENT_WRITES)
        .filter_map(|it| Some((value(operation_of(report, it)?), it.late.is_some())))
        .collect();
    let is_stored = |value: &ColoredValue| writes.iter().any(|(text, _)| *text == value.text);
    values.retain(|it| !is_lock || it.role == ValueRole::Stale || is_stored(it));
    for (text, _) in writes.into_iter().filter(|(_, is_late)| *is_late) {
        values.retain(|it| it.text != text);
        values.push(ColoredValue { text, role: ValueRole::Stale });
    }
}
