//! Draws the two runs that refute a jump, side by side: each node's inboxes with the sign between
//! them, and below them the two claims.

use super::claims::{Claims, Jump};
use super::runs::Comparison;
use crate::draw::cell;
use crate::execution::PendingMessage;
use crate::game::nodes;
use crate::painting::Paint;
use crate::protocol::Msg;
use crate::sketch::name;
use diagram_kit::agreement::notation::{self, bit};
use diagram_kit::sketch::{draw_disc, draw_equality};
use i18n::tr;
use machine::NodeId;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Point, Rect, Scene, Shape, Style, TEXT, TextStyle, tokens};

/// The largest distance between two messages in an inbox.
const PITCH_MAX: f32 = 22.0;
/// The width from which an inbox has its messages and its outcome in one line.
const ONE_LINE_WIDTH: f32 = 170.0;

/// Returns the words for the sign between two inboxes.
pub fn sign_label(is_alike: bool) -> &'static str {
    if is_alike { tr!("The inputs are the same") } else { tr!("The inputs differ") }
}

/// Draws the cross that marks two contradictory claims.
pub fn draw_cross(scene: &mut Scene, at: Point) {
    scene.circle(at, 9.0, Style::fill(Color::Red).outlined(Color::Surface, 1.5));
    scene.mark(at, Shape::Cross, 4.0, Style::stroke(Color::Surface, 2.0));
}

/// Draws the message m or k.
pub fn draw_letter(scene: &mut Scene, at: Point, radius: f32, letter: char) {
    scene.circle(at, radius, Style::fill(Color::Ink));
    let style = TextStyle::new(12.0).bold().middle().color(Color::Surface);
    scene.text_middle(at, letter.to_string(), style);
}

/// Divides a row into the node's name, the first run, the sign and the second run.
fn columns(row: Rect) -> [Rect; 4] {
    let (name, sign) = if row.w < 260.0 { (13.0, 22.0) } else { (22.0, 36.0) };
    row.columns([Fixed(name), Share(1.0), Fixed(sign), Share(1.0)], 0.0)
}

/// Returns the parts of a row that belong to the two runs.
pub fn sides(row: Rect) -> [Rect; 2] {
    let [_, first, _, second] = columns(row);
    [first, second]
}

/// Draws the runs of a jump into `area`.
pub fn draw(claims: &Claims<'_>, jump: &Jump, scene: &mut Scene, area: Rect) {
    let area = area.centered(area.w.min(480.0), area.h);
    let heading_height = if area.h > 240.0 { 34.0 } else { 18.0 };
    let spans = [Fixed(heading_height), Fixed(18.0), Share(1.0), Fixed(26.0)];
    let [heading, titles, body, foot] = area.rows(spans, 2.0);
    let headings = [tr!("Real inboxes, from our voting protocol"), tr!("Real inboxes")];
    scene.fit_text(heading, &headings, TEXT.bold().middle());
    for (side, title) in claims.titles(jump).iter().enumerate() {
        scene.fit_text(sides(titles)[side], &[title], TEXT.middle());
        draw_claim(scene, sides(foot)[side].inset(0.0, 2.0), claims.paints[jump.index + side]);
    }
    draw_cross(scene, columns(foot)[2].center());
    for (node, row) in nodes().zip(body.rows([Share(1.0); 3], 3.0)) {
        draw_row(&jump.comparison, scene, row, node);
    }
}

/// Draws the claim that a run's first state forces a decision.
pub fn draw_claim(scene: &mut Scene, chip: Rect, paint: Option<Paint>) {
    let (color, value) = cell::look(paint);
    cell::shape(scene, chip, paint, 0.0);
    let wordings = [&*tr!("claim: forces {value}"), &tr!("claim: {value}")];
    scene.fit_text(chip, &wordings, TEXT.bold().middle().color(tokens::text_on(color)));
}

/// Draws a node's name and its two inboxes, with the sign between them.
pub fn draw_row(comparison: &Comparison, scene: &mut Scene, row: Rect, node: NodeId) {
    let [label, first, sign, second] = columns(row.centered(row.w, row.h.min(56.0)));
    scene.fit_text(label, &[&name(node)], TEXT.bold());
    draw_inbox(comparison, scene, first, (node, 0));
    draw_inbox(comparison, scene, second, (node, 1));
    draw_equality(scene, sign.center(), 0.7, comparison.is_alike(node));
}

/// Draws the messages that a node receives in one of the runs, and its outcome.
fn draw_inbox(
    comparison: &Comparison,
    scene: &mut Scene,
    frame: Rect,
    (node, side): (NodeId, usize),
) {
    let color = if comparison.is_alike(node) { Color::Yellow } else { Color::Line };
    scene.rect(frame, 7.0, Style::fill(color).alpha(50));
    scene.rect(frame, 7.0, Style::stroke(color, 1.5));
    let run = &comparison.runs[side];
    let outcome = match run.decision(node) {
        _ if comparison.silent == Some(node) => {
            Some((tr!("node" => "silent").to_owned(), TEXT.color(Color::Red)))
        }
        decision => decision.map(|value| (tr!("decides {value}", value = bit(value)), TEXT)),
    };
    let mut room = frame.inset(1.0, 1.0);
    if let Some((text, style)) = outcome {
        let (messages, rest) = if room.w < ONE_LINE_WIDTH {
            room.split_top((room.h * 0.55).min(room.h - 16.0))
        } else {
            room.split_left(room.w * 0.56)
        };
        scene.fit_text(rest, &[&text], style.middle());
        room = messages;
    }
    let (inbox, seen) = (run.inbox(node), &comparison.observations[node.index()]);
    if inbox.is_empty() {
        let start = &seen.records[side].inputs[0].text;
        let text = if comparison.is_alike(node) { tr!("nothing") } else { start };
        scene.fit_text(room, &[text], TEXT.middle());
        return;
    }
    let pitch = (room.w / inbox.len() as f32).min(room.h).min(PITCH_MAX);
    let first = room.center().offset(-pitch * (inbox.len() - 1) as f32 / 2.0, 0.0);
    for (index, message) in inbox.into_iter().enumerate() {
        let at = first.offset(pitch * index as f32, 0.0);
        draw_message(comparison, scene, message, (at, pitch / 2.0 - 1.0));
    }
}

/// Draws a message with its letter, or else with its vote or its report.
fn draw_message(
    comparison: &Comparison,
    scene: &mut Scene,
    message: &PendingMessage,
    (at, radius): (Point, f32),
) {
    if let Some((_, letter)) = comparison.lettered.iter().find(|(it, _)| it.id == message.id) {
        return draw_letter(scene, at, radius, *letter);
    }
    let Msg::BenOr(payload) = message.payload else { return };
    let Some((value, _)) = notation::ben_or(payload) else { return };
    let ink = draw_disc(scene, Rect::around(at, radius, radius), &value);
    scene.text_middle(at, value.text, TextStyle::new(12.0).bold().middle().color(ink));
}
