//! Definitions that are specific to individual diagrams of replicated stores.

use super::Definitions;

/// The definitions of diagram 4, PACELC.
pub const PACELC: Definitions = &[
    (
        "class",
        "How the store behaved: PC if most writes failed on the smaller side of the cut, else PA; EC if half of the reads waited for other regions while the network was whole, else EL. (Abadi 2012)",
    ),
    (
        "cost",
        "What this store costs a year by your prices, in million dollars: revenue × share lost with 100 ms more × mean wait / 100 ms, plus requests during all partitions × (share refused × price of a refused request + share answered with an old value × price of a wrong answer).",
    ),
];

/// The definitions of diagram 8, latency against consistency.
pub const LATENCY: Definitions = &[
    (
        "promise",
        "Whether every session got what the level promises: no operation contradicts it. (Terry et al. 1994)",
    ),
    ("read", "Half of your reads took at most this long, in milliseconds."),
    (
        "read-form",
        "How long the round trips between the regions say that your reads take, in milliseconds.",
    ),
    ("read-p99", "99 of 100 of your reads took at most this long, in milliseconds."),
    ("write", "Half of your writes took at most this long, in milliseconds."),
    (
        "write-form",
        "How long the round trips between the regions say that your writes take, in milliseconds.",
    ),
    ("write-p99", "99 of 100 of your writes took at most this long, in milliseconds."),
    (
        "light",
        "How long light in fibre takes from your region to the leader's and back, in milliseconds. Nothing that asks the leader is faster.",
    ),
    ("eventual", "Half of your reads take at most this long if any replica may answer."),
    (
        "monotonic",
        "Half of your reads take at most this long if you never read anything older than before.",
    ),
    ("ryw", "Half of your reads take at most this long if you always read what you wrote."),
    (
        "prefix",
        "Half of your reads take at most this long if you read all writes in their order, up to some moment of the past.",
    ),
    (
        "causal",
        "Half of your reads take at most this long if you never see an effect without its causes.",
    ),
    (
        "snapshot",
        "Half of your reads take at most this long if four operations in a row read one state.",
    ),
    (
        "bounded",
        "Half of your reads take at most this long if they miss no write that is older than the staleness allowed.",
    ),
    (
        "primary",
        "Half of your reads take at most this long if the leader answers, whether it still leads or not.",
    ),
    (
        "lease",
        "Half of your reads take at most this long if the leader answers while nobody else can have been elected.",
    ),
    (
        "index",
        "Half of your reads take at most this long if the leader asks a majority first whether it still leads.",
    ),
    ("log", "Half of your reads take at most this long if they stand in the log as writes do."),
    (
        "abd",
        "Half of your reads take at most this long if a majority of replicas answers, without a leader.",
    ),
    ("majority", "Half of your writes take at most this long if a majority stores them first."),
    (
        "leader",
        "Half of your writes take at most this long if only the leader stores them first. If it is lost, so may they be.",
    ),
    (
        "abd-write",
        "Half of your writes take at most this long if a majority stores them first, without a leader.",
    ),
    (
        "txn-read",
        "Half of your transactions that read two keys, one in each of two shards, take at most this long. They are strictly serializable.",
    ),
    (
        "txn-write",
        "Half of your transactions that write two keys, one in each of two shards, take at most this long. They are strictly serializable.",
    ),
];

/// The definitions of diagram 15, the frontier of designs.
pub const FRONTIER: Definitions = &[
    (
        "frontier",
        "Whether no other design is at least as good by both axes and surely better by one.",
    ),
    (
        "own-read",
        "99 of 100 reads of all users take at most this long with your design, in milliseconds.",
    ),
    (
        "own-write",
        "99 of 100 writes of all users take at most this long with your design, in milliseconds.",
    ),
    (
        "own-stale",
        "The longest that a read missed an acknowledged write with your design, in milliseconds.",
    ),
    (
        "own-lost",
        "The share of requests that fail in the three seconds after the leader's region is lost, in percent.",
    ),
    (
        "own-load",
        "How many messages the busiest replica of your design receives and sends for each request: those that requests cause, without heartbeats. With fewer it serves more requests. It is measured; the load of a quorum system is the busiest replica's share of the requests under the best strategy. (Naor & Wool 1998)",
    ),
    ("own-stored", "The share of your replicas that hold a write before it is acknowledged."),
    (
        "own-asked",
        "The share of your replicas that a read asks, or a new leader before it answers reads. With the share that a write needs it must come to more than all of them, or no read can be sure to meet every write. (Gifford 1979)",
    ),
    (
        "own-honest",
        "The share of your replicas that must be honest. All, where nobody outvotes a liar; more than two thirds in any store. (Martin, Alvisi & Dahlin 2002)",
    ),
    ("tried", "How many designs have been run."),
];

