//! For each mechanism, its chain from a threat to an authorized action, and the settings for
//! finding a counterexample.

use super::nemesis::{Fault, Nemesis, Trigger};
use super::params::Guard;
use super::seed_search::RunSize;

/// A mechanism's chain of reasoning, and the conditions under which runs fail without it.
pub struct Chain {
    /// The mechanism that this chain describes.
    guard: Guard,
    /// Short labels for the invariant, the threat, the mechanism, the evidence and the action.
    pub labels: [&'static str; 5],
    /// The plural noun for the pieces of evidence.
    pub unit: &'static str,
    /// The fault or hazard, which can occur in any distributed system.
    pub threat: &'static str,
    /// The property that must hold despite the threat.
    pub invariant: &'static str,
    /// The description of the mechanism that maintains the invariant.
    pub mechanism: &'static str,
    /// Settings, as a link query, under which runs without the mechanism soon fail.
    pub stress_query: &'static str,
    /// The faults that are injected into those runs.
    pub nemesis: Nemesis,
    /// Lower bounds on the number of faults and the number of requests in any counterexample,
    /// whatever its message delays.
    pub min_size: RunSize,
}

/// Returns the chain of a mechanism.
pub fn of(guard: Guard) -> &'static Chain {
    CHAINS.iter().find(|chain| chain.guard == guard).expect("every mechanism has a chain")
}

const NO_FAULTS: Nemesis =
    Nemesis { trigger: Trigger::Never, one_in: 1, fault: Fault::CutLink, duration_ms: 0 };

