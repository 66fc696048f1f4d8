//! The text for a cluster's operations, messages and events.
//!
//! Labels appear in pictures, and descriptions in the event log and in tooltips. `Outcome::Read`
//! has the value and the number of concurrent values (siblings) that the read found.

use super::analysis::ClientOperation;
use super::record::{Connectivity, EventKind};
use super::store::{Msg, NEVER_WRITTEN, ObservableStore};
use machine::{NodeId, Time};
use protocols::store::client::{Key, Op, OpId, Outcome, Value, WireMessage};
use protocols::store::modes::Mode;
use scene::number;
use sim::{LossReason, NodeNames};

use crate::kit::parts::text::list;
pub use crate::kit::parts::text::{key, register, value, value_or};

/// Returns a client's name in a picture: `Client 2`.
pub fn client(names: NodeNames, node: NodeId) -> String {
    format!("Client {}", node.0 + 1 - names.servers)
}

/// Formats a register and its value for a picture: `x = 7`, or `x = empty`.
pub fn assignment(name: Key, value: Value) -> String {
    format!("{} = {}", key(name), value_or(value, "empty"))
}

/// Formats an operation as text: `read x` or `write x=7`.
pub fn request(op: Op) -> String {
    match op {
        Op::Read(name) => format!("read {}", key(name)),
        Op::Write(name, value) => format!("write {}", register(name, value)),
    }
}

/// Returns three labels for an operation and its outcome at `now`, longest first.
pub fn operation_labels(operation: &ClientOperation, now: Time) -> [String; 3] {
    let verb = if let Op::Read(_) = operation.op { "read" } else { "write" };
    let failed = |word: &str| [format!("{verb} {word}"), word.to_owned(), String::new()];
    match (operation.op, operation.ended_by(now)) {
        (_, Some(Outcome::Refused)) => failed("refused"),
        (_, Some(Outcome::Unknown)) => failed("timed out"),
        (Op::Read(name), Some(Outcome::Read(value, _))) if operation.stale.is_some() => {
            let value = assignment(name, value);
            [format!("stale read: {value}"), format!("stale: {value}"), "stale".to_owned()]
        }
        (Op::Read(name), Some(Outcome::Read(value, _))) | (Op::Write(name, value), _) => {
            let long = format!("{verb} {}", assignment(name, value));
            [long, format!("{verb} {}", self::value(value)), verb.to_owned()]
        }
        (Op::Read(name), _) => [format!("reading {}", key(name)), verb.to_owned(), String::new()],
    }
}

/// Formats an operation in the notation of messages and traces: `r x` or `w x=7`.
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
        Outcome::Read(read, siblings) if read == NEVER_WRITTEN || siblings <= 1 => {
            format!("{client} reads {}", value_or(read, "nothing"))
        }
        Outcome::Read(read, siblings) => format!(
            "{client} gets {siblings} conflicting values; the check goes by {}, which was written last",
            value(read)
        ),
        Outcome::Refused => format!("{client} is refused"),
        Outcome::Unknown => format!("{client} times out"),
    }
}

/// Describes an event at `node`.
pub fn describe_event(names: NodeNames, node: NodeId, kind: &EventKind) -> String {
    let name = names.name(node);
    match kind {
        EventKind::Crashed => format!("{name} crashes"),
        EventKind::Restarted(false) => format!("{name} restarts from its disk"),
        EventKind::Restarted(true) => format!("{name} restarts without its disk"),
        EventKind::Paused => format!("{name} is paused"),
        EventKind::Resumed => format!("{name} resumes"),
        EventKind::StartedElection(term) => format!("{name} starts an election for term {term}"),
        EventKind::BecameLeader(term) => format!("{name} leads term {term}"),
        EventKind::SteppedDown => format!("{name} steps down"),
        EventKind::Deposed(by, term) => {
            format!("{name} steps down, because {} has a higher term ({term})", names.name(*by))
        }
        EventKind::Siblings(..) => format!("{name} returns conflicting values"),
        EventKind::ReadForgery(_) => format!("{name} has a forged value among a read's replies"),
        EventKind::ModeChanged(mode, reachable) => {
            let reachable = list(names, *reachable);
            let behaviour = match mode {
                Mode::Target => "operates normally",
                Mode::Minority => "assumes that it is in a minority",
                Mode::Recovery => "starts recovery",
            };
            format!("{name} {behaviour}: it hears from {reachable}")
        }
        EventKind::ServiceModeChanged(service, mode) => {
            let behaviour = match mode {
                Mode::Target => "resumes its calls",
                Mode::Minority => "stops its calls",
                Mode::Recovery => "makes trial calls",
            };
            format!("service {} in front of {name} {behaviour}", service + 1)
        }
        EventKind::ConnectivityChanged => "a link fails or heals".to_owned(),
        EventKind::Called(outcome) => format!("{name} {}", outcome.description()),
        EventKind::Decided(value) => format!("{name} decides {value}"),
        EventKind::Fenced(token, _) => {
            format!("{name} refuses token {token}: it has seen a higher one")
        }
        EventKind::Expired(expired) => {
            format!("{name} deletes {}, which has expired", key(*expired))
        }
        EventKind::Truncated(text) | EventKind::Notable(text) | EventKind::Routine(text) => {
            format!("{name} {text}")
        }
    }
}

