//! Decides what a run of the replicas has shown. The result, "Why?" and the caption only put that
//! into words.

use super::diagram::promise_verdict;
use super::draw;
use super::fault;
use super::leaders::{self, Transfer};
use super::params::{Params, Policy};
use super::periods::{self, Floor, ModePeriod};
use figure::VerdictStatus;
use machine::Time;
use protocols::store::modes::Mode;
use store_kit::cluster::ClusterReport;

/// The longest time by which a finding's moment follows its event, which must stay in the timeline.
pub const LINGER_MAX: Time = Time::ms(1_500);

/// The main event of a run so far. An earlier variant takes precedence.
#[derive(Clone, Copy)]
pub enum Finding {
    /// A response has contradicted the promise of its replica's mode. The field is the index of the
    /// latest such operation.
    BrokenPromise(Option<usize>),
    /// No side has a majority, and every running replica is degraded.
    Floor,
    /// A replica had no majority during `period`, and degraded only at its end. It has the false
    /// alarms only if its timeline shows one.
    LateDetection { period: ModePeriod, alarms: Option<Alarms> },
    /// Replicas have degraded although they could reach a majority.
    FalseAlarms(Alarms),
    /// A replica had no majority during this period, and has not degraded.
    Unnoticed(ModePeriod),
    /// Replicas have degraded this many times, neither late nor needlessly.
    Degraded(usize),
    /// No replica has degraded, and this is the latest forced change of leader.
    Transferred(Transfer),
    /// No replica has degraded.
    Normal,
}

/// The earliest false alarm in view, and the number of all of them.
#[derive(Clone, Copy)]
pub struct Alarms {
    pub first: ModePeriod,
    pub count: usize,
}

fn breaking_operation(policy: Policy, report: &ClusterReport<'_>) -> Option<usize> {
    let mut operations = report.operations().iter();
    match policy {
        Policy::Ap => {
            let failed = report.failures_at_live_replicas().last()?.id;
            operations.rposition(|it| it.id == failed)
        }
        Policy::Cp => operations.rposition(|it| it.answered_by(report.now) && it.stale.is_some()),
    }
}

impl Finding {
    /// Returns the period in which a replica's mode was wrong, if the finding is about one.
    pub fn period(self) -> Option<ModePeriod> {
        match self {
            Self::LateDetection { period, .. } | Self::Unnoticed(period) => Some(period),
            Self::FalseAlarms(alarms) => Some(alarms.first),
            _ => None,
        }
    }

    /// Returns each finding about a failure that applies, gravest first.
    pub fn failures(
        params: &Params,
        report: &ClusterReport<'_>,
        periods: &[ModePeriod],
    ) -> [Option<Self>; 4] {
        let is_broken = promise_verdict(params, report).status == VerdictStatus::Violated;
        let alarms = fault::false_alarms(report, periods, params.detection);
        let since = |start: Time| {
            let first = alarms.iter().filter(|it| it.end >= start).min_by_key(|it| it.start)?;
            Some(Alarms { first: *first, count: alarms.len() })
        };
        let late = periods::main_detection(report, periods).map(|period| {
            let moment = (period.end + LINGER_MAX).min(params.length);
            let alarms = since(moment.saturating_sub(draw::main_window_length(params)));
            Self::LateDetection { period, alarms }
        });
        [
            is_broken.then(|| Self::BrokenPromise(breaking_operation(params.policy, report))),
            (Floor::of(periods) == Floor::Reached).then_some(Self::Floor),
            late,
            since(Time::ZERO).map(Self::FalseAlarms),
        ]
    }

    /// Returns the finding at the time of the report.
    pub fn of(params: &Params, report: &ClusterReport<'_>) -> Self {
        let periods = periods::of_replicas(report);
        if let Some(failure) = Self::failures(params, report, &periods).into_iter().flatten().next()
        {
            return failure;
        }
        let ongoing = periods.iter().find(|period| period.is_unaware() && period.end == report.now);
        if let Some(&period) = ongoing.or_else(|| periods::longest_unaware(&periods)) {
            return Self::Unnoticed(period);
        }
        match report.mode_changes().filter(|&(_, _, mode, _)| mode == Mode::Minority).count() {
            0 => leaders::transfers(report).pop().map_or(Self::Normal, Self::Transferred),
            count => Self::Degraded(count),
        }
    }
}
