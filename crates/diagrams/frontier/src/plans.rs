//! Enumerates the designs. Each is a store configuration with replicas in particular regions.

use super::params::Params;
use super::store::StoreKind;
use diagram_kit::parts::text::{attributes, series};
use geo::Matrix;
use i18n::{tr, translate};
use store_kit::geography::Sites;

/// The definition of one design: a store configuration and the placement of its replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The store configuration.
    pub store: StoreKind,
    /// The region of each replica, as an index into the [`Matrix`]. The leader's comes first, if
    /// there is one. The rest are sorted, so that equal designs compare equal.
    pub regions: Vec<usize>,
}

/// A design that is modelled on a real system. Its results are simulated, not published.
pub struct Product {
    /// The message key of the system's name.
    pub name: &'static str,
    /// The message key of the publication that describes the system.
    pub source: &'static str,
    /// The store that waits for similar messages.
    pub store: StoreKind,
    /// The number of replicas.
    pub replicas: usize,
    /// True if the system's quorums differ from the store's, so that only the times are comparable.
    /// Such a model does not compete with the user's design.
    pub models_only_times: bool,
}

impl Product {
    /// Returns the system's name with its source: `Spanner (Corbett 2012)`.
    pub fn citation(&self) -> String {
        tr!("{name} ({source})", name = translate(self.name), source = translate(self.source))
    }
}

const fn product(
    name: &'static str,
    source: &'static str,
    store: StoreKind,
    replicas: usize,
) -> Product {
    Product { name, source, store, replicas, models_only_times: false }
}

/// The designs that are modelled on real systems. Their order determines the designs' numbers.
///
/// Spanner's F1 had five replicas (Corbett et al. 2012, sec. 5.4). CockroachDB has three by default,
/// as does Dynamo (DeCandia et al. 2007, sec. 6). FoundationDB has no lease: before it issues a read
/// version, it checks that its transaction logs are still live.
pub static PRODUCTS: [Product; 5] = [
    product(tr!(const "Spanner"), tr!(const "Corbett 2012"), StoreKind::Lease, 5),
    product(tr!(const "CockroachDB"), tr!(const "Taft 2020"), StoreKind::Lease, 3),
    product(tr!(const "Flexible Paxos"), tr!(const "Howard 2016"), StoreKind::Flexible, 5),
    product(tr!(const "Dynamo"), tr!(const "DeCandia 2007"), StoreKind::Sloppy, 3),
    Product {
        models_only_times: true,
        ..product(tr!(const "FoundationDB"), tr!(const "Zhou 2021"), StoreKind::Log, 3)
    },
];

/// The stores that are tried with every placement of three replicas.
const THREE_REPLICA_STORES: [StoreKind; 7] = [
    StoreKind::Lease,
    StoreKind::Follower,
    StoreKind::Leader,
    StoreKind::Strict,
    StoreKind::One,
    StoreKind::Register,
    StoreKind::EPaxos,
];
/// The stores that are tried with the [typical placements](five_replica_placements) of five.
const FIVE_REPLICA_STORES: [StoreKind; 4] =
    [StoreKind::Lease, StoreKind::Flexible, StoreKind::Follower, StoreKind::EPaxos];

impl Plan {
    /// Creates a plan with replicas in `regions`. The first is the leader's, if the store has one.
    fn new(store: StoreKind, mut regions: Vec<usize>) -> Self {
        let first_follower = usize::from(store.has_leader());
        machine::sort(&mut regions[first_follower..]);
        Self { store, regions }
    }

    /// Returns the link query that makes this plan the user's design.
    pub fn query(&self, matrix: &Matrix) -> String {
        let ids: Vec<&str> =
            self.regions.iter().map(|region| matrix.regions()[*region].id.as_str()).collect();
        format!("store={}&in={}&lead={}", self.store.id(), ids.join("."), ids[0])
    }

    /// Describes the store and its regions, starting with the leader's.
    pub fn description(&self, matrix: &Matrix) -> String {
        let names = self.regions.iter().map(|region| matrix.regions()[*region].label());
        let regions = attributes(&names.collect::<Vec<_>>());
        tr!("{store}; {regions}", store = self.store.label())
    }

    /// Names the regions of the replicas: `Virginia (leader), Dublin and Singapore`.
    pub fn placement(&self, matrix: &Matrix) -> String {
        let mut names: Vec<String> = self
            .regions
            .iter()
            .map(|region| matrix.regions()[*region].label().to_owned())
            .collect();
        if self.store.has_leader() {
            names[0] = tr!("{region} (leader)", region = names[0]);
        }
        series(names)
    }

    /// Counts the changes from the design `from` to this one: replicas that are moved, added or
    /// removed, a different store, and a different leader if no replica has changed.
    pub fn changes(&self, from: &Self) -> usize {
        let added = self.regions.iter().filter(|region| !from.regions.contains(region)).count();
        let removed = from.regions.iter().filter(|region| !self.regions.contains(region)).count();
        let moved = added.max(removed);
        let has_new_leader =
            self.store.has_leader() && self.regions.first() != from.regions.first();
        moved + usize::from(has_new_leader && moved == 0) + usize::from(self.store != from.store)
    }
}

/// Returns the user's design.
pub fn user_design(params: &Params) -> Plan {
    let sites = params.texts.sites();
    let mut regions = sites.servers.clone();
    // The leader's region comes first, and the plan sorts the others.
    regions.swap(0, sites.leader);
    Plan::new(params.values.store, regions)
}