/// The definitions of diagram 5, evidence.
pub const EVIDENCE: Definitions = &[
    ("served", "Reads that a holder answered on its lease, good or expired."),
    (
        "in-time",
        "Whether every lease was still promised to its holder, by true time, when something that it allows took effect. Votes do not expire.",
    ),
    ("one-holder", "Whether at every moment of true time at most one replica relied on a lease."),
    (
        "ascending",
        "Whether the storage never served a lower token after a higher one. It is sure to only if it checks them. (Burrows 2006, sec. 2.4; Kleppmann 2016)",
    ),
    (
        "late",
        "Reads, writes and loads that took effect when the lease that they were done on was over, by true time.",
    ),
    (
        "dead",
        "How long replicas relied on leases that were over, all together, in milliseconds of true time.",
    ),
    ("good", "How long replicas relied on leases that were good, in seconds of true time."),
    (
        "nobody",
        "The longest time from when the last replica stopped relying on a lease until one relied on the next, in milliseconds. After the holder crashes it is what is left of its lease.",
    ),
    ("leases", "Leases granted up to now, each with a token of its own."),
    (
        "renewals",
        "How often the lock service or a majority prolonged a lease, a second of the run.",
    ),
    (
        "fenced",
        "Reads and writes that the storage refused, since it had seen a higher token than theirs.",
    ),
    ("decided", "Writes that were stored. That they were stays true: this evidence never ends."),
    (
        "trusted",
        "The longest time from when a leader crashed or stood still until another replica doubted it, in milliseconds. Until then the last heartbeat was trusted.",
    ),
    (
        "deposed",
        "How long replicas took themselves for the leader after another had been elected, all together, in milliseconds. They could store nothing, since a majority had to answer.",
    ),
    ("terms", "Leaders that a majority has voted for, each in a term of its own."),
    (
        "certified",
        "How often a majority answered that it had stored what the leader had sent: proofs that never end. A new leader begins with an empty entry.",
    ),
    ("read", "The median time from a read's request to its answer, in milliseconds."),
    ("write", "The median time from a write's request to its answer, in milliseconds."),
];

/// The definitions of diagram 13, the cost of evidence.
pub const EVIDENCE_COST: Definitions = &[
    (
        "cost",
        "Messages a year × their price + crashes a year × how long the holder is believed after one × the price of that time.",
    ),
    (
        "best",
        "The lifetime at which your kind of evidence costs least: the square root of what messages cost by what crashes cost, both at a lifetime of a second. That is √(2c/h) where a renewal costs c, dead evidence h a second, and it is trusted for half its life; here that share is measured.",
    ),
    (
        "rate",
        "Messages a second that keep it good, questions and answers, measured until the crash.",
    ),
    (
        "dead",
        "From a crash until the last of the others knows, or of a lease until another replica has it, in milliseconds, measured. The crash is in the middle between two renewals.",
    ),
];

/// The definitions of diagram 6, the composition of guarantees.
pub const GUARANTEES: Definitions = &[
    (
        "ceiling",
        "Whether the run kept the meet of the services' vectors: the weakest promise on each axis. The whole can promise no more, and often less. For availability, services in parallel count as one.",
    ),
    (
        "composed",
        "Whether the run kept what the rules of composition leave: staleness adds, availability multiplies, only linearizability holds across stores by itself, and keys and identity count only if they are passed on.",
    ),
    (
        "own-writes",
        "Whether every read returned a value at least as new as the last that its client had written to that key.",
    ),
    (
        "served",
        "The share of ended requests that got a value or an acknowledgement, through all services.",
    ),
];

/// The definitions of diagram 7, modes of operation.
pub const MODES: Definitions = &[
    (
        "bound",
        "The patience plus the longest delay of a message. After a clean cut no replica is in the wrong mode for longer; delays with a tail have no such bound.",
    ),
    ("stopped", "Calls that an open or half-open circuit breaker refused."),
    ("shed", "Calls refused because the admission limit of calls in flight was reached."),
    ("retried", "Repeated attempts of a request that reached a replica."),
    ("over-budget", "Repeated attempts refused because the retry budget was spent."),
    (
        "contract",
        "Whether clients were told what the mode of their replica promises: by the mode that it was in when it was asked.",
    ),
    (
        "wrong",
        "How long replicas believed in a majority that they could not reach, or did not believe in one that they could, all together.",
    ),
    (
        "longest",
        "The longest time of it. After a cut it is at most the patience and the time of a message.",
    ),
    ("fallen", "How often a replica took itself for a minority."),
];

