//! Edits of the graph of services, and the menus that offer them.
//!
//! An edit changes a copy of the [`Chain`], and returns the action that sets the parameter `chain`
//! to that copy. New services are appended, and removed ones are only disconnected.
//! [`Chain::rooted_at`] then drops the unreachable services and renumbers the rest.

use super::chain::{AVAILABILITY_SPEC, Chain, FLAGS, ServiceKind, ServiceSpec};
use super::compose::Graph;
use figure::{Action, ActionId, MenuItem};
use i18n::{tr, translate};
use machine::{Ratio, Time};
use protocols::store::services::SERVICES_MAX;

/// The index of the service that the clients call.
const ROOT: u8 = 0;

/// An editing tool that the user applies to a service.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Tool {
    Cache,
    Gateway,
    Copy,
    Shard,
    Remove,
}

const TOOLS: [Tool; 5] = [Tool::Cache, Tool::Gateway, Tool::Copy, Tool::Shard, Tool::Remove];

impl Tool {
    /// Returns the menu label that applies the tool to the service with this name.
    pub fn menu_label(self, service: &str) -> String {
        match self {
            Self::Cache => tr!("Add a cache in front of {service}"),
            Self::Gateway => tr!("Add a gateway in front of {service}"),
            Self::Copy => tr!("Add a parallel copy of {service}"),
            Self::Shard => tr!("Add a shard beside {service}"),
            Self::Remove => tr!("Remove {service}"),
        }
    }
}

/// The menu labels that set and clear each of [`FLAGS`].
const FLAG_LABELS: [[&str; 2]; 4] = [
    [tr!(const "Upgrade with session tokens"), tr!(const "Ignore session tokens")],
    [tr!(const "Serve expired entries on failure"), tr!(const "Never serve expired entries")],
    [tr!(const "Replace idempotency keys"), tr!(const "Forward idempotency keys")],
    [tr!(const "Drop the client's identity"), tr!(const "Forward the client's identity")],
];

/// The consistency levels of a store, with the menu labels that select them.
const LEVELS: [(ServiceKind, &str); 8] = [
    (ServiceKind::Linearizable, tr!(const "Make it linearizable")),
    (ServiceKind::Serializable, tr!(const "Make it serializable")),
    (ServiceKind::Snapshot, tr!(const "Give it snapshot isolation")),
    (ServiceKind::ReadAtomic, tr!(const "Make it read atomic")),
    (ServiceKind::Sequential, tr!(const "Make it sequential")),
    (ServiceKind::Causal, tr!(const "Make it causal")),
    (ServiceKind::Bounded, tr!(const "Make it bounded")),
    (ServiceKind::Eventual, tr!(const "Make it eventual")),
];

fn set_chain(chain: &Chain) -> Action {
    Action::Set(format!("chain={}", chain.to_link()))
}

impl Chain {
    /// Replaces every call to the service `from` with calls to the services `to`.
    fn redirect(&mut self, from: u8, to: &[u8]) {
        for service in &mut self.0 {
            for callee in std::mem::take(&mut service.calls) {
                if callee == from {
                    to.iter().for_each(|replacement| service.add_call(*replacement));
                } else {
                    service.add_call(callee);
                }
            }
        }
    }

    /// Inserts a new service between `calls[0]` and its callers, and returns the new index.
    fn insert(&mut self, kind: ServiceKind, calls: &[u8]) -> u8 {
        // Redirecting comes first, so that it leaves the new service's own call alone.
        let new_index = self.0.len() as u8;
        self.redirect(calls[0], &[new_index]);
        self.add(ServiceSpec::new(kind, calls))
    }

    /// Duplicates a service, and puts a gateway or router (`kind`) in front of both copies, unless
    /// all callers already have that kind. Returns the service that takes the original's position.
    fn fork(&mut self, kind: ServiceKind, index: u8) -> u8 {
        let both = [index, self.add(self.0[usize::from(index)].clone())];
        if index == ROOT
            || self.0.iter().any(|service| service.calls.contains(&index) && service.kind != kind)
        {
            return self.insert(kind, &both);
        }
        self.redirect(index, &both);
        index
    }

    /// Disconnects a service, and returns the service that clients then call. Returns `None` if a
    /// path would be left without a store, or another service without a caller.
    fn remove(&mut self, index: u8) -> Option<u8> {
        let mut calls = std::mem::take(&mut self.0[usize::from(index)].calls);
        if index == ROOT {
            // The new root must reach every service except the removed one.
            return calls
                .into_iter()
                .find(|first| self.reachable_from(*first).len() + 1 == self.0.len());
        }
        if self.0.iter().all(|service| service.calls != [index]) {
            // Every caller has another branch, so it inherits only otherwise unreachable callees.
            calls.retain(|callee| !self.reachable_from(ROOT).contains(callee));
        } else if calls.is_empty() {
            // The service is a store, and some caller has no other callee.
            return None;
        }
        self.redirect(index, &calls);
        Some(ROOT)
    }

