//! The result of the CAP diagram: the store's finding, and the choice that a partition has forced.

use super::diagram::Cap;
use crate::kit::cluster::{ClusterAt, Fault, StoreFinding};
use figure::{Explanation, FactKind, Headline, Outcome, OutcomeKind, Reason, sentences};
use i18n::tr;
use machine::Time;

/// The finding of a run, with the context that puts it into words.
pub struct CapOutcome<'a> {
    at: ClusterAt<'a, Cap>,
    finding: StoreFinding,
}

impl<'a> CapOutcome<'a> {
    pub fn of(at: ClusterAt<'a, Cap>) -> Self {
        Self { finding: StoreFinding::of(&at.report), at }
    }

    /// Returns the alternative that the store had, if a partition has caused the finding.
    fn alternative(&self, reason: &Reason) -> Option<&'static str> {
        let report = &self.at.report;
        let StoreFinding::NotAvailable(index) = self.finding else {
            let is_forced = reason.basis.causes.iter().any(|it| it.kind == FactKind::Partitioned);
            return is_forced.then(|| tr!("The only alternative was not to answer."));
        };
        let request = &report.operations()[index];
        let blamed = report.blame(request, report.record.failure(request.id, request.ended?)?);
        let is_forced = blamed.iter().any(|it| it.fault == Fault::Partition);
        is_forced.then(|| tr!("Answering would have risked a stale read."))
    }
}

impl Outcome for CapOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        OutcomeKind::of(&self.finding)
    }

    fn headline(&self) -> Headline {
        self.finding.headline(&self.at.report)
    }

    fn moment(&self) -> Option<Time> {
        self.finding.moment(&self.at.report)
    }

    fn reason(&self) -> Option<Reason> {
        let mut reason = self.finding.reason(&self.at.report)?;
        reason.text = sentences(&reason.text, self.alternative(&reason).unwrap_or_default());
        Some(reason)
    }

    fn explanation(&self) -> Option<Explanation> {
        self.finding.explanation(self.at.params, self.at.run, &self.at.report)
    }

    fn caption(&self) -> String {
        // A failure is only the background of a read that has succeeded.
        let is_failure = !matches!(self.finding, StoreFinding::Linearizable(_));
        let explanation = self.explanation().filter(|_| is_failure);
        explanation.map_or_else(|| self.finding.caption(&self.at.report), |it| it.cause)
    }
}
