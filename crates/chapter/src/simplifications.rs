//! The simplifications that each diagram makes, compared with the papers that it is based on.

/// Returns the simplifications of the diagram with this id, each with its source where it has one.
#[must_use]
pub fn of(id: &str) -> &'static [&'static str] {
    match id {
        "flp-triangle" => FLP_TRIANGLE,
        "bivalence" => BIVALENCE,
        "cap" => CAP,
        "pacelc" => PACELC,
        "evidence" => EVIDENCE,
        "latency" => LATENCY,
        "hol" => HOL,
        "partitions" => PARTITIONS,
        "frontier" => FRONTIER,
        "evidence-cost" => EVIDENCE_COST,
        "guarantees" => GUARANTEES,
        "guardian" => GUARDIAN,
        "layers" => LAYERS,
        "modes" => MODES,
        "quorums" => QUORUMS,
        _ => &[],
    }
}

/// Diagram 1, the FLP triangle.
const FLP_TRIANGLE: &[&str] = &[
    "The theorem is about every protocol; the picture runs one at a time. The undecided run is one of Ben-Or's protocol whose coin always says 0. (Fischer, Lynch & Paterson 1985, theorem 1)",
    "The adversary makes a message late by half a latency. The model allows any finite time; more would change nothing here.",
    "A process that decided in round r of Ben-Or's protocol takes part in round r + 1 and then stops; the paper lets it go on. (Ben-Or 1983, protocol A)",
    "Crashes are final but for Paxos, whose processes come back with what they had written. (Lamport 1998)",
    "A step of a process takes no time, and its messages leave together. Where rounds are always on time, a process may crash after it has sent some of a round's messages. (Lynch 1996, sec. 6.2)",
    "Where several demands are dropped, one protocol runs that needs only one of them.",
    "A coin, and a bound on time after a while, also need a majority of processes that do not crash; three processes with one crash have it. (Ben-Or 1983; Dwork, Lynch & Stockmeyer 1988)",
];

/// Diagram 2, the undecided run.
const BIVALENCE: &[&str] = &[
    "The theorem is about every protocol; here one runs at a time, with three processes. (Fischer, Lynch & Paterson 1985, theorem 1)",
    "Who crashes does so before its first step. The theorem allows one crash at any moment.",
    "A message for a round that its receiver has left is delivered at once and ignored, so it is not shown.",
    "A process that decided in round r of Ben-Or's protocol takes part in round r + 1 and then stops; the paper lets it go on. (Ben-Or 1983, protocol A)",
    "Of schedules with a failure detector, those are searched in which no process gets more than a round ahead. (Chandra & Toueg 1996, sec. 6.2)",
];

/// Diagram 3, CAP.
const CAP: &[&str] = &[
    "A client talks to one replica, its home. In Dynamo it may ask any, and returns the context of what it read with its next write; here a write replaces what its coordinator has seen. (DeCandia 2007, sec. 4.4)",
    "Last writer wins by Lamport timestamps, not by wall clocks as in Cassandra: clock skew is not modelled.",
    "A hint is kept by the replica that coordinates the write, and delivered when the other answers again. (DeCandia 2007, sec. 4.6)",
    "Every server may coordinate a request, and the ring has one position per server, without virtual nodes.",
    "Under Raft a replica that is not the leader forwards a request or refuses it; membership does not change. (Ongaro 2014, secs. 4, 6.2)",
    "A step of a process is atomic, takes no time, and is on disk before its messages leave.",
    "A read that returns several conflicting values is judged by the one that was written last.",
    "A finite patience stands for availability's 'eventually': a client gives up after its attempts.",
];

/// Diagram 11, head-of-line blocking.
const HOL: &[&str] = &[
    "At a constant rate nobody controls congestion: a packet leaves every turn, and a lost one is sent again after a fixed time, once.",
    "With congestion control, both use NewReno or CUBIC. TCP has selective acknowledgements and the timer of RFC 6298, at least 1 s; it lacks RACK-TLP, which finds a lost last packet sooner. (RFC 8985)",
    "Neither paces its packets, reduces its rate proportionally during recovery, or delays acknowledgements. (RFC 9002, sec. 7.7; RFC 6937)",
    "Losses meet the same packet numbers of both transports. On a real path each would meet its own.",
    "Header compression is shown at its worst: each stream's headers refer to entries that travelled with the headers before. An encoder may avoid that. (RFC 9204, sec. 2.1.2)",
];

/// Diagram 12, kinds of partition.
const PARTITIONS: &[&str] = &[
    "All clocks run at the same rate. A real detector also mistakes a clock that drifts, or a pause for garbage collection.",
    "The phi detectors remember the last 100 gaps between heartbeats; Akka and Cassandra remember 1000.",
    "A process that SWIM declared failed may still object and is then trusted again; in the paper it has to join anew. (Das, Gupta & Motivala 2002, sec. 4.2)",
    "A heartbeat that is lost is not sent again, as over UDP.",
    "The back-off detector is eventually perfect only where messages arrive on time in the end; where losses go on for ever it is not. (Chandra & Toueg 1996, sec. 9)",
];

