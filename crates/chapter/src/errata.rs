//! Common misconceptions and their corrections, for each diagram and for the reference tables.

use crate::Erratum;

/// All errata by diagram id. The errata of the reference tables come last.
pub(crate) const ALL: &[(&str, &[Erratum])] = &[
    ("flp-triangle", FLP_TRIANGLE),
    ("bivalence", BIVALENCE),
    ("cap", CAP),
    ("pacelc", PACELC),
    ("evidence", EVIDENCE),
    ("latency", LATENCY),
    ("evidence-cost", EVIDENCE_COST),
    ("guarantees", GUARANTEES),
    ("guardian", GUARDIAN),
    ("layers", LAYERS),
    ("modes", MODES),
    ("quorums", QUORUMS),
    ("hol", HOL),
    ("partitions", PARTITIONS),
    ("frontier", FRONTIER),
    ("", TABLES),
];

/// Returns the errata of the diagram with this id.
#[must_use]
pub fn of(id: &str) -> &'static [Erratum] {
    ALL.iter().find(|(diagram, _)| *diagram == id).map_or(&[], |(_, errata)| errata)
}

/// Returns the erratum whose misconception is exactly `said`.
#[must_use]
pub fn find(said: &str) -> Option<&'static Erratum> {
    ALL.iter().flat_map(|(_, errata)| *errata).find(|erratum| erratum.said == said)
}

/// The errata of diagram 1, the FLP triangle.
pub const FLP_TRIANGLE: &[Erratum] = &[
    Erratum {
        said: "Of safety, liveness and asynchrony, pick two.",
        right: "The theorem also needs two or more processes of which one may crash, that the protocol is deterministic, and some validity: that what is decided was proposed, or at least that both values can be. Drop any of these and all three corners are to be had. Always deciding 0 agrees, ends and needs no clock.",
        source: "Fischer, Lynch & Paterson, JACM 1985",
    },
    Erratum {
        said: "Safety and liveness together need a synchronous network.",
        right: "They need much less: messages that are on time after a while, a failure detector \u{25c7}S or \u{3a9}, or a coin; all with a majority of correct processes.",
        source: "Dwork, Lynch & Stockmeyer 1988; Chandra & Toueg 1996; Ben-Or 1983",
    },
    Erratum {
        said: "A timeout chooses liveness over safety.",
        right: "Paxos, Raft and the \u{25c7}S protocols stay safe however wrong a timeout is: it costs only time.",
        source: "Guerraoui 2000 (indulgence)",
    },
    Erratum {
        said: "Under partial synchrony, progress is only probable.",
        right: "After the global stabilization time it is certain. What is probabilistic is termination with a coin, and there safety is certain.",
        source: "Dwork, Lynch & Stockmeyer 1988; Ben-Or 1983",
    },
    Erratum {
        said: "The ways around the theorem are timing, coins and failure detectors.",
        right: "There are more: stronger objects such as compare-and-swap, inputs restricted to a suitable condition, weaker problems (k-set agreement for k > f, approximate agreement), weaker progress (obstruction freedom).",
        source: "Herlihy 1991; Most\u{e9}faoui, Rajsbaum & Raynal 2003",
    },
    Erratum {
        said: "A write that hangs because two of five replicas are slow shows the theorem.",
        right: "A quorum is still there, so it need not hang. And a run that ends is never an instance: the theorem is about one that goes on for ever.",
        source: "Fischer, Lynch & Paterson, JACM 1985, Theorem 1",
    },
];

