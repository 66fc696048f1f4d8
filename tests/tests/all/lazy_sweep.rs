//! Tests lazy replication with thousands of seeds. All guarantees hold with every mechanism
//! enabled, and each guarantee is violated without its mechanism.

use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{Pace, Process, System, Workload};
use protocols::store::lazy::invariants::Ghost;
use protocols::store::lazy::{LazyReplication, Mechanism};
use sim::{
    Clock, Delay, Input, Intervention, Network, Observer, RandomCrashes, Rng, Setup, SimEvent,
    World,
};
use std::collections::BTreeMap;
use suite::seeds::seeds;

/// Watches the promises.
struct Watch {
    lazy: LazyReplication,
    ghost: Ghost,
    fallen: Vec<(&'static str, String)>,
}

impl Observer<System<LazyReplication>> for Watch {
    fn on_event(&mut self, _: Time, _: &SimEvent<'_, System<LazyReplication>>) {}

    fn on_step(&mut self, world: &World<System<LazyReplication>>, node: NodeId) {
        if let Some(Process::Server(state)) = world.state(node) {
            self.fallen.extend(self.ghost.observe(&self.lazy, (node, state)));
        }
    }
}

/// Losses, cuts, crashes and clocks that differ, as far as they are said to.
fn fallen(without: Option<Mechanism>, seed: u64) -> Vec<(&'static str, String)> {
    let mut rng = Rng::new(seed);
    let life = Some(Time::ms(u64::from(100 + rng.below(400)))).filter(|_| rng.below(2) == 0);
    let server =
        LazyReplication { without, life, exchange: Time::ms(100), ..LazyReplication::new(4) };
    let workload = Workload {
        keys: 3,
        read_share: Ratio::percent(30),
        pace: Pace::Closed { think: Time::ms(1)..=Time::ms(60) },
        timeout: Time::ms(200),
        ..Workload::new(4, 4)
    };
    let mut network = Network::uniform(Delay::Uniform(Time::ms(1), Time::ms(40)));
    (network.loss, network.duplication) = (Ratio::percent(5), Ratio::percent(5));
    let nodes = workload.processes();
    let mut setup = Setup::new(System { server: server.clone(), workload }, nodes, seed, network);
    let error = 30_000;
    let mut clock = || Clock {
        offset_us: i64::from(rng.below(2 * error)) - i64::from(error),
        uncertainty: Time::us(error.into()),
        ..Clock::default()
    };
    setup.clocks = (0..4).map(|_| clock()).collect();
    let down = Time::ms(50)..=Time::ms(200);
    setup.crashes = Some(RandomCrashes { among: NodeSet::first(4), every: Time::ms(700), down });
    let cut = Intervention::Part(vec![[NodeId(3)].into_iter().collect()]);
    let faults =
        [(500, cut.clone()), (900, Intervention::Heal), (1_400, cut), (1_800, Intervention::Heal)];
    setup.inputs = faults.map(|(ms, what)| Input { at: Time::ms(ms), what }).into();
    let mut watch = Watch { lazy: server, ghost: Ghost::default(), fallen: Vec::new() };
    let mut world = World::new(&setup, &mut watch);
    world.run(&setup, Time::ms(2_500), &mut watch);
    watch.fallen
}

#[test]
fn with_every_mechanism_nothing_falls() {
    for seed in seeds(2_000) {
        assert_eq!(fallen(None, seed), [], "seed {seed}");
    }
}

#[test]
fn each_promise_rests_on_its_own_mechanism() {
    for (mechanism, promises) in [
        (Mechanism::Dependencies, &["causes-first"][..]),
        (Mechanism::CommitWait, &["later-wins"]),
        // What is back is older than the deletion that others were written after.
        (Mechanism::Tombstones, &["causes-first", "never-back"]),
    ] {
        let mut counts = BTreeMap::<&str, u32>::new();
        for (id, _) in (0..50).flat_map(|seed| fallen(Some(mechanism), seed)) {
            *counts.entry(id).or_default() += 1;
        }
        assert_eq!(counts.into_keys().collect::<Vec<_>>(), promises, "without {mechanism:?}");
    }
}
