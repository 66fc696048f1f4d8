//! Draws the tree of a state's futures, and the moments at which the message m could arrive.

use super::{Picture, glyph};
use crate::futures::{DEPTH, Future, MOVED, Moment, selected};
use crate::game::{event, name, suspected};
use crate::snapshot::{ConfigStatus, Endpoints, ONE_DECIDED, ZERO_DECIDED};
use crate::target::BivalenceTarget;
use crate::text;
use diagram_kit::lanes::draw_arrow_end;
use i18n::tr;
use model_checker::valency::Valency;
use scene::{Color, Hit, Point, Rect, Scene, Style, TEXT};

/// The size of a state's symbol, and the distance from its centre to the end of a line.
const SIZE: f32 = 15.0;
const CLEARANCE: f32 = 21.0;
/// Half the height of a label.
const HALF_LINE: f32 = 9.0;
const EDGE: Style = Style::stroke(Color::Gray, 1.5);
const TAKEN: Style = Style::stroke(Color::Ink, 2.5);

fn delivery_label((to, from): Endpoints) -> String {
    match suspected(from) {
        Some(_) => event(to, from),
        None => tr!("{receiver} hears {sender}", receiver = name(to), sender = name(from)),
    }
}

fn valency_label(valency: Valency) -> &'static str {
    match valency {
        Valency::Bivalent => tr!("bivalent"),
        Valency::Zero => tr!("forces 0"),
        Valency::One => tr!("forces 1"),
        other => text::short(other),
    }
}

/// Draws the futures of the state at the playhead, with the possible decisions in the last row.
pub fn draw_tree(picture: &Picture<'_>, scene: &mut Scene, area: Rect) {
    let Some(root) = &picture.snapshot.futures else { return };
    let area = area.centered(area.w.min(560.0), area.h.min(400.0));
    let (tree, foot) = area.split_top(area.h - 2.0 * HALF_LINE);
    draw_subtree(scene, root, tree.inset(0.0, CLEARANCE), 0);
    scene.fit_text(foot, &[tr!("Decisions that are still possible")], TEXT.muted().middle());
}

/// Draws a state in the middle of a strip, which its children divide among themselves.
fn draw_subtree(scene: &mut Scene, future: &Future, strip: Rect, level: usize) {
    let pitch = strip.h / (DEPTH + 1) as f32;
    let at = Point::new(strip.center().x, strip.y + pitch * level as f32);
    glyph::draw(scene, at, future.status, SIZE);
    if future.children.is_empty() {
        return draw_decisions(scene, future.status.valency, at, strip);
    }
    let label = valency_label(future.status.valency);
    scene.text_middle(at.offset(CLEARANCE + 2.0, -2.0), label, TEXT.bold());
    let w = strip.w / future.children.len() as f32;
    for (index, (pair, child)) in future.children.iter().enumerate() {
        let strip = Rect { x: strip.x + w * index as f32, w, ..strip };
        let label = Point::new(strip.center().x, at.y + pitch - CLEARANCE - HALF_LINE);
        scene.line(at.offset(0.0, CLEARANCE), label.offset(0.0, -HALF_LINE - 2.0), EDGE);
        let room = Rect::around(label, w / 2.0 - 1.0, HALF_LINE);
        scene.fit_text(room, &[&delivery_label(*pair)], TEXT.middle());
        draw_subtree(scene, child, strip, level + 1);
    }
}

/// Connects a leaf to each decision that some run from it reaches.
fn draw_decisions(scene: &mut Scene, valency: Valency, leaf: Point, strip: Rect) {
    let label = leaf.offset(0.0, CLEARANCE + HALF_LINE);
    let room = Rect::around(label, strip.w / 2.0 - 1.0, HALF_LINE);
    scene.fit_text(room, &[valency_label(valency)], TEXT.bold().middle());
    let is_open = valency == Valency::Bivalent;
    for (only, decided, dx) in
        [(Valency::Zero, ZERO_DECIDED, -19.0), (Valency::One, ONE_DECIDED, 19.0)]
    {
        if is_open || valency == only {
            let end = Point::new(leaf.x + if is_open { dx } else { 0.0 }, strip.bottom());
            scene.line(label.offset(0.0, HALF_LINE + 2.0), end, EDGE.dashed());
            glyph::draw(scene, end, ConfigStatus { valency: only, decided }, 11.0);
        }
    }
}

