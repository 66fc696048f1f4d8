//! Tests the quorum register with thousands of seeds: the mechanisms that make it atomic, and the
//! effect of removing each one. Latencies are compared with their closed forms.

use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::quorum::QuorumSystem;
use protocols::store::client::{Note, Op, Outcome, Pace, Process, System, Workload};
use protocols::store::register::invariants::{self, Invariant};
use protocols::store::register::{Abd, State, WriteBack};
use sim::{Delay, Network, Observer, RandomCrashes, Rng, Setup, SimEvent, World};
use suite::clients::ClientHistory;
use suite::seeds::{all_seeds, seeds};
use suite::{faults, regions};

/// Faults end here.
const QUIET: Time = Time::s(5);
const END: Time = Time::s(7);

/// What came of a run: its history, and the invariants that fell, with the reasons.
#[derive(Default)]
struct Watch {
    clients: ClientHistory,
    fallen: Vec<(&'static str, String)>,
    abd: Option<Abd>,
}

impl Observer<System<Abd>> for Watch {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, System<Abd>>) {
        if let SimEvent::Noted(_, Note::Client(note)) = what {
            self.clients.note(at, note);
        }
    }

    fn on_step(&mut self, world: &World<System<Abd>>, node: NodeId) {
        let Some(abd) = self.abd.as_ref().filter(|abd| node.0 < abd.servers) else { return };
        let server = |at| match world.state(NodeId(at))? {
            Process::Server(state) => Some(state),
            Process::Client(_) => None,
        };
        let states: Vec<Option<&State>> = (0..abd.servers).map(server).collect();
        let unbroken = |rule: &&Invariant| !self.fallen.iter().any(|(id, _)| *id == rule.id);
        let rules = invariants::ALL.into_iter().filter(unbroken);
        let fallen = rules.filter_map(|rule| Some((rule.id, (rule.falls)(abd, &states)?)));
        let fallen: Vec<_> = fallen.collect();
        self.fallen.extend(fallen);
    }
}

fn workload(servers: u8, pace: Pace) -> Workload {
    Workload {
        keys: 2,
        read_share: Ratio::percent(60),
        pace,
        timeout: Time::ms(200),
        attempts: 4,
        ..Workload::new(servers, 3)
    }
}

/// A run with faults drawn from `seed`: loss, duplication, reordering, crashes and cuts.
fn setup(abd: &Abd, seed: u64) -> Setup<System<Abd>> {
    let mut rng = Rng::new(seed ^ 0xabd);
    let think = Time::ms(1)..=Time::ms(u64::from(10 + rng.below(60)));
    let workload = workload(abd.servers, Pace::Closed { think });
    let slowest = Time::ms(u64::from(2 + rng.below(60)));
    let mut network = Network::uniform(Delay::Uniform(Time::us(500), slowest));
    network.loss = Ratio::percent(rng.below(10));
    network.duplication = Ratio::percent(rng.below(10));
    let nodes = workload.processes();
    let home = |at| if at < abd.servers { NodeId(at) } else { workload.home(NodeId(at)) };
    let places = (0..nodes as u8).map(home).collect();
    let mut setup = Setup::new(System { server: abd.clone(), workload }, nodes, seed, network);
    setup.places = places;
    setup.crashes = (rng.below(3) > 0).then(|| RandomCrashes {
        among: NodeSet::first(nodes),
        every: Time::ms(u64::from(200 + rng.below(2_000))),
        down: Time::ms(20)..=Time::ms(600),
    });
    setup.inputs = faults::cuts(&mut rng, abd.servers, QUIET);
    setup
}

fn run(setup: &Setup<System<Abd>>) -> Watch {
    let mut watch = Watch { abd: Some(setup.machine.server.clone()), ..Watch::default() };
    let mut world = World::new(setup, &mut watch);
    world.run(setup, QUIET, &mut watch);
    world.run(&Setup { crashes: None, ..setup.clone() }, END, &mut watch);
    watch
}

/// Of so many seeds, in how many runs the history is not linearizable, and which invariants fell.
fn broken(abd: &Abd, seeds: u64) -> (u64, Vec<&'static str>) {
    let (mut violated, mut fallen) = (0, Vec::new());
    for seed in 0..seeds {
        let watch = run(&setup(abd, seed));
        violated += u64::from(!watch.clients.are_linearizable());
        fallen.extend(watch.fallen.iter().map(|(id, _)| *id));
    }
    fallen.sort_unstable();
    fallen.dedup();
    (violated, fallen)
}

fn quorums(servers: u8, reads: u8, writes: u8) -> Abd {
    let (reads, writes) =
        [reads, writes].map(|least| QuorumSystem::at_least(least, servers)).into();
    Abd { reads, writes, ..Abd::new(servers) }
}

