//! Tests sharded transactions with thousands of seeds, with clock errors at their assumed bound and
//! beyond it.

use check::Status;
use check::history::transactions::IsolationLevel;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{OpId, Pace};
use protocols::store::txn::latency::{self, ShardLatency};
use protocols::store::txn::{Clocks, Outcome, Transactions};
use sim::{Clock, Delay, Input, Intervention, Network, RandomCrashes, Rng, Setup, World};
use std::sync::Mutex;
use suite::seeds::{all_seeds, seeds};
use suite::txn::{TxnRecorder, between_regions, run, servers};
use xtask::tools::in_parallel;

/// Faults come in the first eight seconds; what is cut then is mended, and the rest is quiet.
const FAULTS_END: Time = Time::s(8);
const END: Time = Time::s(14);

const TRUE_TIME: Clocks = Clocks::TrueTime { commit_wait: true };

#[test]
fn no_invariant_falls_and_timestamps_explain_every_history() {
    let met = Mutex::new([0; 5]);
    // The longest of all tests: on all cores.
    let seeds: Vec<u64> = seeds(1_000).collect();
    let swept = in_parallel(&seeds, |&seed| {
        let clocks = if seed % 3 == 0 { Clocks::Hybrid } else { TRUE_TIME };
        let (world, watch) = sweep(&faulty(seed, clocks));
        assert_eq!(watch.fallen, None, "seed {seed}");
        assert_eq!(watch.replay(&world), None, "seed {seed}");
        let model = if clocks == TRUE_TIME {
            assert_eq!(watch.misordered, [""; 0], "seed {seed}");
            IsolationLevel::StrictSerializable
        } else {
            IsolationLevel::Serializable
        };
        assert_eq!(watch.standing(model), Status::Holds, "seed {seed}");
        let committed = |how: &Outcome| matches!(how, Outcome::Committed(..));
        let last = watch.ended.values().filter(|(_, how)| committed(how)).map(|(at, _)| *at).max();
        assert!(
            last > Some(FAULTS_END + Time::s(4)),
            "seed {seed}: nothing committed after {last:?}"
        );
        let ended =
            |is: fn(&Outcome) -> bool| watch.ended.values().filter(|(_, how)| is(how)).count();
        let mut met = met.lock().expect("no panic");
        met[0] += ended(|how| matches!(how, Outcome::Committed(..)));
        met[1] += ended(|how| *how == Outcome::Aborted);
        met[2] += ended(|how| *how == Outcome::Unknown);
        met[3] += watch.wounds as usize;
        met[4] += watch.restarts as usize;
        Ok(())
    });
    swept.expect("all runs are made");
    let met = met.into_inner().expect("no panic");
    println!("{met:?}");
    if all_seeds() {
        assert!(!met.contains(&0), "committed, aborted, unknown, wounded, restarted: {met:?}");
    }
}

/// A random system under random faults, with clocks that are wrong by at most 10 ms.
fn faulty(seed: u64, clocks: Clocks) -> Setup<Transactions> {
    let mut rng = Rng::new(seed);
    let mut machine = Transactions::new(2 + rng.below(2) as u8, 3, Time::ms(60));
    machine.clocks = clocks;
    machine.lists = rng.below(3) > 0;
    machine.raft.log_kept = [8, 64][rng.below(2) as usize];
    machine.workload.keys = 2 + rng.below(8) as u8;
    machine.workload.timeout = Time::ms(700);
    let nodes = machine.processes();
    let slowest = Time::ms(u64::from(2 + rng.below(30)));
    let mut network = Network::uniform(Delay::Uniform(Time::us(500), slowest));
    network.loss = Ratio::percent(rng.below(4));
    network.duplication = Ratio::percent(rng.below(4));
    let mut setup = Setup::new(machine.clone(), nodes, seed, network);
    setup.clocks = (0..nodes).map(|_| wrong_clock(&mut rng, 10)).collect();
    setup.places = machine.region_representatives();
    setup.crashes = (rng.below(4) > 0).then(|| RandomCrashes {
        among: NodeSet::first(nodes),
        every: Time::ms(u64::from(400 + rng.below(3_000))),
        down: Time::ms(50)..=Time::ms(800),
    });
    setup.inputs = cuts(&mut rng, machine.servers());
    setup
}

/// A clock whose error stays below so many milliseconds for a quarter of a minute, and which says so.
fn wrong_clock(rng: &mut Rng, ms: i64) -> Clock {
    let mut any = |most: i64| i64::from(rng.below(2 * most as u32 + 1)) - most;
    // Offset, 15 s at a rate of 1 in 10,000 a millisecond, and a correction.
    Clock {
        offset_us: any(ms * 500),
        rate_ppm: any(ms * 20) as i32,
        steps: vec![(Time::s(4), any(ms * 190))],
        uncertainty: Time::ms(ms as u64),
    }
}

