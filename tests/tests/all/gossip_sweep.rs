//! Compares the speed at which gossip spreads with the known results.

use machine::{NodeId, Time};
use protocols::consensus::Note;
use protocols::consensus::gossip::{Exchange, Gossip};
use sim::{Delay, Network, Observer, Setup, SimEvent, World};

const ROUND: Time = Time::s(1);

/// Who knows it, and since when.
struct ArrivalTimes(Vec<Time>);

impl Observer<Gossip> for ArrivalTimes {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, Gossip>) {
        if let SimEvent::Noted(NodeId(_), Note::Decided(1)) = what {
            self.0.push(at);
        }
    }
}

/// After how many rounds all of `n` know it, on average over seeds.
fn rounds(n: usize, exchange: Exchange) -> f64 {
    let one = |seed| {
        let mut inputs = vec![0; n];
        inputs[0] = 1;
        let machine = Gossip { inputs, exchange, round: ROUND, rounds: 60 };
        // What is told in a round is known in the next.
        let setup = Setup::new(machine, n, seed, Network::uniform(Delay::Fixed(ROUND / 10)));
        let mut heard = ArrivalTimes(Vec::new());
        World::new(&setup, &mut heard).run(&setup, ROUND * 60, &mut heard);
        assert_eq!(heard.0.len(), n, "seed {seed}");
        heard.0.iter().max().map_or(0.0, |last| last.as_s_f64().ceil())
    };
    (0..300).map(one).sum::<f64>() / 300.0
}

/// Pittel (1987): log2 n + ln n rounds, and no more than a few besides.
#[test]
#[ignore = "slow: cargo xtask test"]
fn pushing_takes_log2_n_and_ln_n_rounds() {
    for (n, expected) in [(16, 6.77), (64, 10.16), (128, 11.85)] {
        let took = rounds(n, Exchange::Push);
        assert!((took - expected).abs() < 1.5, "{n}: {took}, expected {expected}");
    }
}

/// Once most know it, asking finds it at once: the last are not left to luck (Demers et al. 1987).
#[test]
#[ignore = "slow: cargo xtask test"]
fn who_asks_as_well_is_faster() {
    let both = rounds(128, Exchange::PushPull);
    assert!(both < rounds(128, Exchange::Push) - 3.0, "{both}");
    assert!(both <= rounds(128, Exchange::Pull), "{both}");
}
