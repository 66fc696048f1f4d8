//! Chooses the messages that a sketch shows at one time.

use figure::sketch::{Ending, Message, Sketch, Status};
use machine::Time;

/// The largest number of messages in a picture, besides the held ones. The newest are drawn.
const VISIBLE_MAX: usize = 64;
/// The number of places for held messages on one link.
const QUEUE_MAX: usize = 6;

/// A message in the picture.
#[derive(Clone, Copy)]
pub struct Shown<'a> {
    pub message: &'a Message,
    /// The place in its link's queue, from the front, if the message is ever held. It keeps this
    /// place, so that it does not jump when another message leaves.
    pub slot: Option<usize>,
}

/// Returns the messages that were sent before a time, with their places in the queues.
fn sent(sketch: &Sketch, now: Time) -> Vec<Shown<'_>> {
    let count = sketch.actors.len();
    let mut free_from = vec![[Time::ZERO; QUEUE_MAX]; count * count];
    let messages = sketch.messages.iter().take_while(|it| it.sent < now);
    let shown = messages.map(|message| {
        let queue = &mut free_from[message.from * count + message.to];
        let slot = message.held.and_then(|(stop, resume)| {
            let slot = queue.iter().position(|free| *free <= stop)?;
            queue[slot] = resume;
            Some(slot)
        });
        Shown { message, slot }
    });
    shown.collect()
}

/// Returns the messages that the picture shows at a time, oldest first.
///
/// A lost message stays until its fault is over, or until another message takes its link. In a
/// large ring, each sender keeps only one. An ignored message without a label stays until its
/// receiver gets another message.
pub fn visible(sketch: &Sketch, now: Time) -> Vec<Shown<'_>> {
    let (count, cuts, sent) = (sketch.actors.len(), sketch.cuts_at(now), sent(sketch, now));
    let mut last_arrival = vec![Time::ZERO; count];
    for it in sent.iter().map(|it| it.message).filter(|it| it.ended <= now) {
        last_arrival[it.to] = last_arrival[it.to].max(it.ended);
    }
    let is_large = sketch.node_count() > 4;
    let mut has_loss = vec![false; count];
    let mut has_newer = vec![false; count * count];
    let is_visible = |&Shown { message: it, .. }: &Shown| {
        let is_last = !std::mem::replace(&mut has_newer[it.from * count + it.to], true);
        let is_down =
            || sketch.actors[it.to].look(now).is_some_and(|it| it.status == Status::Crashed);
        let is_recent = || now - it.ended <= (it.ended - it.sent) * 2;
        now < it.ended
            || match it.ending {
                Ending::Delivered => false,
                Ending::Ignored => !it.label.is_empty() || it.ended == last_arrival[it.to],
                Ending::Lost(_) => is_last && (cuts.contains(&(it.from, it.to)) || is_recent()),
                Ending::Undeliverable => is_last && is_down(),
            }
    };
    let has_room = |&Shown { message: it, .. }: &Shown| {
        let is_lost = it.ended <= now && it.ending != Ending::Ignored;
        !(is_large && is_lost && std::mem::replace(&mut has_loss[it.from], true))
    };
    let mut budget = 0..VISIBLE_MAX;
    let newest = sent.into_iter().rev().filter(is_visible).filter(has_room);
    let mut shown: Vec<_> =
        newest.filter(|it| it.slot.is_some() || budget.next().is_some()).collect();
    shown.reverse();
    shown
}
