//! The diagram's parameters.

use crate::kit::cluster::NetworkModel;
use crate::kit::cluster::param_groups::{Clients, Faults, Network};
use machine::{NodeId, Time};
use params::{choice, ms, params, secs};

choice! {
    /// A kind of evidence that somebody is there.
    pub enum EvidenceKind {
        /// Each tells all others that it is alive.
        All "all" => "heartbeats, all to all",
        /// Each tells the next one on a ring. [Larrea 1999]
        Ring "ring" => "heartbeats on a ring",
        /// Each asks another one in turn, and rumours say the rest. [Das 2002]
        Swim "swim" => "SWIM",
        /// One service promises a lock to one holder. [Gray 1989]
        Lease "lease" => "lease",
        /// The subject writes to a majority, and each process reads one. [Gifford 1979]
        Reads "reads" => "quorum reads",
        /// A majority signs, and the subject hands that certificate to all. [Castro 1999]
        Certificate "certificate" => "certificates",
    }
}

params! {
    /// Replicas that serve under a lock with a lease, and what that costs their owner.
    pub struct Params {
        /// What tells the others that somebody is there. The yellow point is yours.
        "kind" kind: Choice(EvidenceKind) = EvidenceKind::Lease, label "evidence";
        /// The time for which the evidence stays valid. Drag the yellow point, or set it here.
        "life" life: Duration = secs(1), in ms(100)..=secs(30), link secs(600), log, label "it lasts";
        /// The number of times that every kind of evidence is renewed within its lifetime.
        "renewals" renewals: Count("renewals") = 2, in 2..=7, label "renewals per lifetime";
        /// The number of replicas that serve clients. The picture shows two more servers: the lock
        /// service and the storage. The other kinds of evidence run among the replicas alone.
        "n" replicas: Count("replicas") = 5, in 3..=9, link 20, label "replicas (plus lock and storage)";
        /// What a million messages cost. Illustrative: put in your own.
        "price" price: Count("$") = 1, in 1..=1_000, log, label "$ for a million messages", group "Your costs";
        /// What a minute costs in which somebody is relied on who is gone. Illustrative: put in your own.
        "harm" harm: Count("$") = 10, in 1..=100_000, log, label "$ for a minute without", group "Your costs";
        /// How often a year a holder crashes. Illustrative: put in your own.
        "crashes" crashes: Count("crashes") = 50, in 1..=10_000, log, label "crashes a year", group "Your costs";
        /// How messages travel.
        network: Group(Network) { "dup", hide; };
        /// What goes wrong.
        faults: Group(Faults) { "part" = 0, hide; "at", hide; "for", hide; "crash", hide; "down", hide; };
        /// Who asks, and how often.
        clients: Group(Clients) { "keys", hide; };
        /// The number that all chance in the run is drawn from.
        "seed" seed: Seed = 7, label "seed", group "Run";
    }
}

impl Params {
    /// Returns the length of the main run: a little over four lifetimes, and eight round trips.
    pub fn end(&self) -> Time {
        self.life * 4 + self.life / 6 + self.network.latency * 16
    }
}

/// Clients are at home at replicas.
impl NetworkModel for Params {
    fn latency(&self) -> Time {
        self.network.latency
    }

    fn homes(&self) -> Vec<NodeId> {
        (0..self.clients.count).map(|client| NodeId((client % self.replicas) as u8)).collect()
    }

    fn network(&self, servers: usize, clients: usize) -> sim::Network {
        self.network.network(servers, clients)
    }
}
