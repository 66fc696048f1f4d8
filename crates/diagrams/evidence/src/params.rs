//! The diagram's parameters.

use i18n::tr;
use machine::{NodeId, Ratio, Time};
use params::{Warning, choice, ms, params, percent, secs};
use store_kit::cluster::NetworkModel;
use store_kit::cluster::homes::{self, Homes};
use store_kit::cluster::param_groups::{Clients, Elections, Faults, Network};

choice! {
    /// The party that checks whether evidence is still valid when it is used.
    pub enum Validator {
        /// Only the holder checks the lease, on the clock chosen under "holder's clock". It answers
        /// reads from its memory.
        Holder "holder" => "off: only the holder checks",
        /// The storage also checks the fencing token that comes with every read and write.
        /// [Kleppmann 2016]
        Storage "storage" => "on: the storage checks tokens",
        /// There is no lock. A majority elects a leader, and confirms it before each read and for
        /// each write. [Ongaro 2014, sec. 6.4]
        Majority "majority" => "Raft: a majority checks",
        /// A majority promises not to elect another leader for some time, so the Raft leader
        /// answers reads from its memory. It counts that time in timer ticks, which stop during a
        /// pause. [Ongaro 2014, sec. 6.4.1]
        Leader "leader" => "Raft: the leader uses a lease",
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
        /// The check that stops a former holder from acting. A fencing token is the number of a
        /// lease, and the storage rejects a token lower than one that it has seen.
        "check" checks: Choice(Validator) = Validator::Holder, label "fencing";
        /// The clock on which the lock holder measures its lease. A clock that keeps running during
        /// a pause prevents stale reads, but not late writes.
        "clock" clock: Choice(HolderClock) = HolderClock::Ticks, label "holder's clock",
            when ("check", "holder|storage");
        /// The longest time for which the holder buffers a write after checking its lease. A pause
        /// in this interval makes the write late. [Kleppmann 2016]
        "buffer" buffer: Duration = 0, in 0..=ms(500), link secs(60), interval ms(1), label "write buffer delay",
            when ("check", "holder|storage");
        /// The holder sends a buffered write again after each write buffer delay, until the storage
        /// answers it.
        "resend" resends: Switch = false, label "resend buffered writes", when ("check", "holder|storage"), advanced;
        /// The time for which the lock service grants the lock to no other replica. Chubby uses 12
        /// s and Kubernetes 15 s. With a majority check, it is the longest time for which a
        /// leader's heartbeat is trusted.
        "lease" lease: Duration = secs(1), in ms(200)..=secs(20), link secs(600), log,
            label "lease duration";
        /// The time for which replica A is paused, as by a long garbage collection. The pause
        /// begins at 0.8 s. With 0, no pause is scheduled.
        "pause" pause: Duration = 0, in 0..=ms(2500), link secs(600), label "pause of A", fault;
        /// The approximate interval between the holder's renewals. Kubernetes uses 2 s. With a
        /// majority check, it is the leader's heartbeat interval.
        "renew" renewal: Duration = ms(200), in ms(50)..=secs(10), link secs(300), log,
            label "renewal interval";
        /// The clock drift that the holder allows for by giving up the lock early. [Ongaro 2014,
        /// sec. 6.4.1]
        "rho" assumed: Share = percent(1), in 0..=percent(40), link percent(90),
            label "assumed drift of the clocks", when ("check", "holder|storage|leader");
        /// The actual error of the clock rates. The replicas' clocks run slow, and the lock
        /// service's clock runs fast. With a Raft leader lease, A's clock runs slow and the others
        /// run fast.
        "drift" drift: Share = 0, in 0..=percent(40), link percent(90), label "actual drift of the clocks", fault;
        /// The longest time for which a follower waits for the leader before it starts an election.
        /// With 0, it follows the lease duration. A follower never starts an election before its
        /// promise has expired.
        "detect" detector: Duration = 0, in 0..=secs(20), link secs(600),
            label "election timeout (0 follows the lease)", when ("check", "majority|leader");
        /// The number of replicas that serve clients. Two more servers are the lock service and the
        /// storage. Raft needs neither.
        "n" replicas: Count("replicas") = 3, in 2..=7, link 20, label "replicas";
        /// The network.
        network: Group(Network) { "dup", hide; };
        /// The faults.
        faults: Group(Faults) { "part" = 0; };
        /// The clients and their workload.
        clients: Group(Clients) { "keys", hide; "timeout", advanced; };
        /// The length of the run.
        "len" length: Duration = secs(6), in secs(1)..=secs(60), link secs(600), log,
            label "run length", group "Run";
        /// The seed of all random choices.
        "seed" seed: Seed = 7, label "seed", group "Run", advanced;
        /// The rule that chooses the replica to which each client sends its requests. A list such as `A.B.A` names each client's replica, and sets the number of clients.
        "homes" homes: ChoiceOrServers(Homes) = Homes::Turns, label "replica of each client", group "Run", advanced;
        /// With manual elections, a Raft replica's election timer expires only when you fire it.
        "elections" elections: Choice(Elections) = Elections::Automatic, label "start of elections", when ("check", "majority|leader"), group "Run", advanced;
    }
}

impl Params {
    /// Returns the id of the storage, which follows the replicas and the lock service.
    pub fn storage(&self) -> NodeId {
        NodeId(self.replicas as u8 + 1)
    }

    /// Returns the number of servers: the replicas and, under a lock, its service and the storage.
    pub fn servers(&self) -> u64 {
        self.replicas + if self.is_raft() { 0 } else { 2 }
    }

    /// Returns true if the replicas elect a leader and need no lock service.
    pub fn is_raft(&self) -> bool {
        matches!(self.checks, Validator::Majority | Validator::Leader)
    }

    /// Adjusts the parameters that limit each other, and returns the warnings.
    pub fn normalize(&mut self) -> Vec<Warning> {
        let mut warnings = self.limit_renewal();
        warnings.extend(homes::normalize(&mut self.homes, &mut self.clients, self.replicas));
        warnings
    }

    /// Limits the renewal interval to half the lease, so that one delay does not lose the lease.
    fn limit_renewal(&mut self) -> Vec<Warning> {
        let longest = self.lease / 2;
        if self.renewal <= longest {
            return Vec::new();
        }
        let message = tr!(
            "A lease of {lease} s could expire before it is renewed every {renewal} s. The renewal \
             interval is now {longest} s.",
            lease = self.lease,
            renewal = self.renewal,
        );
        self.renewal = longest;
        vec![Warning::adjustment("renew", message)]
    }
}

/// Clients connect only to replicas.
impl NetworkModel for Params {
    fn latency(&self) -> Time {
        self.network.latency
    }

    fn homes(&self) -> Vec<NodeId> {
        homes::place(self.homes, self.clients.count, self.replicas)
    }

    fn elections(&self) -> Elections {
        self.elections
    }

    fn network(&self, servers: usize, clients: usize) -> sim::Network {
        self.network.network(servers, clients)
    }
}
