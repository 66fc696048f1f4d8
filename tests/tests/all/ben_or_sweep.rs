//! Tests Ben-Or's protocol with 100,000 seeds. Agreement and validity hold for every coin, every
//! network behaviour and one crash.

use machine::{NodeId, NodeSet, Time};
use protocols::consensus::ben_or::{BenOr, Coin};
use protocols::consensus::{Bit, Note, SafetyViolation, safety_violations};
use sampling::{scaled, seeds};
use sim::{
    Delay, Input, Intervention, Network, Observer, RandomCrashes, Rng, Setup, SimEvent, World,
};

const COINS: [Coin; 7] =
    [Coin::Zero, Coin::Parity, Coin::Own, Coin::Pid, Coin::Local, Coin::Common, Coin::CommonEarly];

struct Recorder {
    inputs: Vec<Bit>,
    decided: Vec<Option<Bit>>,
    rounds: u32,
    violation: Option<SafetyViolation>,
}

impl Observer<BenOr> for Recorder {
    fn on_event(&mut self, _: Time, event: &SimEvent<'_, BenOr>) {
        match event {
            SimEvent::Noted(node, Note::Decided(value)) => {
                self.decided[node.index()] = Some(*value);
                let decided = self.decided.iter().copied().flatten();
                self.violation =
                    self.violation.or(safety_violations(&self.inputs, decided).first().copied());
            }
            SimEvent::Noted(_, Note::EnteredRound(round)) => self.rounds = self.rounds.max(*round),
            _ => {}
        }
    }
}

/// Runs with random inputs, random delays and at most `f` crashes. Also returns the processes that
/// are up at the end.
fn run(seed: u64, coin: Coin) -> (Recorder, NodeSet) {
    let mut rng = Rng::new(seed);
    let (n, f) = [(3, 1), (3, 1), (4, 1), (5, 2), (5, 1), (7, 3)][rng.below(6) as usize];
    let inputs: Vec<Bit> = (0..n).map(|_| rng.below(2) as Bit).collect();
    let machine = BenOr::new(inputs.clone(), f, coin);
    let nodes = machine.nodes();
    let network = Network::uniform(Delay::Uniform(Time::ms(1), Time::ms(20)));
    let mut setup = Setup::new(machine, nodes, seed, network);
    for _ in 0..rng.below(u32::from(f) + 1) {
        let (at, node) = (Time::us(u64::from(rng.below(60_000))), NodeId(rng.below(n) as u8));
        setup.inputs.push(Input { at, intervention: Intervention::Crash(node) });
    }
    setup.inputs.sort_by_key(|input| input.at);
    setup.limits.events = 3_000;
    let mut recorder =
        Recorder { inputs, decided: vec![None; n as usize], rounds: 0, violation: None };
    let mut world = World::new(&setup, &mut recorder);
    world.run(&setup, Time::s(30), &mut recorder);
    let up = NodeSet::first(n as usize).iter().filter(|node| world.state(*node).is_some());
    (recorder, up.collect())
}

#[test]
fn agreement_and_validity_hold_with_every_coin() {
    let (mut terminated, mut longest) = (0, 0);
    for seed in seeds(100_000) {
        let coin = COINS[(seed % 7) as usize];
        let (recorder, up) = run(seed, coin);
        assert_eq!(recorder.violation, None, "seed {seed}, {coin:?}: {:?}", recorder.decided);
        let all_decided = up.iter().all(|node| recorder.decided[node.index()].is_some());
        if matches!(coin, Coin::Local | Coin::Common) {
            assert!(all_decided, "seed {seed}, {coin:?}: with probability 1 everybody decides");
            longest = longest.max(recorder.rounds);
        }
        terminated += u32::from(all_decided);
    }
    assert!(terminated > scaled(70_000), "only {terminated} runs terminated");
    assert!((3..60).contains(&longest), "the longest took {longest} rounds");
}

/// Equal inputs are decided in the first round, whatever the coin.
#[test]
fn unanimous_inputs_are_decided_in_round_1() {
    for (seed, coin) in (0..700u64).zip(COINS.into_iter().cycle()) {
        let value = (seed / 7 % 2) as Bit;
        let machine = BenOr::new(vec![value; 5], 2, coin);
        let nodes = machine.nodes();
        let network = Network::uniform(Delay::Uniform(Time::ms(1), Time::ms(20)));
        let setup =
            Setup { crashes: None::<RandomCrashes>, ..Setup::new(machine, nodes, seed, network) };
        let (inputs, decided) = (vec![value; 5], vec![None; 5]);
        let mut recorder = Recorder { inputs, decided, rounds: 0, violation: None };
        World::new(&setup, &mut recorder).run(&setup, Time::s(30), &mut recorder);
        assert_eq!((recorder.decided, recorder.rounds), (vec![Some(value); 5], 2));
    }
}