#[test]
fn the_register_is_atomic_whatever_the_faults() {
    let (mut successes, mut late) = (0, 0);
    for seed in seeds(1_000) {
        let mut rng = Rng::new(seed);
        let servers = [3, 4, 5, 7][rng.below(4) as usize];
        let writes = 1 + rng.below(servers.into()) as u8;
        let mut abd = quorums(servers, servers + 1 - writes, writes);
        if rng.below(2) == 0 {
            abd = Abd::new(servers);
        }
        abd.writer = (rng.below(2) == 0).then_some(NodeId(0));
        abd.write_back = [WriteBack::Unstored, WriteBack::Always][rng.below(2) as usize];
        let watch = run(&setup(&abd, seed));
        assert_eq!(watch.fallen, [], "seed {seed}: {abd:?}");
        assert!(watch.clients.are_linearizable(), "seed {seed}: {abd:?}");
        successes += watch.clients.answered();
        late += usize::from(watch.clients.answered() == 0);
    }
    if all_seeds() {
        assert!(successes > 100_000 && late < 10, "{successes} successes, {late} runs without one");
    }
}

/// A read that answers before its copy is stored promises what nobody keeps.
#[test]
#[ignore = "slow: cargo xtask test"]
fn without_write_back_a_later_read_may_be_older() {
    let regular = Abd { write_back: WriteBack::Never, ..Abd::new(3) };
    let (violated, fallen) = broken(&regular, 400);
    assert!(violated > 5 && violated < 400, "{violated} of 400 runs");
    assert_eq!(fallen, ["answers-are-stored"]);
    let single = Abd { writer: Some(NodeId(0)), ..regular };
    assert!(broken(&single, 400).0 > 5, "a single writer changes nothing about that");
}

/// Its only writer has every copy first, so whoever asks it sees all that any read has seen before.
#[test]
#[ignore = "slow: cargo xtask test"]
fn who_asks_the_only_writer_needs_no_write_back() {
    let [reads, writes] = [(); 2].map(|()| QuorumSystem::at_least(1, 1));
    let many = Abd { reads, writes, write_back: WriteBack::Never, ..Abd::new(3) };
    assert!(broken(&many, 400).0 > 5, "with more writers it does");
    assert_eq!(broken(&Abd { writer: Some(NodeId(0)), ..many }, 400), (0, vec![]));
}

/// Who reads all servers sees whatever any read has seen before.
#[test]
fn who_reads_all_servers_needs_no_write_back() {
    let all = Abd { write_back: WriteBack::Never, ..quorums(3, 3, 1) };
    assert_eq!(broken(&all, 400).0, 0);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn quorums_that_do_not_meet_break_it() {
    assert!(broken(&quorums(3, 1, 2), 200).0 > 20);
    assert!(broken(&quorums(5, 2, 3), 200).0 > 5);
}

/// Five servers and quorums of four outvote one liar, and no more; majorities not even that one.
#[test]
#[ignore = "slow: cargo xtask test"]
fn masking_quorums_outvote_as_many_liars_as_they_say() {
    let liars = |count: usize| NodeSet::first(5).minus(NodeSet::first(5 - count));
    let masking = |count| Abd { liars: liars(count), tolerates: 1, ..quorums(5, 4, 4) };
    assert_eq!(broken(&masking(1), 400), (0, vec![]));
    let (violated, fallen) = broken(&masking(2), 100);
    assert!(violated > 50 && fallen.contains(&"nothing-forged"), "{violated} {fallen:?}");
    let (violated, fallen) = broken(&Abd { liars: liars(1), ..Abd::new(5) }, 100);
    assert!(violated > 50 && fallen.contains(&"nothing-forged"), "{violated} {fallen:?}");
}

/// Each client writes, then reads, while nothing else happens.
#[test]
fn latencies_are_the_closed_forms() {
    let paper = Abd { write_back: WriteBack::Always, ..Abd::new(5) };
    let single = Abd { writer: Some(NodeId(0)), ..Abd::new(5) };
    let commands: Vec<(u8, u32, u64)> =
        (0..10).map(|turn| (turn as u8 / 2, 1 - turn % 2, 1_000 * u64::from(turn))).collect();
    for abd in [Abd::new(5), paper, single, quorums(5, 2, 4)] {
        let ended = regions::run(abd.clone(), &commands);
        assert_eq!(ended.len(), commands.len());
        for ended in ended {
            let round_trips = regions::round_trips(ended.home);
            let closed = match ended.op {
                Op::Write(..) if ended.outcome == Outcome::Refused => Some(Time::ZERO),
                Op::Write(..) => abd.write_latency(&round_trips),
                Op::Read(_) => abd.read_latency(&round_trips, true),
            };
            assert_eq!(Some(ended.took), closed, "{ended:?}: {abd:?}");
        }
    }
    // Twice to São Paulo, the second nearest to Virginia.
    let twice = Some(Time::ms(2 * 118));
    assert_eq!(Abd::new(5).write_latency(&regions::round_trips(0)), twice);
}
