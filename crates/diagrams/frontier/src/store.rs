//! The store configurations that a design can use, and the protocol that implements each.

use machine::{NodeId, NodeSet, Time};
use params::choice;
use protocols::one_of;
use protocols::quorum::QuorumSystem;
use protocols::store::dynamo::Dynamo;
use protocols::store::epaxos::EPaxos;
use protocols::store::levels::{Level, Levels, WriteConcern};
use protocols::store::register::{Abd, WriteBack};
use store_kit::geography::Sites;
use store_kit::setups::{dynamo, levels};

choice! {
    /// The configuration of a store.
    pub enum StoreKind {
        /// Five replicas from Seattle to Frankfurt, with a single writer and no write-back. A write
        /// waits for W replicas, and a read for R. The chart has only these 25 designs, whereas any
        /// other store is compared with all stores and placements. [Gifford 1979]
        Quorums "quorums" => "five replicas with W and R",
        /// The leader answers reads alone while it holds a lease, which is a majority's promise to
        /// elect no other leader. A majority stores each write.
        Lease "lease" => "reads at the leader",
        /// The leader asks a majority before it answers a read, and a majority stores each write.
        Log "log" => "leader with quorum reads",
        /// Two replicas store each write, so an election needs all replicas but one. Reads use a
        /// lease. [Howard 2016, Flexible Paxos]
        Flexible "flexible" => "small write quorums",
        /// A majority stores each write, and the nearest replica answers reads, also from entries
        /// that may never commit.
        Follower "follower" => "follower reads",
        /// The leader acknowledges a write before replicating it.
        Leader "leader" => "asynchronous replication",
        /// Leaderless: 2 of a key's 3 owners must answer. The highest Lamport timestamp wins.
        Strict "strict" => "strict quorums",
        /// Leaderless: any 2 replicas must answer, as in Dynamo, but without its siblings.
        /// [DeCandia 2007]
        Sloppy "sloppy" => "sloppy quorums",
        /// Leaderless: the nearest replica answers (R = W = 1). The highest Lamport timestamp wins.
        One "one" => "nearest replica only",
        /// Leaderless: a majority must answer, and a read writes its value back before it returns.
        /// [Attiya, Bar-Noy & Dolev 1995]
        Register "register" => "leaderless majorities",
        /// Leaderless, with signed values and larger quorums. The run has as many Byzantine
        /// replicas as these tolerate: fewer than a third. [Malkhi & Reiter 1998]
        Signed "signed" => "Byzantine quorums",
        /// Leaderless consensus: the nearest replica commits a request in one round trip, or in two
        /// if requests conflict. [Moraru, Andersen & Kaminsky 2013]
        EPaxos "epaxos" => "EPaxos",
    }
}

one_of! {
    /// A store that runs any of the four protocols that designs use.
    pub enum AnyStore: Server {
        Levels(Levels),
        Dynamo(Dynamo),
        Abd(Abd),
        EPaxos(EPaxos),
    }
    with store_kit::forward_observable_store
}

/// The fractions of its replicas that a design depends on.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ReplicaRequirements {
    /// The fraction that must store a write before it is acknowledged.
    pub writes: f64,
    /// The fraction that a read contacts, or that a new leader needs before it serves reads.
    pub reads: f64,
    /// The fraction that must be honest.
    pub honest: f64,
}

impl StoreKind {
    /// Returns true if the store has a leader, whose region affects its latency.
    pub fn has_leader(self) -> bool {
        matches!(self, Self::Lease | Self::Log | Self::Flexible | Self::Follower | Self::Leader)
    }

    /// Returns true if the store promises linearizability.
    pub fn is_linearizable(self) -> bool {
        let leaderless = matches!(self, Self::Register | Self::Signed | Self::EPaxos);
        leaderless || matches!(self, Self::Lease | Self::Log | Self::Flexible)
    }

