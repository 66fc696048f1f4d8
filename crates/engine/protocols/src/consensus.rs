//! Consensus and related agreement problems with crash faults.
//!
//! Each process starts with an input, and all processes must decide the same value (agreement),
//! which one of them proposed (validity). The protocols differ in the assumptions that they make in
//! order to terminate:
//!
//! - [`naive`]: three simple rules that each give up one required property.
//! - [`voters`]: the simplest safe rule that tolerates a crash. Some of its runs never decide.
//! - [`ben_or`]: randomized consensus for asynchronous systems.
//! - [`chandra_toueg`] and [`paxos`]: always safe, and live once a coordinator or leader is stable.
//! - [`flood_set`] and [`flood_min`]: consensus and k-set agreement in synchronous [`rounds`].
//! - [`two_phase_commit`]: atomic commit, which blocks while its manager is down.
//! - [`gossip`]: epidemic dissemination of one value.
//!
//! This module defines their shared parts: the value type, the [`Consensus`] trait, the progress
//! notes and the safety checks. The Byzantine and CRDT families use these parts too.

pub mod ben_or;
pub mod chandra_toueg;
pub mod flood_min;
pub mod flood_set;
pub mod gossip;
pub mod naive;
pub mod paxos;
pub mod rounds;
pub mod two_phase_commit;
pub mod voters;

use crate::detector::SuspicionChange;
use machine::{Machine, NodeId};
use std::collections::BTreeSet;
use std::fmt::{Display, Formatter, Result};

/// A value to agree on: 0 or 1.
pub type Bit = u8;

/// A protocol whose processes each start with a bit and should all decide the same one.
pub trait Consensus: Machine<Note = Note> {
    /// Returns the input of each process. The length is the number of processes.
    fn inputs(&self) -> &[Bit];

    /// Returns the value that a process has decided, if any. A decision must never change.
    fn decision(state: &Self::State) -> Option<Bit>;
}

/// A progress event that a process reports about itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Note {
    /// The process enters the round, ballot or phase with this number.
    EnteredRound(u32),
    /// The process adopts this value. The reason depends on the protocol.
    Adopted(Bit),
    /// The process's coin shows this value.
    Flipped(Bit),
    /// The process's failure detector starts to suspect this node.
    Suspects(NodeId),
    /// The process's failure detector stops suspecting this node.
    Trusts(NodeId),
    /// The checkpoint after this number of requests becomes stable.
    Stable(u32),
    /// The process does not count this node's vote in this round, because it has enough votes.
    Ignored(NodeId, u32),
    /// The process makes its final decision.
    Decided(Bit),
}

impl From<SuspicionChange> for Note {
    fn from(change: SuspicionChange) -> Self {
        match change {
            SuspicionChange::Suspects(node) => Self::Suspects(node),
            SuspicionChange::Trusts(node) => Self::Trusts(node),
        }
    }
}

impl Display for Note {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::EnteredRound(round) => write!(f, "begins {round}"),
            Self::Adopted(value) => write!(f, "adopts {value}"),
            Self::Flipped(value) => write!(f, "flips {value}"),
            Self::Suspects(node) => write!(f, "suspects {node}"),
            Self::Trusts(node) => write!(f, "trusts {node}"),
            Self::Stable(number) => write!(f, "has stable checkpoint #{number}"),
            Self::Ignored(node, round) => write!(f, "ignores {node}'s vote in round {round}"),
            Self::Decided(value) => write!(f, "decides {value}"),
        }
    }
}

/// Returns an optional value as one character: `0`, `1` or `⊥`.
#[must_use]
pub fn bit_symbol(value: Option<Bit>) -> char {
    match value {
        Some(0) => '0',
        Some(_) => '1',
        None => '⊥',
    }
}

/// The disk of a crash-stop process. It records only that the process has crashed.
///
/// A restarted process stays inactive, so a driver that restarts processes cannot break the
/// crash-stop model.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CrashFlag(pub bool);

/// A safety property of consensus that a run has violated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SafetyViolation {
    /// Processes decided more distinct values than allowed. Consensus allows one.
    Agreement,
    /// A process decided a value that no process proposed.
    Validity,
}

/// Returns the safety properties of consensus that these decisions violate.
///
/// `proposed` holds the values that may be decided.
pub fn safety_violations(
    proposed: &[Bit],
    decided: impl IntoIterator<Item = Bit>,
) -> Vec<SafetyViolation> {
    k_set_violations(proposed, 1, decided)
}

/// Returns the safety properties of k-set agreement that these decisions violate. Up to `k`
/// distinct values may be decided.
pub fn k_set_violations(
    proposed: &[Bit],
    k: u8,
    decided: impl IntoIterator<Item = Bit>,
) -> Vec<SafetyViolation> {
    let decided: Vec<Bit> = decided.into_iter().collect();
    let disagree = decided.iter().collect::<BTreeSet<_>>().len() > usize::from(k);
    let invalid = decided.iter().any(|value| !proposed.contains(value));
    let checks = [(disagree, SafetyViolation::Agreement), (invalid, SafetyViolation::Validity)];
    checks.into_iter().filter(|(violated, _)| *violated).map(|(_, violation)| violation).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decisions_are_checked_for_agreement_and_validity() {
        assert_eq!(safety_violations(&[1, 1, 0], [1, 1]), []);
        assert_eq!(safety_violations(&[1, 1, 0], [1, 0]), [SafetyViolation::Agreement]);
        assert_eq!(safety_violations(&[1, 1, 1], [0]), [SafetyViolation::Validity]);
        let both = [SafetyViolation::Agreement, SafetyViolation::Validity];
        assert_eq!(safety_violations(&[1, 1, 1], [1, 0]), both, "a run can break both");
        assert_eq!(safety_violations(&[], []), []);
    }
}
