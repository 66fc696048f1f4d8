//! The diagram's parameters.

use crate::kit::cluster::param_groups::{Clients, Faults, Network};
use machine::Time;
use params::{choice, ms, params, secs};
use protocols::store::lazy::invariants::{CAUSES_FIRST, LATER_WINS, NEVER_BACK};

choice! {
    /// What keeps a promise.
    pub enum Guard {
        /// It takes more than half of all servers to elect a leader, and to commit. [Ongaro 2014, sec. 3.4]
        Majority "majority" => "majority quorums",
        /// A server has its vote on disk before it gives it. [Ongaro 2014, sec. 3.8]
        Vote "vote" => "votes on disk",
        /// A server has an entry on disk before it acknowledges it. [Ongaro 2014, sec. 3.8]
        Flush "flush" => "entries on disk",
        /// A leader commits what earlier leaders left by an entry of its own term. [Ongaro 2014, sec. 3.6.2]
        OwnTerm "own-term" => "Raft's commit rule",
        /// A leader asks a majority whether it still leads before it answers a read. [Ongaro 2014, sec. 6.4]
        ReadIndex "read-index" => "ReadIndex",
        /// A request that comes twice is carried out once. [Ongaro 2014, sec. 6.3]
        Session "dedup" => "deduplication",
        /// The record of a request is stored atomically with its effect. [Ongaro 2014, sec. 6.3]
        StoredSession "dedup-atomic" => "atomic deduplication",
        /// The storage refuses tokens of old leases. [Kleppmann 2016]
        Fencing "fencing" => "fencing tokens",
        /// A read stores what it found before it answers. [Attiya 1995]
        WriteBack "write-back" => "write-back",
        /// Quorums share more replicas than there can be liars. [Malkhi 1998]
        Masking "masking" => "Byzantine quorums",
        /// PBFT decides by 2f + 1 votes of 3f + 1. [Castro 1999, sec. 4.2]
        Pbft "pbft" => "PBFT's 2f + 1",
        /// An update waits for what its writer had seen. [Lloyd 2011]
        Dependencies "causes" => "dependency tracking",
        /// A write is acknowledged once its timestamp has surely passed. [Corbett 2012]
        CommitWait "commit-wait" => "commit wait",
        /// A deletion is kept, with its timestamp. [Demers 1987]
        Tombstones "tombstones" => "tombstones",
    }
}

impl Guard {
    /// The invariant that falls without it, where reads may be old anyway.
    pub fn rule(self) -> Option<&'static str> {
        match self {
            Self::Pbft => Some("agreement"),
            Self::Dependencies => Some(CAUSES_FIRST.id),
            Self::CommitWait => Some(LATER_WINS.id),
            Self::Tombstones => Some(NEVER_BACK.id),
            _ => None,
        }
    }
}

params! {
    /// A run with a mechanism, or without it.
    pub struct Params {
        /// What keeps a promise: the run beside the one you change is the same, but for this.
        "guard" guard: Choice(Guard) = Guard::Majority, label "mechanism under test";
        /// Whether the mechanism is in place in the run that you change.
        "on" on: Switch = false, label "mechanism enabled";
        /// Replicas of the store.
        "n" replicas: Count("replicas") = 5, in 3..=7, link 12, label "replicas";
        /// Replicas that lie, the first leader and then the last ones: they propose two values and vote for both. PBFT tolerates fewer than a third.
        "f" liars: Count("replicas") = 1, in 0..=3, label "liars", when ("guard", "pbft");
        /// Votes that decide where the mechanism is left out. With it they are 3 of 4, 4 of 5, 5 of 7.
        "q" quorum: Count("votes") = 3, in 2..=7, link 12, label "quorum without it", when ("guard", "pbft");
        /// A server that hears of no leader for this long, up to twice this long, stands for election, where there are leaders. [Ongaro 2014, sec. 3.4]
        "et" election: Duration = ms(150), in ms(20)..=secs(2), link secs(60), log, label "election timeout";
        /// How messages travel.
        network: Group(Network);
        /// What goes wrong.
        faults: Group(Faults) { "part" = 0; };
        /// Who asks, and how often.
        clients: Group(Clients);
        /// Seeds that the search tries under faults, each with the mechanism and without.
        "seeds" seeds: Count("seeds") = 200, in 100..=10_000, log, label "seeds searched", group "Run";
        /// The length of the run.
        "len" length: Duration = secs(3), in secs(1)..=secs(20), link secs(600), log, label "run length", group "Run";
        /// The number that all chance in the run is drawn from.
        "seed" seed: Seed = 7, label "seed", group "Run";
    }
}
