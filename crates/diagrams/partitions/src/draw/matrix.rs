//! Draws the table of suspicions: the true state of each node, and a row for each node's beliefs.

use super::{CRASHED, Picture, WRONG, draw_node};
use crate::cause::{Diagnosis, Origin};
use crate::ground_truth::DetectionOutcome;
use crate::heartbeats::Loss;
use crate::target::DetectorTarget;
use crate::{text, topic};
use diagram_kit::cast::{Node, node_radius};
use diagram_kit::parts::text::list;
use figure::ServerPair;
use i18n::tr;
use machine::{NodeId, NodeSet};
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Rect, Scene, Style, TextStyle};

/// The height of a node's name, with its distance from the node.
const NAME_HEIGHT: f32 = 16.0;

/// Draws the table into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let count = picture.params.nodes() as usize;
    let (names_width, gap, size) =
        if area.is_narrow() { (60.0, 4.0, 13.0) } else { (110.0, 6.0, 15.0) };
    let area = area.inset(2.0 * gap, 8.0);
    let column_width = (area.w - names_width) / count as f32;
    let radius = node_radius(scene, (column_width / 2.0 - 5.0).min(area.h / 16.0));
    let text = TextStyle::new(size);
    let heading_height = text.font.line_height() * if area.is_narrow() { 2.0 } else { 1.0 };
    let classification = topic::classification(&picture.report_input());
    let headings = if classification.is_some() { 2.3 } else { 1.0 };
    let rows = [Fixed(heading_height * headings), Fixed(NAME_HEIGHT + 2.0 * radius), Share(1.0)];
    let [heading, truth, beliefs] = area.rows(rows, 6.0 + gap);
    let split = |row: Rect| row.columns([Fixed(names_width), Share(1.0)], 0.0);
    let [name, nodes] = split(truth.split_top(NAME_HEIGHT).1);
    scene.fit_text(name, &[tr!("In fact")], text.bold());
    let (down, suspects) =
        (picture.truth.down(picture.now()), picture.suspects(picture.params.method()));
    let mut outcomes = Vec::new();
    for by in NodeSet::first(count).iter() {
        let (node, at) = (text::id(by), nodes.column(by.index(), count, gap).center());
        let observer = Node { was_down: false, ..picture.node(by, &node) };
        draw_node(&observer, (at, radius), picture.play.beat, scene);
        let [name, cells] = split(beliefs.row(by.index(), count, gap));
        scene.rect(cells, 5.0, Style::fill(Color::Gray).alpha(14));
        scene.fit_text(name, &[&tr!("{node} believes"), &node], text.bold());
        if down.contains(by) {
            let note = tr!("nothing, because {node} has crashed");
            scene.fit_text(cells, &[&note], text.middle().muted());
            continue;
        }
        let itself = cells.column(by.index(), count, gap).center();
        scene.line(
            itself.offset(-5.0, 0.0),
            itself.offset(5.0, 0.0),
            Style::stroke(Color::Gray, 1.0),
        );
        for of in NodeSet::first(count).iter().filter(|of| *of != by) {
            let link = picture.truth.link_state((of, by), picture.now());
            let outcome =
                DetectionOutcome::of(suspects[by.index()].contains(of), down.contains(of), link);
            draw_belief((by, of), outcome, cells.column(of.index(), count, gap), scene);
            outcomes.push((by, of, outcome));
        }
    }
    if let Some(it) = classification {
        scene.fit_text(heading.row(0, 2, 0.0), &[&it.completeness()], text.bold());
        scene.fit_text(heading.row(1, 2, 0.0), &[&it.accuracy()], text.bold());
    } else {
        scene.fit_text(heading, &[&summary(picture, &outcomes)], text.bold());
    }
}

/// Explains the first wrong belief, given the outcome of each node's belief about each other node.
fn summary(picture: &Picture<'_>, outcomes: &[(NodeId, NodeId, DetectionOutcome)]) -> String {
    let is_cut_off = |&&(by, of, outcome): &&(NodeId, NodeId, DetectionOutcome)| {
        outcome == DetectionOutcome::Partitioned
            && Diagnosis::current(picture.params, picture.truth.record, (by, of), picture.now())
                .is_some_and(|it| {
                    matches!(it.origins[..], [(Origin::Lost(Loss::FailedLink, _), _), ..])
                })
    };
    let mut explanations = outcomes.iter().filter_map(|belief @ &(monitor, of, outcome)| {
        let (by, of) = text::ids((monitor, of));
        match outcome {
            _ if is_cut_off(&belief) => {
                let alike = outcomes.iter().filter(|it| it.0 == monitor && is_cut_off(it));
                let names = list(picture.params.names(), alike.map(|&(_, of, _)| of).collect());
                Some(tr!(
                    "Messages from {names} do not reach {by}, which mistakes the silence for a \
                     crash"
                ))
            }
            DetectionOutcome::Partitioned | DetectionOutcome::FalseAlarm => {
                Some(tr!("Node {by} believes that {of} has crashed, but {of} is up"))
            }
            DetectionOutcome::Missed => {
                Some(tr!("Node {by} has not noticed yet that {of} has crashed"))
            }
            DetectionOutcome::CorrectlyTrusted | DetectionOutcome::Detected => None,
        }
    });
    explanations.next().unwrap_or_else(|| tr!("Every belief is correct at this moment").to_owned())
}

/// Draws the belief that `by` has about `of`. A correct trust has no colour.
fn draw_belief(
    (by, of): (NodeId, NodeId),
    outcome: DetectionOutcome,
    cell: Rect,
    scene: &mut Scene,
) {
    let (style, ink, note) = match outcome {
        DetectionOutcome::CorrectlyTrusted => (Style::fill(Color::Gray).alpha(0), Color::Muted, ""),
        DetectionOutcome::Detected => (CRASHED, Color::Surface, tr!("(correct)")),
        DetectionOutcome::Partitioned | DetectionOutcome::FalseAlarm => {
            (WRONG, Color::Surface, tr!("(wrong)"))
        }
        DetectionOutcome::Missed => (Style::stroke(Color::Red, 1.5), Color::Red, tr!("(wrong)")),
    };
    let node = text::id(of);
    let (up, crashed) = (tr!("{node} is up"), tr!("{node} has crashed"));
    let is_trusted =
        matches!(outcome, DetectionOutcome::CorrectlyTrusted | DetectionOutcome::Missed);
    let beliefs: &[&str] = if is_trusted {
        &[&up, tr!("node" => "up")]
    } else {
        &[&crashed, tr!("node" => "down"), "×"]
    };
    let beliefs = &beliefs[usize::from(scene.is_narrow())..];
    scene.rect(cell, 5.0, style);
    let text = TextStyle::new(if cell.w >= 130.0 { 15.0 } else { 13.0 }).middle().color(ink);
    let has_note = !note.is_empty() && cell.h >= 2.0 * text.font.line_height() && cell.w >= 51.0;
    let lines = if has_note { 2 } else { 1 };
    let room = cell.centered(cell.w - 2.0, lines as f32 * text.font.line_height());
    scene.fit_text(room.row(0, lines, 0.0), beliefs, text);
    if has_note {
        scene.fit_text(room.row(1, lines, 0.0), &[note], text);
    }
    let label = tr!("{by} of {node}: {outcome}", by = text::id(by), outcome = outcome.label());
    scene.add_hit(Hit::new(DetectorTarget::Suspicion(ServerPair(by, of)), label, cell));
}
