//! The verdicts on a store's invariants. A verdict waits until the run has exercised its invariant.

use super::record::StoreEvent;
use super::report::{ClusterReport, NO_WRITE};
use super::store::InvariantInfo;
use diagram_kit::parts::text::{attributes, name};
use figure::{Verdict, VerdictStatus, sentences};
use i18n::{tr, translate};
use machine::NodeId;
use protocols::store::lazy::invariants::{CAUSAL_ORDER, TIMESTAMP_ORDER};
use protocols::store::raft::invariants::ELECTION_SAFETY;
use protocols::store::register::invariants::NOTHING_FORGED;

/// The id of the verdict that summarizes Raft's log invariants.
const LOG_SAFETY: &str = "log-safety";

impl ClusterReport<'_> {
    /// Returns a verdict for each of the store's invariants.
    pub fn invariants(&self) -> impl Iterator<Item = Verdict> {
        self.invariants.iter().map(|invariant| self.invariant_verdict(invariant))
    }

    /// Returns the same verdicts, but with Raft's four log invariants merged into one.
    pub(super) fn summarized_invariants(&self) -> Vec<Verdict> {
        let mut verdicts: Vec<Verdict> = self.invariants().collect();
        if self.is_raft() {
            // Election safety comes first, and the log invariants follow.
            let log_verdicts = verdicts.split_off(1);
            verdicts.push(self.log_safety(&log_verdicts));
        }
        verdicts
    }

    /// Returns Raft's log invariants and their summary, each under its own id.
    pub(super) fn log_invariants(&self) -> Vec<Verdict> {
        if !self.is_raft() {
            return Vec::new();
        }
        let mut verdicts: Vec<Verdict> = self.invariants().skip(1).collect();
        verdicts.push(Verdict { id: LOG_SAFETY, ..self.log_safety(&verdicts) });
        verdicts
    }

    fn is_raft(&self) -> bool {
        self.invariants.first().is_some_and(|invariant| invariant.id == ELECTION_SAFETY.id)
    }

    fn invariant_verdict(&self, invariant: &InvariantInfo) -> Verdict {
        let id = invariant.id;
        let (title, statement) = (translate(invariant.name), translate(invariant.sentence));
        let is_election = id == ELECTION_SAFETY.id;
        let found = self
            .record
            .violations
            .iter()
            .find(|(at, _, violation)| violation.id == id && *at <= self.now);
        if let Some((at, _, violation)) = found {
            let label = if is_election {
                tr!("two leaders in a term").to_owned()
            } else {
                tr!("violated: {invariant}", invariant = title)
            };
            let explanation = sentences(statement, &format!("{}.", violation.why));
            return Verdict::new(id, label, VerdictStatus::Violated, explanation).since(Some(*at));
        }
        let holds = |label| {
            let explanation = sentences(statement, tr!("Checked after every step."));
            Verdict::new(id, label, VerdictStatus::Holds, explanation)
        };
        if is_election && let Some(rivals) = self.rival_leaders() {
            let explanation =
                sentences(&rivals, tr!("Raft forbids two leaders only in the same term."));
            return holds(tr!("two leaders, in different terms"))
                .waiting_unless(false, &explanation);
        }
        let (exercised, missing) = self.is_exercised(id);
        holds(if is_election { tr!("one leader per term") } else { title })
            .waiting_unless(exercised, &sentences(statement, missing))
    }

    /// Returns true if the run has exercised the invariant `id` by `now`. The accompanying sentence
    /// names the event that is missing otherwise.
    fn is_exercised(&self, id: &str) -> (bool, &'static str) {
        let mut notes = self.record.notes_until(self.now);
        if self.is_raft() {
            let elected = notes.any(|(.., note)| matches!(note, StoreEvent::BecameLeader(_)));
            (elected, tr!("No leader has been elected yet."))
        } else if id == "agreement" {
            let decided = notes.any(|(.., note)| matches!(note, StoreEvent::Decided(_)));
            (decided, tr!("No replica has decided yet."))
        } else if id == NOTHING_FORGED.id {
            match self.untested_forgery() {
                Some(missing) => (false, missing),
                None => (self.has_answered_read(), tr!("No read has returned a value yet.")),
            }
        } else if id == CAUSAL_ORDER.id || id == TIMESTAMP_ORDER.id {
            (self.total().writes > 1, tr!("Fewer than two writes have been acknowledged so far."))
        } else {
            (self.total().writes > 0, translate(NO_WRITE))
        }
    }

    /// Merges the verdicts on Raft's log invariants: the first violation, or else one summary.
    fn log_safety(&self, log_verdicts: &[Verdict]) -> Verdict {
        if let Some(violation) =
            log_verdicts.iter().find(|log| log.status == VerdictStatus::Violated)
        {
            return violation.clone();
        }
        let names: Vec<&str> = log_verdicts.iter().map(|log| log.label.as_str()).collect();
        let explanation = tr!(
            "{invariants}: each checked after every step. (Ongaro 2014, figure 3.2)",
            invariants = attributes(&names)
        );
        let label = tr!("no committed entries conflict");
        let verdict = Verdict::new(LOG_SAFETY, label, VerdictStatus::Holds, explanation);
        if let Some(rivals) = self.rival_leaders() {
            let logs = tr!(
                "Their logs may differ, but the two leaders have not committed different entries \
                 at the same index."
            );
            return verdict.waiting_unless(false, &sentences(&rivals, logs));
        }
        let (exercised, missing) = self.is_exercised(verdict.id);
        verdict.waiting_unless(exercised, missing)
    }

    /// Names two servers that both act as leader at `now`, if there are two.
    fn rival_leaders(&self) -> Option<String> {
        // The current leaders with their terms, in order of their latest election.
        let mut leaders: Vec<(NodeId, u32)> = Vec::new();
        for (_, node, note) in self.record.notes_until(self.now) {
            if let StoreEvent::BecameLeader(term) = note
                && self.leaders.contains(node)
            {
                leaders.retain(|(leader, _)| *leader != node);
                leaders.push((node, *term));
            }
        }
        let [(old, old_term), .., (new, new_term)] = leaders[..] else { return None };
        let (old, new) = (name(self.names, old), name(self.names, new));
        Some(tr!("{old} still leads term {old_term}, and {new} leads term {new_term}."))
    }
}
