//! The tables of proved results and lower bounds.

use super::{Table, row, runs, sources};

pub const RESULTS: Table = Table {
    id: "results",
    title: "Main theorems",
    about: "Each theorem holds in a specific system model, and does not apply to systems outside that model.",
    head: &["Result", "Statement", "System model", "Possible alternatives"],
    rows: &[
        row(
            "flp",
            &[
                "FLP",
                "No deterministic protocol solves consensus, even on a single bit, if one process may crash.",
                "Asynchronous, with two or more processes. Message delays and processing times are unbounded, but every message is delivered.",
                "Consensus is solvable with a majority of correct processes plus a failure detector, randomization or partial synchrony. Other options are a stronger shared object or a weaker problem.",
            ],
            "Of safety, liveness and asynchrony, pick two.",
            &[sources::FLP, sources::CHANDRA_TOUEG],
            &[runs::UNDECIDED, runs::ON_TIME],
        ),
        row(
            "cap",
            &[
                "CAP",
                "No register is linearizable and also answers every request at every non-failed node.",
                "Asynchronous or partially synchronous, with message loss.",
                "Each operation can have either linearizability or availability. Causal consistency is compatible with availability if each client keeps using the same replica.",
            ],
            "Consistency, availability and partition tolerance: pick two of three.",
            &[sources::GILBERT_LYNCH, sources::HAT],
            &[runs::REFUSED, runs::STALE],
        ),
        row(
            "rounds",
            &[
                "f + 1 rounds",
                "Any consensus protocol that tolerates f crashes needs f + 1 rounds in some run.",
                "Synchronous and deterministic, with at least f + 2 processes. The bound also holds for f Byzantine nodes.",
                "A run with fewer crashes can stop early, after a number of rounds equal to the actual crashes plus two. With a common coin, the expected number of rounds is constant.",
            ],
            "Dolev and Strong proved how many messages consensus takes.",
            &[
                sources::FISCHER_LYNCH,
                sources::DOLEV_STRONG,
                sources::AGUILERA_TOUEG,
                sources::CHARRON_BOST_SCHIPER,
            ],
            &[runs::ALL_ROUNDS, runs::FEW_ROUNDS, runs::EARLY],
        ),
        row(
            "liars",
            &[
                "n > 3f",
                "Unless there are more than 3f processes, f Byzantine nodes can prevent agreement.",
                "Any timing model if messages are unsigned. With signatures, the bound still holds unless the network is synchronous.",
                "In a synchronous network with signatures, n > 2f is enough for consensus with strong validity (a value that all honest processes propose is decided). Any n > f is enough for broadcast.",
            ],
            "With signatures 2f + 1 processes are enough to tolerate f Byzantine nodes.",
            &[sources::PEASE, sources::DLS, sources::BRACHA_TOUEG],
            &[runs::THIRD, runs::TOO_FEW_PROCESSES],
        )
        .but("that every protocol fails at n = 3f, which only the proof can show. No diagram runs the synchronous protocols with signatures."),
        row(
            "waiting",
            &[
                "Reads + writes",
                "Under sequential consistency, the read latency plus the write latency is at least one message delay.",
                "Any replicated register, with or without failures.",
                "Either reads or writes can complete locally. Both can complete locally under a weaker model, such as causal consistency. PACELC classifies stores by this choice.",
            ],
            "PACELC is an impossibility theorem.",
            &[sources::LIPTON_SANDBERG, sources::ATTIYA_WELCH, sources::ABADI, sources::GOLAB],
            &[runs::LEASE_NEAR, runs::MAJORITY_WRITE],
        ),
        row(
            "coins",
            &[
                "Ben-Or",
                "FLP rules out guaranteed termination, but a randomized protocol can terminate with probability 1.",
                "Asynchronous, with coin flips. Fewer than half of the processes may crash, or fewer than a fifth may be Byzantine.",
                "With a common coin, the expected number of rounds does not grow with n.",
            ],
            "No algorithm can solve consensus in an asynchronous system.",
            &[sources::BEN_OR, sources::RABIN],
            &[runs::COIN],
        )
        .but("termination with probability 1, which is a limit over all runs. The run allows crashes only, and has no Byzantine nodes."),
    ],
};
pub const BOUNDS: Table = Table {
    id: "bounds",
    title: "Lower bounds",
    about: "Each row gives a minimum cost that no protocol can avoid. All bounds except the last are tight: some protocol achieves them.",
    head: &["Lower bound", "Problem", "Achieved by", "Ways to reduce the cost"],
    rows: &[
        row(
            "messages",
            &[
                "Ω(n) messages",
                "Crash-tolerant consensus, even in failure-free runs.",
                "Paxos and Raft with a stable leader.",
                "Batch many commands into one decision. The bound applies per decision, not per command.",
            ],
            "",
            &[sources::AMDUR, sources::LAMPORT, sources::ONGARO],
            &[runs::HOTSTUFF_FOUR, runs::HOTSTUFF_MESSAGES],
        )
        .but("that no protocol needs fewer messages, which only the proof can show. The runs show linear growth with a stable leader."),
        row(
            "rounds",
            &[
                "f + 1 rounds",
                "Synchronous consensus that tolerates f faults, in the worst case.",
                "FloodSet for crashes. The Dolev-Strong protocol for Byzantine faults, with signatures.",
                "Pipeline decisions so that their rounds overlap.",
            ],
            "Every run takes f + 1 rounds.",
            &[sources::FISCHER_LYNCH, sources::DOLEV_STRONG],
            &[runs::ALL_ROUNDS, runs::FEW_ROUNDS, runs::ROUNDS],
        ),
        row(
            "processes",
            &[
                "3f + 1 processes",
                "Consensus that tolerates f Byzantine nodes, unless messages are signed and the network is also synchronous.",
                "PBFT, HotStuff.",
                "None. Tolerating one Byzantine node requires four processes.",
            ],
            "",
            &[sources::PEASE, sources::DLS, sources::CASTRO_LISKOV],
            &[runs::THIRD, runs::TOO_FEW_PROCESSES],
        )
        .but("that every protocol fails at n = 3f, which only the proof can show. The runs show PBFT."),
        row(
            "byzantine",
            &[
                "Ω(n + f²) messages",
                "Deterministic consensus that tolerates f Byzantine nodes, in the worst case, even with signatures.",
                "The Dolev-Reischuk protocol under synchrony, and later protocols under partial synchrony.",
                "HotStuff sends O(n) messages while the leader is correct and its messages arrive on time.",
            ],
            "HotStuff beats the quadratic bound.",
            &[sources::DOLEV_REISCHUK, sources::CIVIT, sources::HOTSTUFF],
            &[runs::PBFT_MESSAGES, runs::HOTSTUFF_MESSAGES],
        )
        .but("the worst case, which the proof constructs for each protocol. The runs have a correct leader."),
        row(
            "order",
            &[
                "Read + write ≥ one delay",
                "Sequential consistency: all clients see the operations in the same order.",
                "Stores with local reads and writes that wait, or with local writes and reads that wait.",
                "Place frequently read data near its readers. Require a total order only where the application needs it.",
            ],
            "",
            &[sources::LIPTON_SANDBERG, sources::ATTIYA_WELCH],
            &[runs::LEASE_NEAR, runs::MAJORITY_WRITE],
        ),
        row(
            "light",
            &[
                "Distance / speed of light",
                "Any response from a remote site.",
                "No real network. Light is a third slower in fibre, and cables do not follow the shortest path.",
                "Serve requests from a nearby replica, prefetch data, or proceed without waiting for the response.",
            ],
            "Between continents a write takes 150 ms at least.",
            &[sources::VINCENTY],
            &[runs::LIGHT],
        ),
    ],
};
