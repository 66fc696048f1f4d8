//! Divides a script into its *preparation*, which playback skips, and its *episode*.

use super::params::{Guard, Params};
use machine::Time;
use protocols::store::client::{Op, Value};
use sim::{Input, Intervention};
use store_kit::cluster::ClusterReport;
use store_kit::cluster::param_groups::{Elections, Pace};

/// The part of a run that playback shows.
#[derive(Clone, Copy, Default)]
pub struct Episode {
    /// The end of the preparation.
    pub start: Time,
    /// The value that the preparation has stored.
    pub initial: Option<Value>,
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

impl Episode {
    /// Returns the episode of the main run, which has these interventions.
    pub fn of(params: &Params, inputs: &[Input], report: &ClusterReport<'_>) -> Self {
        use Guard::{Fencing, Majority, Masking, Membership, ReadIndex, WriteBack};
        // An author who starts each election has also chosen the start of the picture.
        let has_preparation = params.is_manual() && params.elections == Elections::Automatic;
        let Some(first) = inputs.first().filter(|_| has_preparation) else {
            return Self::default();
        };
        let whole = Self { start: first.at, ..Self::default() };
        // The other mechanisms guard the first write itself.
        let needs_value = matches!(
            params.guard,
            Majority | ReadIndex | Fencing | WriteBack | Masking | Membership
        );
        let episode =
            Self::after_first_write(inputs, report).filter(|_| needs_value).unwrap_or(whole);
        Self { has_random_crashes: params.faults.crashes > 0, ..episode }
    }

    /// Returns the episode of a script that completes a write before its first fault.
    fn after_first_write(inputs: &[Input], report: &ClusterReport<'_>) -> Option<Self> {
        use Intervention::{Command, Partition, Timeout};
        let write = report.operations().first()?;
        let Op::Write(_, value) = write.op else { return None };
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
        let episode =
            Self { start: next.at, initial: Some(value), starts_split, ..Self::default() };
        (inputs[index].at == write.invoked && write.answered_by(next.at)).then_some(episode)
    }
}
