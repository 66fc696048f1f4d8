//! Runs every store under the same workload and partition, and derives its PACELC class from the
//! results.

use super::diagram;
use super::params::{Params, Settings};
use crate::kit::batch::Batch;
use crate::kit::cluster::HistoryRecorder;
use crate::kit::cluster::param_groups::Pace;
use crate::kit::geography::Sites;
use crate::kit::setups::{AnyStore, Setup};
use check::analysis::statistics::percentile;
use check::history::staleness::staleness;
use check::{Budget, Op, OpStatus, Register, RegisterOp};
use figure::VerdictStatus;
use machine::{NodeId, Ratio, Time};
use protocols::store::client::System;

/// The behaviour of one store in an auxiliary run.
#[derive(Clone, Debug, PartialEq)]
pub struct Measurement {
    /// The store configuration.
    pub store: Setup,
    /// The median, 99th percentile and mean of the latency outside the partition.
    pub waits: Option<[Time; 3]>,
    /// True if the median read took more than twice a round trip within a region.
    pub waits_for_others: bool,
    /// The outcomes of the requests made during the partition, on the larger and on the smaller
    /// side.
    pub sides: [Tally; 2],
    /// True if most writes on the smaller side failed.
    pub refuses: bool,
    /// The result of checking the history for linearizability.
    pub linearizable: VerdictStatus,
}

/// The outcomes of a set of requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// The number of requests that were refused or timed out.
    pub failed: u32,
    /// The number of successful requests.
    pub answered: u32,
    /// The number of successful requests that returned a stale value.
    pub stale: u32,
}

impl Tally {
    fn plus(self, other: Self) -> Self {
        let [failed, answered, stale] =
            [self.failed + other.failed, self.answered + other.answered, self.stale + other.stale];
        Self { failed, answered, stale }
    }

    /// The shares that failed and that were stale.
    pub fn shares(self) -> (f64, f64) {
        let all = f64::from((self.failed + self.answered).max(1));
        (f64::from(self.failed) / all, f64::from(self.stale) / all)
    }
}

/// What judging one history may take.
const BUDGET: Budget = Budget { steps: 1_000_000, bytes: 16 << 20 };

/// A PACELC class, which is a leaf of the decision tree. The first flag is true if the store
/// refuses writes during a partition (PC). The second is true if it waits for other replicas
/// otherwise (EC).
pub type PacelcClass = (bool, bool);

/// The leaves, from left to right.
pub const LEAVES: [PacelcClass; 4] = [(true, true), (true, false), (false, true), (false, false)];

/// What a leaf is called. [Abadi 2012]
pub fn name(leaf: PacelcClass) -> &'static str {
    match leaf {
        (true, true) => "PC/EC",
        (true, false) => "PC/EL",
        (false, true) => "PA/EC",
        (false, false) => "PA/EL",
    }
}

impl Measurement {
    /// The leaf that it hangs on.
    pub fn leaf(&self) -> PacelcClass {
        (self.refuses, self.waits_for_others)
    }

    /// What it costs a year, in dollars, by the reader's prices: what waiting loses of the revenue, and
    /// what refused requests and wrong answers cost during partitions.
    pub fn cost(&self, set: &Settings) -> f64 {
        let mean = self.waits.map_or(0.0, |[_, _, mean]| mean.as_s_f64());
        let waiting = set.revenue as f64 * 1_000.0 * set.slow.as_f64() * mean / 0.1;
        let both = self.sides[0].plus(self.sides[1]);
        let (failed, stale) = both.shares();
        let requests = set.load as f64 * set.cuts as f64 * set.cut.as_s_f64();
        let prices = [set.refusal, set.wrong].map(|price| price as f64 / 1_000.0);
        waiting + requests * (failed * prices[0] + stale * prices[1])
    }
}

/// The measurements of all stores, which are computed incrementally.
#[derive(Default)]
pub struct Measurements {
    /// The settings and regions of the measurements, with the selected store and prices normalized.
    of: Option<(Settings, Sites)>,
    batch: Option<Batch<Setup, System<AnyStore>, HistoryRecorder>>,
    /// The finished measurements, in the order of [`Setup::ALL`].
    pub found: Vec<Measurement>,
}

