//! Tests how clocks order events, with hundreds of seeds.

use consistency::analysis::clocks::{ClockComparison, MessageTimes, PairCounts, compare};
use machine::{NodeId, Time};
use sampling::seeds;
use sim::Rng;

/// The time between consecutive events.
const EVENT_GAP: Time = Time::ms(10);

/// Generates sixty send and receive events at four processes.
fn messages(rng: &mut Rng) -> Vec<MessageTimes> {
    let mut sent: Vec<MessageTimes> = Vec::new();
    for now in (1..=60).map(|index| EVENT_GAP * index) {
        // The last field of a message is its arrival time.
        let in_flight: Vec<usize> =
            (0..sent.len()).filter(|index| sent[*index].3.is_none()).collect();
        if rng.below(2) == 0 && !in_flight.is_empty() {
            sent[in_flight[rng.below(in_flight.len() as u32) as usize]].3 = Some(now);
        } else {
            let mut node = || NodeId(rng.below(4) as u8);
            sent.push((node(), node(), now, None));
        }
    }
    sent
}

/// Compares the clocks on a random run. Each physical clock is ahead by less than `max_skew`.
fn run(seed: u64, max_skew: Time) -> ClockComparison {
    let mut rng = Rng::new(seed);
    let sent = messages(&mut rng);
    let offsets = [0; 4].map(|_| max_skew * u64::from(rng.below(100)) / 100);
    compare(4, &sent, &|node, time| time + offsets[node.index()])
}

/// Returns (all pairs are ordered correctly, some pair is ordered incorrectly).
fn all_right_and_any_wrong(counts: PairCounts, pairs: u64) -> (bool, bool) {
    (counts.correct == pairs, counts.inverted > 0)
}

#[test]
fn only_hybrid_clocks_follow_time_and_only_vector_clocks_never_err() {
    // The correctly and the incorrectly ordered pairs of each kind of clock.
    let mut totals = [[0; 2]; 3];
    for seed in 0..500 {
        let ClockComparison { pairs, vector, lamport, hybrid } = run(seed, EVENT_GAP);
        assert_eq!(
            all_right_and_any_wrong(hybrid, pairs),
            (true, false),
            "seed {seed}: clocks are close"
        );
        assert_eq!(all_right_and_any_wrong(vector, pairs), (false, false), "seed {seed}");
        let skewed = run(seed, EVENT_GAP * 20);
        assert_eq!((skewed.vector, skewed.lamport), (vector, lamport), "seed {seed}");
        for (count, counts) in totals.iter_mut().zip([vector, lamport, skewed.hybrid]) {
            count[0] += counts.correct;
            count[1] += counts.inverted;
        }
    }
    let [vector, lamport, hybrid] = totals;
    assert!(vector[0] < lamport[0] && lamport[0] < hybrid[0], "{totals:?}");
    assert!(vector[1] == 0 && hybrid[1] > 0 && hybrid[1] < lamport[1], "{totals:?}");
}

/// The pairs of events at different processes that a chain of messages connects, counted without
/// any clock.
fn causal_pairs(sent: &[MessageTimes]) -> u64 {
    // Bit sets of events: each process's causal past, its own events, and each message's past.
    let (mut known, mut own, mut carried, mut pairs) = ([0u64; 4], [0u64; 4], [0u64; 60], 0);
    for event in 1..=60 {
        let now = EVENT_GAP * event;
        let index = sent
            .iter()
            .position(|&(_, _, departure, arrival)| departure == now || arrival == Some(now))
            .expect("an event");
        let (sender, receiver, departure, _) = sent[index];
        let node = if departure == now { sender } else { receiver }.index();
        own[node] |= 1 << event;
        known[node] |= own[node] | carried[index];
        carried[index] = known[node];
        pairs += u64::from((known[node] & !own[node]).count_ones());
    }
    pairs
}

/// `compare` asserts the clock condition of every pair: an effect has the higher timestamp.
#[test]
fn the_converse_of_the_clock_condition_holds_of_vector_clocks_alone() {
    for seed in seeds(500) {
        let (caused, ordered) =
            (causal_pairs(&messages(&mut Rng::new(seed))), run(seed, EVENT_GAP * 20));
        assert_eq!(ordered.vector, PairCounts { correct: caused, inverted: 0 }, "seed {seed}");
        assert!(ordered.lamport.correct > caused && ordered.hybrid.correct > caused, "seed {seed}");
    }
}
