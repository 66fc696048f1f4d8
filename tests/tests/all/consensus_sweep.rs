//! Tests the consensus protocols with thousands of seeds. Unconditional guarantees are checked at
//! every decision, and conditional guarantees wherever their conditions hold.

use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::byzantine::dolev_strong::DolevStrong;
use protocols::byzantine::oral_messages::OralMessages;
use protocols::byzantine::phase_king::PhaseKing;
use protocols::consensus::chandra_toueg::{self, ChandraToueg};
use protocols::consensus::flood_set::FloodSet;
use protocols::consensus::naive::{NaiveConsensus, Rule};
use protocols::consensus::paxos::{Paxos, Proposers};
use protocols::consensus::rounds::{Faults, Rounds, SynchronousProtocol};
use protocols::consensus::two_phase_commit::TwoPhaseCommit;
use protocols::consensus::{Bit, Consensus, Note, SafetyViolation, safety_violations};
use protocols::detector::{self, Detector};
use sampling::{scaled, seeds};
use sim::{
    Delay, Input, Intervention, Network, Observer, PlannedIntervention, RandomCrashes, Rng, Setup,
    SimEvent, World,
};
use suite::byzantine_support::pick_nodes;

/// The global stabilization time. Before it, messages are slow, lost and duplicated, and processes
/// crash. After it, delays are bounded and no process crashes.
const GST: Time = Time::s(3);
const END: Time = Time::s(6);

/// Records every process's decision, and the first safety violation.
struct Recorder {
    inputs: Vec<Bit>,
    decided: Vec<Option<Bit>>,
    last_decision: Time,
    violation: Option<SafetyViolation>,
}

impl<M: Consensus> Observer<M> for Recorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>) {
        if let SimEvent::Noted(node, Note::Decided(value)) = event {
            self.decided[node.index()] = Some(*value);
            self.last_decision = at;
            let decided = self.decided.iter().copied().flatten();
            self.violation =
                self.violation.or(safety_violations(&self.inputs, decided).first().copied());
        }
    }
}

impl Recorder {
    /// Runs with faults until GST, then without. Also returns the processes that are up at the end.
    fn run<M: Consensus>(setup: &Setup<M>) -> (Self, NodeSet) {
        let inputs = setup.machine.inputs().to_vec();
        let mut recorder = Self {
            inputs,
            decided: vec![None; setup.nodes],
            last_decision: Time::ZERO,
            violation: None,
        };
        let mut world = World::new(setup, &mut recorder);
        world.run(setup, GST, &mut recorder);
        let network = Network::uniform(Delay::Uniform(Time::ms(1), Time::ms(20)));
        let stable = Setup { crashes: None, network, ..setup.clone() };
        world.run(&stable, END, &mut recorder);
        let all = NodeSet::first(setup.nodes);
        (recorder, all.iter().filter(|&node| world.state(node).is_some()).collect())
    }

    fn all_decided(&self, up: NodeSet) -> bool {
        up.iter().all(|node| self.decided[node.index()].is_some())
    }
}

/// A random system with random faults.
fn with_random_faults<M: Consensus>(machine: M, rng: &mut Rng, seed: u64) -> Setup<M> {
    let nodes = machine.inputs().len();
    let slowest = Time::ms(u64::from(5 + rng.below(300)));
    let mut network = Network::uniform(Delay::Uniform(Time::ms(1), slowest));
    network.loss = Ratio::percent(rng.below(20));
    network.duplication = Ratio::percent(rng.below(20));
    let mut setup = Setup::new(machine, nodes, seed, network);
    setup.crashes = (rng.below(4) > 0).then(|| RandomCrashes {
        among: NodeSet::first(nodes),
        mean_interval: Time::ms(u64::from(100 + rng.below(1_000))),
        downtime: Time::ms(10)..=Time::ms(900),
    });
    setup.plan = vec![PlannedIntervention { at: GST, choose: |_, _| vec![Intervention::Heal] }];
    for turn in 1..6 {
        let node = NodeId(rng.below(nodes as u32) as u8);
        let intervention = Intervention::Partition(vec![[node].into_iter().collect()]);
        setup.inputs.push(Input { at: Time::ms(500 * turn), intervention });
        let at = Time::ms(500 * turn + u64::from(rng.below(400)));
        setup.inputs.push(Input { at, intervention: Intervention::Heal });
    }
    setup
}

