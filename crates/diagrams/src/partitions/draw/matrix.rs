//! Draws the table of suspicions: one row for each node's opinions, and a last row for the truth.

use super::Picture;
use crate::kit::parts::label::{first_fit, labelled_box};
use crate::partitions::ground_truth::DetectionOutcome;
use crate::partitions::target::DetectorTarget;
use figure::{RunTarget, ServerPair};
use machine::{NodeId, NodeSet};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

/// The height of the column headings.
const HEADING: f32 = 24.0;

/// The width from which the table uses longer row labels and larger text.
const WIDE_WIDTH: f32 = 560.0;

/// Draws the table into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let count = picture.params.nodes as usize;
    let (names_width, size) = if area.w >= WIDE_WIDTH { (104.0, 15.0) } else { (44.0, 13.0) };
    let (headers, body) = area.inset(10.0, 8.0).split_top(HEADING);
    let (names, body) = body.split_left(names_width);
    let (width, height) = (body.w / count as f32, body.h / (count + 1) as f32);
    let (padding_x, padding_y) = ((width / 30.0).min(3.0), (height / 20.0).min(3.0));
    let cell = |row: usize, column: usize| {
        let (x, y) = (body.x + column as f32 * width, body.y + row as f32 * height);
        Rect::new(x, y, width, height).inset(padding_x, padding_y)
    };
    let text_style = TextStyle::new(size);
    let down = picture.truth.down(picture.now());
    let name_row = |row: usize, labels: &[&str], scene: &mut Scene| {
        first_fit(
            scene,
            names,
            Point::new(names.x, cell(row, 0).center().y),
            labels,
            text_style.bold(),
        );
    };
    name_row(count, &["The truth", "Truth"], scene);
    let suspects = picture.suspects(picture.params.method());
    for node in NodeSet::first(count).iter() {
        let (index, name) = (node.index(), node.to_string());
        name_row(index, &[&format!("{node}'s view"), &name], scene);
        let header = Rect { y: headers.y, h: HEADING, ..cell(0, index) };
        let about = format!("About {node}");
        first_fit(scene, header, header.center(), &[&about, &name], text_style.bold().middle());
        // A crashed node has no opinions, so its row stays empty.
        for of in NodeSet::first(count).iter().filter(|of| *of != node && !down.contains(node)) {
            let is_suspected = suspects[index].contains(of);
            draw_opinion(
                picture,
                (node, of, is_suspected),
                (cell(index, of.index()), text_style),
                scene,
            );
        }
        let state = if down.contains(node) { "down" } else { "up" };
        let (label, rect) = (format!("{node} is {state}"), cell(count, index));
        labelled_box(
            scene,
            rect,
            Style::stroke(Token::Ink, 1.5),
            &[(&[&label, state], text_style)],
        );
        scene.add_hit(Hit::pointer_only(RunTarget::Process(&name), label, rect));
    }
}

/// Draws the opinion that `by` has of `of`, in the colours of the main picture.
fn draw_opinion(
    picture: &Picture<'_>,
    (by, of, is_suspected): (NodeId, NodeId, bool),
    (rect, text_style): (Rect, TextStyle),
    scene: &mut Scene,
) {
    let (truth, now) = (picture.truth, picture.now());
    let is_down = truth.down(now).contains(of);
    let outcome = DetectionOutcome::of(is_suspected, is_down, truth.link_state((of, by), now));
    let notes: &[&str] = match outcome {
        DetectionOutcome::CorrectlyTrusted => &[],
        DetectionOutcome::Detected => &["correct"],
        DetectionOutcome::Partitioned => &["wrong: the link is down", "wrong"],
        DetectionOutcome::FalseAlarm => &["wrong: a false alarm", "wrong"],
        DetectionOutcome::Missed => &["wrong: a missed crash", "wrong"],
    };
    let (verb, short, style, text_style) = if is_suspected {
        ("suspects", "?", Style::fill(Token::Ink), text_style.bold().token(Token::Surface))
    } else {
        ("trusts", "up", Style::fill(Token::Blue).alpha(28), text_style)
    };
    let sentence = format!("{by} {verb} {of}");
    let note = TextStyle::new(13.0).token(text_style.token);
    // Each line lists its alternative texts, longest first.
    let lines: [(&[&str], _); 2] = [(&[&sentence, verb, short], text_style), (notes, note)];
    labelled_box(scene, rect, style, &lines[..if notes.is_empty() { 1 } else { 2 }]);
    let label = format!("{by} of {of}: {}", outcome.label());
    scene.add_hit(Hit::new(DetectorTarget::Suspicion(ServerPair(by, of)), label, rect));
}
