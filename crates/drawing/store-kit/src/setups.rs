//! A store for each replication mechanism, for diagrams that compare them. The timers follow from
//! the network. Some ids name a product, but the models of products are in `database-models`.

use crate::geography::Sites;
use figure::{FaultKind, FaultSetting};
use i18n::tr;
use machine::{NodeId, Time};
use params::{Warning, choice, ms, params, secs};
use protocols::one_of;
use protocols::store::dynamo::{self, Completion, Dynamo, Timestamps};
use protocols::store::elected::Elected;
use protocols::store::isr::{self, IsrLog};
use protocols::store::levels::{Level, Levels, WriteConcern};
use protocols::store::pnuts::{Pnuts, ReadMode};
use protocols::store::supervised::Supervised;
use protocols::store::write_region::WriteRegion;
use sim::Clock;

choice! {
    /// A store configuration. A PACELC class belongs to a configuration, not to a product.
    pub enum Setup {
        /// The leader contacts a majority for every read and write. A replica that knows no leader refuses at once.
        Log "log" => "leader and majority",
        /// Writes wait for a majority, and the nearest replica serves reads from its whole log, including entries that may never commit.
        Follower "follower" => "majority writes, nearest reads",
        /// Writes wait for a majority. The nearest replica serves a read once it has the client's own writes.
        Session "session" => "majority writes, session reads",
        /// The leader serves reads, and acknowledges a write before replicating it. Elections take less than a second on the default network.
        Leader "leader" => "leader only (w:1)",
        /// Each record has one master, which replicates it asynchronously, as in PNUTS. At first, A is the master of x, and B of y. A record moves after three consecutive writes through another replica. Replicas also exchange versions with each other. [Cooper 2008]
        Timeline "timeline" => "one master per record",
        /// A request needs 2 of the key's 3 replicas. The highest Lamport timestamp wins, so a write can lose to a much earlier write.
        Strict "strict" => "strict quorum, Lamport clock",
        /// A request needs any 2 replicas. The highest Lamport timestamp wins.
        Sloppy "sloppy" => "sloppy quorum, Lamport clock",
        /// The nearest replica answers alone. The highest Lamport timestamp wins.
        One "one" => "one replica, Lamport clock",
        /// Writes wait for a majority. The leader holds a lease and serves reads alone. The lease counts heartbeats, so a pause can break it.
        Lease "lease" => "leaseholder reads",
        /// A request needs 2 of the key's 3 replicas, with wall-clock timestamps and blocking read repair. A coordinator stamps a write above every timestamp that it has seen.
        CassandraQuorum "cassandra-quorum" => "strict quorum, wall clock",
        /// The nearest replica answers alone, and the latest wall-clock timestamp wins. A coordinator stamps a write above every timestamp that it has seen, so clock skew loses only the writes of a coordinator that has missed the earlier value.
        CassandraOne "cassandra-one" => "one replica, wall clock",
        /// A request needs any 2 replicas, and concurrent writes are kept as siblings, as in Dynamo. [DeCandia 2007]
        Dynamo "dynamo" => "sloppy quorum, siblings",
        /// One region commits writes locally and replicates them asynchronously, and clients read their own writes. Each key is its own partition, so a client can see a later write to y and miss an earlier write to x. There is no failover.
        Cosmos "cosmos" => "one write region, sessions",
        /// Writes wait for a majority. The nearest replica serves reads, and refuses them if it may lag by more than eight heartbeat intervals.
        Bounded "bounded" => "bounded-staleness reads",
        /// A request waits for a majority. If no majority is reachable, the request uses the replicas that are.
        Downgrade "downgrade" => "majority when reachable",
        /// Followers fetch a leader's log, and a write waits for the in-sync replica set. The leader serves reads under a lease. The middle server is the controller, which stores no data.
        Kafka "kafka" => "in-sync replica set",
        /// The leader holds a lease and serves reads alone. A write waits for a majority, and until its timestamp has certainly passed (commit wait). [Corbett 2012]
        Spanner "spanner" => "lease and commit wait",
        /// The nearest replica answers alone, and stamps a write with its own clock, whatever timestamps it has seen. The highest timestamp wins, so clock skew can make a later write lose.
        WallClock "wall-clock" => "one replica, plain wall clock",
    }
}

choice! {
    /// The replicas that must store a write before the leader acknowledges it.
    pub enum Acks {
        /// Every member of the in-sync replica set (acks=all).
        All "all" => "all in-sync replicas",
        /// The leader alone (acks=1).
        Leader "1" => "the leader alone",
    }
}

