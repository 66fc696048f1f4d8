//! The diagram's parameters.

use machine::{NodeId, Time};
use params::{choice, ms, params, secs};
use store_kit::cluster::NetworkModel;
use store_kit::cluster::param_groups::{Clients, Faults, Network};

choice! {
    /// A kind of evidence that a node is alive.
    pub enum EvidenceKind {
        /// Each node sends heartbeats to all other nodes.
        All "all" => "all-to-all heartbeats",
        /// Each node sends heartbeats to its successor on a ring. [Larrea 1999]
        Ring "ring" => "ring heartbeats",
        /// Each node probes the others in turn, and spreads the results by gossip. [Das 2002]
        Swim "swim" => "SWIM probes",
        /// A lock service grants a lock to one holder for a limited time. [Gray 1989]
        Lease "lease" => "leases",
        /// The monitored node writes to a majority, and each node reads from a majority. [Gifford
        /// 1979]
        Reads "reads" => "quorum reads",
        /// A majority signs a certificate, which the monitored node sends to all. [Castro 1999]
        Certificate "certificate" => "certificates",
    }
}

params! {
    /// The evidence, its prices, and the replicas that serve clients under a lease.
    pub struct Params {
        /// The mechanism by which nodes learn that another node is still alive.
        "kind" kind: Choice(EvidenceKind) = EvidenceKind::Lease, label "crash detection method";
        /// The time for which the evidence stays valid. You can also drag the yellow diamond.
        "life" lifetime: Duration = secs(1), in ms(100)..=secs(30), link secs(600), log, label "lifetime";
        /// The number of times that every kind of evidence is renewed within its lifetime.
        "renewals" renewals: Count("renewals") = 2, in 2..=7, label "renewals per lifetime";
        /// The number of replicas that serve clients. The cluster has two more servers: the lock
        /// service and the storage. The other kinds of evidence run among the replicas alone.
        "n" replicas: Count("replicas") = 5, in 3..=9, link 20, label "replicas (plus lock and \
            storage)";
        /// The price of a million messages. The default is only an illustration.
        "price" message_price: Count("$") = 1, in 1..=1_000, log, label "price of a million \
            messages", group "Your costs";
        /// The cost of one minute in which a crashed node is still trusted, or in which lost
        /// renewals leave a live node suspected. The default is only an illustration.
        "harm" downtime_price: Count("$") = 10, in 1..=100_000, log, label "downtime cost per \
            minute", group "Your costs";
        /// The number of times per year that the monitored node crashes. It multiplies the downtime
        /// that is measured after one crash.
        "crashes" crashes: Count("per year") = 50, in 1..=10_000, log, label "node crashes", group "Your costs";
        /// The cost of one false suspicion, such as a needless failover. The default is only an
        /// illustration.
        "alarm" suspicion_price: Count("$") = 1, in 0..=100, link 1_000_000, label "cost of a \
            false suspicion", group "Your costs", advanced;
        /// The network.
        network: Group(Network) { "loss-from", hide; "dup", hide; };
        /// The faults, none of which is scheduled.
        faults: Group(Faults) { "part" = 0, hide; "at", hide; "for", hide; "crash", hide; "down", hide; };
        /// The clients and their workload.
        clients: Group(Clients) { "keys", hide; }, advanced;
        /// The shortest length of the run in the views of the cluster. The run lasts at least four
        /// lifetimes anyway.
        "least" length_min: Duration = 0, in 0..=secs(60), link secs(600), label "minimum run length", group "Run", advanced;
        /// The seed of all random choices in the run.
        "seed" seed: Seed = 7, label "seed", group "Run", advanced;
    }
}

impl Params {
    /// Returns the length of the main run: a little over four lifetimes and eight round trips,
    /// but at least `length_min`.
    pub fn run_length(&self) -> Time {
        (self.lifetime * 4 + self.lifetime / 6 + self.network.latency * 16).max(self.length_min)
    }
}

/// Clients connect only to replicas, and not to the lock service or the storage.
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
