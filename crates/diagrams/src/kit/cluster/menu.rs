//! The menus of actions for the processes, links and messages of a cluster.

use super::config::{self, Run};
use super::store::ObservableStore;
use crate::kit::parts::menu;
use figure::RunTarget;
use figure::action::{Action, MenuItem};
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::Key;
use scene::Target;
use sim::{Intervention, MsgId, NodeNames};

/// Returns the actions for a process (`n:A`), a link (`l:AB`), a message (`m:4711`) or the whole
/// network (the empty target). Other targets have no actions.
pub fn choices<S: ObservableStore>(
    run: &Run<S>,
    picked: NodeSet,
    target: &Target,
) -> Vec<MenuItem> {
    let menu = Menu { run, names: config::names(run), picked };
    match target.decode() {
        Some(RunTarget::Process(name)) => {
            menu::process_named(menu.names, name).map_or_else(Vec::new, |node| menu.of_node(node))
        }
        Some(RunTarget::Link(pair)) => menu.all(&menu::of_link(run.playhead(), menu.names, pair)),
        Some(RunTarget::Message(id)) => menu.of_message(MsgId(id)),
        None if target.is_empty() => menu.of_network(),
        _ => Vec::new(),
    }
}

/// Returns the intervention that partitions the last servers, fewer than half, from the others.
fn minority_partition(servers: u8) -> Intervention {
    Intervention::Part(vec![(servers / 2 + 1..servers).map(NodeId).collect()])
}

/// Removes the button that partitions a minority. An embedding page can still select that action.
pub fn hide_partition(choices: &mut Vec<MenuItem>, target: &Target, names: NodeNames) {
    let partition = menu::offer(names, &minority_partition(names.servers));
    match target.as_str() {
        "" => choices.retain(|choice| *choice != partition),
        "more-actions" => choices.push(partition),
        _ => {}
    }
}

struct Menu<'a, S: ObservableStore> {
    run: &'a Run<S>,
    names: NodeNames,
    picked: NodeSet,
}

impl<S: ObservableStore> Menu<'_, S> {
    fn does(&self, what: &Intervention) -> MenuItem {
        menu::offer(self.names, what)
    }

    fn all(&self, whats: &[Intervention]) -> Vec<MenuItem> {
        whats.iter().map(|what| self.does(what)).collect()
    }

    fn servers(&self) -> u8 {
        self.run.setup().machine.workload.servers
    }

    fn of_node(&self, node: NodeId) -> Vec<MenuItem> {
        if node.0 >= self.servers() {
            return self.of_client(node);
        }
        let mut choices = self.all(&menu::of_process(self.run.playhead(), node));
        choices.push(self.does(&Intervention::Part(vec![[node].into_iter().collect()])));
        let name = self.names.name(node);
        let pick = Action::Look(format!("pick:{name}"));
        let words = if self.picked.contains(node) { "Deselect" } else { "Select" };
        choices.push(MenuItem::in_menu(pick, format!("{words} {name}")));
        choices.extend(self.of_picked());
        if self.run.playhead().blocked_links().any() {
            choices.push(self.does(&Intervention::Heal));
        }
        choices
    }

    fn of_picked(&self) -> Option<MenuItem> {
        let all = NodeSet::first(self.servers().into());
        let some = self.picked.len() > 1 && self.picked != all;
        some.then(|| self.does(&Intervention::Part(vec![self.picked])))
    }

    /// Returns true if the servers are split into several sides.
    fn is_partitioned(&self) -> bool {
        let servers = NodeSet::first(self.servers().into());
        self.run.playhead().blocked_links().components(servers).len() > 1
    }

    fn of_client(&self, node: NodeId) -> Vec<MenuItem> {
        let keys = self.run.setup().machine.workload.keys.min(3) as Key;
        let ask = |code| self.does(&Intervention::Command { node, code });
        (0..keys).flat_map(|key| [u32::from(key) * 2, u32::from(key) * 2 + 1]).map(ask).collect()
    }

    fn of_message(&self, id: MsgId) -> Vec<MenuItem> {
        if !self.run.playhead().in_flight_messages().any(|flight| flight.id == id) {
            return Vec::new();
        }
        // The label shows whole milliseconds.
        let by = Time::ms((config::latency(self.run) * 5).as_us().div_ceil(1_000));
        self.all(&[
            Intervention::Drop(id),
            Intervention::Delay { id, by },
            Intervention::Deliver(id),
        ])
    }

    /// Returns at most two actions: partition the selected group or a minority, heal the partition,
    /// and clear the selection.
    fn of_network(&self) -> Vec<MenuItem> {
        let mut choices: Vec<MenuItem> = self.of_picked().into_iter().collect();
        if choices.is_empty() && !self.is_partitioned() {
            choices.push(self.does(&minority_partition(self.servers())));
        }
        if self.run.playhead().blocked_links().any() {
            choices.push(self.does(&Intervention::Heal));
        }
        if !self.picked.is_empty() && choices.len() < 2 {
            let clear = Action::Look("clear".to_owned());
            choices.push(MenuItem::in_menu(clear, "Clear the selection"));
        }
        choices
    }
}
