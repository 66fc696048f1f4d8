//! The duration of a lease, and its state at any time.

use super::params::Params;
use consistency::analysis::evidence::{Evidence, EvidenceKind, Ledger, State};
use machine::Time;

/// Returns a lease's duration in real time. Drift shortens it: the grantor's clock runs fast.
pub fn real_duration(params: &Params) -> Time {
    const MILLION: u64 = 1_000_000;
    params.lease * MILLION / (MILLION + u64::from(params.drift.as_ppm()))
}

/// Returns the time without a renewal after which evidence is expiring. Votes are never expiring.
fn warning(params: &Params, evidence: &Evidence) -> Time {
    if evidence.kind == EvidenceKind::Votes { Time::MAX } else { real_duration(params) * 3 / 4 }
}

/// Returns the state of the evidence with the index `lease` at the time `at`.
pub fn state_at(params: &Params, ledger: &Ledger, lease: usize, at: Time) -> State {
    let evidence = &ledger.evidence[lease];
    let renewals = &ledger.renewals[..ledger.renewals.partition_point(|(time, _)| *time <= at)];
    let renewed =
        renewals.iter().rfind(|(_, it)| *it == lease).map_or(evidence.granted_at, |it| it.0);
    let mut reliances = ledger.reliances.iter().filter(|it| it.evidence == lease && it.from <= at);
    match evidence.ends {
        Some((ended, state)) if ended <= at => state,
        _ if reliances.clone().next().is_none() => State::Issued,
        _ if at.saturating_sub(renewed) >= warning(params, evidence) => State::Expiring,
        _ if reliances.any(|reliance| reliance.used <= at) => State::Active,
        _ => State::Checked,
    }
}
