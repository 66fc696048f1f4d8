//! Decides the diagram's main result: the measured price of the two choices.

use super::causes::Causes;
use super::class::DuringPartition;
use super::diagram::{Pacelc, discards_writes};
use super::followed::{has_failed, is_read, typical_read};
use super::params::Params;
use super::random_faults::RandomFault;
use super::requests::{Phase, Phases, Tally};
use super::{headline, reason};
use figure::{Explanation, Headline, Outcome, OutcomeKind, Reason};
use machine::Time;
use protocols::store::reason::Obstacle;
use std::cell::OnceCell;
use std::cmp::Reverse;
use store_kit::cluster::explanation::explain_failure;
use store_kit::cluster::{Circumstance, ClientOperation, ClusterAt, ClusterReport, StoreFinding};

/// The number of requests that are searched for a cause, which bounds the work in a long run.
const CANDIDATES_MAX: usize = 20;

/// The result of a run up to some time.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Finding {
    /// This many acknowledged writes are lost.
    LostWrites(usize),
    /// Requests have failed, and no election has succeeded.
    NoLeader,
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
    /// A script without a result for its reads has this blocked write, which is now confirmed. The
    /// number is its index among the operations.
    BlockedWrite(usize),
    /// No read has returned outside a partition.
    NoReads,
    /// One request of a scenario is the result, as in any other store diagram.
    Request(StoreFinding),
}

impl Finding {
    /// Decides the result. It is the first finding in the list that applies.
    /// Also returns the numbers on the two chosen cards: without a partition, and during one.
    pub fn of(params: &Params, report: &ClusterReport<'_>, phases: &Phases) -> (Self, [Tally; 2]) {
        let (findings, tallies) = Self::all(params, report, phases, params.values.is_scenario());
        (findings[0], tallies)
    }

    fn kind(self) -> OutcomeKind {
        match self {
            Self::Request(finding) => OutcomeKind::of(&finding).with("request"),
            finding => OutcomeKind::of(&finding),
        }
    }

    /// Returns the findings that apply, gravest first. The list is never empty. It has findings about
    /// single requests if `by_request` is true.
    fn all(
        params: &Params,
        report: &ClusterReport<'_>,
        phases: &Phases,
        by_request: bool,
    ) -> (Vec<Self>, [Tally; 2]) {
        let requests = phases.requests(report.record, report.operations());
        let [healthy, partitioned] =
            [false, true].map(|it| Tally::of(&requests, it, report.now, &params.values.clients));
        let lost = report.record.lost_writes.partition_point(|(at, ..)| *at <= report.now);
        let failures = report.failures_at_live_replicas();
        let fails_in = |phase| failures.iter().any(|it| phases.at(it.invoked) == phase);
        // Anomalies without a partition are the price of low latency (EL).
        let is_only_el = healthy.stale > 0 && partitioned.requests == 0;
        let anomaly = report.linearizability_violation().filter(|_| healthy.stale == 0);
        // A store that discards writes by design reports the price of its choices first.
        let has_price = fails_in(Phase::Partitioned) || partitioned.stale > 0 || is_only_el;
        // A script has too few requests for shares, and it may send them during a recovery.
        let script = by_request.then(|| StoreFinding::of(report));
        let request =
            |is_wanted: fn(&StoreFinding) -> bool| script.filter(is_wanted).map(Self::Request);
        let is_blocked = |it: &ClientOperation| by_request && report.blocked_duration(it).is_some();
        let findings = [
            (lost > 0 && !(discards_writes(params) && has_price)).then_some(Self::LostWrites(lost)),
            request(|it| matches!(it, StoreFinding::NotLinearizable { .. })),
            (!failures.is_empty() && report.has_never_elected(report.now))
                .then_some(Self::NoLeader),
            fails_in(Phase::Partitioned).then_some(Self::Failures(Phase::Partitioned)),
            (partitioned.stale > 0).then_some(Self::StaleReads),
            anomaly.map(|it| Self::NotLinearizable(it.violated_at)),
            fails_in(Phase::Healthy).then_some(Self::Failures(Phase::Healthy)),
            (partitioned.failed > 0).then_some(Self::Unanswered),
            request(|it| matches!(it, StoreFinding::NotAvailable(_))),
            healthy.median_read.map(Self::ReadLatency),
            request(|it| it.request().is_some()),
            report.last_ended(&is_blocked).map(Self::BlockedWrite),
            Some(Self::NoReads),
        ];
        (findings.into_iter().flatten().collect(), [healthy, partitioned])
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
    /// The numbers without a partition, which a forked run takes from its other branch.
    pub otherwise: Tally,
    /// The first half of the store's class.
    pub choice: DuringPartition,
    /// The healthy, partitioned and recovering periods of the run.
    pub phases: Phases,
    /// The request that shows the finding. It is chosen on demand, because playback needs none.
    request: OnceCell<Option<ClientOperation>>,
}

impl<'a> PacelcOutcome<'a> {
    /// Decides the result of a run whose store makes `choice`.
    pub fn new(at: ClusterAt<'a, Pacelc>, choice: DuringPartition) -> Self {
        let phases = Phases::of(at.report.record);
        let (finding, tallies) = Finding::of(at.params, &at.report, &phases);
        Self {
            at,
            finding,
            tallies,
            otherwise: tallies[0],
            choice,
            phases,
            request: OnceCell::new(),
        }
    }

