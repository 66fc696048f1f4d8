//! Tests that a store has the same events and states inside `protocols::store::any` as on its own.

use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::any::Store;
use protocols::store::client::{Pace, Server, System, Workload};
use protocols::store::dynamo::Dynamo;
use protocols::store::raft::Raft;
use sim::{Delay, Input, Intervention, Network, RandomCrashes, Setup, World};

/// Returns the hash of a six-second run with crashes, a lost disk, message loss and a failed link.
fn hash<S: Server>(server: S, seed: u64) -> u64 {
    let workload = Workload {
        keys: 2,
        pace: Pace::Closed { think: Time::ms(1)..=Time::ms(40) },
        timeout: Time::ms(300),
        attempts: 2,
        ..Workload::new(5, 3)
    };
    let mut network = Network::uniform(Delay::Uniform(Time::ms(1), Time::ms(15)));
    (network.loss, network.duplication) = (Ratio::percent(3), Ratio::percent(3));
    let nodes = workload.processes();
    let mut setup = Setup::new(System { server, workload }, nodes, seed, network);
    let downtime = Time::ms(50)..=Time::ms(200);
    setup.crashes = Some(RandomCrashes {
        among: NodeSet::first(nodes),
        mean_interval: Time::ms(500),
        downtime,
    });
    let link_failure = Intervention::CutLink(NodeId(0), NodeId(1));
    let wipe = Intervention::Restart { node: NodeId(2), wiped: true };
    let faults = [
        (1, Intervention::Crash(NodeId(2))),
        (2, wipe),
        (3, link_failure),
        (4, Intervention::Heal),
    ];
    setup.inputs = faults.map(|(s, intervention)| Input { at: Time::s(s), intervention }).into();
    let mut world = World::new(&setup, &mut ());
    world.run(&setup, Time::s(6), &mut ());
    assert!(world.events() > 1_000, "{} events", world.events());
    world.hash()
}

#[test]
fn wrapping_a_store_does_not_change_its_run() {
    let dynamo = Dynamo { servers: 5, anti_entropy: Some(Time::ms(100)), ..Dynamo::default() };
    for seed in 0..8 {
        assert_eq!(
            hash(<Raft>::new(5), seed),
            hash(Store::Left(Raft::new(5)), seed),
            "seed {seed}"
        );
        assert_eq!(hash(dynamo.clone(), seed), hash(Store::Right(dynamo.clone()), seed), "{seed}");
    }
}
