//! Stretches the times of a script, so that each step waits for the events before it.
//!
//! A script's *steps* are its interventions, followed by the end of the run. In the *reference
//! run*, the steps have their original times. Under other settings, a step keeps at least its
//! original distance from the previous step, and half its distance from each [`Milestone`] between
//! the two. A small change of settings therefore moves no step.

use super::any_params::Params;
use super::instance::Instance;
use crate::InterventionRecord;
use crate::curves::sampling::EVENTS_MAX;
use crate::milestone::{Milestone, MilestoneId, find};
use machine::Time;
use params::Spec;

/// The link key of the run's length in every diagram that has scripts.
pub const LENGTH: &str = "len";

/// The number of events after which a trial run is searched for its milestones again.
const TRIAL_SLICE: u32 = 256;

/// The multiple to which a delayed step's time is rounded up, in microseconds.
const ROUNDING_US: u64 = 1_000;

/// The longest wait for an election whose timeout follows the latency. Such an election succeeds
/// on a slow network too, but later.
const AUTO_ELECTION_WAIT: Time = Time::s(20);

/// A factor for the distances between steps, as a numerator and a denominator.
pub type Factor = (u64, u64);

/// The steps and the milestones of the reference run.
pub struct ReferenceTimes {
    steps: Vec<InterventionRecord>,
    milestones: Vec<Milestone>,
    end: Time,
}

/// A script with new times.
#[derive(Clone)]
pub struct Stretched {
    /// The interventions, in the syntax of the link key `ev`.
    pub ev: String,
    /// The original and the new time of the start and of each step.
    times: Vec<(Time, Time)>,
}

/// Returns the end of a completely computed run.
pub fn end_of(run: &dyn Instance) -> Time {
    run.known_end().unwrap_or_else(|| run.computed_until())
}

/// Returns the settings with another length of the run.
pub fn with_length(params: &Params, specs: &[Spec], length: Time) -> Params {
    let mut params = params.clone();
    if let Some(index) = specs.iter().position(|spec| spec.id == LENGTH) {
        params.set(index, specs[index].clamp(length.as_us()));
    }
    params
}

impl ReferenceTimes {
    /// Reads the times from a completely computed reference run.
    pub fn of(run: &dyn Instance) -> Self {
        let end = end_of(run);
        Self { steps: run.inputs(), milestones: run.milestones(end), end }
    }

    /// Returns true if no step has to wait in `run`, which has the original times.
    pub fn fits(&self, run: &dyn Instance) -> bool {
        let reached = run.milestones(Time::MAX);
        self.milestones.iter().all(|milestone| {
            let steps = self.steps.iter().map(|step| step.at);
            let next_step = steps.filter(|at| *at > milestone.at).fold(self.end, Time::min);
            let latest = next_step - distance_min(milestone, next_step - milestone.at);
            find(&reached, milestone.id).is_some_and(|it| it.at <= latest)
        })
    }

    /// Returns the script for the settings `params`. `factor` scales every distance after the first
    /// step, except the distance to the end.
    pub fn stretch(&self, params: &Params, specs: &[Spec], factor: Factor) -> Stretched {
        let (mut codes, mut times) = (Vec::new(), vec![(Time::ZERO, Time::ZERO)]);
        let steps = self.steps.iter().take_while(|step| step.at <= self.end);
        let steps = steps.map(|step| (step.at, Some(&step.code))).chain([(self.end, None)]);
        for (original, code) in steps {
            let (previous, previous_new) = times[times.len() - 1];
            let (numerator, denominator) =
                if codes.is_empty() || code.is_none() { (1, 1) } else { factor };
            let distance =
                |from: Time| Time::us((original - from).as_us() * numerator / denominator);
            let mut new = previous_new + distance(previous);
            let is_awaited = |it: &&Milestone| (previous..original).contains(&it.at);
            let awaited: Vec<_> = self.milestones.iter().filter(is_awaited).collect();
            let reached = trial_run((params, specs), &codes.join(","), &awaited, new);
            for milestone in awaited {
                let reached_at = find(&reached, milestone.id).map(|it| it.at);
                let distance = distance_min(milestone, distance(milestone.at));
                new = new.max(reached_at.map_or(new, |at| at + distance));
            }
            if new != original {
                new = Time::us(new.as_us().next_multiple_of(ROUNDING_US));
            }
            codes.extend(code.map(|code| format!("{code}@{new}")));
            times.push((original, new));
        }
        // Interventions after the end have no effect, but a longer run would need them.
        let delay = times[times.len() - 1].1.saturating_sub(self.end);
        let late_steps = self.steps.iter().filter(|step| step.at > self.end);
        codes.extend(late_steps.map(|step| format!("{}@{}", step.code, step.at + delay)));
        Stretched { ev: codes.join(","), times }
    }
}