params! {
    /// The settings of the store with an in-sync replica set.
    pub struct InSync {
        /// The replicas that must store a write before the leader acknowledges it. This is Kafka's acks.
        "acks" acks: Choice(Acks) = Acks::All, label "acknowledgement by";
        /// The smallest in-sync set that commits writes. With acks=all, a smaller set refuses them. This is Kafka's min.insync.replicas.
        "min-isr" minimum: Count("replicas") = 2, in 1..=6, label "minimum in-sync set";
        /// If no replica with all committed writes is alive, the controller elects another one. This is Kafka's unclean.leader.election.enable.
        "unclean" unclean: Switch = false, label "unclean leader election";
        /// The time for which a follower may be behind before it leaves the in-sync set. This is Kafka's replica.lag.time.max.ms. An idle follower fetches once per heartbeat, so a shorter time removes healthy followers too.
        "lag" max_lag: Duration = secs(1), in ms(100)..=secs(30), log, label "maximum follower lag";
    }
}

impl InSync {
    /// Returns a warning if `sites` has fewer replicas than the minimum in-sync set.
    pub fn unreachable_minimum(&self, sites: &Sites) -> Option<Warning> {
        let replicas = sites.servers.len() as u64 - 1;
        (replicas < self.minimum).then(|| {
            Warning::remark(
                "min-isr",
                tr!(
                    "No write can commit. The minimum in-sync set is {minimum}, but the number of \
                 replicas is {replicas}, because one server is the controller.",
                    minimum = self.minimum
                ),
            )
        })
    }
}

one_of! {
    /// The store of any product, or of any [`Setup`].
    pub enum ProductStore: Server {
        Levels(Levels),
        Dynamo(Dynamo),
        Pnuts(Pnuts),
        IsrLog(IsrLog),
        Elected(Elected),
        WriteRegion(WriteRegion),
        Supervised(Supervised),
    }
    with crate::forward_observable_store, crate::forward_sketched_store
}

/// The number of heartbeat intervals before clients start. By then a leader is elected and holds a
/// lease.
pub const WARM_UP_HEARTBEATS: u64 = 8;

/// Returns the time at which clients start, for replicas placed at `sites`.
pub fn client_start_time(sites: &Sites) -> Time {
    heartbeat(sites) * WARM_UP_HEARTBEATS
}

/// Returns the heartbeat interval of a log-based store with replicas at `sites`.
pub fn heartbeat(sites: &Sites) -> Time {
    Levels::new(sites.servers.len() as u8, sites.diameter(), Level::Log).raft.heartbeat
}

/// Returns a log-based store with replicas at `sites`.
pub fn levels(sites: &Sites, level: Level, write_concern: WriteConcern) -> Levels {
    let (servers, leader) = (sites.servers.len() as u8, NodeId(sites.leader as u8));
    Levels { leader, write_concern, ..Levels::new(servers, sites.diameter(), level) }
}

/// Returns a leaderless store with replicas at `sites`. Each key has `owners` replicas, and a read
/// or write needs `quorum` responses.
pub fn dynamo(sites: &Sites, timeout: Time, (owners, quorum): (u8, u8), sloppy: bool) -> Dynamo {
    let (servers, longest_round_trip) = (sites.servers.len() as u8, sites.diameter());
    Dynamo {
        servers,
        n: owners.min(servers),
        r: quorum.min(servers),
        w: quorum.min(servers),
        conflict: dynamo::ConflictResolution::LastWriterWins,
        sloppy,
        handoff: Some(longest_round_trip),
        anti_entropy: Some(longest_round_trip * 4),
        // A replica is suspected after 1.5 round trips, but within a third of the client's timeout.
        suspect_after: (longest_round_trip + longest_round_trip / 2)
            .min(timeout / 3)
            .max(Time::ms(1)),
        // The coordinator gives up shortly before its client does.
        request_timeout: timeout * 9 / 10,
        ..Dynamo::default()
    }
}

/// The settings that inject faults into a store with [`skewed_clocks`].
pub const FAULTS_WITH_SKEW: &[FaultSetting] = &[
    FaultSetting::PARTITION,
    FaultSetting::LOSS,
    FaultSetting::CRASHES,
    FaultSetting::new(FaultKind::ClockError, "skew", "0ms"),
];

/// Returns the clocks of a cluster in which the first replica's clock is ahead by `skew`.
pub fn skewed_clocks(skew: Time) -> Vec<Clock> {
    let ahead = Clock { offset_us: skew.as_us().cast_signed(), ..Clock::default() };
    Vec::from_iter((skew > Time::ZERO).then_some(ahead))
}

