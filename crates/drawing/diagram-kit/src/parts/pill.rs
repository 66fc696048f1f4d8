//! A label on an arrow or a bar: a short text in a rounded outline.

use super::label::is_free;
use scene::{Color, Point, Rect, Scene, Style, TextStyle, metrics};

const TEXT_SIZE: f32 = 13.0;
const HEIGHT: f32 = 21.0;
const PADDING: f32 = 8.0;

/// Draws `text` in a pill around `at`, moved inside the scene if necessary. The pill is filled
/// or outlined with `token`. Returns the pill's rectangle, or `None` without drawing
/// anything if the pill would cover other text.
pub fn pill(scene: &mut Scene, at: Point, text: &str, color: Color, filled: bool) -> Option<Rect> {
    let style = TextStyle::new(TEXT_SIZE).bold().middle();
    let half_width = metrics::text_width(text, style.font) / 2.0 + PADDING;
    let x = at.x.min(scene.width - half_width - 1.0).max(half_width + 1.0);
    let rect = Rect::around(Point::new(x, at.y), half_width, HEIGHT / 2.0);
    if text.is_empty() || !scene.bounds().covers(rect) || !is_free(scene, rect) {
        return None;
    }
    let (fill, ink) = if filled { (color, Color::Surface) } else { (Color::Surface, color) };
    scene.rect(rect, HEIGHT / 2.0, Style::stroke(color, 1.5).filled(fill));
    scene.text_middle(rect.center(), text, style.color(ink));
    Some(rect)
}
