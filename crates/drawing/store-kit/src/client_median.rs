//! A median latency in which every client has the same weight.
//!
//! A client that faults hold up finishes fewer requests. In a plain median, the other clients would
//! then count for more, and the faults would seem to make the store faster.

use machine::Time;

/// The total weight of one client's requests.
const CLIENT_WEIGHT: u64 = 1 << 40;

/// Returns the median of latencies, each of which comes with the index of its client.
pub fn client_median(mut latencies: Vec<(Time, usize)>) -> Option<Time> {
    let mut counts = vec![0_u64; latencies.iter().map(|(_, client)| client + 1).max()?];
    for (_, client) in &latencies {
        counts[*client] += 1;
    }
    let half = counts.iter().filter(|count| **count > 0).count() as u64 * CLIENT_WEIGHT / 2;
    machine::sort(&mut latencies);
    let mut weight = 0;
    latencies.into_iter().find_map(|(latency, client)| {
        // Rounding up resolves a tie to the lower value, as in a nearest-rank percentile.
        weight += CLIENT_WEIGHT.div_ceil(counts[client]);
        (weight >= half).then_some(latency)
    })
}
