//! The warnings about a link and its run.

use i18n::tr;
use serde::Serialize;

/// A warning that a value from a link or a control was adjusted or ignored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Issue"))]
pub struct Warning {
    /// The key that the warning is about.
    pub key: String,
    /// A message for the user that names the problem and the action taken.
    pub message: String,
    /// The consequence for the link.
    #[serde(skip)]
    pub kind: WarningKind,
}

/// The consequence of a [`Warning`] for the link that caused it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WarningKind {
    /// A part of the link was ignored, clamped or cut.
    Adjustment,
    /// The run differs from the link's fingerprint.
    Mismatch,
    /// The run is the one that the link describes. An intervention without effect is an example.
    Remark,
}

impl Warning {
    /// Creates a warning that a part of a link was ignored, clamped or cut.
    pub fn adjustment(key: &str, message: impl Into<String>) -> Self {
        Self { key: key.to_owned(), message: message.into(), kind: WarningKind::Adjustment }
    }

    /// Creates a warning that the run differs from the link's fingerprint.
    pub fn mismatch(key: &str, message: impl Into<String>) -> Self {
        Self { kind: WarningKind::Mismatch, ..Self::adjustment(key, message) }
    }

    /// Creates a warning about a run that follows its link.
    pub fn remark(key: &str, message: impl Into<String>) -> Self {
        Self { kind: WarningKind::Remark, ..Self::adjustment(key, message) }
    }

    pub(crate) fn twice(key: &str) -> Self {
        Self::adjustment(key, tr!("The link sets {key} more than once; the last value is used."))
    }
}
