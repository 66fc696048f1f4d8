//! The reasons that servers report for their decisions, so that an observer never has to guess one.
//!
//! All stores share these types. A reason changes no state, and no trace prints it.

use super::client::{OpId, Value};
use super::evidence::Evidence;
use machine::{NodeId, NodeSet};

/// The reason for a server's decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The server refused, dropped or gave up an attempt of a request.
    Failed(OpId, Obstacle),
    /// The server chose this value for a read, and took it from this source.
    Read(OpId, Value, Source),
    /// The server gave a written value a timestamp. Every replica keeps the value with the highest
    /// timestamp, and discards the others.
    Stamped(Value, Timestamp),
    /// The server executed the write at this log index, because it did not know it as a duplicate.
    Executed(OpId, u32),
    /// The leader committed a write, because these servers store it.
    Committed(OpId, NodeSet),
    /// The coordinator counted this server toward the quorum that a read asks, or that stores a write.
    /// The server has reported or confirmed this value.
    Counted(OpId, NodeId, Value),
    /// The coordinator completed a write, because this quorum has acknowledged it.
    Acknowledged(OpId, NodeSet),
    /// The server confirmed a write outside its group, so no other server will receive that write.
    Errant(OpId),
    /// The server started an election in which it needs this number of votes.
    NeedsVotes(u8),
    /// The server refused to vote for this candidate, only because the candidate's log is behind.
    LogBehind(NodeId),
    /// The leader stepped down, because only these servers had replied since its last check. The
    /// set includes the leader.
    NoQuorum(NodeSet),
    /// The evidence for one of the server's actions has changed.
    Evidence(Evidence),
}

/// A counter or a clock reading, and the writer that breaks a tie.
pub type Timestamp = (u64, NodeId);

/// The condition that keeps a server from completing a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The server knows no leader. An election needs this number of votes, or 0 if there are none.
    NoLeader(u8),
    /// The request was forwarded to a server that is not the leader.
    NotLeader,
    /// The leader stepped down while the request was waiting.
    SteppedDown,
    /// The leader accepts no writes while it transfers its leadership.
    Transfer,
    /// The server has too few replies, and waits for these servers. It can do without this number
    /// of them.
    TooFewReplies(NodeSet, u8),
    /// The coordinator suspects these servers, and the others are too few for a quorum.
    Suspects(NodeSet),
    /// The server suspects this master of the record.
    SuspectsMaster(NodeId),
    /// The in-sync set is smaller than its minimum size.
    TooFewInSync,
    /// The server holds no valid lease.
    NoLease,
    /// The storage has seen a higher fencing token than this one.
    Fenced(u32),
    /// The server lacks data that the request must see.
    Behind,
    /// The server cannot confirm that its data is within the staleness bound.
    Unconfirmed,
    /// The server has compacted the snapshot that the read needs.
    Compacted,
    /// Another server is the single writer.
    NotWriter,
    /// A quorum has replied, but too few of the replies agree on a value.
    Inconclusive,
    /// Recovery has replaced the command with a no-op.
    Aborted,
    /// The server is in minority mode.
    MinorityMode,
    /// The server is in recovery mode.
    RecoveryMode,
    /// A circuit breaker in front of the server stopped the call.
    Breaker,
    /// Too many calls are in flight.
    Shed,
    /// The retry budget is spent.
    OverBudget,
    /// A service on the request's path is down.
    ServiceDown,
    /// The lag of a region has reached the staleness bound, so writes are refused.
    Throttled,
    /// The server learned of a leader, after it had known another one or none.
    LeaderChanged,
    /// The leader holds the write in a batch that it has not sent yet.
    OpenBatch,
    /// A gateway found that the client's credential had expired.
    CredentialExpired,
}

/// The origin of the value that a read returns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// The latest value of the reporting server.
    Local,
    /// The newest value among the replies of these servers.
    Replies(NodeSet),
    /// The snapshot that the client's earlier read has fixed.
    Snapshot,
    /// A cache in front of the store.
    Cache,
    /// A Byzantine server, which made the value up.
    Forged,
    /// The fallback vnodes on the reporting server, without that server's own replica.
    Fallbacks,
    /// A replica in the reporting region that lags behind the region's leader.
    LaggingZone,
    /// A restarted server that has not rejoined its group.
    OutsideGroup,
    /// The committed data as of a past timestamp.
    Past,
}
