//! The sources that only the errata and the glossary cite.

use super::Source;
use super::sources::source;

pub const SOURCES: &[Source] = &[
    source(
        "Aguilera & Toueg 2012",
        "The correctness proof of Ben-Or's randomized consensus algorithm",
        "Distributed Computing 25(5)",
    )
    .at("https://doi.org/10.1007/s00446-012-0162-z"),
    source("Alpern & Schneider 1985", "Defining liveness", "IPL 21(4)")
        .at("https://doi.org/10.1016/0020-0190(85)90056-0"),
    source(
        "Bailis et al. 2012",
        "Probabilistically bounded staleness for practical partial quorums",
        "PVLDB 5(8)",
    )
    .at("https://doi.org/10.14778/2212351.2212359"),
    source(
        "Brewer 2012",
        "CAP twelve years later: how the \"rules\" have changed",
        "IEEE Computer 45(2)",
    )
    .at("https://doi.org/10.1109/MC.2012.37"),
    source("Cardwell et al. 2016", "BBR: congestion-based congestion control", "ACM Queue 14(5)")
        .at("https://doi.org/10.1145/3012426.3022184"),
    source("Gifford 1979", "Weighted voting for replicated data", "SOSP")
        .at("https://doi.org/10.1145/800215.806583"),
    source("Hayashibara et al. 2004", "The φ accrual failure detector", "SRDS")
        .at("https://doi.org/10.1109/RELDIS.2004.1353004"),
    source("Kleppmann 2016", "How to do distributed locking", "Blog post")
        .at("https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html"),
    source("Kulkarni et al. 2014", "Logical physical clocks", "OPODIS")
        .at("https://doi.org/10.1007/978-3-319-14472-6_2"),
    source("Lamport 1977", "Proving the correctness of multiprocess programs", "IEEE TSE SE-3(2)")
        .at("https://doi.org/10.1109/TSE.1977.229904"),
    source(
        "Lamport 1978",
        "Time, clocks, and the ordering of events in a distributed system",
        "CACM 21(7)",
    )
    .at("https://doi.org/10.1145/359545.359563"),
    source(
        "Lamport 1979",
        "How to make a multiprocessor computer that correctly executes multiprocess programs",
        "IEEE Trans. Computers C-28(9)",
    )
    .at("https://doi.org/10.1109/TC.1979.1675439"),
    source("Lamport, Shostak & Pease 1982", "The Byzantine generals problem", "TOPLAS 4(3)")
        .at("https://doi.org/10.1145/357172.357176"),
    source(
        "Mostéfaoui, Rajsbaum & Raynal 2003",
        "Conditions on input vectors for consensus solvability in asynchronous distributed systems",
        "JACM 50(6)",
    ),
    source(
        "Ongaro & Ousterhout 2014",
        "In search of an understandable consensus algorithm",
        "USENIX ATC",
    )
    .at("https://www.usenix.org/conference/atc14/technical-sessions/presentation/ongaro"),
    source(
        "Papadimitriou 1979",
        "The serializability of concurrent database updates",
        "JACM 26(4)",
    )
    .at("https://doi.org/10.1145/322154.322158"),
    source(
        "Parker et al. 1983",
        "Detection of mutual inconsistency in distributed systems",
        "IEEE TSE SE-9(3)",
    )
    .at("https://doi.org/10.1109/TSE.1983.236733"),
    source(
        "Schlichting & Schneider 1983",
        "Fail-stop processors: an approach to designing fault-tolerant computing systems",
        "TOCS 1(3)",
    )
    .at("https://doi.org/10.1145/357369.357371"),
    source("Student 1908", "The probable error of a mean", "Biometrika 6(1)")
        .at("https://doi.org/10.1093/biomet/6.1.1"),
    source(
        "Thomas 1979",
        "A majority consensus approach to concurrency control for multiple copy databases",
        "TODS 4(2)",
    )
    .at("https://doi.org/10.1145/320071.320076"),
    source("Vogels 2009", "Eventually consistent", "CACM 52(1)")
        .at("https://doi.org/10.1145/1435417.1435432"),
    source(
        "Wilson 1927",
        "Probable inference, the law of succession, and statistical inference",
        "JASA 22(158)",
    )
    .at("https://doi.org/10.1080/01621459.1927.10502953"),
    source("Helland 2012", "Idempotence is not a medical condition", "ACM Queue 10(4)")
        .at("https://doi.org/10.1145/2181796.2187821"),
    source("RFC 677", "The maintenance of duplicate databases", "IETF"),
    source("RFC 9002", "QUIC loss detection and congestion control", "IETF"),
    source("RFC 9112", "HTTP/1.1", "IETF"),
    source("RFC 9113", "HTTP/2", "IETF"),
    source("RFC 9114", "HTTP/3", "IETF"),
    source("RFC 9293", "Transmission Control Protocol (TCP)", "IETF"),
];
