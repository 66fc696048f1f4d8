//! Measures the latency of each consistency level in an auxiliary run, computes its closed-form
//! prediction, and checks that the run kept the level's guarantee.

use super::diagram::{self, Store};
use super::params::{AckPolicy, ConsistencyLevel, Params, Settings};
use super::transactions::{self, PairHistory};
use crate::kit::batch::Batch;
use crate::kit::cluster::param_groups::{Clients, Faults, Pace, Partition};
use crate::kit::cluster::{ClusterConfig, HistoryRecorder, Trial};
use crate::kit::geography::Sites;
use crate::kit::item_results::{ItemResult, take_turns};
use crate::kit::setups;
use check::analysis::statistics::percentile;
use check::history::session::{Guarantee, SessionChecker, Verdict};
use check::{Budget, Op, OpStatus, Register, RegisterOp};
use figure::metric::us;
use figure::work_items::WorkItems;
use figure::{Metric, VerdictStatus};
use machine::{Ratio, Time};
use params::Parameters;
use protocols::store::client::System;
use protocols::store::txn::Transactions;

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
    /// A transaction that reads or writes two keys in two shards.
    Transaction {
        /// True if the transaction writes.
        writes: bool,
    },
}

impl Strategy {
    /// Returns all strategies: the reads from weak to strong, then writes, then transactions.
    pub fn all() -> impl Iterator<Item = Self> {
        let reads = ConsistencyLevel::ALL.iter().map(|level| Self::Read(*level));
        let writes = AckPolicy::ALL.iter().map(|ack| Self::Write(*ack));
        let transactions = [false, true].map(|writes| Self::Transaction { writes });
        reads.chain(writes).chain([Self::WriteRegister, Self::WriteEPaxos]).chain(transactions)
    }

    /// Returns the strategy whose run also measures this one.
    fn run(self) -> Self {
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
            Self::Transaction { writes: false } => "txn-read",
            Self::Transaction { writes: true } => "txn-write",
        }
    }

    /// Returns the query that selects the strategy. The main run cannot use transactions.
    pub fn query(self, shown: &Settings) -> Option<String> {
        match self {
            Self::Read(level) => Some(format!("level={}", level.id())),
            Self::Write(acknowledge) => {
                let level = if shown.level.has_leader() {
                    shown.level
                } else {
                    ConsistencyLevel::ReadIndex
                };
                Some(format!("ack={}&level={}", acknowledge.id(), level.id()))
            }
            Self::WriteRegister | Self::WriteEPaxos => self.run().query(shown),
            Self::Transaction { .. } => None,
        }
    }

    /// Returns the display name.
    pub fn label(self) -> &'static str {
        match self {
            Self::Read(level) => level.label(),
            Self::Write(acknowledge) => acknowledge.label(),
            Self::WriteRegister => "leaderless quorum write",
            Self::WriteEPaxos => "EPaxos write",
            Self::Transaction { writes: false } => "strictly serializable read",
            Self::Transaction { writes: true } => "strictly serializable write",
        }
    }

    /// Returns true if the strategy writes.
    pub fn writes(self) -> bool {
        !matches!(self, Self::Read(_) | Self::Transaction { writes: false })
    }

    /// Returns true if a run with these settings uses the strategy.
    pub fn is_of(self, settings: &Settings) -> bool {
        match self {
            Self::Read(level) => settings.level == level,
            Self::Write(acknowledge) => {
                settings.acknowledge == acknowledge && settings.level.has_leader()
            }
            Self::WriteRegister | Self::WriteEPaxos => self.run().is_of(settings),
            Self::Transaction { .. } => false,
        }
    }

    /// Returns the settings of the strategy's auxiliary run.
    fn settings(self, settings: &Settings) -> Settings {
        let (mut level, mut acknowledge) = (ConsistencyLevel::Eventual, settings.acknowledge);
        match self {
            Self::Read(of) => level = of,
            Self::Write(when) => acknowledge = when,
            Self::WriteRegister | Self::WriteEPaxos | Self::Transaction { .. } => {}
        }
        Settings { level, acknowledge, ..settings.clone() }
    }

    /// Returns a client's latency according to the closed form.
    pub fn expected(self, set: &Settings, sites: &Sites, client: usize) -> Time {
        let waits = match self {
            Self::Transaction { .. } => transactions::expected(sites, set.uncertainty, client),
            _ => diagram::expected(&self.run().settings(set), sites, client),
        };
        if self.writes() { waits.write } else { waits.read }
    }
}

