//! One partition of an Amazon DynamoDB table.
//!
//! An eventually consistent global table has no leader, and each of its servers represents a whole
//! region. The replicas of the other tables elect a leader.

use super::{
    ClockBound, Deployment, Descriptor, ProductSettings, Profile, Refusal, elected, leaderless,
};
use i18n::tr;
use machine::Time;
use params::{choice, params};
use protocols::store::dynamo::{Dynamo, Heartbeats};
use protocols::store::elected::{Elected, ReadData, Reader};
use store_kit::cluster::{LeaderTitle, ProductSketch};
use store_kit::geography::{Sites, Spread};
use store_kit::setups::{InSync, ProductStore};

pub(super) static DESCRIPTOR: Descriptor = Descriptor {
    profile,
    store,
    refusal,
    in_sync: None,
    cuts_off_leader: true,
    client_timeout: None,
    // Only one kind of table offers it, so its condition names `dynamo-table`.
    offers_skew: false,
    offers_manual_elections: true,
    sketch: ProductSketch { leader: LeaderTitle::Leader, shows_commits: false },
};

/// The assumed bound on the difference between two clocks. DynamoDB publishes none, so this is
/// CockroachDB's default.
const MAX_OFFSET: Time = Time::ms(500);

/// The assumed time for which a zone's replica lags behind a write in its own region.
const ZONE_LAG: Time = Time::ms(5);

choice! {
    /// The kind of a DynamoDB table.
    pub enum DynamoTable {
        /// The replicas are in three zones of one region.
        Region "region" => "one region",
        /// Every region accepts writes, and the last writer wins.
        GlobalEventual "global-eventual" => "global, eventual",
        /// A write waits for a second of exactly three regions.
        GlobalStrong "global-strong" => "global, strong",
    }
}

params! {
    /// The settings of DynamoDB.
    pub struct DynamoDb {
        /// Reads are strongly consistent. This is DynamoDB's ConsistentRead.
        "dynamo-consistent" is_consistent: Switch = false, label "consistent reads";
        /// The kind of the DynamoDB table.
        "dynamo-table" table: Choice(DynamoTable) = DynamoTable::Region, label "kind of table";
    }
}

fn profile(settings: &ProductSettings, _: &InSync) -> Profile {
    let DynamoDb { is_consistent, table } = settings.dynamodb;
    let base = Profile { is_fast: !is_consistent, failover: Time::s(5), ..Profile::BASE };
    match table {
        DynamoTable::Region => {
            Profile { spread: Spread::Region, clocks: ClockBound::Within(MAX_OFFSET), ..base }
        }
        DynamoTable::GlobalEventual => leaderless::profile(&without_leader(3, is_consistent)),
        DynamoTable::GlobalStrong => base,
    }
}

fn store(settings: &ProductSettings, deployment: &Deployment<'_>) -> ProductStore {
    let (servers, settings) = (deployment.servers(), &settings.dynamodb);
    match settings.table {
        DynamoTable::GlobalEventual => {
            ProductStore::Dynamo(without_leader(servers, settings.is_consistent))
        }
        DynamoTable::Region | DynamoTable::GlobalStrong => {
            elected::store(with_leader(servers, settings), deployment)
        }
    }
}

/// AWS publishes no timers, so these are assumptions.
fn with_leader(servers: u8, settings: &DynamoDb) -> Elected {
    let (lease, is_regional) = (Time::s(2), settings.table == DynamoTable::Region);
    let (reader, read_data) = match (settings.is_consistent, is_regional) {
        (false, _) => (Reader::Home, ReadData::Committed),
        (true, true) => (Reader::Leader, ReadData::Leased),
        (true, false) => (Reader::Home, ReadData::Confirmed),
    };
    Elected {
        reader,
        read_data,
        lease: is_regional.then_some(lease),
        max_offset: MAX_OFFSET,
        request_timeout: Time::s(10),
        ..Elected::new(servers, Time::ms(500), lease..=lease * 2)
    }
}

/// Returns an eventually consistent global table. A region's leader answers a consistent read, and a
/// lagging replica answers any other.
fn without_leader(regions: u8, is_consistent: bool) -> Dynamo {
    Dynamo {
        heartbeats: Heartbeats::Replicating(Time::s(1)),
        // The periodic replication replaces hints and retransmissions.
        handoff: None,
        request_timeout: leaderless::RETRANSMISSION,
        zone_lag: (!is_consistent).then_some(ZONE_LAG),
        ..leaderless::base(regions, 1, 1)
    }
}

fn refusal(settings: &ProductSettings, sites: &Sites) -> Option<Refusal> {
    let reason = tr!("A strongly consistent global table needs exactly three regions.");
    let is_refused =
        settings.dynamodb.table == DynamoTable::GlobalStrong && sites.servers.len() != 3;
    is_refused.then_some(("dynamo-table", reason))
}