/// Partitions, cut links and slow processes, most healed after a while, and all in the end.
fn cuts(rng: &mut Rng, servers: u8) -> Vec<Input> {
    let mut inputs = vec![Input { at: FAULTS_END, what: Intervention::Heal }];
    let mut at = Time::ZERO;
    loop {
        at += Time::ms(u64::from(300 + rng.below(2_000)));
        if at >= FAULTS_END {
            inputs.sort_by_key(|input| input.at);
            return inputs;
        }
        let mut any = || NodeId(rng.below(u32::from(servers)) as u8);
        let (a, b) = (any(), any());
        let what = match rng.below(4) {
            0 => Intervention::Part(vec![[a].into_iter().collect()]),
            1 => Intervention::CutOneWay(a, b),
            2 => {
                inputs.push(Input { at: at + Time::ms(600), what: Intervention::Resume(a) });
                Intervention::Pause(a)
            }
            _ => Intervention::CutLink(a, b),
        };
        inputs.push(Input { at, what });
        inputs.push(Input { at: at + Time::ms(900), what: Intervention::Heal });
    }
}

fn sweep(setup: &Setup<Transactions>) -> (World<Transactions>, TxnRecorder) {
    let (mut world, mut watch) = run(setup, FAULTS_END);
    let quiet = Setup { crashes: None, ..setup.clone() };
    world.run(&quiet, END, &mut watch);
    (world, watch)
}

/// Three regions, 20, 50 and 60 ms from each other and 1 ms wide, without faults. Shard A-C is led from the
/// first, D-F from the second.
fn planet(clocks: Clocks, clients: u8) -> Transactions {
    let mut machine = Transactions::new(2, 3, Time::ms(60));
    machine.clocks = clocks;
    machine.workload.clients = clients;
    machine
}

const ROUND_TRIPS: [&[u64]; 3] = [&[1, 20, 60], &[20, 1, 50], &[60, 50, 1]];

fn on_planet(machine: Transactions, seed: u64, clocks: Vec<Clock>) -> Setup<Transactions> {
    let network = between_regions(&machine, &ROUND_TRIPS);
    let nodes = machine.processes();
    Setup { clocks, ..Setup::new(machine, nodes, seed, network) }
}

/// All clocks right, but told that they may be wrong.
fn uncertain(machine: &Transactions, ms: u64) -> Vec<Clock> {
    vec![Clock { uncertainty: Time::ms(ms), ..Clock::default() }; machine.processes()]
}

#[test]
fn latency_is_what_the_closed_form_says() {
    let [ms20, ms50, ms60] = [20, 50, 60].map(Time::ms);
    let (first, second) = (latency::quorum(&[ms20, ms60]), latency::quorum(&[ms20, ms50]));
    assert_eq!((first, second), (ms20, ms20));
    for uncertainty in [0, 4, 17] {
        let mut machine = planet(TRUE_TIME, 3);
        machine.workload.pace = Pace::Manual;
        let mut setup = on_planet(machine.clone(), 1, uncertain(&machine, uncertainty));
        // Writes k0 and k1 from the third region, then reads both in a snapshot.
        let codes = [0x8180, 0xc1c0];
        let asks = codes.map(|code| Intervention::Command { node: NodeId(8), code });
        setup.inputs = vec![
            Input { at: Time::s(2), what: asks[0].clone() },
            Input { at: Time::s(3), what: asks[1].clone() },
        ];
        let (_, watch) = run(&setup, Time::s(4));
        let took =
            watch.ended.iter().map(|(id, (at, _))| *at - watch.began[id]).collect::<Vec<_>>();
        let shard = |to, quorum| ShardLatency { to, quorum };
        let update =
            latency::update(shard(ms60, first), &[shard(ms20, second)], Time::ms(uncertainty));
        let snapshot = latency::snapshot(&[shard(ms60, first), shard(ms50, second)]);
        let off = |took: Time, form: Time| took.as_us().abs_diff(form.as_us()) * 50 > form.as_us();
        assert!(!off(took[0], update), "{uncertainty}: an update took {}, not {update}", took[0]);
        assert!(!off(took[1], snapshot), "{uncertainty}: a snapshot {}, not {snapshot}", took[1]);
    }
}

/// Replicas answer at once what the leaders have closed: a snapshot of the past costs no journey.
#[test]
fn stale_snapshots_are_local() {
    let mut machine = planet(TRUE_TIME, 6);
    machine.workload.stale = Some(Time::ms(400));
    let clocks = uncertain(&machine, 4);
    let (world, watch) = run(&on_planet(machine, 1, clocks), Time::s(5));
    assert_eq!((watch.fallen.as_ref(), watch.replay(&world)), (None, None));
    assert_eq!(watch.standing(IsolationLevel::Serializable), Status::Holds);
    assert_eq!(watch.standing(IsolationLevel::StrictSerializable), Status::Violated);
    let took = |id: &OpId| watch.ended[id].0 - watch.began[id];
    let snapshots: Vec<&OpId> = watch.ended.keys().filter(|id| watch.is_snapshot(**id)).collect();
    assert!(snapshots.len() > 100, "only {}", snapshots.len());
    assert!(snapshots.iter().all(|id| took(id) == Time::ms(1)), "one waited");
}

