//! The finding above a picture of a store: how the store has treated its clients so far.

use super::params::Mode;
use crate::kit::cluster::{ClientOperation, ClusterMonitor, Run};
use figure::run::Run as _;
use figure::{FactKind, VerdictStatus};
use i18n::tr;
use protocols::store::any::Store;
use protocols::store::client::Outcome;

/// Returns the wordings of the finding at the playhead, longest first.
pub fn finding(monitor: &ClusterMonitor, run: &Run<Store>, mode: Mode) -> [&'static str; 2] {
    let (report, now) = (monitor.report(run, run.now()), run.now());
    let has_failure = report.availability().status == VerdictStatus::Violated;
    let mut in_minority = monitor.minority_operations(run);
    let missed_write = |read: &ClientOperation| {
        let cause = read.stale.and_then(|_| report.cause(read));
        cause
            .is_some_and(|it| it.basis.causes.iter().any(|fact| fact.kind == FactKind::MissedWrite))
    };
    match (report.violates_linearizability(), has_failure) {
        (false, false) => {
            [tr!("No read is stale and no request has failed so far"), tr!("No failure so far")]
        }
        (false, true)
            if mode == Mode::Cp
                && in_minority.any(|it| it.ended_by(now) == Some(Outcome::Refused)) =>
        {
            [
                tr!("The minority may have missed a write, so it refuses"),
                tr!("The minority refuses to answer"),
            ]
        }
        (false, true) => {
            [tr!("No read gets an old value, but a request fails"), tr!("A request fails")]
        }
        (true, false) if in_minority.any(|it| it.answered_by(now) && missed_write(it)) => [
            tr!("The minority missed a write, but it still answers"),
            tr!("The minority returns an old value"),
        ],
        (true, false) => {
            [tr!("No request fails, but a read gets an old value"), tr!("A read gets an old value")]
        }
        (true, true) => {
            [tr!("A request fails, and a read gets an old value"), tr!("Both kinds of failure")]
        }
    }
}