/// The latency of one strategy, and the result of checking its guarantee.
#[derive(Clone, Debug, PartialEq)]
pub struct Cost {
    /// The strategy.
    pub way: Strategy,
    /// The 50th and 99th percentiles of the latency at the user's client.
    pub own: Option<(Time, Time)>,
    /// The lowest and the highest median latency among all clients.
    pub others: Option<(Time, Time)>,
    /// The closed-form prediction for the user's client.
    pub form: Time,
    /// The same prediction for messages that travel at the speed of light in fibre, if the
    /// locations of all regions are known.
    pub floor: Option<Time>,
    /// The result of checking the guarantee, and a description of the check.
    pub kept: (VerdictStatus, String),
}

/// The measurements of all strategies, which are computed incrementally. A work item is the run of
/// one strategy, and has that strategy's index in [`Strategy::all`].
#[derive(Default)]
pub struct Costs {
    /// The parameters of the auxiliary runs. Those that affect only the main run have their
    /// defaults.
    params: Params,
    /// The hash of `params`, once they have been set.
    stamp: Option<u64>,
    /// The item in progress.
    job: Option<(usize, Job)>,
    turn: usize,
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
const VALUES: usize = 6;

impl Job {
    fn new(way: Strategy, params: &Params) -> Self {
        if let Strategy::Transaction { .. } = way {
            // A transaction consists of two operations.
            let run = transactions::trial(way, params, OPERATIONS as usize / 2, PAUSE);
            return Self::Transactions(Box::new(Batch::new([run])));
        }
        Self::Store(Box::new(Batch::new([trial(way, params)])))
    }

    /// Simulates at most `events` events. Returns the measured values if the run has ended.
    fn work(&mut self, params: &Params, events: u32) -> Option<Vec<u64>> {
        let (run, history) = match self {
            Self::Store(batch) => batch.work(events).map(|it| (it.key, it.record))?,
            Self::Transactions(batch) => batch.work(events).map(|it| (it.key, it.record.heard))?,
        };
        let mut values = Vec::new();
        for way in Strategy::all().filter(|way| way.run() == run) {
            values.extend(measure(params, way, &history));
        }
        Some(values)
    }
}

impl Costs {
    /// Adopts the current parameters, and discards the results if they no longer apply.
    pub fn update(&mut self, params: &Params) -> &mut Self {
        let (mut params, defaults) = (params.clone(), Settings::default());
        let Settings { level, faults, clients, length, .. } = defaults;
        params.set = Settings { level, faults, clients, length, ..params.set };
        params.set.network.loss = Ratio::ZERO;
        params.told.set_conditions(&params.set.network);
        if self.stamp.is_none() || self.params != params {
            (self.stamp, self.job) = (Some(machine::stable_hash(&params.to_pairs())), None);
            self.params = params;
            self.rows.clear();
        }
        self
    }

    /// Simulates at most `events` events, and returns true if work remains.
    pub fn work(&mut self, events: u32) -> bool {
        let Some(&item) = self.pending().first() else { return false };
        if self.job.as_ref().is_none_or(|job| job.0 != item) {
            self.job = self.start(item).map(|job| (item, job));
        }
        if let Some(values) = self.job.as_mut().and_then(|job| job.1.work(&self.params, events)) {
            self.job = None;
            self.add(item, &values);
        }
        !self.pending().is_empty()
    }

