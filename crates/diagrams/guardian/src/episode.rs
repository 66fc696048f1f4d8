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
    /// True if the preparation includes a partition and an election, so that only requests remain.
    pub starts_split: bool,
    /// True if servers also crash outside the script.
    pub has_random_crashes: bool,
}

impl Params {
    /// Returns true if every request comes from a script or from the reader.
    pub fn is_manual(&self) -> bool {
        self.clients.pace == Pace::Manual && self.guard != Guard::Pbft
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
        let whole = (Episode { start: first.at, initial: None }, false);
        // The other mechanisms guard the first write itself.
        let needs_value = matches!(
            params.guard,
            Majority | ReadIndex | Fencing | WriteBack | Masking | Membership
        );
        let (episode, starts_split) =
            Self::after_first_write(inputs, report).filter(|_| needs_value).unwrap_or(whole);
        Self { episode, starts_split, has_random_crashes: params.faults.crashes > 0 }
    }

    /// Returns the episode of a script that completes a write before its first fault, and true if it
    /// starts with two leaders.
    fn after_first_write(inputs: &[Input], report: &ClusterReport<'_>) -> Option<(Episode, bool)> {
        use Intervention::{Command, Partition, Timeout};
        let write = report.operations().first()?;
        let index = inputs.iter().position(|it| !matches!(it.intervention, Timeout(_)))?;
        let (next, starts_split) = match &inputs[index + 1..] {
            [
                Input { intervention: Partition(_), .. },
                Input { intervention: Timeout(_), .. },
                request @ Input { intervention: Command { .. }, .. },
                ..,
            ] => (request, true),
            later => (later.first()?, false),
        };
        let episode = Episode::after_first_write(report, next.at)?;
        (inputs[index].at == write.invoked).then_some((episode, starts_split))
    }
}
