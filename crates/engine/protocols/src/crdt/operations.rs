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
    /// Returns the operation that a process generates for its update with this number. This is a
    /// fixed sample workload. Letters are numbered from 0 for `a`.
    #[must_use]
    pub fn prepare(&self, (me, number): Tag) -> Operation {
        // A writes ab, B cd, and so on.
        let letter = ((u32::from(me.0) * 2 + number - 1) % 26) as u8;
        let tags_of = |added: &[(u8, Tag)], wanted: u8| {
            added.iter().filter(|(element, _)| *element == wanted).map(|(_, tag)| *tag).collect()
        };
        match self {
            Self::Counter(..) if number.is_multiple_of(3) => Operation::Take,
            Self::Counter(..) | Self::Tally(_) => Operation::Add(number),
            // The value shows the writer in its tens and the update in its ones.
            Self::Register(timestamp, ..) => {
                Operation::Write(timestamp + 1, u32::from(me.0) * 10 + number)
            }
            // A write replaces every value that the writer has seen.
            Self::Siblings(values, _) => {
                Operation::Replace(values.iter().map(|(_, tag)| *tag).collect(), Some(letter))
            }
            // Every second update removes the first element.
            Self::Set(added, _) if number.is_multiple_of(2) && !added.is_empty() => {
                let (first, _) = added[0];
                Operation::Replace(tags_of(added, first), None)
            }
            // The other updates add one of four elements, which all processes share.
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
        let (origin, _) = tag;
        match (self, operation) {
            (Self::Counter(added, _) | Self::Tally(added), Operation::Add(amount)) => {
                added.add(origin, *amount);
            }
            (Self::Counter(_, subtracted), Operation::Take) => subtracted.add(origin, 1),
            (register, Operation::Write(stamp, value)) => {
                register.join(&Self::Register(*stamp, origin, *value));
            }
            (
                Self::Set(added, removed) | Self::Siblings(added, removed),
                Operation::Replace(removed_tags, new),
            ) => {
                union_sorted(removed, removed_tags);
                added.retain(|(_, added_by)| !removed_tags.contains(added_by));
                union_sorted(added, new.map(|new| (new, tag)).as_slice());
            }
            (Self::List(list), Operation::Put(element)) => {
                if let Some(element) = element {
                    list.apply(*element);
                }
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

impl Log {
    /// Returns the number of operations.
    #[must_use]
    pub fn operation_count(&self) -> usize {
        self.0.len()
    }
}

/// The state of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The wrapped state-based process. Its own field `replica` has the data and version vector.
    pub replica: super::State,
    log: Log,
}

impl OperationBasedCrdt {
    /// Applies and logs the operations that the version vector does not cover.
    fn receive(&self, state: &mut State, log: Log) {
        let local = &mut state.replica.replica;
        for (tag, operation) in log.0 {
            let (origin, number) = tag;
            debug_assert!(number <= local.seen.of(origin) + 1, "a log has no gaps");
            let is_new = number > local.seen.of(origin);
            let reapplies_duplicates = !self.0.joins;
            if is_new || reapplies_duplicates {
                local.data.apply(tag, &operation);
            }
            if is_new {
                local.seen.add(origin, 1);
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
        // The wrapped process boots after a restart too, because that sets its timer.
        let replica = self.0.boot(me, None, &mut inner);
        let state = disk.unwrap_or(State { replica, log: Log::default() });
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
                // `start_round` applies the next update, if one remains, but does not return it.
                // Prepare the same operation beforehand, for the log.
                let number = state.replica.replica.seen.of(me) + 1;
                let tag = (me, number);
                let operation = state.replica.replica.data.prepare(tag);
                self.0.start_round(me, &mut state.replica, &mut inner);
                let was_applied = state.replica.replica.seen.of(me) == number;
                if was_applied {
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
