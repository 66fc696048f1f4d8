//! What consensus protocols share: values of one bit, how a decision is told, what must hold of it.

pub mod ben_or;
pub mod chandra_toueg;
pub mod flood_min;
pub mod flood_set;
pub mod gossip;
pub mod naive;
pub mod paxos;
pub mod rounds;
pub mod two_phase_commit;

use machine::{Machine, NodeId};
use std::collections::BTreeSet;
use std::fmt::{Display, Formatter, Result};

/// A value to agree on: 0 or 1.
pub type Bit = u8;

/// A protocol whose processes each start with a bit and should all decide the same one.
pub trait Consensus: Machine<Note = Note> {
    /// What each process starts with; the length is the number of processes.
    fn inputs(&self) -> &[Bit];

    /// What a process has decided; once it is some value it never changes.
    fn decision(state: &Self::State) -> Option<Bit>;
}

/// What a process says about itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    /// It enters a round (a ballot, a phase) of this number.
    Began(u32),
    /// It holds this value from now on, for a reason that the protocol gives.
    Adopted(Bit),
    /// Its coin shows this.
    Flipped(Bit),
    /// Its failure detector suspects a process.
    Suspects(NodeId),
    /// Its failure detector no longer does.
    Trusts(NodeId),
    /// Its checkpoint after so many requests is stable.
    Stable(u32),
    /// It decides, for ever.
    Decided(Bit),
}

impl Display for Note {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Began(round) => write!(f, "begins {round}"),
            Self::Adopted(value) => write!(f, "adopts {value}"),
            Self::Flipped(value) => write!(f, "flips {value}"),
            Self::Suspects(node) => write!(f, "suspects {node}"),
            Self::Trusts(node) => write!(f, "trusts {node}"),
            Self::Stable(number) => write!(f, "has stable checkpoint #{number}"),
            Self::Decided(value) => write!(f, "decides {value}"),
        }
    }
}

/// A value that may be none, in one letter: `0`, `1`, `⊥`.
#[must_use]
pub fn letter(value: Option<Bit>) -> char {
    match value {
        Some(0) => '0',
        Some(_) => '1',
        None => '⊥',
    }
}

/// The disk of a process whose crash is final (crash-stop): all it holds is whether it has crashed.
///
/// Started again it stands still, so whoever restarts processes cannot leave the model.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Crashed(pub bool);

/// What a run must never show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Broken {
    /// Two processes decided differently, or more than may.
    Agreement,
    /// A process decided what nobody proposed.
    Validity,
}

/// All that is wrong with these decisions.
///
/// `proposed` are the values that may be decided.
pub fn broken(proposed: &[Bit], decided: impl IntoIterator<Item = Bit>) -> Vec<Broken> {
    broken_set(proposed, 1, decided)
}

/// The same, where as many as `k` different values may be decided.
pub fn broken_set(proposed: &[Bit], k: u8, decided: impl IntoIterator<Item = Bit>) -> Vec<Broken> {
    let decided: Vec<Bit> = decided.into_iter().collect();
    let differ = decided.iter().collect::<BTreeSet<_>>().len() > usize::from(k);
    let invalid = decided.iter().any(|value| !proposed.contains(value));
    let found = [(differ, Broken::Agreement), (invalid, Broken::Validity)];
    found.into_iter().filter(|(is, _)| *is).map(|(_, what)| what).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decisions_are_judged() {
        assert_eq!(broken(&[1, 1, 0], [1, 1]), []);
        assert_eq!(broken(&[1, 1, 0], [1, 0]), [Broken::Agreement]);
        assert_eq!(broken(&[1, 1, 1], [0]), [Broken::Validity]);
        let both = [Broken::Agreement, Broken::Validity];
        assert_eq!(broken(&[1, 1, 1], [1, 0]), both, "a run can break both");
        assert_eq!(broken(&[], []), []);
    }
}
