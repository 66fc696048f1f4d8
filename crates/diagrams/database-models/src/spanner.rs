//! One split of Google Spanner.

use super::{ClockBound, Deployment, Descriptor, ProductSettings, Profile, elected, no_refusal};
use crate::timestamped::ReadAt;
use machine::Time;
use protocols::store::elected::{Acknowledgement, Elected, Failover, ReadData};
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
    offers_manual_elections: true,
    sketch: ProductSketch { leader: LeaderTitle::Leader, shows_commits: false },
};

fn profile(settings: &ProductSettings, _: &InSync) -> Profile {
    Profile {
        is_fast: settings.timestamped.read_at == ReadAt::Past,
        failover: Time::s(13),
        clocks: ClockBound::Within(Time::ms(4)),
        ..Profile::BASE
    }
}

fn store(settings: &ProductSettings, deployment: &Deployment<'_>) -> ProductStore {
    let (servers, read_at) = (deployment.servers(), settings.timestamped.read_at);
    let lease = Time::s(10);
    let model = Elected {
        read_data: match read_at {
            ReadAt::Current => ReadData::Leased,
            ReadAt::Past => ReadData::Past { staleness: Time::s(10), closed_after: Time::ZERO },
        },
        acknowledgement: Acknowledgement::CommitWait,
        failover: Failover::Retry,
        lease: Some(lease),
        max_offset: deployment.uncertainty * 2,
        ..Elected::new(servers, Time::s(1), lease..=Time::s(12))
    };
    elected::store(model, deployment)
}
