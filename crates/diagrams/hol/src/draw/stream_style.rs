//! The colour and pattern of each stream. Patterns keep streams distinguishable without colour.

use scene::{Color, Point, Rect, Scene, Style, tokens};

/// The stream colours, which repeat with different patterns. Red and yellow are reserved for
/// missing and blocked data.
const HUES: [Color; 6] =
    [Color::Blue, Color::Green, Color::Orange, Color::Purple, Color::Cyan, Color::Gray];

/// A fill pattern: line segments whose coordinates are fractions of a box's width and height.
type Pattern = &'static [[(f32, f32); 2]];

const PATTERNS: [Pattern; 6] = [
    &[],
    &[[(0.0, 1.0), (1.0, 0.0)]],
    &[[(0.0, 0.5), (1.0, 0.5)]],
    &[[(0.0, 0.0), (1.0, 1.0)]],
    &[[(0.5, 0.0), (0.5, 1.0)]],
    &[[(0.0, 0.0), (1.0, 1.0)], [(0.0, 1.0), (1.0, 0.0)]],
];

/// Fills a box in a stream's colour. The pattern is omitted if the box is small or `plain` is true.
pub fn fill(rect: Rect, stream: u32, plain: bool, scene: &mut Scene) {
    let (index, cycle) = (stream as usize % HUES.len(), stream as usize / HUES.len());
    scene.rect(rect, 0.0, Style::fill(HUES[index]));
    let is_small = rect.w < 5.0 || rect.h < 3.0;
    if plain || is_small {
        return;
    }
    for [from, to] in PATTERNS[(index + cycle) % PATTERNS.len()] {
        let point = |(x, y): (f32, f32)| Point::new(rect.x + x * rect.w, rect.y + y * rect.h);
        scene.line(point(*from), point(*to), Style::stroke(tokens::text_on(HUES[index]), 1.25));
    }
}
