//! The diagram's parameters.

use i18n::tr;
use machine::{Ratio, Time};
use params::{WithTexts, choice, ms, params, percent, rate, secs};
use protocols::store::lazy;
use store_kit::cluster::param_groups::{Clients, Faults};
use store_kit::geography::{Conditions, Regions, Spread};

choice! {
    /// The guarantee of a read.
    pub enum ConsistencyLevel {
        /// Replicas converge once writes stop. Any replica answers a read at once, so the value may be stale or later lost. [Terry 1995]
        Eventual "eventual" => "eventual",
        /// A client never reads an older state than it has read before. [Terry 1994]
        MonotonicReads "monotonic" => "monotonic reads",
        /// A client's reads show its own writes. [Terry 1994]
        ReadYourWrites "ryw" => "read your writes",
        /// A client reads growing prefixes of a single order of writes. [Terry 2013]
        Prefix "prefix" => "consistent prefix",
        /// A client that sees a write also sees the writes that it depends on. [Ahamad 1995]
        Causal "causal" => "causal",
        /// Four consecutive operations read the same state, as a read-only transaction does under snapshot isolation. [Berenson 1995]
        Snapshot "snapshot" => "snapshot",
        /// A read sees every write that was acknowledged longer ago than the staleness bound.
        Bounded "bounded" => "bounded staleness",
        /// The leader answers without checking that it is still the leader. With majority writes, it returns only committed data, like a MongoDB primary with the read concern "majority". MongoDB's default, "local", also returns uncommitted writes.
        Primary "primary" => "leader read",
        /// Linearizable, as long as clocks drift less than assumed: the leader answers under a lease. [Ongaro 2014, sec. 6.4.1]
        Lease "lease" => "linearizable by lease",
        /// Linearizable: the leader answers after a majority has confirmed that it still leads. Raft calls this ReadIndex. [Ongaro 2014, sec. 6.4]
        ReadIndex "index" => "linearizable by leader check",
        /// Linearizable: the read goes through the log like a write.
        Log "log" => "linearizable by the log",
        /// Linearizable without a leader or clocks. A read queries a majority, and writes the value back if the replies differ. A write also queries a majority first. [Attiya 1995]
        Register "abd" => "linearizable by quorums",
        /// Linearizable without a leader. The nearest replica commits a read or a write in one round trip to a fast quorum. A conflict with a concurrent command can add a second round trip. [Moraru 2013]
        EPaxos "epaxos" => "linearizable by EPaxos",
        /// All clients see the operations in one order, which may lag behind real time. As in ZooKeeper, a leader orders the writes, and the nearest replica answers a read once it has everything that the client has seen. [Lamport 1979; Hunt 2010]
        Sequential "sequential" => "sequential",
    }
}

/// The caveat for a run that [uses Raft without need](Settings::has_needless_leader).
pub const LOCAL_WRITES: &str = tr!(
    const "This run sends writes through Raft. A store that offers only this level can \
           acknowledge them at the client's own replica."
);

impl ConsistencyLevel {
    /// Returns true if the level guarantees linearizability.
    pub fn is_linearizable(self) -> bool {
        matches!(self, Self::Lease | Self::ReadIndex | Self::Log | Self::Register | Self::EPaxos)
    }

    /// Returns true if the store at this level has a leader, unless its writes are local.
    pub fn has_leader(self) -> bool {
        !matches!(self, Self::Register | Self::EPaxos)
    }

    /// Returns the same level of lazy replication, if a store can provide it and still acknowledge
    /// writes at the client's own replica (Bailis et al. 2013).
    fn as_lazy(self) -> Option<lazy::Level> {
        match self {
            Self::Eventual => Some(lazy::Level::Eventual),
            Self::MonotonicReads => Some(lazy::Level::MonotonicReads),
            Self::ReadYourWrites => Some(lazy::Level::ReadYourWrites),
            Self::Causal => Some(lazy::Level::Causal),
            _ => None,
        }
    }
}

choice! {
    /// The path of a write at the levels that need no single order of writes.
    pub enum WritePath {
        /// A Raft leader orders every write, although the level does not require that.
        Raft "raft" => "through Raft",
        /// The client's replica acknowledges a write, even during a partition, and passes it on in the background. Of two concurrent writes, the higher timestamp wins. [Bailis 2013]
        Local "local" => "at the local replica",
    }
}

