//! Tests leases with thousands of seeds: both sides of the inequality that makes them safe, and
//! pauses with and without fencing tokens.

use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{Note, Pace, System, Workload};
use protocols::store::lock::{self, Lock};
use sampling::{scaled, seeds};
use sim::{
    Clock, Delay, Input, Intervention, Network, Observer, RandomCrashes, Rng, Setup, SimEvent,
    World,
};
use suite::clients::ClientHistory;
use suite::faults;

const REPLICAS: u8 = 3;
const MILLION: u64 = 1_000_000;

/// Records the current and the maximum number of lease holders, and the clients' history.
#[derive(Default)]
struct Recorder {
    holders: u32,
    max_holders: u32,
    grants: u32,
    clients: ClientHistory,
}

impl Observer<System<Lock>> for Recorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, System<Lock>>) {
        match event {
            SimEvent::Noted(_, Note::Server(lock::Note::StartedRelying(token))) => {
                (self.holders, self.grants) = (self.holders + 1, *token);
                self.max_holders = self.max_holders.max(self.holders);
            }
            SimEvent::Noted(_, Note::Server(lock::Note::StoppedRelying(_))) => self.holders -= 1,
            SimEvent::Noted(_, Note::Client(note)) => self.clients.note(at, note),
            _ => {}
        }
    }
}

/// Places one client at each replica, and none at the lock service or the storage.
fn workload(pace: Pace) -> Workload {
    let homes: Vec<NodeId> = (0..REPLICAS).map(NodeId).collect();
    let begin = Time::ms(300);
    Workload { pace, homes, begin, timeout: Time::ms(500), ..Workload::new(REPLICAS + 2, REPLICAS) }
}

/// Disconnects the first holder from the lock service during its lease. The ratio of the service's
/// clock rate to the holder's is the maximum that the protocol allows, scaled by `scale_ppm`.
fn near_drift_limit(seed: u64, scale_ppm: u64) -> Setup<System<Lock>> {
    let mut rng = Rng::new(seed);
    let assumed = u64::from(rng.below(200_000));
    let lease = rng.time(&(Time::ms(500)..=Time::s(10)));
    let renewal = lease / u64::from(2 + rng.below(5));
    let drift = Ratio::ppm(assumed as u32);
    let server = Lock { lease, renewal, drift, ..Lock::new(REPLICAS) };
    let slow = MILLION - u64::from(rng.below(assumed as u32 + 1));
    let fast = slow * (MILLION + assumed) / (MILLION - assumed) * scale_ppm / MILLION;
    let clock = |rate: u64| Clock {
        rate_ppm: (rate.cast_signed() - MILLION.cast_signed()) as i32,
        ..Clock::default()
    };
    let workload = workload(Pace::Manual);
    let network = Network::uniform(Delay::Fixed(Time::us(1)));
    let link_failure = Intervention::CutLink(NodeId(0), server.service());
    let at = rng.time(&(lease..=lease * 2));
    let nodes = workload.processes();
    let mut setup = Setup::new(System { server, workload }, nodes, seed, network);
    setup.clocks = [slow, slow, slow, fast].map(clock).into();
    setup.inputs = vec![Input { at, intervention: link_failure }];
    setup
}

/// Counts the runs, out of 10,000, in which two replicas held a lease at once.
fn overlaps(scale_ppm: u64) -> usize {
    let overlap = |seed: &u64| {
        let setup = near_drift_limit(*seed, scale_ppm);
        let mut recorder = Recorder::default();
        let end = setup.machine.server.lease * 5;
        World::new(&setup, &mut recorder).run(&setup, end, &mut recorder);
        assert!(recorder.grants > 1, "seed {seed}: nobody took over");
        recorder.max_holders > 1
    };
    (0..10_000).filter(overlap).count()
}

