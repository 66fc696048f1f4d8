//! An etcd cluster.

use super::{Deployment, Descriptor, ProductSettings, Profile, elected, no_refusal};
use machine::Time;
use params::{choice, params};
use protocols::store::elected::{Acknowledgement, Elected, Failover, QuorumCheck, ReadData};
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
    // No setting of etcd exposes an uncommitted value, so a solid one would always mislead.
    sketch: ProductSketch { leader: LeaderTitle::Leader, shows_commits: true },
};

choice! {
    /// The consistency of a read in etcd.
    pub enum EtcdRead {
        /// The member answers after the leader has confirmed its commit index with a majority.
        Linearizable "linearizable" => "linearizable",
        /// The member answers alone, from its committed data.
        Serializable "serializable" => "serializable",
    }
}

params! {
    /// The settings of etcd.
    pub struct Etcd {
        /// The consistency of a read in etcd.
        "etcd-read" read: Choice(EtcdRead) = EtcdRead::Linearizable, label "read consistency";
    }
}

fn profile(settings: &ProductSettings, _: &InSync) -> Profile {
    let is_fast = settings.etcd.read == EtcdRead::Serializable;
    Profile { is_fast, failover: Time::s(3), timeout: Time::s(8), ..Profile::BASE }
}

fn store(settings: &ProductSettings, deployment: &Deployment<'_>) -> ProductStore {
    let (servers, read) = (deployment.servers(), settings.etcd.read);
    let election = Time::s(1);
    let model = Elected {
        read_data: match read {
            EtcdRead::Linearizable => ReadData::Confirmed,
            EtcdRead::Serializable => ReadData::Committed,
        },
        acknowledgement: Acknowledgement::AppliedAtHome,
        failover: Failover::Wait,
        // This is the error "leader changed".
        drops_reads: true,
        quorum_check: QuorumCheck::Every(election),
        request_timeout: Time::s(5) + election * 2,
        ..Elected::new(servers, Time::ms(100), election..=election * 2)
    };
    elected::store(model, deployment)
}
