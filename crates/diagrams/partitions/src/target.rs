//! The objects that a user can point at, their tooltips, and the objects highlighted with them.
//!
//! In a pair of processes, `by` monitors `of`, so the relevant link runs from `of` to `by`.

use super::cause::Diagnosis;
use super::draw::Picture;
use super::ground_truth::{DetectionOutcome, FaultKind};
use super::params::Params;
use super::table::{A, B, Scenario};
use super::text;
use diagram_kit::parts::text::{list, paragraph};
use figure::{RunTarget, ServerPair, sentences};
use i18n::tr;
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
        /// A kind of fault, by its id.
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
        DetectorTarget::Fault(id) => {
            let kind = FaultKind::ALL.into_iter().find(|kind| kind.id() == id)?;
            Some(match kind == FaultKind::of(params) {
                true => sentences(kind.meaning(), tr!("This run has this kind of fault.")),
                false => kind.meaning().to_owned(),
            })
        }
        DetectorTarget::Row(row) => describe_cell(picture, row, None),
        DetectorTarget::Cell(row, column) => describe_cell(picture, row, Some(column)),
        DetectorTarget::Belief(_) => None,
    }
}

/// Returns the targets that are highlighted together with `target`.
pub fn related(picture: &Picture<'_>, target: &Target) -> Vec<Target> {
    let (params, nodes) = (picture.params, NodeSet::first(picture.params.nodes() as usize));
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
    diagram_kit::parts::menu::process_named(params.names(), name)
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

fn describe_process(picture: &Picture<'_>, node: NodeId) -> Option<String> {
    let (nodes, world) = (NodeSet::first(picture.params.nodes() as usize), picture.run.playhead());
    let monitors: NodeSet = nodes.iter().filter(|by| suspects(picture, (*by, node))).collect();
    let suspected: NodeSet = nodes.iter().filter(|of| suspects(picture, (node, *of))).collect();
    let (name, names) = (text::id(node), |set| list(picture.params.names(), set));
    let accusation = match monitors.len() {
        0 => tr!("No node suspects it.").to_owned(),
        count => {
            tr!("{names} suspects it." | "{names} suspect it." % count, names = names(monitors))
        }
    };
    if picture.truth.down(picture.now()).contains(node) {
        return Some(sentences(&tr!("{name} has crashed."), &accusation));
    }
    let state = if world.paused(node) { tr!("{name} is paused.") } else { tr!("{name} is up.") };
    let opinion = match suspected.is_empty() {
        true => tr!("It suspects no node.").to_owned(),
        false => tr!("It suspects {names}.", names = names(suspected)),
    };
    let description = paragraph(&[&state, &opinion, &accusation]);
    Some(match world.state(node)?.server().map(text::role) {
        Some(role) => sentences(&description, &tr!("Raft: {role}.")),
        None => description,
    })
}

fn link_effect(picture: &Picture<'_>, link: (NodeId, NodeId)) -> String {
    picture.truth.link_state(link, picture.now()).meaning(link)
}

fn describe_link(picture: &Picture<'_>, (a, b): (NodeId, NodeId)) -> String {
    sentences(&link_effect(picture, (a, b)), &link_effect(picture, (b, a)))
}

fn describe_message(picture: &Picture<'_>, id: u32) -> Option<String> {
    let flight = picture.run.playhead().in_flight_messages().find(|flight| flight.id.0 == id)?;
    let (message, (from, to)) = (text::message(&flight.msg), text::ids((flight.from, flight.to)));
    let (sent, due) = (flight.sent, flight.due);
    Some(match flight.loss {
        Some(_) => tr!("{message} from {from} to {to}, sent at {sent} s, will be lost at {due} s"),
        None if flight.is_held() => tr!("{message} from {from} to {to}, sent at {sent} s, is held"),
        None => tr!("{message} from {from} to {to}, sent at {sent} s, arrives at {due} s"),
    })
}

/// Describes one process's opinion of another, with its start time, its correctness and its causes.
fn describe_suspicion(picture: &Picture<'_>, pair: (NodeId, NodeId)) -> String {
    let (record, method, now) = (picture.truth.record, picture.params.method(), picture.now());
    let since = record.last_change(pair, method, now).map_or(Time::ZERO, |change| change.at);
    let (by, of) = text::ids(pair);
    let mut description = match outcome(picture, pair) {
        DetectionOutcome::CorrectlyTrusted => {
            tr!("{by} has trusted {of} since {since} s, rightly: {of} is up.")
        }
        DetectionOutcome::Detected => {
            tr!("{by} has suspected {of} since {since} s, rightly: {of} has crashed.")
        }
        DetectionOutcome::Partitioned | DetectionOutcome::FalseAlarm => {
            tr!("{by} has suspected {of} since {since} s, wrongly: {of} is up.")
        }
        DetectionOutcome::Missed => {
            tr!("{by} has trusted {of} since {since} s, wrongly: {of} has crashed.")
        }
    };
    if let Some(diagnosis) = Diagnosis::current(picture.params, record, pair, now) {
        diagnosis.explain(&mut description);
    }
    format!("{description} ({})", text::method(method))
}

fn describe_connectivity(picture: &Picture<'_>, (by, of): (NodeId, NodeId)) -> String {
    let row = tr!("This row shows the link over time, and no node can see it.");
    sentences(&link_effect(picture, (of, by)), row)
}

fn describe_detector(picture: &Picture<'_>, index: usize) -> Option<String> {
    let method = *Method::ALL.get(index)?;
    let (by, of) = picture.params.pair();
    let rule = text::rule(method);
    let Some(state) = picture.run.playhead().state(by) else { return Some(rule.to_owned()) };
    let percent = state.detectors.level_milli(&picture.params.detectors(), method, of) / 10;
    let (by, of) = text::ids((by, of));
    let level = tr!("{by}'s suspicion of {of} is at {percent} % of the threshold.");
    Some(sentences(rule, &level))
}

/// Describes a cell in the table of faults, or a row header if `column` is `None`.
fn describe_cell(picture: &Picture<'_>, row: usize, column: Option<usize>) -> Option<String> {
    let (fault, (faulty, other)) = (Scenario::ALL.get(row)?.label(), text::ids((A, B)));
    let Some(column) = column else {
        return Some(tr!("Fault at {faulty}: {fault}."));
    };
    let (_, cells) = picture.table.rows.get(row)?;
    let (cell, detector) = (cells.get(column)?, text::method(*Method::ALL.get(column)?));
    let first = match cell.detection_time.map(|time| duration(time.as_us())) {
        Some(time) => tr!("{fault}, {detector}: first suspicion after {time}."),
        None => tr!("{fault}, {detector}: no node is suspected."),
    };
    let rate = scene::chart::format_short(cell.false_milli as f64 / 1e3);
    let mistakes = tr!("False suspicions per minute: {rate}.");
    let identification = match cell.identifiable {
        true => tr!("{other} alone can distinguish this fault from the others."),
        false => tr!("{other} alone cannot distinguish this fault from the others."),
    };
    Some(paragraph(&[&first, &mistakes, &identification]))
}
