//! Tests Byzantine agreement with thousands of seeds. The protocols are correct with the tolerated
//! number of Byzantine processes, whatever their behaviour and the message delays. They fail with
//! one more, or with quorums that are too small.

mod witnesses;

use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::common_coin::CommonCoin;
use protocols::byzantine::hotstuff::HotStuff;
use protocols::byzantine::local_coin::LocalCoin;
use protocols::byzantine::pbft::{Pbft, ViewTimer};
use protocols::byzantine::rabin::Rabin;
use protocols::byzantine::reliable_broadcast::ReliableBroadcast;
use protocols::byzantine::{ByzantineProtocol, ByzantineStrategy, ByzantineSystem, max_faulty};
use protocols::consensus::{Bit, Note};
use protocols::invariant::Invariants;
use sim::{Delay, Network, Observer, Rng, Setup, SimEvent, UnstablePeriod, World};
use suite::byzantine_support::{self, LIES, trials};
use suite::seeds::all_seeds;

/// A message takes at most a second, from this moment on; before it as long as it likes.
const GST: Time = Time::s(20);
const END: Time = Time::s(4_000);
const PATIENCE: Time = Time::s(8);

/// Up to this seed sizes vary, and small runs are judged after every step. Later seeds run four processes, which is
/// fastest, and are judged at their end.
const THOROUGH: u64 = 400;

trait Tried: ByzantineProtocol + Invariants {}
impl<M: ByzantineProtocol + Invariants> Tried for M {}

/// Who decided what, and the first invariant that fell in the machine that is watched.
struct Seen<'a, M> {
    decided: Vec<Option<Bit>>,
    watched: Option<&'a ByzantineSystem<M>>,
    fallen: Option<String>,
}

impl<M: Tried> Observer<ByzantineSystem<M>> for Seen<'_, M> {
    fn on_event(&mut self, _: Time, what: &SimEvent<'_, ByzantineSystem<M>>) {
        if let SimEvent::Noted(node, Note::Decided(value)) = what {
            assert_eq!(self.decided[node.index()].replace(*value), None, "{node} decides once");
        }
    }

    fn on_step(&mut self, world: &World<ByzantineSystem<M>>, _: NodeId) {
        self.fallen =
            self.fallen.take().or_else(|| byzantine_support::fallen(self.watched?, world));
    }
}

/// What came of a run.
#[derive(Debug)]
struct Outcome {
    /// The invariant that fell.
    fallen: Option<String>,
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

