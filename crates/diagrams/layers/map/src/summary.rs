//! The short texts that explain each node in the pictures and the narration.

use super::latency_choice::wording;
use super::map::{MapNode, NODES};
use i18n::{tr, translate};

/// The id, the title and the summary of each node, in the order of the map.
const SUMMARIES: [(&str, &str, &str); NODES.len()] = [
    (
        "flp",
        tr!(const "FLP theorem"),
        tr!(const "No deterministic consensus protocol terminates in every run."),
    ),
    (
        "f-rounds",
        tr!(const "Round bound"),
        tr!(const "Consensus with f faults needs f + 1 rounds in the worst case."),
    ),
    (
        "messages",
        tr!(const "Message bound"),
        tr!(const "Tolerating f Byzantine nodes can take on the order of n + f² messages."),
    ),
    (
        "liars",
        tr!(const "Byzantine bound"),
        tr!(const "Without signatures, f Byzantine nodes require more than 3f processes."),
    ),
    (
        "silence",
        tr!(const "Slow or crashed"),
        tr!(const "No timeout can distinguish a crashed process from a slow one."),
    ),
    (
        "waiting",
        tr!(const "Read-write bound"),
        tr!(const "Sequential consistency makes reads or writes wait for the network."),
    ),
    ("light", tr!(const "Speed of light"), tr!(const "No message travels faster than light.")),
    (
        "generals",
        tr!(const "Two generals"),
        tr!(const "Two processes cannot be sure to agree by a deadline."),
    ),
    (
        "cap",
        tr!(const "CAP theorem"),
        tr!(const "During a partition, a store cannot be both consistent and available."),
    ),
    (
        "pacelc",
        tr!(const "PACELC"),
        tr!(const "Consistency costs availability in a partition, and latency otherwise."),
    ),
    (
        "calm",
        tr!(const "CALM theorem"),
        tr!(const "Only monotonic problems have consistent solutions without coordination."),
    ),
    ("weaker", tr!(const "Weaker problem"), tr!(const "Ask for less than consensus")),
    ("rounds", tr!(const "Lockstep rounds"), tr!(const "Treat silence as a fault")),
    ("coins", tr!(const "Random choices"), tr!(const "Flip a coin to break ties")),
    ("outvote", tr!(const "Byzantine quorums"), tr!(const "Outvote the faulty nodes")),
    ("timeouts", tr!(const "Timeouts"), tr!(const "Suspect silent nodes")),
    ("majorities", tr!(const "Majority quorums"), tr!(const "Make any two quorums overlap")),
    ("leases", tr!(const "Leases"), tr!(const "Act alone for a limited time")),
    ("refuse", tr!(const "Stay consistent (CP)"), tr!(const "Refuse requests without a quorum")),
    ("answer", tr!(const "Stay available (AP)"), tr!(const "Answer, even with stale data")),
    ("merge", tr!(const "Merge updates"), tr!(const "Accept updates in any order")),
    ("escrow", tr!(const "Coordinate or escrow"), tr!(const "Split a limit into shares")),
    ("close", tr!(const "Approximate agreement"), tr!(const "Nearly equal values")),
    ("broadcast", tr!(const "Reliable broadcast"), tr!(const "All deliver, or none")),
    ("flood-set", tr!(const "FloodSet"), tr!(const "Consensus in f + 1 rounds")),
    ("flood-min", tr!(const "k-set agreement"), tr!(const "At most k values")),
    ("ben-or", tr!(const "Ben-Or"), tr!(const "Consensus by coin flips")),
    ("rabin", tr!(const "Rabin's protocol"), tr!(const "Coins from a dealer")),
    ("common-coin", tr!(const "Common coin"), tr!(const "One shared coin")),
    ("local-coin", tr!(const "Local coins"), tr!(const "One coin per process")),
    ("chain", tr!(const "Longest chain"), tr!(const "Proof of work")),
    ("byzantine", tr!(const "Masking register"), tr!(const "Outvotes false replies")),
    ("pbft", tr!(const "PBFT"), tr!(const "All-to-all voting")),
    ("hotstuff", tr!(const "HotStuff"), tr!(const "Votes go to the leader")),
    ("raft", tr!(const "Raft"), tr!(const "A leader commits each write on a majority")),
    ("paxos", tr!(const "Paxos"), tr!(const "Each value needs votes from a majority")),
    ("lock", tr!(const "Lock service"), tr!(const "Leases and fencing tokens")),
    ("register", tr!(const "ABD register"), tr!(const "Reads write back")),
    ("breaker", tr!(const "Circuit breaker"), tr!(const "Fails fast")),
    ("dynamo", tr!(const "Dynamo"), tr!(const "Any replica takes writes; conflicts merge later")),
    ("gossip", tr!(const "Gossip"), tr!(const "Random peers sync")),
    ("data", tr!(const "CRDTs"), tr!(const "Mergeable data types")),
    ("bank", tr!(const "Bounded counter"), tr!(const "Never below zero")),
    ("clocks", tr!(const "Vector clocks"), tr!(const "Track causality")),
];

/// Returns the summary of a node.
pub fn summary(node: &MapNode) -> &'static str {
    let usual = SUMMARIES.iter().find(|row| row.0 == node.id).map_or(node.statement, |row| row.2);
    translate(wording(node).map_or(usual, |it| it.summary))
}

/// Returns the meaning of a node in the few plain words that fit into its box.
pub fn gist(node: &MapNode) -> &'static str {
    match node.id {
        _ if let Some(it) = wording(node) => translate(it.gist),
        "flp" => tr!("Consensus may never finish"),
        "f-rounds" => tr!("Each fault can cost a round"),
        "messages" => tr!("Faults cost extra messages"),
        "liars" => tr!("Under a third may be Byzantine"),
        "silence" => tr!("Silent nodes may be alive"),
        "waiting" => tr!("Reads or writes must wait"),
        "light" => tr!("Distance costs time"),
        "generals" => tr!("No sure agreement in time"),
        "cap" => tr!("A network split forces a choice"),
        "pacelc" => tr!("Consistency costs latency"),
        "calm" => tr!("Some tasks must coordinate"),
        "timeouts" => tr!("Stop waiting"),
        "refuse" => tr!("Refuse requests"),
        "answer" => tr!("Risk stale data"),
        "raft" => tr!("Elects a leader"),
        "paxos" => tr!("Majority votes"),
        "dynamo" => tr!("Has no leader"),
        _ => summary(node),
    }
}

/// Returns a shorter title for a small box, or an empty text.
pub fn short_title(node: &MapNode) -> &'static str {
    match node.id {
        _ if let Some(it) = wording(node) => translate(it.short_title),
        "close" => tr!("Approx. agreement"),
        "broadcast" => tr!("Broadcast"),
        "escrow" => tr!("Escrow"),
        "refuse" => tr!("Stay consistent"),
        "answer" => tr!("Stay available"),
        _ => "",
    }
}

/// Returns a node's name as a title. Theorems that are named by an acronym are called theorems.
pub fn title(node: &MapNode) -> &'static str {
    let usual = SUMMARIES.iter().find(|row| row.0 == node.id).map_or(node.name, |row| row.1);
    translate(wording(node).map_or(usual, |it| it.title))
}
