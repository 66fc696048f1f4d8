//! The results of a run at one time: verdicts, metrics, log lines, marks and the text alternative.

use crate::headline::{Explanation, Headline};
pub use crate::metric::{Amount, Metric};
pub use crate::verdict::{Verdict, VerdictStatus};
use machine::Time;
use serde::Serialize;

/// A line of the event log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "FeedLine"))]
pub struct LogLine {
    /// The time of the event.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub at: Time,
    /// The description of the event: a sentence without its full stop.
    #[serde(rename = "words")]
    pub text: String,
    /// True for a routine event, such as a message arrival, which the log may omit.
    pub minor: bool,
}

impl LogLine {
    /// Creates a line for a notable event.
    pub fn new(at: Time, text: impl Into<String>) -> Self {
        Self { at, text: text.into(), minor: false }
    }

    /// Creates a line for a routine event.
    pub fn minor(at: Time, text: impl Into<String>) -> Self {
        Self { at, text: text.into(), minor: true }
    }
}

/// The kind of a timeline mark. Each kind has its own shape.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum MarkKind {
    /// A network partition began. It lasts until `Heal`.
    Cut,
    /// The partition healed.
    Heal,
    /// A process crashed.
    Crash,
    /// A process restarted.
    Restart,
    /// A leader was elected.
    Election,
    /// The status of a verdict changed.
    Verdict,
    /// The reader made another kind of intervention.
    Act,
}

/// A mark on the timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Mark {
    /// The time of the event.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub at: Time,
    /// The kind of event.
    pub kind: MarkKind,
    /// A description for the reader.
    pub label: String,
}

/// The reason why the picture gives a value a colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum ValueRole {
    /// The newest value, which is a solid fill.
    Newest,
    /// The result of a stale read, which is red.
    Stale,
}

/// A value that has a colour in the picture, which the caption repeats.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ColoredValue {
    /// The value as a sentence has it, such as `x = 2`.
    pub text: String,
    /// The meaning of its colour.
    pub role: ValueRole,
}

/// The comparison of a scenario's run under a reader's settings with its author's outcome.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ScenarioStatus {
    /// Sentences about what happened instead, or nothing if the author's outcome holds.
    pub deviation: Option<String>,
    /// True if the author's own settings give a deviation too.
    pub fails_as_written: bool,
}

/// The results of a run at the playhead.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Report {
    /// The main result.
    pub headline: Headline,
    /// The caption for the finding, if the playhead is at the finding's moment.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub caption: Option<String>,
    /// The reason why a setting has changed the lesson, if one has.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub explanation: Option<Explanation>,
    /// A sentence about the run: it is a sampled one, or random faults have changed its result.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub note: Option<&'static str>,
    /// The label of the result before the reader's last change, if that result was different.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub earlier_result: Option<String>,
    /// A sentence that says so if the reader's last change has left the run or its result as it was.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub unchanged: Option<&'static str>,
    /// Two sentences on what the reader's last move of latency, message loss or crashes has done.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub network_effect: Option<String>,
    /// A sentence about the random faults before the finding, if none of them touched the episode.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub harmless_faults: Option<String>,
    /// The status of the link's scenario, once the figure has performed it again.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub scenario: Option<ScenarioStatus>,
    /// The values that have a colour in the picture.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(as = "Option<Vec<ColoredValue>>", optional))]
    pub values: Vec<ColoredValue>,
    /// The verdicts.
    pub verdicts: Vec<Verdict>,
    /// The metrics.
    #[cfg_attr(feature = "types", ts(as = "Vec<crate::metric::MetricJson<'static>>"))]
    #[serde(rename = "readout")]
    pub metrics: Vec<Metric>,
    /// The ids of the lesson's tasks, each with true if the task is completed.
    pub tasks: Vec<(&'static str, bool)>,
    /// The timeline marks for the whole computed part of the run.
    pub marks: Vec<Mark>,
}

/// A table with the same content as the picture, for assistive technology.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TextAlternative {
    /// The caption.
    pub caption: String,
    /// The column headers.
    #[serde(rename = "head")]
    pub header: Vec<String>,
    /// The rows, each with one cell per column.
    pub rows: Vec<Vec<String>>,
}
