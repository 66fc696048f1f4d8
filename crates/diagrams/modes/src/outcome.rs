//! Connects a [`Finding`] with its words, and finds the moment at which the picture shows it.

use super::diagram::OperatingModes;
use super::effect::Effect;
use super::finding::{Finding, LINGER_MAX};
use super::params::Policy;
use super::periods::{self, ModePeriod};
use super::{headline, measure, reason};
use figure::run::Run as _;
use figure::{Explanation, Headline, Outcome, OutcomeKind, Reason, sentences};
use i18n::tr;
use machine::{NodeId, Time};
use store_kit::cluster::explanation::explain_failure;
use store_kit::cluster::{ClientOperation, ClusterAt, ClusterReport, Narrator};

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
        let moment = end - margin.max(INSTANT);
        // The result speaks of answers, so the picture should not show a client that still waits.
        let answered = self.open_request(period.server, moment).and_then(|it| it.ended);
        Some(answered.map(|at| at + INSTANT).filter(|at| *at < end).unwrap_or(moment))
    }

    /// Returns a request of the script or of the reader to `server` that is open at the time `at`.
    fn open_request(&self, server: NodeId, at: Time) -> Option<ClientOperation> {
        let report = self.whole_run();
        let narrator = Narrator::new(self.at.run, &report);
        let is_open = |it: &&ClientOperation| it.invoked <= at && it.ended.is_none_or(|it| at < it);
        let mut open = report.operations().iter().filter(is_open);
        open.rfind(|it| narrator.is_requested(it) && report.receiver(it) == server).cloned()
    }
}

impl Outcome for ReplicasOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        let kind = OutcomeKind::of(&self.finding);
        match self.finding {
            // The replica may still notice this fault, unlike one that has ended.
            Finding::Unnoticed(period) if period.end == self.at.report.now => kind.with(true),
            _ => kind,
        }
    }

    fn failures(&self) -> Vec<OutcomeKind> {
        let ClusterAt { params, report, .. } = &self.at;
        let failures = Finding::failures(params, report, &periods::of_replicas(report));
        failures.iter().flatten().map(OutcomeKind::of).collect()
    }

    fn property(&self) -> Option<&'static str> {
        let Finding::LateDetection { period, alarms: None } = self.finding else {
            return self.headline().checked_property();
        };
        match Effect::of(&self.at.report, &period)? {
            Effect::EarlyRefusal | Effect::Refusal | Effect::UnheardRefusal => Some("available"),
            Effect::StaleRead => Some("linearizable"),
            Effect::Answer => None,
        }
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
            Finding::LateDetection { period, alarms } => {
                let detected = self.late_in_state(period, period.end)?;
                // A result that counts a false alarm is incomplete before that alarm.
                match alarms.map(|it| it.first).filter(|alarm| alarm.start > detected) {
                    Some(alarm) => self.late_in_state(alarm, alarm.start),
                    None => Some(detected),
                }
            }
            Finding::FalseAlarms(alarms) => self.late_in_state(alarms.first, alarms.first.start),
            Finding::Unnoticed(period) if period.end < report.now => just_after(period.end),
            _ => Some(self.at.params.length).filter(|end| report.now >= *end),
        }
    }

    fn reason(&self) -> Option<Reason> {
        reason::reason(self.finding, self.at.params, &self.at.report)
    }

    fn caption(&self) -> String {
        let (report, text) = (&self.at.report, self.headline().sentence);
        let open = self.finding.period().and_then(|it| self.open_request(it.server, report.now));
        match (self.explanation(), open) {
            (Some(explanation), _) => explanation.cause,
            (None, Some(request)) => {
                let client = report.name(request.id.client);
                sentences(&text, &tr!("{client}'s latest request is still open."))
            }
            (None, None) => text,
        }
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
