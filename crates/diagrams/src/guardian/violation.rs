//! Plain words for the invariant that a run has violated, and for the violation itself.
//!
//! A run without a mechanism can violate another invariant than the one that its example shows. The
//! card, the panels and the narration then all name the violated one.

use super::chain;
use super::diagram::invariant_verdict;
use super::params::Guard;
use crate::kit::cluster::ClusterReport;
use figure::{Explanation, MarkKind, Verdict, VerdictStatus};
use machine::{NodeId, Time};
use protocols::store::client::Outcome;
use protocols::store::lazy::invariants::{CAUSAL_ORDER, LASTING_DELETIONS, TIMESTAMP_ORDER};
use protocols::store::raft::invariants::{
    ELECTION_SAFETY, LEADER_APPEND_ONLY, LEADER_COMPLETENESS, LOG_MATCHING, STATE_MACHINE_SAFETY,
};
use protocols::store::register::FORGED;
use scene::number::seconds;

/// An invariant as a short label and as a sentence.
pub type Wording = [&'static str; 2];

/// Returns the invariant that a mechanism's example shows.
pub fn usual_invariant(guard: Guard) -> Wording {
    let chain = chain::of(guard);
    [chain.labels[0], chain.invariant]
}

fn is_about_equal_logs(id: &str) -> bool {
    [LEADER_APPEND_ONLY.id, LOG_MATCHING.id, STATE_MACHINE_SAFETY.id].contains(&id)
}

/// Returns the invariant that the run has violated, if it has violated one.
pub fn violated_invariant(guard: Guard, report: &ClusterReport<'_>) -> Option<Wording> {
    let verdict = invariant_verdict(guard, report);
    // The usual invariant of these mechanisms does not mention reads.
    let is_about_log = matches!(guard, Guard::Vote | Guard::OwnTerm);
    let is_about_retries = matches!(guard, Guard::Session | Guard::StoredSession);
    Some(match verdict.id {
        _ if verdict.status != VerdictStatus::Violated => return None,
        id if id == ELECTION_SAFETY.id => usual_invariant(Guard::Vote),
        id if id == LEADER_COMPLETENESS.id => usual_invariant(Guard::OwnTerm),
        id if is_about_equal_logs(id) => ["Logs agree", "The servers agree on each log entry."],
        "linearizable" if is_about_log || is_about_retries && report.has_stale_read() => {
            usual_invariant(Guard::Majority)
        }
        _ => usual_invariant(guard),
    })
}

/// Describes a violation, such as "two leaders in a term".
pub fn describe<'a>(verdict: &'a Verdict, report: &ClusterReport<'_>) -> &'a str {
    let mut outcomes = report.operations().iter().filter_map(|it| it.ended_by(report.now));
    let has_read_forgery = outcomes.any(|it| it == Outcome::Read(FORGED.value, 1));
    match verdict.id {
        "linearizable" if has_read_forgery => "a client read a forged value",
        "linearizable" if report.has_stale_read() => "a client read a stale value",
        "linearizable" => "a read returned a wrong value",
        id if id == LEADER_COMPLETENESS.id => "a leader lacked a committed entry",
        id if is_about_equal_logs(id) => "log entries conflicted",
        id if id == CAUSAL_ORDER.id => "an effect appeared before its cause",
        id if id == TIMESTAMP_ORDER.id => "the later write got the lower timestamp",
        id if id == LASTING_DELETIONS.id => "a deleted value came back",
        "agreement" => "honest replicas decided differently",
        _ => verdict.label.trim_start_matches("violated: "),
    }
}

/// Returns true if a term has had two leaders.
pub fn is_split(verdict: &Verdict) -> bool {
    verdict.id == ELECTION_SAFETY.id && verdict.status == VerdictStatus::Violated
}

/// Returns the server whose election violated the invariant, if an election did.
pub fn wrong_leader(verdict: &Verdict, report: &ClusterReport<'_>) -> Option<NodeId> {
    let at = verdict.since.filter(|_| is_split(verdict) || verdict.id == LEADER_COMPLETENESS.id)?;
    let leader = report.leader_before(at + Time::us(1));
    leader.filter(|_| report.marks().iter().any(|it| (it.at, it.kind) == (at, MarkKind::Election)))
}

/// Returns the time of a violation in the logs, in seconds.
fn time_in_logs(verdict: &Verdict) -> Option<String> {
    let is_in_logs = verdict.id == LEADER_COMPLETENESS.id || is_about_equal_logs(verdict.id);
    let at = verdict.since.filter(|_| is_in_logs && verdict.status == VerdictStatus::Violated)?;
    Some(seconds(at.as_us(), 2))
}

/// Replaces the explanation of failed requests if the run has a violation in the logs, because
/// that violation is the result on screen. The cure stays.
pub fn explain(guard: Guard, report: &ClusterReport<'_>, failures: Explanation) -> Explanation {
    let verdict = invariant_verdict(guard, report);
    let Some(at) = time_in_logs(&verdict) else { return failures };
    let cause = format!(
        "At {at} s, {violation}. Not every log entry sets x, so a replica can look empty. The logs \
         are under Inspect.",
        violation = describe(&verdict, report),
    );
    Explanation { cause, ..failures }
}
