//! Computes one run of a sweep and records its outcome.

use super::plan::seedless_link;
use super::{Error, Plan};
use figure::image;
use figure::metric::Amount;
use figure::{Report, VerdictStatus};

/// The metrics and verdicts at the end of one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The values in the order of the setting's metrics, with `None` if nothing was measured.
    pub values: Vec<Option<Amount>>,
    /// The statuses in the order of the setting's verdicts.
    pub verdicts: Vec<VerdictStatus>,
    /// False if a limit stopped the run early, or lost one of its requests or messages.
    pub complete: bool,
    /// The run's permalink, if its seed has given its script other times than the setting's link has.
    pub link: Option<String>,
}

/// The outcomes by run index, with `None` for runs that have not been computed here.
pub type Outcomes = Vec<Option<Outcome>>;

/// Computes the run at `index` of the plan.
///
/// # Errors
/// Fails if the link names no known diagram, or a diagram without a seed.
pub fn run(plan: &Plan, index: usize) -> Result<Outcome, Error> {
    let (setting, seed) = plan.setting_and_seed(index);
    let mut figure = setting.open(seed)?;
    while figure.work(image::SLICE) {}
    figure.seek(figure.end());
    let report = figure.report();
    let metric = |id: &str| report.metrics.iter().find(|metric| metric.id == id);
    let amount = |id: &str| metric(id).and_then(|metric| metric.amount);
    Ok(Outcome {
        values: setting.metrics.iter().map(|column| amount(&column.id)).collect(),
        verdicts: setting.verdicts.iter().map(|column| status(&report, &column.id)).collect(),
        complete: !figure.is_incomplete_at(figure.now()),
        link: (seedless_link(&figure).to_string() != setting.link)
            .then(|| figure.short_link(false).to_string()),
    })
}

fn status(report: &Report, id: &str) -> VerdictStatus {
    let verdict = report.verdicts.iter().find(|verdict| verdict.id == id);
    verdict.map_or(VerdictStatus::Unknown, |verdict| verdict.status)
}
