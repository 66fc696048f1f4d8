//! The verdict on the guarantee that the selected level promises.

use super::costs;
use super::params::Settings;
use figure::{Verdict, VerdictStatus};
use i18n::tr;
use protocols::store::client::Op;
use store_kit::cluster::ClusterReport;

/// Returns the verdict on the level's session guarantee, if the level has one.
pub fn verdict(settings: &Settings, report: &ClusterReport<'_>) -> Option<Verdict> {
    let guarantee = costs::guarantee(settings)?;
    let label = settings.level.label();
    let violation = report.guarantee_violation(guarantee).or_else(|| {
        let witness = costs::order_violation(settings, report.history().ops())?;
        Some(report.explain(witness)).filter(|violation| violation.violated_at <= report.now)
    });
    let verdict = match violation {
        None => Verdict::new(
            "promise",
            label,
            VerdictStatus::Holds,
            tr!("No operation so far violates the guarantee of this level."),
        ),
        Some(violation) => Verdict::new(
            "promise",
            tr!("{label}: violated"),
            VerdictStatus::Violated,
            tr!(
                "These operations violate the guarantee of this level: {operations}.",
                operations = violation.why
            ),
        )
        .since(Some(violation.violated_at)),
    };
    let mut operations = report.operations().iter();
    let has_read = operations
        .any(|operation| matches!(operation.op, Op::Read(_)) && operation.answered_by(report.now));
    Some(verdict.waiting_unless(has_read, tr!("No read has returned yet.")))
}
