//! Text formatting of versions, messages and notes, for traces and event logs.

use super::merkle::{BITS_PER_LEVEL, Branch, LEAVES};
use super::{ClientContext, Note, PeerMessage, State, Versions};
use crate::store::client::WireMessage;
use std::fmt::{Display, Formatter, Result};

/// Formats the live values with their dots, then the context: `7@B2 8@C1 [A1 B2 C1]`.
impl Display for Versions {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        if self.is_empty() {
            return f.write_str("nothing");
        }
        for (index, sibling) in self.siblings().iter().enumerate() {
            write!(f, "{}{}@{}", if index == 0 { "" } else { " " }, sibling.value, sibling.dot)?;
        }
        if self.context().dots().is_empty() { Ok(()) } else { write!(f, " [{}]", self.context()) }
    }
}

/// Formats a Merkle tree node as `root` or as its range of keys, such as `k16-31` or `k7`.
impl Display for Branch {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self.level {
            0 => f.write_str("root"),
            LEAVES => write!(f, "k{}", self.index),
            _ => {
                let first_key = self.index << BITS_PER_LEVEL;
                let key_count = 1 << BITS_PER_LEVEL;
                write!(f, "k{first_key}-{}", first_key + (key_count - 1))
            }
        }
    }
}

impl Display for PeerMessage {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Put { op, key, versions, owner } => {
                write!(f, "Put {op} k{key} {versions}")?;
                owner.map_or(Ok(()), |owner| write!(f, ", kept for {owner}"))
            }
            Self::PutAck { op, .. } => write!(f, "PutAck {op}"),
            Self::Get { op, key } => write!(f, "Get {op} k{key}"),
            Self::Got { op, versions } => write!(f, "Got {op} {versions}"),
            Self::Repair { key, versions } => write!(f, "Repair k{key} {versions}"),
            Self::Handoff { key, versions } => write!(f, "Handoff k{key} {versions}"),
            Self::HandoffAck { key, .. } => write!(f, "HandoffAck k{key}"),
            Self::Heartbeat => f.write_str("Heartbeat"),
            Self::Compare(hashes) => {
                f.write_str("Compare")?;
                let (Some((first, _)), Some((last, _))) = (hashes.first(), hashes.last()) else {
                    return Ok(());
                };
                write!(f, " {first}")?;
                if hashes.len() > 1 { write!(f, " .. {last}") } else { Ok(()) }
            }
            Self::Exchange { entries, .. } => {
                f.write_str("Exchange")?;
                entries.iter().try_for_each(|(key, versions)| write!(f, " k{key} {versions}"))
            }
        }
    }
}

impl Display for WireMessage<PeerMessage, ClientContext> {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Request(id, op, _) => write!(f, "Request {id} {op}"),
            Self::Response(id, outcome, _) => write!(f, "Response {id} {outcome}"),
            Self::Peer(message) => message.fmt(f),
        }
    }
}

impl Display for Note {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Refused { op } => write!(f, "refuses {op}: too few servers answer"),
            Self::Suspected { server } => write!(f, "suspects {server}"),
            Self::Unsuspected { server } => write!(f, "hears from {server} again"),
            Self::SiblingsRead { op, .. } => write!(f, "answers {op} with siblings"),
            Self::SiblingsFound { key, siblings } => {
                write!(f, "holds {siblings} concurrent values of k{key}")
            }
            Self::Merged { key, siblings } => {
                write!(f, "replaces {siblings} siblings of k{key} by one value")
            }
            Self::ReadRepaired { key, replica } => write!(f, "repairs k{key} at {replica}"),
            Self::HintStored { owner, key } => write!(f, "keeps k{key} for {owner}"),
            Self::HintRefused { owner, key } => write!(f, "has no room to keep k{key} for {owner}"),
            Self::HandedOff { owner, key } => write!(f, "has handed k{key} off to {owner}"),
            Self::AntiEntropySynced { partner, keys } => {
                let plural = if *keys == 1 { "" } else { "s" };
                write!(f, "levels {keys} key{plural} with {partner}")
            }
            Self::CounterLost { key, local_counter, recovered_counter } => {
                write!(f, "has lost its disk: it knows {local_counter} of its writes ")?;
                write!(f, "of k{key}, others {recovered_counter}")
            }
        }
    }
}

/// Formats the replicas, hints and suspicions, and the number of requests in progress.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        for key in self.keys() {
            if let Some(versions) = self.versions(key) {
                write!(f, "k{key} {versions}; ")?;
            }
        }
        for hint in self.hints() {
            write!(f, "keeps k{} {} for {}; ", hint.key, hint.versions, hint.owner)?;
        }
        self.suspected().iter().try_for_each(|server| write!(f, "suspects {server}; "))?;
        write!(f, "{} in progress", self.in_progress())
    }
}
