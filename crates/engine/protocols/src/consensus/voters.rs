//! Four voters: the OneThirdRule algorithm for four processes (Charron-Bost and Schiper, "The
//! Heard-Of model", Distributed Computing 2009).
//!
//! In each round, a voter sends its vote to everyone, and adopts the majority of the first three
//! votes, including its own. If all three agree, it decides. It goes on voting, because the others
//! may still need its votes.
//!
//! A decision needs three equal votes in one round. Any three votes of that round include two of
//! them, so every voter adopts the decided value, and no other value can be decided. Three voters
//! have no such rule: a voter could wait for only two votes, which need not have a majority.

pub mod valency;

use crate::consensus::{Bit, Consensus, CrashFlag, Note};
use machine::{Effects, Event, Machine, NodeId, NodeSet, Time};
use std::fmt::{Display, Formatter, Result};

/// The number of voters.
pub const VOTERS: usize = 4;
/// The number of votes that a voter waits for, because one voter may have crashed.
pub const QUORUM: u8 = 3;

/// One vote of each voter.
pub type Votes = [Bit; VOTERS];

/// The rule, or one of its two edits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// Count the first three votes, and decide if they are equal.
    FirstThree,
    /// Decide the majority of the first three votes at once. Two voters may disagree.
    AtOnce,
    /// Wait this long for the fourth vote, and break a tie towards 0. A decision still needs three
    /// equal votes, so safety does not depend on the timeout.
    Timeout(Time),
}

/// The configuration, the same at every voter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Voters {
    /// The rule.
    pub rule: Rule,
    /// The first vote of each voter.
    pub inputs: Votes,
}

/// A vote in a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote {
    /// The round, counted from 1.
    pub round: u32,
    /// The value.
    pub value: Bit,
}

/// `vote 1 in round 2`.
impl Display for Vote {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "vote {} in round {}", self.value, self.round)
    }
}

/// The state of one voter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// The voter's own vote in its present round. A voter that has restarted has none.
    pub vote: Option<Vote>,
    /// The numbers of 0s and of 1s that the voter has counted in this round, including its own.
    pub counts: [u8; 2],
    /// The decision.
    pub decided: Option<Bit>,
    /// True if the timeout of this round has expired.
    has_timed_out: bool,
    /// The votes of later rounds, in the order of their arrival.
    early: Vec<Vote>,
}

/// `round 2, counted 1 + 0`, then `, decided 0`.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let Some(Vote { round, .. }) = self.vote else { return f.write_str("crashed") };
        write!(f, "round {round}, counted {} + {}", self.counts[0], self.counts[1])?;
        self.decided.map_or(Ok(()), |value| write!(f, ", decided {value}"))
    }
}

/// Returns the value that a voter adopts after it has counted these numbers of 0s and of 1s.
#[must_use]
pub fn majority([zeros, ones]: [u8; 2]) -> Bit {
    Bit::from(ones > zeros)
}

impl Rule {
    /// Returns the largest number of votes that a voter counts in one round.
    #[must_use]
    pub fn votes_max(self) -> u8 {
        if matches!(self, Self::Timeout(_)) { VOTERS as u8 } else { QUORUM }
    }
}

impl Voters {
    fn begin_round(&self, me: NodeId, state: &mut State, vote: Vote, out: &mut Effects<Self>) {
        out.note(Note::EnteredRound(vote.round));
        NodeSet::first(VOTERS).iter().filter(|to| *to != me).for_each(|to| out.send(to, vote));
        if let Rule::Timeout(timeout) = self.rule {
            out.set_timer((), timeout..=timeout);
        }
        (state.vote, state.counts, state.has_timed_out) = (Some(vote), [0; 2], false);
        state.counts[usize::from(vote.value)] = 1;
        for early in std::mem::take(&mut state.early) {
            self.count(state, early);
        }
    }

    /// Returns true if a vote is early enough to count, now or once its round begins.
    fn has_room(&self, state: &State, vote: Vote) -> bool {
        let Some(own) = state.vote.filter(|own| own.round <= vote.round) else { return false };
        let count = if own.round == vote.round {
            state.counts.iter().sum()
        } else {
            1 + state.early.iter().filter(|it| it.round == vote.round).count() as u8
        };
        count < self.rule.votes_max()
    }

