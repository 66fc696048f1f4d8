//! A run of the busy server, with a playhead that moves over its samples.
//!
//! The simulation runs ahead, and keeps a *sample* (a snapshot of its state) for each multiple of
//! [`INTERVAL`]. Moving the playhead only selects a sample, so it never simulates anything.

use super::change::Change;
use super::event::Event;
use super::params::Load;
use super::sample::{INTERVAL, Sample};
use super::simulation::Simulation;
use figure::Fingerprint;
use figure::run::Run;
use i18n::tr;
use machine::Time;
use sim::{Input, NodeNames};

/// The largest number of events in a run, which bounds the memory for attempts and timers.
const EVENTS_MAX: u64 = 5_000_000;

/// A run of the busy server. An intervention computes it again from the start.
pub struct LoadRun {
    simulation: Simulation,
    seed: u64,
    event_limit: u64,
    /// The time of the playhead.
    now: Time,
}

impl LoadRun {
    /// Creates a run with the interventions `inputs` and a limit of `events` events.
    pub fn new(params: &Load, seed: u64, inputs: Vec<Input>, events: u64) -> Self {
        let simulation = Simulation::new(params, seed, inputs);
        Self { simulation, seed, event_limit: events.min(EVENTS_MAX), now: Time::ZERO }
    }

    /// Returns the parameters.
    pub fn params(&self) -> &Load {
        &self.simulation.params
    }

    /// Returns the samples up to the first that includes the events at `now`. There is at least
    /// one.
    pub fn samples(&self, now: Time) -> &[Sample] {
        let last = now.min(self.computed_until()).as_us().div_ceil(INTERVAL.as_us());
        &self.simulation.samples[..=last as usize]
    }

    /// Returns the sample that includes the events at `now`.
    pub fn sample(&self, now: Time) -> &Sample {
        &self.simulation.samples[self.samples(now).len() - 1]
    }

    /// Returns the event log of the computed part.
    pub fn log(&self) -> &[(Time, Event)] {
        &self.simulation.log
    }

    /// Returns the fingerprint of the computed part.
    pub fn fingerprint(&self) -> Fingerprint {
        self.simulation.fingerprint
    }

    fn is_finished(&self) -> bool {
        self.computed_until() == self.params().length || self.event_count() >= self.event_limit
    }

    /// Computes the run up to the playhead with other interventions.
    fn restart(&mut self, inputs: Vec<Input>) {
        self.simulation = Simulation::new(self.params(), self.seed, inputs);
        while self.computed_until() < self.now && self.work(1_000) {}
        self.seek(self.now);
    }
}

impl Run for LoadRun {
    type Notation = NodeNames;

    fn work(&mut self, events: u32) -> bool {
        for _ in 0..events {
            if self.is_finished() {
                break;
            }
            self.simulation.step();
        }
        !self.is_finished()
    }

    fn now(&self) -> Time {
        self.now
    }

    fn known_end(&self) -> Option<Time> {
        Some(self.params().length)
    }

    fn computed_until(&self) -> Time {
        // A simulation always has its sample at time zero.
        (INTERVAL * (self.simulation.samples.len() as u64 - 1)).min(self.params().length)
    }

    fn event_count(&self) -> u64 {
        self.simulation.events
    }

    fn hit_limit(&self) -> bool {
        self.is_finished() && self.computed_until() < self.params().length
    }

    fn seek(&mut self, to: Time) {
        self.now = to.min(self.computed_until());
    }

    fn step(&mut self, forward: bool) {
        self.seek(if forward { self.now + INTERVAL } else { self.now.saturating_sub(INTERVAL) });
    }

    fn hash(&self) -> u64 {
        self.fingerprint().bits()
    }

    fn inputs(&self) -> &[Input] {
        &self.simulation.inputs
    }

    fn intervene(&mut self, input: Input) -> Result<(), String> {
        let conditions = self.sample(self.now).conditions;
        if Change::of(&input.intervention)?.applied_to(conditions) == conditions {
            return Err(tr!("The system is already in that state.").to_owned());
        }
        let mut inputs = std::mem::take(&mut self.simulation.inputs);
        inputs.insert(inputs.partition_point(|other| other.at <= input.at), input);
        self.restart(inputs);
        Ok(())
    }

    fn remove_input(&mut self, index: usize) {
        if index < self.inputs().len() {
            let mut inputs = std::mem::take(&mut self.simulation.inputs);
            inputs.remove(index);
            self.restart(inputs);
        }
    }

    fn ineffective_inputs(&self) -> &[Input] {
        &self.simulation.ineffective
    }
}
