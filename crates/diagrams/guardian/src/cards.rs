//! The *cards*: the labels of the threat, the invariant and the mechanism. Each run's attempt labels
//! the other two links of the chain, its evidence and its action.

use super::target::GuardianTarget;
use super::violation::Wording;
use i18n::{tr, translate};
use scene::{Color, Hit, Rect, Scene, TextStyle};

/// The index of the invariant's card.
pub const INVARIANT: usize = 0;
/// The index of the threat's card.
pub const THREAT: usize = 1;
/// The index of the mechanism's card.
pub const MECHANISM: usize = 2;
/// The index of the evidence's card.
pub const EVIDENCE: usize = 3;
/// The index of the action's card.
pub const ACTION: usize = 4;

/// Draws the card with this index in the middle of `room`.
pub fn draw(index: usize, wording: Wording, room: Rect, scene: &mut Scene) {
    let text = TextStyle::new(13.0);
    let (label, style) = match index {
        THREAT => (tr!("Threat"), text.color(Color::Red)),
        INVARIANT => {
            let size = if room.h > 22.0 && !scene.is_narrow() { 16.0 } else { 13.0 };
            (tr!("Invariant"), TextStyle::new(size).bold().color(Color::Blue))
        }
        _ => (tr!("Mechanism"), text.muted()),
    };
    let [value, sentence] = wording.map(translate);
    let rect = scene.fit_text(room, &[&tr!("{label}: {value}"), value], style.middle());
    scene.add_hit(Hit::new(GuardianTarget::Chain(index), sentence, rect));
}
