//! Marks the late actions in a sketch, and two running holders.

use super::finding::Finding;
use super::params::Params;
use consistency::analysis::evidence::ActionKind;
use figure::sketch::Sketch;
use i18n::tr;
use machine::Time;
use store_kit::cluster::ClusterReport;

/// Marks the violations of a run's leases. A paused holder that overlaps with its successor gets no
/// mark, because it does no harm until it acts.
pub fn mark(sketch: &mut Sketch, params: &Params, report: &ClusterReport<'_>) {
    let ledger = report.evidence();
    for action in ledger.late_actions() {
        let holder = ledger.evidence[action.evidence].holder;
        let node = if action.act.shared { params.storage() } else { holder }.index();
        let before = action.at.saturating_sub(Time::us(1));
        let stored = sketch.actors.get(node).and_then(|it| it.look(before));
        let text = match (action.act.kind, stored) {
            (ActionKind::Write, Some(look)) if ledger.missed_writes(action) > 0 => {
                tr!("late write overwrites {value}", value = look.value.text)
            }
            (ActionKind::Write, _) => tr!("late write").to_owned(),
            (ActionKind::Read, _) => tr!("late read").to_owned(),
            (ActionKind::Load, _) => tr!("late load").to_owned(),
        };
        sketch.mark_node(node, action.at, &text);
    }
    for failure in Finding::failures(report, &ledger) {
        if let Some(Finding::TwoHolders { at, .. }) = failure
            && let Some((_, [_, second])) = ledger.first_overlap
        {
            sketch.mark_node(second.holder.index(), at, tr!("second holder"));
        }
    }
}
