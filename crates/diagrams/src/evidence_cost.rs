//! Diagram 13, the cost of evidence: how the lifetime of heartbeats, probes, leases and
//! certificates trades message traffic against the time to detect a crash.
//!
//! The main run shows replicas under a lock with a lease. Auxiliary runs measure each kind of
//! evidence: its message rate while the monitored process is up, and how long it is still trusted
//! after that process crashes.
//!
//! - This file holds the diagram's entry, its examples and their tours.
//! - `diagram` configures the main run and computes the metrics.
//! - `runs` configures and observes the auxiliary runs.
//! - `costs` collects their results and converts them into yearly costs.
//! - `params` declares the parameters.
//! - `draw` draws the two charts.
//! - `target` lists the objects that a user can point at.

mod costs;
mod diagram;
mod draw;
mod params;
mod runs;
mod target;

use crate::kit::cluster::{self, LEGEND};
use figure::{Entry, LegendSymbol, Preset, Step, Task, View, concat_legends, step, told, words};
use machine::Time;

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "What evidence costs",
    purpose: words(
        "Evidence that lasts long costs little, and is believed for long after it has ceased to be true. Find the lifetime that costs you least.",
    ),
    hint: "Drag the yellow point to have your evidence last longer or shorter.",
    prompt: words(
        "How long may your system trust somebody who is gone, and what do you pay to know sooner?",
    ),
    choice: Some("kind"),
    tasks: told(&[
        Task {
            id: "least",
            words: "Find the lifetime that costs you least.",
            hints: [
                "Messages cost less the longer a lease lasts; crashes cost more.",
                "The broken line in the chart says where. Drag the yellow point there.",
            ],
        },
        Task {
            id: "quick",
            words: "Have a crash known within half a second.",
            hints: [
                "Evidence is believed until it is over.",
                "Let it last 300 ms, and look at the messages.",
            ],
        },
        Task {
            id: "long",
            words: "Find an owner for whom a lease should last longer than half a minute.",
            hints: [
                "She pays much for messages, or little for the time after a crash.",
                "Under \"Your costs\", let holders crash once a year.",
            ],
        },
    ]),
    presets: PRESETS,
    views: VIEWS,
    legend: &SIGNS,
    ..cluster::entry::<diagram::EvidenceCost>("evidence-cost", 13)
};

const VIEWS: &[View] = &[
    View { id: "cost", label: "Cost" },
    View { id: "dead", label: "After a crash" },
    View { id: "cluster", label: "Cluster" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
];

static SIGNS: [LegendSymbol; LEGEND.len() + draw::SIGNS.len()] =
    concat_legends(LEGEND, draw::SIGNS);

static PRESETS: &[Preset] = &[
    Preset::new("crash", "A holder crashes, and its lease lives on", "ev=xA@1.2", CRASH)
        .with_question(
            1,
            "A is gone. When will another replica have the lock?",
            &[
                ("at once: everybody sees that A is gone", "B has the lock, with token 1"),
                ("when the lease is over", "has the lock, with token 2"),
            ],
        ),
    Preset::new(
        "short",
        "A tenth of the lifetime, ten times the messages",
        "life=100ms&ev=xA@0.5",
        SHORT,
    )
    .with_question(
        0,
        "A will crash. Will the lock find another holder before a second is over?",
        &[("yes", "E has the lock"), ("no", "nobody has the lock")],
    ),
];

static CRASH: &[Step] = &[
    step(
        Time::ms(800),
        "A to E are the five replicas, F is the lock service, and G is the storage. A renews its one-second lease twice a second, and the other replicas ask for the lock just as often. The yellow point counts all these requests and their replies.",
        &["yours", "n:A"],
    ),
    step(
        Time::ms(1_300),
        "A has crashed. The lock service, F, knows nothing of it: it has promised the lock to nobody else.",
        &["n:A", "n:F"],
    ),
    step(
        Time::ms(2_300),
        "A was believed to hold the lock until its lease was over. F then granted the lock to a replica that had asked for it. No client was served in the meantime.",
        &["readout:dead"],
    ),
    step(
        Time::ms(2_600),
        "Longer leases are cheaper, and the time without service is longer. Where both together cost least depends on your prices.",
        &["readout:best", "control:harm"],
    ),
];

static SHORT: &[Step] = &[
    step(
        Time::ms(400),
        "This lease lasts 100 ms: ten times the messages, all year round.",
        &["yours", "readout:rate"],
    ),
    step(
        Time::ms(720),
        "And when A crashed it was replaced soon.",
        &["readout:dead", "readout:cost"],
    ),
];
