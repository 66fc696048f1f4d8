//! Diagram 3, CAP: a store that stays either consistent or available during a network partition.
//!
//! The shared module `crate::kit::cluster` simulates, records, checks and draws the run. This
//! diagram chooses the store (Raft or Dynamo) and configures it.

mod diagram;
mod params;

use crate::kit::cluster;
use figure::{Entry, Preset, Step, Task, step, told, words};
use machine::Time;

/// The diagram's entry in the catalogue.
pub static ENTRY: Entry = Entry {
    title: "CAP, corrected",
    purpose: words(
        "While the network is cut, a store can answer every request or stay linearizable, not both. Choose, then see what your choice did.",
    ),
    hint: "Click a replica, a link or a message to break it.",
    prompt: words(
        "What does your own system do on the smaller side of a cut, and who decided that?",
    ),
    choice: Some("mode"),
    tasks: told(&[
        Task {
            id: "stale",
            words: "Make an available store answer with an old value.",
            hints: [
                "A side that cannot hear of a write cannot return it.",
                "Choose available (AP), part some replicas, and read on the smaller side.",
            ],
        },
        Task {
            id: "refuse",
            words: "Make a consistent store refuse while the other side goes on.",
            hints: [
                "A majority can elect a leader; who is not in it cannot.",
                "Choose consistent (CP), part D and E, and wait for a request of a client there.",
            ],
        },
        Task {
            id: "survive",
            words: "Crash a consistent store's leader and lose no write.",
            hints: [
                "The leader has a double ring.",
                "Choose consistent (CP), click the leader, crash it, and play until there is another.",
            ],
        },
        Task {
            id: "strict",
            words: "Without hinted handoff, find a run where R + W > N is still not linearizable.",
            hints: [
                "While a write is under way, one read may meet it and the next one miss it.",
                "Hinted handoff and read repair off, six clients at 40 requests a second, jitter 100 %; then try seeds.",
            ],
        },
    ]),
    presets: PRESETS,
    ..cluster::entry::<diagram::Cap>("cap", 3)
};

static PRESETS: &[Preset] = &[
    Preset::new(
        "proof-ap",
        "Always answer: a read is stale",
        "mode=ap&pace=manual&clients=2&part=none&sync=0&lat=20ms&len=3s&\
         ev=ic1-1@0.45,pCD@0.8,ic1-1@1,ic2-0@1.6,h@2.6",
        PROOF,
    )
    .with_question(
        3,
        "Which value will c2 read?",
        &[
            ("x=1, the old value", "c2 reads 1"),
            ("x=3, the new value", "c2 reads 3"),
            ("none, it must wait", "c2 gives up"),
        ],
    ),
    Preset::new(
        "proof-cp",
        "Stay consistent: a read is refused",
        "mode=cp&pace=manual&clients=2&part=none&lat=20ms&len=3s&\
         ev=ic1-1@0.45,pCD@0.8,ic1-1@1,ic2-0@1.6,h@2.6",
        PROOF_CP,
    )
    .with_question(
        3,
        "What will c2 be told?",
        &[
            ("the old value", "c2 reads 1"),
            ("the new value", "c2 reads 3"),
            ("no value: it is refused", "c2 is refused"),
        ],
    ),
    Preset::new(
        "inversion",
        "R + W > N, and still new, then old",
        "mode=ap&part=none&sloppy=off&repair=off&sync=0&rate=40&clients=6&reads=70%&\
         shape=exp&jitter=100%&len=10s&seed=3",
        INVERSION,
    )
    .with_question(
        1,
        "c2 asks two copies a moment later. What will it read?",
        &[("x=567, as others did", "c2 reads 567"), ("x=556, the older value", "c2 reads 556")],
    ),
];

/// A tour that acts out the proof of Theorem 1 in Gilbert and Lynch 2002.
static PROOF: &[Step] = &[
    step(
        Time::ms(500),
        "Three of five replicas keep a register x. Client c1 has written x=1, and was told so.",
        &["n:c1", "n:A", "n:B", "n:C"],
    ),
    step(Time::ms(800), "The network is cut: C and D cannot reach A, B and E.", &["sign:cut"]),
    step(
        Time::s(1),
        "c1 writes x=3 on its side. To be available, that side must answer without asking the other.",
        &["n:c1", "o:1"],
    ),
    step(
        Time::ms(1_600),
        "c2 reads x on the other side, which has heard nothing of x=3. To be available, it must answer too.",
        &["n:c2", "o:2"],
    ),
    step(
        Time::ms(1_800),
        "c2 read x=1, although x=3 was written before it asked. No order explains that: a store that answers on both sides cannot be linearizable in every run.",
        &["sign:witness", "verdict:linearizable"],
    ),
    step(
        Time::ms(2_900),
        "The network is whole again. The hint that was kept for C is delivered, and all copies are x=3.",
        &["verdict:converged"],
    ),
];

/// The same scenario with a store that stays consistent and refuses the read.
static PROOF_CP: &[Step] = &[
    step(
        Time::ms(210),
        "The same register under Raft. B was elected leader: only a leader with a majority may answer.",
        &["sign:leader"],
    ),
    step(
        Time::ms(800),
        "c1 wrote x=1. Now the network is cut: C and D cannot reach A, B and E.",
        &["sign:cut"],
    ),
    step(
        Time::ms(1_100),
        "c1's second write is committed: A, B and E are a majority.",
        &["n:c1", "o:1"],
    ),
    step(
        Time::ms(1_600),
        "c2 reads x on the smaller side. C and D stand for election again and again, and cannot win.",
        &["n:c2"],
    ),
    step(
        Time::ms(1_650),
        "The read is refused. The history stays linearizable; the price is that a request got no value.",
        &["verdict:available", "verdict:linearizable"],
    ),
    step(
        Time::ms(2_940),
        "The network is whole again, and with it a leader for all.",
        &["sign:leader"],
    ),
];

/// A tour that shows why overlapping quorums do not make a store linearizable.
static INVERSION: &[Step] = &[
    step(
        Time::ms(3_800),
        "Every read asks 2 of 3 copies, every write waits for 2: each read meets each finished write.",
        &["control:r", "control:w"],
    ),
    step(
        Time::ms(3_888),
        "But a write under way is on one copy only. c5 and c3 met it and read x=567.",
        &["n:c3"],
    ),
    step(
        Time::ms(3_900),
        "c2 asked two other copies, a moment later, and read the older x=556.",
        &["n:c2"],
    ),
    step(
        Time::ms(3_950),
        "Then c1 read 567 again. New, old, new: no order explains these three reads.",
        &["sign:witness", "verdict:linearizable"],
    ),
];
