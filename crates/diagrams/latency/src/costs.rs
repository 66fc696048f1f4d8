//! Measures the latency of each consistency level in an auxiliary run, computes its closed-form
//! prediction, and checks that the run kept the level's guarantee.
//!
//! A *strategy* is one way of reading or writing. Its *auxiliary run* is a run without faults that
//! is not shown. That run is computed either in slices by [`Costs::work`], or whole as a work item,
//! whose result travels as plain numbers. In both cases, [`measure`] reduces the run's history to a
//! few integers, and [`cost`] turns them into a [`Cost`].

use super::curve::ROWS;
use super::diagram::{self, Latency, Store};
use super::params::{AckPolicy, ConsistencyLevel, Params, Settings, WritePath};
use super::transactions::{self, PairHistory};
use consistency::analysis::statistics::percentile;
use consistency::history::session::{Guarantee, OrderConstraint, SessionChecker, Verdict};
use consistency::{Budget, Op, OpStatus, Register, RegisterOp, Witness};
use diagram_kit::batch::Batch;
use diagram_kit::item_results::{ItemResult, take_round_robin};
use figure::metric::us;
use figure::work_items::WorkItems;
use figure::{Metric, VerdictStatus};
use i18n::tr;
use machine::{Ratio, Time};
use params::Parameters;
use protocols::store::client::System;
use protocols::store::txn::Transactions;
use store_kit::cluster::param_groups::{Clients, Faults, Pace, Partition};
use store_kit::cluster::{ClusterConfig, ClusterDiagram, HistoryRecorder, Trial};
use store_kit::geography::Sites;
use store_kit::setups;

/// A way of reading or writing whose latency is measured.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Strategy {
    /// A read at a consistency level.
    Read(ConsistencyLevel),
    /// A write through a leader.
    Write(AckPolicy),
    /// A write to [`ConsistencyLevel::Register`], which has no leader.
    WriteRegister,
    /// A write to [`ConsistencyLevel::EPaxos`], which has no leader.
    WriteEPaxos,
    /// A write that the client's own replica acknowledges.
    WriteLocal,
    /// A transaction that reads or writes two keys in two shards.
    Transaction {
        /// True if the transaction writes.
        writes: bool,
    },
}

impl Strategy {
    /// Returns all strategies: the reads in the order of their menu, then writes, then transactions.
    pub fn all() -> impl Iterator<Item = Self> {
        let reads = ConsistencyLevel::ALL.iter().map(|level| Self::Read(*level));
        let writes = AckPolicy::ALL.iter().map(|ack| Self::Write(*ack));
        let transactions = [false, true].map(|writes| Self::Transaction { writes });
        reads
            .chain(writes)
            .chain([Self::WriteRegister, Self::WriteEPaxos, Self::WriteLocal])
            .chain(transactions)
    }

    /// Returns the strategy whose run measures this one. That is usually the strategy itself, but
    /// quorum writes and write transactions share the run of the corresponding reads.
    fn measured_with(self) -> Self {
        match self {
            Self::WriteRegister => Self::Read(ConsistencyLevel::Register),
            Self::WriteEPaxos => Self::Read(ConsistencyLevel::EPaxos),
            Self::Transaction { .. } => Self::Transaction { writes: false },
            _ => self,
        }
    }

