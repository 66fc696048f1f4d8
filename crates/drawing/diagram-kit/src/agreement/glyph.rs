//! The symbols for values, decisions and rounds, used in the views and in their legends.

use super::notation;
use protocols::consensus::Bit;
use scene::{Color, Point, Scene, Shape, Style, TextStyle};

/// The style of the cross that marks a crash.
pub const CRASHED: Style = Style::stroke(Color::Gray, 2.0);

/// The background of every second round or view.
pub const BAND: Style = Style::fill(Color::Gray).alpha(26);

/// The smallest symbol that has room for its digit.
const LABELLED_SIZE: f32 = 7.0;

/// The size of a decision, relative to that of a held value.
const DECISION_SCALE: f32 = 1.3;

/// Returns the shape of a value, which identifies it where its digit has no room.
fn shape(value: Bit) -> Shape {
    match value {
        0 => Shape::Circle,
        1 => Shape::Square,
        _ => Shape::Diamond,
    }
}

/// Returns the id of the legend symbol for a value that a process holds.
pub fn symbol_id(value: Bit) -> &'static str {
    match value {
        0 => "zero",
        1 => "one",
        _ => "more",
    }
}

/// Draws a small symbol for a value that a process holds.
pub fn held_value(scene: &mut Scene, at: Point, bit: Bit) {
    value(scene, at, (bit, 5.0));
}

/// Draws the hollow symbol of a value, with its digit if the symbol is large enough.
pub fn value(scene: &mut Scene, at: Point, (value, size): (Bit, f32)) {
    draw_value(scene, at, (value, size), None);
}

/// Returns the style of a symbol, which is hollow without a `fill`, and the colour of its text.
pub fn styles(fill: Option<Color>) -> (Style, Color) {
    match fill {
        Some(color) => (Style::stroke(color, 1.5).filled(color), scene::tokens::text_on(color)),
        None => (Style::stroke(Color::Ink, 1.5).filled(Color::Surface), Color::Ink),
    }
}

/// Draws the decision to abort, as a grey disc with a bar.
pub fn abort(scene: &mut Scene, at: Point, size: f32) {
    let (body, ink) = styles(Some(Color::Gray));
    scene.circle(at, size * DECISION_SCALE, body);
    scene.line(at.offset(-size * 0.7, 0.0), at.offset(size * 0.7, 0.0), Style::stroke(ink, 2.5));
}

/// Draws a decision as a solid symbol, with the decided value if `bit` is given.
pub fn decision(scene: &mut Scene, at: Point, (bit, size): (Option<Bit>, f32)) {
    let (fill, size) = (bit.and_then(notation::tint).or(Some(Color::Blue)), size * DECISION_SCALE);
    if let Some(bit) = bit {
        return draw_value(scene, at, (bit, size), fill);
    }
    let (body, ink) = styles(fill);
    scene.circle(at, size, body);
    scene.mark(at, Shape::Check, size * 0.45, Style::stroke(ink, 2.0));
}

fn draw_value(scene: &mut Scene, at: Point, (value, size): (Bit, f32), fill: Option<Color>) {
    let (body, ink) = styles(fill);
    scene.mark(at, shape(value), size, body);
    if size >= LABELLED_SIZE {
        scene.text_middle(
            at,
            notation::bit(value),
            TextStyle::new(13.0).bold().middle().color(ink),
        );
    }
}

/// Draws a stable checkpoint with its sequence number.
pub fn checkpoint(scene: &mut Scene, at: Point, number: u32) {
    scene.mark(at, Shape::Square, 8.0, Style::fill(Color::Surface).outlined(Color::Blue, 1.75));
    scene.text_middle(at, number.to_string(), TextStyle::new(13.0).bold().middle());
}

/// Draws the tick that marks the start of a round.
pub fn round(scene: &mut Scene, at: Point) {
    scene.mark(at, Shape::Tick, 7.0, Style::stroke(Color::Ink, 1.25));
}

/// Draws the cross that marks a Byzantine process.
pub fn byzantine(scene: &mut Scene, at: Point, size: f32) {
    scene.mark(at, Shape::Cross, size, Style::stroke(Color::Red, size / 2.0));
}
