//! The seven dualities: a table of the conditions for each trade-off, and a pair of runs for each.

use super::Expectation::{Holds, Reads, Says};
use super::runs::{holds, reads, says, violated};
use super::{Duality, Pole, Run, Table, row, runs, sources};

const fn pole(name: &'static str, words: &'static str, run: Run) -> Pole {
    Pole { name, words, run }
}

/// All dualities, in the order of their table.
pub const DUALITIES: &[Duality] = &[
    Duality {
        id: "safety",
        poles: [
            pole(
                "Safety",
                "Waiting for more blocks makes it less likely that an attacker reverses a decision, but delays the decision.",
                says(
                    "Processes wait for twelve blocks",
                    ("agreement", "agreement so far"),
                    "layers?show=chain&n=5&f=2&len=45&seed=1&deep=12&t=12",
                )
                .and(&[Says("termination", "not all have decided"), Reads("undone", "32.8 %")]),
            ),
            pole(
                "Liveness",
                "A process that decides after the first block decides quickly, but its decision may be reversed.",
                violated(
                    "Processes wait for one block, and the decision is reversed",
                    "agreement",
                    "layers?show=chain&n=5&f=2&len=45&seed=1&deep=1&t=12",
                )
                .and(&[Holds("termination"), Reads("undone", "79.5 %")]),
            ),
        ],
    },
    Duality {
        id: "availability",
        poles: [
            pole(
                "Linearizability",
                "A replica that is partitioned from the majority refuses requests instead of returning possibly stale data.",
                violated(
                    "A read needs three of five replicas, and gets no answer",
                    "available",
                    "quorums?n=5&w=3&wb=never&pace=manual&timeout=200ms&tries=1&len=1s&ev=ic1-1@0.05,pDE@0.25,ic1-1@0.3,ic3-0@0.5&t=0.85&r=3",
                )
                .and(&[Holds("meet"), Reads("stale", "0")])
                .seen_in("history"),
            ),
            pole(
                "Availability",
                "A partitioned replica answers from its local data.",
                violated(
                    "A read needs one replica, and returns a stale value",
                    "linearizable",
                    "quorums?n=5&w=3&wb=never&pace=manual&timeout=200ms&tries=1&len=1s&ev=ic1-1@0.05,pDE@0.25,ic1-1@0.3,ic3-0@0.5&t=0.85&r=1",
                )
                .and(&[Holds("available"), Reads("stale", "1")])
                .seen_in("history"),
            ),
        ],
    },
    Duality {
        id: "freshness",
        poles: [
            pole(
                "Freshness",
                "To return a very recent value, a replica must wait for an update from the leader.",
                reads(
                    "Read latency in Singapore with a staleness bound of 10 ms",
                    ("read", "218.1 ms"),
                    "latency?level=bounded&len=6s&age=10ms&t=6",
                )
                .and(&[Holds("promise")]),
            ),
            pole(
                "Low read latency",
                "To answer immediately, a replica returns its local value, which may be stale.",
                reads(
                    "Read latency in Singapore with a staleness bound of 2 s",
                    ("read", "1.0 ms"),
                    "latency?level=bounded&len=6s&age=2s&t=6",
                )
                .and(&[Holds("promise")]),
            ),
        ],
    },
    Duality {
        id: "order",
        poles: [
            pole(
                "Order",
                "For every later read to see a write, the write quorum must overlap every read quorum. Here, a write waits for three of five replicas.",
                holds(
                    "Writes wait for three of five replicas, and the history is linearizable",
                    "linearizable",
                    "quorums?n=5&r=3&net=continents&w=3&t=4",
                )
                .and(&[Reads("write", "52.5 ms")]),
            ),
            pole(
                "Low write latency",
                "A write that waits for only one replica is faster, but a later read may miss it.",
                violated(
                    "Writes wait for one replica, and the history is not linearizable",
                    "linearizable",
                    "quorums?n=5&r=3&net=continents&w=1&t=4",
                )
                .and(&[Reads("write", "26.6 ms")]),
            ),
        ],
    },
    Duality {
        id: "coordination",
        poles: [
            pole(
                "Coordination",
                "Operations that could violate an invariant if they ran concurrently, such as booking the last seat, run one at a time.",
                violated(
                    "No side of the partition has a majority, so all writes wait",
                    "available",
                    "cap?mode=cp&part=middle&t=2.4",
                )
                .and(&[Reads("availability-larger", "0 %"), Reads("availability-smaller", "0 %")]),
            ),
            pole(
                "Confluence",
                "Updates that can be merged in any order, such as additions to a set of versions, run concurrently at every replica.",
                Run { link: "cap?mode=ap&part=middle&t=2.4", ..runs::SIBLINGS },
            ),
        ],
    },
    Duality {
        id: "determinism",
        poles: [
            pole(
                "Determinism",
                "A fixed timeout is predictable, but does not adjust when message delays increase.",
                runs::FIXED,
            ),
            pole(
                "Adaptivity",
                "An adaptive timeout causes fewer false suspicions, but its behaviour cannot be predicted in advance.",
                runs::ADDITIVE,
            ),
        ],
    },
    Duality {
        id: "regions",
        poles: [
            pole(
                "Regional consistency",
                "Within one region, a client reads the latest value almost immediately.",
                reads(
                    "Latency of a linearizable read within one region",
                    ("read", "1.3 ms"),
                    "latency?level=lease&len=6s&net=region&t=6",
                )
                .and(&[Holds("linearizable")]),
            ),
            pole(
                "Global consistency",
                "Across continents, reading the latest value takes a long round trip. Only a read that accepts stale data can avoid it.",
                reads(
                    "Latency of a linearizable read from Singapore",
                    ("read", "226.0 ms"),
                    "latency?level=lease&len=6s&net=planet&t=6",
                )
                .and(&[Holds("linearizable")]),
            ),
        ],
    },
];