/// The definitions of diagram 9, guardians.
pub const GUARDIAN: Definitions = &[
    (
        "faults",
        "Cuts and crashes in the smallest violating run that the search found. It shrinks the first 16 until each intervention is needed, and keeps the one with the fewest faults, then requests, then the earliest.",
    ),
    (
        "requests",
        "Requests of clients in that run. None is smaller where the invariant cannot fall with less: a stale read takes a write and a read, and a lost vote takes a crash.",
    ),
    ("agreement", "Whether all honest replicas that decided have decided the same value."),
    (
        "without",
        "The share of short runs without the mechanism, under faults that it is made for, that were not linearizable or in which an invariant fell.",
    ),
    ("with", "The same runs with the mechanism in place."),
    ("leader-append-only", "Whether leaders only added to their logs. (Ongaro 2014, figure 3.2)"),
    (
        "log-matching",
        "Whether logs that have the same entry at one place agree in all before it. (Ongaro 2014, figure 3.2)",
    ),
    (
        "leader-completeness",
        "Whether every leader had all that was committed before its term. (Ongaro 2014, figure 3.2)",
    ),
    (
        "state-machine-safety",
        "Whether no two servers applied different entries at one place. (Ongaro 2014, figure 3.2)",
    ),
    (
        "causes-first",
        "Whether a replica that shows a value always has what its writer had seen. (Ahamad et al. 1995; Lloyd et al. 2011)",
    ),
    (
        "later-wins",
        "Whether a write that begins after another was acknowledged always has the later timestamp. (Corbett et al. 2012, section 4.1.2)",
    ),
    (
        "never-back",
        "Whether no replica goes back to a value that it has replaced or deleted. (Demers et al. 1987, section 2.1)",
    ),
    ("one-value", "Whether copies of one version always hold the same value."),
    (
        "answers-are-stored",
        "Whether what a write was acknowledged for, and what a read returned, is at a write quorum, or something newer is.",
    ),
    ("nothing-forged", "Whether nobody was told a value that nobody wrote."),
];

/// The definitions of diagram 10, quorums.
pub const QUORUMS: Definitions = &[
    ("meet", "Whether every read quorum has a replica in common with every write quorum."),
    (
        "answers-are-stored",
        "Whether a write quorum holds whatever a client was told, or something newer. Write-back is there for this.",
    ),
    ("nothing-forged", "Whether no replica stores or returns a value that nobody wrote."),
    (
        "shared",
        "The replicas that a read quorum and a write quorum have in common, where they have the fewest.",
    ),
    (
        "survives",
        "How many replicas may fail, whichever they are, with a read and a write quorum left.",
    ),
    (
        "load",
        "The share of all operations that the busiest replica takes part in, when quorums are picked as evenly as possible. (Naor & Wool 1998)",
    ),
    (
        "inversions",
        "Reads that returned an older value than another read that had ended before they began.",
    ),
    ("read", "The median time from a read's request to its answer, in milliseconds."),
    (
        "read-form",
        "What the same reads take by the round trips to the nearest read quorum, and to a write quorum if what they found must be stored, when no other operation is under way, in milliseconds.",
    ),
    ("write", "The median time from a write's request to its answer, in milliseconds."),
    (
        "write-form",
        "What the same writes take by the round trips to the nearest read quorum, unless there is a single writer, and to the nearest write quorum, in milliseconds.",
    ),
    (
        "read-load",
        "The share of reads that the busiest replica takes part in, if there are only reads.",
    ),
    (
        "capacity",
        "How many times as many operations all replicas can do together as one of them. (Naor & Wool 1998)",
    ),
    (
        "reads-up",
        "The probability that enough replicas are up for a read, if each is down independently with the probability that is set.",
    ),
    ("writes-up", "The same for a write."),
    (
        "frozen",
        "The share of reads that miss the last write if it stays on the W replicas that acknowledged it: C(N - W, R) / C(N, R). (Bailis 2012)",
    ),
    (
        "missed",
        "The share of reads that miss the last write if they begin when it is acknowledged, in trials over measured delays. (Bailis 2012)",
    ),
    ("visible", "How long after a write 99.9 % of reads see it, in the same trials."),
    (
        "contradicted",
        "The share of 100 short, busy runs of these quorums without write-back that are not linearizable.",
    ),
];