    /// Counts a vote, keeps it for its round, or ignores it because it is late.
    fn count(&self, state: &mut State, vote: Vote) {
        if state.vote.is_some_and(|own| own.round < vote.round) {
            state.early.push(vote);
        } else if self.has_room(state, vote) {
            state.counts[usize::from(vote.value)] += 1;
        }
    }

    /// Finishes each round for which the voter has enough votes.
    fn finish_rounds(&self, me: NodeId, state: &mut State, out: &mut Effects<Self>) {
        while let Some(Vote { round, .. }) = state.vote {
            let needed = if state.has_timed_out { QUORUM } else { self.rule.votes_max() };
            if state.counts.iter().sum::<u8>() < needed {
                return;
            }
            let value = majority(state.counts);
            out.note(Note::Adopted(value));
            let is_certain = state.counts[usize::from(value)] >= QUORUM;
            if state.decided.is_none() && (is_certain || self.rule == Rule::AtOnce) {
                state.decided = Some(value);
                out.note(Note::Decided(value));
            }
            self.begin_round(me, state, Vote { round: round + 1, value }, out);
        }
    }
}

impl Machine for Voters {
    type State = State;
    type Disk = CrashFlag;
    type Msg = Vote;
    type Timer = ();
    type Note = Note;

    fn boot(&self, me: NodeId, crashed: CrashFlag, out: &mut Effects<Self>) -> State {
        let mut state = State::default();
        if !crashed.0 {
            let vote = Vote { round: 1, value: self.inputs[me.index()] };
            self.begin_round(me, &mut state, vote, out);
        }
        state
    }

    fn step(&self, me: NodeId, state: &mut State, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { from, msg } => {
                if !self.has_room(state, msg) {
                    out.note(Note::Ignored(from, msg.round));
                }
                self.count(state, msg);
            }
            Event::Timeout(()) => state.has_timed_out = true,
            Event::Command(_) | Event::Chosen(_) => {}
        }
        self.finish_rounds(me, state, out);
    }

    fn crash(&self, _: State) -> CrashFlag {
        CrashFlag(true)
    }
}

impl Consensus for Voters {
    fn inputs(&self) -> &[Bit] {
        &self.inputs
    }

    fn decision(state: &State) -> Option<Bit> {
        state.decided
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the state of A, whose first vote is 1, after some votes or timeouts.
    fn after(rule: Rule, events: &[Option<(u32, Bit)>]) -> State {
        let (voters, mut out) = (Voters { rule, inputs: [1; VOTERS] }, Effects::default());
        let mut state = voters.boot(NodeId(0), CrashFlag(false), &mut out);
        for event in events {
            let event = event.map_or(Event::Timeout(()), |(round, value)| Event::Message {
                from: NodeId(1),
                msg: Vote { round, value },
            });
            voters.step(NodeId(0), &mut state, event, &mut out);
        }
        state
    }

    fn outcome(state: &State) -> (u32, Bit, Option<Bit>) {
        let Vote { round, value } = state.vote.expect("a running voter");
        (round, value, state.decided)
    }

    #[test]
    fn a_voter_adopts_the_majority_of_three_votes_and_ignores_the_fourth() {
        let state = after(Rule::FirstThree, &[Some((1, 0)), Some((1, 0)), Some((1, 1))]);
        assert_eq!((outcome(&state), state.counts), ((2, 0, None), [1, 0]));
        let equal = after(Rule::FirstThree, &[Some((1, 1)), Some((1, 1))]);
        assert_eq!(outcome(&equal), (2, 1, Some(1)));
    }

    #[test]
    fn early_votes_count_in_the_order_of_their_arrival() {
        let early = [Some((2, 0)), Some((2, 0)), Some((2, 1)), Some((1, 1)), Some((1, 0))];
        assert_eq!(outcome(&after(Rule::FirstThree, &early)), (3, 0, None));
    }

    #[test]
    fn with_a_timeout_a_tie_gives_0_and_fewer_than_three_votes_give_nothing() {
        let rule = Rule::Timeout(Time::s(1));
        let three = [Some((1, 1)), Some((1, 0))];
        assert_eq!(outcome(&after(rule, &three)), (1, 1, None));
        assert_eq!(outcome(&after(rule, &[three[0], three[1], Some((1, 0))])), (2, 0, None));
        assert_eq!(outcome(&after(rule, &[three[0], three[1], None])), (2, 1, None));
        assert_eq!(outcome(&after(rule, &[three[0], None])), (1, 1, None));
    }
}
