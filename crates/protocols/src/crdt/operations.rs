//! Operation-based CRDTs: replicas exchange operations instead of states.
//!
//! An operation is prepared at its source and applied at every replica. Concurrent operations
//! commute, so replicas converge if each applies every operation exactly once and in causal order
//! (Shapiro et al., SSS 2011, section 2.4). Gossip provides both guarantees. A process sends its
//! log in the order in which it applied the operations, and the receiver skips those that its
//! version vector covers (following Wuu and Bernstein, PODC 1984).
//!
//! Deviation from the paper: logs are never trimmed.

use super::list::Element;
use super::{CrdtValue, Join, StateBasedCrdt, Tag, union_sorted};
use crate::consensus::{Bit, Consensus, Note};
use machine::{Effect, Effects, Event, Machine, NodeId};
use std::fmt::{Display, Formatter, Result};

/// An update, as it takes effect at every replica.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Operation {
    /// Adds to a counter.
    Add(u32),
    /// Subtracts one from a counter.
    Take,
    /// Writes to a register: the timestamp, and the value.
    Write(u32, u32),
    /// Removes the elements that these updates added, and optionally adds an element.
    Replace(Vec<Tag>, Option<u8>),
    /// Puts a letter or its tombstone into a list. It is `None` if there was no letter to remove.
    Put(Option<Element>),
}

impl CrdtValue {
    /// Returns the operation that a process generates for its update with this number.
    #[must_use]
    pub fn prepare(&self, (me, number): Tag) -> Operation {
        // A writes ab, B cd, and so on.
        let letter = ((u32::from(me.0) * 2 + number - 1) % 26) as u8;
        let tags = |added: &[(u8, Tag)], of: Option<u8>| {
            added
                .iter()
                .filter(|entry| of.is_none_or(|of| entry.0 == of))
                .map(|entry| entry.1)
                .collect()
        };
        match self {
            Self::Counter(..) if number.is_multiple_of(3) => Operation::Take,
            Self::Counter(..) | Self::Tally(_) => Operation::Add(number),
            Self::Register(last, ..) => Operation::Write(last + 1, u32::from(me.0) * 10 + number),
            Self::Siblings(values, _) => Operation::Replace(tags(values, None), Some(letter)),
            // Every second update removes the first element.
            Self::Set(added, _) if number.is_multiple_of(2) && !added.is_empty() => {
                Operation::Replace(tags(added, Some(added[0].0)), None)
            }
            Self::Set(..) => Operation::Replace(Vec::new(), Some((me.0 + number as u8) % 4)),
            Self::List(list) if number.is_multiple_of(3) => {
                Operation::Put(list.prepare_remove_first())
            }
            Self::List(list) => {
                Operation::Put(Some(list.prepare_insert(me, char::from(b'a' + letter))))
            }
        }
    }

    /// Applies the operation of the update `tag`.
    pub fn apply(&mut self, tag: Tag, operation: &Operation) {
        match (self, operation) {
            (Self::Counter(added, _) | Self::Tally(added), Operation::Add(amount)) => {
                added.add(tag.0, *amount);
            }
            (Self::Counter(_, subtracted), Operation::Take) => subtracted.add(tag.0, 1),
            (register, Operation::Write(stamp, value)) => {
                register.join(&Self::Register(*stamp, tag.0, *value));
            }
            (
                Self::Set(added, removed) | Self::Siblings(added, removed),
                Operation::Replace(removed_tags, new),
            ) => {
                union_sorted(removed, removed_tags);
                added.retain(|entry| !removed_tags.contains(&entry.1));
                union_sorted(added, new.map(|new| (new, tag)).as_slice());
            }
            (Self::List(list), Operation::Put(element)) => {
                element.iter().for_each(|it| list.apply(*it));
            }
            _ => debug_assert!(false, "an operation of another type"),
        }
    }
}

/// An operation-based CRDT with the same updates and gossip schedule as the state-based one. If
/// [`StateBasedCrdt::joins`] is false, duplicate operations are applied again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperationBasedCrdt(pub StateBasedCrdt);

/// Operations in a causal order.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Log(Vec<(Tag, Operation)>);

/// The state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The replica's data.
    pub replica: super::State,
    log: Log,
}

impl OperationBasedCrdt {
    /// Applies and logs the operations that the version vector does not cover.
    fn receive(&self, state: &mut State, log: Log) {
        let local = &mut state.replica.replica;
        for (tag, operation) in log.0 {
            debug_assert!(tag.1 <= local.seen.of(tag.0) + 1, "a log has no gaps");
            let new = tag.1 > local.seen.of(tag.0);
            if new || !self.0.joins {
                local.data.apply(tag, &operation);
            }
            if new {
                local.seen.add(tag.0, 1);
                state.log.0.push((tag, operation));
            }
        }
    }

    /// Forwards the effects of the state-based replica, sending the log instead of the state.
    fn forward_effects(log: &Log, mut inner: Effects<StateBasedCrdt>, out: &mut Effects<Self>) {
        for effect in inner.drain() {
            match effect {
                Effect::Send { to, .. } => out.send(to, log.clone()),
                Effect::SetTimer((), after) => out.set_timer((), after),
                Effect::CancelTimer(()) => out.cancel_timer(()),
                Effect::Choose { of } => out.choose(of),
                Effect::Note(note) => out.note(note),
            }
        }
    }
}

impl Machine for OperationBasedCrdt {
    type State = State;
    type Disk = Option<State>;
    type Msg = Log;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, disk: Option<State>, out: &mut Effects<Self>) -> State {
        let mut inner = Effects::default();
        let state = disk
            .unwrap_or(State { replica: self.0.boot(me, None, &mut inner), log: Log::default() });
        Self::forward_effects(&state.log, inner, out);
        state
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        let mut inner = Effects::default();
        match event {
            Event::Message { msg, .. } => {
                self.receive(state, msg);
                self.0.check_converged(&mut state.replica, &mut inner);
            }
            Event::Timeout(()) => {
                let tag = (me, state.replica.replica.seen.of(me) + 1);
                let operation = state.replica.replica.data.prepare(tag);
                self.0.start_round(me, &mut state.replica, &mut inner);
                if state.replica.replica.seen.of(me) == tag.1 {
                    state.log.0.push((tag, operation));
                }
            }
            Event::Chosen(pick) => {
                self.0.step(me, &mut state.replica, Event::Chosen(pick), &mut inner);
            }
            Event::Command(_) => {}
        }
        debug_assert_eq!(state.log.0.len(), state.replica.replica.seen.sum() as usize);
        Self::forward_effects(&state.log, inner, out);
    }

    /// Keeps the whole state, since all of it is on disk.
    fn crash(&self, state: State) -> Option<State> {
        Some(state)
    }
}

impl Consensus for OperationBasedCrdt {
    fn inputs(&self) -> &[Bit] {
        &self.0.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        StateBasedCrdt::decision(&state.replica)
    }
}

/// Formats the log as `log of 5`.
impl Display for Log {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "log of {}", self.0.len())
    }
}

impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        self.replica.fmt(f)
    }
}
