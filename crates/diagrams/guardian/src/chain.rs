//! For each mechanism, its chain from a threat to an authorized action, and the settings for
//! finding a counterexample.

use super::nemesis::{Fault, Nemesis, Trigger};
use super::params::Guard;
use super::seed_search::RunSize;
use i18n::tr;

/// A mechanism's chain of reasoning, and the conditions under which runs fail without it. Its
/// texts are the keys of messages.
pub struct Chain {
    /// The mechanism that this chain describes.
    guard: Guard,
    /// Short labels for the invariant, the threat, the mechanism, the evidence and the action.
    pub labels: [&'static str; 5],
    /// The kind of the pieces of evidence.
    pub unit: Unit,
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

impl Chain {
    /// Returns the label and the description of the mechanism.
    pub fn mechanism_wording(&self) -> [&'static str; 2] {
        [self.labels[super::cards::MECHANISM], self.mechanism]
    }
}

/// The kind of the pieces of evidence that a server counts.
#[derive(Clone, Copy)]
pub enum Unit {
    /// Servers that back an action, which may include the acting server itself.
    Servers,
    /// Votes for a candidate or a value.
    Votes,
    /// Copies of an entry or a value.
    Copies,
    /// The updates that an update depends on.
    Causes,
    /// One record, check or wait, which has a remark of its own.
    Single,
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
            tr!(const "No read misses a confirmed write"),
            tr!(const "A partition splits the network"),
            tr!(const "Wait for a majority"),
            tr!(const "The servers that have agreed"),
            tr!(const "Confirm a write, or become leader"),
        ],
        unit: Unit::Servers,
        threat: tr!(const "A partition leaves running servers on both sides."),
        invariant: tr!(const "Every read sees the latest acknowledged write."),
        mechanism: tr!(const "More than half of the servers must agree to each leader and write."),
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
            tr!(const "One leader per election term"),
            tr!(const "A server votes, then crashes"),
            tr!(const "Save each vote to disk first"),
            tr!(const "Saved votes of a majority"),
            tr!(const "Become the leader"),
        ],
        unit: Unit::Votes,
        threat: tr!(const "A server votes, crashes and restarts soon afterwards."),
        invariant: tr!(const "Each term (a numbered election) has at most one leader."),
        mechanism: tr!(const "A server writes its vote to disk before sending it."),
        stress_query: "lat=40ms&jitter=50%&et=60ms&rate=0.1&len=1s",
        nemesis: Nemesis { trigger: Trigger::Vote, one_in: 1, fault: Fault::Crash, duration_ms: 1 },
        // Only a crash loses a vote.
        min_size: RunSize { faults: 1, requests: 0 },
    },
    Chain {
        guard: Guard::Flush,
        labels: [
            tr!(const "No confirmed write is lost"),
            tr!(const "The power fails after a write"),
            tr!(const "Save each entry to disk first"),
            tr!(const "Saved copies on a majority"),
            tr!(const "Confirm the write"),
        ],
        unit: Unit::Copies,
        threat: tr!(const "Servers crash after acknowledging an entry."),
        invariant: tr!(const "No acknowledged write is lost, and no read is stale."),
        mechanism: tr!(const "A server writes an entry to disk before acknowledging it."),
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
            tr!(const "Leaders have all committed entries"),
            tr!(const "A leader inherits an old entry"),
            tr!(const "Count only copies of a new entry"),
            tr!(const "The new entry on a majority"),
            tr!(const "Commit the old entry"),
        ],
        unit: Unit::Copies,
        threat: tr!(const "A new leader finds an old entry on a majority."),
        invariant: tr!(const "Every new leader has all committed entries."),
        mechanism: tr!(const "A leader counts replicas only for entries of its own term."),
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
            tr!(const "Reads see every confirmed write"),
            tr!(const "An old leader still answers"),
            tr!(const "Ask a majority before each read"),
            tr!(const "Replies that back the leader"),
            tr!(const "Answer the read"),
        ],
        unit: Unit::Servers,
        threat: tr!(const "A leader has been replaced and does not know it."),
        invariant: tr!(const "A read returns the latest value."),
        mechanism: tr!(const "The leader asks a majority to confirm that it still leads."),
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
            tr!(const "A write takes effect only once"),
            tr!(const "A client retries a write"),
            tr!(const "Keep a record of requests"),
            tr!(const "The record of this request"),
            tr!(const "Apply the write"),
        ],
        unit: Unit::Single,
        threat: tr!(const "A response is lost, and the client retries."),
        invariant: tr!(const "A write takes effect at most once."),
        mechanism: tr!(const "Servers record each client's last request."),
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
            tr!(const "A write takes effect only once"),
            tr!(const "A client retries after a crash"),
            tr!(const "Save the record with the data"),
            tr!(const "The record of this request"),
            tr!(const "Apply the write"),
        ],
        unit: Unit::Single,
        threat: tr!(const "A server crashes, and the client retries."),
        invariant: tr!(const "A write takes effect at most once."),
        mechanism: tr!(const "A request's record and its effect reach the disk together."),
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
            tr!(const "A superseded lease has no effect"),
            tr!(const "A lease holder is paused"),
            tr!(const "The storage checks tokens"),
            tr!(const "The newest lease's token"),
            tr!(const "Serve the request"),
        ],
        unit: Unit::Single,
        threat: tr!(const "A lease holder is paused, or its clock drifts."),
        invariant: tr!(const "An old lease has no effect once the storage has seen a newer one."),
        mechanism: tr!(const "The storage rejects tokens below the highest it has seen."),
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
            tr!(const "Reads never go back in time"),
            tr!(const "Reads overlap a slow write"),
            tr!(const "A read stores its value first"),
            tr!(const "The value on a majority"),
            tr!(const "Return the value"),
        ],
        unit: Unit::Copies,
        threat: tr!(const "Two reads overlap the same unfinished write."),
        invariant: tr!(const "No read returns an older value than an earlier read."),
        mechanism: tr!(const "A read stores its value on a quorum before returning."),
        stress_query: "shape=exp&jitter=100%&rate=60&len=1s",
        nemesis: NO_FAULTS,
        // A write, and a read that overlaps it.
        min_size: RunSize { faults: 0, requests: 2 },
    },
    Chain {
        guard: Guard::Masking,
        labels: [
            tr!(const "No forged value is ever read"),
            tr!(const "A replica forges a value"),
            tr!(const "Wait for enough to outvote it"),
            tr!(const "Replies, of which two must match"),
            tr!(const "Return the value"),
        ],
        unit: Unit::Servers,
        threat: tr!(const "A Byzantine replica reports a forged value."),
        invariant: tr!(const "No read returns a value that no client wrote."),
        mechanism: tr!(const "Quorums overlap enough to outvote Byzantine replicas."),
        stress_query: "n=5&len=1s&adaptive=off",
        nemesis: NO_FAULTS,
        // A read has to query the Byzantine replica.
        min_size: RunSize { faults: 0, requests: 1 },
    },
    Chain {
        guard: Guard::Pbft,
        labels: [
            tr!(const "Honest replicas decide the same"),
            tr!(const "A leader may send two values"),
            tr!(const "Wait for over 2/3 of the votes"),
            tr!(const "The votes for one value"),
            tr!(const "Decide the value"),
        ],
        unit: Unit::Votes,
        threat: tr!(const "The leader proposes two values and votes for both."),
        invariant: tr!(const "No two honest replicas decide differently."),
        mechanism: tr!(const "A decision needs the votes of 2f + 1 of 3f + 1 replicas."),
        stress_query: "n=4&q=2&jitter=100%&len=1s",
        nemesis: NO_FAULTS,
        min_size: RunSize { faults: 0, requests: 0 },
    },
    Chain {
        guard: Guard::Dependencies,
        labels: [
            tr!(const "Causes appear before effects"),
            tr!(const "Updates arrive out of order"),
            tr!(const "Each update lists its causes"),
            tr!(const "The causes that have arrived"),
            tr!(const "Store the update"),
        ],
        unit: Unit::Causes,
        threat: tr!(const "One message overtakes another."),
        invariant: tr!(const "No client sees an effect without its cause."),
        mechanism: tr!(const "An update waits for every update that its writer had seen."),
        stress_query: "keys=2&jitter=0%&reads=0%&rate=20&len=1s&joint=off",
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
            tr!(const "The later write wins"),
            tr!(const "Clocks are off by up to 40 ms"),
            tr!(const "Wait out the clock error"),
            tr!(const "The time that has passed"),
            tr!(const "Confirm the write"),
        ],
        unit: Unit::Single,
        threat: tr!(const "Clocks are wrong, here by up to 40 ms."),
        invariant: tr!(const "Of two successive writes, the later one wins."),
        mechanism: tr!(const "A write waits until its timestamp is certainly in the past."),
        stress_query: "lat=40ms&rate=30&reads=0%&len=1s&joint=off",
        nemesis: NO_FAULTS,
        // An earlier write and a later one.
        min_size: RunSize { faults: 0, requests: 2 },
    },
    Chain {
        guard: Guard::Tombstones,
        labels: [
            tr!(const "Deleted data stays deleted"),
            tr!(const "A replica misses a deletion"),
            tr!(const "Mark deletions with tombstones"),
            tr!(const "The stored value or tombstone"),
            tr!(const "Store an offered value if newer"),
        ],
        unit: Unit::Single,
        threat: tr!(const "A replica is partitioned while a value is deleted."),
        invariant: tr!(const "A deleted value stays deleted."),
        mechanism: tr!(const "A tombstone records the deletion and its timestamp."),
        stress_query: "jitter=0%&rate=2&joint=off",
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
            tr!(const "Reads see every confirmed write"),
            tr!(const "Two leaders each remove a server"),
            tr!(const "Commit an entry before a change"),
            tr!(const "The leader's entry on a majority"),
            tr!(const "Change the membership"),
        ],
        unit: Unit::Copies,
        threat: tr!(const "Two leaders change the same configuration."),
        invariant: tr!(const "Every read sees the latest acknowledged write."),
        mechanism: tr!(const "A leader commits an entry of its own term before any change."),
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
    Chain {
        guard: Guard::UpToDate,
        labels: [
            tr!(const "Leaders have all committed entries"),
            tr!(const "A candidate has missed an entry"),
            tr!(const "Compare logs before each vote"),
            tr!(const "Votes from logs that are not ahead"),
            tr!(const "Become the leader"),
        ],
        unit: Unit::Votes,
        threat: tr!(const "A server misses an entry, and then starts an election."),
        invariant: tr!(const "Every new leader has all committed entries."),
        mechanism: tr!(const "A server refuses a candidate whose log is behind its own."),
        stress_query: "jitter=0%&rate=2&len=2s",
        nemesis: Nemesis {
            trigger: Trigger::Request,
            one_in: 2,
            fault: Fault::Isolate,
            duration_ms: 400,
        },
        min_size: RunSize { faults: 0, requests: 0 },
    },
];
