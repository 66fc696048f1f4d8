//! The adversary's moves, and their text form in links.

use crate::nodes::NodeSet;
use challenge_format::NODES_MAX;
use std::fmt::{self, Display, Formatter};

/// The origin of a message or a timer, which identifies it whatever it contains.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Origin {
    /// The number of the step that created it, counted from 1. The nodes start in step 0.
    pub step: u16,
    /// Its position among the messages and timers of that step.
    pub index: u8,
}

/// One move of the adversary.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Write {
        node: u8,
        request: u8,
        value: u8,
    },
    Read {
        node: u8,
        request: u8,
    },
    Propose {
        node: u8,
        value: u8,
    },
    /// A message arrives, or a timer expires.
    Deliver(Origin),
    /// A message is lost.
    Lose(Origin),
    /// A copy of a message arrives, and the message stays in flight.
    Duplicate(Origin),
    Crash(u8),
    /// A node starts again with only its disk. If it was running, it crashes in the same step.
    Restart(u8),
    /// A partition separates the nodes from the others.
    Isolate(NodeSet),
    Heal,
    /// The network becomes calm, and stays calm.
    Calm,
    /// Time advances by a number of milliseconds.
    Wait(u32),
    /// The writes end. From here on, all reads must agree.
    Settle,
}

impl Step {
    /// Returns the message or the timer that the step concerns.
    pub fn origin(self) -> Option<Origin> {
        match self {
            Self::Deliver(origin) | Self::Lose(origin) | Self::Duplicate(origin) => Some(origin),
            _ => None,
        }
    }

    /// Returns the same step in an edited run, or `None` if its message or timer no longer exists.
    ///
    /// An origin names a step by its number, and an edit changes those numbers. `new_numbers` has
    /// the new number of each earlier step from step 0 on, or `None` if that step is gone.
    pub fn renumbered(mut self, new_numbers: &[Option<u16>]) -> Option<Self> {
        if let Self::Deliver(origin) | Self::Lose(origin) | Self::Duplicate(origin) = &mut self {
            origin.step = new_numbers[usize::from(origin.step)]?;
        }
        Some(self)
    }

    /// Reads the text form of a step, such as `w0-1-1` or `d3-0`.
    pub fn parse(text: &str) -> Option<Self> {
        let (kind, rest) = text.split_at_checked(1)?;
        let numbers = rest.split_terminator('-').map(|number| number.parse::<u32>().ok());
        let numbers: Vec<u32> = numbers.collect::<Option<_>>()?;
        let byte = |number: u32| u8::try_from(number).ok();
        let node = |number: u32| byte(number).filter(|node| usize::from(*node) < NODES_MAX);
        let origin =
            |step, index| Some(Origin { step: u16::try_from(step).ok()?, index: byte(index)? });
        Some(match (kind, &numbers[..]) {
            ("w", &[node_id, id, value]) => {
                Self::Write { node: node(node_id)?, request: byte(id)?, value: byte(value)? }
            }
            ("r", &[node_id, id]) => Self::Read { node: node(node_id)?, request: byte(id)? },
            ("p", &[node_id, value @ 0..=1]) => {
                Self::Propose { node: node(node_id)?, value: byte(value)? }
            }
            ("d", &[step, index]) => Self::Deliver(origin(step, index)?),
            ("l", &[step, index]) => Self::Lose(origin(step, index)?),
            ("x", &[node_id]) => Self::Crash(node(node_id)?),
            ("c", &[step, index]) => Self::Duplicate(origin(step, index)?),
            ("u", &[node_id]) => Self::Restart(node(node_id)?),
            ("i", ids @ [_, ..]) => {
                let add = |set: NodeSet, id: &u32| Some(set.with(node(*id)?));
                Self::Isolate(ids.iter().try_fold(NodeSet::default(), add)?)
            }
            ("g", []) => Self::Calm,
            ("h", []) => Self::Heal,
            ("t", &[ms]) => Self::Wait(ms),
            ("s", []) => Self::Settle,
            _ => return None,
        })
    }
}

impl Display for Step {
    fn fmt(&self, out: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Write { node, request, value } => write!(out, "w{node}-{request}-{value}"),
            Self::Read { node, request } => write!(out, "r{node}-{request}"),
            Self::Propose { node, value } => write!(out, "p{node}-{value}"),
            Self::Deliver(Origin { step, index }) => write!(out, "d{step}-{index}"),
            Self::Lose(Origin { step, index }) => write!(out, "l{step}-{index}"),
            Self::Crash(node) => write!(out, "x{node}"),
            Self::Duplicate(Origin { step, index }) => write!(out, "c{step}-{index}"),
            Self::Restart(node) => write!(out, "u{node}"),
            Self::Isolate(nodes) => {
                let ids: Vec<String> = nodes.iter().map(|node| node.to_string()).collect();
                write!(out, "i{}", ids.join("-"))
            }
            Self::Calm => write!(out, "g"),
            Self::Heal => write!(out, "h"),
            Self::Wait(ms) => write!(out, "t{ms}"),
            Self::Settle => write!(out, "s"),
        }
    }
}
