//! Draws the states of the run up to the playhead as one chain, which winds down the picture.

use super::{Picture, glyph, taken_style};
use crate::text;
use i18n::tr;
use scene::{Color, Point, Rect, Scene, Style, TEXT};

/// The smallest and the largest distance between two rows.
const ROW_MIN: f32 = 40.0;
const ROW_MAX: f32 = 72.0;

/// Draws the chain into `area`. If it is too long, its first rows are left out.
pub fn draw(picture: &Picture<'_>, scene: &mut Scene, area: Rect) {
    let (now, turns) = (picture.snapshot.step, &picture.run.turns);
    let columns = if area.is_narrow() { 6 } else { 10 };
    // The place after the last state is for the words about an endless run.
    let rows_until = |step: u32| (step + 1) / columns + 1;
    let rows = rows_until(turns.len() as u32).min(((area.h - 30.0) / ROW_MIN) as u32).max(1);
    let height = area.h.min(30.0 + ROW_MAX * rows as f32);
    let (title, body) = area.centered((area.w - 8.0).min(680.0), height).split_top(30.0);
    let (w, h) = (body.w / columns as f32, body.h / rows as f32);
    let first = (rows_until(now).saturating_sub(rows) * columns).min(now);
    let place = |step: u32| {
        let (row, along) = ((step - first) / columns, step % columns);
        let column = if (step / columns).is_multiple_of(2) { along } else { columns - 1 - along };
        Point::new(body.x + w * (column as f32 + 0.5), body.y + h * (row as f32 + 0.5))
    };
    let size = (w.min(h) * 0.27).min(16.0);
    let reach = size * glyph::DIAMOND_SCALE + 1.0;
    for step in first..=now {
        let at = place(step);
        if step > first {
            let (from, line) = (place(step - 1), taken_style(turns[step as usize - 1].by));
            let tip = at.toward(from, reach);
            scene.line(from.toward(at, reach), tip.toward(from, 4.0), line);
            scene.arrow_head(from, tip, 4.5, Style::fill(line.stroke.unwrap_or(Color::Red)));
        }
        glyph::draw(scene, at, picture.status(step), size);
    }
    let status = text::after(now, text::possible_decisions(picture.status(now).valency));
    scene.fit_text(title, &[&status], TEXT.bold().middle());
    if picture.is_endless() {
        let room = Rect::around(place(now + 1), w / 2.0 + 3.0, h / 2.0);
        scene.fit_text(room, &[tr!("and so on forever")], TEXT.bold().middle().color(Color::Red));
    }
}
