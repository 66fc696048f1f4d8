//! An exploration: a state-space search or an enumeration of executions, advanced in slices.

use crate::enumeration::ExecutionCounter;
use crate::model::{Inputs, Model};
use crate::report::{Report, search_report};
use crate::witness::NodeNamer;
use machine::NodeId;
use machine::Progress;
use model_checker::valency::Valency;
use model_checker::{Limits, Search, SharedModel, Threads};
use serde::Serialize;

/// The progress counters of an exploration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Far"))]
pub struct ExplorationStats {
    /// The number of states found.
    pub states: u32,
    /// The number of transitions found.
    pub edges: u64,
    /// The distance from the initial states to the farthest state found, in actions.
    pub depth: u32,
    /// The number of states found but not yet expanded.
    pub frontier: u32,
    /// The number of executions checked.
    pub executions: u64,
    /// The peak memory use so far, in bytes.
    pub bytes: usize,
}

/// The status of an exploration after a slice of work.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Worked"))]
pub struct WorkStatus {
    /// The progress counters.
    #[serde(rename = "far")]
    pub stats: ExplorationStats,
    /// True if the exploration is complete or has reached its budget.
    pub done: bool,
}

/// An exploration in progress. [`start`](crate::start) creates one.
pub struct Exploration {
    /// The model's name and the values of all its keys.
    spec: String,
    /// The maximum number of states or executions.
    budget: u32,
    kind: ExplorationKind,
    node_name: NodeNamer,
}

enum ExplorationKind {
    /// A search of a state graph. The other fields are those of its [`Model`].
    Search {
        search: Box<Search<Box<dyn SharedModel>>>,
        inputs: Inputs,
        valency: bool,
        omissions: String,
    },
    /// An enumeration of a synchronous protocol's executions.
    Count { counter: Box<dyn ExecutionCounter>, is_done: bool },
}

impl Exploration {
    pub(super) fn search(spec: String, budget: u32, model: Model) -> Self {
        let limits = Limits { states: budget, keep_states: false };
        let Model { search, inputs, valency, omissions } = model;
        let search = Search::new(search, limits);
        // Valencies need every edge. Otherwise the first edge to each state may be enough.
        let search = Box::new(if valency { search } else { search.tree_only() });
        let kind = ExplorationKind::Search { search, inputs, valency, omissions };
        Self { spec, budget, kind, node_name: default_node_name }
    }

    pub(super) fn count(spec: String, budget: u32, counter: Box<dyn ExecutionCounter>) -> Self {
        Self {
            spec,
            budget,
            kind: ExplorationKind::Count { counter, is_done: false },
            node_name: default_node_name,
        }
    }

    /// Sets the function that names processes in counterexamples, so that the names match a
    /// diagram's. The default names are A, B, C and so on.
    #[must_use]
    pub fn with_node_names(self, node_name: NodeNamer) -> Self {
        Self { node_name, ..self }
    }

    /// Expands up to `steps` states, or checks up to `steps` executions.
    pub fn work(&mut self, steps: u32) -> Progress {
        match &mut self.kind {
            ExplorationKind::Search { search, .. } => search.work(steps),
            ExplorationKind::Count { counter, is_done } => {
                let remaining = u64::from(self.budget).saturating_sub(counter.counts().executions);
                *is_done = counter.advance(remaining.min(u64::from(steps)));
                let is_over_budget = counter.counts().executions >= u64::from(self.budget);
                if *is_done || is_over_budget { Progress::Done } else { Progress::Working }
            }
        }
    }

    /// Does the same as [`Self::work`] on several threads, with the same result. An enumeration of
    /// executions always uses one thread.
    pub fn work_on(&mut self, steps: u32, threads: Threads<'_>) -> Progress {
        match &mut self.kind {
            ExplorationKind::Search { search, .. } => search.work_on(steps, threads),
            ExplorationKind::Count { .. } => self.work(steps),
        }
    }

    /// Returns the progress counters.
    #[must_use]
    pub fn stats(&self) -> ExplorationStats {
        match &self.kind {
            ExplorationKind::Search { search, .. } => ExplorationStats {
                states: search.graph().states(),
                edges: search.graph().edges(),
                depth: search.graph().depth(),
                frontier: search.frontier(),
                executions: 0,
                bytes: search.bytes(),
            },
            ExplorationKind::Count { counter, .. } => ExplorationStats {
                executions: counter.counts().executions,
                ..ExplorationStats::default()
            },
        }
    }

    /// Returns a report of the results so far. This can take up to a tenth of the search's time.
    #[must_use]
    pub fn report(&mut self) -> Report {
        let mut report = match &mut self.kind {
            ExplorationKind::Search { search, inputs, valency, .. } => {
                search_report(search, (inputs, self.node_name), *valency)
            }
            ExplorationKind::Count { counter, is_done } => {
                Report::of_enumeration(&**counter, *is_done, self.node_name)
            }
        };
        report.model.clone_from(&self.spec);
        report.conclude(self.budget);
        if let ExplorationKind::Search { omissions, .. } = &self.kind
            && !omissions.is_empty()
        {
            report.conclusions.push(omissions.clone());
        }
        report
    }
}

/// Returns the default name of a process: A, B, C and so on.
fn default_node_name(node: NodeId) -> String {
    node.to_string()
}

/// Returns the lower-case name of a valency.
#[must_use]
pub fn valency_name(valency: Valency) -> &'static str {
    match valency {
        Valency::Zero => "zero",
        Valency::One => "one",
        Valency::Bivalent => "bivalent",
        Valency::Undecidable => "undecidable",
        Valency::Unknown => "unknown",
    }
}
