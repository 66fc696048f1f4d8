//! Measures one design (a store configuration with the regions of its replicas) in several runs.
//!
//! Each run has two periods. The first gives the latencies, the staleness and the load. Then the
//! first replica crashes, and the second period gives the share of failed requests. A run yields
//! one [`Reading`] per axis of the chart, and the readings of all runs are averaged.
//!
//! Random faults are *paired*: a run equals the run without them until a fault strikes. Each period
//! then has its own run. A fault in the first period would change the state in which the region is
//! lost, and could even move the leader away from it, so that the fault would seem to help.

use super::load::LoadCounter;
use super::measurement::{AXES, Coverage, Measurement};
use super::params::{Axis, Params, Settings};
use super::plans::Plan;
use super::store::{self, AnyStore, ReplicaRequirements};
use consistency::analysis::statistics::{mean, student_t_quantile};
use consistency::{Budget, Op, OpStatus, Register, RegisterOp};
use diagram_kit::batch::{AuxiliaryRun, Batch};
use figure::curves::percent;
use machine::{NodeId, NodeSet, Ratio, Time};
use sim::{Input, Intervention, Observer, SimEvent, World};
use store_kit::cluster::param_groups::{Clients, Faults, Pace, Partition};
use store_kit::cluster::{Cluster, ClusterConfig, HistoryRecorder, Trial};
use store_kit::geography::{Sites, UNSCALED};
use store_kit::setups;

/// The value of one run on one axis, which may be complete, only a lower bound, or missing.
pub type Reading = (f64, Coverage);

const MISSING: Reading = (0.0, Coverage::Missing);

/// The periods that a run measures.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Periods {
    Both,
    /// The run ends before the region is lost.
    First,
    /// The random faults start when the region is lost.
    Second,
}

type DesignRun = AuxiliaryRun<Periods, Cluster<AnyStore>, TrialObserver>;

/// The auxiliary runs of one design.
pub struct Trials {
    plan: Plan,
    runs: Batch<Periods, Cluster<AnyStore>, TrialObserver>,
    /// The readings of each seed.
    results: Vec<[Reading; AXES]>,
    linearizable: bool,
    jitter: Ratio,
}

impl Trials {
    /// Prepares the runs of a design, without starting them.
    pub fn new(params: &Params, plan: &Plan) -> Self {
        let trials = (0..params.values.runs).flat_map(|run| runs_of_seed(params, plan, run));
        Self {
            plan: plan.clone(),
            runs: Batch::new(trials),
            results: Vec::new(),
            jitter: params.values.jitter,
            linearizable: plan.store.is_linearizable(),
        }
    }

    /// Simulates about `events` more events. Returns the measurement once all runs have ended.
    pub fn work(&mut self, events: u32) -> Option<Measurement> {
        if let Some(run) = self.runs.work(events) {
            add_readings(&mut self.results, &run);
            self.linearizable = self.linearizable && is_linearizable(&run.record.recorder);
        }
        (self.runs.remaining() == 0).then(|| self.summarize())
    }

    /// Averages the runs that have a value. An axis has no value unless at least half of them do.
    fn summarize(&self) -> Measurement {
        let (mut values, mut coverage) = ([(0.0, 0.0); AXES], [Coverage::Missing; AXES]);
        for (index, axis) in Axis::ALL.iter().enumerate() {
            let readings = self.results.iter().map(|run| run[index]);
            let present = readings.filter(|(_, coverage)| *coverage != Coverage::Missing);
            let samples: Vec<f64> = present.clone().map(|(value, _)| value).collect();
            let Some(average) = mean(&samples).filter(|_| samples.len() * 2 >= self.results.len())
            else {
                continue;
            };
            // A single run has no confidence interval, but jitter still makes its times uncertain.
            let uncertainty = if samples.len() == 1 && axis.is_time() {
                average * f64::from(self.jitter.as_ppm()) / 1e6 / 2.0
            } else {
                confidence_half_width(&samples, average)
            };
            values[index] = (average as f32, uncertainty as f32);
            let is_bound = present.clone().any(|(_, coverage)| coverage == Coverage::LowerBound);
            coverage[index] = if is_bound { Coverage::LowerBound } else { Coverage::Complete };
        }
        Measurement { plan: self.plan.clone(), values, coverage, linearizable: self.linearizable }
    }
}

/// Measures a design with its first seed. Returns `None` if a run exceeds `events` events.
pub fn first_run(params: &Params, plan: &Plan, events: u64) -> Option<[Reading; AXES]> {
    let mut results = Vec::new();
    for mut run in runs_of_seed(params, plan, 0) {
        run.setup.limits.events = events;
        let mut world = World::new(&run.setup, &mut run.record);
        world.run(&run.setup, run.end, &mut run.record);
        if world.exhausted(&run.setup) {
            return None;
        }
        add_readings(&mut results, &run);
    }
    results.pop()
}

/// An observer that records the clients' history and the load on the replicas.
struct TrialObserver {
    recorder: HistoryRecorder,
    load: LoadCounter,
}

