//! Computes the guarantees of a graph of services from those of its parts.
//!
//! A [`Vector`] has one value per guarantee (an *axis*). On every axis, 0 is the weakest value. The
//! meet of the parts' vectors, which takes the weakest value on each axis, is an upper bound. Each
//! rule that lowers the result below this bound names the example that demonstrates the loss.

use super::chain::{Chain, ServiceKind};
use super::lattice::Axis::{
    self, Auth, Availability, Idempotence, Order, Recency, Scope, Visibility,
};
use super::lattice::{
    CAUSAL, FRESH, GLOBAL, LINEARIZABLE, RANGE, READ_ATOMIC, SEQUENTIAL, SERIALIZABLE, SNAPSHOT,
    TRANSACTION, Vector, within,
};
use super::params::{ConsistencyLevel, Params, WritePolicy};
use super::worst_case;
use diagram_kit::parts::text::attributes;
use i18n::tr;
use machine::{NodeId, Ratio, Time};
use protocols::store::client::Key;
use protocols::store::levels::{Level, Levels};
use protocols::store::services::{Flag, KEYS, Role, Service, Services};

/// The number of a client's consecutive operations whose reads form one read-only transaction.
pub const TRANSACTION_OPS: u32 = 2;

/// The graph of services that the parameters describe.
pub struct Graph {
    /// The graph in the form that links and edits use.
    pub(super) chain: Chain,
    /// The graph in the form that the simulator runs.
    pub(super) services: Services,
    /// Each service's kind, with the parameters filled in, and its own guarantee vector.
    pub(super) standalone: Vec<(ServiceKind, Vector)>,
    pub(super) keys: Key,
}

/// The guarantees of a service together with all the services that it calls.
#[derive(Clone, Copy, Debug)]
pub struct Composition {
    /// The join of the stores' vectors: the guarantees that composition can lose.
    pub offered: Vector,
    /// The upper bound: the meet of the services' vectors. For availability, parallel services
    /// count as one.
    pub upper_bound: Vector,
    /// The guarantees that remain after the composition rules are applied.
    pub vector: Vector,
    /// For each axis below the upper bound, the id of the example that demonstrates the loss.
    pub examples: [Option<&'static str>; 7],
}

impl Composition {
    /// Returns true if any store offers a guarantee.
    pub(super) fn offers(&self, axis: Axis) -> bool {
        self.offered[axis] > 0
    }

    /// Returns true if the result counts a guarantee. It counts all that a linearizable store offers,
    /// so that a store which promises less does not look better.
    pub(super) fn is_compared(&self, axis: Axis) -> bool {
        axis != Visibility || self.offers(axis)
    }

    /// Lists a vector's levels of the guarantees that the stores offer.
    pub(super) fn describe(&self, vector: Vector) -> String {
        let part = |axis: Axis| {
            let (name, level) = (axis.label(), axis.text(vector[axis]));
            tr!("guarantee and its level" => "{name} {level}")
        };
        let parts: Vec<_> = Axis::ALL.into_iter().filter(|it| self.offers(*it)).map(part).collect();
        attributes(&parts.iter().map(String::as_str).collect::<Vec<_>>())
    }

    /// Applies the rule for several stores. `forwards_tokens` is true if all forward session
    /// tokens.
    fn span_stores(&mut self, forwards_tokens: bool) {
        // Linearizability alone is local (Herlihy & Wing 1990, theorem 1 and sec. 3.3).
        if self.upper_bound[Order] < LINEARIZABLE {
            let example = match self.upper_bound[Order] {
                SEQUENTIAL => "sequential",
                CAUSAL => "causal",
                _ => "serializable",
            };
            if forwards_tokens && self.upper_bound[Order] >= CAUSAL {
                self.lower(&[Order], CAUSAL, example);
            } else if self.upper_bound[Visibility] == READ_ATOMIC {
                // A transaction that wrote to two stores could be seen in part. No client here
                // writes two keys at once, so this loss has no example.
                (self.vector[Scope], self.vector[Visibility]) = (0, 0);
            } else {
                self.lower(&[Order, Scope, Visibility], 0, example);
            }
        }
    }

    /// Applies the rules for idempotency keys and identities that are not passed on.
    fn drop_context(&mut self, flags: u8) {
        if flags & Flag::Rekey as u8 != 0 {
            // A retry with a new key is executed again, which may bring an overwritten value back.
            self.lower(&[Scope, Order, Visibility, Recency, Idempotence], 0, "retry");
        }
        if flags & Flag::Anonymous as u8 != 0 {
            self.lower(&[Auth], 0, "identity");
        }
    }

