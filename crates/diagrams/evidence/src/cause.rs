//! The causes that the ledger of leases and actions records.
//!
//! A lease's *token* is its fencing token, or the term of a Raft leader.

use consistency::analysis::evidence::Evidence;
use figure::{Fact, FactKind};
use machine::Time;

/// Returns the fact that at the time `at`, a holder still relied on evidence that had ended.
pub fn unaware(evidence: &Evidence, at: Time) -> Fact {
    about_lease(FactKind::UnawareHolder, evidence).with("at", at)
}

/// Returns the fact that a holder was paused while its lease was valid.
pub fn paused(evidence: &Evidence) -> Fact {
    about_lease(FactKind::HolderPaused, evidence)
}

/// Returns the fact that the storage accepted a request of an ended lease at the time `at`. A storage
/// with fencing does so only until it has seen a higher token.
pub fn accepted(evidence: &Evidence, at: Time, has_fencing: bool) -> Fact {
    about_lease(if has_fencing { FactKind::NoHigherToken } else { FactKind::NoFencing }, evidence)
        .with("at", at)
}

/// Returns the fact that the storage had seen a higher token when it rejected `token`.
pub fn rejected((at, token): (Time, u32)) -> Fact {
    Fact::new(FactKind::HigherToken).with("token", token).with("at", at)
}

/// Returns the fact that a holder sent a write to the storage at the time `at`.
pub fn sent(evidence: &Evidence, at: Time) -> Fact {
    about_lease(FactKind::SentToStorage, evidence).with("at", at)
}

fn about_lease(kind: FactKind, evidence: &Evidence) -> Fact {
    Fact::new(kind).with("node", evidence.holder).with("token", evidence.epoch)
}
