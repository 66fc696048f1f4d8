//! The reports of a server about the evidence that it collects before it acts.
//!
//! A store makes these reports only if its configuration asks for them, because most replies cause
//! one. Like every [`Reason`](super::reason::Reason), they change no state.

use super::client::{Key, OpId, Outcome, Value};
use super::lazy::Stamp;
use super::lock::Epoch;
use super::raft::{Index, Term};
use super::register::VersionedValue;
use machine::{NodeId, NodeSet, Time};

/// A server's report about its evidence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Evidence {
    /// These servers store the value of a request, or have confirmed the leader for a read.
    Support(OpId, NodeSet),
    /// The server has answered a request successfully.
    Answered(OpId, Outcome),

    /// The candidate has these votes in this term.
    Votes(Term, NodeSet),
    /// This server has refused the candidate its vote.
    Denied(NodeId),
    /// The server has voted for this candidate. The flag is true if the candidate's log is older.
    Voted(Term, NodeId, bool),
    /// The server has won its election. Its log ends at this index, with an entry of this term.
    Elected(Index, Term),
    /// These voters store the first entry of the leader's term, and this number is a majority.
    OwnCopies(Term, NodeSet, u8),
    /// These voters store the last entry that the leader has inherited, but none of its own.
    OldCopies(NodeSet),
    /// The leader has appended a write. The flag is true if it recognizes the write as a retry.
    Appended(OpId, Index, bool),
    /// The leader has committed its log up to this index.
    Committed(Index),
    /// The candidate or leader has become a follower.
    Resigned,
    /// The server has started with a log that ends at this index.
    Restored(Index),

    /// The holder of a lease serves a request under this token.
    Token(OpId, Epoch),
    /// The storage has received a request with this holder's token. The flag is true if it accepts.
    Checked(OpId, NodeId, Epoch, bool),
    /// The storage's highest token has risen to this one.
    Raised(Epoch),

    /// The coordinator of a read has this server's copy.
    Reply(OpId, NodeId, VersionedValue),

    /// The write has the first time as its timestamp, which is certainly past after the second.
    Waits(OpId, Time, Time),
    /// The replica has received a newer value than its own, which has this number of causes.
    Offered(Key, Value, Stamp, u8),
    /// The value that was offered last has this cause. The replica's value covers it, if there is one.
    Cause(Key, Stamp, Option<Value>),
    /// The replica has compared an offered value with its own, which may be a tombstone or absent.
    /// The flag is true if the offered value is newer.
    Compared(Key, Value, Option<Value>, bool),
    /// The replica has stored this value.
    Stored(Key, Value, Stamp),
    /// The replica has deleted this value without a tombstone.
    Erased(Key, Value),
}
