//! The nodes of the map: limits, the design patterns that cope with them, and their
//! implementations.
//!
//! A node's `needs` lists alternatives, and the node applies if all conditions of one alternative
//! hold. The condition `(Asynchrony, false)` requires the opposite of asynchrony. A node's `run` is
//! the link of a simulation that demonstrates it.

use super::Assumption::{
    Asynchrony, Byzantine, Clocks, Crashes, Determinism, FaultyBelow, Losses, Signatures,
};
use super::Layer::{Implementation, Limit, Pattern};
use super::{Assumption, MapNode};

/// One alternative without any condition.
const ALWAYS: &[&[(Assumption, bool)]] = &[&[]];
/// More than half of the processes are correct: n > 2f.
const MAJORITY: (Assumption, bool) = (FaultyBelow(2), true);
/// More than two thirds of the processes are correct: n > 3f.
const TWO_THIRDS: (Assumption, bool) = (FaultyBelow(3), true);
/// Reliable channels, for a protocol that never resends a message.
const RELIABLE: (Assumption, bool) = (Losses, false);

/// All nodes, ordered by layer.
pub static NODES: &[MapNode] = &[
    MapNode {
        id: "flp",
        name: "FLP",
        layer: Limit,
        kind: "theorem",
        statement: "If messages may take any time and one process may crash, no deterministic \
            consensus protocol terminates in every run.",
        source: "Fischer, Lynch & Paterson 1985",
        needs: &[
            &[(Asynchrony, true), (Crashes, true), (Determinism, true)],
            &[(Asynchrony, true), (Byzantine, true), (Determinism, true)],
        ],
        run: "flp-triangle",
    },
    MapNode {
        id: "f-rounds",
        name: "round bound",
        layer: Limit,
        kind: "theorem",
        statement: "In synchronous rounds, a deterministic consensus protocol that tolerates f \
            faults among n > f + 1 processes needs f + 1 rounds in the worst case.",
        source: "Fischer & Lynch 1982; Dolev & Strong 1983",
        needs: &[
            &[(Asynchrony, false), (Crashes, true), (Determinism, true)],
            &[(Asynchrony, false), (Byzantine, true), (Determinism, true)],
        ],
        run: "flp-triangle?async=off&time=always&n=5",
    },
    MapNode {
        id: "messages",
        name: "message bound",
        layer: Limit,
        kind: "theorem",
        statement: "A deterministic protocol that tolerates f Byzantine nodes sends on the order \
            of n + f² messages in the worst case, even with signatures.",
        source: "Dolev & Reischuk 1985",
        needs: &[&[(Byzantine, true), (Determinism, true)]],
        run: "layers?show=pbft&n=13&f=4",
    },
    MapNode {
        id: "liars",
        name: "Byzantine bound",
        layer: Limit,
        kind: "theorem",
        statement: "Consensus with f Byzantine nodes needs n > 3f processes, unless messages are \
            signed and always arrive within a known time.",
        source: "Pease, Shostak & Lamport 1980; Dwork, Lynch & Stockmeyer 1988",
        needs: &[
            &[(Byzantine, true), (Signatures, false)],
            &[(Byzantine, true), (Asynchrony, true)],
            &[(Byzantine, true), (Losses, true)],
        ],
        run: "guardian?guard=pbft&on=on&n=6&f=2",
    },
    MapNode {
        id: "silence",
        name: "slow or crashed",
        layer: Limit,
        kind: "theorem",
        statement: "If messages may take any time or be lost, no timeout can distinguish a crashed \
            process from a slow one.",
        source: "Chandra & Toueg 1996",
        needs: &[&[(Asynchrony, true), (Crashes, true)], &[(Losses, true), (Crashes, true)]],
        run: "partitions",
    },
    MapNode {
        id: "waiting",
        name: "read-write bound",
        layer: Limit,
        kind: "theorem",
        statement: "In a sequentially consistent store, the worst-case latencies of a read and a \
            write add up to at least one message delay.",
        source: "Lipton & Sandberg 1988; Attiya & Welch 1994",
        needs: ALWAYS,
        run: "frontier",
    },
    MapNode {
        id: "light",
        name: "speed of light",
        layer: Limit,
        kind: "physics",
        statement: "No message is faster than light. A round trip from New York to London takes at \
            least 55 ms in fibre.",
        source: "geodesic on WGS-84, index of refraction 1.468",
        needs: ALWAYS,
        run: "latency",
    },
    MapNode {
        id: "generals",
        name: "two generals",
        layer: Limit,
        kind: "theorem",
        statement: "If any message may be lost, no protocol can guarantee that two processes agree \
            by a deadline, even if neither crashes.",
        source: "Akkoyunlu, Ekanadham & Huber 1975; Gray 1978",
        needs: &[&[(Losses, true)]],
        run: "layers?show=flood&bad=0&drop=50%25&seed=1",
    },
    MapNode {
        id: "cap",
        name: "CAP",
        layer: Limit,
        kind: "theorem",
        statement: "If the network can be partitioned, a replicated register cannot both be \
            linearizable and answer every request at every running replica.",
        source: "Gilbert & Lynch 2002",
        needs: &[&[(Losses, true)]],
        run: "cap",
    },
    MapNode {
        id: "pacelc",
        name: "PACELC",
        layer: Limit,
        kind: "definition",
        statement: "During a partition, a store chooses availability or consistency. Otherwise, it \
            chooses low latency or consistency.",
        source: "Abadi 2012",
        needs: ALWAYS,
        run: "pacelc",
    },
    MapNode {
        id: "calm",
        name: "CALM",
        layer: Limit,
        kind: "theorem",
        statement: "A problem has a consistent solution without coordination exactly if it is \
            monotonic: more input never retracts an output.",
        source: "Hellerstein & Alvaro 2020",
        needs: ALWAYS,
        run: "cap?mode=ap&merge=siblings",
    },
    MapNode {
        id: "weaker",
        name: "weaker problem",
        layer: Pattern,
        kind: "design pattern",
        statement: "FLP does not apply to weaker problems than consensus, such as approximate \
            agreement, broadcast or a register.",
        source: "Dolev et al. 1986; Attiya, Bar-Noy & Dolev 1995",
        needs: ALWAYS,
        run: "layers?show=close&n=6",
    },
    MapNode {
        id: "rounds",
        name: "lockstep rounds",
        layer: Pattern,
        kind: "design pattern",
        statement: "If every message arrives within a known time, a process that is silent for a \
            whole round is faulty.",
        source: "Lynch 1996, section 6.2",
        needs: &[&[(Asynchrony, false), RELIABLE]],
        run: "flp-triangle?async=off&time=always",
    },
    MapNode {
        id: "coins",
        name: "random choices",
        layer: Pattern,
        kind: "design pattern",
        statement: "Processes break ties at random, so an adversary cannot plan its schedule.",
        source: "Ben-Or 1983",
        needs: &[&[(Determinism, false), MAJORITY]],
        run: "flp-triangle?det=off",
    },
    MapNode {
        id: "outvote",
        name: "Byzantine quorums",
        layer: Pattern,
        kind: "design pattern",
        statement: "Make quorums so large that any two share an honest process (n > 3f). To mask \
            unsigned data, they must share f + 1 honest processes (n > 4f).",
        source: "Malkhi & Reiter 1998",
        needs: &[&[(Byzantine, true), TWO_THIRDS]],
        run: "guardian?guard=masking",
    },
    MapNode {
        id: "timeouts",
        name: "timeouts",
        layer: Pattern,
        kind: "design pattern",
        statement: "Suspect a silent process, but stay safe if the suspicion is wrong. The \
            protocol terminates once messages arrive on time.",
        source: "Chandra & Toueg 1996",
        needs: &[&[(Asynchrony, false), MAJORITY]],
        run: "partitions?raft=on",
    },
    MapNode {
        id: "majorities",
        name: "majority quorums",
        layer: Pattern,
        kind: "design pattern",
        statement: "Any two majorities share a process, which knows the earlier decision.",
        source: "Gifford 1979",
        needs: &[&[MAJORITY, (Byzantine, false)]],
        run: "quorums",
    },
    MapNode {
        id: "leases",
        name: "leases",
        layer: Pattern,
        kind: "design pattern",
        statement: "One process may act alone for a limited time, if clock drift is bounded.",
        source: "Gray & Cheriton 1989",
        needs: &[&[(Clocks, true)]],
        run: "evidence",
    },
    MapNode {
        id: "refuse",
        name: "stay consistent (CP)",
        layer: Pattern,
        kind: "design pattern",
        statement: "A partitioned replica refuses requests rather than return stale data.",
        source: "Gilbert & Lynch 2002",
        needs: ALWAYS,
        run: "modes",
    },
    MapNode {
        id: "answer",
        name: "stay available (AP)",
        layer: Pattern,
        kind: "design pattern",
        statement: "A partitioned replica answers from its own data, and reconciles later.",
        source: "DeCandia et al. 2007",
        needs: ALWAYS,
        run: "modes?mode=ap",
    },
    MapNode {
        id: "merge",
        name: "merge updates",
        layer: Pattern,
        kind: "design pattern",
        statement: "Replicas with the same updates converge, in any order of arrival.",
        source: "Shapiro et al. 2011",
        needs: ALWAYS,
        run: "cap?mode=ap&part=middle",
    },
    MapNode {
        id: "escrow",
        name: "coordinate or escrow",
        layer: Pattern,
        kind: "design pattern",
        statement: "A shared limit needs coordination. With escrow, a replica coordinates only \
            after it has used up its own share.",
        source: "O'Neil 1986; Bailis et al. 2014",
        needs: ALWAYS,
        run: "layers?show=bank",
    },
    MapNode {
        id: "close",
        name: "approximate agreement",
        layer: Implementation,
        kind: "protocol",
        statement: "Processes end with nearly equal values, without clocks or randomness. FLP does \
            not forbid this weaker problem.",
        source: "Dolev et al. 1986",
        needs: &[&[(FaultyBelow(5), true), RELIABLE]],
        run: "layers?show=close&n=6",
    },
    MapNode {
        id: "broadcast",
        name: "reliable broadcast",
        layer: Implementation,
        kind: "protocol",
        statement: "If one honest process delivers a value, all honest processes deliver that \
            value, even if the sender is Byzantine. No clock is needed.",
        source: "Bracha 1987",
        needs: &[&[TWO_THIRDS, RELIABLE]],
        run: "layers?show=bracha",
    },
    MapNode {
        id: "flood-set",
        name: "FloodSet",
        layer: Implementation,
        kind: "protocol",
        statement: "For f + 1 rounds, each process sends all inputs that it knows to all others.",
        source: "Lynch 1996, section 6.2",
        needs: &[&[(Asynchrony, false), (Byzantine, false), RELIABLE]],
        run: "flp-triangle?async=off&time=always&n=4",
    },
    MapNode {
        id: "flood-min",
        name: "k-set agreement",
        layer: Implementation,
        kind: "protocol",
        statement: "At most k values are decided. That takes one round for every k crashes plus \
            one, and fewer rounds if fewer processes crash.",
        source: "Chaudhuri et al. 2000; Dolev, Reischuk & Strong 1990",
        needs: &[&[(Asynchrony, false), (Byzantine, false), RELIABLE]],
        run: "layers?show=flood",
    },
    MapNode {
        id: "ben-or",
        name: "Ben-Or",
        layer: Implementation,
        kind: "protocol",
        statement: "A process that sees no proposal in a round flips a coin. The protocol \
            terminates with probability 1.",
        source: "Ben-Or 1983",
        needs: &[&[(Determinism, false), MAJORITY, (Byzantine, false), RELIABLE]],
        run: "bivalence?player=chance",
    },
    MapNode {
        id: "rabin",
        name: "Rabin's protocol",
        layer: Implementation,
        kind: "protocol",
        statement: "Byzantine agreement for n > 10f. A coin from a trusted dealer selects the vote \
            threshold of each round.",
        source: "Rabin 1983",
        needs: &[&[(Determinism, false), (Signatures, true), (FaultyBelow(10), true), RELIABLE]],
        run: "layers?show=rabin&n=11",
    },
    MapNode {
        id: "common-coin",
        name: "common coin",
        layer: Implementation,
        kind: "protocol",
        statement: "Byzantine agreement without clocks. All processes see the same random coin, \
            which must stay secret until the round's candidate value is fixed.",
        source: "Cachin, Kursawe & Shoup 2000; Mostéfaoui et al. 2014",
        needs: &[&[(Determinism, false), TWO_THIRDS, RELIABLE]],
        run: "layers?show=coin&bound=on",
    },
    MapNode {
        id: "local-coin",
        name: "local coins",
        layer: Implementation,
        kind: "protocol",
        statement: "Byzantine agreement in which each process flips its own coin. It ends when \
            enough coins match, which takes longer with more processes.",
        source: "Bracha 1987",
        needs: &[&[(Determinism, false), TWO_THIRDS, RELIABLE]],
        run: "layers?show=local",
    },
    MapNode {
        id: "chain",
        name: "longest chain",
        layer: Implementation,
        kind: "protocol",
        statement: "Miners add blocks to the longest chain at random times. A deep block is rarely \
            reverted, but it is never final.",
        source: "Nakamoto 2008",
        needs: &[&[(Determinism, false), (Asynchrony, false), MAJORITY, RELIABLE]],
        run: "layers?show=chain&n=5&f=2&len=45&seed=1",
    },
    MapNode {
        id: "byzantine",
        name: "masking register",
        layer: Implementation,
        kind: "protocol",
        statement: "A register that tolerates f Byzantine replicas. A read accepts only a value \
            that f + 1 replicas report.",
        source: "Malkhi & Reiter 1998",
        needs: &[&[(Byzantine, true), (FaultyBelow(4), true)]],
        run: "quorums?system=masking&liars=1",
    },
    MapNode {
        id: "pbft",
        name: "PBFT",
        layer: Implementation,
        kind: "protocol",
        statement: "Byzantine agreement in which all replicas exchange two rounds of votes.",
        source: "Castro & Liskov 1999",
        needs: &[&[(Asynchrony, false), TWO_THIRDS]],
        run: "layers?show=pbft",
    },
    MapNode {
        id: "hotstuff",
        name: "HotStuff",
        layer: Implementation,
        kind: "protocol",
        statement: "Byzantine agreement with few messages. Replicas send signed votes to the \
            leader, which combines them into one certificate.",
        source: "Yin et al. 2019",
        needs: &[&[(Asynchrony, false), (Signatures, true), TWO_THIRDS]],
        run: "layers?show=hotstuff",
    },
    MapNode {
        id: "raft",
        name: "Raft",
        layer: Implementation,
        kind: "protocol",
        statement: "One leader per term replicates a log, and a majority commits each entry.",
        source: "Ongaro 2014",
        needs: &[&[(Asynchrony, false), MAJORITY, (Byzantine, false)]],
        run: "cap?mode=cp",
    },
    MapNode {
        id: "paxos",
        name: "Paxos",
        layer: Implementation,
        kind: "protocol",
        statement: "A higher ballot adopts any value that a lower ballot may have chosen.",
        source: "Lamport 1998",
        needs: &[&[(Asynchrony, false), MAJORITY, (Byzantine, false)]],
        run: "flp-triangle?async=off",
    },
    MapNode {
        id: "lock",
        name: "lock service",
        layer: Implementation,
        kind: "protocol",
        statement: "Locks are leases. Fencing tokens stop a holder that has paused too long.",
        source: "Burrows 2006",
        needs: &[&[(Clocks, true), (Byzantine, false)]],
        run: "evidence?check=storage",
    },
    MapNode {
        id: "register",
        name: "ABD register",
        layer: Implementation,
        kind: "protocol",
        statement: "A linearizable register without a leader, a clock or consensus. Each read \
            writes its value back to a majority.",
        source: "Attiya, Bar-Noy & Dolev 1995",
        needs: &[&[MAJORITY, (Byzantine, false)]],
        run: "guardian?guard=write-back&on=on&n=3",
    },
    MapNode {
        id: "breaker",
        name: "circuit breaker",
        layer: Implementation,
        kind: "mechanism",
        statement: "After repeated failures, a service rejects calls at once and retries later.",
        source: "Nygard 2007",
        needs: &[&[(Byzantine, false)]],
        run: "modes?callers=1",
    },
    MapNode {
        id: "dynamo",
        name: "Dynamo",
        layer: Implementation,
        kind: "protocol",
        statement: "Any replica answers. Hinted handoff, read repair and Merkle trees make the \
            replicas converge.",
        source: "DeCandia et al. 2007",
        needs: &[&[(Byzantine, false)]],
        run: "cap?mode=ap",
    },
    MapNode {
        id: "gossip",
        name: "gossip",
        layer: Implementation,
        kind: "protocol",
        statement: "Each process passes updates to a random peer. All soon have them, but no \
            process knows when.",
        source: "Demers et al. 1987",
        needs: &[&[(Byzantine, false)]],
        run: "layers?show=gossip&n=30&meet=push",
    },
    MapNode {
        id: "data",
        name: "CRDTs",
        layer: Implementation,
        kind: "data types",
        statement: "Conflict-free replicated data types accept concurrent updates. Any two states \
            can be merged, in any order.",
        source: "Shapiro et al. 2011; Roh et al. 2011",
        needs: &[&[(Byzantine, false)]],
        run: "layers?show=data",
    },
    MapNode {
        id: "bank",
        name: "bounded counter",
        layer: Implementation,
        kind: "data type",
        statement: "Each bank branch pays from its own share of a balance, and asks the other \
            branches when that share runs out.",
        source: "Balegas et al. 2015",
        needs: &[&[(Byzantine, false)]],
        run: "layers?show=bank",
    },
    MapNode {
        id: "clocks",
        name: "vector clocks",
        layer: Implementation,
        kind: "data type",
        statement: "Vector clocks show exactly which events can have caused which. Lamport clocks \
            and hybrid clocks also order concurrent events.",
        source: "Fidge 1988; Mattern 1989; Kulkarni et al. 2014",
        needs: &[&[(Byzantine, false)]],
        run: "layers?show=data&seed=8",
    },
];