/// Clock rates may differ by a factor of (1 + drift) / (1 - drift), but not by 0.1% more.
#[test]
fn a_lease_is_safe_up_to_the_drift_that_is_assumed() {
    assert_eq!(overlaps(999_000), 0);
}

#[test]
fn a_lease_is_unsafe_beyond_the_drift_that_is_assumed() {
    assert_eq!(overlaps(1_001_000), 10_000);
}

/// Injects pauses, crashes, partitions, message loss and clock drift far beyond the assumed bound.
fn with_faults(fencing: bool, seed: u64) -> Setup<System<Lock>> {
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
        mean_interval: Time::s(2),
        downtime: Time::ms(50)..=Time::ms(800),
    });
    setup.inputs = faults::link_faults(&mut rng, REPLICAS + 2, Time::s(8));
    for turn in 0..6 {
        let node = NodeId(rng.below(REPLICAS.into()) as u8);
        let at = Time::ms(1_000 * turn + u64::from(rng.below(900)));
        let resumed = at + Time::ms(u64::from(500 + rng.below(1_500)));
        setup.inputs.push(Input { at, intervention: Intervention::Pause(node) });
        setup.inputs.push(Input { at: resumed, intervention: Intervention::Resume(node) });
    }
    if fencing {
        setup.inputs.extend(recalls(&mut rng, &setup.machine.server));
    }
    setup.inputs.sort_by_key(|input| input.at);
    setup
}

/// Makes the lock service recall the lock about once a second.
fn recalls(rng: &mut Rng, server: &Lock) -> Vec<Input> {
    let intervention = Intervention::Command { node: server.service(), code: 0 };
    let at = |turn: u64| Time::ms(1_000 * turn + u64::from(rng.below(900)));
    (0..8).map(at).map(|at| Input { at, intervention: intervention.clone() }).collect()
}

/// Returns (the history is linearizable, the number of successful operations).
fn check_run(fencing: bool, seed: u64) -> (bool, usize) {
    let setup = with_faults(fencing, seed);
    let mut recorder = Recorder::default();
    World::new(&setup, &mut recorder).run(&setup, Time::s(9), &mut recorder);
    recorder.clients.history.close();
    (recorder.clients.is_linearizable(), recorder.clients.success_count())
}

#[test]
fn fencing_tokens_make_any_pause_and_any_clock_harmless() {
    let mut answered = 0;
    for seed in seeds(2_000) {
        let (holds, count) = check_run(true, seed);
        assert!(holds, "seed {seed}: a stale lease holder was accepted");
        answered += count;
    }
    assert!(answered > scaled(100_000), "{answered} operations: too little coverage");
}

#[test]
fn pauses_violate_linearizability_without_fencing_tokens() {
    let violations = (0..200).filter(|seed| !check_run(false, *seed).0).count();
    assert!(violations > 20, "{violations} of 200 runs");
}

#[test]
fn a_released_lock_is_free_at_once_and_never_held_twice() {
    let mut grants = 0;
    for seed in seeds(2_000) {
        let mut rng = Rng::new(seed);
        let workload = workload(Pace::Manual);
        let slowest = Time::ms(u64::from(2 + rng.below(60)));
        let mut network = Network::uniform(Delay::Uniform(Time::us(500), slowest));
        (network.loss, network.duplication) = (Ratio::percent(10), Ratio::percent(10));
        // A one-minute lease never expires during the run.
        let server = Lock { lease: Time::s(60), ..Lock::new(REPLICAS) };
        let nodes = workload.processes();
        let mut setup = Setup::new(System { server, workload }, nodes, seed, network);
        setup.inputs = recalls(&mut rng, &setup.machine.server);
        let mut recorder = Recorder::default();
        World::new(&setup, &mut recorder).run(&setup, Time::s(9), &mut recorder);
        assert!(recorder.max_holders <= 1, "seed {seed}: two holders at once");
        grants += recorder.grants;
    }
    assert!(grants > scaled(10_000), "{grants} grants: a recall frees nothing");
}