/// Draws the run downwards, and beside each of its states the result of delivering m there.
pub fn draw_moments(picture: &Picture<'_>, scene: &mut Scene, area: Rect) {
    let moments = &picture.snapshot.moments;
    if moments.is_empty() {
        let notice = tr!("This picture needs an order that gives a message the letter m.");
        scene.fit_text(area, &[notice], TEXT.muted().middle());
        return;
    }
    let area = area.centered((area.w - 8.0).min(500.0), area.h.min(440.0));
    let (header, body) = area.split_top(36.0);
    let (h, chosen) = (body.h / moments.len() as f32, selected(moments, picture.params.wait));
    let row = |index: usize| Rect { y: body.y + h * index as f32, h, ..body };
    let titles = [tr!("The run without m"), tr!("After m")];
    for ((at, title), share) in columns(header).into_iter().zip(titles).zip([0.2, 0.13]) {
        let room = Rect::around(at, header.w * share, header.h / 2.0);
        scene.fit_text(room, &[title], TEXT.bold().middle());
    }
    let size = SIZE.min(h * 0.36);
    for (index, moment) in moments.iter().enumerate() {
        let [at, _] = columns(row(index));
        if let Some((pair, letter)) = moment.reached_by {
            let (line, style) = if index <= chosen { (TAKEN, TEXT) } else { (EDGE, TEXT.muted()) };
            let gap = size * glyph::DIAMOND_SCALE;
            draw_arrow(scene, at.offset(0.0, gap - h), at.offset(0.0, -gap), line);
            let mut label = delivery_label(pair);
            if let Some(letter) = letter {
                label = tr!("{contents} ({label})", contents = label, label = letter);
            }
            let room = Rect::new(body.x, at.y - h, at.x - body.x - 14.0, h);
            scene.fit_text(room, &[&label], style.end());
        }
        let hits = scene.hits.len();
        draw_moment(scene, moment, (row(index), size), index == chosen);
        // The whole row is one button, whose clicks the symbols must not intercept.
        scene.hits.truncate(hits);
        let label = tr!(
            "m arrives after {deliveries}: {status}",
            deliveries = text::deliveries(index as u32),
            status = text::status(moment.after)
        );
        scene.add_hit(Hit::new(BivalenceTarget::Moment(index), label, row(index)));
    }
}

/// Draws the two adjacent moments that the proof supposes and then refutes. They come from no run.
pub fn draw_flip(scene: &mut Scene, area: Rect) {
    let area = area.centered((area.w - 8.0).min(500.0), area.h.min(260.0));
    let (header, body) = area.split_top(36.0);
    scene.fit_text(header, &[tr!("Could this happen?")], TEXT.bold().middle());
    let (upper, lower) = body.split_top(body.h / 2.0);
    for (row, valency) in [(upper, Valency::Zero), (lower, Valency::One)] {
        let [before, after] = columns(row);
        scene.circle(before, SIZE, EDGE);
        draw_delivery(scene, before, after, MOVED);
        glyph::draw(scene, after, ConfigStatus { valency, decided: 0 }, SIZE);
        let (_, room) = row.split_left(after.x + CLEARANCE + 4.0 - row.x);
        scene.fit_text(room, &[valency_label(valency)], TEXT.bold());
    }
    draw_delivery(scene, columns(upper)[0], columns(lower)[0], 'k');
    for (row, label) in [(upper, tr!("some state")), (lower, tr!("the next state"))] {
        let (room, _) = row.split_left(columns(row)[0].x - CLEARANCE - 4.0 - row.x);
        scene.fit_text(room, &[label], TEXT.muted().end());
    }
}

/// Draws an arrow between two states, with the letter of the delivered message on it.
fn draw_delivery(scene: &mut Scene, before: Point, after: Point, letter: char) {
    let (from, to) = (before.toward(after, CLEARANCE), after.toward(before, CLEARANCE));
    draw_arrow(scene, from, to, TAKEN);
    let middle = from.lerp(to, 0.45);
    scene.circle(middle, 13.0, TAKEN.filled(Color::Surface));
    scene.text_middle(middle, letter.to_string(), TEXT.bold().middle());
}

/// Returns the positions of the states before and after m in a row.
fn columns(row: Rect) -> [Point; 2] {
    [0.33, 0.67].map(|share| Point::new(row.x + row.w * share, row.center().y))
}

fn draw_moment(scene: &mut Scene, moment: &Moment, (row, size): (Rect, f32), is_chosen: bool) {
    let [before, after] = columns(row);
    if is_chosen {
        draw_delivery(scene, before, after, MOVED);
    } else {
        let (from, to) = (before.offset(CLEARANCE, 0.0), after.offset(-CLEARANCE, 0.0));
        draw_arrow(scene, from, to, EDGE.dotted());
    }
    glyph::draw(scene, before, moment.before, size);
    glyph::draw(scene, after, moment.after, size);
    let (_, room) = row.split_left(after.x + CLEARANCE + 4.0 - row.x);
    let style = if is_chosen { TEXT.bold() } else { TEXT.muted() };
    scene.fit_text(room, &[text::possible_decisions(moment.after.valency)], style);
}

fn draw_arrow(scene: &mut Scene, from: Point, to: Point, style: Style) {
    scene.line(from, to.toward(from, 3.0), style);
    draw_arrow_end(scene, (from, to), style, false);
}
