//! Decides the result of a workbench run, and selects its words.

use crate::stall::Stall;
use crate::subjects::commit::{Period, manual, obstacle_cause};
use crate::subjects::vote::Deadlock;
use crate::{Workbench, list};
use diagram_kit::agreement::{DECIDED, actor, headline_without_survivors};
use figure::run::Run as _;
use figure::{
    Cause, Cure, Explanation, FactKind, Headline, Outcome, OutcomeKind, Reason, Tone, Verdict,
    VerdictStatus, sentences,
};
use i18n::tr;
use machine::{NodeSet, Time};

/// The result of a run so far.
pub enum Finding {
    /// Selfish miners have mined this percentage of the chain.
    SelfishShare(String),
    /// A property other than termination is violated.
    Violated,
    /// No honest process is running.
    AllCrashed,
    /// The coordinator of two-phase commit waits for the command to start.
    NotStarted,
    /// Participants of two-phase commit cannot reach the coordinator in these periods.
    Blocked(Vec<Period>),
    /// These silent or crashed leaders interrupt every chain of HotStuff's views.
    ChainBroken(NodeSet),
    /// The only round of voting has ended without a quorum.
    NoQuorum(Deadlock),
    /// Processes wait for messages that will never be sent.
    Stalled(Stall),
    /// These processes have no timers, and wait for messages that the network has lost or holds.
    Undelivered(NodeSet),
    /// These running honest processes have not finished.
    Unfinished(NodeSet),
    /// The last running honest process finished at this time.
    Finished(Time),
}

/// The words for a finding.
pub struct WorkbenchOutcome<'a> {
    finding: Finding,
    /// The verdict that explains the finding in full.
    verdict: Verdict,
    bench: Workbench<'a>,
    /// The mean result of the background trials, once they have finished.
    mean: Option<f64>,
}

impl<'a> WorkbenchOutcome<'a> {
    /// Decides the finding of a run.
    pub fn new(bench: Workbench<'a>, mean: Option<f64>) -> Self {
        let (record, now) = (bench.record(), bench.now);
        let mut verdicts = bench.verdicts();
        let violated = verdicts
            .iter()
            .position(|it| it.status == VerdictStatus::Violated && it.id != DECIDED.0);
        let finished = record.last_decision_time(now);
        let general = match finished {
            _ if violated.is_some() => Finding::Violated,
            _ if record.running(now).is_empty() => Finding::AllCrashed,
            Some(at) => Finding::Finished(at),
            None => bench
                .stall()
                .map_or_else(|| Finding::Unfinished(record.undecided(now)), Finding::Stalled),
        };
        let finding = (bench.subject().finding)(bench, general);
        let open = verdicts.iter().position(|it| it.id == DECIDED.0 && finished.is_none());
        Self { finding, verdict: verdicts.swap_remove(violated.or(open).unwrap_or(0)), bench, mean }
    }
}

/// Returns the sentence that names the processes that have not finished.
fn unfinished(nodes: NodeSet) -> String {
    tr!(
        "{names} has not finished." | "{names} have not finished." % nodes.len(),
        names = list(nodes)
    )
}

fn because_of(reason: Reason, causes: Vec<Cause>) -> Reason {
    causes.into_iter().map(Some).fold(reason, Reason::because)
}

