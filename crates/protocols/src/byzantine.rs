//! Agreement among liars: what its protocols share, and how processes lie.
//!
//! A liar follows the protocol, but what it sends is not what it should send ([`Among`]). It cannot forge what
//! others have signed: that much is assumed of cryptography.

pub mod approximate;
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

use crate::consensus::{Bit, Consensus, Note};
use machine::{Effect, Effects, Event, Machine, NodeId, NodeSet};

/// The most liars among whom `n` processes can agree if messages may take any time: fewer than a third.
/// (Pease, Shostak and Lamport 1980; with signatures Dwork, Lynch and Stockmeyer 1988, theorem 4.4)
#[must_use]
pub const fn tolerated(n: usize) -> usize {
    n.saturating_sub(1) / 3
}

/// How many votes decide: any two such sets share more than the liars that are tolerated, so an honest process.
/// Of 3f + 1 processes it is 2f + 1. (Malkhi and Reiter 1998, dissemination quorums)
#[must_use]
pub const fn quorum(n: usize) -> usize {
    (n + tolerated(n)) / 2 + 1
}

/// How a message stands to a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Word {
    /// It proposes it. Who lies may propose another one to each.
    Proposal(Bit),
    /// It votes for it. Who lies may vote for both.
    Vote(Bit),
    /// It shows votes that others have signed. Who lies may keep them to itself.
    Proof(Bit),
    /// It has none.
    None,
}

/// A protocol among whose processes some may lie.
pub trait Byzantine: Consensus {
    /// What a message says.
    fn word(msg: &Self::Msg) -> Word;

    /// The same proposal or vote, of another value.
    fn saying(msg: &Self::Msg, value: Bit) -> Self::Msg;

    /// The same message of a process that denies what it has seen.
    fn denying(msg: &Self::Msg) -> Self::Msg {
        msg.clone()
    }

    /// Makes a process two-faced in the votes that it casts without a message.
    fn corrupt(_state: &mut Self::State) {}

    /// How many signatures it carries; votes that are combined into one signature count as one.
    fn signatures(&self, msg: &Self::Msg) -> u32;
}

/// How processes lie.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lie {
    /// They say nothing.
    Silence,
    /// They propose 1 to the first half of all and 0 to the others, and vote for both.
    TwoFaces,
    /// They say that they have seen no vote.
    Denial,
    /// They propose as they should, but cast each vote twice, and one for the other value.
    DoubleVotes,
    /// They say what they should, too late. No receiver can tell that from a slow link, so the driver delays it.
    Lateness,
}

/// A protocol among liars.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Among<M> {
    /// What all should do.
    pub machine: M,
    /// Who lies.
    pub liars: NodeSet,
    /// How.
    pub lie: Lie,
}

impl<M: Byzantine> Among<M> {
    /// Hands on what a process does, or what a liar makes of it.
    fn pass_on(&self, me: NodeId, inner: &mut Effects<M>, out: &mut Effects<Self>) {
        let lies = self.liars.contains(me);
        for effect in inner.drain() {
            match effect {
                Effect::Send { to, msg } if lies => self.tell(to, &msg, out),
                Effect::Send { to, msg } => out.send(to, msg),
                Effect::SetTimer(name, after) => out.set_timer(name, after),
                Effect::CancelTimer(name) => out.cancel_timer(name),
                Effect::Choose { of } => out.choose(of),
                // What a liar claims to have decided counts for nobody.
                Effect::Note(Note::Decided(_)) if lies => {}
                Effect::Note(note) => out.note(note),
            }
        }
    }

    /// What a liar tells in place of a message.
    fn tell(&self, to: NodeId, msg: &M::Msg, out: &mut Effects<Self>) {
        let side = Bit::from(2 * to.index() < self.machine.inputs().len());
        match (self.lie, M::word(msg)) {
            (Lie::Silence, _) => {}
            (Lie::Denial, _) => out.send(to, M::denying(msg)),
            (Lie::TwoFaces, Word::Proposal(_)) => out.send(to, M::saying(msg, side)),
            (Lie::TwoFaces, Word::Vote(_)) => {
                for value in [side, 1 - side] {
                    out.send(to, M::saying(msg, value));
                }
            }
            (Lie::TwoFaces, Word::Proof(value)) if value != side => {}
            (Lie::DoubleVotes, Word::Vote(value)) => {
                for value in [value, value, Bit::from(value == 0)] {
                    out.send(to, M::saying(msg, value));
                }
            }
            (Lie::TwoFaces | Lie::DoubleVotes | Lie::Lateness, _) => out.send(to, msg.clone()),
        }
    }
}

