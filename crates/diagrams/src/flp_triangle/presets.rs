//! The examples: all five assumptions together, and each way around the theorem.

use figure::{Preset, Step, step};
use machine::Time;

/// The examples, in menu order.
pub static PRESETS: &[Preset] = &[
    Preset::new("middle", "Nobody crashes, nobody decides", "len=800ms", MIDDLE).with_question(
        2,
        "What will come of A's proposal?",
        &[
            ("A decides 1", "A decides"),
            ("all three take 1", "C adopts 1"),
            ("nobody decides, and all is as before", "Round 2 begins as round 1 began"),
        ],
    ),
    Preset::new("crash", "The crash that ends it", "ev=xC@0.13", CRASH).with_question(
        1,
        "What will A and B do?",
        &[
            ("decide 1", "A decides 1"),
            ("decide 0", "A decides 0"),
            ("go on undecided", "begins as round"),
        ],
    ),
    Preset::new("coin", "Determinism dropped: a coin", "det=off&who=none&seed=20", COIN)
        .with_question(
            2,
            "Which value will be decided?",
            &[("0", "decides 0"), ("1", "decides 1")],
        ),
    Preset::new("gst", "Asynchrony dropped: time after a while", "async=off&seed=3", GST)
        .with_question(3, "Who will decide first?", &[("B", "B decides"), ("C", "C decides")]),
    Preset::new("rounds", "Asynchrony dropped: always on time", "async=off&time=always", ROUNDS)
        .with_question(
            2,
            "What will A and B decide?",
            &[("both 0", "B decides 0"), ("both 1", "A decides 1"), ("A 0 and B 1", "B decides 1")],
        ),
    Preset::new("all", "No crashes: wait for all", "crash=off", ALL).with_question(
        1,
        "The last message is late. What will B and C decide?",
        &[("0, as A did", "C decides 0"), ("1, which most hold", "C decides 1")],
    ),
    Preset::new("disagree", "Agreement given up: two differ", "safe=off", DISAGREE).with_question(
        1,
        "Both hear A's 1. What will B and C decide?",
        &[("both 1", "C decides 1"), ("B 1 and C 0", "C decides 0"), ("both 0", "B decides 0")],
    ),
    Preset::new("zero", "Validity given up: nobody's value", "safe=off&lose=validity", ZERO)
        .with_question(
            0,
            "A crashes. Will anybody decide otherwise for that?",
            &[("no", "A crashes"), ("yes, 1", "decides 1")],
        ),
    Preset::new("wait", "Termination given up: nothing is broken", "live=off", WAIT).with_question(
        0,
        "The adversary goes on. What will come of it?",
        &[
            ("nothing new", "has seen no proposal"),
            ("they decide 0", "decides 0"),
            ("they decide 1", "decides 1"),
        ],
    ),
];

/// One round of the adversary's, and why it is every round.
static MIDDLE: &[Step] = &[
    step(
        Time::ms(5),
        "Three processes are to agree on 0 or 1. A and B hold 1, C holds 0; each reports its value to the others.",
        &["n:A", "n:B", "n:C"],
    ),
    step(
        Time::ms(10),
        "Each waits for one report besides its own, not for two: the third process might have crashed.",
        &["a:crash", "sign:message"],
    ),
    step(
        Time::ms(21),
        "An adversary makes one report late for each (red). R(1, 0) is C's report in round 1, of its 0. A has its own 1 and B's, and proposes 1; B and C have a 0 and a 1, and propose nothing.",
        &["sign:late", "n:A"],
    ),
    step(
        Time::ms(41),
        "A and B saw one proposal, and two are needed to decide. C saw none and, without a coin, takes 0: they hold 1, 1, 0, as at the start.",
        &["verdict:termination", "sign:round"],
    ),
    step(
        Time::ms(121),
        "Rounds 2 and 3 went like round 1. No message is lost, each late one arrives, and nobody has crashed.",
        &["readout:slowest", "readout:crashes"],
    ),
    step(
        Time::ms(200),
        "This run never ends, and the adversary did no more than make messages late. As one process might have crashed, nobody may wait for the last one.",
        &["a:crash", "sign:impossible"],
    ),
];

/// The crash ends the run that its possibility kept going.
static CRASH: &[Step] = &[
    step(
        Time::ms(121),
        "The same run. The adversary may crash one process, and has not done so.",
        &["a:crash", "readout:crashes"],
    ),
    step(
        Time::ms(131),
        "C crashes, by hand. Now A and B each wait for the other, however late its messages are.",
        &["sign:crashed"],
    ),
    step(
        Time::ms(212),
        "Both heard the same, and both decide 1. The adversary's power was that a crash could happen, not that it did.",
        &["sign:decided", "verdict:termination"],
    ),
];

