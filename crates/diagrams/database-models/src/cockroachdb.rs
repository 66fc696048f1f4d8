//! One range of CockroachDB.

use super::{ClockBound, Deployment, Descriptor, ProductSettings, Profile, elected, no_refusal};
use crate::timestamped::ReadAt;
use machine::Time;
use protocols::store::elected::{Elected, Failover, QuorumCheck, ReadData, Reader};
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
    sketch: ProductSketch { leader: LeaderTitle::Leaseholder, shows_commits: false },
};

/// CockroachDB's default bound on the difference between two clocks.
const MAX_OFFSET: Time = Time::ms(500);

fn profile(settings: &ProductSettings, _: &InSync) -> Profile {
    Profile {
        is_fast: settings.timestamped.read_at == ReadAt::Past,
        failover: Time::s(7),
        clocks: ClockBound::Within(MAX_OFFSET),
        ..Profile::BASE
    }
}

fn store(settings: &ProductSettings, deployment: &Deployment<'_>) -> ProductStore {
    let (servers, read_at) = (deployment.servers(), settings.timestamped.read_at);
    let past = ReadData::Past { staleness: Time::ms(4_200), closed_after: Time::s(3) };
    let (reader, read_data, heartbeat) = match read_at {
        ReadAt::Current => (Reader::Leader, ReadData::Leased, Time::s(1)),
        // Heartbeats also stand for the side transport, which publishes closed timestamps.
        ReadAt::Past => (Reader::Home, past, Time::ms(200)),
    };
    let lease = Time::s(3);
    let model = Elected {
        reader,
        read_data,
        failover: Failover::Retry,
        quorum_check: QuorumCheck::AfterSilence(lease),
        lease: Some(lease),
        max_offset: MAX_OFFSET,
        request_timeout: Time::s(60),
        ..Elected::new(servers, heartbeat, Time::s(2)..=Time::s(4))
    };
    elected::store(model, deployment)
}
