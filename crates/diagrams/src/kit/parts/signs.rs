//! Signs that several diagrams draw alike, for their legends.

use figure::SAMPLE;
use scene::{Point, Scene, Shape, Style, Token};

/// The middle of a sample.
pub const MIDDLE: Point = Point { x: SAMPLE.0 / 2.0, y: SAMPLE.1 / 2.0 };

/// A process that runs.
pub fn process(scene: &mut Scene) {
    scene.circle(MIDDLE, 6.5, Style::stroke(Token::Ink, 1.5).filled(Token::Surface));
}

/// A process that leads.
pub fn leader(scene: &mut Scene) {
    scene.circle(MIDDLE, 4.5, Style::stroke(Token::Ink, 1.5).filled(Token::Surface));
    scene.circle(MIDDLE, 7.5, Style::stroke(Token::Ink, 1.5));
}

/// A process that stands for election.
pub fn candidate(scene: &mut Scene) {
    scene.circle(MIDDLE, 4.5, Style::stroke(Token::Ink, 1.5).filled(Token::Surface));
    scene.circle(MIDDLE, 7.5, Style::stroke(Token::Ink, 1.5).dashed());
}

/// A process that has crashed.
pub fn crashed(scene: &mut Scene) {
    scene.circle(MIDDLE, 6.5, Style::stroke(Token::Gray, 1.5).dashed().filled(Token::Surface));
    scene.mark(MIDDLE, Shape::Cross, 4.0, Style::stroke(Token::Gray, 2.0));
}

/// A process that is paused.
pub fn paused(scene: &mut Scene) {
    process(scene);
    scene.mark(MIDDLE, Shape::Bars, 2.5, Style::stroke(Token::Ink, 2.0));
}

/// Whether something that was promised was kept.
pub fn kept(scene: &mut Scene, at: Point, kept: bool) {
    if kept {
        scene.mark(at, Shape::Check, 4.5, Style::stroke(Token::Green, 2.0));
    } else {
        lost_at(at, scene);
    }
}

/// A message that was lost.
pub fn lost(scene: &mut Scene) {
    lost_at(MIDDLE, scene);
}

/// A message that was lost, where it died.
pub fn lost_at(at: Point, scene: &mut Scene) {
    scene.mark(at, Shape::Cross, 4.0, Style::stroke(Token::Red, 2.0));
}

/// A transition of a state diagram.
pub fn arrow(scene: &mut Scene, from: Point, to: Point) {
    scene.line(from, to, Style::stroke(Token::Muted, 1.25));
    scene.arrow_head(from, to, 5.0, Style::fill(Token::Muted));
}
