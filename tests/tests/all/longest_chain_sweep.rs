//! Compares the rate at which proof-of-work decisions are reverted with the closed form.

use consistency::analysis::mining;
use machine::{NodeId, NodeSet, Time};
use protocols::byzantine::longest_chain::{Attack, LongestChain};
use protocols::consensus::Note;
use sim::{Delay, Network, Observer, Setup, SimEvent, World};

/// Records the first decision, and any later decision that contradicts it.
#[derive(Default)]
struct Decisions {
    first: Option<u8>,
    reverted: bool,
}

impl Observer<LongestChain> for Decisions {
    fn on_event(&mut self, _: Time, event: &SimEvent<'_, LongestChain>) {
        if let SimEvent::Noted(_, Note::Decided(value)) = event {
            self.reverted |= *self.first.get_or_insert(*value) != *value;
        }
    }
}

/// Ten miners, including the attackers, that together find a block every 5 s on average.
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

/// Returns the share of runs of length `seconds` that satisfy `predicate`.
fn share(
    machine: &LongestChain,
    delay: Time,
    seconds: u64,
    predicate: fn(&Decisions) -> bool,
) -> f64 {
    const RUNS: u64 = 1_000;
    let run = |seed: &u64| {
        let setup = Setup::new(machine.clone(), 10, *seed, Network::uniform(Delay::Fixed(delay)));
        let mut decisions = Decisions::default();
        World::new(&setup, &mut decisions).run(&setup, Time::s(seconds), &mut decisions);
        predicate(&decisions)
    };
    (0..RUNS).filter(run).count() as f64 / RUNS as f64
}

fn reversal_rate(attackers: usize, depth: u32, delay: Time) -> f64 {
    share(&miners(attackers, Attack::Withhold, depth), delay, 400, |decisions| decisions.reverted)
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_reversal_rate_matches_rosenfelds_formula() {
    for (attackers, depth) in [(0, 3), (1, 1), (2, 2), (3, 3), (3, 6)] {
        let expected = mining::double_spend_rosenfeld(attackers as f64 / 10.0, depth);
        let measured = reversal_rate(attackers, depth, Time::ms(1));
        assert!(
            (measured - expected).abs() < 0.04,
            "{attackers} of 10, {depth} deep: {measured}, {expected}"
        );
    }
    assert!(reversal_rate(6, 3, Time::ms(1)) > 0.98, "a majority attacker always succeeds");
}

/// Honest miners waste blocks on forks, and the attacker does not.
#[test]
fn propagation_delay_helps_the_attacker() {
    assert!(reversal_rate(3, 6, Time::s(5)) > 2.0 * mining::double_spend_rosenfeld(0.3, 6));
}

#[test]
fn blocks_come_as_a_poisson_process() {
    for seconds in [5, 15, 30] {
        let measured = share(&miners(0, Attack::Withhold, 3), Time::ms(1), seconds, |decisions| {
            decisions.first.is_some()
        });
        let expected = mining::confirmation_probability(seconds as f64 / 5.0, 3);
        assert!((measured - expected).abs() < 0.04, "{seconds} s: {measured}, {expected}");
    }
}

#[test]
fn selfish_mining_pays_above_a_third_of_the_hash_power() {
    for attackers in 1..=4 {
        let network = Network::uniform(Delay::Fixed(Time::ms(1)));
        let setup = Setup::new(miners(attackers, Attack::Selfish, 6), 10, 1, network);
        let mut world = World::new(&setup, &mut ());
        world.run(&setup, Time::s(200_000), &mut ());
        let chain = world.state(NodeId(9)).expect("the miner is up").chain;
        let (measured, power) =
            (f64::from(chain.by_attackers) / f64::from(chain.length), attackers as f64 / 10.0);
        assert!(
            (measured - mining::selfish_mining_share(power)).abs() < 0.015,
            "{power}: {measured}"
        );
        assert_eq!(measured > power, attackers == 4);
    }
}
