//! Diagram 5, evidence: the leases and votes that allow a server to act, and what goes wrong when
//! it acts after they expire.
//!
//! Replicas serve clients either under a lock with leases (`protocols::store::lock`) or under a
//! leader elected by a majority (`protocols::store::levels`). A lane per server shows each lease as
//! granted, the period in which its holder relied on it, and the holder's actions.
//! `check::analysis::evidence` checks those actions against real time.
//!
//! - This file holds the diagram's entry, its examples and their tours.
//! - `diagram` configures the run and computes the verdicts and metrics.
//! - `params` declares the parameters.
//! - `draw` draws the lanes and the life cycle of evidence.
//! - `text` describes leases and actions in sentences.
//! - `target` lists the objects that a user can point at.

mod diagram;
mod draw;
mod params;
mod target;
mod text;

use crate::kit::cluster::{self, LEGEND};
use figure::{
    Chart, Curve, Entry, LegendSymbol, Preset, Step, Task, View, concat_legends, step, told, words,
};
use machine::Time;

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "The life of evidence",
    purpose: words(
        "A server acts on evidence, such as a lease on a lock. The lease can expire between the server's check and its action. Pause the lock holder, resume it, and see which actions are still safe.",
    ),
    hint: "Click a replica to pause or crash it, or a link to cut it. A is the first to get the lock.",
    prompt: words("What lets your servers act, until when is it true, and who checks?"),
    choice: Some("check"),
    tasks: told(&[
        Task {
            id: "two",
            words: "Have two replicas take the lock for their own at the same time, though each keeps to the rules.",
            hints: [
                "By default, the holder counts timer ticks, and this clock stops during a pause.",
                "Pause the holder for two seconds, and let it go on.",
            ],
        },
        Task {
            id: "harmless",
            words: "Make such a pause harmless without relying on any clock.",
            hints: [
                "Even a clock that keeps running cannot stop a write that the holder has already checked. The storage has to reject the write.",
                "Let the storage check the lease, by its token; then pause the holder for two seconds, and let it go on.",
            ],
        },
        Task {
            id: "drift",
            words: "Get two holders by clock drift alone, right at the bound: pause and crash nobody, and let the true drift exceed the assumed one by 0.1 points at most.",
            hints: [
                "While a lease is renewed nothing happens: cut the link between its holder and the lock service.",
                "Assume 1 % and type a true drift of 1.1 %. Message delays hide so small an error, so take a latency of 1 ms and a lease of 5 s, in a run of 12 s. At 1 % the same run is safe.",
            ],
        },
        Task {
            id: "lasting",
            words: "Find evidence that does not expire.",
            hints: [
                "A lease ends. What was done on it may not.",
                "Have a value written on one lease and read on a later one: crash the holder after a write.",
            ],
        },
    ]),
    presets: PRESETS,
    charts: CHARTS,
    claims: &[diagram::IN_TIME],
    views: VIEWS,
    legend: &SIGNS,
    ..cluster::entry::<diagram::Evidence>("evidence", 5)
};

const CHARTS: &[Chart] = &[Chart {
    id: "price",
    label: "What a longer lease costs when its holder is gone",
    over: ("lease", "500ms, 1s, 2s, 4s"),
    log: true,
    curves: &[Curve { of: "nobody", name: "longest without a holder", closed: false }],
}];

