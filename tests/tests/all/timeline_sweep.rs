//! Tests records that each have one master: their guarantees under faults, their cost, and the
//! migration of masters.

use check::history::session::Guarantee;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{
    ClientNote, Key, Note, Op, Outcome, Pace, Process, ProcessDisk, System, Value, Workload,
};
use protocols::store::pnuts::{self, Pnuts, ReadMode, Version};
use sim::{
    Delay, Input, Intervention, Network, Observer, ProcessState, RandomCrashes, Rng, Setup,
    SimEvent, World,
};
use std::collections::BTreeMap;
use suite::clients::ClientHistory;
use suite::faults;
use suite::seeds::{all_seeds, seeds};

const SERVERS: u8 = 5;
const KEYS: u8 = 3;
const QUIET: Time = Time::s(8);
const END: Time = Time::s(12);

#[derive(Default)]
struct Watch {
    clients: ClientHistory,
    versions: BTreeMap<(Key, Value), Version>,
    outcomes: Vec<(Time, NodeId, Outcome)>,
    moved: usize,
}

impl Watch {
    fn keeps(&self, guarantee: Guarantee) -> bool {
        let place = |_, op| match op {
            Op::Write(key, value) => {
                self.versions.get(&(key, value)).map(|&version| version.into())
            }
            Op::Read(_) => None,
        };
        self.clients.keep(guarantee, &place)
    }
}

impl Observer<System<Pnuts>> for Watch {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, System<Pnuts>>) {
        match what {
            SimEvent::Noted(client, Note::Client(note)) => {
                self.clients.note(at, note);
                if let ClientNote::Returned(_, outcome) = note {
                    self.outcomes.push((at, *client, *outcome));
                }
            }
            SimEvent::Noted(_, Note::Server(pnuts::Note::HandedOver { .. })) => self.moved += 1,
            _ => {}
        }
    }

    fn on_step(&mut self, world: &World<System<Pnuts>>, node: NodeId) {
        if node.0 >= SERVERS {
            return;
        }
        let disks = disks(world);
        let Some(&(_, disk)) = disks.iter().find(|(at, _)| *at == node) else { return };
        for key in 0..KEYS {
            let masters = Pnuts::masters(SERVERS, key, disks.iter().copied());
            assert!(masters.len() <= 1, "{masters:?} are masters of k{key}");
            let Some(record) = disk.record(key) else { continue };
            let version = self.versions.entry((key, record.value)).or_insert(record.version);
            assert_eq!(*version, record.version, "one place in the timeline a write");
        }
    }
}

