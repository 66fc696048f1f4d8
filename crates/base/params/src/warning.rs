//! The warnings about a link and its run.

use crate::text::quote;
use i18n::tr;
use serde::Serialize;

/// The number of characters of an unknown key that its warning keeps.
const REPORTED_KEY_MAX: usize = 40;

/// A warning that a value from a link or a control was adjusted or ignored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Issue"))]
pub struct Warning {
    /// The key that the warning is about.
    pub key: String,
    /// A message for the user that names the problem. It never calls a part of the link "ignored",
    /// because the same message may stop a build or a command.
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

    /// Creates the warning about a key that no parameter has. `nearest` is the key to suggest.
    #[must_use]
    pub fn unknown_key(key: &str, nearest: Option<&str>) -> Self {
        let key: String = key.trim().chars().take(REPORTED_KEY_MAX).collect();
        let name = quote(&key);
        let message = match nearest {
            Some(id) => tr!("There is no parameter {name}; did you mean {id}?"),
            None => tr!("There is no parameter {name}."),
        };
        Self::adjustment(&key, message)
    }

    /// Creates a warning that a link has a key more than once.
    #[must_use]
    pub fn twice(key: &str) -> Self {
        Self::adjustment(key, tr!("The link sets {key} more than once; the last value is used."))
    }
}
