//! Diagram 4, PACELC: during a partition a store chooses between availability and consistency, and
//! otherwise between latency and consistency.
//!
//! Store configurations (`crate::kit::setups`) run real protocols under the same workload and the
//! same partition. The checked history of each decides its leaf in a decision tree.
//!
//! - This file holds the diagram's entry and its tasks, and `presets` holds its examples.
//! - `diagram` configures the main run and computes the verdicts and metrics.
//! - `params` declares the parameters, and `class` relates the two switches to the stores.
//! - `experiment` defines one test run. `measurements` repeats it for every store and classifies
//!   the store, and `cost` prices the results.
//! - `draw` draws the decision tree, and `text_alternative` presents it as a table.
//! - `target` lists the objects that a user can point at.

mod class;
mod cost;
mod diagram;
mod draw;
mod experiment;
mod measurements;
mod params;
mod presets;
mod target;
mod text_alternative;

use crate::kit::cluster::{self, LEGEND};
use crate::kit::geography;
use figure::{Entry, LegendSymbol, Task, View, concat_legends, told, words};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "PACELC, measured",
    purpose: words(
        "During a partition, a store chooses consistency or availability. Otherwise, it chooses consistency or low latency. Make both choices, and see what they cost.",
    ),
    hint: "Click a store to run it, or a region on the map to move a replica.",
    prompt: words("What does your own store do on the other 364 days of the year?"),
    choice: Some("p"),
    samples: Some(("Your own round-trip times", "a table of regions, in ms")),
    tasks: told(&[
        Task {
            id: "pcel",
            words: "Run a PC/EL store, which refuses writes during a partition and serves fast reads otherwise.",
            hints: [
                "The nearest replica serves its reads, but its writes need a leader or a master.",
                "Click one of the stores in the leaf PC/EL.",
            ],
        },
        Task {
            id: "paec",
            words: "Run a PA/EC store, which gives up consistency only during a partition.",
            hints: [
                "The store must accept writes even when it cannot reach a majority.",
                "Click one of the stores in the leaf PA/EC.",
            ],
        },
        Task {
            id: "pael",
            words: "Run a PA/EL store, which gives up consistency even on a healthy network.",
            hints: [
                "Its reads may return stale or conflicting values at any time.",
                "Click one of the stores in the leaf PA/EL.",
            ],
        },
        Task {
            id: "lose",
            words: "Make a store with a leader lose a write that it has acknowledged.",
            hints: [
                "A write that only the leader has goes with the leader.",
                "Choose \"leader only (w:1)\", move the leader to America, and play until the partition heals.",
            ],
        },
        Task {
            id: "cheapest",
            words: "Find prices at which another leaf is the cheapest.",
            hints: [
                "Latency costs money every day. Refusals, wrong answers and lost writes are charged only during partitions.",
                "Under \"Your costs\", set the prices of a wrong answer and of a lost write to zero.",
            ],
        },
    ]),
    presets: presets::PRESETS,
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
