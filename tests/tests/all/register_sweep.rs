//! Tests the quorum register with thousands of seeds: the mechanisms that make it atomic, and the
//! effect of removing each one. Latencies are compared with their closed forms.

use machine::command::Request;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::quorum::QuorumSystem;
use protocols::store::client::{Note, Op, Outcome, Pace, Process, System, Workload};
use protocols::store::register::invariants::{self, Invariant};
use protocols::store::register::{Abd, State, WriteBack};
use sampling::{scaled, seeds};
use sim::{Delay, Network, Observer, RandomCrashes, Rng, Setup, SimEvent, World};
use suite::clients::ClientHistory;
use suite::{faults, regions};

/// The time at which faults stop.
const FAULTS_END: Time = Time::s(5);
const END: Time = Time::s(7);

/// Records the history, and the id and explanation of each violated invariant.
#[derive(Default)]
struct Recorder {
    clients: ClientHistory,
    violations: Vec<(&'static str, String)>,
    abd: Option<Abd>,
}

impl Observer<System<Abd>> for Recorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, System<Abd>>) {
        if let SimEvent::Noted(_, Note::Client(note)) = event {
            self.clients.note(at, note);
        }
    }

    fn on_step(&mut self, world: &World<System<Abd>>, node: NodeId) {
        let Some(abd) = self.abd.as_ref().filter(|abd| node.0 < abd.servers) else { return };
        let server = |index| match world.state(NodeId(index))? {
            Process::Server(state) => Some(state),
            Process::Client(_) => None,
        };
        let states: Vec<Option<&State>> = (0..abd.servers).map(server).collect();
        let still_holds =
            |invariant: &&Invariant| !self.violations.iter().any(|(id, _)| *id == invariant.id);
        let remaining = invariants::ALL.into_iter().filter(still_holds);
        let violations = remaining
            .filter_map(|invariant| Some((invariant.id, (invariant.check)(abd, &states)?)));
        let violations: Vec<_> = violations.collect();
        self.violations.extend(violations);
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

/// A run with faults drawn from `seed`: loss, duplication, reordering, crashes and partitions.
fn setup(abd: &Abd, seed: u64) -> Setup<System<Abd>> {
    let mut rng = Rng::new(seed ^ 0xabd);
    let think = Time::ms(1)..=Time::ms(u64::from(10 + rng.below(60)));
    let workload = workload(abd.servers, Pace::Closed { think });
    let slowest = Time::ms(u64::from(2 + rng.below(60)));
    let mut network = Network::uniform(Delay::Uniform(Time::us(500), slowest));
    network.loss = Ratio::percent(rng.below(10));
    network.duplication = Ratio::percent(rng.below(10));
    let nodes = workload.processes();
    let home = |node| if node < abd.servers { NodeId(node) } else { workload.home(NodeId(node)) };
    let homes = (0..nodes as u8).map(home).collect();
    let mut setup = Setup::new(System { server: abd.clone(), workload }, nodes, seed, network);
    setup.colocated_with = homes;
    setup.crashes = (rng.below(3) > 0).then(|| RandomCrashes {
        among: NodeSet::first(nodes),
        mean_interval: Time::ms(u64::from(200 + rng.below(2_000))),
        downtime: Time::ms(20)..=Time::ms(600),
    });
    setup.inputs = faults::link_faults(&mut rng, abd.servers, FAULTS_END);
    setup
}

fn run(setup: &Setup<System<Abd>>) -> Recorder {
    let mut recorder = Recorder { abd: Some(setup.machine.server.clone()), ..Recorder::default() };
    let mut world = World::new(setup, &mut recorder);
    world.run(setup, FAULTS_END, &mut recorder);
    world.run(&Setup { crashes: None, ..setup.clone() }, END, &mut recorder);
    recorder
}

/// Runs `0..seeds`. Returns the number of non-linearizable histories and the violated invariants.
fn count_violations(abd: &Abd, seeds: u64) -> (u64, Vec<&'static str>) {
    let (mut nonlinearizable, mut violations) = (0, Vec::new());
    for seed in 0..seeds {
        let recorder = run(&setup(abd, seed));
        nonlinearizable += u64::from(!recorder.clients.is_linearizable());
        violations.extend(recorder.violations.iter().map(|(id, _)| *id));
    }
    violations.sort_unstable();
    violations.dedup();
    (nonlinearizable, violations)
}

fn quorums(servers: u8, reads: u8, writes: u8) -> Abd {
    let (reads, writes) = [reads, writes].map(|size| QuorumSystem::at_least(size, servers)).into();
    Abd { reads, writes, ..Abd::new(servers) }
}

#[test]
fn the_register_is_atomic_whatever_the_faults() {
    let (mut successes, mut stalled) = (0, 0);
    for seed in seeds(1_000) {
        let mut rng = Rng::new(seed);
        let servers = [3, 4, 5, 7][rng.below(4) as usize];
        let writes = 1 + rng.below(servers.into()) as u8;
        let mut abd = quorums(servers, servers + 1 - writes, writes);
        if rng.below(2) == 0 {
            abd = Abd::new(servers);
        }
        abd.writer = (rng.below(2) == 0).then_some(NodeId(0));
        abd.write_back = [WriteBack::UnlessStored, WriteBack::Always][rng.below(2) as usize];
        let recorder = run(&setup(&abd, seed));
        assert_eq!(recorder.violations, [], "seed {seed}: {abd:?}");
        assert!(recorder.clients.is_linearizable(), "seed {seed}: {abd:?}");
        successes += recorder.clients.success_count();
        stalled += usize::from(recorder.clients.success_count() == 0);
    }
    assert!(
        successes > scaled(100_000) && stalled < scaled(10),
        "{successes} successes, {stalled} runs without one"
    );
}

/// Without write-back, a read can return a value that no quorum stores yet.
#[test]
#[ignore = "slow: cargo xtask test"]
fn without_write_back_a_later_read_may_be_older() {
    let regular = Abd { write_back: WriteBack::Never, ..Abd::new(3) };
    let (nonlinearizable, violations) = count_violations(&regular, 400);
    assert!(nonlinearizable > 5 && nonlinearizable < 400, "{nonlinearizable} of 400 runs");
    assert_eq!(violations, ["answers-are-stored"]);
    let single = Abd { writer: Some(NodeId(0)), ..regular };
    assert!(count_violations(&single, 400).0 > 5, "a single writer does not prevent inversions");
}

/// The single writer stores every value first, so a read that queries it is never older than an
/// earlier read.
#[test]
#[ignore = "slow: cargo xtask test"]
fn reading_from_the_single_writer_needs_no_write_back() {
    let [reads, writes] = [(); 2].map(|()| QuorumSystem::at_least(1, 1));
    let many = Abd { reads, writes, write_back: WriteBack::Never, ..Abd::new(3) };
    assert!(count_violations(&many, 400).0 > 5, "multiple writers need write-back");
    assert_eq!(count_violations(&Abd { writer: Some(NodeId(0)), ..many }, 400), (0, vec![]));
}

/// A read of all servers sees every value that an earlier read has seen.
#[test]
fn reading_all_servers_needs_no_write_back() {
    let all = Abd { write_back: WriteBack::Never, ..quorums(3, 3, 1) };
    assert_eq!(count_violations(&all, 400).0, 0);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn disjoint_quorums_violate_linearizability() {
    assert!(count_violations(&quorums(3, 1, 2), 200).0 > 20);
    assert!(count_violations(&quorums(5, 2, 3), 200).0 > 5);
}

/// Quorums of four out of five mask one Byzantine server, but not two. Majorities mask none.
#[test]
#[ignore = "slow: cargo xtask test"]
fn masking_quorums_tolerate_exactly_f_byzantine_servers() {
    let last_nodes = |count: usize| NodeSet::first(5).minus(NodeSet::first(5 - count));
    let masking = |count| Abd { byzantine: last_nodes(count), tolerates: 1, ..quorums(5, 4, 4) };
    assert_eq!(count_violations(&masking(1), 400), (0, vec![]));
    let (nonlinearizable, violations) = count_violations(&masking(2), 100);
    assert!(
        nonlinearizable > 50 && violations.contains(&"nothing-forged"),
        "{nonlinearizable} {violations:?}"
    );
    let (nonlinearizable, violations) =
        count_violations(&Abd { byzantine: last_nodes(1), ..Abd::new(5) }, 100);
    assert!(
        nonlinearizable > 50 && violations.contains(&"nothing-forged"),
        "{nonlinearizable} {violations:?}"
    );
}

/// Each client writes, then reads, while nothing else happens.
#[test]
fn latencies_match_the_closed_forms() {
    let paper = Abd { write_back: WriteBack::Always, ..Abd::new(5) };
    let single = Abd { writer: Some(NodeId(0)), ..Abd::new(5) };
    let request = |turn: u8| if turn % 2 == 1 { Request::read(0) } else { Request::write(0) };
    let commands: Vec<_> =
        (0..10).map(|turn| (turn / 2, request(turn), 1_000 * u64::from(turn))).collect();
    for abd in [Abd::new(5), paper, single, quorums(5, 2, 4)] {
        let completed = regions::run(abd.clone(), &commands);
        assert_eq!(completed.len(), commands.len());
        for result in completed {
            let round_trips = regions::round_trips(result.home);
            let expected = match result.op {
                Op::Write(..) if result.outcome == Outcome::Refused => Some(Time::ZERO),
                Op::Write(..) => abd.write_latency(&round_trips),
                Op::Read(_) => abd.read_latency(&round_trips, true),
            };
            assert_eq!(Some(result.latency), expected, "{result:?}: {abd:?}");
        }
    }
    // Two round trips to São Paulo, the second nearest region to Virginia.
    let twice = Some(Time::ms(2 * 118));
    assert_eq!(Abd::new(5).write_latency(&regions::round_trips(0)), twice);
}
