//! Names the random faults behind a result that the diagram itself does not explain.
//!
//! The faults are *decisive* if the run without them never has the result, and has no graver one.
//! They are also decisive if they have prevented a script's experiment, which then has no tick.
//! Both are facts about two runs. The fault test of "Why?" also samples other seeds.

use super::Figure;
use super::any_params::Params;
use super::experiment::resting_time;
use super::harmless_faults::FaultEffect;
use super::script::restoring_cure;
use super::stretch::end_of;
use crate::Tone;
use i18n::tr;
use machine::Time;

/// Returns the effect of the decisive faults that these settings remove.
fn effect(removal: Vec<(&'static str, String)>) -> FaultEffect {
    let sentence = match removal[..] {
        [("loss", _)] => tr!("Message loss has changed this result."),
        [("crash", _)] => tr!("Random crashes have changed this result."),
        _ => tr!("Message loss or random crashes have changed this result."),
    };
    FaultEffect::Decisive(sentence, restoring_cure(removal))
}

impl Figure {
    /// Returns the effect of the faults that the settings `calm` lack, if they have decided the
    /// result at the time `at`.
    pub(super) fn decisive_faults(&self, calm: &Params, at: Time) -> Option<FaultEffect> {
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
            return is_prevented.then(|| effect(removal));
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
        Some(effect(removal))
    }
}
