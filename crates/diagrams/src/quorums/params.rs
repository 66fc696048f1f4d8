//! The diagram's parameters.

use super::system::CustomQuorums;
use crate::kit::cluster::param_groups::{Clients, Faults, Network};
use machine::{Ratio, Time};
use params::{WithTexts, choice, params, percent, secs};

choice! {
    /// Which sets of replicas are enough.
    pub enum QuorumKind {
        /// Any R replicas for a read, any W for a write. [Gifford 1979]
        Counts "counts" => "any R, any W",
        /// A whole row and a whole column of a grid. [Cheung 1992]
        Grid "grid" => "a row and a column",
        /// A majority in each of a majority of three groups. [Kumar 1991]
        Groups "groups" => "majorities of groups",
        /// So many that liars do no harm where two quorums meet. [Malkhi 1998]
        Masking "masking" => "Byzantine, against liars",
        /// Quorums of your own: type them under "Your own quorums", or draw a loop round replicas.
        Own "own" => "yours",
    }
}

choice! {
    /// What a loop drawn round replicas is.
    pub enum DrawnQuorum {
        /// One more read quorum.
        Reads "reads" => "a read quorum",
        /// One more write quorum.
        Writes "writes" => "a write quorum",
    }
}

choice! {
    /// When a read stores what it has read before it answers.
    pub enum WriteBack {
        /// Never: of two reads during one write, the second may return the older value.
        Never "never" => "no write-back",
        /// Unless a whole write quorum has answered with that value.
        Needed "needed" => "write back if needed",
        /// Always. [Attiya 1995]
        Always "always" => "always",
    }
}

choice! {
    /// Where the replicas stand.
    pub enum ReplicaPlacement {
        /// All equally far from each other.
        Even "even" => "evenly apart",
        /// In Dublin, London and Frankfurt, one after the other (measured).
        Continent "continent" => "on one continent",
        /// In three places in Europe and two in North America (measured).
        Continents "continents" => "on two continents",
        /// In up to eleven regions on six continents (measured).
        Planet "planet" => "on the planet",
    }
}

choice! {
    /// A store in use, whose delays were measured and fitted. [Bailis 2012, table 3]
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
        /// Which sets of replicas are enough for a read and for a write.
        "system" system: Choice(QuorumKind) = QuorumKind::Counts, label "enough are";
        /// Replicas of the register.
        "n" replicas: Count("replicas") = 5, in 3..=9, link 12, label "replicas";
        /// Replicas that must answer a read.
        "r" read_quorum: Count("replicas") = 3, in 1..=9, link 12, label "read quorum R", when ("system", "counts");
        /// Replicas that must store a write.
        "w" write_quorum: Count("replicas") = 3, in 1..=9, link 12, label "write quorum W", when ("system", "counts");
        /// When a read stores what it has read, so that no later read can miss it. [Attiya 1995, sec. 3]
        "wb" write_back: Choice(WriteBack) = WriteBack::Needed, label "write-back";
        /// Replicas that lie: they all claim a newer value that nobody wrote.
        "liars" liars: Count("liars") = 0, in 0..=3, link 12, label "liars", fault;
        /// Liars that Byzantine quorums put up with; that takes more than four times as many replicas, or three times with signed copies.
        "f" tolerated: Count("liars") = 1, in 1..=2, label "liars tolerated", when ("system", "masking");
        /// Copies are signed: liars can hide a copy, and not forge one. Then quorums need to share only one replica more than there are liars, instead of twice as many. [Malkhi 1998, sec. 3 and 4]
        "signed" signed: Switch = false, label "signed copies", when ("system", "masking");
        /// What a loop that you draw round replicas is.
        "loop" drawn: Choice(DrawnQuorum) = DrawnQuorum::Reads, label "a loop drawn is", when ("system", "own");
        /// Where the replicas stand. Measured: Azure, median of 30 days to 9 April 2024.
        "net" spread: Choice(ReplicaPlacement) = ReplicaPlacement::Even, label "replicas stand";
        /// The probability that a replica is down, independently of the others: for the availability.
        "down" fails: Share = percent(1), in 0..=percent(50), link percent(100), label "a replica is down";
        /// Only replica A takes writes. It knows the last version, and writes in one round trip.
        "single" single: Switch = false, label "a single writer";
        /// Whose delays the curve of fresh reads is computed from.
        "fit" fitted: Choice(DelayProfile) = DelayProfile::Disk, label "delays of", when ("system", "counts");
        /// How messages travel.
        network: Group(Network) {
            "lat", when ("net", "even");
            "shape", when ("net", "even");
            "dup", hide;
        };
        /// What goes wrong.
        faults: Group(Faults) { "part" = 0; "down", hide; "crash", hide; };
        /// Who asks, and how often.
        clients: Group(Clients) { "reads" = percent(70); "keys", hide; };
        /// The length of the run.
        "len" length: Duration = secs(4), in secs(1)..=secs(60), link secs(600), log, label "run length", group "Run";
        /// The number that all chance in the run is drawn from.
        "seed" seed: Seed = 7, label "seed", group "Run";
    }
}

/// The settings together with the quorums that the user types or draws.
pub type Params = WithTexts<Settings, CustomQuorums>;
