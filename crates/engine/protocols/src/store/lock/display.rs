//! Text formatting of messages and notes, for traces and event logs.

use super::{HolderAction, Note, PeerMessage};
use std::fmt::{Display, Formatter, Result};

impl Display for PeerMessage {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Acquire(tick) => write!(f, "Ask at beat {tick}"),
            Self::Grant(epoch, tick) => write!(f, "Grant #{epoch} from beat {tick}"),
            Self::Deny(holder, tick) => write!(f, "Deny beat {tick}: {holder} has it"),
            Self::Recall(epoch) => write!(f, "Recall #{epoch}"),
            Self::Return(epoch) => write!(f, "Return #{epoch}"),
            Self::Load(epoch) => write!(f, "Load #{epoch}"),
            Self::Loaded(epoch, values) => write!(f, "Loaded #{epoch}, {} keys", values.len()),
            Self::Act(epoch, id, Some((key, value))) => {
                write!(f, "Write #{epoch} {id} k{key}={value}")
            }
            Self::Act(epoch, id, None) => write!(f, "Check #{epoch} {id}"),
            Self::Done(id, version) => write!(f, "Done {id} v{version}"),
            Self::Fenced(id, highest) => write!(f, "Fenced {id}, seen #{highest}"),
            Self::Forward(id, op) => write!(f, "Forward {id} {op}"),
            Self::Outcome(id, outcome) => write!(f, "Outcome {id} {outcome}"),
        }
    }
}

impl Display for HolderAction {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Load => f.write_str("load"),
            Self::Read(id) => write!(f, "read {id}"),
            Self::Write(id) => write!(f, "write {id}"),
        }
    }
}

impl Display for Note {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Granted(epoch, to) => write!(f, "grants #{epoch} to {to}"),
            Self::Ended(epoch) => write!(f, "#{epoch} ends"),
            Self::Returned(epoch) => write!(f, "#{epoch} is given back"),
            Self::StartedRelying(epoch) => write!(f, "relies on #{epoch}"),
            Self::StoppedRelying(epoch) => write!(f, "stops relying on #{epoch}"),
            Self::Acted { epoch, act, .. } => write!(f, "#{epoch} allows: {act}"),
            Self::Fenced(epoch, id) => write!(f, "refuses #{epoch}: {id}"),
        }
    }
}
