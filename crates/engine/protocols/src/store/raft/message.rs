//! The messages between Raft servers.

use super::{Command, Entries, Members, StateMachine, Store};
use crate::store::client::{Op, OpId, Outcome};

/// A term number. Terms increase, and each has at most one leader (thesis 3.3).
pub type Term = u32;
/// A position in the log, starting at 1.
pub type Index = u32;

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message<S: StateMachine = Store> {
    /// A candidate asks for a vote (thesis figure 3.1, RequestVote).
    RequestVote(Ballot),
    /// The reply to `RequestVote`.
    Vote {
        /// The voter's term.
        term: Term,
        /// True if the vote is granted.
        granted: bool,
    },
    /// A server asks whether it would get a vote if it incremented its term (thesis 9.6).
    RequestPreVote(Ballot),
    /// The reply to `RequestPreVote`.
    PreVote {
        /// The ballot's term if granted, else the answering server's own.
        term: Term,
        /// True if the sender would grant its vote.
        granted: bool,
    },
    /// Entries or a heartbeat (thesis figure 3.1, AppendEntries).
    Append(Append<S::Command>),
    /// The follower's log agrees with the leader's up to `matched`.
    Appended {
        /// The follower's term.
        term: Term,
        /// The round of the message that is acknowledged.
        round: u32,
        /// The last index of the entries or snapshot received.
        matched: Index,
    },
    /// The follower's log does not match the leader's at `prev`. All logs match at index 0, so a
    /// `prev` of 0 means instead that the leader's term is outdated.
    Rejected {
        /// The follower's term.
        term: Term,
        /// The round of the message that is rejected.
        round: u32,
        /// The index at which the follower has a different entry or no entry.
        prev: Index,
        /// The highest index, below `prev`, where the logs may agree (thesis 3.5, last paragraph).
        hint: Index,
    },
    /// A snapshot that replaces compacted entries (thesis figure 5.3, sent as one message).
    InstallSnapshot {
        /// The leader's term.
        term: Term,
        /// As in [`Append::round`].
        round: u32,
        /// The leader's snapshot.
        snapshot: Box<Snapshot<S>>,
    },
    /// A client request that is forwarded to the leader.
    Forward(OpId, Op),
    /// The outcome of a forwarded request.
    Relay(OpId, Outcome),
    /// The leader tells the target of a leadership transfer to start an election (thesis 3.10).
    TimeoutNow {
        /// The leader's term.
        term: Term,
    },
}

/// The arguments of a request for a vote or a pre-vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot {
    /// The term of the election.
    pub term: Term,
    /// The index of the candidate's last entry.
    pub last_index: Index,
    /// The term of the candidate's last entry.
    pub last_term: Term,
}

/// A leader's entries, or a heartbeat without any.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Append<C = Command> {
    /// The leader's term.
    pub term: Term,
    /// The index just before the entries.
    pub prev: Index,
    /// The term of the entry at `prev`.
    pub prev_term: Term,
    /// The leader's commit index.
    pub commit: Index,
    /// The number of the heartbeat round. Rounds confirm the leadership for reads (thesis 6.4).
    pub round: u32,
    /// The entries.
    pub entries: Entries<C>,
}

/// The state machine as of a log index (thesis 5.1).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Snapshot<S = Store> {
    /// The last index that the snapshot covers.
    pub index: Index,
    /// The term of the entry at `index`.
    pub term: Term,
    /// The checksum of the log up to `index` (see [`super::Log::digest_at`]).
    pub digest: u64,
    /// The state machine, including its client sessions.
    pub store: S,
    /// The configuration as of `index`.
    pub members: Members,
}

impl<S: StateMachine> Message<S> {
    /// Returns the term that a receiver in an older term must adopt. Pre-vote requests, granted
    /// pre-votes and messages relayed for clients have no such term.
    #[must_use]
    pub fn term(&self) -> Option<Term> {
        match self {
            Self::RequestVote(ballot) => Some(ballot.term),
            Self::Append(append) => Some(append.term),
            Self::Vote { term, .. }
            | Self::Appended { term, .. }
            | Self::Rejected { term, .. }
            | Self::InstallSnapshot { term, .. }
            | Self::TimeoutNow { term }
            | Self::PreVote { term, granted: false } => Some(*term),
            Self::RequestPreVote(_)
            | Self::PreVote { granted: true, .. }
            | Self::Forward(..)
            | Self::Relay(..) => None,
        }
    }
}
