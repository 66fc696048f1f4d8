//! The short texts that explain each node in the pictures and the narration.

use super::map::{MapNode, NODES};

/// The id and the summary of each node, in the order of the map.
const SUMMARIES: [(&str, &str); NODES.len()] = [
    ("flp", "No deterministic consensus protocol terminates in every run."),
    ("f-rounds", "Consensus with f faults needs f + 1 rounds in the worst case."),
    ("messages", "Tolerating f Byzantine nodes can take on the order of n + f² messages."),
    ("liars", "Consensus with f Byzantine nodes needs more than 3f processes."),
    ("silence", "No timeout can distinguish a crashed process from a slow one."),
    ("waiting", "Sequential consistency makes reads or writes wait for the network."),
    ("light", "No message travels faster than light."),
    ("generals", "Two processes cannot be sure to agree by a deadline."),
    ("cap", "During a partition, a store cannot be both consistent and available."),
    ("pacelc", "Consistency costs availability in a partition, and latency otherwise."),
    ("calm", "Only monotonic problems can be solved without coordination."),
    ("weaker", "Ask for less than consensus"),
    ("rounds", "Treat silence as a fault"),
    ("coins", "Flip a coin to break ties"),
    ("outvote", "Outvote the faulty nodes"),
    ("timeouts", "Suspect silent nodes"),
    ("majorities", "Make any two quorums overlap"),
    ("leases", "Act alone for a limited time"),
    ("refuse", "Refuse requests without a quorum"),
    ("answer", "Answer, even with stale data"),
    ("merge", "Accept updates in any order"),
    ("escrow", "Split a limit into shares"),
    ("close", "Nearly equal values"),
    ("broadcast", "All deliver, or none"),
    ("flood-set", "Consensus in f + 1 rounds"),
    ("flood-min", "At most k values"),
    ("ben-or", "Consensus by coin flips"),
    ("rabin", "Coins from a dealer"),
    ("common-coin", "One shared coin"),
    ("local-coin", "One coin per process"),
    ("chain", "Proof of work"),
    ("byzantine", "Outvotes false replies"),
    ("pbft", "All-to-all voting"),
    ("hotstuff", "Votes go to the leader"),
    ("raft", "A leader commits each write on a majority"),
    ("paxos", "Each value needs votes from a majority"),
    ("lock", "Leases and fencing tokens"),
    ("register", "Reads write back"),
    ("breaker", "Fails fast"),
    ("dynamo", "Any replica takes writes; conflicts merge later"),
    ("gossip", "Random peers sync"),
    ("data", "Mergeable data types"),
    ("bank", "Never below zero"),
    ("clocks", "Track causality"),
];

/// Returns the summary of a node.
pub fn summary(node: &MapNode) -> &'static str {
    SUMMARIES.iter().find(|(id, _)| *id == node.id).map_or(node.statement, |(_, text)| text)
}

/// Returns the meaning of a node in the few plain words that fit into its box.
pub fn gist(node: &MapNode) -> &'static str {
    match node.id {
        "flp" => "Consensus may never finish",
        "f-rounds" => "Each fault can cost a round",
        "messages" => "Lies cost extra messages",
        "liars" => "Under a third may be Byzantine",
        "silence" => "Silent nodes may be alive",
        "waiting" => "Reads or writes must wait",
        "light" => "Distance costs time",
        "generals" => "No sure agreement in time",
        "cap" => "A network split forces a choice",
        "pacelc" => "Consistency costs latency",
        "calm" => "Some tasks must coordinate",
        "timeouts" => "Stop waiting",
        "refuse" => "Refuse requests",
        "answer" => "Risk stale data",
        "raft" => "Elects a leader",
        "paxos" => "Majority votes",
        "dynamo" => "Has no leader",
        _ => summary(node),
    }
}

/// Returns a shorter title for a small box, or an empty text.
pub fn short_title(node: &MapNode) -> &'static str {
    match node.id {
        "close" => "Approx. agreement",
        "broadcast" => "Broadcast",
        "escrow" => "Escrow",
        "refuse" => "Stay consistent",
        "answer" => "Stay available",
        _ => "",
    }
}

/// Returns the text with a capital first letter.
pub fn capitalized(text: &str) -> String {
    let mut text = text.to_owned();
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    text
}

/// Returns a node's name as a title. Theorems that are named by an acronym are called theorems.
pub fn title(node: &MapNode) -> String {
    match node.id {
        "flp" | "cap" | "calm" => format!("{} theorem", node.name),
        "flood-min" => node.name.to_owned(),
        _ => capitalized(node.name),
    }
}