/// Diagram 4, PACELC.
const PACELC: &[&str] = &[
    "A set-up has the mechanism of the products that it names, not their code: quorums, leaders and what is acknowledged when.",
    "A message takes half of the round trip that was measured from where it is sent; routes of the two directions may differ. The round trips are medians (P50) between Azure regions over the 30 days to 9 April 2024, as Microsoft publishes them (azure-docs, CC BY 4.0). Places are cities, not data centres.",
    "Servers take no time to compute and disks no time to write: what is measured is waiting for messages. Spanner's paper has 5 to 10 ms for these. (Corbett et al. 2012, table 3)",
    "The leaf is decided by a run: refusing means that most writes on the smaller side fail, waiting means that half of the reads take longer than a client's way to its own replica and back, twice.",
    "Prices, loads and numbers of partitions are illustrations. Put in your own.",
];

/// Diagram 5, evidence.
const EVIDENCE: &[&str] = &[
    "The lock service is one process, and so is the storage. Chubby's lock service is five replicas that agree by Paxos. (Burrows 2006, sec. 2.2)",
    "A holder counts its lease in beats of a timer, so that a pause stops the count. One that looks at a clock before each act can still be paused between the look and the act: it does one thing too late, and not several.",
    "There is one lock, so a holder's session is its lease, and each request for more time is its keep-alive. A lease is revoked by asking its holder to give it back. (Burrows 2006, sec. 2.8; Gray & Cheriton 1989)",
    "A paused process handles what has waited in order of arrival. So a Raft leader hears of its successor before any later read, unless it is cut off as well; a real one may serve its sockets in any order.",
    "A new holder loads all that is stored before it serves anybody. Clients ask for single reads and writes, for which the storage would do without a lock; locks are for what takes several steps. (Kleppmann 2016)",
    "Without tokens a write that is under way when the lease ends comes too late even if all clocks are right and nobody is paused.",
    "All replicas' clocks are wrong by the same rate, and the lock service's by as much the other way: the worst that the bound allows.",
];

/// Diagram 8, latency against consistency.
const LATENCY: &[&str] = &[
    "A message takes half of the round trip that was measured from where it is sent; routes of the two directions may differ. The round trips are medians (P50) between Azure regions over the 30 days to 9 April 2024, as Microsoft publishes them (azure-docs, CC BY 4.0). Places are cities, not data centres.",
    "Servers take no time to compute and disks no time to write: what is measured is waiting for messages. Spanner's paper has 5 to 10 ms for these. (Corbett et al. 2012, table 3)",
    "One log orders all writes. So monotonic reads and a consistent prefix cost the same here; in stores without such a log they need not.",
    "The leader stands for election as soon as the run begins. Elections afterwards are Raft's. (Ongaro 2014, sec. 3.4)",
    "Clocks run at the right pace. A lease is safe as long as they drift less than assumed. (Ongaro 2014, sec. 6.4.1)",
    "Transactions read or write two keys, one in each of two shards, both led from the leader's region. They wait for the round trip that a leader without a lease owes to any read; Spanner's leaders hold leases. (Corbett et al. 2012, sec. 4)",
];

/// Diagram 15, the frontier of designs.
const FRONTIER: &[&str] = &[
    "Designs have three replicas, anywhere, or five: two near the leader and two near each other elsewhere. There is one in a region. Yours may have two to seven.",
    "What is like a product has its quorums and number of replicas, in your regions. Spanner's wait for its clocks before a commit, of some milliseconds, and CockroachDB's reads from followers, which may be seconds old, are left out. (Corbett et al. 2012, sec. 4.2.1)",
    "Small write quorums have their price when a second region is lost: then nobody can be elected. One region is lost here. (Howard, Malkhi & Spiegelman 2016)",
    "A message takes half of the round trip that was measured from where it is sent; routes of the two directions may differ. The round trips are medians (P50) between Azure regions over the 30 days to 9 April 2024, as Microsoft publishes them (azure-docs, CC BY 4.0). Places are cities, not data centres.",
    "Servers take no time to compute and disks no time to write: what is measured is waiting for messages. Spanner's paper has 5 to 10 ms for these. (Corbett et al. 2012, table 3)",
    "Each design is measured in a few runs of some seconds. One beats another only if the difference is larger than the uncertainty of both (95 % confidence intervals).",
    "The region that is lost is the leader's, or the first where nobody leads.",
];

/// Diagram 13, what evidence costs.
const EVIDENCE_COST: &[&str] = &[
    "All kinds are renewed, sent or asked for three times in their lifetime. Systems do it two to seven times.",
    "The result of a quorum read is reused for its lifetime, and a certificate is one that its subject is alive. A read before every use is never stale, and the certificate of a decision never expires.",
    "The run that is shown is always of a lease, whichever evidence is yours.",
    "Heartbeats say that a process was up, a lease that nobody else may act. One does not do for the other.",
    "A message costs the same whatever is in it. A certificate is signed as well, and sent with every connection.",
    "Prices and numbers of crashes are illustrations. Put in your own.",
    "The lock service is one process. With five that agree, each renewal takes some eight messages more.",
];