    /// Weakens each of `axes` to at most `to`, and records `example` for those that change.
    fn lower(&mut self, axes: &[Axis], to: u32, example: &'static str) {
        for &axis in axes {
            if to < self.vector[axis] {
                (self.vector[axis], self.examples[axis as usize]) = (to, Some(example));
            }
        }
    }
}

/// Returns a store's read level, and the scope, order, visibility and recency that it offers.
fn store_guarantees(kind: ServiceKind, age: Time) -> (Level, [u32; 4]) {
    // A snapshot spans one transaction, and each operation has `KEYS` idempotency keys.
    let snapshots = Level::Snapshot((TRANSACTION_OPS * KEYS) as u8);
    match kind {
        ServiceKind::Linearizable => (Level::ReadIndex, [GLOBAL, LINEARIZABLE, 0, FRESH]),
        ServiceKind::Serializable => (snapshots, [TRANSACTION, 0, SERIALIZABLE, 0]),
        ServiceKind::Snapshot => (snapshots, [TRANSACTION, 0, SNAPSHOT, 0]),
        ServiceKind::ReadAtomic => (snapshots, [TRANSACTION, 0, READ_ATOMIC, 0]),
        // One log and a session's position in it give sequential consistency (Hunt et al. 2010,
        // ZooKeeper).
        ServiceKind::Sequential => (Level::Causal, [RANGE, SEQUENTIAL, 0, 0]),
        ServiceKind::Causal => (Level::Causal, [RANGE, CAUSAL, 0, 0]),
        ServiceKind::Bounded => (Level::Bounded { age, refuses: false }, [0, 0, 0, within(age)]),
        _ => (Level::Eventual, [0; 4]),
    }
}

/// Returns the scope, order, visibility and recency that a cache preserves.
fn cache_guarantees(service: &Service, lifetime: Time) -> [u32; 4] {
    match lifetime {
        _ if service.has(Flag::Fallback) => [0; 4],
        Time::ZERO => TRANSPARENT,
        _ if service.has(Flag::Token) => [RANGE, SEQUENTIAL, 0, within(lifetime)],
        _ => [0, 0, 0, within(lifetime)],
    }
}

/// The scope, order, visibility and recency of a service that weakens none of them.
const TRANSPARENT: [u32; 4] = [GLOBAL, LINEARIZABLE, SERIALIZABLE, FRESH];

impl Graph {
    /// Fills the parameters into the chain. The stores' first leaders rotate over the replicas.
    #[must_use]
    pub fn of(params: &Params) -> Self {
        let (settings, chain) = (&params.values, super::params::chain(params));
        let (mut graph, mut stores, mut standalone) = (Vec::new(), Vec::new(), Vec::new());
        for spec in &chain.0 {
            let (kind, default_age) = match (spec.kind, settings.consistency) {
                (ServiceKind::Cache, _) => (ServiceKind::Cache, settings.cache_lifetime),
                (ServiceKind::Behind, _) => (ServiceKind::Cache, settings.second_cache_lifetime),
                (ServiceKind::Store, ConsistencyLevel::Strong) => {
                    (ServiceKind::Linearizable, Time::ZERO)
                }
                (ServiceKind::Store, ConsistencyLevel::Causal) => (ServiceKind::Causal, Time::ZERO),
                (ServiceKind::Store, ConsistencyLevel::Eventual) => {
                    (ServiceKind::Eventual, Time::ZERO)
                }
                (kind, _) => (kind, Time::s(1)),
            };
            // The lifetime of a cache, or the staleness bound of a store.
            let age = spec.age.unwrap_or(default_age);
            let calls = spec.calls.clone();
            // The role is a placeholder, which is replaced below.
            let mut service = Service {
                role: Role::Gateway,
                calls,
                up: spec.availability,
                flags: spec.flags,
                expiry: spec.expiry,
                is_read_atomic: kind == ServiceKind::ReadAtomic,
            };
            let (role, [scope, order, visibility, recency]) = match kind {
                ServiceKind::Gateway => (Role::Gateway, TRANSPARENT),
                ServiceKind::Router => (Role::Router, TRANSPARENT),
                ServiceKind::Cache => (Role::Cache(age), cache_guarantees(&service, age)),
                _ => {
                    let (level, promised) = store_guarantees(kind, age);
                    let index = stores.len() as u8;
                    let levels =
                        Levels::new(settings.replicas as u8, settings.network.latency * 2, level);
                    stores
                        .push(Levels { leader: NodeId(index % settings.replicas as u8), ..levels });
                    (Role::Store(index), promised)
                }
            };
            service.role = role;
            graph.push(service);
            // By itself, every service offers these two. Only `drop_context` removes them.
            let (idempotence, auth) = (1, 1);
            let availability = spec.availability.as_ppm();
            let vector =
                Vector([scope, order, visibility, recency, idempotence, auth, availability]);
            standalone.push((kind, vector));
        }
        let writes_through = settings.writes == WritePolicy::Through;
        let mut services = Services { graph, stores, writes_through, direct_callers: Vec::new() };
        if worst_case::is_on(settings) {
            services.direct_callers =
                worst_case::direct_callers(&services, settings.replicas as u8);
        }
        Self { chain, services, standalone, keys: settings.clients.keys as Key }
    }

