//! The symbols that the triangle and its legend share.

use scene::{Point, Rect, Scene, Shape, Style, Token};

/// The corner radius of a property's box.
const CORNER_RADIUS: f32 = 9.0;
/// The size of the knob's mark, relative to the knob.
const KNOB_MARK_SCALE: f32 = 0.43;

/// Draws the box of a property: tinted if the property is kept, and dashed if it is given up.
pub fn property(scene: &mut Scene, rect: Rect, (kept, token): (bool, Token)) {
    scene.rect(rect, CORNER_RADIUS, Style::fill(Token::Surface));
    if kept {
        scene.rect(rect, CORNER_RADIUS, Style::fill(token).alpha(36));
        scene.rect(
            rect,
            CORNER_RADIUS,
            Style::stroke(token, if token == Token::Gray { 1.0 } else { 2.0 }),
        );
    } else {
        scene.rect(rect, CORNER_RADIUS, Style::stroke(Token::Muted, 1.5).dashed());
    }
}

/// Draws the knob, with a cross if no protocol has the chosen properties.
pub fn knob(scene: &mut Scene, at: Point, (size, impossible): (f32, bool)) {
    scene.circle(at, size, Style::fill(Token::Surface).outlined(Token::Ink, 2.0));
    if impossible {
        scene.mark(at, Shape::Cross, size * KNOB_MARK_SCALE, Style::stroke(Token::Red, 3.0));
    } else {
        scene.mark(at, Shape::Check, size * KNOB_MARK_SCALE, Style::stroke(Token::Ink, 2.5));
    }
}

/// Draws a position that the knob can take.
pub fn position(scene: &mut Scene, at: Point) {
    scene.circle(at, 5.0, Style::fill(Token::Surface).outlined(Token::Ink, 1.5));
}