    /// Returns the one request that "Why?", the explanation and its cure are about.
    pub fn request(&self) -> Option<&ClientOperation> {
        self.request.get_or_init(|| self.choose_request().cloned()).as_ref()
    }

    fn choose_request(&self) -> Option<&ClientOperation> {
        let report = &self.at.report;
        match self.finding {
            Finding::NoLeader => report.failures_at_live_replicas().into_iter().max_by_key(|it| {
                let circumstance = report.failure(it).map(|it| it.circumstance);
                matches!(circumstance, Some(Circumstance::Obstacle(Obstacle::NoLeader(_), _)))
            }),
            // The partition explains no failure that a setting has caused outside it.
            Finding::Failures(phase) => self
                .curable(phase)
                .or_else(|| self.curable(Phase::Healthy))
                .or_else(|| self.majority_failure(phase))
                .or_else(|| self.example(phase, &has_failed)),
            Finding::Unanswered => self
                .curable(Phase::Partitioned)
                .or_else(|| self.requests(Phase::Partitioned).rfind(|it| has_failed(it))),
            Finding::StaleReads => self.example(Phase::Partitioned, &|read| read.stale.is_some()),
            Finding::ReadLatency(_) if self.tallies[0].median_fails => {
                self.requests(Phase::Healthy).rfind(|it| has_failed(it) && is_read(it))
            }
            Finding::ReadLatency(_) => typical_read(self.requests(Phase::Healthy)),
            Finding::Request(finding) => Some(&report.operations()[finding.request()?]),
            Finding::BlockedWrite(index) => Some(&report.operations()[index]),
            Finding::LostWrites(_) | Finding::NotLinearizable(_) | Finding::NoReads => None,
        }
    }

    /// Returns the last request that a setting has made fail.
    fn curable(&self, phase: Phase) -> Option<&ClientOperation> {
        let failed = self.requests(phase).rev().filter(|it| has_failed(it) && !self.is_cut_off(it));
        failed.take(CANDIDATES_MAX).find(|request| self.explain(request).is_some())
    }

    /// Returns a failure on the side with a majority, which the caption reports, if it has a cause.
    fn majority_failure(&self, phase: Phase) -> Option<&ClientOperation> {
        let failure = self.example(phase, &|it| has_failed(it) && !self.is_cut_off(it));
        failure.filter(|it| self.at.report.cause(it).is_some())
    }

    /// Returns the last request that `has_price`, of those with the most detailed recorded cause.
    fn example(
        &self,
        phase: Phase,
        has_price: &dyn Fn(&ClientOperation) -> bool,
    ) -> Option<&ClientOperation> {
        let candidates =
            self.requests(phase).rev().filter(|it| has_price(it) && !it.lost_in_network);
        let detail = |request| self.at.report.cause(request).map_or(0, |it| it.basis.causes.len());
        candidates.take(CANDIDATES_MAX).min_by_key(|request| Reverse(detail(request)))
    }

