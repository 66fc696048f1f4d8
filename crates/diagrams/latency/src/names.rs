//! The short names and the explanations of the ways of reading or writing.

use super::costs::Strategy;
use super::params::{AckPolicy, ConsistencyLevel as L};
use i18n::tr;

/// Returns a strategy's name in a list whose heading states its guarantee.
pub fn in_list(strategy: Strategy) -> &'static str {
    match strategy {
        Strategy::Read(L::MonotonicReads) => tr!("way to read or write" => "monotonic"),
        Strategy::Read(L::ReadYourWrites) => tr!("read own writes"),
        Strategy::Read(L::Prefix) => tr!("way to read or write" => "prefix"),
        Strategy::Read(L::Lease) => tr!("lease read"),
        Strategy::Read(L::ReadIndex) => tr!("leader check"),
        Strategy::Read(L::Log) => tr!("log read"),
        Strategy::Read(L::Register) => tr!("quorum read"),
        Strategy::Read(L::EPaxos) => tr!("EPaxos read"),
        Strategy::Read(level) => level.label(),
        Strategy::Write(AckPolicy::Majority) => tr!("way to read or write" => "majority"),
        Strategy::Write(AckPolicy::Leader) => tr!("way to read or write" => "leader-only"),
        Strategy::WriteRegister => tr!("quorum write, without a leader"),
        Strategy::WriteEPaxos => tr!("EPaxos"),
        Strategy::WriteLocal => strategy.label(),
        Strategy::Transaction { writes: false } => tr!("way to read or write" => "transaction"),
        Strategy::Transaction { writes: true } => tr!("transaction on two keys"),
    }
}

/// Returns a strategy's explanation, and a shorter one.
pub fn explanations(strategy: Strategy) -> [&'static str; 2] {
    let (stale, fresh) = (tr!("May be stale"), tr!("Never stale"));
    match strategy {
        Strategy::Read(level) => match level {
            L::Eventual => [tr!("Local read: may be stale"), stale],
            L::MonotonicReads => [tr!("May be stale, but never goes back"), stale],
            L::ReadYourWrites => [tr!("May be stale, but has own writes"), stale],
            L::Prefix => [tr!("May be stale, but keeps the order"), stale],
            L::Causal => [tr!("May be stale, but causes come first"), stale],
            L::Sequential => [tr!("May be stale, but in one order for all"), stale],
            L::Snapshot => [tr!("May be stale, but from one state"), stale],
            L::Bounded => [tr!("May be stale, up to a time limit"), tr!("Stale up to a limit")],
            L::Primary => [tr!("Stale if the leader was replaced"), stale],
            L::Lease => [tr!("Never stale: the leader answers alone"), fresh],
            L::ReadIndex => [tr!("Never stale: the leader asks a majority"), fresh],
            L::Log => [tr!("Never stale: a majority logs the read"), fresh],
            L::Register | L::EPaxos => [tr!("Never stale: needs no leader"), fresh],
        },
        Strategy::Write(AckPolicy::Majority) => [tr!("Survives a failover"); 2],
        Strategy::Write(AckPolicy::Leader) => [tr!("Can be lost in a failover"); 2],
        Strategy::WriteRegister => [tr!("Two round trips"); 2],
        Strategy::WriteEPaxos => [tr!("One round trip"); 2],
        Strategy::WriteLocal => [tr!("Can be lost in a conflict"); 2],
        Strategy::Transaction { writes: false } => [tr!("Reads two keys"); 2],
        Strategy::Transaction { writes: true } => [tr!("Writes two keys"); 2],
    }
}

/// Returns a level's name as the title of a row.
pub fn title(level: L) -> &'static str {
    match level {
        L::Eventual => tr!("Eventual"),
        L::MonotonicReads => tr!("Monotonic reads"),
        L::ReadYourWrites => tr!("Read your writes"),
        L::Prefix => tr!("Consistent prefix"),
        L::Causal => tr!("Causal"),
        L::Snapshot => tr!("Snapshot"),
        L::Bounded => tr!("Bounded staleness"),
        L::Primary => tr!("Leader read"),
        L::Lease => tr!("Linearizable by lease"),
        L::ReadIndex => tr!("Linearizable by leader check"),
        L::Log => tr!("Linearizable by the log"),
        L::Register => tr!("Linearizable by quorums"),
        L::EPaxos => tr!("Linearizable by EPaxos"),
        L::Sequential => tr!("Sequential"),
    }
}
