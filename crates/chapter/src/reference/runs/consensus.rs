//! Runs of the protocols for agreement, with crashes or with Byzantine processes.

use super::{holds, reads, says, violated};
use crate::reference::Expectation::{Holds, Reads};
use crate::reference::Run;

pub const UNDECIDED: Run =
    violated("Nobody crashes, and nobody decides", "termination", "flp-triangle?len=800ms")
        .and(&[Reads("crashes", "0")])
        .seen_in("run");
pub const COIN: Run = holds(
    "With coins, all processes decide the same value",
    "termination",
    "flp-triangle?det=off&who=none&seed=20",
)
.and(&[Holds("agreement")])
.seen_in("run");
pub const ON_TIME: Run = holds(
    "All processes decide the same value once messages are on time",
    "termination",
    "flp-triangle?async=off&seed=3",
)
.and(&[Holds("agreement")])
.seen_in("run");
pub const ROUNDS: Run = reads(
    "One process crashes, and the others decide in round",
    ("rounds", "2"),
    "flp-triangle?async=off&time=always&n=5&t=0.09",
)
.and(&[Reads("crashes", "1"), Holds("termination")]);
pub const NEVER_WRONG: Run =
    violated("No process ever decides, so no two disagree", "termination", "flp-triangle?live=off")
        .and(&[Reads("decided", "\u{2013} ms")])
        .seen_in("run");
pub const ALWAYS_DONE: Run =
    violated("All decide, and two differ", "agreement", "flp-triangle?safe=off")
        .and(&[Holds("termination")])
        .seen_in("run");

pub const ADVERSARY: Run =
    reads("Both decisions stay possible for", ("bivalent", "30 deliveries"), "bivalence?len=30");
pub const CHANCE: Run = holds(
    "In a random order, a process decides after a few deliveries",
    "decided",
    "bivalence?player=chance",
)
.and(&[Reads("undecided", "15")]);
pub const COMMON_COIN: Run = reads(
    "The probability that an adversary prevents a decision for four rounds, despite a common coin",
    ("adversary", "25.0 %"),
    "bivalence?coin=common",
);
pub const DETECTOR: Run = reads(
    "A process decides although the detector makes mistakes. Wrong suspicions",
    ("mistakes", "6"),
    "bivalence?protocol=chandra-toueg&inputs=101",
)
.and(&[Holds("decided")]);

pub const CLOSE: Run = holds(
    "Without a clock or a coin, all end close to each other",
    "close",
    "layers?show=close&n=6",
);
pub const ESCAPE: Run = holds(
    "A theorem depends on its assumptions: with messages on time, FLP no longer applies",
    "flp",
    "layers?async=off&from=cap",
);
pub const VECTOR_CLOCKS: Run = reads(
    "Vector clocks order only causally related events. Their share of all pairs of events",
    ("caused", "56 %"),
    "layers?show=data&seed=8&t=7",
);
pub const ONE_VOTE_LESS: Run = violated(
    "With quorums one vote too small, honest PBFT processes disagree",
    "agreement",
    "layers?show=pbft&quorum=small",
);
pub const PBFT_MESSAGES: Run = reads(
    "PBFT among 13, messages for a decision",
    ("messages", "312"),
    "layers?show=pbft&f=0&n=13&t=4",
);
pub const HOTSTUFF_MESSAGES: Run = reads(
    "HotStuff among 13, messages for a decision",
    ("messages", "84"),
    "layers?show=hotstuff&f=0&n=13&t=8",
);
pub const ONE_DECISION: Run =
    reads("One PBFT decision takes", ("steps", "3.0 steps"), "layers?show=pbft&f=0&t=4");
