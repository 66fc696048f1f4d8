//! The menu of a simulated run.

use crate::STEP;
use diagram_kit::parts::menu;
use figure::{Action, ActionId, MenuItem, RunTarget};
use i18n::tr;
use machine::{Machine, NodeSet};
use scene::Target;
use sim::{Intervention, MsgId, NodeNames, Setup, World};

/// The number of steps by which the user can delay a message.
pub const DELAY_STEPS: u64 = 5;

/// Returns the actions for a message in flight, a process or the whole run.
pub fn run_menu<M: Machine>(
    world: &World<M>,
    setup: &Setup<M>,
    names: NodeNames,
    target: &Target,
) -> Vec<MenuItem> {
    let menu_item = |intervention| menu::intervention_item(names, &intervention);
    match target.decode() {
        Some(RunTarget::Message(id)) => {
            let in_flight =
                world.in_flight_messages().find(|it| it.id == MsgId(id) && it.due > world.now());
            let Some((id, from, to)) = in_flight.map(|it| (it.id, it.from, it.to)) else {
                return Vec::new();
            };
            let mut delay = menu_item(Intervention::Delay { id, by: STEP * DELAY_STEPS });
            delay.label = tr!("Delay the message by {count} step"
                | "Delay the message by {count} steps" % DELAY_STEPS);
            let first = if world.is_holding(from, to) {
                menu_item(Intervention::Release(from, to))
            } else {
                delay
            };
            vec![first, menu_item(Intervention::Deliver(id)), menu_item(Intervention::Drop(id))]
        }
        Some(RunTarget::Process(name)) => {
            let server = menu::process_named(names, name).filter(|it| it.0 < names.servers);
            let Some(node) = server else { return Vec::new() };
            let [first, second] = menu::of_process(world, node).map(menu_item);
            let partition = menu_item(Intervention::Partition(vec![NodeSet::from_iter([node])]));
            let mut items = if world.state(node).is_some() {
                vec![first, second, partition]
            } else {
                // A crashed process can only restart. `second` would also wipe its disk, which
                // this diagram does not allow.
                vec![first]
            };
            items.extend(menu::timing_items(world, setup, names, node));
            items
        }
        _ if target.is_empty() => {
            let back =
                MenuItem::in_menu(Action::Set("show=map".to_owned()), tr!("Return to the map"));
            let mut items = vec![back.with_id(ActionId::ReturnToMap)];
            items.extend(world.blocked_links().any().then(|| menu_item(Intervention::Heal)));
            items
        }
        _ => Vec::new(),
    }
}