/// Returns `store` with wall-clock timestamps, and with timers that stay realistic on a fast
/// network. `timeout` is the clients' request timeout.
pub(crate) fn with_wall_clock(store: &Dynamo, timeout: Time, completion: Completion) -> Dynamo {
    Dynamo {
        timestamps: Timestamps::WallClock,
        completion,
        handoff: store.handoff.max(Some(Time::ms(50))),
        anti_entropy: store.anti_entropy.max(Some(Time::ms(200))),
        suspect_after: store.suspect_after.max(Time::ms(20).min(timeout / 3)),
        ..store.clone()
    }
}

/// Returns a log with an in-sync replica set at `sites`. Its one controller represents Kafka's
/// quorum of controllers. It is therefore the middle server, which stays in the majority when the
/// first or the last servers are partitioned.
pub fn in_sync_log(sites: &Sites, settings: &InSync) -> IsrLog {
    let (servers, leader) = (sites.servers.len() as u8, sites.leader as u8);
    let middle = servers / 2;
    IsrLog {
        servers,
        controller: NodeId(if middle == leader { middle.saturating_sub(1) } else { middle }),
        first_leader: NodeId(leader),
        acks: match settings.acks {
            Acks::All => isr::Acks::All,
            Acks::Leader => isr::Acks::Leader,
        },
        min_in_sync: settings.minimum as u8,
        unclean_election: settings.unclean,
        max_lag: settings.max_lag,
        heartbeat: heartbeat(sites),
        kraft: None,
    }
}

impl Setup {
    /// Returns the configured store with replicas at `sites`. `timeout` is the clients' request
    /// timeout. `in_sync` applies only to [`Setup::Kafka`], and the clocks' `uncertainty` only to
    /// [`Setup::Spanner`].
    pub fn store(
        self,
        sites: &Sites,
        timeout: Time,
        in_sync: &InSync,
        uncertainty: Time,
    ) -> ProductStore {
        let (servers, diameter) = (sites.servers.len() as u8, sites.diameter());
        let levels =
            |level, write_concern| ProductStore::Levels(levels(sites, level, write_concern));
        let strict = |owners, quorum| dynamo(sites, timeout, (owners, quorum), false);
        let sloppy = |owners, quorum| dynamo(sites, timeout, (owners, quorum), true);
        let wall_clock =
            |store, completion| ProductStore::Dynamo(with_wall_clock(&store, timeout, completion));
        match self {
            Self::Log => levels(Level::ReadIndex, WriteConcern::ByMajority),
            Self::Follower => levels(Level::Eventual, WriteConcern::ByMajority),
            Self::Session => levels(Level::ReadYourWrites, WriteConcern::ByMajority),
            Self::Leader => levels(Level::Primary, WriteConcern::ByLeader),
            Self::Timeline => ProductStore::Pnuts(Pnuts::new(servers, diameter, ReadMode::Any)),
            Self::Strict => ProductStore::Dynamo(strict(3, 2)),
            Self::Sloppy => ProductStore::Dynamo(sloppy(3, 2)),
            // Every replica owns every key, so the nearest replica can answer.
            Self::One => ProductStore::Dynamo(sloppy(servers, 1)),
            Self::Lease => levels(Level::Lease, WriteConcern::ByMajority),
            Self::CassandraQuorum => wall_clock(strict(3, 2), Completion::BlockingRepair),
            Self::CassandraOne => wall_clock(strict(servers, 1), Completion::Replies),
            Self::WallClock => ProductStore::Dynamo(Dynamo {
                timestamps: Timestamps::PlainWallClock,
                ..with_wall_clock(&strict(servers, 1), timeout, Completion::Replies)
            }),
            Self::Dynamo => {
                let conflict = dynamo::ConflictResolution::Siblings;
                wall_clock(Dynamo { conflict, ..sloppy(3, 2) }, Completion::Replies)
            }
            Self::Cosmos => ProductStore::Pnuts(Pnuts {
                write_region: Some(NodeId(sites.leader as u8)),
                // With 0, the master never moves.
                moves_after: 0,
                ..Pnuts::new(servers, diameter, ReadMode::Critical)
            }),
            Self::Bounded => {
                let level = Level::Bounded { age: heartbeat(sites) * 8, refuses: true };
                levels(level, WriteConcern::ByMajority)
            }
            Self::Downgrade => {
                wall_clock(strict(servers, servers / 2 + 1), Completion::Downgrading)
            }
            Self::Kafka => ProductStore::IsrLog(in_sync_log(sites, in_sync)),
            Self::Spanner => ProductStore::Levels(Levels {
                clock_uncertainty: Some(uncertainty),
                ..self::levels(sites, Level::Lease, WriteConcern::ByMajority)
            }),
        }
    }
}
