//! The summary's run of the consistent store, if the available store's script is too early for it.
//!
//! A script with a stored value assumes that the store is ready at its first step. On a slow network,
//! the consistent store is then still electing its leader, so the summary would blame the partition
//! for a failure of the majority. Instead, each step waits until the requests before it have ended.

use super::diagram::{Cap, config_for};
use super::other_run::{EVENTS_MAX, OtherRun};
use super::params::{Mode, Params};
use diagram_kit::message_interventions::message_id;
use machine::Time;
use sim::Input;
use store_kit::cluster::param_groups::{Pace, Partition};
use store_kit::cluster::{ClusterConfig, ControlRun, DrawContext};

/// The longest time for which a step waits.
const WAIT_MAX: Time = Time::s(20);

/// The largest number of steps. Each needs a trial run.
const STEPS_MAX: usize = 12;

/// A run whose steps are later than those of the main run.
pub struct WaitingRun {
    pub other: OtherRun,
    /// The time of the start and of each step, in the main run and in this run.
    times: Vec<(Time, Time)>,
}

/// The waiting run, or its absence, with the main run's interventions for which it was computed.
pub type Cache = Option<(Vec<Input>, Option<WaitingRun>)>;

impl WaitingRun {
    /// Returns the run, if the summary needs one. It is computed on first use and kept in `cache`.
    pub fn cached<'a>(cache: &'a mut Cache, context: &DrawContext<'_, Cap>) -> Option<&'a Self> {
        let steps = &context.run.setup().inputs;
        cache.take_if(|(known, _)| known != steps);
        cache.get_or_insert_with(|| (steps.clone(), Self::new(context.params, steps))).1.as_ref()
    }

    fn new(params: &Params, steps: &[Input]) -> Option<Self> {
        if !can_wait(params, steps) {
            return None;
        }
        let (mut inputs, mut times) = (Vec::new(), vec![(Time::ZERO, Time::ZERO)]);
        let steps = steps.iter().filter(|step| step.at <= params.length);
        for (original, step) in steps.map(|it| (it.at, Some(it))).chain([(params.length, None)]) {
            let (previous, previous_new) = times[times.len() - 1];
            let due = previous_new + (original - previous);
            let last_answer = last_answer(&computed(params, &inputs, due + WAIT_MAX));
            let at = last_answer.filter(|at| *at >= due).map(|at| at + params.network.latency);
            if at.is_none() && inputs.is_empty() {
                // The store is ready in time, so both stores face the same script.
                return None;
            }
            let at = at.unwrap_or(due);
            inputs.extend(step.map(|step| Input { at, ..step.clone() }));
            times.push((original, at));
        }
        Some(Self { other: computed(params, &inputs, times[times.len() - 1].1), times })
    }

    /// Returns the time in this run that corresponds to the time `now` in the main run.
    pub fn time_at(&self, now: Time) -> Time {
        let (original, new) = self.times[self.times.partition_point(|(at, _)| *at <= now) - 1];
        new + (now - original)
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

/// Computes the consistent store's run with these interventions.
fn computed(params: &Params, inputs: &[Input], length: Time) -> OtherRun {
    let config = ClusterConfig { length, ..config_for(params, Mode::Cp) };
    let script = config.run(inputs.to_vec(), EVENTS_MAX);
    let mut other = ControlRun::new(script.setup(), config, EVENTS_MAX);
    while other.work(u32::MAX) {}
    other
}

/// Returns the time at which the last request of a run has ended.
fn last_answer(other: &OtherRun) -> Option<Time> {
    other.report(Time::MAX).operations().iter().filter_map(|request| request.ended).max()
}
