//! Puts the results of a fault test into words.

use super::significance::{SEEDS, is_clearly_lower};
use super::{Effect, FaultTest, Role, RunResult, Variant};
use crate::fault::Fault;
use crate::link_inputs::describe_time;
use crate::{Headline, Tone, sentences};
use i18n::tr;
use params::Link;
use serde::Serialize;

/// The faults that cause a result. The field names are a stable format.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct FaultReport {
    /// The removals that change the result.
    pub removals: Vec<Removal>,
    /// The faults that each give the result alone, if no single removal changes it.
    pub sufficient: Vec<SufficientFault>,
    /// The number of faults that were not tested.
    pub untested: u32,
    /// Sentences about the test itself: its limits, or an unclear effect.
    pub notes: Vec<String>,
}

/// A run without a fault, whose result differs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Removal {
    /// The kind of the removed fault, such as `disk-loss`, or `all`.
    pub fault: &'static str,
    /// The removal and its result, for the reader.
    pub text: String,
    /// The link to the run, at a time that shows its result.
    pub link: String,
    /// The number of sampled seeds that give the original result with the fault.
    pub seeds_with: u32,
    /// The number of sampled seeds that give the original result without the fault.
    pub seeds_without: u32,
}

/// A run with only one fault, which gives the result that a run without faults lacks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct SufficientFault {
    /// The kind of the fault, such as `partition`.
    pub fault: &'static str,
    /// The fault and its result, for the reader.
    pub text: String,
    /// The link to the run, at a time that shows its result.
    pub link: String,
}

impl FaultTest {
    /// Returns the results, once no work remains.
    #[must_use]
    pub fn report(&self) -> FaultReport {
        let effects = self.effects();
        let mut clear: Vec<&Variant> =
            effects.iter().rev().filter(|it| it.1 == Effect::Clear).map(|it| it.0).collect();
        machine::sort_by_key(&mut clear, |variant| self.fault_of(variant).map(|it| it.start));
        let is_tested = |(variant, effect): &&(&Variant, Effect)| {
            matches!(variant.role, Role::Without(_)) && !matches!(effect, Effect::Needs(_))
        };
        let untested = self.past_faults().count() - effects.iter().filter(is_tested).count();
        let is_unclear = clear.is_empty() && effects.iter().any(|it| it.1 == Effect::Unclear);
        let needed = clear.iter().filter(|it| !clear.iter().any(|other| self.repeats(it, other)));
        FaultReport {
            removals: needed.clone().filter_map(|variant| self.removal(variant)).collect(),
            sufficient: needed.filter_map(|variant| self.sufficient_fault(variant)).collect(),
            untested: untested as u32,
            // The faults of one run may have no bearing on a result that comes from other runs.
            notes: if self.is_repeatable { self.notes(untested, is_unclear) } else { Vec::new() },
        }
    }

    fn notes(&self, untested: usize, is_unclear: bool) -> Vec<String> {
        let (numbered, costly) = (self.before_numbered, untested - self.before_numbered);
        let mut notes = Vec::new();
        if costly > 0 {
            notes.push(tr!(
                "One fault was not tested as a cause, because that would take too long."
                    | "{count} faults were not tested as causes, because that would take too long."
                        % costly
            ));
        } else if is_unclear {
            notes.push(unclear_note(self.variants[0].hits));
        }
        if numbered > 0 {
            notes.push(tr!("One fault was not tested as a cause, because the link names later \
                            messages by number."
                | "{count} faults were not tested as causes, because the link names later \
                   messages by number."
                    % numbered));
        }
        notes
    }

    fn past_faults(&self) -> impl Iterator<Item = &Fault> {
        self.faults.iter().filter(|fault| fault.start <= self.asked_at)
    }

    /// Returns the one fault that a variant tests, if there is one.
    fn fault_of(&self, variant: &Variant) -> Option<&Fault> {
        match variant.role {
            Role::Without(index) | Role::Only(index) => Some(&self.faults[index]),
            Role::Original | Role::WithoutAll => None,
        }
    }

