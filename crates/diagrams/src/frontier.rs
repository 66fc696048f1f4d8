//! Diagram 15, the frontier: over two thousand store designs, each measured by simulation, and the
//! Pareto frontier of those that no other design beats.
//!
//! A design is a store configuration together with the regions of its replicas. Each design is
//! measured in auxiliary runs, which a web page distributes over its workers. The user's design is
//! also the main run.
//!
//! - This file holds the diagram's entry, its examples and their tours.
//! - `diagram` configures the main run and computes the verdicts and metrics.
//! - `params` declares the parameters, and `store` the store configurations.
//! - `plans` enumerates the designs.
//! - `trials` measures one design, and `load` counts the messages per replica.
//! - `measurement` holds the results of one design, and compares two designs.
//! - `designs` schedules the measurements and computes the frontier.
//! - `draw` draws the chart, and `bounds` shades the regions that theorems rule out.
//! - `text_alternative` presents the chart as a table.
//! - `target` lists the objects that a user can point at.

mod store;

mod designs;
mod load;
mod measurement;
mod plans;
mod trials;

mod bounds;
mod diagram;
mod draw;
mod params;
mod target;
mod text_alternative;

use crate::kit::cluster::{self, LEGEND};
use crate::kit::geography;
use figure::{Entry, LegendSymbol, Preset, Step, Task, View, concat_legends, step, told, words};
use machine::Time;

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "The frontier of designs",
    purpose: words(
        "Some designs are beaten by another in everything; the rest are trade-offs. Compare your design with over two thousand others.",
    ),
    hint: "Click a design on the frontier to make it yours, or a region on the map to move a replica.",
    prompt: words("What would you give up to be faster, and who would notice?"),
    choice: Some("store"),
    samples: Some(("Your own round-trip times", "a table of regions, in ms")),
    tasks: told(&[
        Task {
            id: "near",
            words: "Stand on the frontier with writes below 100 ms and replicas on two continents.",
            hints: [
                "The slowest writes are those of the user farthest from the leader, and the leader waits for one replica near it.",
                "Open the run \"Three replicas near each other\", and lead from Dublin.",
            ],
        },
        Task {
            id: "move",
            words: "Move your design onto the frontier by a single change.",
            hints: [
                "The verdict \"behind the frontier\" names a better design, and how many changes lead there.",
                "Leave the regions as they are, and try the other stores one after the other.",
            ],
        },
        Task {
            id: "pass",
            words: "Try to enter the red region, and see what your store no longer promises.",
            hints: [
                "No linearizable store is faster than a message between its users. Others answer before they have heard of each other.",
                "Choose \"the nearest replica\" as your store, and look at its verdicts.",
            ],
        },
    ]),
    presets: PRESETS,
    views: VIEWS,
    legend: &SIGNS,
    claims: &[diagram::FOUND],
    ..cluster::entry::<diagram::Frontier>("frontier", 15)
};

const VIEWS: &[View] = &[
    View { id: "designs", label: "Designs" },
    View { id: "map", label: "Map" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
];

const OWN: [LegendSymbol; draw::SIGNS.len() + geography::SIGNS.len()] =
    concat_legends(draw::SIGNS, geography::SIGNS);
static SIGNS: [LegendSymbol; LEGEND.len() + OWN.len()] = concat_legends(LEGEND, &OWN);

static PRESETS: &[Preset] = &[
    Preset::new("yours", "Where does a usual design stand?", "ev=xA@4", YOURS).with_question(
        2,
        "Can the others go on?",
        &[("yes, with another leader", "leads term"), ("no, not before it is back", "A restarts")],
    ),
    Preset::new(
        "near",
        "Three replicas near each other",
        "in=iad.dub.lon&users=iad.dub.lon",
        CLOSE,
    ),
    Preset::new("meet", "How small can quorums be?", "x=stored&y=asked", MEET),
    Preset::new(
        "liars",
        "What does it cost if one may lie?",
        "store=signed&x=honest&in=iad.sao.lon.dub&users=iad.dub.lon",
        LIARS,
    )
    .with_question(
        0,
        "Will readers still find the newest value?",
        &[
            ("yes: two others tell it", "A stores 12"),
            ("no: the liar hides it", "can believe no answer"),
        ],
    ),
];

static YOURS: &[Step] = &[
    step(
        Time::ms(1_500),
        "Your design: replicas in Virginia, Dublin and Singapore, where your users are too. It is the yellow diamond.",
        &["yours"],
    ),
    step(
        Time::ms(3_000),
        "Every other point is a store that was run as well, with replicas elsewhere or set up otherwise. No other beats the larger ones: blue among linearizable stores, green among all, which may answer with old values.",
        &["verdict:frontier"],
    ),
    step(Time::ms(4_001), "Now Virginia is lost, and with it the leader.", &["n:A"]),
    step(
        Time::ms(8_000),
        "Another region leads. How many requests failed meanwhile is one of the axes that you can choose.",
        &["readout:own-lost", "control:y"],
    ),
];

static MEET: &[Step] = &[step(
    Time::ms(3_000),
    "The axes now show the configured quorum sizes. In these designs, any W of the N replicas can store a write, and any R can serve a read or elect a leader. Such threshold quorums always overlap only if R + W > N, which rules out the red region. Grid quorums can be smaller. (Howard, Malkhi & Spiegelman 2016)",
    &["sign:proved", "sign:named"],
)];

static LIARS: &[Step] = &[
    step(
        Time::ms(1_500),
        "Four replicas with signed copies. One of them lies: it hides what it holds.",
        &["yours"],
    ),
    step(
        Time::ms(3_000),
        "Any two quorums of three share two replicas, so at least one shared replica is honest. If messages can be arbitrarily late, more than two thirds of the replicas must be honest, even with signed values. (Martin, Alvisi & Dahlin 2002)",
        &["sign:proved"],
    ),
];

static CLOSE: &[Step] = &[step(
    Time::ms(3_000),
    "The same store, with users and replicas around the North Atlantic. The red region moved with them: no linearizable store reads and writes faster than a message between its users. (Lipton & Sandberg 1988)",
    &["sign:proved"],
)];
