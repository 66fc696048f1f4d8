//! A proof that a leaf belongs to a Merkle tree, with the tree shape and the audit path of RFC 6962.
//!
//! The prover sends a leaf and the hash of one sibling on each level. The verifier hashes its way up,
//! and compares the result with the root. The hash function here is not cryptographic.

use machine::{Effects, Event, Machine, NodeId, Time, stable_hash};
use std::ops::Range;

/// The process that stores the leaves.
pub const PROVER: NodeId = NodeId(0);
/// The process that asks for a leaf.
pub const VERIFIER: NodeId = NodeId(1);

// The different prefixes keep an inner node from passing as a leaf.
fn leaf_hash(leaf: u32) -> u64 {
    stable_hash(&(0_u8, leaf))
}

fn inner_hash(left: u64, right: u64) -> u64 {
    stable_hash(&(1_u8, left, right))
}

/// Returns the size of the left subtree: the largest power of two below `count`.
fn left_size(count: usize) -> usize {
    count.next_power_of_two() / 2
}

/// Returns the root hash of a list of leaves.
#[must_use]
pub fn root(leaves: &[u32]) -> u64 {
    match leaves.split_at(left_size(leaves.len())) {
        (_, []) => stable_hash(&()),
        ([], [leaf]) => leaf_hash(*leaf),
        (left, right) => inner_hash(root(left), root(right)),
    }
}

/// The prover's reply.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proof {
    /// The contents of the leaf.
    pub leaf: u32,
    /// The hashes of the siblings, from the leaf upwards.
    pub path: Vec<u64>,
    /// The root that the prover claims.
    pub root: u64,
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Asks for the leaf with this index.
    Request(usize),
    /// The leaf with its proof.
    Reply(Proof),
}

/// An event at the verifier.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// The proof has arrived.
    Received(Proof),
    /// The verifier has added the hash of these leaves.
    Combined(Range<usize>),
    /// The verifier has computed the first root, and accepts the leaf if it equals the second.
    Compared(u64, u64),
}

/// The verifier's progress, which is durable. The prover's state never changes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// The proof, once it has arrived.
    pub proof: Option<Proof>,
    /// The number of the proof's hashes that are used.
    pub level: usize,
    /// The hash of the subtree on that level.
    pub hash: u64,
    /// The decision, once it is made.
    pub is_accepted: Option<bool>,
}

/// A prover and a verifier.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MerkleProof {
    /// The prover's leaves, at least two. The verifier knows only their number.
    pub leaves: Vec<u32>,
    /// The index of the leaf that the verifier wants.
    pub index: usize,
    /// The root that the verifier has from a trusted source. Without it, it believes the prover.
    pub trusted_root: Option<u64>,
    /// The time that the verifier takes for each level.
    pub pace: Time,
    /// The time after which the verifier repeats its request.
    pub retry: Time,
}

impl MerkleProof {
    /// Returns the leaves under each sibling on the way from a leaf to the root.
    #[must_use]
    pub fn siblings(&self, index: usize) -> Vec<Range<usize>> {
        let (mut siblings, mut own) = (Vec::new(), 0..self.leaves.len());
        while own.len() > 1 {
            let middle = own.start + left_size(own.len());
            let (left, right) = (own.start..middle, middle..own.end);
            let sibling;
            (own, sibling) = if index < middle { (left, right) } else { (right, left) };
            siblings.insert(0, sibling);
        }
        siblings
    }

    fn advance(&self, state: &mut State, out: &mut Effects<Self>) {
        let Some(proof) = &state.proof else {
            out.send(PROVER, Message::Request(self.index));
            return out.set_timer((), self.retry..=self.retry);
        };
        let sibling = self.siblings(self.index).into_iter().zip(&proof.path).nth(state.level);
        if let Some((leaves, &hash)) = sibling {
            let is_left = leaves.start < self.index;
            state.hash =
                if is_left { inner_hash(hash, state.hash) } else { inner_hash(state.hash, hash) };
            state.level += 1;
            out.note(Note::Combined(leaves));
            out.set_timer((), self.pace..=self.pace);
        } else {
            let expected = self.trusted_root.unwrap_or(proof.root);
            state.is_accepted = Some(state.hash == expected);
            out.note(Note::Compared(state.hash, expected));
        }
    }
}

impl Machine for MerkleProof {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        let state = disk.unwrap_or_default();
        if me == VERIFIER && state.is_accepted.is_none() {
            out.set_timer((), self.pace..=self.pace);
        }
        state
    }

    fn step(&self, _: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg: Message::Request(index) } => {
                let path =
                    self.siblings(index).into_iter().map(|it| root(&self.leaves[it])).collect();
                let proof = Proof { leaf: self.leaves[index], path, root: root(&self.leaves) };
                out.send(from, Message::Reply(proof));
            }
            Event::Message { msg: Message::Reply(proof), .. } if state.proof.is_none() => {
                (state.hash, state.proof) = (leaf_hash(proof.leaf), Some(proof.clone()));
                out.note(Note::Received(proof));
                out.set_timer((), self.pace..=self.pace);
            }
            Event::Timeout(()) => self.advance(state, out),
            _ => {}
        }
    }

    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}
