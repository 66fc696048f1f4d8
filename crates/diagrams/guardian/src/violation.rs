//! Plain words for the invariant that a run has violated, and for the violation itself.
//!
//! A run without a mechanism can violate another invariant than the one that its example shows. The
//! card, the result and the narration then all name the violated one.

use super::chain;
use super::finding::invariant_verdict;
use super::params::Guard;
use figure::{Verdict, VerdictStatus};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::lazy::invariants::{CAUSAL_ORDER, LASTING_DELETIONS, TIMESTAMP_ORDER};
use protocols::store::raft::invariants::{
    ELECTION_SAFETY, LEADER_APPEND_ONLY, LEADER_COMPLETENESS, LOG_MATCHING, STATE_MACHINE_SAFETY,
};
use protocols::store::register::invariants::NOTHING_FORGED;
use store_kit::cluster::{ClusterReport, EventKind, StoreEvent};

/// A threat or an invariant as a short label and as a sentence. Both are the keys of messages.
pub type Wording = [&'static str; 2];

/// Returns the invariant that a mechanism's example shows.
fn usual_invariant(guard: Guard) -> Wording {
    let chain = chain::of(guard);
    [chain.labels[0], chain.invariant]
}

fn is_about_equal_logs(id: &str) -> bool {
    [LEADER_APPEND_ONLY.id, LOG_MATCHING.id, STATE_MACHINE_SAFETY.id].contains(&id)
}

/// Returns the threat and the invariant of the first of these runs that has a violation, or else
/// those of the mechanism's example.
pub fn subject(guard: Guard, reports: &[Option<ClusterReport<'_>>]) -> [Wording; 2] {
    let chain = chain::of(guard);
    let threat = [chain.labels[1], chain.threat];
    let violated = reports.iter().flatten().find_map(|report| {
        let verdict = invariant_verdict(guard, report);
        let invariant = violated_invariant(guard, &verdict, report)?;
        Some([unusual_threat(guard, report, verdict.since?).unwrap_or(threat), invariant])
    });
    violated.unwrap_or([threat, usual_invariant(guard)])
}

/// Returns the threat behind a violation at `since` that did not need the example's fault.
fn unusual_threat(guard: Guard, report: &ClusterReport<'_>, since: Time) -> Option<Wording> {
    let mut changes = report.record.connectivity_changes.iter();
    let mut events = report.record.events_until(since).iter();
    match guard {
        Guard::Majority if !changes.any(|it| it.at <= since && it.is_partitioned) => Some([
            tr!(const "Servers compete to lead"),
            tr!(const "A server starts an election without having heard from the others."),
        ]),
        Guard::Fencing if !events.any(|it| it.kind == EventKind::Paused) => Some([
            tr!(const "A lease expires unnoticed"),
            tr!(const "A holder still acts after its lease has expired."),
        ]),
        _ => None,
    }
}

/// Returns the invariant that the run has violated, if it has violated one.
fn violated_invariant(
    guard: Guard,
    verdict: &Verdict,
    report: &ClusterReport<'_>,
) -> Option<Wording> {
    // The usual invariant of these mechanisms does not mention reads.
    let is_about_log = matches!(guard, Guard::Vote | Guard::OwnTerm | Guard::UpToDate);
    let is_about_retries = matches!(guard, Guard::Session | Guard::StoredSession);
    Some(match verdict.id {
        _ if verdict.status != VerdictStatus::Violated => return None,
        id if id == ELECTION_SAFETY.id => usual_invariant(Guard::Vote),
        id if id == LEADER_COMPLETENESS.id => usual_invariant(Guard::OwnTerm),
        id if id == STATE_MACHINE_SAFETY.id => [
            tr!(const "Servers agree on committed entries"),
            tr!(const "No two servers commit different entries at one position of the log."),
        ],
        id if is_about_equal_logs(id) => {
            [tr!(const "Logs agree"), tr!(const "The servers agree on each log entry.")]
        }
        "linearizable" if is_about_log || is_about_retries && report.has_stale_read() => {
            usual_invariant(Guard::ReadIndex)
        }
        _ => usual_invariant(guard),
    })
}

/// Returns the label of a violation, such as "two leaders in a term".
pub fn describe(verdict: &Verdict, report: &ClusterReport<'_>) -> &'static str {
    wordings(verdict, report)[0]
}

/// Returns the plain title of a violation, such as "A read missed a write".
pub fn title(verdict: &Verdict, report: &ClusterReport<'_>) -> &'static str {
    wordings(verdict, report)[1]
}

fn wordings(verdict: &Verdict, report: &ClusterReport<'_>) -> [&'static str; 2] {
    let since = verdict.since.unwrap_or(report.now);
    let answered = || report.operations().iter().filter(move |it| it.answered_by(since));
    match verdict.id {
        "linearizable" if answered().any(|it| report.is_forged(it)) => {
            [tr!("a client read a forged value"), tr!("A read got a forged value")]
        }
        "linearizable" if answered().any(|it| it.stale.is_some()) => {
            [tr!("a client read a stale value"), tr!("A read missed a write")]
        }
        "linearizable" => [tr!("a read returned a wrong value"), tr!("A read got a wrong value")],
        id if id == ELECTION_SAFETY.id => {
            [tr!("two leaders in a term"), tr!("One term had two leaders")]
        }
        id if id == LEADER_COMPLETENESS.id => {
            [tr!("a leader lacked a committed entry"), tr!("A leader lacked an entry")]
        }
        id if is_about_equal_logs(id) => {
            [tr!("log entries conflicted"), tr!("The servers' logs conflict")]
        }
        id if id == CAUSAL_ORDER.id => {
            [tr!("an effect appeared before its cause"), tr!("An effect had no cause yet")]
        }
        id if id == TIMESTAMP_ORDER.id => {
            [tr!("the later write got the lower timestamp"), tr!("A later write looks older")]
        }
        id if id == LASTING_DELETIONS.id => {
            [tr!("a deleted value came back"), tr!("A deleted value came back")]
        }
        id if id == NOTHING_FORGED.id => {
            [tr!("a replica accepted a forged value"), tr!("A forgery was accepted")]
        }
        "agreement" => {
            [tr!("honest replicas decided differently"), tr!("Honest replicas disagree")]
        }
        // Only the register's other invariant remains.
        _ => [tr!("an answer was not stored on a quorum"), tr!("An answer was not stored")],
    }
}

/// Returns true if a term has had two leaders.
pub fn is_split(verdict: &Verdict) -> bool {
    verdict.id == ELECTION_SAFETY.id && verdict.status == VerdictStatus::Violated
}

/// Returns the server whose election violated the invariant, if an election did.
pub fn wrong_leader(verdict: &Verdict, report: &ClusterReport<'_>) -> Option<NodeId> {
    let at = verdict.since.filter(|_| is_split(verdict) || verdict.id == LEADER_COMPLETENESS.id)?;
    let mut events = report.record.events_at(at).iter();
    Some(events.rfind(|it| matches!(it.kind, EventKind::Noted(StoreEvent::BecameLeader(_))))?.node)
}

/// Returns true if a verdict is about the logs, which the main picture does not show.
pub fn is_in_logs(verdict: &Verdict) -> bool {
    verdict.id == LEADER_COMPLETENESS.id || is_about_equal_logs(verdict.id)
}
