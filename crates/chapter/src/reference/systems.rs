//! The tables on the configurations of real stores and on the latency of consistency levels.

use super::{Table, row, runs, sources};

pub const SYSTEMS: Table = Table {
    id: "systems",
    title: "What stores do",
    about: "During a partition, a PC store refuses requests to preserve its usual consistency, and a PA store gives up consistency. Otherwise, an EC store waits to be consistent, and an EL store gives up consistency for lower latency. The class belongs to a configuration, not to a product. Each run simulates a replication mechanism, not the product's code.",
    head: &["Store", "During a partition", "Otherwise", "Class", "What changes it"],
    rows: &[
        row(
            "spanner",
            &[
                "Spanner",
                "The minority refuses writes and up-to-date reads.",
                "Writes wait for a majority, and until their timestamp has surely passed.",
                "PC/EC.",
                "Reads at a timestamp that has passed need not ask the leader.",
            ],
            "Spanner moves the boundary of CAP.",
            &[sources::SPANNER, sources::BREWER],
            &[runs::LEASEHOLDER],
        )
        .but("commit wait, and reads at other replicas. Spanner can read at any replica that is up to date, but the simulated store reads only at the leader."),
        row(
            "cockroach",
            &[
                "CockroachDB",
                "The minority refuses writes and up-to-date reads.",
                "Writes wait for a majority, reads for whoever has the lease.",
                "PC/EC.",
                "Follower reads: any replica answers, with values a few seconds old.",
            ],
            "CockroachDB is PC/EL.",
            &[sources::COCKROACH],
            &[runs::LEASEHOLDER],
        ),
        row(
            "bigtable",
            &[
                "BigTable, HBase, VoltDB",
                "Refuse requests for records whose server is unreachable.",
                "Wait for the one server, or all the copies, that a record has.",
                "PC/EC.",
                "Abadi lists no such setting. HBase has since added timeline-consistent reads from secondary replicas, which may be stale.",
            ],
            "",
            &[sources::ABADI],
            &[],
        )
        .but("these stores. No diagram simulates their replication."),
        row(
            "mongo",
            &[
                "MongoDB",
                "The minority cannot complete majority writes or linearizable reads. It answers other reads, which may be stale.",
                "Writes wait for a majority, unless set otherwise; reads may ask the primary or a secondary.",
                "PC/EC with linearizable reads; PC/EL with reads from secondaries. PA/EC with write concern w:1, as Abadi listed it in 2012.",
                "Write concern, read concern, read preference.",
            ],
            "MongoDB is PC/EL, or PA/EC.",
            &[sources::MONGO, sources::ABADI],
            &[runs::LOG, runs::FOLLOWER, runs::LEADER_ALONE],
        )
        .but("MongoDB's own replication protocol. The runs use Raft, which that protocol resembles."),
        row(
            "kafka",
            &[
                "Kafka",
                "Refuses writes if the in-sync replica set shrinks below min.insync.replicas. The replicas hold no majority vote.",
                "With acks=all, writes wait for every in-sync replica. Consumers receive only committed messages.",
                "PC/EC with acks=all and min.insync.replicas=2.",
                "With acks=1 the leader alone acknowledges, and what it acknowledged can be lost.",
            ],
            "",
            &[sources::KAFKA],
            &[],
        )
        .but("Kafka. No simulated store has an in-sync replica set."),
        row(
            "dynamo",
            &[
                "Dynamo, Riak",
                "Answer, with stand-ins for copies that cannot be reached.",
                "Wait for as many copies as R and W say.",
                "PA/EL.",
                "R and W. Larger values make requests wait for more replicas, but do not make the store linearizable.",
            ],
            "",
            &[sources::DYNAMO, sources::ABADI],
            &[runs::DYNAMO],
        ),
        row(
            "cassandra",
            &[
                "Cassandra",
                "The minority answers at level ONE, and refuses at QUORUM.",
                "Waits for one copy, or for two of three.",
                "PA/EL at the default level ONE. PC/EC at QUORUM, if the clocks agree.",
                "The level of each request. Even QUORUM does not guarantee linearizability, because wall-clock timestamps order the writes.",
            ],
            "R + W > N gives strong consistency.",
            &[sources::CASSANDRA, sources::ABADI],
            &[runs::CASSANDRA_ONE, runs::CASSANDRA_QUORUM],
        )
        .but("the effect of clock skew. The simulated clocks are exact."),
        row(
            "dynamodb",
            &[
                "DynamoDB",
                "The minority refuses writes and consistent reads. It may answer default reads.",
                "Writes wait for a majority. Default reads ask any copy.",
                "PC/EC with consistent reads. PC/EL with default reads, often listed as PA/EL because the reads remain available.",
                "ConsistentRead. Global tables take writes in every region, and the last writer wins, unless they are set to be strongly consistent.",
            ],
            "DynamoDB uses vector clocks and hinted handoff.",
            &[sources::DYNAMO_DB],
            &[runs::FOLLOWER],
        )
        .but("consistent reads and global tables. The simulated replicas are in several regions, whereas those of a DynamoDB table share one region."),
        row(
            "cosmos",
            &[
                "Cosmos DB",
                "As its level says: strong refuses.",
                "At the strong level, writes wait for other regions. At weaker levels, they commit at three of four replicas in the local region.",
                "PC/EC at the strong level. At the session level, PC/EL with one write region and PA/EL with several.",
                "One of five levels for the account. A request may ask for less.",
            ],
            "",
            &[sources::COSMOS],
            &[runs::COSMOS],
        )
        .but("the other levels, or a failover, which can lose recent writes. One simulated node represents the four replicas of a region."),
        row(
            "pnuts",
            &[
                "PNUTS",
                "Refuses writes of records whose master is out of reach. Reads are answered.",
                "Reads ask the nearest copy, which may be old.",
                "PC/EL.",
                "A read may ask for the latest version.",
            ],
            "Most systems are PC/EL: consistent when partitioned, fast otherwise.",
            &[sources::PNUTS, sources::ABADI],
            &[runs::TIMELINE],
        ),
    ],
};

