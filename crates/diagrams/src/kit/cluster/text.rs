//! The text for a cluster's operations, messages and events. The event log, the trace and the
//! tables share it so that their wording agrees.

use super::analysis::ClientOperation;
use super::record::{Connectivity, EventKind};
use super::store::{Msg, ObservableStore};
use machine::{NodeId, Time};
use protocols::store::client::{Op, OpId, Outcome, WireMessage};
use protocols::store::modes::Mode;
use scene::number;
use sim::{LossReason, NodeNames};

use crate::kit::parts::text::nodes;
pub use crate::kit::parts::text::{key, register};

/// Formats an operation: `r x` or `w x=7`.
pub fn op(op: Op) -> String {
    match op {
        Op::Read(name) => format!("r {}", key(name)),
        Op::Write(name, value) => format!("w {}", register(name, value)),
    }
}

/// Describes the response that a client received: `c1 reads 7`.
pub fn describe_response(client: &str, outcome: Outcome) -> String {
    match outcome {
        Outcome::Written => format!("{client}'s write is acknowledged"),
        Outcome::Read(0, _) => format!("{client} reads nothing"),
        Outcome::Read(value, 0 | 1) => format!("{client} reads {value}"),
        Outcome::Read(value, siblings) => format!(
            "{client} gets {siblings} conflicting values; it is judged by {value}, written last"
        ),
        Outcome::Refused => format!("{client} is refused"),
        Outcome::Unknown => format!("{client} gives up without an answer"),
    }
}

/// Describes an event at `node`.
pub fn describe_event(names: NodeNames, node: NodeId, what: &EventKind) -> String {
    let name = names.name(node);
    match what {
        EventKind::Crashed => format!("{name} crashes"),
        EventKind::Restarted(false) => format!("{name} restarts from its disk"),
        EventKind::Restarted(true) => format!("{name} restarts without its disk"),
        EventKind::Paused => format!("{name} stands still"),
        EventKind::Resumed => format!("{name} goes on"),
        EventKind::Stood(term) => format!("{name} stands for election in term {term}"),
        EventKind::Led(term) => format!("{name} leads term {term}"),
        EventKind::SteppedDown => format!("{name} steps down"),
        EventKind::Siblings(..) => format!("{name} answers with several values"),
        EventKind::Entered(mode, heard) => {
            let heard = nodes(names, *heard);
            let does = match mode {
                Mode::Target => "works as usual",
                Mode::Minority => "takes itself for a minority",
                Mode::Recovery => "recovers",
            };
            format!("{name} {does}: it hears {heard}")
        }
        EventKind::Called(at, mode) => {
            let does = match mode {
                Mode::Target => "calls it again",
                Mode::Minority => "calls it no more",
                Mode::Recovery => "makes trial calls",
            };
            format!("service {} in front of {name} {does}", at + 1)
        }
        EventKind::Rewired => "the network is cut or mended".to_owned(),
        EventKind::Said(text) | EventKind::Tended(text) => format!("{name} {text}"),
    }
}

/// Describes a message in a few words.
pub fn message<S: ObservableStore>(msg: &Msg<S>) -> String {
    match msg {
        WireMessage::Request(_, what, _) => op(*what),
        WireMessage::Response(_, what, _) => outcome(*what),
        WireMessage::Peer(peer) => S::describe_message(peer),
    }
}

/// Returns the client operation that a message requests, serves or answers.
pub fn operation<S: ObservableStore>(msg: &Msg<S>) -> Option<OpId> {
    match msg {
        WireMessage::Request(id, ..) | WireMessage::Response(id, ..) => Some(*id),
        WireMessage::Peer(peer) => S::operation(peer),
    }
}

/// Returns the text for the reason that a message was lost.
pub fn loss(loss: LossReason) -> &'static str {
    match loss {
        LossReason::Chance => "by chance",
        LossReason::Cut => "link cut",
        LossReason::Down => "receiver down",
        LossReason::Dropped => "dropped by hand",
        LossReason::Full => "too many messages",
        LossReason::Queue => "queue full",
    }
}

/// Formats the outcome of an operation.
pub fn outcome(outcome: Outcome) -> String {
    match outcome {
        Outcome::Written => "written".to_owned(),
        Outcome::Read(0, _) => "read nothing".to_owned(),
        Outcome::Read(value, 0 | 1) => format!("read {value}"),
        Outcome::Read(value, siblings) => format!("read {value} and {} more", siblings - 1),
        Outcome::Refused => "refused".to_owned(),
        Outcome::Unknown => "unknown".to_owned(),
    }
}

/// Describes the connectivity: `the network is cut: D E from A B C`.
pub fn describe_connectivity(names: NodeNames, wiring: &Connectivity) -> String {
    if !wiring.cut {
        return "the network is whole".to_owned();
    }
    if wiring.components.len() < 2 {
        return "some links are cut".to_owned();
    }
    let sides = wiring.components.iter().rev().map(|side| nodes(names, *side));
    let sides: Vec<String> = sides.collect();
    format!("the network is cut: {}", sides.join(" from "))
}

/// Describes an operation and its outcome as of `now`.
pub fn describe_operation(client: &str, asked: &ClientOperation, now: Time) -> String {
    let at = |time: Time| number::seconds(time.as_us(), 3);
    let verb = match asked.op {
        Op::Read(name) => format!("reads {}", key(name)),
        Op::Write(name, value) => format!("writes {}", register(name, value)),
    };
    let begun = at(asked.invoked);
    let Some((ended, came)) = asked.ended.zip(asked.ended_by(now)) else {
        return format!("{client} {verb}: waiting since {begun} s.");
    };
    let took = number::duration((ended - asked.invoked).as_us());
    let old = if asked.stale.is_some() { " A newer value had been acknowledged." } else { "" };
    let came = match came {
        Outcome::Written => "acknowledged".to_owned(),
        other => outcome(other),
    };
    format!("{client} {verb}: {came}, from {begun} s to {} s ({took}).{old}", at(ended))
}
