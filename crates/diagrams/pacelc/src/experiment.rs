//! One test run of a store, and the observations that its history yields.
//!
//! The run has a healthy period, a partition and a recovery. The partition puts the leader on the
//! minority side, because only then can a store with a leader lose writes. Its two *halves* are
//! measured separately: the first includes the failover, and the second is the steady state.
//!
//! A store with an in-sync replica set has one more test, the *staged* test. In the first half, the
//! minority loses its links to all servers but the controller, so the set shrinks to its minimum
//! size. In the second half, the minority is cut off from the controller too.

use super::followed::{is_read, latency};
use super::params::Settings;
use super::{defaults, diagram};
use diagram_kit::batch::AuxiliaryRun;
use machine::command::Request;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Key, Outcome};
use sim::{Input, Intervention};
use store_kit::cluster::param_groups::{Pace, Partition};
use store_kit::cluster::{
    ClientOperation, Cluster, HistoryAnalysis, ObservableStore, Record, RecordWriter,
};
use store_kit::geography::Sites;
use store_kit::setups::{self, ProductStore, Setup};

/// A test run. Its key is true if the partition comes in two stages.
pub type TestRun = AuxiliaryRun<bool, Cluster<ProductStore>, RecordWriter<ProductStore>>;

/// The number of test runs of each store with a plain partition. Each run has its own seed.
pub const RUNS: usize = 4;

/// The highest request rate of a client in a test run, in requests per second.
const RATE_MAX: u64 = 20;

/// The schedule of the test runs. It is the same for all stores, and longer for a product.
pub struct Experiment {
    /// The workload, the delays, the stores' settings and the first seed. All other settings have
    /// their default values.
    pub settings: Settings,
    sites: Sites,
    /// The replicas on the minority side of the partition.
    minority: NodeSet,
    /// The start of the partition.
    start: Time,
    /// The length of each half of the partition. An election fits into the first half.
    pub half: Time,
    /// In the staged test, the controller that the minority can still reach during the first half.
    /// It is `None` for a plain partition.
    staged_controller: Option<NodeId>,
}

/// The shares of a set of requests that had each bad outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Shares {
    /// The share of requests that were refused or timed out.
    pub failed: f64,
    /// The share of requests that returned a stale value.
    pub stale: f64,
    /// The share of requests that were acknowledged writes and were lost.
    pub lost: f64,
}

impl Shares {
    /// Returns the mean of each share, or `None` for an empty list.
    pub fn mean(all: &[Self]) -> Option<Self> {
        let mean = |field: fn(&Self) -> f64| all.iter().map(field).sum::<f64>() / all.len() as f64;
        (!all.is_empty()).then(|| Self {
            failed: mean(|shares| shares.failed),
            stale: mean(|shares| shares.stale),
            lost: mean(|shares| shares.lost),
        })
    }
}

/// The consistency of a part of a history. A later variant is worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Consistency {
    /// The history is linearizable, and no read returned siblings (several conflicting values).
    Linearizable,
    /// The checker exhausted its budget.
    Unknown,
    /// The history is not linearizable, or a read returned siblings.
    Violated,
}

/// The observations of one client.
#[derive(Clone, Debug)]
pub struct ClientResult {
    /// True if the client is on the minority side.
    pub in_minority: bool,
    /// The client's mean latency before the partition, in seconds.
    pub latency: Option<f64>,
    /// The outcomes of its requests in the first and in the second half of the partition.
    pub halves: Option<[Shares; 2]>,
}

/// The observations of one test run.
#[derive(Clone, Debug)]
pub struct Observation {
    /// The results of each client.
    pub clients: Vec<ClientResult>,
    /// The latencies of the requests that succeeded before the partition.
    pub latencies: Vec<Time>,
    /// The number of reads among those requests.
    pub reads: usize,
    /// The number of those reads that took more than two round trips to the nearest replica.
    pub remote_reads: usize,
    /// The consistency of the history before the partition.
    pub before: Consistency,
    /// The consistency of the whole history.
    pub overall: Consistency,
    /// True if both sides of the partition acknowledged writes to the same key.
    pub diverged: bool,
    /// The number of acknowledged writes that were lost because of the partition.
    pub lost: usize,
}

impl Experiment {
    /// Creates the experiment for the workload and the regions of a figure.
    pub fn new(shown: &Settings, sites: &Sites) -> Self {
        let mut settings =
            Settings { clients: shown.clients.clone(), seed: shown.seed, ..Settings::default() };
        (settings.spread, settings.jitter) = (shown.spread, shown.jitter);
        (settings.in_sync, settings.uncertainty) = (shown.in_sync.clone(), shown.uncertainty);
        (settings.homes, settings.product) = (shown.homes, shown.product.clone());
        settings.network.scale = shown.network.scale;
        settings.clients.pace = Pace::Closed;
        settings.clients.rate = settings.clients.rate.min(params::rate(RATE_MAX));
        settings.faults.partition = Partition::None;
        let servers = sites.servers.len();
        let minority = around_leader(sites, NodeSet::first(servers), (servers - 1) / 2);
        let half = (setups::heartbeat(sites) * 20).max(Time::s(2));
        let half = half + settings.profile().as_ref().map_or(Time::ZERO, defaults::adaptation_time);
        let start = settings.client_start_time(sites) + half;
        let mut sites = sites.without_loss();
        sites.elections = settings.elections;
        Self { settings, sites, minority, start, half, staged_controller: None }
    }

