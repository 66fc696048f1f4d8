//! Conflict-free replicated data types (CRDTs), which every replica may update without
//! coordination.
//!
//! Follows Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free replicated data types" (SSS
//! 2011). The types are those of their "Comprehensive study" (INRIA RR-7506, 2011), sections 3.1,
//! 3.2 and 3.3.5. Replicas merge states with a join, which is their least upper bound. States may
//! therefore be reordered, duplicated or lost: replicas that have seen the same updates have the
//! same state (strong eventual consistency).
//!
//! This module implements state-based replication. Each process makes one update per round, up to a
//! limit, and sends its whole state to a random peer. The rest of the family is:
//!
//! - [`operations`]: operation-based replication of the same types.
//! - [`list`]: a replicated list, following Roh et al. (2011).
//! - [`escrow`]: a bank balance, whose invariant no merge can preserve.
//!
//! To share the consensus protocols' driver, a replica implements [`Consensus`]. It "decides 1"
//! once it has all updates, and reports each of its own updates as a round.

pub mod escrow;

pub mod list;
pub mod operations;

use crate::consensus::{Bit, Consensus, Note};
use list::List;
use machine::{Effects, Event, Machine, NodeId, Time};
use std::fmt::{Display, Formatter, Result};

/// A state-based CRDT replicated by gossip. The configuration is identical at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateBasedCrdt {
    /// One placeholder per process. This protocol has no proposals.
    pub inputs: Vec<Bit>,
    /// The initial value of the replicated data.
    pub data: CrdtValue,
    /// The number of updates that each process makes.
    pub updates: u32,
    /// True if states are merged with a join. Otherwise a faulty merge is used, which adds
    /// counters, overwrites registers, ignores removals from sets and inserts list elements by
    /// position.
    pub joins: bool,
    /// The duration of a round.
    pub round: Time,
    /// The number of rounds after which a process stops sending.
    pub rounds: u32,
}

/// A join-semilattice: any two states have a least upper bound.
pub trait Join {
    /// Replaces this state with the least upper bound of itself and `other`.
    fn join(&mut self, other: &Self);
}

/// One counter per process, used as a version vector or as a grow-only counter.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Counts(Vec<u32>);

impl Counts {
    /// Adds `amount` to the counter of a process.
    pub fn add(&mut self, node: NodeId, amount: u32) {
        if self.0.len() <= node.index() {
            self.0.resize(node.index() + 1, 0);
        }
        self.0[node.index()] += amount;
    }

    /// Returns the sum of all counters.
    #[must_use]
    pub fn sum(&self) -> u32 {
        self.0.iter().fold(0, |sum, count| sum.saturating_add(*count))
    }

    pub(crate) fn of(&self, node: NodeId) -> u32 {
        self.0.get(node.index()).copied().unwrap_or(0)
    }

    fn combine(&mut self, other: &Self, operator: impl Fn(u32, u32) -> u32) {
        self.0.resize(self.0.len().max(other.0.len()), 0);
        for (mine, theirs) in self.0.iter_mut().zip(&other.0) {
            *mine = operator(*mine, *theirs);
        }
    }
}

/// Takes the maximum of each counter.
impl Join for Counts {
    fn join(&mut self, other: &Self) {
        self.combine(other, u32::max);
    }
}

/// A unique id of an update: the process that made it and its sequence number there.
pub type Tag = (NodeId, u32);

/// A value of one of the replicated data types.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CrdtValue {
    /// A PN-counter: the increments and the decrements.
    Counter(Counts, Counts),
    /// A last-writer-wins register: the timestamp, the writer and the value. The highest timestamp
    /// wins.
    Register(u32, NodeId, u32),
    /// An observed-remove set (OR-set): the elements, each with the update that added it, and the
    /// tags of removed elements.
    Set(Vec<(u8, Tag)>, Vec<Tag>),
    /// A list of letters (replicated growable array).
    List(List),
    /// A grow-only counter (G-counter): the amount that each process has added.
    Tally(Counts),
    /// A multi-value register: the values that no write has replaced, each with its tag, and the
    /// tags of replaced writes.
    Siblings(Vec<(u8, Tag)>, Vec<Tag>),
}

/// Inserts the missing elements of `theirs` into the sorted list `mine`.
fn union_sorted<T: Clone + Ord>(mine: &mut Vec<T>, theirs: &[T]) {
    for element in theirs {
        if let Err(index) = mine.binary_search(element) {
            mine.insert(index, element.clone());
        }
    }
}

impl Join for CrdtValue {
    fn join(&mut self, other: &Self) {
        match (self, other) {
            (Self::Counter(added, subtracted), Self::Counter(their_added, their_subtracted)) => {
                added.join(their_added);
                subtracted.join(their_subtracted);
            }
            (
                Self::Register(stamp, writer, value),
                Self::Register(their_stamp, their_writer, theirs),
            ) => {
                if (*their_stamp, *their_writer) > (*stamp, *writer) {
                    (*stamp, *writer, *value) = (*their_stamp, *their_writer, *theirs);
                }
            }
            (Self::Tally(mine), Self::Tally(theirs)) => mine.join(theirs),
            (Self::Set(added, removed), Self::Set(their_added, their_removed))
            | (Self::Siblings(added, removed), Self::Siblings(their_added, their_removed)) => {
                union_sorted(added, their_added);
                union_sorted(removed, their_removed);
                added.retain(|(_, tag)| removed.binary_search(tag).is_err());
            }
            (Self::List(mine), Self::List(theirs)) => mine.join(theirs),
            _ => debug_assert!(false, "all replicas hold the same data type"),
        }
    }
}

