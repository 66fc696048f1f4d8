//! The parameters of the CAP diagram.

use machine::Time;
use params::{choice, ms, params, secs};

use store_kit::cluster::homes::Homes;
use store_kit::cluster::param_groups::{Clients, Elections, Faults, Network};

choice! {
    /// The property that the store keeps during a partition. [Gilbert 2002, theorem 1]
    pub enum Mode {
        /// Raft: a side without a majority refuses requests. [Ongaro 2014]
        Cp "cp" => "consistent (CP)",
        /// A leaderless store (Dynamo): each side answers if it can gather a quorum, counting substitute replicas. [DeCandia 2007]
        Ap "ap" => "available (AP)",
    }
}

choice! {
    /// The rule that resolves two concurrent writes to a key.
    pub enum Conflict {
        /// Both values are kept until a write replaces them whose coordinator has seen both (in Dynamo the client returns the context it read). [DeCandia 2007, sec. 4.4]
        Siblings "siblings" => "keep both",
        /// The write with the greater Lamport timestamp is kept, and the other is lost.
        LastWriterWins "lww" => "last writer wins",
        /// A coordinator stamps a write with its own clock, whatever timestamps it has seen. The highest timestamp wins, so clock skew can make a later write lose.
        WallClock "clock" => "latest wall clock wins",
    }
}

choice! {
    /// The size of the cluster.
    pub enum Size {
        /// The parameter `n` gives the number of replicas.
        Many "n" => "any number of replicas",
        /// A single server, which no partition can split.
        One "1" => "one replica",
        /// Two replicas. A partition leaves neither of them with a majority.
        Two "2" => "two replicas",
    }
}

/// The replication factor of a link that asks for sloppy quorums. [DeCandia 2007, sec. 6]
pub const SLOPPY_COPIES: u64 = 3;

