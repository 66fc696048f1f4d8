//! Connects a [`Finding`] with its words, and finds the moment at which the picture shows it.

use super::diagram::OperatingModes;
use super::finding::{Finding, LINGER_MAX};
use super::params::Policy;
use super::periods::{self, ModePeriod};
use super::{headline, measure, reason};
use figure::run::Run as _;
use figure::{Explanation, Headline, Outcome, OutcomeKind, Reason};
use machine::Time;
use store_kit::cluster::explanation::explain_failure;
use store_kit::cluster::{ClusterAt, ClusterReport};

const INSTANT: Time = Time::us(1);

/// The finding of a run of the replicas.
pub struct ReplicasOutcome<'a> {
    pub at: ClusterAt<'a, OperatingModes>,
    pub finding: Finding,
}

impl ReplicasOutcome<'_> {
    fn whole_run(&self) -> ClusterReport<'_> {
        let mut report = self.at.report;
        report.now = self.at.run.computed_until();
        report
    }

    /// Returns a time near the end of the state that the replica of `period` enters at `start`.
    fn late_in_state(&self, period: ModePeriod, start: Time) -> Option<Time> {
        let all = periods::of_replicas(&self.whole_run());
        let mut own = all.iter().filter(|it| it.server == period.server && it.start >= start);
        let first = own.next()?;
        // The floor divides a period, although the replica's own state stays the same.
        let is_same = |it: &&ModePeriod| {
            !matches!(self.finding, Finding::Floor)
                && (it.mode, it.majority) == (first.mode, first.majority)
        };
        let state = own.take_while(is_same).last().unwrap_or(first);
        let end = state.end.min(start + LINGER_MAX);
        // The margin lets a reader's request at that time arrive in the same state.
        let margin = (self.at.params.client_delay() * 5).min(end.saturating_sub(start) / 2);
        Some(end - margin.max(INSTANT))
    }
}

impl Outcome for ReplicasOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        OutcomeKind::of(&self.finding)
    }

    fn failures(&self) -> Vec<OutcomeKind> {
        let ClusterAt { params, report, .. } = &self.at;
        let failures = Finding::failures(params, report, &periods::of_replicas(report));
        failures.iter().flatten().map(OutcomeKind::of).collect()
    }

    fn headline(&self) -> Headline {
        headline::headline(self.finding, self.at.params, &self.at.report)
    }

    fn moment(&self) -> Option<Time> {
        let report = &self.at.report;
        let just_after = |at: Time| Some(at + INSTANT);
        match self.finding {
            Finding::BrokenPromise(Some(index)) => just_after(report.operations()[index].ended?),
            Finding::Floor => {
                let periods = periods::of_replicas(report);
                let last = periods::latest(&periods).max_by_key(|period| period.start)?;
                self.late_in_state(*last, last.start)
            }
            Finding::LateDetection { period, .. } => self.late_in_state(period, period.end),
            Finding::FalseAlarms(alarms) => self.late_in_state(alarms.first, alarms.first.start),
            Finding::Unnoticed(period) if period.end < report.now => just_after(period.end),
            _ => Some(self.at.params.length).filter(|end| report.now >= *end),
        }
    }

    fn reason(&self) -> Option<Reason> {
        reason::reason(self.finding, self.at.params, &self.at.report)
    }

    fn explanation(&self) -> Option<Explanation> {
        let ClusterAt { params, run, report } = self.at;
        match self.finding {
            // Only an AP store breaks its promise by failing requests.
            Finding::BrokenPromise(request) if params.policy == Policy::Ap => {
                explain_failure(params, run, &report, &report.operations()[request?])
            }
            Finding::FalseAlarms(alarms) | Finding::LateDetection { alarms: Some(alarms), .. } => {
                measure::explain_false_alarm(params, &report, &alarms.first)
            }
            Finding::Unnoticed(period) => {
                measure::explain_unnoticed(params, &period, &self.whole_run())
            }
            _ => None,
        }
    }
}
