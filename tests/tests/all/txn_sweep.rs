//! Tests sharded transactions with thousands of seeds, with clock errors at their assumed bound and
//! beyond it.

use consistency::Status;
use consistency::history::transactions::IsolationLevel;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{OpId, Pace};
use protocols::store::txn::latency::{self, ShardLatency};
use protocols::store::txn::{Clocks, Outcome, Timestamp, Transactions};
use sampling::seeds;
use sim::{Clock, Delay, Input, Intervention, Network, RandomCrashes, Rng, Setup, World};
use std::sync::Mutex;
use suite::txn::{ExternalConsistency, TxnRecorder, between_regions, run, servers};
use xtask::tools::in_parallel;

/// The time at which faults stop and all partitions heal.
const FAULTS_END: Time = Time::s(8);
const END: Time = Time::s(14);

const TRUE_TIME: Clocks = Clocks::TrueTime { commit_wait: true };

#[test]
fn invariants_hold_and_every_history_is_serial_in_timestamp_order() {
    // The numbers of commits, aborts, unknown outcomes, wounds and restarts.
    let totals = Mutex::new([0; 5]);
    // This is the slowest test, so it uses all cores.
    let seeds: Vec<u64> = seeds(1_000).collect();
    let swept = in_parallel(&seeds, |&seed| {
        let clocks = if seed % 3 == 0 { Clocks::Hybrid } else { TRUE_TIME };
        let (world, recorder) = simulate(&with_faults(seed, clocks));
        assert_eq!(recorder.violation, None, "seed {seed}");
        assert_eq!(recorder.replay(&world), None, "seed {seed}");
        let level = if clocks == TRUE_TIME {
            assert_eq!(recorder.misordered, [""; 0], "seed {seed}");
            IsolationLevel::StrictSerializable
        } else {
            IsolationLevel::Serializable
        };
        assert_eq!(recorder.status(level), Status::Holds, "seed {seed}");
        let committed = |outcome: &Outcome| matches!(outcome, Outcome::Committed(..));
        let last = recorder
            .ended
            .values()
            .filter(|(_, outcome)| committed(outcome))
            .map(|(at, _)| *at)
            .max();
        assert!(
            last > Some(FAULTS_END + Time::s(4)),
            "seed {seed}: nothing committed after {last:?}"
        );
        let count_outcomes = |predicate: fn(&Outcome) -> bool| {
            recorder.ended.values().filter(|(_, outcome)| predicate(outcome)).count()
        };
        let mut totals = totals.lock().expect("no panic");
        totals[0] += count_outcomes(|outcome| matches!(outcome, Outcome::Committed(..)));
        totals[1] += count_outcomes(|outcome| *outcome == Outcome::Aborted);
        totals[2] += count_outcomes(|outcome| *outcome == Outcome::Unknown);
        totals[3] += recorder.wounds as usize;
        totals[4] += recorder.restarts as usize;
        Ok(())
    });
    swept.expect("all runs complete");
    let totals = totals.into_inner().expect("no panic");
    println!("{totals:?}");
    assert!(!totals.contains(&0), "committed, aborted, unknown, wounded, restarted: {totals:?}");
}

/// A random system under random faults, with clocks that are wrong by at most 10 ms.
fn with_faults(seed: u64, clocks: Clocks) -> Setup<Transactions> {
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
    setup.clocks = (0..nodes).map(|_| skewed_clock(&mut rng, 10)).collect();
    // A partition separates whole regions, each represented by its server of the first shard.
    let representative = |node| machine.server(0, machine.region(NodeId(node as u8)));
    setup.colocated_with = (0..machine.processes()).map(representative).collect();
    setup.crashes = (rng.below(4) > 0).then(|| RandomCrashes {
        among: NodeSet::first(nodes),
        mean_interval: Time::ms(u64::from(400 + rng.below(3_000))),
        downtime: Time::ms(50)..=Time::ms(800),
    });
    setup.inputs = random_faults(&mut rng, machine.servers());
    setup
}

