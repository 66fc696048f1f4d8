//! The summary's run of the store that the reader has not chosen, under the same faults.
//!
//! A script with a stored value assumes that the store is ready at its first step. On a slow network,
//! the consistent store is then still electing its leader, so the summary would blame the partition
//! for a failure of the majority. Instead, each step waits until the requests before it have ended.

use super::diagram::{Cap, config_for};
use super::params::{Mode, Params};
use diagram_kit::message_interventions::message_id;
use figure::run::Run as _;
use machine::Time;
use sim::{Input, Setup};
use store_kit::cluster::param_groups::{Pace, Partition};
use store_kit::cluster::{Cluster, ClusterConfig, ClusterReport, ControlRun, DrawContext};
use store_kit::raft_or_dynamo::Store;

/// The largest number of events in the second run, which is computed at once.
const EVENTS_MAX: u64 = 100_000;

/// The longest time for which a step waits.
const WAIT_MAX: Time = Time::s(20);

/// The largest number of steps. Each needs a trial run.
const STEPS_MAX: usize = 12;

/// The run of the store that the reader has not chosen.
pub struct OtherRun {
    control: ControlRun<Store>,
    /// The main run's interventions for which it was computed.
    steps: Vec<Input>,
    /// The time of the start and of each step that may wait, in the main run and in this run.
    times: Vec<(Time, Time)>,
}

impl OtherRun {
    /// Returns the run of the other store. It is computed on first use and kept in `cache`.
    pub fn cached<'a>(cache: &'a mut Option<Self>, context: &DrawContext<'_, Cap>) -> &'a Self {
        let (params, main) = (context.params, context.run.setup());
        // A new intervention invalidates the cached run.
        cache.take_if(|other| other.steps != main.inputs);
        cache.get_or_insert_with(|| {
            Self::waiting(params, &main.inputs).unwrap_or_else(|| {
                let mode = if params.mode == Mode::Cp { Mode::Ap } else { Mode::Cp };
                let control = computed(main, config_for(params, mode));
                Self { control, steps: main.inputs.clone(), times: vec![(Time::ZERO, Time::ZERO)] }
            })
        })
    }

    /// Returns a run with later steps, if the consistent store is not ready for the script.
    fn waiting(params: &Params, steps: &[Input]) -> Option<Self> {
        if !can_wait(params, steps) {
            return None;
        }
        let (mut inputs, mut times) = (Vec::new(), vec![(Time::ZERO, Time::ZERO)]);
        let shown = steps.iter().filter(|step| step.at <= params.length);
        for (original, step) in shown.map(|it| (it.at, Some(it))).chain([(params.length, None)]) {
            let (previous, previous_new) = times[times.len() - 1];
            let due = previous_new + (original - previous);
            let last_answer = last_answer(&consistent_run(params, &inputs, due + WAIT_MAX));
            let at = last_answer.filter(|at| *at >= due).map(|at| at + params.network.latency);
            if at.is_none() && inputs.is_empty() {
                // The store is ready in time, so both stores face the same script.
                return None;
            }
            let at = at.unwrap_or(due);
            inputs.extend(step.map(|step| Input { at, ..step.clone() }));
            times.push((original, at));
        }
        let control = consistent_run(params, &inputs, times[times.len() - 1].1);
        Some(Self { control, steps: steps.to_vec(), times })
    }

    /// Returns the report that corresponds to the time `now` in the main run, unless this run was
    /// too long to get that far.
    pub fn report(&self, now: Time) -> Option<ClusterReport<'_>> {
        let (original, new) = self.times[self.times.partition_point(|(at, _)| *at <= now) - 1];
        let until = new + (now - original);
        (self.control.run.computed_until() >= until).then(|| self.control.report(until))
    }
}

/// Returns true if the script starts with a stored value, and has all faults that happen at fixed times.
fn can_wait(params: &Params, steps: &[Input]) -> bool {
    let has_script = params.is_stored && params.clients.pace == Pace::Manual;
    let has_other_faults = params.faults.partition != Partition::None || params.faults.crashes > 0;
    // A message has another number in a run with other times.
    let names_message = steps.iter().any(|step| message_id(&mut step.clone()).is_some());
    let fits = (1..=STEPS_MAX).contains(&steps.len());
    params.mode == Mode::Ap && has_script && fits && !has_other_faults && !names_message
}

/// Computes a whole run under the faults of `main`.
fn computed(main: &Setup<Cluster<Store>>, config: ClusterConfig<'_, Store>) -> ControlRun<Store> {
    let mut other = ControlRun::new(main, config, EVENTS_MAX);
    while other.work(u32::MAX) {}
    other
}

/// Computes the consistent store's run with these interventions.
fn consistent_run(params: &Params, inputs: &[Input], length: Time) -> ControlRun<Store> {
    let config = ClusterConfig { length, ..config_for(params, Mode::Cp) };
    computed(config.run(inputs.to_vec(), EVENTS_MAX).setup(), config)
}

/// Returns the time at which the last request of a run has ended.
fn last_answer(other: &ControlRun<Store>) -> Option<Time> {
    other.report(Time::MAX).operations().iter().filter_map(|request| request.ended).max()
}
