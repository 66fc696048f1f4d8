//! FloodMin: everybody tells everybody the least value that it knows, and at most k values are decided.
//!
//! After S. Chaudhuri, M. Herlihy, N. A. Lynch and M. R. Tuttle, "Tight bounds for k-set agreement" (JACM 47(5), 2000):
//! synchronous rounds, at most f crashes. In one of f/k + 1 rounds (rounded down) fewer than k crash, and after that
//! at most k least values are left. With k = 1 that is consensus.
//!
//! Who may decide early does so a round after one in which it missed fewer than k more than before: it then knows one
//! of the k least values that are left, and has told all so. If only f' crash, that takes at most f'/k + 2 rounds, and no
//! protocol needs fewer (Dolev, Reischuk and Strong, "Early stopping in Byzantine agreement", JACM 37(4), 1990, for
//! k = 1; Guerraoui, Herlihy and Pochon, "A topological treatment of early-deciding set-agreement", OPODIS 2006).

use crate::consensus::Bit;
use crate::consensus::rounds::{Inbox, Synchronous, Way};
use machine::NodeId;
use std::fmt::{Display, Formatter, Result};

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FloodMin {
    /// What each process starts with.
    pub inputs: Vec<Bit>,
    /// How many different values may be decided, at least 1.
    pub k: u8,
    /// How many rounds at most, at least 1: f/k + 1 for f crashes.
    pub rounds: u32,
    /// Whether a process decides as soon as it can.
    pub early: bool,
}

/// What a process tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Word {
    /// The least value that it knows.
    pub least: Bit,
    /// Whether it decides that in this round.
    pub decides: bool,
}

/// What a process knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// What it tells in the next round.
    pub word: Word,
    /// How many it heard in the last one, itself included.
    heard: u8,
    done: bool,
}

impl Synchronous for FloodMin {
    type State = State;
    type Msg = Word;

    fn processes(&self) -> usize {
        self.inputs.len()
    }

    fn rounds(&self) -> u32 {
        self.rounds
    }

    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn k(&self) -> u8 {
        self.k
    }

    fn start(&self, me: NodeId) -> State {
        let word = Word { least: self.inputs[me.index()], decides: false };
        State { word, heard: self.inputs.len() as u8, done: false }
    }

    fn send(&self, state: &State, _: Way) -> Option<Word> {
        Some(state.word)
    }

    fn receive(&self, _: NodeId, state: &mut State, _: u32, inbox: Inbox<'_, Self>) {
        // All have been told what it decides.
        state.done = state.word.decides;
        if state.done {
            return;
        }
        let words = || inbox.iter().map(|(_, word)| word);
        let heard = words().count() as u8 + 1;
        debug_assert!(usize::from(heard) <= self.inputs.len(), "one word from each");
        // Outside the model, where messages are late or lost, a process may hear more than before.
        let sure = state.heard.saturating_sub(heard) < self.k || words().any(|word| word.decides);
        let least = words().map(|word| word.least).chain([state.word.least]).min();
        state.word = Word { least: least.unwrap_or_default(), decides: self.early && sure };
        state.heard = heard;
    }

    fn is_done(&self, state: &State) -> bool {
        state.done
    }

    fn decide(&self, _: NodeId, state: &State) -> Bit {
        state.word.least
    }

    /// Any value, or none at all.
    fn lies(&self, _: &State, _: Way) -> u32 {
        u32::from(self.k) + 2
    }

    fn lie(&self, _: &State, _: Way, pick: u32) -> Option<Word> {
        pick.checked_sub(1).map(|least| Word { least: least as Bit, decides: false })
    }
}

/// `1`, or `1!` if it decides that.
impl Display for Word {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{}{}", self.least, if self.decides { "!" } else { "" })
    }
}

/// `knows 1`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "knows {}", self.word.least)
    }
}
