//! The diagram's parameters.

use super::chain::{Chain, ServiceKind, ServiceSpec};
use super::notation::{self, NamedVector};
use i18n::tr;
use machine::Time;
use params::{TextParams, TextSpec, WithTexts, choice, ms, params, percent, secs};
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

/// The graph of services that the user builds, and an author's own vectors for the summary.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Texts {
    chain: Chain,
    pub(super) vectors: Vec<NamedVector>,
}

const VECTORS: TextSpec = TextSpec {
    id: "vectors",
    help: tr!(
        const "Your own guarantee vectors, which the summary shows in place of the run's services: \
         `Store:Global,Lx,SER,Fresh,Idem,Auth;Cache:Range,Causal,SI,BS(5s),Idem,Auth`. They do \
         not change the run."
    ),
};

impl TextParams for Texts {
    const ALL: &'static [TextSpec] = &[super::chain::SPEC, VECTORS];

    fn text(&self, index: usize) -> Option<String> {
        let text = if index == 0 { self.chain.to_link() } else { notation::to_link(&self.vectors) };
        (!text.is_empty()).then_some(text)
    }

    fn parse_text(&mut self, index: usize, text: &str) -> Result<(), String> {
        match index {
            0 => self.chain.set(text),
            _ => notation::parse(text).map(|vectors| self.vectors = vectors),
        }
    }
}

/// All parameters.
pub type Params = WithTexts<Settings, Texts>;

/// Returns the link's chain. The default is a store behind each cache whose lifetime is not zero.
pub fn chain(params: &Params) -> Chain {
    let mut chain = params.texts.chain.clone();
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
