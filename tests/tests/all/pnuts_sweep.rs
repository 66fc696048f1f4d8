//! Tests PNUTS timeline consistency, in which each record has one master: its guarantees under
//! faults, its latency, and the migration of masters.

use consistency::history::session::Guarantee;
use machine::command::Request;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{
    ClientNote, Key, Note, Op, Outcome, Pace, Process, ProcessDisk, System, Value, Workload,
};
use protocols::store::pnuts::{self, Pnuts, ReadMode, Version};
use sampling::{scaled, seeds};
use sim::{
    Delay, Input, Intervention, Network, Observer, ProcessState, RandomCrashes, Rng, Setup,
    SimEvent, World,
};
use std::collections::BTreeMap;
use suite::clients::ClientHistory;
use suite::faults;

const SERVERS: u8 = 5;
const KEYS: u8 = 3;
const FAULTS_END: Time = Time::s(8);
const END: Time = Time::s(12);

#[derive(Default)]
struct Recorder {
    clients: ClientHistory,
    versions: BTreeMap<(Key, Value), Version>,
    outcomes: Vec<(Time, NodeId, Outcome)>,
    handovers: usize,
}

impl Recorder {
    fn satisfies(&self, guarantee: Guarantee) -> bool {
        let version_of = |_, op| match op {
            Op::Write(key, value) => {
                self.versions.get(&(key, value)).map(|&version| version.into())
            }
            Op::Read(_) => None,
        };
        self.clients.satisfies(guarantee, &version_of)
    }
}

impl Observer<System<Pnuts>> for Recorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, System<Pnuts>>) {
        match event {
            SimEvent::Noted(client, Note::Client(note)) => {
                self.clients.note(at, note);
                if let ClientNote::Returned(_, outcome) = note {
                    self.outcomes.push((at, *client, *outcome));
                }
            }
            SimEvent::Noted(_, Note::Server(pnuts::Note::HandedOver { .. })) => self.handovers += 1,
            _ => {}
        }
    }

    fn on_step(&mut self, world: &World<System<Pnuts>>, node: NodeId) {
        if node.0 >= SERVERS {
            return;
        }
        let disks = disks(world);
        let Some(&(_, disk)) = disks.iter().find(|(server, _)| *server == node) else { return };
        for key in 0..KEYS {
            let masters = Pnuts::masters(SERVERS, key, disks.iter().copied());
            assert!(masters.len() <= 1, "{masters:?} are masters of k{key}");
            let Some(record) = disk.record(key) else { continue };
            let version = self.versions.entry((key, record.value)).or_insert(record.version);
            assert_eq!(*version, record.version, "each write has exactly one version");
        }
    }
}

/// The disks of all servers that have started.
fn disks(world: &World<System<Pnuts>>) -> Vec<(NodeId, &pnuts::Disk)> {
    let disk = |server| match world.process_state(server) {
        ProcessState::Up(Process::Server(state)) => Some((server, state.disk())),
        ProcessState::Down(ProcessDisk::Server(disk)) => Some((server, disk)),
        _ => None,
    };
    (0..SERVERS).map(NodeId).filter_map(disk).collect()
}

fn workload(pace: Pace) -> Workload {
    Workload {
        keys: KEYS,
        read_share: Ratio::percent(60),
        pace,
        begin: Time::ms(100),
        timeout: Time::ms(700),
        attempts: 2,
        ..Workload::new(SERVERS, SERVERS)
    }
}

/// A run with faults drawn from `seed`.
fn with_faults(read: ReadMode, seed: u64) -> Setup<System<Pnuts>> {
    let mut rng = Rng::new(seed);
    let mut server = Pnuts::new(SERVERS, Time::ms(80), read);
    server.moves_after = [0, 1, 3][rng.below(3) as usize];
    server.clients_move = rng.below(2) == 0;
    let slowest = Time::ms(u64::from(2 + rng.below(38)));
    let mut network = Network::uniform(Delay::Uniform(Time::us(500), slowest));
    network.loss = Ratio::percent(rng.below(6));
    network.duplication = Ratio::percent(rng.below(6));
    let workload = workload(Pace::Closed { think: Time::ms(1)..=Time::ms(40) });
    let nodes = workload.processes();
    let mut setup = Setup::new(System { server, workload }, nodes, seed, network);
    setup.colocated_with = (0..nodes as u8).map(|node| NodeId(node % SERVERS)).collect();
    setup.crashes = (rng.below(3) > 0).then(|| RandomCrashes {
        among: NodeSet::first(SERVERS.into()),
        mean_interval: Time::ms(u64::from(600 + rng.below(3_000))),
        downtime: Time::ms(50)..=Time::ms(800),
    });
    setup.inputs = faults::link_faults(&mut rng, SERVERS, FAULTS_END);
    setup
}

/// Runs `setup`. Clients start no new operation after [`FAULTS_END`].
fn run(setup: &Setup<System<Pnuts>>) -> (World<System<Pnuts>>, Recorder) {
    let mut recorder = Recorder::default();
    let mut world = World::new(setup, &mut recorder);
    world.run(setup, FAULTS_END, &mut recorder);
    let mut quiet = setup.clone();
    (quiet.crashes, quiet.machine.workload.pace) = (None, Pace::Manual);
    world.run(&quiet, END, &mut recorder);
    recorder.clients.history.close();
    (world, recorder)
}

