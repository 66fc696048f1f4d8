//! Names and descriptions of detectors, events and messages.

use super::cluster::Msg;
use super::record::{ProcessEventKind, SuspicionChange};
use machine::NodeId;
use protocols::detector::estimate::Method;
use protocols::detector::{monitor, swim};
use protocols::store::raft::Role;

/// Returns the name of a detector.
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

/// Describes a detector's rule for suspecting a node.
pub fn rule(method: Method) -> &'static str {
    match method {
        Method::Fixed => "suspects a node after a fixed period of silence",
        Method::Adaptive => "waits for the mean gap between heartbeats plus four deviations",
        Method::Additive => "waits one heartbeat interval longer after each mistake",
        Method::Normal => "suspects a node when its silence is unlikely under a normal fit",
        Method::Exponential => {
            "suspects a node when its silence is unlikely under an exponential fit"
        }
        Method::Swim => "probes a node directly and indirectly, and lets a suspect refute",
    }
}

/// Returns the abbreviated name of a detector.
pub fn short(method: Method) -> &'static str {
    match method {
        Method::Fixed => "fixed",
        Method::Adaptive => "adaptive",
        Method::Additive => "additive",
        Method::Normal => "phi normal",
        Method::Exponential => "phi exp.",
        Method::Swim => "SWIM",
    }
}

/// Describes an event at `node`.
pub fn process_event(node: NodeId, kind: &ProcessEventKind) -> String {
    match kind {
        ProcessEventKind::Crashed => format!("{node} crashes"),
        ProcessEventKind::Restarted => format!("{node} restarts"),
        ProcessEventKind::Paused => format!("{node} is paused"),
        ProcessEventKind::Resumed => format!("{node} resumes"),
        ProcessEventKind::StartedElection(term) => {
            format!("{node} starts an election in term {term}")
        }
        ProcessEventKind::BecameLeader(term) => format!("{node} leads term {term}"),
        ProcessEventKind::SteppedDown => format!("{node} steps down"),
    }
}

/// Describes a change in a detector's output.
pub fn suspicion_change(change: &SuspicionChange) -> String {
    let verb = if change.note.suspects { "suspects" } else { "trusts" };
    format!("{} {verb} {} ({})", change.by, change.note.node, method(change.note.method))
}

/// Returns the phrase for a Raft role that precedes the term, such as `Leader in`.
pub fn role(role: Role) -> &'static str {
    match role {
        Role::Leader => "Leader in",
        Role::Follower => "Follower in",
        _ => "Candidate in",
    }
}

/// Describes a message.
pub fn message(msg: &Msg) -> String {
    match msg {
        Msg::Detector(monitor::Msg::Alive(_)) => "Heartbeat".to_owned(),
        Msg::Detector(monitor::Msg::Probe) => "Request for a heartbeat".to_owned(),
        Msg::Detector(monitor::Msg::Swim(msg)) => match msg.kind {
            swim::Kind::Ping => format!("SWIM: is {} up?", msg.target),
            swim::Kind::PingReq => format!("SWIM: please probe {} for me", msg.target),
            swim::Kind::Ack => format!("SWIM: {} is up", msg.target),
        },
        Msg::Raft(_) => format!("Raft: {msg}"),
    }
}
