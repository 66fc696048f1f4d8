//! PostgreSQL with streaming replication. Each machine also runs Patroni and a member of its etcd.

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
    // A commit that waits for its standby is hidden, so a solid value would mislead.
    sketch: ProductSketch { leader: LeaderTitle::Primary, shows_commits: true },
};

choice! {
    /// PostgreSQL's `synchronous_commit`.
    pub enum PostgresCommit {
        /// The primary and any synchronous standby store the commit.
        On "on" => "on",
        /// The primary has the commit in memory.
        Off "off" => "off",
        /// The primary stores the commit.
        Local "local" => "local",
        /// Any synchronous standby has received the commit.
        RemoteWrite "write" => "remote_write",
        /// Any synchronous standby has applied the commit.
        RemoteApply "apply" => "remote_apply",
    }
}

choice! {
    /// PostgreSQL's `synchronous_standby_names`.
    pub enum PostgresNames {
        /// The list is empty.
        Empty "none" => "empty",
        /// Every server names the first standby.
        One "one" => "one standby",
    }
}

choice! {
    /// The server that a client of PostgreSQL reads from.
    pub enum PostgresFrom {
        /// The primary serves reads.
        Primary "primary" => "primary",
        /// A standby serves reads.
        Standby "standby" => "standby",
    }
}

params! {
    /// The settings of PostgreSQL and Patroni.
    pub struct Postgres {
        /// Patroni chooses a synchronous standby, and promotes no other standby.
        "pg-mode" is_managed: Switch = false, label "synchronous_mode";
        /// In synchronous mode, commits wait while no standby is available.
        "pg-strict" is_strict: Switch = false, label "synchronous_mode_strict";
        /// The progress that a commit needs before it is confirmed.
        "pg-commit" commit: Choice(PostgresCommit) = PostgresCommit::On, label "synchronous_commit";
        /// The standby for which commits wait. Synchronous mode overrides this setting.
        "pg-names" names: Choice(PostgresNames) = PostgresNames::Empty, label "synchronous_standby_names";
        /// The server that serves a read.
        "pg-from" from: Choice(PostgresFrom) = PostgresFrom::Primary, label "read from";
    }
}

impl Postgres {
    fn waits_for_standby(&self) -> bool {
        !matches!(self.commit, PostgresCommit::Off | PostgresCommit::Local)
            && (self.is_managed || self.names == PostgresNames::One)
    }
}

fn profile(settings: &ProductSettings, _: &InSync) -> Profile {
    Profile {
        failover: Time::s(33),
        is_available: !settings.postgres.waits_for_standby(),
        is_fast: settings.postgres.from == PostgresFrom::Standby,
        ..Profile::BASE
    }
}

fn store(settings: &ProductSettings, deployment: &Deployment<'_>) -> ProductStore {
    let settings = &settings.postgres;
    ProductStore::Supervised(Supervised {
        servers: deployment.servers(),
        first_primary: NodeId(deployment.sites.leader as u8),
        // This is Patroni's `ttl`.
        down_after: Time::s(30),
        // This is half of `loop_wait`, plus `retry_timeout`.
        demote_after: Some(Time::s(15)),
        synchronous: match settings.names {
            _ if settings.is_managed => Synchronous::Managed { is_strict: settings.is_strict },
            PostgresNames::One => Synchronous::Fixed,
            PostgresNames::Empty => Synchronous::Nobody,
        },
        confirmation: if settings.waits_for_standby() {
            Confirmation::Standby
        } else {
            Confirmation::Copies(0)
        },
        max_lag: None,
        storage: match settings.commit {
            // This is `wal_writer_delay`.
            PostgresCommit::Off => Storage::BeforeShipping(Time::ms(200)),
            _ => Storage::Immediate,
        },
        reads_at_standby: settings.from == PostgresFrom::Standby,
    })
}