/// Runs 1,000 seeds. Asserts `holds` and the convergence of the replicas for every run.
fn sweep(read: ReadMode, holds: impl Fn(&Recorder) -> bool) {
    let (mut answered, mut handovers) = (0, 0);
    for seed in seeds(1_000) {
        let (world, recorder) = run(&with_faults(read, seed));
        assert!(holds(&recorder), "seed {seed}: {read:?} violates its guarantee");
        let disks = disks(&world);
        for key in 0..KEYS {
            let records = disks.iter().map(|(_, disk)| disk.record(key)).collect::<Vec<_>>();
            assert!(
                records.iter().all(|record| *record == records[0]),
                "seed {seed}: replicas differ"
            );
        }
        answered += recorder.clients.success_count();
        handovers += recorder.handovers;
    }
    assert!(
        answered > scaled(100_000) && handovers > scaled(1_000),
        "{answered}, {handovers}: too little coverage"
    );
}

fn can_violate(read: ReadMode, holds: impl Fn(&Recorder) -> bool) -> bool {
    (0..100).any(|seed| !holds(&run(&with_faults(read, seed)).1))
}

#[test]
fn read_any_returns_a_version_from_the_timeline() {
    // Every value that was read has a version in the timeline, and the replicas converge.
    sweep(ReadMode::Any, |recorder| recorder.satisfies(Guarantee::StaleFor(END)));
    assert!(can_violate(ReadMode::Any, |recorder| recorder.satisfies(Guarantee::MonotonicReads)));
    assert!(can_violate(ReadMode::Any, |recorder| recorder.satisfies(Guarantee::ReadYourWrites)));
}

#[test]
fn read_critical_gives_session_guarantees_per_record() {
    sweep(ReadMode::Critical, |recorder| {
        recorder.satisfies(Guarantee::MonotonicReads)
            && recorder.satisfies(Guarantee::ReadYourWrites)
    });
    assert!(can_violate(ReadMode::Critical, |recorder| recorder.satisfies(Guarantee::Causal)));
}

#[test]
fn read_latest_is_linearizable() {
    sweep(ReadMode::Latest, |recorder| recorder.clients.is_linearizable());
    assert!(can_violate(ReadMode::Critical, |recorder| recorder.clients.is_linearizable()));
}

/// One client at each server. Every message takes half of the [`round_trip`] between its regions.
fn fault_free(server: Pnuts, inputs: Vec<Input>) -> Setup<System<Pnuts>> {
    let workload = workload(Pace::Manual);
    let nodes = workload.processes();
    let mut network = Network::uniform(Delay::Fixed(Time::ZERO));
    let region = |node: usize| NodeId((node % usize::from(SERVERS)) as u8);
    let links = (0..nodes * nodes).map(|link| (region(link / nodes), region(link % nodes)));
    network.delays = links.map(|(a, b)| Delay::Fixed(round_trip(a, b) / 2)).collect();
    network.kinds = (0..(nodes * nodes) as u8).collect();
    let mut setup = Setup::new(System { server, workload }, nodes, 1, network);
    setup.colocated_with = (0..nodes as u8).map(|node| NodeId(node % SERVERS)).collect();
    setup.inputs = inputs;
    setup
}

fn round_trip(a: NodeId, b: NodeId) -> Time {
    Time::ms(1 + 40 * u64::from(a.0.abs_diff(b.0)))
}

/// Makes the client of the server `home` send a request.
fn request(at: Time, home: u8, request: Request) -> Input {
    let code = request.code();
    Input { at, intervention: Intervention::Command { node: NodeId(SERVERS + home), code } }
}

#[test]
fn a_record_moves_to_where_it_is_written() {
    let server = Pnuts::new(SERVERS, Time::ms(161), ReadMode::Any);
    // Key 0 begins at A; D writes it five times.
    let writes = (1..=5).map(|n| request(Time::s(n), 3, Request::write(0))).collect();
    let (_, recorder) = run(&fault_free(server, writes));
    let latencies = recorder.outcomes.iter().zip(1..).map(|((at, _, outcome), n)| {
        assert_eq!(*outcome, Outcome::Written);
        *at - Time::s(n)
    });
    let at_home = round_trip(NodeId(3), NodeId(3));
    let through_a = at_home + round_trip(NodeId(3), NodeId(0));
    assert_eq!(latencies.collect::<Vec<_>>(), [through_a, through_a, through_a, at_home, at_home]);
}

#[test]
fn a_client_partitioned_from_the_master_can_read_but_not_write() {
    let inputs = vec![
        request(Time::s(1), 0, Request::write(0)),
        Input {
            at: Time::s(2),
            intervention: Intervention::Partition(vec![[NodeId(3)].into_iter().collect()]),
        },
        request(Time::s(4), 3, Request::write(0)),
        request(Time::s(5), 3, Request::read(0)),
        request(Time::s(6), 0, Request::write(0)),
    ];
    let (_, recorder) = run(&fault_free(Pnuts::new(SERVERS, Time::ms(161), ReadMode::Any), inputs));
    let outcomes = recorder.outcomes.iter().map(|&(_, _, outcome)| outcome).collect::<Vec<_>>();
    assert_eq!(
        outcomes,
        [Outcome::Written, Outcome::Refused, Outcome::Read(1, 1), Outcome::Written]
    );
}
