//! The diagram's parameters.

use machine::Time;
use params::{choice, ms, params, secs};
use protocols::store::lazy::invariants::{CAUSAL_ORDER, LASTING_DELETIONS, TIMESTAMP_ORDER};
use store_kit::cluster::homes::Homes;
use store_kit::cluster::param_groups::{Clients, Elections, Faults, Network};

choice! {
    /// A mechanism that protects an invariant.
    pub enum Guard {
        /// Electing a leader and committing an entry each need more than half of the servers.
        /// [Ongaro 2014, sec. 3.4]
        Majority "majority" => "majority quorums",
        /// A server writes its vote to disk before sending it. [Ongaro 2014, sec. 3.8]
        Vote "vote" => "votes on disk",
        /// A server writes an entry to disk before acknowledging it. [Ongaro 2014, sec. 3.8]
        Flush "flush" => "entries on disk",
        /// A leader commits entries of earlier terms only by committing an entry of its own term.
        /// [Ongaro 2014, sec. 3.6.2]
        OwnTerm "own-term" => "Raft's commit rule",
        /// A leader asks a majority whether it still leads before it answers a read. [Ongaro 2014, sec. 6.4]
        ReadIndex "read-index" => "ReadIndex",
        /// A request that arrives twice is applied once. [Ongaro 2014, sec. 6.3]
        Session "dedup" => "deduplication",
        /// The record of a request is stored atomically with its effect. [Ongaro 2014, sec. 6.3]
        StoredSession "dedup-atomic" => "atomic deduplication",
        /// The storage rejects the fencing tokens of superseded leases. [Kleppmann 2016]
        Fencing "fencing" => "fencing tokens",
        /// A read stores its value on a quorum before it returns. [Attiya 1995]
        WriteBack "write-back" => "write-back",
        /// Quorums overlap in enough replicas to outvote the Byzantine ones. [Malkhi 1998]
        Masking "masking" => "Byzantine quorums",
        /// PBFT decides with the votes of 2f + 1 of its 3f + 1 replicas. [Castro 1999, sec. 4.2]
        Pbft "pbft" => "PBFT quorums",
        /// An update waits for every update that its writer had seen. [Lloyd 2011]
        Dependencies "causes" => "dependency tracking",
        /// A write is acknowledged once its timestamp has surely passed. [Corbett 2012]
        CommitWait "commit-wait" => "commit wait",
        /// A tombstone records each deletion and its timestamp. [Demers 1987]
        Tombstones "tombstones" => "tombstones",
        /// A leader commits an entry of its own term before it starts a membership change. The
        /// dissertation lacks this rule, which its errata add. [Ongaro 2014, sec. 4.1]
        Membership "membership" => "Raft's membership rule",
        /// A server refuses to vote for a candidate whose log is behind its own.
        /// [Ongaro 2014, sec. 3.6.1]
        UpToDate "up-to-date" => "Raft's voting rule",
    }
}

impl Guard {
    /// Returns the id of the mechanism's invariant, for stores that do not promise linearizability.
    pub fn invariant_id(self) -> Option<&'static str> {
        match self {
            Self::Pbft => Some("agreement"),
            Self::Dependencies => Some(CAUSAL_ORDER.id),
            Self::CommitWait => Some(TIMESTAMP_ORDER.id),
            Self::Tombstones => Some(LASTING_DELETIONS.id),
            _ => None,
        }
    }
}

params! {
    /// A run with a mechanism, or without it.
    pub struct Params {
        /// The mechanism to test. The two runs differ only in whether it is enabled.
        "guard" guard: Choice(Guard) = Guard::Majority, label "mechanism under test";
        /// Enables the mechanism in the main run, which the result and the checks describe.
        "on" on: Switch = false, label "use the mechanism";
        /// Replicas of the store.
        "n" replicas: Count("replicas") = 5, in 3..=7, link 12, label "replicas";
        /// Number of Byzantine replicas: the first leader, then the last replicas. They propose two
        /// values and vote for both. PBFT tolerates fewer than a third.
        "f" byzantine_count: Count("replicas") = 1, in 0..=3, label "Byzantine replicas", when ("guard", "pbft");
        /// Votes needed to decide when the mechanism is off. With the mechanism, a decision needs 3
        /// of 4, 4 of 5, or 5 of 7.
        "q" quorum: Count("votes") = 3, in 2..=7, link 12, label "quorum size without the mechanism", when ("guard", "pbft");
        /// In protocols with a leader, a server starts an election after hearing from no leader for
        /// between one and two times this duration. With `auto`, it is 150 ms up to a latency
        /// of 40 ms, and five latencies on a slower network. [Ongaro 2014, sec. 3.4]
        "et" election: Duration = ms(150), in ms(20)..=secs(2), link secs(60), log, auto, label "election timeout", advanced;
        /// The network.
        network: Group(Network);
        /// The faults.
        faults: Group(Faults) { "part" = 0; };
        /// The clients and their workload.
        clients: Group(Clients) { "timeout", advanced; };
        /// Number of seeds that the counterexample search tries under faults, each with and without
        /// the mechanism.
        "seeds" seeds: Count("seeds") = 200, in 100..=10_000, log, label "seeds in the search for a counterexample", group "Run", advanced;
        /// The length of the run.
        "len" length: Duration = secs(3), in secs(1)..=secs(20), link secs(600), log, label "run length", group "Run";
        /// The seed of all random choices in the run.
        "seed" seed: Seed = 7, label "seed", group "Run", advanced;
        /// A Byzantine replica keeps its forged version above every write that it has seen. When
        /// off, the forged version is fixed, and one write can outrank it for the rest of the run.
        "adaptive" adaptive_forgery: Switch = true, label "adaptive forgery (outranks every write)", when ("guard", "masking"), group "Faults", unlisted;
        /// A replica applies updates that depend on each other together. When off, a replica that
        /// has missed two such updates keeps rejecting each for lack of the other.
        "joint" joint_merge: Switch = true, label "apply dependent updates together", when ("guard", "causes|commit-wait|tombstones"), group "Run", unlisted;
        /// The rule that chooses the replica to which each client sends its requests. A list such as `A.B.A` names each client's replica, and sets the number of clients.
        "homes" homes: ChoiceOrServers(Homes) = Homes::Ring, label "replica of each client", group "Run", advanced;
        /// With manual elections, a Raft replica's election timer expires only when you fire it.
        "elections" elections: Choice(Elections) = Elections::Automatic, label "start of elections", group "Run", advanced;
        /// When off, the sketch and the sequence show only the clients and their replicas, and label each retry and idempotency key. The run is the same.
        "replication" shows_replication: Switch = true, label "replication in sketches", when ("guard", "dedup"), group "Run", advanced;
    }
}
