//! The examples and their tours: a one-way partition, the other kinds of fault, Raft, the table of
//! faults, and the probability that a silent process is up.

use figure::{Preset, Step, step};
use machine::Time;

/// All of them.
pub static PRESETS: &[Preset] = &[
    Preset::new("asymmetric", "One-way cut: A hears nobody", "len=14s", ONE_WAY).with_question(
        1,
        "Who will be suspected of having crashed?",
        &[("A, by the others", "B suspects A"), ("the others, by A", "A suspects B")],
    ),
    Preset::new("healthy", "Healthy: nobody is suspected", "loss=0%", HEALTHY),
    Preset::new(
        "degraded",
        "Slow and lossy: a timeout that adapts is wrong more often",
        "on=all&way=both&loss=10%&slow=10ms&jit=40ms",
        DEGRADED,
    )
    .with_question(
        0,
        "All five are up. Will the phi detector suspect somebody?",
        &[("no", "all are trusted"), ("yes", "suspects")],
    ),
    Preset::new(
        "flapping",
        "Flapping: suspected, trusted, suspected",
        "way=both&flap=on",
        FLAPPING,
    )
    .with_question(
        0,
        "The links work again. What will the others think of A?",
        &[("that it is back", "C trusts A"), ("that it has crashed", "C suspects A")],
    ),
    Preset::new("full", "Two sides: each takes the other for dead", "on=side&way=both", FULL)
        .with_question(
            0,
            "Whom will A suspect?",
            &[
                ("nobody: all are up", "A trusts"),
                ("C, D and E", "A suspects D"),
                ("B", "A suspects B"),
            ],
        ),
    Preset::new("partial", "One link cut: two disagree with the rest", "on=pair&way=both", PARTIAL)
        .with_question(
            0,
            "Who will suspect A?",
            &[("everybody", "C suspects A"), ("B alone", "B suspects A")],
        ),
    Preset::new("churn", "Raft under a one-way cut: leader after leader", "raft=on", CHURN)
        .with_question(
            1,
            "A hears no leader any more. Will the others keep theirs?",
            &[("yes: they hear it", "keep"), ("no: it is replaced", "E leads term 3")],
        ),
    Preset::new("prevote", "Raft with pre-vote: one leader stays", "raft=on&prevote=on", PRE_VOTE)
        .with_question(
            0,
            "A hears no leader. Will that cost the others theirs?",
            &[("yes, as before", "leads term"), ("no", "A suspects C")],
        ),
    Preset::new("table", "Every kind of trouble, every detector", "show=table", TABLE),
    Preset::new("belief", "What a silence proves", "on=all&way=both&loss=10%&show=belief", BELIEF),
];

/// A hears nothing, and all hear A.
static ONE_WAY: &[Step] = &[
    step(
        Time::ms(512),
        "Five processes send each other heartbeats: I am alive. Who is silent for too long is suspected of having crashed.",
        &["sign:heartbeat"],
    ),
    step(
        Time::ms(4_050),
        "From now on nothing reaches A. What A sends still arrives.",
        &["sign:dead"],
    ),
    step(
        Time::ms(4_300),
        "A suspects all others: they are up, but nothing that they send arrives. Nobody suspects A, whose heartbeats arrive.",
        &["sign:suspected", "verdict:accurate"],
    ),
    step(
        Time::ms(6_500),
        "To A this looks exactly as if all others had crashed. No detector can tell a dead process from a dead link.",
        &["c:AB", "s:AB"],
    ),
    step(
        Time::ms(12_300),
        "The way to A works again. Detectors by heartbeats trust the others at the next one; SWIM takes longer.",
        &["verdict:accurate"],
    ),
];

static HEALTHY: &[Step] = &[step(
    Time::ms(8_000),
    "Every process sends a heartbeat to every other each 100 ms. Each saw-tooth is a wait for the next one. None reaches the threshold, so nobody is suspected.",
    &["readout:mistakes", "verdict:accurate"],
)];

