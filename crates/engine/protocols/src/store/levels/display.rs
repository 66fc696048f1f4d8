//! Text formatting of messages, for traces and event logs.

use super::{PeerMessage, SessionToken};
use crate::store::client::WireMessage;
use std::fmt::{Display, Formatter, Result};

impl Display for PeerMessage {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Raft(msg) => msg.fmt(f),
            Self::Read(id, key) => write!(f, "Read {id} k{key}"),
            Self::Outcome(id, outcome, position) => {
                write!(f, "Outcome {id} {outcome}, at {position}")
            }
            Self::CommitPoll(poll) => write!(f, "HowFar #{poll}"),
            Self::CommitPollReply(poll, index) => write!(f, "SoFar #{poll}, committed {index}"),
        }
    }
}

/// `7`, or `7 in snapshot 3`.
impl Display for SessionToken {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{}", self.position)?;
        if self.snapshot > 0 { write!(f, " in snapshot {}", self.snapshot) } else { Ok(()) }
    }
}

impl Display for WireMessage<PeerMessage, SessionToken> {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match self {
            Self::Request(id, op, token) => write!(f, "Request {id} {op}, seen {token}"),
            Self::Response(id, outcome, token) => {
                write!(f, "Response {id} {outcome}, seen {token}")
            }
            Self::Peer(msg) => msg.fmt(f),
        }
    }
}
