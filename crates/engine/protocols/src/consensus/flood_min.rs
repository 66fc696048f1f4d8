//! FloodMin: k-set agreement in which every process repeatedly broadcasts the smallest value it
//! knows.
//!
//! Follows S. Chaudhuri, M. Herlihy, N. A. Lynch and M. R. Tuttle, "Tight bounds for k-set
//! agreement" (JACM 47(5), 2000). The model has synchronous rounds and at most f crashes. In one of
//! f/k + 1 rounds (rounded down), fewer than k processes crash. After that round, at most k
//! distinct minima remain. With k = 1, the problem is consensus.
//!
//! In the early-deciding variant, a process waits for a round in which it misses fewer than k more
//! messages than in the previous round. It then knows one of the k remaining minima, announces that
//! value in the next round and decides. If only f' processes crash, this takes at most f'/k + 2
//! rounds. No protocol needs fewer (Dolev, Reischuk and Strong, "Early stopping in Byzantine
//! agreement", JACM 37(4), 1990, for k = 1; Guerraoui, Herlihy and Pochon, "A topological treatment
//! of early-deciding set-agreement", OPODIS 2006).

use crate::consensus::Bit;
use crate::consensus::rounds::{Inbox, Route, SynchronousProtocol};
use machine::NodeId;
use std::fmt::{Display, Formatter, Result};

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FloodMin {
    /// The input value of each process.
    pub inputs: Vec<Bit>,
    /// The number of distinct values that may be decided, at least 1.
    pub k: u8,
    /// The maximum number of rounds, at least 1. Tolerating f crashes takes f/k + 1.
    pub rounds: u32,
    /// True if a process decides as early as it can.
    pub decides_early: bool,
}

/// The message that a process broadcasts in a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Message {
    /// The smallest value that the sender knows.
    pub minimum: Bit,
    /// True if the sender decides that value in this round.
    pub decides: bool,
}

/// The state of one process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The message to send in the next round.
    pub message: Message,
    /// The number of processes heard from in the last round, including this one.
    heard: u8,
    done: bool,
}

impl SynchronousProtocol for FloodMin {
    type State = State;
    type Msg = Message;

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
        let message = Message { minimum: self.inputs[me.index()], decides: false };
        State { message, heard: self.inputs.len() as u8, done: false }
    }

    fn send(&self, state: &State, _: Route) -> Option<Message> {
        Some(state.message)
    }

    fn receive(&self, _: NodeId, state: &mut State, _: u32, inbox: Inbox<'_, Self>) {
        // A process is done once it has broadcast its decision.
        state.done = state.message.decides;
        if state.done {
            return;
        }
        let messages = || inbox.iter().map(|(_, message)| message);
        let heard = messages().count() as u8 + 1;
        debug_assert!(
            usize::from(heard) <= self.inputs.len(),
            "each process sends at most one message per round"
        );
        // Outside the model, where messages are late or lost, a process may hear more than before.
        let newly_silent = state.heard.saturating_sub(heard);
        let can_decide = newly_silent < self.k || messages().any(|message| message.decides);
        let least = messages().map(|message| message.minimum).chain([state.message.minimum]).min();
        state.message = Message {
            minimum: least.unwrap_or_default(),
            decides: self.decides_early && can_decide,
        };
        state.heard = heard;
    }

    fn is_done(&self, state: &State) -> bool {
        state.done
    }

    fn decide(&self, _: NodeId, state: &State) -> Bit {
        state.message.minimum
    }

    /// Counts one choice for silence (choice 0) and one for each of the k + 1 values.
    fn byzantine_choices(&self, _: &State, _: Route) -> u32 {
        u32::from(self.k) + 2
    }

    fn byzantine_message(&self, _: &State, _: Route, pick: u32) -> Option<Message> {
        pick.checked_sub(1).map(|least| Message { minimum: least as Bit, decides: false })
    }
}

/// `1`, or `1!` if the sender decides that value.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{}{}", self.minimum, if self.decides { "!" } else { "" })
    }
}

/// `knows 1`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "knows {}", self.message.minimum)
    }
}
