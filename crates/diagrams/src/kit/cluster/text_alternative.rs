//! The text alternative of the cluster view.

use super::analysis::{HistoryAnalysis, connectivity_at};
use super::record::Record;
use super::snapshot::{ProcessStatus, ProcessView, Snapshot};
use super::store::{Role, SHOWN_KEY};
use super::text;
use figure::TextAlternative;
use machine::NodeId;
use sim::NodeNames;

/// Returns a table with a row for each process: its role, its value or pending operation, and the
/// servers that it can reach.
pub fn text_alternative(
    snapshot: &Snapshot,
    analysis: &HistoryAnalysis,
    record: &Record,
    names: NodeNames,
) -> TextAlternative {
    let components = &connectivity_at(record, snapshot.at).components;
    let row = |(index, node): (usize, &ProcessView)| {
        let id = NodeId(index as u8);
        let reachable =
            components.iter().find(|component| component.contains(node.home)).map(|side| {
                let others = side.iter().filter(|other| *other != id);
                others.map(|other| names.name(other)).collect::<Vec<_>>().join(" ")
            });
        let is_stale = node.server.has_value && analysis.is_stale(node.server.value, snapshot.at);
        vec![
            names.name(id),
            role_name(index < snapshot.servers, node).to_owned(),
            if node.server.has_value {
                text::register(SHOWN_KEY, node.server.value)
            } else {
                node.pending_op.map_or_else(|| "nothing".to_owned(), text::request)
            },
            node.server.version.clone(),
            if is_stale { "stale" } else { "" }.to_owned(),
            reachable.unwrap_or_default(),
        ]
    };
    TextAlternative {
        caption: format!("The cluster at {} s", snapshot.at),
        header: ["process", "role", "value or request", "version", "freshness", "can reach"]
            .map(str::to_owned)
            .into(),
        rows: snapshot.nodes.iter().enumerate().map(row).collect(),
    }
}

/// Returns the word for a process's role, or for its status if it is not running.
pub fn role_name(is_server: bool, node: &ProcessView) -> &'static str {
    match (node.status, node.server.role) {
        (ProcessStatus::Crashed, _) => "crashed",
        (ProcessStatus::Paused, _) => "paused",
        (ProcessStatus::Running, _) if !is_server => "client",
        (ProcessStatus::Running, Role::Peer) => "replica",
        (ProcessStatus::Running, Role::Follower) => "follower",
        (ProcessStatus::Running, Role::Candidate) => "candidate",
        (ProcessStatus::Running, Role::Leader) => "leader",
    }
}
