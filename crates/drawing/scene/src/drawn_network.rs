//! The record of a drawn network, with which tests compare a picture and its run.

use crate::target::Target;

/// The state that one network in a picture shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DrawnNetwork {
    /// The time in the run, in microseconds.
    pub at: u64,
    /// False for another run that is shown for comparison.
    pub is_main_run: bool,
    /// True for a recorded example, which has its own clock and none of the link's faults.
    pub is_recording: bool,
    /// The drawn nodes.
    pub nodes: Vec<DrawnNode>,
}

impl DrawnNetwork {
    /// Returns the record of nodes of the main run, at a time in microseconds.
    #[must_use]
    pub fn new(at: u64, nodes: Vec<DrawnNode>) -> Self {
        Self { at, is_main_run: true, is_recording: false, nodes }
    }
}

/// The state that one node shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DrawnNode {
    /// The node's index in its run.
    pub index: usize,
    /// The node's target.
    pub target: Target,
    /// The text inside the node.
    pub value: String,
    /// True if the node is drawn as crashed.
    pub is_crashed: bool,
}