fn inputs(rng: &mut Rng, nodes: usize) -> Vec<Bit> {
    (0..nodes).map(|_| rng.below(2) as Bit).collect()
}

fn paxos(rng: &mut Rng, seed: u64) -> Setup<Paxos> {
    let nodes = [3, 4, 5, 5, 7][rng.below(5) as usize];
    let mut paxos = Paxos::new(inputs(rng, nodes));
    paxos.nacks = rng.below(2) == 0;
    with_random_faults(paxos, rng, seed)
}

#[test]
fn paxos_is_safe_with_any_proposers() {
    let mut decided = 0;
    for seed in seeds(3_000) {
        let mut setup = paxos(&mut Rng::new(seed), seed);
        setup.machine.retry = Time::ms(5)..=Time::ms(100);
        let (recorder, up) = Recorder::run(&setup);
        assert_eq!(recorder.violation, None, "seed {seed}: {:?}", recorder.decided);
        decided += u32::from(recorder.all_decided(up));
    }
    assert!(decided > scaled(2_900), "only {decided} runs terminated, despite random backoff");
}

/// Phase 1 quorums must intersect phase 2 quorums. Majorities are only one way to ensure that.
#[test]
#[ignore = "slow: cargo xtask test"]
fn flexible_paxos_is_safe_only_if_its_quorums_intersect() {
    let violations = |missing: u8| {
        let run = |seed| {
            let mut rng = Rng::new(seed);
            let nodes = [5, 7][rng.below(2) as usize];
            let promises = 1 + rng.below(u32::from(nodes - missing)) as u8;
            let votes = nodes + 1 - missing - promises;
            let inputs = inputs(&mut rng, nodes.into());
            let (quorums, retry) = ([promises, votes], Time::ms(5)..=Time::ms(100));
            let machine = Paxos { quorums, retry, ..Paxos::new(inputs) };
            Recorder::run(&with_random_faults(machine, &mut rng, seed)).0.violation
        };
        (0..1_000).filter(|&seed| run(seed) == Some(SafetyViolation::Agreement)).count()
    };
    assert_eq!(violations(0), 0, "q1 + q2 = n + 1");
    // With only one acceptor too few, a run rarely uses two disjoint quorums.
    assert!(violations(1) > 0 && violations(3) > 10 && violations(4) > 100);
}

/// Termination: after GST one leader is trusted by all, and a majority hears it.
#[test]
fn paxos_with_a_leader_decides_after_gst() {
    let (mut late, mut slowest) = (0, Time::ZERO);
    for seed in seeds(3_000) {
        let mut rng = Rng::new(!seed);
        let mut setup = paxos(&mut rng, seed);
        setup.machine.nacks = true;
        let (beat, timeout) = (Time::ms(50), Time::ms(u64::from(80 + rng.below(100))));
        setup.machine.proposers =
            Proposers::Leader(Detector::Heartbeats { interval: beat, timeout });
        let (recorder, up) = Recorder::run(&setup);
        assert_eq!(recorder.violation, None, "seed {seed}: {:?}", recorder.decided);
        if 2 * up.len() > setup.nodes {
            assert!(recorder.all_decided(up), "seed {seed}: {:?} of {up:?}", recorder.decided);
            late += u32::from(recorder.last_decision > GST);
            slowest = slowest.max(recorder.last_decision);
        }
    }
    assert!(late > scaled(100), "GST made no difference: {late}");
    assert!(slowest < GST + Time::s(2), "the slowest decided at {slowest} s");
}

