//! The symbols for valencies, as in the chapter. Each valency has a shape, a colour and a label.

use crate::snapshot::{BOTH_DECIDED, ConfigStatus, ONE_DECIDED, ZERO_DECIDED};
use crate::target::BivalenceTarget;
use crate::text;
use model_checker::valency::Valency;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle, tokens};

/// The alpha of a symbol that is not faded.
pub const OPAQUE: u8 = 255;

/// The style and the width of the ring that marks a decision.
pub const DECIDED: Style = Style::stroke(Color::Ink, 2.0).filled(Color::Surface);
const RING_WIDTH: f32 = 4.5;

/// The smallest symbol that has room for its label.
pub const LABELLED_SIZE: f32 = 9.0;

/// The distance from the centre of a diamond to its tips, relative to its nominal size.
pub const DIAMOND_SCALE: f32 = 1.2;

/// The factor that shrinks circles and squares, so that they look as large as a diamond.
pub const NON_DIAMOND_SCALE: f32 = 0.82;

/// Returns the shape, colour and label of a valency.
#[must_use]
pub fn of(valency: Valency) -> (Shape, Color, &'static str) {
    match valency {
        Valency::Bivalent => (Shape::Diamond, Color::Purple, "0|1"),
        Valency::Zero => (Shape::Circle, Color::Green, "0"),
        Valency::One => (Shape::Square, Color::Orange, "1"),
        Valency::Undecidable => (Shape::Circle, Color::Gray, "\u{2013}"),
        Valency::Unknown => (Shape::Circle, Color::Gray, "?"),
    }
}

/// Draws a configuration. A ring marks a decision, and a cross marks two conflicting decisions.
pub fn draw(scene: &mut Scene, at: Point, status: ConfigStatus, size: f32) {
    draw_with_alpha(scene, at, status, size, OPAQUE);
}

/// Draws a configuration that may be faded.
pub fn draw_with_alpha(scene: &mut Scene, at: Point, status: ConfigStatus, size: f32, alpha: u8) {
    let (shape, color, label) = of(status.valency);
    let hit_radius = if status.decided == 0 { size } else { size + RING_WIDTH };
    let symbol = symbol_id(status);
    let hit = Hit::pointer_only(
        BivalenceTarget::Valency(symbol),
        text::status(status),
        Rect::around(at, hit_radius, hit_radius),
    );
    scene.add_hit(hit.symbol(symbol));
    if status.decided != 0 {
        scene.circle(at, size + RING_WIDTH, DECIDED.alpha(alpha));
    }
    if status.decided == BOTH_DECIDED {
        scene.mark(at, Shape::Cross, size, Style::stroke(Color::Red, 2.5));
        return;
    }
    let radius = if shape == Shape::Diamond { size } else { size * NON_DIAMOND_SCALE };
    let style = match status.valency {
        Valency::Undecidable | Valency::Unknown => {
            Style::stroke(color, 1.5).filled(Color::Surface).alpha(alpha)
        }
        _ => Style::fill(color).alpha(alpha),
    };
    scene.mark(at, shape, radius, style);
    if size >= LABELLED_SIZE {
        let ink = match status.valency {
            Valency::Undecidable | Valency::Unknown => Color::Ink,
            // A faded mark is nearly the background colour, so it needs ordinary ink.
            _ if alpha < OPAQUE && status.valency != Valency::Bivalent => Color::Ink,
            _ => tokens::text_on(color),
        };
        scene.text_middle(at, label, TextStyle::new(11.0).bold().middle().color(ink));
    }
}

/// Returns the id of a configuration's legend symbol.
pub fn symbol_id(status: ConfigStatus) -> &'static str {
    match (status.decided, status.valency) {
        (BOTH_DECIDED, _) => "split",
        (ZERO_DECIDED | ONE_DECIDED, _) => "decided",
        (_, Valency::Bivalent) => "both",
        (_, Valency::Zero) => "zero",
        (_, Valency::One) => "one",
        _ => "none",
    }
}

/// Draws a small, unlabelled mark for a valency.
pub fn dot(scene: &mut Scene, at: Point, valency: Valency, size: f32) {
    let (shape, color, _) = of(valency);
    let style = match valency {
        Valency::Undecidable | Valency::Unknown => Style::stroke(color, 1.0),
        _ => Style::fill(color),
    };
    scene.mark(at, shape, size, style);
}