    /// Returns the test in two stages, if `store` has an in-sync replica set that can shrink. Every
    /// server has a busy client, so that the shrunken set receives writes. Kafka's own model has no
    /// lease, so a plain partition already decides its class.
    fn staged(&self, store: Setup) -> Option<Self> {
        let (mut settings, mut sites) =
            (Settings { store, ..self.settings.clone() }, self.sites.clone());
        let ProductStore::IsrLog(log) = settings.server(&sites) else {
            return None;
        };
        // The minority is the smallest permitted in-sync set, but leaves out at least one replica.
        let size = usize::from(log.min_in_sync).min(log.replicas().len().saturating_sub(1));
        let minority = around_leader(&sites, log.replicas(), size);
        (sites.clients, sites.own_client_index) = (sites.servers.clone(), 0);
        settings.clients = Settings::default().clients;
        settings.clients.count = sites.servers.len() as u64;
        settings.clients.timeout = self.settings.clients.timeout;
        // A replica leaves the in-sync set only after it has lagged for `max_lag`.
        let half = self.half + log.max_lag;
        let staged_controller = Some(log.controller);
        (size > 0 && !settings.has_product()).then_some(Self {
            settings,
            sites,
            minority,
            start: self.start,
            half,
            staged_controller,
        })
    }

    fn is_staged(&self) -> bool {
        self.staged_controller.is_some()
    }

    fn heal_time(&self) -> Time {
        self.start + self.half * 2
    }

    fn in_minority(&self, client: NodeId) -> bool {
        self.minority.contains(self.sites.home(client.index() - self.sites.servers.len()))
    }

    fn clients(&self) -> impl Iterator<Item = NodeId> {
        let servers = self.sites.servers.len();
        (servers..servers + self.sites.clients.len()).map(|client| NodeId(client as u8))
    }

    /// Returns the test runs of `store`. The first [`RUNS`] have a plain partition.
    pub fn runs(&self, store: Setup) -> Vec<TestRun> {
        let plain = (0..RUNS as u64).map(|index| self.run(store, index));
        plain.chain(self.staged(store).map(|staged| staged.run(store, 0))).collect()
    }

    /// Returns the interventions that start the partition, in time order.
    fn partition_inputs(&self) -> Vec<Input> {
        let partition = Intervention::Partition(vec![self.minority]);
        let Some(controller) = self.staged_controller else {
            let mut inputs = vec![Input { at: self.start, intervention: partition }];
            // One write reaches the minority before any replica can detect the partition.
            if let Some(node) = self.clients().find(|client| self.in_minority(*client)) {
                let write = Intervention::Command { node, code: Request::write(0).code() };
                inputs.push(Input { at: self.start + Time::ms(1), intervention: write });
            }
            return inputs;
        };
        let others = NodeSet::first(self.sites.servers.len()).minus(self.minority);
        let others = others.without(controller);
        let links = self.minority.iter().flat_map(|a| others.iter().map(move |b| (a, b)));
        let first_stage =
            links.map(|(a, b)| Input { at: self.start, intervention: Intervention::CutLink(a, b) });
        first_stage.chain([Input { at: self.start + self.half, intervention: partition }]).collect()
    }

    fn run(&self, store: Setup, index: u64) -> TestRun {
        let seed = machine::stable_hash(&(self.settings.seed, index));
        let settings = Settings { store, seed, ..self.settings.clone() };
        let config = diagram::cluster_config(&settings, &self.sites);
        let recovery_time = setups::heartbeat(&self.sites) * 8
            + settings.profile().map_or(Time::ZERO, |it| it.recovery);
        let end = self.heal_time() + recovery_time;
        let mut setup = config.trial((), end).setup;
        if !self.minority.is_empty() {
            setup.inputs.extend(self.partition_inputs());
            setup.inputs.push(Input { at: self.heal_time(), intervention: Intervention::Heal });
        }
        let record = RecordWriter::new(config.server, NodeSet::first(self.sites.servers.len()));
        AuxiliaryRun { key: self.is_staged(), setup, end, record }
    }

    /// Checks the history of a finished test run of `store`.
    pub fn observe(&self, store: Setup, run: &TestRun) -> Observation {
        let is_staged = run.key;
        self.staged(store).filter(|_| is_staged).as_ref().unwrap_or(self).check(run)
    }

