//! The sources that the reference cites.

use super::Source;

pub const fn source(name: &'static str, title: &'static str, place: &'static str) -> Source {
    Source { name, title, place, page: None }
}

pub const FLP: Source = source(
    "Fischer, Lynch & Paterson 1985",
    "Impossibility of distributed consensus with one faulty process",
    "JACM 32(2)",
)
.at("https://doi.org/10.1145/3149.214121");
pub const GILBERT_LYNCH: Source = source(
    "Gilbert & Lynch 2002",
    "Brewer's conjecture and the feasibility of consistent, available, partition-tolerant web services",
    "SIGACT News 33(2)",
).at("https://doi.org/10.1145/564585.564601");
pub const ABADI: Source = source(
    "Abadi 2012",
    "Consistency tradeoffs in modern distributed database system design",
    "IEEE Computer 45(2)",
)
.at("https://doi.org/10.1109/MC.2012.33");
pub const GOLAB: Source = source("Golab 2018", "Proving PACELC", "SIGACT News 49(1)")
    .at("https://doi.org/10.1145/3197406.3197420");
pub const LIPTON_SANDBERG: Source = source(
    "Lipton & Sandberg 1988",
    "PRAM: a scalable shared memory",
    "Princeton University, TR-180-88",
)
.at("https://www.cs.princeton.edu/research/techreps/TR-180-88");
pub const ATTIYA_WELCH: Source =
    source("Attiya & Welch 1994", "Sequential consistency versus linearizability", "TOCS 12(2)")
        .at("https://doi.org/10.1145/176575.176576");
pub const FISCHER_LYNCH: Source = source(
    "Fischer & Lynch 1982",
    "A lower bound for the time to assure interactive consistency",
    "Information Processing Letters 14(4)",
)
.at("https://doi.org/10.1016/0020-0190(82)90033-3");
pub const DOLEV_STRONG: Source = source(
    "Dolev & Strong 1983",
    "Authenticated algorithms for Byzantine agreement",
    "SIAM Journal on Computing 12(4)",
)
.at("https://doi.org/10.1137/0212045");
pub const AGUILERA_TOUEG: Source = source(
    "Aguilera & Toueg 1999",
    "A simple bivalency proof that t-resilient consensus requires t + 1 rounds",
    "Information Processing Letters 71",
)
.at("https://doi.org/10.1016/S0020-0190(99)00100-3");
pub const CHARRON_BOST_SCHIPER: Source = source(
    "Charron-Bost & Schiper 2004",
    "Uniform consensus is harder than consensus",
    "Journal of Algorithms 51(1)",
)
.at("https://infoscience.epfl.ch/record/88273/files/CBS04.pdf");
pub const AMDUR: Source = source(
    "Amdur, Weber & Hadzilacos 1992",
    "On the message complexity of binary Byzantine agreement under crash failures",
    "Distributed Computing 5",
)
.at("https://doi.org/10.1007/BF02277665");
pub const DOLEV_REISCHUK: Source = source(
    "Dolev & Reischuk 1985",
    "Bounds on information exchange for Byzantine agreement",
    "JACM 32(1)",
)
.at("https://doi.org/10.1145/2455.214112");
pub const CIVIT: Source = source(
    "Civit et al. 2022",
    "Byzantine consensus is \u{398}(n\u{b2}): the Dolev-Reischuk bound is tight even in partial synchrony!",
    "DISC",
).at("https://doi.org/10.4230/LIPIcs.DISC.2022.14");
pub const PEASE: Source = source(
    "Pease, Shostak & Lamport 1980",
    "Reaching agreement in the presence of faults",
    "JACM 27(2)",
)
.at("https://doi.org/10.1145/322186.322188");
pub const DLS: Source = source(
    "Dwork, Lynch & Stockmeyer 1988",
    "Consensus in the presence of partial synchrony",
    "JACM 35(2)",
)
.at("https://doi.org/10.1145/42282.42283");
pub const BRACHA_TOUEG: Source =
    source("Bracha & Toueg 1985", "Asynchronous consensus and broadcast protocols", "JACM 32(4)")
        .at("https://doi.org/10.1145/4221.214134");
