//! The menus of actions for the processes, links and messages of a cluster.

use super::design::{self, Run};
use super::store::Watched;
use crate::kit::parts::menu;
use figure::RunTarget;
use figure::action::{Action, Choice};
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::Key;
use scene::Target;
use sim::{Intervention, MsgId, Names};

/// Returns the actions for a process (`n:A`), a link (`l:AB`), a message (`m:4711`) or the whole
/// network (the empty target). Other targets have no actions.
pub fn choices<S: Watched>(run: &Run<S>, picked: NodeSet, target: &Target) -> Vec<Choice> {
    let menu = Menu { run, names: design::names(run), picked };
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

struct Menu<'a, S: Watched> {
    run: &'a Run<S>,
    names: Names,
    picked: NodeSet,
}

impl<S: Watched> Menu<'_, S> {
    fn does(&self, what: &Intervention) -> Choice {
        menu::offer(self.names, what)
    }

    fn all(&self, whats: &[Intervention]) -> Vec<Choice> {
        whats.iter().map(|what| self.does(what)).collect()
    }

    fn servers(&self) -> u8 {
        self.run.setup().machine.workload.servers
    }

    fn of_node(&self, node: NodeId) -> Vec<Choice> {
        if node.0 >= self.servers() {
            return self.of_client(node);
        }
        let mut choices = self.all(&menu::of_process(self.run.playhead(), node));
        choices.push(self.does(&Intervention::Part(vec![[node].into_iter().collect()])));
        let name = self.names.name(node);
        let pick = Action::Look(format!("pick:{name}"));
        let words =
            if self.picked.contains(node) { "Let go of" } else { "Choose a link or message of" };
        choices.push(Choice::offered(pick, format!("{words} {name}")));
        choices.extend(self.of_picked());
        if self.run.playhead().cuts().any() {
            choices.push(self.does(&Intervention::Heal));
        }
        choices
    }

    fn of_picked(&self) -> Option<Choice> {
        let all = NodeSet::first(self.servers().into());
        let some = self.picked.len() > 1 && self.picked != all;
        some.then(|| self.does(&Intervention::Part(vec![self.picked])))
    }

    /// Whether a group is cut off already.
    fn parted(&self, group: NodeSet) -> bool {
        let others = NodeSet::first(self.servers().into()).minus(group);
        let cuts = self.run.playhead().cuts();
        let cut = |a, b| cuts.cut(a, b) && cuts.cut(b, a);
        group.iter().all(|a| others.iter().all(|b| cut(a, b)))
    }

    fn of_client(&self, node: NodeId) -> Vec<Choice> {
        let keys = self.run.setup().machine.workload.keys.min(3) as Key;
        let ask = |code| self.does(&Intervention::Command { node, code });
        (0..keys).flat_map(|key| [u32::from(key) * 2, u32::from(key) * 2 + 1]).map(ask).collect()
    }

    fn of_message(&self, id: MsgId) -> Vec<Choice> {
        if !self.run.playhead().flights().any(|flight| flight.id == id) {
            return Vec::new();
        }
        // In whole milliseconds, as it is said.
        let by = Time::ms((design::latency(self.run) * 5).as_us().div_ceil(1_000));
        self.all(&[
            Intervention::Drop(id),
            Intervention::Delay { id, by },
            Intervention::Deliver(id),
        ])
    }

    /// What keys do: part the picked group, or else the minority; heal.
    fn of_network(&self) -> Vec<Choice> {
        let servers = self.servers();
        let minority = (servers / 2 + 1..servers).map(NodeId).collect();
        let mut choices: Vec<Choice> = self.of_picked().into_iter().collect();
        if choices.is_empty() && !self.parted(minority) {
            choices.push(self.does(&Intervention::Part(vec![minority])));
        }
        if self.run.playhead().cuts().any() {
            choices.push(self.does(&Intervention::Heal));
        }
        if !self.picked.is_empty() {
            let clear = Action::Look("clear".to_owned());
            choices.push(Choice::offered(clear, "Let go of all picked"));
        }
        choices
    }
}