/// Returns the distance that a step keeps from a milestone, given their original distance.
fn distance_min(milestone: &Milestone, original: Time) -> Time {
    (original / 2).min(milestone.id.distance_max())
}

/// Runs the steps `ev` until it has reached the `awaited` milestones, and returns those that it has
/// reached. It gives up on a milestone that comes too long after the time `due`.
fn trial_run(
    (params, specs): (&Params, &[Spec]),
    ev: &str,
    awaited: &[&Milestone],
    due: Time,
) -> Vec<Milestone> {
    let has_auto = specs.iter().enumerate().any(|(index, spec)| spec.is_auto(params.get(index)));
    let deadline = |milestone: &Milestone| match milestone.id {
        MilestoneId::Election(_) if has_auto => due + AUTO_ELECTION_WAIT,
        id => due + id.wait_max(),
    };
    let Some(length) = awaited.iter().map(|it| deadline(it)).max() else { return Vec::new() };
    let mut run = with_length(params, specs, length).start(ev, EVENTS_MAX, &mut Vec::new());
    loop {
        let has_work = run.work(TRIAL_SLICE);
        let now = run.computed_until();
        let mut reached = run.milestones(Time::MAX);
        reached.retain(|it| it.at <= deadline(it));
        let is_settled = |it: &&Milestone| find(&reached, it.id).is_some() || now > deadline(it);
        if !has_work || awaited.iter().all(is_settled) {
            return reached;
        }
    }
}

impl Stretched {
    /// Returns a script whose steps all keep their times.
    pub fn unchanged(run: &dyn Instance) -> Self {
        let steps = run.inputs().into_iter().map(|step| step.at.min(end_of(run)));
        let times = [Time::ZERO].into_iter().chain(steps).chain([end_of(run)]);
        Self { ev: run.ev(), times: times.map(|at| (at, at)).collect() }
    }

    /// Returns the new end of the run.
    pub fn end(&self) -> Time {
        self.times[self.times.len() - 1].1
    }

    /// Returns the original time of the last step up to the original time `at`, the new time that
    /// corresponds to `at`, and the latest new time before the next step.
    pub fn locate(&self, at: Time) -> (Time, Time, Time) {
        locate(&self.times, at)
    }

    /// Returns the new time that is as far before the next step as the original time `at`.
    pub fn before_next_step(&self, at: Time) -> Time {
        let next = self.times.iter().find(|(original, _)| *original >= at);
        next.map_or(at, |&(original, new)| new.saturating_sub(original - at))
    }

    /// Returns the original time that corresponds to the new time `at`.
    pub fn original_time(&self, at: Time) -> Time {
        let swapped: Vec<_> = self.times.iter().map(|&(original, new)| (new, original)).collect();
        locate(&swapped, at).1
    }
}

fn locate(times: &[(Time, Time)], at: Time) -> (Time, Time, Time) {
    let next = times.partition_point(|(from, _)| *from <= at);
    let (from, to) = times[next - 1];
    let latest = times.get(next).map_or(to, |(_, next)| next.saturating_sub(Time::us(1)).max(to));
    (from, (to + (at - from)).min(latest), latest)
}
