//! The glossary, which defines each technical term in a short paragraph.

use serde::Serialize;

/// A glossary entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Term {
    /// The term as the glossary lists it.
    pub name: &'static str,
    /// Other forms of the term that appear in texts, in lower case.
    pub forms: &'static [&'static str],
    /// The definition.
    pub meaning: &'static str,
    /// The source of the definition.
    pub source: &'static str,
}

const fn term(
    name: &'static str,
    forms: &'static [&'static str],
    meaning: &'static str,
    source: &'static str,
) -> Term {
    Term { name, forms, meaning, source }
}

/// The source of a term that is specific to this atlas.
const HERE: &str = "This atlas";

/// All terms, in alphabetical order.
pub const TERMS: &[Term] = &[
    term(
        "additive back-off",
        &["additive"],
        "A timeout that grows by a fixed amount after each false suspicion. If message delays have an upper bound, even an unknown one, the timeout eventually exceeds that bound and the false suspicions stop.",
        "Chandra & Toueg 1996, figure 10",
    ),
    term(
        "adversary",
        &[],
        "The imagined opponent that controls the schedule in a proof. It chooses the order of messages and steps, and which process crashes when. It sees every state, but cannot predict future coin flips.",
        "Fischer, Lynch & Paterson 1985; Ben-Or 1983",
    ),
    term(
        "agreement",
        &[],
        "No two processes decide different values. Agreement is one of the three requirements of consensus. It is a safety property, so a single violation can never be undone.",
        "Fischer, Lynch & Paterson 1985, section 2",
    ),
    term(
        "asynchronous",
        &["asynchrony"],
        "A system is asynchronous if message delays and processing times have no upper bound. A waiting process cannot distinguish a crashed process from a slow one.",
        "Fischer, Lynch & Paterson 1985, section 1",
    ),
    term(
        "availability",
        &["available"],
        "In the CAP theorem, every request that reaches a non-failed node eventually receives a response. There is no deadline. Availability as a percentage is a different concept: the share of requests or of time for which a service works.",
        "Gilbert & Lynch 2002, section 2.2",
    ),
    term(
        "ballot",
        &["ballots"],
        "A numbered attempt by one proposer to get a value chosen. The proposer first asks a quorum which value a lower-numbered ballot may have chosen, and then proposes that value.",
        "Lamport 1998 (Paxos)",
    ),
    term(
        "bivalent",
        &["bivalence"],
        "A configuration is bivalent if both decisions, 0 and 1, are still reachable from it. The FLP proof shows that an adversary can keep a protocol in bivalent configurations forever.",
        "Fischer, Lynch & Paterson 1985, section 3",
    ),
    term(
        "Byzantine",
        &["byzantine node", "byzantine nodes", "byzantine fault", "byzantine faults"],
        "A Byzantine node is a faulty process that may behave arbitrarily: it can send false messages, send nothing, or send conflicting messages to different processes. Without bounds on message delay, agreement among n processes tolerates f Byzantine nodes only if n > 3f.",
        "Lamport, Shostak & Pease 1982; Bracha & Toueg 1985",
    ),
    term(
        "CAP",
        &[],
        "The theorem that, in a network that may lose messages, no read/write register is both linearizable and available in every run. During a partition, a service must give up one of the two properties.",
        "Gilbert & Lynch 2002, theorem 1",
    ),
    term(
        "causal consistency",
        &["causal"],
        "A consistency model in which a client that sees a write also sees every write that it depends on. Different clients may see concurrent writes in different orders.",
        "Ahamad et al. 1995",
    ),
    term(
        "coin",
        &["coins"],
        "A random, unpredictable choice made by a process. An adversary that cannot predict the coin cannot schedule messages to counter it, so a randomized protocol terminates with probability 1.",
        "Ben-Or 1983",
    ),
    term(
        "confidence interval",
        &["confidence band"],
        "A range, computed from a sample, that estimates the true mean. Over many samples, 95 % of these ranges contain the true mean. The width is inversely proportional to the square root of the number of runs.",
        "Student 1908; for shares Wilson 1927",
    ),
    term(
        "configuration",
        &["configurations"],
        "The global state of a system at one moment: the state of every process and all messages in flight.",
        "Fischer, Lynch & Paterson 1985, section 2",
    ),
    term(
        "congestion window",
        &[],
        "The maximum number of unacknowledged bytes that a sender may have in flight. The window grows as acknowledgments arrive, and shrinks when packets are lost.",
        "RFC 5681; RFC 9002, section 7",
    ),
    term(
        "consensus",
        &[],
        "The problem of agreeing on one value. Each process proposes a value. The processes that do not crash must all decide the same value (agreement), must decide a proposed value (validity), and must decide eventually (termination).",
        "Fischer, Lynch & Paterson 1985; Chandra & Toueg 1996",
    ),
    term(
        "context capsule",
        &["capsule", "capsules"],
        "Metadata that is passed along with a call to preserve a guarantee across services: a session token, an idempotency key, the caller's identity or a mode. The receiving service must check this metadata.",
        HERE,
    ),
    term(
        "coordinator",
        &["coordinators"],
        "The replica that receives a client's request, forwards it to the other replicas, and responds once enough of them have replied.",
        "DeCandia et al. 2007 (Dynamo), section 4.5",
    ),
    term(
        "CRDT",
        &["crdts", "replicated data type"],
        "A conflict-free replicated data type. Replicas accept updates without coordination, and replicas that have received the same updates have the same state.",
        "Shapiro et al. 2011",
    ),
    term(
        "detection time",
        &[],
        "The time from a crash until the failure detector permanently suspects the crashed process. Its symbol is T_D.",
        "Chen, Toueg & Aguilera 2002, section 2",
    ),
    term(
        "election timeout",
        &["election timeouts"],
        "The time that a follower waits without hearing from a leader before it starts an election. Raft randomizes this timeout, so that two followers rarely become candidates at the same time.",
        "Ongaro & Ousterhout 2014 (Raft), section 5.2",
    ),
    term(
        "eventually consistent",
        &["eventual consistency"],
        "A store is eventually consistent if all replicas converge to the same state after writes stop. The model guarantees nothing about reads before that point.",
        "Vogels 2009",
    ),
    term(
        "failure detector",
        &["failure detectors"],
        "A module in each process that lists the processes that it suspects of having crashed. It may be wrong. Its completeness and accuracy guarantees determine which problems it can help to solve.",
        "Chandra & Toueg 1996",
    ),
    term(
        "fair",
        &["fairness"],
        "A schedule is fair if every process that does not crash takes infinitely many steps and eventually receives every message sent to it. The non-terminating run in the FLP proof is fair: no message is delayed forever.",
        "Fischer, Lynch & Paterson 1985, section 2 (admissible runs)",
    ),
    term(
        "fencing token",
        &["fencing tokens"],
        "A number that is issued with a lock or lease and increases with every grant. The protected resource rejects any request whose token is lower than one it has already seen. Chubby calls it a sequencer.",
        "Burrows 2006, section 2.4; Kleppmann 2016",
    ),
    term(
        "flow control",
        &["flow-control credit"],
        "A mechanism by which a receiver advertises how many bytes it can buffer. A sender that has used up this credit must wait, even if the network is idle.",
        "RFC 9293, section 3.8; RFC 9000, section 4",
    ),
    term(
        "FLP",
        &[],
        "The theorem of Fischer, Lynch and Paterson. In an asynchronous system, no deterministic protocol solves consensus in every run in which at most one process crashes.",
        "Fischer, Lynch & Paterson 1985, theorem 1",
    ),
    term(
        "frame",
        &["frames"],
        "A unit of application data that belongs to one stream. A transport protocol may put several frames into one packet, or split one frame across two packets.",
        "RFC 9113, section 4; RFC 9000, section 12.4",
    ),
    term(
        "global stabilization time",
        &["gst"],
        "An unknown point in time, abbreviated GST, after which every message arrives within a bounded delay. Before GST, the network guarantees nothing.",
        "Dwork, Lynch & Stockmeyer 1988",
    ),
    term(
        "head-of-line blocking",
        &[],
        "A delay in which received data waits for unrelated data that is ahead of it in the same queue. TCP orders all data of a connection in one queue. QUIC has one queue per stream.",
        "RFC 9114, section 1.1",
    ),
    term(
        "heartbeat",
        &["heartbeats"],
        "A periodic message that shows that its sender is alive. When heartbeats stop arriving, a failure detector starts to suspect the sender.",
        "Chandra & Toueg 1996; Chen, Toueg & Aguilera 2002",
    ),
    term(
        "hint",
        &["hints", "hinted handoff"],
        "A write that one replica stores on behalf of an unreachable replica, labelled with the intended recipient. The write is forwarded when the recipient is reachable again. This is called hinted handoff.",
        "DeCandia et al. 2007 (Dynamo), section 4.6",
    ),
    term(
        "history",
        &["histories"],
        "The record of a run as its clients observed it: the start time, end time and result of every operation. A consistency checker examines only the history.",
        "Herlihy & Wing 1990, section 2",
    ),
    term(
        "hybrid clock",
        &["hybrid clocks", "hybrid logical clock"],
        "A timestamp that follows a process's physical clock, but is advanced past the timestamp of every received message. An effect always has a later timestamp than its cause, and timestamps stay as close to real time as the physical clocks do.",
        "Kulkarni et al. 2014",
    ),
    term(
        "idempotence",
        &["idempotent", "idempotency", "idempotency key"],
        "An operation is idempotent if executing it twice has the same effect as executing it once. A store achieves this by recording an idempotency key that the client sends with every retry.",
        "Helland 2012",
    ),
    term(
        "indulgent",
        &["indulgence"],
        "A protocol is indulgent if it stays safe no matter how inaccurate its timeouts are. A false suspicion can delay a decision, but never violates agreement.",
        "Guerraoui 2000",
    ),
    term(
        "intervention",
        &["interventions"],
        "An action that you apply to a run, such as disconnecting a link, crashing a server or dropping a packet. The page's URL records every intervention, so anyone who opens the URL sees the same run.",
        HERE,
    ),
    term(
        "Lamport's clock",
        &["lamport's clocks", "lamport clock", "lamport clocks"],
        "A counter that a process increments at each event and advances past the timestamp of every received message. An effect has a higher timestamp than its cause, but a higher timestamp does not imply a causal relation.",
        "Lamport 1978",
    ),
    term(
        "last write wins",
        &["last-write-wins", "last writer wins", "lww"],
        "A conflict resolution rule that keeps the write with the later timestamp and silently discards the other write. The timestamps come from clocks, so clock skew can select the wrong write.",
        "Johnson & Thomas 1975 (RFC 677)",
    ),
    term(
        "lease",
        &["leases"],
        "A time-limited right, such as the right to serve reads locally. It is safe for reads if clocks run at nearly the same rate, even during a pause, and the holder checks its clock for each read. A write to another service can arrive after the lease has expired, so it also needs a fencing token.",
        "Gray & Cheriton 1989",
    ),
    term(
        "linearizable",
        &["linearizability", "atomic"],
        "A history is linearizable if every operation appears to take effect at a single instant between its start and its end. A read that starts after a write has completed returns that write or a later one.",
        "Herlihy & Wing 1990",
    ),
    term(
        "liveness",
        &[],
        "A liveness property states that something good eventually happens. Any finite run can still be extended to satisfy the property, so no finite run can demonstrate a violation.",
        "Lamport 1977; Alpern & Schneider 1985",
    ),
    term(
        "majority",
        &["majorities"],
        "More than half of the nodes. Any two majorities share at least one node, which carries information from one majority to the other.",
        "Thomas 1979; Gifford 1979",
    ),
    term(
        "mistake",
        &["mistakes", "false suspicion", "false suspicions"],
        "A false suspicion: a failure detector suspects a process that is alive. Mistakes are measured by the time between them (T_MR) and by their duration (T_M).",
        "Chen, Toueg & Aguilera 2002, section 2",
    ),
    term(
        "PACELC",
        &[],
        "A classification of replicated stores. During a partition (P), a store trades availability (A) against consistency (C). Else (E), it trades latency (L) against consistency (C).",
        "Abadi 2012",
    ),
    term(
        "partial synchrony",
        &["partially synchronous"],
        "A timing model in which message delays and processing times have bounds, but the bounds are unknown or hold only after some point in time. Consensus is solvable in this model if fewer than half of the processes crash.",
        "Dwork, Lynch & Stockmeyer 1988",
    ),
    term(
        "partition",
        &["partitions", "partitioned", "network partition", "network partitions"],
        "A network failure in which messages between groups of nodes are lost, in one direction or in both. The nodes on both sides keep running.",
        "Gilbert & Lynch 2002, section 2.3",
    ),
    term(
        "Paxos",
        &[],
        "A consensus protocol based on numbered ballots. A proposer first asks a majority which value may already have been chosen, and then asks a majority to accept a value. Paxos is safe regardless of timing.",
        "Lamport 1998",
    ),
    term(
        "phi",
        &["phi accrual", "accrual"],
        "A suspicion level: minus the base-10 logarithm of the probability that a heartbeat of a live process arrives this late or later. By the detector's model, one such heartbeat in 1,000 is late enough to reach phi 3. Phi does not give the probability that a suspicion is wrong.",
        "Hayashibara et al. 2004",
    ),
    term(
        "PTO",
        &["probe timeout"],
        "Probe timeout: the time that a QUIC sender waits for an acknowledgment before it sends a probe. It is the sum of the smoothed round-trip time, four times its variation, and the peer's maximum acknowledgment delay. It doubles each time it expires.",
        "RFC 9002, section 6.2",
    ),
    term(
        "quorum",
        &["quorums"],
        "A set of replicas that must respond for an operation to succeed. With N replicas, read quorums of size R and write quorums of size W, R + W > N ensures that every read quorum overlaps the quorum of the latest completed write.",
        "Gifford 1979",
    ),
    term(
        "Raft",
        &[],
        "A consensus protocol for a replicated log. A majority elects one leader per term. The leader orders all writes, and acknowledges a write once a majority has stored it.",
        "Ongaro & Ousterhout 2014",
    ),
    term(
        "read repair",
        &[],
        "A way to update stale replicas. When replicas answer a read with different versions, the coordinator sends the newest version to the replicas that lack it.",
        "DeCandia et al. 2007 (Dynamo), section 5",
    ),
    term(
        "read your writes",
        &["read-your-writes"],
        "A session guarantee that a client's read reflects all earlier writes by the same client. It guarantees nothing about the writes of other clients.",
        "Terry et al. 1994",
    ),
    term("replica", &["replicas"], "A server that holds a copy of the data.", "Gifford 1979"),
    term(
        "retransmission timeout",
        &["rto"],
        "The time that a TCP sender waits for an acknowledgment before it retransmits, abbreviated RTO. It is the smoothed round-trip time plus four times its variation, and it doubles each time it expires.",
        "RFC 6298",
    ),
    term(
        "safety",
        &[],
        "A safety property states that nothing bad ever happens. Every violation is visible in a finite prefix of the run.",
        "Lamport 1977; Alpern & Schneider 1985",
    ),
    term(
        "schedule",
        &["schedules"],
        "The order in which processes take steps and messages are delivered. The schedule and the inputs fully determine the behaviour of a deterministic protocol.",
        "Fischer, Lynch & Paterson 1985, section 2",
    ),
    term(
        "seed",
        &["seeds"],
        "The number that initializes the random number generator of a run. The same seed and settings produce the same run, event by event, on every machine.",
        HERE,
    ),
    term(
        "sequential consistency",
        &["sequentially consistent"],
        "A consistency model in which all results match a single total order of operations that preserves each client's own order. Unlike linearizability, it need not respect the real-time order between clients.",
        "Lamport 1979",
    ),
    term(
        "serializable",
        &["serializability"],
        "Transactions are serializable if their results are the same as if they had run one at a time, in some order. That order need not respect real time.",
        "Papadimitriou 1979",
    ),
    term(
        "sibling",
        &["siblings"],
        "One of several versions that a key holds at the same time because they were written concurrently. The client that reads siblings must merge them.",
        "DeCandia et al. 2007 (Dynamo), section 4.4",
    ),
    term(
        "sloppy quorum",
        &["sloppy quorums"],
        "A quorum drawn from the first N reachable servers instead of the N servers that own the key. More writes succeed, but a read quorum may not overlap the write quorum.",
        "DeCandia et al. 2007 (Dynamo), section 4.6",
    ),
    term(
        "split brain",
        &["split-brain"],
        "A failure in which two parts of a system each act as the sole authority, and both accept writes. Overlapping quorums prevent split brain.",
        "Alquraan et al. 2018",
    ),
    term(
        "stale",
        &["stale read", "stale reads"],
        "A read is stale if it misses a write that completed before the read began.",
        "Herlihy & Wing 1990; Bailis et al. 2012",
    ),
    term(
        "term",
        &["terms"],
        "Raft's logical clock: a number that increases with each election. A term has at most one leader, and a server that sees a higher term adopts it.",
        "Ongaro & Ousterhout 2014 (Raft), section 5.1",
    ),
    term(
        "termination",
        &[],
        "Every process that does not crash eventually decides. Termination is one of the three requirements of consensus. It is a liveness property.",
        "Chandra & Toueg 1996",
    ),
    term(
        "timeout",
        &["timeouts"],
        "A limit on how long a process waits for a message. When the timeout expires, the process retries, gives up or suspects the sender. In an asynchronous system, an expired timeout does not prove a crash.",
        "Chandra & Toueg 1996",
    ),
    term(
        "univalent",
        &["0-valent", "1-valent"],
        "A configuration is univalent if only one decision is reachable from it, even if no process has decided yet. It is called 0-valent or 1-valent according to that decision.",
        "Fischer, Lynch & Paterson 1985, section 3",
    ),
    term(
        "valency",
        &["valencies"],
        "The set of decisions that are reachable from a configuration: both (bivalent) or only one (univalent). Valency describes which outcomes are possible, not how likely they are.",
        "Fischer, Lynch & Paterson 1985, section 3",
    ),
    term(
        "validity",
        &[],
        "The decided value was proposed by some process. This requirement rules out trivial protocols, such as one that always decides 0.",
        "Chandra & Toueg 1996",
    ),
    term(
        "vector clock",
        &["vector clocks"],
        "A timestamp with one counter per process. A process increments its own counter at each event, and takes the maximum of each counter when a message arrives. One event happened before another exactly if its vector is smaller. A version vector looks the same, but counts only writes to a piece of data.",
        "Charron-Bost 1991; Baquero 2011",
    ),
    term(
        "version vector",
        &["version vectors"],
        "One counter per server, which gives the number of that server's writes that a version includes. A version replaces another if none of its counters is smaller. If neither replaces the other, they are siblings. The Dynamo paper calls its version vectors vector clocks.",
        "Parker et al. 1983",
    ),
    term(
        "virtual time",
        &[],
        "The simulator's clock. It jumps from one event to the next, so the real time that a run takes depends on its number of events, not on its simulated delays.",
        HERE,
    ),
];

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn terms_stand_in_the_order_of_the_alphabet() {
        let names = TERMS.iter().map(|term| term.name.to_lowercase()).collect::<Vec<_>>();
        assert!(names.is_sorted_by(|one, next| one < next), "{names:?}");
    }

    #[test]
    fn a_word_means_one_term() {
        let mut words = BTreeSet::new();
        for term in TERMS {
            for form in term.forms {
                assert_eq!(*form, form.to_lowercase(), "{}", term.name);
            }
            let forms = term.forms.iter().map(|form| (*form).to_owned());
            for word in forms.chain([term.name.to_lowercase()]) {
                assert!(words.insert(word.clone()), "{word} is listed twice");
            }
        }
    }

    #[test]
    fn a_meaning_is_whole_sentences_with_a_source() {
        for Term { name, meaning, source, .. } in TERMS {
            assert!(meaning.ends_with('.') && meaning.len() <= 320, "{name}: {}", meaning.len());
            assert!(!source.is_empty() && !source.ends_with('.'), "{name}");
        }
    }
}
