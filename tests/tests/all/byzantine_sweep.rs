//! Tests Byzantine agreement with thousands of seeds. The protocols are correct with the tolerated
//! number of Byzantine processes, whatever their behaviour and the message delays. They fail with
//! one more, or with quorums that are too small.

mod witnesses;

use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::cachin::Cachin;
use protocols::byzantine::common_coin::CommonCoin;
use protocols::byzantine::hotstuff::HotStuff;
use protocols::byzantine::local_coin::LocalCoin;
use protocols::byzantine::pbft::{Pbft, ViewTimer};
use protocols::byzantine::rabin::Rabin;
use protocols::byzantine::reliable_broadcast::ReliableBroadcast;
use protocols::byzantine::{ByzantineProtocol, ByzantineStrategy, ByzantineSystem, max_faulty};
use protocols::consensus::{Bit, Note};
use protocols::invariant::Invariants;
use sampling::{scaled, seeds};
use sim::{Delay, Network, Observer, Rng, Setup, SimEvent, UnstablePeriod, World};
use suite::byzantine_support::{self, STRATEGIES, trials};

/// The global stabilization time. Delays are unbounded before it, and at most a second after it.
const GST: Time = Time::s(20);
const END: Time = Time::s(4_000);
const TIMEOUT: Time = Time::s(8);

/// Seeds below this number vary the cluster size, and their small runs are checked after every
/// step. Later seeds run four processes, which is fastest, and are checked only at the end.
const THOROUGH_SEEDS: u64 = 400;

trait CheckedProtocol: ByzantineProtocol + Invariants {}
impl<M: ByzantineProtocol + Invariants> CheckedProtocol for M {}

/// Records each process's decision, and the first invariant violation.
struct Recorder<'a, M> {
    decided: Vec<Option<Bit>>,
    checked_each_step: Option<&'a ByzantineSystem<M>>,
    violation: Option<String>,
}

impl<M: CheckedProtocol> Observer<ByzantineSystem<M>> for Recorder<'_, M> {
    fn on_event(&mut self, _: Time, event: &SimEvent<'_, ByzantineSystem<M>>) {
        if let SimEvent::Noted(node, Note::Decided(value)) = event {
            assert_eq!(self.decided[node.index()].replace(*value), None, "{node} decides once");
        }
    }

    fn on_step(&mut self, world: &World<ByzantineSystem<M>>, _: NodeId) {
        self.violation = self
            .violation
            .take()
            .or_else(|| byzantine_support::first_violation(self.checked_each_step?, world));
    }
}

/// The result of a run.
#[derive(Debug)]
struct Outcome {
    /// The first violated invariant.
    violation: Option<String>,
    /// The inputs of the honest processes.
    inputs: Vec<Bit>,
    /// The decisions of the honest processes.
    decided: Vec<Option<Bit>>,
}

impl Outcome {
    fn agrees(&self) -> bool {
        let mut values = self.decided.iter().flatten();
        values.next().is_none_or(|first| values.all(|value| value == first))
    }

    fn is_safe(&self) -> bool {
        self.agrees() && self.violation.is_none()
    }

    fn terminates(&self) -> bool {
        self.decided.iter().all(Option::is_some)
    }

    /// Returns true if every decided value was the input of an honest process.
    fn is_valid(&self) -> bool {
        self.decided.iter().flatten().all(|value| self.inputs.contains(value))
    }
}

