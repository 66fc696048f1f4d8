//! Reads the lessons in `content/lessons/`, and the errata.
//!
//! A lesson holds the teaching material of one diagram: examples, exercises and definitions.

mod example;
mod expectations;
mod task;
mod texts;

pub use example::{Example, Question, Span, Step};
pub use expectations::{EventPattern, Expectations, Observed, Unmet};
pub use task::{Move, Task};
pub use texts::{ExampleText, Texts};

use crate::reference::files::load;
use figure::{Entry, Figure};
use machine::Time;
use params::Link;
use po_files::content;
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::{LazyLock, Mutex, OnceLock, PoisonError};

/// The id and the text of each file in `content/lessons/`.
const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// Each lesson is parsed when it is first needed.
static LESSONS: [OnceLock<Lesson>; FILES.len()] = [const { OnceLock::new() }; FILES.len()];

/// The definitions of the metrics and verdicts that the diagrams of a replicated store share.
static STORE_DEFINITIONS: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
    let text = include_str!("../../../../content/store-definitions.toml");
    parse_translated("store-definitions.toml", text)
});

static TABLE_ERRATA: LazyLock<ErrataFile> = LazyLock::new(|| load!("table-errata.toml"));

/// The contents of `content/lessons/ID.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Lesson {
    /// The version of the file's format. Without one, a link without `v` is `v=1`.
    pub version: Option<u32>,
    /// Stored lesson files have this key and the next, and must stay readable.
    #[serde(rename = "group")]
    _group: Option<IgnoredAny>,
    #[serde(rename = "opening")]
    _opening: Option<IgnoredAny>,
    /// The question that the diagram answers. The search matches its words.
    pub question: String,
    /// An open question that connects the diagram with the reader's own system.
    pub prompt: String,
    /// The first change that the line "Try" offers.
    pub invitation: Option<Invitation>,
    /// The examples. The first is the diagram's start.
    pub examples: Vec<Example>,
    /// The exercises, from easy to hard.
    pub tasks: Vec<Task>,
    /// The ids of related diagrams.
    #[serde(default)]
    pub related: Vec<String>,
    /// The works that the page lists below the figure, by their names in the bibliography.
    #[serde(default)]
    pub sources: Vec<String>,
    /// The ways in which the diagram simplifies its sources, one sentence each.
    pub simplifications: Vec<String>,
    /// Common misconceptions about the diagram's subject.
    #[serde(default)]
    pub errata: Vec<Erratum>,
    /// The definitions of the diagram's own metrics and verdicts, by id.
    #[serde(default)]
    definitions: BTreeMap<String, String>,
    /// True if the diagram also has the metrics and verdicts of `content/store-definitions.toml`.
    #[serde(default)]
    uses_store_definitions: bool,
}

/// A change that the line "Try" offers, with the object of the picture that gets a ring.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Invitation {
    /// The object's target, or its first fields to accept any object of that kind.
    pub target: String,
    /// A verb and its object, such as "Heal the partition".
    pub text: String,
    /// The files of earlier releases have a second wording for touch screens.
    #[serde(default, rename = "touch", skip_serializing)]
    #[cfg_attr(feature = "types", ts(skip))]
    _touch: IgnoredAny,
    /// The change that the button makes: an intervention with its time, such as `xA@0.9`, or settings,
    /// such as `mode=cp`. Without one, the button does what a click on its object does.
    #[serde(default)]
    pub does: String,
}

impl Lesson {
    /// Returns the example that the diagram's page opens with.
    ///
    /// # Panics
    /// The lesson has no example. The tests rule that out.
    #[must_use]
    pub fn first_example(&self) -> &Example {
        &self.examples[0]
    }

    /// Returns the example with this id.
    #[must_use]
    pub fn example(&self, id: &str) -> Option<&Example> {
        self.examples.iter().find(|example| example.id == id)
    }

