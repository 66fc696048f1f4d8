//! The diagram's parameters.

use super::system::CustomQuorums;
use machine::{NodeId, Ratio, Time};
use params::{ChoiceOrServers, WithTexts, choice, params, percent, secs};
use store_kit::cluster::NetworkModel;
use store_kit::cluster::homes::{self, Homes};
use store_kit::cluster::param_groups::{Clients, Faults, Network};

choice! {
    /// The rule that defines the quorums.
    pub enum QuorumKind {
        /// Any R replicas for a read, any W for a write. [Gifford 1979]
        Counts "counts" => "any R, any W",
        /// A whole row and a whole column of a grid. [Cheung 1992]
        Grid "grid" => "a row and a column",
        /// A majority in each of a majority of three groups. [Kumar 1991]
        Groups "groups" => "majorities of groups",
        /// Quorums whose overlap is large enough to tolerate Byzantine replicas. [Malkhi 1998]
        Masking "masking" => "Byzantine quorums",
        /// Custom quorums. Type them under "Your own quorums", or draw a loop around replicas.
        Custom "own" => "custom",
    }
}

choice! {
    /// The kind of quorum that a drawn loop adds.
    pub enum DrawnQuorum {
        /// The loop adds a read quorum.
        Reads "reads" => "a read quorum",
        /// The loop adds a write quorum.
        Writes "writes" => "a write quorum",
    }
}

choice! {
    /// The condition under which a read stores its value before it returns.
    pub enum WriteBack {
        /// Never: of two reads during one write, the second may return the older value.
        Never "never" => "never",
        /// A read writes back unless a full write quorum has answered with its value.
        Needed "needed" => "if needed",
        /// Always. [Attiya 1995]
        Always "always" => "always",
    }
}

choice! {
    /// The locations of the replicas.
    pub enum ReplicaPlacement {
        /// All equally far from each other.
        Even "even" => "equally far apart",
        /// In Dublin, London and Frankfurt, one after the other (measured).
        Continent "continent" => "on one continent",
        /// In three places in Europe and two in North America (measured).
        Continents "continents" => "on two continents",
        /// In up to eleven regions on six continents (measured).
        Planet "planet" => "worldwide",
    }
}

choice! {
    /// A production store whose delays were measured and fitted. [Bailis 2012, table 3]
    pub enum DelayProfile {
        /// LinkedIn's Voldemort on solid-state disks.
        Ssd "ssd" => "LinkedIn, solid-state disks",
        /// LinkedIn's Voldemort on spinning disks.
        Disk "disk" => "LinkedIn, spinning disks",
        /// Yammer's Riak.
        Yammer "ymmr" => "Yammer",
        /// LinkedIn's disks in places 75 ms apart.
        Wan "wan" => "LinkedIn over a wide area",
    }
}

