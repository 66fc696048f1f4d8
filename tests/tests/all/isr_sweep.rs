//! Tests the log with an in-sync replica set under random faults: the safe configuration keeps
//! every acknowledged write, and each weaker setting loses one.

use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{Note, Pace, Process, System, Workload};
use protocols::store::isr::{self, Acks, Disk, IsrLog, Kraft};
use sampling::{scaled, seeds};
use sim::{
    Delay, Input, Intervention, Network, Observer, RandomCrashes, Rng, Setup, SimEvent, World,
};
use suite::clients::ClientHistory;
use suite::faults;

/// The time at which faults and requests stop.
const FAULTS_END: Time = Time::s(8);
const END: Time = Time::s(12);

#[derive(Default)]
struct Recorder {
    clients: ClientHistory,
    elections: usize,
    truncations: usize,
}

impl Observer<System<IsrLog>> for Recorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, System<IsrLog>>) {
        match event {
            SimEvent::Noted(_, Note::Client(note)) => self.clients.note(at, note),
            SimEvent::Noted(_, Note::Server(isr::Note::Elected { .. })) => self.elections += 1,
            SimEvent::Noted(_, Note::Server(isr::Note::Truncated(_))) => self.truncations += 1,
            _ => {}
        }
    }
}

/// A finished run.
struct Finished {
    recorder: Recorder,
    /// The disks of the replicas.
    disks: Vec<Disk>,
}

impl Finished {
    /// Returns the number of acknowledged writes that no replica stores.
    fn lost(&self) -> usize {
        let acknowledged = self.recorder.clients.acknowledged();
        acknowledged.filter(|(id, _)| !self.disks.iter().any(|disk| disk.log.contains(*id))).count()
    }
}

/// Returns three or four replicas and a controller in the safe configuration.
fn safe(seed: u64) -> IsrLog {
    IsrLog { max_lag: Time::ms(200), ..IsrLog::new(4 + (seed % 2) as u8) }
}

/// Runs `server` with partitions, crashes, message loss and duplication, all drawn from `seed`.
/// The server `wiped` also loses its disk once.
fn run(server: IsrLog, seed: u64, wiped: Option<NodeId>) -> Finished {
    let (mut rng, servers, replicas) = (Rng::new(seed), server.servers, server.replicas());
    let slowest = Time::ms(u64::from(2 + rng.below(60)));
    let mut network = Network::uniform(Delay::Uniform(Time::us(500), slowest));
    network.loss = Ratio::percent(rng.below(6));
    network.duplication = Ratio::percent(rng.below(6));
    let workload = Workload {
        keys: 3,
        pace: Pace::Closed { think: Time::ms(1)..=Time::ms(60) },
        begin: Time::ms(300),
        timeout: Time::ms(400),
        attempts: 2,
        ..Workload::new(servers, servers)
    };
    let nodes = workload.processes();
    let mut setup = Setup::new(System { server, workload }, nodes, seed, network);
    setup.colocated_with = (0..nodes as u8).map(|node| NodeId(node % servers)).collect();
    setup.crashes = (rng.below(3) > 0).then(|| RandomCrashes {
        among: NodeSet::first(servers.into()),
        mean_interval: Time::ms(u64::from(600 + rng.below(3_000))),
        downtime: Time::ms(10)..=Time::ms(800),
    });
    setup.inputs = faults::link_faults(&mut rng, servers, FAULTS_END);
    if let Some(node) = wiped {
        let at = Time::ms(u64::from(1_000 + rng.below(6_000)));
        let restart_at = at + Time::ms(u64::from(1 + rng.below(600)));
        setup.inputs.push(Input { at, intervention: Intervention::Crash(node) });
        setup.inputs.push(Input {
            at: restart_at,
            intervention: Intervention::Restart { node, wiped: true },
        });
        setup.inputs.sort_by_key(|input| input.at);
    }
    let mut recorder = Recorder::default();
    let mut world = World::new(&setup, &mut recorder);
    world.run(&setup, FAULTS_END, &mut recorder);
    (setup.crashes, setup.machine.workload.pace) = (None, Pace::Manual);
    setup.network.loss = Ratio::ZERO;
    world.run(&setup, END, &mut recorder);
    recorder.clients.history.close();
    let disk = |replica| match world.state(replica) {
        Some(Process::Server(state)) => state.disk.clone(),
        _ => panic!("seed {seed}: {replica} is still down"),
    };
    Finished { recorder, disks: replicas.iter().map(disk).collect() }
}

