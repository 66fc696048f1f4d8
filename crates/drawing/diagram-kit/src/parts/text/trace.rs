//! The English wording of interventions in traces, which programs read and which never changes.

use super::{LISTED_MAX, key};
use machine::NodeSet;
use machine::command::Request;
use sim::{Intervention, NodeNames};

/// Describes an intervention in the fixed wording of the traces of `partitions`.
pub fn intervention_in_trace(names: NodeNames, action: &Intervention) -> String {
    let name = |node: &_| names.name(*node);
    match action {
        Intervention::Partition(groups) if groups.iter().any(|group| group.len() > LISTED_MAX) => {
            format!("part {} from the others", partition_groups(names, groups))
        }
        Intervention::Partition(groups) => {
            let members = |group: &NodeSet| Vec::from_iter(group.iter().map(|it| names.name(it)));
            let groups: Vec<String> = groups.iter().map(|group| members(group).join(" ")).collect();
            format!("part {} from the others", groups.join(" | "))
        }
        Intervention::CutOneWay(a, b) => format!("cut {} to {}, one way", name(a), name(b)),
        Intervention::CutLink(a, b) => format!("cut {} from {}", name(a), name(b)),
        Intervention::HealLink(a, b) => {
            format!("mend the link between {} and {}", name(a), name(b))
        }
        Intervention::Heal => "heal the network".to_owned(),
        other => intervention_in_consensus_trace(names, other),
    }
}

/// Describes an intervention in the fixed wording of the traces of consensus runs.
pub fn intervention_in_consensus_trace(names: NodeNames, action: &Intervention) -> String {
    let name = |node: &_| names.name(*node);
    match action {
        Intervention::Crash(node) => format!("crash {}", name(node)),
        Intervention::Restart { node, wiped: false } => format!("restart {}", name(node)),
        Intervention::Restart { node, wiped: true } => {
            format!("restart {} without its disk", name(node))
        }
        Intervention::Pause(node) => format!("pause {}", name(node)),
        Intervention::Resume(node) => format!("resume {}", name(node)),
        Intervention::ClockRate { node, percent: 100 } => {
            format!("reset {}'s clock rate", name(node))
        }
        Intervention::ClockRate { node, percent } => {
            format!("run {}'s clock at {percent} %", name(node))
        }
        Intervention::Partition(groups) => {
            format!("partition {} from the others", partition_groups(names, groups))
        }
        Intervention::CutOneWay(a, b) => format!("block messages from {} to {}", name(a), name(b)),
        Intervention::CutLink(a, b) => format!("cut the link between {} and {}", name(a), name(b)),
        Intervention::HealLink(a, b) => {
            format!("heal the link between {} and {}", name(a), name(b))
        }
        Intervention::Heal => "heal the partition".to_owned(),
        Intervention::Drop(id) => format!("drop message {}", id.0),
        Intervention::Delay { id, by } => format!("delay message {} by {} s", id.0, by),
        Intervention::Deliver(id) => format!("deliver message {} now", id.0),
        Intervention::Hold(a, b) => format!("hold messages from {} to {}", name(a), name(b)),
        Intervention::Release(a, b) => format!("release messages from {} to {}", name(a), name(b)),
        Intervention::Timeout(node) => format!("fire {}'s election timer", name(node)),
        // Raft's commands are described in `raft_admin`, so this one is for the lock service.
        Intervention::Command { node, .. } if node.0 < names.servers => {
            format!("make {} revoke the lock", name(node))
        }
        Intervention::Command { node, code } => {
            let request = Request::from_code(*code);
            let verb = if request.is_write { "write" } else { "read" };
            format!("make {} {verb} {}", name(node), key(request.key))
        }
    }
}

/// Lists the groups of a partition, or counts their members if a group is large.
fn partition_groups(names: NodeNames, groups: &[NodeSet]) -> String {
    if groups.iter().any(|group| group.len() > LISTED_MAX) {
        let count: usize = groups.iter().map(|group| group.len()).sum();
        return format!("{count} replicas");
    }
    let lists: Vec<String> = groups.iter().map(|group| list(names, *group)).collect();
    // The caller appends "from the others", which gives "A from B and from the others".
    lists.join(" from ") + if groups.len() > 1 { " and" } else { "" }
}

/// Lists a set of processes: `A, B and C`.
fn list(names: NodeNames, set: NodeSet) -> String {
    let mut all: Vec<String> = set.iter().map(|node| names.name(node)).collect();
    let last = all.pop().unwrap_or_default();
    if all.is_empty() { last } else { format!("{} and {last}", all.join(", ")) }
}
