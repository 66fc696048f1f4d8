//! Compares the speed at which gossip spreads with the known results.

use machine::{NodeId, Time};
use protocols::consensus::Note;
use protocols::consensus::gossip::{Exchange, Gossip};
use sampling::{scaled, seeds};
use sim::{Delay, Network, Observer, Setup, SimEvent, World};

const ROUND: Time = Time::s(1);

/// The times at which processes learned the rumour.
struct ArrivalTimes(Vec<Time>);

impl Observer<Gossip> for ArrivalTimes {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Gossip>) {
        if let SimEvent::Noted(NodeId(_), Note::Decided(1)) = event {
            self.0.push(at);
        }
    }
}

/// Returns the mean number of rounds until all `n` processes know the rumour.
fn mean_rounds(n: usize, exchange: Exchange) -> f64 {
    let run = |seed| {
        let mut inputs = vec![0; n];
        inputs[0] = 1;
        let machine = Gossip { inputs, exchange, round: ROUND, rounds: 60 };
        // Every message arrives before the next round.
        let setup = Setup::new(machine, n, seed, Network::uniform(Delay::Fixed(ROUND / 10)));
        let mut arrivals = ArrivalTimes(Vec::new());
        World::new(&setup, &mut arrivals).run(&setup, ROUND * 60, &mut arrivals);
        assert_eq!(arrivals.0.len(), n, "seed {seed}");
        arrivals.0.iter().max().map_or(0.0, |last| last.as_s_f64().ceil())
    };
    seeds(300).map(run).sum::<f64>() / scaled::<f64>(300)
}

/// Push gossip takes log2 n + ln n + O(1) rounds (Pittel 1987).
#[test]
#[ignore = "slow: cargo xtask test"]
fn push_takes_log2_n_plus_ln_n_rounds() {
    for (n, expected) in [(16, 6.77), (64, 10.16), (128, 11.85)] {
        let measured = mean_rounds(n, Exchange::Push);
        assert!((measured - expected).abs() < 1.5, "{n}: {measured}, expected {expected}");
    }
}

/// Once most processes know the rumour, a pull almost always finds it, so the last processes need
/// not wait for a lucky push (Demers et al. 1987).
#[test]
#[ignore = "slow: cargo xtask test"]
fn push_pull_is_fastest() {
    let push_pull = mean_rounds(128, Exchange::PushPull);
    assert!(push_pull < mean_rounds(128, Exchange::Push) - 3.0, "{push_pull}");
    assert!(push_pull <= mean_rounds(128, Exchange::Pull), "{push_pull}");
}
