//! The random faults that have made requests fail, as the record shows them.
//!
//! A partition makes some requests fail by design. Message loss and crashes make every store fail,
//! so a result must not present their failures as the price of a choice.

use super::params::Settings;
use figure::Cure;
use i18n::tr;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::reason::Obstacle;
use sim::LossReason;
use store_kit::cluster::{Circumstance, EventKind, Failure, Record, StoreEvent};

/// One kind of random fault, or both.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RandomFault {
    /// Messages were lost on working links.
    Loss,
    /// Replicas were down.
    Crashes,
    /// Both kinds.
    Both,
}

impl RandomFault {
    /// Returns the fault behind a failure, unless the partition or the store's design explains it.
    pub fn of(record: &Record, failure: Failure) -> Option<Self> {
        match failure.circumstance {
            Circumstance::Lost(_, LossReason::Random) => Some(Self::Loss),
            Circumstance::Lost(_, LossReason::Down) | Circumstance::Crashed => Some(Self::Crashes),
            Circumstance::Obstacle(Obstacle::TooFewReplies(_, spare), silence)
                if silence.blocked.len() <= spare.into() =>
            {
                Self::among(!silence.lost.is_empty(), !silence.down.is_empty())
            }
            Circumstance::Obstacle(..) if failure.is_leaderless() => {
                Self::of_missing_leader(record, failure)
            }
            Circumstance::Obstacle(..)
            | Circumstance::Lost(..)
            | Circumstance::InFlight(_)
            | Circumstance::Paused => None,
        }
    }

    /// Returns the fault that has left the majority side of a partition without a leader.
    fn of_missing_leader(record: &Record, Failure { at, node, .. }: Failure) -> Option<Self> {
        // Returns true if the side of `node` is a majority without the servers that are `missing`.
        let has_majority = |node: NodeId, at: Time, missing: NodeSet| {
            let sides = &record.connectivity_at(at).components;
            let count: usize = sides.iter().map(|side| side.len()).sum();
            sides.iter().any(|side| side.contains(node) && 2 * side.minus(missing).len() > count)
        };
        if !has_majority(node, at, NodeSet::default()) {
            return None;
        }
        if !has_majority(node, at, record.down_at(at)) {
            return Some(Self::Crashes);
        }
        let events = record.events_until(at);
        let won = events
            .iter()
            .rposition(|it| matches!(it.kind.note(), Some(StoreEvent::BecameLeader(_))))?;
        let leader = events[won].node;
        let end = events[won..].iter().find(|it| {
            it.node == leader
                && matches!(it.kind, EventKind::Crashed | EventKind::Noted(StoreEvent::SteppedDown))
        })?;
        // A leader steps down if too few replies arrive, although a majority may be running.
        let can_lead = |missing| has_majority(leader, end.at, missing);
        match can_lead(record.paused_at(end.at)) {
            true if end.kind != EventKind::Crashed && can_lead(record.down_at(end.at)) => {
                Some(Self::Loss)
            }
            true => Some(Self::Crashes),
            false => None,
        }
    }

    fn among(loss: bool, crashes: bool) -> Option<Self> {
        match (loss, crashes) {
            (true, true) => Some(Self::Both),
            (true, false) => Some(Self::Loss),
            (false, true) => Some(Self::Crashes),
            (false, false) => None,
        }
    }

    /// Returns the faults of two failures together.
    #[must_use]
    pub fn and(self, other: Self) -> Self {
        if self == other { self } else { Self::Both }
    }

    /// Keeps the faults that the settings switch on. A reader's own crash is not random.
    pub fn enabled_by(self, settings: &Settings) -> Option<Self> {
        Self::among(
            self != Self::Crashes && settings.network.loss > Ratio::ZERO,
            self != Self::Loss && settings.faults.crashes > 0,
        )
    }

    /// Returns a sentence that blames the faults.
    pub fn sentence(self) -> &'static str {
        match self {
            Self::Loss => tr!("Message loss made requests fail."),
            Self::Crashes => tr!("Random crashes made requests fail."),
            Self::Both => tr!("Loss and crashes made requests fail."),
        }
    }

    /// Returns the button that removes the faults.
    pub fn cure(self) -> Cure {
        let (loss, crashes) = (("loss", "0%".to_owned()), ("crash", "0".to_owned()));
        let (label, settings) = match self {
            Self::Loss => (tr!("Remove the message loss"), vec![loss]),
            Self::Crashes => (tr!("Stop the crashes"), vec![crashes]),
            Self::Both => (tr!("Remove the loss and the crashes"), vec![loss, crashes]),
        };
        Cure { label, settings }
    }
}
