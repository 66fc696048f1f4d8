//! The form in which the model checker stores a configuration. It leaves out the origins of the
//! messages and their order, so that two configurations with the same future have the same words.

use super::{Event, Pending, Request, World};
use crate::challenge::Challenge;
use crate::step::Origin;

/// The byte that encodes `None`.
const NONE: u8 = u8::MAX;

/// The number of words before the requests: the three nodes' states, the proposals with the crashed
/// node, the decisions with the isolated node, and the two counts of requests.
const HEADER_WORDS: usize = 6;
const REQUEST_WORDS: usize = 2;
const PENDING_WORDS: usize = 3;

// The positions of a request's flags.
const WRITE_BIT: u8 = 0;
const ANSWERED_BIT: u8 = 1;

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
        let length =
            HEADER_WORDS + REQUEST_WORDS * self.requests.len() + PENDING_WORDS * self.pending.len();
        // The model checker appends one more word.
        let mut words = Vec::with_capacity(length + 1);
        words.extend(self.states);
        words.extend([pack([a, b, c, self.crashed]), pack([d, e, f, self.isolated])]);
        words.push(pack([Some(self.requests.len() as u8), self.settled, None, None]));
        for request in &self.requests {
            let flags = u8::from(request.is_write) << WRITE_BIT
                | u8::from(request.is_answered) << ANSWERED_BIT;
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
        let header: [u32; HEADER_WORDS] = std::array::from_fn(|index| words[index]);
        let [states @ .., proposals_word, decisions_word, counts_word] = header;
        let [proposals @ .., crashed] = unpack(proposals_word);
        let [decisions @ .., isolated] = unpack(decisions_word);
        let [request_count, settled, ..] = unpack(counts_word);
        let (requests, pending) =
            words[HEADER_WORDS..].split_at(REQUEST_WORDS * usize::from(request_count.unwrap_or(0)));
        let requests = requests.chunks(REQUEST_WORDS).map(|words| {
            let [node, id, value, flags] = words[0].to_le_bytes();
            let [is_write, is_answered] =
                [WRITE_BIT, ANSWERED_BIT].map(|bit| flags & (1 << bit) != 0);
            Request { node, id, is_write, value, is_answered, predecessors: words[1] }
        });
        let pending = pending.chunks(PENDING_WORDS).zip(0..=u8::MAX).map(|(words, index)| {
            let [to, from, ..] = unpack(words[0]);
            let event = Event { to: to.unwrap_or(0), from, content: words[1] };
            Pending { event, remaining: words[2], origin: Origin { step: 0, index } }
        });
        Self {
            states,
            pending: pending.collect(),
            requests: requests.collect(),
            proposals,
            decisions,
            crashed,
            isolated,
            settled,
            ..Self::blank(challenge)
        }
    }
}
