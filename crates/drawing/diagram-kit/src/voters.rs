//! The parts that the pictures of the four voters share: their adversary, the record of their
//! rounds, the one painter of a round, and its narration.
//!
//! Every vote takes one *latency*, so the voters finish their rounds together. A *late* vote takes a
//! quarter of a latency more, and so arrives after its receiver has counted three votes.

pub mod glyph;
mod narration;
mod painter;
mod rounds;

pub use narration::{Chooser, cues, rule_sentence};
pub use painter::RoundPicture;
pub use rounds::{Delivery, Ending, Round, Rounds};

use crate::agreement::notation::{self, bit};
use crate::agreement::{ObservableConsensus, SketchedConsensus, erase_others};
use figure::sketch::Value;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::Bit;
use protocols::consensus::voters::{State, VOTERS, Vote, Voters, Votes, majority};
use sim::World;

/// Two votes against two, from which both values can be decided.
pub const TIE: Votes = [0, 0, 1, 1];

/// Returns all voters.
pub fn all() -> impl Iterator<Item = NodeId> + Clone {
    (0..VOTERS as u8).map(NodeId)
}

/// Returns the time by which a late vote is late.
pub fn lateness(latency: Time) -> Time {
    latency / 4
}

/// Returns the time after the end of a round at which its picture is complete.
pub fn rest(latency: Time) -> Time {
    latency * 3 / 10
}

/// Returns the voter whose vote the adversary makes late for `receiver`.
///
/// In a tie, each voter misses one opposite vote, and so keeps its own. Otherwise, it misses a vote
/// of the majority, so that it does not hear three equal votes.
pub fn adversarys_choice(votes: Votes, receiver: NodeId) -> NodeId {
    let ones: u8 = votes.iter().sum();
    let counts = [VOTERS as u8 - ones, ones];
    let missed =
        if counts[0] == counts[1] { 1 - votes[receiver.index()] } else { majority(counts) };
    let others = [2, 3, 1].map(|offset| (receiver.index() + offset) % VOTERS);
    NodeId(others.into_iter().find(|it| votes[*it] == missed).unwrap_or(others[0]) as u8)
}

/// Returns the round and a hash of the votes, if all voters have just begun that round undecided.
pub fn round_state_hash<'a>(states: impl Iterator<Item = Option<&'a State>>) -> Option<(u32, u64)> {
    let (mut round, mut votes) = (None, [0; VOTERS]);
    for (index, state) in states.enumerate() {
        let State { vote, counts: [zeros, ones], decided, .. } = *state?;
        let vote = vote.filter(|_| zeros + ones == 1 && decided.is_none())?;
        if *round.get_or_insert(vote.round) != vote.round {
            return None;
        }
        votes[index] = vote.value;
    }
    Some((round?, machine::stable_hash(&votes)))
}

impl ObservableConsensus for Voters {
    const DROPS_ARE_UNSENT: bool = true;

    fn describe_message(&Vote { round, value }: &Vote) -> String {
        notation::vote(value, round).1
    }

    fn message_label(vote: &Vote) -> String {
        tr!("vote {value}", value = bit(vote.value))
    }

    fn message_purpose(_: &Vote) -> &'static str {
        "vote"
    }

    fn describe_state(state: &State) -> String {
        let Some(Vote { round, value }) = state.vote else { return tr!("stopped").to_owned() };
        let (value, count) = (bit(value), state.counts[0] + state.counts[1]);
        tr!("it votes {value} in round {round}, and has counted one vote"
            | "it votes {value} in round {round}, and has counted {count} votes" % count)
    }

    fn round_state_hash(world: &World<Self>) -> Option<(u32, u64)> {
        round_state_hash(all().map(|it| world.state(it)))
    }
}

impl SketchedConsensus for Voters {
    fn known_to(&self, node: Option<NodeId>) -> Self {
        let mut known = self.clone();
        erase_others(&mut known.inputs, node.map(NodeId::index));
        known
    }

    fn message_look(vote: &Vote) -> (Value, String) {
        notation::vote(vote.value, vote.round)
    }

    fn vote(vote: &Vote) -> Option<(Option<u32>, Bit)> {
        Some((Some(vote.round), vote.value))
    }
}
