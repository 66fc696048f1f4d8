//! Agreement among liars under thousands of seeds: right with as many liars as are tolerated, whatever they do and
//! however late messages are, and wrong with one more, or with quorums that are too small.

use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::{Among, Byzantine, Lie, tolerated};
use protocols::common_coin::CommonCoin;
use protocols::consensus::{Bit, Note};
use protocols::hotstuff::HotStuff;
use protocols::local_coin::LocalCoin;
use protocols::pbft::Pbft;
use protocols::rabin::{self, Rabin};
use protocols::reliable_broadcast::ReliableBroadcast;
use sim::{Delay, Happening, Network, Observer, Rng, Setup, Unstable, World};

/// A message takes at most a second, from this moment on; before it as long as it likes.
const GST: Time = Time::s(20);
const END: Time = Time::s(4_000);
const PATIENCE: Time = Time::s(8);
const LIES: [Lie; 5] = [Lie::Silence, Lie::TwoFaces, Lie::Denial, Lie::DoubleVotes, Lie::Lateness];
const SEEDS: u64 = 10_000;

/// Who decided what.
struct Decisions(Vec<Option<Bit>>);

impl<M: Byzantine> Observer<Among<M>> for Decisions {
    fn see(&mut self, _: Time, what: &Happening<'_, Among<M>>) {
        if let Happening::Noted(node, Note::Decided(value)) = what {
            assert_eq!(self.0[node.index()].replace(*value), None, "{node} decides once");
        }
    }
}

/// What came of a run.
struct Outcome {
    /// What honest processes started with.
    inputs: Vec<Bit>,
    /// What they decided.
    decided: Vec<Option<Bit>>,
}

impl Outcome {
    fn agrees(&self) -> bool {
        let mut all = self.decided.iter().flatten();
        all.next().is_none_or(|first| all.all(|value| value == first))
    }

    fn ends(&self) -> bool {
        self.decided.iter().all(Option::is_some)
    }

    /// Whether nothing was decided that no honest process started with.
    fn is_valid(&self) -> bool {
        self.decided.iter().flatten().all(|value| self.inputs.contains(value))
    }
}

/// A run of so many processes with random inputs, liars and delays.
fn run<M: Byzantine>(
    n: usize,
    liars: usize,
    seed: u64,
    make: impl FnOnce(Vec<Bit>, &mut Rng) -> M,
) -> Outcome {
    let mut rng = Rng::new(seed);
    let inputs: Vec<Bit> = (0..n).map(|_| rng.below(2) as Bit).collect();
    let mut lying = NodeSet::default();
    while lying.len() < liars {
        lying.insert(NodeId(rng.below(n as u32) as u8));
    }
    // The first seeds are also searched for failures, which the last two kinds seldom cause.
    let kinds = if seed < 1_000 { 3 } else { LIES.len() as u32 };
    let lie = LIES[rng.below(kinds) as usize];
    let machine = Among { machine: make(inputs.clone(), &mut rng), liars: lying, lie };
    let mut network = Network::uniform(Delay::Uniform(Time::ms(100), Time::s(1)));
    let delay = Delay::Exponential { floor: Time::ms(100), mean: Time::s(3) };
    network.unstable = (rng.below(2) == 0).then_some(Unstable { until: GST, delay });
    if lie == Lie::Lateness {
        network.delays.push(Delay::Uniform(Time::s(1), PATIENCE * 2));
        network.kinds =
            (0..n * n).map(|link| lying.contains(NodeId((link / n) as u8)).into()).collect();
    }
    let setup = Setup::new(machine, n, seed, network);
    let mut seen = Decisions(vec![None; n]);
    World::new(&setup, &mut seen).run(&setup, END, &mut seen);
    let honest = || NodeSet::first(n).minus(lying).iter().map(NodeId::index);
    Outcome {
        inputs: honest().map(|at| inputs[at]).collect(),
        decided: honest().map(|at| seen.0[at]).collect(),
    }
}

const SIZES: [usize; 5] = [4, 5, 6, 7, 10];

