//! Calculates how often lost and late renewals make a live node look as if it had crashed. For a
//! lease, such a *false suspicion* is a lapse: its holder stops relying on it.
//!
//! These rates are calculated, because a simulation would miss them: at 1 % loss, a run of a few
//! lifetimes almost never has a false suspicion, although a year has thousands. Times are in
//! microseconds, and the *interval* is the time between two renewals.

use super::costs::SECONDS_PER_YEAR;
use super::diagram::cluster_config;
use super::params::{EvidenceKind, Params};
use super::runs;
use super::transit::Transit;
use figure::metric::us;
use machine::{NodeId, Ratio};
use protocols::detector::monitor::TICKS;
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;
use store_kit::cluster::NetworkModel as _;
use store_kit::cluster::param_groups::Network;

/// The number of nodes that SWIM asks to probe an unresponsive node.
pub const PROXIES: u8 = 3;

/// The yearly number of false suspicions below which a network without loss counts as having none.
/// Unbounded delays never give exactly zero.
const YEARLY_MIN: f64 = 0.01;
/// A probability that is too small to affect a yearly cost.
const NEGLIGIBLE: f64 = 1e-18;
/// The number of networks whose distributions are cached.
const CACHE_MAX: usize = 4;

/// The distributions of the sequences of messages on one network. Each is calculated on demand.
struct Transits {
    network: Network,
    replicas: u64,
    message: Transit,
    round_trip: OnceCell<Transit>,
    indirect_probe: OnceCell<Transit>,
    read: OnceCell<Transit>,
    certificate: OnceCell<Transit>,
}

impl Transits {
    fn of(params: &Params) -> Rc<Self> {
        thread_local! {
            /// A picture needs hundreds of rates, which differ only in their lifetime.
            static CACHE: RefCell<Vec<Rc<Transits>>> = const { RefCell::new(Vec::new()) };
        }
        let Params { network, replicas, .. } = params;
        CACHE.with_borrow_mut(|cache| {
            let known = cache.iter().find(|it| it.network == *network && it.replicas == *replicas);
            known.cloned().unwrap_or_else(|| {
                let delay = *network.network(2, 0).delay(NodeId(0), NodeId(1), 2);
                let transits = Rc::new(Self {
                    network: network.clone(),
                    replicas: *replicas,
                    message: Transit::of_message(delay, network.loss.as_f64()),
                    round_trip: OnceCell::new(),
                    indirect_probe: OnceCell::new(),
                    read: OnceCell::new(),
                    certificate: OnceCell::new(),
                });
                cache.insert(0, Rc::clone(&transits));
                cache.truncate(CACHE_MAX);
                transits
            })
        })
    }

    /// Returns the distribution for one renewal. In SWIM, that is a direct probe.
    fn renewal(&self, kind: EvidenceKind) -> &Transit {
        let round_trip = || self.round_trip.get_or_init(|| self.message.then(&self.message));
        let quorum = || round_trip().majority(self.replicas);
        match kind {
            EvidenceKind::All | EvidenceKind::Ring => &self.message,
            EvidenceKind::Lease | EvidenceKind::Swim => round_trip(),
            EvidenceKind::Reads => self.read.get_or_init(|| self.fresh_read(&quorum())),
            EvidenceKind::Certificate => {
                self.certificate.get_or_init(|| quorum().then(&self.message))
            }
        }
    }

    /// Estimates the distribution for a quorum read that finds the heartbeat which was sent at its
    /// start. It finds none if that heartbeat is lost or late at the reader and at each peer that
    /// answers. The estimate treats these events as independent.
    fn fresh_read(&self, quorum: &Transit) -> Transit {
        let answers = (self.replicas / 2) as f64;
        let peer_lacks = self.message.overtakes(&self.message);
        // One answer may come from the monitored node, which does not store its own heartbeat.
        let has_subject = answers / (self.replicas - 1) as f64;
        let all_lack =
            libm::pow(peer_lacks, answers - 1.0) * (has_subject + (1.0 - has_subject) * peer_lacks);
        quorum.with_loss(quorum.overtakes(&self.message) * all_lack)
    }

