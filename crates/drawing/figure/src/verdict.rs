//! The result of checking one property of a run.

use machine::Time;
use serde::Serialize;

/// The result of checking a property. An unfinished check is `Unknown`, never `Holds`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Standing"))]
pub enum VerdictStatus {
    /// The property was checked and holds.
    Holds,
    /// The property was checked and is violated.
    Violated,
    /// The run has not tested the property, or the check did not finish.
    Unknown,
}

impl VerdictStatus {
    /// Returns `holds`, `violated` or `unknown`.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Violated => "violated",
            Self::Unknown => "unknown",
        }
    }
}

/// The result of checking one property, with an explanation. The page shows it as a chip.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Verdict {
    /// Stable id.
    pub id: &'static str,
    /// A short label, such as "not linearizable".
    pub label: String,
    /// The status of the property.
    #[serde(rename = "standing")]
    pub status: VerdictStatus,
    /// A sentence that explains the check and its result, including the witness.
    #[serde(rename = "why")]
    pub explanation: String,
    /// The time at which the status changed, if it did.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional, type = "number"))]
    pub since: Option<Time>,
    /// True if the configuration promises the property. Otherwise a violation is expected.
    #[serde(rename = "asked")]
    pub is_promised: bool,
    /// True if the status is unknown because the run has not tested the property yet. The page
    /// then shows a waiting symbol.
    pub waiting: bool,
}

impl Verdict {
    /// Creates a verdict for a promised property, without a time of change.
    pub fn new(
        id: &'static str,
        label: impl Into<String>,
        status: VerdictStatus,
        explanation: impl Into<String>,
    ) -> Self {
        let (label, explanation) = (label.into(), explanation.into());
        Self { id, label, status, explanation, since: None, is_promised: true, waiting: false }
    }

    /// Makes a verdict that holds unknown and [waiting](Self::waiting), unless the run has `tested`
    /// the property. The sentence `missing_event` then replaces the explanation.
    #[must_use]
    pub fn waiting_unless(mut self, tested: bool, missing_event: &str) -> Self {
        if !tested && self.holds_or_waits() {
            (self.status, self.waiting) = (VerdictStatus::Unknown, true);
            missing_event.clone_into(&mut self.explanation);
        }
        self
    }

    /// Lets a waiting verdict hold, because the caller knows of another event that has tested it.
    #[must_use]
    pub fn tested(self) -> Self {
        let status = if self.waiting { VerdictStatus::Holds } else { self.status };
        Self { status, waiting: false, ..self }
    }

    /// Returns true if the check has finished without a violation, whether or not the run has
    /// tested the property.
    #[must_use]
    pub fn holds_or_waits(&self) -> bool {
        self.waiting || self.status == VerdictStatus::Holds
    }

    /// Sets the time at which the status changed.
    #[must_use]
    pub fn since(mut self, at: Option<Time>) -> Self {
        self.since = at;
        self
    }
}
