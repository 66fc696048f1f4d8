//! Closed-form latencies of operations, without faults, jitter or queueing.

use super::{Level, Levels, WriteConcern};
use crate::latency::{Latency, quorum_latency};
use machine::{NodeId, Time};

impl Levels {
    /// Returns the latencies of a client whose home replica is `home`, while [`Self::leader`] is
    /// the leader. `round_trip` gives the round trip between two servers. For a server and itself,
    /// it gives the round trip between a client and its home replica.
    ///
    /// For bounded staleness the read latency is an upper bound, because a reply from the leader
    /// may already be in flight.
    #[must_use]
    pub fn latency(&self, home: NodeId, round_trip: &dyn Fn(NodeId, NodeId) -> Time) -> Latency {
        let to_home = round_trip(home, home);
        let to_leader =
            if home == self.leader { Time::ZERO } else { round_trip(home, self.leader) };
        let quorum = self.quorum_round_trip(round_trip);
        let read = match self.level {
            Level::Eventual
            | Level::ConsistentPrefix
            | Level::MonotonicReads
            | Level::ReadYourWrites
            | Level::Causal
            | Level::Snapshot(_) => Time::ZERO,
            Level::Bounded { .. } => to_leader.saturating_sub(self.max_round_trip_without_wait()),
            Level::Primary | Level::Lease => to_leader,
            Level::ReadIndex | Level::Log => to_leader + quorum,
        };
        let replication = match self.write_concern {
            WriteConcern::ByMajority => quorum,
            WriteConcern::ByLeader => Time::ZERO,
        };
        let write = to_leader + replication.max(self.commit_wait().unwrap_or_default());
        Latency { read: to_home + read, write: to_home + write }
    }

    /// Returns the leader's round trip to a quorum that includes itself.
    fn quorum_round_trip(&self, round_trip: &dyn Fn(NodeId, NodeId) -> Time) -> Time {
        let from_leader = |server| {
            if server == self.leader { Time::ZERO } else { round_trip(self.leader, server) }
        };
        let round_trips: Vec<Time> = (0..self.raft.servers).map(NodeId).map(from_leader).collect();
        let quorum = quorum_latency(&round_trips, |answered| answered.len() >= self.raft.quorum());
        quorum.unwrap_or_default()
    }
}
