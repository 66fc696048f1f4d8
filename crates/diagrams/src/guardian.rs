//! Diagram 9, guardians: the mechanism that protects each invariant of a distributed system, and
//! the failure that occurs without it.
//!
//! Two runs of a real protocol differ only in whether one mechanism is enabled. The user controls
//! the main run, and the other is the control run.
//!
//! - This file holds the diagram's entry, its examples and their tours.
//! - `diagram` builds the protocol for each mechanism and computes the verdicts and metrics.
//! - `params` declares the parameters, including the list of mechanisms.
//! - `chain` describes each mechanism: its threat, invariant, evidence and action.
//! - `control_run` holds the control run.
//! - `seed_search` searches many short runs for a small counterexample, and `nemesis` injects the
//!   faults into those runs.
//! - `bisection` finds the step that the mechanism would have prevented.
//! - `probe` executes one auxiliary run for the search or the bisection.
//! - `draw` draws the views, and `target` lists the objects that a user can point at.

mod bisection;
mod chain;
mod control_run;
mod diagram;
mod draw;
mod nemesis;
mod params;
mod probe;
mod seed_search;
mod target;

pub use probe::EVENTS_MAX;

use crate::kit::cluster::{self, LEGEND};
use figure::{Entry, LegendSymbol, Preset, Step, Task, View, concat_legends, step, told, words};
use machine::Time;

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "Guardians of invariants",
    purpose: words(
        "Every promise of a distributed system is kept by some mechanism. Leave one out, and see the same run with it and without.",
    ),
    hint: "Click a replica to pause or crash it, or a link to cut it: both runs are changed.",
    prompt: words(
        "Which of your system's promises would you notice being broken, and what keeps each?",
    ),
    choice: Some("guard"),
    tasks: told(&[
        Task {
            id: "leaders",
            words: "Have two leaders in one term.",
            hints: [
                "A server that votes twice, or a leader that needs no majority.",
                "Choose majority quorums, and cut off a minority.",
            ],
        },
        Task {
            id: "lost",
            words: "Lose a write that was acknowledged.",
            hints: [
                "What was acknowledged must be somewhere when servers come back.",
                "Choose entries on disk. Right after a write is acknowledged, crash all servers, and restart all but the leader; restart it when they have elected another.",
            ],
        },
        Task {
            id: "stale",
            words: "Have a leader that was replaced answer a read.",
            hints: [
                "It has to be cut off from those who replaced it, and not from its client.",
                "Choose ReadIndex, and cut off the leader.",
            ],
        },
        Task {
            id: "forged",
            words: "Have a client believe a lie.",
            hints: ["One replica is enough.", "Choose Byzantine quorums, and let a client read."],
        },
        Task {
            id: "shorter",
            words: "Break an invariant by hand with fewer faults than the search needed, or with as many and fewer requests.",
            hints: [
                "Open the smallest violation. Where the readout says that none is smaller, choose another mechanism.",
                "Choose dependency tracking: a slow message does what a cut does. Undo the cut, set the jitter to 100 %, let c1 write x and c2 write y 10 ms later, and try some seeds.",
            ],
        },
    ]),
    presets: PRESETS,
    models: &["paxos", "register", "levels", "pbft"],
    views: VIEWS,
    legend: &SIGNS,
    ..cluster::entry::<diagram::Guardian>("guardian", 9)
};

const VIEWS: &[View] = &[
    View { id: "chain", label: "Chain" },
    View { id: "cluster", label: "Cluster" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "This run" },
    View { id: "twin", label: "The other way" },
];

static SIGNS: [LegendSymbol; LEGEND.len() + draw::SIGNS.len()] =
    concat_legends(LEGEND, draw::SIGNS);

