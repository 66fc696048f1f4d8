//! The properties that are checked in a workbench run, and their verdicts.
//!
//! The *workbench* simulates one protocol. A `Claim` is the id of a property, with its label for
//! when it holds. `waiting_unless` marks a verdict as not tested yet, as long as the run has had no
//! opportunity to violate the property.

use crate::{Workbench, list};
use diagram_kit::agreement::{DECIDED, VALID};
use figure::{Claim, Verdict, VerdictStatus};
use i18n::{tr, translate};
use machine::NodeSet;

/// The claim that all honest processes decide the same.
pub const AGREEMENT: Claim = ("agreement", tr!(const "agreement"));

/// Returns the verdict that a claim holds.
pub fn holds((id, label): Claim, explanation: impl Into<String>) -> Verdict {
    Verdict::new(id, translate(label), VerdictStatus::Holds, explanation)
}

/// Returns the verdict that agreement is violated.
pub fn disagreement(explanation: String) -> Verdict {
    Verdict::new(AGREEMENT.0, tr!("no agreement"), VerdictStatus::Violated, explanation)
}

impl Workbench<'_> {
    /// Returns the verdicts for the protocol's properties.
    pub fn verdicts(self) -> Vec<Verdict> {
        let mut verdicts = (self.subject().verdicts)(self);
        if let Some(vacuous) = self.record().termination_without_survivors(self.now)
            && let Some(termination) = verdicts.iter_mut().find(|verdict| verdict.id == DECIDED.0)
        {
            *termination = vacuous;
        }
        verdicts
    }

    /// Returns a verdict on agreement, followed by those on validity and termination.
    pub(super) fn consensus_verdicts(self, agreement: Verdict) -> Vec<Verdict> {
        vec![agreement, self.validity(), self.termination()]
    }

    /// Checks that every update has reached all processes.
    pub(super) fn dissemination(self) -> Verdict {
        let record = self.record();
        let (label, status, since) = match record.last_decision_time(self.now) {
            None => (tr!("updates still spreading"), VerdictStatus::Unknown, None),
            since => (tr!("all have every update"), VerdictStatus::Holds, since),
        };
        let explanation =
            tr!("Updates spread from peer to peer. No process learns when all have them.");
        Verdict::new(DECIDED.0, label, status, explanation).since(since)
    }

    /// Checks that all honest processes decide the same value.
    pub(super) fn agreement(self) -> Verdict {
        self.record().agreement(self.now)
    }

    /// Returns the number of decisions of honest processes so far.
    pub(super) fn decision_count(self) -> usize {
        self.record().decisions(self.now).count()
    }

    /// Returns the number of different values that honest processes have decided.
    pub(super) fn decided_values(self) -> usize {
        let mut values: Vec<_> =
            self.record().decisions(self.now).map(|(_, _, value)| value).collect();
        machine::sort(&mut values);
        values.dedup();
        values.len()
    }

    /// Checks that every decided value was proposed. A Byzantine leader may propose any value. A
    /// coin only chooses between values of honest processes, and a broadcast depends only on its
    /// sender.
    pub(super) fn validity(self) -> Verdict {
        let record = self.record();
        let all = NodeSet::first(record.proposals.len());
        let honest = all.minus(record.byzantine);
        let proposed: Vec<_> = honest.iter().map(|node| record.proposals[node.index()]).collect();
        if (self.subject().is_any_value_valid)(record.byzantine) {
            let explanation =
                tr!("A Byzantine node may propose any value, and that value may be decided.");
            return holds(VALID, explanation).waiting_unless(
                self.decision_count() > 0,
                tr!("No honest process has decided yet."),
            );
        }
        record.validity(self.now, &proposed)
    }

    pub(super) fn termination(self) -> Verdict {
        let record = self.record();
        if let Some(at) = record.last_decision_time(self.now) {
            let explanation = tr!("Every honest process that is up has decided.");
            return holds(DECIDED, explanation).since(Some(at));
        }
        let waiting = record.undecided(self.now);
        let explanation = tr!(
            "{names} has not decided yet. A finite run cannot refute termination."
                | "{names} have not decided yet. A finite run cannot refute termination."
                    % waiting.len(),
            names = list(waiting)
        );
        Verdict::new(DECIDED.0, tr!("not all have decided"), VerdictStatus::Unknown, explanation)
    }
}
