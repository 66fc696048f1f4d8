//! Closed-form latencies of transactions, without faults or lock contention.

use machine::Time;

/// The round trips that determine a shard's latency for one caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShardLatency {
    /// The round trip from the caller to the shard's leader.
    pub to: Time,
    /// The leader's round trip to its quorum ([`quorum`]).
    pub quorum: Time,
}

impl ShardLatency {
    /// Returns the time for a request that the leader must log before it responds.
    #[must_use]
    pub fn logged_request(self) -> Time {
        self.to + self.quorum
    }
}

/// Returns a leader's round trip to its nearest majority: the ⌊n/2⌋-th smallest of its round trips
/// to the other n - 1 servers.
#[must_use]
pub fn quorum(to_others: &[Time]) -> Time {
    let mut others = to_others.to_vec();
    machine::sort(&mut others);
    let replies_needed = others.len().div_ceil(2);
    replies_needed.checked_sub(1).map_or(Time::ZERO, |slowest| others[slowest])
}

/// Returns the latency of a transaction that takes locks. `from_client` is the coordinator as seen
/// from the client, and `participants` are the other shards as seen from the coordinator. The
/// commit wait takes twice the clock `uncertainty` and overlaps with logging the decision. Hybrid
/// logical clocks have no commit wait, so pass zero for them.
#[must_use]
pub fn update(from_client: ShardLatency, participants: &[ShardLatency], uncertainty: Time) -> Time {
    let prepared =
        participants.iter().map(|shard| shard.logged_request()).max().unwrap_or_default();
    from_client.to + prepared + from_client.quorum.max(uncertainty * 2)
}

/// Returns the latency of a fresh snapshot of the given shards, as seen from the client.
#[must_use]
pub fn snapshot(shards: &[ShardLatency]) -> Time {
    shards.iter().map(|shard| shard.logged_request()).max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ms(times: &[u64]) -> Vec<Time> {
        times.iter().map(|ms| Time::ms(*ms)).collect()
    }

    /// Round trips between regions of one provider, 95th percentile over 30 days to 2026-07-30.
    #[test]
    fn quorum_latency_is_that_of_the_nearest_majority() {
        assert_eq!(
            quorum(&ms(&[229, 74])),
            Time::ms(74),
            "East US with North Europe, Southeast Asia"
        );
        assert_eq!(quorum(&ms(&[75, 74, 229, 165])), Time::ms(75), "of five regions");
        assert_eq!(quorum(&ms(&[5, 7, 9])), Time::ms(7), "three of four are a majority");
        assert_eq!(quorum(&[]), Time::ZERO);
    }

    #[test]
    fn commit_wait_overlaps_the_log() {
        let shard = |to, quorum| ShardLatency { to: Time::ms(to), quorum: Time::ms(quorum) };
        let took = |uncertainty| {
            update(shard(10, 20), &[shard(30, 5), shard(1, 9)], Time::ms(uncertainty))
        };
        assert_eq!([took(0), took(10), took(15)], [65, 65, 75].map(Time::ms));
        assert_eq!(snapshot(&[shard(10, 20), shard(28, 5)]), Time::ms(33));
    }
}
