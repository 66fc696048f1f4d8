//! The parts that the summaries of all diagrams share.

use figure::panes::Label;
use i18n::{tr, translate};
use scene::metrics::text_width;
use scene::{Color, Point, Rect, Scene, Style, TextStyle};

/// The smallest size to which an author's long label shrinks before it is cut short.
const FONT_SIZE_MIN: f32 = 13.0;

/// Draws a fixed label, or an author's text in its place, wrapped into `room`. `shorter` has other
/// wordings of the built-in text. Returns the rectangle of the drawn lines.
///
/// An author's text that does not fit is cut short, and the scene records that.
pub fn draw_label(
    scene: &mut Scene,
    room: Rect,
    (label, shorter): (&Label, &[&str]),
    style: TextStyle,
) -> Rect {
    draw_wordings(scene, room, (label, &[&[translate(label.text)], shorter].concat()), style)
}

/// Like [`draw_label`], for a label whose built-in `wordings` depend on the run.
pub fn draw_wordings(
    scene: &mut Scene,
    room: Rect,
    (label, wordings): (&Label, &[&str]),
    mut style: TextStyle,
) -> Rect {
    let Some(text) = label.renamed(scene).map(str::to_owned) else {
        return scene.fit_text(room, wordings, style);
    };
    let is_too_large = |style: TextStyle| {
        style.font.wrapped_height(&text, room.w) > room.h
            || text.split(' ').any(|word| text_width(word, style.font) > room.w)
    };
    while style.font.size > FONT_SIZE_MIN && is_too_large(style) {
        style.font.size -= 1.0;
    }
    scene.fit_text(room, &[&text], style)
}

/// Returns the width and the height of the mark that [`mark_this_run`] draws.
#[must_use]
pub fn this_run_size(scene: &Scene) -> (f32, f32) {
    let font = scene.typography().label.font;
    (text_width(tr!("this run"), font) + 16.0, font.size + 7.0)
}

/// Draws the neutral mark "this run" around `center`, and returns its rectangle. A summary shows the
/// run's place only in this way, because a thick border or a red line would read as a verdict.
pub fn mark_this_run(scene: &mut Scene, center: Point) -> Rect {
    let (width, height) = this_run_size(scene);
    let rect = Rect::around(center, width / 2.0, height / 2.0);
    scene.rect(rect, 3.0, Style::fill(Color::Line));
    scene.text_middle(center, tr!("this run"), scene.typography().label);
    rect
}
