//! The diagram's parameters.

use crate::kit::cluster::NetworkModel;
use crate::kit::cluster::param_groups::{Clients, Faults, Network};
use machine::{NodeId, Ratio, Time};
use params::{Warning, choice, ms, params, percent, secs};

choice! {
    /// Who checks that evidence is still good when something is done on it.
    pub enum Validator {
        /// Only the holder checks the lease, on the clock chosen under "holder's clock". It answers
        /// reads from its memory.
        Holder "holder" => "its holder, by the clock",
        /// The storage too, by the fencing token that comes with every read and write. [Kleppmann 2016]
        Storage "storage" => "the storage, by the token",
        /// A majority, which elects a leader and is asked again before each read and for each write. There is no lock then. [Ongaro 2014, sec. 6.4]
        Majority "majority" => "a majority, by its votes",
        /// A majority promises not to elect another leader for some time, so the Raft leader
        /// answers reads from its memory. It counts that time in timer ticks, which stop during a
        /// pause. [Ongaro 2014, sec. 6.4.1]
        Leader "leader" => "a Raft leader, by its lease",
    }
}

choice! {
    /// The clock on which the lock holder measures its lease.
    pub enum HolderClock {
        /// The holder counts timer ticks. The count stops while the process is paused.
        Ticks "ticks" => "stops during a pause",
        /// The holder reads a monotonic clock before each action. The clock keeps running while the
        /// process is paused.
        Monotonic "monotonic" => "keeps running",
    }
}

params! {
    /// Replicas that serve clients while they hold a lock.
    pub struct Params {
        /// Who checks that evidence is still good when something is done on it.
        "check" checks: Choice(Validator) = Validator::Holder, label "who checks";
        /// The clock on which the lock holder measures its lease. A clock that keeps running during
        /// a pause prevents stale reads, but not late writes.
        "clock" clock: Choice(HolderClock) = HolderClock::Ticks, label "holder's clock", when ("check", "holder|storage");
        /// The longest time for which the holder buffers a write after checking its lease. A pause
        /// in this interval makes the write late. [Kleppmann 2016]
        "buffer" buffer: Duration = 0, in 0..=ms(500), link secs(60), label "write buffer delay", when ("check", "holder|storage");
        /// For how long the lock service promises the lock to nobody else. Chubby: 12 s; Kubernetes: 15 s. Under a majority: for how long at most a leader's heartbeat is trusted.
        "lease" lease: Duration = secs(1), in ms(200)..=secs(20), link secs(600), log, label "lease lasts";
        /// How often the holder asks for more time, about. Kubernetes: 2 s. Under a majority: how often the leader sends a heartbeat.
        "renew" renewal: Duration = ms(200), in ms(50)..=secs(10), link secs(300), log, label "renewed every";
        /// By how much a clock's rate may be wrong, as the holder assumes: it gives the lock up so much earlier. [Ongaro 2014, sec. 6.4.1]
        "rho" assumed: Share = percent(1), in 0..=percent(40), link percent(90), label "drift assumed", when ("check", "holder|storage|leader");
        /// By how much clocks are wrong: those of the replicas too slow, that of the lock service too fast. With a Raft leader's lease, that of A is too slow and the others too fast.
        "drift" drift: Share = 0, in 0..=percent(40), link percent(90), label "true drift", fault;
        /// The longest time for which a follower hears no leader before it suspects it and stands for election. With 0 it follows the lease; a follower never stands before its promise is over.
        "detect" detector: Duration = 0, in 0..=secs(20), link secs(600), label "detector's timeout", when ("check", "majority|leader");
        /// Replicas that serve clients. The two servers after them are the lock service and the storage; under a majority there are none.
        "n" replicas: Count("replicas") = 3, in 2..=7, link 20, label "replicas that serve";
        /// How messages travel.
        network: Group(Network) { "dup", hide; };
        /// What goes wrong.
        faults: Group(Faults) { "part" = 0; };
        /// Who asks, and how often.
        clients: Group(Clients) { "keys", hide; };
        /// The length of the run.
        "len" length: Duration = secs(6), in secs(1)..=secs(60), link secs(600), log, label "run length", group "Run";
        /// The number that all chance in the run is drawn from.
        "seed" seed: Seed = 7, label "seed", group "Run";
    }
}

impl Params {
    /// How many servers there are.
    pub fn servers(&self) -> u64 {
        self.replicas + if self.is_raft() { 0 } else { 2 }
    }

    /// Whether replicas elect a leader, and need no lock service.
    pub fn is_raft(&self) -> bool {
        matches!(self.checks, Validator::Majority | Validator::Leader)
    }

    /// A lease that is not renewed twice in its life is lost at every delay.
    pub fn settle(&mut self) -> Vec<Warning> {
        let longest = self.lease / 2;
        if self.renewal <= longest {
            return Vec::new();
        }
        let message = format!(
            "A lease of {} s that is renewed every {} s ends before it is renewed: it is renewed every {longest} s.",
            self.lease, self.renewal
        );
        self.renewal = longest;
        vec![Warning { key: "renew".to_owned(), message }]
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
