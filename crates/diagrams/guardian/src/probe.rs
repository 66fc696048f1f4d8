//! An auxiliary run that executes one event at a time and stops when an invariant is violated.

use super::config::{Store, cluster_config};
use super::params::Params;
use machine::{NodeId, Time};
use sim::{Input, Observer, Setup, SimEvent, World};
use store_kit::cluster::{self, Cluster, HistoryRecorder, ObservableStore};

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
    checks_linearizability: bool,
    observations: Observations,
}

/// The clients' history, the invariants' auxiliary state, and the time of a violation.
struct Observations {
    recorder: HistoryRecorder,
    ghost: <Store as ObservableStore>::Ghost,
    violated_at: Option<Time>,
}

/// An observer that updates the [`Observations`] and passes each event to a callback.
struct ProbeObserver<'a> {
    store: &'a Store,
    observations: &'a mut Observations,
    callback: &'a mut dyn FnMut(&Event<'_>),
}

impl Observer<Cluster<Store>> for ProbeObserver<'_> {
    fn on_event(&mut self, at: Time, event: &Event<'_>) {
        self.observations.recorder.on_event(at, event);
        (self.callback)(event);
    }

    fn on_step(&mut self, world: &World<Cluster<Store>>, node: NodeId) {
        let server = |id| cluster::server(world, id);
        if !self.store.check_invariants(&mut self.observations.ghost, &server, node).is_empty() {
            self.observations.violated_at = Some(world.now());
        }
    }
}

impl Probe {
    /// Starts a run with these parameters and interventions.
    pub fn new(params: &Params, inputs: Vec<Input>) -> Self {
        let trial = cluster_config(params).trial((), params.length);
        let mut setup = trial.setup;
        (setup.inputs, setup.limits.events) = (inputs, EVENTS_MAX);
        let store = &setup.machine.server;
        let mut observations =
            Observations { recorder: trial.record, ghost: store.ghost(), violated_at: None };
        let mut observer =
            ProbeObserver { store, observations: &mut observations, callback: &mut |_| {} };
        let world = World::new(&setup, &mut observer);
        Self {
            setup,
            world,
            end: trial.end,
            checks_linearizability: params.guard.invariant_id().is_none(),
            observations,
        }
    }

    /// Executes the next event, and reports it to `callback`. Returns false if the run is over.
    pub fn step(&mut self, callback: &mut dyn FnMut(&Event<'_>)) -> bool {
        let store = &self.setup.machine.server;
        let mut observer = ProbeObserver { store, observations: &mut self.observations, callback };
        observer.observations.violated_at.is_none()
            && self.world.next(&self.setup, self.end, &mut observer)
    }

    /// Runs to the end. Returns the time at which an invariant or linearizability was violated.
    pub fn finish(&mut self) -> Option<Time> {
        while self.step(&mut |_| {}) {}
        let recorder = std::mem::take(&mut self.observations.recorder);
        // The run stops at a violated invariant, so a violation of linearizability cannot be later.
        self.checks_linearizability
            .then(|| recorder.violation_time())
            .flatten()
            .or(self.observations.violated_at)
    }
}
