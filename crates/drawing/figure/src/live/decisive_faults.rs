//! Names the random faults behind a result that the diagram itself does not explain.
//!
//! The faults are *decisive* if the run without them never has the result, and has no graver one.
//! They are also decisive if they have prevented a script's experiment, which then has no tick.
//! Both are facts about two runs. The fault test of "Why?" also samples other seeds.

use super::Figure;
use super::any_params::Params;
use super::experiment::resting_time;
use super::script::restoring_cure;
use super::stretch::end_of;
use crate::{Explanation, Tone};
use i18n::tr;
use machine::Time;

/// The settings that remove a run's decisive faults.
#[derive(Clone)]
pub(super) struct DecisiveFaults(Vec<(&'static str, String)>);

impl DecisiveFaults {
    /// Returns the sentence that names the faults.
    pub fn sentence(&self) -> &'static str {
        match self.0[..] {
            [("loss", _)] => tr!("Message loss has changed this result."),
            [("crash", _)] => tr!("Random crashes have changed this result."),
            _ => tr!("Message loss or random crashes have changed this result."),
        }
    }

    /// Returns the explanation, whose cure removes the faults.
    pub fn explanation(&self) -> Explanation {
        let cure = Some(restoring_cure(self.0.clone()));
        Explanation { cause: self.sentence().to_owned(), cure }
    }
}

impl Figure {
    /// Returns the random faults, which the settings `calm` lack, if they have decided the result
    /// at the time `at`.
    pub(super) fn decisive_faults(&self, calm: &Params, at: Time) -> Option<DecisiveFaults> {
        let own = self.instance.outcome(at);
        if own.explanation().is_some() {
            return None;
        }
        let specs = self.entry.specs.iter().enumerate();
        let removed =
            specs.filter(|(index, spec)| spec.fault && calm.get(*index) != self.params.get(*index));
        let removal: Vec<_> = removed.map(|(_, spec)| (spec.id, spec.text(0))).collect();
        let (kind, headline) = (own.kind(), own.headline());
        let tone = headline.tone;
        if matches!(tone, Tone::Holds | Tone::Waiting) {
            let is_prevented = self.plan.as_ref()?.needs(&removal, headline, at);
            return is_prevented.then_some(DecisiveFaults(removal));
        }
        let control = calm.complete(&self.instance.ev())?;
        let end = end_of(&*control);
        let moment = resting_time(&*control, at.min(end)).unwrap_or(end);
        let has_result = |time: Time| {
            let other = control.outcome(time);
            other.kind() == kind || other.failures().contains(&kind)
        };
        let is_comparable = match control.outcome(moment).headline().tone {
            Tone::Holds | Tone::Measured => true,
            Tone::Violated => tone == Tone::Violated,
            // The result needs auxiliary runs, which this comparison does not compute.
            Tone::Waiting => false,
        };
        if !is_comparable || [at.min(end), moment, end].into_iter().any(has_result) {
            return None;
        }
        Some(DecisiveFaults(removal))
    }
}
