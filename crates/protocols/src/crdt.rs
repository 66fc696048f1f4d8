//! Data that all may change at once, without agreement: what two processes have is joined.
//!
//! After Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free replicated data types" (SSS 2011), called *the paper*
//! here; the types are those of their "Comprehensive study" (INRIA RR-7506, 2011), sections 3.1, 3.2 and 3.3.5.
//! A join is the least upper bound of two states. So it does not matter in which order states come, how often, or
//! which of them are lost: who has had the same updates has the same state (the paper, strong eventual consistency).
//!
//! A list is after Roh et al. (2011): see [`list`].
//!
//! Each process makes some updates, one a round, and tells its whole state to another one, picked at random.
//! [`operations`] replicates the same types by their operations.

pub mod escrow;

pub mod list;
pub mod operations;

use crate::consensus::{Bit, Consensus, Note};
use list::List;
use machine::{Effects, Event, Machine, NodeId, Time};
use std::fmt::{Display, Formatter, Result};

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replicated {
    /// One for each process; nobody proposes anything here.
    pub inputs: Vec<Bit>,
    /// What is replicated, as it is at first.
    pub data: Data,
    /// How many updates each process makes.
    pub updates: u32,
    /// Whether states are joined. If not, what is heard is added to what is there, taken for newer, or put at the same
    /// position.
    pub joins: bool,
    /// How long a round is.
    pub round: Time,
    /// After so many a process is silent.
    pub rounds: u32,
}

/// What can be joined: the least upper bound of two states.
pub trait Join {
    /// Takes in all that the other one has.
    fn join(&mut self, other: &Self);
}

/// How many updates of each process are known.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Counts(Vec<u32>);

impl Counts {
    /// Counts some more of a process.
    pub fn add(&mut self, of: NodeId, more: u32) {
        if self.0.len() <= of.index() {
            self.0.resize(of.index() + 1, 0);
        }
        self.0[of.index()] += more;
    }

    /// All of them.
    #[must_use]
    pub fn sum(&self) -> u32 {
        self.0.iter().fold(0, |sum, count| sum.saturating_add(*count))
    }

    pub(crate) fn of(&self, node: NodeId) -> u32 {
        self.0.get(node.index()).copied().unwrap_or(0)
    }

    fn with(&mut self, other: &Self, both: impl Fn(u32, u32) -> u32) {
        self.0.resize(self.0.len().max(other.0.len()), 0);
        for (mine, theirs) in self.0.iter_mut().zip(&other.0) {
            *mine = both(*mine, *theirs);
        }
    }
}

/// The larger of each.
impl Join for Counts {
    fn join(&mut self, other: &Self) {
        self.with(other, u32::max);
    }
}

/// An update of a process, by its number.
pub type Tag = (NodeId, u32);

/// Data of some type.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Data {
    /// What was added, and what was taken away (PN-counter).
    Counter(Counts, Counts),
    /// A value with its number and its writer: the highest wins (LWW-register).
    Register(u32, NodeId, u32),
    /// Elements, each with the update that added it, and the updates whose elements were removed (OR-set).
    Set(Vec<(u8, Tag)>, Vec<Tag>),
    /// Letters in an order (replicated growable array).
    List(List),
    /// What each process has added (G-counter).
    Tally(Counts),
    /// The values that no write has replaced, each with its write, and the replaced writes (multi-value register).
    Siblings(Vec<(u8, Tag)>, Vec<Tag>),
}

/// Puts what is new of a sorted list into another.
fn unite<T: Clone + Ord>(mine: &mut Vec<T>, theirs: &[T]) {
    for one in theirs {
        if let Err(at) = mine.binary_search(one) {
            mine.insert(at, one.clone());
        }
    }
}

impl Join for Data {
    fn join(&mut self, other: &Self) {
        match (self, other) {
            (Self::Counter(added, taken), Self::Counter(more, less)) => {
                added.join(more);
                taken.join(less);
            }
            (Self::Register(number, writer, value), Self::Register(other, by, theirs)) => {
                if (*other, *by) > (*number, *writer) {
                    (*number, *writer, *value) = (*other, *by, *theirs);
                }
            }
            (Self::Tally(mine), Self::Tally(theirs)) => mine.join(theirs),
            (Self::Set(added, removed), Self::Set(more, less))
            | (Self::Siblings(added, removed), Self::Siblings(more, less)) => {
                unite(added, more);
                unite(removed, less);
                added.retain(|(_, tag)| removed.binary_search(tag).is_err());
            }
            (Self::List(mine), Self::List(theirs)) => mine.join(theirs),
            _ => debug_assert!(false, "all have the same type"),
        }
    }
}