    fn check(&self, run: &TestRun) -> Observation {
        let record = &run.record.record;
        let mut analysis = HistoryAnalysis::new(self.sites.servers.len() as u32);
        while analysis.work(record, true) {}
        let ops = analysis.operations();
        let consistency = |until: Time| {
            let has_siblings =
                |op: &ClientOperation| matches!(op.ended_by(until), Some(Outcome::Read(_, 2..)));
            if analysis.violation_at(until).is_some() || ops.iter().any(has_siblings) {
                Consistency::Violated
            } else if analysis.limit().is_some() {
                Consistency::Unknown
            } else {
                Consistency::Linearizable
            }
        };
        let diverged_keys = self.diverged_keys(ops);
        let discards = run.setup.machine.server.design().discards_concurrent_writes;
        // Last-writer-wins also discards writes without a partition. Only a conflict between the
        // two sides counts here, and such a conflict is resolved after the heal.
        let since = if discards { self.heal_time() } else { self.start };
        let is_lost = |op: &ClientOperation| {
            let can_count = !discards || diverged_keys.contains(&op.op.key());
            can_count && self.lost_since(record, op, since)
        };
        let healthy = || ops.iter().filter(|op| op.answered_by(self.start));
        let reads = || healthy().filter(|op| is_read(op));
        Observation {
            clients: self
                .clients()
                .map(|client| self.client_result(client, ops, &is_lost))
                .collect(),
            latencies: healthy().map(latency).collect(),
            reads: reads().count(),
            remote_reads: reads().filter(|op| self.is_remote(op)).count(),
            before: consistency(self.start),
            overall: consistency(Time::MAX),
            diverged: !diverged_keys.is_empty(),
            lost: ops.iter().filter(|op| is_lost(op)).count(),
        }
    }

    fn is_remote(&self, op: &ClientOperation) -> bool {
        let client = op.id.client.index() - self.sites.servers.len();
        latency(op) > self.sites.client_round_trip(client, self.sites.home(client)) * 2
    }

    /// Returns true if `op` is a write from before the heal that was lost at `since` or later.
    fn lost_since(&self, record: &Record, op: &ClientOperation, since: Time) -> bool {
        op.invoked < self.heal_time()
            && record.lost_writes.iter().any(|&(at, id, _)| id == op.id && at >= since)
    }

    /// Returns the keys for which both sides acknowledged a write during the partition.
    fn diverged_keys(&self, ops: &[ClientOperation]) -> Vec<Key> {
        // During the first of two stages, the sides can still reach each other.
        let separated = if self.is_staged() { self.start + self.half } else { self.start };
        let written = |key: Key, in_minority: bool| {
            ops.iter().any(|op| {
                op.op.key() == key
                    && op.invoked >= separated
                    && op.ended_by(self.heal_time()) == Some(Outcome::Written)
                    && self.in_minority(op.id.client) == in_minority
            })
        };
        let keys = 0..self.settings.clients.keys as Key;
        keys.filter(|&key| written(key, true) && written(key, false)).collect()
    }

    fn client_result(
        &self,
        client: NodeId,
        ops: &[ClientOperation],
        is_lost: &dyn Fn(&ClientOperation) -> bool,
    ) -> ClientResult {
        let own = || ops.iter().filter(|op| op.id.client == client);
        // Each share of a single request is 0 or 1, so the mean over many requests is their share.
        let outcome = |op: &ClientOperation| Shares {
            failed: f64::from(!op.answered_by(self.heal_time())),
            stale: f64::from(op.answered_by(self.heal_time()) && op.stale.is_some()),
            lost: f64::from(is_lost(op)),
        };
        let shares = |from: Time, until: Time| {
            let within = own().filter(|op| (from..until).contains(&op.invoked));
            // Fewer than three replicas have no minority, so their test has no partition.
            let within = within.filter(|_| !self.minority.is_empty());
            Shares::mean(&within.map(outcome).collect::<Vec<_>>())
        };
        let middle = self.start + self.half;
        // A request succeeds only if it ends before the heal, so the last requests are left out.
        let cutoff = self.heal_time() - setups::heartbeat(&self.sites) * 5;
        let (first, second) = (shares(self.start, middle), shares(middle, cutoff));
        let healthy = own().filter(|op| op.answered_by(self.start));
        let latencies: Vec<f64> = healthy.map(|op| latency(op).as_s_f64()).collect();
        ClientResult {
            in_minority: self.in_minority(client),
            latency: consistency::analysis::statistics::mean(&latencies),
            // A half without requests takes the shares of the other half.
            halves: first.or(second).zip(second.or(first)).map(<[Shares; 2]>::from),
        }
    }
}

/// Returns the leader and the servers of `candidates` that are nearest to it, `count` in all.
fn around_leader(sites: &Sites, candidates: NodeSet, count: usize) -> NodeSet {
    let leader = NodeId(sites.leader as u8);
    let mut nearest: Vec<_> = candidates.iter().collect();
    machine::sort_by_key(&mut nearest, |&server| {
        (server != leader, sites.round_trip(leader, server), server)
    });
    nearest.into_iter().take(count).collect()
}
