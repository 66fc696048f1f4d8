//! The interventions that menus offer for a process or a link of a simulated system.

use super::text;
use figure::ServerPair;
use figure::action::{Action, ActionId, MenuItem};
use machine::{Machine, NodeId};
use sim::{Intervention, NodeNames, Setup, World};

/// The largest number of servers for which a menu has one item for each server.
pub const SERVERS_MAX: u8 = 9;

/// Finds a process by its name.
pub fn process_named(names: NodeNames, name: &str) -> Option<NodeId> {
    (0..names.nodes).map(NodeId).find(|node| names.name(*node) == name)
}

/// Returns the menu entry for an intervention.
pub fn intervention_item(names: NodeNames, intervention: &Intervention) -> MenuItem {
    let label = text::intervention_in_menu(names, intervention);
    let item = MenuItem::in_menu(Action::Intervene(names.write(intervention)), label);
    match intervention {
        Intervention::Partition(_) => item.with_id(ActionId::Partition),
        Intervention::Heal => item.with_id(ActionId::Heal),
        Intervention::Restart { wiped: true, .. }
        | Intervention::ClockRate { .. }
        | Intervention::Hold(..) => item.under_more(),
        _ => item,
    }
}

/// Returns the interventions that apply to a process in its current state.
pub fn of_process<M: Machine>(world: &World<M>, node: NodeId) -> [Intervention; 2] {
    match world.state(node) {
        None => [false, true].map(|wiped| Intervention::Restart { node, wiped }),
        Some(_) if world.paused(node) => [Intervention::Resume(node), Intervention::Crash(node)],
        Some(_) => [Intervention::Crash(node), Intervention::Pause(node)],
    }
}

/// Returns the release of the messages from one process to another if they are held, and otherwise
/// their hold.
pub fn toggle_hold<M: Machine>(world: &World<M>, from: NodeId, to: NodeId) -> Intervention {
    if world.is_holding(from, to) {
        Intervention::Release(from, to)
    } else {
        Intervention::Hold(from, to)
    }
}

/// Returns the items that fire a process's election timer, release the messages to and from it, and
/// hold a server's messages to other servers.
pub fn timing_items<M: Machine>(
    world: &World<M>,
    setup: &Setup<M>,
    names: NodeNames,
    node: NodeId,
) -> Vec<MenuItem> {
    let item = |intervention| intervention_item(names, &intervention).under_more();
    let mut items = Vec::new();
    if world.can_time_out(setup, node) {
        items.push(item(Intervention::Timeout(node)));
    }
    let held = world.held_links().iter().filter(|&&(from, to)| from == node || to == node);
    items.extend(held.map(|&(from, to)| item(Intervention::Release(from, to))));
    if node.0 < names.servers && names.servers <= SERVERS_MAX && world.state(node).is_some() {
        let peers =
            (0..names.servers).map(NodeId).filter(|to| *to != node && !world.is_holding(node, *to));
        items.extend(peers.map(|to| item(Intervention::Hold(node, to))));
    }
    items
}

/// Returns the interventions that apply to the link between two servers.
pub fn of_link<M: Machine>(
    world: &World<M>,
    names: NodeNames,
    pair: ServerPair,
) -> Vec<Intervention> {
    let Some((a, b)) = pair.among(names.servers) else {
        return Vec::new();
    };
    let (forward_blocked, reverse_blocked) =
        (world.blocked_links().is_blocked(a, b), world.blocked_links().is_blocked(b, a));
    let choices = [
        (forward_blocked || reverse_blocked, Intervention::HealLink(a, b)),
        (!forward_blocked || !reverse_blocked, Intervention::CutLink(a, b)),
        (!forward_blocked && !world.is_holding(a, b), Intervention::CutOneWay(a, b)),
        (!reverse_blocked && !world.is_holding(b, a), Intervention::CutOneWay(b, a)),
        (true, toggle_hold(world, a, b)),
        (true, toggle_hold(world, b, a)),
    ];
    choices
        .into_iter()
        .filter(|(applies, _)| *applies)
        .map(|(_, intervention)| intervention)
        .collect()
}