/// Diagram 14, the layers.
const LAYERS: &[&str] = &[
    "Eight assumptions are switched on or off. The theorems say more exactly how many may crash or lie, and when messages must be on time.",
    "\"Asynchrony\" switched off stands for messages that are on time one day, and for rounds also for messages that always are.",
    "A place that does not apply says nothing of others: another theorem may forbid the same thing.",
    "Protocols among liars decide once, on 0 or 1. Only PBFT can also order several requests, with a checkpoint after every second where its paper has a hundred.",
    "Crashes in rounds come as late and as unfavourably as they can: whoever alone knows the least value tells one other, and is gone.",
    "Chains differ only in their length, in who found how many blocks, and in what the first block says. Their transactions, rewards and changing difficulty are left out.",
    "Signatures cannot be forged here, and take no time. Liars follow the protocol but for what they say.",
    "A late liar is an honest process behind slow links: no receiver can tell the two apart.",
    "Of a large run the picture shows a sample of the messages in flight and of the last 6,000 that arrived. The readout counts all.",
];

/// Diagram 6, guarantees composed.
const GUARANTEES: &[&str] = &[
    "Every replica runs every service, and calls between services take no time. Each store has its own Raft log; the cluster view shows the leader and value of the first.",
    "Transactions only read: the reads among a client's first and second operation are one, those among the third and fourth the next. Each write is a transaction by itself.",
    "The sequential and the causal store run the same protocol, and are held to different promises. The axes list only the levels that a service here offers.",
    "A run can refute a guarantee but not prove it. Cycles are searched within 64 operations of each read.",
    "Staleness is the time from a write's acknowledgement to a read that missed it. A bound is granted the duration of the slowest request, for values under way.",
    "Services fail independently for each request. Computed availability is that of requests which no cache answers; it is judged only in runs without partitions, crashes, pauses and message loss.",
    "An identity is a mark on a call. Nothing is signed, and a store records a missing identity but still executes the call.",
];

/// Diagram 7, modes of operation.
const MODES: &[&str] = &[
    "A replica counts whom it hears. That those hear it as well, or each other, it cannot know: under a one-way cut it may be wrong for as long as that lasts.",
    "Whether a side has a majority is one question. Where no side has one, all refuse, or all answer; no replica can tell that from being alone.",
    "A store that refuses does so until its replicas have heard a majority for the time of the hysteresis. Raft by itself takes up writes as soon as there is a leader.",
    "Services in front of a replica run on its machine, and calls between them take no time. A call counts as failed when it is refused, or when its client asks again.",
    "Of Hystrix and resilience4j only the circuit breaker is run, without their timeouts and thread pools. It becomes half-open by a timer; theirs do at the next call.",
    "Admission limit and retry budget are kept in front of each replica, as a proxy does. Replicas do not slow down under load.",
];

/// Diagram 9, guardians.
const GUARDIAN: &[&str] = &[
    "Raft without majorities is content with one server less than a majority, to elect and to commit.",
    "Without entries on disk, a server that crashes keeps what it had applied, and forgets what it had only acknowledged. Disks write without being told to as well, some seconds later.",
    "Raft's messages carry one entry each, so that an old one can be on a majority before the new leader's first.",
    "Where a lease is at stake, the clocks of its holders are 20 % too slow and that of the lock service is 20 % too fast; holders allow for 1 %. A token needs no clock.",
    "One replica lies, the last one. (Malkhi & Reiter 1998)",
    "Without atomic deduplication a snapshot reaches the disk without its sessions. Servers take one every other entry there.",
    "PBFT makes one decision, without clients. Its liars, the first leader among them, propose two values and vote for both. (Castro & Liskov 1999)",
    "The step that a mechanism would have stopped is found by switching the mechanism on in mid-run: just before that step the run stays correct, just after it does not. Only the first 32,768 events are tried.",
    "That thousands of runs with a mechanism go right proves nothing by itself. That it always does is proved in the papers, and searched exhaustively for small systems under \"Explore every schedule\" elsewhere.",
];

/// Diagram 10, quorums.
const QUORUMS: &[&str] = &[
    "A client talks to one replica, which asks the others for it. In the paper processes read and write for themselves. (Attiya, Bar-Noy & Dolev 1995)",
    "A read asks all replicas and waits for a quorum of them. Load is computed as if it asked one quorum, picked by the best strategy. (Naor & Wool 1998)",
    "Replicas fail independently of each other, each with the same probability. What shares a rack or a bug does not.",
    "Liars all tell the same lie, and lie about nothing but their copy. (Malkhi & Reiter 1998)",
    "Round trips between regions are medians (P50) between Azure regions over the 30 days to 9 April 2024, as Microsoft publishes them (azure-docs, CC BY 4.0).",
    "The curve of fresh reads knows one write, no failures and no read repair, and delays that were measured in 2010 to 2012. (Bailis et al. 2012)",
];
