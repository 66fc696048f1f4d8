//! The objects in this diagram that a user can point at.

use scene::{Target, targets};

targets! {
    /// The parts of the picture that only this diagram has.
    pub enum GuardianTarget {
        /// The step that the guard prevented.
        PreventedStep = "stopped",
        /// The verdict of the run with the guard.
        VerdictWith = "said:with",
        /// The verdict of the run without the guard.
        VerdictWithout = "said:without",
        /// The card of one of the five links, by index.
        Chain(usize) = "chain",
        /// The ghost of the control run, which turns the mechanism on or off.
        Switch = "switch",
        /// The evidence that a server has collected.
        Evidence = "evidence",
        /// The action that the server takes or withholds.
        Action = "action",
        /// A target of the control run, in the view "Both runs".
        InControlRun(Target) = "twin",
    }
}

impl GuardianTarget {
    /// Returns the target of the verdict on the run in which the mechanism is `on`.
    pub fn verdict(on: bool) -> Self {
        if on { Self::VerdictWith } else { Self::VerdictWithout }
    }
}
