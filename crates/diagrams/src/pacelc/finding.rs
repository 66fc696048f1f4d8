//! Decides the diagram's main result: the measured price of the two choices.

use super::causes::Causes;
use super::class::DuringPartition;
use super::diagram::{Pacelc, discards_writes};
use super::followed::has_failed;
use super::params::Params;
use super::requests::{Phase, Phases, Tally};
use super::{headline, reason};
use crate::kit::cluster::explanation::explain_failure;
use crate::kit::cluster::{ClientOperation, ClusterAt, ClusterReport};
use figure::{Explanation, Headline, Outcome, OutcomeKind, Reason};
use machine::Time;

/// The number of requests that are searched for a cause, which bounds the work in a long run.
pub const CANDIDATES_MAX: usize = 20;

/// The result of a run up to some time.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Finding {
    /// This many acknowledged writes are lost.
    LostWrites(usize),
    /// Running replicas have failed requests that began in this phase.
    Failures(Phase),
    /// Reads that began during a partition were stale.
    StaleReads,
    /// Linearizability was violated at this time, although no read was stale.
    NotLinearizable(Time),
    /// Requests failed during a partition, but each was lost or had a crashed replica.
    Unanswered,
    /// The median read outside a partition took this long.
    ReadLatency(Time),
    /// No read has returned outside a partition.
    NoReads,
}

impl Finding {
    /// Decides the result. Lost writes come first, unless the store discards writes by design.
    /// Also returns the numbers on the two chosen cards: without a partition, and during one.
    pub fn of(params: &Params, report: &ClusterReport<'_>, phases: &Phases) -> (Self, [Tally; 2]) {
        let requests = phases.requests(report.record, report.operations());
        let [healthy, partitioned] =
            [false, true].map(|it| Tally::of(&requests, it, report.now, &params.values.clients));
        let lost = report.record.lost_writes.partition_point(|(at, ..)| *at <= report.now);
        let failures = report.failures_at_live_replicas();
        let fails_in = |phase| failures.iter().any(|it| phases.at(it.invoked) == phase);
        // Anomalies without a partition are the price of low latency (EL).
        let is_only_el = healthy.stale > 0 && partitioned.requests == 0;
        let finding = if lost > 0 && !discards_writes(params) {
            Self::LostWrites(lost)
        } else if fails_in(Phase::Partitioned) {
            Self::Failures(Phase::Partitioned)
        } else if partitioned.stale > 0 {
            Self::StaleReads
        } else if lost > 0 && !is_only_el {
            Self::LostWrites(lost)
        } else if let Some(it) = report.linearizability_violation().filter(|_| healthy.stale == 0) {
            Self::NotLinearizable(it.violated_at)
        } else if fails_in(Phase::Healthy) {
            Self::Failures(Phase::Healthy)
        } else if partitioned.failed > 0 {
            Self::Unanswered
        } else {
            healthy.median_read.map_or(Self::NoReads, Self::ReadLatency)
        };
        (finding, [healthy, partitioned])
    }
}

/// A finding, with the data that puts it into words.
pub struct PacelcOutcome<'a> {
    /// The run.
    pub at: ClusterAt<'a, Pacelc>,
    /// The result.
    pub finding: Finding,
    /// The numbers on the two chosen cards: without a partition, and during one.
    pub tallies: [Tally; 2],
    /// The first half of the store's class.
    pub choice: DuringPartition,
    phases: Phases,
}

impl<'a> PacelcOutcome<'a> {
    /// Decides the result of a run whose store makes `choice`.
    pub fn new(at: ClusterAt<'a, Pacelc>, choice: DuringPartition) -> Self {
        let phases = Phases::of(at.report.record);
        let (finding, tallies) = Finding::of(at.params, &at.report, &phases);
        Self { at, finding, tallies, choice, phases }
    }

    /// Returns the source of the run's causes.
    pub fn causes(&self) -> Causes<'_> {
        Causes { params: self.at.params, report: &self.at.report }
    }

    /// Returns the requests that the chosen card of a phase counts.
    pub fn requests(&self, phase: Phase) -> impl DoubleEndedIterator<Item = &ClientOperation> {
        self.at.report.operations().iter().filter(move |it| {
            it.ended_by(self.at.report.now).is_some() && self.phases.at(it.invoked) == phase
        })
    }

    /// Returns true if a request began at a replica on a minority side of a partition.
    pub fn is_cut_off(&self, request: &ClientOperation) -> bool {
        let report = &self.at.report;
        2 * report.side_of(report.home(request.id.client), request.invoked).len()
            <= report.servers()
    }
}

impl Outcome for PacelcOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        OutcomeKind::of(&self.finding)
    }

    fn headline(&self) -> Headline {
        headline::headline(self)
    }

    /// Just before a partition heals, the picture has both the partition and its price. If that
    /// price is not the result of the whole run, the moment is the end.
    fn moment(&self) -> Option<Time> {
        let end = self.at.params.values.length;
        let finding_at = |now| {
            let mut report = self.at.report;
            report.now = now;
            Finding::of(self.at.params, &report, &self.phases).0
        };
        let last = finding_at(end);
        let is_price = matches!(
            last,
            Finding::Failures(Phase::Partitioned) | Finding::StaleReads | Finding::Unanswered
        );
        let before_heal = self.phases.last_partition(end).map(|(from, to)| to - (to - from) / 40);
        Some(before_heal.filter(|at| is_price && finding_at(*at) == last).unwrap_or(end))
    }

    fn reason(&self) -> Option<Reason> {
        reason::reason(self)
    }

    /// No setting is to blame for a request that the partition alone would have made fail.
    fn explanation(&self) -> Option<Explanation> {
        let phase = match self.finding {
            Finding::Failures(phase) => phase,
            Finding::Unanswered => Phase::Partitioned,
            _ => return None,
        };
        let ClusterAt { params, run, report } = &self.at;
        let failed = self.requests(phase).rev().filter(|it| has_failed(it) && !self.is_cut_off(it));
        failed
            .take(CANDIDATES_MAX)
            .find_map(|request| explain_failure(*params, run, report, request))
    }

    fn caption(&self) -> String {
        self.explanation().map_or_else(|| headline::caption(self), |it| it.cause)
    }
}
