//! The names of services, in each form that a label or a sentence needs.
//!
//! Services with the same role are numbered from the clients, starting at 1.

use super::compose::Graph;
use i18n::tr;
use protocols::store::services::Role;
use std::mem::discriminant;

impl Graph {
    /// Counts the services before the index `end` that have the same role as a service.
    fn count_alike(&self, index: u8, end: usize) -> usize {
        let role = discriminant(&self.service(index).role);
        self.services.graph[..end].iter().filter(|other| discriminant(&other.role) == role).count()
    }

    fn is_only_one(&self, index: u8) -> bool {
        self.count_alike(index, self.standalone.len()) == 1
    }

    /// Returns a service's numbered name, for use inside a text: `cache 1`.
    pub(super) fn name(&self, index: u8) -> String {
        let number = self.count_alike(index, usize::from(index) + 1);
        match self.service(index).role {
            Role::Gateway => tr!("gateway {number}"),
            Role::Router => tr!("router {number}"),
            Role::Cache(_) => tr!("cache {number}"),
            Role::Store(_) => tr!("store {number}"),
        }
    }

    /// Returns a service's numbered name as a label: `Cache 1`.
    pub(super) fn label(&self, index: u8) -> String {
        let number = self.count_alike(index, usize::from(index) + 1);
        match self.service(index).role {
            Role::Gateway => tr!("Gateway {number}"),
            Role::Router => tr!("Router {number}"),
            Role::Cache(_) => tr!("Cache {number}"),
            Role::Store(_) => tr!("Store {number}"),
        }
    }

    /// Returns a service's role as a label: `Cache`.
    pub(super) fn role_label(&self, index: u8) -> &'static str {
        match self.service(index).role {
            Role::Gateway => tr!("service" => "Gateway"),
            Role::Router => tr!("service" => "Router"),
            Role::Cache(_) => tr!("service" => "Cache"),
            Role::Store(_) => tr!("service" => "Store"),
        }
    }

    /// Returns the label of a box that represents `count` services like this one. A single service
    /// has no number if no other has its role.
    pub(super) fn box_label(&self, index: u8, count: usize) -> String {
        match self.service(index).role {
            _ if self.is_only_one(index) => self.role_label(index).to_owned(),
            Role::Gateway if count > 1 => tr!("{count} gateway" | "{count} gateways" % count),
            Role::Router if count > 1 => tr!("{count} router" | "{count} routers" % count),
            Role::Cache(_) if count > 1 => tr!("{count} cache" | "{count} caches" % count),
            // Stores are never in series.
            _ => self.label(index),
        }
    }

    /// Returns a service's name for use inside a sentence: `the cache` or `cache 2`.
    pub(super) fn noun(&self, index: u8) -> String {
        String::from(match self.service(index).role {
            _ if !self.is_only_one(index) => return self.name(index),
            Role::Gateway => tr!("name of a service" => "the gateway"),
            Role::Router => tr!("name of a service" => "the router"),
            Role::Cache(_) => tr!("name of a service" => "the cache"),
            Role::Store(_) => tr!("name of a service" => "the store"),
        })
    }

    /// Returns a service's name as the subject that starts a sentence: `The cache` or `Cache 2`.
    pub(super) fn subject(&self, index: u8) -> String {
        String::from(match self.service(index).role {
            _ if !self.is_only_one(index) => return self.label(index),
            Role::Gateway => tr!("subject of a sentence" => "The gateway"),
            Role::Router => tr!("subject of a sentence" => "The router"),
            Role::Cache(_) => tr!("subject of a sentence" => "The cache"),
            Role::Store(_) => tr!("subject of a sentence" => "The store"),
        })
    }
}
