//! The decisions that the four voters can still reach, computed round by round.
//!
//! A voter's next vote depends only on the votes that it counts, and no voter's choice restricts
//! another's. A round therefore leads to every combination of the voters' possible next votes, and
//! there are only sixteen states between rounds. The model checker's tests confirm the results
//! message by message.
//!
//! The results hold for [`Rule::FirstThree`](super::Rule::FirstThree). Between rounds, they also
//! hold with the timeout, because it may expire early, and three equal votes win among four too.

use super::{QUORUM, VOTERS, majority};
use crate::consensus::Bit;

/// The values that some future decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Valency {
    /// Only this value can be decided.
    Only(Bit),
    /// Both values can be decided.
    Both,
    /// No voter can decide, because too few are running.
    Neither,
}

/// One voter's position in a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Position {
    /// The voter is still counting.
    Counting {
        /// The numbers of 0s and of 1s that it has counted, including its own vote.
        counted: [u8; 2],
        /// The numbers of 0s and of 1s that are on their way to it.
        waiting: [u8; 2],
    },
    /// The voter has adopted this value for the next round.
    Adopted(Bit),
    /// The voter has crashed.
    Crashed,
}

/// A vote of each voter, or `None` for a voter that has crashed.
pub type Ballots = [Option<Bit>; VOTERS];

/// A set of values, with one bit for each.
type Values = u8;

impl Position {
    /// Returns each voter's position before any vote of a round has arrived.
    #[must_use]
    pub fn at_start(votes: Ballots) -> [Self; VOTERS] {
        let all = [0, 1].map(|value| votes.iter().filter(|it| **it == Some(value)).count() as u8);
        votes.map(|own| {
            let Some(own) = own else { return Self::Crashed };
            let counted = [u8::from(own == 0), u8::from(own == 1)];
            Self::Counting { counted, waiting: [all[0] - counted[0], all[1] - counted[1]] }
        })
    }

    /// Returns the voter's possible next votes, and the values that it can decide in this round.
    fn outcomes(self) -> (Vec<Option<Bit>>, Values) {
        let (counted, waiting) = match self {
            Self::Counting { counted, waiting } => (counted, waiting),
            Self::Adopted(value) => return (vec![Some(value)], 0),
            Self::Crashed => return (vec![None], 0),
        };
        let missing = QUORUM.saturating_sub(counted[0] + counted[1]);
        let zeros = (0..=missing.min(waiting[0])).filter(|zeros| missing - zeros <= waiting[1]);
        let (mut next, mut decided) = (Vec::new(), 0);
        for counts in zeros.map(|zeros| [counted[0] + zeros, counted[1] + missing - zeros]) {
            let value = majority(counts);
            next.push(Some(value));
            decided |= Values::from(counts[usize::from(value)] >= QUORUM) << value;
        }
        // A voter that can never finish the round is as silent as a crashed one.
        (if next.is_empty() { vec![None] } else { next }, decided)
    }
}

/// Returns the states in which a round can end, and the values that it can decide.
fn successors(positions: [Position; VOTERS]) -> (Vec<Ballots>, Values) {
    let (mut states, mut decided) = (vec![[None; VOTERS]], 0);
    for (voter, position) in positions.into_iter().enumerate() {
        let (votes, values) = position.outcomes();
        let with = |mut state: Ballots, vote| {
            state[voter] = vote;
            state
        };
        states = states.iter().flat_map(|it| votes.iter().map(|vote| with(*it, *vote))).collect();
        decided |= values;
    }
    (states, decided)
}

impl Valency {
    /// Returns the valency at the start of a round.
    #[must_use]
    pub fn between_rounds(votes: Ballots) -> Self {
        Self::within_round(Position::at_start(votes))
    }

    /// Returns the valency while the voters are at these positions in one round.
    #[must_use]
    pub fn within_round(positions: [Position; VOTERS]) -> Self {
        let (mut open, mut decided) = successors(positions);
        let mut seen = Vec::new();
        while let Some(state) = open.pop() {
            if !seen.contains(&state) {
                seen.push(state);
                let (next, values) = successors(Position::at_start(state));
                open.extend(next);
                decided |= values;
            }
        }
        match decided {
            0b00 => Self::Neither,
            0b01 => Self::Only(0),
            0b10 => Self::Only(1),
            _ => Self::Both,
        }
    }
}