/// In how many of a hundred runs timestamps contradict the order of time, and how many are not strict
/// serializable. The clocks of the first shard are 90 ms ahead, and all are told that they may be wrong by
/// `uncertainty`.
fn wrong(clocks: Clocks, uncertainty: u64) -> (usize, usize) {
    let (mut misordered, mut violated) = (0, 0);
    for seed in 0..100 {
        let mut machine = planet(clocks, 6);
        (machine.workload.ops, machine.workload.keys) = (2, 4);
        let mut all = uncertain(&machine, uncertainty);
        all[..3].iter_mut().for_each(|clock| clock.offset_us = 90_000);
        let (world, watch) = run(&on_planet(machine, seed, all), Time::s(5));
        assert_eq!((watch.fallen.as_ref(), watch.replay(&world)), (None, None), "seed {seed}");
        assert_eq!(watch.standing(IsolationLevel::Serializable), Status::Holds, "seed {seed}");
        misordered += usize::from(!watch.misordered.is_empty());
        violated +=
            usize::from(watch.standing(IsolationLevel::StrictSerializable) == Status::Violated);
    }
    (misordered, violated)
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn strict_serializability_needs_an_uncertainty_that_is_true() {
    assert_eq!(wrong(TRUE_TIME, 90), (0, 0));
    let (misordered, violated) = wrong(TRUE_TIME, 5);
    assert!(misordered > 0 && violated > 0, "clocks are worse than they are told");
    let (misordered, violated) = wrong(Clocks::TrueTime { commit_wait: false }, 90);
    assert!(misordered > 0 && violated > 0, "nobody waits");
}

/// A snapshot that reads one shard early and the other late can see the later of two transactions and not
/// the earlier, if the clocks say so. But none misses what had ended when it began.
#[test]
fn hybrid_clocks_order_causes_and_not_time() {
    let mut machine = planet(Clocks::Hybrid, 4);
    machine.workload.pace = Pace::Manual;
    let mut clocks = uncertain(&machine, 90);
    // The second shard and the second client are behind, the first client is ahead.
    for (node, ahead) in [(3, -90), (4, -90), (5, -90), (6, 90), (7, -90)] {
        clocks[node].offset_us = ahead * 1_000;
    }
    let mut setup = on_planet(machine, 1, clocks);
    // What the first client asks the second shard takes long.
    setup.network.kinds[6 * 10 + 4] = setup.network.delays.len() as u8;
    setup.network.delays.push(Delay::Fixed(Time::ms(150)));
    let ask = |ms: u64, node, code| {
        let what = Intervention::Command { node: NodeId(node), code };
        Input { at: Time::ms(2_000 + ms), what }
    };
    // A snapshot of k0 and k1, a write of k0, then one of k1, and a snapshot of k0.
    setup.inputs = vec![ask(0, 6, 0xc1c0), ask(10, 9, 0x80), ask(40, 7, 0x81), ask(70, 7, 0xc0)];
    let (_, watch) = run(&setup, Time::s(3));
    let reads = |client, number| match &watch.ended[&OpId { client: NodeId(client), number }] {
        (_, Outcome::Committed(_, reads)) => reads.clone(),
        (_, other) => panic!("{other}"),
    };
    assert_eq!(reads(6, 1), [vec![], vec![5]], "the later write alone");
    assert_eq!((reads(7, 2), watch.restarts), (vec![vec![13]], 1), "a second look finds the first");
    assert_eq!(watch.standing(IsolationLevel::Serializable), Status::Holds);
    assert_eq!(watch.standing(IsolationLevel::StrictSerializable), Status::Violated);
}

/// A participant that has promised waits for its coordinator, and all who want its locks wait with it; the
/// others go on. When the coordinator comes back, it is told.
#[test]
fn two_phase_commit_waits_for_a_lost_coordinator() {
    let mut setup = on_planet(planet(TRUE_TIME, 4), 3, Vec::new());
    let prepared = |world: &World<Transactions>| {
        let leader = servers(world).into_iter().find(|server| server.me() == NodeId(4));
        leader.map_or(0, |leader| leader.store().prepared().len())
    };
    let (mut world, mut watch) = run(&setup, Time::s(2));
    while prepared(&world) == 0 {
        assert!(world.next(&setup, Time::s(4), &mut watch), "nothing is ever prepared");
    }
    let lost = world.now();
    let coordinator = [0, 1, 2].map(NodeId);
    let input = |at, what| Input { at, what };
    let crashes = coordinator.map(|node| input(lost, Intervention::Crash(node)));
    let restart = |node| input(Time::s(8), Intervention::Restart { node, wiped: false });
    setup.inputs = crashes.into_iter().chain(coordinator.map(restart)).collect();
    let (mut world, mut watch) = run(&setup, lost + Time::ms(500));
    let blocked = prepared(&world);
    assert!(blocked > 0, "what was prepared is still");
    world.run(&setup, Time::ms(7_999), &mut watch);
    assert_eq!(prepared(&world), blocked, "a participant cannot decide alone");
    world.run(&setup, Time::s(12), &mut watch);
    assert_eq!((watch.fallen.as_ref(), watch.replay(&world)), (None, None));
    let later = watch.ended.values().filter(|(at, _)| *at > Time::s(10)).count();
    assert!(later > 0, "when the coordinator is back, all goes on");
}
