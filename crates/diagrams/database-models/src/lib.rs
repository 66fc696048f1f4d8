//! Models of real products, each with the product's own settings, defaults and timers.
//!
//! Each product has one module, which declares its settings and its [`Descriptor`]. Other code reads
//! the descriptor, and never asks which product is selected.
//!
//! - `product` lists the products, and [`ProductSettings`] gathers their settings.
//! - `elected`, `leaderless` and `timestamped` hold the code that several products share.
//! - `conditions` lists the products that offer a shared setting.
//!
//! The list of products is closed. To add one in a fork, take `etcd.rs` as your model:
//!
//! 1. Add a variant to `Product`, and write its module. Review each value from `Profile::BASE`.
//! 2. Add its settings to `ProductSettings`, and list the main ones under `controls` in `pacelc`.
//! 3. Add a missing mechanism as an option of its protocol, named after the mechanism. A new store
//!    also needs a variant of `ProductStore` in `store-kit`.
//! 4. Write its file in `content/databases/`, with a source for each promise, and add a scenario for
//!    each documented anomaly that its family's scenarios miss. For pasted texts, add `schemes` and
//!    `markers`, and put its other settings' words into `vocabulary.txt` of `database-answers`.
//! 5. Add it to the tests `pacelc_products` and to the lists in `conditions`. Run the tests of
//!    `database-answers` with all seeds, regenerate the manual, and translate the new messages.

pub mod cassandra;
mod cockroachdb;
pub mod cosmos;
pub mod dynamodb;
pub mod etcd;
mod kafka;
pub mod mongodb;
pub mod mysql;
pub mod postgres;
pub mod redis;
pub mod riak;
mod spanner;

pub mod conditions;
mod elected;
mod leaderless;
mod product;
pub mod timestamped;

pub use product::Product;

use cassandra::Cassandra;
use cosmos::Cosmos;
use dynamodb::DynamoDb;
use etcd::Etcd;
use machine::Time;
use mongodb::MongoDb;
use mysql::MySql;
use params::{Warning, params};
use postgres::Postgres;
use redis::Redis;
use riak::Riak;
use store_kit::cluster::ProductSketch;
use store_kit::geography::{Sites, Spread};
use store_kit::setups::{InSync, ProductStore};
use timestamped::Timestamped;

params! {
    /// The selected product, and the settings of all products. Kafka's are in [`InSync`].
    pub struct ProductSettings {
        /// The product whose model runs in place of `store`. It has its own defaults for the regions, the request timeout and rate, the partition, the run length and Kafka's settings.
        "db" db: Choice(Product) = Product::None, label "database";
        /// MongoDB's settings.
        mongodb: Group(MongoDb), when ("db", "mongodb");
        /// etcd's settings.
        etcd: Group(Etcd), when ("db", "etcd");
        /// Cosmos DB's settings.
        cosmos: Group(Cosmos) {
            "cosmos-lag", when ("cosmos-level", "bounded");
            "cosmos-versions", when ("cosmos-level", "bounded");
        }, when ("db", "cosmos");
        /// DynamoDB's settings.
        dynamodb: Group(DynamoDb), when ("db", "dynamodb");
        /// Cassandra's settings.
        cassandra: Group(Cassandra), when ("db", "cassandra");
        /// Riak's settings.
        riak: Group(Riak), when ("db", "riak");
        /// The settings of CockroachDB and Spanner.
        timestamped: Group(Timestamped), when ("db", "cockroachdb|spanner");
        /// The settings of MySQL Group Replication.
        mysql: Group(MySql), when ("db", "mysql");
        /// The settings of PostgreSQL and Patroni.
        postgres: Group(Postgres), when ("db", "postgres");
        /// The settings of Redis.
        redis: Group(Redis), when ("db", "redis");
    }
}