/// The errata of diagram 2, the undecided run.
pub const BIVALENCE: &[Erratum] = &[
    Erratum {
        said: "A 0-valent configuration is one that can decide 0.",
        right: "It can only decide 0. One that can decide 0 and can decide 1 is bivalent. Valency is about what is reachable, not about how likely it is.",
        source: "Fischer, Lynch & Paterson, JACM 1985, sec. 3",
    },
    Erratum {
        said: "The proof assumes a bivalent start and an adversary who finds bivalent configurations.",
        right: "That there always is a start and always such a step is the proof: some inputs leave both decisions open (Lemma 2), and every pending event can be made to happen last in a schedule that ends in a bivalent configuration (Lemma 3).",
        source: "Fischer, Lynch & Paterson 1985, Lemmas 2 and 3",
    },
    Erratum {
        said: "The adversary delays the critical message.",
        right: "Only finitely: in the run of the proof nobody crashes and every message is delivered. The one crash that the theorem allows is never used up.",
        source: "Fischer, Lynch & Paterson 1985, theorem 1",
    },
    Erratum {
        said: "Bivalence means that nobody knows the state.",
        right: "The state is known, all of it: what is open is the schedule. As long as a decision can be reached, and each pending message is as likely to be next as any other, the endless run of the protocols in the figure has probability 0. The theorem speaks of every protocol, where the figure shows one at a time.",
        source: "Ben-Or 1983; Bracha & Toueg 1985",
    },
    Erratum {
        said: "A common coin breaks bivalence.",
        right: "It ends the game with probability 1 if it is revealed when proposals are bound. Shown before, the adversary steers by it, and the termination proof is lost.",
        source: "Rabin 1983; Aguilera & Toueg, Distributed Computing 2012",
    },
];

/// The errata of diagram 3, CAP.
pub const CAP: &[Erratum] = &[
    Erratum {
        said: "DynamoDB uses vector clocks and hinted handoff.",
        right: "Those belong to Dynamo (2007), which runs in this atlas. DynamoDB leads each partition through a Paxos group.",
        source: "DeCandia et al., SOSP 2007; Elhemali et al., USENIX ATC 2022",
    },
    Erratum {
        said: "C+P systems are unavailable during a partition.",
        right: "Only the side without a majority is; the other side goes on. In CAP's sense that alone makes the store unavailable: every replica that is up would have to answer. Without any majority no side goes on.",
        source: "Gilbert & Lynch 2002; Ongaro 2014, chapter 3",
    },
    Erratum {
        said: "A node that refuses a request is fail-stop.",
        right: "Fail-stop is a way for processes to fail. A store that refuses fails closed.",
        source: "Schlichting & Schneider 1983",
    },
    Erratum {
        said: "A read quorum always sees the last write.",
        right: "If that write was acknowledged by a full quorum, if R + W > N, and if the reader takes the highest version. Two reads, one after the other, that overlap one write may still return new, then old; and a sloppy quorum need not meet the write at all.",
        source: "Attiya, Bar-Noy & Dolev 1995; DeCandia et al. 2007, sec. 4.6",
    },
    Erratum {
        said: "An available store loses no data.",
        right: "It keeps concurrent writes only if it keeps siblings or merges them. Last writer wins discards acknowledged writes.",
        source: "Shapiro et al. 2011",
    },
    Erratum {
        said: "Partitions lie on one scale, from slow to total.",
        right: "Direction, duration, membership and loss are different axes. One-way cuts, bridges and single links can be cut here apart from each other.",
        source: "Alquraan et al., OSDI 2018",
    },
];

/// The errata of diagram 5, evidence.
pub const EVIDENCE: &[Erratum] = &[
    Erratum {
        said: "At most one leader in each epoch, so there are no conflicts.",
        right: "The leaders of two epochs may both be alive, and both believe that they lead. What prevents conflicts is a check where they act: the storage refuses what comes with an older token.",
        source: "Burrows 2006, sec. 2.4; Kleppmann 2016",
    },
    Erratum {
        said: "A lease needs messages that arrive in time.",
        right: "It needs clocks whose rates are wrong by no more than is assumed. A late message costs the holder time, and no more. Against a pause between the look at the clock and the deed no bound helps.",
        source: "Gray & Cheriton 1989; Ongaro 2014, sec. 6.4.1",
    },
    Erratum {
        said: "The certificate of a quorum is good until there is a higher epoch.",
        right: "That a value was decided stays true for ever. What ends is a right to act: a term, a lease.",
        source: "Lamport 1998 (Paxos)",
    },
    Erratum {
        said: "Evidence expires, and then it is revoked.",
        right: "Whoever revokes evidence ends it before it expires; what has expired needs no revocation. An active lease is renewed, expires, or is revoked.",
        source: "Gray & Cheriton 1989",
    },
    Erratum {
        said: "Five signatures make the certificate of a majority.",
        right: "Of eight or nine servers, and of no more. A certificate must say of how many, or of which configuration. Where servers may lie it takes 2f + 1 of 3f + 1.",
        source: "Malkhi & Reiter 1998",
    },
];