    fn is_safe(&self) -> bool {
        self.agrees() && self.fallen.is_none()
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
fn run<M: Tried>(
    n: usize,
    liars: usize,
    (lie, seed): (ByzantineStrategy, u64),
    make: impl FnOnce(Vec<Bit>, &mut Rng) -> M,
) -> Outcome {
    let mut rng = Rng::new(seed);
    let inputs: Vec<Bit> = (0..n).map(|_| rng.below(2) as Bit).collect();
    let lying = byzantine_support::pick(liars, n, &mut rng);
    let machine = ByzantineSystem { machine: make(inputs.clone(), &mut rng), liars: lying, lie };
    let mut network = Network::uniform(Delay::Uniform(Time::ms(100), Time::s(1)));
    let delay = Delay::Exponential { floor: Time::ms(100), mean: Time::s(3) };
    network.unstable = (rng.below(2) == 0).then_some(UnstablePeriod { until: GST, delay });
    let mut setup = Setup::new(machine, n, seed, network);
    byzantine_support::delay(&mut setup, PATIENCE * 2);
    let watched = (seed < THOROUGH && n < 6).then_some(&setup.machine);
    let mut seen = Seen { decided: vec![None; n], watched, fallen: None };
    let mut world = World::new(&setup, &mut seen);
    world.run(&setup, END, &mut seen);
    let honest = || NodeSet::first(n).minus(lying).iter().map(NodeId::index);
    Outcome {
        inputs: honest().map(|at| inputs[at]).collect(),
        decided: honest().map(|at| seen.decided[at]).collect(),
        fallen: seen.fallen.or_else(|| byzantine_support::fallen(&setup.machine, &world)),
    }
}

const SIZES: [usize; 5] = [4, 5, 6, 7, 10];

/// The first `varied` seeds take all sizes in turn; the others four processes, which run fastest.
fn size(seed: u64, varied: u64) -> usize {
    if seed < varied { SIZES[seed as usize % SIZES.len()] } else { 4 }
}

/// All agree and all decide, with as many liars as are tolerated.
fn is_right<M: Tried>(make: impl Fn(Vec<Bit>, &mut Rng) -> M) {
    for trial in trials(&LIES) {
        let n = size(trial.1, THOROUGH);
        let outcome = run(n, max_faulty(n), trial, &make);
        assert!(outcome.is_safe() && outcome.ends(), "{trial:?}: {outcome:?}");
    }
}

/// The same without leaders and locks, where no value is decided that only liars hold. `sized` gives processes and liars.
fn is_right_and_valid<M: Tried>(
    sized: fn(u64) -> (usize, usize),
    make: impl Fn(Vec<Bit>, &mut Rng) -> M,
) {
    for trial in trials(&LIES[..4]) {
        let (n, liars) = sized(trial.1);
        let outcome = run(n, liars, trial, &make);
        assert!(
            outcome.is_safe() && outcome.ends() && outcome.is_valid(),
            "{trial:?}: {outcome:?}"
        );
    }
}

fn third(n: usize) -> (usize, usize) {
    (n, max_faulty(n))
}

/// Whether, within a thousand runs, an invariant falls and two processes decide differently.
fn breaks<M: Tried>(n: usize, liars: usize, make: impl Fn(Vec<Bit>, &mut Rng) -> M) -> bool {
    let mut all = (0..1_000).map(|seed| run(n, liars, (ByzantineStrategy::TwoFaces, seed), &make));
    all.any(|outcome| !outcome.agrees() && outcome.fallen.is_some())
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
#[ignore = "slow: cargo xtask test"]
fn pbft_agrees_and_ends_with_the_timer_of_its_paper() {
    // Short timeouts cause many view changes, which overlap with decisions.
    for trial @ (_, seed) in trials(&LIES).filter(|(_, seed)| *seed < 1_000) {
        let (n, patience) = (size(seed, THOROUGH), Time::s(1 + seed % 8));
        let outcome = run(n, max_faulty(n), trial, |inputs, _| Pbft {
            timer: ViewTimer::AfterQuorum,
            ..Pbft::new(inputs, patience)
        });
        assert!(outcome.is_safe() && outcome.ends(), "{trial:?}: {outcome:?}");
    }
}

#[test]
fn pbft_is_wrong_among_more_or_with_smaller_quorums() {
    assert!(breaks(4, 2, pbft), "f + 1 liars");
    let few = |inputs, rng: &mut Rng| Pbft { quorum: 2, ..pbft(inputs, rng) };
    assert!(breaks(4, 1, few), "quorums of 2f");
}

#[test]
fn hotstuff_agrees_and_ends_among_f_liars() {
    is_right(hotstuff);
}

#[test]
fn hotstuff_is_wrong_among_more_or_with_smaller_quorums() {
    assert!(breaks(4, 2, hotstuff), "f + 1 liars");
    let few = |inputs, rng: &mut Rng| HotStuff { quorum: 2, ..hotstuff(inputs, rng) };
    assert!(breaks(4, 1, few), "quorums of 2f");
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
    assert!(breaks(4, 2, chained), "f + 1 liars");
    let few = |inputs, rng: &mut Rng| HotStuff { quorum: 2, ..chained(inputs, rng) };
    assert!(breaks(4, 1, few), "quorums of 2f");
}

/// With a new leader in each view four honest ones in a row are needed, and among four there is a liar.
#[test]
fn chained_hotstuff_may_never_end_if_leaders_change_with_every_view() {
    let hasty = |inputs, rng: &mut Rng| HotStuff { tenure: 1, ..chained(inputs, rng) };
    for seed in 0..500 {
        assert!(run(4, 0, (LIES[seed as usize % 5], seed), hasty).ends(), "seed {seed}");
        assert!(run(4, 1, (LIES[seed as usize % 5], seed), hasty).agrees(), "seed {seed}");
    }
    let stuck =
        (0..500).filter(|&seed| !run(4, 1, (LIES[seed as usize % 3], seed), hasty).ends()).count();
    assert!(stuck > 100, "{stuck} of 500");
}

#[test]
fn a_common_coin_agrees_and_ends_without_timing() {
    is_right_and_valid(|seed| third(size(seed, 1_000)), common_coin);
    assert!(breaks(4, 2, common_coin), "f + 1 liars");
}

/// The same by coins that each tosses alone; each word is a broadcast, so the runs are long.
#[test]
fn local_coins_agree_and_end_without_timing() {
    let local_coin = |inputs, _: &mut Rng| LocalCoin::new(inputs);
    is_right_and_valid(|seed| third(size(seed, 125)), local_coin);
    assert!(breaks(4, 2, local_coin), "f + 1 liars");
}

/// What one honest process delivers, all do; who sends honestly is heard by all.
#[test]
fn a_reliable_broadcast_reaches_all_or_nobody() {
    let mut silent = 0;
    for trial @ (_, seed) in trials(&LIES[..4]) {
        let n = size(seed, 500);
        let outcome = run(n, max_faulty(n), trial, broadcast);
        assert!(outcome.is_safe(), "seed {seed}: {:?}", outcome.decided);
        let nobody = outcome.decided.iter().all(Option::is_none);
        assert!(outcome.ends() || nobody, "seed {seed}: {:?}", outcome.decided);
        silent += usize::from(nobody);
    }
    if all_seeds() {
        assert!((1..10_000).contains(&silent), "only a liar leaves all without a value: {silent}");
    }
    assert!(breaks(4, 2, broadcast), "f + 1 liars");
}

#[test]
fn a_coin_that_is_bound_first_agrees_and_ends() {
    let bound = |inputs, rng: &mut Rng| CommonCoin { bound: true, ..common_coin(inputs, rng) };
    is_right_and_valid(|seed| third(size(seed, 500)), bound);
    assert!(breaks(4, 2, bound), "f + 1 liars");
}

fn dealt(inputs: Vec<Bit>, rng: &mut Rng) -> Rabin {
    Rabin { inputs, coins: rng.bits() }
}

#[test]
fn dealt_coins_agree_and_end_if_fewer_than_a_tenth_lie() {
    is_right_and_valid(|seed| if seed < 25 { (21, 2) } else { (11, 1) }, dealt);
    assert!(breaks(11, 2, dealt), "f + 1 liars");
}

/// Three processes with one liar have no good quorum: two votes can be had for both values, and three for none.
#[test]
fn with_3f_processes_each_protocol_disagrees_or_stalls() {
    fn stalls<M: Tried>(name: &str, make: impl Fn(Vec<Bit>, &mut Rng) -> M) {
        assert!(
            (0..100).any(|seed| !run(3, 1, (ByzantineStrategy::Silence, seed), &make).ends()),
            "{name} stalls"
        );
    }
    assert!(breaks(3, 1, pbft), "PBFT");
    assert!(breaks(3, 1, hotstuff), "HotStuff");
    assert!(breaks(3, 1, chained), "chained HotStuff");
    assert!(breaks(3, 1, broadcast), "the broadcast");
    stalls("local coins", |inputs, _| LocalCoin::new(inputs));
    stalls("PBFT", |inputs, rng| Pbft { quorum: 3, ..pbft(inputs, rng) });
    stalls("HotStuff", |inputs, rng| HotStuff { quorum: 3, ..hotstuff(inputs, rng) });
    stalls("the common coin", common_coin);
    stalls("dealt coins", dealt);
}