    /// Builds the store for the replicas in `sites` and for the clients' request `timeout`.
    pub fn build(self, sites: &Sites, timeout: Time) -> AnyStore {
        let levels = |level, concern| levels(sites, level, concern);
        let dynamo = |owners, quorum, sloppy| {
            AnyStore::Dynamo(dynamo(sites, timeout, (owners, quorum), sloppy))
        };
        let servers = sites.servers.len() as u8;
        match self {
            Self::Lease => AnyStore::Levels(levels(Level::Lease, WriteConcern::ByMajority)),
            Self::Log => AnyStore::Levels(levels(Level::ReadIndex, WriteConcern::ByMajority)),
            Self::Flexible => {
                let mut store = levels(Level::Lease, WriteConcern::ByMajority);
                // Reduces the write quorum from a majority to two replicas.
                store.raft.quorum_reduction = (store.raft.servers / 2).saturating_sub(1);
                AnyStore::Levels(store)
            }
            Self::Follower => AnyStore::Levels(levels(Level::Eventual, WriteConcern::ByMajority)),
            Self::Leader => AnyStore::Levels(levels(Level::Primary, WriteConcern::ByLeader)),
            Self::Strict => dynamo(3, 2, false),
            Self::Sloppy => dynamo(3, 2, true),
            // Every replica owns every key, so the nearest replica can answer.
            Self::One => dynamo(servers, 1, true),
            Self::Quorums => AnyStore::Abd(Abd {
                writer: Some(NodeId(0)),
                write_back: WriteBack::Never,
                thrifty: true,
                ..Abd::new(servers)
            }),
            Self::Register => AnyStore::Abd(Abd::new(servers)),
            Self::Signed => {
                let byzantine = (servers - 1) / 3;
                let quorums = QuorumSystem::dissemination(servers, byzantine);
                AnyStore::Abd(Abd {
                    reads: quorums.clone(),
                    writes: quorums,
                    // The last replicas are Byzantine.
                    byzantine: (servers - byzantine..servers).map(NodeId).collect(),
                    signed: true,
                    ..Abd::new(servers)
                })
            }
            Self::EPaxos => AnyStore::EPaxos(EPaxos::for_network(servers, sites.diameter())),
        }
    }
}

/// Returns the fractions of its replicas that a store depends on.
pub fn replica_requirements(store: &AnyStore) -> ReplicaRequirements {
    let share = |count: usize, total: u8| count as f64 / f64::from(total);
    match store {
        AnyStore::Levels(Levels { raft, level, write_concern, .. }) => {
            let leader_only = *write_concern == WriteConcern::ByLeader;
            let writes = if leader_only { 1 } else { raft.quorum() };
            let reads = if *level == Level::Eventual { 1 } else { raft.election_quorum() };
            let [writes, reads] = [writes, reads].map(|count| share(count, raft.servers));
            ReplicaRequirements { writes, reads, honest: 1.0 }
        }
        AnyStore::Dynamo(Dynamo { n, r, w, .. }) => {
            let [writes, reads] = [w, r].map(|count| share((*count).into(), *n));
            ReplicaRequirements { writes, reads, honest: 1.0 }
        }
        AnyStore::Abd(abd) => {
            let smallest_share = |quorums: &QuorumSystem| {
                let size = |size: &usize| quorums.is_quorum(NodeSet::first(*size));
                share((1..).find(size).unwrap_or_default(), abd.servers)
            };
            let honest = share(usize::from(abd.servers) - abd.byzantine.len(), abd.servers);
            ReplicaRequirements {
                writes: smallest_share(&abd.writes),
                reads: smallest_share(&abd.reads),
                honest,
            }
        }
        AnyStore::EPaxos(epaxos) => {
            // The fast quorum may be larger, but a majority is enough to commit.
            let majority = share(epaxos.majority(), epaxos.servers);
            ReplicaRequirements { writes: majority, reads: majority, honest: 1.0 }
        }
    }
}
