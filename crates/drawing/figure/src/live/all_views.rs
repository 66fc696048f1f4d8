//! The layout "All views": the main picture in the upper left corner, and a diagram's *side views*.
//!
//! Each view is drawn as if it were alone in a smaller picture.

use crate::Frame;
use scene::{Color, Item, Point, Rect, Scene, Style, append_scene};

/// The smallest width of all views. A narrower picture shows only the main picture.
/// web/js/figure/canvas.js has the same number.
pub const ALL_VIEWS_WIDTH_MIN: f32 = 620.0;
/// The smallest height that a main picture needs.
const MAIN_HEIGHT_MIN: f32 = 330.0;

const DIVIDER: Style = Style::stroke(Color::Line, 1.25);

/// Draws the layout into an empty scene. `side_views` has their indices, and `draw_view` draws one view.
pub fn draw(
    side_views: &[usize],
    frame: Frame,
    scene: &mut Scene,
    draw_view: &mut dyn FnMut(Frame, &mut Scene),
) {
    let areas = areas(scene.bounds(), side_views.len());
    let frame_of =
        |view, area: Rect| Frame { width: area.w, height: area.h, view: Some(view), ..frame };
    let mut parts = Vec::new();
    for (view, area) in side_views.iter().zip(&areas[1..]) {
        let mut part = Scene { width: area.w, height: area.h, ..scene.clone() };
        draw_view(frame_of(*view, *area), &mut part);
        parts.push((part, *area));
    }
    // A drag refers to the view that a diagram has drawn last, and to that view's coordinates.
    (scene.width, scene.height) = (areas[0].w, areas[0].h);
    draw_view(frame_of(0, areas[0]), scene);
    (scene.width, scene.height) = (frame.width, frame.height);
    for (part, area) in parts {
        append_side_view(scene, part, area);
    }
}

/// Returns the area of the main picture in a frame of this size, with `count` side views.
pub fn main_area(width: f32, height: f32, count: usize) -> Rect {
    areas(Rect::new(0.0, 0.0, width, height), count)[0]
}

/// Returns the area of the main picture, followed by those of `count` side views. The first side
/// view is never smaller than a later one.
fn areas(bounds: Rect, count: usize) -> Vec<Rect> {
    let column = |index, count| bounds.column(index, count, 0.0);
    match count {
        _ if count == 0 || bounds.w < ALL_VIEWS_WIDTH_MIN => vec![bounds],
        1 => vec![column(0, 2), column(1, 2)],
        2 => [vec![column(0, 2)], two_rows(column(1, 2), 2)].concat(),
        _ if bounds.h >= 2.0 * MAIN_HEIGHT_MIN => two_rows(bounds, count + 1),
        3 => [vec![column(0, 3), column(1, 3)], two_rows(column(2, 3), 2)].concat(),
        _ => [vec![column(0, 3)], two_rows(bounds.split_left(bounds.w / 3.0).1, count)].concat(),
    }
}

/// Divides an area among two or more views. The lower row takes an odd one.
fn two_rows(area: Rect, count: usize) -> Vec<Rect> {
    let columns =
        |(row, count)| (0..count).map(move |it| area.row(row, 2, 0.0).column(it, count, 0.0));
    [count / 2, count.div_ceil(2)].into_iter().enumerate().flat_map(columns).collect()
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
    scene.rect(area, 0.0, Style::fill(Color::Surface));
    scene.items.push(Item::Clip(area));
    // An author's names replace the ids later, within the room of each text.
    let first = scene.items.len();
    for (index, left, right) in part.text_rooms.drain(..) {
        scene.text_rooms.push((first + index, left + area.x, right + area.x));
    }
    scene.abbreviations.extend(part.abbreviations.drain(..).map(|(at, text)| (first + at, text)));
    append_scene(scene, part, corner);
    scene.items.push(Item::EndClip);
    if area.x > 0.0 {
        scene.line(corner, corner.offset(0.0, area.h), DIVIDER);
    }
    if area.y > 0.0 {
        scene.line(corner, corner.offset(area.w, 0.0), DIVIDER);
    }
}
