//! The file `texts.json`, which a page loads once its figure is live.

use crate::lessons::{Erratum, Example, Invitation, Step, Task};
use figure::Entry;
use figure::wire::SEARCH;
use serde::Serialize;
use std::collections::BTreeMap;

/// The texts of a diagram that its WebAssembly module leaves out.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Texts {
    /// The examples, with their captions and questions.
    examples: Vec<ExampleText>,
    /// The name of the file with a run's precomputed results, by link.
    #[cfg_attr(feature = "types", ts(type = "Record<string, string>"))]
    precomputed: BTreeMap<String, String>,
    /// The kinds of target whose causal past a reader can ask for, besides verdicts.
    causal: &'static [&'static str],
    /// An open question for the reader.
    prompt: &'static str,
    /// The first change that the line "Try" offers.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    invitation: Option<&'static Invitation>,
    /// The id and the name of each legend symbol.
    legend: Vec<(&'static str, &'static str)>,
    tasks: &'static [Task],
    errata: &'static [Erratum],
    /// The diagram's simplifications, one sentence each.
    simplified: &'static [String],
    /// The definitions of the metrics and verdicts, by id.
    #[cfg_attr(feature = "types", ts(type = "Record<string, string>"))]
    measures: BTreeMap<&'static str, &'static str>,
    /// The help texts of the parameters, by id.
    #[cfg_attr(feature = "types", ts(type = "Record<string, string>"))]
    helps: BTreeMap<&'static str, &'static str>,
    /// The link key that the page's search field sets, if the page has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    search: Option<&'static str>,
}

impl Texts {
    /// Removes the texts that only a diagram's own page shows.
    #[must_use]
    pub fn for_embedding(self) -> Self {
        let (measures, helps) = (BTreeMap::new(), BTreeMap::new());
        let (legend, invitation) = (Vec::new(), None);
        Self {
            legend,
            invitation,
            tasks: &[],
            errata: &[],
            simplified: &[],
            measures,
            helps,
            ..self
        }
    }

    /// Collects the texts of a diagram from its entry and its lesson.
    #[must_use]
    pub fn of(entry: &Entry, precomputed: BTreeMap<String, String>) -> Self {
        let lesson = crate::lessons::of(entry.id);
        Self {
            examples: lesson.examples.iter().map(|it| ExampleText::of(entry, it)).collect(),
            precomputed,
            causal: entry.causal,
            prompt: &lesson.prompt,
            invitation: lesson.invitation.as_ref(),
            legend: entry.legend.iter().map(|symbol| (symbol.id, symbol.label())).collect(),
            tasks: &lesson.tasks,
            errata: &lesson.errata,
            simplified: &lesson.simplifications,
            measures: lesson.definitions(),
            helps: entry.specs.iter().map(|spec| (spec.id, spec.translated().help)).collect(),
            search: entry.texts.iter().map(|text| text.id).find(|id| *id == SEARCH),
        }
    }
}

/// An example in the form that a page uses.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Example"))]
pub struct ExampleText {
    /// The example's id.
    id: &'static str,
    /// The text of the example's button.
    title: &'static str,
    /// The opening moment, followed by the guided steps. Each link is written as the figure writes
    /// it, so that a page can compare links as strings.
    steps: Vec<Step>,
}

impl ExampleText {
    fn of(entry: &Entry, example: &'static Example) -> Self {
        let normalized = |step: Step| {
            let link = crate::lessons::run_of(entry, &step.link).to_string();
            Step { link, ..step }
        };
        let steps = example.opening_and_steps().into_iter().map(normalized).collect();
        Self { id: &example.id, title: &example.title, steps }
    }
}
