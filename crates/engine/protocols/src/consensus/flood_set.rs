//! FloodSet: consensus in which every process broadcasts all the values it knows for f + 1 rounds.
//!
//! Follows N. Lynch, "Distributed Algorithms" (1996), section 6.2.1. The model has synchronous
//! rounds and at most f crashes. One of the f + 1 rounds has no crash, and after that round all
//! processes know the same values. With one round fewer, a crash in every round can hide a value
//! from some processes until the end. They then disagree, provided that two processes survive. For
//! n >= f + 2, no protocol needs fewer rounds (M. Aguilera and S. Toueg, "A Simple Bivalency Proof
//! that t-Resilient Consensus Requires t + 1 Rounds", IPL 71, 1999).

use crate::consensus::Bit;
use crate::consensus::rounds::{Inbox, Route, SynchronousProtocol};
use machine::NodeId;
use std::fmt::{Display, Formatter, Result};

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FloodSet {
    /// The input value of each process.
    pub inputs: Vec<Bit>,
    /// The number of rounds, at least 1. Tolerating f crashes takes f + 1.
    pub rounds: u32,
}

/// The values that a process knows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Values {
    known: [bool; 2],
}

impl Values {
    /// Adds a value, and returns true if it was new.
    pub(crate) fn insert(&mut self, value: Bit) -> bool {
        !std::mem::replace(&mut self.known[usize::from(value)], true)
    }

    /// Returns the only value, or the default 0 if there are several or none.
    #[must_use]
    pub(crate) fn only(self) -> Bit {
        Bit::from(self.known == [false, true])
    }

    /// Returns true if the set contains the value.
    #[must_use]
    pub fn contains(self, value: Bit) -> bool {
        self.known[usize::from(value)]
    }
}

/// `{0}`, `{1}`, `{0,1}`.
impl Display for Values {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.write_str(match self.known {
            [false, false] => "{}",
            [true, false] => "{0}",
            [false, true] => "{1}",
            [true, true] => "{0,1}",
        })
    }
}

impl SynchronousProtocol for FloodSet {
    type State = Values;
    type Msg = Values;

    fn processes(&self) -> usize {
        self.inputs.len()
    }

    fn rounds(&self) -> u32 {
        self.rounds
    }

    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn start(&self, me: NodeId) -> Values {
        let mut values = Values::default();
        values.insert(self.inputs[me.index()]);
        values
    }

    fn send(&self, state: &Values, _: Route) -> Option<Values> {
        Some(*state)
    }

    fn receive(&self, _: NodeId, state: &mut Values, _: u32, inbox: Inbox<'_, Self>) {
        let before = *state;
        for (_, values) in inbox.iter() {
            [0, 1].into_iter().filter(|&value| values.contains(value)).for_each(|value| {
                state.insert(value);
            });
        }
        debug_assert!([0, 1].iter().all(|&value| state.contains(value) || !before.contains(value)));
    }

    fn decide(&self, _: NodeId, state: &Values) -> Bit {
        state.only()
    }

    /// Counts one choice for each non-empty set of values and one for silence.
    fn byzantine_choices(&self, _: &Values, _: Route) -> u32 {
        4
    }

    fn byzantine_message(&self, _: &Values, _: Route, pick: u32) -> Option<Values> {
        // `pick` is a bit set of the values, and the empty set stands for silence.
        (pick > 0).then_some(Values { known: [pick & 1 == 1, pick & 2 == 2] })
    }
}
