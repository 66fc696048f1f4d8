//! The lines of the event log for the events of servers and of the network.

use super::{key, list, server};
use crate::cluster::raft_admin;
use crate::cluster::record::{Connectivity, EventKind, OneWay, StoreEvent};
use diagram_kit::parts::text::shown_name;
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::store::modes::Mode;
use protocols::store::modes::breaker::CallOutcome;
use sim::NodeNames;

/// Describes an event at `node`.
pub fn describe_event(names: NodeNames, node: NodeId, kind: &EventKind) -> String {
    let peer = |id| shown_name(names, id);
    let name = shown_name(names, node);
    match *kind {
        EventKind::Crashed => tr!("{name} crashes"),
        EventKind::Restarted(false) => tr!("{name} restarts from its disk"),
        EventKind::Restarted(true) => tr!("{name} restarts without its disk"),
        EventKind::Paused => tr!("{name} is paused"),
        EventKind::Resumed => tr!("{name} resumes"),
        EventKind::Held(to) => tr!("messages from {name} to {to} are held", to = peer(to)),
        EventKind::Released(to) => tr!("messages from {name} to {to} are released", to = peer(to)),
        // The log describes the network from its connectivity.
        EventKind::ConnectivityChanged => String::new(),
        EventKind::Noted(ref event) => describe_store_event(names, &name, event),
    }
}

fn describe_store_event(names: NodeNames, name: &str, event: &StoreEvent) -> String {
    match *event {
        StoreEvent::StartedElection(term) => tr!("{name} starts an election for term {term}"),
        StoreEvent::BecameLeader(term) => tr!("{name} leads term {term}"),
        StoreEvent::SteppedDown => tr!("{name} steps down"),
        StoreEvent::Deposed(by, term) => {
            tr!(
                "{name} steps down, because {other} has a higher term ({term})",
                other = server(by.0)
            )
        }
        // The writer keeps these in a list of their own.
        StoreEvent::ReadForgery(_) => String::new(),
        StoreEvent::ModeChanged(mode, heard) => {
            let heard = list(names, heard);
            match mode {
                Mode::Target => tr!("{name} operates normally: it hears from {heard}"),
                Mode::Minority => {
                    tr!("{name} assumes that it is in a minority: it hears from {heard}")
                }
                Mode::Recovery => tr!("{name} starts recovery: it hears from {heard}"),
            }
        }
        StoreEvent::ServiceModeChanged(index, mode) => {
            let service = index + 1;
            match mode {
                Mode::Target => tr!("service {service} in front of {name} resumes its calls"),
                Mode::Minority => tr!("service {service} in front of {name} stops its calls"),
                Mode::Recovery => tr!("service {service} in front of {name} makes trial calls"),
            }
        }
        StoreEvent::Called(outcome) => match outcome {
            CallOutcome::Passed | CallOutcome::Retried => tr!("{name} takes a retry"),
            CallOutcome::Stopped => tr!("{name} gets no call: a breaker is open"),
            CallOutcome::Shed => tr!("{name} sheds a call: too many are in flight"),
            CallOutcome::OverBudget => tr!("{name} rejects a retry: the budget is spent"),
        },
        StoreEvent::Decided(value) => tr!("{name} decides {value}"),
        StoreEvent::Fenced(token, _) => {
            tr!("{name} refuses token {token}: it has seen a higher one")
        }
        StoreEvent::Expired(expired) => {
            tr!("{name} deletes {key}, which has expired", key = key(expired))
        }
        StoreEvent::InSync(members) => {
            tr!("{name} records the in-sync set {set}", set = set(members))
        }
        StoreEvent::Admin(note) => raft_admin::describe(name, note),
        StoreEvent::Truncated(notice)
        | StoreEvent::Notable(notice)
        | StoreEvent::Routine(notice) => notice.describe(name),
    }
}

/// Describes the connectivity: `a partition separates D and E from A, B and C`.
pub fn describe_connectivity(names: NodeNames, connectivity: &Connectivity) -> String {
    let list = |servers| list(names, servers);
    match (connectivity.one_way, &connectivity.components[..]) {
        _ if !connectivity.is_partitioned => tr!("the partition heals").to_owned(),
        (Some(OneWay::Only(from, to)), _) => {
            tr!(
                "a one-way partition blocks messages from {from} to {to}",
                from = list(from),
                to = list(to)
            )
        }
        (Some(OneWay::Mixed), _) | (None, &[_]) => tr!("some links are down").to_owned(),
        (None, &[larger, smaller]) => {
            let (larger, smaller) = (list(larger), list(smaller));
            tr!("a partition separates {smaller} from {larger}")
        }
        (None, sides) => {
            tr!("a partition separates these groups: {groups}", groups = groups(names, sides))
        }
    }
}

/// Lists the sides of a partition, smallest first: `E; C and D; A and B`.
pub fn groups(names: NodeNames, sides: &[NodeSet]) -> String {
    let lists = sides.iter().rev().map(|side| list(names, *side));
    lists.reduce(|others, next| tr!("list of lists" => "{others}; {next}")).unwrap_or_default()
}

/// Formats servers in the notation of a set: `{A B D}`.
pub fn set(servers: NodeSet) -> String {
    let names: Vec<String> = servers.iter().map(|node| server(node.0)).collect();
    format!("{{{}}}", names.join(" "))
}
