//! Text formatting of messages and notes, for traces and event logs.

use super::{Note, PeerMessage, Record, Versions};
use crate::store::client::WireMessage;
use std::fmt::{Display, Formatter, Result};

impl Display for Record {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{} v{}, master {}", self.value, self.version, self.master)
    }
}

/// `k0 v3, k2 v1`, or `nothing`.
impl Display for Versions {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        if self.0.iter().all(|&version| version == 0) {
            return f.write_str("nothing");
        }
        let seen = self.0.iter().enumerate().filter(|(_, version)| **version > 0);
        for (index, (key, version)) in seen.enumerate() {
            write!(f, "{}k{key} v{version}", if index > 0 { ", " } else { "" })?;
        }
        Ok(())
    }
}

impl Display for PeerMessage {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Update(key, record) => write!(f, "Update k{key}: {record}"),
            Self::Versions(versions) => write!(f, "Versions {versions}"),
            Self::Forward { id, op, home, record } => {
                write!(f, "Forward {id} {op} from {home}, has {record}")
            }
            Self::Outcome(id, outcome, seen) => write!(f, "Outcome {id} {outcome}, seen {seen}"),
        }
    }
}

impl Display for WireMessage<PeerMessage, Versions> {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Request(id, op, seen) => write!(f, "Request {id} {op}, seen {seen}"),
            Self::Response(id, outcome, seen) => write!(f, "Response {id} {outcome}, seen {seen}"),
            Self::Peer(msg) => msg.fmt(f),
        }
    }
}

impl Display for Note {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::HandedOver { key, to } => write!(f, "hands k{key} over to {to}"),
            Self::Refused(id) => write!(f, "refuses {id}: it does not hear the record's master"),
        }
    }
}