/// The disks of all servers that have started.
fn disks(world: &World<System<Pnuts>>) -> Vec<(NodeId, &pnuts::Disk)> {
    let disk = |at| match world.process_state(at) {
        ProcessState::Up(Process::Server(state)) => Some((at, state.disk())),
        ProcessState::Down(ProcessDisk::Server(disk)) => Some((at, disk)),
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
fn faulty(read: ReadMode, seed: u64) -> Setup<System<Pnuts>> {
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
    setup.places = (0..nodes as u8).map(|node| NodeId(node % SERVERS)).collect();
    setup.crashes = (rng.below(3) > 0).then(|| RandomCrashes {
        among: NodeSet::first(SERVERS.into()),
        every: Time::ms(u64::from(600 + rng.below(3_000))),
        down: Time::ms(50)..=Time::ms(800),
    });
    setup.inputs = faults::cuts(&mut rng, SERVERS, QUIET);
    setup
}

/// A run; from [`QUIET`] on nobody asks for anything new.
fn run(setup: &Setup<System<Pnuts>>) -> (World<System<Pnuts>>, Watch) {
    let mut watch = Watch::default();
    let mut world = World::new(setup, &mut watch);
    world.run(setup, QUIET, &mut watch);
    let mut quiet = setup.clone();
    (quiet.crashes, quiet.machine.workload.pace) = (None, Pace::Manual);
    world.run(&quiet, END, &mut watch);
    watch.clients.history.close();
    (world, watch)
}

/// Runs under many seeds, and holds each to what is promised.
fn sweep(read: ReadMode, promised: impl Fn(&Watch) -> bool) {
    let (mut answered, mut moved) = (0, 0);
    for seed in seeds(1_000) {
        let (world, watch) = run(&faulty(read, seed));
        assert!(promised(&watch), "seed {seed}: {read:?} breaks its promise");
        let disks = disks(&world);
        for key in 0..KEYS {
            let copies = disks.iter().map(|(_, disk)| disk.record(key)).collect::<Vec<_>>();
            assert!(copies.iter().all(|copy| *copy == copies[0]), "seed {seed}: copies differ");
        }
        answered += watch.clients.answered();
        moved += watch.moved;
    }
    if all_seeds() {
        assert!(answered > 100_000 && moved > 1_000, "{answered}, {moved}: a dull sweep");
    }
}

fn breaks(read: ReadMode, kept: impl Fn(&Watch) -> bool) -> bool {
    (0..100).any(|seed| !kept(&run(&faulty(read, seed)).1))
}

#[test]
fn any_version_is_one_of_the_timeline() {
    // Every value that was read has a place there, and all copies agree in the end.
    sweep(ReadMode::Any, |watch| watch.keeps(Guarantee::StaleFor(END)));
    assert!(breaks(ReadMode::Any, |watch| watch.keeps(Guarantee::MonotonicReads)));
    assert!(breaks(ReadMode::Any, |watch| watch.keeps(Guarantee::ReadYourWrites)));
}

#[test]
fn critical_reads_keep_sessions_by_record() {
    sweep(ReadMode::Critical, |watch| {
        watch.keeps(Guarantee::MonotonicReads) && watch.keeps(Guarantee::ReadYourWrites)
    });
    assert!(breaks(ReadMode::Critical, |watch| watch.keeps(Guarantee::Causal)));
}

#[test]
fn the_latest_version_is_linearizable() {
    sweep(ReadMode::Latest, |watch| watch.clients.are_linearizable());
    assert!(breaks(ReadMode::Critical, |watch| watch.clients.are_linearizable()));
}

/// One client at each server; a message to another server takes so many milliseconds for each step round
/// the ring, both ways, and to the own one half a millisecond.
fn calm(server: Pnuts, inputs: Vec<Input>) -> Setup<System<Pnuts>> {
    let workload = workload(Pace::Manual);
    let nodes = workload.processes();
    let mut network = Network::uniform(Delay::Fixed(Time::ZERO));
    let region = |node: usize| NodeId((node % usize::from(SERVERS)) as u8);
    let links = (0..nodes * nodes).map(|link| (region(link / nodes), region(link % nodes)));
    network.delays = links.map(|(a, b)| Delay::Fixed(round_trip(a, b) / 2)).collect();
    network.kinds = (0..(nodes * nodes) as u8).collect();
    let mut setup = Setup::new(System { server, workload }, nodes, 1, network);
    setup.places = (0..nodes as u8).map(|node| NodeId(node % SERVERS)).collect();
    setup.inputs = inputs;
    setup
}

fn round_trip(a: NodeId, b: NodeId) -> Time {
    Time::ms(1 + 40 * u64::from(a.0.abs_diff(b.0)))
}

/// A client asks for something: twice the key to read it, one more to write.
fn asks(at: Time, home: u8, code: u32) -> Input {
    Input { at, what: Intervention::Command { node: NodeId(SERVERS + home), code } }
}

#[test]
fn a_record_moves_to_where_it_is_written() {
    let server = Pnuts::new(SERVERS, Time::ms(161), ReadMode::Any);
    // Key 0 begins at A; D writes it five times.
    let writes = (1..=5).map(|n| asks(Time::s(n), 3, 1)).collect();
    let (_, watch) = run(&calm(server.clone(), writes));
    let took = watch.outcomes.iter().zip(1..).map(|((at, _, outcome), n)| {
        assert_eq!(*outcome, Outcome::Written);
        *at - Time::s(n)
    });
    let write = |master| server.latency(NodeId(3), NodeId(master), &round_trip).write;
    assert_eq!(took.collect::<Vec<_>>(), [write(0), write(0), write(0), write(3), write(3)]);
    assert_eq!((write(0), write(3)), (Time::ms(122), Time::ms(1)));
}

#[test]
fn who_is_cut_off_from_the_master_reads_and_does_not_write() {
    let inputs = vec![
        asks(Time::s(1), 0, 1),
        Input { at: Time::s(2), what: Intervention::Part(vec![[NodeId(3)].into_iter().collect()]) },
        asks(Time::s(4), 3, 1),
        asks(Time::s(5), 3, 0),
        asks(Time::s(6), 0, 1),
    ];
    let (_, watch) = run(&calm(Pnuts::new(SERVERS, Time::ms(161), ReadMode::Any), inputs));
    let outcomes = watch.outcomes.iter().map(|it| it.2).collect::<Vec<_>>();
    assert_eq!(
        outcomes,
        [Outcome::Written, Outcome::Refused, Outcome::Read(1, 1), Outcome::Written]
    );
}
