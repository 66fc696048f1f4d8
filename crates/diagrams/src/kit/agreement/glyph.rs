//! The symbols for values, decisions and rounds, used in the views and in their legends.

use protocols::consensus::Bit;
use scene::{Point, Scene, Shape, Style, TextStyle, Token};

/// The style of the cross that marks a crash.
pub const CRASHED: Style = Style::stroke(Token::Gray, 2.0);

/// The background of every second round or view.
pub const BAND: Style = Style::fill(Token::Gray).alpha(26);

/// The smallest symbol that has room for its digit.
const LABELLED_SIZE: f32 = 7.0;

/// Returns the mark of a value: a green circle for 0, an orange square for 1, or else a cyan
/// diamond.
fn shape_and_colour(value: Bit) -> (Shape, Token) {
    match value {
        0 => (Shape::Circle, Token::Green),
        1 => (Shape::Square, Token::Orange),
        _ => (Shape::Diamond, Token::Cyan),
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
pub fn held_value(scene: &mut Scene, at: Point, value: Bit) {
    let (shape, token) = shape_and_colour(value);
    scene.mark(at, shape, 5.0, Style::fill(token).outlined(Token::Ink, 1.25));
}

/// Draws the symbol of a value, with its digit if the symbol is large enough.
pub fn value(scene: &mut Scene, at: Point, (value, size): (Bit, f32)) {
    let (shape, token) = shape_and_colour(value);
    scene.mark(at, shape, size, Style::fill(token).outlined(Token::Ink, 1.25));
    if size >= LABELLED_SIZE {
        scene.text_middle(
            at,
            value.to_string(),
            TextStyle::new(13.0).bold().middle().token(Token::Night),
        );
    }
}

/// Draws a decision as a yellow ring, with the decided value inside if `bit` is given.
pub fn decision(scene: &mut Scene, at: Point, (bit, size): (Option<Bit>, f32)) {
    let ring_radius = size * 1.4;
    scene.circle(at, ring_radius, Style::fill(Token::Yellow).outlined(Token::Ink, 1.25));
    if let Some(bit) = bit {
        value(scene, at, (bit, size));
    }
}

/// Draws a stable checkpoint with its sequence number.
pub fn checkpoint(scene: &mut Scene, at: Point, number: u32) {
    scene.mark(at, Shape::Square, 8.0, Style::fill(Token::Surface).outlined(Token::Blue, 1.75));
    scene.text_middle(at, number.to_string(), TextStyle::new(13.0).bold().middle());
}

/// Draws the tick that marks the start of a round.
pub fn round(scene: &mut Scene, at: Point) {
    scene.mark(at, Shape::Tick, 7.0, Style::stroke(Token::Ink, 1.25));
}

/// Draws the cross that marks a Byzantine process.
pub fn byzantine(scene: &mut Scene, at: Point, size: f32) {
    scene.mark(at, Shape::Cross, size, Style::stroke(Token::Red, size / 2.0));
}