    fn pending(&self) -> Vec<usize> {
        let is_pending = |way: Strategy| way.run() == way && self.of(way).is_none();
        Strategy::all().enumerate().filter(|it| is_pending(it.1)).map(|it| it.0).collect()
    }

    fn start(&self, item: usize) -> Option<Job> {
        Strategy::all().nth(item).map(|way| Job::new(way, &self.params))
    }

    fn add(&mut self, item: usize, values: &[u64]) {
        let run = Strategy::all().nth(item);
        let ways = Strategy::all().filter(|way| Some(way.run()) == run);
        for (way, values) in ways.zip(values.chunks_exact(VALUES)) {
            self.rows.push(cost(&self.params, way, values));
        }
    }

    /// Returns the median latency of each strategy at the reader's client. The metrics of EPaxos
    /// come last, because the order of CSV columns is part of the public interface.
    pub fn readout(&self) -> impl Iterator<Item = Metric> {
        const LAST: [Strategy; 2] =
            [Strategy::Read(ConsistencyLevel::EPaxos), Strategy::WriteEPaxos];
        Strategy::all().filter(|way| !LAST.contains(way)).chain(LAST).map(|way| {
            let half = self.of(way).and_then(|cost| cost.own).map(|(half, _)| us(half));
            let note = if way.writes() { "median write" } else { "median read" };
            Metric::ms(way.id(), way.label(), half).decimals(1).note(note).auxiliary()
        })
    }

    /// Returns a strategy's measurement, if its run has finished.
    pub fn of(&self, way: Strategy) -> Option<&Cost> {
        self.rows.iter().find(|row| row.way == way)
    }
}

impl WorkItems for Costs {
    fn next_pending(&mut self, count: usize) -> Vec<usize> {
        take_turns(self.pending(), &mut self.turn, count)
    }

