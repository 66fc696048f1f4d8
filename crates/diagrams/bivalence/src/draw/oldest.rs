//! Draws the oldest message below each state of the adversary's path, to show that it waits and then
//! arrives.
//!
//! A message that another has overtaken no longer has an effect. As in the verdict `fair`, it counts
//! as arriving directly after that other message.

use super::Picture;
use crate::execution::PendingMessage;
use crate::params::{Player, Protocol};
use crate::play::{Chooser, Run};
use crate::text::message_name;
use i18n::tr;
use model_checker::valency::Valency;
use scene::{Point, Rect, Scene, Style, TEXT, Token};

/// The height of the row, and the smallest height of a picture that has room for it.
const HEIGHT: f32 = 42.0;
const PICTURE_HEIGHT_MIN: f32 = 280.0;

/// The effect of one step on a message in transit.
#[derive(Clone, Copy, PartialEq)]
enum Progress {
    Waits,
    Arrives,
    ArrivesLate,
}

/// Returns the message that was the oldest before delivery `step`, and that delivery's effect on it.
fn oldest(run: &Run, step: u32) -> Option<(PendingMessage, Progress)> {
    let in_transit = |step: u32| run.executions[step as usize].messages();
    let before = step.saturating_sub(1);
    let message = in_transit(before).into_iter().next()?;
    let progress = if in_transit(step).iter().any(|it| it.id == message.id) {
        Progress::Waits
    } else if run.message(before).is_some_and(|it| it.id == message.id) {
        Progress::Arrives
    } else {
        Progress::ArrivesLate
    };
    Some((message, progress))
}

/// Returns the height of the row in a picture. It is 0 unless the adversary plays against a
/// protocol that FLP covers. Under an author's order, an overtaken message does not arrive.
pub fn height(picture: &Picture<'_>, area: Rect) -> f32 {
    let Picture { params, run, .. } = picture;
    let is_shown = params.player == Player::Adversary
        && params.protocol == Protocol::BenOr
        && !params.has_coin_or_oracle()
        && picture.status(0).valency == Valency::Bivalent
        && run.turns.first().is_none_or(|turn| turn.by != Chooser::Order);
    if is_shown && area.h >= PICTURE_HEIGHT_MIN { HEIGHT } else { 0.0 }
}

/// Draws a card in `row` for each column, which is a step with its position. A line joins the cards
/// of one message.
pub fn draw(run: &Run, scene: &mut Scene, row: Rect, (columns, pitch): (&[(u32, Point)], f32)) {
    let half_width = (pitch / 2.0 - 5.0).min(38.0);
    for (index, &(step, at)) in columns.iter().enumerate() {
        let Some((message, progress)) = oldest(run, step) else { continue };
        let center = Point::new(at.x, row.center().y);
        let card = Rect::around(center, half_width, row.h / 2.0 - 3.0);
        let (token, word) = match progress {
            Progress::Waits => (Token::Yellow, tr!("message" => "waits")),
            Progress::Arrives => (Token::Gray, tr!("message" => "arrives")),
            Progress::ArrivesLate => (Token::Gray, tr!("message" => "arrives late")),
        };
        let next = columns.get(index + 1).filter(|(next, _)| *next == step + 1);
        if let Some((_, next)) = next.filter(|_| progress == Progress::Waits) {
            let ends = [card.right(), next.x - half_width].map(|x| Point::new(x, center.y));
            scene.line(ends[0], ends[1], Style::stroke(Token::Gray, 1.5));
        }
        if center.x < row.x {
            continue;
        }
        scene.rect(card, 6.0, Style::fill(token).alpha(60));
        let (name, state) = card.split_top(card.h / 2.0);
        scene.fit_text(name, &[&message_name(message.to, message.from)], TEXT.middle());
        let style = if progress == Progress::Waits { TEXT } else { TEXT.bold() };
        scene.fit_text(state, &[word], style.middle());
    }
}