/// Ben-Or's coins come up unlike for a while, and then alike.
static COIN: &[Step] = &[
    step(
        Time::ZERO,
        "The same protocol with a coin for each process. Delays are as they come; nobody arranges them.",
        &["a:det"],
    ),
    step(
        Time::ms(27),
        "Nobody saw a proposal, so all three tossed their coins: 0, 0 and 1. Unlike again.",
        &["n:A", "n:B", "n:C"],
    ),
    step(
        Time::ms(119),
        "Four rounds, seven coins, no decision. Each round has some chance to make them alike, whatever went before.",
        &["sign:round"],
    ),
    step(
        Time::ms(157),
        "Two proposed 1, and B decides it. No other value can be decided any more.",
        &["sign:decided"],
    ),
    step(
        Time::ms(193),
        "All have decided. Agreement was never at risk; only how long it takes is left to chance.",
        &["verdict:termination", "verdict:agreement"],
    ),
];

/// Paxos before and after the global stabilization time.
static GST: &[Step] = &[
    step(
        Time::ms(5),
        "Paxos: whoever takes itself for the first process alive leads. Before GST (shaded) messages take as long as they like.",
        &["sign:gst"],
    ),
    step(
        Time::ms(51),
        "A crashed, and heartbeats are late: B and C suspect A, and each other. Both lead, with ballots 2 and 3.",
        &["n:B", "n:C"],
    ),
    step(
        Time::ms(200),
        "They have outbid each other once more. Wrong suspicions cost time and nothing else: no ballot can decide against another.",
        &["verdict:agreement"],
    ),
    step(
        Time::ms(301),
        "GST: from now on every message takes 20 ms at most. No process is told, and none needs to be.",
        &["sign:gst"],
    ),
    step(
        Time::ms(370),
        "C trusts B. B's ballot 8 is promised and accepted by both, a majority of three: B decides.",
        &["sign:decided"],
    ),
    step(Time::ms(386), "C is told. After GST this is certain.", &["verdict:termination"]),
];

/// FloodSet hides a value for one round and not for two.
static ROUNDS: &[Step] = &[
    step(
        Time::ZERO,
        "Everybody tells everybody all values it knows, in rounds that are longer than any message takes. C alone has a 0.",
        &["n:C"],
    ),
    step(
        Time::ms(11),
        "C crashes while it sends: its 0 reaches A and is never sent to B. After one round A and B would decide differently.",
        &["sign:crashed", "sign:lost"],
    ),
    step(
        Time::ms(40),
        "There is at most one crash, so one of two rounds is without a crash. In this second round A passes the 0 on.",
        &["sign:message"],
    ),
    step(
        Time::ms(51),
        "After f + 1 = 2 rounds both know the same values, and both decide 0.",
        &["sign:decided"],
    ),
];

/// Without crashes one can wait for the last message.
static ALL: &[Step] = &[
    step(
        Time::ZERO,
        "Nobody ever crashes, so everybody may wait for everybody. No clock, no coin.",
        &["a:crash"],
    ),
    step(Time::ms(16), "A has all three inputs and decides the least.", &["sign:decided"]),
    step(
        Time::ms(34),
        "However late the last message is, it comes. If one might crash, whoever has not heard from it would wait for ever.",
        &["verdict:termination", "readout:slowest"],
    ),
];

/// Wait for one, and two who differ.
static DISAGREE: &[Step] = &[
    step(
        Time::ZERO,
        "Each waits for one other input and decides the lesser of the two. That always ends.",
        &["n:A", "n:B", "n:C"],
    ),
    step(Time::ms(11), "A crashes after it has sent. That stops nobody.", &["sign:crashed"]),
    step(
        Time::ms(21),
        "B has two times 1 and decides 1. C has a 0 of its own and decides 0.",
        &["sign:decided", "verdict:agreement"],
    ),
];

/// What validity is for.
static ZERO: &[Step] = &[
    step(Time::ZERO, "All propose 1, and all decide 0 without a message.", &["sign:decided"]),
    step(
        Time::ms(11),
        "A crashes, and nothing changes: they agree and are done. But nobody proposed 0, which is what validity forbids.",
        &["verdict:validity"],
    ),
];

/// The same run as the middle's, asked for less.
static WAIT: &[Step] = &[
    step(
        Time::ms(41),
        "The undecided run again, of which less is asked: nobody need decide. So nothing is broken.",
        &["a:live", "verdict:agreement"],
    ),
    step(
        Time::ms(200),
        "In most other orders of the messages they decide, and never wrongly. With termination left to luck, so does Paxos before GST.",
        &["sign:late"],
    ),
];