/// Returns a clock whose error stays below `ms` for 15 s, and which declares that uncertainty.
fn skewed_clock(rng: &mut Rng, ms: i64) -> Clock {
    let mut random_within = |bound: i64| i64::from(rng.below(2 * bound as u32 + 1)) - bound;
    // The offset uses up to 50% of the bound, 15 s of drift 30%, and one clock step 19%.
    Clock {
        offset_us: random_within(ms * 500),
        rate_ppm: random_within(ms * 20) as i32,
        steps: vec![(Time::s(4), random_within(ms * 190))],
        uncertainty: Time::ms(ms as u64),
    }
}

/// Returns random partitions, link failures and pauses, all of which heal.
fn random_faults(rng: &mut Rng, servers: u8) -> Vec<Input> {
    let mut inputs = vec![Input { at: FAULTS_END, intervention: Intervention::Heal }];
    let mut at = Time::ZERO;
    loop {
        at += Time::ms(u64::from(300 + rng.below(2_000)));
        if at >= FAULTS_END {
            inputs.sort_by_key(|input| input.at);
            return inputs;
        }
        let mut random_server = || NodeId(rng.below(u32::from(servers)) as u8);
        let (a, b) = (random_server(), random_server());
        let intervention = match rng.below(4) {
            0 => Intervention::Partition(vec![[a].into_iter().collect()]),
            1 => Intervention::CutOneWay(a, b),
            2 => {
                inputs
                    .push(Input { at: at + Time::ms(600), intervention: Intervention::Resume(a) });
                Intervention::Pause(a)
            }
            _ => Intervention::CutLink(a, b),
        };
        inputs.push(Input { at, intervention });
        inputs.push(Input { at: at + Time::ms(900), intervention: Intervention::Heal });
    }
}

fn simulate(setup: &Setup<Transactions>) -> (World<Transactions>, TxnRecorder) {
    let (mut world, mut recorder) = run(setup, FAULTS_END);
    let quiet = Setup { crashes: None, ..setup.clone() };
    world.run(&quiet, END, &mut recorder);
    (world, recorder)
}

/// Two shards, each replicated in three regions. The leader of shard A-C is in the first region,
/// and the leader of shard D-F is in the second.
fn two_shards(clocks: Clocks, clients: u8) -> Transactions {
    let mut machine = Transactions::new(2, 3, Time::ms(60));
    machine.clocks = clocks;
    machine.workload.clients = clients;
    machine
}

/// The round-trip times between the three regions, in milliseconds.
const ROUND_TRIPS: [&[u64]; 3] = [&[1, 20, 60], &[20, 1, 50], &[60, 50, 1]];

fn in_three_regions(machine: Transactions, seed: u64, clocks: Vec<Clock>) -> Setup<Transactions> {
    let network = between_regions(&machine, &ROUND_TRIPS);
    let nodes = machine.processes();
    Setup { clocks, ..Setup::new(machine, nodes, seed, network) }
}

/// Returns exact clocks that declare an uncertainty of `ms`.
fn uncertain_clocks(machine: &Transactions, ms: u64) -> Vec<Clock> {
    vec![Clock { uncertainty: Time::ms(ms), ..Clock::default() }; machine.processes()]
}

#[test]
fn latencies_match_the_closed_forms() {
    let [ms20, ms50, ms60] = [20, 50, 60].map(Time::ms);
    let (first, second) = (latency::quorum(&[ms20, ms60]), latency::quorum(&[ms20, ms50]));
    assert_eq!((first, second), (ms20, ms20));
    for uncertainty in [0, 4, 17] {
        let mut machine = two_shards(TRUE_TIME, 3);
        machine.workload.pace = Pace::Manual;
        let mut setup =
            in_three_regions(machine.clone(), 1, uncertain_clocks(&machine, uncertainty));
        // Writes k0 and k1 from the third region, then reads both in a snapshot.
        let codes = [0x8180, 0xc1c0];
        let commands = codes.map(|code| Intervention::Command { node: NodeId(8), code });
        setup.inputs = vec![
            Input { at: Time::s(2), intervention: commands[0].clone() },
            Input { at: Time::s(3), intervention: commands[1].clone() },
        ];
        let (_, recorder) = run(&setup, Time::s(4));
        let elapsed =
            recorder.ended.iter().map(|(id, (at, _))| *at - recorder.began[id]).collect::<Vec<_>>();
        let shard = |to, quorum| ShardLatency { to, quorum };
        let update =
            latency::update(shard(ms60, first), &[shard(ms20, second)], Time::ms(uncertainty));
        let snapshot = latency::snapshot(&[shard(ms60, first), shard(ms50, second)]);
        // The tolerance is 2%.
        let deviates = |elapsed: Time, expected: Time| {
            elapsed.as_us().abs_diff(expected.as_us()) * 50 > expected.as_us()
        };
        assert!(
            !deviates(elapsed[0], update),
            "{uncertainty}: an update took {}, not {update}",
            elapsed[0]
        );
        assert!(
            !deviates(elapsed[1], snapshot),
            "{uncertainty}: a snapshot {}, not {snapshot}",
            elapsed[1]
        );
    }
}

