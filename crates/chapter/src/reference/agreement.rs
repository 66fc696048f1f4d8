//! The tables on two ways around FLP: failure detectors and randomization.

use super::{Table, row, runs, sources};

pub const DETECTORS: Table = Table {
    id: "detectors",
    title: "Failure detectors",
    about: "Each module names those whom it suspects. A class is what all modules together have to get right. In a purely asynchronous system none of these can be built.",
    head: &[
        "Class",
        "Those who crash",
        "Those who do not",
        "Consensus in spite of",
        "Can be built",
    ],
    rows: &[
        row(
            "p",
            &[
                "P, perfect",
                "Are suspected by all, some day.",
                "Are never suspected.",
                "Any number of crashes short of all.",
                "Where messages are always on time.",
            ],
            "",
            &[sources::CHANDRA_TOUEG],
            &[runs::CRASH_FOUND, runs::NO_MISTAKE, runs::ALL_BUT_ONE],
        ),
        row(
            "s",
            &[
                "S, strong",
                "Are suspected by all, some day.",
                "Somebody is never suspected.",
                "Any number of crashes short of all.",
                "Where messages are always on time.",
            ],
            "S never suspects anybody who is up.",
            &[sources::CHANDRA_TOUEG],
            &[runs::NO_MISTAKE],
        )
        .but("a detector that is S and not P. The one that runs is perfect, and so strong as well."),
        row(
            "eventually-p",
            &[
                "\u{25c7}P",
                "Are suspected by all, some day.",
                "Are suspected no more, from some moment on.",
                "Fewer crashes than half.",
                "Where messages are on time after a while, by a timeout that grows with every mistake.",
            ],
            "",
            &[sources::CHANDRA_TOUEG],
            &[runs::FIXED, runs::ADDITIVE],
        )
        .but("“from some moment on”, which no finite run can confirm."),
        row(
            "eventually-s",
            &[
                "\u{25c7}S",
                "Are suspected by all, some day.",
                "Somebody is suspected no more, from some moment on.",
                "Fewer crashes than half.",
                "Where messages are on time after a while.",
            ],
            "The weaker failure detectors only need that all processes agree on who failed.",
            &[sources::CHANDRA_TOUEG],
            &[runs::DETECTOR],
        )
        .but("“from some moment on”, which no finite run can confirm."),
        row(
            "omega",
            &[
                "\u{3a9}",
                "Nobody is suspected: a leader is named.",
                "Some day all have the same leader, who is up.",
                "Fewer crashes than half.",
                "Where messages are on time after a while.",
            ],
            "",
            &[sources::WEAKEST],
            &[runs::ON_TIME],
        )
        .but("that the leader stays for ever, which no finite run can confirm."),
        row(
            "weak",
            &[
                "W and \u{25c7}W",
                "Are suspected by somebody, some day.",
                "As for S and \u{25c7}S.",
                "As for S and \u{25c7}S, into which they can be turned.",
                "As S and \u{25c7}S.",
            ],
            "The weakest failure detector is of no use.",
            &[sources::CHANDRA_TOUEG, sources::WEAKEST],
            &[runs::CRASH_FOUND],
        )
        .but("that no weaker detector will do, which is a claim about all detectors. The one that runs is strongly complete, and so weakly too."),
        row(
            "sigma",
            &[
                "\u{3a9} with \u{3a3}",
                "Quorums are named as well, and any two of them meet.",
                "Some day the quorums hold only processes that are up.",
                "Any number of crashes short of all: with less it cannot be done.",
                "Where messages are on time after a while, \u{3a3} with a majority.",
            ],
            "",
            &[sources::DELPORTE],
            &[runs::ON_TIME],
        )
        .but("consensus without a correct majority, where Σ is an oracle that messages cannot implement. The run uses majorities as Σ."),
    ],
};
pub const COINS: Table = Table {
    id: "coins",
    title: "Consensus by coins",
    about: "Chance decides when these end, not whether they agree. Only proof of work can take a decision back. Of n processes f are faulty.",
    head: &["Protocol", "Whose coin", "How many may be faulty", "Agreement", "Expected rounds"],
    rows: &[
        row(
            "ben-or",
            &[
                "Ben-Or 1983",
                "Everybody's own.",
                "n > 2f if they crash, n > 5f if they lie.",
                "Always.",
                "Exponential in n at worst; constant if f is at most about \u{221a}n.",
            ],
            "Randomized consensus is only probably safe.",
            &[sources::BEN_OR],
            &[runs::COIN],
        )
        .but("growth in n, which is a claim about all sizes, and the variant for liars, which no page runs."),
        row(
            "rabin",
            &[
                "Rabin 1983",
                "Common, dealt out beforehand by somebody trusted.",
                "Liars, n > 10f; n > 4f where messages are on time.",
                "Always.",
                "Constant.",
            ],
            "",
            &[sources::RABIN],
            &[runs::DEALT],
        )
        .but("the mean of rounds, which takes a sweep over seeds, and the synchronous variant, which no page runs."),
        row(
            "bracha",
            &[
                "Bracha 1987",
                "Everybody's own.",
                "Liars, n > 3f.",
                "Always.",
                "Exponential in n at worst.",
            ],
            "Bracha's protocol has a shared coin, and ends in O(log n) rounds.",
            &[sources::BRACHA, sources::BRACHA_ROUNDS],
            &[runs::LOCAL_COINS],
        )
        .but("the mean of rounds, which takes a sweep over seeds; the run shows the exact mean beside its own."),
        row(
            "cachin",
            &[
                "Cachin, Kursawe & Shoup 2000",
                "Common, from shares of a signature, with keys dealt out beforehand.",
                "Liars, n > 3f.",
                "Unless a signature is forged.",
                "Constant.",
            ],
            "",
            &[sources::CKS],
            &[runs::BOUND_COIN],
        )
        .but("this protocol itself, with its signed justifications and threshold cryptography. The run shows a later protocol by Most\u{e9}faoui et al. It also fixes the candidate value before it reveals an ideal threshold coin, but its votes are unsigned."),
        row(
            "mostefaoui",
            &[
                "Most\u{e9}faoui, Moumen & Raynal 2015",
                "Common, from whichever source.",
                "Liars, n > 3f.",
                "Always.",
                "Constant.",
            ],
            "",
            &[sources::MOSTEFAOUI],
            &[runs::BYZANTINE_COIN, runs::EARLY_COIN, runs::BOUND_COIN],
        )
        .but("the journal protocol of 2015, which no diagram runs. The runs show the conference version of 2014, which an adversary can stall forever, and MacBrough's repair of that version."),
        row(
            "bitcoin",
            &[
                "Bitcoin 2008",
                "Proof of work: who finds a block is chance.",
                "Less than half of the computing power, if messages are on time.",
                "Probable: the more so, the deeper a block lies.",
                "A block in about ten minutes.",
            ],
            "",
            &[sources::NAKAMOTO, sources::GARAY],
            &[runs::UNDONE, runs::DEEP],
        )
        .but("the ten minutes, which are a setting of the network."),
    ],
};
