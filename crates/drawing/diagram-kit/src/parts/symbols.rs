//! The legend symbols that several diagrams share.

use crate::{cast, lanes};
use figure::{LEGEND_SAMPLE_SIZE, LegendSymbol};
use i18n::tr;
use scene::space_time::draw_loss;
use scene::{Color, Point, Rect, Scene, Shape, Style};

/// The centre of a legend sample.
pub const MIDDLE: Point = Point { x: LEGEND_SAMPLE_SIZE.0 / 2.0, y: LEGEND_SAMPLE_SIZE.1 / 2.0 };

/// The legend entry for a lost message.
pub const LOST_MESSAGE: LegendSymbol = symbol(lanes::LOST, tr!(const "lost message"), lost);

/// The legend entry for the playhead on lanes.
pub const CURRENT_TIME: LegendSymbol =
    symbol("playhead", tr!(const "current time"), |scene| vertical_line(scene, lanes::PLAYHEAD));

/// Creates a legend entry.
pub const fn symbol(id: &'static str, name: &'static str, draw: fn(&mut Scene)) -> LegendSymbol {
    LegendSymbol { id, name, draw }
}

/// Draws a horizontal line across a legend sample.
pub fn horizontal_line(scene: &mut Scene, style: Style) {
    scene.line(Point::new(3.0, MIDDLE.y), Point::new(LEGEND_SAMPLE_SIZE.0 - 3.0, MIDDLE.y), style);
}

/// Draws a vertical line through a legend sample.
pub fn vertical_line(scene: &mut Scene, style: Style) {
    scene.line(Point::new(MIDDLE.x, 1.0), Point::new(MIDDLE.x, LEGEND_SAMPLE_SIZE.1 - 1.0), style);
}

/// Draws a running process.
pub fn process(scene: &mut Scene) {
    scene.circle(MIDDLE, 6.5, Style::stroke(Color::Ink, 1.5).filled(Color::Surface));
}

/// Draws a replica that stores the newest value.
pub fn newest(scene: &mut Scene) {
    scene.circle(MIDDLE, 7.0, Style::fill(Color::Blue));
}

/// Draws a leader.
pub fn leader(scene: &mut Scene) {
    scene.circle(MIDDLE, 4.5, Style::stroke(Color::Ink, 1.5).filled(Color::Surface));
    scene.circle(MIDDLE, 7.5, Style::stroke(Color::Ink, 1.5));
}

/// Draws a candidate.
pub fn candidate(scene: &mut Scene) {
    scene.circle(MIDDLE, 4.5, Style::stroke(Color::Ink, 1.5).filled(Color::Surface));
    scene.circle(MIDDLE, 7.5, Style::stroke(Color::Ink, 1.5).dashed());
}

/// Draws a crashed process.
pub fn crashed(scene: &mut Scene) {
    let body = Rect::around(MIDDLE, 7.5, 7.5);
    cast::node_body(scene, body, &cast::Value::default(), cast::Status::Crashed);
}

/// Draws a paused process.
pub fn paused(scene: &mut Scene) {
    process(scene);
    scene.mark(MIDDLE, Shape::Bars, 2.5, Style::stroke(Color::Ink, 2.0));
}

/// Draws a green check mark if a guarantee was `kept`, and a red cross otherwise.
pub fn check_or_cross(scene: &mut Scene, at: Point, kept: bool) {
    if kept {
        scene.mark(at, Shape::Check, 4.5, Style::stroke(Color::Green, 2.0));
    } else {
        draw_loss(scene, at);
    }
}

/// Draws a lost message.
pub fn lost(scene: &mut Scene) {
    draw_loss(scene, MIDDLE);
}

/// Draws a transition of a state diagram.
pub fn arrow(scene: &mut Scene, from: Point, to: Point) {
    scene.line(from, to, Style::stroke(Color::Muted, 1.25));
    scene.arrow_head(from, to, 5.0, Style::fill(Color::Muted));
}
