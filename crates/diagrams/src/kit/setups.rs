//! Store configurations that are modelled on real products, for diagrams that compare them.

use crate::kit::geography::Sites;
use machine::{NodeId, Time};
use params::choice;
use protocols::store::any::OneOfThree::{self, First, Second, Third};
use protocols::store::dynamo::{self, Completion, Dynamo, Timestamps};
use protocols::store::levels::{Level, Levels, WriteConcern};
use protocols::store::pnuts::{Pnuts, ReadMode};

choice! {
    /// A store configuration. A PACELC class belongs to a configuration, not to a product.
    pub enum Setup {
        /// The leader contacts a majority for every read and write, as in etcd.
        Log "log" => "leader and majority",
        /// Writes wait for a majority, and the nearest replica serves reads. DynamoDB's default reads work this way, although its replicas are in one region.
        Follower "follower" => "majority writes, nearest reads",
        /// Writes wait for a majority. The nearest replica serves a read once it has the client's own writes.
        Session "session" => "majority writes, session reads",
        /// The leader serves reads, and acknowledges a write before replicating it, as in MongoDB with w:1.
        Leader "leader" => "leader only (w:1)",
        /// Each record has one master, which replicates it asynchronously, as in PNUTS. [Cooper 2008]
        Timeline "timeline" => "one master per record",
        /// A request needs 2 of the key's 3 replicas. The highest Lamport timestamp wins, so a write can lose to a much earlier write.
        Strict "strict" => "strict quorum, Lamport clock",
        /// A request needs any 2 replicas. The highest Lamport timestamp wins.
        Sloppy "sloppy" => "sloppy quorum, Lamport clock",
        /// The nearest replica answers alone. The highest Lamport timestamp wins.
        One "one" => "one replica, Lamport clock",
        /// Writes wait for a majority. The leader holds a lease and serves reads alone, like a leaseholder in CockroachDB.
        Lease "lease" => "leaseholder reads",
        /// A request needs 2 of the key's 3 replicas, with wall-clock timestamps and blocking read repair, as in Cassandra at QUORUM. The simulated clocks have no skew.
        CassandraQuorum "cassandra-quorum" => "strict quorum, wall clock",
        /// The nearest replica answers alone, and the latest wall-clock timestamp wins, as in Cassandra at ONE.
        CassandraOne "cassandra-one" => "one replica, wall clock",
        /// A request needs any 2 replicas, and concurrent writes are kept as siblings, as in Dynamo and Riak. [DeCandia 2007]
        Dynamo "dynamo" => "sloppy quorum, siblings",
        /// One region commits writes locally and replicates them asynchronously, as in Cosmos DB with session consistency. One node stands for the four replicas of a region, and there is no failover.
        Cosmos "cosmos" => "one write region, sessions",
        /// Writes wait for a majority. The nearest replica serves reads, and refuses them if it may lag by more than eight heartbeat intervals.
        Bounded "bounded" => "bounded-staleness reads",
        /// A request waits for a majority. If no majority is reachable, the request uses the replicas that are.
        Downgrade "downgrade" => "majority when reachable",
    }
}

/// A store in any of these configurations.
pub type AnyStore = OneOfThree<Levels, Dynamo, Pnuts>;

/// The number of heartbeat intervals before clients start. By then a leader is elected and holds a
/// lease.
pub const BEGIN_BEATS: u64 = 8;

/// Returns the time at which clients start, for replicas placed at `sites`.
pub fn client_start_time(sites: &Sites) -> Time {
    heartbeat(sites) * BEGIN_BEATS
}

/// Returns the heartbeat interval of a log-based store with replicas at `sites`.
pub fn heartbeat(sites: &Sites) -> Time {
    Levels::new(sites.servers.len() as u8, sites.diameter(), Level::Log).raft.heartbeat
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

/// Returns `store` with wall-clock timestamps, and with timers that stay realistic on a fast
/// network. `timeout` is the clients' request timeout.
fn with_wall_clock(store: &Dynamo, timeout: Time, completion: Completion) -> AnyStore {
    Second(Dynamo {
        timestamps: Timestamps::WallClock,
        completion,
        handoff: store.handoff.max(Some(Time::ms(50))),
        anti_entropy: store.anti_entropy.max(Some(Time::ms(200))),
        suspect_after: store.suspect_after.max(Time::ms(20).min(timeout / 3)),
        ..store.clone()
    })
}

impl Setup {
    /// Returns the configured store with replicas at `sites`. `timeout` is the clients' request
    /// timeout.
    pub fn store(self, sites: &Sites, timeout: Time) -> AnyStore {
        let (servers, far) = (sites.servers.len() as u8, sites.diameter());
        let levels = |level, acknowledged| First(levels(sites, level, acknowledged));
        let dynamo = |owners, quorum, sloppy| dynamo(sites, timeout, (owners, quorum), sloppy);
        let clocked = |store, completion| with_wall_clock(&store, timeout, completion);
        match self {
            Self::Log => levels(Level::ReadIndex, WriteConcern::ByMajority),
            Self::Follower => levels(Level::Eventual, WriteConcern::ByMajority),
            Self::Session => levels(Level::ReadYourWrites, WriteConcern::ByMajority),
            Self::Leader => levels(Level::Primary, WriteConcern::ByLeader),
            Self::Timeline => Third(Pnuts::new(servers, far, ReadMode::Any)),
            Self::Strict => Second(dynamo(3, 2, false)),
            Self::Sloppy => Second(dynamo(3, 2, true)),
            // Every replica owns every key, so the nearest replica can answer.
            Self::One => Second(dynamo(servers, 1, true)),
            Self::Lease => levels(Level::Lease, WriteConcern::ByMajority),
            Self::CassandraQuorum => clocked(dynamo(3, 2, false), Completion::BlockingRepair),
            Self::CassandraOne => clocked(dynamo(servers, 1, false), Completion::Replies),
            Self::Dynamo => {
                let conflict = dynamo::ConflictResolution::Siblings;
                clocked(Dynamo { conflict, ..dynamo(3, 2, true) }, Completion::Replies)
            }
            Self::Cosmos => Third(Pnuts {
                write_region: Some(NodeId(sites.leader as u8)),
                moves_after: 0,
                ..Pnuts::new(servers, far, ReadMode::Critical)
            }),
            Self::Bounded => {
                let level = Level::Bounded { age: heartbeat(sites) * 8, refuses: true };
                levels(level, WriteConcern::ByMajority)
            }
            Self::Downgrade => {
                clocked(dynamo(servers, servers / 2 + 1, false), Completion::Downgrading)
            }
        }
    }
}
