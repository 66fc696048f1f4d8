//! The symbols that the pictures and their legend share.

use diagram_kit::cast::{self, Fill, MESSAGE_RADIUS, Value};
use scene::label::is_free;
use scene::{Color, Point, Rect, Scene, Shape, Style};

/// The corner radius of a property's box.
const CORNER_RADIUS: f32 = 7.0;
/// The size of the knob's mark, relative to the knob.
const KNOB_MARK_SCALE: f32 = 0.43;

/// Draws the box of a property, which is dashed if the property is given up.
pub fn property(scene: &mut Scene, rect: Rect, (kept, color): (bool, Color)) {
    let style = Style::stroke(color, if color == Color::Gray { 1.0 } else { 2.0 });
    let style = if kept { style } else { style.dashed() };
    scene.rect(rect, CORNER_RADIUS, style.filled(Color::Surface));
}

/// Draws the knob, with a cross if no protocol has the chosen properties.
pub fn knob(scene: &mut Scene, at: Point, (size, impossible): (f32, bool)) {
    let (shape, color) =
        if impossible { (Shape::Cross, Color::Red) } else { (Shape::Check, Color::Ink) };
    scene.circle(at, size, Style::fill(color));
    scene.mark(at, shape, size * KNOB_MARK_SCALE, Style::stroke(Color::Surface, 2.25));
}

/// Draws the knob without a tick, for a choice whose guarantee does not cover the run.
pub fn plain_knob(scene: &mut Scene, at: Point, size: f32) {
    scene.circle(at, size, Style::fill(Color::Ink));
}

/// Draws a bracket with a tick at each of `ticks`, from left to right. The ticks start at `top`.
pub fn bracket(scene: &mut Scene, ticks: &[f32], top: f32, color: Color) {
    let (style, y) = (Style::stroke(color, 2.0), top + 7.0);
    ticks.iter().for_each(|&x| scene.line(Point::new(x, top), Point::new(x, y + 1.0), style));
    scene.path().polyline(ticks.iter().map(|&x| Point::new(x, y))).draw(style);
}

/// Draws a position that the knob can take.
pub fn position(scene: &mut Scene, at: Point) {
    scene.circle(at, 5.0, Style::fill(Color::Surface).outlined(Color::Muted, 1.5));
}

/// Returns the token of a message that is a word. It is red if the adversary delays the message.
pub fn word(text: &str, is_held: bool) -> Value {
    Value {
        tint: Some(Color::Red),
        ..Value::new(text, if is_held { Fill::Solid } else { Fill::Hollow })
    }
}

/// Draws a message's token at a given place, or a dot if the token would cover a text. Returns the
/// rectangle for its hit region.
pub fn token(scene: &mut Scene, at: Point, value: &Value) -> Rect {
    let half = cast::half_width(value);
    let x = at.x.min(scene.width - half - 1.0).max(half + 1.0);
    let body = Rect::around(Point::new(x, at.y), half, MESSAGE_RADIUS - 1.0);
    if !scene.bounds().covers(body) || !is_free(scene, body) {
        return cast::faint_dot(scene, at);
    }
    cast::token(scene, body, value);
    body
}
