//! The cards above the runs, with the first three links of the chain: the threat, the invariant and
//! the mechanism. Each run labels the other two, its evidence and its action.

use super::chain;
use super::params::Guard;
use super::target::GuardianTarget;
use super::violation::Wording;
use diagram_kit::parts::symbols::arrow;
use i18n::{tr, translate};
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, TextStyle, Token};

/// The index of the invariant's card.
const INVARIANT: usize = 0;
/// The index of the threat's card.
const THREAT: usize = 1;
/// The index of the mechanism's card.
pub const MECHANISM: usize = 2;
/// The index of the evidence's card.
pub const EVIDENCE: usize = 3;
/// The index of the action's card.
pub const ACTION: usize = 4;

const TEXT: TextStyle = TextStyle::new(13.0);
const GAP: f32 = 24.0;

/// Returns the height of the cards in a picture of this size.
pub fn height(picture: Rect) -> f32 {
    match (picture.is_narrow(), picture.h >= 400.0) {
        (true, true) => 56.0,
        (true, false) => 50.0,
        _ => 34.0,
    }
}

/// Draws the cards side by side, or as a list in a narrow picture.
pub fn draw(guard: Guard, [threat, invariant]: [Wording; 2], area: Rect, scene: &mut Scene) {
    let chain = chain::of(guard);
    let cards = [
        (THREAT, tr!("Threat"), Token::Red, threat),
        (INVARIANT, tr!("Invariant"), Token::Blue, invariant),
        (MECHANISM, tr!("Mechanism"), Token::Muted, [chain.labels[MECHANISM], chain.mechanism]),
    ];
    for (position, (index, title, token, keys)) in cards.into_iter().enumerate() {
        let [label, sentence] = keys.map(translate);
        let (rect, [heading, body], style) = if scene.is_narrow() {
            let rect = area.row(position, cards.len(), 0.0).inset(8.0, 0.0);
            (rect, rect.columns([Fixed(96.0), Share(1.0)], 0.0), TEXT)
        } else {
            let rect = area.column(position, cards.len(), GAP);
            // A long label may extend below the arrows.
            let body = rect.row(1, 2, 0.0).inset(-8.0, 0.0);
            (rect, [rect.row(0, 2, 0.0), body], TEXT.middle())
        };
        scene.fit_text(heading, &[title], style.bold().token(token));
        scene.fit_text(body, &[label], style);
        scene.add_hit(Hit::new(GuardianTarget::Chain(index), sentence, rect));
        if position > 0 && !scene.is_narrow() {
            let at = Point::new(rect.x - GAP / 2.0, heading.center().y);
            let reach = rect.w * 0.17;
            arrow(scene, at.offset(-reach, 0.0), at.offset(reach, 0.0));
        }
    }
}
