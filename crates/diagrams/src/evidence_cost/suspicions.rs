//! Calculates how often message loss makes a live node look as if it had crashed.
//!
//! These rates are calculated, because a simulation would miss them: at 1 % loss, a run of a few
//! lifetimes almost never has a false suspicion, although a year has thousands.

use super::params::{EvidenceKind, Params};

/// The number of nodes that SWIM asks to probe an unresponsive node.
pub const PROXIES: u8 = 3;

/// The share of the time under false suspicion above which the cost is no guide. Slightly above it,
/// suspicions start to merge, so that more loss gives fewer of them.
const SUSPECTED_MAX: f64 = 1.0 / 3.0;

/// Returns the share of the time under false suspicion, if it exceeds [`SUSPECTED_MAX`].
pub fn excessive_share(params: &Params) -> Option<f64> {
    Some(suspected_share(params, params.kind)).filter(|share| *share > SUSPECTED_MAX)
}

/// Returns the false suspicions per second of one observer, for the lifetime in `params`. A
/// suspicion counts once, however long it lasts, so a successful renewal must precede each.
pub fn rate(params: &Params, kind: EvidenceKind) -> f64 {
    let renewals_per_second = params.renewals as f64 / params.lifetime.as_s_f64();
    renewals_per_second * (1.0 - failure_probability(params, kind)) * suspected_share(params, kind)
}

/// Returns the share of the time for which one observer suspects the live node. It is the
/// probability that every renewal within the last lifetime has failed.
fn suspected_share(params: &Params, kind: EvidenceKind) -> f64 {
    // In SWIM, one failed probe raises a suspicion.
    let failures = if kind == EvidenceKind::Swim { 1 } else { params.renewals };
    power(failure_probability(params, kind), failures)
}

/// Returns the probability that one renewal fails, if messages are lost independently.
fn failure_probability(params: &Params, kind: EvidenceKind) -> f64 {
    let arrives = 1.0 - params.network.loss.as_f64();
    let answered = arrives * arrives;
    let renewed = match kind {
        EvidenceKind::All | EvidenceKind::Ring => arrives,
        EvidenceKind::Lease => answered,
        EvidenceKind::Reads => majority_probability(params.replicas, answered),
        EvidenceKind::Certificate => majority_probability(params.replicas, answered) * arrives,
        // A probe fails only if it fails both directly and through every proxy.
        EvidenceKind::Swim => {
            let proxies = u64::from(PROXIES).min(params.replicas - 2);
            return (1.0 - answered) * power(1.0 - answered * answered, proxies);
        }
    };
    (1.0 - renewed).max(0.0)
}

/// Returns the probability that enough of a node's peers answer to form a majority with it.
fn majority_probability(nodes: u64, answer_probability: f64) -> f64 {
    let peers = nodes - 1;
    // Sums the binomial probabilities of too few answers. `combinations` is `peers` choose `count`.
    let (mut combinations, mut too_few) = (1.0, 0.0);
    for count in 0..nodes / 2 {
        too_few += combinations
            * power(answer_probability, count)
            * power(1.0 - answer_probability, peers - count);
        combinations *= (peers - count) as f64 / (count + 1) as f64;
    }
    1.0 - too_few
}

fn power(base: f64, exponent: u64) -> f64 {
    libm::pow(base, exponent as f64)
}
