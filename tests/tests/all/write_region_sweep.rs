//! Tests the store with one write region under partitions, crashes, and messages that are lost,
//! duplicated or reordered.

use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{Note, Pace, Process, System, Workload};
use protocols::store::write_region::{Level, WriteRegion};
use sampling::{scaled, seeds};
use sim::{Delay, Network, Observer, RandomCrashes, Rng, Setup, SimEvent, World};
use suite::clients::ClientHistory;
use suite::faults;

/// The time at which faults and requests stop.
const FAULTS_END: Time = Time::s(8);
const END: Time = Time::s(12);

#[derive(Default)]
struct Recorder {
    clients: ClientHistory,
    quorum_changes: usize,
}

impl Observer<System<WriteRegion>> for Recorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, System<WriteRegion>>) {
        match event {
            SimEvent::Noted(_, Note::Client(note)) => self.clients.note(at, note),
            SimEvent::Noted(_, Note::Server(_)) => self.quorum_changes += 1,
            _ => {}
        }
    }
}

/// Runs two to five regions under faults, and checks that each ends with every acknowledged write.
fn run(level: Level, seed: u64) -> Recorder {
    let (mut rng, servers) = (Rng::new(seed), 2 + (seed % 4) as u8);
    let server = WriteRegion { servers, writer: NodeId(0), level, heartbeat: Time::ms(50) };
    let slowest = Time::ms(u64::from(2 + rng.below(40)));
    let mut network = Network::uniform(Delay::Uniform(Time::us(500), slowest));
    network.loss = Ratio::percent(rng.below(6));
    network.duplication = Ratio::percent(rng.below(6));
    let workload = Workload {
        keys: 3,
        read_share: Ratio::percent(80),
        pace: Pace::Closed { think: Time::ms(1)..=Time::ms(60) },
        timeout: Time::ms(200),
        attempts: 2,
        ..Workload::new(servers, servers)
    };
    let (nodes, regions) = (workload.processes(), NodeSet::first(servers.into()));
    let mut setup = Setup::new(System { server, workload }, nodes, seed, network);
    setup.colocated_with = (0..nodes as u8).map(|node| NodeId(node % servers)).collect();
    let downtime = Time::ms(10)..=Time::ms(800);
    setup.crashes = Some(RandomCrashes { among: regions, mean_interval: Time::s(3), downtime });
    setup.inputs = faults::link_faults(&mut rng, servers, FAULTS_END);
    let mut recorder = Recorder::default();
    let mut world = World::new(&setup, &mut recorder);
    world.run(&setup, FAULTS_END, &mut recorder);
    (setup.crashes, setup.machine.workload.pace) = (None, Pace::Manual);
    setup.network.loss = Ratio::ZERO;
    world.run(&setup, END, &mut recorder);
    recorder.clients.history.close();
    let state = |region| match world.state(region) {
        Some(Process::Server(state)) => state,
        _ => panic!("seed {seed}: {region} is still down"),
    };
    let log = &state(NodeId(0)).log;
    assert!(recorder.clients.acknowledged().all(|(id, _)| log.contains(id)), "seed {seed}");
    for region in regions.iter().map(state) {
        assert!(region.log == *log && region.committed == log.end().offset, "seed {seed}");
    }
    recorder
}

#[test]
fn the_strong_level_is_linearizable_while_its_quorum_changes() {
    let (mut answered, mut quorum_changes) = (0, 0);
    for seed in seeds(1_000) {
        let recorder = run(Level::Strong, seed);
        assert!(recorder.clients.is_linearizable(), "seed {seed}");
        answered += recorder.clients.success_count();
        quorum_changes += recorder.quorum_changes;
    }
    assert!(answered > scaled(50_000), "{answered} requests were answered");
    assert!(quorum_changes > scaled(1_000), "the quorum changed {quorum_changes} times");
}

#[test]
fn the_weaker_levels_converge_but_are_not_linearizable() {
    let bounded = Level::Bounded { versions: 3, age: Time::ms(300) };
    for level in [bounded, Level::Session, Level::Eventual] {
        let violations = seeds(200).filter(|seed| !run(level, *seed).clients.is_linearizable());
        assert!(violations.count() > scaled(50), "{level:?}");
    }
}
