//! Agreement and broadcast with Byzantine faults.
//!
//! A Byzantine node may send arbitrary messages, but the cryptography is assumed to prevent it from
//! forging signatures. The protocols differ in their assumptions:
//!
//! - Synchronous rounds: [`oral_messages`], [`dolev_strong`] and [`phase_king`]. [`traitors`] has
//!   fixed attacks on the first two.
//! - Partial synchrony, with a leader: [`pbft`] and [`hotstuff`].
//! - Asynchrony, with random coins: [`local_coin`], [`common_coin`], [`cachin`] and [`rabin`].
//! - Asynchrony, for problems weaker than consensus: [`reliable_broadcast`] and [`approximate`].
//! - Proof of work: [`longest_chain`].
//!
//! This module defines their shared parts: fault thresholds, quorum sizes and vote counting.
//! [`ByzantineSystem`] adds Byzantine nodes to a [`ByzantineProtocol`]. Those nodes run the normal
//! protocol, but their outgoing messages are altered by a [`ByzantineStrategy`].

pub mod approximate;
pub mod cachin;
pub mod common_coin;
pub mod dolev_strong;
pub mod hotstuff;
pub mod local_coin;
pub mod longest_chain;
pub mod oral_messages;
pub mod pbft;
pub mod phase_king;
pub mod rabin;
pub mod reliable_broadcast;
pub mod traitors;

use crate::consensus::{Bit, Consensus, Note};
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet};

/// The maximum number of times that a view timeout doubles.
const DOUBLINGS_MAX: u32 = 16;

/// Returns the largest number of Byzantine nodes that `n` processes can tolerate without a known
/// bound on message delay: fewer than a third (Pease, Shostak and Lamport 1980; with signatures,
/// Dwork, Lynch and Stockmeyer 1988, theorem 4.4).
#[must_use]
pub const fn max_faulty(n: usize) -> usize {
    n.saturating_sub(1) / 3
}

/// Returns the quorum size for `n` processes, which is 2f + 1 for n = 3f + 1. Any two quorums share
/// more than f processes, and therefore an honest one (Malkhi and Reiter 1998, dissemination
/// quorums).
#[must_use]
pub const fn quorum(n: usize) -> usize {
    (n + max_faulty(n)) / 2 + 1
}

/// The claim that a message makes about a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageClaim {
    /// A proposal. A Byzantine node may propose a different value to each receiver.
    Proposal(Bit),
    /// A vote. A Byzantine node may vote for both values.
    Vote(Bit),
    /// A certificate of votes that others have signed. A Byzantine node may withhold it.
    Proof(Bit),
    /// No claim about a value.
    None,
}

/// A protocol whose messages can be altered to simulate Byzantine nodes.
pub trait ByzantineProtocol: Consensus {
    /// Returns the claim that a message makes.
    fn claim(msg: &Self::Msg) -> MessageClaim;

    /// Returns the same proposal or vote for the given value.
    fn with_value(msg: &Self::Msg, value: Bit) -> Self::Msg;

    /// Returns the message as sent by a process that denies having seen any certificate.
    fn without_evidence(msg: &Self::Msg) -> Self::Msg {
        msg.clone()
    }

    /// Makes a process equivocate in the votes that it casts locally, without a message.
    fn corrupt(_state: &mut Self::State) {}

    /// Returns the number of signatures in a message. Votes that are combined into a threshold
    /// signature count as one.
    fn signatures(&self, msg: &Self::Msg) -> u32;
}

/// The behaviour of the Byzantine nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ByzantineStrategy {
    /// They send no messages.
    Silence,
    /// They equivocate: they propose 1 to the first half of the processes and 0 to the rest, and
    /// they vote for both values.
    Equivocation,
    /// They deny having seen any votes.
    Denial,
    /// They propose correctly, but cast each vote twice and add a vote for the other value.
    DoubleVotes,
    /// They send the correct messages too late. A receiver cannot distinguish this from a slow
    /// link, so the driver adds the delay.
    Lateness,
}

/// A protocol in which some processes are Byzantine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ByzantineSystem<M> {
    /// The protocol that honest processes follow.
    pub machine: M,
    /// The Byzantine nodes.
    pub byzantine: NodeSet,
    /// The behaviour of the Byzantine nodes.
    pub strategy: ByzantineStrategy,
}

impl<M: ByzantineProtocol> ByzantineSystem<M> {
    /// Forwards the wrapped protocol's effects. A Byzantine node's messages are altered first.
    fn forward_effects(&self, me: NodeId, inner: &mut Effects<M>, out: &mut Effects<Self>) {
        let is_byzantine = self.byzantine.contains(me);
        for effect in inner.drain() {
            match effect {
                Effect::Send { to, msg } if is_byzantine => self.send_byzantine(to, &msg, out),
                Effect::Send { to, msg } => out.send(to, msg),
                Effect::SetTimer(timer, after) => out.set_timer(timer, after),
                Effect::CancelTimer(timer) => out.cancel_timer(timer),
                Effect::Choose { of } => out.choose(of),
                // The decision of a Byzantine node does not count.
                Effect::Note(Note::Decided(_)) if is_byzantine => {}
                Effect::Note(note) => out.note(note),
            }
        }
    }

