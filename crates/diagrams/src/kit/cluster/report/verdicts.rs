//! The verdicts on linearizability, availability, durability and convergence.
//!
//! A verdict that holds is *waiting* if the run has not tested its property yet.
//! `waiting_unless(tested, text)` sets that state, and `text` then names the missing event.

use super::{CONVERGED, ClusterReport, NO_WRITE};
use crate::kit::cluster::analysis::{ClientOperation, connectivity_at};
use crate::kit::cluster::record::{EventKind, RecordedEvent};
use crate::kit::cluster::text;
use figure::{Verdict, VerdictStatus};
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
            let these = match violation.ops.len() {
                1 => "this operation".to_owned(),
                count => format!("these {count} operations"),
            };
            let explanation = format!(
                "No valid order of {these} respects real time, whatever the other operations did: {}.",
                violation.why
            );
            let label = "not linearizable".to_owned();
            return Verdict::new(id, label, VerdictStatus::Violated, explanation)
                .since(Some(violation.violated_at));
        }
        let total = self.total();
        let ended = total.ended() + total.lost_in_network;
        let (status, explanation) = if self.analysis.checked_until() <= self.now {
            (VerdictStatus::Unknown, "The history is still being checked.".to_owned())
        } else if self.analysis.limit().is_some() {
            (
                VerdictStatus::Unknown,
                "The check stopped at its limit on steps or memory.".to_owned(),
            )
        } else {
            let explanation = format!(
                "One order explains every finished operation ({ended} in all) and respects real time."
            );
            (VerdictStatus::Holds, explanation)
        };
        Verdict::new(id, "linearizable", status, explanation)
            .waiting_unless(total.reads > 0, "No read has returned a value yet.")
    }

    /// Returns the verdict on availability as CAP defines it: every request that a non-failing
    /// replica receives gets a response (Gilbert & Lynch 2002, sec. 2).
    pub fn availability(&self) -> Verdict {
        let id = "available";
        let is_fault = |event: &&RecordedEvent| {
            matches!(event.kind, EventKind::Crashed | EventKind::Restarted(_))
        };
        let mut faults: Vec<&RecordedEvent> = self.record.events.iter().filter(is_fault).collect();
        machine::sort_by_key(&mut faults, |fault| fault.node);
        let is_failure = |operation: &&ClientOperation| {
            let outcome = operation.ended_by(self.now);
            matches!(outcome, Some(Outcome::Refused | Outcome::Unknown))
                && !operation.lost_in_network
                && !self.home_was_down(operation, &faults)
        };
        let failed: Vec<&ClientOperation> =
            self.analysis.operations().iter().filter(is_failure).collect();
        let total = self.total();
        let loss_note = match total.lost_in_network {
            0 => String::new(),
            count => format!(
                " {count} more were lost on the way between client and replica, and do not count against the store."
            ),
        };
        let Some(first) = failed.iter().min_by_key(|operation| operation.ended) else {
            let label = "no request failed at a live replica";
            let explanation = format!(
                "Every finished request that reached a live replica was answered in time ({} in all).{loss_note}",
                total.answered
            );
            let verdict = Verdict::new(id, label, VerdictStatus::Holds, explanation);
            return match self.missing_answer(&faults) {
                Some(missing) => verdict.waiting_unless(false, &(missing + &loss_note)),
                None => verdict,
            };
        };
        let refused = first.outcome == Some(Outcome::Refused);
        let explanation = format!(
            "Requests that reached live replicas and failed: {}. The first, {} by {}, was {}.{loss_note}",
            failed.len(),
            text::request(first.op),
            self.names.name(first.id.client),
            if refused { "refused" } else { "not answered in time" },
        );
        let label = "not every request answered".to_owned();
        Verdict::new(id, label, VerdictStatus::Violated, explanation).since(first.ended)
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
            let label = "no acknowledged write lost".to_owned();
            let explanation = "Every acknowledged write is still stored, or was replaced by a write that had seen it or that came later at a strict quorum.".to_owned();
            return Verdict::new(id, label, VerdictStatus::Holds, explanation)
                .waiting_unless(self.has_acknowledged_write(self.now), NO_WRITE);
        };
        let writes = if lost.len() == 1 { "write" } else { "writes" };
        let verb = if self.discards_concurrent_writes { "discarded" } else { "lost" };
        let rule = if self.discards_concurrent_writes {
            " Last writer wins: the write with the larger timestamp was kept, although its writer had not seen the other value."
        } else {
            ""
        };
        let explanation = format!(
            "The write of {} by {} was acknowledged, but the store has kept neither that value nor a later write that had seen it.{rule}",
            text::value(*value),
            self.names.name(write.client),
        );
        let label = format!("{} acknowledged {writes} {verb}", lost.len());
        Verdict::new(id, label, VerdictStatus::Violated, explanation).since(Some(*at))
    }

    fn convergence(&self) -> Verdict {
        let (id, converged_label) = CONVERGED;
        let verdict = |label: &str, status, explanation: String, since| {
            Verdict::new(id, label, status, explanation).since(since)
        };
        if connectivity_at(self.record, self.now).is_partitioned {
            return verdict(
                "convergence: still partitioned",
                VerdictStatus::Unknown,
                "The network is partitioned.".to_owned(),
                None,
            );
        }
        match self.record.heals.iter().rfind(|(healed, _)| *healed <= self.now) {
            None => verdict(
                "convergence: no partition yet",
                VerdictStatus::Unknown,
                "The network has not been partitioned yet.".to_owned(),
                None,
            ),
            Some((healed, Some(converged))) if *converged <= self.now => {
                let duration = number::duration((*converged - *healed).as_us());
                let explanation = format!(
                    "Within {duration} of the heal, every running replica had all surviving writes."
                );
                verdict(converged_label, VerdictStatus::Holds, explanation, Some(*converged))
                    .waiting_unless(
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
}