params! {
    /// A register over quorums.
    pub struct Settings {
        /// The rule that defines which sets of replicas are read quorums and write quorums.
        "system" system: Choice(QuorumKind) = QuorumKind::Counts, label "quorum system";
        /// Replicas of the register.
        "n" replicas: Count("replicas") = 5, in 3..=9, link 12, label "replicas N";
        /// Replicas that must answer a read.
        "r" read_quorum: Count("replicas") = 3, in 1..=9, link 12, label "read quorum R", when ("system", "counts");
        /// Replicas that must store a write.
        "w" write_quorum: Count("replicas") = 3, in 1..=9, link 12, label "write quorum W", when ("system", "counts");
        /// With write-back, a read stores its value on a write quorum before it returns, so that no
        /// later read can miss that value. [Attiya 1995, sec. 3]
        "wb" write_back: Choice(WriteBack) = WriteBack::Needed, label "write-back";
        /// Number of Byzantine replicas. They all report a newer value that no client wrote.
        "liars" byzantine: Count("replicas") = 0, in 0..=3, link 12, label "Byzantine replicas", fault;
        /// Number f of Byzantine replicas that the quorums tolerate. This needs more than 4f
        /// replicas, or more than 3f with signed values.
        "f" tolerated: Count("replicas") = 1, in 1..=2, label "Byzantine replicas tolerated", when ("system", "masking");
        /// A Byzantine replica can withhold a signed value, but cannot forge one. Quorums then need
        /// to share only f + 1 replicas instead of 2f + 1. [Malkhi 1998, sec. 3 and 4]
        "signed" signed: Switch = false, label "signed values", when ("system", "masking");
        /// The kind of quorum that you add by drawing a loop around replicas.
        "loop" drawn: Choice(DrawnQuorum) = DrawnQuorum::Reads, label "quorum to draw", when ("system", "own");
        /// The locations of the replicas. Round trips are Azure medians for the 30 days to 9 April
        /// 2024.
        "net" placement: Choice(ReplicaPlacement) = ReplicaPlacement::Even, label "replica placement";
        /// The probability that a replica is down, independently of the others. It affects only the
        /// computed availability.
        "down" failure_probability: Share = percent(1), in 0..=percent(50), link percent(100), label "failure probability", advanced;
        /// Only replica A accepts writes. It knows the latest version, so a write takes one round
        /// trip.
        "single" single_writer: Switch = false, label "single writer";
        /// The measured delays from which the staleness chart is computed.
        "fit" delay_profile: Choice(DelayProfile) = DelayProfile::Disk, label "measured delays for the staleness chart", when ("system", "counts"), advanced;
        /// The network.
        network: Group(Network) {
            "lat", when ("net", "even");
            "shape", when ("net", "even");
            "dup", hide;
        };
        /// The faults.
        faults: Group(Faults) { "part" = 0; "down", hide; };
        /// The clients and their workload.
        clients: Group(Clients) { "reads" = percent(70); "keys", hide; "tries", in 1..=20; "values", when ("stored", "off"); };
        /// The length of the run.
        "len" length: Duration = secs(4), in secs(1)..=secs(60), link secs(600), log, label "run length", group "Run";
        /// The seed of all random choices in the run.
        "seed" seed: Seed = 7, label "seed", group "Run";
        /// A Byzantine replica keeps its forged version above every write that it has seen. When
        /// off, the forged version is fixed, and one write can outrank it for the rest of the run.
        "adaptive" adaptive_forgery: Switch = true, label "adaptive forgery (outranks every write)", group "Faults", unlisted, idle &[("liars", "0")];
        /// A request goes only to the quorum next to its client, and to all replicas on a retry. The
        /// clients then connect from one end of the row to the other, where quorums overlap least.
        "thrifty" thrifty: Switch = false, label "contact only one quorum", when ("net", "even"), advanced;
        /// The first client writes the value 1 as soon as the clients start, and a sketch begins after that write. Later writes have the values 2, 3 and so on. It is an ordinary write, so let it finish before your own requests and faults.
        "stored" is_stored: Switch = false, label "initial write of the value 1", group "Run", advanced;
        /// The rule that chooses the replica to which each client sends its requests. A list such as `A.B.A` names each client's replica, and sets the number of clients.
        "homes" homes: ChoiceOrServers(Homes) = Homes::Ring, label "replica of each client", when ("net", "even"), group "Run", advanced;
        /// The initial write goes to every replica, although later requests contact only one quorum.
        "filled" is_filled: Switch = true, label "initial write to all replicas", when ("stored", "on"), group "Run", unlisted, idle &[("thrifty", "off")];
    }
}

impl NetworkModel for Settings {
    fn latency(&self) -> Time {
        self.network.latency
    }

    fn homes(&self) -> Vec<NodeId> {
        let rule = match self.homes {
            ChoiceOrServers::Choice(Homes::Ring) if self.thrifty => {
                ChoiceOrServers::Choice(Homes::Ends)
            }
            other => other,
        };
        homes::place(rule, self.clients.count, self.replicas)
    }

    fn network(&self, servers: usize, clients: usize) -> sim::Network {
        self.network.network(servers, clients)
    }
}

/// The settings together with the quorums that the user types or draws.
pub type Params = WithTexts<Settings, CustomQuorums>;
