//! Measures one design in several auxiliary runs.

use super::load::LoadCounter;
use super::measurement::{AXES, Measurement};
use super::params::{Axis, Params};
use super::plans::Plan;
use super::store::{self, AnyStore, ReplicaRequirements};
use crate::kit::batch::{AuxiliaryRun, Batch};
use crate::kit::cluster::param_groups::{Clients, Faults, Pace, Partition};
use crate::kit::cluster::{Cluster, ClusterConfig, HistoryRecorder, Trial};
use crate::kit::setups;
use check::analysis::statistics::{mean, student_t_quantile};
use check::history::staleness::staleness;
use check::{Budget, Op, OpStatus, Register, RegisterOp};
use machine::{NodeId, Ratio, Time};
use sim::{Input, Intervention, Observer, SimEvent};

/// The auxiliary runs of one design, one per seed.
pub struct Trials {
    plan: Plan,
    runs: Batch<u64, Cluster<AnyStore>, TrialObserver>,
    came_to: Vec<[f64; AXES]>,
    linearizable: bool,
    needs: ReplicaRequirements,
    jitter: Ratio,
}

impl Trials {
    /// None of them begun.
    pub fn new(params: &Params, plan: &Plan) -> Self {
        let trials = (0..params.set.runs).map(|run| trial(params, plan, run));
        let trials: Vec<_> = trials.collect();
        Self {
            needs: store::needs(&trials[0].setup.machine.server),
            plan: plan.clone(),
            runs: Batch::new(trials),
            came_to: Vec::new(),
            jitter: params.set.jitter,
            linearizable: plan.store.is_linearizable(),
        }
    }

    /// Simulates about `events` more events. Returns the measurement once all runs have ended.
    pub fn work(&mut self, events: u32) -> Option<Measurement> {
        if let Some(AuxiliaryRun { record, end, .. }) = self.runs.work(events) {
            self.came_to.push(values(&record, end, self.needs));
            self.linearizable = self.linearizable && is_linearizable(&record.heard);
        }
        (self.runs.remaining() == 0).then(|| self.sum_up())
    }

    fn sum_up(&self) -> Measurement {
        let value = |axis: usize| {
            let all: Vec<f64> = self.came_to.iter().map(|run| run[axis]).collect();
            let middle = mean(&all).unwrap_or(0.0);
            // A single run has no confidence interval, but jitter still makes its times uncertain.
            let uncertainty = if all.len() == 1 && Axis::ALL[axis].is_time() {
                middle * f64::from(self.jitter.as_ppm()) / 1e6 / 2.0
            } else {
                interval(&all, middle)
            };
            (middle as f32, uncertainty as f32)
        };
        let values = std::array::from_fn(value);
        Measurement { plan: self.plan.clone(), values, linearizable: self.linearizable }
    }
}

/// An observer that records the clients' history and the load on the replicas.
struct TrialObserver {
    heard: HistoryRecorder,
    load: LoadCounter,
}

impl Observer<Cluster<AnyStore>> for TrialObserver {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, Cluster<AnyStore>>) {
        self.heard.on_event(at, what);
        self.load.on_event(at, what);
    }
}

/// When a region is lost, counted from when clients begin, and how much longer the run lasts.
const LOST_AFTER: Time = Time::s(3);

fn trial(
    params: &Params,
    plan: &Plan,
    run: u64,
) -> AuxiliaryRun<u64, Cluster<AnyStore>, TrialObserver> {
    let mut sites = params.told.sites().clone();
    sites.move_replicas(&plan.regions);
    let set = &params.set;
    let begin = setups::client_start_time(&sites);
    let (lost, end) = (begin + LOST_AFTER, begin + LOST_AFTER * 2);
    let clients = &Clients { pace: Pace::Closed, ..set.clients.clone() };
    let faults = Faults { partition: Partition::None, ..set.faults };
    let servers = sites.servers.len();
    let design = ClusterConfig {
        server: plan.store.build(&sites, clients.timeout),
        servers: servers as u64,
        network: &sites,
        faults: &faults,
        clients,
        clocks: Vec::new(),
        begin,
        length: end,
        seed: set.seed + run,
    };
    let Trial { key, mut setup, end, record: heard } = design.trial(run, end);
    setup.inputs.push(Input { at: lost, what: Intervention::Crash(NodeId(0)) });
    AuxiliaryRun {
        key,
        setup,
        end,
        record: TrialObserver { heard, load: LoadCounter::new(servers, lost) },
    }
}

