//! The file `texts.json`, which a page loads once its figure is live.

use crate::Erratum;
use figure::wire::SEARCH;
use figure::{Entry, Preset, Task};
use serde::Serialize;
use std::collections::BTreeMap;

/// The texts of a diagram that its WebAssembly module leaves out.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Texts {
    /// The examples, with their captions and questions.
    presets: &'static [Preset],
    /// The kinds of target whose causal past a reader can ask for, besides verdicts.
    causal: &'static [&'static str],
    /// An open question for the reader.
    prompt: &'static str,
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
    /// Collects the texts of a diagram from its entry and its lesson.
    #[must_use]
    pub fn of(entry: &Entry) -> Self {
        let lesson = crate::of(entry.id);
        Self {
            presets: entry.presets,
            causal: entry.causal,
            prompt: entry.prompt,
            legend: entry.legend.iter().map(|symbol| (symbol.id, symbol.name)).collect(),
            tasks: entry.tasks,
            errata: &lesson.errata,
            simplified: &lesson.simplifications,
            measures: lesson.definitions(),
            helps: entry.specs.iter().map(|spec| (spec.id, spec.help)).collect(),
            search: entry.texts.iter().map(|text| text.id).find(|id| *id == SEARCH),
        }
    }
}
