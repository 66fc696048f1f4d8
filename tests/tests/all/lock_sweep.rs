//! Tests leases with thousands of seeds: both sides of the inequality that makes them safe, and
//! pauses with and without fencing tokens.

use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{Note, Pace, System, Workload};
use protocols::store::lock::{self, Lock};
use sim::{
    Clock, Delay, Input, Intervention, Network, Observer, RandomCrashes, Rng, Setup, SimEvent,
    World,
};
use suite::clients::ClientHistory;
use suite::faults;
use suite::seeds::{all_seeds, seeds};

const REPLICAS: u8 = 3;
const MILLION: u64 = 1_000_000;

/// How many replicas rely on a lease, the most that ever did at once, and what clients saw.
#[derive(Default)]
struct Watch {
    rely: u32,
    most: u32,
    grants: u32,
    clients: ClientHistory,
}

impl Observer<System<Lock>> for Watch {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, System<Lock>>) {
        match what {
            SimEvent::Noted(_, Note::Server(lock::Note::Relies(token))) => {
                (self.rely, self.grants) = (self.rely + 1, *token);
                self.most = self.most.max(self.rely);
            }
            SimEvent::Noted(_, Note::Server(lock::Note::Stops(_))) => self.rely -= 1,
            SimEvent::Noted(_, Note::Client(note)) => self.clients.note(at, note),
            _ => {}
        }
    }
}

/// Clients at home at the replicas alone.
fn workload(pace: Pace) -> Workload {
    let homes: Vec<NodeId> = (0..REPLICAS).map(NodeId).collect();
    let begin = Time::ms(300);
    Workload { pace, homes, begin, timeout: Time::ms(500), ..Workload::new(REPLICAS + 2, REPLICAS) }
}

/// The first holder is cut off from the lock service while it holds a lease. The rate of the lock service's
/// clock is as much higher than its own as it allows for, times `edge` millionths.
fn at_the_edge(seed: u64, edge: u64) -> Setup<System<Lock>> {
    let mut rng = Rng::new(seed);
    let assumed = u64::from(rng.below(200_000));
    let lease = rng.time(&(Time::ms(500)..=Time::s(10)));
    let renewal = lease / u64::from(2 + rng.below(5));
    let drift = Ratio::ppm(assumed as u32);
    let server = Lock { lease, renewal, drift, ..Lock::new(REPLICAS) };
    let slow = MILLION - u64::from(rng.below(assumed as u32 + 1));
    let fast = slow * (MILLION + assumed) / (MILLION - assumed) * edge / MILLION;
    let clock = |rate: u64| Clock {
        rate_ppm: (rate.cast_signed() - MILLION.cast_signed()) as i32,
        ..Clock::default()
    };
    let workload = workload(Pace::Manual);
    let network = Network::uniform(Delay::Fixed(Time::us(1)));
    let cut = Intervention::CutLink(NodeId(0), server.service());
    let at = rng.time(&(lease..=lease * 2));
    let nodes = workload.processes();
    let mut setup = Setup::new(System { server, workload }, nodes, seed, network);
    setup.clocks = [slow, slow, slow, fast].map(clock).into();
    setup.inputs = vec![Input { at, what: cut }];
    setup
}

/// How often two replicas relied on a lease at once, of ten thousand runs with clocks at the edge.
fn overlaps(edge: u64) -> usize {
    let overlap = |seed: &u64| {
        let setup = at_the_edge(*seed, edge);
        let mut watch = Watch::default();
        let end = setup.machine.server.lease * 5;
        World::new(&setup, &mut watch).run(&setup, end, &mut watch);
        assert!(watch.grants > 1, "seed {seed}: nobody took over");
        watch.most > 1
    };
    (0..10_000).filter(overlap).count()
}

/// Two clocks may differ by (1 + drift) / (1 - drift), and by no thousandth more.
#[test]
fn a_lease_is_safe_up_to_the_drift_that_is_assumed() {
    assert_eq!(overlaps(999_000), 0);
}

#[test]
fn a_lease_is_unsafe_beyond_the_drift_that_is_assumed() {
    assert_eq!(overlaps(1_001_000), 10_000);
}