/// All that a diagram needs to know about one product. It has no default, so that the compiler asks
/// a new product for every field.
pub struct Descriptor {
    /// Returns the facts that depend on the product's settings.
    profile: fn(&ProductSettings, &InSync) -> Profile,
    /// Returns the configured store.
    store: fn(&ProductSettings, &Deployment<'_>) -> ProductStore,
    /// Returns a setting that the product refuses, if there is one.
    refusal: fn(&ProductSettings, &Sites) -> Option<Refusal>,
    /// The default settings of the in-sync replica set, if the product has one. One server is then
    /// the controller.
    pub in_sync: Option<InSync>,
    /// True if the default partition cuts off the initial leader.
    pub cuts_off_leader: bool,
    /// The clients' request timeout in a default run, if it differs from [`Profile::timeout`].
    pub client_timeout: Option<Time>,
    /// True if the figure offers a clock skew under all of the product's settings.
    offers_skew: bool,
    /// True if the figure offers manual elections.
    offers_manual_elections: bool,
    /// The words and the detail of the product's sketch.
    pub sketch: ProductSketch,
}

/// A product's dependence on synchronized clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClockBound {
    /// The product compares no wall clocks, so skew has no effect.
    Unused,
    /// The vendor assumes that two clocks differ by at most this time.
    Within(Time),
    /// The product compares wall clocks, and the vendor gives no bound.
    Unbounded,
}

/// The facts about a configured product from which a diagram derives its defaults and its tests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Profile {
    /// The default set of available regions.
    pub spread: Spread,
    /// The ids of the servers' default regions. With none, the servers take the usual regions.
    pub regions: &'static [&'static str],
    /// The default request timeout of the clients, which is at most 60 s.
    pub timeout: Time,
    /// The earliest time at which clients start. On a slow network, they start later.
    pub warm_up: Time,
    /// The time that the product needs to adapt to a partition, as by electing another leader.
    pub failover: Time,
    /// The time that the replicas need to converge after a partition has healed.
    pub recovery: Time,
    /// The dependence on synchronized clocks.
    pub clocks: ClockBound,
    /// True if the design lets a partition weaken consistency (PA).
    pub is_available: bool,
    /// True if the design gives up linearizability on a healthy network (EL).
    pub is_fast: bool,
}

impl Profile {
    /// The values that a product does not override: Virginia, Dublin and Singapore, and PC/EC.
    const BASE: Self = Self {
        spread: Spread::Planet,
        regions: &[],
        timeout: Time::s(2),
        warm_up: Time::ZERO,
        failover: Time::s(2),
        recovery: Time::s(4),
        clocks: ClockBound::Unused,
        is_available: false,
        is_fast: false,
    };
}

/// The surroundings in which a product runs.
#[derive(Clone, Copy, Debug)]
pub struct Deployment<'a> {
    /// The regions of the servers and the clients.
    pub sites: &'a Sites,
    /// The clients' request timeout.
    pub timeout: Time,
    /// Kafka's settings.
    pub in_sync: &'a InSync,
    /// Spanner's bound on clock error.
    pub uncertainty: Time,
}

impl Deployment<'_> {
    /// Returns the number of servers.
    fn servers(&self) -> u8 {
        self.sites.servers.len() as u8
    }
}

impl ProductSettings {
    /// Returns the profile of the selected product, if a product is selected.
    pub fn profile(&self, in_sync: &InSync) -> Option<Profile> {
        Some((self.db.descriptor()?.profile)(self, in_sync))
    }

    /// Returns the store of the selected product, if a product is selected.
    pub fn store(&self, deployment: &Deployment<'_>) -> Option<ProductStore> {
        Some((self.db.descriptor()?.store)(self, deployment))
    }

    /// Returns the reason why the product refuses these settings, if it does. The warning's key
    /// names the setting that must return to its default.
    pub fn refusal(&self, sites: &Sites) -> Option<Warning> {
        let (key, reason) = (self.db.descriptor()?.refusal)(self, sites)?;
        Some(Warning::adjustment(key, reason))
    }
}

/// The key of a refused setting, and the reason as a sentence.
type Refusal = (&'static str, &'static str);

/// Accepts every combination of a product's settings.
fn no_refusal(_: &ProductSettings, _: &Sites) -> Option<Refusal> {
    None
}
