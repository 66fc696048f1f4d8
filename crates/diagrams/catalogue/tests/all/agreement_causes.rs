//! Checks the causes that all consensus runs share against their traces.

use crate::cause_claims::Claim;
use figure::TraceKind;
use sim::LossReason;
use std::collections::{BTreeMap, BTreeSet};

/// Returns whether the trace confirms a shared cause, or `None` for another kind.
pub fn confirms(claim: &Claim<'_>) -> Option<bool> {
    let past = claim.past().iter();
    Some(match claim.cause.kind.id() {
        "crashed" => {
            let crashes = past.filter(|event| event.kind == TraceKind::Crash);
            let crashed: BTreeSet<&str> = crashes.filter_map(|it| it.process.as_deref()).collect();
            crashed == claim.field("nodes").split(',').collect()
        }
        "messages-lost" => misses(claim, &[Some(LossReason::Random), Some(LossReason::Dropped)]),
        "partitioned" => misses(claim, &[Some(LossReason::Cut)]),
        "messages-held" => misses(claim, &[None]),
        _ => return None,
    })
}

/// Returns true if each named process has been sent a message that is lost for one of the reasons.
/// The reason `None` stands for a message that neither arrives nor is lost in the whole run.
fn misses(claim: &Claim<'_>, reasons: &[Option<LossReason>]) -> bool {
    let ends =
        claim.trace.iter().filter(|it| [TraceKind::Arrived, TraceKind::Lost].contains(&it.kind));
    let ends: BTreeMap<_, _> = ends.filter_map(|it| Some((it.message.as_ref()?.id, it))).collect();
    claim.field("nodes").split(',').all(|node| {
        let sent = claim.past().iter().filter(|it| it.kind == TraceKind::Sent);
        sent.filter_map(|it| it.message.as_ref()).filter(|it| it.to == node).any(|message| {
            match ends.get(&message.id) {
                Some(end) => {
                    end.at <= claim.at
                        && end.kind == TraceKind::Lost
                        && reasons.contains(&end.loss_reason)
                }
                None => reasons.contains(&None),
            }
        })
    })
}
