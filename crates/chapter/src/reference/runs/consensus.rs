//! Runs of the protocols for agreement, with crashes or with Byzantine processes.

use super::{holds, reads, says, violated};
use crate::reference::Expectation::{Holds, Reads};
use crate::reference::Run;

pub const UNDECIDED: Run =
    violated("No process crashes, and no process decides", "termination", "flp-triangle?len=800ms")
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
    "One process crashes. Round in which the others decide",
    ("rounds", "2"),
    "flp-triangle?async=off&time=always&n=5&t=0.09",
)
.and(&[Reads("crashes", "1"), Holds("termination")]);
pub const NEVER_WRONG: Run =
    violated("No process ever decides, so no two disagree", "termination", "flp-triangle?live=off")
        .and(&[Reads("decided", "\u{2013} ms")])
        .seen_in("run");
pub const ALWAYS_DONE: Run = violated(
    "All processes decide, but two of them disagree",
    "agreement",
    "flp-triangle?safe=off",
)
.and(&[Holds("termination")])
.seen_in("run");

pub const ADVERSARY: Run = reads(
    "Time for which both decisions stay reachable",
    ("bivalent", "30 deliveries"),
    "bivalence?len=30",
);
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
    "A process decides although the failure detector makes mistakes. False suspicions",
    ("mistakes", "6"),
    "bivalence?protocol=chandra-toueg&inputs=101",
)
.and(&[Holds("decided")]);

pub const CLOSE: Run = holds(
    "Approximate agreement: without clocks or coins, all processes decide nearly the same value",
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
    "Messages per decision for PBFT with 13 processes",
    ("messages", "312"),
    "layers?show=pbft&f=0&n=13&t=4",
);
pub const HOTSTUFF_MESSAGES: Run = reads(
    "Messages per decision for HotStuff with 13 processes",
    ("messages", "84"),
    "layers?show=hotstuff&f=0&n=13&t=8",
);
pub const ONE_DECISION: Run =
    reads("Duration of one PBFT decision", ("steps", "3.0 steps"), "layers?show=pbft&f=0&t=4");
pub const OVERLAPPING: Run = reads(
    "No diagram batches commands, but decisions can be pipelined. Duration of six PBFT decisions",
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
pub const UNDONE: Run = violated(
    "An attacker reverses a decision",
    "agreement",
    "layers?show=chain&n=5&f=2&len=45&seed=1",
);
pub const DEEP: Run = reads(
    "The attacker has 10 % of the computing power, and decisions wait for two blocks. Success rate over 10,000 attacks",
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
    "With n = 6 and f = 2, the honest PBFT processes disagree",
    "agreement",
    "guardian?guard=pbft&on=on&n=6&f=2",
);
pub const HOTSTUFF_FOUR: Run = reads(
    "Messages per decision for HotStuff with 4 processes",
    ("messages", "21"),
    "layers?show=hotstuff&f=0&t=8",
);
pub const ALL_ROUNDS: Run = holds(
    "Two processes crash, and the others agree after three rounds",
    "agreement",
    "layers?show=flood&n=5&bad=2&rounds=3",
)
.and(&[Reads("rounds", "3")]);
pub const FEW_ROUNDS: Run = violated(
    "With only two rounds, the processes disagree",
    "agreement",
    "layers?show=flood&n=5&bad=2&rounds=2",
)
.and(&[Reads("rounds", "2")]);
pub const EARLY: Run = reads(
    "The protocol tolerates five crashes, but only one occurs. Round of the last decision",
    ("rounds", "3"),
    "layers?show=flood&n=7&rounds=6",
)
.and(&[Holds("agreement"), Holds("termination")]);
pub const ALL_BUT_ONE: Run = holds(
    "In synchronous rounds, three of four processes crash, and the last one decides",
    "termination",
    "layers?show=flood&bad=3",
);
pub const DEALT: Run = holds(
    "Eleven processes reach consensus although one is Byzantine",
    "termination",
    "layers?show=rabin&n=11",
)
.and(&[Holds("agreement")]);
pub const LOCAL_COINS: Run = holds(
    "Four processes reach consensus although one is Byzantine",
    "termination",
    "layers?show=local",
)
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
    "A CRDT counter converges although all replicas update it concurrently",
    "convergence",
    "layers?show=data",
);
pub const ADDED_UP: Run = violated(
    "The same counter diverges if replica states are added instead of merged",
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
