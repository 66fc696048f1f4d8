//! Two-phase commit on the workbench: its verdicts, result, metrics and picture.
//!
//! A participant is *blocked* if it has voted yes, cannot reach the coordinator, and no decision is
//! on its way. Participants never ask each other, so another's knowledge does not help it. A
//! [`Period`] is the time that one process spends in one phase, such as being blocked.

pub mod atomic_commit;
mod causes;
mod cues;
pub mod manual;
mod phases;
mod sketch;

use crate::descriptor::Descriptor;
use crate::finding::Finding;
use crate::monitors::{AGREEMENT, disagreement, holds};
use crate::protocol::Protocol;
use crate::subjects::node_count;
use crate::{Workbench, list};
use atomic_commit::{ABORT, AtomicCommit, COMMIT, COORDINATOR, NO, STARTED, YES};
use causes::Trigger;
use diagram_kit::agreement::{DECIDED, Record, VALID};
use diagram_kit::lanes_view::Band;
use figure::names::node::marked;
use figure::{Headline, Metric, RunTarget, Tone, Verdict, VerdictStatus};
use i18n::{tr, translate};
use layers_shared::STEP;
use layers_shared::params::Params;
use machine::{NodeId, NodeSet, Time};
use phases::Obstacle;
use protocols::consensus::two_phase_commit::TwoPhaseCommit;
use protocols::consensus::{Bit, Note};
use scene::{Hit, Rect};

pub use causes::obstacle_cause;
pub use phases::{Period, Phase, periods};

/// The number of steps after which a prepared participant repeats its vote.
const RETRY_STEPS: u64 = 3;

/// Two-phase commit, whose coordinator is the first process.
pub static TWO_PHASE_COMMIT: Descriptor = Descriptor {
    proposal: |_, _| None,
    ending: |run| run.ending_after(STEP * 2, |writer| commit_end(&writer.record)),
    adversary_objection: |_| Some(tr!("The adversary does not support two-phase commit.")),
    lanes_title: |_| tr!("Two-phase commit with coordinator {name}", name = marked(COORDINATOR)),
    bands: |bench, _, _| bench.commit_bands(),
    sketch: |bench, detail| {
        if detail.is_brief() { sketch::brief(bench, detail) } else { sketch::full(bench) }
    },
    describe_vote: Some(|bench, node| bench.describe_vote(node)),
    verdicts: |bench| {
        vec![bench.commit_agreement(), bench.commit_validity(), bench.commit_termination()]
    },
    metrics: |bench, _| bench.commit_metrics(),
    shows_values: false,
    abort: Some(ABORT),
    narrate: |bench| bench.commit_cues(),
    finding: |bench, general| {
        let blocked = bench.blocked();
        let takes_precedence = matches!(general, Finding::Violated | Finding::AllCrashed);
        if takes_precedence || blocked.is_empty() { general } else { Finding::Blocked(blocked) }
    },
    decision_cause: Some(causes::decision_cause),
    violation_headline: |_, verdict| {
        Headline::of(verdict, tr!("Not atomic"), verdict.explanation.clone())
    },
    completion_headline: |bench, verdict, at, _| {
        bench.commit_headline(verdict, at).unwrap_or_default()
    },
    ..Descriptor::new(tr!(const "Two-phase commit"), |params, _| Protocol::Commit(commit(params)))
};

fn commit(params: &Params) -> AtomicCommit {
    // The coordinator, process 0, has no vote. The last `vetoes` participants vote no.
    let processes = node_count(params);
    let votes = (1..processes).map(|node| Bit::from(node + params.vetoes < processes));
    let (timeout, retry) = (STEP * params.timeout, STEP * RETRY_STEPS);
    let inner = TwoPhaseCommit { votes: votes.collect(), vote_timeout: timeout, retry };
    AtomicCommit { inner, is_manual: params.is_manual() }
}

/// Returns the time after which two-phase commit shows nothing new. A blocked run lasts until the
/// participants have repeated their votes in vain.
fn commit_end(record: &Record<crate::protocol::Msg>) -> Option<Time> {
    record.end_time().or_else(|| {
        let last = record.state_changes(Time::MAX).next_back()?.at;
        record.down_at(last).contains(COORDINATOR).then(|| last + STEP * RETRY_STEPS)
    })
}

/// Returns the explanation of a verdict that waits for the first decision.
fn no_decision() -> &'static str {
    tr!("No process has committed or aborted yet.")
}

fn nodes_of(periods: &[Period]) -> NodeSet {
    periods.iter().map(|period| period.node).collect()
}