pub const TABLE: Table = Table {
    id: "dualities-table",
    title: "Seven dualities",
    about: "A duality is a pair of desirable properties that conflict under certain conditions. The table gives those conditions. Each duality has a pair of runs.",
    head: &[
        "Duality",
        "Condition for the trade-off",
        "Techniques for the first property",
        "Techniques for the second property",
        "Examples",
    ],
    rows: &[
        row(
            "safety",
            &[
                "Safety ↔ liveness",
                "Only while message delays are unbounded. Raft and Paxos provide both properties once messages arrive on time.",
                "Majority quorums and terms.",
                "Deciding without a majority, or before the outcome is certain. Timeouts and randomization improve liveness without weakening safety.",
                "Raft, Paxos.",
            ],
            "A timeout chooses liveness over safety.",
            &[sources::FLP, sources::DLS],
            &[runs::NEVER_WRONG, runs::ALWAYS_DONE],
        ),
        row(
            "availability",
            &[
                "Linearizability ↔ availability",
                "Only during a partition, and separately for each operation.",
                "Quorums.",
                "Replicas that answer locally, hinted handoff, and merging of conflicts.",
                "etcd; Dynamo.",
            ],
            "Consistency means that all nodes see the same data.",
            &[sources::GILBERT_LYNCH],
            &[runs::REFUSED, runs::STALE],
        ),
        row(
            "freshness",
            &[
                "Freshness ↔ low read latency",
                "Always, if the most up-to-date replica is far away.",
                "Reads from the leader or a majority; leases.",
                "Reads from the nearest replica, with bounded staleness.",
                "Spanner; follower reads of CockroachDB.",
            ],
            "Freshness costs availability.",
            &[sources::ABADI, sources::ATTIYA_WELCH],
            &[runs::INDEX, runs::EVENTUAL],
        ),
        row(
            "order",
            &[
                "Order ↔ low write latency",
                "Always, if replicas are far apart.",
                "Waiting for a majority or for all replicas.",
                "Immediate acknowledgment with asynchronous replication.",
                "PC/EC and PA/EL stores.",
            ],
            "",
            &[sources::ABADI, sources::LIPTON_SANDBERG],
            &[runs::MAJORITY_WRITE, runs::LEADER_WRITE, runs::LEADER_ALONE],
        ),
        row(
            "coordination",
            &[
                "Coordination ↔ confluence",
                "Only for invariants that two individually valid updates can violate together, such as a non-negative balance or a unique name.",
                "Locks, a single leader, transactions.",
                "Mergeable data types (CRDTs); escrow, which divides a limit among the replicas in advance.",
                "Bank accounts; counters, carts.",
            ],
            "A counter needs a leader.",
            &[sources::CALM, sources::COORDINATION, sources::SHAPIRO],
            &[runs::ONE_ORDER, runs::MERGED, runs::ADDED_UP, runs::OVERDRAWN, runs::ESCROW],
        ),
        row(
            "determinism",
            &[
                "Determinism ↔ adaptivity",
                "Rarely. Nondeterministic inputs can be recorded, so that the run can be replayed.",
                "Fixed timeouts; simulated time.",
                "Timeouts that adapt to network delays.",
                "FoundationDB, which is tested in simulated time; this atlas.",
            ],
            "",
            &[sources::FOUNDATION_DB],
            &[runs::FIXED, runs::ADDITIVE],
        ),
        row(
            "regions",
            &[
                "Regional consistency ↔ global consistency",
                "Always, if users live far apart.",
                "A home region for each record.",
                "A quorum across all regions, or weaker guarantees.",
                "PNUTS; Spanner.",
            ],
            "",
            &[sources::PNUTS, sources::SPANNER],
            &[runs::LEASE_NEAR, runs::LEASE_FAR],
        ),
    ],
};
