//! The narration of two-phase commit.

use super::phases::{Phase, periods};
use super::{list, nodes_of, subject};
use crate::kit::agreement::EventKind;
use crate::layers::atomic_commit::{COMMIT, COORDINATOR, NO, YES};
use crate::layers::setup::STEP;
use crate::layers::workbench::Workbench;
use figure::Cue;
use machine::Time;

/// The number of crashes and restarts that are narrated.
const FAULTS_MAX: usize = 6;

impl Workbench<'_> {
    /// Returns the cues of a run of two-phase commit up to `self.now`.
    pub fn commit_cues(self) -> Vec<Cue> {
        let opening = format!(
            "The coordinator {COORDINATOR} sends “prepare” to ask {} participants whether they can \
             commit.",
            self.params.processes - 1
        );
        let mut cues = vec![Cue::new(Time::ZERO, opening).until(STEP).named("prepare")];
        if let Some(&(at, _)) = self.votes(YES).first() {
            let voters = subject(self.voters(YES, at), "votes", "vote");
            let text =
                format!("{voters} yes, which is a promise to follow the coordinator's decision.");
            cues.push(Cue::new(at, text).until(at + STEP).named("votes"));
        }
        if let Some(&(at, _)) = self.votes(NO).first() {
            let voters = subject(self.voters(NO, at), "votes no and aborts", "vote no and abort");
            cues.push(Cue::new(at, format!("{voters}.")).until(at + STEP));
        }
        let disruptions = self.narrator().disruption_cues(self.now);
        [cues, self.fault_cues(), disruptions, self.blocking_cues(), self.outcome_cues()].concat()
    }

    fn fault_cues(self) -> Vec<Cue> {
        let events = self.narrator().record().events_until(self.now).iter();
        let cues = events.filter_map(|event| {
            let (at, node) = (event.at, event.node);
            let role = if node == COORDINATOR { "coordinator" } else { "participant" };
            let (verb, name) = match event.kind {
                EventKind::Crashed => ("crashes", "crash"),
                EventKind::Restarted => ("restarts from its disk", "restart"),
                EventKind::Noted(_) => return None,
            };
            Some(Cue::new(at, format!("The {role} {node} {verb}.")).named(name))
        });
        cues.take(FAULTS_MAX).collect()
    }

    /// Narrates the first time that participants are blocked.
    fn blocking_cues(self) -> Vec<Cue> {
        let mut blocked = periods(self.run);
        blocked.retain(|period| period.phase == Phase::Blocked && period.start <= self.now);
        let Some(at) = blocked.iter().map(|period| period.start).min() else { return Vec::new() };
        blocked.retain(|period| period.start == at);
        let who = subject(nodes_of(&blocked), "is", "are");
        let text = if self.is_outcome_known(at) {
            format!(
                "{who} blocked. Another participant knows the outcome, but participants do not \
                 ask each other."
            )
        } else {
            format!("{who} blocked: after a yes vote, a participant may not decide on its own.")
        };
        vec![Cue::new(at, text).until(at + STEP * 4).named("blocked").outcome()]
    }

    /// Narrates the coordinator's decision, and the time by which all processes have followed it.
    fn outcome_cues(self) -> Vec<Cue> {
        let record = self.narrator().record();
        let mut cues = Vec::new();
        if let Some((at, _, value)) =
            record.decisions(self.now).find(|&(_, decider, _)| decider == COORDINATOR)
        {
            let no_voters = self.voters(NO, at);
            let text = if value == COMMIT {
                "Every participant has voted yes, so the coordinator stores its decision and sends \
                 “commit”."
                    .to_owned()
            } else if no_voters.is_empty() {
                "The coordinator times out before all votes arrive, and sends “abort”.".to_owned()
            } else {
                format!(
                    "The coordinator gets no yes vote from {}, and sends “abort”.",
                    list(no_voters)
                )
            };
            cues.push(Cue::new(at, text).until(at + STEP).named("decision"));
        }
        if let Some((at, (.., value))) =
            record.last_decision_time(self.now).zip(record.decisions(self.now).next())
        {
            let outcome = if value == COMMIT { "committed" } else { "aborted" };
            let text = format!("Every running process has now {outcome}.");
            cues.push(Cue::new(at, text).named(outcome).outcome());
        }
        cues
    }
}
