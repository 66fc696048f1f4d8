//! Reads the settings and the values of the services, for the pictures that show them.
//!
//! Every replica runs all services, so a service has one value per replica.

use super::chain::{AVAILABILITY_SPEC, ServiceKind};
use super::compose::{Composition, Graph};
use super::lattice::Axis;
use super::target::ChainTarget;
use diagram_kit::parts::text;
use i18n::tr;
use machine::{NodeId, Ratio, Time};
use protocols::store::client::{Key, Value};
use protocols::store::services::{Flag, Role, Services, State};
use scene::{Hit, Rect};
use sim::World;
use store_kit::cluster::{self, Cluster, Run};

/// Returns the name of a store's consistency level, if that level has no staleness bound.
fn level_label(kind: ServiceKind) -> Option<&'static str> {
    Some(match kind {
        ServiceKind::Linearizable => tr!("linearizable"),
        ServiceKind::Serializable => tr!("serializable"),
        ServiceKind::Snapshot => tr!("snapshot"),
        ServiceKind::ReadAtomic => tr!("read atomic"),
        ServiceKind::Sequential => tr!("sequential"),
        ServiceKind::Causal => tr!("causal"),
        ServiceKind::Eventual => tr!("eventual"),
        ServiceKind::Bounded
        | ServiceKind::Store
        | ServiceKind::Gateway
        | ServiceKind::Router
        | ServiceKind::Cache
        | ServiceKind::Behind => return None,
    })
}

/// The data from which the graph of services is drawn.
pub struct Canvas<'a> {
    pub graph: &'a Graph,
    pub composed: &'a [Composition],
    pub run: &'a Run<Services>,
}

impl Canvas<'_> {
    /// Returns three wordings of a service's settings: all of them, the most important one, and
    /// its shortest form.
    pub fn setting_wordings(&self, index: u8) -> [String; 3] {
        let (kind, vector) = self.graph.standalone[usize::from(index)];
        let service = self.graph.service(index);
        let both = |long: &str, short: &str| [long.to_owned(), short.to_owned()];
        let mut phrases = Vec::new();
        match service.role {
            Role::Cache(Time::ZERO) => phrases.push([tr!("cache" => "off"); 2].map(str::to_owned)),
            Role::Cache(lifetime) => {
                let lifetime = scene::number::duration(lifetime.as_us());
                phrases.push([tr!("caches for {lifetime}"), lifetime]);
            }
            Role::Store(_) if kind == ServiceKind::Bounded => {
                let lag = Axis::Recency.text(vector[Axis::Recency]);
                phrases.push([tr!("lags up to {lag}"), tr!("lags {lag}")]);
            }
            Role::Store(_) => phrases.extend(level_label(kind).map(|label| both(label, label))),
            Role::Router => phrases.push(both(tr!("routes by key"), tr!("by key"))),
            Role::Gateway if service.calls.len() > 1 => {
                phrases.push(both(tr!("first success"), tr!("fans out")));
            }
            Role::Gateway => {}
        }
        if let Some(expiry) = service.expiry {
            let time = scene::number::duration(expiry.as_us());
            phrases.push([tr!("credentials expire at {time}"), tr!("until {time}")]);
        }
        for (flag, long, short) in [
            (Flag::Token, tr!("tokens"), tr!("tokens")),
            (Flag::Fallback, tr!("fallback"), tr!("fallback")),
            (Flag::Rekey, tr!("new key per retry"), tr!("new keys")),
            (Flag::Anonymous, tr!("drops the identity"), tr!("no identity")),
        ] {
            phrases.extend(service.has(flag).then(|| both(long, short)));
        }
        if service.up < Ratio::ONE {
            let share = AVAILABILITY_SPEC.text(service.up.into());
            phrases.push([tr!("{share} available"), share]);
        }
        let all =
            text::attributes(&phrases.iter().map(|[long, _]| long.as_str()).collect::<Vec<_>>());
        let [first, short] = phrases.into_iter().next().unwrap_or_default();
        [all, first, short]
    }

    /// Returns the first key for which a service reaches a store that the clients also reach.
    pub fn key(&self, index: u8) -> Key {
        let graph = self.graph;
        let (entry_service, none_down) = (0, 0);
        let handles = |key: &Key| {
            let stores_from = |service| graph.reachable_stores(service, *key, none_down);
            stores_from(entry_service) & stores_from(index) != 0
        };
        (0..graph.keys).find(handles).unwrap_or_default()
    }

    /// Returns the value that a service holds for its first key in a replica's state.
    pub fn value(&self, index: u8, state: &State) -> Option<Value> {
        match self.graph.service(index).role {
            Role::Store(store) => self.graph.services.stores[usize::from(store)]
                .readable_value(state.store(store.into()), self.key(index)),
            Role::Cache(_) => state.cached(index, self.key(index)),
            _ => None,
        }
    }

    /// Returns the value that a service would return at one replica.
    pub fn readable_value(
        &self,
        world: &World<Cluster<Services>>,
        index: u8,
        replica: NodeId,
    ) -> Option<Value> {
        // A linearizable store never returns the value of a replica that lags.
        let state =
            match (self.graph.service(index).role, self.graph.standalone[usize::from(index)].0) {
                (Role::Store(store), ServiceKind::Linearizable) => {
                    (0..self.run.setup().machine.workload.servers)
                        .filter_map(|node| cluster::server(world, NodeId(node)))
                        .max_by_key(|it| it.store(store.into()).raft().commit_index())
                }
                _ => cluster::server(world, replica),
            };
        self.value(index, state?)
    }

    /// Returns the hit region of a service.
    pub fn service_hit(&self, index: u8, rect: Rect) -> Hit {
        let (name, [all, ..]) = (self.graph.label(index), self.setting_wordings(index));
        let label = text::attributes(&[&name, &all]);
        Hit::new(ChainTarget::Service(index), label, rect).symbol("part")
    }
}
