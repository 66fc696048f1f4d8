//! Closed forms: how long an operation takes without faults, jitter and queues.

use super::{Acknowledged, Level, Levels};
use crate::latency::{Latency, wait};
use machine::{NodeId, Time};

impl Levels {
    /// How long a client waits that stays at home at `home`, while [`Self::leader`] leads. `round_trip` is that
    /// between two servers; between a server and itself it is that of a client and its home replica.
    ///
    /// With bounded staleness it is the longest time: some reads find an answer under way.
    #[must_use]
    pub fn latency(&self, home: NodeId, round_trip: &dyn Fn(NodeId, NodeId) -> Time) -> Latency {
        let near = round_trip(home, home);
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
            Level::Bounded { .. } => to_leader.saturating_sub(self.age_at_once()),
            Level::Primary | Level::Lease => to_leader,
            Level::ReadIndex | Level::Log => to_leader + quorum,
        };
        let write = match self.acknowledged {
            Acknowledged::ByMajority => to_leader + quorum,
            Acknowledged::ByLeader => to_leader,
        };
        Latency { read: near + read, write: near + write }
    }

    /// How long the leader waits for a quorum, itself included.
    fn quorum_round_trip(&self, round_trip: &dyn Fn(NodeId, NodeId) -> Time) -> Time {
        let of = |server| {
            if server == self.leader { Time::ZERO } else { round_trip(self.leader, server) }
        };
        let round_trips: Vec<Time> = (0..self.raft.servers).map(NodeId).map(of).collect();
        let quorum = wait(&round_trips, |answered| answered.len() >= self.raft.quorum());
        quorum.unwrap_or_default()
    }
}
