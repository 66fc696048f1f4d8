//! The outcomes of sampled runs that test a defence against a threat.
//!
//! A run in which the threat never arose proves nothing, so it does not count as safe.

use figure::curves::{Series, Unit, occurred};
use i18n::tr;
use scene::Color;

/// The outcome of one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunOutcome {
    /// The run violates the property.
    Violating,
    /// The threat never arose.
    Untested,
    /// The threat arose, and the property holds.
    Safe,
}

impl RunOutcome {
    /// Classifies a run. A violation shows that the threat arose.
    #[must_use]
    pub const fn of(is_violated: bool, is_tested: bool) -> Self {
        match (is_violated, is_tested) {
            (true, _) => Self::Violating,
            (false, false) => Self::Untested,
            (false, true) => Self::Safe,
        }
    }

    /// Returns the run's value for a share of the tested runs.
    #[must_use]
    pub fn if_tested(self, event: bool) -> Option<f64> {
        occurred(event).filter(|_| self != Self::Untested)
    }

    /// Returns the run's values for the quantities of [`series`].
    #[must_use]
    pub fn values(self) -> [Option<f64>; 3] {
        [Self::Violating, Self::Untested, Self::Safe].map(|outcome| occurred(self == outcome))
    }
}

/// Returns the shares of all runs that are `violating`, `untested` and `safe`. The arguments are
/// the labels of the first and of the last.
#[must_use]
pub fn series(violating: &'static str, safe: &'static str) -> [Series; 3] {
    let share = |id, label, colour| Series { id, label, unit: Unit::PercentOfRuns, colour };
    [
        share("violating", violating, Color::Red),
        share("untested", tr!(const "runs that are not tested"), Color::Yellow),
        share("safe", safe, Color::Blue),
    ]
}
