//! The diagram's parameters.

use super::chain::{Chain, ServiceKind, ServiceSpec};
use crate::kit::cluster::param_groups::{Clients, Faults, Network};
use machine::Time;
use params::{WithTexts, choice, ms, params, percent, secs};

choice! {
    /// What the store promises to whoever asks it.
    pub enum ConsistencyLevel {
        /// The newest value. [Herlihy & Wing 1990]
        Strong "strong" => "linearizable",
        /// No effect without its causes. [Ahamad 1995]
        Causal "causal" => "causal",
        /// The same value everywhere, some day. [Terry 1995]
        Eventual "eventual" => "eventual",
    }
}

choice! {
    /// How writes pass the caches.
    pub enum WritePolicy {
        /// Past them: they keep what they have.
        Around "around" => "around the caches",
        /// Through those of the same replica, which take them in.
        Through "through" => "through the caches",
    }
}

params! {
    /// The numbers beside the chain of services.
    pub struct Settings {
        /// What a store promises, unless the chain gives it a level of its own.
        "store" promise: Choice(ConsistencyLevel) = ConsistencyLevel::Strong, label "the store is";
        /// How long a cache keeps an entry, unless the chain gives it a lifetime of its own; 0 is no cache.
        "cache" first: Duration = ms(500), in 0..=secs(5), link secs(60), label "cache keeps";
        /// The same of a second cache behind it; 0 is none. An edited chain has it only if it had it before.
        "behind" second: Duration = 0, in 0..=secs(5), link secs(60), label "one behind it keeps";
        /// How writes pass the caches.
        "writes" writes: Choice(WritePolicy) = WritePolicy::Around, label "writes go";
        /// Replicas, each of which runs every service.
        "n" replicas: Count("replicas") = 3, in 2..=7, link 20, label "replicas";
        /// How messages travel.
        network: Group(Network);
        /// What goes wrong.
        faults: Group(Faults) { "part" = 0; };
        /// Who asks, and how often.
        clients: Group(Clients) { "reads" = percent(70); };
        /// The length of the run.
        "len" length: Duration = secs(4), in secs(1)..=secs(20), link secs(600), log, label "run length", group "Run";
        /// The number that all chance in the run is drawn from.
        "seed" seed: Seed = 7, label "seed", group "Run";
    }
}

/// The settings together with the graph of services that the user builds.
pub type Params = WithTexts<Settings, Chain>;

/// The link's chain, or else a store behind those of the two caches that have a lifetime.
pub fn chain(params: &Params) -> Chain {
    let mut chain = params.told.clone();
    if chain.0.is_empty() {
        for (kind, life) in
            [(ServiceKind::Cache, params.set.first), (ServiceKind::Behind, params.set.second)]
        {
            if life > Time::ZERO {
                chain.add(ServiceSpec::new(kind, &[chain.0.len() as u8 + 1]));
            }
        }
        chain.add(ServiceSpec::new(ServiceKind::Store, &[]));
    }
    chain
}
