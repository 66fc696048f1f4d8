//! Diagram 4, PACELC: during a partition a store chooses between availability and consistency, and
//! otherwise between latency and consistency.
//!
//! Eight store configurations (`crate::kit::setups`) run real protocols under the same workload and
//! the same partition. The measured behaviour of each decides its leaf in a decision tree.
//!
//! - This file holds the diagram's entry, its examples and their tours.
//! - `diagram` configures the main run and computes the verdicts and metrics.
//! - `params` declares the parameters.
//! - `measurements` runs every configuration, classifies it and computes its yearly cost.
//! - `draw` draws the decision tree, and `text_alternative` presents it as a table.
//! - `target` lists the objects that a user can point at.

mod diagram;
mod draw;
mod measurements;
mod params;
mod target;
mod text_alternative;

use crate::kit::cluster::{self, LEGEND};
use crate::kit::geography;
use figure::{Entry, LegendSymbol, Preset, Step, Task, View, concat_legends, step, told, words};
use machine::Time;

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "PACELC, measured",
    purpose: words(
        "A store that is cut off refuses or answers. All the rest of the time it waits for others, or it does not. See what eight set-ups do, and what that costs you.",
    ),
    hint: "Click a store to run it, or a region on the map to move a replica.",
    prompt: words("What does your own store do on the other 364 days of the year?"),
    choice: Some("store"),
    samples: Some(("Your own round-trip times", "a table of regions, in ms")),
    tasks: told(&[
        Task {
            id: "pcel",
            words: "Find a store that refuses when it is cut off, and does not wait otherwise.",
            hints: [
                "Its reads are answered nearby; its writes need somebody who may be far.",
                "Click one of the stores in the leaf PC/EL.",
            ],
        },
        Task {
            id: "paec",
            words: "Find one that answers when it is cut off, and waits otherwise.",
            hints: [
                "Some replica has to stand in for those that are out of reach.",
                "Click one of the stores in the leaf PA/EC.",
            ],
        },
        Task {
            id: "pael",
            words: "Find one that answers when it is cut off, and never waits.",
            hints: [
                "Its clients must be content with what the nearest replica has.",
                "Click one of the stores in the leaf PA/EL.",
            ],
        },
        Task {
            id: "lose",
            words: "Make a store lose a write that it had acknowledged.",
            hints: [
                "A write that only the leader has goes with the leader.",
                "Choose \"the leader alone\", let a region on the smaller side lead, and play past the cut.",
            ],
        },
        Task {
            id: "cheapest",
            words: "Find prices at which another leaf is the cheapest.",
            hints: [
                "Waiting costs every day; refusing and wrong answers cost only during a cut.",
                "Under \"Your costs\", let 100 ms more lose 20 % of the revenue, and have a wrong answer cost nothing.",
            ],
        },
    ]),
    presets: PRESETS,
    views: VIEWS,
    legend: &SIGNS,
    claims: &[("class", "class measured"), cluster::CONVERGED],
    ..cluster::entry::<diagram::Pacelc>("pacelc", 4)
};

