//! Compares the rate at which proof-of-work decisions are reverted with the closed form.

use check::analysis::mining;
use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::longest_chain::{Attack, LongestChain};
use protocols::consensus::Note;
use sim::{Delay, Network, Observer, Setup, SimEvent, World};

/// Whether anybody has decided two values.
#[derive(Default)]
struct Undone {
    first: Option<u8>,
    undone: bool,
}

impl Observer<LongestChain> for Undone {
    fn on_event(&mut self, _: Time, what: &SimEvent<'_, LongestChain>) {
        if let SimEvent::Noted(_, Note::Decided(value)) = what {
            self.undone |= *self.first.get_or_insert(*value) != *value;
        }
    }
}

/// Ten miners that find a block in 5 s together; so many of them attack.
fn miners(attackers: usize, attack: Attack, depth: u32) -> LongestChain {
    let intervals = (Time::s(50), Time::s(50) / attackers.max(1) as u64);
    LongestChain {
        inputs: vec![1; 10],
        attackers: NodeSet::first(attackers),
        attack,
        depth,
        intervals,
    }
}

/// The share of runs of so many seconds of which something is true.
fn share(machine: &LongestChain, delay: Time, seconds: u64, is: fn(&Undone) -> bool) -> f64 {
    const RUNS: u64 = 1_000;
    let one = |seed: &u64| {
        let setup = Setup::new(machine.clone(), 10, *seed, Network::uniform(Delay::Fixed(delay)));
        let mut seen = Undone::default();
        World::new(&setup, &mut seen).run(&setup, Time::s(seconds), &mut seen);
        is(&seen)
    };
    (0..RUNS).filter(one).count() as f64 / RUNS as f64
}

fn undone(attackers: usize, depth: u32, delay: Time) -> f64 {
    share(&miners(attackers, Attack::Withhold, depth), delay, 400, |seen| seen.undone)
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn decisions_are_undone_as_often_as_is_known() {
    for (attackers, depth) in [(0, 3), (1, 1), (2, 2), (3, 3), (3, 6)] {
        let known = mining::double_spend_rosenfeld(attackers as f64 / 10.0, depth);
        let found = undone(attackers, depth, Time::ms(1));
        assert!((found - known).abs() < 0.04, "{attackers} of 10, {depth} deep: {found}, {known}");
    }
    assert!(undone(6, 3, Time::ms(1)) > 0.98, "with more than half of all power it is certain");
}

/// Honest miners waste blocks on forks, and the attacker does not.
#[test]
fn propagation_delay_helps_the_attacker() {
    assert!(undone(3, 6, Time::s(5)) > 2.0 * mining::double_spend_rosenfeld(0.3, 6));
}

#[test]
fn blocks_come_as_a_poisson_process() {
    for seconds in [5, 15, 30] {
        let found = share(&miners(0, Attack::Withhold, 3), Time::ms(1), seconds, |seen| {
            seen.first.is_some()
        });
        let known = mining::confirmation_probability(seconds as f64 / 5.0, 3);
        assert!((found - known).abs() < 0.04, "{seconds} s: {found}, {known}");
    }
}

#[test]
fn selfish_mining_pays_from_a_third_of_all_power_on() {
    for attackers in 1..=4 {
        let network = Network::uniform(Delay::Fixed(Time::ms(1)));
        let setup = Setup::new(miners(attackers, Attack::Selfish, 6), 10, 1, network);
        let mut world = World::new(&setup, &mut ());
        world.run(&setup, Time::s(200_000), &mut ());
        let chain = world.state(NodeId(9)).expect("it is up").chain;
        let (found, power) =
            (f64::from(chain.by_attackers) / f64::from(chain.length), attackers as f64 / 10.0);
        assert!((found - mining::selfish_mining_share(power)).abs() < 0.015, "{power}: {found}");
        assert_eq!(found > power, attackers == 4);
    }
}