    /// Returns the stable id of the strategy's metric and of its `way:` target.
    pub fn id(self) -> &'static str {
        match self {
            Self::Read(level) => level.id(),
            Self::Write(acknowledge) => acknowledge.id(),
            Self::WriteRegister => "abd-write",
            Self::WriteEPaxos => "epaxos-write",
            Self::WriteLocal => "local-write",
            Self::Transaction { writes: false } => "txn-read",
            Self::Transaction { writes: true } => "txn-write",
        }
    }

    /// Returns the query that selects the strategy. The main run cannot use transactions.
    pub fn query(self, shown: &Settings) -> Option<String> {
        match self {
            Self::Read(level) => Some(format!("level={}", level.id())),
            // An acknowledgement policy applies only to a store with a leader.
            Self::Write(acknowledge) => {
                let level =
                    if shown.has_leader() { shown.level } else { ConsistencyLevel::ReadIndex };
                Some(format!("ack={}&level={}", acknowledge.id(), level.id()))
            }
            Self::WriteRegister | Self::WriteEPaxos => self.measured_with().query(shown),
            Self::WriteLocal => {
                let local = Settings { writes: WritePath::Local, ..shown.clone() };
                let level = local.lazy_level().map_or(ConsistencyLevel::Eventual, |_| shown.level);
                Some(format!("writes=local&level={}", level.id()))
            }
            Self::Transaction { .. } => None,
        }
    }

    /// Returns the display name.
    pub fn label(self) -> &'static str {
        match self {
            Self::Read(level) => level.label(),
            Self::Write(acknowledge) => acknowledge.label(),
            Self::WriteRegister => tr!("leaderless quorum write"),
            Self::WriteEPaxos => tr!("EPaxos write"),
            Self::WriteLocal => tr!("local write"),
            Self::Transaction { writes: false } => tr!("strictly serializable read"),
            Self::Transaction { writes: true } => tr!("strictly serializable write"),
        }
    }

    /// Returns true if the strategy writes.
    pub fn writes(self) -> bool {
        !matches!(self, Self::Read(_) | Self::Transaction { writes: false })
    }

    /// Returns the settings of the strategy's auxiliary run.
    fn settings(self, settings: &Settings) -> Settings {
        let (mut level, mut acknowledge) = (ConsistencyLevel::Eventual, settings.acknowledge);
        let mut writes = settings.writes;
        match self {
            Self::Read(read_level) => level = read_level,
            Self::Write(policy) => (acknowledge, writes) = (policy, WritePath::Raft),
            Self::WriteLocal => writes = WritePath::Local,
            // The quorum writes have no run of their own, and transactions ignore these settings.
            Self::WriteRegister | Self::WriteEPaxos | Self::Transaction { .. } => {}
        }
        Settings { level, writes, acknowledge, ..settings.clone() }
    }

    /// Returns a client's latency according to the closed form.
    pub fn predicted_latency(self, settings: &Settings, sites: &Sites, client: usize) -> Time {
        let latencies = match self {
            Self::Transaction { .. } => {
                transactions::predicted_latency(sites, settings.uncertainty, client)
            }
            _ => {
                diagram::predicted_latency(&self.measured_with().settings(settings), sites, client)
            }
        };
        if self.writes() { latencies.write } else { latencies.read }
    }
}

/// The latency of one strategy, and the result of checking its guarantee.
#[derive(Clone, Debug, PartialEq)]
pub struct Cost {
    /// The strategy.
    pub strategy: Strategy,
    /// The 50th and 99th percentiles of the latency at the user's client.
    pub own: Option<(Time, Time)>,
    /// The lowest and the highest median latency among all clients.
    pub median_range: Option<(Time, Time)>,
    /// The closed-form prediction for the user's client.
    pub predicted: Time,
    /// The same prediction for messages that travel at the speed of light in fibre, if the
    /// locations of all regions are known.
    pub at_light_speed: Option<Time>,
    /// The result of checking the guarantee, and a description of the check.
    pub check: (VerdictStatus, String),
}

/// The measurements of all strategies, which are computed incrementally. A work item is the run of
/// one strategy, and has that strategy's index in [`Strategy::all`].
#[derive(Default)]
pub struct Costs {
    /// The parameters of the auxiliary runs. Those that affect only the main run have their
    /// defaults.
    params: Params,
    /// The hash of `params`, or `None` before the first update. Each work item's result carries
    /// this stamp, so that results for outdated parameters can be ignored.
    stamp: Option<u64>,
    /// The index and the run of the item in progress.
    job: Option<(usize, Job)>,
    /// The position at which [`take_round_robin`] continues to hand out pending items.
    round_robin_position: usize,
    rows: Vec<Cost>,
}

/// An auxiliary run in progress.
enum Job {
    Store(Box<Batch<Strategy, System<Store>, HistoryRecorder>>),
    Transactions(Box<Batch<Strategy, Transactions, PairHistory>>),
}

/// The number of operations in an auxiliary run.
const OPERATIONS: u64 = 2_000;
/// The mean pause between a response and the client's next operation in an auxiliary run.
const PAUSE: Time = Time::ms(10);
/// The number of values that [`measure`] returns.
const VALUES_PER_STRATEGY: usize = 6;

impl Job {
    fn new(strategy: Strategy, params: &Params) -> Self {
        if let Strategy::Transaction { .. } = strategy {
            // A transaction consists of two operations.
            let run = transactions::trial(strategy, params, OPERATIONS as usize / 2, PAUSE);
            return Self::Transactions(Box::new(Batch::new([run])));
        }
        Self::Store(Box::new(Batch::new([trial(strategy, params)])))
    }