/// Runs `n` processes with random inputs and delays. A random `faulty` of them are Byzantine.
fn run<M: CheckedProtocol>(
    n: usize,
    faulty: usize,
    (strategy, seed): (ByzantineStrategy, u64),
    make: impl FnOnce(Vec<Bit>, &mut Rng) -> M,
) -> Outcome {
    let mut rng = Rng::new(seed);
    let inputs: Vec<Bit> = (0..n).map(|_| rng.below(2) as Bit).collect();
    let byzantine = byzantine_support::pick_nodes(faulty, n, &mut rng);
    let machine = ByzantineSystem { machine: make(inputs.clone(), &mut rng), byzantine, strategy };
    let mut network = Network::uniform(Delay::Uniform(Time::ms(100), Time::s(1)));
    let delay = Delay::Exponential { floor: Time::ms(100), mean: Time::s(3) };
    network.unstable = (rng.below(2) == 0).then_some(UnstablePeriod { until: GST, delay });
    let mut setup = Setup::new(machine, n, seed, network);
    byzantine_support::delay_late_senders(&mut setup, TIMEOUT * 2);
    let checked_each_step = (seed < THOROUGH_SEEDS && n < 6).then_some(&setup.machine);
    let mut recorder = Recorder { decided: vec![None; n], checked_each_step, violation: None };
    let mut world = World::new(&setup, &mut recorder);
    world.run(&setup, END, &mut recorder);
    let honest = || NodeSet::first(n).minus(byzantine).iter().map(NodeId::index);
    Outcome {
        inputs: honest().map(|node| inputs[node]).collect(),
        decided: honest().map(|node| recorder.decided[node]).collect(),
        violation: recorder
            .violation
            .or_else(|| byzantine_support::first_violation(&setup.machine, &world)),
    }
}

const SIZES: [usize; 5] = [4, 5, 6, 7, 10];

/// Returns the cluster size. The first `varied` seeds cycle through all sizes, and the rest use
/// four processes, which run fastest.
fn size(seed: u64, varied: u64) -> usize {
    if seed < varied { SIZES[seed as usize % SIZES.len()] } else { 4 }
}

/// Asserts agreement and termination with the maximum tolerated number of Byzantine nodes.
fn assert_safe_and_live<M: CheckedProtocol>(make: impl Fn(Vec<Bit>, &mut Rng) -> M) {
    for trial in trials(&STRATEGIES) {
        let n = size(trial.1, THOROUGH_SEEDS);
        let outcome = run(n, max_faulty(n), trial, &make);
        assert!(outcome.is_safe() && outcome.terminates(), "{trial:?}: {outcome:?}");
    }
}

/// Asserts agreement, termination and validity for a protocol without leaders or locks. `sizes`
/// maps a seed to the numbers of processes and of Byzantine nodes.
fn assert_safe_live_and_valid<M: CheckedProtocol>(
    sizes: fn(u64) -> (usize, usize),
    make: impl Fn(Vec<Bit>, &mut Rng) -> M,
) {
    for trial in trials(&STRATEGIES[..4]) {
        let (n, faulty) = sizes(trial.1);
        let outcome = run(n, faulty, trial, &make);
        assert!(
            outcome.is_safe() && outcome.terminates() && outcome.is_valid(),
            "{trial:?}: {outcome:?}"
        );
    }
}

fn with_max_faulty(n: usize) -> (usize, usize) {
    (n, max_faulty(n))
}

/// Returns true if one of 1,000 runs violates an invariant and has two different decisions.
fn can_disagree<M: CheckedProtocol>(
    n: usize,
    faulty: usize,
    make: impl Fn(Vec<Bit>, &mut Rng) -> M,
) -> bool {
    let mut outcomes =
        (0..1_000).map(|seed| run(n, faulty, (ByzantineStrategy::Equivocation, seed), &make));
    outcomes.any(|outcome| !outcome.agrees() && outcome.violation.is_some())
}

fn pbft(inputs: Vec<Bit>, _: &mut Rng) -> Pbft {
    Pbft::new(inputs, TIMEOUT)
}

fn hotstuff(inputs: Vec<Bit>, _: &mut Rng) -> HotStuff {
    HotStuff::new(inputs, TIMEOUT)
}

fn common_coin(inputs: Vec<Bit>, rng: &mut Rng) -> CommonCoin {
    CommonCoin::new(inputs, u64::from(rng.below(u32::MAX)))
}

fn broadcast(inputs: Vec<Bit>, _: &mut Rng) -> ReliableBroadcast {
    ReliableBroadcast::new(inputs)
}