#[test]
fn the_safe_configuration_survives_the_loss_of_any_replicas_disk() {
    let (mut answered, mut elections, mut truncations) = (0, 0, 0);
    for seed in seeds(2_000) {
        let (server, wiped) = (safe(seed), NodeId((seed / 2 % 3) as u8));
        let result = run(server.clone(), seed, Some(wiped));
        assert_eq!(result.lost(), 0, "seed {seed}");
        assert!(result.recorder.clients.is_linearizable(), "seed {seed}");
        for disk in &result.disks {
            assert_eq!(disk.metadata.in_sync, server.replicas(), "seed {seed}: the set regrows");
            assert!(disk.log == result.disks[0].log, "seed {seed}: the logs converge");
            assert_eq!(disk.high_watermark, disk.log.end().offset, "seed {seed}");
        }
        answered += result.recorder.clients.success_count();
        elections += result.recorder.elections;
        truncations += result.recorder.truncations;
    }
    assert!(answered > scaled(100_000), "{answered} requests were answered");
    assert!(elections > scaled(4_000) && truncations > scaled(500), "{elections}, {truncations}");
}

#[test]
fn the_safe_configuration_survives_the_loss_of_the_controllers_disk() {
    for seed in seeds(300) {
        let result = run(safe(seed), seed, Some(safe(seed).controller));
        assert_eq!(result.lost(), 0, "seed {seed}");
        assert!(result.recorder.clients.is_linearizable(), "seed {seed}");
    }
}

#[test]
fn a_minimum_of_one_is_safe_while_no_disk_is_lost() {
    for seed in seeds(300) {
        let result = run(IsrLog { min_in_sync: 1, ..safe(seed) }, seed, None);
        assert_eq!(result.lost(), 0, "seed {seed}");
    }
}

#[test]
fn kafkas_own_rules_survive_the_loss_of_a_disk_but_allow_stale_reads() {
    let kraft = Some(Kraft { heartbeat: Time::ms(100), session: Time::ms(300) });
    let run_with =
        |seed, wiped| run(IsrLog { kraft, max_lag: Time::s(1), ..safe(seed) }, seed, wiped);
    for seed in seeds(1_000) {
        let result = run_with(seed, Some(NodeId((seed / 2 % 3) as u8)));
        assert_eq!(result.lost(), 0, "seed {seed}");
        for disk in &result.disks {
            assert_eq!(disk.metadata.in_sync, safe(seed).replicas(), "seed {seed}");
            assert!(disk.log == result.disks[0].log, "seed {seed}: the logs converge");
        }
    }
    assert!((0..2_000).any(|seed| !run_with(seed, None).recorder.clients.is_linearizable()));
}

#[test]
fn each_weaker_setting_loses_an_acknowledged_write() {
    let loses = |weaken: fn(IsrLog) -> IsrLog, wiped| {
        (0..2_000).any(|seed| run(weaken(safe(seed)), seed, wiped).lost() > 0)
    };
    assert!(loses(|safe| IsrLog { acks: Acks::Leader, ..safe }, None));
    assert!(loses(|safe| IsrLog { min_in_sync: 1, ..safe }, Some(NodeId(0))));
    assert!(loses(|safe| IsrLog { unclean_election: true, ..safe }, None));
}
