//! The layout "All views": the main picture on the left, and one or two *side views* on the right.
//!
//! Each view is drawn as if it were alone in a smaller picture. A side view that would have less
//! room than it needs is left out, so a narrow picture shows only the main picture.

use crate::Frame;
use scene::{Item, Point, Rect, Scene, Style, Token, append_scene};

/// The smallest width of a view, which is that of a picture on a phone.
const WIDTH_MIN: f32 = 358.0;
/// The smallest height of a side view that shares its column with another.
const HEIGHT_MIN: f32 = 228.0;

const DIVIDER: Style = Style::stroke(Token::Line, 1.25);

/// Draws the layout into an empty scene. `side_views` has their indices, and `draw_view` draws one view.
pub fn draw(
    side_views: &[usize],
    frame: Frame,
    scene: &mut Scene,
    draw_view: &mut dyn FnMut(Frame, &mut Scene),
) {
    let rows_max = ((frame.height / HEIGHT_MIN) as usize).max(1);
    let rows = if frame.width < 2.0 * WIDTH_MIN { 0 } else { side_views.len().min(rows_max) };
    let main_width = if rows == 0 { frame.width } else { (frame.width / 2.0).floor() };
    let (_, column) = scene.bounds().split_left(main_width);
    let mut parts = Vec::new();
    for (row, view) in side_views[..rows].iter().enumerate() {
        let area = column.row(row, rows, 0.0);
        let (width, height) = (area.w, area.h);
        let mut part = Scene { width, height, ..scene.clone() };
        draw_view(Frame { width, height, view: Some(*view), ..frame }, &mut part);
        parts.push((part, area));
    }
    // A drag refers to the view that a diagram has drawn last, and to that view's coordinates.
    scene.width = main_width;
    draw_view(Frame { width: main_width, view: Some(0), ..frame }, scene);
    scene.width = frame.width;
    for (part, area) in parts {
        append_side_view(scene, part, area);
    }
}

/// Adds a side view in `area`, with the dividers on its left and above it.
fn append_side_view(scene: &mut Scene, mut part: Scene, area: Rect) {
    let corner = Point::new(area.x, area.y);
    // The keyboard stops once at an object that several views show.
    for hit in part.hits.iter_mut().filter(|hit| hit.focusable) {
        hit.focusable = !scene.hits.iter().any(|it| it.focusable && it.target == hit.target);
    }
    scene.is_provisional |= part.is_provisional;
    scene.time_axis = scene.time_axis.or(part.time_axis);
    scene.unfitted.append(&mut part.unfitted);
    scene.rect(area, 0.0, Style::fill(Token::Surface));
    scene.items.push(Item::Clip(area));
    // An author's names replace the ids later, within the room of each text.
    let first = scene.items.len();
    for (index, left, right) in part.text_rooms.drain(..) {
        scene.text_rooms.push((first + index, left + area.x, right + area.x));
    }
    scene.abbreviations.extend(part.abbreviations.drain(..).map(|(at, text)| (first + at, text)));
    append_scene(scene, part, corner);
    scene.items.push(Item::EndClip);
    scene.line(corner, corner.offset(0.0, area.h), DIVIDER);
    if area.y > 0.0 {
        scene.line(corner, corner.offset(area.w, 0.0), DIVIDER);
    }
}
