//! The diagram's examples and their captions.

use figure::{Preset, Step, step};
use machine::Time;

const FAILED: &str = "not every request answered";
const NONE_FAILED: &str = "all requests are answered";

/// The examples.
pub static PRESETS: &[Preset] = &[
    Preset::new("log", "etcd: leader and majority", "store=log", LOG).with_question(
        1,
        "What will the clients in America get?",
        &[("errors", "c4 is refused"), ("stale values", "c4 reads")],
    ),
    Preset::new("one", "Cassandra at ONE: the nearest replica", "store=cassandra-one", ONE)
        .with_question(
            0,
            "A partition will separate America from Europe. Will clients in America get answers?",
            &[("yes, all of them", "the network is cut"), ("no", FAILED)],
        ),
    Preset::new("sloppy", "Dynamo, Riak: sloppy quorums and siblings", "store=dynamo", SLOPPY)
        .with_question(
            0,
            "A partition will separate America from most replicas of each key. What will happen in America?",
            &[("fallback replicas answer", "the network is cut"), ("requests fail", FAILED)],
        ),
    Preset::new("timeline", "PNUTS: one master per record", "store=timeline", TIMELINE)
        .with_question(
            0,
            "A partition will separate America from Europe. Can both sides still write every record?",
            &[("yes", NONE_FAILED), ("no, only the side with the record's master can", FAILED)],
        ),
    Preset::new("strict", "Cassandra at QUORUM: two of three", "store=cassandra-quorum", STRICT)
        .with_question(
            0,
            "A partition will separate America from Europe. Can America still reach two replicas of each key?",
            &[("yes", NONE_FAILED), ("no", FAILED)],
        ),
    Preset::new("follower", "DynamoDB's default reads", "store=follower", FOLLOWER).with_question(
        0,
        "A partition will separate America from Europe. What can clients in America still do?",
        &[("read and write", NONE_FAILED), ("only read", FAILED)],
    ),
    Preset::new("session", "Cosmos DB's default: session consistency", "store=cosmos", SESSION)
        .with_question(
            0,
            "A partition will separate America from Europe. Can clients in America still write?",
            &[("yes", NONE_FAILED), ("no", FAILED)],
        ),
    Preset::new("w1", "MongoDB with w:1: the leader alone", "store=leader&lead=iad", ALONE)
        .with_question(
            1,
            "The partition will heal. What happens to the writes that only America has stored?",
            &[
                ("Europe adopts them", "no acknowledged write lost"),
                ("they are rolled back", "acknowledged writes lost"),
            ],
        ),
    Preset::new("lease", "CockroachDB: leaseholder reads", "store=lease", LEASE).with_question(
        0,
        "A partition will separate America from the leaseholder. Can clients in America still read?",
        &[("yes", NONE_FAILED), ("no", FAILED)],
    ),
];

static LOG: &[Step] = &[
    step(
        Time::ms(3_000),
        "Three replicas are in Europe and two in America. As in etcd, every read and write waits for a majority, three of five. The store is linearizable, but each request pays for that wait.",
        &["readout:p50", "store:log"],
    ),
    step(
        Time::ms(4_100),
        "A partition separates the continents. America has only two of the five replicas.",
        &["n:D", "n:E"],
    ),
    step(
        Time::ms(6_500),
        "During the partition, the store refuses requests to stay consistent (PC). Otherwise, it waits to stay consistent (EC).",
        &["verdict:class"],
    ),
    step(
        Time::ms(11_000),
        "Every store in the tree ran separate tests, in which a partition left the leader's region in the minority. The checked histories decide each store's class.",
        &["sign:leaf"],
    ),
];

static ONE: &[Step] = &[
    step(
        Time::ms(3_000),
        "The nearest replica answers alone, in about a millisecond. Cassandra's drivers use this level by default (LOCAL_ONE).",
        &["readout:p50", "store:cassandra-one"],
    ),
    step(
        Time::ms(7_500),
        "During the partition, both sides answer every request. Neither side sees the other's writes.",
        &["readout:stale"],
    ),
    step(
        Time::ms(11_000),
        "After the partition, the write with the latest wall-clock timestamp wins, and conflicting writes are discarded. The store is PA/EL. (Abadi 2012)",
        &["verdict:class", "verdict:no-lost-write"],
    ),
];