pub const BEN_OR: Source = source(
    "Ben-Or 1983",
    "Another advantage of free choice: completely asynchronous agreement protocols",
    "PODC",
)
.at("https://doi.org/10.1145/800221.806707");
pub const RABIN: Source = source("Rabin 1983", "Randomized Byzantine generals", "FOCS")
    .at("https://doi.org/10.1109/SFCS.1983.48");
pub const BRACHA: Source = source(
    "Bracha 1987",
    "Asynchronous Byzantine agreement protocols",
    "Information and Computation 75",
)
.at("https://doi.org/10.1016/0890-5401(87)90054-X");
pub const BRACHA_ROUNDS: Source = source(
    "Bracha 1987 (JACM)",
    "An O(log n) expected rounds randomized Byzantine generals protocol",
    "JACM 34(4)",
);
pub const CKS: Source = source(
    "Cachin, Kursawe & Shoup 2000",
    "Random oracles in Constantinople: practical asynchronous Byzantine agreement using cryptography",
    "PODC",
).at("https://eprint.iacr.org/2000/034");
pub const MOSTEFAOUI: Source = source(
    "Most\u{e9}faoui, Moumen & Raynal 2015",
    "Signature-free asynchronous binary Byzantine consensus with t < n/3, O(n\u{b2}) messages, and O(1) expected time",
    "JACM 62(4)",
).at("https://doi.org/10.1145/2785953");
pub const NAKAMOTO: Source =
    source("Nakamoto 2008", "Bitcoin: a peer-to-peer electronic cash system", "bitcoin.org")
        .at("https://bitcoin.org/bitcoin.pdf");
pub const GARAY: Source = source(
    "Garay, Kiayias & Leonardos 2015",
    "The Bitcoin backbone protocol: analysis and applications",
    "EUROCRYPT",
)
.at("https://doi.org/10.1007/978-3-662-46803-6_10");
pub const CHANDRA_TOUEG: Source = source(
    "Chandra & Toueg 1996",
    "Unreliable failure detectors for reliable distributed systems",
    "JACM 43(2)",
)
.at("https://doi.org/10.1145/226643.226647");
pub const WEAKEST: Source = source(
    "Chandra, Hadzilacos & Toueg 1996",
    "The weakest failure detector for solving consensus",
    "JACM 43(4)",
)
.at("https://doi.org/10.1145/234533.234549");
pub const DELPORTE: Source = source(
    "Delporte-Gallet et al. 2004",
    "The weakest failure detectors to solve certain fundamental problems in distributed computing",
    "PODC",
)
.at("https://doi.org/10.1145/1011767.1011818");
pub const CHEN: Source = source(
    "Chen, Toueg & Aguilera 2002",
    "On the quality of service of failure detectors",
    "IEEE Transactions on Computers 51",
)
.at("https://doi.org/10.1109/TC.2002.1004315");
pub const GUERRAOUI: Source = source("Guerraoui 2000", "Indulgent algorithms", "PODC");
pub const HERLIHY: Source = source("Herlihy 1991", "Wait-free synchronization", "TOPLAS 13(1)")
    .at("https://doi.org/10.1145/114005.102808");
pub const HERLIHY_WING: Source = source(
    "Herlihy & Wing 1990",
    "Linearizability: a correctness condition for concurrent objects",
    "TOPLAS 12(3)",
)
.at("https://doi.org/10.1145/78969.78972");
pub const DOLEV_CLOSE: Source = source(
    "Dolev et al. 1986",
    "Reaching approximate agreement in the presence of faults",
    "JACM 33(3)",
)
.at("https://doi.org/10.1145/5925.5931");
pub const LAMPORT: Source = source("Lamport 1998", "The part-time parliament", "TOCS 16(2)")
    .at("https://doi.org/10.1145/279227.279229");
