//! The symbols that the triangle and its legend share.

use scene::{Point, Scene, Shape, Style, Token, tokens};

/// A demand as something to press: filled with a check if it is made, hollow if not.
pub fn toggle(scene: &mut Scene, (at, size): (Point, f32), (on, token): (bool, Token)) {
    if on {
        scene.circle(at, size, Style::fill(token).outlined(Token::Surface, 2.0));
        scene.mark(at, Shape::Check, size * 0.45, Style::stroke(tokens::text_on(token), 2.0));
    } else {
        scene.circle(at, size, Style::stroke(token, 2.0).filled(Token::Surface).dashed());
    }
}

/// The knob, with a cross where no protocol can do what is asked for.
pub fn knob(scene: &mut Scene, at: Point, (size, impossible): (f32, bool)) {
    scene.circle(at, size, Style::fill(Token::Surface).outlined(Token::Ink, 2.0));
    if impossible {
        scene.mark(at, Shape::Cross, size * 0.43, Style::stroke(Token::Red, 3.0));
    } else {
        scene.mark(at, Shape::Check, size * 0.43, Style::stroke(Token::Ink, 2.5));
    }
}

/// A place where the knob can be put.
pub fn spot(scene: &mut Scene, at: Point) {
    scene.circle(at, 3.5, Style::fill(Token::Surface).outlined(Token::Muted, 1.25));
}
