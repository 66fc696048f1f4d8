//! An auxiliary run that executes one event at a time and stops when an invariant is violated.

use super::diagram::{Store, design};
use super::params::Params;
use crate::kit::cluster::{self, Cluster, HistoryRecorder, ObservableStore};
use machine::{NodeId, Time};
use sim::{Input, Observer, Setup, SimEvent, World};

/// A simulator event in a [`Probe`].
pub type Event<'a> = SimEvent<'a, Cluster<Store>>;

/// The largest number of events in a probe, which must finish within a frame or two.
pub const EVENTS_MAX: u64 = 32_768;

/// An auxiliary run in progress. The caller may change its configuration between events.
pub struct Probe {
    /// The configuration of the run.
    pub setup: Setup<Cluster<Store>>,
    /// The current state of the simulation.
    pub world: World<Cluster<Store>>,
    end: Time,
    /// True if the history must be linearizable.
    linear: bool,
    seen: Observations,
}

/// The clients' history, the invariants' auxiliary state, and the time of a violation.
struct Observations {
    heard: HistoryRecorder,
    ghost: <Store as ObservableStore>::Ghost,
    fallen: Option<Time>,
}

/// An observer that updates the [`Observations`] and passes each event to a callback.
struct ProbeObserver<'a>(&'a Store, &'a mut Observations, &'a mut dyn FnMut(&Event<'_>));

impl Observer<Cluster<Store>> for ProbeObserver<'_> {
    fn on_event(&mut self, at: Time, what: &Event<'_>) {
        self.1.heard.on_event(at, what);
        self.2(what);
    }

    fn on_step(&mut self, world: &World<Cluster<Store>>, node: NodeId) {
        if !self
            .0
            .check_invariants(&mut self.1.ghost, &|at| cluster::server(world, at), node)
            .is_empty()
        {
            self.1.fallen = Some(world.now());
        }
    }
}

impl Probe {
    /// The run of these parameters and interventions, at its start.
    pub fn new(params: &Params, inputs: Vec<Input>) -> Self {
        let trial = design(params).trial((), params.length);
        let mut setup = trial.setup;
        (setup.inputs, setup.limits.events) = (inputs, EVENTS_MAX);
        let store = &setup.machine.server;
        let mut seen = Observations { heard: trial.record, ghost: store.ghost(), fallen: None };
        let world = World::new(&setup, &mut ProbeObserver(store, &mut seen, &mut |_| {}));
        Self { setup, world, end: trial.end, linear: params.guard.rule().is_none(), seen }
    }

    /// Lets the next event happen; false if the run is over.
    pub fn step(&mut self, see: &mut dyn FnMut(&Event<'_>)) -> bool {
        let mut watcher = ProbeObserver(&self.setup.machine.server, &mut self.seen, see);
        watcher.1.fallen.is_none() && self.world.next(&self.setup, self.end, &mut watcher)
    }

    /// Runs to the end; returns when an invariant fell or the history stopped being linearizable.
    pub fn finish(&mut self) -> Option<Time> {
        while self.step(&mut |_| {}) {}
        let heard = std::mem::take(&mut self.seen.heard);
        // The run ends where an invariant falls, so a contradiction is no later.
        self.linear.then(|| heard.violation_time()).flatten().or(self.seen.fallen)
    }
}