impl Observer<Cluster<AnyStore>> for TrialObserver {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Cluster<AnyStore>>) {
        self.recorder.on_event(at, event);
        self.load.on_event(at, event);
    }
}

/// The time for which clients send requests before a region is lost, and again afterwards.
const PERIOD: Time = Time::s(3);

/// Returns the time at which a run stops measuring latencies, and loses a region.
fn first_period_end(settings: &Settings, sites: &Sites) -> Time {
    // A slower network needs a longer period for the same number of requests.
    setups::client_start_time(sites) + PERIOD * settings.network.scale.max(UNSCALED) / UNSCALED
}

/// Builds the trial of a design with seed number `run`, without the loss of a region.
fn base_trial(
    params: &Params,
    plan: &Plan,
    run: u64,
    periods: Periods,
) -> Trial<Periods, AnyStore> {
    let mut sites = params.texts.sites().clone();
    sites.move_replicas(&plan.regions);
    let settings = &params.values;
    let begin = setups::client_start_time(&sites);
    let end = first_period_end(settings, &sites) + PERIOD;
    let clients = &Clients { pace: Pace::Closed, ..settings.clients.clone() };
    let faults = Faults { partition: Partition::None, ..settings.faults };
    let servers = sites.servers.len();
    let config = ClusterConfig {
        server: plan.store.build(&sites, clients.timeout),
        servers: servers as u64,
        network: &sites,
        faults: &faults,
        clients,
        clocks: Vec::new(),
        begin,
        has_initial_write: false,
        length: end,
        seed: settings.seed + run,
    };
    config.trial(periods, end)
}

/// Builds the runs that measure a design with seed number `run`.
fn runs_of_seed(params: &Params, plan: &Plan, run: u64) -> impl Iterator<Item = DesignRun> {
    let all: &[Periods] = match params.values.has_random_faults() {
        true => &[Periods::First, Periods::Second],
        false => &[Periods::Both],
    };
    all.iter().map(move |periods| trial(params, plan, run, *periods))
}

/// Builds one run of a design. The first replica crashes between the two periods.
fn trial(params: &Params, plan: &Plan, run: u64, periods: Periods) -> DesignRun {
    let Trial { key, mut setup, mut end, record: recorder } =
        base_trial(params, plan, run, periods);
    let crash_at = end - PERIOD;
    if periods == Periods::First {
        end = crash_at;
        setup.paired_faults = Some(Time::ZERO..end);
    } else {
        setup.inputs.push(Input { at: crash_at, intervention: Intervention::Crash(NodeId(0)) });
        setup.paired_faults = (periods == Periods::Second).then_some(crash_at..end);
    }
    let load = LoadCounter::new(plan.regions.len(), crash_at);
    AuxiliaryRun { key, setup, end, record: TrialObserver { recorder, load } }
}

/// Adds the values of a finished run to the `results` of its seed.
fn add_readings(results: &mut Vec<[Reading; AXES]>, run: &DesignRun) {
    match (run.key, results.last_mut()) {
        (Periods::Second, Some(first)) => first[Axis::FailureRate as usize] = failure_rate(run),
        _ => results.push(readings(run)),
    }
}

/// Returns the end of a run's first period.
fn first_end(run: &DesignRun) -> Time {
    if run.key == Periods::First { run.end } else { run.end - PERIOD }
}

fn complete(value: Option<f64>) -> Reading {
    value.map_or(MISSING, |value| (value, Coverage::Complete))
}

/// Returns the share of failed requests in a finished run's second period.
fn failure_rate(run: &DesignRun) -> Reading {
    let ops = run.record.recorder.history.ops().iter();
    let ended = ops.filter(|op| op.invoked > first_end(run) && op.end != OpStatus::Pending);
    let failed = ended.clone().filter(|op| op.end != OpStatus::Ok).count();
    complete(percent(failed as u64, ended.count() as u64))
}

/// Returns the values of a finished run, by [`Axis`].
fn readings(run: &DesignRun) -> [Reading; AXES] {
    let TrialObserver { recorder, load } = &run.record;
    let machine = &run.setup.machine;
    let ops = recorder.history.ops();
    let (users, timeout) = (machine.workload.clients.into(), machine.workload.timeout);
    let period = Period { ops, until: first_end(run), users, timeout };
    // A read may return the value of a write that ends later, so only the reads are filtered.
    let ended_reads =
        recorder.stale_reads().into_iter().filter(|read| period.has_ended(&ops[read.read]));
    let longest_lag = ended_reads.map(|read| read.lag).max();
    let staleness_ms =
        period.has_answered_all_clients(false).then(|| longest_lag.map_or(0.0, Time::as_ms_f64));
    let ReplicaRequirements { writes, reads, honest } =
        store::replica_requirements(&machine.server);
    let [slowest_read, slowest_write] = [false, true].map(|writes| period.slowest(writes));
    [
        slowest_read,
        slowest_write,
        complete(staleness_ms),
        failure_rate(run),
        complete(load.peak_load()),
        complete(Some(writes * 100.0)),
        complete(Some(reads * 100.0)),
        complete(Some(honest * 100.0)),
    ]
}

