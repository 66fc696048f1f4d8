//! Finds the guarantees that the run has violated.
//!
//! A [`Composition`] has three values for each guarantee (*axis*): `offered` by the stores, the
//! `upper_bound` that the weakest service sets, and the `vector` that the whole chain should keep.
//! The value 0 promises nothing.

use super::compose::Composition;
use super::diagram::Guarantees;
use super::lattice::{Axis, LINEARIZABLE, within};
use i18n::tr;
use machine::Time;
use scene::number;
use store_kit::cluster::ClusterReport;

/// Returns the staleness and the index of the stalest read among the selected requests.
pub fn stalest(
    report: &ClusterReport<'_>,
    is_selected: impl Fn(u32) -> bool,
) -> Option<(Time, usize)> {
    let reads = (0..)
        .zip(report.operations())
        .filter(|(index, it)| it.answered_by(report.now) && is_selected(*index));
    reads.filter_map(|(index, read)| Some((read.stale?.lag, index as usize))).max()
}

/// Describes the stalest read up to the playhead.
pub fn staleness_text(report: &ClusterReport<'_>) -> String {
    match stalest(report, |_| true) {
        // The age counts from the acknowledgement, but the write took effect before that.
        Some((age, _)) => tr!("≥\u{a0}{age} stale", age = number::duration(age.as_us())),
        None if report.has_answered_read() => tr!("no stale read").to_owned(),
        None => tr!("not tested yet").to_owned(),
    }
}

/// Describes in a short phrase how the clients got less of a guarantee than the stores offer, if they did.
pub fn shortfall(
    diagram: &Guarantees,
    composition: &Composition,
    report: &ClusterReport<'_>,
    axis: Axis,
) -> Option<String> {
    let requests = report.shown_total();
    let (failed, total) = (requests.failed(), requests.begun());
    let offers_linearizability = axis == Axis::Order && composition.offered[axis] == LINEARIZABLE;
    let violates_linearizability =
        report.linearizability_violation().is_some_and(|it| it.violated_at <= report.now);
    Some(match (axis, stalest(report, |_| true)) {
        (Axis::Availability, _) if failed > 0 => tr!("{failed} of {total} failed"),
        (Axis::Availability, _) if requests.answered > 0 => return None,
        (Axis::Recency, Some((age, _))) => {
            (within(age) < composition.offered[axis]).then(|| staleness_text(report))?
        }
        _ if offers_linearizability && violates_linearizability => {
            tr!("not linearizable").to_owned()
        }
        _ => diagram.bound_violation(axis, report.now).map(|_| tr!("violated").to_owned())?,
    })
}

/// Counts the guarantees that reach the clients intact.
pub fn count_kept(
    diagram: &Guarantees,
    composition: &Composition,
    report: &ClusterReport<'_>,
) -> usize {
    let is_kept = |axis: &Axis| {
        composition.offers(*axis)
            && axis.at_most(composition.offered[*axis], composition.vector[*axis])
            && shortfall(diagram, composition, report, *axis).is_none()
    };
    Axis::ALL.into_iter().filter(is_kept).count()
}
