//! Apache Cassandra, which has no leader and orders writes by wall-clock timestamps.

use super::{Deployment, Descriptor, ProductSettings, Profile, leaderless, no_refusal};
use machine::Time;
use params::{choice, params};
use protocols::store::dynamo::{Dynamo, Heartbeats};
use store_kit::cluster::{LeaderTitle, ProductSketch};
use store_kit::setups::{InSync, ProductStore};

pub(super) static DESCRIPTOR: Descriptor = Descriptor {
    profile,
    store,
    refusal: no_refusal,
    in_sync: None,
    cuts_off_leader: true,
    client_timeout: None,
    offers_skew: true,
    offers_manual_elections: false,
    sketch: ProductSketch { leader: LeaderTitle::Leader, shows_commits: false },
};

choice! {
    /// A consistency level of Cassandra.
    pub enum CassandraLevel {
        /// One replica must answer.
        One "one" => "ONE",
        /// A majority of the replicas must answer.
        Quorum "quorum" => "QUORUM",
        /// All replicas must answer.
        All "all" => "ALL",
    }
}

params! {
    /// The settings of Cassandra.
    pub struct Cassandra {
        /// The consistency level of a read in Cassandra.
        "cassandra-read" read: Choice(CassandraLevel) = CassandraLevel::One, label "read consistency";
        /// The consistency level of a write in Cassandra.
        "cassandra-write" write: Choice(CassandraLevel) = CassandraLevel::One, label "write consistency";
    }
}

impl CassandraLevel {
    /// Returns the number of replicas that must answer.
    fn replies(self, replicas: u8) -> u8 {
        match self {
            Self::One => 1,
            Self::Quorum => replicas / 2 + 1,
            Self::All => replicas,
        }
    }
}

fn profile(settings: &ProductSettings, _: &InSync) -> Profile {
    let store = model(3, &settings.cassandra);
    Profile {
        timeout: store.request_timeout,
        failover: store.suspect_after,
        // A read at ONE can see a write in progress that a later read misses.
        is_fast: store.r == 1 || store.r + store.w <= store.n,
        ..leaderless::profile(&store)
    }
}

fn store(settings: &ProductSettings, deployment: &Deployment<'_>) -> ProductStore {
    ProductStore::Dynamo(model(deployment.servers(), &settings.cassandra))
}

/// Returns Cassandra with its default timers. A read at ONE asks no other server, and no read repairs
/// after it has answered.
fn model(servers: u8, settings: &Cassandra) -> Dynamo {
    let (r, w) = (settings.read.replies(servers), settings.write.replies(servers));
    Dynamo {
        heartbeats: Heartbeats::Detecting(Time::s(1)),
        request_timeout: Time::s(2),
        // This is `read_request_timeout`.
        read_timeout: Some(Time::s(5)),
        ..leaderless::base(servers, r, w)
    }
}
