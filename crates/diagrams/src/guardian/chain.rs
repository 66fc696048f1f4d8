//! For each mechanism, the chain of reasoning from a threat to the action that the mechanism
//! allows, and the settings for finding a counterexample.

use super::nemesis::{Fault, Nemesis, Trigger};
use super::params::Guard;

/// A mechanism's chain of reasoning, and the conditions under which runs fail without it.
pub struct Chain {
    /// The mechanism that this chain describes.
    of: Guard,
    /// The fault or hazard, which can occur in any distributed system.
    pub threat: &'static str,
    /// The property that must hold despite the threat.
    pub invariant: &'static str,
    /// The description of the mechanism that maintains the invariant.
    pub mechanism: &'static str,
    /// The knowledge that the mechanism gives a process.
    pub evidence: &'static str,
    /// The action that this knowledge allows.
    pub action: &'static str,
    /// Settings, as a link query, under which runs without the mechanism soon fail.
    pub harsh: &'static str,
    /// The faults that are injected into those runs.
    pub nemesis: Nemesis,
    /// Lower bounds on the number of faults and the number of requests in any counterexample,
    /// whatever its message delays.
    pub least: super::seed_search::RunSize,
}

/// The chain of a mechanism.
pub fn of(guard: Guard) -> &'static Chain {
    CHAINS.iter().find(|chain| chain.of == guard).expect("every mechanism has one")
}

const NO_FAULTS: Nemesis = Nemesis(Trigger::Never, 1, Fault::Cut, 0);

