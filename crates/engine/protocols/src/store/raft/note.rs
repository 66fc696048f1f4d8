//! The events that a server reports to observers.

use super::{AdminRequest, Index, LeaseNote, Term};
use crate::store::client::OpId;
use machine::NodeId;

/// An event that a server reports to observers. Ordinary heartbeats are not reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// The server restarted from its disk.
    Restarted {
        /// The term on the disk.
        term: Term,
    },
    /// The server started a pre-vote.
    StartedPreVote {
        /// The term that the election would start.
        term: Term,
    },
    /// The server started an election.
    StartedElection {
        /// The new term.
        term: Term,
    },
    /// The server voted for another server.
    Voted {
        /// The term.
        term: Term,
        /// The candidate that received the vote.
        candidate: NodeId,
    },
    /// The server won an election.
    BecameLeader {
        /// The term.
        term: Term,
    },
    /// The server became a follower, for example because it saw a newer term or lost an election.
    BecameFollower {
        /// The term.
        term: Term,
    },
    /// The leader stepped down because it did not hear from a quorum within an election timeout
    /// (thesis 6.2).
    SteppedDown {
        /// The term.
        term: Term,
    },
    /// The leader stepped down because a message carried a higher term.
    Deposed {
        /// The sender of the message.
        by: NodeId,
        /// The higher term.
        term: Term,
    },
    /// The leader advanced its commit index.
    Committed {
        /// The highest committed index.
        index: Index,
    },
    /// A follower deleted entries that conflict with the leader's log.
    Truncated {
        /// The first deleted index.
        from: Index,
    },
    /// The leader sent a snapshot because it has compacted the entries that a follower lacks.
    SentSnapshot {
        /// The receiving follower.
        to: NodeId,
        /// The last index that the snapshot covers.
        index: Index,
    },
    /// A follower replaced its state with the leader's snapshot.
    InstalledSnapshot {
        /// The last index that the snapshot covers.
        index: Index,
    },
    /// A home replica refused an operation because it knows no leader.
    Refused(OpId),
    /// A lease event, reported by a store that wraps Raft and reads under leader leases.
    Lease(LeaseNote),
    /// An event of a membership change or a leadership transfer.
    Admin(AdminNote),
    /// A change of status, reported by a store that wraps Raft and makes a restarted server rejoin.
    Group(GroupStatus),
}

/// A server's relation to its group.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum GroupStatus {
    /// The server is part of the group.
    #[default]
    Online,
    /// The server is offline, and takes no part in the protocol yet.
    Starting,
    /// The server is offline until it finds a leader.
    Joining,
    /// The server has given up joining.
    Standalone,
}

/// An event of a membership change or a leadership transfer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AdminNote {
    /// The leader accepted a request.
    Started(AdminRequest),
    /// The server refused a request, for the given reason.
    Refused(AdminRequest, AdminRefusal),
    /// The leader committed a membership change.
    ChangeCommitted,
    /// The leader stepped down because it has committed its own removal (thesis 4.2.2).
    LeaderRemoved,
    /// The target of a transfer did not take over within an election timeout.
    TransferAborted(NodeId),
}

/// The reason why a server refuses a membership change or a leadership transfer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AdminRefusal {
    /// The server that got the request is not the leader.
    NotLeader,
    /// A leadership transfer is in progress.
    TransferInProgress,
    /// The server to add is already a member.
    AlreadyMember,
    /// The server to promote is not a learner.
    NotLearner,
    /// The server to remove is not a member.
    NotMember,
    /// The server to remove is the last voter.
    LastVoter,
    /// The target of the transfer is not a voter.
    NotVoter,
    /// The target of the transfer is already the leader.
    AlreadyLeader,
    /// The previous change is not committed.
    UncommittedChange,
    /// The leader has not committed an entry of its own term.
    NoCommitInTerm,
    /// The learner lacks a committed entry.
    NotCaughtUp,
}
