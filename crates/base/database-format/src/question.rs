//! The six questions.

use serde::{Deserialize, Serialize};

/// A question about a product.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseQuestion"))]
pub enum Question {
    /// A confirmed write is absent after recovery, and no concurrent or later write replaced it.
    LostWrite,
    /// A read returns a value that is older than a write that was confirmed before the read began.
    StaleRead,
    /// A read returns a write that is then rolled back.
    UndoneRead,
    /// A client reads a value that is older than its own confirmed write.
    OwnWrite,
    /// The availability of reads and of writes in a region that is cut off.
    CutOff,
    /// The duration of reads and of writes on a healthy network.
    Latency,
}

impl Question {
    /// The questions that ask for an anomaly.
    pub const ANOMALIES: [Self; 4] =
        [Self::LostWrite, Self::StaleRead, Self::UndoneRead, Self::OwnWrite];

    /// Returns the question's name in files and addresses.
    #[must_use]
    pub fn id(self) -> &'static str {
        match self {
            Self::LostWrite => "lost-write",
            Self::StaleRead => "stale-read",
            Self::UndoneRead => "undone-read",
            Self::OwnWrite => "own-write",
            Self::CutOff => "cut-off",
            Self::Latency => "latency",
        }
    }

    /// Returns true if the answer depends on the state after recovery.
    #[must_use]
    pub fn needs_final_reads(self) -> bool {
        matches!(self, Self::LostWrite | Self::UndoneRead)
    }
}
