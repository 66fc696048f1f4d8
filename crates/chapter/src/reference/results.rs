//! The tables of proved results and lower bounds.

use super::{Table, row, runs, sources};

pub const RESULTS: Table = Table {
    id: "results",
    title: "What was proved",
    about: "Each result is about a model, and says nothing of systems outside it.",
    head: &["Result", "What it says", "In which model", "What can still be had"],
    rows: &[
        row(
            "flp",
            &[
                "FLP",
                "No deterministic protocol solves consensus, not even on one bit, if one process may crash.",
                "Asynchronous: messages and steps may take any time, though every message arrives. Two or more processes.",
                "Consensus with a majority of correct processes and a failure detector, a coin, or messages that are on time after a while. Or with a stronger shared object; or a weaker problem.",
            ],
            "Of safety, liveness and asynchrony, pick two.",
            &[sources::FLP, sources::CHANDRA_TOUEG],
            &[runs::UNDECIDED, runs::ON_TIME],
        ),
        row(
            "cap",
            &[
                "CAP",
                "No register is linearizable and also answers every request at every node that is up.",
                "Messages may be lost. Asynchronous, or partially synchronous.",
                "Either of the two, chosen for each operation. Causal consistency can be had with availability, if clients stay with their replicas.",
            ],
            "Consistency, availability and partition tolerance: pick two of three.",
            &[sources::GILBERT_LYNCH, sources::HAT],
            &[runs::REFUSED, runs::STALE],
        ),
        row(
            "rounds",
            &[
                "f + 1 rounds",
                "Agreement in spite of f crashes takes f + 1 rounds in some run.",
                "Synchronous and deterministic, with at least f + 2 processes. The same holds of f liars.",
                "Runs in which fewer crash may end sooner: after two rounds more than there were crashes. With a common coin the expected number is a constant.",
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
                "f liars can prevent agreement unless there are more than 3f processes.",
                "Any, if nothing is signed. With signatures too, wherever messages may be late.",
                "Where messages are always on time and signed, n > 2f is enough to agree on what all honest processes propose, and any n > f for a broadcast.",
            ],
            "With signatures 2f + 1 processes are enough against f liars.",
            &[sources::PEASE, sources::DLS, sources::BRACHA_TOUEG],
            &[runs::THIRD, runs::TOO_FEW_PROCESSES],
        )
        .but("that every protocol fails at n = 3f, which takes the proof. No diagram runs the synchronous protocols with signatures."),
        row(
            "waiting",
            &[
                "Reads + writes",
                "If all see the operations in one order, a read and a write take together at least as long as a message.",
                "Any replicated register, with or without failures.",
                "One of the two at once. Or both, with a weaker promise: causal consistency, for instance. PACELC sorts stores by this choice.",
            ],
            "PACELC is an impossibility theorem.",
            &[sources::LIPTON_SANDBERG, sources::ATTIYA_WELCH, sources::ABADI, sources::GOLAB],
            &[runs::LEASE_NEAR, runs::MAJORITY_WRITE],
        ),
        row(
            "coins",
            &[
                "Ben-Or",
                "What FLP denies for certain can be had with probability 1.",
                "Asynchronous, with coins. Fewer than half may crash, or fewer than a fifth may lie.",
                "A number of rounds that does not grow with n, on average, if the coin is common to all.",
            ],
            "No algorithm can solve consensus in an asynchronous system.",
            &[sources::BEN_OR, sources::RABIN],
            &[runs::COIN],
        )
        .but("probability 1, which is a limit over all runs. The run has crashes at most, and no liars."),
    ],
};
pub const BOUNDS: Table = Table {
    id: "bounds",
    title: "Lower bounds",
    about: "What nobody can do with less. All but the last are tight: some protocol needs no more.",
    head: &["At least", "For what", "Reached by", "How to pay less often"],
    rows: &[
        row(
            "messages",
            &[
                "Messages in proportion to n",
                "Agreement in spite of crashes, even in runs in which nobody fails.",
                "Paxos and Raft with a leader that stays.",
                "Decide about many commands at once: the price is for a decision, not for a command.",
            ],
            "",
            &[sources::AMDUR, sources::LAMPORT, sources::ONGARO],
            &[runs::HOTSTUFF_FOUR, runs::HOTSTUFF_MESSAGES],
        )
        .but("that no protocol needs fewer, which takes the proof. The runs show linear growth with a stable leader."),
        row(
            "rounds",
            &[
                "f + 1 rounds",
                "Agreement in spite of f faults, at worst, where messages are always on time.",
                "FloodSet for crashes; Dolev and Strong for liars, with signatures.",
                "Let the rounds of several decisions overlap.",
            ],
            "Every run takes f + 1 rounds.",
            &[sources::FISCHER_LYNCH, sources::DOLEV_STRONG],
            &[runs::ALL_ROUNDS, runs::FEW_ROUNDS, runs::ROUNDS],
        ),
        row(
            "processes",
            &[
                "3f + 1 processes",
                "Agreement in spite of f liars, unless messages are both signed and always on time.",
                "PBFT, HotStuff.",
                "Not at all: whoever fears one liar needs four.",
            ],
            "",
            &[sources::PEASE, sources::DLS, sources::CASTRO_LISKOV],
            &[runs::THIRD, runs::TOO_FEW_PROCESSES],
        )
        .but("that every protocol fails at n = 3f, which takes the proof. The runs show PBFT."),
        row(
            "byzantine",
            &[
                "Messages in proportion to n + f²",
                "Agreement in spite of f liars, at worst, with signatures too, for deterministic protocols.",
                "Dolev and Reischuk where messages are on time; later protocols in partial synchrony.",
                "While a correct leader is heard in time, HotStuff sends messages in proportion to n.",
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
                "One order of all operations that everybody sees.",
                "Stores that answer reads at once and let writes wait, or the other way round.",
                "Keep what is read most beside its readers; ask for one order only where it matters.",
            ],
            "",
            &[sources::LIPTON_SANDBERG, sources::ATTIYA_WELCH],
            &[runs::LEASE_NEAR, runs::MAJORITY_WRITE],
        ),
        row(
            "light",
            &[
                "Distance / speed of light",
                "Any answer from far away.",
                "Nothing quite: in fibre light is slower by a third, and cables take detours.",
                "Answer from nearby, fetch beforehand, or go on before the answer is there.",
            ],
            "Between continents a write takes 150 ms at least.",
            &[sources::VINCENTY],
            &[runs::LIGHT],
        ),
    ],
};
