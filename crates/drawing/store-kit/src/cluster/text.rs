//! The text for a cluster's operations, messages and events.
//!
//! Labels appear in pictures, and descriptions in the event log and in tooltips. `Outcome::Read`
//! has the value and the number of concurrent values (siblings) that the read found.

mod events;

use super::analysis::ClientOperation;
use super::store::{Msg, NEVER_WRITTEN, ObservableStore};
use figure::names::node;
use figure::sentences;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Key, Op, OpId, Outcome, Value, WireMessage};
use scene::number;
use sim::{LossReason, NodeNames};

pub use diagram_kit::parts::text::{key, list, register, value, value_or};
pub use events::{describe_connectivity, describe_event, groups, set};

/// Returns the name of the server with this id, as a message takes it.
pub fn server(id: impl Into<u32>) -> String {
    node::marked(NodeId(id.into() as u8))
}

/// Returns a client's name in a picture: `Client 2`.
pub fn client(names: NodeNames, node: NodeId) -> String {
    tr!("Client {number}", number = node.0 + 1 - names.servers)
}

/// Formats a register and its value for a picture: `x = 7`, or `x = empty`.
pub fn assignment(name: Key, value: Value) -> String {
    format!("{} = {}", key(name), value_or(value, tr!("value" => "empty")))
}

/// Formats every value that a read returned: `7`, `empty`, or the siblings `2 | 3`. An ellipsis
/// replaces the siblings that were not recorded.
pub fn values_read(read: &ClientOperation, empty: &str) -> String {
    match read.outcome {
        Some(Outcome::Read(_, count @ 2..)) => {
            let recorded = read.siblings.into_iter().filter(|it| *it != NEVER_WRITTEN);
            let mut values: Vec<_> = recorded.map(value).collect();
            values.extend((values.len() < count.into()).then(|| "…".to_owned()));
            values.join(" | ")
        }
        Some(Outcome::Read(value, _)) => value_or(value, empty),
        _ => String::new(),
    }
}

/// Formats the register of a read and every value that it returned: `x = 7`, or `x = 2 | 3`.
pub fn read_result(read: &ClientOperation) -> String {
    format!("{} = {}", key(read.op.key()), values_read(read, tr!("value" => "empty")))
}

/// Describes a stale read that has returned `value`. An empty register has no old value.
pub fn stale_read(client: &str, name: Key, value: Value) -> String {
    if value == NEVER_WRITTEN {
        tr!(
            "{client} finds {nothing} in {key}, which is a stale read.",
            nothing = no_value(),
            key = key(name)
        )
    } else {
        tr!("{client} gets the old value {value}.", value = assignment(name, value))
    }
}

/// Returns the word for the state of a register that was never written, which an author can rename.
pub fn empty() -> String {
    value_or(NEVER_WRITTEN, tr!("value" => "empty"))
}

/// Returns true if a read has returned nothing but the state of a register that was never written.
pub fn found_empty(read: &ClientOperation) -> bool {
    matches!(read.outcome, Some(Outcome::Read(NEVER_WRITTEN, ..=1)))
}

/// Returns the words for the content of an empty register, which an author can rename.
pub fn no_value() -> String {
    value_or(NEVER_WRITTEN, tr!("value" => "no value"))
}

/// Formats an operation as text: `read x` or `write x=7`.
pub fn request(op: Op) -> String {
    match op {
        Op::Read(name) => tr!("read {key}", key = key(name)),
        Op::Write(name, value) => tr!("write {value}", value = register(name, value)),
    }
}

/// Returns three labels for an operation and its outcome at `now`, longest first.
pub fn operation_labels(operation: &ClientOperation, now: Time) -> [String; 3] {
    let (read, write) = (tr!("request" => "read"), tr!("request" => "write"));
    let failed = |long: &str, short: &str| [long.to_owned(), short.to_owned(), String::new()];
    match (operation.op, operation.ended_by(now)) {
        (Op::Read(_), Some(Outcome::Refused)) => failed(tr!("read refused"), tr!("refused")),
        (_, Some(Outcome::Refused)) => failed(tr!("write refused"), tr!("refused")),
        (Op::Read(_), Some(Outcome::Unknown)) => failed(tr!("read timed out"), tr!("timed out")),
        (_, Some(Outcome::Unknown)) => failed(tr!("write timed out"), tr!("timed out")),
        (Op::Read(_), Some(Outcome::Read(..))) if operation.returns_forgery() => {
            let value = read_result(operation);
            [tr!("forged read: {value}"), tr!("forged: {value}"), tr!("forged").to_owned()]
        }
        (Op::Read(_), Some(Outcome::Read(..))) if operation.stale.is_some() => {
            let value = read_result(operation);
            [tr!("stale read: {value}"), tr!("stale: {value}"), tr!("stale").to_owned()]
        }
        (Op::Read(_), Some(Outcome::Read(..))) if operation.inversion.is_some() => {
            let value = read_result(operation);
            [tr!("read older {value}"), tr!("older: {value}"), tr!("older").to_owned()]
        }
        (Op::Read(_), Some(Outcome::Read(..))) => {
            let label = |value| tr!("result" => "read {value}");
            [label(read_result(operation)), label(values_read(operation, "0")), read.to_owned()]
        }
        (Op::Write(name, value), _) => {
            let label = |value| tr!("write {value}");
            [label(assignment(name, value)), label(self::value(value)), write.to_owned()]
        }
        (Op::Read(name), _) => {
            [tr!("reading {key}", key = key(name)), read.to_owned(), String::new()]
        }
    }
}