static PRESETS: &[Preset] = &[
    Preset::new(
        "majority",
        "Two of five are enough, and both sides lead",
        "pace=manual&jitter=0%&len=2500ms&ev=ic1-1@0.6,pDE@0.8,ic3-1@1.6,ic1-0@1.9",
        MAJORITY,
    )
    .with_question(3, "On the other side c1 asks for x. What will it read?", &[
            ("x=1, which was replaced", "c1 reads 1"),
            ("x=3, the newest value", "c1 reads 3"),
            ("nothing: it is refused", "c1 is refused"),
        ]),
    Preset::new(
        "vote",
        "A server forgets its vote, and gives it again",
        "guard=vote&n=3&pace=manual&jitter=0%&len=1500ms&ev=xB@0.8,pA@0.97,xC@0.97,rB@0.98,rC@1.1",
        VOTE,
    ).with_question(1, "B is back, and stands for election in term 2 as well. Will C vote for it?", &[("no: it voted for A", "B steps down"), ("yes", "two leaders in a term")]),
    Preset::new(
        "flush",
        "All have the write, and all forget it",
        "guard=flush&n=3&pace=manual&jitter=0%&len=2s&ev=ic1-1@0.6,xA@0.69,xB@0.69,xC@0.69,rA@0.75,rC@0.75,ic3-0@1.4",
        FLUSH,
    ).with_question(2, "What will c3 read?", &[("x=1", "c3 reads 1"), ("nothing", "c3 reads nothing")]),
    Preset::new(
        "own-term",
        "An entry on a majority is replaced",
        "guard=own-term&n=3&pace=manual&jitter=0%&len=2s&\
         ev=pB@0.59,ic2-1@0.6,xB@0.62,h@0.63,pC@0.81,xC@0.815,rB@0.83,h@0.83,pB@1.175,xB@1.18,rC@1.19,h@1.19",
        OWN_TERM,
    ).with_question(2, "C comes back and stands for election. What becomes of the entry that two of three have?", &[("it stays: a majority has it", "keeps entry 2"), ("it is replaced", "throws away its log from entry 2")]),
    Preset::new(
        "five-servers",
        "The same among the five servers of Raft's paper",
        "guard=own-term&pace=manual&jitter=0%&len=2s&seed=19&\
         ev=pAB@0.59,ic1-1@0.6,xA@0.63,h@0.802,pE@0.802,xE@0.812,rA@0.812,h@1.122,pAB@1.122,rE@1.122",
        FIVE_SERVERS,
    ).with_question(2, "Four of five have the entry. Can E, which lacks it, still be elected?", &[("no", "C leads"), ("yes", "E leads")]),
    Preset::new(
        "read-index",
        "A leader of yesterday answers a read",
        "guard=read-index&n=3&pace=manual&jitter=0%&len=2500ms&\
         ev=ic1-1@0.6,pB@0.8,zB@0.81,ic3-1@1.5,aB@1.75,ic2-0@1.76",
        READ_INDEX,
    ).with_question(1, "B goes on, and c2 asks it for x. What will c2 be told?", &[("x=3", "c2 reads 3"), ("x=1", "c2 reads 1"), ("nothing: B refuses", "c2 is refused")]),
    Preset::new(
        "dedup",
        "A write that is asked for twice happens twice",
        "guard=dedup&n=3&pace=manual&jitter=0%&len=2s&\
         ev=ic1-1@0.6,kAc1@0.65,ic3-0@0.69,mAc1@0.8,ic2-1@0.81,ic3-0@0.95,ic3-0@1.4",
        SESSION,
    ).with_question(2, "c3 has read 2. What will it read next?", &[("2 again", "c3 reads 2"), ("1, the older value", "c3 reads 1")]),
    Preset::new(
        "dedup-atomic",
        "A crash keeps a write, and loses its record",
        "guard=dedup-atomic&n=3&pace=manual&jitter=0%&timeout=1s&len=2s&\
         ev=ic1-1@0.6,kAc1@0.65,ic3-0@0.69,mAc1@0.8,ic2-1@0.81,xA@1,xB@1,xC@1,rA@1.05,rB@1.05,rC@1.05,ic3-0@1.8",
        STORED_SESSION,
    ).with_question(1, "c1 retries its write, and then c3 reads. What will it get?", &[("2", "c3 reads 2"), ("1, the older value", "c3 reads 1")]),
    Preset::new(
        "fencing",
        "A holder wakes up after its lease",
        "guard=fencing&n=3&pace=manual&jitter=0%&len=3500ms&ev=ic1-1@0.3,zA@0.8,ic3-1@2,ic1-0@2.5,aA@2.8",
        FENCING,
    ).with_question(1, "A goes on, and c1 asks it for x. What will c1 be told?", &[("x=3", "c1 reads 3"), ("x=1", "c1 reads 1"), ("nothing: A refuses", "c1 is refused")]),
    Preset::new(
        "write-back",
        "Two reads, the second one older",
        "guard=write-back&n=3&pace=manual&jitter=0%&len=1s&\
         ev=ic1-1@0.05,ic1-1@0.3,kAB@0.345,kAC@0.345,mAB@0.37,kBC@0.37,ic2-0@0.4,mBC@0.5,kAB@0.5,ic3-0@0.55,h@0.7",
        WRITE_BACK,
    ).with_question(1, "c3 reads after c2, from C and B. What will it get?", &[("4, as c2 did", "c3 reads 4"), ("1", "c3 reads 1")]),
    Preset::new(
        "masking",
        "One liar is believed",
        "guard=masking&pace=manual&jitter=0%&len=1s&ev=ic1-1@0.05,kAB@0.25,kBC@0.25,ic2-0@0.3",
        MASKING,
    ).with_question(0, "c2 reads, and two of the three who answer are honest. What will it get?", &[("x=1, which two of them say", "c2 reads 1"), ("what the liar says", "c2 reads 999999")]),
    Preset::new("pbft", "A lying leader gets two values decided", "guard=pbft&n=4&q=2&jitter=0%&len=1s", PBFT)
        .with_question(0, "B will decide 1. What will C decide?", &[("1, as B does", "C decides 1"), ("0", "C decides 0")]),
    Preset::new(
        "causes",
        "An answer without its question",
        "guard=causes&n=3&keys=2&pace=manual&jitter=0%&len=1s&ev=kAC@0.02,ic1-1@0.05,ic2-0@0.08,ic2-3@0.1,ic3-2@0.14,ic3-0@0.16,h@0.3",
        CAUSES,
    ).with_question(1, "c3 has read y=5. What will it read of x?", &[("x=1, which came before", "c3 reads 1"), ("nothing", "c3 reads nothing")]),
    Preset::new(
        "commit-wait",
        "The later write loses",
        "guard=commit-wait&n=3&pace=manual&jitter=0%&len=1s&ev=kAB@0.05,ic1-1@0.1,ic2-1@0.14,ic3-0@0.3,h@0.5",
        WAITS,
    ).with_question(1, "Both writes have reached C. What will c3 read?", &[("x=2, the later one", "c3 reads 2"), ("x=1, the earlier one", "c3 reads 1")]),
    Preset::new(
        "tombstones",
        "What was deleted comes back",
        "guard=tombstones&n=3&pace=manual&jitter=0%&len=1500ms&ev=ic1-1@0.1,pC@0.3,ic2-0@0.7,h@0.75,ic2-0@1.2",
        TOMBSTONES,
    ).with_question(1, "The network is whole again. What will c2 read?", &[("nothing: x is deleted", "c2 reads nothing"), ("x=1", "c2 reads 1")]),
];

