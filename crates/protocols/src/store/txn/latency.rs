//! How long transactions take, as functions of round trips: without faults, and when nobody waits for locks.

use machine::Time;

/// A shard as seen from where it is asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shard {
    /// The round trip to its leader.
    pub to: Time,
    /// The leader's round trip to its quorum ([`quorum`]).
    pub quorum: Time,
}

impl Shard {
    /// How long its leader takes to log something and answer.
    #[must_use]
    pub fn logged(self) -> Time {
        self.to + self.quorum
    }
}

/// The round trip of a leader to the nearest majority: the ⌊n/2⌋-th smallest of those to the n - 1 others.
#[must_use]
pub fn quorum(to_others: &[Time]) -> Time {
    let mut others = to_others.to_vec();
    machine::sort(&mut others);
    others.len().div_ceil(2).checked_sub(1).map_or(Time::ZERO, |nearest| others[nearest])
}

/// A transaction with locks, from a client that sees the coordinator as `from_client`; the participants are as
/// the coordinator sees them. While the decision is logged, its timestamp passes: with clocks that are wrong
/// by at most `uncertainty`, that takes twice as long as that. None is waited for with hybrid clocks.
#[must_use]
pub fn update(from_client: Shard, participants: &[Shard], uncertainty: Time) -> Time {
    let prepared = participants.iter().map(|shard| shard.logged()).max().unwrap_or_default();
    from_client.to + prepared + from_client.quorum.max(uncertainty * 2)
}

/// A fresh snapshot of some shards, as the client sees them.
#[must_use]
pub fn snapshot(shards: &[Shard]) -> Time {
    shards.iter().map(|shard| shard.logged()).max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ms(times: &[u64]) -> Vec<Time> {
        times.iter().map(|ms| Time::ms(*ms)).collect()
    }

    /// Round trips between regions of one provider, 95th percentile over 30 days to 2026-07-30.
    #[test]
    fn a_majority_needs_only_the_near() {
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
        let shard = |to, quorum| Shard { to: Time::ms(to), quorum: Time::ms(quorum) };
        let took = |uncertainty| {
            update(shard(10, 20), &[shard(30, 5), shard(1, 9)], Time::ms(uncertainty))
        };
        assert_eq!([took(0), took(10), took(15)], [65, 65, 75].map(Time::ms));
        assert_eq!(snapshot(&[shard(10, 20), shard(28, 5)]), Time::ms(33));
    }
}