impl CrdtValue {
    /// Generates and applies update `number` of process `me`. Numbers start at 1.
    pub fn update(&mut self, me: NodeId, number: u32) {
        debug_assert!(number > 0, "updates count from 1");
        self.apply((me, number), &self.prepare((me, number)));
    }

    /// Merges incorrectly. It adds counters, overwrites registers, ignores removals from sets and
    /// inserts list elements by position.
    fn faulty_merge(&mut self, other: &Self) {
        match (self, other) {
            (Self::Counter(added, subtracted), Self::Counter(their_added, their_subtracted)) => {
                added.combine(their_added, u32::saturating_add);
                subtracted.combine(their_subtracted, u32::saturating_add);
            }
            (Self::Tally(mine), Self::Tally(theirs)) => mine.combine(theirs, u32::saturating_add),
            (mine @ (Self::Register(..) | Self::Siblings(..)), theirs) => *mine = theirs.clone(),
            (Self::Set(added, _), Self::Set(their_added, _)) => union_sorted(added, their_added),
            (Self::List(mine), Self::List(theirs)) => mine.merge_by_position(theirs),
            // All replicas hold the same data type.
            _ => {}
        }
    }
}

/// A gossip message, which carries the sender's whole state.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    /// The version vector of the updates that the data includes.
    pub seen: Counts,
    /// The data.
    pub data: CrdtValue,
}

/// The state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The replica's data and version vector, in the form in which it sends them.
    pub replica: Message,
    round: u32,
    /// True once the replica includes all updates.
    converged: bool,
}

impl StateBasedCrdt {
    /// Starts a round: makes the next update, if any remains, and requests a random peer to gossip
    /// to.
    fn start_round(&self, me: NodeId, state: &mut State, out: &mut Effects<Self>) {
        if state.round == self.rounds {
            return;
        }
        state.round += 1;
        let number = state.replica.seen.of(me) + 1;
        if number <= self.updates {
            state.replica.data.update(me, number);
            state.replica.seen.add(me, 1);
            out.note(Note::EnteredRound(number));
        }
        self.check_converged(state, out);
        out.set_timer((), self.round..=self.round);
        out.choose(self.inputs.len() as u32 - 1);
    }

    /// Emits a note when the replica first includes all updates of all processes.
    fn check_converged(&self, state: &mut State, out: &mut Effects<Self>) {
        let total_updates = self.updates * self.inputs.len() as u32;
        if !state.converged && state.replica.seen.sum() == total_updates {
            state.converged = true;
            out.note(Note::Decided(1));
        }
    }
}

impl Machine for StateBasedCrdt {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, _: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        // Stagger the first round across processes.
        out.set_timer((), self.round / 4..=self.round);
        let replica = Message { seen: Counts::default(), data: self.data.clone() };
        disk.unwrap_or(State { replica, round: 0, converged: false })
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { msg, .. } => {
                if self.joins {
                    state.replica.data.join(&msg.data);
                } else {
                    state.replica.data.faulty_merge(&msg.data);
                }
                state.replica.seen.join(&msg.seen);
                self.check_converged(state, out);
            }
            Event::Timeout(()) => self.start_round(me, state, out),
            Event::Chosen(pick) => {
                // `pick` indexes the other processes, so it skips this one.
                let other = NodeId(pick as u8 + u8::from(pick >= u32::from(me.0)));
                out.send(other, state.replica.clone());
            }
            Event::Command(_) => {}
        }
    }

    /// Keeps the whole state, since all of it is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for StateBasedCrdt {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.converged.then_some(1)
    }
}

/// Formats the value as `12`, `{a c}` or `abdc`.
impl Display for CrdtValue {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Counter(added, subtracted) => {
                write!(f, "{}", i64::from(added.sum()) - i64::from(subtracted.sum()))
            }
            Self::Register(_, _, value) => write!(f, "{value}"),
            Self::Tally(added) => added.sum().fmt(f),
            Self::Siblings(values, _) => {
                values.iter().enumerate().try_for_each(|(index, (letter, _))| {
                    write!(f, "{}{}", if index > 0 { "|" } else { "" }, char::from(b'a' + letter))
                })
            }
            Self::List(list) => list.fmt(f),
            Self::Set(added, _) => {
                let mut elements: Vec<char> =
                    added.iter().map(|(letter, _)| char::from(b'a' + letter)).collect();
                elements.dedup();
                let elements: Vec<String> = elements.iter().map(char::to_string).collect();
                write!(f, "{{{}}}", elements.join(" "))
            }
        }
    }
}

impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        self.data.fmt(f)
    }
}

/// Formats the state as `has 12, by 5 updates`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "has {}, by {} updates", self.replica.data, self.replica.seen.sum())
    }
}
