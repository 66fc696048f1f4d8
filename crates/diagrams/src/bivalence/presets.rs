//! The examples: the adversary's run, a run for the user to schedule, the ways around the theorem,
//! and simple protocols that give up a property.

use figure::{Preset, Step, step};
use machine::Time;

/// The examples, in menu order.
pub static PRESETS: &[Preset] = &[
    Preset::new("adversary", "An adversary keeps three undecided", "len=30", ADVERSARY)
        .with_question(
            4,
            "Eighteen more messages will arrive. Will anybody have decided?",
            &[
                ("yes, 0", "decides 0"),
                ("yes, 1", "decides 1"),
                ("no, nobody", "delivery 24: p1 \u{2192} p3; 0 or 1 possible"),
            ],
        ),
    Preset::new("by-hand", "Your turn, from the start", "player=hand", BY_HAND),
    Preset::new("chance", "Random order: soon decided", "player=chance", CHANCE).with_question(
        0,
        "p2 hears p3 next. What can be decided after that?",
        &[
            ("0 or 1, as before", "0 or 1 possible"),
            ("only 0", "only 0 possible"),
            ("only 1", "only 1 possible"),
        ],
    ),
    Preset::new("coin", "With a common coin: the adversary loses in the end", "coin=common", COIN)
        .with_question(
            0,
            "p2 is told what the coin shows. Does that decide it?",
            &[("yes", "only 0 possible"), ("no, both are still possible", "0 or 1 possible")],
        ),
    Preset::new("clocks", "With clocks after a while: decided", "clocks=on", CLOCKS).with_question(
        0,
        "From the next message on clocks can be trusted. What can be decided then?",
        &[("0 or 1, as before", "0 or 1 possible"), ("one value alone", "only 1 possible")],
    ),
    Preset::new(
        "detector",
        "With a failure detector that errs: decided",
        "protocol=chandra-toueg&inputs=101",
        DETECTOR,
    )
    .with_question(
        6,
        "Which value can still be decided?",
        &[("0", "p1 decides 0"), ("1", "p1 decides 1")],
    ),
    Preset::new(
        "wait-all",
        "Wait for all: one crash blocks it",
        "protocol=wait-all&crashed=p3&player=chance",
        WAIT_ALL,
    )
    .with_question(
        1,
        "Now p1 hears p2 as well. What can be decided?",
        &[("the smaller of their values", "only 0 possible"), ("nothing", "no decision possible")],
    ),
    Preset::new(
        "wait-one",
        "Wait for one: two disagree",
        "protocol=wait-one&inputs=011&player=hand&ev=32@0,13@1,21@2",
        WAIT_ONE,
    )
    .with_question(
        1,
        "p1 has 0, and hears of p3's 1. What will it decide?",
        &[("1, as p3 did", "p1 decides 1"), ("0, its own", "p1 decides 0")],
    ),
    Preset::new(
        "always-zero",
        "Always 0: agreed, on nobody's value",
        "protocol=always-zero&inputs=111",
        ALWAYS_ZERO,
    ),
];

/// How the adversary plays, and why that can go on.
static ADVERSARY: &[Step] = &[
    step(
        Time::ZERO,
        "Three processes are to agree on 0 or 1. p1 and p2 start with 1, p3 with 0, and they send each other their values. Dashed lines lead to what can arrive next.",
        &["sign:pending", "p:0", "p:1", "p:2"],
    ),
    step(
        Time::s(1),
        "p1 received p3's message first. The diamond says that 0 and 1 can both still be decided.",
        &["at:1", "turn:1"],
    ),
    step(
        Time::s(4),
        "If p3 heard p1 next, only 0 could be decided. An adversary who wants no decision lets that message wait.",
        &["e:31"],
    ),
    step(
        Time::s(5),
        "It delivers another message first. Nothing is lost, and nobody crashes.",
        &["turn:5", "readout:losses", "readout:crashes"],
    ),
    step(
        Time::s(6),
        "Every process has received two messages, and all is open as at the start.",
        &["at:6"],
    ),
    step(
        Time::s(24),
        "Nobody has decided. After each round all is open as it was before it, so this can go on for ever. Fischer, Lynch and Paterson proved that every protocol that agrees, and can decide either value, has such a run if one process may crash.",
        &["verdict:decided", "verdict:fair"],
    ),
];

static BY_HAND: &[Step] = &[step(
    Time::ZERO,
    "You choose which message arrives next: click one at the end of a dashed line. A diamond keeps both decisions possible, a circle leaves only 0, a square only 1.",
    &["sign:pending"],
)];

