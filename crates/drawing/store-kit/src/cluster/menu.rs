//! The menus of actions for the processes, links and messages of a cluster.

use super::config::{self, Run};
use super::store::ObservableStore;
use diagram_kit::parts::{menu, text};
use diagram_kit::target::{ClusterTarget, FigureTarget};
use figure::RunTarget;
use figure::action::{Action, ActionId, MenuItem};
use i18n::tr;
use machine::command::Request;
use machine::{NodeId, NodeSet, Time};
use scene::Target;
use sim::{Intervention, MsgId, NodeNames};

/// The largest number of keys for which a client's menu offers requests.
const KEYS_MAX: u8 = 3;

/// Returns the actions for a process (`n:A`), a link (`l:AB`), a message (`m:4711`), a partition
/// (`cut`) or the whole network (the empty target). Other targets have no actions.
pub fn items_for<S: ObservableStore>(
    run: &Run<S>,
    selected: NodeSet,
    target: &Target,
) -> Vec<MenuItem> {
    let menu = Menu { run, names: config::names(run), selected };
    match target.decode() {
        Some(RunTarget::Process(name)) => {
            menu::process_named(menu.names, name).map_or_else(Vec::new, |node| {
                let mut items = menu.process_items(node);
                items.extend(menu::timing_items(run.playhead(), run.setup(), menu.names, node));
                items
            })
        }
        Some(RunTarget::Link(pair)) => menu.items(&menu::of_link(run.playhead(), menu.names, pair)),
        Some(RunTarget::Message(id)) => menu.message_items(MsgId(id)),
        None if target.is_empty() => menu.network_items(),
        None if target.decode() == Some(ClusterTarget::Partition) => menu.zigzag_items(),
        _ => Vec::new(),
    }
}

/// Returns the partition among the actions for the whole network, if there is one.
pub fn partition_button<S: ObservableStore>(run: &Run<S>, selected: NodeSet) -> Option<MenuItem> {
    Menu { run, names: config::names(run), selected }.partition_item()
}

/// Returns the action that partitions the last servers, fewer than half or one of two, from the
/// others.
pub fn minority_partition_item(names: NodeNames) -> MenuItem {
    let first = (names.servers / 2 + 1).min(names.servers - 1);
    let minority = (first..names.servers).map(NodeId).collect();
    menu::intervention_item(names, &Intervention::Partition(vec![minority]))
}

/// Moves `button` from the figure's buttons (the empty target) to the further actions, which an
/// embedding page can still select. `items` are the actions for `target`.
pub fn hide_button(items: &mut Vec<MenuItem>, target: &Target, button: MenuItem) {
    if target.is_empty() {
        items.retain(|item| *item != button);
    } else if target.decode() == Some(FigureTarget::MoreActions) {
        items.push(button);
    }
}

struct Menu<'a, S: ObservableStore> {
    run: &'a Run<S>,
    names: NodeNames,
    selected: NodeSet,
}

impl<S: ObservableStore> Menu<'_, S> {
    fn item(&self, intervention: &Intervention) -> MenuItem {
        menu::intervention_item(self.names, intervention)
    }

    fn items(&self, interventions: &[Intervention]) -> Vec<MenuItem> {
        interventions.iter().map(|intervention| self.item(intervention)).collect()
    }

    fn servers(&self) -> u8 {
        self.run.setup().machine.workload.servers
    }

    fn process_items(&self, node: NodeId) -> Vec<MenuItem> {
        if node.0 >= self.servers() {
            return self.client_items(node);
        }
        let mut items = self.items(&menu::of_process(self.run.playhead(), node));
        if self.servers() == 1 {
            return items;
        }
        items.push(self.item(&Intervention::Partition(vec![[node].into_iter().collect()])));
        let toggle = Action::ChangeView(format!("pick:{}", self.names.name(node)));
        let name = text::name(self.names, node);
        let label = if self.selected.contains(node) {
            tr!("Deselect {name}")
        } else {
            tr!("Select {name}")
        };
        items.push(MenuItem::in_menu(toggle, label).under_more());
        items.extend(self.partition_selection_item());
        if self.run.playhead().blocked_links().any() {
            items.push(self.item(&Intervention::Heal));
        }
        items
    }

    /// Returns the action of a click on a partition, which heals it.
    fn zigzag_items(&self) -> Vec<MenuItem> {
        let heal = || MenuItem { direct: true, ..self.item(&Intervention::Heal) };
        self.run.playhead().blocked_links().any().then(heal).into_iter().collect()
    }

    fn partition_selection_item(&self) -> Option<MenuItem> {
        let all = NodeSet::first(self.servers().into());
        let is_group = self.selected.len() > 1 && self.selected != all;
        is_group.then(|| self.item(&Intervention::Partition(vec![self.selected])))
    }

    /// Returns the partition of the selected group, or else of a minority if the cluster is whole.
    fn partition_item(&self) -> Option<MenuItem> {
        let can_split = self.servers() > 1 && !self.is_partitioned();
        let minority = || can_split.then(|| minority_partition_item(self.names));
        self.partition_selection_item().or_else(minority)
    }

    /// Returns true if the servers are split into several sides.
    fn is_partitioned(&self) -> bool {
        let servers = NodeSet::first(self.servers().into());
        self.run.playhead().blocked_links().components(servers).len() > 1
    }

    fn client_items(&self, node: NodeId) -> Vec<MenuItem> {
        let item = |request: Request| {
            let item = self.item(&Intervention::Command { node, code: request.code() });
            if request.key == 0 && request.server.is_none() { item } else { item.under_more() }
        };
        let requests =
            |key, server| [false, true].map(|is_write| Request { key, is_write, server });
        let system = &self.run.setup().machine;
        let others = (0..self.servers().min(menu::SERVERS_MAX)).map(NodeId).filter(|&server| {
            server != system.workload.home(node) && system.server.serves_clients(server)
        });
        let at_home = (0..system.workload.keys.min(KEYS_MAX)).flat_map(|key| requests(key, None));
        let elsewhere = others.flat_map(|server| requests(0, Some(server)));
        at_home.chain(elsewhere).map(item).collect()
    }

    fn message_items(&self, id: MsgId) -> Vec<MenuItem> {
        let world = self.run.playhead();
        let Some(flight) = world.in_flight_messages().find(|flight| flight.id == id) else {
            return Vec::new();
        };
        let hold = menu::toggle_hold(world, flight.from, flight.to);
        if flight.is_held() {
            return self.items(&[hold, Intervention::Drop(id), Intervention::Deliver(id)]);
        }
        // Delay the message by five latencies, rounded up to whole milliseconds for the label.
        let by = Time::ms((config::latency(self.run) * 5).as_us().div_ceil(1_000));
        let mut items = self.items(&[
            Intervention::Drop(id),
            Intervention::Delay { id, by },
            Intervention::Deliver(id),
        ]);
        items.extend((flight.from != flight.to).then(|| self.item(&hold)));
        items
    }

    /// Returns at most two actions: partition the selected group or a minority, heal the partition,
    /// and clear the selection.
    fn network_items(&self) -> Vec<MenuItem> {
        let mut items: Vec<MenuItem> = self.partition_item().into_iter().collect();
        if self.run.playhead().blocked_links().any() {
            items.push(self.item(&Intervention::Heal));
        }
        if !self.selected.is_empty() && items.len() < 2 {
            let clear = Action::ChangeView("clear".to_owned());
            items.push(
                MenuItem::in_menu(clear, tr!("Clear the selection"))
                    .with_id(ActionId::ClearSelection),
            );
        }
        items
    }
}
