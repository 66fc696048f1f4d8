//! Divides a script into its *preparation*, which playback skips, and its *episode*.

use super::params::{Guard, Params};
use sim::{Input, Intervention};
use store_kit::cluster::param_groups::{Elections, Pace};
use store_kit::cluster::{ClusterReport, Episode};

/// The main run's script, as the narration needs it.
#[derive(Clone, Copy, Default)]
pub struct Script {
    /// The episode of both runs.
    pub episode: Episode,
    /// True if servers also crash outside the script.
    pub has_random_crashes: bool,
}

impl Params {
    /// Returns true if every request comes from a script or from the reader.
    pub fn is_manual(&self) -> bool {
        self.clients.pace == Pace::Manual && self.guard != Guard::Pbft
    }

    /// Returns true if the run has no steady traffic.
    pub fn is_scripted(&self) -> bool {
        self.clients.pace == Pace::Manual || self.guard == Guard::Pbft
    }
}

impl Script {
    /// Returns the script of the main run, which has these interventions.
    pub fn of(params: &Params, inputs: &[Input], report: &ClusterReport<'_>) -> Self {
        use Guard::{Fencing, Majority, Masking, Membership, ReadIndex, WriteBack};
        // An author who starts each election has also chosen the start of the picture.
        let has_preparation = params.is_manual() && params.elections == Elections::Automatic;
        let Some(first) = inputs.first().filter(|_| has_preparation) else {
            return Self::default();
        };
        let whole = Episode { start: first.at, initial: None };
        // The other mechanisms guard the first write itself.
        let needs_value = matches!(
            params.guard,
            Majority | ReadIndex | Fencing | WriteBack | Masking | Membership
        );
        let episode =
            Self::after_first_write(inputs, report).filter(|_| needs_value).unwrap_or(whole);
        Self { episode, has_random_crashes: params.faults.crashes > 0 }
    }

    /// Returns the episode of a script that completes a write before its first fault.
    fn after_first_write(inputs: &[Input], report: &ClusterReport<'_>) -> Option<Episode> {
        let write = report.operations().first()?;
        let index =
            inputs.iter().position(|it| !matches!(it.intervention, Intervention::Timeout(_)))?;
        let episode = Episode::after_first_write(report, inputs.get(index + 1)?.at)?;
        (inputs[index].at == write.invoked).then_some(episode)
    }
}
