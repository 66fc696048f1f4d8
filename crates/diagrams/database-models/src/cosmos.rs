//! Cosmos DB with one write region.

use super::{Deployment, Descriptor, ProductSettings, Profile, Refusal};
use i18n::tr;
use machine::{NodeId, Time};
use params::{choice, params, secs};
use protocols::store::write_region::{Level, WriteRegion};
use store_kit::cluster::{LeaderTitle, ProductSketch};
use store_kit::geography::Sites;
use store_kit::setups::{InSync, ProductStore};

pub(super) static DESCRIPTOR: Descriptor = Descriptor {
    profile,
    store,
    refusal,
    in_sync: None,
    // A fixed write region has no successor, so the usual partition cuts off a read region.
    cuts_off_leader: false,
    client_timeout: None,
    offers_skew: false,
    offers_manual_elections: false,
    sketch: ProductSketch { leader: LeaderTitle::Leader, shows_commits: false },
};

/// The largest distance between two regions of an account with the level Strong.
const STRONG_KM_MAX: f64 = 8_000.0;

choice! {
    /// A consistency level of Cosmos DB.
    pub enum CosmosLevel {
        /// A client reads its own writes. If its region lacks them, the write region answers.
        Session "session" => "Session",
        /// Reads are local and linearizable. A write waits for every responsive region, and for at least a majority.
        Strong "strong" => "Strong",
        /// Reads are local, and writes stop if a region lags by more than a bound.
        Bounded "bounded" => "Bounded staleness",
        /// A transactional batch appears whole. Single writes, as in this model, behave as with Eventual.
        Prefix "prefix" => "Consistent prefix",
        /// Reads may return any earlier write.
        Eventual "eventual" => "Eventual",
    }
}

params! {
    /// The settings of Cosmos DB.
    pub struct Cosmos {
        /// The consistency level of the Cosmos DB account.
        "cosmos-level" level: Choice(CosmosLevel) = CosmosLevel::Session, label "consistency level";
        /// Writes are throttled when a region lags by this time. This is maxIntervalInSeconds. A real account with several regions needs at least 300 s, so smaller values only illustrate the mechanism.
        "cosmos-lag" lag: Duration = secs(300), in secs(1)..=secs(300), link secs(86_400), log, label "maximum lag (real minimum: 300 s)", when ("cosmos-level", "bounded");
        /// Writes are throttled when a region lacks this number of writes. This is maxStalenessPrefix. A real account with several regions needs at least 100,000, so smaller values only illustrate the mechanism.
        "cosmos-versions" versions: Count("values") = 100_000, in 1..=100_000, log, label "maximum backlog (real minimum: 100,000)", when ("cosmos-level", "bounded");
    }
}

fn profile(settings: &ProductSettings, _: &InSync) -> Profile {
    Profile {
        regions: &["iad", "dub", "fra"],
        timeout: Time::s(5),
        failover: Time::s(4),
        is_fast: settings.cosmos.level != CosmosLevel::Strong,
        ..Profile::BASE
    }
}

fn store(settings: &ProductSettings, deployment: &Deployment<'_>) -> ProductStore {
    let (settings, sites) = (&settings.cosmos, deployment.sites);
    ProductStore::WriteRegion(WriteRegion {
        servers: sites.servers.len() as u8,
        writer: NodeId(sites.leader as u8),
        level: match settings.level {
            CosmosLevel::Strong => Level::Strong,
            CosmosLevel::Bounded => {
                Level::Bounded { versions: settings.versions as u32, age: settings.lag }
            }
            CosmosLevel::Session => Level::Session,
            CosmosLevel::Prefix | CosmosLevel::Eventual => Level::Eventual,
        },
        heartbeat: Time::ms(500).max(sites.diameter() * 2),
    })
}

fn refusal(settings: &ProductSettings, sites: &Sites) -> Option<Refusal> {
    let places = || sites.servers.iter().filter_map(|it| sites.matrix.regions()[*it].coordinates);
    let is_too_far = places().any(|from| places().any(|to| from.km_to(to) > STRONG_KM_MAX));
    let reason = tr!("By default, Cosmos DB refuses Strong for regions more than 8,000 km apart.");
    (settings.cosmos.level == CosmosLevel::Strong && is_too_far).then_some(("cosmos-level", reason))
}