    /// Sends the messages, if any, that the strategy substitutes for the honest message `msg`.
    fn send_byzantine(&self, to: NodeId, msg: &M::Msg, out: &mut Effects<Self>) {
        // An equivocating node presents 1 to the first half of the processes and 0 to the rest.
        let is_in_first_half = 2 * to.index() < self.machine.inputs().len();
        let presented = Bit::from(is_in_first_half);
        match (self.strategy, M::claim(msg)) {
            (ByzantineStrategy::Silence, _) => {}
            (ByzantineStrategy::Denial, _) => out.send(to, M::without_evidence(msg)),
            (ByzantineStrategy::Equivocation, MessageClaim::Proposal(_)) => {
                out.send(to, M::with_value(msg, presented));
            }
            (ByzantineStrategy::Equivocation, MessageClaim::Vote(_)) => {
                for value in [presented, 1 - presented] {
                    out.send(to, M::with_value(msg, value));
                }
            }
            // A certificate cannot be forged, so one for the other value is withheld.
            (ByzantineStrategy::Equivocation, MessageClaim::Proof(value)) if value != presented => {
            }
            (ByzantineStrategy::DoubleVotes, MessageClaim::Vote(value)) => {
                for value in [value, value, Bit::from(value == 0)] {
                    out.send(to, M::with_value(msg, value));
                }
            }
            (
                ByzantineStrategy::Equivocation
                | ByzantineStrategy::DoubleVotes
                | ByzantineStrategy::Lateness,
                _,
            ) => out.send(to, msg.clone()),
        }
    }
}

impl<M: ByzantineProtocol> Machine for ByzantineSystem<M> {
    type State = M::State;
    type Disk = M::Disk;
    type Msg = M::Msg;
    type Timer = M::Timer;
    type Note = Note;

    fn boot(&self, me: NodeId, disk: M::Disk, out: &mut Effects<Self>) -> M::State {
        let mut inner = Effects::default();
        let mut state = self.machine.boot(me, disk, &mut inner);
        if self.strategy == ByzantineStrategy::Equivocation && self.byzantine.contains(me) {
            M::corrupt(&mut state);
        }
        self.forward_effects(me, &mut inner, out);
        state
    }

    fn step(&self, me: NodeId, state: &mut M::State, event: Event<Self>, out: &mut Effects<Self>) {
        // This only converts `Event<Self>` to `Event<M>`.
        let event = match event {
            Event::Message { from, msg } => Event::Message { from, msg },
            Event::Timeout(timer) => Event::Timeout(timer),
            Event::Command(code) => Event::Command(code),
            Event::Chosen(pick) => Event::Chosen(pick),
        };
        let mut inner = Effects::default();
        self.machine.step(me, state, event, &mut inner);
        self.forward_effects(me, &mut inner, out);
    }

    fn crash(&self, state: M::State) -> M::Disk {
        self.machine.crash(state)
    }
}

impl<M: ByzantineProtocol> Consensus for ByzantineSystem<M> {
    fn inputs(&self) -> &[Bit] {
        self.machine.inputs()
    }

    fn decision(state: &M::State) -> Option<Bit> {
        M::decision(state)
    }
}

/// The set of voters for each key, sorted by key. A process counts at most once per key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Votes<K>(Vec<(K, NodeSet)>);

impl<K> Default for Votes<K> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<K: Copy + Ord> Votes<K> {
    /// Records a vote, and returns true if it is new.
    pub fn add(&mut self, key: K, voter: NodeId) -> bool {
        let index = match self.0.binary_search_by_key(&key, |(existing, _)| *existing) {
            Ok(index) => index,
            Err(index) => {
                self.0.insert(index, (key, NodeSet::default()));
                index
            }
        };
        debug_assert!(self.0.is_sorted_by(|a, b| a.0 < b.0), "each key has one entry");
        self.0[index].1.insert(voter)
    }

    /// Keeps only the votes whose key satisfies the predicate.
    pub fn retain(&mut self, predicate: impl Fn(K) -> bool) {
        self.0.retain(|(key, _)| predicate(*key));
    }

    /// Returns the keys that have votes.
    pub(crate) fn keys(&self) -> impl Iterator<Item = K> {
        self.0.iter().map(|(key, _)| *key)
    }

    /// Replaces each set of voters.
    pub(crate) fn map(&mut self, replace: impl Fn(NodeSet) -> NodeSet) {
        self.0.iter_mut().for_each(|(_, voters)| *voters = replace(*voters));
        debug_assert!(
            self.0.iter().all(|(_, voters)| !voters.is_empty()),
            "every entry has a voter, so that equal votes compare equal"
        );
    }

    /// Renames process `i` to `names[i]`, for symmetry reduction.
    pub(crate) fn rename(&mut self, names: &[NodeId]) {
        self.map(|voters| voters.iter().map(|voter| names[voter.index()]).collect());
    }

    /// Returns the processes that have voted for a key.
    #[must_use]
    pub fn of(&self, key: K) -> NodeSet {
        let found = self.0.binary_search_by_key(&key, |(existing, _)| *existing);
        found.map_or(NodeSet::default(), |index| self.0[index].1)
    }
}

/// Sends a message to every other process.
pub(crate) fn send_to_others<M: Consensus>(
    machine: &M,
    me: NodeId,
    msg: &M::Msg,
    out: &mut Effects<M>,
) {
    let all = NodeSet::first(machine.inputs().len()).without(me);
    all.iter().for_each(|to| out.send(to, msg.clone()));
}