impl<M: Byzantine> Machine for Among<M> {
    type State = M::State;
    type Disk = M::Disk;
    type Msg = M::Msg;
    type Timer = M::Timer;
    type Note = Note;

    fn boot(&self, me: NodeId, disk: M::Disk, out: &mut Effects<Self>) -> M::State {
        let mut inner = Effects::default();
        let mut state = self.machine.boot(me, disk, &mut inner);
        if self.lie == Lie::TwoFaces && self.liars.contains(me) {
            M::corrupt(&mut state);
        }
        self.pass_on(me, &mut inner, out);
        state
    }

    fn step(&self, me: NodeId, state: &mut M::State, event: Event<Self>, out: &mut Effects<Self>) {
        let event = match event {
            Event::Message { from, msg } => Event::Message { from, msg },
            Event::Timeout(timer) => Event::Timeout(timer),
            Event::Command(code) => Event::Command(code),
            Event::Chosen(pick) => Event::Chosen(pick),
        };
        let mut inner = Effects::default();
        self.machine.step(me, state, event, &mut inner);
        self.pass_on(me, &mut inner, out);
    }

    fn crash(&self, state: M::State) -> M::Disk {
        self.machine.crash(state)
    }
}

impl<M: Byzantine> Consensus for Among<M> {
    fn inputs(&self) -> &[Bit] {
        self.machine.inputs()
    }

    fn decision(state: &M::State) -> Option<Bit> {
        M::decision(state)
    }
}

/// Who has voted for what, each once for the same.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Votes<K>(Vec<(K, NodeSet)>);

impl<K> Default for Votes<K> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<K: Copy + Ord> Votes<K> {
    /// Takes a vote; whether it is new.
    pub fn add(&mut self, what: K, by: NodeId) -> bool {
        let at = match self.0.binary_search_by_key(&what, |(known, _)| *known) {
            Ok(at) => at,
            Err(at) => {
                self.0.insert(at, (what, NodeSet::default()));
                at
            }
        };
        debug_assert!(self.0.is_sorted_by(|a, b| a.0 < b.0), "one entry for each");
        self.0[at].1.insert(by)
    }

    /// Forgets the votes for all else.
    pub fn keep(&mut self, of: impl Fn(K) -> bool) {
        self.0.retain(|(what, _)| of(*what));
    }

    /// All that has votes.
    pub(crate) fn keys(&self) -> impl Iterator<Item = K> {
        self.0.iter().map(|(what, _)| *what)
    }

    /// Replaces each set of voters.
    pub(crate) fn map(&mut self, with: impl Fn(NodeSet) -> NodeSet) {
        self.0.iter_mut().for_each(|(_, voters)| *voters = with(*voters));
        debug_assert!(
            self.0.iter().all(|(_, voters)| !voters.is_empty()),
            "equal votes, equal lists"
        );
    }

    /// Calls voter `i` by `names[i]`.
    pub(crate) fn rename(&mut self, names: &[NodeId]) {
        self.map(|voters| voters.iter().map(|voter| names[voter.index()]).collect());
    }

    /// Who has voted for it.
    #[must_use]
    pub fn of(&self, what: K) -> NodeSet {
        let found = self.0.binary_search_by_key(&what, |(known, _)| *known);
        found.map_or(NodeSet::default(), |at| self.0[at].1)
    }
}

/// Sends to all others.
pub(crate) fn tell_all<M: Consensus>(machine: &M, me: NodeId, msg: &M::Msg, out: &mut Effects<M>) {
    let all = NodeSet::first(machine.inputs().len()).without(me);
    all.iter().for_each(|to| out.send(to, msg.clone()));
}
