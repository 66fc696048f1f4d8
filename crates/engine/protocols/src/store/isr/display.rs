//! Text formatting of messages and notes, for traces and event logs.

use super::{Heartbeat, Message, Metadata, Note};
use std::fmt::{Display, Formatter, Result};

impl Display for Metadata {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        let Self { epoch, in_sync, .. } = self;
        match self.leader {
            Some(leader) => {
                write!(f, "leader {leader} in epoch {epoch}, in-sync set {{{in_sync}}}")
            }
            None => f.write_str("no leader"),
        }
    }
}

impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Heartbeat(Heartbeat { proposal: None, .. }) => f.write_str("heartbeat"),
            Self::Heartbeat(Heartbeat { proposal: Some(in_sync), .. }) => {
                write!(f, "request for the in-sync set {{{in_sync}}}")
            }
            Self::Metadata { metadata, .. } => metadata.fmt(f),
            Self::Fetch(fetch) => write!(f, "fetch from offset {}", fetch.after.offset),
            Self::Entries { after, entries, high_watermark, .. } => {
                let end = after.offset + entries.len() as u32;
                write!(f, "log up to offset {end}, high watermark {high_watermark}")
            }
            Self::Diverged { shared, .. } => {
                write!(f, "logs differ: epoch {} ends at offset {}", shared.epoch, shared.offset)
            }
            Self::Forward(id, op) => write!(f, "Forward {id} {op}"),
            Self::Relay(id, outcome) => write!(f, "Relay {id} {outcome}"),
        }
    }
}

impl Display for Note {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match *self {
            Self::Elected { leader, epoch, unclean } => {
                let kind = if unclean { ", in an unclean election" } else { "" };
                write!(f, "elects {leader} for epoch {epoch}{kind}")
            }
            Self::Offline => f.write_str("finds no replica that it may elect"),
            Self::InSync(in_sync) => write!(f, "records the in-sync set {{{in_sync}}}"),
            Self::Truncated(1) => f.write_str("truncates its log by 1 entry"),
            Self::Truncated(count) => write!(f, "truncates its log by {count} entries"),
        }
    }
}