const IMPLIED_BY_CAUSAL: &str =
    "this level alone during a partition. The second run is causally consistent, which implies it.";

pub const LATENCY: Table = Table {
    id: "latency",
    title: "What consistency costs",
    about: "How many round trips between regions an answer waits for. A round trip to a quorum takes as long as its slowest member, however many there are. The table gives the cost that each level requires, and a store may pay more. The times are for a client in Singapore, with the leader in Virginia and another replica in Dublin. That store sends every write through Raft, even at the four weakest levels, which do not require it. Its reads are local at those levels, but its writes take 295 ms and fail during a partition.",
    head: &["Level", "What a client is promised", "Round trips", "Cut off from a majority"],
    rows: &[
        row(
            "eventual",
            &["Eventual", "All replicas agree some day.", "None.", "Answers."],
            "",
            &[sources::HAT],
            &[runs::EVENTUAL, runs::ONE_REPLICA],
        ),
        row(
            "monotonic",
            &["Monotonic reads", "No read is older than one before.", "None.", "Answers."],
            "Consistency levels lie on one scale of strength.",
            &[sources::TERRY, sources::HAT],
            &[runs::MONOTONIC, runs::CAUSAL_PARTITIONED],
        )
        .but(IMPLIED_BY_CAUSAL),
        row(
            "own",
            &[
                "Read your writes",
                "Reads show what the client wrote.",
                "None, if the client stays with its replica.",
                "Answers those who stay.",
            ],
            "Read your writes needs the leader.",
            &[sources::TERRY, sources::HAT],
            &[runs::OWN_WRITES, runs::CAUSAL_PARTITIONED],
        )
        .but(IMPLIED_BY_CAUSAL),
        row(
            "causal",
            &[
                "Causal",
                "Who sees an effect sees its causes.",
                "None, if the client stays with its replica.",
                "Answers those who stay.",
            ],
            "Causal consistency takes a round trip between regions.",
            &[sources::AHAMAD, sources::HAT],
            &[runs::CAUSAL, runs::CAUSAL_PARTITIONED],
        )
        .but("the latency of a causal write. Writes in the second run wait for no other replica, but they wait out the uncertainty of clocks, which causal consistency does not require."),
        row(
            "atomic",
            &["Read atomic", "Nobody sees half of a transaction.", "None.", "Answers."],
            "",
            &[sources::RAMP, sources::HAT],
            &[],
        ),
        row(
            "bounded",
            &[
                "Bounded staleness",
                "No read misses a write that is older than the bound.",
                "None while the replica is near enough in time; otherwise one.",
                "Refuses once the cut outlasts the bound.",
            ],
            "CAP makes a store say how old its answers may be.",
            &[sources::HAT],
            &[runs::BOUNDED],
        ),
        row(
            "snapshot",
            &[
                "Snapshot isolation, serializable",
                "Transactions see one state; or act as if one after the other.",
                "At least one to commit a transaction that writes. None to read an older snapshot.",
                "Refuses to commit writes. Can still read an older snapshot.",
            ],
            "",
            &[sources::BERENSON, sources::HAT],
            &[runs::SNAPSHOT],
        )
        .but("a commit, or a partition. The run shows snapshot reads only."),
        row(
            "sequential",
            &[
                "Sequential",
                "One order of all operations, which keeps that of each client.",
                "For a read and a write together the delay of a message, at least.",
                "Refuses.",
            ],
            "Sequential consistency takes time that grows with log n.",
            &[sources::LIPTON_SANDBERG, sources::ATTIYA_WELCH],
            &[],
        ),
        row(
            "linearizable",
            &[
                "Linearizable",
                "The same, and the order agrees with the clock on the wall.",
                "To the leader, and one more unless it has a lease. Without a leader, one or two to a quorum.",
                "Refuses.",
            ],
            "A linearizable operation takes a round trip for each replica.",
            &[sources::HERLIHY_WING, sources::ONGARO, sources::ABD],
            &[
                runs::LEASE_FAR,
                runs::INDEX,
                runs::INDEX_PARTITIONED,
                runs::EPAXOS_FAST,
                runs::EPAXOS_SLOW,
            ],
        ),
        row(
            "strict",
            &[
                "Strictly serializable",
                "The same for transactions.",
                "At least one to a majority. Two-phase commit across shards takes two. The level needs no synchronized clocks, but Spanner uses them and waits out their uncertainty (commit wait). That wait overlaps with replication.",
                "Refuses.",
            ],
            "",
            &[sources::SPANNER, sources::FOUNDATION_DB],
            &[runs::TRANSACTION, runs::COMMIT_WAIT],
        )
        .but("a design without clocks, or a partition. Both runs use two-phase commit with commit wait. In the first run, replication hides the whole wait."),
    ],
};
