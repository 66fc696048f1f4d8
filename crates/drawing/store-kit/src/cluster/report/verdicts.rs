//! The verdicts on linearizability, availability, durability and convergence.
//!
//! A verdict that holds is *waiting* if the run has not tested its property yet.
//! `waiting_unless(tested, text)` sets that state, and `text` then names the missing event.

use super::{CONVERGED, ClusterReport, NO_WRITE};
use crate::cluster::analysis::ClientOperation;
use crate::cluster::record::{EventKind, RecordedEvent, StoreEvent};
use crate::cluster::text;
use diagram_kit::parts::text::name;
use figure::{Verdict, VerdictStatus, sentences};
use i18n::{tr, translate};
use machine::Time;
use protocols::store::client::Outcome;
use scene::number;

impl ClusterReport<'_> {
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
            let explanation = tr!(
                "No valid order of this operation respects real time, whatever the other \
                 operations did: {operations}."
                    | "No valid order of these {count} operations respects real time, whatever \
                       the other operations did: {operations}."
                        % violation.ops.len(),
                operations = violation.why
            );
            let label = tr!("not linearizable");
            return Verdict::new(id, label, VerdictStatus::Violated, explanation)
                .since(Some(violation.violated_at));
        }
        let total = self.total();
        let ended = total.ended() + total.lost_in_network;
        let (status, explanation) = if self.analysis.checked_until() <= self.now {
            (VerdictStatus::Unknown, tr!("The history is still being checked.").to_owned())
        } else if self.analysis.limit().is_some() {
            (
                VerdictStatus::Unknown,
                tr!("The check stopped at its limit on steps or memory.").to_owned(),
            )
        } else {
            let explanation = tr!(
                "One order explains every finished operation ({ended} in all) and respects real \
                 time."
            );
            (VerdictStatus::Holds, sentences(tr!("No read was stale."), &explanation))
        };
        Verdict::new(id, tr!("linearizable"), status, explanation)
            .waiting_unless(total.reads > 0, tr!("No read has returned a value yet."))
    }

    /// Returns the verdict on availability as CAP defines it: every request that a non-failing
    /// replica receives gets a response (Gilbert & Lynch 2002, sec. 2).
    pub fn availability(&self) -> Verdict {
        let id = "available";
        let (faults, failed) = (self.crashes_and_restarts(), self.failures_at_live_replicas());
        let total = self.total();
        let loss_note = match total.lost_in_network {
            0 => String::new(),
            count if !self.record.outages(self.now).iter().any(|it| it.is_crash) => tr!(
                "{count} more was lost on the way between client and replica, and does not count \
                 against the store."
                    | "{count} more were lost on the way between client and replica, and do not \
                       count against the store."
                        % count
            ),
            count => tr!(
                "{count} more found its replica down or was lost on the way, and does not count \
                 against the store."
                    | "{count} more found their replicas down or were lost on the way, and do not \
                       count against the store."
                        % count
            ),
        };
        let Some(first) = failed.iter().min_by_key(|operation| operation.ended) else {
            let label = tr!("no request failed at a live replica");
            let answered = tr!(
                "Every finished request that reached a live replica was answered in time \
                 ({answered} in all).",
                answered = total.answered
            );
            let explanation = sentences(&answered, &loss_note);
            let verdict = Verdict::new(id, label, VerdictStatus::Holds, explanation);
            return match self.missing_answer(&faults) {
                Some(missing) => verdict.waiting_unless(false, &sentences(&missing, &loss_note)),
                None => verdict,
            };
        };
        let request = text::request(first.op);
        let client = self.endpoint_name(first.id.client);
        let example = if first.outcome == Some(Outcome::Refused) {
            tr!("The first, {request} by {client}, was refused.")
        } else {
            tr!("The first, {request} by {client}, was not answered in time.")
        };
        let count = failed.len();
        let failures = tr!("Requests that reached live replicas and failed: {count}.");
        let explanation = sentences(&sentences(&failures, &example), &loss_note);
        let label = tr!("not every request answered");
        Verdict::new(id, label, VerdictStatus::Violated, explanation).since(first.ended)
    }

    /// Returns the failed requests that count against availability, in order of invocation. A
    /// request does not count if its replica was down, or if the client's own link lost it.
    pub fn failures_at_live_replicas(&self) -> Vec<&ClientOperation> {
        let faults = self.crashes_and_restarts();
        let is_failure = |operation: &&ClientOperation| {
            let outcome = operation.ended_by(self.now);
            matches!(outcome, Some(Outcome::Refused | Outcome::Unknown))
                && !operation.lost_in_network
                && !self.home_was_down(operation, &faults)
        };
        self.analysis.operations().iter().filter(is_failure).collect()
    }

    /// Returns every crash and restart, sorted by node and then by time.
    fn crashes_and_restarts(&self) -> Vec<&RecordedEvent> {
        let is_fault = |event: &&RecordedEvent| {
            matches!(event.kind, EventKind::Crashed | EventKind::Restarted(_))
        };
        let mut faults: Vec<&RecordedEvent> = self.record.events.iter().filter(is_fault).collect();
        machine::sort_by_key(&mut faults, |fault| fault.node);
        faults
    }

    /// Explains why availability is still in doubt: no request has been answered yet, or a request
    /// to a live replica is overdue. A request is overdue after the client's timeout, or after
    /// twice the longest response time so far.
    fn missing_answer(&self, faults: &[&RecordedEvent]) -> Option<String> {
        let answered = self.operations().iter().filter(|operation| operation.answered_by(self.now));
        let Some(slowest) =
            answered.filter_map(|operation| Some(operation.ended? - operation.invoked)).max()
        else {
            return Some(tr!("No request has been answered yet.").to_owned());
        };
        let overdue_after = (slowest * 2).min(self.timeout);
        let overdue = self.operations().iter().find(|operation| {
            operation.invoked + overdue_after < self.now
                && operation.ended_by(self.now).is_none()
                && !self.home_was_down(operation, faults)
        })?;
        Some(tr!(
            "{client}'s {request} has been open since {time} s, which is unusually long. It may \
             still be answered.",
            client = self.name(overdue.id.client),
            request = text::request(overdue.op),
            time = number::seconds(overdue.invoked.as_us(), 3),
        ))
    }

    /// Returns true if the replica that was asked was down at any time during the request. A paused
    /// replica has not failed: in an asynchronous system, it is only slow (Gilbert & Lynch 2002,
    /// sec. 2).
    ///
    /// `faults` has every crash and restart, sorted by node and then by time.
    fn home_was_down(&self, operation: &ClientOperation, faults: &[&RecordedEvent]) -> bool {
        let home = self.receiver(operation);
        let first_fault_after =
            |at: Time| faults.partition_point(|fault| (fault.node, fault.at) <= (home, at));
        // The last fault before the request, and all faults during it. The first of them belongs to
        // another node if the home replica had no earlier fault.
        let first = first_fault_after(operation.invoked).saturating_sub(1);
        let end = first_fault_after(operation.ended.map_or(self.now, |ended| ended.min(self.now)));
        let mut relevant = faults[first..end].iter().filter(|fault| fault.node == home);
        relevant.any(|fault| matches!(fault.kind, EventKind::Crashed))
    }

    /// Returns the verdict on durability: no acknowledged write has been lost.
    pub fn durability(&self) -> Verdict {
        let id = "no-lost-write";
        let lost = self.lost_writes();
        let Some((at, write, value)) = lost.first() else {
            let explanation = tr!(
                "Every acknowledged write is still stored, or was replaced by a write that had \
                 seen it or that came later at a strict quorum."
            );
            return Verdict::new(
                id,
                tr!("no acknowledged write lost"),
                VerdictStatus::Holds,
                explanation,
            )
            .waiting_unless(self.has_acknowledged_write(self.now), translate(NO_WRITE));
        };
        let is_discarded = |at| self.discards_concurrent_writes && self.deletion_at(at).is_none();
        let label = if lost.iter().all(|(at, ..)| is_discarded(*at)) {
            tr!("{count} acknowledged write discarded"
                | "{count} acknowledged writes discarded" % lost.len())
        } else {
            tr!("{count} acknowledged write lost" | "{count} acknowledged writes lost" % lost.len())
        };
        let loss = tr!(
            "The write of {value} by {client} was acknowledged, but the store has kept neither \
             that value nor a later write that had seen it.",
            value = text::value(*value),
            client = self.endpoint_name(write.client),
        );
        let cause = match self.deletion_at(*at) {
            Some(RecordedEvent { node, kind: EventKind::Restarted(true), .. }) => tr!(
                "The last copy was lost when {node} restarted without its disk.",
                node = name(self.names, *node)
            ),
            _ if is_discarded(*at) => {
                tr!("Last writer wins: the write with the larger timestamp was kept, although its \
                 writer had not seen the other value.")
                .to_owned()
            }
            _ => String::new(),
        };
        Verdict::new(id, label, VerdictStatus::Violated, sentences(&loss, &cause)).since(Some(*at))
    }

    /// Returns the event at the time `at` that can remove a value without another write, if there
    /// is one.
    pub fn deletion_at(&self, at: Time) -> Option<&RecordedEvent> {
        self.record.events_at(at).iter().find(|event| {
            matches!(
                event.kind,
                EventKind::Crashed
                    | EventKind::Restarted(true)
                    | EventKind::Noted(StoreEvent::Expired(_))
            )
        })
    }

    fn convergence(&self) -> Verdict {
        let (id, converged_label) = CONVERGED;
        let verdict = |label: &str, status, explanation: String, since| {
            Verdict::new(id, label, status, explanation).since(since)
        };
        if self.record.connectivity_at(self.now).is_partitioned {
            return verdict(
                tr!("convergence: still partitioned"),
                VerdictStatus::Unknown,
                tr!("The network is partitioned.").to_owned(),
                None,
            );
        }
        match self.record.heals.iter().rfind(|(healed, _)| *healed <= self.now) {
            None => verdict(
                tr!("convergence: no partition yet"),
                VerdictStatus::Unknown,
                tr!("The network has not been partitioned yet.").to_owned(),
                None,
            ),
            Some((healed, Some(converged))) if *converged <= self.now => {
                let duration = number::duration((*converged - *healed).as_us());
                let explanation = if self.has_key_owners {
                    tr!("Within {duration} of the heal, every running replica had all surviving \
                         writes to the keys that it owns.")
                } else {
                    tr!("Within {duration} of the heal, every running replica had all surviving \
                         writes.")
                };
                verdict(
                    translate(converged_label),
                    VerdictStatus::Holds,
                    explanation,
                    Some(*converged),
                )
                .waiting_unless(
                    self.has_acknowledged_write(*healed),
                    tr!("No write had been acknowledged when the partition healed."),
                )
            }
            Some(_) => verdict(
                tr!("converging"),
                VerdictStatus::Unknown,
                tr!("A replica still lacks a write from before the partition healed.").to_owned(),
                None,
            ),
        }
    }
}