params! {
    /// The CAP diagram.
    pub struct Params {
        /// The property that the store keeps during a partition. A consistent store refuses requests on a side without a majority. An available store answers them, and may return stale values. [Gilbert & Lynch 2002, Theorem 1]
        "mode" mode: Choice(Mode) = Mode::Ap, label "during a partition";
        /// Number of replicas, named A, B, C and so on.
        "n" replicas: Count("replicas") = 5, in 3..=9, link_from 1, link 101, label "replicas", when ("nodes", "n");
        /// Number of replicas that store each key. They follow the key's position on the hash ring. By default, every replica stores every key. If a link writes `sloppy=on`, the default is 3, which leaves the other replicas as substitutes. [DeCandia 2007, sec. 4.3]
        "copies" replication: Count("copies") = 5, in 1..=9, link 101, label "replication factor N", when ("mode", "ap"), fixed_by ("sloppy", "on", SLOPPY_COPIES);
        /// Number of replicas that must answer a read. If R + W > N, hinted handoff is off and no replica loses its disk, every read quorum overlaps the quorum of every completed write. Even then the store is not linearizable. [DeCandia 2007, sec. 4.5]
        "r" read_quorum: Count("copies") = 2, in 1..=9, link 101, label "read quorum R", when ("mode", "ap");
        /// Number of replicas that must acknowledge a write.
        "w" write_quorum: Count("copies") = 2, in 1..=9, link 101, label "write quorum W", when ("mode", "ap");
        /// A follower starts an election if it hears from no leader for a random time between this timeout and twice this timeout. With `auto`, it is 150 ms up to a latency of 40 ms, and five latencies on a slower network. [Ongaro 2014, sec. 3.4]
        "et" election: Duration = ms(150), in ms(20)..=secs(2), link secs(60), log, auto, label "election timeout", when ("mode", "cp");
        /// The network.
        network: Group(Network);
        /// The faults.
        faults: Group(Faults);
        /// The clients and their workload.
        clients: Group(Clients) { "timeout", advanced; "values", when ("stored", "off"); };
        /// Time between two heartbeats of a leader. [Ongaro 2014, sec. 3.4]
        "hb" heartbeat: Duration = ms(40), in ms(5)..=secs(1), link secs(60), log, label "heartbeat interval", when ("mode", "cp");
        /// A replica checks that it could win before it starts an election. [Ongaro 2014, sec. 9.6]
        "prevote" pre_vote: Switch = false, label "pre-vote", when ("mode", "cp");
        /// A leader steps down if it has not heard from a majority for an election timeout. [Ongaro 2014, sec. 6.2]
        "checkquorum" check_quorum: Switch = true, label "CheckQuorum", when ("mode", "cp"), advanced;
        /// Number of replicas, counted from the last, that start outside the cluster. Select one to add it as a learner, and then to promote it to voter. [Ongaro 2014, sec. 4.2.1]
        "spare" spare: Count("replicas") = 0, in 0..=4, link 15, label "spare replicas", when ("mode", "cp"), advanced;
        /// The rule that resolves two concurrent writes to a key.
        "merge" conflict: Choice(Conflict) = Conflict::Siblings, label "conflicts", when ("mode", "ap"), advanced;
        /// A read updates the stale replicas that it finds. [DeCandia 2007, sec. 5]
        "repair" read_repair: Switch = true, label "read repair", when ("mode", "ap"), advanced;
        /// If a replica is unreachable, another one stores its writes and hands them over later. Without hinted handoff, a request that cannot reach its quorum fails. [DeCandia 2007, sec. 4.6]
        "sloppy" sloppy: Switch = true, label "hinted handoff", when ("mode", "ap"), advanced;
        /// Time between two comparisons of Merkle trees with another replica; 0 turns anti-entropy off. [DeCandia 2007, sec. 4.7]
        "sync" anti_entropy: Duration = ms(200), in 0..=secs(10), link secs(60), interval ms(10), step ms(10), label "anti-entropy interval (0 for off)", when ("mode", "ap");
        /// The length of the run.
        "len" length: Duration = secs(4), in secs(1)..=secs(60), link secs(3600), log, label "run length", group "Run";
        /// The seed of all random choices in the run.
        "seed" seed: Seed = 7, label "seed", group "Run";
        /// The rule that chooses the replica to which each client sends its requests. A list such as `A.B.A` names each client's replica, and sets the number of clients.
        "homes" homes: ChoiceOrServers(Homes) = Homes::Ring, label "replica of each client", group "Run", advanced;
        /// A cluster of one or two replicas, whatever `n` is. The slider of `n` starts at three.
        "nodes" size: Choice(Size) = Size::Many, label "cluster size", group "Run", advanced;
        /// The first client writes the value 1 as soon as the clients start, and a sketch begins after that write. Later writes have the values 2, 3 and so on. It is an ordinary write, so let it finish before your own requests and faults.
        "stored" is_stored: Switch = false, label "initial write of the value 1", group "Run", advanced;
        /// The time by which A's clock is ahead of the other clocks.
        "skew" skew: Duration = 0, in 0..=secs(5), link secs(60), label "clock skew of A", when ("merge", "clock"), group "Faults";
        /// With manual elections, a Raft replica's election timer expires only when you fire it.
        "elections" elections: Choice(Elections) = Elections::Automatic, label "start of elections", when ("mode", "cp"), group "Run", advanced;
        /// Time for which the leader collects writes, before it sends them to each follower in one message; 0 turns batching off. A batch of 64 writes is sent at once. [Ongaro 2014, sec. 10.2.2]
        "flush" flush: Duration = 0, in 0..=ms(200), link secs(60), label "batching delay (0 for off)", when ("mode", "cp"), group "Run", advanced;
        /// The sketch and the sequence show the version vector of x on each replica and each update. It counts the writes that A, B, C and so on have coordinated. [DeCandia 2007, sec. 4.4]
        "vectors" shows_vectors: Switch = false, label "labels with version vectors", when ("merge", "siblings"), group "Run", advanced;
    }
    defaults = Params::derive_default;
}

impl Params {
    fn derive_default(&self, id: &str) -> Option<u64> {
        (id == "copies").then(|| self.servers())
    }

    /// Returns the shortest election timeout of the run.
    pub fn election_timeout(&self) -> Time {
        self.network.election_timeout(self.election)
    }

    /// Returns the number of replicas in the run.
    pub fn servers(&self) -> u64 {
        match self.size {
            Size::Many => self.replicas,
            Size::One => 1,
            Size::Two => 2,
        }
    }
}