/// What one run came to, by [`Axis`].
fn values(
    TrialObserver { heard, load }: &TrialObserver,
    end: Time,
    needs: ReplicaRequirements,
) -> [f64; AXES] {
    let lost = end - LOST_AFTER;
    let before = |op: &Op<RegisterOp>| op.ended.is_some_and(|ended| ended < lost);
    let ms = |time: Time| time.as_us() as f64 / 1_000.0;
    let ops = heard.history.ops();
    // Requests that time out count too. Otherwise a design would gain by not answering them.
    let slow = |writes: bool| {
        let chosen = ops.iter().filter(|op| before(op) && is_write(op) == writes);
        chosen.filter_map(|op| Some(op.ended? - op.invoked)).max().map_or(0.0, ms)
    };
    // A read may return the value of a write that ends later, so only the reads are filtered.
    let stale = staleness(ops).into_iter().filter(|one| before(&ops[one.read]));
    let oldest = stale.filter(|one| one.versions > 0).map(|one| one.behind).max();
    let after = ops.iter().filter(|op| op.invoked > lost && op.end != OpStatus::Pending);
    let (failed, all) = after.fold((0_u32, 0_u32), |(failed, all), op| {
        (failed + u32::from(op.end != OpStatus::Ok), all + 1)
    });
    let share = f64::from(failed) / f64::from(all.max(1)) * 100.0;
    let ReplicaRequirements { writes, reads, honest } = needs;
    let [writes, reads, honest] = [writes, reads, honest].map(|share| share * 100.0);
    let (stale, load) = (oldest.map_or(0.0, ms), load.at_the_busiest());
    [slow(false), slow(true), stale, share, load, writes, reads, honest]
}

fn is_write(op: &Op<RegisterOp>) -> bool {
    matches!(op.what, RegisterOp::Write(_))
}

fn is_linearizable(heard: &HistoryRecorder) -> bool {
    let budget = Budget { steps: 200_000, bytes: 4 << 20 };
    let verdict = check::check_linearizability(Register::default(), heard.history.clone(), budget);
    matches!(verdict, check::Verdict::Linearizable { .. })
}

/// Half of the 95 % confidence interval of a mean.
fn interval(values: &[f64], mean: f64) -> f64 {
    let n = values.len() as f64;
    if values.len() < 2 {
        return 0.0;
    }
    let spread: f64 = values.iter().map(|value| (value - mean) * (value - mean)).sum();
    student_t_quantile(values.len() - 1) * libm::sqrt(spread / (n - 1.0) / n)
}

#[cfg(test)]
mod tests {
    use super::super::store::StoreKind;
    use super::*;

    fn measured(store: StoreKind, regions: &[usize]) -> Measurement {
        let params = Params::default();
        let plan = Plan { store, regions: regions.to_vec() };
        let mut trials = Trials::new(&params, &plan);
        std::iter::repeat_with(|| trials.work(u32::MAX)).flatten().next().expect("an end")
    }

    #[test]
    fn what_was_measured_survives_as_numbers() {
        let one = measured(StoreKind::Lease, &[0, 1, 2]);
        let numbers: Vec<f32> = one.to_numbers().collect();
        assert_eq!(numbers.len(), Measurement::WIDTH);
        assert_eq!(Measurement::from_numbers(one.plan.clone(), &numbers), one);
    }

    #[test]
    fn stores_without_a_leader_are_linearizable_even_if_a_third_lies() {
        let three = measured(StoreKind::Register, &[0, 1, 2]);
        let four = measured(StoreKind::Signed, &[0, 1, 2, 3]);
        assert!(three.linearizable && four.linearizable);
        let percent = |one: &Measurement, axis| one.value(axis).round() as u32;
        assert_eq!((percent(&three, Axis::Honest), percent(&four, Axis::Honest)), (100, 75));
        assert_eq!(percent(&four, Axis::Writes), 75, "two quorums share an honest replica");
    }

    #[test]
    fn the_busiest_replica_of_a_leaders_store_has_more_to_do_the_more_follow() {
        let load = |store, regions: &[usize]| measured(store, regions).value(Axis::Load);
        let (three, five) =
            (load(StoreKind::Lease, &[0, 1, 2]), load(StoreKind::Lease, &[0, 1, 2, 3, 4]));
        assert!(five > three + 1.0, "{three} {five}");
        let asked = load(StoreKind::Log, &[0, 1, 2]);
        assert!(asked > three + 1.0, "a majority confirms each read: {three} {asked}");
    }
}