static CHAINS: &[Chain] = &[
    Chain {
        guard: Guard::Majority,
        labels: [
            "Reads see every confirmed write",
            "A partition splits the network",
            "Wait until a majority replies",
            "The replies that have arrived",
            "Confirm a write, or become leader",
        ],
        unit: "replies",
        threat: "A partition leaves running servers on both sides.",
        invariant: "Every read sees the latest acknowledged write.",
        mechanism: "More than half of the servers must agree to each leader and write.",
        stress_query: "jitter=0%&rate=5&len=1s",
        nemesis: Nemesis {
            trigger: Trigger::Lead,
            one_in: 2,
            fault: Fault::Isolate,
            duration_ms: 400,
        },
        min_size: RunSize { faults: 0, requests: 0 },
    },
    Chain {
        guard: Guard::Vote,
        labels: [
            "One leader per election term",
            "A server votes, then crashes",
            "Save each vote to disk first",
            "Saved votes of a majority",
            "Become the leader",
        ],
        unit: "votes",
        threat: "A server votes, crashes and restarts soon afterwards.",
        invariant: "Each term (a numbered election) has at most one leader.",
        mechanism: "A server writes its vote to disk before sending it.",
        stress_query: "lat=40ms&jitter=50%&et=60ms&rate=0.1&len=1s",
        nemesis: Nemesis { trigger: Trigger::Vote, one_in: 1, fault: Fault::Crash, duration_ms: 1 },
        // Only a crash loses a vote.
        min_size: RunSize { faults: 1, requests: 0 },
    },
    Chain {
        guard: Guard::Flush,
        labels: [
            "No confirmed write is lost",
            "The power fails after a write",
            "Save each entry to disk first",
            "Saved copies on a majority",
            "Confirm the write",
        ],
        unit: "copies",
        threat: "Servers crash after acknowledging an entry.",
        invariant: "No acknowledged write is lost, so no read is stale.",
        mechanism: "A server writes an entry to disk before acknowledging it.",
        stress_query: "jitter=0%&rate=3&len=1s",
        nemesis: Nemesis {
            trigger: Trigger::Lead,
            one_in: 2,
            fault: Fault::Outage,
            duration_ms: 30,
        },
        // Only a crash loses an entry.
        min_size: RunSize { faults: 1, requests: 0 },
    },
    Chain {
        guard: Guard::OwnTerm,
        labels: [
            "Leaders have all committed entries",
            "A leader inherits an old entry",
            "Count only copies of a new entry",
            "The new entry on a majority",
            "Commit the old entry",
        ],
        unit: "copies",
        threat: "A new leader finds an old entry on a majority.",
        invariant: "Every new leader has all committed entries.",
        mechanism: "A leader counts replicas only for entries of its own term.",
        stress_query: "jitter=0%&rate=0.1",
        nemesis: Nemesis {
            trigger: Trigger::Lead,
            one_in: 2,
            fault: Fault::Isolate,
            duration_ms: 2000,
        },
        min_size: RunSize { faults: 0, requests: 0 },
    },
    Chain {
        guard: Guard::ReadIndex,
        labels: [
            "Reads see every confirmed write",
            "An old leader still answers",
            "Ask a majority before each read",
            "Replies that back the leader",
            "Answer the read",
        ],
        unit: "replies",
        threat: "A leader has been replaced and does not know it.",
        invariant: "A read returns the latest value.",
        mechanism: "The leader asks a majority to confirm that it still leads.",
        stress_query: "jitter=0%&rate=30&timeout=100ms&tries=1&len=1500ms",
        nemesis: Nemesis {
            trigger: Trigger::Lead,
            one_in: 3,
            fault: Fault::Isolate,
            duration_ms: 800,
        },
        // A write, and a read that misses it.
        min_size: RunSize { faults: 0, requests: 2 },
    },
    Chain {
        guard: Guard::Session,
        labels: [
            "A write takes effect only once",
            "A client retries a write",
            "Keep a record of requests",
            "The record of this request",
            "Apply the write",
        ],
        unit: "records",
        threat: "A response is lost, and the client retries.",
        invariant: "A write takes effect at most once.",
        mechanism: "Servers record each client's last request.",
        stress_query: "jitter=0%&timeout=200ms&rate=30&len=1500ms",
        nemesis: Nemesis {
            trigger: Trigger::Request,
            one_in: 3,
            fault: Fault::CutLink,
            duration_ms: 80,
        },
        // Two writes, and a read that shows their order.
        min_size: RunSize { faults: 0, requests: 3 },
    },
    Chain {
        guard: Guard::StoredSession,
        labels: [
            "A write takes effect only once",
            "A client retries after a crash",
            "Save the record with the data",
            "The record of this request",
            "Apply the write",
        ],
        unit: "records",
        threat: "A server crashes, and the client retries.",
        invariant: "A write takes effect at most once.",
        mechanism: "A request's record and its effect reach the disk together.",
        stress_query: "lat=5ms&jitter=0%&et=80ms&rate=40",
        nemesis: Nemesis {
            trigger: Trigger::Lead,
            one_in: 4,
            fault: Fault::Outage,
            duration_ms: 10,
        },
        // Two writes, a read that shows their order, and a crash that loses the record.
        min_size: RunSize { faults: 1, requests: 3 },
    },
    Chain {
        guard: Guard::Fencing,
        labels: [
            "An expired lease has no effect",
            "A lease holder is paused",
            "The storage checks tokens",
            "The newest lease's token",
            "Serve the request",
        ],
        unit: "checks",
        threat: "A lease holder is paused, or its clock drifts.",
        invariant: "An old lease has no effect, so no read is stale.",
        mechanism: "The storage rejects tokens below the highest it has seen.",
        stress_query: "jitter=0%&rate=20&len=3s",
        nemesis: Nemesis {
            trigger: Trigger::Request,
            one_in: 15,
            fault: Fault::Isolate,
            duration_ms: 1500,
        },
        // A write, and a read that misses it.
        min_size: RunSize { faults: 0, requests: 2 },
    },
    Chain {
        guard: Guard::WriteBack,
        labels: [
            "Reads never go back in time",
            "Reads overlap a slow write",
            "A read stores its value first",
            "The value on a majority",
            "Return the value",
        ],
        unit: "copies",
        threat: "Two reads overlap the same unfinished write.",
        invariant: "No read returns an older value than an earlier read.",
        mechanism: "A read stores its value on a quorum before returning.",
        stress_query: "shape=exp&jitter=100%&rate=60&len=1s",
        nemesis: NO_FAULTS,
        // A write, and a read that overlaps it.
        min_size: RunSize { faults: 0, requests: 2 },
    },
    Chain {
        guard: Guard::Masking,
        labels: [
            "No forged value is ever read",
            "A replica forges a value",
            "Wait for enough to outvote it",
            "Replies, of which two must match",
            "Return the value",
        ],
        unit: "replies",
        threat: "A Byzantine replica reports a forged value.",
        invariant: "No read returns a value that no client wrote.",
        mechanism: "Quorums overlap enough to outvote Byzantine replicas.",
        stress_query: "n=5&len=1s",
        nemesis: NO_FAULTS,
        // A read has to query the Byzantine replica.
        min_size: RunSize { faults: 0, requests: 1 },
    },
    Chain {
        guard: Guard::Pbft,
        labels: [
            "Honest replicas decide the same",
            "The leader sends two values",
            "Wait for over 2/3 of the votes",
            "The votes for one value",
            "Decide the value",
        ],
        unit: "votes",
        threat: "The leader proposes two values and votes for both.",
        invariant: "No two honest replicas decide differently.",
        mechanism: "2f + 1 of 3f + 1 vote, so quorums share an honest replica.",
        stress_query: "n=4&q=2&jitter=100%&len=1s",
        nemesis: NO_FAULTS,
        min_size: RunSize { faults: 0, requests: 0 },
    },
    Chain {
        guard: Guard::Dependencies,
        labels: [
            "Causes appear before effects",
            "Updates arrive out of order",
            "Each update lists its causes",
            "The causes that have arrived",
            "Store the update",
        ],
        unit: "causes",
        threat: "One message overtakes another.",
        invariant: "No client sees an effect without its cause.",
        mechanism: "An update waits for every update that its writer had seen.",
        stress_query: "keys=2&jitter=0%&reads=0%&rate=20&len=1s",
        nemesis: Nemesis {
            trigger: Trigger::Request,
            one_in: 4,
            fault: Fault::CutLink,
            duration_ms: 200,
        },
        // A cause and its effect.
        min_size: RunSize { faults: 0, requests: 2 },
    },
    Chain {
        guard: Guard::CommitWait,
        labels: [
            "The later write wins",
            "Clocks are off by up to 40 ms",
            "Wait out the clock error",
            "The time that has passed",
            "Confirm the write",
        ],
        unit: "waits",
        threat: "Clocks are wrong, here by up to 40 ms.",
        invariant: "Of two successive writes, the later one wins.",
        mechanism: "A write waits until its timestamp has passed on every clock.",
        stress_query: "lat=40ms&rate=30&reads=0%&len=1s",
        nemesis: NO_FAULTS,
        // An earlier write and a later one.
        min_size: RunSize { faults: 0, requests: 2 },
    },
    Chain {
        guard: Guard::Tombstones,
        labels: [
            "Deleted data stays deleted",
            "A replica misses a deletion",
            "Mark deletions with tombstones",
            "The stored value or tombstone",
            "Store an offered value if newer",
        ],
        unit: "records",
        threat: "A replica is partitioned while a value is deleted.",
        invariant: "A deleted value stays deleted.",
        mechanism: "A tombstone records the deletion and its timestamp.",
        stress_query: "jitter=0%&rate=2",
        nemesis: Nemesis {
            trigger: Trigger::Request,
            one_in: 2,
            fault: Fault::Isolate,
            duration_ms: 600,
        },
        // A write, whose value expires.
        min_size: RunSize { faults: 0, requests: 1 },
    },
    Chain {
        guard: Guard::Membership,
        labels: [
            "Reads see every confirmed write",
            "Two leaders each remove a server",
            "Commit an entry before a change",
            "The leader's entry on a majority",
            "Change the membership",
        ],
        unit: "copies",
        threat: "Two leaders change the same configuration.",
        invariant: "Every read sees the latest acknowledged write.",
        mechanism: "A leader commits an entry of its own term before any change.",
        stress_query: "n=4&jitter=0%&rate=0.1",
        nemesis: Nemesis {
            trigger: Trigger::Election,
            one_in: 1,
            fault: Fault::Remove,
            duration_ms: 2000,
        },
        // Two requests for a membership change.
        min_size: RunSize { faults: 0, requests: 2 },
    },
];
