//! Diagram 8, latency and consistency: how long reads and writes take at each consistency level
//! when the replicas are in real cloud regions.
//!
//! The main run is a store at the selected level (`protocols::store::levels`), on a network built
//! from measured round-trip times (`crate::kit::geography`). Auxiliary runs measure every level,
//! and each result appears next to its closed-form prediction.
//!
//! - This file holds the diagram's entry, its examples and their tours.
//! - `diagram` configures the main run and computes the verdicts and metrics.
//! - `params` declares the parameters.
//! - `costs` measures every way of reading and writing, and checks its guarantee.
//! - `transactions` sets up the run for transactions over two shards, and `request_order` sorts
//!   its requests.
//! - `draw` draws the chart, and `text_alternative` presents it as a table.
//! - `target` lists the objects that a user can point at.

mod costs;
mod diagram;
mod draw;
mod params;
mod request_order;
mod target;
#[cfg(test)]
mod tests;
mod text_alternative;
mod transactions;

use crate::kit::cluster::{self, LEGEND};
use crate::kit::geography;
use figure::{Entry, LegendSymbol, Preset, Step, Task, View, concat_legends, step, told, words};
use machine::Time;

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "What consistency costs",
    purpose: words(
        "Every answer waits for somebody. Pick what a read promises, and see for whom it waits, and how long.",
    ),
    hint: "Click a promise to run it, or a region on the map to put a replica there.",
    prompt: words(
        "Which of your requests need the answer that everybody agrees on, and which only need one soon?",
    ),
    choice: Some("level"),
    samples: Some(("Your own round-trip times", "a table of regions, in ms")),
    tasks: told(&[
        Task {
            id: "near",
            words: "Read linearizably in less than 2 ms somewhere, with replicas far apart, and say what it cost the writes.",
            hints: [
                "Who leads need not ask far, if it is sure that it still leads.",
                "Choose linearizable by lease, and ask from the leader's region. Then look at what writes cost the others.",
            ],
        },
        Task {
            id: "moving",
            words: "Let clients move, and find a promise that keeps their own writes in sight.",
            hints: [
                "A client can carry what it has seen to the next replica.",
                "Switch on \"clients move\" and choose read your writes, or causal.",
            ],
        },
        Task {
            id: "halve",
            words: "Halve how long a strictly serializable write from Singapore takes, by moving one replica.",
            hints: [
                "After your way to the leader it waits for its majority twice: both should be near you.",
                "Put a replica into Tokyo and take the one in Virginia away. Then lead from Singapore, and ask from there.",
            ],
        },
        Task {
            id: "beat",
            words: "Read linearizably, without jitter, in less time than any leader would need.",
            hints: [
                "Whatever you try, count the messages that the answer had to wait for.",
                "It cannot be done. With a lease, a leader in the nearest replica's region already answers reads locally, and distant writes pay instead. The lower bound applies to the sum: a read plus a write take at least one message delay between the replicas.",
            ],
        },
    ]),
    presets: PRESETS,
    views: VIEWS,
    legend: &SIGNS,
    claims: &[("promise", "what the level promises")],
    ..cluster::entry::<diagram::Latency>("latency", 8)
};

