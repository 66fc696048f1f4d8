//! All that the reference cites.

use super::Source;

const fn source(name: &'static str, title: &'static str, place: &'static str) -> Source {
    Source { name, title, place }
}

pub const FLP: Source = source(
    "Fischer, Lynch & Paterson 1985",
    "Impossibility of distributed consensus with one faulty process",
    "JACM 32(2)",
);
pub const GILBERT_LYNCH: Source = source(
    "Gilbert & Lynch 2002",
    "Brewer's conjecture and the feasibility of consistent, available, partition-tolerant web services",
    "SIGACT News 33(2)",
);
pub const ABADI: Source = source(
    "Abadi 2012",
    "Consistency tradeoffs in modern distributed database system design",
    "IEEE Computer 45(2)",
);
pub const GOLAB: Source = source("Golab 2018", "Proving PACELC", "SIGACT News 49(1)");
pub const LIPTON_SANDBERG: Source = source(
    "Lipton & Sandberg 1988",
    "PRAM: a scalable shared memory",
    "Princeton University, TR-180-88",
);
pub const ATTIYA_WELCH: Source =
    source("Attiya & Welch 1994", "Sequential consistency versus linearizability", "TOCS 12(2)");
pub const FISCHER_LYNCH: Source = source(
    "Fischer & Lynch 1982",
    "A lower bound for the time to assure interactive consistency",
    "Information Processing Letters 14(4)",
);
pub const DOLEV_STRONG: Source = source(
    "Dolev & Strong 1983",
    "Authenticated algorithms for Byzantine agreement",
    "SIAM Journal on Computing 12(4)",
);
pub const AGUILERA_TOUEG: Source = source(
    "Aguilera & Toueg 1999",
    "A simple bivalency proof that t-resilient consensus requires t + 1 rounds",
    "Information Processing Letters 71",
);
pub const CHARRON_BOST_SCHIPER: Source = source(
    "Charron-Bost & Schiper 2004",
    "Uniform consensus is harder than consensus",
    "Journal of Algorithms 51(1)",
);
pub const AMDUR: Source = source(
    "Amdur, Weber & Hadzilacos 1992",
    "On the message complexity of binary Byzantine agreement under crash failures",
    "Distributed Computing 5",
);
pub const DOLEV_REISCHUK: Source = source(
    "Dolev & Reischuk 1985",
    "Bounds on information exchange for Byzantine agreement",
    "JACM 32(1)",
);
pub const CIVIT: Source = source(
    "Civit et al. 2022",
    "Byzantine consensus is \u{398}(n\u{b2}): the Dolev-Reischuk bound is tight even in partial synchrony!",
    "DISC",
);
pub const PEASE: Source = source(
    "Pease, Shostak & Lamport 1980",
    "Reaching agreement in the presence of faults",
    "JACM 27(2)",
);
pub const DLS: Source = source(
    "Dwork, Lynch & Stockmeyer 1988",
    "Consensus in the presence of partial synchrony",
    "JACM 35(2)",
);
pub const BRACHA_TOUEG: Source =
    source("Bracha & Toueg 1985", "Asynchronous consensus and broadcast protocols", "JACM 32(4)");
pub const BEN_OR: Source = source(
    "Ben-Or 1983",
    "Another advantage of free choice: completely asynchronous agreement protocols",
    "PODC",
);
pub const RABIN: Source = source("Rabin 1983", "Randomized Byzantine generals", "FOCS");
pub const BRACHA: Source = source(
    "Bracha 1987",
    "Asynchronous Byzantine agreement protocols",
    "Information and Computation 75",
);
pub const BRACHA_ROUNDS: Source = source(
    "Bracha 1987 (JACM)",
    "An O(log n) expected rounds randomized Byzantine generals protocol",
    "JACM 34(4)",
);
pub const CKS: Source = source(
    "Cachin, Kursawe & Shoup 2000",
    "Random oracles in Constantinople: practical asynchronous Byzantine agreement using cryptography",
    "PODC",
);
pub const MOSTEFAOUI: Source = source(
    "Most\u{e9}faoui, Moumen & Raynal 2015",
    "Signature-free asynchronous binary Byzantine consensus with t < n/3, O(n\u{b2}) messages, and O(1) expected time",
    "JACM 62(4)",
);
pub const NAKAMOTO: Source =
    source("Nakamoto 2008", "Bitcoin: a peer-to-peer electronic cash system", "bitcoin.org");
