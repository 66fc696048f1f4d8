//! The settings that CockroachDB and Spanner share.

use params::{choice, params};

choice! {
    /// The timestamp of a read in CockroachDB or Spanner.
    pub enum ReadAt {
        /// The read returns the latest committed data.
        Current "current" => "current",
        /// The nearest replica returns the data that was committed at a past timestamp.
        Past "past" => "in the past",
    }
}

params! {
    /// The settings of CockroachDB and Spanner.
    pub struct Timestamped {
        /// The timestamp of a read in CockroachDB or Spanner.
        "read-at" read_at: Choice(ReadAt) = ReadAt::Current, label "read timestamp";
    }
}