const VIEWS: &[View] = &[
    View { id: "costs", label: "Levels" },
    View { id: "map", label: "Map" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
];

const OWN: [LegendSymbol; draw::SIGNS.len() + geography::SIGNS.len()] =
    concat_legends(draw::SIGNS, geography::SIGNS);
static SIGNS: [LegendSymbol; LEGEND.len() + OWN.len()] = concat_legends(LEGEND, &OWN);

static PRESETS: &[Preset] = &[
    Preset::new(
        "agreed",
        "A read in Singapore waits for Virginia",
        "level=index&pace=manual&len=3s&ev=ic1-1@1,ic3-0@1.1",
        AGREED,
    )
    .with_question(
        2,
        "What will the client in Singapore read?",
        &[
            ("1: it was written before", "c3 reads 1"),
            ("nothing: the write is still on its way", "c3 reads nothing"),
        ],
    ),
    Preset::new(
        "near",
        "A read that waits for nobody is old",
        "level=eventual&pace=manual&len=3s&ev=ic1-1@1,ic3-0@1.1",
        NEAR,
    )
    .with_question(
        2,
        "What will it read this time?",
        &[
            ("1: it was written before", "c3 reads 1"),
            ("nothing: the write is still on its way", "c3 reads nothing"),
        ],
    ),
    Preset::new(
        "lease",
        "Beside a leader that is sure of itself",
        "level=lease&from=iad&pace=manual&len=3s&ev=ic1-0@1.2,ic3-1@1.5",
        LEASE,
    )
    .with_question(
        0,
        "You read x. Whom will the leader ask before it answers?",
        &[("nobody", "c1 reads nothing"), ("a majority", "c1 waits")],
    ),
    Preset::new(
        "epaxos",
        "EPaxos writes without a leader",
        "level=epaxos&pace=manual&len=3s&ev=ic3-1@1,ic1-1@2,ic3-1@2",
        EPAXOS,
    )
    .with_question(
        2,
        "How many round trips will your write need this time?",
        &[
            ("one: the fast path", "C commits a command on the fast path"),
            ("two: the slow path", "C commits a command on the slow path"),
        ],
    ),
];

/// Linearizability, at its price.
static AGREED: &[Step] = &[
    step(
        Time::ms(950),
        "Three replicas keep a register x. Virginia leads, Dublin and Singapore follow. You ask from Singapore.",
        &["n:A", "n:c3"],
    ),
    step(
        Time::ms(1_080),
        "Another client wrote x=1 in Virginia, and was told so after 70 ms: Dublin has it too, and two of three are a majority.",
        &["o:0", "n:B"],
    ),
    step(
        Time::ms(1_101),
        "You read x. There is a replica beside you, but what it has may be old.",
        &["n:C"],
    ),
    step(
        Time::ms(1_420),
        "You read 1, after 295 ms. Your question went to Virginia, which asked Dublin whether it still leads. Nobody waited for the rest.",
        &["sign:waited"],
    ),
    step(
        Time::ms(1_500),
        "Every other promise was run as well: here is how long you would have waited for each.",
        &["way:index", "way:eventual"],
    ),
];

/// The same without it.
static NEAR: &[Step] = &[
    step(
        Time::ms(950),
        "The same replicas, and a read that promises nothing: whoever is beside you answers at once.",
        &["n:C", "way:eventual"],
    ),
    step(Time::ms(1_080), "Again x=1 is written in Virginia, and acknowledged.", &["o:0"]),
    step(Time::ms(1_100), "You read x in Singapore.", &["n:c3"]),
    step(
        Time::ms(1_110),
        "The answer took 1 ms, and it is old. No order of these two operations respects real time.",
        &["verdict:linearizable", "readout:read"],
    ),
];

/// Who pays for fast reads.
static LEASE: &[Step] = &[
    step(
        Time::ms(1_190),
        "You moved to Virginia, beside the leader. A majority has promised it that nobody else leads for a while.",
        &["n:A", "way:lease"],
    ),
    step(
        Time::ms(1_210),
        "So it answers alone: 1 ms, and still linearizable, as long as clocks keep their pace.",
        &["readout:read"],
    ),
    step(
        Time::ms(2_000),
        "The client in Singapore pays: its write took 295 ms, to Virginia and on to a majority.",
        &["n:C"],
    ),
];

/// A write on the fast path of EPaxos, then a conflicting write on the slow path.
static EPAXOS: &[Step] = &[
    step(
        Time::ms(1_001),
        "You write x in Singapore. EPaxos has no leader, so the replica beside you coordinates the write.",
        &["n:C"],
    ),
    step(
        Time::ms(1_200),
        "Dublin reports no conflict, so the write commits on the fast path in 166.5 ms. Through a leader in Virginia it would take 295 ms.",
        &["readout:write", "way:epaxos-write"],
    ),
    step(
        Time::ms(2_100),
        "Now you and a client in Virginia write x at the same time. Dublin receives the write from Virginia first.",
        &["n:B"],
    ),
    step(
        Time::ms(2_400),
        "Dublin reports the conflict, so your write needs a second round trip to fix the order. This slow path takes 332 ms in total.",
        &["readout:write-p99", "verdict:linearizable"],
    ),
];
