//! Store configurations that are modelled on real products, for diagrams that compare them.

use crate::kit::geography::Sites;
use machine::{NodeId, Time};
use params::choice;
use protocols::store::any::OneOfThree::{self, First, Second, Third};
use protocols::store::dynamo::{self, Dynamo};
use protocols::store::levels::{Level, Levels, WriteConcern};
use protocols::store::pnuts::{Pnuts, ReadMode};

choice! {
    /// How a store is set up. The class belongs to the set-up, not to the product.
    pub enum Setup {
        /// Reads and writes go through a leader and a majority. Spanner, CockroachDB, etcd; MongoDB with majority writes and linearizable reads.
        Log "log" => "leader and majority",
        /// Writes go through a majority, reads to the nearest replica. DynamoDB's default reads, MongoDB's secondary reads.
        Follower "follower" => "majority writes, nearest reads",
        /// The same, but nobody misses a write of her own. Cosmos DB's default, session.
        Session "session" => "nearest reads, own writes seen",
        /// The leader acknowledges by itself. MongoDB with w:1, Kafka with acks=1.
        Leader "leader" => "the leader alone",
        /// Every record has one master; the others follow. [Cooper 2008, PNUTS]
        Timeline "timeline" => "a master for each record",
        /// Leaderless, 2 of 3 owners must answer. Cassandra at QUORUM.
        Strict "strict" => "quorums of the owners",
        /// Leaderless, 2 replicas must answer, whichever they are. Dynamo, Riak. [DeCandia 2007]
        Sloppy "sloppy" => "quorums of whoever answers",
        /// Leaderless, the nearest replica answers. Cassandra at ONE, Dynamo with R=W=1.
        One "one" => "the nearest replica",
    }
}

/// A store in any of these configurations.
pub type AnyStore = OneOfThree<Levels, Dynamo, Pnuts>;

/// The number of heartbeat intervals before clients start. By then a leader is elected and holds a
/// lease.
pub const BEGIN_BEATS: u64 = 8;

/// Returns the time at which clients start, for replicas placed at `sites`.
pub fn client_start_time(sites: &Sites) -> Time {
    let levels = Levels::new(sites.servers.len() as u8, sites.diameter(), Level::Log);
    levels.raft.heartbeat * BEGIN_BEATS
}

/// Returns a log-based store with replicas at `sites`.
pub fn levels(sites: &Sites, level: Level, acknowledged: WriteConcern) -> Levels {
    let (servers, leader) = (sites.servers.len() as u8, NodeId(sites.leader as u8));
    Levels { leader, acknowledged, ..Levels::new(servers, sites.diameter(), level) }
}

/// Returns a leaderless store with replicas at `sites`. Each key has `owners` replicas, and a read
/// or write needs `quorum` responses.
pub fn dynamo(sites: &Sites, timeout: Time, (owners, quorum): (u8, u8), sloppy: bool) -> Dynamo {
    let (servers, far) = (sites.servers.len() as u8, sites.diameter());
    Dynamo {
        servers,
        n: owners.min(servers),
        r: quorum.min(servers),
        w: quorum.min(servers),
        conflict: dynamo::ConflictResolution::LastWriterWins,
        sloppy,
        handoff: Some(far),
        anti_entropy: Some(far * 4),
        suspect_after: (far + far / 2).min(timeout / 3).max(Time::ms(1)),
        request_timeout: timeout * 9 / 10,
        ..Dynamo::default()
    }
}

impl Setup {
    /// Returns the configured store with replicas at `sites`. `timeout` is the clients' request
    /// timeout.
    pub fn store(self, sites: &Sites, timeout: Time) -> AnyStore {
        let (servers, far) = (sites.servers.len() as u8, sites.diameter());
        let levels = |level, acknowledged| First(levels(sites, level, acknowledged));
        let dynamo =
            |owners, quorum, sloppy| Second(dynamo(sites, timeout, (owners, quorum), sloppy));
        match self {
            Self::Log => levels(Level::ReadIndex, WriteConcern::ByMajority),
            Self::Follower => levels(Level::Eventual, WriteConcern::ByMajority),
            Self::Session => levels(Level::ReadYourWrites, WriteConcern::ByMajority),
            Self::Leader => levels(Level::Primary, WriteConcern::ByLeader),
            Self::Timeline => Third(Pnuts::new(servers, far, ReadMode::Any)),
            Self::Strict => dynamo(3, 2, false),
            Self::Sloppy => dynamo(3, 2, true),
            // The nearest replica has a copy: all have.
            Self::One => dynamo(servers, 1, true),
        }
    }
}
