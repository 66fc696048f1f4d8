//! The runs that the reference links to, each with its expected results.

use crate::reference::files::load;
use serde::{Deserialize, Deserializer, de};
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The runs, by id.
static RUNS: LazyLock<BTreeMap<String, Run>> = LazyLock::new(|| load!("reference/runs.toml"));

/// A run of a diagram that demonstrates a claim.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Run {
    /// The text of a link to the run. It is prose, and quotes the metric or the label in `shows`.
    pub description: String,
    /// The link that opens the run.
    pub link: String,
    /// The main result that the description names. Pages display this verdict or metric.
    pub shows: Expectation,
    /// The label in the picture that has the metric in `shows`, unless the result's title has it.
    pub pictured: Option<String>,
    /// The other results that the run must have for the description to be true.
    #[serde(default)]
    pub also: Vec<Expectation>,
    /// Text that the main verdict's explanation must contain, or an empty string. It identifies the
    /// cause if the verdict can be violated in several ways.
    #[serde(default)]
    pub reason: String,
    /// The id of the view to open, if it is not the diagram's first view.
    pub view: Option<String>,
    /// The settings that switch the run's mechanism, such as `join=off`, if it has a switch. They
    /// must change the metric in `shows`, or an expected verdict.
    pub switch: Option<String>,
}

impl Run {
    /// Returns the URL of the run's page with its view, relative to the site.
    #[must_use]
    pub fn page(&self) -> String {
        let (id, query) = self.link.split_once('?').unwrap_or((&self.link, ""));
        let view = self.view.as_ref().map_or_default(|id| format!("&view={id}"));
        // A link may have a literal percent sign, as in `loss=1%`, which a URL must escape.
        format!("{id}/?{}{view}", query.replace('%', "%25"))
    }
}

/// The expected result of a run.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Expectation {
    /// The verdict with this id holds.
    Holds(String),
    /// The verdict with this id is violated.
    Violated(String),
    /// The verdict with this id has this label.
    Label(String, String),
    /// The metric with this id has this text, including its unit.
    Metric(String, String),
}

impl Expectation {
    /// Returns the id of the verdict, or `None` if the expectation is about a metric.
    #[must_use]
    pub fn verdict_id(&self) -> Option<&str> {
        match self {
            Self::Holds(id) | Self::Violated(id) | Self::Label(id, _) => Some(id),
            Self::Metric(..) => None,
        }
    }
}

/// Returns all runs.
pub fn runs() -> impl Iterator<Item = &'static Run> {
    RUNS.values()
}

/// Returns the run of the cluster that the operator dashboard displays.
#[must_use]
pub fn dashboard_run() -> &'static Run {
    find("dashboard").unwrap_or_else(|message| panic!("{message}"))
}

fn find(id: &str) -> Result<&'static Run, String> {
    RUNS.get(id).ok_or_else(|| format!("content/reference/runs.toml has no run {id:?}"))
}

/// Reads an id, and looks up its run.
pub(crate) fn by_id<'de, D: Deserializer<'de>>(deserializer: D) -> Result<&'static Run, D::Error> {
    find(&String::deserialize(deserializer)?).map_err(de::Error::custom)
}

/// Reads a list of ids, and looks up their runs.
pub(crate) fn by_ids<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Vec<&'static Run>, D::Error> {
    let ids = Vec::<String>::deserialize(deserializer)?;
    ids.iter().map(|id| find(id).map_err(de::Error::custom)).collect()
}
