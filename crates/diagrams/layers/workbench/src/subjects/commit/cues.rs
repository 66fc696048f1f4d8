//! The narration of two-phase commit.

use super::atomic_commit::{COMMIT, COORDINATOR, NO, YES};
use super::causes::{decision_cause, obstacle_cause};
use super::nodes_of;
use super::phases::{Phase, periods};
use crate::labels::message_label;
use crate::subjects::node_count;
use crate::{Workbench, list};
use diagram_kit::agreement::EventKind;
use figure::names::node::marked;
use figure::{Cue, CueKind};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::Bit;

/// The number of crashes and restarts that are narrated.
const FAULTS_MAX: usize = 6;

impl Workbench<'_> {
    /// Returns the cues of a run of two-phase commit up to `self.now`.
    pub(super) fn commit_cues(self) -> Vec<Cue> {
        let opening = tr!(
            "The coordinator {name} sends “prepare” to ask {count} participant whether it can \
             commit."
                | "The coordinator {name} sends “prepare” to ask {count} participants whether they \
                   can commit."
                    % node_count(self.params)
                    - 1,
            name = marked(COORDINATOR)
        );
        let opening = self.start_time().map(|at| {
            let cue = Cue::new(CueKind::Prepare, at, opening).until(at + self.params.step());
            cue.named(tr!("message" => "prepare"))
        });
        let cues = [Vec::from_iter(opening), self.vote_cues(YES), self.vote_cues(NO)].concat();
        let disruptions = self.narrator().disruption_cues(self.now);
        let undelivered = self.narrator().undelivered_cues(self.now, message_label);
        let mut cues = [cues, self.fault_cues(), disruptions, undelivered].concat();
        cues.extend(self.blocking_cue(&cues));
        cues.append(&mut self.outcome_cues());
        cues
    }

    /// Narrates the first votes for a value. With a manual start, it narrates the later ones too.
    fn vote_cues(self, vote: Bit) -> Vec<Cue> {
        let (votes, record) = (self.votes(vote), self.record());
        let count = if self.params.is_manual() { votes.len() } else { 1 };
        let cue = |group: &[(Time, NodeId)]| {
            let (at, voters) = (group[0].0, group.iter().map(|it| it.1).collect::<NodeSet>());
            let (names, count) = (list(voters), voters.len());
            let has_aborted = record.decisions(at).any(|it| it.0 < at && voters.contains(it.1));
            let cue = if vote == YES {
                let text = tr!(
                    "{names} votes yes, which is a promise to follow the coordinator's decision."
                        | "{names} vote yes, which is a promise to follow the coordinator's decision."
                            % count
                );
                Cue::new(CueKind::YesVotes, at, text).named(tr!("votes"))
            } else if has_aborted {
                Cue::new(
                    CueKind::NoVotes,
                    at,
                    tr!("{names} votes no." | "{names} vote no." % count),
                )
            } else {
                let text =
                    tr!("{names} votes no and aborts." | "{names} vote no and abort." % count);
                Cue::new(CueKind::NoVotes, at, text)
            };
            cue.until(at + self.params.step())
        };
        votes.chunk_by(|a, b| a.0 == b.0).take(count).map(cue).collect()
    }

    fn fault_cues(self) -> Vec<Cue> {
        let events = self.record().events_until(self.now).iter();
        let cues = events.filter_map(|event| {
            let (at, name) = (event.at, marked(event.node));
            let crash = |text| Cue::new(CueKind::Crash, at, text).named(tr!("crash"));
            let restart = |text| Cue::new(CueKind::Restart, at, text).named(tr!("restart"));
            Some(match (&event.kind, event.node == COORDINATOR) {
                (EventKind::Crashed, true) => crash(tr!("The coordinator {name} crashes.")),
                (EventKind::Crashed, false) => crash(tr!("The participant {name} crashes.")),
                (EventKind::Restarted(_), true) => {
                    restart(tr!("The coordinator {name} restarts from its disk."))
                }
                (EventKind::Restarted(_), false) => {
                    restart(tr!("The participant {name} restarts from its disk."))
                }
                _ => return None,
            })
        });
        cues.take(FAULTS_MAX).collect()
    }

    /// Narrates the first time that participants are blocked.
    fn blocking_cue(self, others: &[Cue]) -> Option<Cue> {
        let mut blocked = periods(self.run);
        // A period is empty if the fault ends at the very time of the vote.
        blocked.retain(|period| period.contains(period.start));
        blocked.retain(|period| period.phase == Phase::Blocked && period.start <= self.now);
        let at = blocked.iter().map(|period| period.start).min()?;
        blocked.retain(|period| period.start == at);
        let (count, names) = (nodes_of(&blocked).len(), list(nodes_of(&blocked)));
        let text = if self.is_outcome_known(at) {
            tr!("{names} is blocked. Another participant knows the outcome, but participants do \
                 not ask each other."
                | "{names} are blocked. Another participant knows the outcome, but \
                       participants do not ask each other."
                    % count)
        } else {
            tr!("{names} is blocked: after a yes vote, a participant may not decide on its own."
                | "{names} are blocked: after a yes vote, a participant may not decide on its \
                       own."
                    % count)
        };
        let cue = Cue::new(CueKind::Blocked, at, text)
            .until(at + self.params.step() * 4)
            .named(tr!("blocked"));
        let cause = obstacle_cause(&blocked)?;
        // One simultaneous cue is joined with this one. Several are too long, and are displaced.
        Some(match others.iter().filter(|other| other.at == at).count() {
            1 => Cue { basis: cause.basis, ..cue.outcome() },
            _ => cue.outcome().because(Some(cause)),
        })
    }

    /// Narrates the coordinator's decision, and the time by which all processes have followed it.
    fn outcome_cues(self) -> Vec<Cue> {
        let record = self.record();
        let mut cues = Vec::new();
        if let Some(decision @ (at, _, value)) =
            record.decisions(self.now).find(|&(_, decider, _)| decider == COORDINATOR)
        {
            let text = if value == COMMIT {
                tr!("The coordinator stores its decision and sends “commit”.")
            } else {
                tr!("The coordinator sends “abort”.")
            };
            let cue =
                Cue::new(CueKind::Decision, at, text).because(Some(decision_cause(self, decision)));
            cues.push(cue.until(at + self.params.step()).named(tr!("decision")));
        }
        if let Some((last, (.., value))) =
            record.last_decision_time(self.now).zip(record.decisions(self.now).next())
        {
            // A process that never decides may keep running until a later crash.
            let mut times = record.events_until(self.now).iter().map(|event| event.at);
            let at = times.find(|at| *at >= last && record.undecided(*at).is_empty());
            let (text, name) = if value == COMMIT {
                (tr!("Every running process has now committed."), tr!("committed"))
            } else {
                (tr!("Every running process has now aborted."), tr!("aborted"))
            };
            cues.push(
                Cue::new(CueKind::AllDecided, at.unwrap_or(last), text).named(name).outcome(),
            );
        }
        cues
    }
}
