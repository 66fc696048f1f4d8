//! The fingerprint of a run: a hash of its messages and client results.
//!
//! Shared links and the link corpus store fingerprints, so the encoding in this file must never
//! change. It covers no wording, message payload, timer or protocol state. A refactoring that keeps
//! a run's behaviour therefore keeps its fingerprint.

use i18n::tr;
use machine::{Machine, NodeId, Time, hash_words};
use params::{ShortHash, Warning};
use sim::SimEvent;
use std::fmt;

/// The link key that carries a fingerprint, and the key of the warning about it.
pub(crate) const KEY: &str = "fp";

/// The sum of the hashes of a run's observable events. The order of adding them does not matter.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Fingerprint(u64);

/// An event that a fingerprint covers.
#[derive(Clone, Copy)]
#[expect(missing_docs, reason = "each variant's comment covers its fields")]
pub enum ObservedEvent {
    /// A message leaves its sender.
    Sent { from: NodeId, to: NodeId },
    /// A message reaches its receiver.
    Delivered { from: NodeId, to: NodeId, sent: Time },
    /// A message is lost, for any reason.
    Lost { from: NodeId, to: NodeId, sent: Time },
    /// A client invokes a read.
    ReadInvoked { client: NodeId, key: u8 },
    /// A client invokes a write.
    WriteInvoked { client: NodeId, key: u8, value: u64 },
    /// A client's write succeeds.
    Written { client: NodeId },
    /// A client's read returns a value.
    Read { client: NodeId, value: u64 },
    /// A client's operation is refused.
    Refused { client: NodeId },
    /// A client's operation ends with an unknown result.
    Unknown { client: NodeId },
    /// A consensus process decides.
    Decided { node: NodeId, value: u8 },
    /// A transport hands a frame to the application.
    FrameDelivered { frame: u32 },
    /// A failure detector starts or stops suspecting a process.
    Suspicion { by: NodeId, of: NodeId, suspected: bool },
}

impl ObservedEvent {
    /// Encodes the event as its kind, two small operands and one large operand.
    fn encoded(self) -> (u32, [u8; 2], u64) {
        match self {
            Self::Sent { from, to } => (1, [from.0, to.0], 0),
            Self::Delivered { from, to, sent } => (2, [from.0, to.0], sent.as_us()),
            Self::Lost { from, to, sent } => (3, [from.0, to.0], sent.as_us()),
            Self::ReadInvoked { client, key } => (4, [client.0, key], 0),
            Self::WriteInvoked { client, key, value } => (5, [client.0, key], value),
            Self::Written { client } => (6, [client.0, 0], 0),
            Self::Read { client, value } => (7, [client.0, 0], value),
            Self::Refused { client } => (8, [client.0, 0], 0),
            Self::Unknown { client } => (9, [client.0, 0], 0),
            Self::Decided { node, value } => (10, [node.0, value], 0),
            Self::FrameDelivered { frame } => (11, [0, 0], frame.into()),
            Self::Suspicion { by, of, suspected } => (12, [by.0, of.0], suspected.into()),
        }
    }
}

impl Fingerprint {
    /// Returns the fingerprint as a number.
    #[must_use]
    pub fn bits(self) -> u64 {
        self.0
    }

    /// Returns a warning if a link carried another fingerprint than this one.
    pub(crate) fn compare(self, expected: ShortHash) -> Option<Warning> {
        (ShortHash::of(self.0) != expected).then(|| {
            Warning::mismatch(
                KEY,
                tr!(
                    "This link replays differently. It was made with another version of Bivalent, \
                 so the messages and results here differ from those that the sender saw."
                ),
            )
        })
    }

    /// Adds an event that happened at time `at`.
    pub fn add(&mut self, at: Time, event: ObservedEvent) {
        let (kind, [first, second], large) = event.encoded();
        let halves = |number: u64| [number as u32, (number >> 32) as u32];
        let [at_low, at_high] = halves(at.as_us());
        let [large_low, large_high] = halves(large);
        let words = [kind, first.into(), second.into(), at_low, at_high, large_low, large_high];
        self.0 = self.0.wrapping_add(hash_words(&words));
    }

    /// Adds a simulator event if it is about a message.
    pub fn add_message<M: Machine>(&mut self, at: Time, event: &SimEvent<'_, M>) {
        let observed = match event {
            SimEvent::Sent(flight) => ObservedEvent::Sent { from: flight.from, to: flight.to },
            SimEvent::Arrived(flight) => {
                ObservedEvent::Delivered { from: flight.from, to: flight.to, sent: flight.sent }
            }
            SimEvent::Lost(flight, _) => {
                ObservedEvent::Lost { from: flight.from, to: flight.to, sent: flight.sent }
            }
            _ => return,
        };
        self.add(at, observed);
    }

    /// Returns the fingerprint with more events added.
    #[must_use]
    pub fn with(mut self, events: impl IntoIterator<Item = (Time, ObservedEvent)>) -> Self {
        for (at, event) in events {
            self.add(at, event);
        }
        self
    }

    /// Returns the fingerprint of two independent runs that a diagram shows together.
    #[must_use]
    pub fn combine(self, other: Self) -> Self {
        // Without the rotation, the sum would not show which run an event belongs to.
        Self(self.0.wrapping_add(other.0.rotate_left(1)))
    }
}

impl fmt::Display for Fingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn times_endpoints_losses_and_results_all_change_the_fingerprint() {
        let (a, b, sent) = (NodeId(0), NodeId(1), Time::ms(1));
        let events = [
            (Time::ms(5), ObservedEvent::Delivered { from: a, to: b, sent }),
            (Time::ms(6), ObservedEvent::Delivered { from: a, to: b, sent }),
            (Time::ms(5), ObservedEvent::Delivered { from: a, to: b, sent: Time::ms(2) }),
            (Time::ms(5), ObservedEvent::Delivered { from: b, to: a, sent }),
            (Time::ms(5), ObservedEvent::Lost { from: a, to: b, sent }),
            (Time::ms(5), ObservedEvent::Read { client: a, value: 1 }),
            (Time::ms(5), ObservedEvent::Read { client: a, value: 2 }),
            (Time::ms(5), ObservedEvent::Refused { client: a }),
            (Time::ms(5), ObservedEvent::Unknown { client: a }),
        ];
        let each = events.map(|event| Fingerprint::default().with([event]).bits());
        assert_eq!(BTreeSet::from(each).len(), events.len());
        let reversed = Fingerprint::default().with(events.into_iter().rev());
        assert_eq!(Fingerprint::default().with(events), reversed);
    }
}
