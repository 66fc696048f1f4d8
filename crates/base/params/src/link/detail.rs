//! The link key `detail`, which chooses the labels and messages of a sketch or a sequence.

use super::warning;
use crate::Warning;
use crate::text::{normalize, quote};
use i18n::tr;

/// The level of detail of a sketch or a sequence. It does not affect the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Detail {
    /// The diagram's own labels and messages.
    #[default]
    Full,
    /// Only the labels and messages that explain a change. Terms and ballots appear where they change.
    Brief,
    /// The same as [`Self::Brief`], with the logs.
    Logs,
    /// The same as [`Self::Logs`], with every message except routine heartbeats.
    All,
}

impl Detail {
    /// All levels.
    pub const ALL: [Self; 4] = [Self::Full, Self::Brief, Self::Logs, Self::All];

    /// Returns the value in a link.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Full => "full",
            Self::Brief => "brief",
            Self::Logs => "logs",
            Self::All => "all",
        }
    }

    /// Returns true for the levels that have the wording of `brief`, which are all but `full`.
    #[must_use]
    pub const fn is_brief(self) -> bool {
        !matches!(self, Self::Full)
    }

    /// Returns true for `all`, at which a sketch hides only routine heartbeats.
    #[must_use]
    pub const fn has_all_messages(self) -> bool {
        matches!(self, Self::All)
    }

    pub(super) fn parse(value: &str) -> Result<Self, Warning> {
        let id = normalize(value);
        Self::ALL.into_iter().find(|it| it.id() == id).ok_or_else(|| {
            let text = quote(value);
            warning("detail", tr!("detail: {text} is not full, brief, logs or all."))
        })
    }
}