    fn run(&mut self, units: &[usize]) -> Vec<f32> {
        let mut results = Vec::new();
        for &item in units {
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
fn trial(way: Strategy, params: &Params) -> Trial<Strategy, Store> {
    let settings = way.settings(&params.set);
    let sites = params.told.sites();
    let count = sites.clients.len() as u64;
    let waits = (0..sites.clients.len()).map(|client| {
        let waits = diagram::expected(&settings, sites, client);
        (waits.read + waits.write) / 2 + PAUSE
    });
    let each = waits.fold(Time::ZERO, |sum, wait| sum + wait) / count;
    let begin = setups::client_start_time(sites);
    let end = begin + each * (OPERATIONS / count);
    let clients = Clients {
        rate: 1_000_000_000 / PAUSE.as_us(),
        reads: Ratio::percent(50),
        count,
        // Without a leader, a conflict adds a round trip. With many keys, conflicts are rare.
        keys: if settings.level.has_leader() { 2 } else { 64 },
        pace: Pace::Closed,
        timeout: Time::s(60),
        ..settings.clients
    };
    let faults = Faults { partition: Partition::None, ..settings.faults };
    let design = ClusterConfig {
        server: diagram::store(&settings, sites),
        servers: sites.servers.len() as u64,
        network: sites,
        faults: &faults,
        clients: &clients,
        clocks: Vec::new(),
        begin,
        length: end,
        seed: settings.seed,
    };
    design.trial(way, end)
}

/// Returns the values that [`cost`] reads. A time is in microseconds plus one, or 0 if unknown.
fn measure(params: &Params, way: Strategy, heard: &HistoryRecorder) -> [u64; VALUES] {
    let sites = params.told.sites();
    let servers = sites.servers.len();
    let waits = |client: usize| {
        let client = (servers + client) as u32;
        heard.latencies(|op| op.process == client && is_write(op) == way.writes())
    };
    let median = |times: &[Time]| percentile(times, Ratio::percent(50));
    let all = || (0..sites.clients.len()).filter_map(|client| median(&waits(client)));
    let own = waits(sites.from);
    let times = [median(&own), percentile(&own, Ratio::percent(99)), all().min(), all().max()];
    let [half, slow, near, far] = times.map(|time| time.map_or(0, |time| time.as_us() + 1));
    let status = check_guarantee(way, &way.run().settings(&params.set), heard);
    [half, slow, near, far, status as u64, heard.history.ops().len() as u64]
}

/// Combines the values from [`measure`] with the closed forms.
fn cost(params: &Params, way: Strategy, values: &[u64]) -> Cost {
    let sites = params.told.sites();
    let time = |index: usize| values[index].checked_sub(1).map(Time::us);
    let claim = claim(way, &way.run().settings(&params.set));
    let (status, outcome) = match values[4] {
        0 => (VerdictStatus::Holds, format!("holds for all {} operations", values[5])),
        1 => (VerdictStatus::Violated, "violated in this run".to_owned()),
        _ => (VerdictStatus::Unknown, "the checker exhausted its budget".to_owned()),
    };
    let no_claim = || "This level guarantees nothing about a single read.".to_owned();
    Cost {
        way,
        own: time(0).zip(time(1)),
        others: time(2).zip(time(3)),
        form: way.expected(&params.set, sites, sites.from),
        floor: sites.at_light_speed().map(|light| way.expected(&params.set, &light, sites.from)),
        kept: (status, claim.map_or_else(no_claim, |claim| format!("{claim}: {outcome}."))),
    }
}

fn is_write(op: &Op<RegisterOp>) -> bool {
    matches!(op.what, RegisterOp::Write(_))
}

/// Returns the level's session guarantee, if it has one that a history can violate.
pub fn guarantee(settings: &Settings) -> Option<Guarantee> {
    Some(match settings.level {
        ConsistencyLevel::MonotonicReads => Guarantee::MonotonicReads,
        ConsistencyLevel::ReadYourWrites => Guarantee::ReadYourWrites,
        ConsistencyLevel::Prefix => Guarantee::ConsistentPrefix,
        ConsistencyLevel::Causal => Guarantee::Causal,
        ConsistencyLevel::Snapshot => Guarantee::Snapshot(diagram::TRANSACTION.into()),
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

/// Returns the name of the property that is checked for a strategy, if there is one.
fn claim(way: Strategy, settings: &Settings) -> Option<&'static str> {
    match way {
        Strategy::Write(_) => Some("every write acknowledged"),
        Strategy::Transaction { .. } => Some("strictly serializable"),
        _ if settings.level.is_linearizable() => Some("linearizable"),
        _ => guarantee(settings).map(|_| settings.level.label()),
    }
}

/// Checks the history of a strategy's run against the strategy's guarantee.
pub fn check_guarantee(
    way: Strategy,
    settings: &Settings,
    heard: &HistoryRecorder,
) -> VerdictStatus {
    let all = heard.history.ops();
    if let Strategy::Write(_) = way {
        let failed = all.iter().any(|op| matches!(op.end, OpStatus::Failed | OpStatus::Unknown));
        return if failed { VerdictStatus::Violated } else { VerdictStatus::Holds };
    }
    if let Some(guarantee) = guarantee(settings) {
        return match SessionChecker::new(all).check(guarantee) {
            Verdict::Holds => VerdictStatus::Holds,
            Verdict::Violated(_) => VerdictStatus::Violated,
            Verdict::Unknown(_) => VerdictStatus::Unknown,
        };
    }
    if claim(way, settings).is_none() {
        return VerdictStatus::Unknown;
    }
    match check::check_linearizability(
        Register::default(),
        heard.history.clone(),
        Budget::default(),
    ) {
        check::Verdict::Linearizable { .. } => VerdictStatus::Holds,
        check::Verdict::NotLinearizable { .. } => VerdictStatus::Violated,
        check::Verdict::Unknown { .. } => VerdictStatus::Unknown,
    }
}
