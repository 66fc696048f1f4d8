//! The name and the explanation of each way of reading or writing, for the rows of bars.

use super::costs::Strategy;
use super::params::{AckPolicy, ConsistencyLevel, Settings};
use crate::kit::parts::text::capitalize;
use scene::number::duration;

/// Returns a strategy's name, its short name, its explanation and its short explanation.
pub fn of(strategy: Strategy, settings: &Settings) -> [String; 4] {
    use ConsistencyLevel as L;
    let bound = format!("At most {} stale", duration(settings.age.as_us()));
    // An empty text is not needed, because the text before it is short enough.
    let [short_name, note, short_note] = match strategy {
        Strategy::Read(level) => match level {
            L::Eventual => ["", "Local read: may be stale", "No guarantee"],
            L::MonotonicReads => ["", "Local read: never goes back in time", "Never goes back"],
            L::ReadYourWrites => {
                ["Read own writes", "Local read: sees its client's writes", "Sees own writes"]
            }
            L::Prefix => ["", "Local read: sees writes in their order", "Sees writes in order"],
            L::Causal => ["", "Local read: no effect before its cause", "Causes come first"],
            L::Sequential => ["", "Local read: one order for all clients", "One order for all"],
            L::Snapshot => ["", "Local read: several reads see one state", "One frozen state"],
            L::Bounded => ["", &bound, ""],
            L::Primary => ["", "Stale if the leader has been replaced", "Leader may be outdated"],
            L::Lease => [
                "Linearizable (lease)",
                "Never stale: the leader answers alone",
                "The leader alone",
            ],
            L::ReadIndex => [
                "Linearizable (check)",
                "Never stale: the leader asks a majority",
                "Leader and majority",
            ],
            L::Log => [
                "Linearizable (log)",
                "Never stale: a majority logs the read",
                "Majority logs the read",
            ],
            L::Register => [
                "Linearizable (quorum)",
                "Never stale: a majority, and no leader",
                "A majority, no leader",
            ],
            L::EPaxos => [
                "Linearizable (EPaxos)",
                "Never stale: a quorum, and no leader",
                "A quorum, no leader",
            ],
        },
        Strategy::Write(AckPolicy::Majority) => ["", "Survives a failover", ""],
        Strategy::Write(AckPolicy::Leader) => ["", "Can be lost in a failover", ""],
        Strategy::WriteRegister => ["Quorum write", "Two round trips", ""],
        Strategy::WriteEPaxos => ["", "One round trip", ""],
        Strategy::Transaction { writes: false } => ["Read transaction", "Reads two keys", ""],
        Strategy::Transaction { writes: true } => ["Write transaction", "Writes two keys", ""],
    };
    [capitalize(strategy.label()), short_name.to_owned(), note.to_owned(), short_note.to_owned()]
}