static CHAINS: &[Chain] = &[
    Chain {
        of: Guard::Majority,
        threat: "The network is cut: servers are up on both sides.",
        invariant: "One leader per term, and every read sees all committed writes.",
        mechanism: "More than half must agree. Two majorities share a server.",
        evidence: "Votes, or acknowledgements, of a majority in one term.",
        action: "Lead. Tell a client that its write is done.",
        harsh: "jitter=0%&rate=5&len=1s",
        nemesis: Nemesis(Trigger::Lead, 2, Fault::Isolate, 400),
        least: (0, 0),
    },
    Chain {
        of: Guard::Vote,
        threat: "A server crashes after it gave its vote, and is soon back.",
        invariant: "One leader a term.",
        mechanism: "The vote is on disk before it is given.",
        evidence: "Votes of a majority in one term, each given once.",
        action: "Lead.",
        harsh: "lat=40ms&jitter=50%&et=60ms&rate=0.1&len=1s",
        nemesis: Nemesis(Trigger::Vote, 1, Fault::Crash, 1),
        // Only a crash loses a vote.
        least: (1, 0),
    },
    Chain {
        of: Guard::Flush,
        threat: "Servers crash after they acknowledged an entry.",
        invariant: "No acknowledged write is lost.",
        mechanism: "The entry is on disk before it is acknowledged.",
        evidence: "Acknowledgements of a majority that has it on disk.",
        action: "Tell the client that its write is done.",
        harsh: "jitter=0%&rate=3&len=1s",
        nemesis: Nemesis(Trigger::Lead, 2, Fault::Outage, 30),
        // Only a crash loses an entry.
        least: (1, 0),
    },
    Chain {
        of: Guard::OwnTerm,
        threat: "A new leader finds an old entry on a majority.",
        invariant: "What is committed is never replaced.",
        mechanism: "Copies count only for entries of the leader's own term.",
        evidence: "An entry of this term on a majority.",
        action: "Commit it, and all entries before it.",
        harsh: "jitter=0%&rate=0.1",
        nemesis: Nemesis(Trigger::Lead, 2, Fault::Isolate, 2000),
        least: (0, 0),
    },
    Chain {
        of: Guard::ReadIndex,
        threat: "A leader was replaced, and has not heard of it.",
        invariant: "A read returns the newest value.",
        mechanism: "The leader asks a majority whether it still leads.",
        evidence: "Answers of a majority, given after the read began.",
        action: "Answer the read from memory.",
        harsh: "jitter=0%&rate=30&timeout=100ms&tries=1&len=1500ms",
        nemesis: Nemesis(Trigger::Lead, 3, Fault::Isolate, 800),
        // A write, and a read that misses it.
        least: (0, 2),
    },
    Chain {
        of: Guard::Session,
        threat: "An answer is lost, and the client asks again.",
        invariant: "A write happens once.",
        mechanism: "Servers remember the last request of each client.",
        evidence: "The request's number is a new one.",
        action: "Carry it out.",
        harsh: "jitter=0%&timeout=200ms&rate=30&len=1500ms",
        nemesis: Nemesis(Trigger::Request, 3, Fault::Cut, 80),
        // Two writes, and a read that shows their order.
        least: (0, 3),
    },
    Chain {
        of: Guard::StoredSession,
        threat: "A server crashes, and the client asks again.",
        invariant: "A write happens once.",
        mechanism: "The record of a request reaches the disk with its effect.",
        evidence: "The request's number is a new one.",
        action: "Carry it out.",
        harsh: "lat=5ms&jitter=0%&et=80ms&rate=40",
        nemesis: Nemesis(Trigger::Lead, 4, Fault::Outage, 10),
        // The same, and a crash that loses the record.
        least: (1, 3),
    },
    Chain {
        of: Guard::Fencing,
        threat: "A holder stands still, or its clock does not keep time.",
        invariant: "Nobody acts on a lease that is over.",
        mechanism: "The storage takes no token below the highest it has seen.",
        evidence: "The token of the newest lease.",
        action: "Write, or answer a read.",
        harsh: "jitter=0%&rate=20&len=3s",
        nemesis: Nemesis(Trigger::Request, 15, Fault::Isolate, 1500),
        // A write, and a read that misses it.
        least: (0, 2),
    },
    Chain {
        of: Guard::WriteBack,
        threat: "Two reads meet the same write half-way.",
        invariant: "No read returns an older value than a read before it.",
        mechanism: "A read stores what it found at a quorum before it answers.",
        evidence: "A quorum has that value.",
        action: "Answer the read.",
        harsh: "shape=exp&jitter=100%&rate=60&len=1s",
        nemesis: NO_FAULTS,
        // A write, and a read that meets it.
        least: (0, 2),
    },
    Chain {
        of: Guard::Masking,
        threat: "A replica lies.",
        invariant: "Nobody is told a value that nobody wrote.",
        mechanism: "Quorums share so many replicas that liars are outvoted.",
        evidence: "The same copy from more replicas than can lie.",
        action: "Answer the read.",
        harsh: "n=5&len=1s",
        nemesis: NO_FAULTS,
        // The liar has to be asked.
        least: (0, 1),
    },
    Chain {
        of: Guard::Pbft,
        threat: "The leader proposes two values, and votes for both.",
        invariant: "No two honest replicas decide differently.",
        mechanism: "2f + 1 of 3f + 1 vote. Two quorums share an honest replica.",
        evidence: "Prepares and commits of a quorum in one view.",
        action: "Decide.",
        harsh: "n=4&q=2&jitter=100%&len=1s",
        nemesis: NO_FAULTS,
        least: (0, 0),
    },
    Chain {
        of: Guard::Dependencies,
        threat: "One message overtakes another.",
        invariant: "Nobody sees an effect without its cause.",
        mechanism: "An update waits for all that its writer had seen.",
        evidence: "Everything that it was written after is here.",
        action: "Show the update.",
        harsh: "keys=2&jitter=0%&reads=0%&rate=20&len=1s",
        nemesis: Nemesis(Trigger::Request, 4, Fault::Cut, 200),
        // A cause and its effect.
        least: (0, 2),
    },
    Chain {
        of: Guard::CommitWait,
        threat: "Clocks differ, here by up to 40 ms.",
        invariant: "Of two writes the later one wins.",
        mechanism: "A write waits until its timestamp has passed by every clock.",
        evidence: "The clock, and by how much it may be wrong.",
        action: "Tell the client that its write is done.",
        harsh: "lat=40ms&rate=30&reads=0%&len=1s",
        nemesis: NO_FAULTS,
        // An earlier write and a later one.
        least: (0, 2),
    },
    Chain {
        of: Guard::Tombstones,
        threat: "A replica is cut off while something is deleted.",
        invariant: "What is deleted stays deleted.",
        mechanism: "The deletion is kept, with its timestamp.",
        evidence: "A deletion that is later than the copy.",
        action: "Turn the old copy away.",
        harsh: "jitter=0%&rate=2",
        nemesis: Nemesis(Trigger::Request, 2, Fault::Isolate, 600),
        // A write, whose value expires.
        least: (0, 1),
    },
];