/// A local replica serves any snapshot below the leader's closed timestamp without a remote call.
#[test]
fn stale_snapshots_are_local() {
    let mut machine = two_shards(TRUE_TIME, 6);
    machine.workload.stale = Some(Time::ms(400));
    let clocks = uncertain_clocks(&machine, 4);
    let (world, recorder) = run(&in_three_regions(machine, 1, clocks), Time::s(5));
    assert_eq!((recorder.violation.as_ref(), recorder.replay(&world)), (None, None));
    assert_eq!(recorder.status(IsolationLevel::Serializable), Status::Holds);
    assert_eq!(recorder.status(IsolationLevel::StrictSerializable), Status::Violated);
    let elapsed = |id: &OpId| recorder.ended[id].0 - recorder.began[id];
    let snapshots: Vec<&OpId> =
        recorder.ended.keys().filter(|id| recorder.is_snapshot(**id)).collect();
    assert!(snapshots.len() > 100, "only {}", snapshots.len());
    assert!(snapshots.iter().all(|id| elapsed(id) == Time::ms(1)), "a snapshot waited");
}

/// Counts, out of 100 runs, those whose timestamps contradict real-time order and those that are
/// not strictly serializable. The first shard's clocks are 90 ms ahead, and all clocks declare
/// `uncertainty` ms.
fn count_anomalies(clocks: Clocks, uncertainty: u64) -> (usize, usize) {
    let (mut misordered, mut violated) = (0, 0);
    for seed in 0..100 {
        let mut machine = two_shards(clocks, 6);
        (machine.workload.ops, machine.workload.keys) = (2, 4);
        let mut node_clocks = uncertain_clocks(&machine, uncertainty);
        node_clocks[..3].iter_mut().for_each(|clock| clock.offset_us = 90_000);
        let (world, recorder) = run(&in_three_regions(machine, seed, node_clocks), Time::s(5));
        assert_eq!(
            (recorder.violation.as_ref(), recorder.replay(&world)),
            (None, None),
            "seed {seed}"
        );
        assert_eq!(recorder.status(IsolationLevel::Serializable), Status::Holds, "seed {seed}");
        misordered += usize::from(!recorder.misordered.is_empty());
        violated +=
            usize::from(recorder.status(IsolationLevel::StrictSerializable) == Status::Violated);
    }
    (misordered, violated)
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn strict_serializability_needs_commit_wait_and_a_true_uncertainty_bound() {
    assert_eq!(count_anomalies(TRUE_TIME, 90), (0, 0));
    let (misordered, violated) = count_anomalies(TRUE_TIME, 5);
    assert!(misordered > 0 && violated > 0, "the skew exceeds the declared uncertainty");
    let (misordered, violated) = count_anomalies(Clocks::TrueTime { commit_wait: false }, 90);
    assert!(misordered > 0 && violated > 0, "commit wait is disabled");
}

/// With skewed clocks, a snapshot that reads one shard early and the other late can see the later
/// of two transactions but not the earlier. However, no snapshot misses a transaction that had
/// completed before it began.
#[test]
fn hybrid_clocks_preserve_causal_order_but_not_real_time_order() {
    let mut machine = two_shards(Clocks::Hybrid, 4);
    machine.workload.pace = Pace::Manual;
    let mut clocks = uncertain_clocks(&machine, 90);
    // The second shard and the second client are behind, the first client is ahead.
    for (node, ahead) in [(3, -90), (4, -90), (5, -90), (6, 90), (7, -90)] {
        clocks[node].offset_us = ahead * 1_000;
    }
    let mut setup = in_three_regions(machine, 1, clocks);
    // Slow down the link from the first client (node 6 of 10) to the second shard's leader (4).
    setup.network.kinds[6 * 10 + 4] = setup.network.delays.len() as u8;
    setup.network.delays.push(Delay::Fixed(Time::ms(150)));
    let request = |ms: u64, node, code| {
        let intervention = Intervention::Command { node: NodeId(node), code };
        Input { at: Time::ms(2_000 + ms), intervention }
    };
    // A snapshot of k0 and k1, a write of k0, then one of k1, and a snapshot of k0.
    setup.inputs = vec![
        request(0, 6, 0xc1c0),
        request(10, 9, 0x80),
        request(40, 7, 0x81),
        request(70, 7, 0xc0),
    ];
    let (_, recorder) = run(&setup, Time::s(3));
    let reads = |client, number| match &recorder.ended[&OpId { client: NodeId(client), number }] {
        (_, Outcome::Committed(_, reads)) => reads.clone(),
        (_, other) => panic!("{other}"),
    };
    assert_eq!(reads(6, 1), [vec![], vec![5]], "the later write alone");
    assert_eq!(
        (reads(7, 2), recorder.restarts),
        (vec![vec![13]], 1),
        "a restart sees the first write"
    );
    assert_eq!(recorder.status(IsolationLevel::Serializable), Status::Holds);
    assert_eq!(recorder.status(IsolationLevel::StrictSerializable), Status::Violated);
}

/// A prepared participant blocks until its coordinator returns with the decision. Transactions that
/// need its locks block too, while the others proceed.
#[test]
fn two_phase_commit_waits_for_a_lost_coordinator() {
    let mut setup = in_three_regions(two_shards(TRUE_TIME, 4), 3, Vec::new());
    let prepared = |world: &World<Transactions>| {
        let leader = servers(world).into_iter().find(|server| server.me() == NodeId(4));
        leader.map_or(0, |leader| leader.store().prepared().len())
    };
    let (mut world, mut recorder) = run(&setup, Time::s(2));
    while prepared(&world) == 0 {
        assert!(world.next(&setup, Time::s(4), &mut recorder), "nothing is ever prepared");
    }
    let crash_time = world.now();
    let coordinator = [0, 1, 2].map(NodeId);
    let input = |at, intervention| Input { at, intervention };
    let crashes = coordinator.map(|node| input(crash_time, Intervention::Crash(node)));
    let restart = |node| input(Time::s(8), Intervention::Restart { node, wiped: false });
    setup.inputs = crashes.into_iter().chain(coordinator.map(restart)).collect();
    let (mut world, mut recorder) = run(&setup, crash_time + Time::ms(500));
    let blocked = prepared(&world);
    assert!(blocked > 0, "the transaction is still prepared");
    world.run(&setup, Time::ms(7_999), &mut recorder);
    assert_eq!(prepared(&world), blocked, "a participant cannot decide alone");
    world.run(&setup, Time::s(12), &mut recorder);
    assert_eq!((recorder.violation.as_ref(), recorder.replay(&world)), (None, None));
    let later = recorder.ended.values().filter(|(at, _)| *at > Time::s(10)).count();
    assert!(later > 0, "transactions resume after the coordinator restarts");
}

#[test]
fn external_consistency_follows_real_time_order() {
    let at = |ms| Timestamp::at(Time::ms(ms));
    let ids = [1, 2, 3].map(|client| OpId { client: NodeId(client), number: 1 });
    let mut order = ExternalConsistency::default();
    order.begin(ids[0], false);
    order.begin(ids[1], false);
    assert_eq!(order.end(ids[0], Some(at(9))), None);
    assert_eq!(order.end(ids[1], Some(at(5))), None, "they overlap");
    order.begin(ids[2], true);
    assert!(order.end(ids[2], Some(at(8))).is_some());
}
