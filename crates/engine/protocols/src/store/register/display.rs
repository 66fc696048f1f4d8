//! Text formatting of values, messages and states, for traces and event logs.

use super::{Note, PeerMessage, State, Version, VersionedValue};
use std::fmt::{Display, Formatter, Result};

/// Formats the counter and the writer, such as `2A`. The initial version is `0`.
impl Display for Version {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        if self.counter == 0 {
            return f.write_str("0");
        }
        write!(f, "{}{}", self.counter, self.writer)
    }
}

/// Formats the value and its version, such as `7@2A`.
impl Display for VersionedValue {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{}@{}", self.value, self.version)
    }
}

impl Display for PeerMessage {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Query { op, key } => write!(f, "Query {op} k{key}"),
            Self::Answer { op, copy } => write!(f, "Answer {op} {copy}"),
            Self::Store { op, key, copy } => write!(f, "Store {op} k{key} {copy}"),
            Self::Stored { op, version } => write!(f, "Stored {op} {version}"),
        }
    }
}

impl Display for Note {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Refused(op) => write!(f, "refuses {op}: only one server may write"),
            Self::WritesBack { op, copy } => write!(f, "stores {copy} before it answers {op}"),
            Self::Inconclusive(op) => write!(f, "can believe no answer to {op}"),
            Self::ReadForgery(_) => f.write_str("has a forged answer"),
        }
    }
}

/// Formats the stored values and the number of operations in progress.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        self.keys().try_for_each(|key| write!(f, "k{key} {}; ", self.versioned_value(key)))?;
        write!(f, "{} in progress", self.in_progress())
    }
}