/// Describes a message in a few words.
pub fn message<S: ObservableStore>(msg: &Msg<S>) -> String {
    match msg {
        WireMessage::Request(_, request, _) => op(*request),
        WireMessage::Response(_, result, _) => outcome(*result),
        WireMessage::Peer(peer) => S::describe_message(peer),
    }
}

/// Returns the label of a message in a picture: `write x = 3`.
pub fn message_label<S: ObservableStore>(msg: &Msg<S>) -> String {
    match msg {
        WireMessage::Request(_, request, _) => request_label(*request),
        WireMessage::Response(_, result, _) => outcome_label(*result),
        WireMessage::Peer(peer) => S::message_label(peer),
    }
}

/// Returns the label of a request in a picture: `read x` or `write x = 3`.
pub fn request_label(op: Op) -> String {
    match op {
        Op::Read(name) => format!("read {}", key(name)),
        Op::Write(name, value) => format!("write {}", assignment(name, value)),
    }
}

/// Returns the label of a message that reports a value: `value 3` or `empty`.
pub fn value_label(value: Value) -> String {
    let text = value_or(value, "empty");
    if value == NEVER_WRITTEN { text } else { format!("value {text}") }
}

/// Returns the label of a response in a picture: `done` or `value 3`.
pub fn outcome_label(outcome: Outcome) -> String {
    match outcome {
        Outcome::Written => "done".to_owned(),
        Outcome::Read(value, _) => value_label(value),
        Outcome::Refused => "refused".to_owned(),
        Outcome::Unknown => "no answer".to_owned(),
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
        LossReason::Random => "random loss",
        LossReason::Cut => "link down",
        LossReason::Down => "receiver down",
        LossReason::Dropped => "dropped manually",
        LossReason::Full => "too many messages",
        LossReason::Queue => "queue full",
    }
}

/// Formats the outcome of an operation.
pub fn outcome(outcome: Outcome) -> String {
    match outcome {
        Outcome::Written => "written".to_owned(),
        Outcome::Read(read, siblings) if read == NEVER_WRITTEN || siblings <= 1 => {
            format!("read {}", value_or(read, "nothing"))
        }
        Outcome::Read(read, siblings) => format!("read {} and {} more", value(read), siblings - 1),
        Outcome::Refused => "refused".to_owned(),
        Outcome::Unknown => "unknown".to_owned(),
    }
}

/// Describes the connectivity: `a partition separates D and E from A, B and C`.
pub fn describe_connectivity(names: NodeNames, connectivity: &Connectivity) -> String {
    if !connectivity.is_partitioned {
        return "the partition heals".to_owned();
    }
    if connectivity.components.len() < 2 {
        return "some links are down".to_owned();
    }
    let sides = connectivity.components.iter().rev().map(|side| list(names, *side));
    let sides: Vec<String> = sides.collect();
    format!("a partition separates {}", sides.join(" from "))
}

/// Describes an operation and its outcome as of `now`.
pub fn describe_operation(client: &str, operation: &ClientOperation, now: Time) -> String {
    let seconds = |time: Time| number::seconds(time.as_us(), 3);
    let verb = match operation.op {
        Op::Read(name) => format!("reads {}", key(name)),
        Op::Write(name, value) => format!("writes {}", register(name, value)),
    };
    let begun = seconds(operation.invoked);
    let Some((ended, result)) = operation.ended.zip(operation.ended_by(now)) else {
        return format!("{client} {verb}: waiting since {begun} s.");
    };
    let latency = number::duration((ended - operation.invoked).as_us());
    let stale_note =
        if operation.stale.is_some() { " A newer value had been acknowledged." } else { "" };
    let result = match result {
        Outcome::Written => "acknowledged".to_owned(),
        other => outcome(other),
    };
    format!(
        "{client} {verb}: {result}, from {begun} s to {} s ({latency}).{stale_note}",
        seconds(ended)
    )
}