/// Returns the times of the first and the last decision, with a one-way delay of 50 ms.
fn fault_free_decision_times<M: Consensus>(machine: M) -> [Option<Time>; 2] {
    struct Decisions(Vec<Time>);
    impl<M: Consensus> Observer<M> for Decisions {
        fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>) {
            if let SimEvent::Noted(_, Note::Decided(_)) = event {
                self.0.push(at);
            }
        }
    }
    let nodes = machine.inputs().len();
    let network = Network::uniform(Delay::Fixed(Time::ms(50)));
    let (setup, mut decisions) = (Setup::new(machine, nodes, 0, network), Decisions(Vec::new()));
    World::new(&setup, &mut decisions).run(&setup, END, &mut decisions);
    assert_eq!(decisions.0.len(), nodes);
    [decisions.0.first().copied(), decisions.0.last().copied()]
}

/// The Paxos proposer starts at 1 s and needs two round trips, for phases 1 and 2. A Chandra-Toueg
/// coordinator sends no prepare request, so it needs three message delays. The other processes
/// decide one delay later.
#[test]
fn fault_free_decisions_take_the_expected_message_delays() {
    let mut paxos = Paxos::new(vec![1, 0, 0, 1, 0]);
    paxos.proposers = Proposers::Any([NodeId(0)].into_iter().collect());
    paxos.retry = Time::s(1)..=Time::s(1);
    assert_eq!(fault_free_decision_times(paxos), [Some(Time::ms(1_200)), Some(Time::ms(1_250))]);
    let (inputs, detector) = (vec![1, 0, 0, 1, 0], Detector::Commanded);
    let expected = [Some(Time::ms(150)), Some(Time::ms(200))];
    assert_eq!(fault_free_decision_times(ChandraToueg { inputs, detector }), expected);
}

/// Paxos depends on stable storage, and the sweep must detect the violations without it.
#[test]
fn lost_disks_make_paxos_disagree() {
    let mut violations = 0;
    for seed in 0..500 {
        let mut rng = Rng::new(seed);
        let mut setup = paxos(&mut rng, seed);
        setup.crashes = None;
        for turn in 1..20 {
            let node = NodeId(rng.below(setup.nodes as u32) as u8);
            let at = Time::ms(turn * 100 + u64::from(rng.below(100)));
            setup.inputs.push(Input { at, intervention: Intervention::Crash(node) });
            let intervention = Intervention::Restart { node, wiped: true };
            setup.inputs.push(Input { at: at + Time::ms(1), intervention });
        }
        setup.inputs.sort_by_key(|input| input.at);
        violations +=
            u32::from(Recorder::run(&setup).0.violation == Some(SafetyViolation::Agreement));
    }
    assert!(violations > 10, "agreement was violated in {violations} of 500 runs");
}

/// Runs a naive rule over reliable channels. With an even seed, one process crashes.
fn naive(rule: Rule, seed: u64) -> (Recorder, NodeSet) {
    let mut rng = Rng::new(seed);
    let network = Network::uniform(Delay::Uniform(Time::ms(1), Time::ms(50)));
    let mut setup =
        Setup::new(NaiveConsensus { rule, inputs: inputs(&mut rng, 4) }, 4, seed, network);
    if seed.is_multiple_of(2) {
        // The process crashes before it receives anything. Its own messages still arrive, unless
        // the partition below drops them, as if it had crashed before sending.
        let node = NodeId(rng.below(4) as u8);
        setup.inputs = vec![Input { at: Time::us(1), intervention: Intervention::Crash(node) }];
        if seed.is_multiple_of(4) {
            let partition = Intervention::Partition(vec![[node].into_iter().collect()]);
            setup.inputs.push(Input { at: Time::us(2), intervention: partition });
        }
    }
    Recorder::run(&setup)
}

#[test]
fn wait_for_all_can_block_but_never_disagrees() {
    for seed in seeds(2_000) {
        let (recorder, up) = naive(Rule::WaitAll, seed);
        assert_eq!(recorder.violation, None, "seed {seed}");
        let silent = seed.is_multiple_of(4);
        assert_eq!(recorder.all_decided(up), !silent, "seed {seed}: {:?}", recorder.decided);
    }
}

