//! The insights: short theses about distributed systems, each with sources and runs that show it.

use crate::reference::files::load;
use crate::reference::runs::{self, Run};
use crate::reference::sources::{self, Source};
use serde::Deserialize;
use std::sync::LazyLock;

/// An insight, with a question that tests the reader's understanding.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Insight {
    /// The insight.
    pub thesis: String,
    /// The reason why the insight is true or important.
    pub why: String,
    /// An accurate mental model.
    pub model: String,
    /// A question that applies the insight to another case.
    pub question: String,
    /// The answer to the question.
    pub answer: String,
    /// The sources of the insight. A file lists their names from `sources.toml`.
    #[serde(deserialize_with = "sources::by_names")]
    pub sources: Vec<&'static Source>,
    /// The runs that demonstrate the insight. A file lists their ids from `runs.toml`.
    #[serde(deserialize_with = "runs::by_ids")]
    pub runs: Vec<&'static Run>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    insights: Vec<Insight>,
}

/// Returns all insights, in the chapter's order.
#[must_use]
pub fn insights() -> &'static [Insight] {
    static FILE: LazyLock<File> = LazyLock::new(|| load!("reference/insights.toml"));
    &FILE.insights
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_insight_has_a_source_and_a_run() {
        for Insight { thesis, sources, runs, .. } in insights() {
            assert!(!sources.is_empty() && !runs.is_empty(), "{thesis}");
        }
    }
}
