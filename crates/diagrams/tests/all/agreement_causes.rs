//! Checks the causes that all consensus runs share against their traces.

use crate::cause_claims::Claim;
use figure::TraceKind;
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
        _ => return None,
    })
}
