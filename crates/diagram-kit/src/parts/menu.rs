//! The interventions that menus offer for a process or a link of a simulated system.

use super::text;
use figure::ServerPair;
use figure::action::{Action, ActionId, MenuItem};
use machine::{Machine, NodeId};
use sim::{Intervention, NodeNames, World};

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
        Intervention::Restart { wiped: true, .. } | Intervention::ClockRate { .. } => {
            item.under_more()
        }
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
        (!forward_blocked, Intervention::CutOneWay(a, b)),
        (!reverse_blocked, Intervention::CutOneWay(b, a)),
    ];
    choices
        .into_iter()
        .filter(|(applies, _)| *applies)
        .map(|(_, intervention)| intervention)
        .collect()
}
