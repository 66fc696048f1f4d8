//! Names and descriptions of detectors, events and messages.

use super::cluster::Msg;
use super::record::{ProcessEventKind, SuspicionChange};
use machine::NodeId;
use protocols::detector::estimate::Method;
use protocols::detector::{monitor, swim};
use protocols::store::raft::Role;

/// A method's name.
pub fn method(method: Method) -> &'static str {
    match method {
        Method::Fixed => "fixed timeout",
        Method::Adaptive => "adaptive timeout",
        Method::Additive => "additive back-off",
        Method::Normal => "phi, normal",
        Method::Exponential => "phi, exponential",
        Method::Swim => "SWIM",
    }
}

/// How a method decides.
pub fn rule(method: Method) -> &'static str {
    match method {
        Method::Fixed => "suspects after a silence that never changes",
        Method::Adaptive => "waits for the mean gap between heartbeats and four deviations",
        Method::Additive => "waits a heartbeat longer after each mistake",
        Method::Normal => "suspects when so long a gap is unlikely in a normal distribution",
        Method::Exponential => "suspects when so long a gap is unlikely in an exponential one",
        Method::Swim => "probes, asks others to probe, and lets the suspect object",
    }
}

/// A method's name where there is little room.
pub fn short(method: Method) -> &'static str {
    match method {
        Method::Fixed => "fixed",
        Method::Adaptive => "adaptive",
        Method::Additive => "additive",
        Method::Normal => "\u{3c6} normal",
        Method::Exponential => "\u{3c6} exp.",
        Method::Swim => "SWIM",
    }
}

/// What happened to `node`.
pub fn what(node: NodeId, what: &ProcessEventKind) -> String {
    match what {
        ProcessEventKind::Crashed => format!("{node} crashes"),
        ProcessEventKind::Restarted => format!("{node} restarts"),
        ProcessEventKind::Paused => format!("{node} stands still"),
        ProcessEventKind::Resumed => format!("{node} goes on"),
        ProcessEventKind::Stood(term) => format!("{node} stands for election in term {term}"),
        ProcessEventKind::Led(term) => format!("{node} leads term {term}"),
        ProcessEventKind::SteppedDown => format!("{node} steps down"),
    }
}

/// A change of mind.
pub fn flip(flip: &SuspicionChange) -> String {
    let verb = if flip.note.suspects { "suspects" } else { "trusts" };
    format!("{} {verb} {} ({})", flip.by, flip.note.node, method(flip.note.method))
}

/// What a Raft server does in its term.
pub fn role(role: Role) -> &'static str {
    match role {
        Role::Leader => "Leads",
        Role::Follower => "Follows in",
        _ => "Stands for election in",
    }
}

/// A message.
pub fn message(msg: &Msg) -> String {
    match msg {
        Msg::Watch(monitor::Msg::Alive(_)) => "Heartbeat".to_owned(),
        Msg::Watch(monitor::Msg::Ask) => "Request for a heartbeat".to_owned(),
        Msg::Watch(monitor::Msg::Swim(msg)) => match msg.kind {
            swim::Kind::Ping => format!("SWIM: is {} up?", msg.target),
            swim::Kind::Ask => format!("SWIM: please probe {} for me", msg.target),
            swim::Kind::Ack => format!("SWIM: {} is up", msg.target),
        },
        Msg::Raft(_) => format!("Raft: {msg}"),
    }
}
