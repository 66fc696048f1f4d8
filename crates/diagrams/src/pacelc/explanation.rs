//! Explains why a slower network can lower the share of requests that fail during a partition.

use super::followed::has_failed;
use super::params::Settings;
use super::requests::{Phase, Phases};
use crate::kit::cluster::ClusterReport;
use crate::kit::cluster::param_groups::Pace;
use crate::kit::geography::UNSCALED;
use figure::Explanation;
use machine::Ratio;
use protocols::store::client::Outcome;

/// Returns the explanation if latency alone has turned many quick refusals into timeouts.
pub fn explain_slow_failures(
    settings: &Settings,
    report: &ClusterReport<'_>,
) -> Option<Explanation> {
    let Settings { network, faults, clients, .. } = settings;
    let is_only_slow =
        network.scale > UNSCALED && network.loss == Ratio::ZERO && faults.crashes == 0;
    if !is_only_slow || clients.pace != Pace::Closed {
        return None;
    }
    let phases = Phases::of(report.record);
    let requests = report.operations().iter();
    let failures = requests
        .filter(|request| has_failed(request) && phases.at(request.invoked) == Phase::Partitioned);
    let timeouts = failures.clone().filter(|it| it.outcome == Some(Outcome::Unknown)).count();
    // Timeouts count as the cause only if they are more than a quarter of the failures.
    (timeouts * 4 > failures.count()).then(|| Explanation {
        cause: "On this slow network, cut-off clients wait long for each error. They send fewer \
                requests meanwhile, which lowers the share that fails."
            .to_owned(),
        cure: None,
    })
}
