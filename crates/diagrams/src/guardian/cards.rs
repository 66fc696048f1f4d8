//! The cards above the runs: the chain from a threat to the action that evidence authorizes.

use super::chain;
use super::params::Guard;
use super::target::GuardianTarget;
use super::violation::Wording;
use crate::kit::parts::symbols::arrow;
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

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

/// The cards from left to right, each with its title, its colour and the verb that leads to it.
const CARDS: [(usize, &str, Token, &str); 5] = [
    (THREAT, "Threat", Token::Red, ""),
    (INVARIANT, "Invariant", Token::Blue, "risks"),
    (MECHANISM, "Mechanism", Token::Gray, "needs"),
    (EVIDENCE, "Evidence", Token::Green, "yields"),
    (ACTION, "Action", Token::Cyan, "allows"),
];

const TEXT: TextStyle = TextStyle::new(13.0).middle();
/// The width from which the arrows between the cards have verbs.
const VERBS_WIDTH: f32 = 820.0;

/// Returns the height of the cards in a picture of this size.
pub fn height(picture: Rect) -> f32 {
    if picture.h >= 400.0 { 68.0 } else { 54.0 }
}

/// Draws the cards, and returns the rectangles of the last two. A narrow picture has only the first
/// three, because each run labels its own evidence and action there.
pub fn draw(guard: Guard, invariant: Wording, area: Rect, scene: &mut Scene) -> [Rect; 2] {
    let chain = chain::of(guard);
    let has_verbs = area.w >= VERBS_WIDTH;
    let (count, gap) = match (scene.is_narrow(), has_verbs) {
        (true, _) => (3, 10.0),
        (_, true) => (5, 48.0),
        _ => (5, 14.0),
    };
    for (position, &(index, title, token, verb)) in CARDS[..count].iter().enumerate() {
        let rect = area.column(position, count, gap);
        let [label, sentence] = match index {
            INVARIANT => invariant,
            THREAT => [chain.labels[index], chain.threat],
            MECHANISM => [chain.labels[index], chain.mechanism],
            _ => [chain.labels[index]; 2],
        };
        scene.rect(rect, 6.0, Style::fill(token).alpha(22));
        scene.rect(rect, 6.0, Style::stroke(token, 1.25));
        let inner = rect.centered((rect.w - 6.0).clamp(0.0, 114.0), 52.0);
        let [heading, body] = inner.rows([Fixed(19.0), Share(1.0)], 0.0);
        scene.fit_text(heading, &[title], TextStyle::new(14.0).bold().middle());
        scene.fit_text(body, &[label], TEXT);
        scene.add_hit(Hit::new(GuardianTarget::Chain(index), sentence, rect));
        if position > 0 {
            let tip = Point::new(rect.x - 1.0, rect.center().y);
            arrow(scene, tip.offset(2.0 - gap, 0.0), tip);
            if has_verbs {
                let above = Rect::new(rect.x - gap, tip.y - 20.0, gap, 16.0);
                scene.fit_text(above, &[verb], TEXT.muted());
            }
        }
    }
    [count - 2, count - 1].map(|position| area.column(position, count, gap))
}