    /// Simulates at most `events` events. Returns the measured values if the run has ended.
    fn work(&mut self, params: &Params, events: u32) -> Option<Vec<u64>> {
        let (run_strategy, history) = match self {
            Self::Store(batch) => batch.work(events).map(|run| (run.key, run.record))?,
            Self::Transactions(batch) => {
                batch.work(events).map(|run| (run.key, run.record.recorder))?
            }
        };
        let measured = Strategy::all().filter(|it| it.measured_with() == run_strategy);
        Some(measured.flat_map(|strategy| measure(params, strategy, &history)).collect())
    }
}

impl Costs {
    /// Adopts the current parameters, and discards the results if they no longer apply.
    pub fn update(&mut self, params: &Params) -> &mut Self {
        // The settings that affect only the main run are reset, so changing them keeps the results.
        let mut params = params.clone();
        let Settings { level, faults, clients, length, sla, .. } = Settings::default();
        params.values = Settings { level, faults, clients, length, sla, ..params.values };
        params.values.network.loss = Ratio::ZERO;
        params.texts.set_conditions(&params.values.network);
        if self.stamp.is_none() || self.params != params {
            self.stamp = Some(machine::stable_hash(&params.to_pairs()));
            self.job = None;
            self.params = params;
            self.rows.clear();
        }
        self
    }

    /// Simulates at most `events` events, and returns true if work remains.
    pub fn work(&mut self, events: u32) -> bool {
        let Some(&item) = self.pending().first() else { return false };
        if self.job.as_ref().is_none_or(|(running_item, _)| *running_item != item) {
            self.job = self.start(item).map(|job| (item, job));
        }
        if let Some(values) = self.job.as_mut().and_then(|(_, job)| job.work(&self.params, events))
        {
            self.job = None;
            self.add(item, &values);
        }
        !self.pending().is_empty()
    }

    /// Returns the items whose strategy has a run of its own and no result yet. Those of the main
    /// picture come first.
    fn pending(&self) -> Vec<usize> {
        let is_pending = |strategy: Strategy| {
            strategy.measured_with() == strategy && self.of(strategy).is_none()
        };
        let (first, rest): (Vec<_>, Vec<_>) = Strategy::all()
            .enumerate()
            .filter(|(_, strategy)| is_pending(*strategy))
            .partition(|(_, strategy)| ROWS.iter().any(|row| Strategy::Read(row[0]) == *strategy));
        first.into_iter().chain(rest).map(|(item, _)| item).collect()
    }

    fn start(&self, item: usize) -> Option<Job> {
        Strategy::all().nth(item).map(|strategy| Job::new(strategy, &self.params))
    }

    /// Stores the cost of each strategy that an item's run has measured.
    fn add(&mut self, item: usize, values: &[u64]) {
        let run_strategy = Strategy::all().nth(item);
        let strategies =
            Strategy::all().filter(|strategy| Some(strategy.measured_with()) == run_strategy);
        for (strategy, values) in strategies.zip(values.as_chunks::<VALUES_PER_STRATEGY>().0) {
            self.rows.push(cost(&self.params, strategy, *values));
        }
    }

    /// Returns the median latency of each strategy at the reader's client. The newest metrics come
    /// last, because their order is part of the public interface.
    pub fn metrics(&self) -> impl Iterator<Item = Metric> {
        const LAST: [Strategy; 4] = [
            Strategy::Read(ConsistencyLevel::EPaxos),
            Strategy::WriteEPaxos,
            Strategy::Read(ConsistencyLevel::Sequential),
            Strategy::WriteLocal,
        ];
        Strategy::all().filter(|strategy| !LAST.contains(strategy)).chain(LAST).map(|strategy| {
            let p50 = self.of(strategy).and_then(|cost| cost.own).map(|(p50, _)| us(p50));
            let note = if strategy.writes() { tr!("median write") } else { tr!("median read") };
            Metric::ms(strategy.id(), strategy.label(), p50).decimals(1).note(note).auxiliary()
        })
    }

    /// Returns a strategy's measurement, if its run has finished.
    pub fn of(&self, strategy: Strategy) -> Option<&Cost> {
        self.rows.iter().find(|row| row.strategy == strategy)
    }
}

impl WorkItems for Costs {
    fn next_pending(&mut self, count: usize) -> Vec<usize> {
        take_round_robin(self.pending(), &mut self.round_robin_position, count)
    }