pub const ONGARO: Source = source(
    "Ongaro 2014",
    "Consensus: bridging theory and practice",
    "PhD thesis, Stanford University",
)
.at("https://purl.stanford.edu/qr033xr6097");
pub const HOWARD: Source = source(
    "Howard, Malkhi & Spiegelman 2016",
    "Flexible Paxos: quorum intersection revisited",
    "OPODIS",
)
.at("https://doi.org/10.4230/LIPIcs.OPODIS.2016.25");
pub const MALKHI_REITER: Source =
    source("Malkhi & Reiter 1998", "Byzantine quorum systems", "Distributed Computing 11")
        .at("https://doi.org/10.1007/s004460050050");
pub const ABD: Source = source(
    "Attiya, Bar-Noy & Dolev 1995",
    "Sharing memory robustly in message-passing systems",
    "JACM 42(1)",
)
.at("https://doi.org/10.1145/200836.200869");
pub const DUTTA: Source =
    source("Dutta et al. 2004", "How fast can a distributed atomic read be?", "PODC")
        .at("https://doi.org/10.1145/1011767.1011802");
pub const CASTRO_LISKOV: Source =
    source("Castro & Liskov 1999", "Practical Byzantine fault tolerance", "OSDI")
        .at("https://www.usenix.org/conference/osdi-99/practical-byzantine-fault-tolerance");
pub const HOTSTUFF: Source =
    source("Yin et al. 2019", "HotStuff: BFT consensus with linearity and responsiveness", "PODC")
        .at("https://doi.org/10.1145/3293611.3331591");
pub const GRAY_CHERITON: Source = source(
    "Gray & Cheriton 1989",
    "Leases: an efficient fault-tolerant mechanism for distributed file cache consistency",
    "SOSP",
)
.at("https://doi.org/10.1145/74850.74870");
pub const CHUBBY: Source = source(
    "Burrows 2006",
    "The Chubby lock service for loosely-coupled distributed systems",
    "OSDI",
).at("https://www.usenix.org/conference/osdi-06/chubby-lock-service-loosely-coupled-distributed-systems");
pub const SWIM: Source = source(
    "Das, Gupta & Motivala 2002",
    "SWIM: scalable weakly-consistent infection-style process group membership protocol",
    "DSN",
)
.at("https://doi.org/10.1109/DSN.2002.1028914");
pub const CLOCK_SIZE: Source = source(
    "Charron-Bost 1991",
    "Concerning the size of logical clocks in distributed systems",
    "Information Processing Letters 39",
)
.at("https://doi.org/10.1016/0020-0190(91)90055-M");
pub const RFC_9162: Source =
    source("RFC 9162", "Certificate transparency version 2.0", "IETF, 2021");
pub const TERRY: Source =
    source("Terry et al. 1994", "Session guarantees for weakly consistent replicated data", "PDIS")
        .at("https://doi.org/10.1109/PDIS.1994.331722");
pub const AHAMAD: Source = source(
    "Ahamad et al. 1995",
    "Causal memory: definitions, implementation, and programming",
    "Distributed Computing 9",
)
.at("https://doi.org/10.1007/BF01784241");
pub const BERENSON: Source =
    source("Berenson et al. 1995", "A critique of ANSI SQL isolation levels", "SIGMOD")
        .at("https://doi.org/10.1145/223784.223785");
pub const CERONE: Source = source(
    "Cerone, Bernardi & Gotsman 2015",
    "A framework for transactional consistency models with atomic visibility",
    "CONCUR",
)
.at("https://doi.org/10.4230/LIPIcs.CONCUR.2015.58");
pub const RAMP: Source = source(
    "Bailis et al. 2014 (SIGMOD)",
    "Scalable atomic visibility with RAMP transactions",
    "SIGMOD",
)
.at("https://doi.org/10.1145/2588555.2588562");
pub const HAT: Source = source(
    "Bailis et al. 2013",
    "Highly available transactions: virtues and limitations",
    "PVLDB 7(3)",
)
.at("https://doi.org/10.14778/2732232.2732237");
pub const COORDINATION: Source = source(
    "Bailis et al. 2014 (PVLDB)",
    "Coordination avoidance in database systems",
    "PVLDB 8(3)",
)
.at("https://doi.org/10.14778/2735508.2735509");
pub const END_TO_END: Source =
    source("Saltzer, Reed & Clark 1984", "End-to-end arguments in system design", "TOCS 2(4)")
        .at("https://doi.org/10.1145/357401.357402");
