//! The verdicts, metrics, task conditions and timeline marks of a cluster's run.

use super::analysis::{
    ClientOperation, HistoryAnalysis, PropertyViolation, Tally, connectivity_at,
};
use super::elections::Elections;
use super::record::{EventKind, Record, RecordedEvent};
use super::store::InvariantInfo;
use super::text;
use check::analysis::evidence::Ledger;
use check::analysis::statistics::percentile;
use check::history::session::Guarantee;
use figure::metric::us;
use figure::{Claim, Mark, MarkKind, Metric, Verdict, VerdictStatus};
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{ClientNote, Op, OpId, Outcome, Value};
use scene::number;
use sim::NodeNames;
use std::collections::BinaryHeap;

/// The convergence property: replicas agree again after a partition heals.
pub const CONVERGED: Claim = ("converged", "converged after the partition");

/// The explanation of a verdict that waits for the first write.
pub(super) const NO_WRITE: &str = "No write has been acknowledged yet.";

/// The results of a run as of one time, from which a diagram derives its verdicts and metrics.
#[derive(Clone, Copy)]
pub struct ClusterReport<'a> {
    /// The names of the processes.
    pub names: NodeNames,
    /// The home replica of each process.
    pub(super) homes: &'a [NodeId],
    /// The store's invariants.
    pub(super) invariants: &'static [InvariantInfo],
    /// True if the store elects leaders.
    pub(super) has_leaders: bool,
    /// The servers that act as leader at the playhead. Empty in a report on any other time.
    pub(super) leaders: NodeSet,
    /// True if the store discards one of two concurrent writes by design.
    pub(super) discards_concurrent_writes: bool,
    /// The time that a client waits for a response before it retries or gives up.
    pub(super) timeout: Time,
    /// The record of the run.
    pub record: &'a Record,
    /// The results of checking the history.
    pub(super) analysis: &'a HistoryAnalysis,
    /// The time that the report describes.
    pub now: Time,
}