/// The errata of diagram 13, the cost of evidence.
pub const EVIDENCE_COST: &[Erratum] = &[
    Erratum {
        said: "Evidence that lasts longer costs more for each use.",
        right: "It costs less for every second that it covers, for it is renewed less often. What grows is how long it is believed after it has ceased to be true.",
        source: "Gray & Cheriton 1989, sec. 3",
    },
    Erratum {
        said: "A mathematical proof is evidence at a high price, and lasts for ever.",
        right: "It lasts as long as the assumptions of its model hold. It is no measurement of a system, and has no place on a chart of measured costs.",
        source: "Fischer, Lynch & Paterson 1985",
    },
];

/// The errata of diagram 14, the layers.
pub const LAYERS: &[Erratum] = &[
    Erratum {
        said: "FLP, CAP and PACELC are physics.",
        right: "FLP and CAP are theorems about models, and fall with their assumptions. PACELC is a way to sort stores. Of all these only the speed of light is physics.",
        source: "Fischer, Lynch & Paterson 1985; Gilbert & Lynch 2002; Abadi 2012",
    },
    Erratum {
        said: "The weakest failure detector is of no use.",
        right: "It is the weakest with which consensus can be reached, if a majority is correct: no less would do.",
        source: "Chandra, Hadzilacos & Toueg 1996",
    },
];

/// The errata of diagram 6, the composition of guarantees.
pub const GUARANTEES: &[Erratum] = &[
    Erratum {
        said: "A chain promises what its weakest link promises.",
        right: "That is the most that it can promise. Ages add up, and two serializable services need not be serializable together.",
        source: "Herlihy & Wing 1990, sec. 3.3",
    },
    Erratum {
        said: "Linearizable parts make a linearizable whole.",
        right: "They do, if clients reach each object itself. Whoever asks a cache has asked another object.",
        source: "Herlihy & Wing 1990, theorem 1",
    },
];

/// The errata of diagram 7, modes of operation.
pub const MODES: &[Erratum] = &[
    Erratum {
        said: "A mode is never changed by time alone.",
        right: "Silence is all that a replica has to go by, and silence is a matter of time. So what it does then must be safe even if it is wrong.",
        source: "Chandra & Toueg 1996, sec. 2.2",
    },
    Erratum {
        said: "If the quorum is lost the system is CP, and if it is kept it is AP.",
        right: "Whether to refuse or to answer is chosen when the system is made. The side that has a majority works as usual in either case.",
        source: "Gilbert & Lynch 2002",
    },
    Erratum {
        said: "In recovery, reads work and writes are blocked.",
        right: "That is one policy. Raft goes on as soon as it has a leader; leaderless stores never stop, and merge what they took in meanwhile.",
        source: "Ongaro 2014, sec. 3.5; DeCandia et al. 2007, sec. 4.7",
    },
];

/// The errata of diagram 9, guardians.
pub const GUARDIAN: &[Erratum] = &[
    Erratum {
        said: "An entry that is stored on a majority is committed.",
        right: "Only if it is of the leader's own term, or comes before one that is. Otherwise a later leader may replace it.",
        source: "Ongaro 2014, sec. 3.6.2",
    },
    Erratum {
        said: "Exactly-once delivery.",
        right: "Messages arrive once, twice or never. What can be had is that their effect happens once, as long as the record of it is kept, and kept together with the effect.",
        source: "Ongaro 2014, sec. 6.3",
    },
    Erratum {
        said: "There is one leader at a time.",
        right: "There is one leader in each term. The leaders of two terms may both be alive, and the older one must not be believed.",
        source: "Ongaro 2014, sec. 3.4 and 6.4",
    },
];

