//! Measures the latency of each consistency level in an auxiliary run, computes its closed-form
//! prediction, and checks that the run kept the level's guarantee.

use super::diagram::{self, Store};
use super::params::{AckPolicy, ConsistencyLevel, Params, Settings};
use super::transactions::{self, PairHistory};
use crate::kit::batch::Batch;
use crate::kit::cluster::param_groups::{Clients, Faults, Pace, Partition};
use crate::kit::cluster::{ClusterConfig, HistoryRecorder, Trial};
use crate::kit::geography::Sites;
use crate::kit::setups;
use check::analysis::statistics::percentile;
use check::history::session::{Guarantee, SessionChecker, Verdict};
use check::{Budget, Op, OpStatus, Register, RegisterOp};
use figure::metric::us;
use figure::{Metric, VerdictStatus};
use machine::{Ratio, Time};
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
    /// All of them: the levels in the order of what they promise, then writes, then transactions.
    pub fn all() -> impl Iterator<Item = Self> {
        let reads = ConsistencyLevel::ALL.iter().map(|level| Self::Read(*level));
        let writes = AckPolicy::ALL.iter().map(|ack| Self::Write(*ack));
        let transactions = [false, true].map(|writes| Self::Transaction { writes });
        reads.chain(writes).chain([Self::WriteRegister, Self::WriteEPaxos]).chain(transactions)
    }

    /// The one in whose run it is measured.
    fn run(self) -> Self {
        match self {
            Self::WriteRegister => Self::Read(ConsistencyLevel::Register),
            Self::WriteEPaxos => Self::Read(ConsistencyLevel::EPaxos),
            Self::Transaction { .. } => Self::Transaction { writes: false },
            _ => self,
        }
    }

    /// Its stable id: of what was measured, and behind `way:` of what is pointed at.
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

    /// The query that has the store run like this; none of transactions, which only run beside it.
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

    /// What it is called.
    pub fn label(self) -> &'static str {
        match self {
            Self::Read(level) => level.label(),
            Self::Write(acknowledge) => acknowledge.label(),
            Self::WriteRegister => "a majority, without leader",
            Self::WriteEPaxos => "EPaxos has executed it",
            Self::Transaction { writes: false } => "strictly serializable read",
            Self::Transaction { writes: true } => "strictly serializable write",
        }
    }

    /// Whether it writes.
    pub fn writes(self) -> bool {
        !matches!(self, Self::Read(_) | Self::Transaction { writes: false })
    }

    /// Whether the run shown is like this.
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

    /// The settings of its run.
    fn settings(self, settings: &Settings) -> Settings {
        let (mut level, mut acknowledge) = (ConsistencyLevel::Eventual, settings.acknowledge);
        match self {
            Self::Read(of) => level = of,
            Self::Write(when) => acknowledge = when,
            Self::WriteRegister | Self::WriteEPaxos | Self::Transaction { .. } => {}
        }
        Settings { level, acknowledge, ..settings.clone() }
    }

    /// How long a client waits by the closed form.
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

/// The measurements of all strategies, which are computed incrementally.
#[derive(Default)]
pub struct Costs {
    /// The settings and regions of the measurements, with the selected level normalized.
    of: Option<(Settings, Sites)>,
    stores: Option<Batch<Strategy, System<Store>, HistoryRecorder>>,
    transactions: Option<Batch<Strategy, Transactions, PairHistory>>,
    rows: Vec<Cost>,
}

/// Operations in a run beside the one shown.
const OPERATIONS: u64 = 2_000;
/// The mean pause between an answer and the client's next operation there.
const PAUSE: Time = Time::ms(10);

impl Costs {
    /// Measures on; true while there is more to do.
    pub fn work(&mut self, params: &Params, events: u32) -> bool {
        let of = (
            Strategy::Read(ConsistencyLevel::Eventual).settings(&params.set),
            params.told.sites().clone(),
        );
        if self.of.as_ref() != Some(&of) {
            *self = Self { of: Some(of), ..Self::default() };
        }
        let runs = || Strategy::all().filter(|way| way.run() == *way);
        let stores = self
            .stores
            .get_or_insert_with(|| Batch::new(runs().filter_map(|way| trial(way, params))));
        if stores.remaining() > 0 {
            let ended = stores.work(events);
            ended.into_iter().for_each(|ended| self.add(params, ended.key, &ended.record));
            return true;
        }
        let transactions = self.transactions.get_or_insert_with(|| {
            // Each is two operations.
            let key = Strategy::Transaction { writes: false };
            Batch::new([transactions::trial(key, params, OPERATIONS as usize / 2, PAUSE)])
        });
        let (ended, left) = (transactions.work(events), transactions.remaining() > 0);
        ended.into_iter().for_each(|ended| self.add(params, ended.key, &ended.record.heard));
        left
    }

