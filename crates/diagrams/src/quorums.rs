//! Diagram 10, quorums: how the choice of read and write quorums affects the consistency, fault
//! tolerance and load of a replicated register.
//!
//! The register of Attiya, Bar-Noy and Dolev runs over the quorums that the user selects, types or
//! draws. The cluster view outlines a read quorum and a write quorum to show where they overlap.
//!
//! - This file holds the diagram's entry, its examples and their tours.
//! - `diagram` configures the register and computes the verdicts and metrics.
//! - `params` declares the parameters.
//! - `system` builds the quorums and computes their overlap, resilience, availability and load.
//! - `inversions` counts new-old inversions, and searches for them in runs without write-back.
//! - `staleness` estimates how soon a read sees a write when quorums need not overlap.
//! - `draw` draws the views, and `target` lists the objects that a user can point at.

mod diagram;
mod draw;
mod inversions;
mod params;
mod staleness;
mod system;
mod target;

pub use system::REPLICAS_MAX;

use crate::kit::cluster::{self, LEGEND};
use figure::{
    Chart, Curve, Entry, LegendSymbol, Preset, Step, Task, View, concat_legends, step, told, words,
};
use machine::Time;

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "Quorums",
    purpose: words(
        "A read is sure to see the last write only if the replicas it asks include one that stored it. Pick who is enough, and see what it costs.",
    ),
    hint: "Click a replica or a link to break it. With quorums of your own, draw a loop round replicas that are one.",
    prompt: words(
        "Which replicas does your store wait for, and which of its reads may miss a write for that?",
    ),
    choice: Some("system"),
    samples: Some(("Your own quorums", "reads: A*B + C*D\nwrites: 2 of (A, B, C)")),
    tasks: told(&[
        Task {
            id: "miss",
            words: "Let a read miss a write that was acknowledged.",
            hints: [
                "A read and a write that wait for few replicas may ask different ones.",
                "Read quorum 2 and write quorum 2 of 5; then part A and B from the others, and let clients work on both sides.",
            ],
        },
        Task {
            id: "strict",
            words: "Restrict who writes, so that reads need neither store what they found nor ask all replicas, and stay linearizable.",
            hints: [
                "What one read has found may be on one replica only. If all writes begin at the same replica, it is that one.",
                "No write-back, a single writer, and quorums of your own: A for reads, A for writes.",
            ],
        },
        Task {
            id: "light",
            words: "Serve reads with every replica busy with less than half of them, and miss no write.",
            hints: [
                "A majority always keeps more than half of the replicas busy.",
                "Smaller read quorums need larger write quorums: read 2 of 5, write 4.",
            ],
        },
        Task {
            id: "forged",
            words: "Make masking quorums believe a value that nobody wrote.",
            hints: [
                "They are made for so many liars, and not for one more.",
                "Choose masking quorums for 1 liar, and let 2 lie.",
            ],
        },
    ]),
    presets: PRESETS,
    charts: CHARTS,
    models: &["register"],
    claims: &[diagram::MEET],
    views: VIEWS,
    legend: &SIGNS,
    ..cluster::entry::<diagram::Register>("quorums", 10)
};

const CHARTS: &[Chart] = &[Chart {
    id: "waits",
    label: "What larger read quorums cost",
    over: ("r", "1, 2, 3, 4, 5"),
    log: false,
    curves: &[
        Curve { of: "read", name: "reads, p50", closed: false },
        Curve { of: "write", name: "writes, p50", closed: false },
        Curve { of: "read-form", name: "reads, closed form", closed: true },
        Curve { of: "write-form", name: "writes, closed form", closed: true },
    ],
}];