/// The errata of diagram 10, quorums.
pub const QUORUMS: &[Erratum] = &[
    Erratum {
        said: "The second quorum must see what the first has written.",
        right: "If the write was acknowledged by a full write quorum, if every read quorum meets every write quorum, and if the reader takes the highest version. Of a write under way two reads may still return new, then old. To prevent that, a read must write back.",
        source: "Attiya, Bar-Noy & Dolev 1995",
    },
    Erratum {
        said: "R + W > N gives strong consistency.",
        right: "It makes quorums meet. A store with it is linearizable only with write-back, without sloppy quorums, and if no disk is lost.",
        source: "Attiya, Bar-Noy & Dolev 1995; DeCandia et al. 2007, sec. 4.6",
    },
    Erratum {
        said: "A quorum is a majority.",
        right: "Read quorums have to meet write quorums, and in Paxos those of the first phase those of the second: q1 + q2 > n. Neither needs to be a majority.",
        source: "Gifford 1979; Howard, Malkhi & Spiegelman 2016",
    },
    Erratum {
        said: "Quorums that meet are safe against liars as well.",
        right: "They have to meet in more than the liars: in f + 1 replicas if values are signed, in 2f + 1 if they are not. That takes more than 3f and more than 4f replicas.",
        source: "Malkhi & Reiter 1998",
    },
];

/// The errata of diagram 11, head-of-line blocking.
pub const HOL: &[Erratum] = &[
    Erratum {
        said: "Packet loss makes a sender back off exponentially: Reno, CUBIC and BBR alike.",
        right: "A loss triggers a multiplicative decrease of the congestion window. What is backed off exponentially is the retransmission timeout, after repeated timeouts. BBR (2016) is not driven by loss; its later versions are in part. The algorithms are deterministic; their environment is not.",
        source: "RFC 5681, sec. 3.1; RFC 6298, sec. 5; Cardwell et al. 2016",
    },
    Erratum {
        said: "With QUIC, a loss blocks the affected stream only.",
        right: "It removes blocking between streams in the transport. A lost packet stalls every stream with a frame in it, order within a stream remains, streams share one congestion controller, and header compression may make one stream wait for another.",
        source: "RFC 9000, sec. 2.2; RFC 9002, sec. 7; RFC 9204, sec. 2.1.2",
    },
    Erratum {
        said: "An application cannot frame its way around TCP's head-of-line blocking.",
        right: "Framing within one connection cannot. Several TCP connections can, as HTTP/1.1 does.",
        source: "RFC 9112, sec. 9.4",
    },
];

/// The errata of diagram 12, kinds of partition.
pub const PARTITIONS: &[Erratum] = &[
    Erratum {
        said: "Partitions lie on one scale of severity.",
        right: "Loss, direction, membership and duration are different axes. Names such as flapping or asymmetric are points among them.",
        source: "Alquraan et al., OSDI 2018",
    },
    Erratum {
        said: "One-way partitions are more common than clean splits.",
        right: "Partial and one-way partitions do occur, and are tested too little. That they are the more common ones, the failures studied in 25 systems do not show.",
        source: "Alquraan et al., OSDI 2018",
    },
    Erratum {
        said: "Confidence in a link halves every half heartbeat: 25 % after two beats, 3 % after five.",
        right: "With that half-life it is 6.3 % and 0.1 %. And no theorem says that confidence follows the interval: the chance that a silent process is up follows from loss and from how often processes fail, by Bayes.",
        source: "Bayes' rule; Chen, Toueg & Aguilera 2002",
    },
    Erratum {
        said: "The weaker failure detectors only need that all processes agree on who failed.",
        right: "The classes \u{25c7}S and \u{25c7}P both demand that in the end every correct process suspects every crashed one (strong completeness). They differ in accuracy: \u{25c7}S asks that in the end some correct process is suspected by no correct one, \u{25c7}P that no correct process is.",
        source: "Chandra & Toueg 1996, secs. 2.2 to 2.4",
    },
    Erratum {
        said: "Heartbeats cost O(n^2) messages to all, or O(n) through a centre.",
        right: "Per heartbeat period. To all it is n (n - 1) messages, round a ring n, and in SWIM each process sends O(1).",
        source: "Das, Gupta & Motivala 2002",
    },
];