/// Quorums that share only the liar.
static PBFT: &[Step] = &[
    step(
        Time::ms(15),
        "Four replicas run PBFT, with a quorum of two instead of three. The leader, A, lies: it proposes 1 to B, and 0 to C and D.",
        &["n:A", "sign:link-gone"],
    ),
    step(
        Time::ms(100),
        "B decided 1, and C and D decided 0. Their quorums have no honest replica in common.",
        &["verdict:agreement", "sign:stopped"],
    ),
    step(
        Time::ms(300),
        "With a quorum of three, in the other run, A's view decides nothing. The replicas time out, change to B's view, and agree. Set two liars, and three votes fail as well.",
        &["said:with", "control:f"],
    ),
];

/// Effects before causes.
static CAUSES: &[Step] = &[
    step(
        Time::ms(78),
        "Here replicas answer at once, and tell the others later: reads may be old, as the red ones are. c1 has written x=1 at A. B has it; C does not, since the link is cut.",
        &["n:A", "n:B"],
    ),
    step(
        Time::ms(155),
        "c2 read x=1 at B, and wrote y=5 because of it. C has that, and c3 has read it.",
        &["n:c2", "n:c3"],
    ),
    step(
        Time::ms(190),
        "And c3 finds nothing in x: an answer without its question. With the mechanism, C would have held y back.",
        &["verdict:causes-first", "said:with"],
    ),
];