    /// Returns the definition of each metric and verdict of the diagram, by id.
    #[must_use]
    pub fn definitions(&self) -> BTreeMap<&str, &str> {
        let shared = STORE_DEFINITIONS.iter().filter(|_| self.uses_store_definitions);
        self.definitions.iter().chain(shared).map(|(id, text)| (&**id, &**text)).collect()
    }
}

/// A common misconception and its correction.
#[derive(Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Erratum {
    /// The mistaken claim.
    #[serde(rename(serialize = "said"))]
    #[cfg_attr(feature = "types", ts(rename = "said"))]
    pub claim: String,
    /// The correct statement.
    #[serde(rename(serialize = "right"))]
    #[cfg_attr(feature = "types", ts(rename = "right"))]
    pub correction: String,
    /// The source of the correction.
    pub source: String,
}

/// A file that holds only errata.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ErrataFile {
    errata: Vec<Erratum>,
}

/// Returns the lesson of a diagram.
///
/// # Panics
/// The diagram has no lesson file, or a lesson file is malformed. The tests rule out both.
#[must_use]
pub fn of(id: &str) -> &'static Lesson {
    let index = ids().position(|known| known == id);
    let index = index.unwrap_or_else(|| panic!("content/lessons/{id}.toml does not exist"));
    let (_, text) = FILES[index];
    LESSONS[index].get_or_init(|| parse_translated(&format!("lessons/{id}.toml"), text))
}

/// Returns the moment at which to show a computed run. If an example is the same run, this is that
/// example's opening moment. Otherwise it is [`Figure::representative_time`].
#[must_use]
pub fn opening_time(figure: &Figure) -> Time {
    let entry = figure.entry();
    // Display names, the chosen metric and the level of detail do not affect a run.
    let run = Link { names: String::new(), metric: None, detail: None, ..figure.link(false) };
    let examples = &of(entry.id).examples;
    // Neither do the panes, but an example with the same panes comes first.
    let has_run = |link| Link { panes: run.panes.clone(), ..run_of(entry, link) } == run;
    let example = examples.iter().find(|it| run_of(entry, &it.link) == run);
    let example = example.or_else(|| examples.iter().find(|it| has_run(&it.link)));
    example.map_or_else(|| figure.representative_time(), |it| it.at)
}

/// Returns a link as a figure writes it, without a moment. Equal runs then have equal links.
#[must_use]
pub fn run_of(entry: &Entry, link: &str) -> Link {
    // Opening a link can take a second, and the steps of an example repeat their links.
    static RUNS: Mutex<BTreeMap<(&str, String), Link>> = Mutex::new(BTreeMap::new());
    let runs = || RUNS.lock().unwrap_or_else(PoisonError::into_inner);
    let key = (entry.id, link.to_owned());
    if let Some(run) = runs().get(&key) {
        return run.clone();
    }
    let (link, _warnings) = Link::parse(link);
    // Opening the link at its moment would compute the run that far.
    let run = entry.open(&Link { moment: Some(0), ..link }).link(false);
    runs().insert(key, run.clone());
    run
}

/// Returns the ids of all lessons, in alphabetical order.
pub fn ids() -> impl Iterator<Item = &'static str> {
    FILES.iter().map(|(id, _)| *id)
}

/// Returns the errata that belong to the reference tables and to no diagram.
#[must_use]
pub fn table_errata() -> &'static [Erratum] {
    &TABLE_ERRATA.errata
}

/// Returns the errata of all diagrams, followed by those of the reference tables.
pub fn all_errata() -> impl Iterator<Item = &'static Erratum> {
    ids().flat_map(|id| &of(id).errata).chain(table_errata())
}

/// Returns the erratum that corrects exactly this claim, which is in English.
#[must_use]
pub fn erratum(claim: &str) -> Option<&'static Erratum> {
    let translated = content::translate_text(claim);
    all_errata().find(|erratum| erratum.claim == claim || erratum.claim == translated)
}

fn parse_translated<T: DeserializeOwned>(file: &str, text: &str) -> T {
    content::parse(text).unwrap_or_else(|error| panic!("content/{file}: {error}"))
}
