//! What can be pointed at, in full, and what belongs to it.
//!
//! Targets are a process (`n:A`), a link (`l:AB`), a message (`m:7`), what one makes of another (`c:AB`),
//! the way between them over time (`s:AB`), a detector (`d:0`), a kind of trouble (`k:full`), a cell of
//! the table of kinds (`r:2:0`), and the worth of a suspicion (`w:3`).

use super::draw::Picture;
use super::params::Params;
use super::table::Row;
use super::truth::{Kind, Worth};
use super::words;
use machine::{NodeId, NodeSet, Time};
use protocols::detector::estimate::Method;
use scene::number::duration;
use sim::Intervention;

/// A target in full.
pub fn describe(picture: &Picture<'_>, target: &str) -> Option<String> {
    let (kind, which) = target.split_once(':')?;
    match kind {
        "n" => process(picture, named(picture.params, which)?),
        "l" => pair(picture.params, which).map(|pair| link(picture, pair)),
        "m" => message(picture, which),
        "c" => pair(picture.params, which).map(|pair| suspicion(picture, pair)),
        "s" => pair(picture.params, which).map(|pair| way(picture, pair)),
        "d" => detector(picture, which),
        "k" => Kind::ALL.into_iter().find(|kind| kind.label() == which).map(|kind| {
            let now = if kind == Kind::of(picture.params) { " Set for this run." } else { "" };
            format!("{}{now}", kind.meaning())
        }),
        "r" => cell(picture, which),
        "w" => Worth::ALL.get(which.parse::<usize>().ok()?).map(|worth| worth.word().to_owned()),
        _ => None,
    }
}

/// The targets that belong to another.
pub fn related(picture: &Picture<'_>, target: &str) -> Vec<String> {
    let Some((kind, which)) = target.split_once(':') else { return Vec::new() };
    let (params, nodes) = (picture.params, NodeSet::first(picture.params.nodes as usize));
    let cells = || nodes.iter().flat_map(|by| nodes.iter().map(move |of| (by, of)));
    let code = |(by, of): (NodeId, NodeId)| format!("c:{by}{of}");
    match kind {
        // Who suspects it.
        "n" => cells()
            .filter(|(by, of)| of.to_string() == which && suspects(picture, (*by, *of)))
            .map(code)
            .collect(),
        "l" => pair(params, which).map_or_else(Vec::new, |(a, b)| vec![code((a, b)), code((b, a))]),
        "c" | "s" => pair(params, which)
            .map_or_else(Vec::new, |(a, b)| vec![format!("l:{}{}", a.min(b), a.max(b))]),
        "w" => cells()
            .filter(|pair| {
                pair.0 != pair.1 && (worth(picture, *pair) as usize).to_string() == which
            })
            .map(code)
            .collect(),
        _ => Vec::new(),
    }
}

fn named(params: &Params, name: &str) -> Option<NodeId> {
    crate::kit::parts::menu::process_named(params.names(), name)
}

/// Two different processes, given by their names.
fn pair(params: &Params, names: &str) -> Option<(NodeId, NodeId)> {
    match params.names().read(&format!("o{names}")) {
        Ok(Intervention::CutOneWay(a, b)) => Some((a, b)),
        _ => None,
    }
}

fn suspects(picture: &Picture<'_>, (by, of): (NodeId, NodeId)) -> bool {
    let down = picture.truth.down(picture.now());
    !down.contains(by) && picture.suspects(picture.params.method())[by.index()].contains(of)
}

fn worth(picture: &Picture<'_>, (by, of): (NodeId, NodeId)) -> Worth {
    let (truth, now) = (picture.truth, picture.now());
    Worth::of(suspects(picture, (by, of)), truth.down(now).contains(of), truth.line((of, by), now))
}

fn names(nodes: impl Iterator<Item = NodeId>) -> String {
    let names: Vec<String> = nodes.map(|node| node.to_string()).collect();
    if names.is_empty() { "nobody".to_owned() } else { names.join(", ") }
}