/// TrueTime without the wait.
static WAITS: &[Step] = &[
    step(
        Time::ms(130),
        "Of two writes the one with the later timestamp wins. But A's clock is 40 ms fast, and the others are 40 ms slow. c1 has written x=1 at A, and was told so.",
        &["n:A", "n:c1"],
    ),
    step(
        Time::ms(250),
        "After that c2 wrote x=2 at B. B's clock is behind, so that x=2 has the earlier timestamp.",
        &["n:B", "verdict:later-wins"],
    ),
    step(
        Time::ms(330),
        "c3 reads x=1, though x=2 was written later. With the mechanism, A would have made c1 wait for 80 ms, until no clock was behind its timestamp.",
        &["n:c3", "said:with"],
    ),
];

/// Death certificates.
static TOMBSTONES: &[Step] = &[
    step(
        Time::ms(290),
        "c1 has written x=1, and all three have it. Here values live for half a second, as sessions do.",
        &["n:A", "n:B", "n:C"],
    ),
    step(
        Time::ms(740),
        "C is cut off. Meanwhile A has deleted x, and told B. Neither keeps a trace of it.",
        &["n:A", "n:B", "n:C"],
    ),
    step(
        Time::ms(1_300),
        "The link is whole, C compares what it has with the others, and x=1 is back. A deletion that is kept would have told them that it is old.",
        &["verdict:never-back", "n:c2"],
    ),
];

/// Split brain.
static MAJORITY: &[Step] = &[
    step(
        Time::ms(700),
        "Five servers, of which two are enough to elect a leader and to store a write. B leads, and c1 has written x=1.",
        &["sign:link-gone", "n:B"],
    ),
    step(
        Time::ms(1_100),
        "The network is cut. Three would be a majority; D and E are two, and D leads them all the same.",
        &["n:D", "sign:cut"],
    ),
    step(
        Time::ms(1_700),
        "c3 wrote x=3 there. D and E have it, and that counts as stored.",
        &["n:c3"],
    ),
    step(
        Time::ms(1_890),
        "B still leads the others. This is split brain: B leads term 1 while D leads term 2.",
        &["n:B", "n:c1"],
    ),
    step(
        Time::ms(2_050),
        "c1 read x=1. Two groups that share no server cannot know of each other. With majorities, in the same run below, c3 was refused instead.",
        &["verdict:linearizable", "said:with"],
    ),
];

/// Two leaders in one term.
static VOTE: &[Step] = &[
    step(
        Time::ms(968),
        "B has crashed. A leads term 2, by its own vote and that of C.",
        &["n:A", "n:C"],
    ),
    step(
        Time::ms(1_120),
        "A is cut off. C has crashed and is back, with its term, and without knowing that it voted in it.",
        &["n:C", "sign:link-gone"],
    ),
    step(
        Time::ms(1_190),
        "B is back as well, stands in term 2, and C votes again. That makes two leaders of one term.",
        &["n:B", "verdict:election-safety"],
    ),
];

/// Memory is no evidence.
static FLUSH: &[Step] = &[
    step(
        Time::ms(688),
        "c1 was told that x=1 is written: all three servers have it. But A and C have it in memory only.",
        &["n:c1", "sign:link-gone"],
    ),
    step(Time::ms(800), "The power fails. A and C come back first.", &["n:A", "n:C"]),
    step(
        Time::ms(1_000),
        "They are a majority, and elect A. It does not have the write, and nobody can tell.",
        &["n:A"],
    ),
    step(Time::ms(1_490), "c3 reads nothing.", &["n:c3", "verdict:linearizable"]),
];

/// Figure 3.7 of Raft's thesis, with three servers.
static OWN_TERM: &[Step] = &[
    step(
        Time::ms(610),
        "B leads term 1, and is cut off with an entry that nobody else has. Then it crashes.",
        &["n:B"],
    ),
    step(
        Time::ms(805),
        "C leads term 2, and begins it with an entry of its own. That reaches nobody either.",
        &["n:C"],
    ),
    step(
        Time::ms(1_170),
        "B is back and leads term 4. Its old entry is on A now: two of three have it, so it counts as committed.",
        &["n:B", "sign:link-gone"],
    ),
    step(
        Time::ms(1_600),
        "C is back. Its last entry is of a later term than A's, so A votes for it, and has its entry replaced. (Ongaro 2014, figure 3.7)",
        &["n:C", "verdict:leader-completeness"],
    ),
];

