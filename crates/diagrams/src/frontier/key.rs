//! Draws the margin of the detailed chart, which names its marks without covering any dot.

use crate::kit::plot::Plot;
use scene::{Point, Scene, Style, TextStyle, Token};

/// The width of the margin.
pub const WIDTH: f32 = 150.0;
/// The distance between two names.
const NAME_SPACING: f32 = 24.0;
/// The distance between the two lines that explain the dots.
const DOT_SPACING: f32 = 20.0;
/// The gap between the plot and the names.
const PLOT_GAP: f32 = 22.0;

/// A mark that the margin names.
pub struct KeyEntry {
    /// The position of the mark.
    pub at: Point,
    /// The name.
    pub name: &'static str,
    /// The colour of the name.
    pub token: Token,
}

/// Explains the `dots` of linearizable and of other designs, and joins each name to its mark.
pub fn draw(entries: &[KeyEntry], dots: [Style; 2], plot: &mut Plot, scene: &mut Scene) {
    let (rect, text) = (plot.rect, TextStyle::new(13.0));
    let mut at = Point::new(rect.right() + PLOT_GAP, rect.y + 8.0);
    for (style, name) in dots.into_iter().zip(["linearizable", "not linearizable"]) {
        scene.circle(at.offset(4.0, 0.0), 4.0, style);
        scene.text_middle(at.offset(14.0, 0.0), name, text);
        at.y += DOT_SPACING;
    }
    let mut sorted: Vec<&KeyEntry> = entries.iter().collect();
    machine::sort_by_key(&mut sorted, |entry| entry.at.y as i32);
    for (index, entry) in sorted.iter().enumerate() {
        // A name goes slightly above its mark, but must leave room for the names after it.
        let lowest = rect.bottom() - NAME_SPACING * (sorted.len() - 1 - index) as f32;
        at.y = (entry.at.y - NAME_SPACING).max(at.y).min(lowest);
        plot.draw_line(scene, &[entry.at, at.offset(-5.0, 0.0)], Style::stroke(Token::Ink, 1.0));
        scene.text_middle(at, entry.name, text.bold().token(entry.token));
        at.y += NAME_SPACING;
    }
}