#[test]
fn wait_for_one_always_terminates_but_can_disagree() {
    let mut disagreements = 0;
    for seed in seeds(2_000) {
        let (recorder, up) = naive(Rule::WaitOne, seed);
        assert!(recorder.all_decided(up), "seed {seed}: {:?}", recorder.decided);
        assert_ne!(recorder.violation, Some(SafetyViolation::Validity), "seed {seed}");
        disagreements += u32::from(recorder.violation.is_some());
    }
    assert!(disagreements > scaled(500), "two decided differently in {disagreements} runs");
}

#[test]
fn always_zero_is_invalid_just_when_all_propose_one() {
    for seed in seeds(200) {
        let (recorder, up) = naive(Rule::AlwaysZero, seed);
        assert!(recorder.all_decided(up), "seed {seed}");
        let invalid = !recorder.inputs.contains(&0);
        assert_eq!(recorder.violation, invalid.then_some(SafetyViolation::Validity), "seed {seed}");
    }
}

/// Reliable channels with a few crashes. Before GST, an adversary controls the failure detectors.
fn chandra_toueg(seed: u64, crash_at_most: usize) -> Setup<ChandraToueg> {
    let mut rng = Rng::new(seed);
    let nodes = [3, 4, 5, 7][rng.below(4) as usize];
    let (beat, timeout) = (Time::ms(50), Time::ms(u64::from(60 + rng.below(200))));
    let detector = Detector::Heartbeats { interval: beat, timeout };
    let machine = ChandraToueg { inputs: inputs(&mut rng, nodes), detector };
    let slowest = Time::ms(u64::from(5 + rng.below(400)));
    let network = Network::uniform(Delay::Uniform(Time::ms(1), slowest));
    let mut setup = Setup::new(machine, nodes, seed, network);
    let random_node = |rng: &mut Rng| NodeId(rng.below(nodes as u32) as u8);
    for _ in 0..rng.below(60) {
        let (node, target) = (random_node(&mut rng), random_node(&mut rng));
        let code = [detector::suspect(target), detector::trust(target)][rng.below(2) as usize];
        let at = Time::ms(u64::from(rng.below(3_000)));
        setup.inputs.push(Input { at, intervention: Intervention::Command { node, code } });
    }
    for _ in 0..rng.below(crash_at_most as u32 + 1) {
        let at = Time::ms(u64::from(rng.below(600)));
        setup.inputs.push(Input { at, intervention: Intervention::Crash(random_node(&mut rng)) });
    }
    setup.inputs.sort_by_key(|input| input.at);
    setup
}

#[test]
fn chandra_toueg_is_safe_and_decides_after_gst() {
    let (mut late, mut slowest) = (0, Time::ZERO);
    for seed in seeds(2_000) {
        let nodes = chandra_toueg(seed, 0).nodes;
        let (recorder, up) = Recorder::run(&chandra_toueg(seed, (nodes - 1) / 2));
        assert_eq!(recorder.violation, None, "seed {seed}: {:?}", recorder.decided);
        assert!(recorder.all_decided(up), "seed {seed}: {:?} of {up:?}", recorder.decided);
        late += u32::from(recorder.last_decision > Time::s(1));
        slowest = slowest.max(recorder.last_decision);
    }
    assert!(late > scaled(20), "the adversary made no difference: {late}");
    assert!(slowest < GST + Time::s(2), "the slowest decided at {slowest} s");
}

