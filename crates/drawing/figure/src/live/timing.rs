//! The kinds of timing. A figure's kind decides what a change of settings does to the times of its
//! interventions.

use super::adjust::{Origin, Playhead};
use super::pair::Pair;
use super::scenario::Scenario;
use super::script::Script;

/// A figure's kind of timing, with the state that only this kind needs.
pub enum Timing {
    /// The interventions keep their times. A control turns this kind into [`Timing::Script`] if the
    /// run has a script.
    Plain {
        /// The run before the reader began to move the present control.
        origin: Option<Origin>,
    },
    /// A control has stretched the run's script. This kind lasts until any other change of the run.
    Script {
        /// The script with its original times.
        script: Box<Script>,
        /// The playhead after the last move of a control.
        playhead: Playhead,
        /// The run before the reader began to move the present control.
        origin: Origin,
    },
    /// Each change of settings performs a scenario again, until the reader changes the interventions.
    Scenario(Box<Scenario>),
    /// Two runs share a clock, so neither may stretch its script. Each may still have a scenario.
    Pair(Box<Pair>),
}

impl Default for Timing {
    fn default() -> Self {
        Self::Plain { origin: None }
    }
}

impl Timing {
    /// Returns the run before the reader began to move the present control.
    pub fn origin(&self) -> Option<&Origin> {
        match self {
            Self::Plain { origin } => origin.as_ref(),
            Self::Script { origin, .. } => Some(origin),
            Self::Scenario(_) | Self::Pair(_) => None,
        }
    }

    /// Returns the script with its original times, if a control has stretched it.
    pub fn script(&self) -> Option<&Script> {
        if let Self::Script { script, .. } = self { Some(script) } else { None }
    }

    /// Returns true if a control may stretch the run's script.
    pub fn allows_stretching(&self) -> bool {
        matches!(self, Self::Plain { .. } | Self::Script { .. })
    }

    /// Returns the scenario of the figure's own run, which is the first run of a pair.
    pub fn scenario(&self) -> Option<&Scenario> {
        match self {
            Self::Scenario(scenario) => Some(scenario),
            Self::Pair(pair) => pair.first_scenario.as_deref(),
            Self::Plain { .. } | Self::Script { .. } => None,
        }
    }

    pub fn scenario_mut(&mut self) -> Option<&mut Scenario> {
        match self {
            Self::Scenario(scenario) => Some(scenario),
            Self::Pair(pair) => pair.first_scenario.as_deref_mut(),
            Self::Plain { .. } | Self::Script { .. } => None,
        }
    }

    /// Removes the scenario of the figure's own run. A pair stays a pair.
    pub fn take_scenario(&mut self) -> Option<Box<Scenario>> {
        match std::mem::take(self) {
            Self::Scenario(scenario) => Some(scenario),
            other => {
                *self = other;
                self.pair_mut()?.first_scenario.take()
            }
        }
    }

    /// Gives the figure's own run a scenario. A pair stays a pair.
    pub fn set_scenario(&mut self, scenario: Box<Scenario>) {
        match self {
            Self::Pair(pair) => pair.first_scenario = Some(scenario),
            _ => *self = Self::Scenario(scenario),
        }
    }

    pub fn pair(&self) -> Option<&Pair> {
        if let Self::Pair(pair) = self { Some(pair) } else { None }
    }

    pub fn pair_mut(&mut self) -> Option<&mut Pair> {
        if let Self::Pair(pair) = self { Some(pair) } else { None }
    }

    /// Removes the second run of a pair. The first run keeps its scenario.
    pub fn take_pair(&mut self) -> Option<Box<Pair>> {
        match std::mem::take(self) {
            Self::Pair(mut pair) => {
                *self = pair.first_scenario.take().map_or_else(Self::default, Self::Scenario);
                Some(pair)
            }
            other => {
                *self = other;
                None
            }
        }
    }

    /// Adds or replaces the second run of a pair. The first run keeps its scenario.
    pub fn set_pair(&mut self, mut pair: Box<Pair>) {
        pair.first_scenario = self.take_scenario();
        *self = Self::Pair(pair);
    }
}