pub const OVERLAPPING: Run = reads(
    "No diagram batches commands, but decisions can overlap. Six PBFT decisions take",
    ("steps", "14.0 steps"),
    "layers?show=pbft&f=0&requests=6&t=14",
)
.and(&[Reads("checkpoint", "6")]);
pub const BYZANTINE_COIN: Run = holds(
    "The 2014 version decides when messages are delivered in turn",
    "termination",
    "layers?show=coin",
)
.and(&[Holds("agreement")]);
pub const UNDONE: Run =
    violated("A decision is undone", "agreement", "layers?show=chain&n=5&f=2&len=45&seed=1");
pub const DEEP: Run = reads(
    "A tenth of all power attacks, two blocks deep. Of 10,000 attacks succeed",
    ("undone", "5.7 %"),
    "layers?show=chain&n=10&deep=2",
);
pub const THIRD: Run = holds(
    "With n = 7 and f = 2, the honest PBFT processes decide the same value",
    "termination",
    "layers?show=pbft&n=7&f=2",
)
.and(&[Holds("agreement")]);
pub const TOO_FEW_PROCESSES: Run = violated(
    "With n = 6 and f = 2, they disagree",
    "agreement",
    "guardian?guard=pbft&on=on&n=6&f=2",
);
pub const HOTSTUFF_FOUR: Run = reads(
    "HotStuff among 4, messages for a decision",
    ("messages", "21"),
    "layers?show=hotstuff&f=0&t=8",
);
pub const ALL_ROUNDS: Run = holds(
    "Two crash, and after three rounds all agree",
    "agreement",
    "layers?show=flood&n=5&bad=2&rounds=3",
)
.and(&[Reads("rounds", "3")]);
pub const FEW_ROUNDS: Run =
    violated("After two rounds they differ", "agreement", "layers?show=flood&n=5&bad=2&rounds=2")
        .and(&[Reads("rounds", "2")]);
pub const EARLY: Run = reads(
    "Five processes may crash, and only one does. The last decision falls in round",
    ("rounds", "3"),
    "layers?show=flood&n=7&rounds=6",
)
.and(&[Holds("agreement"), Holds("termination")]);
pub const ALL_BUT_ONE: Run = holds(
    "In synchronous rounds, three of four processes crash, and the last one decides",
    "termination",
    "layers?show=flood&bad=3",
);
pub const DEALT: Run =
    holds("Eleven decide, though one lies", "termination", "layers?show=rabin&n=11")
        .and(&[Holds("agreement")]);
pub const LOCAL_COINS: Run =
    holds("Four decide, though one lies", "termination", "layers?show=local")
        .and(&[Holds("agreement")]);
pub const EARLY_COIN: Run = says(
    "The 2014 version against an adversary that reads the coin",
    ("termination", "not all have decided"),
    "layers?show=coin&sched=adversary",
);
pub const BOUND_COIN: Run = holds(
    "The 2014 version with MacBrough's repair decides against an adversary that reads the coin",
    "termination",
    "layers?show=coin&sched=adversary&bound=on",
)
.and(&[Holds("agreement")]);
pub const MERGED: Run = holds(
    "A counter that all change at once ends equal everywhere",
    "convergence",
    "layers?show=data",
);
pub const ADDED_UP: Run = violated(
    "The same counter, added up instead of merged, does not",
    "convergence",
    "layers?show=data&join=off",
);
pub const OVERDRAWN: Run = violated(
    "Without coordination, branches overdraw a shared balance",
    "covered",
    "layers?show=bank&pay=merge",
)
.and(&[Reads("waited", "0")]);
pub const ESCROW: Run = reads(
    "Escrow keeps the limit without a leader. Withdrawals, out of ten, that wait for another branch",
    ("waited", "2"),
    "layers?show=bank",
)
.and(&[Holds("covered"), Reads("paid", "8"), Reads("refused", "2")]);
pub const TOO_FEW_ROUNDS: Run = violated(
    "Three crash in three rounds, and two differ",
    "agreement",
    "layers?show=flood&n=6&bad=3&early=off&rounds=3",
)
.and(&[Reads("rounds", "3")]);
