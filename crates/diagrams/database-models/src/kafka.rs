//! Kafka: one partition on several brokers, and a controller, which is the last server.

use super::{Deployment, Descriptor, ProductSettings, Profile, no_refusal};
use machine::{NodeId, Time};
use protocols::store::isr::{IsrLog, Kraft};
use store_kit::cluster::{LeaderTitle, ProductSketch};
use store_kit::setups::{self, Acks, InSync, ProductStore};

pub(super) static DESCRIPTOR: Descriptor = Descriptor {
    profile,
    store,
    refusal: no_refusal,
    in_sync: Some(DEFAULTS),
    cuts_off_leader: true,
    // With the product's own timeout, one request would block its client for most of the run.
    client_timeout: Some(Time::s(2)),
    offers_skew: false,
    offers_manual_elections: false,
    sketch: ProductSketch { leader: LeaderTitle::Leader, shows_commits: false },
};

/// Kafka's default settings.
const DEFAULTS: InSync =
    InSync { acks: Acks::All, minimum: 1, unclean: false, max_lag: Time::s(30) };

/// Kafka's default timers for a broker's session with the controller.
const TIMERS: Kraft = Kraft { heartbeat: Time::s(2), session: Time::s(9) };

/// The time after which an idle follower fetches again (`replica.fetch.wait.max.ms`).
const FETCH_WAIT: Time = Time::ms(500);

fn profile(_: &ProductSettings, settings: &InSync) -> Profile {
    Profile {
        regions: &["iad", "dub", "sin", "fra"],
        // This is `request.timeout.ms`.
        timeout: Time::s(30),
        failover: Time::s(11),
        recovery: Time::s(5),
        // A replaced leader serves stale reads, unless its successor cannot commit without it.
        is_available: settings.acks == Acks::Leader || settings.minimum < 3,
        is_fast: settings.acks == Acks::Leader,
        ..Profile::BASE
    }
}

fn store(_: &ProductSettings, deployment: &Deployment<'_>) -> ProductStore {
    let log = setups::in_sync_log(deployment.sites, deployment.in_sync);
    let last = NodeId(log.servers - 1);
    let controller = if last == log.first_leader { log.controller } else { last };
    ProductStore::IsrLog(IsrLog { controller, heartbeat: FETCH_WAIT, kraft: Some(TIMERS), ..log })
}