    /// Returns the probability that a SWIM probe fails both directly and through every proxy,
    /// given the time that each way has.
    fn probe_fails(&self, direct: f64, indirect: f64) -> f64 {
        let round_trip = self.renewal(EvidenceKind::Swim);
        let proxied = self.indirect_probe.get_or_init(|| round_trip.then(round_trip));
        let proxies = u64::from(PROXIES).min(self.replicas - 2);
        round_trip.misses(direct) * libm::pow(proxied.misses(indirect), proxies as f64)
    }
}

/// Returns the share of the time in which a live node is suspected because all renewals of the last
/// lifetime were lost. It is the same for every lifetime. A late renewal adds almost nothing to it.
pub fn outage_share(params: &Params, kind: EvidenceKind) -> f64 {
    if params.network.loss == Ratio::ZERO {
        return 0.0;
    }
    let transits = Transits::of(params);
    match kind {
        EvidenceKind::Swim => transits.probe_fails(f64::INFINITY, f64::INFINITY),
        kind => libm::pow(transits.renewal(kind).misses(f64::INFINITY), params.renewals as f64),
    }
}

/// Returns the [`outage_share`], if it is so high that the cost is no guide. Suspicions then start
/// to merge, so more loss gives fewer of them.
pub fn excessive_share(params: &Params) -> Option<f64> {
    let share = outage_share(params, params.kind);
    // A lease lapses after one loss fewer, so its lapses merge sooner.
    let limit = if params.kind == EvidenceKind::Lease { 1.0 / 4.0 } else { 1.0 / 3.0 };
    (share > limit).then_some(share)
}

/// Returns the false suspicions of one observer in a year, for the lifetime in `params`. A suspicion
/// counts once, however long it lasts, so a successful renewal must precede each.
pub fn per_year(params: &Params, kind: EvidenceKind) -> f64 {
    let transits = Transits::of(params);
    let (renewal, renewals) = (transits.renewal(kind), params.renewals as f64);
    let interval = us(match kind {
        EvidenceKind::Lease => cluster_config(params).server.tick_interval(),
        _ => params.lifetime / params.renewals,
    });
    let lifetime = interval * renewals;
    // Each expiry is measured from the start of the last successful renewal.
    let all_miss = |expiry| later_renewals_miss(renewal, interval, expiry);
    let expires_after =
        |timeout: f64| renewal.mean_until(f64::INFINITY, |at| all_miss(at + timeout));
    let probability = match kind {
        // A lease starts with its request, so the renewal that starts at its end is always late.
        EvidenceKind::Lease => (1.0 - renewal.misses(lifetime)) * all_miss(lifetime),
        // In SWIM, one failed probe raises a suspicion.
        EvidenceKind::Swim => {
            let fails =
                transits.probe_fails(interval, interval - us(runs::swim(params).probe_timeout));
            (1.0 - fails) * fails
        }
        _ if all_miss(renewal.floor() + lifetime) < NEGLIGIBLE => 0.0,
        EvidenceKind::Reads | EvidenceKind::Certificate => expires_after(lifetime),
        // A monitor notices a timeout only at its next clock tick. A heartbeat that is late by less
        // than the jitter can still precede that tick.
        EvidenceKind::All | EvidenceKind::Ring => {
            let tick = interval / TICKS as f64;
            let early = tick.min(2.0 * us(params.network.jitter.of(params.network.latency)));
            // Two-point Gaussian quadrature over the delay until that tick.
            let sum_over = |from: f64, to: f64| {
                let (middle, half) = (lifetime + f64::midpoint(from, to), (to - from) / 2.0);
                let offset = half / libm::sqrt(3.0);
                half * (expires_after(middle - offset) + expires_after(middle + offset))
            };
            (sum_over(0.0, early) + sum_over(early, tick)) / tick
        }
    };
    let count = probability * SECONDS_PER_YEAR * 1e6 / interval;
    if count < YEARLY_MIN && params.network.loss == Ratio::ZERO { 0.0 } else { count }
}

/// Returns the probability that no renewal after the one at time zero is complete by `expiry`.
fn later_renewals_miss(renewal: &Transit, interval: f64, expiry: f64) -> f64 {
    let (mut probability, mut remaining) = (1.0, expiry - interval);
    while remaining >= renewal.floor() && probability >= NEGLIGIBLE {
        probability *= renewal.misses(remaining);
        remaining -= interval;
    }
    probability
}
