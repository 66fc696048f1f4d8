//! Auxiliary runs, which a diagram measures but does not display. Examples are one run for each
//! kind of fault, for each leaf of a tree, or with and without a mechanism.
//!
//! These runs are never rewound, so they have no playhead and no checkpoints. A run's world is
//! created when the run starts and dropped when it ends. Only its record is kept.

use machine::{Machine, Time};
use sim::{Observer, Setup, World};

/// One run of a batch.
pub struct AuxiliaryRun<K, M: Machine, R> {
    /// The key by which the diagram identifies the run.
    pub key: K,
    /// The configuration of the simulation.
    pub setup: Setup<M>,
    /// The virtual time at which the run ends.
    pub end: Time,
    /// The observer that records the run.
    pub record: R,
}

/// A queue of runs that are simulated one after another, in slices of bounded length.
pub struct Batch<K, M: Machine, R> {
    /// The unfinished runs in reverse order, so the current run is last.
    waiting: Vec<AuxiliaryRun<K, M, R>>,
    /// The world of the current run, once that run has started.
    world: Option<World<M>>,
}

impl<K, M: Machine, R: Observer<M>> Batch<K, M, R> {
    /// Creates a batch without starting any run.
    pub fn new(runs: impl IntoIterator<Item = AuxiliaryRun<K, M, R>>) -> Self {
        let mut waiting: Vec<_> = runs.into_iter().collect();
        waiting.reverse();
        Self { waiting, world: None }
    }

    /// Returns the number of unfinished runs.
    pub fn remaining(&self) -> usize {
        self.waiting.len()
    }

    /// Simulates at most `events` events of the current run. Returns the run if it has reached its
    /// end or its event limit.
    pub fn work(&mut self, events: u32) -> Option<AuxiliaryRun<K, M, R>> {
        let AuxiliaryRun { setup, end, record, .. } = self.waiting.last_mut()?;
        let world = self.world.get_or_insert_with(|| World::new(setup, record));
        for _ in 0..events {
            if !world.next(setup, *end, record) {
                self.world = None;
                return self.waiting.pop();
            }
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use machine::{Effects, Event, NodeId};
    use sim::{Delay, Network, SimEvent};

    /// A machine whose timer fires every 10 ms.
    #[derive(Clone, Debug)]
    struct Clock;

    impl Machine for Clock {
        type State = ();
        type Disk = ();
        type Msg = ();
        type Timer = ();
        type Note = ();

        fn boot(&self, _: NodeId, (): (), out: &mut Effects<Self>) {
            out.set_timer((), Time::ms(10)..=Time::ms(10));
        }

        fn step(&self, _: NodeId, (): &mut (), _: Event<Self>, out: &mut Effects<Self>) {
            out.set_timer((), Time::ms(10)..=Time::ms(10));
        }

        fn crash(&self, (): ()) {}
    }

    /// An observer that counts timeouts.
    struct Ticks(u32);

    impl Observer<Clock> for Ticks {
        fn on_event(&mut self, _: Time, event: &SimEvent<'_, Clock>) {
            self.0 += u32::from(matches!(event, SimEvent::TimedOut(..)));
        }
    }

    #[test]
    fn runs_finish_in_order_and_return_their_records() {
        let run = |ticks: u64| {
            let network = Network::uniform(Delay::Fixed(Time::ms(1)));
            let setup = Setup::new(Clock, 1, 1, network);
            AuxiliaryRun { key: ticks, setup, end: Time::ms(10 * ticks), record: Ticks(0) }
        };
        let mut batch = Batch::new([3, 0, 40].map(run));
        let mut ended = Vec::new();
        while batch.remaining() > 0 {
            ended.extend(batch.work(7).map(|run| (run.key, run.record.0)));
        }
        assert_eq!(ended, [(3, 3), (0, 0), (40, 40)]);
        assert!(batch.work(7).is_none());
    }
}
