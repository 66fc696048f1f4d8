//! Text formatting of messages and notes, for traces and event logs.

use super::message::{Call, Decision, Message, Ops, Reads, Snapshot, Transaction};
use super::{Note, Outcome, Record};
use std::fmt::{Display, Formatter, Result};

/// `read k0, write k1=5`.
impl Display for Ops {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        for (index, op) in self.iter().enumerate() {
            write!(f, "{}{op}", if index > 0 { ", " } else { "" })?;
        }
        Ok(())
    }
}

impl Display for Transaction {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{} {}", self.id, self.ops)
    }
}

impl Display for Decision {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Committed(at) => write!(f, "committed at {at}"),
            Self::Aborted => f.write_str("aborted"),
        }
    }
}

/// A formatter for read results, such as `[1 2] []`, with a space before each list.
struct Values<'a>(&'a Reads);

impl Display for Values<'_> {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        self.0.iter().try_for_each(|values| {
            let values: Vec<String> = values.iter().map(ToString::to_string).collect();
            write!(f, " [{}]", values.join(" "))
        })
    }
}

impl Display for Record {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Prepare(part, at) => write!(f, "prepare {part} at {at}"),
            Self::Commit(part, at) => write!(f, "commit {part} at {at}"),
            Self::Abort(id) => write!(f, "abort {id}"),
            Self::Close { at, .. } => write!(f, "close {at}"),
        }
    }
}

impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Raft(msg) => msg.fmt(f),
            Self::Call { call, .. } => call.fmt(f),
        }
    }
}

impl Display for Call {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Begin(txn) => write!(f, "Begin {txn}"),
            Self::Prepare(part) => write!(f, "Prepare {part}"),
            Self::Prepared { id, at, reads } => {
                write!(f, "Prepared {id} at {at}{}", Values(reads))
            }
            Self::Wound(id) => write!(f, "Wound {id}"),
            Self::Decided(id, decision) => write!(f, "Decided {id} {decision}"),
            Self::Ended(id, decision, reads) => {
                write!(f, "Ended {id} {decision}")?;
                reads.iter().try_for_each(|reads| Values(reads).fmt(f))
            }
            Self::Read(Snapshot { id, ops, at, .. }) => write!(f, "Read {id} {ops} as of {at}"),
            Self::Values(id, at, reads) => write!(f, "Values {id} as of {at}{}", Values(reads)),
            Self::Restart(id, at) => write!(f, "Restart {id} at {at}"),
        }
    }
}

impl Display for Note {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Raft(note) => note.fmt(f),
            Self::Invoked { id, ops, snapshot } => {
                write!(f, "invokes {id} {ops}{}", if *snapshot { " in a snapshot" } else { "" })
            }
            Self::Returned(id, outcome) => write!(f, "returns {id} {outcome}"),
            Self::Restarted(id, at) => write!(f, "restarts {id} at {at}"),
            Self::Prepared(id, at) => write!(f, "is prepared for {id} at {at}"),
            Self::Decided(id, decision) => write!(f, "has decided: {id} {decision}"),
            Self::Wounded(id) => {
                write!(f, "wants {id} aborted: an older transaction needs its locks")
            }
        }
    }
}

impl Display for Outcome {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Committed(at, reads) => write!(f, "committed at {at}{}", Values(reads)),
            Self::Aborted => f.write_str("aborted"),
            Self::Unknown => f.write_str("unknown"),
        }
    }
}
