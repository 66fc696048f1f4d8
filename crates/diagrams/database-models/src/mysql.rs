//! MySQL Group Replication with a single primary.

use super::{Deployment, Descriptor, ProductSettings, Profile, elected, no_refusal};
use machine::Time;
use params::{choice, params};
use protocols::store::elected::{Acknowledgement, Elected, QuorumCheck, ReadData, Rejoin};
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
    offers_manual_elections: true,
    sketch: ProductSketch { leader: LeaderTitle::Primary, shows_commits: false },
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

choice! {
    /// The detail of the model of MySQL Group Replication.
    pub enum MySqlModel {
        /// A restarted member is part of the group at once, and the group expels a member after 10 s.
        Simple "simple" => "simple",
        /// A restarted member serves clients before it has rejoined, an expulsion takes 22 s, and a write with BEFORE takes two rounds. Real servers behave like this.
        Detailed "detailed" => "detailed",
    }
}

params! {
    /// The settings of MySQL Group Replication.
    pub struct MySql {
        /// The transactions for which a request waits. This is MySQL's `group_replication_consistency`.
        "mysql-consistency" consistency: Choice(MySqlConsistency) = MySqlConsistency::BeforeFailover, label "consistency level";
        /// The detail of the model of MySQL Group Replication.
        "mysql-model" model: Choice(MySqlModel) = MySqlModel::Detailed, label "model", unlisted;
        /// A member that cannot join the group stays read-only. This is MySQL's `super_read_only` in the option file.
        "mysql-read-only" starts_read_only: Switch = false, label "read-only at startup", idle &[("mysql-model", "simple")];
    }
}

impl MySqlModel {
    /// Returns the silence after which the group expels a member, and the latest time at which it
    /// has replaced a silent primary.
    fn expulsion(self) -> (Time, Time) {
        match self {
            // A member is suspected after 5 s, and expelled after 5 s more.
            Self::Simple => (Time::s(10), Time::s(12)),
            // Real servers need 21 to 22 s without network delays, and longer with them.
            Self::Detailed => (Time::s(22), Time::s(25)),
        }
    }
}

fn profile(settings: &ProductSettings, _: &InSync) -> Profile {
    let level = settings.mysql.consistency;
    Profile {
        is_available: level == MySqlConsistency::After,
        is_fast: level < MySqlConsistency::Before,
        failover: settings.mysql.model.expulsion().1 + Time::s(1),
        ..Profile::BASE
    }
}

fn store(settings: &ProductSettings, deployment: &Deployment<'_>) -> ProductStore {
    let (servers, settings) = (deployment.servers(), &settings.mysql);
    let (level, is_detailed) = (settings.consistency, settings.model == MySqlModel::Detailed);
    let (expulsion, election) = settings.model.expulsion();
    // Both times are measured on real servers.
    let standalone_after = (!settings.starts_read_only).then_some(Time::s(70));
    let model = Elected {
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
        synchronizes_writes: is_detailed && level == MySqlConsistency::Before,
        rejoin: is_detailed.then_some(Rejoin { earliest: Time::s(16), standalone_after }),
        ..Elected::new(servers, Time::s(1), expulsion..=election)
    };
    elected::store(model, deployment)
}
