//! A travelling request or reply that stays visible where its label has no room.

use super::pill::pill;
use scene::{Point, Rect, Scene, Style, Token};

const DOT_RADIUS: f32 = 5.0;
/// The vertical offsets of the label from the dot, in order of preference.
const LABEL_OFFSETS: [f32; 5] = [0.0, -18.0, 18.0, -28.0, 28.0];

/// Draws a dot at `at`, and the first of `texts` that fits as a [`pill`] on the dot, above it or
/// below it. Returns the area of the pill, or else of the dot.
pub fn traveller(scene: &mut Scene, at: Point, texts: &[&str], token: Token, filled: bool) -> Rect {
    scene.circle(at, DOT_RADIUS, Style::fill(token).outlined(Token::Surface, 1.0));
    let mut choices = LABEL_OFFSETS
        .into_iter()
        .flat_map(|dy| texts.iter().map(move |text| (at.offset(0.0, dy), *text)));
    let placed = choices.find_map(|(at, text)| pill(scene, at, text, token, filled));
    placed.unwrap_or(Rect::around(at, DOT_RADIUS, DOT_RADIUS))
}