impl Outcome for WorkbenchOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        let (now, kind) = (self.bench.now, OutcomeKind::of(&self.finding));
        match self.finding {
            Finding::Violated => kind.with(self.verdict.id),
            // A commit and an abort are different results.
            Finding::Finished(_) if self.bench.subject().decision_cause.is_some() => {
                kind.with(self.bench.record().decisions(now).next().map(|(.., value)| value))
            }
            _ => kind,
        }
    }

    fn failures(&self) -> Vec<OutcomeKind> {
        let verdicts = self.bench.verdicts().into_iter();
        let violated = verdicts.filter(|it| it.status == VerdictStatus::Violated);
        violated.map(|it| OutcomeKind::of(&Finding::Violated).with(it.id)).collect()
    }

    fn headline(&self) -> Headline {
        let (bench, verdict) = (self.bench, &self.verdict);
        // A coin must hide neither a failure nor the final result.
        if matches!(self.finding, Finding::Unfinished(_) | Finding::Finished(_))
            && self.moment() != Some(bench.now)
            && let Some(headline) = bench.coin_headline()
        {
            return headline;
        }
        match &self.finding {
            Finding::SelfishShare(share) => {
                let sentence = tr!(
                    "{count} of {miners} miners is selfish, and it mined {share} % of the chain."
                        | "{count} of {miners} miners are selfish, and they mined {share} % of the \
                           chain."
                            % bench.params.byzantine,
                    miners = bench.params.processes
                );
                Headline::new(Tone::Measured, tr!("Share of the blocks"), sentence)
            }
            Finding::Violated => (bench.subject().violation_headline)(bench, verdict),
            Finding::AllCrashed => headline_without_survivors(),
            Finding::NotStarted => {
                Headline::new(Tone::Measured, tr!("Not started"), manual::not_started())
            }
            Finding::Blocked(periods) => {
                bench.blocked_headline(periods, verdict).unwrap_or_default()
            }
            Finding::NoQuorum(deadlock) => {
                Headline::new(Tone::Measured, tr!("No quorum of equal votes"), deadlock.tally())
                    .explained_by(verdict.id)
            }
            Finding::Stalled(stall) => {
                Headline::new(Tone::Measured, tr!("Stalled"), stall.cause().sentence)
                    .explained_by(verdict.id)
            }
            Finding::Undelivered(nodes) => {
                let cause = bench.undelivered_causes().swap_remove(0).sentence;
                let sentence = sentences(&cause, &unfinished(*nodes));
                Headline::new(Tone::Measured, tr!("Not finished"), sentence)
                    .explained_by(verdict.id)
            }
            Finding::ChainBroken(_) | Finding::Unfinished(_) => {
                Headline::of(verdict, tr!("Not finished"), bench.progress())
            }
            Finding::Finished(at) => {
                (bench.subject().completion_headline)(bench, verdict, *at, self.mean)
            }
        }
    }

    /// A long run scrolls a violation or a stall out of the picture, so the playhead rests one step
    /// after it.
    fn moment(&self) -> Option<Time> {
        let end = self.bench.run.known_end()?;
        let since = match self.finding {
            Finding::Violated => self.verdict.since,
            Finding::Stalled(stall) => Some(stall.since),
            _ => None,
        };
        Some(since.map_or(end, |since| end.min(since + self.bench.params.step())))
    }

    fn reason(&self) -> Option<Reason> {
        let (bench, record, now) = (self.bench, self.bench.record(), self.bench.now);
        let all = NodeSet::first(record.proposals.len());
        let highlighted = if record.byzantine.is_empty() { all } else { record.byzantine };
        let answer =
            |kind, text: &str| Reason::new(kind, text, highlighted.iter().map(actor).collect());
        let checked = |kind| answer(kind, &self.verdict.explanation);
        Some(match &self.finding {
            Finding::SelfishShare(_) => {
                let text = tr!(
                    "Selfish miners keep their blocks secret, and publish them just in time to \
                     displace honest blocks."
                );
                let kind = match self.verdict.status {
                    VerdictStatus::Violated => "violated",
                    _ if self.verdict.id == DECIDED.0 => "not-finished",
                    _ => "finished",
                };
                answer(kind, text)
            }
            Finding::Violated => {
                let settings = (bench.subject().unsafe_settings)(bench, &self.verdict);
                because_of(checked("violated"), settings).because(bench.conflicting_quorums())
            }
            Finding::AllCrashed => checked("all-crashed").because(record.crash_cause(now)),
            Finding::NotStarted => answer("not-finished", &manual::not_started()),
            Finding::Blocked(periods) => {
                let mut causes = bench.undelivered_causes();
                // The obstacle already names a partition.
                causes.retain(|it| it.basis.causes[0].kind != FactKind::Partitioned);
                because_of(checked("blocked").because(obstacle_cause(periods)), causes)
            }
            Finding::NoQuorum(deadlock) => because_of(
                answer("not-finished", "").because(Some(deadlock.cause())),
                bench.undelivered_causes(),
            ),
            Finding::Stalled(stall) => {
                let reason = answer("not-finished", "").because(Some(stall.cause()));
                because_of(reason, bench.undelivered_causes()).because(bench.stall_cause())
            }
            Finding::ChainBroken(_) => answer("not-finished", &self.caption()),
            // A run that is still under way needs no fault to be unfinished.
            Finding::Unfinished(_) if self.moment() != Some(now) => checked("not-finished"),
            Finding::Undelivered(nodes) | Finding::Unfinished(nodes) => {
                let reason = answer("not-finished", &unfinished(*nodes));
                because_of(reason.because(bench.pause_cause(*nodes)), bench.undelivered_causes())
                    .because(bench.livelock_cause())
            }
            Finding::Finished(_) => {
                let first = bench.subject().decision_cause.zip(record.decisions(now).next());
                checked("finished").because(first.map(|(cause, decision)| cause(bench, decision)))
            }
        })
    }

    fn explanation(&self) -> Option<Explanation> {
        let Finding::ChainBroken(nodes) = self.finding else { return None };
        let cause = tr!(
            "A decision needs four working leaders in a row. The processes lead in turn, and each \
             silent turn of {names} breaks the chain.",
            names = list(nodes)
        );
        let settings = vec![("views", "lasting".to_owned())];
        Some(Explanation {
            cause,
            cure: Some(Cure { label: tr!("Give each leader 4 views"), settings }),
        })
    }
}