const VIEWS: &[View] = &[
    View { id: "tree", label: "Tree" },
    View { id: "map", label: "Map" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
];

const OWN: [LegendSymbol; draw::SIGNS.len() + geography::SIGNS.len()] =
    concat_legends(draw::SIGNS, geography::SIGNS);
static SIGNS: [LegendSymbol; LEGEND.len() + OWN.len()] = concat_legends(LEGEND, &OWN);

static PRESETS: &[Preset] = &[
    Preset::new("log", "Spanner, CockroachDB, etcd: leader and majority", "store=log", LOG).with_question(1, "What will the clients in America be told?", &[("nothing: they are refused", "c4 is refused"), ("old values", "c4 reads")]),
    Preset::new("one", "Cassandra at ONE: the nearest replica", "store=one", ONE).with_question(0, "The ocean will be cut. Will clients in America be answered?", &[("yes, all of them", "the network is cut"), ("no", "not every request answered")]),
    Preset::new("sloppy", "Dynamo, Riak: whoever answers", "store=sloppy", SLOPPY).with_question(0, "The ocean will be cut, and most owners of a key are in Europe. What will happen in America?", &[("others stand in for them", "the network is cut"), ("requests fail", "not every request answered")]),
    Preset::new("timeline", "PNUTS: a master for each record", "store=timeline", TIMELINE).with_question(0, "The ocean will be cut. Can America still write every record?", &[("yes", "all requests are answered"), ("no, only those with a master there", "not every request answered")]),
    Preset::new("strict", "Cassandra at QUORUM: two of three owners", "store=strict", STRICT).with_question(0, "The ocean will be cut. Can America still reach two owners of each key?", &[("yes", "all requests are answered"), ("not of each", "not every request answered")]),
    Preset::new("follower", "DynamoDB's default reads", "store=follower", FOLLOWER).with_question(0, "The ocean will be cut. What can America still do?", &[("read and write", "all requests are answered"), ("read alone", "not every request answered")]),
    Preset::new(
        "session",
        "Cosmos DB's default: what you wrote yourself",
        "store=session",
        SESSION,
    ).with_question(0, "The ocean will be cut. Can America still write?", &[("yes", "all requests are answered"), ("no", "not every request answered")]),
    Preset::new(
        "w1",
        "MongoDB with w:1, Kafka with acks=1: the leader alone",
        "store=leader&lead=iad",
        ALONE,
    ).with_question(1, "The ocean will be mended. What becomes of what Virginia alone has stored?", &[("Europe takes it over", "no acknowledged write lost"), ("it is thrown away", "acknowledged writes lost")]),
];

static LOG: &[Step] = &[
    step(
        Time::ms(3_000),
        "Three replicas in Europe, two in America. Every answer waits for a majority, three of five. That makes the store linearizable, and half of all answers slower than \"latency p50\". Spanner (Corbett 2012), etcd and CockroachDB (25.1) work so.",
        &["readout:p50", "store:log"],
    ),
    step(
        Time::ms(4_100),
        "The ocean is cut: America has two of the five replicas.",
        &["n:D", "n:E"],
    ),
    step(
        Time::ms(6_500),
        "Partitioned, this store stays consistent and refuses: PC. Else it is consistent too, and waits: EC. That is where it hangs in the tree.",
        &["verdict:class"],
    ),
    step(
        Time::ms(11_000),
        "All eight set-ups ran under the same cut. What they did decides their leaf, not what their makers say.",
        &["sign:leaf"],
    ),
];

static ONE: &[Step] = &[
    step(
        Time::ms(3_000),
        "Whoever is nearest answers: half of all answers take a millisecond. This is how Cassandra's drivers ask if they are told nothing else (LOCAL_ONE).",
        &["readout:p50", "store:one"],
    ),
    step(
        Time::ms(7_500),
        "During the cut both sides answer every request. Neither hears what the other writes.",
        &["readout:stale"],
    ),
    step(
        Time::ms(11_000),
        "Afterwards the later timestamp wins: PA/EL, and of two writes one is gone. (DeCandia 2007; Abadi 2012)",
        &["verdict:class", "verdict:linearizable"],
    ),
];

static SLOPPY: &[Step] = &[
    step(
        Time::ms(3_000),
        "Two replicas must answer, so it waits for the second nearest.",
        &["readout:p50", "store:sloppy"],
    ),
    step(
        Time::ms(7_500),
        "When the owners of a key cannot be reached, others stand in for them: nobody is refused. (DeCandia 2007, sec. 4.6)",
        &["verdict:class"],
    ),
];

static TIMELINE: &[Step] = &[
    step(
        Time::ms(3_000),
        "Each record has one master, which orders its writes. Reads ask the nearest copy. (Cooper 2008)",
        &["store:timeline"],
    ),
    step(
        Time::ms(7_500),
        "Cut off from the master, a record can be read and not written. It is the only PC/EL store in Abadi's list of 2012.",
        &["verdict:class"],
    ),
];

static STRICT: &[Step] = &[
    step(
        Time::ms(3_000),
        "Two of the three owners of a key must answer. Reads and writes always meet, and still this is not linearizable: see figure 3. (Cassandra 5, read at QUORUM)",
        &["store:strict", "verdict:linearizable"],
    ),
    step(
        Time::ms(7_500),
        "On the smaller side two owners are out of reach, and requests fail.",
        &["verdict:class"],
    ),
];

static FOLLOWER: &[Step] = &[
    step(
        Time::ms(3_000),
        "Writes go through a leader and a majority, reads to the nearest replica. So DynamoDB reads unless it is asked for more. (Elhemali 2022)",
        &["store:follower"],
    ),
    step(
        Time::ms(7_500),
        "In America writes are refused and reads are old: what is PC for one is PA for the other. The class belongs to the request.",
        &["verdict:class", "readout:stale"],
    ),
];

static SESSION: &[Step] = &[
    step(
        Time::ms(3_000),
        "A client carries a token of what it wrote. The nearest replica answers as soon as it has come that far. (Cosmos DB, consistency levels, August 2025)",
        &["store:session"],
    ),
    step(
        Time::ms(7_500),
        "Cut off, America refuses writes, and reads are old but for what each client wrote itself.",
        &["verdict:class", "readout:stale"],
    ),
];

static ALONE: &[Step] = &[
    step(
        Time::ms(3_000),
        "Virginia leads, and acknowledges writes before anybody else has them. That was MongoDB's default before version 5, of 2021, and Kafka's before version 3.",
        &["store:leader", "n:D"],
    ),
    step(
        Time::ms(6_500),
        "Cut off, Virginia went on acknowledging until it noticed; Europe elected another leader.",
        &["sign:leader"],
    ),
    step(
        Time::ms(11_000),
        "Its writes of that time are gone, although clients were told that they are written.",
        &["verdict:no-lost-write"],
    ),
];