impl Workbench<'_> {
    /// Returns the time and the participant of each vote for `value` so far.
    fn votes(self, value: Bit) -> Vec<(Time, NodeId)> {
        let votes = self.record().notes_until(self.now).filter(|it| *it.2 == Note::Adopted(value));
        votes.map(|(at, node, _)| (at, node)).collect()
    }

    /// Returns the time at which the coordinator first sent its requests to prepare, if it has.
    fn start_time(self) -> Option<Time> {
        if !self.params.is_manual() {
            return Some(Time::ZERO);
        }
        self.record().notes_until(self.now).find(|it| *it.2 == STARTED).map(|(at, ..)| at)
    }

    /// Returns the time from the start of the transaction, or else of the run, to `at`.
    pub(crate) fn since_start(self, at: Time) -> Time {
        at - self.start_time().filter(|start| *start <= at).unwrap_or(Time::ZERO)
    }

    /// Returns the participants that had voted for `value` by the time `until`.
    fn voters(self, value: Bit, until: Time) -> NodeSet {
        self.votes(value).into_iter().filter(|(at, _)| *at <= until).map(|(_, node)| node).collect()
    }

    /// Returns the periods of the participants that are blocked now.
    fn blocked(self) -> Vec<Period> {
        let mut periods = periods(self.run);
        periods.retain(|period| period.phase == Phase::Blocked && period.contains(self.now));
        periods
    }

    /// Returns true if a running participant has committed or aborted by the time `at`.
    fn is_outcome_known(self, at: Time) -> bool {
        let record = self.record();
        let participants = record.running(at).without(COORDINATOR);
        record.decisions(at).any(|(_, node, _)| participants.contains(node))
    }

    /// Returns the time and the process of the first decision for `outcome` so far.
    fn first_decision(self, outcome: Bit) -> Option<(Time, NodeId)> {
        let mut decisions = self.record().decisions(self.now);
        decisions.find_map(|(at, node, value)| (value == outcome).then_some((at, node)))
    }

    /// Checks that no process commits while another aborts.
    fn commit_agreement(self) -> Verdict {
        let agreed = |explanation| holds(AGREEMENT, explanation);
        match (self.first_decision(COMMIT), self.first_decision(ABORT)) {
            (Some((committed_at, committer)), Some((aborted_at, aborter))) => {
                let (committer, aborter) = (marked(committer), marked(aborter));
                let explanation = tr!("{committer} has committed, but {aborter} has aborted.");
                disagreement(explanation).since(Some(committed_at.max(aborted_at)))
            }
            (Some(_), None) => agreed(tr!("Every process that has decided has committed.")),
            (None, Some(_)) => agreed(tr!("Every process that has decided has aborted.")),
            // The loss of the coordinator tests agreement: no participant may decide on its own.
            (None, None) => {
                agreed(tr!("No process has decided: the participants wait and do not guess."))
                    .waiting_unless(!self.blocked().is_empty(), no_decision())
            }
        }
    }

    /// Checks that no process commits unless every participant has voted yes.
    fn commit_validity(self) -> Verdict {
        let record = self.record();
        let Some((at, node)) = self.first_decision(COMMIT) else {
            let explanation =
                tr!("No process has committed. Only a commit needs a yes vote from everyone.");
            return holds(VALID, explanation)
                .waiting_unless(record.decisions(self.now).next().is_some(), no_decision());
        };
        let participants = NodeSet::first(record.proposals.len()).without(COORDINATOR);
        let missing = participants.minus(self.voters(YES, at));
        if missing.is_empty() {
            let explanation = tr!("Every participant voted yes before any process committed.");
            return holds(VALID, explanation);
        }
        let explanation = tr!(
            "{name} has committed without a yes vote from {others}.",
            name = marked(node),
            others = list(missing)
        );
        Verdict::new(VALID.0, tr!("not valid"), VerdictStatus::Violated, explanation)
            .since(Some(at))
    }

    /// Checks that every running process decides. A participant never does if the coordinator stays
    /// down. A pause or a partition is assumed to end some time after the run.
    fn commit_termination(self) -> Verdict {
        let verdict =
            |label, status, explanation: &str| Verdict::new(DECIDED.0, label, status, explanation);
        let record = self.record();
        if let Some(at) = record.last_decision_time(self.now) {
            let explanation = tr!("Every running process has committed or aborted.");
            return holds(DECIDED, explanation).since(Some(at));
        }
        let blocked = self.blocked();
        if blocked.is_empty() {
            let waiting = record.undecided(self.now);
            let explanation = tr!(
                "{names} has yet to commit or abort."
                    | "{names} have yet to commit or abort." % waiting.len(),
                names = list(waiting)
            );
            return verdict(tr!("not all have decided"), VerdictStatus::Unknown, &explanation);
        }
        let explanation = tr!(
            "{names} voted yes, and cannot commit or abort without hearing from the coordinator. \
             These \
             participants do not ask each other.",
            names = list(nodes_of(&blocked))
        );
        // The periods cover the whole computed run, so one without an end is never resolved in it.
        let is_final =
            |period: &&Period| period.end.is_none() && period.obstacle == Some(Obstacle::Crash);
        match blocked.iter().filter(is_final).map(|period| period.start).min() {
            None => verdict(tr!("blocked for now"), VerdictStatus::Unknown, &explanation),
            since => verdict(tr!("participants blocked"), VerdictStatus::Violated, &explanation)
                .since(since),
        }
    }

    /// Returns the outcome of a transaction that every running process had finished at `end`.
    fn commit_headline(self, agreement: &Verdict, end: Time) -> Option<Headline> {
        let (first, node, value) = self.record().decisions(end).next()?;
        let time = self.params.time_format()(self.since_start(end));
        let title = if value == COMMIT { tr!("Committed") } else { tr!("Aborted") };
        let sentence = match value {
            COMMIT => tr!(
                "Every participant voted yes, and all running processes committed within {time}."
            ),
            _ if self.abort_trigger(first, node) == Trigger::Restart => tr!(
                "The coordinator restarted without a stored decision, and all running processes \
                 aborted within {time}."
            ),
            _ if self.abort_trigger(first, node) == Trigger::Timeout => {
                tr!("The wait for a message timed out, and all running processes aborted within \
                     {time}.")
            }
            _ => tr!(
                "{names} voted no, and all running processes aborted within {time}.",
                names = list(self.voters(NO, end))
            ),
        };
        let headline = Headline::of(agreement, title, sentence);
        // An abort is correct, but it must not look like a commit.
        Some(if value == COMMIT { headline } else { Headline { tone: Tone::Measured, ..headline } })
    }

    /// Returns the result if participants are blocked, given the verdict on termination.
    pub(crate) fn blocked_headline(
        self,
        blocked: &[Period],
        termination: &Verdict,
    ) -> Option<Headline> {
        let count = blocked.len();

        let sentence = match blocked.iter().filter_map(|period| period.obstacle).min()? {
            _ if self.is_outcome_known(self.now) => {
                tr!("{count} prepared participant must wait. Another knows the outcome, but \
                 participants do not ask each other."
                    | "{count} prepared participants must wait. Another knows the outcome, but \
                       participants do not ask each other."
                        % count)
            }
            Obstacle::Crash => tr!(
                "The coordinator has crashed, so {count} prepared participant can neither commit \
                 nor abort."
                    | "The coordinator has crashed, so {count} prepared participants can neither \
                       commit nor abort."
                        % count
            ),
            Obstacle::Pause => tr!(
                "The coordinator is paused, so {count} prepared participant can neither commit nor \
                 abort."
                    | "The coordinator is paused, so {count} prepared participants can neither \
                       commit nor abort."
                        % count
            ),
            Obstacle::Partition => tr!(
                "Messages to or from the coordinator are lost, so {count} prepared participant can \
                 neither commit nor abort."
                    | "Messages to or from the coordinator are lost, so {count} prepared \
                       participants can neither commit nor abort."
                        % count
            ),
        };
        let headline = Headline::of(termination, tr!("Blocked"), sentence);
        // A wait that outlasts the run is that run's result, even if it violates nothing.
        let outlasts_run = blocked.iter().any(|period| period.end.is_none());
        Some(match headline.tone {
            Tone::Waiting if outlasts_run => Headline { tone: Tone::Measured, ..headline },
            _ => headline,
        })
    }

    /// Returns the number of blocked participants, and the cost of a run without faults.
    fn commit_metrics(self) -> Vec<Metric> {
        let participants = node_count(self.params) - 1;
        let duration =
            if self.params.is_manual() { tr!("in 3 message delays") } else { tr!("in 3 steps") };
        vec![
            Metric::count("blocked", tr!("blocked participants"), self.blocked().len() as u64)
                .note(tr!("of {total}", total = participants)),
            // Each participant gets a request, votes, and gets the decision.
            Metric::count("usual", tr!("messages without faults"), 3 * participants).note(duration),
        ]
    }

    /// Returns a band for each phase of each process so far.
    fn commit_bands(self) -> Vec<Band> {
        let now = self.run.playhead().now();
        let band = |Period { node, phase, start, end, .. }| {
            let (name, texts) = (node.to_string(), phase.labels());
            let label = tr!("{name}: {phase}", name = marked(node), phase = translate(texts[0]));
            let hit = Hit::pointer_only(RunTarget::Process(&name), label, Rect::default());
            Band {
                node,
                period: (start, end.map_or(now, |end| end.min(now))),
                texts: texts.iter().map(|text| translate(text).to_owned()).collect(),
                outline: phase.outline(),
                hit: hit.symbol(phase.symbol_id()),
            }
        };
        // An intervention can end a phase at the time of its start.
        let is_shown =
            |it: &Period| it.start <= now && (it.contains(it.start) || !self.params.is_manual());
        periods(self.run).into_iter().filter(is_shown).map(band).collect()
    }

    /// Returns the vote that a process has cast, for the picture's text alternative.
    fn describe_vote(self, node: NodeId) -> &'static str {
        let has_voted = |vote| self.voters(vote, self.now).contains(node);
        if node == COORDINATOR {
            tr!("none (coordinator)")
        } else if has_voted(NO) {
            tr!("vote" => "no")
        } else if has_voted(YES) {
            tr!("vote" => "yes")
        } else {
            tr!("vote" => "none")
        }
    }
}
