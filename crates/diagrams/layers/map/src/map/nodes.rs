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
use super::{Assumption, Layer, MapNode};
use i18n::tr;

/// One alternative without any condition.
const ALWAYS: &[&[(Assumption, bool)]] = &[&[]];
/// More than half of the processes are correct: n > 2f.
const MAJORITY: (Assumption, bool) = (FaultyBelow(2), true);
/// More than two thirds of the processes are correct: n > 3f.
const TWO_THIRDS: (Assumption, bool) = (FaultyBelow(3), true);
/// Reliable channels, for a protocol that never resends a message.
const RELIABLE: (Assumption, bool) = (Losses, false);

/// The layer and the kind of most limits, patterns and implementations.
const THEOREM: MapNode = of_kind(Limit, tr!(const "theorem"));
const PATTERN: MapNode = of_kind(Pattern, tr!(const "design pattern"));
const PROTOCOL: MapNode = of_kind(Implementation, tr!(const "protocol"));

const fn of_kind(layer: Layer, kind: &'static str) -> MapNode {
    MapNode { id: "", name: "", layer, kind, statement: "", source: "", needs: ALWAYS, run: "" }
}

/// All nodes, ordered by layer.
pub static NODES: &[MapNode] = &[
    MapNode {
        id: "flp",
        name: tr!(const "FLP"),
        statement: tr!(const "If messages may take any time and one process may crash, no \
            deterministic consensus protocol terminates in every run."),
        source: tr!(const "Fischer, Lynch & Paterson 1985"),
        needs: &[
            &[(Asynchrony, true), (Crashes, true), (Determinism, true)],
            &[(Asynchrony, true), (Byzantine, true), (Determinism, true)],
        ],
        run: "flp-triangle",
        ..THEOREM
    },
    MapNode {
        id: "f-rounds",
        name: tr!(const "round bound"),
        statement: tr!(const "In synchronous rounds, a deterministic consensus protocol that \
            tolerates f faults among n > f + 1 processes needs f + 1 rounds in the worst case."),
        source: tr!(const "Fischer & Lynch 1982; Dolev & Strong 1983"),
        needs: &[
            &[(Asynchrony, false), (Crashes, true), (Determinism, true)],
            &[(Asynchrony, false), (Byzantine, true), (Determinism, true)],
        ],
        run: "layers?show=signed&generals=4&f=2&loyal=off&short=on",
        ..THEOREM
    },
    MapNode {
        id: "messages",
        name: tr!(const "message bound"),
        statement: tr!(const "A deterministic protocol that tolerates f Byzantine nodes sends on \
            the order of n + f² messages in the worst case, even with signatures."),
        source: tr!(const "Dolev & Reischuk 1985"),
        needs: &[&[(Byzantine, true), (Determinism, true)]],
        run: "layers?show=pbft&n=13&f=4",
        ..THEOREM
    },
    MapNode {
        id: "liars",
        name: tr!(const "Byzantine bound"),
        statement: tr!(const "Consensus with f Byzantine nodes needs n > 3f processes, unless \
            messages are signed and always arrive within a known time."),
        source: tr!(const "Pease, Shostak & Lamport 1980; Dwork, Lynch & Stockmeyer 1988"),
        needs: &[
            &[(Byzantine, true), (Signatures, false)],
            &[(Byzantine, true), (Asynchrony, true)],
            &[(Byzantine, true), (Losses, true)],
        ],
        run: "layers?show=oral",
        ..THEOREM
    },
    MapNode {
        id: "silence",
        name: tr!(const "slow or crashed"),
        statement: tr!(const "If messages may take any time or be lost, no timeout can distinguish \
            a crashed process from a slow one."),
        source: tr!(const "Chandra & Toueg 1996"),
        needs: &[&[(Asynchrony, true), (Crashes, true)], &[(Losses, true), (Crashes, true)]],
        run: "partitions",
        ..THEOREM
    },
    MapNode {
        id: "waiting",
        name: tr!(const "read-write bound"),
        statement: tr!(const "In a sequentially consistent store, the worst-case latencies of a \
            read and a write add up to at least one message delay."),
        source: tr!(const "Lipton & Sandberg 1988; Attiya & Welch 1994"),
        needs: ALWAYS,
        run: "frontier",
        ..THEOREM
    },
    MapNode {
        id: "light",
        name: tr!(const "speed of light"),
        layer: Limit,
        kind: tr!(const "physics"),
        statement: tr!(const "No message is faster than light. A round trip from New York to \
            London takes at least 55 ms in fibre."),
        source: tr!(const "geodesic on WGS-84, index of refraction 1.468"),
        needs: ALWAYS,
        run: "latency",
    },
    MapNode {
        id: "generals",
        name: tr!(const "two generals"),
        statement: tr!(const "If any message may be lost, no protocol can guarantee that two \
            processes agree by a deadline, even if neither crashes."),
        source: tr!(const "Akkoyunlu, Ekanadham & Huber 1975; Gray 1978"),
        needs: &[&[(Losses, true)]],
        run: "layers?show=flood&bad=0&drop=50%25&seed=1",
        ..THEOREM
    },
    MapNode {
        id: "cap",
        name: tr!(const "CAP"),
        statement: tr!(const "If the network can be partitioned, a replicated register cannot both \
            be linearizable and answer every request at every running replica."),
        source: tr!(const "Gilbert & Lynch 2002"),
        needs: &[&[(Losses, true)]],
        run: "cap",
        ..THEOREM
    },
    MapNode {
        id: "pacelc",
        name: tr!(const "PACELC"),
        layer: Limit,
        kind: tr!(const "definition"),
        statement: tr!(const "During a partition, a store chooses availability or consistency. \
            Otherwise, it chooses low latency or consistency."),
        source: tr!(const "Abadi 2012"),
        needs: ALWAYS,
        run: "pacelc",
    },
    MapNode {
        id: "calm",
        name: tr!(const "CALM"),
        statement: tr!(const "A problem has a consistent solution without coordination exactly if \
            it is monotonic: more input never retracts an output."),
        source: tr!(const "Hellerstein & Alvaro 2020"),
        needs: ALWAYS,
        run: "cap?v=2&copies=3",
        ..THEOREM
    },
    MapNode {
        id: "weaker",
        name: tr!(const "weaker problem"),
        statement: tr!(const "FLP does not apply to weaker problems than consensus, such as \
            approximate agreement, broadcast or a register."),
        source: tr!(const "Dolev et al. 1986; Attiya, Bar-Noy & Dolev 1995"),
        needs: ALWAYS,
        run: "layers?show=close&n=6",
        ..PATTERN
    },
    MapNode {
        id: "rounds",
        name: tr!(const "lockstep rounds"),
        statement: tr!(const "If every message arrives within a known time, a process that is \
            silent for a whole round is faulty."),
        source: tr!(const "Lynch 1996, section 6.2"),
        needs: &[&[(Asynchrony, false), RELIABLE]],
        run: "flp-triangle?v=2&async=off&time=always",
        ..PATTERN
    },
    MapNode {
        id: "coins",
        name: tr!(const "random choices"),
        statement: tr!(const "Processes break ties at random, so an adversary cannot plan its \
            schedule."),
        source: tr!(const "Ben-Or 1983"),
        needs: &[&[(Determinism, false), MAJORITY]],
        run: "flp-triangle?v=2&det=off&same=off",
        ..PATTERN
    },
    MapNode {
        id: "outvote",
        name: tr!(const "Byzantine quorums"),
        statement: tr!(const "Make quorums so large that any two share an honest process (n > 3f). \
            To mask unsigned data, they must share f + 1 honest processes (n > 4f)."),
        source: tr!(const "Malkhi & Reiter 1998"),
        needs: &[&[(Byzantine, true), TWO_THIRDS]],
        run: "guardian?v=2&guard=masking",
        ..PATTERN
    },
    MapNode {
        id: "timeouts",
        name: tr!(const "timeouts"),
        statement: tr!(const "Suspect a silent process, but stay safe if the suspicion is wrong. \
            The protocol terminates once messages arrive on time."),
        source: tr!(const "Chandra & Toueg 1996"),
        needs: &[&[(Asynchrony, false), MAJORITY]],
        run: "partitions?v=2&raft=on",
        ..PATTERN
    },
    MapNode {
        id: "majorities",
        name: tr!(const "majority quorums"),
        statement: tr!(const "Any two majorities share a process, which knows the earlier \
            decision."),
        source: tr!(const "Gifford 1979"),
        needs: &[&[MAJORITY, (Byzantine, false)]],
        run: "quorums",
        ..PATTERN
    },
    MapNode {
        id: "leases",
        name: tr!(const "leases"),
        statement: tr!(const "One process may act alone for a limited time, if clock drift is \
            bounded."),
        source: tr!(const "Gray & Cheriton 1989"),
        needs: &[&[(Clocks, true)]],
        run: "evidence",
        ..PATTERN
    },
    MapNode {
        id: "refuse",
        name: tr!(const "stay consistent (CP)"),
        statement: tr!(const "A partitioned replica refuses requests rather than return stale \
            data."),
        source: tr!(const "Gilbert & Lynch 2002"),
        needs: ALWAYS,
        run: "modes",
        ..PATTERN
    },
    MapNode {
        id: "answer",
        name: tr!(const "stay available (AP)"),
        statement: tr!(const "A partitioned replica answers from its own data, and reconciles \
            later."),
        source: tr!(const "DeCandia et al. 2007"),
        needs: ALWAYS,
        run: "modes?v=2&mode=ap&catch-up=off&local=off",
        ..PATTERN
    },
    MapNode {
        id: "merge",
        name: tr!(const "merge updates"),
        statement: tr!(const "Replicas with the same updates converge, in any order of arrival."),
        source: tr!(const "Shapiro et al. 2011"),
        needs: ALWAYS,
        run: "cap?v=2&copies=3&part=middle",
        ..PATTERN
    },
    MapNode {
        id: "escrow",
        name: tr!(const "coordinate or escrow"),
        statement: tr!(const "A shared limit needs coordination. With escrow, a replica \
            coordinates only after it has used up its own share."),
        source: tr!(const "O'Neil 1986; Bailis et al. 2014"),
        needs: ALWAYS,
        run: "layers?show=bank",
        ..PATTERN
    },
    MapNode {
        id: "close",
        name: tr!(const "approximate agreement"),
        statement: tr!(const "Processes end with nearly equal values, without clocks or \
            randomness. FLP does not forbid this weaker problem."),
        source: tr!(const "Dolev et al. 1986"),
        needs: &[&[(FaultyBelow(5), true), RELIABLE]],
        run: "layers?show=close&n=6",
        ..PROTOCOL
    },
    MapNode {
        id: "broadcast",
        name: tr!(const "reliable broadcast"),
        statement: tr!(const "If one honest process delivers a value, all honest processes deliver \
            that value, even if the sender is Byzantine. No clock is needed."),
        source: tr!(const "Bracha 1987"),
        needs: &[&[TWO_THIRDS, RELIABLE]],
        run: "layers?show=bracha",
        ..PROTOCOL
    },
    MapNode {
        id: "flood-set",
        name: tr!(const "FloodSet"),
        statement: tr!(const "For f + 1 rounds, each process sends all inputs that it knows to all \
            others."),
        source: tr!(const "Lynch 1996, section 6.2"),
        needs: &[&[(Asynchrony, false), (Byzantine, false), RELIABLE]],
        run: "flp-triangle?v=2&async=off&time=always&n=4",
        ..PROTOCOL
    },
    MapNode {
        id: "flood-min",
        name: tr!(const "k-set agreement"),
        statement: tr!(const "At most k values are decided. That takes one round for every k \
            crashes plus one, and fewer rounds if fewer processes crash."),
        source: tr!(const "Chaudhuri et al. 2000; Dolev, Reischuk & Strong 1990"),
        needs: &[&[(Asynchrony, false), (Byzantine, false), RELIABLE]],
        run: "layers?show=flood",
        ..PROTOCOL
    },
    MapNode {
        id: "ben-or",
        name: tr!(const "Ben-Or"),
        statement: tr!(const "A process that sees no proposal in a round flips a coin. The \
            protocol terminates with probability 1."),
        source: tr!(const "Ben-Or 1983"),
        needs: &[&[(Determinism, false), MAJORITY, (Byzantine, false), RELIABLE]],
        run: "bivalence?v=2&player=chance",
        ..PROTOCOL
    },
    MapNode {
        id: "rabin",
        name: tr!(const "Rabin's protocol"),
        statement: tr!(const "Byzantine agreement for n > 10f. A coin from a trusted dealer \
            selects the vote threshold of each round."),
        source: tr!(const "Rabin 1983"),
        needs: &[&[(Determinism, false), (Signatures, true), (FaultyBelow(10), true), RELIABLE]],
        run: "layers?show=rabin&n=11",
        ..PROTOCOL
    },
    MapNode {
        id: "common-coin",
        name: tr!(const "common coin"),
        statement: tr!(const "Byzantine agreement without clocks. All processes see the same \
            random coin, which must stay secret until the round's candidate value is fixed."),
        source: tr!(const "Cachin, Kursawe & Shoup 2000; Mostéfaoui et al. 2014"),
        needs: &[&[(Determinism, false), TWO_THIRDS, RELIABLE]],
        run: "layers?show=cachin",
        ..PROTOCOL
    },
    MapNode {
        id: "local-coin",
        name: tr!(const "local coins"),
        statement: tr!(const "Byzantine agreement in which each process flips its own coin. It \
            ends when enough coins match, which takes longer with more processes."),
        source: tr!(const "Bracha 1987"),
        needs: &[&[(Determinism, false), TWO_THIRDS, RELIABLE]],
        run: "layers?show=local",
        ..PROTOCOL
    },
    MapNode {
        id: "chain",
        name: tr!(const "longest chain"),
        statement: tr!(const "Miners add blocks to the longest chain at random times. A deep block \
            is rarely reverted, but it is never final."),
        source: tr!(const "Nakamoto 2008"),
        needs: &[&[(Determinism, false), (Asynchrony, false), MAJORITY, RELIABLE]],
        run: "layers?show=chain&n=5&f=2&len=45&seed=1",
        ..PROTOCOL
    },
    MapNode {
        id: "byzantine",
        name: tr!(const "masking register"),
        statement: tr!(const "A register that tolerates f Byzantine replicas. A read accepts only \
            a value that f + 1 replicas report."),
        source: tr!(const "Malkhi & Reiter 1998"),
        needs: &[&[(Byzantine, true), (FaultyBelow(4), true)]],
        run: "quorums?v=2&system=masking&liars=1",
        ..PROTOCOL
    },
    MapNode {
        id: "pbft",
        name: tr!(const "PBFT"),
        statement: tr!(const "Byzantine agreement in which all replicas exchange two rounds of \
            votes."),
        source: tr!(const "Castro & Liskov 1999"),
        needs: &[&[(Asynchrony, false), TWO_THIRDS]],
        run: "layers?show=pbft",
        ..PROTOCOL
    },
    MapNode {
        id: "hotstuff",
        name: tr!(const "HotStuff"),
        statement: tr!(const "Byzantine agreement with few messages. Replicas send signed votes to \
            the leader, which combines them into one certificate."),
        source: tr!(const "Yin et al. 2019"),
        needs: &[&[(Asynchrony, false), (Signatures, true), TWO_THIRDS]],
        run: "layers?show=hotstuff",
        ..PROTOCOL
    },
    MapNode {
        id: "raft",
        name: tr!(const "Raft"),
        statement: tr!(const "One leader per term replicates a log, and a majority commits each \
            entry."),
        source: tr!(const "Ongaro 2014"),
        needs: &[&[(Asynchrony, false), MAJORITY, (Byzantine, false)]],
        run: "cap?v=2&mode=cp",
        ..PROTOCOL
    },
    MapNode {
        id: "paxos",
        name: tr!(const "Paxos"),
        statement: tr!(const "A higher ballot adopts any value that a lower ballot may have \
            chosen."),
        source: tr!(const "Lamport 1998"),
        needs: &[&[(Asynchrony, false), MAJORITY, (Byzantine, false)]],
        run: "flp-triangle?v=2&async=off&same=off",
        ..PROTOCOL
    },
    MapNode {
        id: "lock",
        name: tr!(const "lock service"),
        statement: tr!(const "Locks are leases. Fencing tokens stop a holder that has paused too \
            long."),
        source: tr!(const "Burrows 2006"),
        needs: &[&[(Clocks, true), (Byzantine, false)]],
        run: "evidence?v=2&check=storage",
        ..PROTOCOL
    },
    MapNode {
        id: "register",
        name: tr!(const "ABD register"),
        statement: tr!(const "A linearizable register without a leader, a clock or consensus. Each \
            read writes its value back to a majority."),
        source: tr!(const "Attiya, Bar-Noy & Dolev 1995"),
        needs: &[&[MAJORITY, (Byzantine, false)]],
        run: "guardian?v=2&guard=write-back&on=on&n=3",
        ..PROTOCOL
    },
    MapNode {
        id: "breaker",
        name: tr!(const "circuit breaker"),
        layer: Implementation,
        kind: tr!(const "mechanism"),
        statement: tr!(const "After repeated failures, a service rejects calls at once and retries \
            later."),
        source: tr!(const "Nygard 2007"),
        needs: &[&[(Byzantine, false)]],
        run: "modes?v=2&callers=1&catch-up=off&local=off",
    },
    MapNode {
        id: "dynamo",
        name: tr!(const "Dynamo"),
        statement: tr!(const "Any replica answers. Hinted handoff, read repair and Merkle trees \
            make the replicas converge."),
        source: tr!(const "DeCandia et al. 2007"),
        needs: &[&[(Byzantine, false)]],
        run: "cap?v=2&copies=3",
        ..PROTOCOL
    },
    MapNode {
        id: "gossip",
        name: tr!(const "gossip"),
        statement: tr!(const "Each process passes updates to a random peer. All soon have them, \
            but no process knows when."),
        source: tr!(const "Demers et al. 1987"),
        needs: &[&[(Byzantine, false)]],
        run: "layers?show=gossip&n=30&meet=push",
        ..PROTOCOL
    },
    MapNode {
        id: "data",
        name: tr!(const "CRDTs"),
        layer: Implementation,
        kind: tr!(const "data types"),
        statement: tr!(const "Conflict-free replicated data types accept concurrent updates. Any \
            two states can be merged, in any order."),
        source: tr!(const "Shapiro et al. 2011; Roh et al. 2011"),
        needs: &[&[(Byzantine, false)]],
        run: "layers?show=data",
    },
    MapNode {
        id: "bank",
        name: tr!(const "bounded counter"),
        layer: Implementation,
        kind: tr!(const "data type"),
        statement: tr!(const "Each bank branch pays from its own share of a balance, and asks the \
            other branches when that share runs out."),
        source: tr!(const "Balegas et al. 2015"),
        needs: &[&[(Byzantine, false)]],
        run: "layers?show=bank",
    },
    MapNode {
        id: "clocks",
        name: tr!(const "vector clocks"),
        layer: Implementation,
        kind: tr!(const "data type"),
        statement: tr!(const "Vector clocks show exactly which events can have caused which. \
            Lamport clocks and hybrid clocks also order concurrent events."),
        source: tr!(const "Fidge 1988; Mattern 1989; Kulkarni et al. 2014"),
        needs: &[&[(Byzantine, false)]],
        run: "layers?show=data&seed=8",
    },
];
