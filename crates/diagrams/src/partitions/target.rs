//! The objects that a user can point at, their tooltips, and the objects highlighted with them.
//!
//! In a pair of processes, `by` monitors `of`, so the relevant link runs from `of` to `by`.

use super::draw::Picture;
use super::ground_truth::{DetectionOutcome, FaultKind};
use super::params::Params;
use super::table::Scenario;
use super::text;
use figure::{RunTarget, ServerPair};
use machine::{NodeId, NodeSet, Time};
use protocols::detector::estimate::Method;
use scene::number::duration;
use scene::{Target, targets};

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum DetectorTarget<'a> {
        /// The first process's opinion of the second.
        Suspicion(ServerPair) = "c",
        /// The state over time of the link from the second process to the first.
        Connectivity(ServerPair) = "s",
        /// A failure detector, by its index in [`Method::ALL`].
        Detector(usize) = "d",
        /// A kind of fault, by its label.
        Fault(&'a str) = "k",
        /// The heading of a row in the table of faults.
        Row(usize) = "r",
        /// A cell in the table of faults, by row and column.
        Cell(usize, usize) = "r",
        /// A sample of the belief curve, by number of missed heartbeats.
        Belief(u32) = "b",
    }
}

/// Returns the tooltip text of a target.
pub fn describe(picture: &Picture<'_>, target: &Target) -> Option<String> {
    let params = picture.params;
    if let Some(shared) = target.decode() {
        return match shared {
            RunTarget::Process(name) => describe_process(picture, node_named(params, name)?),
            RunTarget::Link(ends) => Some(describe_link(picture, pair(params, ends)?)),
            RunTarget::Message(id) => describe_message(picture, id),
            _ => None,
        };
    }
    match target.decode()? {
        DetectorTarget::Suspicion(ends) => Some(describe_suspicion(picture, pair(params, ends)?)),
        DetectorTarget::Connectivity(ends) => {
            Some(describe_connectivity(picture, pair(params, ends)?))
        }
        DetectorTarget::Detector(index) => describe_detector(picture, index),
        DetectorTarget::Fault(label) => {
            let kind = FaultKind::ALL.into_iter().find(|kind| kind.label() == label)?;
            let note = if kind == FaultKind::of(params) {
                " This run has this kind of fault."
            } else {
                ""
            };
            Some(format!("{}{note}", kind.meaning()))
        }
        DetectorTarget::Row(row) => describe_cell(picture, row, None),
        DetectorTarget::Cell(row, column) => describe_cell(picture, row, Some(column)),
        DetectorTarget::Belief(_) => None,
    }
}

/// Returns the targets that are highlighted together with `target`.
pub fn related(picture: &Picture<'_>, target: &Target) -> Vec<Target> {
    let (params, nodes) = (picture.params, NodeSet::first(picture.params.nodes as usize));
    let all_pairs = || nodes.iter().flat_map(|by| nodes.iter().map(move |of| (by, of)));
    let suspicion_target = |(by, of)| Target::from(DetectorTarget::Suspicion(ServerPair(by, of)));
    // The target is decoded twice: as the shared type, and as this diagram's type.
    match (target.decode(), target.decode()) {
        // Highlight the suspicions against this process.
        (Some(RunTarget::Process(name)), _) => {
            let node = node_named(params, name);
            let against =
                all_pairs().filter(|(by, of)| Some(*of) == node && suspects(picture, (*by, *of)));
            against.map(suspicion_target).collect()
        }
        (Some(RunTarget::Link(ends)), _) => pair(params, ends).map_or_else(Vec::new, |(a, b)| {
            vec![suspicion_target((a, b)), suspicion_target((b, a))]
        }),
        (_, Some(DetectorTarget::Suspicion(ends) | DetectorTarget::Connectivity(ends))) => {
            let link = |(a, b): (NodeId, NodeId)| RunTarget::Link(ServerPair(a.min(b), a.max(b)));
            pair(params, ends).map(link).map(Target::from).into_iter().collect()
        }
        _ => Vec::new(),
    }
}

fn node_named(params: &Params, name: &str) -> Option<NodeId> {
    crate::kit::parts::menu::process_named(params.names(), name)
}

/// Returns both processes of a pair if they differ and exist in this run.
fn pair(params: &Params, ends: ServerPair) -> Option<(NodeId, NodeId)> {
    ends.among(params.names().servers)
}

fn suspects(picture: &Picture<'_>, (by, of): (NodeId, NodeId)) -> bool {
    let down = picture.truth.down(picture.now());
    !down.contains(by) && picture.suspects(picture.params.method())[by.index()].contains(of)
}

fn outcome(picture: &Picture<'_>, (by, of): (NodeId, NodeId)) -> DetectionOutcome {
    let (truth, now) = (picture.truth, picture.now());
    DetectionOutcome::of(
        suspects(picture, (by, of)),
        truth.down(now).contains(of),
        truth.link_state((of, by), now),
    )
}