/// The requests of a run up to some time. A method with the argument `writes` considers the writes
/// if it is true, and the reads otherwise.
pub struct Period<'a> {
    /// All requests of the run.
    pub ops: &'a [Op<RegisterOp>],
    /// The end of the period.
    pub until: Time,
    /// The number of clients.
    pub users: usize,
    /// The time after which a client gives up.
    pub timeout: Time,
}

impl Period<'_> {
    fn has_ended(&self, op: &Op<RegisterOp>) -> bool {
        op.end != OpStatus::Pending && op.ended.is_some_and(|ended| ended < self.until)
    }

    fn requests(&self, writes: bool) -> impl Iterator<Item = &Op<RegisterOp>> {
        self.ops.iter().filter(move |op| op.invoked < self.until && is_write(op) == writes)
    }

    fn answered(&self, writes: bool) -> impl Iterator<Item = &Op<RegisterOp>> {
        self.requests(writes).filter(|op| op.end == OpStatus::Ok && self.has_ended(op))
    }

    fn has_answered_all_clients(&self, writes: bool) -> bool {
        let users: NodeSet = self.answered(writes).map(|op| NodeId(op.process as u8)).collect();
        users.len() == self.users
    }

    /// Returns the latency of the slowest read or write. It needs an answer for every user, because
    /// the slowest requests come from the most distant one.
    pub fn slowest(&self, writes: bool) -> Reading {
        // A request that failed counts as having taken at least the whole timeout.
        if self.requests(writes).any(|op| op.end != OpStatus::Ok && self.has_ended(op)) {
            return (self.timeout.as_ms_f64(), Coverage::LowerBound);
        }
        let slowest = self.answered(writes).filter_map(|op| Some(op.ended? - op.invoked)).max();
        let Some(slowest) = slowest.filter(|_| self.has_answered_all_clients(writes)) else {
            return MISSING;
        };
        // The period ends in the middle of some requests. Only one that is overdue matters.
        let pending = self.requests(writes).filter(|op| !self.has_ended(op));
        match pending.map(|op| self.until - op.invoked).max() {
            Some(waited) if waited > slowest * 2 => (waited.as_ms_f64(), Coverage::LowerBound),
            _ => (slowest.as_ms_f64(), Coverage::Complete),
        }
    }
}

fn is_write(op: &Op<RegisterOp>) -> bool {
    matches!(op.data, RegisterOp::Write(_))
}

fn is_linearizable(recorder: &HistoryRecorder) -> bool {
    let budget = Budget { steps: 200_000, bytes: 4 << 20 };
    let verdict =
        consistency::check_linearizability(Register::default(), recorder.history.clone(), budget);
    matches!(verdict, consistency::Verdict::Linearizable { .. })
}

/// Returns the half-width of the 95 % confidence interval of a mean.
fn confidence_half_width(values: &[f64], mean: f64) -> f64 {
    let n = values.len() as f64;
    if values.len() < 2 {
        return 0.0;
    }
    let squared_deviations: f64 = values.iter().map(|value| (value - mean) * (value - mean)).sum();
    student_t_quantile(values.len() - 1) * libm::sqrt(squared_deviations / (n - 1.0) / n)
}

#[cfg(test)]
mod tests {
    use super::super::store::StoreKind;
    use super::*;

    fn measure(store: StoreKind, regions: &[usize]) -> Measurement {
        let params = Params::default();
        let plan = Plan { store, regions: regions.to_vec() };
        let mut trials = Trials::new(&params, &plan);
        std::iter::repeat_with(|| trials.work(u32::MAX)).flatten().next().expect("the runs end")
    }

    #[test]
    fn a_measurement_round_trips_through_its_encoding() {
        let design = measure(StoreKind::Lease, &[0, 1, 2]);
        let numbers: Vec<f32> = design.to_numbers().collect();
        assert_eq!(numbers.len(), Measurement::WIDTH);
        assert_eq!(Measurement::from_numbers(design.plan.clone(), &numbers), design);
    }

    #[test]
    fn leaderless_registers_are_linearizable_even_with_a_byzantine_replica() {
        let three = measure(StoreKind::Register, &[0, 1, 2]);
        let four = measure(StoreKind::Signed, &[0, 1, 2, 3]);
        assert!(three.linearizable && four.linearizable);
        let percent = |design: &Measurement, axis| design.value(axis).round() as u32;
        assert_eq!((percent(&three, Axis::Honest), percent(&four, Axis::Honest)), (100, 75));
        assert_eq!(percent(&four, Axis::WriteQuorum), 75, "two quorums share an honest replica");
    }

    #[test]
    fn leader_load_grows_with_followers_and_with_quorum_reads() {
        let load = |store, regions: &[usize]| measure(store, regions).value(Axis::Load);
        let (three, five) =
            (load(StoreKind::Lease, &[0, 1, 2]), load(StoreKind::Lease, &[0, 1, 2, 3, 4]));
        assert!(five > three + 1.0, "{three} {five}");
        let with_quorum_reads = load(StoreKind::Log, &[0, 1, 2]);
        assert!(
            with_quorum_reads > three + 1.0,
            "a majority confirms each read: {three} {with_quorum_reads}"
        );
    }
}
