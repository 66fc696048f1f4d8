//! The styles that a sequence shares with its legend.

use scene::{Color, Point, Rect, Scene, Style};

/// The zigzag of a wall or of a cut link.
pub const CUT: Style = Style::stroke(Color::Red, 2.0);
/// The lane of a paused node.
pub const PAUSED: Style = Style::stroke(Color::Red, 3.0).dotted();
/// The band behind an observer's lane.
pub const OBSERVER: Style = Style::stroke(Color::Yellow, 11.0).alpha(125);
/// The gap of a long wait.
pub const WAIT: Style = Style::fill(Color::Gray).alpha(36);
/// The bar of a request that has no answer yet.
pub const PENDING: Style = Style::stroke(Color::Muted, 1.5).filled(Color::Surface);

/// Returns the style of an arrow.
pub const fn arrow(color: Color) -> Style {
    Style::stroke(color, 1.5)
}

/// Draws a short zigzag that fills a rectangle.
pub fn draw_cut(scene: &mut Scene, rect: Rect) {
    let corner = |index: u8| {
        Point::new(rect.x + rect.w * f32::from(index) / 6.0, rect.y + rect.h * f32::from(index % 2))
    };
    scene.path().polyline((0..7).map(corner)).draw(CUT);
}
