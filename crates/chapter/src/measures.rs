//! Short definitions of every metric and verdict.

mod layers;
mod stores;

use stores::{
    EVIDENCE, EVIDENCE_COST, FRONTIER, GUARANTEES, GUARDIAN, LATENCY, MODES, PACELC, QUORUMS,
};

/// A list of definitions, each with the id of a metric or verdict and its text.
pub type Definitions = &'static [(&'static str, &'static str)];

/// Returns the definitions of the metrics and verdicts of the diagram with this id. A diagram of a
/// replicated store also gets the definitions that all stores share.
#[must_use]
pub fn of(id: &str) -> Vec<(&'static str, &'static str)> {
    let (own, store) = match id {
        "flp-triangle" => (FLP_TRIANGLE, false),
        "bivalence" => (BIVALENCE, false),
        "cap" => (&[][..], true),
        "pacelc" => (PACELC, true),
        "evidence" => (EVIDENCE, true),
        "latency" => (LATENCY, true),
        "guarantees" => (GUARANTEES, true),
        "guardian" => (GUARDIAN, true),
        "layers" => (layers::LAYERS, false),
        "modes" => (MODES, true),
        "quorums" => (QUORUMS, true),
        "hol" => (HOL, false),
        "partitions" => (PARTITIONS, false),
        "evidence-cost" => (EVIDENCE_COST, true),
        "frontier" => (FRONTIER, true),
        _ => (&[][..], false),
    };
    own.iter().chain(if store { STORE } else { &[] }).copied().collect()
}

/// Diagram 1, the FLP triangle.
const FLP_TRIANGLE: Definitions = &[
    (
        "agreement",
        "No two processes decide differently, one that crashes later included. (Fischer, Lynch & Paterson 1985)",
    ),
    (
        "validity",
        "What is decided was proposed by some process. Without it, always deciding 0 would do.",
    ),
    (
        "termination",
        "Every process that does not crash decides in the end. A run that is cut short refutes nothing; one that comes back to where it was, with the adversary to do the same again, never ends.",
    ),
    ("delivered", "Messages that arrived at a process up to now, heartbeats left out."),
    (
        "undecided",
        "Messages that arrived before the last process that had to decide did, up to now.",
    ),
    (
        "slowest",
        "The longest time that a message which has arrived was under way, in milliseconds.",
    ),
    ("crashes", "Processes that have crashed up to now, of the most that may."),
    (
        "rounds",
        "The number of the latest round, of Paxos the latest ballot, that a process has begun, up to the last decision.",
    ),
    (
        "decided",
        "The time from the start until every process that has not crashed had decided, in milliseconds.",
    ),
];

/// Diagram 2, the undecided run.
const BIVALENCE: Definitions = &[
    (
        "decided",
        "Whether some process has decided. A run that goes round a cycle of undecided configurations can go on for ever.",
    ),
    ("agreement", "No two processes decide differently. (Fischer, Lynch & Paterson 1985)"),
    ("validity", "What is decided was the input of some process."),
    (
        "fair",
        "Whether every process keeps taking steps and every message that is still of use arrives in the end. The theorem is about such runs: an adversary may make a message late, never lose it.",
    ),
    ("undecided", "Deliveries before the first decision, up to now."),
    (
        "bivalent",
        "Deliveries up to now after which both 0 and 1 could still be decided, known from a search of all schedules.",
    ),
    ("hand", "Deliveries that you chose yourself."),
    ("crashes", "Processes that have crashed; the theorem allows one."),
    ("losses", "Messages lost. Every message arrives here in the end."),
    ("oldest", "How many deliveries the message that has waited longest has waited."),
    ("suspicions", "How often a process suspected another of having crashed."),
    ("mistakes", "How many of these suspicions were of a process that had not crashed."),
    ("round", "The round of the protocol in which the first process decided."),
    (
        "states",
        "All configurations that any schedule can reach: the state of every process, with the messages in flight.",
    ),
    (
        "settled",
        "The most deliveries that any schedule can take to the first decision once clocks or the detector can be trusted.",
    ),
    ("measured", "The same, measured: 400 runs in which each next delivery was drawn at random."),
    (
        "chance",
        "The chance that nobody has decided after four rounds if each next delivery is drawn at random, computed from all schedules.",
    ),
    (
        "adversary",
        "The same chance if an adversary who sees everything, coins included, picks each delivery.",
    ),
];