choice! {
    /// The point at which a write is acknowledged.
    pub enum AckPolicy {
        /// A write is acknowledged once a majority has stored it, so a failover cannot lose it.
        Majority "majority" => "majority write",
        /// A write is acknowledged once the leader has stored it, so a failover can lose it. This is MongoDB's w:1.
        Leader "leader" => "leader-only write",
    }
}

params! {
    /// A replicated store over regions.
    pub struct Settings {
        /// The guarantee of each read in the run on screen.
        "level" level: Choice(ConsistencyLevel) = ConsistencyLevel::ReadIndex, label "consistency \
         level";
        /// The available regions. Measured round-trip times are Azure medians over the 30 days to 9 April 2024. Select a region on the map to place a replica.
        "net" spread: Choice(Spread) = Spread::Planet, label "regions";
        /// The path of a write at four levels: eventual, monotonic reads, read your writes and causal.
        "writes" writes: Choice(WritePath) = WritePath::Raft, label "writes at weak levels", idle &[("level", "prefix|snapshot|bounded|primary|lease|index|log|abd|epaxos|sequential")];
        /// The replicas that must store a write before a leader acknowledges it.
        "ack" acknowledge: Choice(AckPolicy) = AckPolicy::Majority, label "write acknowledgement", advanced;
        /// The random variation of each delay, as a share of that delay.
        "jitter" jitter: Share = 0, in 0..=percent(50), label "jitter";
        /// The longest time that a read may miss an acknowledged write.
        "age" age: Duration = ms(100), in ms(10)..=secs(10), link secs(60), log, label "staleness \
         bound", when ("level", "bounded");
        /// A replica refuses a read that could be too stale, instead of waiting for the leader.
        "refuse" refuses: Switch = false, label "refusal of stale reads", when ("level", "bounded");
        /// The bound on clock error in the transaction rows. As in Spanner, a commit waits for twice this bound, and the wait overlaps with replication. Strict serializability itself needs no clocks. [Corbett 2012]
        "eps" uncertainty: Duration = ms(4), in 0..=ms(250), link secs(10), label "clock \
         uncertainty", advanced;
        /// A client switches to the next replica after each operation.
        "move" clients_move: Switch = false, label "moving clients", advanced;
        /// The latency and the message loss. Shorter round trips could be faster than light.
        network: Group(Conditions) { "scale" = rate(100), in rate(100)..=rate(400); "loss-from", hide; };
        /// The partition and the crashes.
        faults: Group(Faults) { "part" = 0; "at" = secs(3); "for" = secs(3); };
        /// The clients, one in each region with a replica.
        clients: Group(Clients) {
            "clients", hide;
            "pace" = 1;
            "rate" = rate(5);
            "reads" = percent(50);
            "timeout" = secs(2), advanced;
            "tries" = 1;
        };
        /// The length of the run.
        "len" length: Duration = secs(12), in secs(2)..=secs(60), link secs(600), log, label "run \
         length", group "Run";
        /// The seed of all random choices in the run.
        "seed" seed: Seed = 7, label "seed", group "Run", advanced;
        /// The longest acceptable median latency, or 0 for no target. The picture shows which levels meet the target. It does not change the run.
        "sla" sla: Duration = 0, in 0..=ms(500), link secs(60), label "latency target";
    }
}

impl Settings {
    /// Returns the level of lazy replication, if the run uses that store and thus writes locally.
    pub fn lazy_level(&self) -> Option<lazy::Level> {
        self.level.as_lazy().filter(|_| self.writes == WritePath::Local)
    }

    /// Returns true if the store has a leader.
    pub fn has_leader(&self) -> bool {
        self.level.has_leader() && self.lazy_level().is_none()
    }

    /// Returns true if writes go through Raft, although the level allows local writes.
    pub fn has_needless_leader(&self) -> bool {
        self.has_leader() && self.level.as_lazy().is_some()
    }

    /// Returns the latency target, if there is one.
    pub fn latency_target(&self) -> Option<Time> {
        (self.sla > Time::ZERO).then_some(self.sla)
    }

    /// Returns true if messages are lost or replicas crash at random.
    pub fn has_random_faults(&self) -> bool {
        self.network.loss > Ratio::ZERO || self.faults.crashes > 0
    }
}

/// The settings together with the regions that the user selects.
pub type Params = WithTexts<Settings, Regions>;