fn process(picture: &Picture<'_>, node: NodeId) -> Option<String> {
    let nodes = NodeSet::first(picture.params.nodes as usize);
    let by = names(nodes.iter().filter(|by| suspects(picture, (*by, node))));
    let (world, down) = (picture.run.playhead(), picture.truth.down(picture.now()));
    if down.contains(node) {
        return Some(format!("{node} has crashed. Suspected by {by}."));
    }
    let state = if world.paused(node) { "is paused" } else { "is up" };
    let whom = names(nodes.iter().filter(|of| suspects(picture, (node, *of))));
    let raft = world.state(node)?.server().map_or_else(String::new, |server| {
        format!(" {} term {} of Raft.", words::role(server.role()), server.term())
    });
    Some(format!("{node} {state}. It suspects {whom}; suspected by {by}.{raft}"))
}

fn link(picture: &Picture<'_>, (a, b): (NodeId, NodeId)) -> String {
    let line = |way| picture.truth.line(way, picture.now()).meaning();
    format!("Link {a} to {b}: {}. Back: {}.", line((a, b)), line((b, a)))
}

fn message(picture: &Picture<'_>, id: &str) -> Option<String> {
    let id: u32 = id.parse().ok()?;
    let flight = picture.run.playhead().flights().find(|flight| flight.id.0 == id)?;
    let end = if flight.doomed.is_some() { "will be lost" } else { "arrives" };
    Some(format!(
        "{} from {} to {}, sent at {} s, {end} at {} s",
        words::message(&flight.msg),
        flight.from,
        flight.to,
        flight.sent,
        flight.due
    ))
}

/// What one process makes of another, since when, and whether it is right.
fn suspicion(picture: &Picture<'_>, (by, of): (NodeId, NodeId)) -> String {
    let (record, now) = (&picture.run.record().record, picture.now());
    let method = picture.params.method();
    let since = record.outputs((by, of), method, now).last().map_or(Time::ZERO, |(at, _)| *at);
    let verb = if suspects(picture, (by, of)) { "suspects" } else { "trusts" };
    let truth = match worth(picture, (by, of)) {
        Worth::Right => format!("rightly: {of} is up"),
        Worth::Found => format!("rightly: {of} has crashed"),
        Worth::CutOff => format!("wrongly: {of} is up, but nothing it sends arrives"),
        Worth::Wrong => format!("wrongly: {of} is up, and its messages arrive"),
        Worth::Missed => format!("wrongly: {of} has crashed"),
    };
    format!("{by} {verb} {of} since {since} s, {truth}. ({})", words::method(method))
}

fn way(picture: &Picture<'_>, (by, of): (NodeId, NodeId)) -> String {
    let now = picture.truth.line((of, by), picture.now()).meaning();
    format!("The way from {of} to {by} over time. Now: {now}. No process can see this row.")
}

fn detector(picture: &Picture<'_>, place: &str) -> Option<String> {
    let method = *Method::ALL.get(place.parse::<usize>().ok()?)?;
    let (by, of) = picture.params.pair();
    let rule = words::rule(method);
    let level = picture.run.playhead().state(by).map_or_else(String::new, |state| {
        let milli = state.watch.level_milli(&picture.params.watch(), method, of);
        format!(" {by} about {of}: {} % of its threshold.", milli / 10)
    });
    Some(format!("{} {rule}.{level}", crate::kit::parts::words::capital(words::method(method))))
}

/// A cell of the table of kinds, or a row's head.
fn cell(picture: &Picture<'_>, place: &str) -> Option<String> {
    let (row, column) = place.split_once(':').unwrap_or((place, ""));
    let row: usize = row.parse().ok()?;
    let name = Row::ALL.get(row)?.label();
    let Ok(column) = column.parse::<usize>() else {
        return Some(format!("Trouble on A's links: {name}."));
    };
    let cell = picture.table.rows.get(row)?.1.get(column)?;
    let first = cell.noticed.map_or_else(
        || "nobody is suspected".to_owned(),
        |at| format!("first suspicion after {}", duration(at.as_us())),
    );
    let told = if cell.told { "can" } else { "cannot" };
    Some(format!(
        "{name}, {}: {first}; {} wrong suspicions a minute. B alone {told} tell this kind from the others.",
        words::method(*Method::ALL.get(column)?),
        scene::chart::short(cell.false_milli as f64 / 1e3)
    ))
}
