//! Draws the chain of states that the reader paints: the starts in a row, or a run with its column.

use super::claims::{Chain, Claims, Jump, STARTS, wording};
use super::inboxes::{draw_cross, draw_letter};
use super::runs::{COLUMN, STEP};
use crate::draw::cell::{self, Cell};
use crate::futures::MOVED;
use crate::sketch::name;
use crate::text;
use diagram_kit::lanes::draw_arrow_end;
use i18n::tr;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Point, Rect, Scene, Style, TEXT};

const CELL_HEIGHT: f32 = 40.0;
/// The radius of a state of the column's run.
const STATE_RADIUS: f32 = 6.0;
const EDGE: Style = Style::stroke(Color::Gray, 1.5);
/// The style of the deliveries whose two orders are compared.
const COMPARED: Style = Style::stroke(Color::Ink, 2.5);

/// Draws the chain, and returns the part of `area` that remains.
pub fn draw(claims: &Claims<'_>, scene: &mut Scene, area: Rect) -> Rect {
    match claims.chain {
        Chain::Starts => {
            // The gap has room for the hint of a narrow cell.
            let [row, rest] = area.rows([Fixed(42.0 + CELL_HEIGHT), Share(1.0)], 26.0);
            draw_starts(claims, scene, row);
            rest
        }
        Chain::Column => {
            let (width, gap) = if area.w < 520.0 { (140.0, 8.0) } else { (area.w * 0.4, 36.0) };
            let [column, rest] = area.columns([Fixed(width), Share(1.0)], gap);
            draw_column(claims, scene, column);
            rest
        }
    }
}

fn draw_starts(claims: &Claims<'_>, scene: &mut Scene, area: Rect) {
    let area = area.centered(area.w.min(540.0), area.h);
    let [title, labels, row] = area.rows([Share(1.0), Fixed(20.0), Fixed(CELL_HEIGHT)], 0.0);
    let titles = [tr!("Your claims about four starts of A, B and C"), tr!("Your claims")];
    scene.fit_text(title, &titles, TEXT.bold().middle());
    let cells = row.columns(STARTS.map(|_| Share(1.0)), if area.w < 520.0 { 12.0 } else { 26.0 });
    for (cell, inputs) in cells.iter().zip(STARTS) {
        let room = Rect { x: cell.x, w: cell.w, h: 16.0, ..labels };
        scene.fit_text(room, &[&text::inputs(inputs)], TEXT.middle());
    }
    draw_cells(claims, scene, &cells);
}

/// Draws the run downwards, and beside each of its states the claim about delivering m there.
fn draw_column(claims: &Claims<'_>, scene: &mut Scene, area: Rect) {
    let (header, body) = area.split_top(34.0);
    let cell_width = (area.w * 0.45).max(80.0);
    let (left, right) = header.split_left(area.w - cell_width);
    scene.fit_text(left, &[tr!("The run without m"), tr!("The run")], TEXT.bold());
    scene.fit_text(right, &[tr!("Your claim after m")], TEXT.bold().middle());
    let pitch = body.h / claims.paints.len() as f32;
    let state = |row: usize| Point::new(body.x + 10.0, body.y + pitch * (row as f32 + 0.5));
    let shown = claims.jumps.first().map(|jump| jump.index);
    let mut cells = Vec::new();
    for row in 0..claims.paints.len() {
        let at = state(row);
        let center = Point::new(right.center().x, at.y);
        cells.push(Rect::around(center, cell_width / 2.0, CELL_HEIGHT.min(pitch - 8.0) / 2.0));
        scene.circle(at, STATE_RADIUS, EDGE.filled(Color::Surface));
        let is_compared = shown.is_some_and(|index| row == index || row == index + 1);
        let ends = (at.offset(STATE_RADIUS + 2.0, 0.0), Point::new(right.x - 3.0, at.y));
        draw_delivery(scene, ends, is_compared.then_some(MOVED));
        let Some(&(from, to)) = COLUMN.get(row) else { continue };
        let (next, is_compared) = (state(row + 1), shown == Some(row));
        let ends = (at.toward(next, STATE_RADIUS + 1.0), next.toward(at, STATE_RADIUS + 1.0));
        draw_delivery(scene, ends, is_compared.then_some(STEP));
        let (sender, receiver) = (name(from), name(to));
        let short = tr!("message" => "{from} to {to}", from = sender, to = receiver);
        let labels = [&*tr!("{receiver} hears {sender}"), &short];
        let room = Rect::new(at.x + 11.0, at.y + pitch / 2.0 - 9.0, right.x - at.x - 11.0, 18.0);
        scene.fit_text(room, &labels, if is_compared { TEXT } else { TEXT.muted() });
    }
    draw_cells(claims, scene, &cells);
}

/// Draws the arrow of a delivery. It is bold if it has a letter.
fn draw_delivery(scene: &mut Scene, (from, to): (Point, Point), letter: Option<char>) {
    let style = if letter.is_some() { COMPARED } else { EDGE };
    scene.line(from, to.toward(from, 3.0), style);
    draw_arrow_end(scene, (from, to), style, false);
    if let Some(letter) = letter {
        draw_letter(scene, from.lerp(to, 0.38), 9.0, letter);
    }
}

/// Draws the claims, and a cross on each refuted jump. The cross belongs to neither cell, because
/// the runs do not show which of the two claims is false.
fn draw_cells(claims: &Claims<'_>, scene: &mut Scene, cells: &[Rect]) {
    if let Some(Jump { index, .. }) = claims.jumps.first() {
        let frame = cells[*index].union(cells[index + 1]).inset(-3.0, -3.0);
        scene.rect(frame, 5.0, Style::stroke(Color::Red, 1.5));
    }
    for (index, (rect, paint)) in cells.iter().zip(&claims.paints).enumerate() {
        let ground = claims.ground(index);
        let detail = ground.as_deref().map(|ground| [ground, ""]);
        let cell = Cell {
            target: claims.target(index),
            paint: *paint,
            name: claims.describe(index),
            title: wording(*paint),
            detail: detail.as_ref().map_or(&[], |it| it),
        };
        cell::draw(scene, *rect, &cell, claims.paintings);
    }
    for Jump { index, .. } in &claims.jumps {
        draw_cross(scene, cells[*index].center().lerp(cells[index + 1].center(), 0.5));
    }
}
