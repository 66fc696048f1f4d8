//! The parameter `homes`, which gives each client its replica, by a rule or as a list.

use super::param_groups::Clients;
use i18n::tr;
use machine::NodeId;
use params::{ChoiceOrServers, Parameters, Warning, choice};

choice! {
    /// The rule that chooses the replica of each client.
    pub enum Homes {
        /// The clients are evenly spaced around the ring of replicas, so two clients use A and C of five.
        Ring "ring" => "evenly spaced",
        /// The first client uses the first replica, and the last client uses the last replica.
        Ends "ends" => "first to last replica",
        /// The first client uses A, the second uses B, and so on.
        Turns "turns" => "in turn",
    }
}

/// Returns the replica of each client.
pub fn place(homes: ChoiceOrServers<Homes>, clients: u64, replicas: u64) -> Vec<NodeId> {
    let rule = match homes {
        ChoiceOrServers::Servers(list) => return list.iter().map(NodeId).collect(),
        ChoiceOrServers::Choice(rule) => rule,
    };
    let home = |client| match rule {
        Homes::Ring => client * replicas / clients,
        Homes::Ends => client * (replicas - 1) / (clients - 1).max(1),
        Homes::Turns => client % replicas,
    };
    (0..clients).map(|client| NodeId(home(client) as u8)).collect()
}

/// Takes the number of clients from a list. Replaces a list that names a missing replica, and then
/// returns a warning.
pub fn normalize(
    homes: &mut ChoiceOrServers<Homes>,
    clients: &mut Clients,
    replicas: u64,
) -> Option<Warning> {
    let ChoiceOrServers::Servers(list) = *homes else { return None };
    clients.count = list.len() as u64;
    let missing = NodeId(list.iter().find(|server| u64::from(*server) >= replicas)?);
    *homes = ChoiceOrServers::Choice(Homes::Ring);
    let message = tr!("There is no replica {missing}, so the clients are evenly spaced.");
    Some(Warning::adjustment("homes", message))
}

/// Drops a list when the reader changes the number of clients, which the list would override.
pub(super) fn propagate_change<P: Parameters>(before: &P, after: &mut P) {
    let Some(index) = P::SPECS.iter().position(|spec| spec.takes_servers) else { return };
    let (spec, value) = (&P::SPECS[index], after.get(index));
    let keeps_list = spec.servers(value).is_some() && before.get(index) == value;
    if keeps_list && before.text("clients") != after.text("clients") {
        after.set(index, spec.default);
    }
}
