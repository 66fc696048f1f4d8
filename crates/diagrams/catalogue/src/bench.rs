//! The simulator's benchmark: five Raft servers under a steady workload.
//!
//! The same run is used natively and in the browser. The caller measures the elapsed time.

use machine::{NodeSet, Time};
use protocols::store::client::{Pace, System, Workload};
use protocols::store::raft::Raft;
use sim::{Delay, Network, Observer, Setup, SimEvent, Timeline, World};

type Cluster = System<Raft>;

/// Five servers, five clients that ask again 20 ms after each answer, 5 to 15 ms one way.
fn setup() -> Setup<Cluster> {
    let think = Time::ZERO..=Time::ms(40);
    let workload = Workload { pace: Pace::Closed { think }, attempts: 2, ..Workload::new(5, 5) };
    let nodes = workload.processes();
    let network = Network::uniform(Delay::Uniform(Time::ms(5), Time::ms(15)));
    Setup::new(System { server: Raft::new(5), workload }, nodes, 7, network)
}

/// An observer that counts delivered messages.
struct Arrivals(u64);

impl Observer<Cluster> for Arrivals {
    fn on_event(&mut self, _: Time, event: &SimEvent<'_, Cluster>) {
        self.0 += u64::from(matches!(event, SimEvent::Arrived(_)));
    }
}

/// The benchmark run without the checkpoints that rewinding needs.
pub struct PlainBenchmark {
    setup: Setup<Cluster>,
    world: World<Cluster>,
}

impl Default for PlainBenchmark {
    fn default() -> Self {
        let setup = setup();
        Self { world: World::new(&setup, &mut ()), setup }
    }
}

impl PlainBenchmark {
    /// Simulates `events` more events and returns the number of messages delivered by them.
    pub fn run(&mut self, events: u32) -> u64 {
        let mut arrivals = Arrivals(0);
        for _ in 0..events {
            self.world.next(&self.setup, Time::MAX, &mut arrivals);
        }
        arrivals.0
    }
}

/// The benchmark run with checkpoints, so that it can be rewound.
pub struct RewindableBenchmark(Timeline<Cluster, ()>);

impl Default for RewindableBenchmark {
    fn default() -> Self {
        Self(Timeline::new(setup(), Time::MAX, Time::ms(200), ()))
    }
}

impl RewindableBenchmark {
    /// Simulates `events` more events.
    pub fn run(&mut self, events: u32) {
        self.0.work(events);
    }

    /// Returns the virtual time simulated so far.
    #[must_use]
    pub fn computed(&self) -> Time {
        self.0.computed()
    }

    /// Returns the number of events simulated so far.
    #[must_use]
    pub fn events(&self) -> u64 {
        self.0.events()
    }

    /// Moves the playhead to a fraction of the simulated time, given in millionths.
    pub fn seek(&mut self, millionths: u32) {
        let to = u128::from(self.computed().as_us()) * u128::from(millionths) / 1_000_000;
        self.0.seek(Time::us(to as u64));
    }

    /// Returns the number of processes that are up at the playhead. This gives the benchmark a
    /// result to read after a seek.
    #[must_use]
    pub fn running_processes(&self) -> usize {
        let world = self.0.playhead();
        NodeSet::first(world.size()).iter().filter(|node| world.state(*node).is_some()).count()
    }
}