impl Data {
    /// An update of a process, its `number`-th.
    pub fn update(&mut self, me: NodeId, number: u32) {
        debug_assert!(number > 0, "updates count from 1");
        self.apply((me, number), &self.prepare((me, number)));
    }

    /// What goes wrong: it adds up what it hears, takes it for newer, or puts it at the same position.
    fn mix(&mut self, other: &Self) {
        match (self, other) {
            (Self::Counter(added, taken), Self::Counter(more, less)) => {
                added.with(more, u32::saturating_add);
                taken.with(less, u32::saturating_add);
            }
            (Self::Tally(mine), Self::Tally(theirs)) => mine.with(theirs, u32::saturating_add),
            (mine @ (Self::Register(..) | Self::Siblings(..)), theirs) => *mine = theirs.clone(),
            (Self::Set(added, _), Self::Set(more, _)) => unite(added, more),
            (Self::List(mine), Self::List(theirs)) => mine.mix(theirs),
            _ => {}
        }
    }
}

/// What a process tells: all it has.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    /// The updates that made it so.
    pub seen: Counts,
    /// The data.
    pub data: Data,
}

/// What one process knows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// What it would tell.
    pub has: Message,
    round: u32,
    whole: bool,
}

impl Replicated {
    /// Begins a round: an update, while there are some to make, and another process to be told.
    fn begin(&self, me: NodeId, state: &mut State, out: &mut Effects<Self>) {
        if state.round == self.rounds {
            return;
        }
        state.round += 1;
        let number = state.has.seen.of(me) + 1;
        if number <= self.updates {
            state.has.data.update(me, number);
            state.has.seen.add(me, 1);
            out.note(Note::Began(number));
        }
        self.look(state, out);
        out.set_timer((), self.round..=self.round);
        out.choose(self.inputs.len() as u32 - 1);
    }

    /// Says so once all updates are there.
    fn look(&self, state: &mut State, out: &mut Effects<Self>) {
        let all = self.updates * self.inputs.len() as u32;
        if !state.whole && state.has.seen.sum() == all {
            state.whole = true;
            out.note(Note::Decided(1));
        }
    }
}

impl Machine for Replicated {
    type State = State;
    type Disk = Option<State>;
    type Msg = Message;
    type Timer = ();
    type Note = Note;

    fn boot(&self, _: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        // Not all at the same moment.
        out.set_timer((), self.round / 4..=self.round);
        let has = Message { seen: Counts::default(), data: self.data.clone() };
        disk.unwrap_or(State { has, round: 0, whole: false })
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { msg, .. } => {
                if self.joins {
                    state.has.data.join(&msg.data);
                } else {
                    state.has.data.mix(&msg.data);
                }
                state.has.seen.join(&msg.seen);
                self.look(state, out);
            }
            Event::Timeout(()) => self.begin(me, state, out),
            Event::Chosen(pick) => {
                let other = NodeId(pick as u8 + u8::from(pick >= u32::from(me.0)));
                out.send(other, state.has.clone());
            }
            Event::Command(_) => {}
        }
    }

    /// All is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for Replicated {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.whole.then_some(1)
    }
}

/// `12`, `{a c}` or `abdc`.
impl Display for Data {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Counter(added, taken) => {
                write!(f, "{}", i64::from(added.sum()) - i64::from(taken.sum()))
            }
            Self::Register(_, _, value) => write!(f, "{value}"),
            Self::Tally(added) => added.sum().fmt(f),
            Self::Siblings(values, _) => values.iter().enumerate().try_for_each(|(at, one)| {
                write!(f, "{}{}", if at > 0 { "|" } else { "" }, char::from(b'a' + one.0))
            }),
            Self::List(list) => list.fmt(f),
            Self::Set(added, _) => {
                let mut elements: Vec<char> =
                    added.iter().map(|one| char::from(b'a' + one.0)).collect();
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

/// `has 12, by 5 updates`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "has {}, by {} updates", self.has.data, self.has.seen.sum())
    }
}
