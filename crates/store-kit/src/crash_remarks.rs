//! The remarks about a store's random crashes, which follow the cue of a response.

use crate::cluster::ClusterReport;
use diagram_kit::parts::text::list;
use i18n::tr;
use machine::{NodeSet, Time};

/// Returns the names of the replicas that have crashed by the time `at`, if there are any.
pub fn crashed_by(report: &ClusterReport<'_>, at: Time) -> Option<String> {
    let outages = report.record.outages(at);
    let crashes = outages.iter().filter(|it| it.is_crash && it.node.index() < report.servers());
    let crashed: NodeSet = crashes.map(|outage| outage.node).collect();
    (!crashed.is_empty()).then(|| list(report.names, crashed))
}

/// Returns the remark for a run with random crashes, before the first of them. It names a crash
/// that is still to come, because the playhead can rest just before that crash's mark.
pub fn before_first_crash(report: &ClusterReport<'_>) -> String {
    let outages = report.record.outages(report.now);
    match outages.iter().find(|it| it.is_crash && it.node.index() < report.servers()) {
        Some(first) => {
            let name = report.name(first.node);
            tr!("The first crash comes after this answer: {name} is still up.")
        }
        None => tr!("Crashes come at random times, and none has happened yet.").to_owned(),
    }
}
