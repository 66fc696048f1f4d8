//! The actual state of the links and processes, which no process can observe.

use super::params::{Direction, FaultyLinks, Params};
use super::record::Record;
use super::text;
use i18n::tr;
use machine::{NodeId, NodeSet, Ratio, Time};
use scene::Color;
use sim::Network;

/// A kind of network fault, in the chapter's order and colours.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// No fault.
    Healthy,
    /// Messages are late, or some are lost, in one direction or both.
    Degraded,
    /// The links alternate between failing and working.
    Flapping,
    /// Only one direction works.
    Asymmetric,
    /// No message arrives in either direction.
    Full,
}

/// The effect of the fault on a link that still delivers some messages.
#[derive(Clone, Copy)]
pub enum Degradation {
    /// Some messages are lost, and the others take their usual time.
    Loss,
    /// Messages are late, and none is lost.
    Delay,
    /// Messages are late, and some are lost.
    Both,
}

impl Degradation {
    /// Classifies the fault settings.
    pub fn of(params: &Params) -> Self {
        if params.extra_delay == Time::ZERO {
            Self::Loss
        } else if params.loss.max(params.background_loss) == Ratio::ZERO {
            Self::Delay
        } else {
            Self::Both
        }
    }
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
        } else if params.loss < Ratio::ONE {
            Self::Degraded
        } else if params.direction != Direction::Both {
            Self::Asymmetric
        } else {
            Self::Full
        }
    }

    /// Returns the id of the kind, in targets and as the value of the parameter `kind`.
    pub fn id(self) -> &'static str {
        match self {
            Self::Healthy => "healthy",
            Self::Degraded => "degraded",
            Self::Flapping => "flapping",
            Self::Asymmetric => "asymmetric",
            Self::Full => "full",
        }
    }

    /// Returns the name of the kind.
    pub fn label(self) -> &'static str {
        match self {
            Self::Healthy => tr!("healthy"),
            Self::Degraded => tr!("degraded"),
            Self::Flapping => tr!("flapping"),
            Self::Asymmetric => tr!("asymmetric"),
            Self::Full => tr!("full"),
        }
    }

    /// Describes the kind in one sentence.
    pub fn meaning(self) -> &'static str {
        match self {
            Self::Healthy => tr!("Every message arrives in time."),
            Self::Degraded => tr!("Some messages are lost, and others are late."),
            Self::Flapping => tr!("The links alternate between failing and working."),
            Self::Asymmetric => tr!("Messages pass in only one direction."),
            Self::Full => tr!("Nothing passes in either direction."),
        }
    }

    /// Returns the kind's colour.
    pub fn colour(self) -> Color {
        match self {
            Self::Healthy => Color::Green,
            Self::Degraded => Color::Yellow,
            Self::Flapping => Color::Orange,
            Self::Asymmetric | Self::Full => Color::Red,
        }
    }

    /// Describes the fault settings: the links, the direction, the loss rate and any flapping.
    pub fn describe(params: &Params) -> String {
        if !params.has_fault() {
            return tr!("no fault").to_owned();
        }
        let (first, second) = text::ids((NodeId(0), NodeId(1)));
        let links = match params.faulty_links {
            FaultyLinks::All => tr!("all links").to_owned(),
            FaultyLinks::Node => tr!("links of {first}"),
            FaultyLinks::Side => tr!("links between two sides").to_owned(),
            FaultyLinks::Pair => tr!("the link between {first} and {second}"),
        };
        let direction = match params.direction {
            Direction::Both => tr!("both ways").to_owned(),
            Direction::In => tr!("towards {first}"),
            Direction::Out => tr!("from {first}"),
        };
        let percent_milli = i64::from(params.loss.as_ppm() / 10);
        let share = scene::number::fixed(percent_milli, 1);
        match params.flap {
            true => tr!("{links}, {direction}, {share} % lost, flapping"),
            false => tr!("{links}, {direction}, {share} % lost"),
        }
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
            Self::Good => tr!("link" => "working"),
            Self::Poor => tr!("link" => "degraded"),
            Self::FlappingUp => tr!("link" => "working for now"),
            Self::Dead => tr!("link" => "down"),
        }
    }

    /// Describes the effect on the messages in one direction.
    pub fn meaning(self, link: (NodeId, NodeId)) -> String {
        let (from, to) = text::ids(link);
        match self {
            Self::Good => tr!("The link from {from} to {to} has no fault."),
            Self::Poor => tr!("The link from {from} to {to} loses or delays messages."),
            Self::FlappingUp => tr!("The link from {from} to {to} works for now, but is flapping."),
            Self::Dead => tr!("The link from {from} to {to} loses every message."),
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
            self.record.blocked_at(now).is_some_and(|blocked| blocked.is_blocked(from, to));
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
        self.record.down_at(now)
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
            Self::CorrectlyTrusted => tr!("trusted, up"),
            Self::Detected => tr!("suspected, crashed"),
            Self::Partitioned => tr!("suspected, up but partitioned"),
            Self::FalseAlarm => tr!("suspected, up: wrong"),
            Self::Missed => tr!("trusted, crashed: missed"),
        }
    }
}