fn names(nodes: impl Iterator<Item = NodeId>) -> String {
    let names: Vec<String> = nodes.map(|node| node.to_string()).collect();
    if names.is_empty() { "no node".to_owned() } else { names.join(", ") }
}

fn describe_process(picture: &Picture<'_>, node: NodeId) -> Option<String> {
    let nodes = NodeSet::first(picture.params.nodes as usize);
    let suspected_by = names(nodes.iter().filter(|by| suspects(picture, (*by, node))));
    let (world, down) = (picture.run.playhead(), picture.truth.down(picture.now()));
    if down.contains(node) {
        return Some(format!("{node} has crashed. Suspected by {suspected_by}."));
    }
    let state = if world.paused(node) { "is paused" } else { "is up" };
    let suspected = names(nodes.iter().filter(|of| suspects(picture, (node, *of))));
    let raft = world.state(node)?.server().map_or_else(String::new, |server| {
        format!(" {} term {} of Raft.", text::role(server.role()), server.term())
    });
    Some(format!(
        "{node} {state}. It suspects {suspected}, and is suspected by {suspected_by}.{raft}"
    ))
}

fn describe_link(picture: &Picture<'_>, (a, b): (NodeId, NodeId)) -> String {
    let effect = |direction| picture.truth.link_state(direction, picture.now()).meaning();
    format!("Link {a} to {b}: {}. In the other direction: {}.", effect((a, b)), effect((b, a)))
}

fn describe_message(picture: &Picture<'_>, id: u32) -> Option<String> {
    let flight = picture.run.playhead().in_flight_messages().find(|flight| flight.id.0 == id)?;
    let end = if flight.loss.is_some() { "will be lost" } else { "arrives" };
    Some(format!(
        "{} from {} to {}, sent at {} s, {end} at {} s",
        text::message(&flight.msg),
        flight.from,
        flight.to,
        flight.sent,
        flight.due
    ))
}

/// Describes one process's opinion of another, with its start time and its correctness.
fn describe_suspicion(picture: &Picture<'_>, (by, of): (NodeId, NodeId)) -> String {
    let (record, now) = (&picture.run.record().record, picture.now());
    let method = picture.params.method();
    let since = record.outputs((by, of), method, now).last().map_or(Time::ZERO, |(at, _)| *at);
    let verb = if suspects(picture, (by, of)) { "suspected" } else { "trusted" };
    let truth = match outcome(picture, (by, of)) {
        DetectionOutcome::CorrectlyTrusted => format!("rightly: {of} is up"),
        DetectionOutcome::Detected => format!("rightly: {of} has crashed"),
        DetectionOutcome::Partitioned => {
            format!("wrongly: {of} is up, but nothing it sends arrives")
        }
        DetectionOutcome::FalseAlarm => format!("wrongly: {of} is up, and its messages arrive"),
        DetectionOutcome::Missed => format!("wrongly: {of} has crashed"),
    };
    format!("{by} has {verb} {of} since {since} s, {truth}. ({})", text::method(method))
}

fn describe_connectivity(picture: &Picture<'_>, (by, of): (NodeId, NodeId)) -> String {
    let effect = picture.truth.link_state((of, by), picture.now()).meaning();
    format!("The link from {of} to {by} over time. Now: {effect}. No node can see this row.")
}

fn describe_detector(picture: &Picture<'_>, index: usize) -> Option<String> {
    let method = *Method::ALL.get(index)?;
    let (by, of) = picture.params.pair();
    let rule = text::rule(method);
    let level = picture.run.playhead().state(by).map_or_else(String::new, |state| {
        let milli = state.detectors.level_milli(&picture.params.detectors(), method, of);
        format!(" {by}'s suspicion of {of} is at {} % of the threshold.", milli / 10)
    });
    Some(format!("{} {rule}.{level}", crate::kit::parts::text::capitalize(text::method(method))))
}

/// Describes a cell in the table of faults, or a row header if `column` is `None`.
fn describe_cell(picture: &Picture<'_>, row: usize, column: Option<usize>) -> Option<String> {
    let name = Scenario::ALL.get(row)?.label();
    let Some(column) = column else {
        return Some(format!("Fault at A: {name}."));
    };
    let (_, cells) = picture.table.rows.get(row)?;
    let cell = cells.get(column)?;
    let first = cell.detection_time.map_or_else(
        || "no node is suspected".to_owned(),
        |at| format!("first suspicion after {}", duration(at.as_us())),
    );
    let verb = if cell.identifiable { "can" } else { "cannot" };
    Some(format!(
        "{name}, {}: {first}; {} false suspicions per minute. B alone {verb} distinguish \
         this fault from the others.",
        text::method(*Method::ALL.get(column)?),
        scene::chart::format_short(cell.false_milli as f64 / 1e3)
    ))
}
