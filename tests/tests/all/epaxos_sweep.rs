//! Egalitarian Paxos under thousands of seeds: loss, duplication, reordering, crashes and
//! partitions. Its invariants must hold, and every history must be linearizable.

use machine::command::Request;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{ClientNote, Note, Outcome, Pace, Process, System, Workload};
use protocols::store::epaxos::{self, EPaxos, State, invariants};
use sampling::{scaled, seeds};
use sim::{
    Delay, Input, Intervention, Network, Observer, RandomCrashes, Rng, Setup, SimEvent, World,
};
use std::sync::Mutex;
use suite::clients::ClientHistory;
use suite::{faults, regions};
use xtask::tools::in_parallel;

/// The time at which faults stop.
const FAULTS_END: Time = Time::s(5);
const END: Time = Time::s(9);

#[derive(Default)]
struct Recorder {
    clients: ClientHistory,
    /// The numbers of commits on the fast and on the slow path.
    fast: usize,
    slow: usize,
    reproposed: usize,
    /// The time at which the last successful operation returned.
    last_success: Time,
}

impl Observer<System<EPaxos>> for Recorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, System<EPaxos>>) {
        match event {
            SimEvent::Noted(_, Note::Client(note)) => {
                self.clients.note(at, note);
                if let ClientNote::Returned(_, Outcome::Written | Outcome::Read(..)) = note {
                    self.last_success = at;
                }
            }
            SimEvent::Noted(_, Note::Server(note)) => match note {
                epaxos::Note::Committed { fast: true, .. } => self.fast += 1,
                epaxos::Note::Committed { fast: false, .. } => self.slow += 1,
                epaxos::Note::Reproposed(_) => self.reproposed += 1,
                epaxos::Note::StartedRecovery(_) => {}
            },
            _ => {}
        }
    }
}

fn workload(servers: u8, pace: Pace) -> Workload {
    Workload { keys: 2, pace, timeout: Time::ms(500), attempts: 4, ..Workload::new(servers, 3) }
}

/// A random system with random faults.
fn setup(servers: u8, seed: u64) -> Setup<System<EPaxos>> {
    let mut rng = Rng::new(seed ^ 0xe9a);
    let think = Time::ms(1)..=Time::ms(u64::from(20 + rng.below(100)));
    let workload = workload(servers, Pace::Closed { think });
    let slowest = Time::ms(u64::from(2 + rng.below(40)));
    let mut network = Network::uniform(Delay::Uniform(Time::us(500), slowest));
    network.loss = Ratio::percent(rng.below(8));
    network.duplication = Ratio::percent(rng.below(8));
    let nodes = workload.processes();
    let home = |node| if node < servers { NodeId(node) } else { workload.home(NodeId(node)) };
    let homes = (0..nodes as u8).map(home).collect();
    let timeout = Time::ms(150)..=Time::ms(400);
    let server = EPaxos { recovery_timeout: timeout, ..EPaxos::new(servers) };
    let mut setup = Setup::new(System { server, workload }, nodes, seed, network);
    setup.colocated_with = homes;
    setup.crashes = (rng.below(4) > 0).then(|| RandomCrashes {
        among: NodeSet::first(nodes),
        mean_interval: Time::ms(u64::from(300 + rng.below(2_000))),
        downtime: Time::ms(20)..=Time::ms(900),
    });
    setup.inputs = faults::link_faults(&mut rng, servers, FAULTS_END);
    setup
}

/// Runs `setup`, and also returns any violated invariant. Commits are permanent, so it is enough
/// to check the final state.
fn run(setup: &Setup<System<EPaxos>>) -> (Recorder, Option<String>) {
    let mut recorder = Recorder::default();
    let mut world = World::new(setup, &mut recorder);
    world.run(setup, FAULTS_END, &mut recorder);
    world.run(&Setup { crashes: None, ..setup.clone() }, END, &mut recorder);
    let server = |node| match world.state(NodeId(node))? {
        Process::Server(state) => Some(state),
        Process::Client(_) => None,
    };
    let states: Vec<Option<&State>> = (0..setup.machine.server.servers).map(server).collect();
    (recorder, invariants::ALL.into_iter().find_map(|invariant| (invariant.check)(&states)))
}

#[test]
fn conflicting_commands_have_one_order_despite_faults() {
    let totals = Mutex::new((0, 0, 0, 0));
    let seeds: Vec<u64> = seeds(1_000).collect();
    let swept = in_parallel(&seeds, |&seed| {
        let servers = [3, 5, 5, 7][seed as usize % 4];
        let (recorder, violation) = run(&setup(servers, seed));
        assert_eq!(violation, None, "seed {seed}, {servers} servers");
        assert!(recorder.clients.is_linearizable(), "seed {seed}, {servers} servers");
        assert!(
            recorder.last_success > FAULTS_END + Time::s(2),
            "seed {seed}: nothing answered after {}",
            recorder.last_success
        );
        let mut totals = totals.lock().expect("no panic");
        let (fast, slow, reproposed, late) = &mut *totals;
        *fast += recorder.fast;
        *slow += recorder.slow;
        *reproposed += recorder.reproposed;
        *late += usize::from(recorder.last_success < END - Time::s(1));
        Ok(())
    });
    swept.expect("all runs complete");
    let (fast, slow, reproposed, late) = totals.into_inner().expect("no panic");
    let summary = format!("{fast} fast, {slow} slow, {reproposed} proposed again, {late} late");
    assert!(
        fast > slow && slow > scaled(5_000) && reproposed > scaled(500) && late < scaled(20),
        "{summary}"
    );
}

/// EPaxos depends on stable storage: a server that loses its disk reuses command ids.
#[test]
fn lost_disks_make_servers_disagree() {
    let disagrees = |seed: &u64| {
        let mut setup = setup(3, *seed);
        (setup.crashes, setup.inputs) = (None, Vec::new());
        for turn in 1..20 {
            let (node, at) = (NodeId(turn % 3), Time::ms(200 * u64::from(turn)));
            let restart = Intervention::Restart { node, wiped: true };
            let events = [(at, Intervention::Crash(node)), (at + Time::ms(5), restart)];
            setup.inputs.extend(events.map(|(at, intervention)| Input { at, intervention }));
        }
        run(&setup).1.is_some()
    };
    assert!((0..50).filter(disagrees).count() > 10);
}

#[test]
fn latencies_match_the_closed_forms() {
    // Without conflicts, a server commits in one round trip to its two nearest peers.
    let request = |turn: u8| if turn % 2 == 1 { Request::write(0) } else { Request::read(0) };
    let sequential: Vec<_> =
        (0..10).map(|turn| (turn % 5, request(turn), 1_000 * u64::from(turn))).collect();
    let completed = regions::run(EPaxos::new(5), &sequential);
    assert_eq!(completed.len(), sequential.len());
    for op in completed {
        let expected = EPaxos::new(5).commit_latency(&regions::round_trips(op.home), false);
        assert_eq!(Some(op.latency), expected, "{op:?}");
    }
    // Singapore writes when Virginia's write has reached only Dublin. Singapore's two nearest
    // peers report different dependencies, so a majority has to accept their union.
    let write = Request::write(0);
    let completed = regions::run(EPaxos::new(5), &[(0, write, 0), (2, write, 60)]);
    let singapore = completed.iter().find(|op| op.home == 2).map(|op| op.latency);
    let expected = EPaxos::new(5).commit_latency(&regions::round_trips(2), true);
    assert_eq!(singapore, expected);
}
