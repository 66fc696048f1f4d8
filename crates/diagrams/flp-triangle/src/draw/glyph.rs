//! The symbols that the pictures and their legend share.

use diagram_kit::cast::{self, Fill, MESSAGE_RADIUS, Value};
use scene::label::is_free;
use scene::{Color, Point, Rect, Scene, Style};

/// The corner radius of a property's box.
const CORNER_RADIUS: f32 = 7.0;

/// Draws the box of a property, which is dashed if the property is given up.
pub fn property(scene: &mut Scene, rect: Rect, (kept, color): (bool, Color)) {
    let style = Style::stroke(color, 2.0);
    let style = if kept { style } else { style.dashed() };
    scene.rect(rect, CORNER_RADIUS, style.filled(Color::Surface));
}

/// Draws a bracket with a tick at each of `ticks`, from left to right. The ticks start at `top`.
pub fn bracket(scene: &mut Scene, ticks: &[f32], top: f32, color: Color) {
    let (style, y) = (Style::stroke(color, 2.0), top + 7.0);
    ticks.iter().for_each(|&x| scene.line(Point::new(x, top), Point::new(x, y + 1.0), style));
    scene.path().polyline(ticks.iter().map(|&x| Point::new(x, y))).draw(style);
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