#[test]
fn pbft_tolerates_f_byzantine_nodes() {
    assert_safe_and_live(pbft);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn pbft_is_safe_and_live_with_the_view_timer_of_its_paper() {
    // Short timeouts cause many view changes, which overlap with decisions.
    for trial @ (_, seed) in trials(&STRATEGIES).filter(|(_, seed)| *seed < 1_000) {
        let (n, timeout) = (size(seed, THOROUGH_SEEDS), Time::s(1 + seed % 8));
        let outcome = run(n, max_faulty(n), trial, |inputs, _| Pbft {
            timer: ViewTimer::AfterQuorum,
            ..Pbft::new(inputs, timeout)
        });
        assert!(outcome.is_safe() && outcome.terminates(), "{trial:?}: {outcome:?}");
    }
}

#[test]
fn pbft_disagrees_with_more_faults_or_smaller_quorums() {
    assert!(can_disagree(4, 2, pbft), "f + 1 Byzantine nodes");
    let small_quorums = |inputs, rng: &mut Rng| Pbft { quorum: 2, ..pbft(inputs, rng) };
    assert!(can_disagree(4, 1, small_quorums), "quorums of 2f");
}

#[test]
fn hotstuff_tolerates_f_byzantine_nodes() {
    assert_safe_and_live(hotstuff);
}

#[test]
fn hotstuff_disagrees_with_more_faults_or_smaller_quorums() {
    assert!(can_disagree(4, 2, hotstuff), "f + 1 Byzantine nodes");
    let small_quorums = |inputs, rng: &mut Rng| HotStuff { quorum: 2, ..hotstuff(inputs, rng) };
    assert!(can_disagree(4, 1, small_quorums), "quorums of 2f");
}

/// Each leader serves four views in a row: three to decide, and one to count the last votes.
fn chained(inputs: Vec<Bit>, rng: &mut Rng) -> HotStuff {
    HotStuff { chained: true, views_per_leader: 4, ..hotstuff(inputs, rng) }
}

#[test]
fn chained_hotstuff_tolerates_f_byzantine_nodes() {
    assert_safe_and_live(chained);
}

#[test]
fn chained_hotstuff_disagrees_with_more_faults_or_smaller_quorums() {
    assert!(can_disagree(4, 2, chained), "f + 1 Byzantine nodes");
    let small_quorums = |inputs, rng: &mut Rng| HotStuff { quorum: 2, ..chained(inputs, rng) };
    assert!(can_disagree(4, 1, small_quorums), "quorums of 2f");
}

/// If the leader changes in every view, a decision needs four honest leaders in a row. One of the
/// four processes is Byzantine, so that never happens.
#[test]
fn chained_hotstuff_can_stall_if_the_leader_changes_in_every_view() {
    let rotating = |inputs, rng: &mut Rng| HotStuff { views_per_leader: 1, ..chained(inputs, rng) };
    for seed in seeds(500) {
        assert!(
            run(4, 0, (STRATEGIES[seed as usize % 5], seed), rotating).terminates(),
            "seed {seed}"
        );
        assert!(run(4, 1, (STRATEGIES[seed as usize % 5], seed), rotating).agrees(), "seed {seed}");
    }
    let stuck = (0..500)
        .filter(|&seed| !run(4, 1, (STRATEGIES[seed as usize % 3], seed), rotating).terminates())
        .count();
    assert!(stuck > 100, "{stuck} of 500");
}

#[test]
fn a_common_coin_is_safe_and_live_under_asynchrony() {
    assert_safe_live_and_valid(|seed| with_max_faulty(size(seed, 1_000)), common_coin);
    assert!(can_disagree(4, 2, common_coin), "f + 1 Byzantine nodes");
}

/// Every protocol message is a reliable broadcast, so these runs are long.
#[test]
fn local_coins_are_safe_and_live_under_asynchrony() {
    let local_coin = |inputs, _: &mut Rng| LocalCoin::new(inputs);
    assert_safe_live_and_valid(|seed| with_max_faulty(size(seed, 125)), local_coin);
    assert!(can_disagree(4, 2, local_coin), "f + 1 Byzantine nodes");
}

/// If one honest process delivers a value, all do. An honest sender's value is always delivered.
#[test]
fn a_reliable_broadcast_reaches_all_or_nobody() {
    let mut undelivered = 0;
    for trial @ (_, seed) in trials(&STRATEGIES[..4]) {
        let n = size(seed, 500);
        let outcome = run(n, max_faulty(n), trial, broadcast);
        assert!(outcome.is_safe(), "seed {seed}: {:?}", outcome.decided);
        let none_delivered = outcome.decided.iter().all(Option::is_none);
        assert!(outcome.terminates() || none_delivered, "seed {seed}: {:?}", outcome.decided);
        undelivered += usize::from(none_delivered);
    }
    assert!(
        (1..scaled(10_000)).contains(&undelivered),
        "only a Byzantine sender prevents delivery: {undelivered}"
    );
    assert!(can_disagree(4, 2, broadcast), "f + 1 Byzantine nodes");
}

#[test]
fn a_common_coin_with_binding_is_safe_and_live() {
    let bound = |inputs, rng: &mut Rng| CommonCoin {
        confirms_candidates: true,
        ..common_coin(inputs, rng)
    };
    assert_safe_live_and_valid(|seed| with_max_faulty(size(seed, 500)), bound);
    assert!(can_disagree(4, 2, bound), "f + 1 Byzantine nodes");
}

fn cachin(inputs: Vec<Bit>, rng: &mut Rng) -> Cachin {
    Cachin::new(inputs, rng.bits())
}

#[test]
fn cachin_is_safe_and_live_under_asynchrony() {
    assert_safe_live_and_valid(|seed| with_max_faulty(size(seed, 1_000)), cachin);
}

#[test]
fn cachin_is_unsafe_with_more_faults_smaller_quorums_or_unjustified_votes() {
    assert!(can_disagree(4, 2, cachin), "f + 1 Byzantine nodes");
    let small_quorums = |inputs, rng: &mut Rng| Cachin { quorum: 2, ..cachin(inputs, rng) };
    assert!(can_disagree(4, 1, small_quorums), "quorums of 2f");
    let unchecked =
        |inputs, rng: &mut Rng| Cachin { checks_justifications: false, ..cachin(inputs, rng) };
    let mut outcomes =
        (0..1_000).map(|seed| run(4, 1, (ByzantineStrategy::Equivocation, seed), unchecked));
    assert!(outcomes.any(|outcome| !outcome.is_valid()), "no justifications");
}

fn rabin(inputs: Vec<Bit>, rng: &mut Rng) -> Rabin {
    Rabin { inputs, coins: rng.bits() }
}

#[test]
fn rabin_is_safe_and_live_if_under_a_tenth_are_byzantine() {
    assert_safe_live_and_valid(|seed| if seed < 25 { (21, 2) } else { (11, 1) }, rabin);
    assert!(can_disagree(11, 2, rabin), "f + 1 Byzantine nodes");
}

/// No quorum size works for three processes of which one is Byzantine: both values can get two
/// votes, and neither may get three.
#[test]
fn with_3f_processes_each_protocol_disagrees_or_stalls() {
    fn assert_stalls<M: CheckedProtocol>(name: &str, make: impl Fn(Vec<Bit>, &mut Rng) -> M) {
        assert!(
            (0..100).any(|seed| !run(3, 1, (ByzantineStrategy::Silence, seed), &make).terminates()),
            "{name} stalls"
        );
    }
    assert!(can_disagree(3, 1, pbft), "PBFT");
    assert!(can_disagree(3, 1, hotstuff), "HotStuff");
    assert!(can_disagree(3, 1, chained), "chained HotStuff");
    assert!(can_disagree(3, 1, broadcast), "the broadcast");
    assert_stalls("local coins", |inputs, _| LocalCoin::new(inputs));
    assert_stalls("PBFT", |inputs, rng| Pbft { quorum: 3, ..pbft(inputs, rng) });
    assert_stalls("HotStuff", |inputs, rng| HotStuff { quorum: 3, ..hotstuff(inputs, rng) });
    assert_stalls("the common coin", common_coin);
    assert_stalls("Rabin", rabin);
}