    fn run(&mut self, items: &[usize]) -> Vec<f32> {
        let mut results = Vec::new();
        for &item in items {
            let values = self.start(item).and_then(|mut job| job.work(&self.params, u32::MAX));
            if let (Some(values), Some(stamp)) = (values, self.stamp) {
                ItemResult { item, stamp, values }.encode(&mut results);
            }
        }
        results
    }

    fn add_results(&mut self, mut results: &[f32]) {
        while let Some(ItemResult { item, stamp, values }) = ItemResult::decode(&mut results) {
            if Some(stamp) == self.stamp && self.pending().contains(&item) {
                self.add(item, &values);
            }
        }
    }
}

/// Returns a strategy's run, which has no faults and is long enough for [`OPERATIONS`].
fn trial(strategy: Strategy, params: &Params) -> Trial<Strategy, Store> {
    let settings = strategy.settings(&params.values);
    let sites = params.texts.sites();
    let client_count = sites.clients.len() as u64;
    // A cycle is one operation and the pause after it. Half of the operations are reads.
    let cycles = (0..sites.clients.len()).map(|client| {
        let latencies = diagram::predicted_latency(&settings, sites, client);
        (latencies.read + latencies.write) / 2 + PAUSE
    });
    let mean_cycle = cycles.fold(Time::ZERO, |sum, cycle| sum + cycle) / client_count;
    let begin = setups::client_start_time(sites);
    // The search for a cycle is slow, so the sequential level has a shorter history.
    let is_sequential = settings.level == ConsistencyLevel::Sequential;
    let operations = if is_sequential { OPERATIONS / 5 } else { OPERATIONS };
    let end = begin + mean_cycle * (operations / client_count);
    let clients = Clients {
        // One request per pause, in thousandths of a request per second.
        rate: 1_000_000_000 / PAUSE.as_us(),
        reads: Ratio::percent(50),
        count: client_count,
        // Without a leader, a conflict adds a round trip. With many keys, conflicts are rare.
        keys: if settings.level.has_leader() { 2 } else { 64 },
        pace: Pace::Closed,
        timeout: Time::s(60),
        ..settings.clients
    };
    let faults = Faults { partition: Partition::None, ..settings.faults };
    let config = ClusterConfig {
        server: diagram::store(&settings, sites),
        faults: &faults,
        clients: &clients,
        length: end,
        ..Latency::config(params)
    };
    config.trial(strategy, end)
}

/// Encodes a strategy's results for [`cost`]: four latencies, the status of the guarantee and the
/// number of operations. A latency is in microseconds plus one, or 0 if unknown.
fn measure(
    params: &Params,
    strategy: Strategy,
    recorder: &HistoryRecorder,
) -> [u64; VALUES_PER_STRATEGY] {
    let sites = params.texts.sites();
    let servers = sites.servers.len();
    let latencies = |client: usize| {
        let process = (servers + client) as u32;
        let is_write = |op: &Op<RegisterOp>| matches!(op.data, RegisterOp::Write(_));
        recorder.latencies(|op| op.process == process && is_write(op) == strategy.writes())
    };
    let median = |times: &[Time]| percentile(times, Ratio::percent(50));
    let medians = || (0..sites.clients.len()).filter_map(|client| median(&latencies(client)));
    let own = latencies(sites.own_client_index);
    let times =
        [median(&own), percentile(&own, Ratio::percent(99)), medians().min(), medians().max()];
    let [p50, p99, lowest, highest] = times.map(|time| time.map_or(0, |time| time.as_us() + 1));
    let status =
        check_guarantee(strategy, &strategy.measured_with().settings(&params.values), recorder);
    [p50, p99, lowest, highest, status as u64, recorder.history.ops().len() as u64]
}

