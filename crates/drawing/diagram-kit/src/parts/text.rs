//! The text for processes, registers and interventions. Event logs, menus and tables share it so
//! that their wording agrees.

mod interventions;
mod trace;

use figure::names::node;
use figure::names::value::marked;
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::store::client::{Key, Value};
use sim::NodeNames;

pub use interventions::{intervention, intervention_in_menu};
pub use trace::{intervention_in_consensus_trace, intervention_in_trace};

/// The size of the largest group of a partition whose members are listed by name.
const LISTED_MAX: usize = 8;

/// Returns a register's name: x, y, z, u, v, w, then k6, k7 and so on.
pub fn key(key: Key) -> String {
    match b"xyzuvw".get(usize::from(key)) {
        Some(letter) => char::from(*letter).to_string(),
        None => format!("k{key}"),
    }
}

/// Formats a register's value with markers, so that a page's author can replace it with a name.
/// Every text must write values this way.
pub fn value(value: Value) -> String {
    marked(&value.to_string())
}

/// Formats a value like [`value`], but writes `initial` for a register that was never written.
pub fn value_or(written: Value, initial: &str) -> String {
    if written == 0 { marked(initial) } else { value(written) }
}

/// Formats a register and its value: `x=7`, or `x=–` if it was never written.
pub fn register(name: Key, value: Value) -> String {
    format!("{}={}", key(name), value_or(value, "\u{2013}"))
}

/// Returns the id of a process with its marker, as a message takes it.
pub fn name(names: NodeNames, process: NodeId) -> String {
    node::marked(names.name(process))
}

/// Returns the name of a process as pictures show it: `B` with its marker, or `Client 2`.
pub fn shown_name(names: NodeNames, process: NodeId) -> String {
    match process.0.checked_sub(names.servers) {
        Some(index) => tr!("Client {number}", number = index + 1),
        None => name(names, process),
    }
}

/// Lists a set of processes in prose, each with its marker: `A, B and C`.
pub fn list(names: NodeNames, set: NodeSet) -> String {
    series(set.iter().map(|process| name(names, process)).collect())
}

/// Lists names in prose: `A, B and C`.
pub fn series(mut items: Vec<String>) -> String {
    let last = items.pop().unwrap_or_default();
    match items.into_iter().reduce(|others, next| tr!("list" => "{others}, {next}")) {
        Some(others) => tr!("list" => "{others} and {last}"),
        None => last,
    }
}

/// Joins the labels that describe one object, without the empty ones: `Replica A, leader, stale`.
pub fn attributes(labels: &[&str]) -> String {
    let labels = labels.iter().filter(|label| !label.is_empty()).map(|label| (*label).to_owned());
    labels.reduce(|others, next| tr!("list" => "{others}, {next}")).unwrap_or_default()
}

/// Joins any number of sentences, without the empty ones.
pub fn paragraph(sentences: &[&str]) -> String {
    sentences.iter().fold(String::new(), |text, next| figure::sentences(&text, next))
}

/// Returns the name of a replica as a label: `Replica A`.
pub fn replica(id: NodeId) -> String {
    tr!("Replica {name}", name = node::marked(id))
}

/// Formats servers for a field of a fact: `A,B,D`.
pub fn ids(servers: NodeSet) -> String {
    servers.iter().map(|server| server.to_string()).collect::<Vec<_>>().join(",")
}
