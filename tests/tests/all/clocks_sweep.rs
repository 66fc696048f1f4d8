//! Tests how clocks order events, with hundreds of seeds.

use check::analysis::clocks::{ClockComparison, MessageTimes, PairCounts, compare};
use machine::{NodeId, Time};
use sim::Rng;
use suite::seeds::seeds;

/// How far events are apart.
const APART: Time = Time::ms(10);

/// Sixty events at four processes.
fn messages(rng: &mut Rng) -> Vec<MessageTimes> {
    let mut sent: Vec<MessageTimes> = Vec::new();
    for now in (1..=60).map(|at| APART * at) {
        let flying: Vec<usize> = (0..sent.len()).filter(|at| sent[*at].3.is_none()).collect();
        if rng.below(2) == 0 && !flying.is_empty() {
            sent[flying[rng.below(flying.len() as u32) as usize]].3 = Some(now);
        } else {
            let mut node = || NodeId(rng.below(4) as u8);
            sent.push((node(), node(), now, None));
        }
    }
    sent
}

/// What clocks tell of them, if physical ones are ahead by less than `off`.
fn run(seed: u64, off: Time) -> ClockComparison {
    let mut rng = Rng::new(seed);
    let sent = messages(&mut rng);
    let ahead = [0; 4].map(|_| off * u64::from(rng.below(100)) / 100);
    compare(4, &sent, &|node, time| time + ahead[node.index()])
}

/// Whether all pairs are ordered rightly, and whether some are wrongly.
fn all_and_wrong(told: PairCounts, pairs: u64) -> (bool, bool) {
    (told.rightly == pairs, told.wrongly > 0)
}

#[test]
fn only_hybrid_clocks_follow_time_and_only_vector_clocks_never_err() {
    let mut seen = [[0; 2]; 3];
    for seed in 0..500 {
        let ClockComparison { pairs, vector, lamport, hybrid } = run(seed, APART);
        assert_eq!(all_and_wrong(hybrid, pairs), (true, false), "seed {seed}: clocks are close");
        assert_eq!(all_and_wrong(vector, pairs), (false, false), "seed {seed}");
        let loose = run(seed, APART * 20);
        assert_eq!((loose.vector, loose.lamport), (vector, lamport), "seed {seed}");
        for (count, told) in seen.iter_mut().zip([vector, lamport, loose.hybrid]) {
            count[0] += told.rightly;
            count[1] += told.wrongly;
        }
    }
    let [vector, lamport, hybrid] = seen;
    assert!(vector[0] < lamport[0] && lamport[0] < hybrid[0], "{seen:?}");
    assert!(vector[1] == 0 && hybrid[1] > 0 && hybrid[1] < lamport[1], "{seen:?}");
}

/// The pairs of events at different processes that a chain of messages connects, counted without any clock.
fn connected(sent: &[MessageTimes]) -> u64 {
    // Sets of events, a bit each: what each process knows, what it did itself, what each message carries.
    let (mut known, mut own, mut carried, mut pairs) = ([0u64; 4], [0u64; 4], [0u64; 60], 0);
    for event in 1..=60 {
        let now = APART * event;
        let at = sent.iter().position(|it| it.2 == now || it.3 == Some(now)).expect("an event");
        let node = if sent[at].2 == now { sent[at].0 } else { sent[at].1 }.index();
        own[node] |= 1 << event;
        known[node] |= own[node] | carried[at];
        carried[at] = known[node];
        pairs += u64::from((known[node] & !own[node]).count_ones());
    }
    pairs
}

/// `compare` asserts the clock condition of every pair: an effect has the higher timestamp.
#[test]
fn the_converse_of_the_clock_condition_holds_of_vector_clocks_alone() {
    for seed in seeds(500) {
        let (caused, ordered) = (connected(&messages(&mut Rng::new(seed))), run(seed, APART * 20));
        assert_eq!(ordered.vector, PairCounts { rightly: caused, wrongly: 0 }, "seed {seed}");
        assert!(ordered.lamport.rightly > caused && ordered.hybrid.rightly > caused, "seed {seed}");
    }
}
