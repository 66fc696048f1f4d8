//! Decides what a run of the replicas has shown. The result and "Why?" only put that into words.

use super::diagram::promise_verdict;
use super::fault;
use super::params::Params;
use super::periods::{self, Floor, ModePeriod};
use crate::kit::cluster::ClusterReport;
use figure::VerdictStatus;
use protocols::store::modes::Mode;

/// The main event of a run so far. An earlier variant takes precedence.
pub enum Finding {
    /// A response has contradicted the promise of its replica's mode.
    BrokenPromise,
    /// No side has a majority, and every running replica is degraded.
    Floor,
    /// A replica had no majority during `period`, and degraded only at its end.
    LateDetection { period: ModePeriod, false_alarms: usize },
    /// Replicas have degraded although they could reach a majority.
    FalseAlarms { first: ModePeriod, count: usize },
    /// A replica had no majority during this period, and has not degraded.
    Unnoticed(ModePeriod),
    /// Replicas have degraded this many times, neither late nor needlessly.
    Degraded(usize),
    /// No replica has degraded.
    Normal,
}

impl Finding {
    /// Returns the finding at the time of the report.
    pub fn of(params: &Params, report: &ClusterReport<'_>) -> Self {
        if promise_verdict(params, report).status == VerdictStatus::Violated {
            return Self::BrokenPromise;
        }
        let periods = periods::of_replicas(report);
        if Floor::of(&periods) == Floor::Reached {
            return Self::Floor;
        }
        let alarms = fault::false_alarms(report, &periods, params.detection);
        if let Some(period) = periods::main_detection(report, &periods) {
            return Self::LateDetection { period, false_alarms: alarms.len() };
        }
        if let Some(&first) = alarms.first() {
            return Self::FalseAlarms { first, count: alarms.len() };
        }
        let ongoing = periods.iter().find(|period| period.is_unaware() && period.end == report.now);
        if let Some(&period) = ongoing.or_else(|| periods::longest_unaware(&periods)) {
            return Self::Unnoticed(period);
        }
        match report.mode_changes().filter(|&(_, _, mode, _)| mode == Mode::Minority).count() {
            0 => Self::Normal,
            count => Self::Degraded(count),
        }
    }
}
