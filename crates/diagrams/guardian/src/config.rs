//! Builds the store of each mechanism, with that mechanism enabled or disabled.

use super::params::{Guard, Params};
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::byzantine::pbft::Pbft;
use protocols::byzantine::{ByzantineStrategy, ByzantineSystem};
use protocols::one_of;
use protocols::quorum::QuorumSystem;
use protocols::store::consensus_server::ConsensusServer;
use protocols::store::lazy::{self, LazyReplication};
use protocols::store::lock::Lock;
use protocols::store::raft::{Mechanism, Raft};
use protocols::store::register::{Abd, WriteBack};
use sim::Clock;
use store_kit::cluster::param_groups::{Clients, Elections, Pace};
use store_kit::cluster::{ClusterConfig, NetworkModel, homes};

one_of! {
    /// A store that runs any of the five protocols that the mechanisms belong to.
    pub enum Store: Server {
        Raft(Raft),
        Lock(Lock),
        Abd(Abd),
        Lazy(LazyReplication),
        Pbft(ConsensusServer<ByzantineSystem<Pbft>>),
    }
    with store_kit::forward_observable_store, store_kit::forward_sketched_store
}

/// The clock drift in the runs with leases.
const ACTUAL_DRIFT: Ratio = Ratio::percent(20);
/// The bound on the drift that the lease holders wrongly assume.
const ASSUMED_DRIFT: Ratio = Ratio::percent(1);

/// The clock error in the runs with timestamps. The replicas know this bound.
const CLOCK_ERROR: Time = Time::ms(40);
/// The time after which a value is deleted, in the runs that test tombstones.
const VALUE_LIFETIME: Time = Time::ms(500);

/// The workload for PBFT, whose replicas have their inputs from the start and need no clients.
static NO_CLIENTS: Clients = Clients {
    rate: 1,
    reads: Ratio::ONE,
    count: 0,
    keys: 1,
    pace: Pace::Rate,
    timeout: Time::s(1),
    tries: 1,
    values: store_kit::cluster::param_groups::Values::PerClient,
};

/// Returns the configuration of a run that is shown, whose servers report their evidence.
pub fn shown_config(params: &Params) -> ClusterConfig<'_, Store> {
    let mut config = cluster_config(params);
    match &mut config.server {
        Store::Raft(raft) => raft.reports_evidence = true,
        Store::Lock(lock) => lock.reports_evidence = true,
        Store::Abd(abd) => abd.reports_evidence = true,
        Store::Lazy(lazy) => lazy.reported = lazy_mechanism(params.guard),
        // The log of messages has the votes.
        Store::Pbft(_) => {}
    }
    config
}

fn lazy_mechanism(guard: Guard) -> Option<lazy::Mechanism> {
    match guard {
        Guard::Dependencies => Some(lazy::Mechanism::Dependencies),
        Guard::CommitWait => Some(lazy::Mechanism::CommitWait),
        Guard::Tombstones => Some(lazy::Mechanism::Tombstones),
        _ => None,
    }
}

/// Returns the configuration of a run.
pub fn cluster_config(params: &Params) -> ClusterConfig<'_, Store> {
    let (server, begin, clocks) = server(params);
    // Fencing adds a lock service and a storage node.
    let service_nodes = if params.guard == Guard::Fencing { 2 } else { 0 };
    ClusterConfig {
        server,
        servers: params.replicas + service_nodes,
        network: params,
        faults: &params.faults,
        clients: if params.guard == Guard::Pbft { &NO_CLIENTS } else { &params.clients },
        clocks,
        begin,
        has_initial_write: false,
        length: params.length,
        seed: params.seed,
    }
}

/// Connects clients only to replicas, never to the lock service or the storage node.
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