const VIEWS: &[View] = &[
    View { id: "cluster", label: "Quorums" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
    View { id: "staleness", label: "Fresh reads" },
];

static SIGNS: [LegendSymbol; LEGEND.len() + draw::SIGNS.len()] =
    concat_legends(LEGEND, draw::SIGNS);

static PRESETS: &[Preset] = &[
    Preset::new(
        "inversion",
        "Quorums meet, and a read goes back in time",
        "n=3&r=2&w=2&wb=never&pace=manual&jitter=0%&len=1s&\
         ev=ic1-1@0.05,ic1-1@0.3,kAB@0.345,kAC@0.345,mAB@0.37,kBC@0.37,ic2-0@0.4,mBC@0.5,kAB@0.5,ic3-0@0.55,h@0.7",
        INVERSION,
    )
    .with_question(3, "Which value will c3 read?", &[
            ("x=4, as c2 did before it", "c3 reads 4"),
            ("x=1, the older value", "c3 reads 1"),
            ("none: it must wait", "c3 gives up"),
        ]),
    Preset::new(
        "write-back",
        "The same with write-back: no way back",
        "n=3&r=2&w=2&pace=manual&jitter=0%&len=1s&\
         ev=ic1-1@0.05,ic1-1@0.3,kAB@0.345,kAC@0.345,mAB@0.37,kBC@0.37,ic2-0@0.4,mBC@0.5,kAB@0.5,ic3-0@0.55,h@0.7",
        WRITE_BACK,
    ).with_question(2, "c3 can reach C and B alone. What will it read?", &[("x=4, as c2 did", "c3 reads 4"), ("x=1", "c3 reads 1")]),
    Preset::new(
        "miss",
        "Two quorums miss each other",
        "r=2&w=2&pace=manual&jitter=0%&len=1s&ev=ic1-1@0.05,pAB@0.3,ic1-1@0.35,ic3-0@0.5,h@0.7",
        MISS,
    ).with_question(1, "c3 reads on the other side. What will it get?", &[("x=4, the new value", "c3 reads 4"), ("x=1, the old one", "c3 reads 1"), ("no answer", "c3 gives up")]),
    Preset::new(
        "forged",
        "One liar too many",
        "system=masking&liars=2&pace=manual&jitter=0%&len=1s&ev=ic1-1@0.05,kBC@0.25,ic2-0@0.3",
        FORGED,
    ).with_question(1, "Two of the three who answer lie. What will c2 read?", &[("x=1", "c2 reads 1"), ("what the liars say", "c2 reads 999999"), ("nothing", "c2 is refused")]),
];

/// The new-old inversion that write-back removes.
static INVERSION: &[Step] = &[
    step(
        Time::ms(150),
        "Three replicas keep a register x. A read asks two of them, and a write is done once two have stored it: any two such quorums meet.",
        &["sign:read-quorum", "sign:write-quorum"],
    ),
    step(
        Time::ms(365),
        "c1 writes x=4, but its messages to B and C are lost: only A has the new value, and the write is still under way.",
        &["n:A", "n:c1"],
    ),
    step(Time::ms(450), "c2 asked B and A. A has the newer value, so c2 read 4.", &["n:c2"]),
    step(
        Time::ms(550),
        "Later c3 reads. It can reach C and B, and neither has stored x=4.",
        &["n:c3"],
    ),
    step(
        Time::ms(610),
        "c3 read 1, after c2 had read 4. Two and two are more than three, so a read meets every finished write; but not what other reads have seen.",
        &["sign:witness", "verdict:linearizable", "control:wb"],
    ),
];

/// The second phase of a read.
static WRITE_BACK: &[Step] = &[
    step(
        Time::ms(365),
        "The same cuts, and again only A has x=4. But now reads write back.",
        &["n:A", "control:wb"],
    ),
    step(
        Time::ms(450),
        "B has learned of x=4 for c2. Only one replica is known to have it, so B stores it at a write quorum before it answers.",
        &["n:B", "n:c2"],
    ),
    step(Time::ms(490), "c2 reads 4, one round trip later than without.", &["readout:read"]),
    step(
        Time::ms(640),
        "c3 asked B and C, and read 4 as well: no later read can miss what an earlier one returned.",
        &["n:c3", "verdict:linearizable"],
    ),
];

/// R + W = N - 1.
static MISS: &[Step] = &[
    step(
        Time::ms(150),
        "Of five replicas two are enough, for reads and for writes. Here are a read quorum and a write quorum without a replica in common.",
        &["sign:read-quorum", "sign:write-quorum", "sign:missed"],
    ),
    step(
        Time::ms(440),
        "A and B are cut off. That is enough for c1: x=4 is stored at both, and acknowledged.",
        &["n:c1", "sign:cut"],
    ),
    step(
        Time::ms(560),
        "On the other side two replicas are enough for c3: it read x=1, which had been replaced.",
        &["n:c3", "verdict:meet", "verdict:linearizable"],
    ),
];

/// Masking quorums for one liar meet two.
static FORGED: &[Step] = &[
    step(
        Time::ms(150),
        "Replicas may lie. Masking quorums for one liar share three replicas, so that two honest ones outvote him. But here two lie: D and E.",
        &["n:D", "n:E", "control:liars"],
    ),
    step(Time::ms(300), "c2 reads. B cannot reach C, and hears from A, D and E.", &["n:B", "n:c2"]),
    step(
        Time::ms(400),
        "D and E told the same lie, a newer value that nobody wrote. Two voices are more than one liar, so c2 was given 999999.",
        &["verdict:nothing-forged", "control:f"],
    ),
];