/// Pauses, crashes, cuts, losses, and clocks that are wrong by far more than is assumed.
fn hostile(fencing: bool, seed: u64) -> Setup<System<Lock>> {
    let mut rng = Rng::new(seed);
    let workload = Workload {
        keys: 2,
        read_share: Ratio::percent(60),
        attempts: 2,
        ..workload(Pace::Closed { think: Time::ms(1)..=Time::ms(40) })
    };
    let server = Lock { fencing, ..Lock::new(REPLICAS) };
    let slowest = Time::ms(u64::from(2 + rng.below(30)));
    let mut network = Network::uniform(Delay::Uniform(Time::us(500), slowest));
    network.loss = Ratio::percent(rng.below(4));
    let nodes = workload.processes();
    let mut setup = Setup::new(System { server, workload }, nodes, seed, network);
    setup.clocks = (0..=REPLICAS)
        .map(|_| Clock { rate_ppm: rng.below(600_000) as i32 - 300_000, ..Clock::default() })
        .collect();
    setup.crashes = (rng.below(2) == 0).then(|| RandomCrashes {
        among: NodeSet::first(usize::from(REPLICAS) + 2),
        every: Time::s(2),
        down: Time::ms(50)..=Time::ms(800),
    });
    setup.inputs = faults::cuts(&mut rng, REPLICAS + 2, Time::s(8));
    for turn in 0..6 {
        let node = NodeId(rng.below(REPLICAS.into()) as u8);
        let at = Time::ms(1_000 * turn + u64::from(rng.below(900)));
        let resumed = at + Time::ms(u64::from(500 + rng.below(1_500)));
        setup.inputs.push(Input { at, what: Intervention::Pause(node) });
        setup.inputs.push(Input { at: resumed, what: Intervention::Resume(node) });
    }
    if fencing {
        setup.inputs.extend(recalls(&mut rng, &setup.machine.server));
    }
    setup.inputs.sort_by_key(|input| input.at);
    setup
}

/// The lock service asks for the lock back now and then.
fn recalls(rng: &mut Rng, server: &Lock) -> Vec<Input> {
    let what = Intervention::Command { node: server.service(), code: 0 };
    let at = |turn: u64| Time::ms(1_000 * turn + u64::from(rng.below(900)));
    (0..8).map(at).map(|at| Input { at, what: what.clone() }).collect()
}

fn is_linearizable(fencing: bool, seed: u64) -> (bool, usize) {
    let setup = hostile(fencing, seed);
    let mut watch = Watch::default();
    World::new(&setup, &mut watch).run(&setup, Time::s(9), &mut watch);
    watch.clients.history.close();
    (watch.clients.are_linearizable(), watch.clients.answered())
}

#[test]
fn fencing_tokens_make_any_pause_and_any_clock_harmless() {
    let mut answered = 0;
    for seed in seeds(2_000) {
        let (holds, count) = is_linearizable(true, seed);
        assert!(holds, "seed {seed}: an old holder was believed");
        answered += count;
    }
    if all_seeds() {
        assert!(answered > 100_000, "{answered} operations: a dull sweep");
    }
}

#[test]
fn without_them_pauses_do_harm() {
    let broken = (0..200).filter(|seed| !is_linearizable(false, *seed).0).count();
    assert!(broken > 20, "{broken} of 200 runs");
}

#[test]
fn a_lock_that_is_given_back_is_free_at_once_and_never_held_twice() {
    let mut grants = 0;
    for seed in seeds(2_000) {
        let mut rng = Rng::new(seed);
        let workload = workload(Pace::Manual);
        let slowest = Time::ms(u64::from(2 + rng.below(60)));
        let mut network = Network::uniform(Delay::Uniform(Time::us(500), slowest));
        (network.loss, network.duplication) = (Ratio::percent(10), Ratio::percent(10));
        // Nobody loses a lease of a minute by time alone.
        let server = Lock { lease: Time::s(60), ..Lock::new(REPLICAS) };
        let nodes = workload.processes();
        let mut setup = Setup::new(System { server, workload }, nodes, seed, network);
        setup.inputs = recalls(&mut rng, &setup.machine.server);
        let mut watch = Watch::default();
        World::new(&setup, &mut watch).run(&setup, Time::s(9), &mut watch);
        assert!(watch.most <= 1, "seed {seed}: two holders at once");
        grants += watch.grants;
    }
    if all_seeds() {
        assert!(grants > 10_000, "{grants} grants: a recall frees nothing");
    }
}