pub const GARAY: Source = source(
    "Garay, Kiayias & Leonardos 2015",
    "The Bitcoin backbone protocol: analysis and applications",
    "EUROCRYPT",
);
pub const CHANDRA_TOUEG: Source = source(
    "Chandra & Toueg 1996",
    "Unreliable failure detectors for reliable distributed systems",
    "JACM 43(2)",
);
pub const WEAKEST: Source = source(
    "Chandra, Hadzilacos & Toueg 1996",
    "The weakest failure detector for solving consensus",
    "JACM 43(4)",
);
pub const DELPORTE: Source = source(
    "Delporte-Gallet et al. 2004",
    "The weakest failure detectors to solve certain fundamental problems in distributed computing",
    "PODC",
);
pub const CHEN: Source = source(
    "Chen, Toueg & Aguilera 2002",
    "On the quality of service of failure detectors",
    "IEEE Transactions on Computers 51",
);
pub const GUERRAOUI: Source = source("Guerraoui 2000", "Indulgent algorithms", "PODC");
pub const HERLIHY: Source = source("Herlihy 1991", "Wait-free synchronization", "TOPLAS 13(1)");
pub const HERLIHY_WING: Source = source(
    "Herlihy & Wing 1990",
    "Linearizability: a correctness condition for concurrent objects",
    "TOPLAS 12(3)",
);
pub const DOLEV_CLOSE: Source = source(
    "Dolev et al. 1986",
    "Reaching approximate agreement in the presence of faults",
    "JACM 33(3)",
);
pub const LAMPORT: Source = source("Lamport 1998", "The part-time parliament", "TOCS 16(2)");
pub const ONGARO: Source = source(
    "Ongaro 2014",
    "Consensus: bridging theory and practice",
    "PhD thesis, Stanford University",
);
pub const HOWARD: Source = source(
    "Howard, Malkhi & Spiegelman 2016",
    "Flexible Paxos: quorum intersection revisited",
    "OPODIS",
);
pub const MALKHI_REITER: Source =
    source("Malkhi & Reiter 1998", "Byzantine quorum systems", "Distributed Computing 11");
pub const ABD: Source = source(
    "Attiya, Bar-Noy & Dolev 1995",
    "Sharing memory robustly in message-passing systems",
    "JACM 42(1)",
);
pub const DUTTA: Source =
    source("Dutta et al. 2004", "How fast can a distributed atomic read be?", "PODC");
pub const CASTRO_LISKOV: Source =
    source("Castro & Liskov 1999", "Practical Byzantine fault tolerance", "OSDI");
pub const HOTSTUFF: Source =
    source("Yin et al. 2019", "HotStuff: BFT consensus with linearity and responsiveness", "PODC");
pub const GRAY_CHERITON: Source = source(
    "Gray & Cheriton 1989",
    "Leases: an efficient fault-tolerant mechanism for distributed file cache consistency",
    "SOSP",
);
pub const CHUBBY: Source = source(
    "Burrows 2006",
    "The Chubby lock service for loosely-coupled distributed systems",
    "OSDI",
);
pub const SWIM: Source = source(
    "Das, Gupta & Motivala 2002",
    "SWIM: scalable weakly-consistent infection-style process group membership protocol",
    "DSN",
);
pub const CLOCK_SIZE: Source = source(
    "Charron-Bost 1991",
    "Concerning the size of logical clocks in distributed systems",
    "Information Processing Letters 39",
);
pub const RFC_9162: Source =
    source("RFC 9162", "Certificate transparency version 2.0", "IETF, 2021");
pub const TERRY: Source =
    source("Terry et al. 1994", "Session guarantees for weakly consistent replicated data", "PDIS");
pub const AHAMAD: Source = source(
    "Ahamad et al. 1995",
    "Causal memory: definitions, implementation, and programming",
    "Distributed Computing 9",
);
pub const BERENSON: Source =
    source("Berenson et al. 1995", "A critique of ANSI SQL isolation levels", "SIGMOD");
