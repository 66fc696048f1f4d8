//! Egalitarian Paxos under thousands of seeds: loss, duplication, reordering, crashes and partitions.
//! Its invariants must hold, and every history must be linearizable.

use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{ClientNote, Note, Outcome, Pace, Process, System, Workload};
use protocols::store::epaxos::{self, EPaxos, State, invariants};
use sim::{
    Delay, Input, Intervention, Network, Observer, RandomCrashes, Rng, Setup, SimEvent, World,
};
use std::sync::Mutex;
use suite::clients::ClientHistory;
use suite::seeds::{all_seeds, seeds};
use suite::{faults, regions};
use xtask::tools::in_parallel;

/// Faults end here.
const QUIET: Time = Time::s(5);
const END: Time = Time::s(9);

#[derive(Default)]
struct Watch {
    clients: ClientHistory,
    fast: usize,
    slow: usize,
    anew: usize,
    /// When an operation last ended well.
    last: Time,
}

impl Observer<System<EPaxos>> for Watch {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, System<EPaxos>>) {
        match what {
            SimEvent::Noted(_, Note::Client(note)) => {
                self.clients.note(at, note);
                if let ClientNote::Returned(_, Outcome::Written | Outcome::Read(..)) = note {
                    self.last = at;
                }
            }
            SimEvent::Noted(_, Note::Server(note)) => match note {
                epaxos::Note::Committed { fast: true, .. } => self.fast += 1,
                epaxos::Note::Committed { fast: false, .. } => self.slow += 1,
                epaxos::Note::ProposesAnew(_) => self.anew += 1,
                epaxos::Note::Recovers(_) => {}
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
    let home = |at| if at < servers { NodeId(at) } else { workload.home(NodeId(at)) };
    let places = (0..nodes as u8).map(home).collect();
    let patience = Time::ms(150)..=Time::ms(400);
    let server = EPaxos { patience, ..EPaxos::new(servers) };
    let mut setup = Setup::new(System { server, workload }, nodes, seed, network);
    setup.places = places;
    setup.crashes = (rng.below(4) > 0).then(|| RandomCrashes {
        among: NodeSet::first(nodes),
        every: Time::ms(u64::from(300 + rng.below(2_000))),
        down: Time::ms(20)..=Time::ms(900),
    });
    setup.inputs = faults::cuts(&mut rng, servers, QUIET);
    setup
}

/// A run, and which invariant it has broken. What is committed stays, so that the end shows it.
fn run(setup: &Setup<System<EPaxos>>) -> (Watch, Option<String>) {
    let mut watch = Watch::default();
    let mut world = World::new(setup, &mut watch);
    world.run(setup, QUIET, &mut watch);
    world.run(&Setup { crashes: None, ..setup.clone() }, END, &mut watch);
    let server = |at| match world.state(NodeId(at))? {
        Process::Server(state) => Some(state),
        Process::Client(_) => None,
    };
    let states: Vec<Option<&State>> = (0..setup.machine.server.servers).map(server).collect();
    (watch, invariants::ALL.into_iter().find_map(|rule| (rule.falls)(&states)))
}

#[test]
fn conflicting_commands_are_ordered_alike_whatever_the_faults() {
    let met = Mutex::new((0, 0, 0, 0));
    let seeds: Vec<u64> = seeds(1_000).collect();
    let swept = in_parallel(&seeds, |&seed| {
        let servers = [3, 5, 5, 7][seed as usize % 4];
        let (watch, fallen) = run(&setup(servers, seed));
        assert_eq!(fallen, None, "seed {seed}, {servers} servers");
        assert!(watch.clients.are_linearizable(), "seed {seed}, {servers} servers");
        assert!(
            watch.last > QUIET + Time::s(2),
            "seed {seed}: nothing answered after {}",
            watch.last
        );
        let mut met = met.lock().expect("no panic");
        met.0 += watch.fast;
        met.1 += watch.slow;
        met.2 += watch.anew;
        met.3 += usize::from(watch.last < END - Time::s(1));
        Ok(())
    });
    swept.expect("all runs are made");
    let (fast, slow, anew, late) = met.into_inner().expect("no panic");
    let told = format!("{fast} fast, {slow} slow, {anew} proposed anew, {late} late");
    if all_seeds() {
        assert!(fast > slow && slow > 5_000 && anew > 500 && late < 20, "{told}");
    }
}

/// All of it rests on disks that keep what was told: without, names are given twice.
#[test]
fn lost_disks_make_servers_disagree() {
    let disagrees = |seed: &u64| {
        let mut setup = setup(3, *seed);
        (setup.crashes, setup.inputs) = (None, Vec::new());
        for turn in 1..20 {
            let (node, at) = (NodeId(turn % 3), Time::ms(200 * u64::from(turn)));
            let restart = Intervention::Restart { node, wiped: true };
            let whats = [(at, Intervention::Crash(node)), (at + Time::ms(5), restart)];
            setup.inputs.extend(whats.map(|(at, what)| Input { at, what }));
        }
        run(&setup).1.is_some()
    };
    assert!((0..50).filter(disagrees).count() > 10);
}

#[test]
fn latencies_are_the_closed_forms() {
    // One after the other: whoever asks commits in one round trip to its two nearest.
    let alone: Vec<(u8, u32, u64)> =
        (0..10).map(|turn| (turn as u8 % 5, turn % 2, 1_000 * u64::from(turn))).collect();
    let ended = regions::run(EPaxos::new(5), &alone);
    assert_eq!(ended.len(), alone.len());
    for ended in ended {
        let closed = EPaxos::new(5).commit_latency(&regions::round_trips(ended.home), false);
        assert_eq!(Some(ended.took), closed, "{ended:?}");
    }
    // Singapore writes while Dublin alone knows of a write of Virginia's: its two nearest answer
    // differently, and a majority has to accept the union.
    let ended = regions::run(EPaxos::new(5), &[(0, 1, 0), (2, 1, 60)]);
    let singapore = ended.iter().find(|ended| ended.home == 2).map(|ended| ended.took);
    let closed = EPaxos::new(5).commit_latency(&regions::round_trips(2), true);
    assert_eq!(singapore, closed);
}
