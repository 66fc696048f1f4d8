//! The line about the oldest message, which shows that the adversary delays no message forever.

use super::Picture;
use crate::params::{Player, Protocol};
use crate::play::Chooser;
use crate::text::{self, message_name};
use i18n::tr;
use model_checker::valency::Valency;
use scene::{Rect, Scene, TEXT};

/// Returns true if the adversary plays against a protocol that FLP covers. Under an author's
/// order, an overtaken message does not arrive.
pub fn is_shown(picture: &Picture<'_>) -> bool {
    let Picture { params, run, .. } = picture;
    params.player == Player::Adversary
        && params.protocol == Protocol::BenOr
        && !params.has_coin_or_oracle()
        && picture.status(0).valency == Valency::Bivalent
        && run.turns.first().is_none_or(|turn| turn.by != Chooser::Order)
}

/// Writes the oldest message's wait into `row`, or else its arrival.
pub fn draw(picture: &Picture<'_>, row: Rect, scene: &mut Scene) {
    let Picture { run, motion, .. } = *picture;
    let Some(oldest) = run.in_transit(motion.step).into_iter().next() else { return };
    let message = message_name(oldest.to, oldest.from);
    let line = if run.in_transit(motion.shown).iter().any(|it| it.id == oldest.id) {
        let deliveries = text::deliveries(motion.step - oldest.since);
        tr!("Oldest message: {message} has waited {deliveries}")
    } else if run.message(motion.step).is_some_and(|it| it.id == oldest.id) {
        tr!("Oldest message: {message} has arrived")
    } else {
        tr!("Oldest message: {message} arrives late")
    };
    scene.fit_text(row.inset(2.0, 0.0), &[&line], TEXT.muted());
}