/// The errata of diagram 4, PACELC.
pub const PACELC: &[Erratum] = &[
    Erratum {
        said: "Most systems are PC/EL: consistent when partitioned, fast otherwise.",
        right: "Abadi's list of 2012 has one such store, PNUTS. BigTable, HBase and VoltDB are PC/EC; Dynamo, Cassandra and Riak are PA/EL by default.",
        source: "Abadi, IEEE Computer 45(2), 2012",
    },
    Erratum {
        said: "PC/EL means that nobody sees stale data during a partition.",
        right: "PC says there that a partition does not weaken consistency further. It may be weak all the time.",
        source: "Abadi, IEEE Computer 45(2), 2012",
    },
    Erratum {
        said: "MongoDB is PC/EL, or PA/EC.",
        right: "The class belongs to the settings, not to the product. With majority writes and linearizable reads it waits and refuses; acknowledged by the leader alone it loses writes; read from a secondary it does not wait.",
        source: "MongoDB manual, read and write concerns",
    },
    Erratum {
        said: "PACELC is an impossibility theorem.",
        right: "It is a way to classify designs. The theorems beneath are about waiting: linearizable and even sequentially consistent stores cannot answer both reads and writes at once.",
        source: "Golab, SIGACT News 49(1), 2018; Lipton & Sandberg 1988",
    },
    Erratum {
        said: "Consistency costs latency increase times request rate times revenue per request.",
        right: "That has the wrong unit. A year costs the revenue of a year times the share that a millisecond more loses times the milliseconds. Measure that share: it is an input.",
        source: "Dimensional analysis",
    },
    Erratum {
        said: "99.9 % availability is five minutes a year.",
        right: "It is 8.8 hours. Five minutes are 99.999 %.",
        source: "Arithmetic",
    },
];

/// The errata of diagram 8, latency against consistency.
pub const LATENCY: &[Erratum] = &[
    Erratum {
        said: "A linearizable operation takes a round trip for each replica.",
        right: "Messages to a quorum go out together. It takes one or two round trips to the farthest member of the nearest majority, however many replicas there are.",
        source: "Ongaro 2014, sec. 6.4; Attiya, Bar-Noy & Dolev 1995",
    },
    Erratum {
        said: "Causal consistency takes a round trip between regions.",
        right: "None: the nearest replica answers, and waits only if the client has seen more than it has.",
        source: "Ahamad et al. 1995; Bailis et al., PVLDB 7(3), 2013",
    },
    Erratum {
        said: "Sequential consistency takes time that grows with log n.",
        right: "No. Reads and writes together take at least the delay of one message; either may take nothing.",
        source: "Lipton & Sandberg 1988",
    },
    Erratum {
        said: "Between continents a write takes 150 ms at least.",
        right: "Light in fibre goes from New York to London and back in 55 ms. And a majority needs only the near regions.",
        source: "WGS-84 distances; group index 1.468",
    },
    Erratum {
        said: "Read your writes needs the leader.",
        right: "It needs a replica that has the client's writes. The client can carry a position in the log with it.",
        source: "Terry et al. 1994",
    },
    Erratum {
        said: "Consistency levels lie on one scale of strength.",
        right: "They are a partial order: read your writes and monotonic reads, for instance, do not imply each other.",
        source: "Viotti & Vukolić, ACM Computing Surveys 49(1), 2016",
    },
];

/// The errata of diagram 15, the frontier of designs.
pub const FRONTIER: &[Erratum] = &[
    Erratum {
        said: "Spanner moves the boundary of CAP.",
        right: "It does not. TrueTime makes the uncertainty of clocks small, and with it the wait before a commit; a side without a majority still refuses.",
        source: "Corbett et al., OSDI 2012; Brewer 2017",
    },
    Erratum {
        said: "Flexible Paxos needs no quorum intersection.",
        right: "Quorums of the same phase need not meet. Those of an election and of replication must: q1 + q2 > n.",
        source: "Howard, Malkhi & Spiegelman, OPODIS 2016",
    },
    Erratum {
        said: "Good engineering reaches the corner where everything is best.",
        right: "A frontier is what no other design beats, not what is best. Where a bound is proved, as for reads and writes of a linearizable store, nobody will ever pass it; elsewhere it is only the best that was found.",
        source: "Lipton & Sandberg 1988; Attiya & Welch 1994",
    },
];

