//! Draws the row below a wall: the tried paintings or the played run, and the buttons.

use super::{Grid, nodes};
use crate::draw::cell;
use crate::painting::Paint;
use crate::wall::{PaintedWall, WallKind, WallTarget, text};
use i18n::tr;
use scene::{Color, Glide, Hit, Rect, Scene, Shape, Style, TEXT};

/// The heights of the row, and of the buttons' own row below a narrow wall.
const ROW: f32 = 76.0;
const BUTTONS: f32 = 42.0;
/// The number of thumbnails. A printed wall shows all its paintings if they are this few.
const THUMBNAILS: usize = 4;

/// Returns the numbers of the paintings that have thumbnails.
fn shown(painted: &PaintedWall<'_>, is_print: bool) -> Vec<usize> {
    match painted.wall.painting_count() {
        1 => Vec::new(),
        count if is_print && count <= THUMBNAILS => (0..count).collect(),
        _ if is_print => Vec::new(),
        _ => painted.tried(THUMBNAILS),
    }
}

/// Returns the height of the footer. On a screen, no click changes it.
pub fn height(painted: &PaintedWall<'_>, is_wide: bool, is_print: bool) -> f32 {
    if is_print {
        let is_empty = painted.paintings.run.is_none() && shown(painted, true).is_empty();
        return if is_empty { 0.0 } else { ROW };
    }
    if is_wide || text::buttons(painted.wall.kind).is_empty() { ROW } else { ROW + BUTTONS }
}

/// Draws the footer.
pub fn draw(painted: &PaintedWall<'_>, area: Rect, is_wide: bool, glide: Glide, scene: &mut Scene) {
    let buttons = if scene.print { Vec::new() } else { text::buttons(painted.wall.kind) };
    let (mut row, below) = area.split_top(ROW);
    row = row.split_top(8.0).1;
    let mut places = <[Rect; 2]>::from(below.split_left(below.w / 2.0));
    if is_wide && !buttons.is_empty() {
        let (left, right) = row.split_left(row.w - 160.0);
        (row, places) = (Rect { w: left.w - 8.0, ..left }, right.split_top(right.h / 2.0).into());
    }
    if let Some(run) = painted.paintings.run {
        nodes::lanes(painted, run, row, glide, scene);
    } else if painted.wall.kind == WallKind::TwoRounds {
        let note = tr!("Each node also reports what it heard in the first round. The paint shows \
                        FloodMin's decisions.");
        scene.fit_text(row, &[note], TEXT.muted().middle());
    } else {
        draw_thumbnails(painted, row, scene);
    }
    // The button for the rounds keeps the last place.
    let places = &places[places.len() - buttons.len()..];
    for ((target, label), place) in buttons.into_iter().zip(places) {
        let rect = place.inset(2.0, 2.0);
        // A preset that is already painted keeps its hit, so that the keyboard's focus stays.
        let (label, style) =
            if target == WallTarget::Preset && painted.painting == painted.wall.preset() {
                (tr!("FloodMin is painted"), TEXT.muted())
            } else {
                scene.rect(rect, 6.0, Style::stroke(Color::Muted, 1.25));
                (label, TEXT)
            };
        scene.fit_text(rect.inset(4.0, 0.0), &[label], style.middle());
        scene.add_hit(Hit::new(target, label, rect));
    }
}

fn draw_thumbnails(painted: &PaintedWall<'_>, row: Rect, scene: &mut Scene) {
    let (wall, total) = (painted.wall, painted.wall.painting_count());
    let (room, row) = row.split_left((row.w / 6.0).max(64.0));
    if scene.print {
        scene.fit_text(room, &[&tr!("All {total} paintings")], TEXT.bold());
    } else {
        let title =
            scene.fit_text_top(room.inset(0.0, 8.0), &[tr!("Paintings tried")], TEXT.bold());
        let count = tr!("{tried} of {total}", tried = painted.tried(usize::MAX).len());
        scene.fit_text(Rect { y: title.bottom(), h: 16.0, ..room }, &[&count], TEXT.muted());
    }
    let pitch = row.w / THUMBNAILS as f32;
    for (slot, number) in shown(painted, scene.print).into_iter().enumerate() {
        let place = Rect { x: row.x + pitch * slot as f32, w: pitch, ..row };
        let (rect, caption) = place.inset(pitch * 0.07, 2.0).split_top(42.0);
        let (grid, painting) =
            (Grid { rect, runs: wall.runs.len(), joint: 2.0 }, wall.painting(number));
        for brick in &wall.bricks {
            let (rect, paint) = (grid.brick(brick), brick.paint(&painting));
            cell::shape(scene, rect, paint, if brick.free.is_some() { 1.25 } else { 0.0 });
            // A ring and a stroke stand for the digits.
            let (shape, size) =
                if paint == Some(Paint::Zero) { (Shape::Circle, 2.0) } else { (Shape::Tick, 3.0) };
            scene.mark(rect.center(), shape, size, Style::stroke(Color::Night, 1.0));
        }
        for run in (0..grid.runs).filter(|run| wall.agrees(*run, &painting) == Some(false)) {
            let bar = Rect { y: caption.y + 1.0, h: 3.0, ..grid.column(run) };
            scene.rect(bar, 0.0, Style::fill(Color::Red));
        }
        let count = wall.disagreements(&painting);
        let wordings = [text::disagreements(count), tr!("{count} fails" | "{count} fail" % count)];
        let room = Rect { y: caption.y + 6.0, h: 16.0, ..place };
        let style = TEXT.middle().color(Color::Red);
        scene.fit_text(room, &[&wordings[0], &wordings[1]], style);
        let digits: String = painting.iter().map(|paint| cell::look(*paint).1).collect();
        let name = tr!("Painting {digits}: {count} run disagrees"
            | "Painting {digits}: {count} runs disagree" % count);
        scene.add_hit(Hit::new(WallTarget::Tried(number), name, place));
    }
}
