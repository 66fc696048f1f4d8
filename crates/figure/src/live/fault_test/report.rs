//! Puts the results of a fault test into words.

use super::significance::{SEEDS, is_clearly_lower};
use super::{Effect, FaultTest, Variant};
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

impl FaultTest {
    /// Returns the results, once no work remains.
    #[must_use]
    pub fn report(&self) -> FaultReport {
        let effects = self.effects();
        let mut clear: Vec<&Variant> =
            effects.iter().rev().filter(|it| it.1 == Effect::Clear).map(|it| it.0).collect();
        machine::sort_by_key(&mut clear, |variant| self.faults[variant.removed[0]].start);
        let is_open = |effect: Effect| matches!(effect, Effect::Needs(_));
        let total = self.faults.iter().filter(|fault| fault.start <= self.asked_at).count();
        let tested = effects.iter().filter(|it| it.0.removed.len() == 1 && !is_open(it.1)).count();
        let (numbered, costly) = (self.before_numbered, total - tested - self.before_numbered);

        let mut notes = Vec::new();
        if costly > 0 {
            notes.push(tr!(
                "One fault was not tested as a cause, because that would take too long."
                    | "{count} faults were not tested as causes, because that would take too long."
                        % costly
            ));
        } else if effects.iter().any(|it| is_open(it.1)) {
            notes.push(tr!("Testing all faults together would take too long.").to_owned());
        } else if clear.is_empty() && effects.iter().any(|it| it.1 == Effect::Unclear) {
            notes.push(unclear_note(self.variants[0].hits));
        } else if clear.iter().any(|variant| variant.removed.len() > 1) {
            notes.push(tr!("No single fault explains this result.").to_owned());
        }
        if numbered > 0 {
            notes.push(tr!("One fault was not tested as a cause, because the link names later \
                            messages by number."
                | "{count} faults were not tested as causes, because the link names later \
                   messages by number."
                    % numbered));
        }
        let needed = clear.iter().filter(|it| !clear.iter().any(|part| self.repeats(it, part)));
        let removals = needed.filter_map(|variant| self.removal(variant)).collect();
        FaultReport { removals, untested: (total - tested) as u32, notes }
    }

    /// Returns true if `whole` removes a crash, and removing only its disk loss has the same result.
    fn repeats(&self, whole: &Variant, part: &Variant) -> bool {
        let [own, other] = [whole, part].map(|it| it.result.as_ref().map(|result| &result.kind));
        own == other && self.faults[whole.removed[0]].includes(&self.faults[part.removed[0]])
    }

    fn removal(&self, variant: &Variant) -> Option<Removal> {
        let run = variant.result.as_ref()?;
        let Headline { tone, title, sentence, .. } = &run.headline;
        let title = tr!("result as a sentence" => "{title}.");
        let result = match tone {
            // Findings of one kind may share their title, so only the sentence shows the difference.
            _ if run.kind.finding == self.kind.finding => sentence.clone(),
            Tone::Waiting => sentence.clone(),
            // The reader must learn what still goes wrong.
            Tone::Violated => sentences(&title, sentence),
            Tone::Holds | Tone::Measured => title,
        };
        let (fault, text) = if let [index] = variant.removed[..] {
            let fault = &self.faults[index];
            let removal = fault.kind.removal_label(self.nodes);
            let past = self.faults.iter().filter(|it| it.start <= self.asked_at);
            let text = if past.filter(|it| it.kind == fault.kind).count() > 1 {
                let time = describe_time(self.entry.clock, fault.start);
                tr!("{removal} (at {time}): {result}")
            } else {
                tr!("{removal}: {result}")
            };
            (fault.kind.id(), text)
        } else {
            ("all", tr!("With all faults removed: {result}"))
        };
        let link = Link {
            diagram: self.entry.id.to_owned(),
            pairs: variant.params.to_pairs(),
            ev: variant.ev.clone(),
            names: self.names.to_link_value(),
            moment: Some(run.at.as_us()),
            ..Link::default()
        };
        Some(Removal {
            fault,
            text: self.names.applied(text),
            link: link.to_string(),
            seeds_with: self.variants[0].hits,
            seeds_without: variant.hits,
        })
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
