//! The second tour: the theorems, each as a run.

use super::{Tour, TourStep, ask};
use crate::reference::{runs, sources};

pub const TOUR: Tour = Tour {
    id: "understanding",
    title: "Understanding",
    about: "What FLP, CAP, PACELC and the lower bounds say, what they assume, and how real protocols get around them.",
    stops: STOPS,
    transfer: [
        ask(
            "Design a leader election. Which part keeps it safe, and which part makes it end?",
            "One vote per term, kept on disk, and a majority of votes keep it safe. Randomized timeouts make it end once messages are on time.",
        ),
        ask(
            "A content network keeps pages for 60 seconds, and serves old ones while the origin is unreachable. What is it in PACELC's terms?",
            "PA/EL. It gives up consistency for availability during a cut, and for latency otherwise.",
        ),
        ask(
            "A committee decides by mail, and any member may be away without notice. Which rule never gives two decisions?",
            "Each member votes once on a numbered motion, and a majority of all members carries it. A later motion must first ask a majority what they have voted for. It ends only if enough members answer in time.",
        ),
    ],
};

const STOPS: &[TourStep] = &[
    TourStep {
        id: "adversary",
        title: "Undecided for ever",
        story: "Three processes run a protocol that never disagrees, tolerates one crash, and uses neither clocks nor coins. An adversary chooses the order of the messages. It may not lose any, and it crashes nobody.",
        predict: "Will the processes decide?",
        choices: &["Yes: every message arrives", "No: the order alone prevents it"],
        right: 1,
        run: runs::UNDECIDED,
        lesson: "Since one process might have crashed, nobody may wait for the last message. The adversary makes just that message late, round after round. FLP proves that every such protocol has a run like this.",
        question: ask(
            "Nobody crashed. Why does the theorem need the crash?",
            "Without the possibility of a crash, everybody could wait for everybody, and the order would not matter.",
        ),
        source: sources::FLP,
    },
    TourStep {
        id: "by-chance",
        title: "Possible is not likely",
        story: "A state from which both 0 and 1 can still be decided is called bivalent. The adversary keeps the system in such states. Now send it away, and deliver the messages in a random order.",
        predict: "Will a process decide in this run?",
        choices: &["Yes, soon", "No: FLP forbids it"],
        right: 0,
        run: runs::CHANCE,
        lesson: "FLP says that an endless run exists. It does not say that you will meet it. It rules out a guarantee, and nothing more.",
        question: ask(
            "Ten thousand test runs all decide. What do you know about termination?",
            "That endless runs are rare under the schedules that your test produces. Only a proof, or a search of every schedule, covers the others.",
        ),
        source: sources::FLP,
    },
    TourStep {
        id: "coin",
        title: "A way out: coins",
        story: "In each round of this protocol, processes vote and look for a majority. Change one line: a process that learns of no majority now tosses a coin for its next vote. Messages may still take any time.",
        predict: "What happens?",
        choices: &[
            "All decide, and agree",
            "All decide, but luck may make them differ",
            "They still never decide",
        ],
        right: 0,
        run: runs::COIN,
        lesson: "Sooner or later the coins fall alike, and then no order of messages prevents a decision. Agreement never depends on luck. Only the time that it takes does.",
        question: ask(
            "Does this contradict FLP?",
            "No. FLP is about deterministic protocols. Endless runs still exist here, and together they have probability 0.",
        ),
        source: sources::BEN_OR,
    },
    TourStep {
        id: "on-time",
        title: "A way out: time",
        story: "Real systems mostly take another way. Paxos uses timeouts. At first the network is erratic, and the timeouts are wrong. From some moment on, which nobody knows, messages arrive on time.",
        predict: "What do the wrong timeouts cost?",
        choices: &["Agreement: two leaders decide differently", "Only time: all decide in the end"],
        right: 1,
        run: runs::ON_TIME,
        lesson: "Majorities keep Paxos safe, whatever the clocks say. Timeouts only decide who tries next. This model is called partial synchrony.",
        question: ask(
            "What happens if you set the election timeout far too short?",
            "Leaders keep unseating each other and nothing is decided. Nothing wrong is decided either.",
        ),
        source: sources::DLS,
    },
    TourStep {
        id: "rounds",
        title: "Even a perfect network takes rounds",
        story: "Now all messages are on time. In each round every process tells all others the least value that it knows. Three processes crash, one in each round, in the middle of sending. The others decide after three rounds.",
        predict: "Will they agree?",
        choices: &["Yes: three rounds for three crashes", "No: it takes a fourth round"],
        right: 1,
        run: runs::TOO_FEW_ROUNDS,
        lesson: "Each crashing process passes a value to just one other. Only a round without a crash makes all know the same, and f crashes can spoil f rounds.",
        question: ask(
            "Why do real systems seldom pay for f + 1 rounds?",
            "The bound is for the worst run. A protocol can decide early in runs in which few processes crash.",
        ),
        source: sources::AGUILERA_TOUEG,
    },
    TourStep {
        id: "liars",
        title: "When processes lie",
        story: "Four processes run PBFT, and one lies: it tells some 1 and others 0. The protocol asks for three votes of four. To save time, this run asks for two.",
        predict: "Will the honest processes agree?",
        choices: &["No", "Yes: they outnumber the liar three to one"],
        right: 0,
        run: runs::ONE_VOTE_LESS,
        lesson: "Two quorums must share an honest process. Two sets of three among four share two processes, and at most one of those lies. Two sets of two may share only the liar.",
        question: ask(
            "How many processes do you need against two liars?",
            "Seven, with quorums of five: n must be more than 3f.",
        ),
        source: sources::CASTRO_LISKOV,
    },
    TourStep {
        id: "distance",
        title: "The price on a good day",
        story: "Nothing fails in this run. The replicas stand in Virginia, Dublin and Singapore, and Virginia leads. A client in Singapore asks the replica next to it for a linearizable read: one that is sure to see the newest value.",
        predict: "How long does the read take?",
        choices: &["About 1 ms", "About 30 ms", "About 300 ms"],
        right: 2,
        run: runs::INDEX,
        lesson: "The replica must ask the leader, and the leader must ask a majority whether it still leads. CAP speaks only of cuts. PACELC adds that consistency costs latency the rest of the time.",
        question: ask(
            "Would faster servers help?",
            "Hardly. Light in fibre needs about 150 ms from Singapore to Virginia and back. Move the leader, or promise less.",
        ),
        source: sources::ABADI,
    },
    TourStep {
        id: "nearby",
        title: "Promise less",
        story: "The same client now asks for causal consistency. It must never see an effect before its cause, but it may miss a write that it has not heard of.",
        predict: "How long does this read take?",
        choices: &["About 1 ms", "About 150 ms", "About 300 ms"],
        right: 0,
        run: runs::CAUSAL,
        lesson: "The nearby replica already has everything that this client has seen, so it answers alone. A weaker promise is still a promise, and a checker can hold the store to it.",
        question: ask(
            "A colleague in Virginia telephones you: \"I have saved it.\" Must your causal read show it?",
            "No. The store does not know of the call. Only linearizability covers causes that travel outside the system.",
        ),
        source: sources::AHAMAD,
    },
];