pub const VIOTTI: Source = source(
    "Viotti & Vukoli\u{107} 2016",
    "Consistency in non-transactional distributed storage systems",
    "ACM Computing Surveys 49(1)",
)
.at("https://doi.org/10.1145/2926965");
pub const SHAPIRO: Source =
    source("Shapiro et al. 2011", "Conflict-free replicated data types", "SSS")
        .at("https://doi.org/10.1007/978-3-642-24550-3_29");
pub const CALM: Source = source(
    "Hellerstein & Alvaro 2020",
    "Keeping CALM: when distributed consistency is easy",
    "CACM 63(9)",
)
.at("https://doi.org/10.1145/3369736");
pub const DYNAMO: Source =
    source("DeCandia et al. 2007", "Dynamo: Amazon's highly available key-value store", "SOSP")
        .at("https://doi.org/10.1145/1294261.1294281");
pub const DYNAMO_DB: Source = source(
    "Elhemali et al. 2022",
    "Amazon DynamoDB: a scalable, predictably performant, and fully managed NoSQL database service",
    "USENIX ATC",
)
.at("https://www.usenix.org/conference/atc22/presentation/elhemali");
pub const PNUTS: Source =
    source("Cooper et al. 2008", "PNUTS: Yahoo!'s hosted data serving platform", "PVLDB 1(2)")
        .at("https://doi.org/10.14778/1454159.1454167");
pub const FOUNDATION_DB: Source = source(
    "Zhou et al. 2021",
    "FoundationDB: a distributed unbundled transactional key value store",
    "SIGMOD",
)
.at("https://doi.org/10.1145/3448016.3457559");
pub const SPANNER: Source =
    source("Corbett et al. 2012", "Spanner: Google's globally-distributed database", "OSDI")
        .at("https://www.usenix.org/conference/osdi12/technical-sessions/presentation/corbett");
pub const BREWER: Source = source("Brewer 2017", "Spanner, TrueTime and the CAP theorem", "Google")
    .at("https://research.google/pubs/spanner-truetime-and-the-cap-theorem/");
pub const COCKROACH: Source =
    source("Cockroach Labs", "Follower reads", "CockroachDB documentation, v25.1")
        .at("https://www.cockroachlabs.com/docs/v25.1/follower-reads");
pub const COSMOS: Source =
    source("Microsoft", "Consistency levels in Azure Cosmos DB", "Azure documentation")
        .at("https://learn.microsoft.com/azure/cosmos-db/consistency-levels");
pub const MONGO: Source = source("MongoDB", "Read concern and write concern", "MongoDB manual")
    .at("https://www.mongodb.com/docs/manual/reference/read-concern/");
pub const CASSANDRA: Source =
    source("Apache Cassandra", "Dynamo: tunable consistency", "Cassandra documentation")
        .at("https://cassandra.apache.org/doc/latest/cassandra/architecture/dynamo.html");
pub const KAFKA: Source = source(
    "Apache Kafka",
    "Producer and topic configuration: acks, min.insync.replicas",
    "Kafka documentation",
)
.at("https://kafka.apache.org/documentation/");
pub const ALQURAAN: Source = source(
    "Alquraan et al. 2018",
    "An analysis of network-partitioning failures in cloud systems",
    "OSDI",
)
.at("https://www.usenix.org/conference/osdi18/presentation/alquraan");
pub const VINCENTY: Source = source(
    "Vincenty 1975",
    "Direct and inverse solutions of geodesics on the ellipsoid with application of nested equations",
    "Survey Review 23(176)",
).at("https://doi.org/10.1179/sre.1975.23.176.88");
pub const RFC_5681: Source = source("RFC 5681", "TCP congestion control", "IETF, 2009");
pub const RFC_6298: Source =
    source("RFC 6298", "Computing TCP's retransmission timer", "IETF, 2011");
pub const RFC_9000: Source =
    source("RFC 9000", "QUIC: a UDP-based multiplexed and secure transport", "IETF, 2021");
pub const RFC_9204: Source =
    source("RFC 9204", "QPACK: field compression for HTTP/3", "IETF, 2022");
