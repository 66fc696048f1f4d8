//! Reports a change of settings that leaves the run or its result as it was, so that the control
//! does not seem broken.

use super::Figure;
use super::any_params::Params;
use super::script::without_faults;
use crate::curves::grid;
use crate::diagram::Preserved;
use crate::metric::Amount;
use crate::{CueKind, Fingerprint, Headline, OutcomeKind, VerdictStatus};
use machine::Time;

/// The values by which two computed runs are compared.
#[derive(PartialEq)]
struct RunSummary {
    fingerprint: Fingerprint,
    end: Time,
    events: Vec<(Time, CueKind)>,
    verdicts: Vec<(&'static str, VerdictStatus)>,
    metrics: Vec<(&'static str, Option<Amount>)>,
}

/// The settings, the run and the result before a reader's change.
pub struct Baseline {
    params: Params,
    run: RunSummary,
    result: Option<(OutcomeKind, Headline)>,
}

/// The part that a change has left as it was.
#[derive(Clone, Copy)]
pub enum Unchanged {
    Run,
    Result,
}

impl Figure {
    /// Returns the baseline whose result is at the time `at`, once all runs are computed.
    pub(super) fn baseline(&self, at: Time) -> Option<Baseline> {
        self.status.is_checked.then(|| Baseline {
            params: self.params.clone(),
            run: self.run_summary(),
            result: self.result_from(at),
        })
    }

    fn run_summary(&self) -> RunSummary {
        let end = self.computed_until();
        let account = self.instance.account(end);
        RunSummary {
            fingerprint: self.instance.fingerprint(),
            end,
            events: account.narrate().iter().map(|cue| (cue.at, cue.kind)).collect(),
            verdicts: account.verdicts().iter().map(|it| (it.id, it.status)).collect(),
            metrics: account.metrics().iter().map(|it| (it.id, it.amount)).collect(),
        }
    }

    /// Compares the computed run, whose result is at the time `at`, with its baseline.
    pub(super) fn unchanged_since(&self, baseline: &Baseline, at: Time) -> Option<Unchanged> {
        let specs = self.entry.specs;
        let is_for_picture = self.params.preserved_since(&*baseline.params) == Preserved::Run;
        // Random faults have their own sentence, in `harmless_faults`.
        let is_for_faults =
            *without_faults(&self.params, specs) == *without_faults(&baseline.params, specs);
        if is_for_picture || is_for_faults || self.result_from(at) != baseline.result {
            return None;
        }
        let is_moved = |id: &&str| self.params.text(id) != baseline.params.text(id);
        let mut moved = self.entry.controls.iter().copied().filter(is_moved);
        if self.run_summary() == baseline.run {
            // The picture may show the value of a main slider, even if the run stays.
            let is_slider = |id: &str| specs.iter().any(|it| it.id == id && grid::is_slider(it));
            return (!moved.any(is_slider)).then_some(Unchanged::Run);
        }
        // The picture shows the effect of a main control, even if the result stays.
        let is_main = moved.next().is_some();
        (baseline.result.is_some() && !is_main).then_some(Unchanged::Result)
    }
}