    pub(super) fn service(&self, index: u8) -> &Service {
        &self.services.graph[usize::from(index)]
    }

    /// Composes a service with all that it calls. Clients call service 0.
    #[must_use]
    pub fn compose(&self, root: u8) -> Composition {
        let (mut offered, mut upper_bound) = (Vector::default(), Vector::TOP);
        let mut flags = 0;
        let mut store_count = 0;
        let mut forwards_tokens = true;
        // Bit sets of the services that can fail, and of those without which a key is still served.
        let (mut fallible, mut redundant) = (0, 0);
        for index in self.chain.reachable_from(root) {
            let service = self.service(index);
            let (kind, mut vector) = self.standalone[usize::from(index)];
            if kind.is_store() {
                offered = offered.join(vector);
                store_count += 1;
                forwards_tokens &= service.has(Flag::Token);
            }
            if self.served_keys(root, 1 << index) > 0 {
                // Redundant services limit the availability only as a group, after this loop.
                vector[Availability] = Ratio::ONE.as_ppm();
                redundant |= 1 << index;
            }
            upper_bound = upper_bound.meet(vector);
            flags |= service.flags;
            fallible |= u16::from(service.up < Ratio::ONE) << index;
        }
        upper_bound[Availability] =
            upper_bound[Availability].min(self.availability(root, fallible & redundant));
        let mut composition =
            Composition { offered, upper_bound, vector: upper_bound, examples: [None; 7] };
        composition.lower(&[Recency], self.recency(root), "ages");
        composition.lower(&[Availability], self.availability(root, fallible), "series");
        // Two stores that hold the same key can disagree.
        if (0..self.keys).any(|key| self.reachable_stores(root, key, 0).count_ones() > 1) {
            composition.lower(&[Scope, Order, Visibility, Recency], 0, "dual");
        }
        if store_count > 1 {
            composition.span_stores(forwards_tokens);
        }
        composition.drop_context(flags);
        composition
    }

    /// Adds staleness along the worst path. A recency is [`FRESH`] minus the staleness.
    pub(super) fn recency(&self, index: u8) -> u32 {
        let callees = self.service(index).calls.iter().map(|callee| self.recency(*callee));
        let (_, vector) = self.standalone[usize::from(index)];
        let own_staleness = FRESH - vector[Recency];
        callees.fold(FRESH, u32::min).saturating_sub(own_staleness)
    }

    /// Returns the stores that a call for `key` reaches while the services in `down` are
    /// unavailable. Both are bit sets of service indices.
    pub(super) fn reachable_stores(&self, index: u8, key: Key, down: u16) -> u16 {
        match self.service(index).callees(key) {
            _ if down >> index & 1 == 1 => 0,
            // Only a store has no callees.
            [] => 1 << index,
            callees => callees
                .iter()
                .fold(0, |all, callee| all | self.reachable_stores(*callee, key, down)),
        }
    }

    /// Counts the keys that reach a store while the services in `down` are unavailable.
    fn served_keys(&self, root: u8, down: u16) -> usize {
        (0..self.keys).filter(|key| self.reachable_stores(root, *key, down) != 0).count()
    }

    /// Returns the probability, in parts per million, that a request which no cache answers reaches
    /// a store. Summing over all sets of failures gives the product for services in series, and
    /// counts a service that parallel paths share only once.
    fn availability(&self, root: u8, fallible: u16) -> u32 {
        let mut sum = 0.0;
        let subsets_of_fallible = (0..=fallible).filter(|down| down & !fallible == 0);
        for down in subsets_of_fallible {
            let mut probability = self.served_keys(root, down) as f64 / f64::from(self.keys);
            for index in (0..16).filter(|index| fallible >> index & 1 == 1) {
                let up = self.service(index).up.as_f64();
                probability *= if down >> index & 1 == 1 { 1.0 - up } else { up };
            }
            sum += probability;
        }
        // A chain that can fail is never rounded up to 100%.
        let can_fail = sum < 1.0 - 1e-12;
        let rounded_ppm = (sum * 1e6 + 0.5) as u32;
        rounded_ppm.min(Ratio::ONE.as_ppm() - u32::from(can_fail))
    }
}
