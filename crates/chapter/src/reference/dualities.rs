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
                "The more blocks a process waits for, the less likely an attacker undoes its decision, and the longer it stays undecided.",
                says(
                    "Waiting for twelve blocks",
                    ("agreement", "agreement so far"),
                    "layers?show=chain&n=5&f=2&len=45&seed=1&deep=12&t=12",
                )
                .and(&[Says("termination", "not all have decided"), Reads("undone", "32.8 %")]),
            ),
            pole(
                "Liveness",
                "A process that decides at the first block decides soon, and may have to take it back.",
                violated(
                    "After one block: the decision is undone",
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
                "Whoever is cut off from the majority refuses, and tells nobody what may be old.",
                violated(
                    "A read needs three of five, and gets no answer",
                    "available",
                    "quorums?n=5&w=3&wb=never&pace=manual&timeout=200ms&tries=1&len=1s&ev=ic1-1@0.05,pDE@0.25,ic1-1@0.3,ic3-0@0.5&t=0.85&r=3",
                )
                .and(&[Holds("meet"), Reads("stale", "0")])
                .seen_in("history"),
            ),
            pole(
                "Availability",
                "Whoever is cut off answers with what it has.",
                violated(
                    "A read needs one, and gets an old value",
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
                "To know a very recent value a replica has to wait for news from the leader.",
                reads(
                    "A read in Singapore that may be 10 ms old takes",
                    ("read", "218.1 ms"),
                    "latency?level=bounded&len=6s&age=10ms&t=6",
                )
                .and(&[Holds("promise")]),
            ),
            pole(
                "Speed of reads",
                "To answer at once it says what it has, which may be old.",
                reads(
                    "One that may be 2 s old takes",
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
                "If every later read is to see a write, it waits for enough replicas to meet each read: here for three of five.",
                holds(
                    "Three of five store a write, and one order explains all",
                    "linearizable",
                    "quorums?n=5&r=3&net=continents&w=3&t=4",
                )
                .and(&[Reads("write", "52.5 ms")]),
            ),
            pole(
                "Speed of writes",
                "If a single replica acknowledges a write, it is quicker, and a later read may miss it.",
                violated(
                    "One stores it, and no order does",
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
                "What could break a rule when two do it at once, such as taking the last seat, is done one after the other.",
                violated(
                    "No side has a majority, and all writes wait",
                    "available",
                    "cap?mode=cp&part=middle&t=2.4",
                )
                .and(&[Reads("availability-larger", "0 %"), Reads("availability-smaller", "0 %")]),
            ),
            pole(
                "Confluence",
                "What can be merged in any order, such as a set of versions, is done everywhere at once.",
                Run { link: "cap?mode=ap&part=middle&t=2.4", ..runs::SIBLINGS },
            ),
        ],
    },
    Duality {
        id: "determinism",
        poles: [
            pole(
                "Determinism",
                "A fixed timeout does the same every day, also on the day when all messages are later.",
                runs::FIXED,
            ),
            pole(
                "Adaptivity",
                "One that learns from its mistakes makes fewer of them, and nobody can say beforehand what it will do.",
                runs::ADDITIVE,
            ),
        ],
    },
    Duality {
        id: "regions",
        poles: [
            pole(
                "Strong in one place",
                "Within one region the newest value is there almost at once.",
                reads(
                    "A linearizable read within a region",
                    ("read", "1.3 ms"),
                    "latency?level=lease&len=6s&net=region&t=6",
                )
                .and(&[Holds("linearizable")]),
            ),
            pole(
                "The same everywhere",
                "Across the planet it is a long round trip away, unless an older one will do.",
                reads(
                    "The same read from Singapore",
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
    about: "Two good things, of which more of one may cost some of the other: not always, and it matters when. Each has a pair of runs.",
    head: &[
        "Duality",
        "When you have to choose",
        "Towards the first",
        "Towards the second",
        "Where it is seen",
    ],
    rows: &[
        row(
            "safety",
            &[
                "Safety ↔ liveness",
                "Only while messages may be late. Raft and Paxos have both once they are on time.",
                "Majorities, terms.",
                "Deciding without a majority, or before it is certain. Timeouts and coins help at no cost in safety.",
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
                "Only while the network is cut, and for each operation apart.",
                "Quorums.",
                "Copies that answer for themselves, hints, merging.",
                "etcd; Dynamo.",
            ],
            "Consistency means that all nodes see the same data.",
            &[sources::GILBERT_LYNCH],
            &[runs::REFUSED, runs::STALE],
        ),
        row(
            "freshness",
            &[
                "Freshness ↔ speed of reads",
                "Always, if the newest copy is far away.",
                "Asking the leader or a majority; leases.",
                "Reads from the nearest replica, within a bound.",
                "Spanner; follower reads of CockroachDB.",
            ],
            "Freshness costs availability.",
            &[sources::ABADI, sources::ATTIYA_WELCH],
            &[runs::INDEX, runs::EVENTUAL],
        ),
        row(
            "order",
            &[
                "Order ↔ speed of writes",
                "Always, if replicas are far apart.",
                "Waiting for a majority, or for all.",
                "Acknowledging at once, replicating later.",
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
                "Only for rules that two changes may break together though neither does alone: a balance that must not fall below 0, a name that is given once.",
                "Locks, one leader, transactions.",
                "Data types that merge; shares of a bound, dealt out beforehand.",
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
                "Hardly ever: what is not determined can be recorded, and the run repeated.",
                "Fixed timeouts; simulated time.",
                "Timeouts that follow the network.",
                "FoundationDB, which is tested in simulated time; this atlas.",
            ],
            "",
            &[sources::FOUNDATION_DB],
            &[runs::FIXED, runs::ADDITIVE],
        ),
        row(
            "regions",
            &[
                "Strong in one place ↔ the same everywhere",
                "Always, if users live far apart.",
                "A home region for each record.",
                "A quorum over all regions, or weaker promises.",
                "PNUTS; Spanner.",
            ],
            "",
            &[sources::PNUTS, sources::SPANNER],
            &[runs::LEASE_NEAR, runs::LEASE_FAR],
        ),
    ],
};
