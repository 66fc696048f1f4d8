//! Tests the number of rounds of randomized agreement. It grows with the number of processes under
//! local coins, but not under a common coin.

use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::common_coin::CommonCoin;
use protocols::byzantine::local_coin::LocalCoin;
use protocols::byzantine::rabin::Rabin;
use protocols::byzantine::{ByzantineStrategy, ByzantineSystem};
use protocols::consensus::{Bit, Consensus, Note};
use sim::{Delay, Intervention, Network, Observer, PlannedIntervention, Setup, SimEvent, World};

const STEP: Time = Time::ms(10);
const RUNS: u64 = 200;

/// The round in which the last process decided.
#[derive(Default)]
struct Rounds {
    begun: [u32; 16],
    decided: u32,
}

impl<M: Consensus> Observer<M> for Rounds {
    fn on_event(&mut self, _: Time, what: &SimEvent<'_, M>) {
        match what {
            SimEvent::Noted(node, Note::Began(round)) => self.begun[node.index()] = *round,
            SimEvent::Noted(node, Note::Decided(_)) => {
                self.decided = self.decided.max(self.begun[node.index()]);
            }
            _ => {}
        }
    }
}

/// Half begin with 1, the others with 0.
fn inputs(n: usize) -> Vec<Bit> {
    (0..n).map(|node| (node % 2) as Bit).collect()
}

fn mean<M: Consensus>(setup: impl Fn(u64) -> Setup<M>) -> f64 {
    let run = |seed| {
        let (setup, mut seen) = (setup(seed), Rounds::default());
        World::new(&setup, &mut seen).run(&setup, Time::s(100), &mut seen);
        assert!(seen.decided > 0, "seed {seed}: it ends");
        f64::from(seen.decided)
    };
    (0..RUNS).map(run).sum::<f64>() / RUNS as f64
}

/// What the adversary does whenever messages have been sent: some arrive after all others of their step.
fn hold(world: &World<LocalCoin>, setup: &Setup<LocalCoin>) -> Vec<Intervention> {
    let fresh: Vec<_> =
        world.in_flight_messages().filter(|flight| flight.sent == world.now()).collect();
    let sent: Vec<_> = fresh.iter().map(|flight| (flight.to, flight.msg)).collect();
    let held = setup.machine.withheld_messages(&sent).into_iter();
    held.map(|at| Intervention::Delay { id: fresh[at].id, by: STEP / 2 }).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn an_adversary_keeps_local_coins_apart_for_longer_the_more_there_are() {
    let mut before = 0.0;
    for n in [4, 7, 10] {
        let found = mean(|seed| {
            let network = Network::uniform(Delay::Fixed(STEP));
            let mut setup = Setup::new(LocalCoin::new(inputs(n)), n, seed, network);
            let times = (0..2_000).map(|at| STEP * at);
            setup.plan = times.map(|at| PlannedIntervention { at, what: hold }).collect();
            setup
        });
        let expected = LocalCoin::expected_rounds(n);
        assert!((found / expected - 1.0).abs() < 0.15, "n = {n}: {found}, expected {expected}");
        assert!(found > before, "n = {n}: {found}, before {before}");
        before = found;
    }
}

#[test]
fn a_common_coin_takes_as_long_however_many_there_are() {
    for n in [4, 7, 10, 13] {
        let found = mean(|seed| {
            let network = Network::uniform(Delay::Uniform(STEP / 10, STEP));
            let machine = CommonCoin::new(inputs(n), machine::hash_words(&[seed as u32]));
            Setup::new(machine, n, seed, network)
        });
        assert!((1.0..4.0).contains(&found), "n = {n}: {found}");
    }
}

/// The round in which the last process decides within a second; 0 if nobody does. Then the rounds that D has begun.
fn rounds<M: Consensus>(setup: &Setup<M>) -> (u32, u32) {
    let mut seen = Rounds::default();
    World::new(setup, &mut seen).run(setup, STEP * 100, &mut seen);
    (seen.decided, seen.begun[3])
}

/// Holds a protocol to the exact chain in which the first round unites all and each later one decides with chance 1/2,
/// so that 3 rounds are expected: of all 64 ways in which six coins can fall, 32 decide in round 2, 16 in round 3...
fn follows_the_chain<M: Consensus>(setup: impl Fn(u64) -> Setup<M>) {
    let found: Vec<u32> = (0..64).map(|coins| rounds(&setup(coins << 1)).0).collect();
    let counts = [1, 2, 3, 4, 5, 6].map(|round| found.iter().filter(|it| **it == round).count());
    assert_eq!(counts, [0, 32, 16, 8, 4, 2]);
}

/// Four processes with a liar, and an adversary that reads the coin as soon as the liar can.
fn attacked(bound: bool, coins: u64) -> Setup<ByzantineSystem<CommonCoin>> {
    fn what(
        world: &World<ByzantineSystem<CommonCoin>>,
        setup: &Setup<ByzantineSystem<CommonCoin>>,
    ) -> Vec<Intervention> {
        let states = [0, 1, 2, 3].map(|node| world.state(NodeId(node)));
        let (ids, flying): (Vec<_>, Vec<_>) =
            world.in_flight_messages().map(|it| (it.id, (it.to, it.msg))).unzip();
        let held = setup.machine.machine.withheld_messages(&states, &flying).into_iter();
        held.map(|at| Intervention::Delay { id: ids[at], by: STEP }).collect()
    }
    let machine = CommonCoin { bound, ..CommonCoin::new(vec![1, 1, 1, 0], coins) };
    let among =
        ByzantineSystem { machine, liars: NodeSet::first(1), lie: ByzantineStrategy::TwoFaces };
    let mut setup = Setup::new(among, 4, 0, Network::uniform(Delay::Fixed(STEP)));
    setup.plan = (0..100).map(|at| PlannedIntervention { at: STEP * at, what }).collect();
    setup
}

#[test]
fn a_coin_that_is_shown_early_never_decides_and_one_that_is_bound_does() {
    for coins in 0..64 {
        let (decided, begun) = rounds(&attacked(false, coins << 1));
        assert!(
            decided == 0 && begun > 10,
            "coins {coins}: decided in {decided} of {begun} rounds"
        );
    }
    follows_the_chain(|coins| attacked(true, coins));
}

/// Seven in ten begin with 1: whatever the liars say, all are above the low threshold and below the high one.
#[test]
fn dealt_coins_take_three_rounds_on_average() {
    follows_the_chain(|coins| {
        let machine = Rabin { inputs: (0..11).map(|node| Bit::from(node < 8)).collect(), coins };
        let among =
            ByzantineSystem { machine, liars: NodeSet::first(1), lie: ByzantineStrategy::TwoFaces };
        Setup::new(among, 11, coins, Network::uniform(Delay::Uniform(STEP / 10, STEP)))
    });
}