/// The detector is eventually perfect (CT96, 2.4), although its first timeout is far too short.
/// Heartbeats arrive at most 50 + 400 ms apart, so a 60 ms timeout that grows by 50 ms falsely
/// suspects each process at most eight times. In the end, all suspect the crashed process.
#[test]
fn heartbeats_are_eventually_perfect() {
    #[derive(Default)]
    struct FalseSuspicions([[u32; 4]; 4]);
    impl Observer<ChandraToueg> for FalseSuspicions {
        fn on_event(&mut self, _: Time, event: &SimEvent<'_, ChandraToueg>) {
            if let SimEvent::Noted(me, Note::Suspects(node)) = event {
                self.0[me.index()][node.index()] += 1;
            }
        }
    }
    for seed in 0..40 {
        let (beat, timeout) = (Time::ms(50), Time::ms(60));
        let detector = Detector::Heartbeats { interval: beat, timeout };
        let machine = ChandraToueg { inputs: vec![1, 0, 0, 1], detector };
        let network = Network::uniform(Delay::Uniform(Time::ms(1), Time::ms(400)));
        let mut setup = Setup::new(machine, 4, seed, network);
        setup.inputs = vec![Input { at: Time::s(2), intervention: Intervention::Crash(NodeId(0)) }];
        let mut suspicions = FalseSuspicions::default();
        let mut world = World::new(&setup, &mut suspicions);
        world.run(&setup, Time::s(60), &mut suspicions);
        // The crashed process is also suspected once correctly.
        let counts = |target: usize| suspicions.0.iter().map(move |row| row[target]);
        assert!(counts(0).all(|count| count <= 9), "seed {seed}: {:?}", suspicions.0);
        assert!(
            (1..4).all(|target| counts(target).all(|count| count <= 8)),
            "seed {seed}: {:?}",
            suspicions.0
        );
        assert!((1..4).flat_map(counts).sum::<u32>() > 20, "seed {seed}: {:?}", suspicions.0);
        for node in (1..4).map(NodeId) {
            let suspected = world.state(node).map(chandra_toueg::State::suspected);
            assert_eq!(suspected, Some([NodeId(0)].into_iter().collect()), "seed {seed}: {node}");
        }
    }
}

/// With half of the processes crashed, the protocol stays safe but never decides.
#[test]
fn chandra_toueg_blocks_without_a_majority() {
    for seed in seeds(300) {
        let mut setup = chandra_toueg(seed, 0);
        let crashed = NodeSet::first(setup.nodes.div_ceil(2));
        let crash = |node| Input { at: Time::us(1), intervention: Intervention::Crash(node) };
        setup.inputs.splice(0..0, crashed.iter().map(crash));
        // The partition drops the messages that the crashed processes had already sent.
        setup.inputs.insert(
            crashed.len(),
            Input { at: Time::us(2), intervention: Intervention::Partition(vec![crashed]) },
        );
        let (recorder, _) = Recorder::run(&setup);
        assert_eq!(recorder.decided, vec![None; setup.nodes], "seed {seed}");
    }
}

/// Runs a synchronous protocol with delays shorter than a round. Asserts that all correct processes
/// decide, and returns any safety violation.
fn run_rounds<P: SynchronousProtocol>(
    protocol: P,
    faults: Faults,
    seed: u64,
) -> Option<SafetyViolation> {
    let network = Network::uniform(Delay::Uniform(Time::ms(1), Time::ms(99)));
    let (nodes, system) = (protocol.processes(), Rounds { faults, ..Rounds::new(protocol) });
    let proposed = system.proposed();
    let setup = Setup::new(system, nodes, seed, network);
    let mut recorder = Recorder {
        inputs: proposed,
        decided: vec![None; nodes],
        last_decision: Time::ZERO,
        violation: None,
    };
    World::new(&setup, &mut recorder).run(&setup, END, &mut recorder);
    let correct = NodeSet::first(nodes).minus(faults.faulty_nodes());
    assert!(recorder.all_decided(correct), "seed {seed}: {:?}", recorder.decided);
    recorder.violation
}

/// Counts the seeds in `0..seeds` whose run violates safety.
fn count_violations(seeds: u64, run: impl Fn(&mut Rng, u64) -> Option<SafetyViolation>) -> usize {
    (0..seeds).filter(|&seed| run(&mut Rng::new(seed), seed).is_some()).count()
}

#[test]
fn flood_set_tolerates_f_crashes_in_f_plus_1_rounds() {
    let violations = |rounds| {
        count_violations(3_000, |rng, seed| {
            let protocol = FloodSet { inputs: inputs(rng, 6), rounds };
            run_rounds(protocol, Faults::Crash(pick_nodes(3, 6, rng)), seed)
        })
    };
    assert_eq!(violations(4), 0);
    assert!(violations(1) > 30, "with one round only {} runs violate safety", violations(1));
}

