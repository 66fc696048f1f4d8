//! Diagram 7, modes of operation: when each replica notices a partition, which mode it enters, and
//! what each mode guarantees to clients.
//!
//! The replicas run Raft or a leaderless store, and each picks its mode from the heartbeats that it
//! has recently received (`protocols::store::modes`). A lane per replica compares its mode with its
//! actual connectivity. A table compares each mode's guarantee with the responses that clients got.
//!
//! - This file holds the diagram's entry, its examples and their tours.
//! - `diagram` configures the run and computes the verdicts and metrics.
//! - `params` declares the parameters.
//! - `periods` divides the run into periods per mode and counts the responses in each mode.
//! - `draw` draws the lanes, the table, the state diagram and the operator's dashboard.
//! - `target` lists the objects that a user can point at.

mod diagram;
mod draw;
mod params;
mod periods;
mod target;

use crate::kit::cluster::{self, LEGEND};
use figure::{
    Chart, Curve, Entry, LegendSymbol, Preset, Step, Task, View, concat_legends, step, told, words,
};
use machine::Time;

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "Modes of operation",
    purpose: words(
        "A replica knows only whom it has heard lately, and changes its ways by that: too late, or without need. See what each believes, and what clients are told.",
    ),
    hint: "Click a link to cut it, or draw a loop round replicas; then see how long they take to notice.",
    prompt: words("How does your service behave once it is cut off, and who has decided that?"),
    choice: Some("mode"),
    tasks: told(&[
        Task {
            id: "both",
            words: "Have both sides of a cut work as usual for half a second.",
            hints: [
                "Nobody notices a cut before her patience is at its end.",
                "Set the patience to a second.",
            ],
        },
        Task {
            id: "time",
            words: "Have a replica take itself for a minority, though nothing was ever cut.",
            hints: [
                "It goes by the clock alone. Messages may be late, or get lost.",
                "No partition; a latency of 200 ms, and a patience of 200 ms.",
            ],
        },
        Task {
            id: "calm",
            words: "Let the network come and go three times, and have nobody change her ways more than once.",
            hints: [
                "Whoever trusts a link again at once will be disappointed at once.",
                "Open \"A link that comes and goes\", and set the hysteresis to 600 ms.",
            ],
        },
        Task {
            id: "recover",
            words: "Recover from a cut without refusing anybody.",
            hints: [
                "Refusing until all is well again is one policy of two.",
                "Choose to answer in a minority.",
            ],
        },
    ]),
    presets: PRESETS,
    charts: CHARTS,
    claims: &[diagram::KEPT],
    views: VIEWS,
    legend: &SIGNS,
    ..cluster::entry::<diagram::OperatingModes>("modes", 7)
};

const CHARTS: &[Chart] = &[Chart {
    id: "noticed",
    label: "Time in the wrong mode against its bound",
    over: ("wait", "100ms, 200ms, 400ms, 800ms"),
    log: true,
    curves: &[
        Curve { of: "longest", name: "in the wrong mode, at most", closed: false },
        Curve { of: "bound", name: "patience + delay", closed: true },
    ],
}];

