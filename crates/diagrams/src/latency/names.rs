//! The short names and the explanations of the ways of reading or writing.

use super::costs::Strategy;
use super::params::{AckPolicy, ConsistencyLevel as L};

/// Returns a strategy's name in a list whose heading states its guarantee.
pub fn in_list(strategy: Strategy) -> &'static str {
    match strategy {
        Strategy::Read(L::MonotonicReads) => "monotonic",
        Strategy::Read(L::ReadYourWrites) => "read own writes",
        Strategy::Read(L::Prefix) => "prefix",
        Strategy::Read(L::Lease) => "lease read",
        Strategy::Read(L::ReadIndex) => "leader check",
        Strategy::Read(L::Log) => "log read",
        Strategy::Read(L::Register) => "quorum read",
        Strategy::Read(L::EPaxos) => "EPaxos read",
        Strategy::Read(level) => level.label(),
        Strategy::Write(AckPolicy::Majority) => "majority",
        Strategy::Write(AckPolicy::Leader) => "leader-only",
        Strategy::WriteRegister => "quorum write, without a leader",
        Strategy::WriteEPaxos => "EPaxos",
        Strategy::Transaction { writes: false } => "transaction",
        Strategy::Transaction { writes: true } => "transaction on two keys",
    }
}

/// Returns a strategy's explanation, and a shorter one.
pub fn explanations(strategy: Strategy) -> [&'static str; 2] {
    let (stale, fresh) = ("May be stale", "Never stale");
    match strategy {
        Strategy::Read(level) => match level {
            L::Eventual => ["Local read: may be stale", stale],
            L::MonotonicReads => ["May be stale, but never goes back", stale],
            L::ReadYourWrites => ["May be stale, but has own writes", stale],
            L::Prefix => ["May be stale, but keeps the order", stale],
            L::Causal => ["May be stale, but causes come first", stale],
            L::Sequential => ["May be stale, but in one order for all", stale],
            L::Snapshot => ["May be stale, but from one state", stale],
            L::Bounded => ["May be stale, up to a time limit", "Stale up to a limit"],
            L::Primary => ["Stale if the leader was replaced", stale],
            L::Lease => ["Never stale: the leader answers alone", fresh],
            L::ReadIndex => ["Never stale: the leader asks a majority", fresh],
            L::Log => ["Never stale: a majority logs the read", fresh],
            L::Register | L::EPaxos => ["Never stale: needs no leader", fresh],
        },
        Strategy::Write(AckPolicy::Majority) => ["Survives a failover"; 2],
        Strategy::Write(AckPolicy::Leader) => ["Can be lost in a failover"; 2],
        Strategy::WriteRegister => ["Two round trips"; 2],
        Strategy::WriteEPaxos => ["One round trip"; 2],
        Strategy::Transaction { writes: false } => ["Reads two keys"; 2],
        Strategy::Transaction { writes: true } => ["Writes two keys"; 2],
    }
}
