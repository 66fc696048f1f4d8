//! Sweeps: running one link under many seeds and parameter values, and summarizing the results.
//!
//! A [`Plan`] lists the runs, [`run`] computes one of them, and [`ResultOptions`] summarizes their
//! outcomes. The caller distributes the runs, and the result does not depend on that distribution.

mod chart;
mod csv;
mod plan;
mod results;
mod run;
mod shard;
mod suggestions;
mod summary;

pub use self::csv::released_column_rank;
pub use chart::{PlotOptions, plot};
pub use consistency::analysis::statistics::Summary;
pub use plan::{ChartSummary, Column, Plan, PlanSummary, Setting, SweepRequest};
pub use results::{
    MetricSummary, ResultOptions, Row, STATUSES, SweepResult, SweepRow, VerdictCounts,
};
pub use run::{Outcome, Outcomes, run};
pub use shard::{MergeError, Shard, ShardMerger, format_shard, status_code, status_from_code};
pub use suggestions::{SuggestedParam, suggested_values};
pub use summary::{WorstCriterion, WorstRun, format_exact, format_rounded};

use crate::LinkError;
use i18n::tr;

/// An error in planning a sweep or in presenting its result.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// The link names no known diagram.
    #[error(transparent)]
    NoDiagram(#[from] LinkError),
    /// The diagram has no seed, so all its runs are identical.
    #[error("{}", tr!("this diagram has no randomness, so there are no seeds to sweep"))]
    NoSeed,
    /// The diagram has no such parameter.
    #[error("{}", tr!(
        "{diagram} has no parameter {key}",
        diagram = .diagram,
        key = format!("{:?}", .key)
    ))]
    NoParameter {
        /// The diagram's id.
        diagram: &'static str,
        /// The requested parameter.
        key: String,
    },
    /// The seed was listed among the varied parameters.
    #[error("{}", tr!(
        "the seed cannot be varied like a parameter: every setting uses the same seeds"
    ))]
    VariesSeed,
    /// A value is invalid.
    #[error("{key}: {problem}")]
    Value {
        /// The parameter's id.
        key: &'static str,
        /// A description of the problem.
        problem: String,
    },
    /// A parameter is varied twice.
    #[error("{}", tr!("{key} is given twice", key = .0))]
    DuplicateParameter(&'static str),
    /// The sweep has no runs, or more runs than fit in memory.
    #[error("{}", tr!(
        "this sweep has {runs} runs; the allowed range is 1 to {max}",
        runs = .runs,
        max = .max
    ))]
    RunCount {
        /// The requested number of runs.
        runs: u64,
        /// The maximum number of runs.
        max: u64,
    },
    /// The runs have no metrics.
    #[error("{}", tr!("{diagram} has no metrics to measure", diagram = .0))]
    NoMetrics(String),
    /// The runs have no metric with this id.
    #[error("{}", tr!("these runs have no metric {id}", id = format!("{:?}", .id)))]
    UnknownMetric {
        /// The requested id.
        id: String,
        /// The available ids.
        available: Vec<String>,
    },
    /// The runs have no verdict or metric with this id.
    #[error("{}", tr!("these runs have no verdict or metric {id}", id = format!("{:?}", .id)))]
    UnknownQuantity {
        /// The requested id.
        id: String,
        /// The available ids.
        available: Vec<String>,
    },
    /// The minimum of a verdict was requested, but a verdict is not a number.
    #[error("{}", tr!(
        "a verdict has no minimum; expected a metric such as {example}",
        example = .example
    ))]
    MinimumOfVerdict {
        /// The verdict's id.
        id: String,
        /// The id of a metric to suggest instead.
        example: String,
    },
    /// A plot was requested, but the number of varied parameters is not one or two.
    #[error("{}", tr!(
        "a plot needs one or two varied parameters; this sweep varies {count}",
        count = .0
    ))]
    PlotDimensions(usize),
}