static SLOPPY: &[Step] = &[
    step(
        Time::ms(3_000),
        "Each request waits for two replicas. Concurrent writes are kept as siblings, so a read can return several values even on a healthy network (EL).",
        &["readout:p50", "store:dynamo"],
    ),
    step(
        Time::ms(7_500),
        "Fallback replicas stand in for the unreachable ones, so both sides accept writes (PA). No write is lost, but clients must merge the siblings. (DeCandia 2007, sec. 4.4 and 4.6)",
        &["verdict:class", "verdict:no-lost-write"],
    ),
];

static TIMELINE: &[Step] = &[
    step(
        Time::ms(3_000),
        "Each record has one master, which orders its writes. The nearest replica serves reads, so they can be stale. (Cooper 2008)",
        &["store:timeline"],
    ),
    step(
        Time::ms(7_500),
        "The side without the master can read a record but cannot write it. Reads grow staler, but writes never conflict. PNUTS is the only PC/EL store in Abadi's list of 2012.",
        &["verdict:class"],
    ),
];

static STRICT: &[Step] = &[
    step(
        Time::ms(3_000),
        "Each request needs two of the key's three replicas, so a read sees every completed write. This run is linearizable because its clocks are exact. Real clocks have skew, so Cassandra does not guarantee linearizability at QUORUM.",
        &["store:cassandra-quorum", "verdict:linearizable"],
    ),
    step(
        Time::ms(7_500),
        "America cannot reach two replicas of either key, so its requests fail.",
        &["verdict:class"],
    ),
];

static FOLLOWER: &[Step] = &[
    step(
        Time::ms(3_000),
        "Writes go through a leader and a majority, and the nearest replica serves reads. DynamoDB's default reads work this way, although its replicas are in one region. (Elhemali 2022)",
        &["store:follower"],
    ),
    step(
        Time::ms(7_500),
        "America refuses writes and serves stale reads. The store counts as PC because it never promised fresh reads, and its writes stay in one order.",
        &["verdict:class", "readout:stale"],
    ),
];

static SESSION: &[Step] = &[
    step(
        Time::ms(3_000),
        "One region commits writes locally and replicates them asynchronously. A session token ensures that clients read their own writes. Each node here stands for the four replicas of a Cosmos DB region.",
        &["store:cosmos"],
    ),
    step(
        Time::ms(7_500),
        "America cannot reach the write region, so its writes fail and its reads are stale. This model has no failover. In Cosmos DB, a failover can lose the writes that were not yet replicated.",
        &["verdict:class", "readout:stale"],
    ),
];

static ALONE: &[Step] = &[
    step(
        Time::ms(3_000),
        "The leader is in Virginia, and acknowledges each write before replicating it. This was MongoDB's default before version 5.0, of 2021.",
        &["store:leader", "n:D"],
    ),
    step(
        Time::ms(6_500),
        "Virginia kept acknowledging writes until it noticed the partition. Europe elected another leader.",
        &["sign:leader"],
    ),
    step(
        Time::ms(11_000),
        "Those acknowledged writes are now lost. The store gives up consistency only during a partition, so it is PA/EC. (Abadi 2012)",
        &["verdict:no-lost-write", "verdict:class"],
    ),
];

static LEASE: &[Step] = &[
    step(
        Time::ms(3_000),
        "Writes wait for a majority. The leader holds a lease, so it serves linearizable reads without contacting other replicas, like a leaseholder in CockroachDB.",
        &["readout:p50", "store:lease"],
    ),
    step(
        Time::ms(7_500),
        "America cannot reach the leaseholder, so its reads and writes fail. The store is PC/EC.",
        &["verdict:class"],
    ),
];
