//! The phase king algorithm: in each of f + 1 phases, the processes vote, and a rotating king
//! breaks close votes.
//!
//! This is the king algorithm of Berman, Garay and Perry, "Towards Optimal Distributed Consensus"
//! (FOCS 1989), in the simple form with two rounds per phase from Attiya and Welch, "Distributed
//! Computing" (2nd ed. 2004), section 5.2.5. It needs n > 4f and 2(f + 1) rounds, and its messages
//! are single bits. A form with three rounds per phase needs only n > 3f.
//!
//! At least one of the f + 1 kings is correct, and all correct processes agree after that king's
//! phase. They keep agreeing, because their unanimous vote is never close. A missing message counts
//! as 0.

use crate::consensus::Bit;
use crate::consensus::rounds::{Inbox, Route, SynchronousProtocol};
use machine::{NodeId, NodeSet};
use std::fmt::{Display, Formatter, Result};

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PhaseKing {
    /// The input value of each process.
    pub inputs: Vec<Bit>,
    /// The number of Byzantine nodes tolerated. A majority of at most n/2 + f votes is close.
    pub f: u32,
    /// The number of two-round phases, between 1 and the number of processes. Tolerating f
    /// Byzantine nodes takes f + 1.
    pub phases: u32,
}

/// A message of a phase's first or second round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// The sender's preferred value.
    Vote(Bit),
    /// The majority value that the king counted.
    King(Bit),
}

/// `x=1`, `K(1)`.
impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Vote(value) => write!(f, "x={value}"),
            Self::King(value) => write!(f, "K({value})"),
        }
    }
}

/// The state of one process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The preferred value. After a phase's first round, it is the majority value.
    preference: Bit,
    /// The number of votes for that value in this phase, or 0 before the vote.
    votes: u32,
}

/// `1×4`: prefers 1, for which four have voted.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        if self.votes == 0 {
            return write!(f, "{}", self.preference);
        }
        write!(f, "{}×{}", self.preference, self.votes)
    }
}

impl PhaseKing {
    /// Returns the king of the phase that contains this round.
    #[must_use]
    pub fn king(&self, round: u32) -> NodeId {
        NodeId(((round - 1) / 2) as u8)
    }
}

fn is_voting_round(round: u32) -> bool {
    round % 2 == 1
}

impl SynchronousProtocol for PhaseKing {
    type State = State;
    type Msg = Message;

    fn processes(&self) -> usize {
        self.inputs.len()
    }

    fn rounds(&self) -> u32 {
        2 * self.phases
    }

    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn start(&self, me: NodeId) -> State {
        State { preference: self.inputs[me.index()], votes: 0 }
    }

    fn send(&self, state: &State, route: Route) -> Option<Message> {
        if is_voting_round(route.round) {
            return Some(Message::Vote(state.preference));
        }
        (route.from == self.king(route.round)).then_some(Message::King(state.preference))
    }

    fn receive(&self, me: NodeId, state: &mut State, round: u32, inbox: Inbox<'_, Self>) {
        let n = self.inputs.len() as u32;
        if is_voting_round(round) {
            let voted_one = |from| {
                let is_own_vote = from == me && state.preference == 1;
                is_own_vote || inbox.from(from) == Some(&Message::Vote(1))
            };
            let ones =
                NodeSet::first(self.inputs.len()).iter().filter(|&from| voted_one(from)).count();
            let ones = ones as u32;
            let preference = Bit::from(2 * ones > n);
            *state = State { preference, votes: if preference == 1 { ones } else { n - ones } };
            debug_assert!(
                2 * state.votes >= n && state.votes <= n,
                "the preferred value has at least half of the votes"
            );
            return;
        }
        let king = self.king(round);
        // More than n/2 + f votes include an honest majority, which the king has counted too.
        let is_close = 2 * state.votes <= n + 2 * self.f;
        if is_close && king != me {
            state.preference = Bit::from(inbox.from(king) == Some(&Message::King(1)));
        }
        state.votes = 0;
    }

    fn decide(&self, _: NodeId, state: &State) -> Bit {
        state.preference
    }

    /// Counts one choice for each value. Silence is equivalent to sending 0.
    fn byzantine_choices(&self, _: &State, route: Route) -> u32 {
        if is_voting_round(route.round) || route.from == self.king(route.round) { 2 } else { 1 }
    }

    fn byzantine_message(&self, state: &State, route: Route, pick: u32) -> Option<Message> {
        let pick = pick as Bit;
        self.send(state, route).map(|honest| match honest {
            Message::Vote(_) => Message::Vote(pick),
            Message::King(_) => Message::King(pick),
        })
    }
}