const VIEWS: &[View] = &[
    View { id: "evidence", label: "Leases" },
    View { id: "life", label: "Life" },
    View { id: "cluster", label: "Cluster" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
];

static SIGNS: [LegendSymbol; LEGEND.len() + draw::SIGNS.len()] =
    concat_legends(LEGEND, draw::SIGNS);

static PRESETS: &[Preset] = &[
    Preset::new(
        "late-write",
        "A paused holder sends a late write",
        "clock=monotonic&buffer=200ms&pace=manual&jitter=0%&timeout=3s&len=3500ms&ev=ic1-1@0.7,zA@0.8,ic3-1@2,aA@2.8,ic3-0@2.9,iD-0@3,ic3-0@3.3",
        LATE_WRITE,
    )
    .with_question(2, "A resumes. What happens to the write that it checked before the pause?", LATE_WRITE_ANSWERS),
    Preset::new(
        "fenced-write",
        "A fencing token stops the late write",
        "check=storage&clock=monotonic&buffer=200ms&pace=manual&jitter=0%&timeout=3s&len=3500ms&ev=ic1-1@0.7,zA@0.8,ic3-1@2,aA@2.8,ic3-0@2.9,iD-0@3,ic3-0@3.3",
        FENCED_WRITE,
    )
    .with_question(1, "A resumes and sends its write with token 1. What happens to the write?", LATE_WRITE_ANSWERS),
    Preset::new(
        "paused",
        "A clock that stops allows a stale read",
        "pace=manual&jitter=0%&len=3500ms&ev=ic1-1@0.3,zA@0.8,ic3-1@2,ic1-0@2.5,aA@2.8",
        PAUSED,
    )
    .with_question(3, "A goes on. What will c1 read?", &[
            ("x=1, which was replaced", "c1 reads 1"),
            ("x=3, the newest value", "c1 reads 3"),
            ("nothing: A refuses", "c1 is refused"),
        ]),
    Preset::new(
        "monotonic",
        "A clock that keeps running prevents the stale read",
        "clock=monotonic&pace=manual&jitter=0%&len=3500ms&ev=ic1-1@0.3,zA@0.8,ic3-1@2,ic1-0@2.5,aA@2.8",
        MONOTONIC,
    )
    .with_question(0, "A resumes. What will c1 read?", &[
        ("x=1, which was replaced", "c1 reads 1"),
        ("x=3, the newest value", "c1 reads 3"),
        ("nothing: A refuses", "c1 is refused"),
    ]),
    Preset::new(
        "fenced",
        "The storage checks the token for reads too",
        "check=storage&pace=manual&jitter=0%&len=3500ms&ev=ic1-1@0.3,zA@0.8,ic3-1@2,ic1-0@2.5,aA@2.8",
        FENCED,
    ).with_question(1, "A goes on. What will it tell c1, who wants to read x?", &[("x=1, as before", "c1 reads 1"), ("x=3, which is newer", "c1 reads 3"), ("nothing: c1 is refused", "c1 is refused")]),
    Preset::new(
        "votes",
        "The same pause, and a majority that votes",
        "check=majority&pace=manual&jitter=0%&len=3500ms&seed=4&ev=ic1-1@0.3,zA@0.8,ic3-1@2,ic1-0@2.5,aA@2.8",
        VOTES,
    )
    .with_question(3, "A goes on. What will c1 read?", &[
            ("x=1, as A remembers it", "c1 reads 1"),
            ("x=3, the newest value", "c1 reads 3"),
            ("nothing: A refuses", "c1 is refused"),
        ]),
    Preset::new(
        "leader",
        "A paused Raft leader reads by its lease",
        "check=leader&pace=manual&jitter=0%&len=3500ms&ev=ic1-1@0.3,ic1-0@0.4,pA@0.8,zA@0.8,ic3-1@2.3,ic1-0@2.5,aA@2.8",
        LEADER,
    ).with_question(1, "A goes on. What will c1 read?", &[("x=1, which was replaced", "c1 reads 1"), ("x=3, the newest value", "c1 reads 3"), ("nothing: A refuses", "c1 is refused")]),
    Preset::new("revoked", "A lease is revoked before its end", "pace=manual&jitter=0%&lat=60ms&len=2s&ev=iD-0@0.8", REVOKED)
        .with_question(0, "A's lease has most of a second left. Must the next holder wait for that?", &[("yes, until it expires", "lets the lease of token 1 end"), ("no: A gives it back", "has the lock of token 1 back")]),
    Preset::new(
        "drift",
        "Clocks wrong by more than assumed",
        "drift=20%&pace=manual&jitter=0%&len=2500ms&ev=ic1-1@0.3,kAD@0.8,ic3-1@1.6,ic1-0@1.7",
        DRIFT,
    ).with_question(2, "c3 writes x=3 at C. Then c1 reads x at A. What will it read?", &[("1", "c1 reads 1"), ("3", "c1 reads 3"), ("nothing: A refuses", "c1 is refused")]),
    Preset::new(
        "assumed",
        "The same clocks, and a holder that allows for them",
        "rho=20%&drift=20%&pace=manual&jitter=0%&len=2500ms&ev=ic1-1@0.3,kAD@0.8,ic3-1@1.6,ic1-0@1.7",
        ASSUMED,
    ).with_question(0, "A cannot renew its lease any more. Will two replicas have the lock at once?", &[("yes, as before", "two holders at once"), ("no: A gives it up in time", "A gives the lock up")]),
];

const LATE_WRITE_ANSWERS: &[(&str, &str)] = &[
    ("the storage accepts it", "c1's write is acknowledged"),
    ("it is rejected", "c1 is refused"),
];

/// A pause between the lease check and a write, as in Kleppmann (2016).
static LATE_WRITE: &[Step] = &[
    step(
        Time::ms(500),
        "The lock service, D, has granted replica A a one-second lease, which A renews. A measures the lease on a monotonic clock, which keeps running while A is paused.",
        &["sign:active", "sign:promise", "control:clock"],
    ),
    step(
        Time::ms(850),
        "c1 asked A to write x=1. A checked its clock, and the lease was valid. Before A could send the write to the storage, a long garbage collection paused it.",
        &["sign:paused", "n:c1"],
    ),
    step(
        Time::ms(2_300),
        "A's lease has expired, and C holds the lock with token 2. c3 has written x=3 through C.",
        &["sign:expired", "n:C", "n:c3"],
    ),
    step(
        Time::ms(2_860),
        "A resumed and sent its write. The storage, E, overwrote x=3 while C held the lock. Another clock check would not help, because the pause can come after the last check.",
        &["sign:late", "n:E", "verdict:in-time"],
    ),
    step(
        Time::ms(3_400),
        "c3 read x=3 from C's memory. Then the lock changed hands, the new holder loaded the storage, and c3 read x=1. No client wrote between these reads. Let the storage check the token, and run the example again.",
        &["verdict:linearizable", "control:check"],
    ),
];

/// The same pause, with fencing tokens.
static FENCED_WRITE: &[Step] = &[
    step(
        Time::ms(850),
        "Again A checks its lease on a clock that keeps running, and is paused before it sends the write. Each write carries a fencing token, the number of its lease. The storage now checks the token.",
        &["sign:paused", "control:check", "n:E"],
    ),
    step(
        Time::ms(2_200),
        "A's lease has expired, and C holds the lock. The storage, E, has seen C's token 2.",
        &["sign:expired", "n:C"],
    ),
    step(
        Time::ms(2_860),
        "E rejected the write, because token 1 is lower than token 2. This check needs no clock, and it happens where the write takes effect.",
        &["sign:fenced", "verdict:in-time"],
    ),
    step(
        Time::ms(3_400),
        "c3 reads x=3 both before and after the lock changes hands. The history is linearizable.",
        &["verdict:linearizable"],
    ),
];

/// A holder that counts timer ticks misses the time of a pause.
static PAUSED: &[Step] = &[
    step(
        Time::ms(500),
        "The lock service, D, has granted replica A a one-second lease. A measures the lease by counting timer ticks, so its clock stops during a pause. c1 has written x=1.",
        &["sign:active", "sign:promise"],
    ),
    step(
        Time::ms(1_600),
        "A has stood still since 0.8 s, as in a long garbage collection. It cannot renew its lease, which is about to end.",
        &["sign:paused", "sign:expiring"],
    ),
    step(
        Time::ms(2_200),
        "The lease is over, and C has the next one, with token 2. c3 has written x=3 through C. A counts no ticks while it is paused.",
        &["sign:expired", "n:C", "n:c3"],
    ),
    step(Time::ms(2_790), "c1 wants to read x, and asks A.", &["n:c1", "n:A"]),
    step(
        Time::ms(2_830),
        "A's clock missed the pause, so A answered from its memory with a stale value. A clock that keeps running would have prevented this read. Choose that clock, and run the example again.",
        &["sign:late", "verdict:in-time", "verdict:linearizable", "control:clock"],
    ),
];

/// The same pause, with a clock that keeps running.
static MONOTONIC: &[Step] = &[
    step(
        Time::ms(2_790),
        "Again A is paused until its lease has expired, and a read from c1 is waiting. This time, A's clock keeps running during the pause.",
        &["sign:paused", "control:clock", "n:c1"],
    ),
    step(
        Time::ms(2_900),
        "A read its clock, found the lease expired, and refused. A pause after a successful check would be harmless too: the value was current at the check, when the read had already begun.",
        &["verdict:in-time", "verdict:linearizable"],
    ),
];

/// Fencing tokens also protect the reads of a holder whose clock stops.
static FENCED: &[Step] = &[
    step(
        Time::ms(500),
        "A's clock stops during a pause, so A cannot check a read by itself. Before each read, it asks the storage, E, to check its fencing token.",
        &["control:check", "n:E"],
    ),
    step(
        Time::ms(2_200),
        "Again A stands still until its lease is over, and again C has the next one. E has seen token 2.",
        &["sign:expired", "n:C"],
    ),
    step(
        Time::ms(2_860),
        "A went on, and asked for c1 whether token 1 is still the highest. It is not: E refused, and so did A. No clock was needed for that.",
        &["sign:fenced", "verdict:linearizable"],
    ),
    step(
        Time::ms(3_200),
        "Every read now waits for the storage. A clock that keeps running would protect reads without this round trip, but writes would still need the token.",
        &["readout:read", "verdict:in-time"],
    ),
];

/// Votes and heartbeats in place of a lock.
static VOTES: &[Step] = &[
    step(
        Time::ms(600),
        "There is no lock here. A majority has voted for A in term 1, which stays true for good. B and C hear A's heartbeats, and trust each for a while.",
        &["sign:active", "sign:lasting"],
    ),
    step(
        Time::ms(1_150),
        "A has stood still since 0.8 s. B and C do not know, and trust the last heartbeat until it has run out.",
        &["sign:expired", "sign:paused"],
    ),
    step(
        Time::ms(2_200),
        "Then they voted for C in term 2, and c3 wrote x=3. A, which still stands, takes itself for the leader.",
        &["n:C", "n:A", "readout:trusted"],
    ),
    step(Time::ms(2_790), "c1 wants to read x, and has asked A.", &["n:c1", "n:A"]),
    step(
        Time::ms(2_950),
        "A asked a majority before it answered, and so heard of term 2. What it believed was out of date, and did no harm: it was checked when it was used. The price is a round trip for every read.",
        &["verdict:linearizable", "readout:deposed", "readout:read"],
    ),
];

/// Leader leases in Raft.
static LEADER: &[Step] = &[
    step(
        Time::ms(700),
        "A leads. With each heartbeat B and C promise not to vote for a second. That is A's lease: it answers c1's read without asking them.",
        &["sign:active", "sign:renewed"],
    ),
    step(
        Time::ms(2_700),
        "A has been paused and cut off since 0.8 s. B and C kept their promise, then elected a new leader, and c3 wrote x=3. Now c1 asks A for x.",
        &["sign:expired", "n:c1"],
    ),
    step(
        Time::ms(2_850),
        "A measures its lease in timer ticks, which stopped during the pause, so it answered on an expired lease. A clock that keeps running would prevent this read. So does asking a majority before each read.",
        &["sign:late", "verdict:linearizable", "control:check"],
    ),
];

/// A recall.
static REVOKED: &[Step] = &[
    step(
        Time::ms(820),
        "A holds the lock, and the lock service, D, has just asked for it back.",
        &["n:A", "n:D"],
    ),
    step(
        Time::ms(1_300),
        "A stopped relying on the lease and said so. Only then did D grant the next one. A holder that cannot be reached keeps its lease until it expires.",
        &["sign:revoked", "verdict:one-holder"],
    ),
];

/// The lease inequality, violated.
static DRIFT: &[Step] = &[
    step(
        Time::ms(600),
        "Nobody is paused here. But A's clock is 20 % too slow, and that of the lock service 20 % too fast. A allows for 1 %.",
        &["control:drift", "control:rho"],
    ),
    step(
        Time::ms(1_400),
        "The link between A and the lock service is cut: A cannot renew its lease any more.",
        &["sign:expiring"],
    ),
    step(
        Time::ms(1_550),
        "By D's clock a second has passed, by A's it has not: two replicas have the lock.",
        &["sign:expired", "verdict:one-holder"],
    ),
    step(
        Time::ms(1_750),
        "c3 wrote x=3 at C, and then c1 read x=1 at A.",
        &["sign:late", "verdict:linearizable"],
    ),
];

/// And kept.
static ASSUMED: &[Step] = &[
    step(
        Time::ms(600),
        "The same clocks. But now A allows for an error of 20 %: it relies on a lease of a second for two thirds of a second by its own clock.",
        &["control:rho"],
    ),
    step(
        Time::ms(1_650),
        "A gave the lock up before the lock service let the lease end, however wrong both clocks are.",
        &["sign:promise", "verdict:one-holder"],
    ),
    step(
        Time::ms(2_000),
        "The price: for some time nobody has the lock, and c1 was refused by A, which did not know of C.",
        &["readout:nobody", "verdict:in-time"],
    ),
];