impl ClusterReport<'_> {
    /// Returns a client's home replica.
    pub fn home(&self, client: NodeId) -> NodeId {
        self.homes[client.index()]
    }

    /// Returns true if a read had returned a value by `now`.
    pub fn has_answered_read(&self) -> bool {
        let mut operations = self.operations().iter();
        operations.any(|operation| matches!(operation.ended_by(self.now), Some(Outcome::Read(..))))
    }

    /// Returns true if a write had been acknowledged by the time `by`.
    fn has_acknowledged_write(&self, by: Time) -> bool {
        // The record is complete up to the playhead, whereas the checker may still lag behind.
        let mut notes = self.record.history.iter().take_while(|(at, _)| *at <= by);
        notes.any(|(_, note)| matches!(note, ClientNote::Returned(_, Outcome::Written)))
    }

    /// Counts all operations by their outcome at `now`.
    pub(super) fn total(&self) -> Tally {
        let mut total = Tally::default();
        self.analysis.operations().iter().for_each(|operation| total.count(operation, self.now));
        total
    }

    /// Returns the standard verdicts: linearizability, availability, the store's invariants,
    /// durability and convergence.
    pub fn verdicts(&self) -> Vec<Verdict> {
        let mut verdicts = vec![self.linearizability(), self.availability()];
        verdicts.extend(self.summarized_invariants());
        verdicts.push(self.durability());
        verdicts.push(self.convergence());
        verdicts
    }

    /// Returns the verdict on the linearizability of the client history.
    pub fn linearizability(&self) -> Verdict {
        let id = "linearizable";
        if let Some(violation) = self.analysis.violation_at(self.now) {
            let these = match violation.ops.len() {
                1 => "this operation".to_owned(),
                count => format!("these {count} operations"),
            };
            let why = format!(
                "No valid order of {these} respects real time, whatever the other operations did: {}.",
                violation.why
            );
            let label = "not linearizable".to_owned();
            return Verdict::new(id, label, VerdictStatus::Violated, why)
                .since(Some(violation.turned_at));
        }
        let total = self.total();
        let ended = total.ended() + total.astray;
        let (status, why) = if self.analysis.checked_until() <= self.now {
            (VerdictStatus::Unknown, "The history is still being checked.".to_owned())
        } else if self.analysis.limit().is_some() {
            (
                VerdictStatus::Unknown,
                "The check stopped at its limit on steps or memory.".to_owned(),
            )
        } else {
            let why = format!(
                "One order explains every finished operation ({ended} in all) and respects real time."
            );
            (VerdictStatus::Holds, why)
        };
        Verdict::new(id, "linearizable", status, why)
            .waiting_unless(total.reads > 0, "No read has returned a value yet.")
    }

    /// Returns the verdict on availability as CAP defines it: every request that a non-failing
    /// replica receives gets a response (Gilbert & Lynch 2002, sec. 2).
    pub fn availability(&self) -> Verdict {
        let id = "available";
        let is_fault = |event: &&RecordedEvent| {
            matches!(event.what, EventKind::Crashed | EventKind::Restarted(_))
        };
        let mut faults: Vec<&RecordedEvent> = self.record.moments.iter().filter(is_fault).collect();
        machine::sort_by_key(&mut faults, |fault| fault.node);
        let failed = |operation: &&ClientOperation| {
            let outcome = operation.ended_by(self.now);
            matches!(outcome, Some(Outcome::Refused | Outcome::Unknown))
                && !operation.astray
                && !self.home_was_down(operation, &faults)
        };
        let failed: Vec<&ClientOperation> =
            self.analysis.operations().iter().filter(failed).collect();
        let total = self.total();
        let loss_note = match total.astray {
            0 => String::new(),
            count => format!(
                " {count} more were lost on the way between client and replica, and do not count against the store."
            ),
        };
        let Some(first) = failed.iter().min_by_key(|operation| operation.ended) else {
            let label = "no request failed at a live replica";
            let why = format!(
                "Every finished request that reached a live replica was answered in time ({} in all).{loss_note}",
                total.answered
            );
            let verdict = Verdict::new(id, label, VerdictStatus::Holds, why);
            return match self.missing_answer(&faults) {
                Some(missing) => verdict.waiting_unless(false, &(missing + &loss_note)),
                None => verdict,
            };
        };
        let refused = first.outcome == Some(Outcome::Refused);
        let why = format!(
            "Requests that reached live replicas and failed: {}. The first, {} by {}, was {}.{loss_note}",
            failed.len(),
            text::request(first.op),
            self.names.name(first.id.client),
            if refused { "refused" } else { "not answered in time" },
        );
        let label = "not every request answered".to_owned();
        Verdict::new(id, label, VerdictStatus::Violated, why).since(first.ended)
    }

    /// Explains why availability is still in doubt: no request has been answered yet, or a request
    /// to a live replica is overdue. A request is overdue after the client's timeout, or after
    /// twice the longest response time so far.
    fn missing_answer(&self, faults: &[&RecordedEvent]) -> Option<String> {
        let answered = self.operations().iter().filter(|operation| operation.answered_by(self.now));
        let Some(slowest) =
            answered.filter_map(|operation| Some(operation.ended? - operation.invoked)).max()
        else {
            return Some("No request has been answered yet.".to_owned());
        };
        let overdue_after = (slowest * 2).min(self.timeout);
        let overdue = self.operations().iter().find(|operation| {
            operation.invoked + overdue_after < self.now
                && operation.ended_by(self.now).is_none()
                && !self.home_was_down(operation, faults)
        })?;
        Some(format!(
            "{}'s {} has been open since {} s, which is unusually long. It may still be \
             answered.",
            self.names.name(overdue.id.client),
            text::request(overdue.op),
            number::seconds(overdue.invoked.as_us(), 3),
        ))
    }

    /// Returns true if the client's home replica was down at any time during the request. A paused
    /// replica has not failed: in an asynchronous system, it is only slow (Gilbert & Lynch 2002,
    /// sec. 2).
    ///
    /// `faults` has every crash and restart, sorted by node and then by time.
    fn home_was_down(&self, operation: &ClientOperation, faults: &[&RecordedEvent]) -> bool {
        let home = self.home(operation.id.client);
        let after = |at: Time| faults.partition_point(|fault| (fault.node, fault.at) <= (home, at));
        // The last fault before the request, and all faults during it.
        let first = after(operation.invoked).saturating_sub(1);
        let last = after(operation.ended.map_or(self.now, |ended| ended.min(self.now)));
        let mut relevant = faults[first..last].iter().filter(|fault| fault.node == home);
        relevant.any(|fault| matches!(fault.what, EventKind::Crashed))
    }

    /// Returns true if a process had crashed or been paused by `now`.
    pub fn has_crash_or_pause(&self) -> bool {
        let is_crash_or_pause =
            |kind: &EventKind| matches!(kind, EventKind::Paused | EventKind::Crashed);
        self.record
            .moments
            .iter()
            .any(|event| event.at <= self.now && is_crash_or_pause(&event.what))
    }

    /// Returns the ledger of the lease and vote events up to `now`.
    pub fn evidence(&self) -> Ledger {
        self.record.evidence_at(self.now)
    }

    /// Returns the acknowledged writes that had been lost by `now`, in time order.
    fn lost_writes(&self) -> &[(Time, OpId, Value)] {
        &self.record.lost[..self.record.lost.partition_point(|(at, ..)| *at <= self.now)]
    }

    /// Returns the verdict on durability: no acknowledged write has been lost.
    pub fn durability(&self) -> Verdict {
        let id = "no-lost-write";
        let lost = self.lost_writes();
        let Some((at, write, value)) = lost.first() else {
            let label = "no acknowledged write lost".to_owned();
            let why = "Every acknowledged write is still stored, or was replaced by a write that had seen it or that came later at a strict quorum.".to_owned();
            return Verdict::new(id, label, VerdictStatus::Holds, why)
                .waiting_unless(self.has_acknowledged_write(self.now), NO_WRITE);
        };
        let writes = if lost.len() == 1 { "write" } else { "writes" };
        let verb = if self.discards_concurrent_writes { "discarded" } else { "lost" };
        let rule = if self.discards_concurrent_writes {
            " Last writer wins: the write with the larger timestamp was kept, although its writer had not seen the other value."
        } else {
            ""
        };
        let why = format!(
            "The write of {} by {} was acknowledged, but the store has kept neither that value nor a later write that had seen it.{rule}",
            text::value(*value),
            self.names.name(write.client),
        );
        let label = format!("{} acknowledged {writes} {verb}", lost.len());
        Verdict::new(id, label, VerdictStatus::Violated, why).since(Some(*at))
    }

    fn convergence(&self) -> Verdict {
        let verdict = |label: &str, status, why: String, since| {
            Verdict::new(CONVERGED.0, label, status, why).since(since)
        };
        if connectivity_at(self.record, self.now).cut {
            return verdict(
                "convergence: still partitioned",
                VerdictStatus::Unknown,
                "The network is partitioned.".to_owned(),
                None,
            );
        }
        match self.record.healings.iter().rfind(|(healed, _)| *healed <= self.now) {
            None => verdict(
                "convergence: no partition yet",
                VerdictStatus::Unknown,
                "The network has not been partitioned yet.".to_owned(),
                None,
            ),
            Some((healed, Some(converged))) if *converged <= self.now => {
                let duration = number::duration((*converged - *healed).as_us());
                let why = format!(
                    "Within {duration} of the heal, every running replica had all surviving writes."
                );
                verdict(CONVERGED.1, VerdictStatus::Holds, why, Some(*converged)).waiting_unless(
                    self.has_acknowledged_write(*healed),
                    "No write had been acknowledged when the partition healed.",
                )
            }
            Some(_) => verdict(
                "converging",
                VerdictStatus::Unknown,
                "A replica still lacks a write from before the partition healed.".to_owned(),
                None,
            ),
        }
    }

    /// Returns the standard metrics: availability, staleness, latency, elections and convergence.
    pub fn metrics(&self) -> Vec<Metric> {
        let total = self.total();
        let side_tallies = self.side_tallies();
        let larger =
            side_tallies.iter().fold(Tally::default(), |sum, (larger, _)| sum.plus(larger));
        let smaller =
            side_tallies.iter().fold(Tally::default(), |sum, (_, others)| sum.plus(others));
        let stale = self
            .analysis
            .operations()
            .iter()
            .filter(|operation| operation.answered_by(self.now))
            .filter_map(|operation| operation.stale);
        let oldest = stale.clone().map(|stale| stale.behind).max();
        let versions = stale.map(|stale| f64::from(stale.versions)).reduce(f64::max);
        let count = |id, label, count: u32| Metric::count(id, label, count.into());
        let mut metrics = vec![
            answered_share("availability-larger", "availability, larger side", larger),
            answered_share("availability-smaller", "availability, smaller side", smaller),
            count("reads", "reads answered", total.reads),
            count("writes", "writes acknowledged", total.writes),
            count("refused", "requests refused or timed out", total.refused + total.unanswered),
            count("stale", "stale reads", total.stale).note(format!("of {}", total.reads)),
            count("lost", "acknowledged writes lost", self.lost_writes().len() as u32)
                .note(format!("of {}", total.writes)),
            count("astray", "requests lost in the network", total.astray),
            Metric::s("oldest", "maximum staleness", oldest).decimals(2),
            Metric::new("versions", "maximum versions behind", versions),
        ];
        self.push_latency_metrics(&mut metrics);
        if self.has_leaders {
            self.push_election_metrics(&mut metrics);
        }
        self.push_convergence_metric(&mut metrics);
        metrics
    }

    fn push_latency_metrics(&self, metrics: &mut Vec<Metric>) {
        let latencies = self.latencies(|_, _| true);
        let latency_at = |percent| percentile(&latencies, Ratio::percent(percent)).map(us);
        metrics.push(Metric::ms("p50", "latency p50", latency_at(50)).decimals(1));
        metrics.push(Metric::ms("p99", "latency p99", latency_at(99)).decimals(1));
    }

    fn push_election_metrics(&self, metrics: &mut Vec<Metric>) {
        let elections = Elections::of(self.record, self.now);
        let mean = |sum: u64, count: u64| (count > 0).then(|| sum as f64 / count as f64);
        metrics.push(Metric::count("elections", "elections", elections.candidacies));
        metrics.push(Metric::count("leaders", "leaders elected", elections.won));
        let terms = mean(elections.terms, elections.won);
        metrics.push(Metric::new("terms", "terms per leader elected", terms).decimals(2));
        metrics.push(Metric::count(
            "split-votes",
            "terms without a leader",
            elections.failed_terms,
        ));
        let leaderless = mean(elections.leaderless.as_us(), elections.crashes);
        metrics.push(Metric::ms("leaderless", "time to replace a crashed leader", leaderless));
    }

    fn push_convergence_metric(&self, metrics: &mut Vec<Metric>) {
        let healed = self
            .record
            .healings
            .iter()
            .rfind(|(_, converged)| converged.is_some_and(|converged| converged <= self.now));
        let duration = healed
            .and_then(|(healed, converged)| converged.map(|converged| us(converged - *healed)));
        metrics.push(Metric::ms("converge", "time to converge", duration));
    }

    /// Returns the latencies of the successful operations that `filter` selects, in ascending
    /// order.
    pub fn latencies(&self, filter: impl Fn(NodeId, Op) -> bool) -> Vec<Time> {
        self.durations(filter, |operation| operation.ended.map(|ended| ended - operation.invoked))
    }

    /// Applies `time` to each successful operation that `filter` selects, and returns the results
    /// in ascending order.
    pub fn durations(
        &self,
        filter: impl Fn(NodeId, Op) -> bool,
        time: impl Fn(&ClientOperation) -> Option<Time>,
    ) -> Vec<Time> {
        let answered =
            self.analysis.operations().iter().filter(|operation| operation.answered_by(self.now));
        let filter = answered.filter(|operation| filter(operation.id.client, operation.op));
        // Heapsort compiles to a tenth of the code of the standard library's other sorts.
        filter.filter_map(time).collect::<BinaryHeap<Time>>().into_sorted_vec()
    }

    /// Returns a violation of a session guarantee, if one had occurred by `now`.
    pub fn guarantee_violation(&self, guarantee: Guarantee) -> Option<PropertyViolation> {
        self.analysis
            .guarantee_violation(guarantee)
            .filter(|violation| violation.turned_at <= self.now)
    }

    /// Returns the history of the whole run, for other checkers.
    pub fn history(&self) -> check::History<check::RegisterOp> {
        self.analysis.history()
    }

    /// Adds an explanation to a witness that another checker found in that history.
    pub fn explain(&self, witness: check::Witness) -> PropertyViolation {
        self.analysis.explain(witness)
    }

    /// Returns the linearizability violation, if one had occurred by `now`.
    pub fn linearizability_violation(&self) -> Option<&PropertyViolation> {
        self.analysis.violation_at(self.now)
    }

    /// Returns the first violation of the invariant `id` in the whole run.
    pub fn invariant_violation(&self, id: &str) -> Option<PropertyViolation> {
        let (at, violation) =
            self.record.violations.iter().find(|(_, violation)| violation.id == id)?;
        Some(PropertyViolation { turned_at: *at, ops: Vec::new(), why: violation.why.clone() })
    }

    /// Returns true if a link is cut at any time in the run.
    pub fn was_partitioned(&self) -> bool {
        self.record.wirings.iter().any(|connectivity| connectivity.cut)
    }

    /// Counts the operations invoked during each partition: first those on the side with the most
    /// replicas, then those on all other sides.
    fn side_tallies(&self) -> Vec<(Tally, Tally)> {
        let changes = &self.record.wirings;
        let mut tallies = vec![<(Tally, Tally)>::default(); changes.len()];
        for operation in self.analysis.operations() {
            let index =
                changes.partition_point(|connectivity| connectivity.at <= operation.invoked).max(1)
                    - 1;
            if changes[index].cut {
                let home = self.home(operation.id.client);
                let larger =
                    changes[index].components.first().is_some_and(|side| side.contains(home));
                let (in_larger, in_others) = &mut tallies[index];
                if larger { in_larger } else { in_others }.count(operation, self.now);
            }
        }
        tallies
    }

    /// Returns true if, by `now`, a read had returned a value older than an acknowledged write.
    pub fn has_stale_read(&self) -> bool {
        self.operations().iter().any(|op| op.answered_by(self.now) && op.stale.is_some())
    }

    /// Returns all client operations of the run, in order of invocation.
    pub fn operations(&self) -> &[ClientOperation] {
        self.analysis.operations()
    }

    /// Returns true if the history had violated linearizability by `now`.
    pub fn violates_linearizability(&self) -> bool {
        self.analysis.violation_at(self.now).is_some()
    }

    /// Returns true if, during one partition, the largest side answered a request while another
    /// side refused one or left one unanswered.
    pub fn smaller_side_refused(&self) -> bool {
        let refused = |tally: &Tally| tally.refused + tally.unanswered > 0;
        self.side_tallies().iter().any(|(larger, others)| larger.answered > 0 && refused(others))
    }

    /// Returns true if a leader crashed after a write was acknowledged, a new leader was elected,
    /// and no acknowledged write was lost.
    pub fn survived_leader_crash(&self) -> bool {
        let (mut leader, mut crashed) = (None, None);
        let written = |by: Time| self.has_acknowledged_write(by);
        let mut survived = false;
        for event in self.record.moments.iter().filter(|event| event.at <= self.now) {
            match event.what {
                EventKind::Led(_) if crashed.is_some_and(|at| at < event.at) => survived = true,
                EventKind::Led(_) => leader = Some(event.node),
                EventKind::Crashed if leader == Some(event.node) && written(event.at) => {
                    crashed = Some(event.at);
                }
                _ => {}
            }
        }
        survived && self.lost_writes().is_empty()
    }

    /// Returns the timeline marks for the run's partitions, heals, crashes, restarts and elections.
    pub fn marks(&self) -> Vec<Mark> {
        let mut marks = Vec::new();
        for pair in self.record.wirings.windows(2) {
            let (kind, label) = match (pair[0].cut, pair[1].cut) {
                (false, true) => (MarkKind::Cut, "partition starts"),
                (true, true) if pair[0].components != pair[1].components => {
                    (MarkKind::Cut, "partition changes")
                }
                (true, false) => (MarkKind::Heal, "partition heals"),
                _ => continue,
            };
            marks.push(Mark { at: pair[1].at, kind, label: label.to_owned() });
        }
        for event in &self.record.moments {
            let kind = match event.what {
                EventKind::Crashed => MarkKind::Crash,
                EventKind::Restarted(_) => MarkKind::Restart,
                EventKind::Led(_) => MarkKind::Election,
                _ => continue,
            };
            let label = text::describe_event(self.names, event.node, &event.what);
            marks.push(Mark { at: event.at, kind, label });
        }
        marks
    }
}

/// Returns the share of the requests that were answered.
fn answered_share(id: &'static str, label: &'static str, tally: Tally) -> Metric {
    Metric::percent(id, label, (tally.answered.into(), tally.ended().into()))
}
