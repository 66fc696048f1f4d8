//! Riak KV, which has no leader and uses sloppy quorums.

use super::{Deployment, Descriptor, ProductSettings, Profile, Refusal, leaderless};
use i18n::tr;
use machine::Time;
use params::params;
use protocols::store::dynamo::ConflictResolution::{LastWriterWins, Siblings};
use protocols::store::dynamo::{Completion, Dynamo, FallbackVnodes, Heartbeats};
use store_kit::cluster::{LeaderTitle, ProductSketch};
use store_kit::geography::Sites;
use store_kit::setups::{InSync, ProductStore};

pub(super) static DESCRIPTOR: Descriptor = Descriptor {
    profile,
    store,
    refusal,
    in_sync: None,
    cuts_off_leader: true,
    // With the product's own timeout, one request would block its client for most of the run.
    client_timeout: Some(Time::s(2)),
    offers_skew: true,
    offers_manual_elections: false,
    sketch: ProductSketch { leader: LeaderTitle::Leader, shows_commits: false },
};

params! {
    /// The settings of Riak.
    pub struct Riak {
        /// The number of virtual nodes that must answer a read in Riak, including fallbacks.
        "riak-r" r: Count("replicas") = 2, in 1..=3, label "read quorum (r)";
        /// The number of virtual nodes that must answer a write in Riak, including fallbacks. A write also waits for a majority of them, which is the default of dw.
        "riak-w" w: Count("replicas") = 2, in 1..=3, label "write quorum (w)";
        /// The number of primary replicas that must answer a read in Riak.
        "riak-pr" pr: Count("replicas") = 0, in 0..=3, label "primary read quorum (pr)";
        /// The number of primary replicas that must answer a write in Riak.
        "riak-pw" pw: Count("replicas") = 0, in 0..=3, label "primary write quorum (pw)";
        /// Riak keeps concurrent writes as siblings. Otherwise, the latest timestamp wins.
        "riak-mult" allow_mult: Switch = true, label "siblings (allow_mult)";
    }
}

fn profile(settings: &ProductSettings, _: &InSync) -> Profile {
    let store = model(3, &settings.riak);
    // Riak repairs only after it has answered, so no quorum makes its reads linearizable.
    Profile {
        timeout: Time::s(60),
        failover: store.suspect_after,
        recovery: Time::s(25),
        ..leaderless::profile(&store)
    }
}

fn store(settings: &ProductSettings, deployment: &Deployment<'_>) -> ProductStore {
    ProductStore::Dynamo(model(deployment.servers(), &settings.riak))
}

/// Returns Riak with its default timers.
fn model(servers: u8, settings: &Riak) -> Dynamo {
    let Riak { r, w, pr, pw, allow_mult } = *settings;
    // A write also waits for `dw` durable copies, which is a majority by default.
    let w = (w as u8).max(servers / 2 + 1);
    Dynamo {
        conflict: if allow_mult { Siblings } else { LastWriterWins },
        completion: Completion::Replies,
        anti_entropy: Some(Time::s(15)),
        heartbeats: Heartbeats::Detecting(Time::s(15)),
        // This is Erlang's `net_ticktime`.
        suspect_after: Time::s(60),
        // The default is 60 s. The error must reach a client that waits just as long.
        request_timeout: Time::ms(59_900),
        reads_locally: false,
        repairs_in_background: true,
        has_client_context: true,
        fallback_vnodes: Some(FallbackVnodes { pr: pr as u8, pw: pw as u8 }),
        ..leaderless::base(servers, r as u8, w)
    }
}

fn refusal(settings: &ProductSettings, sites: &Sites) -> Option<Refusal> {
    let Riak { r, w, pr, pw, .. } = settings.riak;
    let quorums = [("riak-r", r), ("riak-w", w), ("riak-pr", pr), ("riak-pw", pw)];
    let (key, _) = quorums.into_iter().find(|(_, size)| *size > sites.servers.len() as u64)?;
    Some((key, tr!("Riak refuses a quorum that exceeds the number of replicas.")))
}