static DEGRADED: &[Step] = &[
    step(
        Time::ms(4_050),
        "From now on a tenth of all messages is lost, and the others are late.",
        &["sign:poor"],
    ),
    step(
        Time::ms(4_100),
        "The phi detector has learnt that heartbeats are punctual. Each late one makes it suspect somebody who is up.",
        &["sign:suspected", "readout:mistakes"],
    ),
    step(
        Time::ms(11_900),
        "By now it has seen late ones, and waits longer. A fixed timeout of 350 ms was wrong twice: choose it, and compare.",
        &["readout:mistakes", "control:det"],
    ),
];

static FLAPPING: &[Step] = &[
    step(
        Time::ms(4_500),
        "A's links fail for a second, then work for a second. A and the others suspect each other.",
        &["sign:dead", "sign:suspected"],
    ),
    step(
        Time::ms(5_500),
        "The links work, and all are trusted again: until the next failure.",
        &["sign:resting"],
    ),
    step(
        Time::ms(11_900),
        "Four failures made 32 wrong suspicions. A detector that waits longer than a second would have made none.",
        &["readout:mistakes", "control:to"],
    ),
];

static FULL: &[Step] = &[
    step(
        Time::ms(4_050),
        "The network falls into two sides: A and B here, C, D and E there.",
        &["sign:dead"],
    ),
    step(
        Time::ms(6_000),
        "Each side suspects the whole other side. Both are up, and neither can know it.",
        &["sign:suspected", "verdict:accurate"],
    ),
    step(
        Time::ms(12_300),
        "The sides hear each other again. If both had gone on writing, their data would now differ: that is CAP.",
        &["verdict:accurate"],
    ),
];

static PARTIAL: &[Step] = &[
    step(
        Time::ms(4_050),
        "Only the link between A and B fails. Both still hear C, D and E.",
        &["l:AB"],
    ),
    step(
        Time::ms(6_000),
        "A and B suspect each other, and nobody else does. Ask two processes who is up, and you get two answers.",
        &["c:AB", "c:BA"],
    ),
    step(
        Time::ms(11_900),
        "SWIM asks others to probe for it, so it does not suspect here.",
        &["d:5"],
    ),
];

/// A stands for election again and again.
static CHURN: &[Step] = &[
    step(
        Time::ms(3_900),
        "Raft runs on the same links. C was elected leader, and all follow it.",
        &["n:C", "verdict:leader"],
    ),
    step(Time::ms(4_050), "From now on nothing reaches A. What A sends arrives.", &["sign:dead"]),
    step(
        Time::ms(5_000),
        "A heard no leader, so it stood for election in a higher term. Its request arrived, C stepped down, and E was elected.",
        &["n:A", "verdict:leader"],
    ),
    step(
        Time::ms(11_900),
        "That went on: nine leaders in twelve seconds, because of one process that cannot hear who votes for it.",
        &["readout:elections", "verdict:leader"],
    ),
];

static PRE_VOTE: &[Step] = &[
    step(
        Time::ms(4_050),
        "The same cut. But here a server first asks whether it could win, without raising its term.",
        &["sign:dead", "control:prevote"],
    ),
    step(
        Time::ms(11_900),
        "The others hear their leader, so they answer no. C leads all the time.",
        &["n:C", "verdict:leader"],
    ),
];

static TABLE: &[Step] = &[step(
    Time::ms(1_000),
    "Each row is a kind of trouble on A's links, each column a detector: how soon somebody is suspected, and how often wrongly. A crash and a cut look the same to whoever hears nothing. A tick says that B can tell this kind from all others by itself.",
    &["r:6:0", "r:5:0"],
)];

static BELIEF: &[Step] = &[step(
    Time::ms(1_000),
    "One heartbeat in ten is lost here. A process that has missed two is most probably up, one that has missed six most probably not. It is never certain.",
    &["b:2", "b:6"],
)];
