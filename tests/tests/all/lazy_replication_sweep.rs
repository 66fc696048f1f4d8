//! Tests lazy replication with thousands of seeds. All guarantees hold with every mechanism
//! enabled, and each guarantee is violated without its mechanism.

use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{Pace, Process, System, Workload};
use protocols::store::lazy::invariants::Ghost;
use protocols::store::lazy::{LazyReplication, Mechanism};
use sampling::seeds;
use sim::{
    Clock, Delay, Input, Intervention, Network, Observer, RandomCrashes, Rng, Setup, SimEvent,
    World,
};
use std::collections::BTreeMap;

/// Checks the invariants after every step.
struct Recorder {
    lazy: LazyReplication,
    ghost: Ghost,
    violations: Vec<(&'static str, String)>,
}

impl Observer<System<LazyReplication>> for Recorder {
    fn on_event(&mut self, _: Time, _: &SimEvent<'_, System<LazyReplication>>) {}

    fn on_step(&mut self, world: &World<System<LazyReplication>>, node: NodeId) {
        if let Some(Process::Server(state)) = world.state(node) {
            self.violations.extend(self.ghost.observe(&self.lazy, (node, state)));
        }
    }
}

/// Runs with message loss, partitions, crashes and clock offsets within the declared uncertainty.
/// Returns the id and the explanation of each violation.
fn violations(
    disabled: Option<Mechanism>,
    joint_merge: bool,
    seed: u64,
) -> Vec<(&'static str, String)> {
    let mut rng = Rng::new(seed);
    let lifetime = Time::ms(u64::from(100 + rng.below(400)));
    let ttl = (rng.below(2) == 0).then_some(lifetime);
    let server = LazyReplication {
        disabled,
        ttl,
        joint_merge,
        exchange: Time::ms(100),
        ..LazyReplication::new(4)
    };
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
    let max_error_us = 30_000;
    let mut clock = || Clock {
        offset_us: i64::from(rng.below(2 * max_error_us)) - i64::from(max_error_us),
        uncertainty: Time::us(max_error_us.into()),
        ..Clock::default()
    };
    setup.clocks = (0..4).map(|_| clock()).collect();
    let downtime = Time::ms(50)..=Time::ms(200);
    setup.crashes =
        Some(RandomCrashes { among: NodeSet::first(4), mean_interval: Time::ms(700), downtime });
    let partition = Intervention::Partition(vec![[NodeId(3)].into_iter().collect()]);
    let faults = [
        (500, partition.clone()),
        (900, Intervention::Heal),
        (1_400, partition),
        (1_800, Intervention::Heal),
    ];
    setup.inputs = faults.map(|(ms, intervention)| Input { at: Time::ms(ms), intervention }).into();
    let mut recorder = Recorder { lazy: server, ghost: Ghost::default(), violations: Vec::new() };
    let mut world = World::new(&setup, &mut recorder);
    world.run(&setup, Time::ms(2_500), &mut recorder);
    recorder.violations
}

#[test]
fn all_invariants_hold_with_every_mechanism() {
    for seed in seeds(2_000) {
        for joint_merge in [false, true] {
            assert_eq!(violations(None, joint_merge, seed), [], "seed {seed}, {joint_merge}");
        }
    }
}

#[test]
fn each_invariant_depends_on_its_own_mechanism() {
    for (mechanism, expected) in [
        (Mechanism::Dependencies, &["causes-first"][..]),
        (Mechanism::CommitWait, &["later-wins"]),
        // A resurrected value is older than its deletion, on which other writes causally depend.
        (Mechanism::Tombstones, &["causes-first", "never-back"]),
    ] {
        let mut counts = BTreeMap::<&str, u32>::new();
        for (id, _) in (0..50).flat_map(|seed| violations(Some(mechanism), false, seed)) {
            *counts.entry(id).or_default() += 1;
        }
        assert_eq!(counts.into_keys().collect::<Vec<_>>(), expected, "without {mechanism:?}");
    }
}