    fn explain(&self, request: &ClientOperation) -> Option<Explanation> {
        explain_failure(self.at.params, self.at.run, &self.at.report, request)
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

    /// Returns the requests that began in a phase, and have not ended yet.
    pub fn open_requests(&self, phase: Phase) -> impl Iterator<Item = &ClientOperation> {
        let now = self.at.report.now;
        self.at.report.operations().iter().filter(move |it| {
            it.invoked <= now && it.ended_by(now).is_none() && self.phases.at(it.invoked) == phase
        })
    }

    /// Returns the findings by which runs are compared. A script becomes a scenario when its
    /// scheduled partition is removed. That alone must not change them, or the partition would be
    /// blamed for every result.
    fn comparable_findings(&self) -> Vec<Finding> {
        let ClusterAt { params, report, .. } = &self.at;
        Finding::all(params, report, &self.phases, params.values.is_scripted()).0
    }

    /// Returns true if a request began at a replica on a minority side of a partition.
    pub fn is_cut_off(&self, request: &ClientOperation) -> bool {
        let report = &self.at.report;
        2 * report.side_of(report.receiver(request), request.invoked).len() <= report.servers()
    }

    /// Returns the random fault that has made a request fail, if there is one.
    pub fn fault_of(&self, request: &ClientOperation) -> Option<RandomFault> {
        RandomFault::of(self.at.report.record, self.at.report.failure(request)?)
    }

    /// Returns the random faults that have made requests of the chosen cards fail, if the result
    /// is about failures.
    pub fn random_fault(&self) -> Option<RandomFault> {
        use Finding as F;
        let is_relevant = match self.finding {
            F::NoLeader | F::Failures(_) | F::StaleReads | F::Unanswered => true,
            // Until its partition has a read, a forked run reports only the read before it.
            F::NoReads => {
                !self.at.params.values.is_forked() || self.requests(Phase::Partitioned).any(is_read)
            }
            F::ReadLatency(_) => self.tallies[0].median_fails,
            F::LostWrites(_) | F::NotLinearizable(_) | F::BlockedWrite(_) | F::Request(_) => false,
        };
        let faults = [self.tallies[0], self.tallies[1], self.otherwise].map(|it| it.fault);
        let fault = faults.into_iter().flatten().reduce(RandomFault::and);
        fault.filter(|_| is_relevant)?.enabled_by(&self.at.params.values)
    }

    /// Returns true if a request has failed because a partition has cut off its replica.
    pub fn fails_by_partition(&self, request: &ClientOperation) -> bool {
        has_failed(request)
            && self.is_cut_off(request)
            && !request.lost_in_network
            && self.fault_of(request).is_none()
    }

    /// Returns true if a request began on a minority side, or at a running replica whose side had
    /// lost its majority through crashes.
    pub fn lacks_majority(&self, request: &ClientOperation) -> bool {
        let report = &self.at.report;
        let reachable = report.reachable_servers(report.receiver(request), request.invoked);
        self.is_cut_off(request) || (1..=report.servers() / 2).contains(&reachable.len())
    }

    /// Returns true if a short run has answered one read outside a partition. That read comes from
    /// the distant side, so it is not typical.
    pub fn has_single_read(&self) -> bool {
        self.at.params.values.is_short() && self.otherwise.reads == 1
    }
}

impl Outcome for PacelcOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        let findings = self.comparable_findings();
        // A missing leader is one cause of failed requests, so runs are compared by those failures.
        findings[usize::from(matches!(findings[0], Finding::NoLeader))].kind()
    }

    fn failures(&self) -> Vec<OutcomeKind> {
        let mut findings = self.comparable_findings();
        findings.retain(|it| {
            use Finding::{BlockedWrite, NoReads, ReadLatency, Request};
            !matches!(it, ReadLatency(_) | BlockedWrite(_) | NoReads | Request(_))
        });
        if self.at.params.values.is_scripted() {
            findings
                .extend(StoreFinding::failures(&self.at.report).into_iter().map(Finding::Request));
        }
        // The partition is not the cause of unanswered requests that also occur without it.
        findings.extend((self.tallies[0].failed > 0).then_some(Finding::Unanswered));
        findings.into_iter().map(Finding::kind).collect()
    }

    /// Latency changes no finding of a forked run, but it does change the read without a partition.
    fn magnitude(&self) -> Option<f64> {
        let is_measured = self.at.params.values.is_forked() && !self.otherwise.median_fails;
        self.otherwise.median_read.filter(|_| is_measured).map(Time::as_s_f64)
    }

    fn property(&self) -> Option<&'static str> {
        match self.finding {
            Finding::LostWrites(_) => Some("no-lost-write"),
            Finding::NoLeader | Finding::Failures(_) | Finding::Unanswered => Some("available"),
            Finding::StaleReads | Finding::NotLinearizable(_) => Some("linearizable"),
            Finding::Request(finding) => finding.property(),
            Finding::ReadLatency(_) | Finding::BlockedWrite(_) | Finding::NoReads => None,
        }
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
        if let Finding::Request(finding) = last {
            return finding.moment(&self.at.report);
        }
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
        let request = self.request().filter(|it| has_failed(it) && !self.is_cut_off(it));
        request.and_then(|it| self.explain(it)).or_else(|| {
            let cure = Some(self.random_fault()?.cure());
            Some(Explanation { cause: headline::caption(self), cure })
        })
    }

    fn caption(&self) -> String {
        self.explanation().map_or_else(|| headline::caption(self), |it| it.cause)
    }
}
