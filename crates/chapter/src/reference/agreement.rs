//! The tables on two ways around FLP: failure detectors and randomization.

use super::{Table, row, runs, sources};

pub const DETECTORS: Table = Table {
    id: "detectors",
    title: "Failure detectors",
    about: "Each process has a detector module that lists the processes that it suspects. A class defines the guarantees that the modules provide together. None of these classes can be implemented in a purely asynchronous system.",
    head: &[
        "Class",
        "Completeness (crashed processes)",
        "Accuracy (correct processes)",
        "Crashes that consensus tolerates",
        "Implementable under",
    ],
    rows: &[
        row(
            "p",
            &[
                "P, perfect",
                "Every correct process eventually suspects every crashed process.",
                "No correct process is ever suspected.",
                "Up to n − 1.",
                "Synchrony.",
            ],
            "",
            &[sources::CHANDRA_TOUEG],
            &[runs::CRASH_FOUND, runs::NO_MISTAKE, runs::ALL_BUT_ONE],
        ),
        row(
            "s",
            &[
                "S, strong",
                "Every correct process eventually suspects every crashed process.",
                "Some correct process is never suspected.",
                "Up to n − 1.",
                "Synchrony.",
            ],
            "S never suspects anybody who is up.",
            &[sources::CHANDRA_TOUEG],
            &[runs::NO_MISTAKE],
        )
        .but("a detector that is in class S but not in class P. The simulated detector is perfect, and therefore also strong."),
        row(
            "eventually-p",
            &[
                "\u{25c7}P",
                "Every correct process eventually suspects every crashed process.",
                "Eventually, no correct process is suspected.",
                "Fewer than n/2.",
                "Partial synchrony, with a timeout that grows after every false suspicion.",
            ],
            "",
            &[sources::CHANDRA_TOUEG],
            &[runs::FIXED, runs::ADDITIVE],
        )
        .but("eventual accuracy, which no finite run can confirm."),
        row(
            "eventually-s",
            &[
                "\u{25c7}S",
                "Every correct process eventually suspects every crashed process.",
                "Eventually, some correct process is never suspected again.",
                "Fewer than n/2.",
                "Partial synchrony.",
            ],
            "The weaker failure detectors only need that all processes agree on who failed.",
            &[sources::CHANDRA_TOUEG],
            &[runs::DETECTOR],
        )
        .but("eventual accuracy, which no finite run can confirm."),
        row(
            "omega",
            &[
                "\u{3a9}",
                "The detector outputs a leader instead of a list of suspects.",
                "Eventually, all correct processes have the same correct leader.",
                "Fewer than n/2.",
                "Partial synchrony.",
            ],
            "",
            &[sources::WEAKEST],
            &[runs::ON_TIME],
        )
        .but("that the leader stays the same forever, which no finite run can confirm."),
        row(
            "weak",
            &[
                "W and \u{25c7}W",
                "Every crashed process is eventually suspected by some correct process.",
                "The same as for S and \u{25c7}S.",
                "The same as for S and \u{25c7}S, into which these detectors can be transformed.",
                "The same models as S and \u{25c7}S.",
            ],
            "The weakest failure detector is of no use.",
            &[sources::CHANDRA_TOUEG, sources::WEAKEST],
            &[runs::CRASH_FOUND],
        )
        .but("that no weaker detector is sufficient, which is a claim about all detectors. The simulated detector is strongly complete, and therefore also weakly complete."),
        row(
            "sigma",
            &[
                "\u{3a9} with \u{3a3}",
                "The detector also outputs quorums, and any two quorums intersect.",
                "Eventually, the quorums contain only correct processes.",
                "Up to n − 1. No weaker detector achieves this.",
                "Partial synchrony. \u{3a3} requires a correct majority.",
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
    title: "Randomized consensus",
    about: "Randomness affects when these protocols terminate, not whether the processes agree. Only proof of work can reverse a decision. There are n processes, of which f are faulty.",
    head: &["Protocol", "Source of randomness", "Fault tolerance", "Agreement", "Expected rounds"],
    rows: &[
        row(
            "ben-or",
            &[
                "Ben-Or 1983",
                "A local coin at each process.",
                "Crash faults: n > 2f. Byzantine faults: n > 5f.",
                "Always.",
                "Exponential in n in the worst case. Constant if f is at most about \u{221a}n.",
            ],
            "Randomized consensus is only probably safe.",
            &[sources::BEN_OR],
            &[runs::COIN],
        )
        .but("the growth with n, which is a claim about all system sizes, and the Byzantine variant, which no diagram runs."),
        row(
            "rabin",
            &[
                "Rabin 1983",
                "A common coin, distributed in advance by a trusted dealer.",
                "Byzantine faults: n > 10f, or n > 4f in a synchronous network.",
                "Always.",
                "Constant.",
            ],
            "",
            &[sources::RABIN],
            &[runs::DEALT],
        )
        .but("the mean number of rounds, which requires a sweep over seeds, and the synchronous variant, which no diagram runs."),
        row(
            "bracha",
            &[
                "Bracha 1987",
                "A local coin at each process.",
                "Byzantine faults: n > 3f.",
                "Always.",
                "Exponential in n in the worst case.",
            ],
            "Bracha's protocol has a shared coin, and ends in O(log n) rounds.",
            &[sources::BRACHA, sources::BRACHA_ROUNDS],
            &[runs::LOCAL_COINS],
        )
        .but("the mean number of rounds, which requires a sweep over seeds. The run shows the exact mean next to its own round count."),
        row(
            "cachin",
            &[
                "Cachin, Kursawe & Shoup 2000",
                "A common coin from threshold signature shares, with keys distributed in advance.",
                "Byzantine faults: n > 3f.",
                "Holds unless a signature is forged.",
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
                "A common coin from any source.",
                "Byzantine faults: n > 3f.",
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
                "Proof of work: a random miner finds the next block.",
                "Attackers must control less than half of the computing power, and messages must arrive on time.",
                "Probabilistic. A block becomes less likely to be reversed as more blocks follow it.",
                "About one block every ten minutes.",
            ],
            "",
            &[sources::NAKAMOTO, sources::GARAY],
            &[runs::UNDONE, runs::DEEP],
        )
        .but("the ten-minute block interval, which is a setting of the Bitcoin network."),
    ],
};