/// Returns the designs modelled on real products. They use the regions of the user's design, and
/// remove or add replicas so that those nearest to its leader are used.
pub fn products(sites: &Sites) -> [Plan; PRODUCTS.len()] {
    let leader = sites.servers[sites.leader];
    let is_taken = |region: &usize| sites.servers.contains(region);
    let others: Vec<usize> =
        (0..sites.matrix.regions().len()).filter(|region| *region != leader).collect();
    let (taken, free): (Vec<usize>, Vec<usize>) =
        sites.matrix.nearest(leader, &others).into_iter().partition(is_taken);
    PRODUCTS.each_ref().map(|&Product { store, replicas, .. }| {
        let regions = taken.iter().chain(&free).copied();
        let regions = [leader].into_iter().chain(regions).take(replicas);
        Plan::new(store, regions.collect())
    })
}

/// Returns every design that is tried over these regions. Consecutive designs differ widely, so
/// that the first few measurements already show where the frontier is.
pub fn candidates(matrix: &Matrix) -> Vec<Plan> {
    let mut plans = Vec::new();
    for leader in 0..matrix.regions().len() {
        let others: Vec<usize> =
            (0..matrix.regions().len()).filter(|region| *region != leader).collect();
        for (index, second) in others.iter().enumerate() {
            for third in &others[index + 1..] {
                // Without a leader, the order of the regions does not matter, so only the
                // ascending order is kept.
                let stores = THREE_REPLICA_STORES
                    .iter()
                    .filter(|store| store.has_leader() || leader < *second);
                plans.extend(stores.map(|store| Plan::new(*store, vec![leader, *second, *third])));
            }
        }
        for placement in five_replica_placements(matrix, leader, &others) {
            // Tolerating one Byzantine replica takes four replicas.
            let byzantine = Plan::new(StoreKind::Signed, placement[..4].to_vec());
            for plan in [byzantine]
                .into_iter()
                .chain(FIVE_REPLICA_STORES.map(|store| Plan::new(store, placement.clone())))
            {
                // Without a leader, different leaders can give the same design.
                if plan.store.has_leader() || !plans.contains(&plan) {
                    plans.push(plan);
                }
            }
        }
    }
    // Shuffles the plans: a step that is coprime with the count visits each plan once. The step is
    // about 5/13 of the list, so consecutive plans come from distant parts of it.
    let count = plans.len();
    let step = (count * 5 / 13..).find(|step| gcd(*step, count) == 1).unwrap_or(1);
    (0..count).map(|index| plans[index * step % count].clone()).collect()
}

/// Returns typical placements of five replicas: the leader, two replicas near it, and two that are
/// near each other elsewhere.
fn five_replica_placements(matrix: &Matrix, leader: usize, others: &[usize]) -> Vec<Vec<usize>> {
    let near = matrix.nearest(leader, others);
    let Some((near, rest)) = near.split_at_checked(2) else { return Vec::new() };
    let mut placements: Vec<Vec<usize>> = Vec::new();
    for first in rest {
        let remaining: Vec<usize> = rest.iter().copied().filter(|region| region != first).collect();
        let Some(second) = matrix.nearest(*first, &remaining).first().copied() else { continue };
        let placement = vec![leader, near[0], near[1], *first.min(&second), *first.max(&second)];
        if !placements.contains(&placement) {
            placements.push(placement);
        }
    }
    placements
}

fn gcd(a: usize, b: usize) -> usize {
    if b == 0 { a } else { gcd(b, a % b) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use geo::Topology;

    #[test]
    fn candidates_are_unique_and_interleaved() {
        let plans = candidates(&Topology::Planet.matrix());
        let (epaxos, others): (Vec<_>, Vec<_>) =
            plans.iter().partition(|plan| plan.store == StoreKind::EPaxos);
        assert!((1_900..2_300).contains(&others.len()), "{}", others.len());
        let with_three = epaxos.iter().filter(|plan| plan.regions.len() == 3);
        assert_eq!(with_three.count(), 11 * 10 * 9 / 6, "every three of the eleven regions");
        let mut keys: Vec<String> = plans.iter().map(|plan| format!("{plan:?}")).collect();
        keys.sort();
        keys.dedup();
        assert_eq!(keys.len(), plans.len());
        for store in FIVE_REPLICA_STORES {
            let matches = |plan: &&Plan| plan.store == store && plan.regions.len() == 5;
            assert!(plans[..100].iter().any(|plan| matches(&plan)), "{store:?} comes early");
        }
        assert!(candidates(&Topology::Continent.matrix()).len() > 1, "three regions are enough");
    }

    #[test]
    fn product_designs_include_the_users_regions() {
        let params = Params::default();
        let plans = products(params.texts.sites());
        let user_regions = &params.texts.sites().servers;
        for (Product { name, replicas, .. }, plan) in PRODUCTS.iter().zip(&plans) {
            assert_eq!(plan.regions.len(), *replicas, "{name}");
            assert!(user_regions.iter().all(|region| plan.regions.contains(region)), "{name}");
        }
        assert_eq!(plans[1], user_design(&params), "three replicas with a lease");
        assert_eq!(plans[0].changes(&plans[1]), 2, "two more replicas");
        assert_eq!(plans[0].changes(&plans[2]), 1, "another quorum");
    }
}
