//! The text alternative of the cluster view.

use super::analysis::HistoryAnalysis;
use super::record::Record;
use super::snapshot::{ProcessStatus, ProcessView, Snapshot};
use super::store::{Role, SHOWN_KEY};
use super::text;
use diagram_kit::parts::text::attributes;
use figure::names::node::marked;
use figure::{TextAlternative, sentences};
use i18n::tr;
use machine::{NodeId, NodeSet};
use sim::NodeNames;

/// Returns a table with a row for each process: its role, its value or pending operation, and the
/// servers that it can reach.
pub fn text_alternative(
    snapshot: &Snapshot,
    analysis: &HistoryAnalysis,
    record: &Record,
    names: NodeNames,
) -> TextAlternative {
    let components = &record.connectivity_at(snapshot.at).components;
    let row = |(index, node): (usize, &ProcessView)| {
        let id = NodeId(index as u8);
        let reachable =
            components.iter().find(|component| component.contains(node.home)).map(|side| {
                let others = side.iter().filter(|other| *other != id);
                others.map(marked).collect::<Vec<_>>().join(" ")
            });
        let is_stale = is_stale(snapshot, analysis, id);
        vec![
            names.name(id),
            describe_role(index < snapshot.servers, node),
            if node.server.has_value {
                text::register(SHOWN_KEY, node.server.value)
            } else {
                node.pending_op
                    .map_or_else(|| tr!("value or request" => "nothing").to_owned(), text::request)
            },
            node.server.version.clone(),
            if is_stale { tr!("stale") } else { "" }.to_owned(),
            reachable.unwrap_or_default(),
        ]
    };
    TextAlternative {
        caption: caption(snapshot, analysis, components),
        header: [
            tr!("process"),
            tr!("role"),
            tr!("value or request"),
            tr!("version"),
            tr!("freshness"),
            tr!("can reach"),
        ]
        .map(str::to_owned)
        .into(),
        rows: snapshot.nodes.iter().enumerate().map(row).collect(),
    }
}

/// Names the moment, the sides of a partition, and the replicas that are stale or have crashed.
fn caption(snapshot: &Snapshot, analysis: &HistoryAnalysis, components: &[NodeSet]) -> String {
    let servers = || snapshot.all_servers().iter();
    let is_crashed = |id: &NodeId| snapshot.nodes[id.index()].status == ProcessStatus::Crashed;
    let stale: NodeSet = servers().filter(|id| is_stale(snapshot, analysis, *id)).collect();
    let crashed: NodeSet = servers().filter(is_crashed).collect();
    let mut text = tr!("The cluster at {time} s.", time = snapshot.at);
    if components.len() > 1 {
        let sides = components.iter().copied().map(listed).collect::<Vec<_>>().join("; ");
        text = sentences(&text, &tr!("Sides of the partition: {sides}."));
    }
    if !stale.is_empty() {
        text = sentences(&text, &tr!("Stale values at: {replicas}.", replicas = listed(stale)));
    }
    if !crashed.is_empty() {
        text = sentences(&text, &tr!("Crashed: {replicas}.", replicas = listed(crashed)));
    }
    text
}

/// Returns the last [`attributes`] of a process's accessible name, which report a stale value and
/// the process's side of a partition. The text is empty if neither applies.
pub fn situation(
    snapshot: &Snapshot,
    analysis: &HistoryAnalysis,
    record: &Record,
    id: NodeId,
) -> String {
    let components = &record.connectivity_at(snapshot.at).components;
    let home = snapshot.nodes[id.index()].home;
    let side = components.iter().find(|side| components.len() > 1 && side.contains(home));
    let side = side.map(|side| tr!("side of the partition: {replicas}", replicas = listed(*side)));
    let stale = if is_stale(snapshot, analysis, id) { tr!("stale") } else { "" };
    attributes(&[stale, &side.unwrap_or_default()])
}

fn is_stale(snapshot: &Snapshot, analysis: &HistoryAnalysis, id: NodeId) -> bool {
    let server = &snapshot.nodes[id.index()].server;
    server.has_value && analysis.is_stale(server.value, snapshot.at)
}

fn listed(servers: NodeSet) -> String {
    servers.iter().map(marked).collect::<Vec<_>>().join(", ")
}

/// Like [`role_name`], but names the term of a pre-vote, which differs from the server's own.
pub fn describe_role(is_server: bool, node: &ProcessView) -> String {
    match (node.status, node.server.role) {
        (ProcessStatus::Running, Role::PreCandidate(term)) => tr!("pre-vote for term {term}"),
        _ => role_name(is_server, node).to_owned(),
    }
}

/// Returns the word for a process's role, or for its status if it is not running.
pub fn role_name(is_server: bool, node: &ProcessView) -> &'static str {
    match (node.status, node.server.role) {
        (ProcessStatus::Crashed, _) => tr!("crashed"),
        (ProcessStatus::Paused, _) => tr!("paused"),
        (ProcessStatus::Running, _) if !is_server => tr!("client"),
        (ProcessStatus::Running, Role::Peer) => tr!("replica"),
        (ProcessStatus::Running, Role::Follower) => tr!("follower"),
        (ProcessStatus::Running, Role::PreCandidate(_)) => tr!("pre-vote"),
        (ProcessStatus::Running, Role::Candidate) => tr!("candidate"),
        (ProcessStatus::Running, Role::Leader) => tr!("leader"),
    }
}
