//! Redis or Valkey. Each machine also runs one Sentinel.

use super::{Deployment, Descriptor, ProductSettings, Profile, no_refusal};
use machine::{NodeId, Time};
use params::{choice, params};
use protocols::store::supervised::{Confirmation, Storage, Supervised, Synchronous};
use store_kit::cluster::{LeaderTitle, ProductSketch};
use store_kit::setups::{InSync, ProductStore};

pub(super) static DESCRIPTOR: Descriptor = Descriptor {
    profile,
    store,
    refusal: no_refusal,
    in_sync: None,
    cuts_off_leader: true,
    client_timeout: None,
    offers_skew: false,
    offers_manual_elections: false,
    sketch: ProductSketch { leader: LeaderTitle::Primary, shows_commits: false },
};

choice! {
    /// The server that a client of Redis reads from.
    pub enum RedisFrom {
        /// The primary serves reads.
        Primary "primary" => "primary",
        /// A replica serves reads.
        Replica "replica" => "replica",
    }
}

params! {
    /// The settings of Redis.
    pub struct Redis {
        /// With 1, the primary refuses writes if no replica has reported in the last 10 s.
        "redis-min" min_replicas: Count("replicas") = 0, in 0..=1, label "min-replicas-to-write";
        /// The replicas that must have a write before it counts as confirmed.
        "redis-wait" wait: Count("replicas") = 0, in 0..=2, label "WAIT";
        /// Each server stores its writes within a second. Otherwise, it restarts empty.
        "redis-aof" has_log_file: Switch = false, label "appendonly";
        /// The server that serves a read.
        "redis-from" from: Choice(RedisFrom) = RedisFrom::Primary, label "read from";
    }
}

fn profile(settings: &ProductSettings, _: &InSync) -> Profile {
    let Redis { wait, from, .. } = settings.redis;
    let is_fast = from == RedisFrom::Replica;
    // An isolated primary confirms writes without WAIT, and with it still shows them to readers.
    let is_available = wait == 0 || !is_fast;
    Profile { failover: Time::s(33), is_available, is_fast, ..Profile::BASE }
}

fn store(settings: &ProductSettings, deployment: &Deployment<'_>) -> ProductStore {
    let Redis { min_replicas, wait, has_log_file, from } = settings.redis;
    ProductStore::Supervised(Supervised {
        servers: deployment.servers(),
        first_primary: NodeId(deployment.sites.leader as u8),
        // This is `down-after-milliseconds`.
        down_after: Time::s(30),
        demote_after: None,
        synchronous: Synchronous::Nobody,
        confirmation: Confirmation::Copies(wait as u8),
        // This is `min-replicas-max-lag`.
        max_lag: (min_replicas > 0).then_some(Time::s(10)),
        // The delay is that of `appendfsync everysec`.
        storage: if has_log_file { Storage::Background(Time::s(1)) } else { Storage::Never },
        reads_at_standby: from == RedisFrom::Replica,
    })
}
