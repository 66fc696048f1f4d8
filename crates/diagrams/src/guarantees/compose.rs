//! Computes the guarantees of a graph of services from those of its parts.
//!
//! The meet of the parts' vectors is an upper bound. Each rule that lowers the result below this
//! bound names the example that demonstrates the loss.

use super::chain::{Chain, ServiceKind};
use super::lattice::Axis::{
    self, Auth, Availability, Idempotence, Order, Recency, Scope, Visibility,
};
use super::lattice::{
    CAUSAL, FRESH, GLOBAL, LINEARIZABLE, RANGE, SEQUENTIAL, TRANSACTION, Vector, within,
};
use super::params::{ConsistencyLevel, Params, WritePolicy};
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
    pub(super) own: Vec<(ServiceKind, Vector)>,
    pub(super) keys: Key,
}

/// The guarantees of a service together with all the services that it calls.
#[derive(Clone, Copy, Debug)]
pub struct Composition {
    /// The join of the stores' vectors: the guarantees that composition can lose.
    pub offered: Vector,
    /// The upper bound: the meet of the services' vectors. For availability, parallel services
    /// count as one.
    pub ceiling: Vector,
    /// The guarantees that remain after the composition rules are applied.
    pub vector: Vector,
    /// For each axis below the upper bound, the id of the preset with the counterexample.
    pub examples: [Option<&'static str>; 7],
}

impl Composition {
    /// Applies the rule for several stores, which may all forward tokens.
    fn span_stores(&mut self, forwarded: bool) {
        // Linearizability alone is local (Herlihy & Wing 1990, theorem 1 and sec. 3.3).
        if self.ceiling[Order] < LINEARIZABLE {
            let example = ["serializable", "causal", "sequential"][self.ceiling[Order] as usize];
            let keeps = forwarded && self.ceiling[Order] >= CAUSAL;
            self.lower(&[Order], if keeps { CAUSAL } else { 0 }, example);
            self.lower(if keeps { &[] } else { &[Scope, Visibility] }, 0, example);
        }
    }

    /// Applies the rules for keys and identities that are not passed on.
    fn drop_context(&mut self, flags: u8) {
        if flags & Flag::Rekey as u8 != 0 {
            // The second execution may bring an overwritten value back.
            self.lower(&[Scope, Order, Visibility, Recency, Idempotence], 0, "retry");
        }
        if flags & Flag::Anonymous as u8 != 0 {
            self.lower(&[Auth], 0, "identity");
        }
    }

    fn lower(&mut self, axes: &[Axis], to: u32, example: &'static str) {
        for &axis in axes {
            if to < self.vector[axis] {
                (self.vector[axis], self.examples[axis as usize]) = (to, Some(example));
            }
        }
    }
}

/// How a store runs, and its scope, order, visibility and recency.
fn store(kind: ServiceKind, age: Time) -> (Level, [u32; 4]) {
    match kind {
        ServiceKind::Linearizable => (Level::ReadIndex, [GLOBAL, LINEARIZABLE, 0, FRESH]),
        ServiceKind::Serializable => {
            (Level::Snapshot((TRANSACTION_OPS * KEYS) as u8), [TRANSACTION, 0, 1, 0])
        }
        // One log and a session's position in it give sequential consistency (Hunt et al. 2010,
        // ZooKeeper).
        ServiceKind::Sequential => (Level::Causal, [RANGE, SEQUENTIAL, 0, 0]),
        ServiceKind::Causal => (Level::Causal, [RANGE, CAUSAL, 0, 0]),
        ServiceKind::Bounded => (Level::Bounded { age, refuses: false }, [0, 0, 0, within(age)]),
        _ => (Level::Eventual, [0; 4]),
    }
}

/// The scope, order, visibility and recency that a cache lets through.
fn cache(service: &Service, life: Time) -> [u32; 4] {
    match life {
        _ if service.has(Flag::Fallback) => [0; 4],
        Time::ZERO => TRANSPARENT,
        _ if service.has(Flag::Token) => [RANGE, SEQUENTIAL, 0, within(life)],
        _ => [0, 0, 0, within(life)],
    }
}

const TRANSPARENT: [u32; 4] = [GLOBAL, LINEARIZABLE, 1, FRESH];

impl Graph {
    /// Fills the parameters into the chain. Stores take turns in where their first leader is.
    #[must_use]
    pub fn of(params: &Params) -> Self {
        let (set, chain) = (&params.set, super::params::chain(params));
        let (mut graph, mut stores, mut own) = (Vec::new(), Vec::new(), Vec::new());
        for part in &chain.0 {
            let (kind, age) = match (part.kind, set.promise) {
                (ServiceKind::Cache, _) => (ServiceKind::Cache, set.first),
                (ServiceKind::Behind, _) => (ServiceKind::Cache, set.second),
                (ServiceKind::Store, ConsistencyLevel::Strong) => {
                    (ServiceKind::Linearizable, Time::ZERO)
                }
                (ServiceKind::Store, ConsistencyLevel::Causal) => (ServiceKind::Causal, Time::ZERO),
                (ServiceKind::Store, ConsistencyLevel::Eventual) => {
                    (ServiceKind::Eventual, Time::ZERO)
                }
                (kind, _) => (kind, Time::s(1)),
            };
            let (age, calls) = (part.age.unwrap_or(age), part.calls.clone());
            let mut service =
                Service { role: Role::Gateway, calls, up: part.up, flags: part.flags };
            let (role, [scope, order, visibility, recency]) = match kind {
                ServiceKind::Gateway => (Role::Gateway, TRANSPARENT),
                ServiceKind::Router => (Role::Router, TRANSPARENT),
                ServiceKind::Cache => (Role::Cache(age), cache(&service, age)),
                _ => {
                    let ((level, promised), index) = (store(kind, age), stores.len() as u8);
                    let levels = Levels::new(set.replicas as u8, set.network.latency * 2, level);
                    stores.push(Levels { leader: NodeId(index % set.replicas as u8), ..levels });
                    (Role::Store(index), promised)
                }
            };
            service.role = role;
            graph.push(service);
            own.push((kind, Vector([scope, order, visibility, recency, 1, 1, part.up.as_ppm()])));
        }
        let services =
            Services { graph, stores, writes_through: set.writes == WritePolicy::Through };
        Self { chain, services, own, keys: set.clients.keys as Key }
    }