const VIEWS: &[View] = &[
    View { id: "modes", label: "Modes" },
    View { id: "promises", label: "Promises" },
    View { id: "cluster", label: "Cluster" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
    View { id: "states", label: "States" },
    View { id: "board", label: "Board" },
];

static SIGNS: [LegendSymbol; LEGEND.len() + draw::SIGNS.len()] =
    concat_legends(LEGEND, draw::SIGNS);

static PRESETS: &[Preset] = &[
    Preset::new(
        "cut",
        "A cut, and who notices it when",
        "part=none&pace=manual&jitter=0%&ev=ic1-1@0.7,pDE@1,ic3-0@1.5,h@2.5",
        CUT,
    )
    .with_question(
        2,
        "c3 asks D for x. What will it be told?",
        &[
            ("at once that D refuses", "c3 is refused"),
            ("x=1, which may be old", "c3 reads 1"),
            ("nothing: it waits in vain", "c3 gives up"),
        ],
    ),
    Preset::new(
        "answer",
        "The same cut, and a store that answers",
        "mode=ap&part=none&pace=manual&jitter=0%&ev=ic1-1@0.7,pDE@1,ic1-1@1.3,ic3-0@1.6,h@2.5",
        ANSWER,
    )
    .with_question(
        0,
        "c1 has written x=4 on the other side, where all copies of x are. What will D tell c3 of x?",
        &[
            ("4", "c3 reads 4"),
            ("that nothing was written", "c3 reads nothing"),
            ("that it refuses", "c3 is refused"),
        ],
    ),
    Preset::new(
        "flapping",
        "A link that comes and goes",
        "hold=0&part=none&ev=pDE@1,h@1.3,pDE@1.6,h@1.9,pDE@2.2,h@2.5",
        FLAPPING,
    )
    .with_question(
        0,
        "The link will fail again. What will D do?",
        &[
            ("what it did before", "D takes itself for a minority"),
            ("wait whether it comes back", "D waits"),
        ],
    ),
    Preset::new(
        "late",
        "Nothing is cut, and some believe so",
        "n=3&wait=20ms&part=none&shape=lognormal&jitter=100%&lat=150ms",
        LATE,
    )
    .with_question(
        0,
        "A hears the others again. What will it do?",
        &[
            ("work as usual", "A works as usual"),
            ("refuse for good", "A takes itself for a minority"),
        ],
    ),
    Preset::new(
        "chain",
        "Two services that believe what they are told",
        "callers=2&part=none&pace=manual&jitter=0%&tries=1&len=3500ms&\
         ev=ic1-1@0.7,pDE@1,ic3-0@1.25,ic3-0@1.3,ic3-0@1.4,ic3-0@1.5,h@1.7,ic3-0@2.01,ic3-0@2.4,ic3-0@2.7",
        CHAIN,
    )
    .with_question(
        2,
        "D hears all others, and works as usual. c3 asks again. What will it be told?",
        &[
            ("x=1", "c3 reads 1"),
            ("nothing: it is refused", "c3 is refused"),
        ],
    ),
    Preset::new("floor", "No side has a majority", "part=middle", FLOOR),
    Preset::new("hystrix", "A breaker with the defaults of Hystrix", "n=3&callers=1&breaker=hystrix&for=3s&len=10s", HYSTRIX),
    Preset::new("resilience4j", "A breaker with the defaults of resilience4j", "n=3&wait=1s&lat=50ms&callers=1&breaker=resilience4j&at=2s&for=24s&rate=5&len=90s", RESILIENCE4J),
    Preset::new("budget", "A retry budget stops a retry storm", "part=none&timeout=30ms&tries=5&budget=10%", BUDGET),
];

static FLOOR: &[Step] = &[step(
    Time::ms(2_000),
    "The network is cut into three, and no side has a majority: all replicas refuse. Each knows only that it hears too few, as in any minority.",
    &["sign:floor", "verdict:contract"],
)];

static HYSTRIX: &[Step] = &[step(
    Time::ms(9_500),
    "C was cut off for 3 s. The breaker in front of it opened once it had seen 20 calls, half of them failures. It stayed open for 5 s, long after the cut; then one trial call closed it.",
    &["sign:call", "readout:stopped"],
)];

static RESILIENCE4J: &[Step] = &[step(
    Time::s(89),
    "The breaker in front of C needed 100 calls to open, which took most of the cut. Then it refused for 60 s, until ten trial calls closed it. These defaults suit far more traffic.",
    &["sign:call", "readout:stopped"],
)];

static BUDGET: &[Step] = &[step(
    Time::ms(3_000),
    "Clients time out before Raft can answer, and retry. The budget lets one retry through for ten first attempts, and the others fail. Set it to 100 %, and retries outnumber requests.",
    &["readout:retried", "readout:over-budget", "control:budget"],
)];

static CHAIN: &[Step] = &[
    step(
        Time::ms(1_240),
        "Here clients reach each replica through two services. Each has a circuit breaker: it calls no more when too many calls have failed. D is cut off, and knows it.",
        &["sign:call", "n:D"],
    ),
    step(
        Time::ms(1_450),
        "D refused twice, so the service next to it calls no more. That was a third failure for the service in front of that one.",
        &["sign:call", "n:c3"],
    ),
    step(
        Time::ms(2_350),
        "The network is whole. Each service let one call through; it came while D still waited, and was refused. Point at a thin bar: it says what a service tells its caller, and why.",
        &["sign:recovery", "sign:call"],
    ),
    step(
        Time::ms(2_500),
        "c3 was refused, though nothing is wrong any more. A chain is at best as available as its worst link, and each breaker lags behind the one it calls.",
        &["n:c3", "control:callers"],
    ),
    step(Time::ms(2_800), "The next trial goes through, and all is as it was.", &["n:c3"]),
];

static CUT: &[Step] = &[
    step(
        Time::ms(900),
        "Each replica says four times in 200 ms that it is there. All hear a majority: they work as usual.",
        &["sign:target", "sign:truth"],
    ),
    step(
        Time::ms(1_150),
        "D and E have been cut off for 150 ms, and do not know it. What they believe is wrong; nobody could know better.",
        &["sign:wrong", "n:D", "n:E"],
    ),
    step(
        Time::ms(1_480),
        "Their patience is at its end: they have heard only each other, and take themselves for a minority.",
        &["sign:minority", "sign:changed"],
    ),
    step(
        Time::ms(1_600),
        "D refused at once. Had it waited for a majority, c3 would have waited in vain. In the words of CAP a refusal is no answer; but nobody was told anything false.",
        &["n:c3", "verdict:contract"],
    ),
    step(
        Time::ms(2_700),
        "The network is whole again. They hear the others, and wait for 300 ms to see whether that lasts.",
        &["sign:recovery", "control:hold"],
    ),
];

static ANSWER: &[Step] = &[
    step(
        Time::ms(1_200),
        "A leaderless store under the same cut. For a while D and E believe that all is well.",
        &["sign:wrong"],
    ),
    step(
        Time::ms(1_800),
        "Then they know that what they have may be old, and answer all the same: that is what this mode promises.",
        &["sign:minority", "verdict:contract"],
    ),
    step(
        Time::ms(3_200),
        "Nobody was refused, and c3 may have read an old value. Which promise is right is a matter of what is asked for.",
        &["verdict:linearizable", "control:mode"],
    ),
];

static FLAPPING: &[Step] = &[
    step(
        Time::ms(1_500),
        "D and E were cut off, and are back. Without hysteresis they work as usual at once.",
        &["control:hold", "n:D"],
    ),
    step(
        Time::ms(2_700),
        "Each time they change their ways, and each time too late.",
        &["readout:fallen", "sign:changed"],
    ),
];

static LATE: &[Step] = &[
    step(
        Time::ms(3_300),
        "Nothing is cut. But signs of life come in bunches, and between two of them it was silent for longer than the patience of 20 ms.",
        &["sign:changed", "control:wait"],
    ),
    step(
        Time::ms(3_900),
        "So some refused their clients without need. More patience would notice a real cut later.",
        &["readout:wrong", "verdict:available"],
    ),
];
