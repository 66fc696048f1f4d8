//! The form in which the model checker stores a configuration. It leaves out the origins of the
//! messages and their order, so that two configurations with the same future have the same words.

use super::{Event, Pending, Request, World};
use crate::challenge::Challenge;
use crate::step::Origin;

/// The byte that encodes `None`.
const NONE: u8 = u8::MAX;

/// The number of words before the requests.
const HEADER_WORDS: usize = 6;

fn pack(bytes: [Option<u8>; 4]) -> u32 {
    u32::from_le_bytes(bytes.map(|byte| byte.unwrap_or(NONE)))
}

fn unpack(word: u32) -> [Option<u8>; 4] {
    word.to_le_bytes().map(|byte| (byte != NONE).then_some(byte))
}

impl World {
    /// Returns the messages and timers in an order that does not depend on their age.
    pub fn sorted_pending(&self) -> Vec<Pending> {
        let mut sorted = self.pending.clone();
        sorted.sort_unstable();
        sorted
    }

    /// Encodes the configuration: the header, two words for each request, and three words for each
    /// message or timer.
    pub fn encode(&self) -> Vec<u32> {
        let ([a, b, c], [d, e, f]) = (self.proposals, self.decisions);
        let mut words =
            Vec::with_capacity(HEADER_WORDS + 2 * self.requests.len() + 3 * self.pending.len() + 1);
        words.extend(self.states);
        words.extend([pack([a, b, c, self.crashed]), pack([d, e, f, self.isolated])]);
        words.push(pack([Some(self.requests.len() as u8), self.settled, None, None]));
        for request in &self.requests {
            let flags = u8::from(request.is_write) | u8::from(request.is_answered) << 1;
            words.push(u32::from_le_bytes([request.node, request.id, request.value, flags]));
            words.push(request.predecessors);
        }
        for Pending { event, remaining, .. } in self.sorted_pending() {
            words.extend([
                pack([Some(event.to), event.from, None, None]),
                event.content,
                remaining,
            ]);
        }
        words
    }

    /// Rebuilds a configuration. Its messages and timers get new origins.
    pub fn decode(challenge: Challenge, words: &[u32]) -> Self {
        let ([a, b, c, crashed], [d, e, f, isolated]) = (unpack(words[3]), unpack(words[4]));
        let [count, settled, ..] = unpack(words[5]);
        let (requests, pending) =
            words[HEADER_WORDS..].split_at(2 * usize::from(count.unwrap_or(0)));
        let requests = requests.chunks(2).map(|words| {
            let [node, id, value, flags] = words[0].to_le_bytes();
            let (is_write, is_answered) = (flags & 1 != 0, flags & 2 != 0);
            Request { node, id, is_write, value, is_answered, predecessors: words[1] }
        });
        let pending = pending.chunks(3).zip(0..=u8::MAX).map(|(words, index)| {
            let [to, from, ..] = unpack(words[0]);
            let event = Event { to: to.unwrap_or(0), from, content: words[1] };
            Pending { event, remaining: words[2], origin: Origin { step: 0, index } }
        });
        Self {
            states: [words[0], words[1], words[2]],
            pending: pending.collect(),
            requests: requests.collect(),
            proposals: [a, b, c],
            decisions: [d, e, f],
            crashed,
            isolated,
            settled,
            ..Self::blank(challenge)
        }
    }
}