/// Returns the store, the time at which its clients start, and the clocks of its servers.
fn server(params: &Params) -> (Store, Time, Vec<Clock>) {
    let (n, on) = (params.replicas as u8, params.on);
    let raft = |mechanism| {
        let election = params.network.election_timeout(params.election);
        let mut raft = Raft {
            election: election..=election * 2,
            heartbeat: election / 3,
            // One entry per message lets an old entry reach a majority before the new leader's
            // first entry does.
            batch: 1,
            disabled: (!on).then_some(mechanism),
            ..Raft::new(n)
        };
        if mechanism == Mechanism::StoredSession {
            // A short log makes even a short run take snapshots.
            raft.log_kept = 2;
        }
        if mechanism == Mechanism::CommitBeforeChange {
            raft = raft.with_administration(0);
        }
        (Store::Raft(raft), election * 3, Vec::new())
    };
    let register = |abd| (Store::Abd(abd), Time::ZERO, Vec::new());
    let lazy = |ttl| {
        let lazy = LazyReplication {
            ttl,
            joint_merge: params.joint_merge,
            disabled: lazy_mechanism(params.guard).filter(|_| !on),
            ..LazyReplication::new(n)
        };
        let clock = |offset_us| Clock { offset_us, uncertainty: CLOCK_ERROR, ..Clock::default() };
        let error = CLOCK_ERROR.as_us().cast_signed();
        // The first replica's clock is ahead, and the others are behind.
        let clocks = (0..n).map(|index| clock(if index == 0 { error } else { -error }));
        (Store::Lazy(lazy), Time::ZERO, clocks.collect())
    };
    match params.guard {
        Guard::Majority => raft(Mechanism::Majority),
        Guard::Vote => raft(Mechanism::StoredVote),
        Guard::Flush => raft(Mechanism::StoredEntry),
        Guard::OwnTerm => raft(Mechanism::OwnTerm),
        Guard::UpToDate => raft(Mechanism::UpToDate),
        Guard::ReadIndex => raft(Mechanism::ReadIndex),
        Guard::Session => raft(Mechanism::Session),
        Guard::StoredSession => raft(Mechanism::StoredSession),
        Guard::Membership => raft(Mechanism::CommitBeforeChange),
        Guard::Pbft => (Store::Pbft(ConsensusServer(pbft(params))), Time::ZERO, Vec::new()),
        Guard::Fencing => {
            let (lease, renewal) = (Time::s(1), Time::ms(200));
            let lock = Lock { lease, renewal, drift: ASSUMED_DRIFT, fencing: on, ..Lock::new(n) };
            let drift = ACTUAL_DRIFT.as_ppm().cast_signed();
            let clock = |rate_ppm| Clock { rate_ppm, ..Clock::default() };
            // The lease holders' clocks are slow, and the lock service's clock is fast.
            let mut clocks = vec![clock(-drift); n.into()];
            clocks.push(clock(drift));
            (Store::Lock(lock), params.network.latency * 8, clocks)
        }
        Guard::Dependencies | Guard::CommitWait => lazy(None),
        Guard::Tombstones => lazy(Some(VALUE_LIFETIME)),
        Guard::WriteBack => {
            let write_back = if on { WriteBack::UnlessStored } else { WriteBack::Never };
            register(Abd { write_back, ..Abd::new(n) })
        }
        Guard::Masking => {
            let quorums = if on { QuorumSystem::masking(n, 1) } else { QuorumSystem::majority(n) };
            register(Abd {
                reads: quorums.clone(),
                writes: quorums,
                byzantine: byzantine(params),
                tolerates: on.into(),
                adaptive_forgery: params.adaptive_forgery,
                ..Abd::new(n)
            })
        }
    }
}

/// Builds PBFT with its Byzantine replicas.
fn pbft(params: &Params) -> ByzantineSystem<Pbft> {
    let timeout = params.network.election_timeout(params.election);
    let mut machine = Pbft::new(vec![1; params.replicas as usize], timeout);
    if !params.on {
        machine.quorum = params.quorum as usize;
    }
    ByzantineSystem {
        machine,
        byzantine: byzantine(params),
        strategy: ByzantineStrategy::Equivocation,
    }
}

/// Returns the Byzantine replicas. In PBFT, they are the first leader and then the last replicas,
/// so that honest replicas receive both proposals.
pub fn byzantine(params: &Params) -> NodeSet {
    let n = params.replicas;
    // Rank 0 is the first replica, rank 1 the last, rank 2 the last but one, and so on.
    let ranks = match params.guard {
        Guard::Pbft => 0..params.byzantine_count,
        Guard::Masking => 1..2,
        _ => 0..0,
    };
    ranks.map(|rank| NodeId(((n - rank) % n) as u8)).collect()
}