static CHANCE: &[Step] = &[
    step(
        Time::s(8),
        "Here each next message is drawn at random. After eight, both decisions are still possible.",
        &["at:8"],
    ),
    step(Time::s(9), "p2 heard p3, and now only 0 can be decided.", &["at:9", "turn:9"]),
    step(
        Time::s(15),
        "p3 decides 0. Of all random runs 1.1 % are undecided after four rounds: the endless run exists, but chance does not find it.",
        &["verdict:decided", "readout:chance"],
    ),
];

static COIN: &[Step] = &[
    step(
        Time::s(9),
        "Here processes that are in doubt toss one coin for all of them. Nobody knows beforehand how it falls.",
        &["control:coin"],
    ),
    step(
        Time::s(10),
        "The coin shows 0 to p2. The adversary was lucky: both decisions are still possible.",
        &["turn:10"],
    ),
    step(
        Time::s(24),
        "It needs such luck again and again. After four rounds 25 % of its runs are undecided, and ever fewer later.",
        &["readout:adversary"],
    ),
];

static CLOCKS: &[Step] = &[
    step(
        Time::s(11),
        "The adversary plays as ever. But from some moment on, clocks can be trusted, and who is silent too long has crashed.",
        &["control:gst"],
    ),
    step(
        Time::s(12),
        "Now each process can wait for all messages that will come, and only 1 can be decided.",
        &["at:12"],
    ),
    step(
        Time::s(22),
        "p1 decides 1. Until then nothing went wrong: the clocks were needed to end, not to agree.",
        &["verdict:decided", "verdict:agreement"],
    ),
];

/// What the adversary does with a failure detector, until it is right about one process.
static DETECTOR: &[Step] = &[
    step(
        Time::ZERO,
        "In each round another process proposes: p1, p2, p3, and again. The others wait for the proposal, or until their failure detector says that its author has crashed. Nobody has, but the adversary speaks for the detectors.",
        &["p:0"],
    ),
    step(Time::s(2), "p2 suspects p1 before its proposal arrives, and refuses it.", &["turn:2"]),
    step(Time::s(3), "p3 suspects p1 as well: round 1 is lost.", &["turn:3"]),
    step(
        Time::s(7),
        "Round 2 goes the same way: p3 suspects p2, and p1 suspects p2.",
        &["turn:6", "turn:7"],
    ),
    step(
        Time::s(11),
        "And round 3: p1 suspects p3, and p2 suspects p3. All six suspicions were wrong, and both decisions are still possible.",
        &["readout:mistakes", "turn:10", "turn:11"],
    ),
    step(
        Time::s(12),
        "From here on nobody suspects p1 any more. A detector of class \u{25C7}S promises no more about processes that are up; nobody knows when it begins.",
        &["control:accurate"],
    ),
    step(
        Time::s(13),
        "It is p1's turn again, in round 4. It has heard from p2 and proposes; only one value can still be decided.",
        &["at:13"],
    ),
    step(
        Time::s(17),
        "p1 hears that p2 has adopted its proposal. The two are a majority of three, and p1 decides.",
        &["verdict:decided"],
    ),
];

/// What waiting for all gives up.
static WAIT_ALL: &[Step] = &[
    step(
        Time::ZERO,
        "Each process waits for the values of all and decides the smallest. p3 has crashed before it sent anything.",
        &["p:2"],
    ),
    step(Time::s(1), "p2 has heard p1.", &["turn:1"]),
    step(
        Time::s(2),
        "Both know two values and wait for the third, for ever. Agreement and validity hold; one crash took termination.",
        &["verdict:decided", "verdict:agreement"],
    ),
];

/// What waiting for one gives up.
static WAIT_ONE: &[Step] = &[
    step(
        Time::ZERO,
        "Each process waits for one other value and decides the smaller of the two. They start with 0, 1 and 1.",
        &["p:0", "p:1", "p:2"],
    ),
    step(Time::s(1), "p3 hears p2 first. Both have 1, so p3 decides 1.", &["turn:1"]),
    step(Time::s(2), "p1 hears p3, and decides its own 0.", &["turn:2"]),
    step(
        Time::s(3),
        "Nobody ever waits for a crashed process here, but two have decided differently. This rule gives up agreement.",
        &["verdict:agreement"],
    ),
];

static ALWAYS_ZERO: &[Step] = &[step(
    Time::ZERO,
    "All decide 0 at once, whatever they start with: here all have 1. They agree, they end, and the answer is worthless. That is why validity is demanded.",
    &["verdict:validity"],
)];