/// Combines the values from [`measure`] with the closed forms.
fn cost(params: &Params, strategy: Strategy, values: [u64; VALUES_PER_STRATEGY]) -> Cost {
    const HOLDS: u64 = VerdictStatus::Holds as u64;
    const VIOLATED: u64 = VerdictStatus::Violated as u64;

    let sites = params.texts.sites();
    let [p50, p99, lowest, highest, status_code, operations] = values;
    let decode_time = |encoded: u64| encoded.checked_sub(1).map(Time::us);
    let property = checked_property(strategy, &strategy.measured_with().settings(&params.values));
    let status = match status_code {
        HOLDS => VerdictStatus::Holds,
        VIOLATED => VerdictStatus::Violated,
        _ => VerdictStatus::Unknown,
    };
    let description = match (property, status) {
        (None, _) => tr!("This level guarantees nothing about a single read.").to_owned(),
        (Some(property), VerdictStatus::Holds) => tr!("{property}: holds for the only operation."
            | "{property}: holds for all {count} operations." % operations),
        (Some(property), VerdictStatus::Violated) => tr!("{property}: violated in this run."),
        (Some(property), _) => tr!("{property}: the checker exhausted its budget."),
    };
    Cost {
        strategy,
        own: decode_time(p50).zip(decode_time(p99)),
        median_range: decode_time(lowest).zip(decode_time(highest)),
        predicted: strategy.predicted_latency(&params.values, sites, sites.own_client_index),
        at_light_speed: sites.at_light_speed().map(|light| {
            strategy.predicted_latency(&params.values, &light, sites.own_client_index)
        }),
        check: (status, description),
    }
}

/// Returns the level's session guarantee, if it has one that a history can violate.
pub fn guarantee(settings: &Settings) -> Option<Guarantee> {
    Some(match settings.level {
        ConsistencyLevel::MonotonicReads => Guarantee::MonotonicReads,
        ConsistencyLevel::ReadYourWrites => Guarantee::ReadYourWrites,
        ConsistencyLevel::Prefix => Guarantee::ConsistentPrefix,
        ConsistencyLevel::Causal | ConsistencyLevel::Sequential => Guarantee::Causal,
        ConsistencyLevel::Snapshot => Guarantee::Snapshot(diagram::SNAPSHOT_OPERATIONS.into()),
        ConsistencyLevel::Bounded => Guarantee::StaleFor(settings.age),
        ConsistencyLevel::Eventual
        | ConsistencyLevel::Primary
        | ConsistencyLevel::Lease
        | ConsistencyLevel::ReadIndex
        | ConsistencyLevel::Log
        | ConsistencyLevel::Register
        | ConsistencyLevel::EPaxos => return None,
    })
}

/// Returns operations that fit no single order, if the level promises one. Sequential consistency
/// needs this check in addition to that of its [`guarantee`].
pub fn order_violation(settings: &Settings, ops: &[Op<RegisterOp>]) -> Option<Witness> {
    (settings.level == ConsistencyLevel::Sequential)
        .then(|| SessionChecker::new(ops).find_cycle(OrderConstraint::Sessions))?
}

/// Returns the name of the property that is checked for a strategy, if there is one.
fn checked_property(strategy: Strategy, settings: &Settings) -> Option<&'static str> {
    match strategy {
        Strategy::Write(_) | Strategy::WriteLocal => Some(tr!("every write acknowledged")),
        Strategy::Transaction { .. } => Some(tr!("strictly serializable")),
        _ if settings.level.is_linearizable() => Some(tr!("linearizable")),
        _ => guarantee(settings).map(|_| settings.level.label()),
    }
}

/// Checks the history of a strategy's run against the strategy's guarantee.
pub fn check_guarantee(
    strategy: Strategy,
    settings: &Settings,
    recorder: &HistoryRecorder,
) -> VerdictStatus {
    let ops = recorder.history.ops();
    if let Strategy::Write(_) | Strategy::WriteLocal = strategy {
        let failed = ops.iter().any(|op| matches!(op.end, OpStatus::Failed | OpStatus::Unknown));
        return if failed { VerdictStatus::Violated } else { VerdictStatus::Holds };
    }
    if order_violation(settings, ops).is_some() {
        return VerdictStatus::Violated;
    }
    if let Some(guarantee) = guarantee(settings) {
        return match SessionChecker::new(ops).check(guarantee) {
            Verdict::Holds => VerdictStatus::Holds,
            Verdict::Violated(_) => VerdictStatus::Violated,
            Verdict::Unknown(_) => VerdictStatus::Unknown,
        };
    }
    if checked_property(strategy, settings).is_none() {
        return VerdictStatus::Unknown;
    }
    // A transaction's pair of keys is recorded as one register, so this check also covers strict
    // serializability.
    match consistency::check_linearizability(
        Register::default(),
        recorder.history.clone(),
        Budget::default(),
    ) {
        consistency::Verdict::Linearizable { .. } => VerdictStatus::Holds,
        consistency::Verdict::NotLinearizable { .. } => VerdictStatus::Violated,
        consistency::Verdict::Unknown { .. } => VerdictStatus::Unknown,
    }
}
