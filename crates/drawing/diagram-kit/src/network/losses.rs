//! The place, the mark and the name of a lost message, which all follow from the reason for its loss.

use super::Route;
use crate::cast::{self, Message, Value};
use crate::lanes::LOST;
use figure::RunTarget;
use i18n::tr;
use scene::{Hit, Scene};
use sim::LossReason;

/// The share of its link after which a message is lost, unless a boundary stops it.
pub(super) const LOSS_SHARE: f32 = 0.55;
/// The same for a message that reaches a crashed receiver.
const RECEIVER_SHARE: f32 = 0.9;

/// Returns the share of an open link that a message travels. `loss` is `None` if it arrives.
#[must_use]
pub fn travelled_share(loss: Option<LossReason>) -> f32 {
    use LossReason::{Cut, Down, Dropped, Full, Queue, Random};
    match loss {
        None => 1.0,
        Some(Down) => RECEIVER_SHARE,
        Some(Random | Cut | Dropped | Full | Queue) => LOSS_SHARE,
    }
}

/// Returns the name of the cross at which a message ends. Only a random loss is called lost.
#[must_use]
pub fn loss_label(reason: LossReason) -> &'static str {
    match reason {
        LossReason::Random => tr!("message lost"),
        LossReason::Cut => tr!("message blocked: its link was cut"),
        LossReason::Down => tr!("message not received: its receiver was down"),
        LossReason::Dropped => tr!("message dropped"),
        LossReason::Full => tr!("message dropped: too many messages were waiting"),
        LossReason::Queue => tr!("message dropped: the link's queue was full"),
    }
}

/// Draws the cross of the message `id` at the end of `path`, after its token if it has one. Returns
/// its hit region.
pub fn draw_loss(
    scene: &mut Scene,
    path: Route,
    (id, reason): (u32, LossReason),
    token: Option<Value>,
) -> Hit {
    let target = RunTarget::Message(id);
    let rect = match token {
        Some(value) => path.draw_lost(scene, &Message { target: target.into(), value }),
        None => cast::cross(scene, path.point(1.0)),
    };
    Hit::pointer_only(target, loss_label(reason), rect).symbol(LOST)
}