/// The errata of the reference tables.
pub const TABLES: &[Erratum] = &[
    Erratum {
        said: "Consistency, availability and partition tolerance: pick two of three.",
        right: "Networks lose messages, whatever is picked. While one is cut, an operation is refused or may be wrong; while it is whole, both can be had.",
        source: "Gilbert & Lynch 2002; Brewer 2012",
    },
    Erratum {
        said: "Consistency means that all nodes see the same data.",
        right: "In the CAP theorem it means linearizability: every read returns the newest write, or one that is under way. It is about what clients are told, not about what nodes hold.",
        source: "Gilbert & Lynch 2002",
    },
    Erratum {
        said: "Dolev and Strong proved how many messages consensus takes.",
        right: "Their theorem is about rounds, and about signatures. The bounds on messages are by others.",
        source: "Dolev & Strong 1983; Amdur, Weber & Hadzilacos 1992; Dolev & Reischuk 1985",
    },
    Erratum {
        said: "With signatures 2f + 1 processes are enough against f liars.",
        right: "Only where messages are always on time. Where they may be late it takes more than 3f, signatures or not.",
        source: "Dwork, Lynch & Stockmeyer 1988, theorem 4.4; Bracha & Toueg 1985",
    },
    Erratum {
        said: "No algorithm can solve consensus in an asynchronous system.",
        right: "No deterministic one can, if one process may crash. With coins it ends with probability 1, and if nobody crashes, waiting for all will do.",
        source: "Fischer, Lynch & Paterson 1985; Ben-Or 1983",
    },
    Erratum {
        said: "Every run takes f + 1 rounds.",
        right: "Some run does. If fewer crash, a protocol can stop early.",
        source: "Charron-Bost & Schiper 2004",
    },
    Erratum {
        said: "HotStuff beats the quadratic bound.",
        right: "It sends messages in proportion to n while a correct leader is heard in time. The bound is about the worst case, and stands.",
        source: "Dolev & Reischuk 1985; Yin et al. 2019",
    },
    Erratum {
        said: "When no timeout fires any more, the network has become synchronous.",
        right: "The next message may be late all the same. No process can tell that the bound holds from now on.",
        source: "Dwork, Lynch & Stockmeyer 1988",
    },
    Erratum {
        said: "Leases, certificates and vector clocks get around CAP.",
        right: "Nothing does. They put into practice which side was chosen.",
        source: "Gilbert & Lynch 2002",
    },
    Erratum {
        said: "Sequential consistency keeps the order of each process.",
        right: "That alone is PRAM. Sequential consistency also asks for one order of all operations that explains what everybody saw.",
        source: "Lipton & Sandberg 1988; Attiya & Welch 1994",
    },
    Erratum {
        said: "Read atomic means consistent snapshots.",
        right: "It means that nobody sees half of a transaction. Reads may still come from different moments.",
        source: "Bailis et al. 2014",
    },
    Erratum {
        said: "CockroachDB is PC/EL.",
        right: "Its reads ask whoever has the lease of the range. Only who asks for old values is answered by any replica.",
        source: "Cockroach Labs, documentation of v25.1",
    },
    Erratum {
        said: "CAP makes a store say how old its answers may be.",
        right: "It says nothing of bounds. And a store that answers while it is cut off cannot keep one.",
        source: "Gilbert & Lynch 2002; Bailis et al. 2013",
    },
    Erratum {
        said: "S never suspects anybody who is up.",
        right: "That is P. Of S it is only asked that some correct process is never suspected.",
        source: "Chandra & Toueg 1996",
    },
    Erratum {
        said: "Randomized consensus is only probably safe.",
        right: "Nobody ever disagrees in these protocols. Chance decides only when they end. Proof of work is the exception.",
        source: "Ben-Or 1983; Rabin 1983; Garay, Kiayias & Leonardos 2015",
    },
    Erratum {
        said: "Bracha's protocol has a shared coin, and ends in O(log n) rounds.",
        right: "There are two papers of 1987. The asynchronous protocol has a coin for each process, and takes exponentially many rounds at worst. O(log n) belongs to the other, in which messages are on time.",
        source: "Bracha, Information and Computation 75, 1987; Bracha, JACM 34(4), 1987",
    },
    Erratum {
        said: "Freshness costs availability.",
        right: "What it costs, as long as the network is whole, is time.",
        source: "Abadi 2012",
    },
    Erratum {
        said: "A counter needs a leader.",
        right: "It is the textbook case of what needs none: each replica counts for itself, and the counts are added. What needs one is a counter that must not pass a limit.",
        source: "Shapiro et al. 2011; Bailis et al. 2014",
    },
];
