//! The wait of a held message.
//!
//! A held message stays in flight. It travels most of its way, and waits there. After its release,
//! it travels the rest.

use super::InFlightMessage;
use machine::Time;

/// The arrival time of a held message. A link cannot name so late a time.
const NEVER: Time = Time::s(1_000_000);

/// The part of its way that a held message has left. At one half, a picture would show a message
/// from A to C at B.
const REMAINING_PERCENT: u64 = 30;

/// The place at which a held message waits.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Wait {
    /// The delay of the message without any hold.
    delay: Time,
    /// The part of that delay that remains after the release.
    remaining: Time,
}

impl<Msg> InFlightMessage<Msg> {
    /// Returns true if the message waits for the release of its link.
    pub fn is_held(&self) -> bool {
        self.wait.is_some() && self.due == NEVER
    }

    /// Returns the time at which the message would arrive at its average speed until `now`. A
    /// picture that moves it evenly from `sent` to this time shows a held message where it waits.
    pub fn apparent_due(&self, now: Time) -> Time {
        let Some(&Wait { delay, remaining }) = self.wait.as_deref() else { return self.due };
        let elapsed = now.saturating_sub(self.sent);
        let covered = delay - remaining.min(self.due.saturating_sub(now));
        self.sent + (elapsed * delay.as_us() / covered.as_us().max(1)).max(delay)
    }

    /// Holds the message, unless the network loses it anyway. Returns true if it is now held.
    pub(crate) fn hold(&mut self, now: Time) -> bool {
        if self.loss.is_none() {
            let delay = self.due - self.sent;
            let wait = self.wait.get_or_insert_with(|| {
                Box::new(Wait { delay, remaining: delay * REMAINING_PERCENT / 100 })
            });
            wait.remaining = wait.remaining.min(self.due - now);
            self.due = NEVER;
        }
        self.is_held()
    }

    /// Lets the message arrive, but not before `earliest`. Returns false if it was not held.
    pub(crate) fn release(&mut self, now: Time, earliest: Time) -> bool {
        let Some(wait) = self.wait.as_ref().filter(|_| self.is_held()) else { return false };
        // A short hold does not make a message faster.
        self.due = earliest.max(now + wait.remaining).max(self.sent + wait.delay);
        true
    }
}
