//! The result of the CAP diagram: the store's finding, and the choice that a partition has forced.

use super::diagram::Cap;
use super::params::Mode;
use figure::{Explanation, FactKind, Headline, Outcome, OutcomeKind, Reason, sentences};
use i18n::tr;
use machine::Time;
use protocols::store::client::Op;
use protocols::store::reason::Obstacle;
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::{Circumstance, ClientOperation, ClusterAt, StoreFinding};

/// The finding of a run, with the context that puts it into words.
pub struct CapOutcome<'a> {
    at: ClusterAt<'a, Cap>,
    finding: StoreFinding,
}

impl<'a> CapOutcome<'a> {
    pub fn of(at: ClusterAt<'a, Cap>) -> Self {
        Self { finding: StoreFinding::of(&at.report), at }
    }

    /// Returns the finding that the caption and "Why?" explain.
    fn explained(&self) -> StoreFinding {
        self.finding.most_surprising(self.at.params, self.at.run, &self.at.report)
    }

    /// Returns the rule by which the store has made its choice.
    fn rule(&self, finding: StoreFinding, reason: &Reason) -> Option<String> {
        let report = &self.at.report;
        let StoreFinding::NotAvailable(index) = finding else {
            let is_forced = reason.basis.causes.iter().any(|it| it.kind == FactKind::Partitioned);
            return is_forced.then(|| tr!("The only alternative was not to answer.").to_owned());
        };
        let request = &report.operations()[index];
        match self.at.params.mode {
            Mode::Ap => self.missing_quorum(request),
            Mode::Cp => report.is_stopped_by_partition(request).then(|| match request.op {
                Op::Read(_) => tr!("Answering would have risked a stale read.").to_owned(),
                Op::Write(..) => {
                    tr!("Had the write been confirmed, a read elsewhere could have missed it.")
                        .to_owned()
                }
            }),
        }
    }

    /// Names the replicas that the quorum of a failed request needs.
    fn missing_quorum(&self, request: &ClientOperation) -> Option<String> {
        let ClusterAt { params, report, .. } = self.at;
        let (letter, size) = match request.op {
            Op::Read(_) => ('R', params.read_quorum),
            Op::Write(..) => ('W', params.write_quorum),
        };
        let Circumstance::Obstacle(obstacle, _) = report.failure(request)?.circumstance else {
            return None;
        };
        let eligible = if params.sloppy { params.servers() } else { params.replication };
        let (silent, spare) = match obstacle {
            Obstacle::TooFewReplies(silent, spare) => (silent, spare.into()),
            Obstacle::Suspects(silent) => (silent, (eligible - size) as usize),
            _ => return None,
        };
        let (quorum, peers) = (format!("{letter} = {size}"), report.group(silent));
        match silent.len().saturating_sub(spare) {
            0 => None,
            _ if spare == 0 => Some(tr!("{quorum} needs {peers}.")),
            missing => Some(tr!("{quorum} needs {missing} of {peers}.")),
        }
    }
}

impl Outcome for CapOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        OutcomeKind::of(&self.finding)
    }

    fn failures(&self) -> Vec<OutcomeKind> {
        StoreFinding::failures(&self.at.report).iter().map(OutcomeKind::of).collect()
    }

    fn property(&self) -> Option<&'static str> {
        self.finding.property()
    }

    fn headline(&self) -> Headline {
        self.finding.headline(&self.at.report)
    }

    fn moment(&self) -> Option<Time> {
        let ClusterAt { params, run, report } = &self.at;
        if params.clients.pace == Pace::Manual {
            return self.finding.moment(report);
        }
        self.finding.moment_in_partition(*params, run, report)
    }

    fn reason(&self) -> Option<Reason> {
        let finding = self.explained();
        let mut reason = finding.reason(&self.at.report)?;
        reason.text = sentences(&reason.text, &self.rule(finding, &reason).unwrap_or_default());
        Some(reason)
    }

    fn explanation(&self) -> Option<Explanation> {
        self.explained().explanation(self.at.params, self.at.run, &self.at.report)
    }

    fn caption(&self) -> String {
        self.explanation().map_or_else(|| self.finding.caption(&self.at.report), |it| it.cause)
    }
}
