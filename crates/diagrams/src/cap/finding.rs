//! The finding above a picture of a store: how the store has treated its clients so far.

use super::params::Mode;
use crate::kit::cluster::{ClusterMonitor, Run};
use figure::VerdictStatus;
use figure::run::Run as _;
use protocols::store::any::Store;
use protocols::store::client::Outcome;

/// Returns the wordings of the finding at the playhead, longest first.
pub fn finding(monitor: &ClusterMonitor, run: &Run<Store>, mode: Mode) -> [&'static str; 2] {
    let (report, now) = (monitor.report(run, run.now()), run.now());
    let has_failure = report.availability().status == VerdictStatus::Violated;
    let mut in_minority = monitor.minority_operations(run);
    match (report.violates_linearizability(), has_failure) {
        (false, false) => {
            ["No read is stale and no request has failed so far", "No failure so far"]
        }
        (false, true)
            if mode == Mode::Cp
                && in_minority.any(|it| it.ended_by(now) == Some(Outcome::Refused)) =>
        {
            [
                "The minority may have missed a write, so it refuses",
                "The minority refuses to answer",
            ]
        }
        (false, true) => ["No read gets an old value, but a request fails", "A request fails"],
        (true, false) if in_minority.any(|it| it.answered_by(now) && it.stale.is_some()) => [
            "The minority missed a write, but it still answers",
            "The minority returns an old value",
        ],
        (true, false) => {
            ["No request fails, but a read gets an old value", "A read gets an old value"]
        }
        (true, true) => ["A request fails, and a read gets an old value", "Both kinds of failure"],
    }
}