    pub(super) fn service(&self, at: u8) -> &Service {
        &self.services.graph[usize::from(at)]
    }

    /// Composes a service with all that it calls. Clients call service 0.
    #[must_use]
    pub fn compose(&self, top: u8) -> Composition {
        let (mut offered, mut ceiling) = (Vector::default(), Vector::TOP);
        let (mut flags, mut stores, mut forwarded, mut fallible) = (0, 0, true, 0);
        let mut redundant = 0;
        for at in self.chain.below(top) {
            let (service, (kind, mut own)) = (self.service(at), self.own[usize::from(at)]);
            if kind.is_store() {
                (offered, stores) = (offered.join(own), stores + 1);
                forwarded &= service.has(Flag::Token);
            }
            if self.served(top, 1 << at) > 0 {
                (own[Availability], redundant) = (Ratio::ONE.as_ppm(), redundant | 1 << at);
            }
            ceiling = ceiling.meet(own);
            flags |= service.flags;
            fallible |= u16::from(service.up < Ratio::ONE) << at;
        }
        ceiling[Availability] =
            ceiling[Availability].min(self.availability(top, fallible & redundant));
        let mut whole = Composition { offered, ceiling, vector: ceiling, examples: [None; 7] };
        whole.lower(&[Recency], self.recency(top), "ages");
        whole.lower(&[Availability], self.availability(top, fallible), "series");
        if (0..self.keys).any(|key| self.stores(top, key, 0).count_ones() > 1) {
            whole.lower(&[Scope, Order, Visibility, Recency], 0, "dual");
        }
        if stores > 1 {
            whole.span_stores(forwarded);
        }
        whole.drop_context(flags);
        whole
    }

    /// Adds staleness along the worst path.
    fn recency(&self, at: u8) -> u32 {
        let below = self.service(at).calls.iter().map(|callee| self.recency(*callee));
        below.fold(FRESH, u32::min).saturating_sub(FRESH - self.own[usize::from(at)].1[Recency])
    }

    /// The stores that a call for a key reaches while some services are down; both as bits.
    pub(super) fn stores(&self, at: u8, key: Key, down: u16) -> u16 {
        match self.service(at).callees(key) {
            _ if down >> at & 1 == 1 => 0,
            [] => 1 << at,
            callees => callees.iter().fold(0, |all, callee| all | self.stores(*callee, key, down)),
        }
    }

    /// How many keys reach a store while some services are down.
    fn served(&self, top: u8, down: u16) -> usize {
        (0..self.keys).filter(|key| self.stores(top, *key, down) != 0).count()
    }

    /// The chance that a request which no cache answers reaches a store. Summing over all sets of
    /// failures gives the product in series, and counts a service that parallel paths share only
    /// once.
    fn availability(&self, top: u8, fallible: u16) -> u32 {
        let mut sum = 0.0;
        for down in (0..=fallible).filter(|down| down & !fallible == 0) {
            let mut chance = self.served(top, down) as f64 / f64::from(self.keys);
            for at in (0..16).filter(|at| fallible >> at & 1 == 1) {
                let up = self.service(at).up.as_f64();
                chance *= if down >> at & 1 == 1 { 1.0 - up } else { up };
            }
            sum += chance;
        }
        // What can fail is never rounded up to 100%.
        ((sum * 1e6 + 0.5) as u32).min(Ratio::ONE.as_ppm() - u32::from(sum < 1.0 - 1e-12))
    }
}
