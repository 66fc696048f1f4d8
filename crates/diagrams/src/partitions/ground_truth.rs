//! The actual state of the links and processes, which no process can observe.

use super::params::{Direction, FaultyLinks, Params};
use super::record::Record;
use machine::{NodeId, NodeSet, Ratio, Time};
use scene::Token;
use sim::Network;

/// A kind of network fault, in the chapter's order and colours.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// No fault.
    Healthy,
    /// Messages are late, and some are lost.
    Degraded,
    /// The links alternate between failing and working.
    Flapping,
    /// Only one direction works.
    Asymmetric,
    /// No message arrives in either direction.
    Full,
}

impl FaultKind {
    /// All kinds, in display order.
    pub const ALL: [Self; 5] =
        [Self::Healthy, Self::Degraded, Self::Flapping, Self::Asymmetric, Self::Full];

    /// Classifies the fault settings. The settings are independent, so the kind is only a name for
    /// their combination.
    pub fn of(params: &Params) -> Self {
        if !params.has_fault() {
            Self::Healthy
        } else if params.flap {
            Self::Flapping
        } else if params.direction != Direction::Both {
            Self::Asymmetric
        } else if params.loss < Ratio::ONE {
            Self::Degraded
        } else {
            Self::Full
        }
    }

    /// Returns the name of the kind.
    pub fn label(self) -> &'static str {
        match self {
            Self::Healthy => "healthy",
            Self::Degraded => "degraded",
            Self::Flapping => "flapping",
            Self::Asymmetric => "asymmetric",
            Self::Full => "full",
        }
    }

    /// Describes the kind in one sentence.
    pub fn meaning(self) -> &'static str {
        match self {
            Self::Healthy => "Every message arrives in time.",
            Self::Degraded => "Some messages are lost, and others are late.",
            Self::Flapping => "The links alternate between failing and working.",
            Self::Asymmetric => "Messages pass in only one direction.",
            Self::Full => "Nothing passes in either direction.",
        }
    }

    /// Returns the kind's colour.
    pub fn colour(self) -> Token {
        match self {
            Self::Healthy => Token::Green,
            Self::Degraded => Token::Yellow,
            Self::Flapping => Token::Orange,
            Self::Asymmetric | Self::Full => Token::Red,
        }
    }

    /// Describes the fault settings: the links, the direction, the loss rate and any flapping.
    pub fn describe(params: &Params) -> String {
        if !params.has_fault() {
            return "no fault".to_owned();
        }
        let faulty_links = match params.faulty_links {
            FaultyLinks::All => "all links",
            FaultyLinks::Node => "links of A",
            FaultyLinks::Side => "links between two sides",
            FaultyLinks::Pair => "the link between A and B",
        };
        let direction = match params.direction {
            Direction::Both => "both ways",
            Direction::In => "towards A",
            Direction::Out => "from A",
        };
        let flapping = if params.flap { ", flapping" } else { "" };
        let percent_milli = i64::from(params.loss.as_ppm() / 10);
        let share = scene::number::fixed(percent_milli, 1);
        format!("{faulty_links}, {direction}, {share} % lost{flapping}")
    }
}

/// The state of one direction of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkState {
    /// The link has no fault.
    Good,
    /// The link loses or delays messages, but some arrive.
    Poor,
    /// The link is flapping and currently works.
    FlappingUp,
    /// No message arrives.
    Dead,
}

impl LinkState {
    /// Returns a short label.
    pub fn label(self) -> &'static str {
        match self {
            Self::Good => "working",
            Self::Poor => "degraded",
            Self::FlappingUp => "working for now",
            Self::Dead => "down",
        }
    }

    /// Describes the effect on messages.
    pub fn meaning(self) -> &'static str {
        match self {
            Self::Good => "messages arrive in time",
            Self::Poor => "messages are lost or late",
            Self::FlappingUp => "messages arrive for now, but the link is flapping",
            Self::Dead => "nothing arrives",
        }
    }

    /// Returns the id of the state's legend symbol.
    pub fn symbol_id(self) -> &'static str {
        match self {
            Self::Good => "good",
            Self::Poor => "poor",
            Self::FlappingUp => "resting",
            Self::Dead => "dead",
        }
    }
}

/// The data that determines the actual state of the links and processes.
#[derive(Clone, Copy)]
pub struct GroundTruth<'a> {
    /// The network, including its scheduled faults.
    pub network: &'a Network,
    /// The record of the run, which holds the crashes and the manually disconnected links.
    pub record: &'a Record,
}

impl GroundTruth<'_> {
    /// Returns the state of the direction `from` -> `to`.
    pub fn link_state(&self, (from, to): (NodeId, NodeId), now: Time) -> LinkState {
        let is_blocked =
            self.record.blocked_links_at(now).is_some_and(|blocked| blocked.is_blocked(from, to));
        let in_fault_window =
            || self.network.fault_windows.iter().any(|window| window.covers((from, to), now));
        match self.network.fault((from, to), now) {
            _ if is_blocked => LinkState::Dead,
            Some(fault) if fault.loss == Ratio::ONE => LinkState::Dead,
            Some(_) => LinkState::Poor,
            // A fault that is scheduled now but not in effect is between two flaps.
            None if in_fault_window() => LinkState::FlappingUp,
            None => LinkState::Good,
        }
    }

    /// Returns the processes that are down at `now`.
    pub fn down(&self, now: Time) -> NodeSet {
        self.record.down(now)
    }
}

/// A detector's opinion of a process, compared with the actual state of that process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DetectionOutcome {
    /// The process is trusted and is up.
    CorrectlyTrusted,
    /// The process is suspected and has crashed.
    Detected,
    /// The process is suspected and is up, but none of its messages arrive.
    Partitioned,
    /// The process is suspected, although it is up and its messages arrive.
    FalseAlarm,
    /// The process is trusted but has crashed.
    Missed,
}

impl DetectionOutcome {
    /// Classifies a detector's output, given the state of the monitored process and of the link
    /// from it.
    pub fn of(suspected: bool, down: bool, link: LinkState) -> Self {
        match (suspected, down) {
            (false, false) => Self::CorrectlyTrusted,
            (true, true) => Self::Detected,
            (false, true) => Self::Missed,
            (true, false) if link == LinkState::Dead => Self::Partitioned,
            (true, false) => Self::FalseAlarm,
        }
    }

    /// Returns a short label.
    pub fn label(self) -> &'static str {
        match self {
            Self::CorrectlyTrusted => "trusted, up",
            Self::Detected => "suspected, crashed",
            Self::Partitioned => "suspected, up but partitioned",
            Self::FalseAlarm => "suspected, up: wrong",
            Self::Missed => "trusted, crashed: missed",
        }
    }
}
