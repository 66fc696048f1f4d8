//! MySQL Group Replication with a single primary.

use super::{Deployment, Descriptor, ProductSettings, Profile, elected, no_refusal};
use machine::Time;
use params::{choice, params};
use protocols::store::elected::{Acknowledgement, Elected, QuorumCheck, ReadData};
use store_kit::cluster::{LeaderTitle, ProductSketch};
use store_kit::setups::{InSync, ProductStore, Setup};

pub(super) static DESCRIPTOR: Descriptor = Descriptor {
    profile,
    store,
    refusal: no_refusal,
    in_sync: None,
    cuts_off_leader: true,
    client_timeout: None,
    offers_skew: false,
    offers_manual_elections: true,
    sketch: ProductSketch { leader: LeaderTitle::Primary, shows_commits: false },
    alias: Setup::Log,
};

choice! {
    /// The consistency level of MySQL Group Replication.
    pub enum MySqlConsistency {
        /// A new primary holds reads until it has applied its backlog.
        BeforeFailover "before-failover" => "BEFORE_ON_PRIMARY_FAILOVER",
        /// No request waits for earlier transactions to be applied.
        Eventual "eventual" => "EVENTUAL",
        /// A request waits until its member has applied all earlier transactions.
        Before "before" => "BEFORE",
        /// A write waits until all members of the group have applied it.
        After "after" => "AFTER",
    }
}

params! {
    /// The settings of MySQL Group Replication.
    pub struct MySql {
        /// The transactions for which a request waits. This is MySQL's `group_replication_consistency`.
        "mysql-consistency" consistency: Choice(MySqlConsistency) = MySqlConsistency::BeforeFailover, label "consistency level";
    }
}

fn profile(settings: &ProductSettings, _: &InSync) -> Profile {
    let level = settings.mysql.consistency;
    Profile {
        is_available: level == MySqlConsistency::After,
        is_fast: level < MySqlConsistency::Before,
        failover: Time::s(13),
        ..Profile::BASE
    }
}

fn store(settings: &ProductSettings, deployment: &Deployment<'_>) -> ProductStore {
    elected::store(model(deployment.servers(), settings.mysql.consistency), deployment)
}

fn model(servers: u8, level: MySqlConsistency) -> Elected {
    // A member is suspected after 5 s, and expelled after 5 s more.
    let expulsion = Time::s(10);
    Elected {
        read_data: match level {
            MySqlConsistency::Before => ReadData::Confirmed,
            _ => ReadData::Committed,
        },
        acknowledgement: match level {
            MySqlConsistency::After => Acknowledgement::AppliedByGroup(expulsion),
            _ => Acknowledgement::Majority,
        },
        quorum_check: QuorumCheck::Never,
        apply_delay: Time::ms(10),
        awaits_backlog: level != MySqlConsistency::Eventual,
        ..Elected::new(servers, Time::s(1), expulsion..=Time::s(12))
    }
}