/// The first `varied` seeds take all sizes in turn; the others four processes, which run fastest.
fn size(seed: u64, varied: u64) -> usize {
    if seed < varied { SIZES[seed as usize % SIZES.len()] } else { 4 }
}

/// All agree and all decide, with as many liars as are tolerated.
fn is_right<M: Byzantine>(make: impl Fn(Vec<Bit>, &mut Rng) -> M) {
    for seed in 0..SEEDS {
        let n = size(seed, 2_000);
        let outcome = run(n, tolerated(n), seed, &make);
        assert!(outcome.agrees(), "seed {seed}: {:?}", outcome.decided);
        assert!(outcome.ends(), "seed {seed}: {:?}", outcome.decided);
    }
}

/// In how many of a thousand runs of four two decide differently.
fn disagreements<M: Byzantine>(liars: usize, make: impl Fn(Vec<Bit>, &mut Rng) -> M) -> usize {
    (0..1_000).filter(|&seed| !run(4, liars, seed, &make).agrees()).count()
}

fn pbft(inputs: Vec<Bit>, _: &mut Rng) -> Pbft {
    Pbft::new(inputs, PATIENCE)
}

fn hotstuff(inputs: Vec<Bit>, _: &mut Rng) -> HotStuff {
    HotStuff::new(inputs, PATIENCE)
}

fn common_coin(inputs: Vec<Bit>, rng: &mut Rng) -> CommonCoin {
    CommonCoin::new(inputs, u64::from(rng.below(u32::MAX)))
}

fn broadcast(inputs: Vec<Bit>, _: &mut Rng) -> ReliableBroadcast {
    ReliableBroadcast::new(inputs)
}

#[test]
fn pbft_agrees_and_ends_among_f_liars() {
    is_right(pbft);
}

#[test]
fn pbft_is_wrong_among_more_or_with_smaller_quorums() {
    assert!(disagreements(2, pbft) > 0, "f + 1 liars");
    let few = |inputs, rng: &mut Rng| Pbft { quorum: 2, ..pbft(inputs, rng) };
    assert!(disagreements(1, few) > 0, "quorums of 2f");
}

#[test]
fn hotstuff_agrees_and_ends_among_f_liars() {
    is_right(hotstuff);
}

#[test]
fn hotstuff_is_wrong_among_more_or_with_smaller_quorums() {
    assert!(disagreements(2, hotstuff) > 0, "f + 1 liars");
    let few = |inputs, rng: &mut Rng| HotStuff { quorum: 2, ..hotstuff(inputs, rng) };
    assert!(disagreements(1, few) > 0, "quorums of 2f");
}

/// Each leads for four views in a row: three to decide, and one to count the last votes.
fn chained(inputs: Vec<Bit>, rng: &mut Rng) -> HotStuff {
    HotStuff { chained: true, tenure: 4, ..hotstuff(inputs, rng) }
}

#[test]
fn chained_hotstuff_agrees_and_ends_among_f_liars() {
    is_right(chained);
}

#[test]
fn chained_hotstuff_is_wrong_among_more_or_with_smaller_quorums() {
    assert!(disagreements(2, chained) > 0, "f + 1 liars");
    let few = |inputs, rng: &mut Rng| HotStuff { quorum: 2, ..chained(inputs, rng) };
    assert!(disagreements(1, few) > 0, "quorums of 2f");
}

/// With a new leader in each view four honest ones in a row are needed, and among four there is a liar.
#[test]
fn chained_hotstuff_may_never_end_if_leaders_change_with_every_view() {
    let hasty = |inputs, rng: &mut Rng| HotStuff { tenure: 1, ..chained(inputs, rng) };
    for seed in 0..500 {
        assert!(run(4, 0, seed, hasty).ends(), "seed {seed}");
        assert!(run(4, 1, seed, hasty).agrees(), "seed {seed}");
    }
    let stuck = (0..500).filter(|&seed| !run(4, 1, seed, hasty).ends()).count();
    assert!(stuck > 100, "{stuck} of 500");
}

