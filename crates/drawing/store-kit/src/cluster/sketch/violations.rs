//! Marks the events at which a store violates linearizability, durability or an invariant.

use super::values::Values;
use crate::cluster::ClusterReport;
use crate::cluster::record::CHECK_INTERVAL;
use figure::sketch::{Look, Sketch, Status};
use i18n::{tr, translate};
use machine::Time;
use protocols::store::lazy::invariants::{CAUSAL_ORDER, LASTING_DELETIONS, TIMESTAMP_ORDER};
use protocols::store::raft::invariants::{
    ELECTION_SAFETY, LEADER_COMPLETENESS, STATE_MACHINE_SAFETY,
};
use protocols::store::register::invariants::{ANSWERS_ARE_STORED, NOTHING_FORGED};

/// Marks each violation of a run in its sketch.
pub fn mark(sketch: &mut Sketch, report: &ClusterReport<'_>, values: &Values) {
    for (at, node, violation) in &report.record.violations {
        sketch.mark_node(node.index(), *at, &invariant_remark(report, violation.id));
    }
    for &(at, id, value) in report.record.lost_writes.iter().filter(|it| it.0 <= report.now) {
        let write = report.operations().iter().position(|it| it.id == id);
        mark_loss(sketch, at, write, &values.word(value));
    }
    if let Some(at) = report.linearizability_violation().map(|it| it.violated_at)
        && !sketch.has_red_mark(at)
        && let Some(index) = report.operations().iter().rposition(|it| it.ended == Some(at))
    {
        sketch.mark_request(index, &|request| tr!("{request}: not linearizable"));
    }
}

/// Returns the remark of the server that violates the invariant `id`.
fn invariant_remark(report: &ClusterReport<'_>, id: &'static str) -> String {
    let remarks = [
        (ELECTION_SAFETY.id, tr!(const "second leader of this term")),
        (LEADER_COMPLETENESS.id, tr!(const "leader lacks a committed entry")),
        (STATE_MACHINE_SAFETY.id, tr!(const "applies a conflicting entry")),
        (ANSWERS_ARE_STORED.id, tr!(const "too few copies")),
        (NOTHING_FORGED.id, tr!(const "forged value")),
        (CAUSAL_ORDER.id, tr!(const "effect before cause")),
        (TIMESTAMP_ORDER.id, tr!(const "timestamp too old")),
        (LASTING_DELETIONS.id, tr!(const "old value returns")),
    ];
    if let Some((_, remark)) = remarks.into_iter().find(|(known, _)| *known == id) {
        return translate(remark).to_owned();
    }
    let name = report.invariants.iter().find(|it| it.id == id).map_or(id, |it| it.name);
    tr!("violated: {invariant}", invariant = translate(name))
}

/// Marks the loss of an acknowledged value, which a periodic check has noticed at the time
/// `noticed`. The event is the removal of the last copy, or the acknowledgement of the request with
/// the index `write` if no copy was left by then.
fn mark_loss(sketch: &mut Sketch, noticed: Time, write: Option<usize>, value: &str) {
    let shows = |look: &Look| {
        let circles = look.other_values.iter().chain([&look.value]);
        circles.flat_map(|it| it.text.split(" | ")).any(|text| text == value)
    };
    // Each change of a server: its time, its server, and true if it removes the value.
    let mut changes = Vec::new();
    for (node, actor) in sketch.actors[..sketch.node_count()].iter().enumerate() {
        for [(_, old), (at, new)] in actor.looks.array_windows() {
            // A crashed server's disk keeps its values until a restart without that disk.
            let restarts = *at == noticed && old.status == Status::Crashed;
            let removes = (shows(old) || restarts) && !shows(new);
            changes.extend((*at <= noticed).then_some((*at, node, removes)));
        }
    }
    let earlier = changes.iter().map(|it| it.0).filter(|at| *at < noticed).max();
    let is_recent = |at: Time| earlier.is_none_or(|last| last <= at + CHECK_INTERVAL);
    let removal = changes.iter().filter(|it| it.2 && is_recent(it.0)).max();
    let acknowledged = write.and_then(|it| Some(sketch.requests.get(it)?.result.as_ref()?.at));
    let acknowledged = acknowledged.filter(|at| is_recent(*at));
    if let Some(write) = write.filter(|_| acknowledged > removal.map(|it| it.0)) {
        sketch.mark_request(write, &|request| tr!("{request}: lost"));
    } else if let Some(&(at, node, _)) = removal.or(changes.iter().max())
        // A crash has its own red mark.
        && sketch.actors[node].look(at).is_some_and(|it| it.status != Status::Crashed)
    {
        sketch.mark_node(node, at, &tr!("{value} is lost"));
    }
}