/// Figure 8 of Raft's paper, (a) to (d).
static FIVE_SERVERS: &[Step] = &[
    step(Time::ms(640), "A led term 1, copied entry 2 to B alone, and crashed.", &["n:A", "n:B"]),
    step(
        Time::ms(805),
        "C and D have elected E. It writes another entry 2, which reaches nobody, and will crash.",
        &["n:E"],
    ),
    step(
        Time::ms(1_121),
        "A leads again, and has copied its old entry to C and D. It counts the copies, and commits. Next it is cut off with B, and E comes back.",
        &["n:A", "sign:stopped"],
    ),
    step(
        Time::ms(1_600),
        "E's entry has the later term, so C and D elect E, and it replaces the committed entry. (Ongaro 2014, figure 3.7)",
        &["n:E", "verdict:leader-completeness"],
    ),
];

/// The effect and its record in two places.
static STORED_SESSION: &[Step] = &[
    step(
        Time::ms(950),
        "c1 wrote x=1, and its answer was lost. c3 read that value; then c2 wrote x=2.",
        &["n:c1", "n:c2"],
    ),
    step(
        Time::ms(1_400),
        "The power failed. The snapshots on disk have x=2, but not the record of which requests were carried out.",
        &["sign:link-gone", "sign:stopped"],
    ),
    step(
        Time::ms(1_900),
        "The retry looked new, and was carried out again: x=1 is back.",
        &["verdict:linearizable", "said:with"],
    ),
];

/// A deposed leader.
static READ_INDEX: &[Step] = &[
    step(Time::ms(700), "B leads, and c1 has written x=1.", &["n:B"]),
    step(
        Time::ms(1_600),
        "B stands still, and is cut off. The others have elected C, and c3 has written x=3 there.",
        &["n:C", "n:c3"],
    ),
    step(
        Time::ms(1_800),
        "B went on, and took itself for the leader: it answered c2 from memory. Had it asked a majority first, nobody would have said yes.",
        &["n:c2", "verdict:linearizable", "said:with"],
    ),
];

/// At least once is not once.
static SESSION: &[Step] = &[
    step(
        Time::ms(780),
        "c1 has written x=1, and c3 has read it. But the answer to c1 was lost.",
        &["n:c1", "n:c3"],
    ),
    step(Time::ms(1_040), "c2 wrote x=2, and c3 read that.", &["n:c2"]),
    step(
        Time::ms(1_100),
        "c1 asked again, and its write was carried out again.",
        &["n:c1", "sign:link-gone"],
    ),
    step(
        Time::ms(1_500),
        "c3 reads x=1 once more: the old value is back.",
        &["verdict:linearizable"],
    ),
];

/// Fencing tokens.
static FENCING: &[Step] = &[
    step(
        Time::ms(500),
        "A holds a lease from the lock service, D, and c1 has written x=1.",
        &["n:A", "n:D"],
    ),
    step(
        Time::ms(2_200),
        "A stands still. Its lease is over, C has the next one, and c3 has written x=3.",
        &["n:A", "n:C"],
    ),
    step(
        Time::ms(2_850),
        "A goes on as if nothing had been, and answers c1. The storage, E, would have seen that its token is old.",
        &["verdict:linearizable", "n:E"],
    ),
];

/// The new-old inversion.
static WRITE_BACK: &[Step] = &[
    step(Time::ms(365), "c1 writes x=4, and only A has it so far.", &["n:A", "n:c1"]),
    step(Time::ms(450), "c2 asked B and A, and read 4.", &["n:c2"]),
    step(
        Time::ms(620),
        "After that c3 asked C and B, and read 1. Had B stored what it found for c2, it would have known better.",
        &["n:c3", "verdict:linearizable"],
    ),
];

/// Majorities share a single server, which may be the liar.
static MASKING: &[Step] = &[
    step(
        Time::ms(280),
        "E lies: whoever asks it hears of a newer value that nobody wrote.",
        &["n:E", "sign:link-gone"],
    ),
    step(
        Time::ms(400),
        "A majority answered B, E among them, and c2 was given 999999. With Byzantine quorums B waits for more, and believes what two tell alike.",
        &["n:c2", "verdict:linearizable"],
    ),
];
