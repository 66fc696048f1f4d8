//! Checks the causes that all consensus runs share against their traces.

use crate::cause_claims::Claim;
use figure::{TraceEvent, TraceKind};
use sim::LossReason;
use std::collections::BTreeSet;

/// Returns whether the trace confirms a shared cause, or `None` for another kind.
pub fn confirms(claim: &Claim<'_>) -> Option<bool> {
    let past = claim.past().iter();
    Some(match claim.cause.kind.id() {
        "crashed" => {
            let crashes = past.filter(|event| event.kind == TraceKind::Crash);
            let crashed: BTreeSet<&str> = crashes.filter_map(|it| it.process.as_deref()).collect();
            crashed == claim.field("nodes").split(',').collect()
        }
        "messages-lost" => {
            let is_counted = |event: &&TraceEvent| {
                event.loss_reason == Some(LossReason::Random) && event.body() != Some("hb")
            };
            let count = past.filter(is_counted).count();
            count > 0 && count.to_string() == claim.field("count")
        }
        _ => return None,
    })
}