/// A replicated store.
const STORE: Definitions = &[
    (
        "linearizable",
        "Whether all operations of the clients can be put in one order in which each read returns the last write before it, and which respects real time: what returned before another began comes first. (Herlihy & Wing 1990)",
    ),
    (
        "available",
        "Whether every request that reached a live replica was answered within the client's timeout and attempts. In CAP's sense this must hold at every replica that has not failed; a request that the network lost before says nothing. (Gilbert & Lynch 2002)",
    ),
    ("election-safety", "At most one leader is elected in a term. (Ongaro 2014, figure 3.2)"),
    (
        "log-safety",
        "The four other safety properties of Raft's logs: leaders only append, logs match, leaders are complete, state machines apply the same. (Ongaro 2014, figure 3.2)",
    ),
    (
        "no-lost-write",
        "Whether every acknowledged write is still on some replica, or was replaced by a write whose author had seen it.",
    ),
    (
        "converged",
        "Whether every running replica has all that was written before the network was healed.",
    ),
    (
        "availability-larger",
        "The share of the requests that reached the larger side of a cut which were answered, in percent.",
    ),
    (
        "availability-smaller",
        "The share of the requests that reached the smaller side of a cut which were answered, in percent.",
    ),
    ("reads", "Reads that returned a value."),
    ("writes", "Writes that were acknowledged."),
    (
        "refused",
        "Requests that reached a replica and were refused, or not answered within the timeout and attempts.",
    ),
    (
        "lost",
        "Acknowledged writes that are gone: no replica holds the value, nor one written by somebody who had seen it. Last writer wins discards such writes, and so does a failover to a replica that lacked them.",
    ),
    (
        "astray",
        "Requests that the client gave up because the network lost them, or their answers, between client and replica. They count neither for nor against availability.",
    ),
    (
        "stale",
        "Reads that returned a value although a newer one had been acknowledged before they began.",
    ),
    (
        "oldest",
        "The longest time between the acknowledgement of a newer write and a read that missed it, in seconds.",
    ),
    ("versions", "The most acknowledged newer writes that a read missed."),
    ("p50", "The median time from a request to its answer, in milliseconds."),
    ("p99", "99 of 100 answered requests took at most this long, in milliseconds."),
    ("elections", "How often a server stood for election."),
    ("leaders", "How many elections were won."),
    ("terms", "Terms used up for each leader elected; 1 means that no vote was split."),
    ("split-votes", "Terms in which no leader was elected."),
    ("leaderless", "Time from a leader's crash to the election of the next, in milliseconds."),
    (
        "converge",
        "Time from the healing of the network until every running replica has what was written before, in milliseconds.",
    ),
];

/// Diagram 11, head-of-line blocking.
const HOL: Definitions = &[
    (
        "tcp-order",
        "Whether each frame reached the application once, and after all before it on its stream.",
    ),
    (
        "quic-order",
        "Whether each frame reached the application once, and after all before it on its stream.",
    ),
    (
        "tcp-held",
        "Whether a frame had to wait although it and all before it on its own stream had arrived. TCP has one order for all streams, so a gap in one holds up the others. (RFC 9113, sec. 5)",
    ),
    (
        "quic-held",
        "Whether a frame had to wait although it and all before it on its own stream had arrived. QUIC orders each stream by itself. (RFC 9000, sec. 2.2)",
    ),
    (
        "tcp-stalled",
        "The share of frames that reached the application later than they would have without losses, in percent.",
    ),
    (
        "quic-stalled",
        "The share of frames that reached the application later than they would have without losses, in percent.",
    ),
    (
        "tcp-mean",
        "How much later than without losses a frame reached the application, on average over all frames, in milliseconds.",
    ),
    (
        "quic-mean",
        "How much later than without losses a frame reached the application, on average over all frames, in milliseconds.",
    ),
    ("tcp-p99", "99 of 100 frames were at most this much late, in milliseconds."),
    ("quic-p99", "99 of 100 frames were at most this much late, in milliseconds."),
    ("tcp-done", "When the application had everything, in seconds from the start."),
    ("quic-done", "When the application had everything, in seconds from the start."),
    ("tcp-goodput", "What reached the application per second, without what was sent again."),
    ("quic-goodput", "What reached the application per second, without what was sent again."),
    ("tcp-again", "Packets that carried bytes which had been sent before."),
    ("quic-again", "Packets that carried bytes which had been sent before."),
    (
        "tcp-stalled-closed",
        "The share of late frames to expect, from the chance of a loss alone: a frame is late if any packet sent shortly before its own was lost.",
    ),
    (
        "quic-stalled-closed",
        "The share of late frames to expect, from the chance of a loss alone: a frame is late if a packet of its own stream sent shortly before was lost.",
    ),
    ("tcp-mean-closed", "The mean delay to expect from the chance of a loss alone."),
    ("quic-mean-closed", "The mean delay to expect from the chance of a loss alone."),
    ("done-closed", "When everything is to be expected there, from the chance of a loss alone."),
    (
        "goodput-closed",
        "The throughput that random losses allow NewReno: in proportion to one over the round trip and over the square root of the loss. (Mathis et al. 1997)",
    ),
];

/// Diagram 12, kinds of partition.
const PARTITIONS: Definitions = &[
    (
        "complete",
        "Whether every process that has crashed is suspected by every process that is up. (Chandra & Toueg 1996, sec. 2.2)",
    ),
    (
        "accurate",
        "Whether no process that is up is suspected by another that is up. (Chandra & Toueg 1996, sec. 2.3)",
    ),
    ("leader", "Whether Raft has kept its first leader. Every change costs an election."),
    (
        "detect",
        "The time from the first crash until one watcher suspects the crashed process for good, in milliseconds. T_D in Chen, Toueg & Aguilera 2002.",
    ),
    ("detects", "The mean of that time over all watchers, in milliseconds."),
    ("mistakes", "How often a process that was up came to be suspected, over all pairs."),
    (
        "rate",
        "Wrong suspicions per minute of one process by one other. \u{3bb}_M in Chen, Toueg & Aguilera 2002.",
    ),
    (
        "recurrence",
        "The mean time from one wrong suspicion to the next of the same pair, in milliseconds: T_MR, one over the rate.",
    ),
    (
        "duration",
        "How long a wrong suspicion lasted on average, in milliseconds. T_M in Chen, Toueg & Aguilera 2002.",
    ),
    (
        "accuracy",
        "The share of time in which a process that was up was trusted, over all pairs, in percent. P_A in Chen, Toueg & Aguilera 2002.",
    ),
    ("beats", "Heartbeats sent per second by all processes together."),
    ("probes", "SWIM's probes and answers sent per second by all processes together."),
    ("elections", "How often a Raft server stood for election."),
];