    /// Returns true if `other` shows the same as `variant` with a smaller change. It removes only
    /// the disk loss of a crash, or has only the crash of a disk loss.
    fn repeats(&self, variant: &Variant, other: &Variant) -> bool {
        let kinds = [variant, other].map(|it| it.result.as_ref().map(|result| &result.kind));
        match (variant.role, other.role) {
            (Role::Without(crash), Role::Without(loss)) | (Role::Only(loss), Role::Only(crash)) => {
                kinds[0] == kinds[1] && self.faults[crash].includes(&self.faults[loss])
            }
            _ => false,
        }
    }

    /// Returns a fault's start as text, if its name alone could mean another fault.
    fn distinguishing_time(&self, fault: &Fault) -> Option<String> {
        let namesakes = self.past_faults().filter(|it| fault.kind.is_mistakable_for(it.kind));
        (namesakes.count() > 1).then(|| describe_time(self.clock, fault.start))
    }

    fn removal(&self, variant: &Variant) -> Option<Removal> {
        let run = variant.result.as_ref().filter(|_| !matches!(variant.role, Role::Only(_)))?;
        let Headline { tone, sentence, .. } = &run.headline;
        let title = tr!("result as a sentence" => "{title}.", title = run.headline.lines().0);
        // The reader must learn what still goes wrong.
        let violation = (*tone == Tone::Violated).then(|| sentences(&title, sentence));
        let result = match &run.verdict {
            Some(verdict) => sentences(&verdict.explanation, &violation.unwrap_or_default()),
            // Findings of one kind may share their title, so only the sentence shows the difference.
            None if run.kind.finding == self.kind.finding || *tone == Tone::Waiting => {
                sentence.clone()
            }
            None => violation.unwrap_or(title),
        };
        let (fault, text) = if let Some(fault) = self.fault_of(variant) {
            let removal = fault.kind.removal_label(self.nodes);
            let text = match self.distinguishing_time(fault) {
                Some(time) => tr!("{removal} (at {time}): {result}"),
                None => tr!("{removal}: {result}"),
            };
            (fault.kind.id(), text)
        } else {
            ("all", tr!("With all faults removed: {result}"))
        };
        Some(Removal {
            fault,
            text: self.names.applied(text),
            link: self.link(variant, run),
            seeds_with: self.variants[0].hits,
            seeds_without: variant.hits,
        })
    }

    fn sufficient_fault(&self, variant: &Variant) -> Option<SufficientFault> {
        let (Role::Only(index), Some(run)) = (variant.role, &variant.result) else { return None };
        let (kind, result) = (self.faults[index].kind, &run.headline.sentence);
        let fault = match self.distinguishing_time(&self.faults[index]) {
            Some(time) => tr!("{fault} (at {time})", fault = kind.name(self.nodes)),
            None => kind.name(self.nodes),
        };
        let parts: usize = if kind.is_plural() { 2 } else { 1 };
        let text = if run.headline == self.headline {
            tr!("{fault} alone gives this result." | "{fault} alone give this result." % parts)
        } else if run.kind != self.kind {
            tr!("{fault} alone also gives this failure."
                | "{fault} alone also give this failure." % parts)
        } else {
            tr!("{fault} alone gives a similar result: {result}"
                | "{fault} alone give a similar result: {result}" % parts)
        };
        let (text, link) = (self.names.applied(text), self.link(variant, run));
        Some(SufficientFault { fault: kind.id(), text, link })
    }

    fn link(&self, variant: &Variant, run: &RunResult) -> String {
        let link = Link {
            ev: variant.ev.clone(),
            names: self.names.to_link_value(),
            panes: self.panes.clone(),
            moment: Some(run.at.as_us()),
            ..crate::live::migration::write(self.entry, &variant.params)
        };
        link.to_string()
    }
}

/// Explains why no fault is named, although a removal has changed this run. `hits` is the number of
/// sampled seeds that reproduce the result.
fn unclear_note(hits: u32) -> String {
    let seeds = SEEDS;
    if is_clearly_lower(0, hits) {
        tr!(
            "With {seeds} other random seeds, no tested fault made this result clearly more frequent."
        )
    } else {
        tr!("This result occurred with {hits} of {seeds} other random seeds, which is too rare to \
             test its causes.")
    }
}