pub const CERONE: Source = source(
    "Cerone, Bernardi & Gotsman 2015",
    "A framework for transactional consistency models with atomic visibility",
    "CONCUR",
);
pub const RAMP: Source = source(
    "Bailis et al. 2014 (SIGMOD)",
    "Scalable atomic visibility with RAMP transactions",
    "SIGMOD",
);
pub const HAT: Source = source(
    "Bailis et al. 2013",
    "Highly available transactions: virtues and limitations",
    "PVLDB 7(3)",
);
pub const COORDINATION: Source = source(
    "Bailis et al. 2014 (PVLDB)",
    "Coordination avoidance in database systems",
    "PVLDB 8(3)",
);
pub const END_TO_END: Source =
    source("Saltzer, Reed & Clark 1984", "End-to-end arguments in system design", "TOCS 2(4)");
pub const VIOTTI: Source = source(
    "Viotti & Vukoli\u{107} 2016",
    "Consistency in non-transactional distributed storage systems",
    "ACM Computing Surveys 49(1)",
);
pub const SHAPIRO: Source =
    source("Shapiro et al. 2011", "Conflict-free replicated data types", "SSS");
pub const CALM: Source = source(
    "Hellerstein & Alvaro 2020",
    "Keeping CALM: when distributed consistency is easy",
    "CACM 63(9)",
);
pub const DYNAMO: Source =
    source("DeCandia et al. 2007", "Dynamo: Amazon's highly available key-value store", "SOSP");
pub const DYNAMO_DB: Source = source(
    "Elhemali et al. 2022",
    "Amazon DynamoDB: a scalable, predictably performant, and fully managed NoSQL database service",
    "USENIX ATC",
);
pub const PNUTS: Source =
    source("Cooper et al. 2008", "PNUTS: Yahoo!'s hosted data serving platform", "PVLDB 1(2)");
pub const FOUNDATION_DB: Source = source(
    "Zhou et al. 2021",
    "FoundationDB: a distributed unbundled transactional key value store",
    "SIGMOD",
);
pub const SPANNER: Source =
    source("Corbett et al. 2012", "Spanner: Google's globally-distributed database", "OSDI");
pub const BREWER: Source = source("Brewer 2017", "Spanner, TrueTime and the CAP theorem", "Google");
pub const COCKROACH: Source = source(
    "Cockroach Labs",
    "Follower reads",
    "cockroachlabs.com/docs/v25.1/follower-reads, read in 2026",
);
pub const COSMOS: Source = source(
    "Microsoft",
    "Consistency levels in Azure Cosmos DB",
    "learn.microsoft.com/azure/cosmos-db/consistency-levels, read in 2026",
);
pub const MONGO: Source = source(
    "MongoDB",
    "Read concern and write concern",
    "mongodb.com/docs/manual/reference/read-concern, read in 2026",
);
pub const CASSANDRA: Source = source(
    "Apache Cassandra",
    "Dynamo: tunable consistency",
    "cassandra.apache.org/doc, read in 2026",
);
pub const KAFKA: Source = source(
    "Apache Kafka",
    "Producer and topic configuration: acks, min.insync.replicas",
    "kafka.apache.org/documentation, read in 2026",
);
pub const ALQURAAN: Source = source(
    "Alquraan et al. 2018",
    "An analysis of network-partitioning failures in cloud systems",
    "OSDI",
);
pub const VINCENTY: Source = source(
    "Vincenty 1975",
    "Direct and inverse solutions of geodesics on the ellipsoid with application of nested equations",
    "Survey Review 23(176)",
);
pub const RFC_5681: Source = source("RFC 5681", "TCP congestion control", "IETF, 2009");
pub const RFC_6298: Source =
    source("RFC 6298", "Computing TCP's retransmission timer", "IETF, 2011");
pub const RFC_9111: Source = source("RFC 9111", "HTTP caching", "IETF, 2022");
pub const RFC_9000: Source =
    source("RFC 9000", "QUIC: a UDP-based multiplexed and secure transport", "IETF, 2021");
pub const RFC_9204: Source =
    source("RFC 9204", "QPACK: field compression for HTTP/3", "IETF, 2022");