    /// Returns the action that applies a tool to a service, or `None` if the edit is impossible.
    pub fn apply(&self, tool: Tool, index: u8) -> Option<Action> {
        if usize::from(index) >= self.0.len() {
            return None;
        }
        let mut chain = self.clone();
        let successor = match tool {
            Tool::Cache => chain.insert(ServiceKind::Cache, &[index]),
            Tool::Gateway => chain.insert(ServiceKind::Gateway, &[index]),
            Tool::Copy => chain.fork(ServiceKind::Gateway, index),
            Tool::Shard => chain.fork(ServiceKind::Router, index),
            Tool::Remove => chain.remove(index)?,
        };
        Some(set_chain(&chain.rooted_at(if index == ROOT { successor } else { ROOT })))
    }

    /// Returns the action that adds a call, or removes it unless it is the caller's only call. The
    /// service `to` must not reach `from`, because the call would close a cycle.
    fn connect(&self, from: u8, to: u8) -> Option<Action> {
        let mut chain = self.clone();
        let service = chain.0.get_mut(usize::from(from))?;
        if service.kind.is_store() || service.calls == [to] || from == to {
            return None;
        }
        let Some(position) = service.calls.iter().position(|callee| *callee == to) else {
            service.add_call(to);
            return Some(set_chain(&chain));
        };
        service.calls.remove(position);
        Some(set_chain(&chain.rooted_at(ROOT)))
    }
}

impl Graph {
    /// Returns the actions for the whole figure. They add a cache next to the clients, and remove
    /// the removable service that is nearest to the clients.
    pub(super) fn figure_menu(&self) -> Vec<MenuItem> {
        let add =
            self.chain.apply(Tool::Cache, ROOT).filter(|_| self.standalone.len() < SERVICES_MAX);
        let remove = (0..self.standalone.len() as u8).find_map(|index| {
            let label = Tool::Remove.menu_label(&self.noun(index));
            let action = self.chain.apply(Tool::Remove, index)?;
            Some(MenuItem::in_menu(action, label).with_id(ActionId::RemoveService))
        });
        let add =
            add.map(|add| MenuItem::in_menu(add, tr!("Add a cache")).with_id(ActionId::AddCache));
        add.into_iter().chain(remove).collect()
    }

    /// Returns the actions that insert a service between a service and its callers.
    pub(super) fn insert_menu(&self, index: u8) -> Option<Vec<MenuItem>> {
        let item = |(tool, label): (Tool, &str)| {
            Some(MenuItem::in_menu(self.chain.apply(tool, index)?, label))
        };
        [(Tool::Cache, tr!("Insert a cache")), (Tool::Gateway, tr!("Insert a gateway"))]
            .into_iter()
            .map(item)
            .collect()
    }

    /// Returns the actions that change a service, apply a tool to it or change its calls.
    pub(super) fn service_menu(&self, index: u8) -> Option<Vec<MenuItem>> {
        let position = usize::from(index);
        let service = self.chain.0.get(position)?;
        let (current_kind, _) = self.standalone[position];
        let mut items = Vec::new();
        let changed = |label: String, change: &dyn Fn(&mut ServiceSpec)| {
            let mut chain = self.chain.clone();
            change(&mut chain.0[position]);
            MenuItem::in_menu(set_chain(&chain), label)
        };
        let is_other_level = |kind| current_kind.is_store() && kind != current_kind;
        for (kind, label) in LEVELS.iter().filter(|(kind, _)| is_other_level(*kind)) {
            let item = changed(translate(label).to_owned(), &|service| {
                (service.kind, service.age) = (*kind, None);
            });
            items.push(item.under_more());
        }
        let flags = FLAGS.iter().map(|(flag, _)| flag).zip(&FLAG_LABELS);
        for (flag, &[set, clear]) in flags.filter(|(flag, _)| current_kind.supports(**flag)) {
            let label = if self.service(index).has(*flag) { clear } else { set };
            items.push(changed(translate(label).to_owned(), &|service| {
                service.flags ^= *flag as u8;
            }));
        }
        if current_kind == ServiceKind::Gateway {
            let (label, expiry) = match service.expiry {
                None => (tr!("Let credentials expire at 1 s"), Some(Time::s(1))),
                Some(_) => (tr!("Keep credentials valid"), None),
            };
            items.push(changed(label.to_owned(), &|service| service.expiry = expiry).under_more());
        }
        for ppm in [1_000_000, 999_000, 990_000]
            .iter()
            .filter(|ppm| **ppm != u64::from(service.availability))
        {
            let label = tr!("Make it {share} available", share = AVAILABILITY_SPEC.text(*ppm));
            let item = changed(label, &|service| service.availability = Ratio::from(*ppm));
            items.push(item.under_more());
        }
        for tool in TOOLS {
            let label = tool.menu_label(&self.name(index));
            let is_usual = match tool {
                Tool::Copy | Tool::Shard => current_kind.is_store(),
                Tool::Cache | Tool::Gateway => false,
                Tool::Remove => true,
            };
            let item = self.chain.apply(tool, index).map(|action| MenuItem::in_menu(action, label));
            items.extend(item.map(|item| if is_usual { item } else { item.under_more() }));
        }
        // A call to a service that reaches this one would close a cycle.
        for to in (0..self.standalone.len() as u8)
            .filter(|to| !self.chain.reachable_from(*to).contains(&index))
        {
            if let Some(action) = self.chain.connect(index, to) {
                let callee = self.name(to);
                let label = if service.calls.contains(&to) {
                    tr!("Disconnect from {callee}")
                } else {
                    tr!("Connect to {callee}")
                };
                items.push(MenuItem::in_menu(action, label).under_more());
            }
        }
        Some(items)
    }
}