/// Returns the shortest label that has an operation's value, such as `r 3`.
pub fn abbreviated_operation(operation: &ClientOperation, now: Time) -> Option<String> {
    match (operation.op, operation.ended_by(now)) {
        (_, Some(Outcome::Read(..))) => {
            Some(tr!("abbreviated read" => "r {value}", value = values_read(operation, "0")))
        }
        (Op::Write(_, written), None | Some(Outcome::Written)) => {
            Some(tr!("abbreviated write" => "w {value}", value = value(written)))
        }
        _ => None,
    }
}

/// Formats an operation in the notation of messages: `r x` or `w x=7`.
pub fn op(op: Op) -> String {
    match op {
        Op::Read(name) => tr!("short for read" => "r {key}", key = key(name)),
        Op::Write(name, value) => {
            tr!("short for write" => "w {value}", value = register(name, value))
        }
    }
}

/// Describes the response that a client received: `Client 1 reads 7`.
pub fn describe_response(client: &str, outcome: Outcome) -> String {
    match outcome {
        Outcome::Written => tr!("{client}'s write is acknowledged"),
        Outcome::Read(read, siblings) if read == NEVER_WRITTEN || siblings <= 1 => {
            tr!("{client} reads {value}", value = value_or(read, tr!("value" => "nothing")))
        }
        Outcome::Read(read, siblings) => tr!(
            "{client} gets {count} conflicting value; the check goes by {value}, which was written \
             last"
                | "{client} gets {count} conflicting values; the check goes by {value}, which was \
                   written last"
                    % siblings,
            value = value(read),
        ),
        Outcome::Refused => tr!("{client} is refused"),
        Outcome::Unknown => tr!("{client} times out"),
    }
}

/// Describes a client's request that a server forwards: `r x for a client`.
pub fn forwarded(request: Op) -> String {
    tr!("{request} for a client", request = op(request))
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
        Op::Read(name) => tr!("read {key}", key = key(name)),
        Op::Write(name, value) => tr!("write {value}", value = assignment(name, value)),
    }
}

/// Returns the label of a message that carries a value to a replica: `store x = 3`.
pub fn store_label(name: Key, value: Value) -> String {
    tr!("store {value}", value = assignment(name, value))
}

/// Returns the label of a message that reports a value: `value 3` or `empty`.
pub fn value_label(value: Value) -> String {
    let text = value_or(value, tr!("value" => "empty"));
    if value == NEVER_WRITTEN { text } else { tr!("value {value}", value = text) }
}

/// Returns the label of a response in a picture: `done`, `value 3` or `2 values`.
pub fn outcome_label(outcome: Outcome) -> String {
    match outcome {
        Outcome::Written => tr!("done").to_owned(),
        Outcome::Read(_, count @ 2..) => tr!("{count} value" | "{count} values" % count),
        Outcome::Read(value, _) => value_label(value),
        Outcome::Refused => tr!("refused").to_owned(),
        Outcome::Unknown => tr!("no answer").to_owned(),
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
        LossReason::Random => tr!("random loss"),
        LossReason::Cut => tr!("link down"),
        LossReason::Down => tr!("receiver down"),
        LossReason::Dropped => tr!("dropped manually"),
        LossReason::Full => tr!("too many messages"),
        LossReason::Queue => tr!("queue full"),
    }
}

/// Formats the outcome of an operation.
pub fn outcome(outcome: Outcome) -> String {
    match outcome {
        Outcome::Written => tr!("written").to_owned(),
        Outcome::Read(read, siblings) if read == NEVER_WRITTEN || siblings <= 1 => {
            tr!("result" => "read {value}", value = value_or(read, tr!("value" => "nothing")))
        }
        Outcome::Read(read, siblings) => {
            tr!("read {value} and {more} more", value = value(read), more = siblings - 1)
        }
        Outcome::Refused => tr!("refused").to_owned(),
        Outcome::Unknown => tr!("unknown").to_owned(),
    }
}

/// Describes an operation and its outcome as of `now`.
pub fn describe_operation(client: &str, operation: &ClientOperation, now: Time) -> String {
    let seconds = |time: Time| number::seconds(time.as_us(), 3);
    let request = match operation.op {
        Op::Read(name) => tr!("{client} reads {key}", key = key(name)),
        Op::Write(name, value) => tr!("{client} writes {value}", value = register(name, value)),
    };
    let begun = seconds(operation.invoked);
    let Some((ended, result)) = operation.ended.zip(operation.ended_by(now)) else {
        return tr!("{request}: waiting since {begun} s.");
    };
    let latency = number::duration((ended - operation.invoked).as_us());
    let result = match result {
        Outcome::Written => tr!("acknowledged").to_owned(),
        other => outcome(other),
    };
    let text =
        tr!("{request}: {result}, from {begun} s to {end} s ({latency}).", end = seconds(ended));
    let note = if operation.returns_forgery() {
        tr!("A Byzantine replica forged this value.")
    } else if operation.stale.is_some() {
        tr!("A newer value had been acknowledged.")
    } else if operation.inversion.is_some() {
        tr!("An earlier read had returned a newer value (a new-old inversion).")
    } else {
        ""
    };
    sentences(&text, note)
}
