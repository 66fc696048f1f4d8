//! The messages for interventions: the item of a menu, and the entry in a list.

use super::{LISTED_MAX, key, list, shown_name};
use i18n::tr;
use machine::NodeSet;
use machine::command::Request;
use sim::{Intervention, NodeNames};

/// Describes an intervention in a list or on the timeline: `crash A`. A command to a client is
/// described as a read or a write of a register.
pub fn intervention(names: NodeNames, action: &Intervention) -> String {
    let [node, other] = processes(names, action);
    match action {
        Intervention::Crash(_) => tr!("crash {node}"),
        Intervention::Restart { wiped: false, .. } => tr!("restart {node}"),
        Intervention::Restart { wiped: true, .. } => tr!("restart {node} without its disk"),
        Intervention::Pause(_) => tr!("pause {node}"),
        Intervention::Resume(_) => tr!("resume {node}"),
        Intervention::ClockRate { percent: 100, .. } => tr!("reset {node}'s clock rate"),
        Intervention::ClockRate { percent, .. } => tr!("run {node}'s clock at {percent} %"),
        Intervention::Partition(groups) => partition(names, groups),
        Intervention::CutOneWay(..) => tr!("block messages from {node} to {other}"),
        Intervention::CutLink(..) => tr!("cut the link between {node} and {other}"),
        Intervention::HealLink(..) => tr!("heal the link between {node} and {other}"),
        Intervention::Heal => tr!("heal the partition").to_owned(),
        Intervention::Drop(id) => tr!("drop message {id}", id = id.0),
        Intervention::Delay { id, by } => tr!("delay message {id} by {by} s", id = id.0),
        Intervention::Deliver(id) => tr!("deliver message {id} now", id = id.0),
        Intervention::Hold(..) => tr!("hold messages from {node} to {other}"),
        Intervention::Release(..) => tr!("release messages from {node} to {other}"),
        Intervention::Timeout(_) => tr!("fire {node}'s election timer"),
        // Raft's commands are described in `raft_admin`, so this one is for the lock service.
        Intervention::Command { node: server, .. } if server.0 < names.servers => {
            tr!("make {node} revoke the lock")
        }
        Intervention::Command { code, .. } => {
            let request = Request::from_code(*code);
            let key = key(request.key);
            match (request.is_write, request.server) {
                (false, None) => tr!("make {node} read {key}"),
                (true, None) => tr!("make {node} write {key}"),
                (false, Some(_)) => tr!("make {node} read {key} at {other}"),
                (true, Some(_)) => tr!("make {node} write {key} at {other}"),
            }
        }
    }
}

/// Returns the label of the menu item for an intervention: `Crash A`.
pub fn intervention_in_menu(names: NodeNames, action: &Intervention) -> String {
    let [node, other] = processes(names, action);
    match action {
        Intervention::Crash(_) => tr!("Crash {node}"),
        Intervention::Restart { wiped: false, .. } => tr!("Restart {node}"),
        Intervention::Restart { wiped: true, .. } => tr!("Restart {node} without its disk"),
        Intervention::Pause(_) => tr!("Pause {node}"),
        Intervention::Resume(_) => tr!("Resume {node}"),
        Intervention::ClockRate { percent: 100, .. } => tr!("Reset {node}'s clock rate"),
        Intervention::ClockRate { percent, .. } => tr!("Run {node}'s clock at {percent} %"),
        Intervention::Partition(groups) if groups.len() == 1 => {
            tr!("Partition {group} from the others", group = members(names, groups[0]))
        }
        Intervention::CutOneWay(..) => tr!("Block messages from {node} to {other}"),
        Intervention::CutLink(..) => tr!("Cut the link between {node} and {other}"),
        Intervention::HealLink(..) => tr!("Heal the link between {node} and {other}"),
        Intervention::Heal => tr!("Heal the partition").to_owned(),
        Intervention::Drop(id) => tr!("Drop message {id}", id = id.0),
        Intervention::Delay { id, by } => tr!("Delay message {id} by {by} s", id = id.0),
        Intervention::Deliver(id) => tr!("Deliver message {id} now", id = id.0),
        Intervention::Command { node: server, .. } if server.0 < names.servers => {
            tr!("Make {node} revoke the lock")
        }
        Intervention::Command { code, .. } => {
            let request = Request::from_code(*code);
            let key = key(request.key);
            match (request.is_write, request.server) {
                (false, None) => tr!("Read {key}"),
                (true, None) => tr!("Write {key}"),
                (false, Some(_)) => tr!("Read {key} at {other}"),
                (true, Some(_)) => tr!("Write {key} at {other}"),
            }
        }
        Intervention::Hold(..) => tr!("Hold messages from {node} to {other}"),
        Intervention::Release(..) => tr!("Release messages from {node} to {other}"),
        Intervention::Timeout(_) => tr!("Fire {node}'s election timer"),
        // No menu offers a partition of several groups.
        Intervention::Partition(_) => intervention(names, action),
    }
}

/// Returns the names of the processes that an intervention names. Missing ones are empty.
fn processes(names: NodeNames, action: &Intervention) -> [String; 2] {
    let nodes = match *action {
        Intervention::Crash(node)
        | Intervention::Restart { node, .. }
        | Intervention::Pause(node)
        | Intervention::Resume(node)
        | Intervention::ClockRate { node, .. }
        | Intervention::Timeout(node) => [Some(node), None],
        Intervention::Command { node, code } => [Some(node), Request::from_code(code).server],
        Intervention::CutOneWay(a, b)
        | Intervention::CutLink(a, b)
        | Intervention::HealLink(a, b)
        | Intervention::Hold(a, b)
        | Intervention::Release(a, b) => [Some(a), Some(b)],
        _ => [None; 2],
    };
    nodes.map(|node| node.map_or_default(|node| shown_name(names, node)))
}

fn partition(names: NodeNames, groups: &[NodeSet]) -> String {
    let groups: Vec<String> = groups.iter().map(|group| members(names, *group)).collect();
    match &groups[..] {
        [group] => tr!("partition {group} from the others"),
        [first, second] => tr!("partition {first} from {second} and from the others"),
        _ => tr!("partition each group from the others: {groups}", groups = groups.join("; ")),
    }
}

/// Lists the members of a group, or counts them if the group is large.
fn members(names: NodeNames, group: NodeSet) -> String {
    if group.len() > LISTED_MAX {
        return tr!("{count} replica" | "{count} replicas" % group.len());
    }
    list(names, group)
}
