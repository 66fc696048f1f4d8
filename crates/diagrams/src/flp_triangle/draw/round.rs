//! Collects the values that each process held, round by round.

use super::Picture;
use crate::flp_triangle::claim::Witness;
use crate::kit::agreement::EventKind;
use machine::NodeId;
use protocols::consensus::{Bit, Note};

/// The history of one process, up to the playhead.
pub struct History {
    /// Its input, followed by its value at the start of each later round of Ben-Or's protocol.
    pub values: Vec<Bit>,
    /// Its decision.
    pub decision: Option<Bit>,
    /// True if it is down.
    pub crashed: bool,
}

/// Returns the last round of Ben-Or's protocol to show: the latest that a process has completed,
/// and none after the last decision. Returns `None` for the other protocols.
pub fn last_shown(picture: &Picture<'_>) -> Option<u32> {
    let (record, now) = (&picture.run.record().record, picture.run.playhead().now());
    let until = record.last_decision_time(now).unwrap_or(now);
    Witness::of(picture.params).is_ben_or().then(|| {
        let latest_entered = record.rounds(until).unwrap_or(1);
        // Round 1 is shown even before it is complete.
        latest_entered.saturating_sub(1).max(1)
    })
}

/// Returns the history of `node`.
pub fn history(picture: &Picture<'_>, node: NodeId) -> History {
    let (record, now) = (&picture.run.record().record, picture.run.playhead().now());
    let mut values: Vec<Bit> = record.proposals[node.index()].into_iter().collect();
    let has_rounds = last_shown(picture).is_some();
    let mut decision = None;
    for event in record.events_until(now).iter().filter(|event| event.node == node) {
        match event.kind {
            EventKind::Noted(Note::Decided(value)) => decision = Some(value),
            EventKind::Noted(Note::Adopted(value)) if has_rounds => values.push(value),
            _ => {}
        }
    }
    History { values, decision, crashed: record.down_at(now).contains(node) }
}
