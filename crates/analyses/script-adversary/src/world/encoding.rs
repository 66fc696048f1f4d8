//! The form in which the model checker stores a configuration. It leaves out the origins of the
//! messages and their order, so that two configurations with the same future have the same words.

use super::{Event, Pending, Request, World};
use crate::nodes::NodeSet;
use crate::step::Origin;
use challenge_format::{Goal, SystemModel};
use machine::hash_words;

/// The byte that encodes `None`.
const NONE: u8 = u8::MAX;

const NODE_WORDS: usize = 2;
const REQUEST_WORDS: usize = 3;
const PENDING_WORDS: usize = 3;

// The positions of a request's flags.
const WRITE_BIT: u8 = 0;
const ANSWERED_BIT: u8 = 1;
const ABANDONED_BIT: u8 = 2;

fn pack(bytes: [Option<u8>; 4]) -> u32 {
    u32::from_le_bytes(bytes.map(|byte| byte.unwrap_or(NONE)))
}

fn unpack(word: u32) -> [Option<u8>; 4] {
    word.to_le_bytes().map(|byte| (byte != NONE).then_some(byte))
}

impl Pending {
    /// Encodes the event and its deadline.
    pub fn encode(&self) -> [u32; PENDING_WORDS] {
        let Event { to, from, content } = self.event;
        [pack([Some(to), from, None, None]), content, self.remaining]
    }
}

impl World {
    /// Returns the messages and timers in an order that does not depend on their age.
    pub fn sorted_pending(&self) -> Vec<Pending> {
        let mut sorted = self.pending.clone();
        sorted.sort_unstable();
        sorted
    }

    /// Returns a hash of everything that deliveries and the passing of time can change.
    pub fn fingerprint(&self) -> u64 {
        let answers = self.requests.iter().filter(|request| request.is_answered).count();
        let progress = answers + self.decisions.iter().flatten().count();
        let nodes = hash_words(&self.states).wrapping_add(progress as u64);
        // A sum does not depend on the order of the events.
        self.pending.iter().map(|it| hash_words(&it.encode())).fold(nodes, u64::wrapping_add)
    }

    /// Encodes the clients' history.
    pub(super) fn encode_requests(&self) -> Vec<u32> {
        let mut words = Vec::with_capacity(REQUEST_WORDS * self.requests.len());
        self.push_requests(&mut words);
        words
    }

    fn push_requests(&self, words: &mut Vec<u32>) {
        // Only linearizability depends on the order of the answers.
        let is_ordered = self.model.goals.contains(Goal::Linearizable);
        for request in &self.requests {
            let flags = u8::from(request.is_write) << WRITE_BIT
                | u8::from(request.is_answered) << ANSWERED_BIT
                | u8::from(request.is_abandoned) << ABANDONED_BIT;
            words.extend([
                u32::from_le_bytes([request.node, request.id, request.value, flags]),
                if is_ordered { request.predecessors } else { 0 },
                request.seen,
            ]);
        }
    }

    /// Appends everything but the pending events: two words for the faults and the counts, two
    /// for each node, and three for each request.
    pub fn encode_nodes(&self, words: &mut Vec<u32>) {
        let request_count = Some(self.requests.len() as u8);
        words.push(u32::from_le_bytes([self.crashed.0, self.isolated.0, self.is_calm.into(), 0]));
        words.push(pack([request_count, self.settled, None, None]));
        for node in self.nodes().map(usize::from) {
            let choices = pack([self.proposals[node], self.decisions[node], None, None]);
            words.extend([self.states[node], choices]);
        }
        self.push_requests(words);
    }

    /// Returns the encoded messages and timers, in an order that does not depend on their age.
    pub fn encode_pending(&self) -> Vec<[u32; PENDING_WORDS]> {
        let mut events: Vec<_> = self.pending.iter().map(Pending::encode).collect();
        events.sort_unstable();
        events
    }

    /// Rebuilds a configuration from the words of [`World::encode_nodes`], followed by those of
    /// [`World::encode_pending`]. Its messages and timers get new origins.
    pub fn decode(model: SystemModel, words: &[u32]) -> Self {
        let mut world = Self::blank(model);
        let [crashed, isolated, is_calm, _] = words[0].to_le_bytes();
        let [request_count, settled, ..] = unpack(words[1]);
        let (nodes, rest) = words[2..].split_at(NODE_WORDS * usize::from(model.nodes));
        let (requests, pending) =
            rest.split_at(REQUEST_WORDS * usize::from(request_count.unwrap_or(0)));
        for (node, words) in nodes.chunks(NODE_WORDS).enumerate() {
            world.states[node] = words[0];
            [world.proposals[node], world.decisions[node], _, _] = unpack(words[1]);
        }
        let requests = requests.chunks(REQUEST_WORDS).map(|words| {
            let [node, id, value, flags] = words[0].to_le_bytes();
            let [is_write, is_answered, is_abandoned] =
                [WRITE_BIT, ANSWERED_BIT, ABANDONED_BIT].map(|bit| flags & (1 << bit) != 0);
            let (predecessors, seen) = (words[1], words[2]);
            Request { node, id, is_write, value, seen, is_answered, is_abandoned, predecessors }
        });
        let pending = pending.chunks(PENDING_WORDS).zip(0..=u8::MAX).map(|(words, index)| {
            let [to, from, ..] = unpack(words[0]);
            let event = Event { to: to.unwrap_or(0), from, content: words[1] };
            Pending { event, remaining: words[2], origin: Origin { step: 0, index } }
        });
        Self {
            pending: pending.collect(),
            requests: requests.collect(),
            crashed: NodeSet(crashed),
            isolated: NodeSet(isolated),
            is_calm: is_calm != 0,
            settled,
            ..world
        }
    }
}
