//! States the result of a check as a fact about the run, because a figure may show no verdicts.

use super::only_later;
use figure::{Verdict, VerdictStatus, claim, sentences};
use i18n::tr;

/// Returns the sentences about a verdict that lacked the `expected` status at its line. `last` is
/// that verdict at the end of the run, which is the one that the picture shows.
pub fn describe(last: &Verdict, expected: &str) -> String {
    let (check, is_tested) = (&last.label, last.status != VerdictStatus::Unknown);
    let holds = last.status == VerdictStatus::Holds;
    let fact = match (is_tested, last.id) {
        (true, id) => tested(id).map(|[held, violated]| if holds { held } else { violated }),
        (false, "linearizable") if last.waiting => Some(tr!("No read returns a value.")),
        (false, "no-lost-write") if last.waiting => Some(tr!("No write is confirmed.")),
        (false, "agreement" | "validity") if last.waiting => Some(tr!("No node decides.")),
        (false, "termination") if !last.waiting => Some(tr!("Not every running node decides.")),
        (false, _) => None,
    };
    let fact = match fact {
        Some(fact) => fact.to_owned(),
        None if is_tested => tr!("The run has the result \"{check}\"."),
        None => tr!("Now the check \"{check}\" has no result."),
    };
    sentences(&fact, if claim::has_status(last, expected) { only_later() } else { "" })
}

/// Returns the sentences for a verdict that holds, and for one that is violated.
fn tested(id: &str) -> Option<[&'static str; 2]> {
    Some(match id {
        "linearizable" => {
            [tr!("The requests are linearizable."), tr!("The requests are not linearizable.")]
        }
        "available" => [tr!("The store stays available."), tr!("The store becomes unavailable.")],
        "no-lost-write" => {
            [tr!("No confirmed write is lost."), tr!("The store loses a confirmed write.")]
        }
        "converged" => [tr!("The replicas converge."), tr!("The replicas do not converge.")],
        "meet" => [tr!("The quorums overlap."), tr!("The quorums do not always overlap.")],
        "in-time" => [
            tr!("No server acts on an expired lease."),
            tr!("One server acts on an expired lease."),
        ],
        "one-holder" => [
            tr!("No two servers rely on a lease at the same time."),
            tr!("Two servers rely on a lease at the same time."),
        ],
        "election-safety" => [tr!("No term has two leaders."), tr!("One term has two leaders.")],
        "leader-completeness" => [
            tr!("Every leader has all committed entries."),
            tr!("One leader lacks a committed entry."),
        ],
        "agreement" => [tr!("All decisions agree."), tr!("Two decisions differ.")],
        "termination" => {
            [tr!("Every running node decides."), tr!("Not every running node decides.")]
        }
        _ => return None,
    })
}
