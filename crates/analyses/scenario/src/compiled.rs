//! The result of compiling a scenario.

use crate::warning::ScenarioWarning;
use figure::Fact;
use machine::NodeId;
use serde::Serialize;
use std::cmp::Ordering;

/// A scenario's link, and the part of the run that belongs to each statement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Compiled {
    /// The link, which starts with the diagram's id.
    pub link: String,
    /// One item for each statement.
    pub lines: Vec<CompiledLine>,
    /// True if the link names messages by number. Other settings give them other numbers.
    pub uses_message_numbers: bool,
    /// The likely mistakes, in the order of their lines.
    pub warnings: Vec<ScenarioWarning>,
}

impl Compiled {
    /// Returns the lines whose expectations are false.
    pub fn unmet(&self) -> impl Iterator<Item = &CompiledLine> {
        self.lines.iter().filter(|line| line.expectation.as_ref().is_some_and(|it| !it.is_met))
    }

    /// Returns the first line whose expectation is false, or is met only by the write of `stored=on`.
    pub(crate) fn first_unshown(&self) -> Option<&CompiledLine> {
        let is_unshown = |it: &ExpectationResult| !it.is_met || it.needs_initial_write;
        self.lines.iter().find(|line| line.expectation.as_ref().is_some_and(is_unshown))
    }
}

/// The part of a run that belongs to one statement.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CompiledLine {
    /// The line number, from 1.
    pub line: usize,
    /// The time at which the statement starts, in microseconds.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub start_us: u64,
    /// The time at which the statement has settled or its wait ends, in microseconds.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub end_us: u64,
    /// The statement's requests, servers and messages, as targets in the picture.
    pub targets: Vec<String>,
    /// A sentence about the message or the event that `lose` or `until` has matched.
    pub matched: Option<String>,
    /// The result of an `expect`.
    pub expectation: Option<ExpectationResult>,
    /// True if the statement has put message numbers into the link.
    pub uses_message_numbers: bool,
}

/// The result of an `expect`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ExpectationResult {
    /// True if the run meets the expectation.
    pub is_met: bool,
    /// A sentence about the actual result.
    pub message: String,
    /// The actual result, for a reader who has changed a setting.
    #[serde(skip)]
    pub(crate) actual: Actual,
    /// True if only the write of `stored=on` meets the expectation. Texts that rely on that write
    /// must keep compiling, so `is_met` is then true.
    #[serde(skip)]
    pub(crate) needs_initial_write: bool,
}

impl ExpectationResult {
    pub(crate) fn new(is_met: bool, message: String, actual: Actual) -> Self {
        Self { is_met, message, actual, needs_initial_write: false }
    }
}

/// The actual result of an `expect`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Actual {
    /// The result of the request with this index, which may end after the expectation's line.
    Request(usize),
    /// The decision of this node, which may come after the expectation's line, or never.
    Decision(NodeId),
    /// The request with this index has ended before the expectation's line, unless that line holds.
    Answer(usize),
    Event(Occurrence),
    Sentence(String),
}

/// The occurrence of an expected event in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Occurrence {
    /// An event with the expected fields, even if it is hidden or happens at the wrong time.
    pub fact: Option<Fact>,
    /// The time of that event, compared with the expected time. It is `Equal` if there is none.
    pub shift: Ordering,
    /// The different events of the expected kind in the whole run.
    pub of_kind: Vec<Fact>,
}