#[test]
fn oral_messages_needs_enough_processes_and_rounds() {
    let violations = |processes, rounds| {
        count_violations(500, |rng, seed| {
            let order = [rng.below(2) as Bit];
            let protocol = OralMessages { order, processes, rounds };
            run_rounds(protocol, Faults::Byzantine(pick_nodes(2, processes, rng)), seed)
        })
    };
    assert_eq!(violations(7, 3), 0);
    assert_eq!(violations(8, 3), 0);
    assert!(
        violations(7, 1) > 20 && violations(4, 3) > 20,
        "{} {}",
        violations(7, 1),
        violations(4, 3)
    );
}

#[test]
fn dolev_strong_tolerates_f_byzantine_nodes_in_f_plus_1_rounds() {
    let violations = |rounds| {
        count_violations(2_000, |rng, seed| {
            let protocol = DolevStrong { value: [rng.below(2) as Bit], processes: 6, rounds };
            run_rounds(protocol, Faults::Byzantine(pick_nodes(4, 6, rng)), seed)
        })
    };
    assert_eq!(violations(5), 0);
    assert!(violations(1) > 100, "with one round only {} runs violate safety", violations(1));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn phase_king_needs_enough_processes_and_phases() {
    let violations = |n, phases| {
        count_violations(2_000, |rng, seed| {
            let protocol = PhaseKing { inputs: inputs(rng, n), f: 2, phases };
            run_rounds(protocol, Faults::Byzantine(pick_nodes(2, n, rng)), seed)
        })
    };
    assert_eq!(violations(9, 3), 0);
    assert_eq!(violations(12, 3), 0);
    assert!(
        violations(9, 1) > 100 && violations(6, 3) > 20,
        "{} {}",
        violations(9, 1),
        violations(6, 3)
    );
}

/// Synchrony is essential: if messages can take longer than a round, FloodSet violates safety even
/// without crashes.
#[test]
fn flood_set_is_unsafe_if_messages_are_late() {
    let violations = count_violations(2_000, |rng, seed| {
        let system = Rounds::new(FloodSet { inputs: inputs(rng, 4), rounds: 2 });
        let network = Network::uniform(Delay::Uniform(Time::ms(1), Time::ms(300)));
        let setup = Setup::new(system, 4, seed, network);
        Recorder::run(&setup).0.violation
    });
    assert!(violations > 100, "only {violations} runs violated safety");
}

/// The decision is atomic and valid under any loss and any crashes. Every process learns it once
/// the transaction manager is up and reachable.
#[test]
fn two_phase_commit_is_atomic() {
    let (mut commits, mut aborts) = (0, 0);
    for seed in seeds(3_000) {
        let mut rng = Rng::new(seed);
        let votes = (0..2 + rng.below(4)).map(|_| Bit::from(rng.below(8) > 0)).collect::<Vec<_>>();
        let all_vote_yes = !votes.contains(&0);
        let mut machine = TwoPhaseCommit::new(votes);
        machine.vote_timeout = Time::ms(u64::from(100 + rng.below(900)));
        let nodes = machine.processes();
        let mut setup = with_random_faults(machine, &mut rng, seed);
        setup.nodes = nodes;
        let (recorder, up) = Recorder::run(&setup);
        let decided: Vec<Bit> = recorder.decided.iter().copied().flatten().collect();
        let first = decided.first().copied();
        assert!(decided.iter().all(|&value| Some(value) == first), "seed {seed}: {decided:?}");
        assert!(all_vote_yes || first != Some(1), "seed {seed}: committed against a vote");
        if up.len() == nodes {
            assert!(recorder.all_decided(up), "seed {seed}: {:?}", recorder.decided);
        }
        if first == Some(1) { commits += 1 } else { aborts += 1 }
    }
    assert!(commits > scaled(300) && aborts > scaled(300), "{commits} commits, {aborts} aborts");
}