impl Measurements {
    /// Measures on; true while there is more to do.
    pub fn work(&mut self, params: &Params, events: u32) -> bool {
        let same = Settings { store: Setup::Log, ..params.set.clone() }.without_prices();
        let of = (same, params.told.sites().clone());
        if self.of.as_ref() != Some(&of) {
            *self = Self { of: Some(of), ..Self::default() };
        }
        let trial = |store: &Setup| {
            let mut set = Settings { store: *store, ..params.set.clone() };
            set.clients.pace = Pace::Closed;
            diagram::design(&set, params.told.sites()).trial(*store, set.length)
        };
        let batch = self.batch.get_or_insert_with(|| Batch::new(Setup::ALL.iter().map(trial)));
        if let Some(ended) = batch.work(events) {
            self.found.push(found(params, ended.key, &ended.record));
        }
        batch.remaining() > 0
    }

    /// What was found of a store.
    pub fn of(&self, store: Setup) -> Option<&Measurement> {
        self.found.iter().find(|found| found.store == store)
    }
}

impl Settings {
    /// The same run at no price: prices change what is shown, and nothing that is measured.
    pub fn without_prices(self) -> Self {
        let Self { revenue, slow, refusal, wrong, load, cuts, cut, .. } = Self::default();
        Self { revenue, slow, refusal, wrong, load, cuts, cut, ..self }
    }
}

fn found(params: &Params, store: Setup, heard: &HistoryRecorder) -> Measurement {
    let (set, sites) = (&params.set, params.told.sites());
    let servers = sites.servers.len();
    let cut = (set.faults.cut_at, set.faults.cut_at + set.faults.cut_for);
    let whole = |op: &Op<RegisterOp>| {
        op.ended.is_some_and(|ended| ended < cut.0) || op.invoked > cut.1 + set.clients.timeout
    };
    let waits = heard.latencies(whole);
    let at = |percent| percentile(&waits, Ratio::percent(percent));
    let mean = waits.iter().fold(Time::ZERO, |sum, wait| sum + *wait) / waits.len().max(1) as u64;
    let reads = heard.latencies(|op| whole(op) && !is_write(op));
    // A client's own replica is in its region, or as far from all as any other.
    let near = (0..servers as u8).map(|at| sites.round_trip(NodeId(at), NodeId(at))).max();
    let near = near.unwrap_or(Time::ZERO) * 2;
    let (sides, smaller) = tallies(heard, cut, sites);
    Measurement {
        store,
        waits: at(50).zip(at(99)).map(|(half, slow)| [half, slow, mean]),
        waits_for_others: percentile(&reads, Ratio::percent(50)).is_some_and(|wait| wait > near),
        sides,
        refuses: smaller.failed > smaller.answered,
        linearizable: linearizable(heard),
    }
}

fn is_write(op: &Op<RegisterOp>) -> bool {
    matches!(op.what, RegisterOp::Write(_))
}

/// What became of the requests made during a cut on either side, the larger first, and of the writes on
/// the smaller.
fn tallies(heard: &HistoryRecorder, cut: (Time, Time), sites: &Sites) -> ([Tally; 2], Tally) {
    let servers = sites.servers.len();
    let stale = staleness(heard.history.ops());
    let (mut sides, mut smaller) = ([Tally::default(); 2], Tally::default());
    for (index, op) in heard.history.ops().iter().enumerate() {
        if op.invoked < cut.0 || op.invoked >= cut.1 || op.end == OpStatus::Pending {
            continue;
        }
        let home = sites.home(op.process as usize - servers).index();
        let answered = op.end == OpStatus::Ok;
        let old = stale.iter().any(|stale| stale.read == index && stale.versions > 0);
        let one =
            Tally { failed: u32::from(!answered), answered: answered.into(), stale: old.into() };
        let side = usize::from(home > servers / 2);
        sides[side] = sides[side].plus(one);
        if side == 1 && is_write(op) {
            smaller = smaller.plus(one);
        }
    }
    (sides, smaller)
}

fn linearizable(heard: &HistoryRecorder) -> VerdictStatus {
    match check::check_linearizability(Register::default(), heard.history.clone(), BUDGET) {
        check::Verdict::Linearizable { .. } => VerdictStatus::Holds,
        check::Verdict::NotLinearizable { .. } => VerdictStatus::Violated,
        check::Verdict::Unknown { .. } => VerdictStatus::Unknown,
    }
}
