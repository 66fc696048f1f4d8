//! The three cards above the runs: the invariant, its threat, and the mechanism that guards it.

use super::chain;
use super::draw::NARROW_WIDTH;
use super::params::Params;
use super::target::GuardianTarget;
use super::violation::Wording;
use crate::kit::parts::label::first_fit;
use scene::metrics::wrap;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

/// The height of the cards.
pub const HEIGHT: f32 = 58.0;
/// The index of the mechanism's card.
pub const MECHANISM: usize = 2;

const TEXT: TextStyle = TextStyle::new(13.0);
const LINE_HEIGHT: f32 = 16.0;
const CORNER_RADIUS: f32 = 8.0;
/// The distance from the top of a card to the middle of its title.
const TITLE_OFFSET: f32 = 13.0;
const SWITCH_RADIUS: f32 = 6.0;
/// The width that the switch takes from the title, including a gap.
const SWITCH_SPACE: f32 = 28.0;

/// Draws the cards side by side. A card has a whole sentence if that fits in two lines.
pub fn draw(params: &Params, invariant: Wording, area: Rect, scene: &mut Scene) {
    let chain = chain::of(params.guard);
    let (mut labels, mut sentences) = (chain.labels, chain.sentences());
    [labels[0], sentences[0]] = invariant;
    let (gap, margin) = if area.w < NARROW_WIDTH { (4.0, 4.0) } else { (12.0, 10.0) };
    let w = ((area.w - 2.0 * gap) / 3.0).max(0.0);
    let mechanism = format!("Mechanism: {}", params.guard.label());
    let titles: [(&[&str], Token); 3] = [
        (
            &[
                "Invariant: a rule that must always hold",
                "Invariant (must always hold)",
                "Invariant (rule)",
            ],
            Token::Blue,
        ),
        (&["Threat to the rule", "Threat"], Token::Red),
        (&[&mechanism, "Mechanism"], Token::Gray),
    ];
    for (index, (titles, token)) in titles.into_iter().enumerate() {
        let rect = Rect { x: area.x + (w + gap) * index as f32, w, ..area };
        scene.rect(rect, CORNER_RADIUS, Style::fill(token).alpha(22));
        scene.rect(rect, CORNER_RADIUS, Style::stroke(token, 1.0));
        let sentence = sentences[index];
        scene.add_hit(Hit::new(GuardianTarget::Chain(index), sentence, rect));
        let (inner, has_switch) = (rect.inset(margin, 0.0), index == MECHANISM && !scene.print);
        let at = Point::new(inner.x, rect.y + TITLE_OFFSET);
        let title_bounds =
            Rect { w: inner.w - if has_switch { SWITCH_SPACE } else { 0.0 }, ..inner };
        first_fit(scene, title_bounds, at, titles, TEXT.bold());
        if has_switch {
            let center = Point::new(inner.right() - 2.0 * SWITCH_RADIUS, at.y);
            draw_switch(scene, center, SWITCH_RADIUS, params.on);
        }
        let mut lines = wrap(sentence, TEXT.font, inner.w);
        if lines.len() > 2 {
            lines = wrap(labels[index], TEXT.font, inner.w);
        }
        for (row, line) in lines.iter().enumerate() {
            first_fit(scene, rect, at.offset(0.0, LINE_HEIGHT * (row + 1) as f32), &[line], TEXT);
        }
    }
}

fn draw_switch(scene: &mut Scene, at: Point, radius: f32, on: bool) {
    let rect = Rect::around(at, 2.0 * radius, radius);
    let (track, knob) =
        if on { (Token::Ink, Token::Surface) } else { (Token::Surface, Token::Ink) };
    scene.rect(rect, radius, Style::stroke(Token::Ink, 1.5).filled(track));
    let shift = if on { radius } else { -radius };
    scene.circle(at.offset(shift, 0.0), radius * 0.7, Style::fill(knob));
    let label = if on { "The mechanism is on" } else { "The mechanism is off" };
    scene.add_hit(Hit::new(GuardianTarget::Switch, label, rect.inset(-8.0, -6.0)));
}

#[cfg(test)]
mod tests {
    use super::super::params::Guard;
    use super::*;
    use scene::Item;

    #[test]
    fn no_card_text_is_truncated_on_a_phone() {
        for &guard in Guard::ALL {
            let mut scene = Scene { width: 375.0, height: 400.0, ..Scene::default() };
            let params = Params { guard, ..Params::default() };
            let invariant = super::super::violation::usual_invariant(guard);
            draw(&params, invariant, Rect::new(10.0, 8.0, 355.0, HEIGHT), &mut scene);
            let texts = scene.items.iter().filter_map(|item| match item {
                Item::Text { text, .. } => Some(&**text),
                _ => None,
            });
            let (drawn, chain) = (texts.collect::<Vec<_>>().join(" "), chain::of(guard));
            for (label, sentence) in chain.labels.into_iter().zip(chain.sentences()) {
                assert!(drawn.contains(label) || drawn.contains(sentence), "{label:?}: {drawn:?}");
            }
        }
    }
}