    fn add(&mut self, params: &Params, run: Strategy, heard: &HistoryRecorder) {
        let ways = Strategy::all().filter(|way| way.run() == run);
        self.rows.extend(ways.map(|way| cost(params, way, heard)));
    }

    /// Returns the median latency of each strategy at the reader's client. The metrics of EPaxos
    /// come last, because the order of CSV columns is part of the public interface.
    pub fn readout(&self) -> impl Iterator<Item = Metric> {
        const LAST: [Strategy; 2] =
            [Strategy::Read(ConsistencyLevel::EPaxos), Strategy::WriteEPaxos];
        Strategy::all().filter(|way| !LAST.contains(way)).chain(LAST).map(|way| {
            let half = self.of(way).and_then(|cost| cost.own).map(|(half, _)| us(half));
            let note = if way.writes() { "write, p50" } else { "read, p50" };
            Metric::ms(way.id(), way.label(), half).decimals(1).note(note).auxiliary()
        })
    }

    /// What was measured of one way.
    pub fn of(&self, way: Strategy) -> Option<&Cost> {
        self.rows.iter().find(|row| row.way == way)
    }
}

/// A run of a way, without faults, long enough for [`OPERATIONS`]; none of transactions.
fn trial(way: Strategy, params: &Params) -> Option<Trial<Strategy, Store>> {
    if let Strategy::Transaction { .. } = way {
        return None;
    }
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
    Some(design.trial(way, end))
}

fn cost(params: &Params, way: Strategy, heard: &HistoryRecorder) -> Cost {
    let sites = params.told.sites();
    let servers = sites.servers.len();
    let waits = |client: usize| {
        let client = (servers + client) as u32;
        heard.latencies(|op| op.process == client && is_write(op) == way.writes())
    };
    let median = |times: &[Time]| percentile(times, Ratio::percent(50));
    let all = || (0..sites.clients.len()).filter_map(|client| median(&waits(client)));
    let own = waits(sites.from);
    Cost {
        way,
        own: median(&own).zip(percentile(&own, Ratio::percent(99))),
        others: all().min().zip(all().max()),
        form: way.expected(&params.set, sites, sites.from),
        floor: sites.at_light_speed().map(|light| way.expected(&params.set, &light, sites.from)),
        kept: kept(way, &way.run().settings(&params.set), heard),
    }
}

fn is_write(op: &Op<RegisterOp>) -> bool {
    matches!(op.what, RegisterOp::Write(_))
}

/// What a level promises of each session, if that can be judged by its operations.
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

/// Whether a run kept what its way promises.
pub fn kept(
    way: Strategy,
    settings: &Settings,
    heard: &HistoryRecorder,
) -> (VerdictStatus, String) {
    let all = heard.history.ops();
    let operations = all.len();
    let judged = |holds: Option<bool>, what: &str| match holds {
        Some(true) => (
            VerdictStatus::Holds,
            format!("{what}: none of {operations} operations contradicts it."),
        ),
        Some(false) => (VerdictStatus::Violated, format!("{what}: broken in this run.")),
        None => (VerdictStatus::Unknown, format!("{what}: the search gave up.")),
    };
    let what = match way {
        Strategy::Write(_) => {
            let failed =
                all.iter().any(|op| matches!(op.end, OpStatus::Failed | OpStatus::Unknown));
            return judged(Some(!failed), "every write acknowledged");
        }
        Strategy::Transaction { .. } => "strictly serializable",
        Strategy::Read(_) | Strategy::WriteRegister | Strategy::WriteEPaxos => "linearizable",
    };
    if let Some(guarantee) = guarantee(settings) {
        let holds = match SessionChecker::new(all).check(guarantee) {
            Verdict::Holds => Some(true),
            Verdict::Violated(_) => Some(false),
            Verdict::Unknown(_) => None,
        };
        return judged(holds, settings.level.label());
    }
    if matches!(way, Strategy::Read(level) if !level.is_linearizable()) {
        return (VerdictStatus::Unknown, "It promises nothing of a single read.".to_owned());
    }
    let verdict =
        check::check_linearizability(Register::default(), heard.history.clone(), Budget::default());
    let holds = match verdict {
        check::Verdict::Linearizable { .. } => Some(true),
        check::Verdict::NotLinearizable { .. } => Some(false),
        check::Verdict::Unknown { .. } => None,
    };
    judged(holds, what)
}