/// It decides no value that only liars hold, besides: each estimate was told by more than can lie.
#[test]
fn a_common_coin_agrees_and_ends_without_timing() {
    is_right(common_coin);
    for seed in 0..2_000 {
        assert!(run(7, 2, seed, common_coin).is_valid(), "seed {seed}");
    }
    assert!(disagreements(2, common_coin) > 0, "f + 1 liars");
}

/// The same by coins that each tosses alone; each word is a broadcast, so the runs are long.
#[test]
fn local_coins_agree_and_end_without_timing() {
    let local_coin = |inputs, _: &mut Rng| LocalCoin::new(inputs);
    for seed in 0..SEEDS {
        let n = size(seed % 1_000, 50);
        let outcome = run(n, tolerated(n), seed, local_coin);
        assert!(outcome.agrees(), "seed {seed}: {:?}", outcome.decided);
        assert!(outcome.ends() && outcome.is_valid(), "seed {seed}: {:?}", outcome.decided);
    }
    assert!(disagreements(2, local_coin) > 0, "f + 1 liars");
}

/// What one honest process delivers, all do; who sends honestly is heard by all.
#[test]
fn a_reliable_broadcast_reaches_all_or_nobody() {
    let mut silent = 0;
    for seed in 0..SEEDS {
        let n = size(seed, 2_000);
        let outcome = run(n, tolerated(n), seed, broadcast);
        assert!(outcome.agrees(), "seed {seed}: {:?}", outcome.decided);
        let nobody = outcome.decided.iter().all(Option::is_none);
        assert!(outcome.ends() || nobody, "seed {seed}: {:?}", outcome.decided);
        silent += usize::from(nobody);
    }
    assert!((1..2_500).contains(&silent), "only a liar leaves all without a value: {silent}");
    assert!(disagreements(2, broadcast) > 0, "f + 1 liars");
}

#[test]
fn a_coin_that_is_bound_first_agrees_and_ends() {
    let bound = |inputs, rng: &mut Rng| CommonCoin { bound: true, ..common_coin(inputs, rng) };
    is_right(bound);
    assert!(disagreements(2, bound) > 0, "f + 1 liars");
}

fn dealt(inputs: Vec<Bit>, rng: &mut Rng) -> Rabin {
    Rabin { inputs, coins: rng.bits() }
}

#[test]
fn dealt_coins_agree_and_end_if_fewer_than_a_tenth_lie() {
    for seed in 0..SEEDS {
        let n = if seed < 100 { 21 } else { 11 };
        let outcome = run(n, rabin::tolerated(n), seed, dealt);
        assert!(outcome.agrees() && outcome.ends() && outcome.is_valid(), "seed {seed}");
    }
    assert!((0..100).any(|seed| !run(11, 2, seed, dealt).ends()), "f + 1 liars stall it");
}

/// Three processes with one liar have no good quorum: two votes can be had for both values, and three for none.
#[test]
fn with_3f_processes_each_protocol_disagrees_or_stalls() {
    fn breaks<M: Byzantine>(name: &str, make: impl Fn(Vec<Bit>, &mut Rng) -> M) {
        assert!((0..3_000).any(|seed| !run(3, 1, seed, &make).agrees()), "{name} disagrees");
    }
    fn stalls<M: Byzantine>(name: &str, make: impl Fn(Vec<Bit>, &mut Rng) -> M) {
        assert!((0..100).any(|seed| !run(3, 1, seed, &make).ends()), "{name} stalls");
    }
    breaks("PBFT", pbft);
    breaks("HotStuff", hotstuff);
    breaks("chained HotStuff", chained);
    breaks("the broadcast", broadcast);
    stalls("local coins", |inputs, _| LocalCoin::new(inputs));
    stalls("PBFT", |inputs, rng| Pbft { quorum: 3, ..pbft(inputs, rng) });
    stalls("HotStuff", |inputs, rng| HotStuff { quorum: 3, ..hotstuff(inputs, rng) });
    stalls("the common coin", common_coin);
    stalls("dealt coins", dealt);
}
