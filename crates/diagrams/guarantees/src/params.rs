//! The diagram's parameters.

use super::chain::{Chain, ServiceKind, ServiceSpec};
use machine::Time;
use params::{WithTexts, choice, ms, params, percent, secs};
use store_kit::cluster::param_groups::{Clients, Faults, Network};

choice! {
    /// The consistency level of a store.
    pub enum ConsistencyLevel {
        /// Every read returns the latest value. [Herlihy & Wing 1990]
        Strong "strong" => "linearizable",
        /// No client sees an effect before its causes. [Ahamad 1995]
        Causal "causal" => "causal",
        /// The replicas converge if writes stop. [Terry 1995]
        Eventual "eventual" => "eventual",
    }
}

choice! {
    /// The effect of a write on the caches.
    pub enum WritePolicy {
        /// Writes bypass the caches, which keep their old entries.
        Around "around" => "write-around",
        /// A write updates the caches of the replica that receives it.
        Through "through" => "write-through",
    }
}

params! {
    /// The parameters other than the chain of services.
    pub struct Settings {
        /// The consistency level of each store that has no level of its own in the chain.
        "store" consistency: Choice(ConsistencyLevel) = ConsistencyLevel::Strong,
            label "store consistency";
        /// The time for which a cache keeps an entry (its TTL), unless the chain sets another.
        /// 0 turns the cache off.
        "cache" cache_lifetime: Duration = ms(500), in 0..=secs(5), link secs(60), label "cache lifetime";
        /// The lifetime of a second cache behind the first, or 0 for none. It affects an edited
        /// chain only if that chain already has the second cache.
        "behind" second_cache_lifetime: Duration = 0, in 0..=secs(5), link secs(60), label "cache 2 lifetime", advanced;
        /// The effect of a write on the caches.
        "writes" writes: Choice(WritePolicy) = WritePolicy::Around, label "cache write policy", advanced;
        /// The number of replicas. Each replica runs every service.
        "n" replicas: Count("replicas") = 3, in 2..=7, link 20, label "replicas";
        /// The network.
        network: Group(Network) { "loss-from", hide; };
        /// The faults.
        faults: Group(Faults) { "part" = 0; };
        /// The clients and their workload.
        clients: Group(Clients) { "reads" = percent(70); };
        /// The clients make the requests that keep an old value in the caches for longest. Each
        /// inner cache gets a client of its own, which calls it directly.
        "worst-case" has_worst_case: Switch = false, label "worst case for the caches", when ("pace", "manual"), group "Run", advanced;
        /// The length of the run.
        "len" length: Duration = secs(4), in secs(1)..=secs(20), link secs(600), log,
            label "run length", group "Run";
        /// The seed of all random choices in the run.
        "seed" seed: Seed = 7, label "seed", group "Run", advanced;
    }
}

/// The settings together with the graph of services that the user builds.
pub type Params = WithTexts<Settings, Chain>;

/// Returns the link's chain. The default is a store behind each cache whose lifetime is not zero.
pub fn chain(params: &Params) -> Chain {
    let mut chain = params.texts.clone();
    if chain.0.is_empty() {
        for (kind, lifetime) in [
            (ServiceKind::Cache, params.values.cache_lifetime),
            (ServiceKind::Behind, params.values.second_cache_lifetime),
        ] {
            if lifetime > Time::ZERO {
                chain.add(ServiceSpec::new(kind, &[chain.0.len() as u8 + 1]));
            }
        }
        chain.add(ServiceSpec::new(ServiceKind::Store, &[]));
    }
    chain
}
