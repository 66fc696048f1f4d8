//! The state that decides what a change of settings does to the times of a figure's interventions.

use super::adjust::{Origin, Playhead};
use super::pair::Pair;
use super::scenario::Scenario;
use super::script::Script;

/// A figure's timing. By default, the interventions keep their times. A figure with a scenario or
/// a pair has no origin and no script.
#[derive(Default)]
pub struct Timing {
    /// The run before the reader began to move the present control.
    pub origin: Option<Origin>,
    /// The script that a control has stretched, with its original times, and the playhead after the
    /// last move of a control. It lasts until any other change of the run.
    pub script: Option<(Box<Script>, Playhead)>,
    /// The scenario that each change of settings performs again, until the reader changes the
    /// interventions.
    pub scenario: Option<Box<Scenario>>,
    /// Sentences about what happened in place of the author's outcome, after an edited link's scenario
    /// was performed. Their ids are marked.
    pub edit_deviation: Option<String>,
    /// The second run. The two runs share a clock, so neither may stretch its script. Each may
    /// still have a scenario.
    pub pair: Option<Box<Pair>>,
}

impl Timing {
    /// Returns true if a control may stretch the run's script.
    pub fn allows_stretching(&self) -> bool {
        self.scenario.is_none() && self.pair.is_none()
    }

    /// Makes the present times the original ones.
    pub fn stop_stretching(&mut self) {
        (self.origin, self.script) = (None, None);
    }
}
